//! Guards against server-side request forgery (SSRF): checks each webhook address at creation and at every connection.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;

use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use tongguan_rpc::build_http_client;

/// End of an error message: how an operator can allow webhooks to a private network.
pub(crate) const HOW_TO_ALLOW: &str = "to allow that for a test or in a closed network, the operator sets webhook_private_addresses = true under [gateway.service]";

/// Parses the address of an endpoint, or returns the reason why it is not allowed. Names are resolved later.
pub(crate) fn parse_endpoint_url(text: &str, allow_private: bool) -> Result<Url, String> {
    let url: Url = text
        .parse()
        .map_err(|error| format!("is no URL: {error}"))?;
    if url.scheme() != "https" && !(allow_private && url.scheme() == "http") {
        return Err(format!("is not https; {HOW_TO_ALLOW}"));
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err(
            "has a user name or password; receivers verify the signature instead".to_owned(),
        );
    }
    if url.fragment().is_some() {
        return Err("has a fragment, which is never sent".to_owned());
    }

    let Some(host) = url.host_str() else {
        return Err("names no host".to_owned());
    };

    let unbracketed = host.trim_start_matches('[').trim_end_matches(']');
    let is_private = match unbracketed.parse::<IpAddr>() {
        Ok(address) => !is_public_address(address),
        Err(_) => is_local_hostname(unbracketed),
    };
    if is_private && !allow_private {
        return Err(format!("is inside a private network; {HOW_TO_ALLOW}"));
    }
    Ok(url)
}

/// True if the host name of this URL now resolves to a private network. A name that does not resolve gives false: that may be an
/// outage, and every connection checks again.
pub(crate) async fn resolves_to_private_network(url: &Url) -> bool {
    let Some(host) = url.host_str() else {
        return false;
    };
    let port = url.port_or_known_default().unwrap_or(443);
    match tokio::net::lookup_host((host, port)).await {
        Ok(addresses) => addresses
            .into_iter()
            .any(|address| !is_public_address(address.ip())),
        Err(_) => false,
    }
}

/// True for names that never belong to the open internet (RFC 6761, RFC 8375, RFC 9476).
fn is_local_hostname(host: &str) -> bool {
    let host = host.trim_end_matches('.').to_ascii_lowercase();
    let last = host.rsplit('.').next().unwrap_or_default();
    !host.contains('.')
        || ["localhost", "local", "internal", "alt"].contains(&last)
        || host.ends_with(".home.arpa")
}

/// Resolves names, and keeps only addresses of the open internet. So a name can change between check and connection without harm.
#[derive(Clone)]
pub(crate) struct PublicOnlyResolver {
    pub(crate) allow_private: bool,
}

impl Resolve for PublicOnlyResolver {
    fn resolve(&self, name: Name) -> Resolving {
        let allow_private = self.allow_private;
        Box::pin(async move {
            let addresses = tokio::net::lookup_host((name.as_str(), 0)).await?;
            let allowed: Vec<SocketAddr> = addresses
                .filter(|address| allow_private || is_public_address(address.ip()))
                .collect();
            if allowed.is_empty() {
                return Err("the name leads to no address of the open internet".into());
            }
            Ok(Box::new(allowed.into_iter()) as Addrs)
        })
    }
}

/// Builds the client that sends webhooks: no proxy, no redirects, only addresses of the open internet.
pub(crate) fn build_client(allow_private: bool) -> Result<reqwest::Client, reqwest::Error> {
    build_http_client(|builder| {
        builder
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .referer(false)
            .connect_timeout(std::time::Duration::from_secs(5))
            .timeout(std::time::Duration::from_secs(15))
            .user_agent("tongguan-webhooks")
            .dns_resolver(Arc::new(PublicOnlyResolver { allow_private }))
    })
}

