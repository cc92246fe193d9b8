//! Checks who can reach the ports of a process, and whether other programs listen.

use std::net::ToSocketAddrs;

use tongguan_language::Language;
use tongguan_rpc::redact_address;
use tongguan_runtime::ServerConfig;

use super::{Finding, PEER_TIMEOUT};
use crate::texts::text;

/// Checks who can reach a port, and whether the port uses TLS. `config_section` is its section of the configuration.
pub(super) async fn check_listen_address(
    checked_part: &str,
    config_section: &str,
    server: &ServerConfig,
    language: Language,
) -> Finding {
    let listen = &server.listen;
    if let Err(error) = server.tls.check() {
        return Finding::problem(checked_part, error.to_string());
    }

    let is_loopback = tokio::net::lookup_host(listen)
        .await
        .map(|mut addresses| addresses.all(|address| address.ip().is_loopback()));
    match is_loopback {
        Ok(true) => Finding::passed(
            checked_part,
            text!(language, "cli-doctor-loopback", listen = listen),
        ),
        Ok(_) if server.tls.certificate.as_os_str().is_empty() => Finding::notice(
            checked_part,
            text!(
                language,
                "cli-doctor-no-tls",
                listen = listen,
                config_section = config_section
            ),
        ),
        Ok(_) => Finding::passed(
            checked_part,
            text!(language, "cli-doctor-with-tls", listen = listen),
        ),
        Err(error) => Finding::problem(
            checked_part,
            text!(
                language,
                "cli-doctor-bad-listen",
                listen = format!("{listen:?}"),
                error = error.to_string()
            ),
        ),
    }
}

/// Checks whether a program listens at the address. The result omits a password in the address.
pub(super) fn check_tcp_connection(
    checked_part: &str,
    address: &str,
    language: Language,
) -> Finding {
    let uri: Option<http::Uri> = address.parse().ok();
    // After a `/`, `?` or `#` in a password, its beginning would pass for the host or the port.
    let shown = redact_address(address);
    let uri = uri.filter(|uri| {
        uri.host().is_some_and(|host| {
            shown
                .rsplit('@')
                .next()
                .is_some_and(|server| server.contains(host))
        })
    });
    let host_and_port = uri.as_ref().and_then(|uri| {
        let default_port = match uri.scheme_str() {
            Some("nats" | "tls") => 4_222,
            Some("https") => 443,
            _ => 80,
        };
        Some((uri.host()?, uri.port_u16().unwrap_or(default_port)))
    });
    let Some((host, port)) = host_and_port else {
        let message = text!(language, "cli-doctor-bad-address");
        return Finding::problem(checked_part, message);
    };

    let is_reachable = (host, port).to_socket_addrs().map(|mut addresses| {
        addresses.any(|socket| std::net::TcpStream::connect_timeout(&socket, PEER_TIMEOUT).is_ok())
    });
    match is_reachable {
        Ok(true) => Finding::passed(
            checked_part,
            text!(
                language,
                "cli-doctor-connects",
                host = host,
                port = port.to_string()
            ),
        ),
        Ok(false) => Finding::problem(
            checked_part,
            text!(
                language,
                "cli-doctor-refuses",
                host = host,
                port = port.to_string()
            ),
        ),
        Err(error) => Finding::problem(checked_part, format!("{host}:{port} {error}")),
    }
}
