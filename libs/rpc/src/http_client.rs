//! Builds the clients that call other systems over HTTP.

use std::sync::Once;

use reqwest::{Client, ClientBuilder};

/// Builds a client that trusts the system's certificate authorities.
///
/// On a system without any, the client trusts no server. Only its HTTPS calls then fail, which most installations never make.
pub fn build_http_client(
    configure: impl Fn(ClientBuilder) -> ClientBuilder,
) -> reqwest::Result<Client> {
    static WARNING: Once = Once::new();

    configure(Client::builder()).build().or_else(|error| {
        let client = configure(Client::builder().tls_certs_only([])).build()?;
        WARNING.call_once(|| {
            tracing::warn!(
                cause = crate::root_cause(&error),
                "calls over HTTPS will fail; install the system's package ca-certificates"
            );
        });
        Ok(client)
    })
}