/// True if an address is on the open internet, according to the IANA special-purpose registries.
pub(crate) fn is_public_address(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(v4) => is_public_v4(v4),
        IpAddr::V6(v6) => match v6.to_ipv4_mapped() {
            Some(v4) => is_public_v4(v4),
            None => is_public_v6(v6),
        },
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    const SPECIAL_PURPOSE_NETWORKS: [([u8; 4], u32); 15] = [
        ([0, 0, 0, 0], 8),
        ([10, 0, 0, 0], 8),
        ([100, 64, 0, 0], 10),
        ([127, 0, 0, 0], 8),
        ([169, 254, 0, 0], 16),
        ([172, 16, 0, 0], 12),
        ([192, 0, 0, 0], 24),
        ([192, 0, 2, 0], 24),
        ([192, 88, 99, 0], 24),
        ([192, 168, 0, 0], 16),
        ([198, 18, 0, 0], 15),
        ([198, 51, 100, 0], 24),
        ([203, 0, 113, 0], 24),
        ([224, 0, 0, 0], 4),
        ([240, 0, 0, 0], 4),
    ];

    let bits = u32::from(address);
    SPECIAL_PURPOSE_NETWORKS
        .iter()
        .all(|(net, length)| (bits ^ u32::from_be_bytes(*net)) >> (32 - length) != 0)
}

/// True for global unicast, except documentation, protocol assignments, and tunnels that carry an IPv4 address.
fn is_public_v6(address: Ipv6Addr) -> bool {
    let [first, second, ..] = address.segments();
    let is_global_unicast = (0x2000..0x4000).contains(&first); // 2000::/3
    let is_protocol_assignment = first == 0x2001 && second < 0x200; // 2001::/23
    let is_6to4_tunnel = first == 0x2002; // 2002::/16
    let is_documentation =
        (first == 0x2001 && second == 0xdb8) || (first == 0x3fff && second < 0x1000);

    is_global_unicast && !is_protocol_assignment && !is_6to4_tunnel && !is_documentation
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn private_and_malformed_endpoint_urls_are_refused() {
        for refused in [
            "http://hooks.example.com/",
            "ftp://hooks.example.com/",
            "https://127.0.0.1/",
            "https://127.1/",
            "https://2130706433/",
            "https://0x7f.0.0.1/",
            "https://0/",
            "https://10.1.2.3/",
            "https://100.64.0.1/",
            "https://169.254.169.254/latest/meta-data",
            "https://172.31.0.1/",
            "https://192.168.1.1/",
            "https://[::1]/",
            "https://[::ffff:10.0.0.1]/",
            "https://[fe80::1]/",
            "https://[fd00::1]/",
            "https://[64:ff9b::7f00:1]/",
            "https://[2002:7f00:1::]/",
            "https://[2001:0:7f00:1::]/",
            "https://localhost/",
            "https://a.localhost./",
            "https://db.internal/",
            "https://intranet/",
            "https://me:pw@hooks.example.com/",
            "https://hooks.example.com/#x",
            "https://255.255.255.255/",
            "https://224.0.0.1/",
            "nonsense",
            "https://",
        ] {
            assert!(parse_endpoint_url(refused, false).is_err(), "{refused}");
        }

        for allowed in [
            "https://hooks.example.com/in?a=1",
            "https://8.8.8.8:8443/",
            "https://[2606:4700::1111]/",
            "https://172.32.0.1/",
        ] {
            assert!(parse_endpoint_url(allowed, false).is_ok(), "{allowed}");
        }
        assert!(parse_endpoint_url("http://127.0.0.1:9/", true).is_ok());
    }

    #[tokio::test]
    async fn hostname_that_resolves_to_loopback_is_refused_by_check_and_resolver() {
        let url = "https://localhost/".parse().unwrap();
        assert!(resolves_to_private_network(&url).await);

        let refused = PublicOnlyResolver {
            allow_private: false,
        }
        .resolve("localhost".parse().unwrap())
        .await;
        assert!(refused.is_err());
    }
}
