//! Checks who can reach the ports of a process, and whether its peers respond.

use std::net::ToSocketAddrs;

use tongguan_rpc::{Body, redact_address, remote_with};
use tongguan_runtime::ServerConfig;
use tonic::{Code, Status};
use tower::ServiceExt as _;

use super::{Finding, PEER_TIMEOUT, Severity};
use crate::{Role, Settings};

/// Checks who can reach a port, and whether the port uses TLS. `config_section` is its section of the configuration.
pub(super) async fn check_listen_address(
    checked_part: &str,
    config_section: &str,
    server: &ServerConfig,
) -> Finding {
    let listen = &server.listen;
    if let Err(error) = server.tls.check() {
        return Finding::problem(checked_part, error.to_string());
    }

    let is_loopback = tokio::net::lookup_host(listen)
        .await
        .map(|mut addresses| addresses.all(|address| address.ip().is_loopback()));
    match is_loopback {
        Ok(true) => Finding::passed(checked_part, format!("{listen}, this machine only")),
        Ok(_) if server.tls.certificate.as_os_str().is_empty() => Finding::notice(
            checked_part,
            format!(
                "{listen} is open to the network without TLS: put a proxy with TLS in front of it, or configure [{config_section}.tls]"
            ),
        ),
        Ok(_) => Finding::passed(checked_part, format!("{listen}, with TLS")),
        Err(error) => Finding::problem(
            checked_part,
            format!("{listen:?} is no address ({error}): write host:port, such as 0.0.0.0:7070"),
        ),
    }
}

/// Checks whether a peer answers a call, over TLS if its address is `https`.
pub(super) async fn check_peer(settings: &Settings, role: Role, is_required: bool) -> Finding {
    let part = format!("{role} in another process");
    let address = settings.address(role);
    if address.is_empty() && !is_required {
        let message = format!(
            "not installed, so the gateway refuses calls to it: to use it, set {}",
            role.address_environment_variable()
        );
        return Finding::notice(part, message);
    }
    if address.is_empty() {
        let message = format!(
            "not served by this process, and no address is configured: set {}",
            role.address_environment_variable()
        );
        return Finding::problem(part, message);
    }

    let connection = check_tcp_connection(&part, address);
    if connection.severity == Severity::Wrong {
        return connection;
    }

    let tls = match settings.peers.load_tls() {
        Ok(tls) => tls,
        Err(error) => return Finding::problem(part, error.to_string()),
    };
    let probe = async {
        let channel = remote_with(address, Some(&tls)).ok()?;
        // Any gRPC answer to a call without a token proves that the peer accepts the connection.
        let path = role.probe_method_path();
        let request = http::Request::post(path)
            .header("content-type", "application/grpc")
            .body(Body::empty())
            .ok()?;
        channel.oneshot(request).await.ok()
    };

    let address = redact_address(address);
    if let Ok(Some(response)) = tokio::time::timeout(PEER_TIMEOUT, probe).await {
        let status = Status::from_header_map(response.headers());
        // A process with the service checks the token first, so `Unimplemented` means that it does not have the service.
        return if status.is_some_and(|status| status.code() == Code::Unimplemented) {
            let message = format!(
                "{address} answers, but does not serve {role}: it is the address of another process"
            );
            Finding::problem(part, message)
        } else {
            Finding::passed(part, format!("{address} answers"))
        };
    }

    let message = format!(
        "{address} accepts connections, but does not answer calls: check whether the certificates of [peers] here or of [server.tls] \
         there have expired, or are signed by different authorities"
    );
    Finding::problem(part, message)
}

/// Checks whether a program listens at the address. The result omits a password in the address.
pub(super) fn check_tcp_connection(checked_part: &str, address: &str) -> Finding {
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
        let message =
            "that is no address: write scheme://host:port, and percent-encode a password in it";
        return Finding::problem(checked_part, message);
    };

    let is_reachable = (host, port).to_socket_addrs().map(|mut addresses| {
        addresses.any(|socket| std::net::TcpStream::connect_timeout(&socket, PEER_TIMEOUT).is_ok())
    });
    match is_reachable {
        Ok(true) => Finding::passed(checked_part, format!("{host}:{port} accepts connections")),
        Ok(false) => Finding::problem(
            checked_part,
            format!("{host}:{port} does not accept connections"),
        ),
        Err(error) => Finding::problem(checked_part, format!("{host}:{port} {error}")),
    }
}
