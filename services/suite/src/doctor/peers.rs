//! Checks each replica of the roles that run in other processes.

use std::net::SocketAddr;

use futures::future::join_all;
use http::{StatusCode, Uri};
use tokio::net::{TcpStream, lookup_host};
use tokio::time::timeout;
use tongguan_language::Language;
use tongguan_rpc::{Body, Channel, PeerTls, redact_address, remote_with_resolver};
use tongguan_runtime::Installation as _;
use tonic::{Code, Status};
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_client::HealthClient;
use tower::ServiceExt as _;

use super::network::check_tcp_connection;
use super::{Finding, PEER_TIMEOUT, Severity};
use crate::texts::text;
use crate::{Role, Settings};

/// Checks whether a peer answers a call, over TLS if its address is `https`.
pub(super) async fn check_peer(
    settings: &Settings,
    role: Role,
    is_required: bool,
    language: Language,
) -> Finding {
    let part = text!(language, "cli-doctor-peer", role = role.to_string());
    let address = settings.address(role);
    if address.is_empty() && !is_required {
        let message = text!(
            language,
            "cli-doctor-not-installed",
            variable = role.address_environment_variable()
        );
        return Finding::notice(part, message);
    }
    if address.is_empty() {
        let message = text!(
            language,
            "cli-doctor-no-peer-address",
            variable = role.address_environment_variable()
        );
        return Finding::problem(part, message);
    }

    let connection = check_tcp_connection(&part, address, language);
    if connection.severity == Severity::Wrong {
        return connection;
    }

    let tls = match settings.peers.load_tls() {
        Ok(tls) => tls,
        Err(error) => return Finding::problem(part, error.to_string()),
    };
    let replicas = resolve_replicas(address).await;
    let outcomes = join_all(
        replicas
            .iter()
            .map(|replica| check_replica(address, *replica, role, &tls, language)),
    )
    .await;
    let faults: Vec<String> = replicas
        .iter()
        .zip(outcomes)
        .filter_map(|(replica, outcome)| Some(format!("{replica} {}", outcome.err()?)))
        .collect();

    let address = redact_address(address);
    match replicas.len() - faults.len() {
        0 => Finding::problem(part, format!("{address}: {}", faults.join("; "))),
        1 if faults.is_empty() => Finding::passed(
            part,
            text!(language, "cli-doctor-peer-answers", address = &address),
        ),
        count if faults.is_empty() => Finding::passed(
            part,
            text!(
                language,
                "cli-doctor-replicas-answer",
                address = &address,
                count = count.to_string()
            ),
        ),
        _ => Finding::notice(
            part,
            text!(
                language,
                "cli-doctor-some-answer",
                address = &address,
                faults = faults.join("; ")
            ),
        ),
    }
}

async fn resolve_replicas(address: &str) -> Vec<SocketAddr> {
    let uri: Uri = address.parse().unwrap_or_default();
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let default_port = if uri.scheme_str() == Some("https") {
        443
    } else {
        80
    };

    let resolved = lookup_host((host, uri.port_u16().unwrap_or(default_port))).await;
    resolved.into_iter().flatten().collect()
}

/// The error says what is wrong, as the rest of a sentence about the replica.
async fn check_replica(
    address: &str,
    replica: SocketAddr,
    role: Role,
    tls: &PeerTls,
    language: Language,
) -> Result<(), String> {
    let channel = remote_with_resolver(address, Some(tls), move || {
        Box::pin(async move { Ok(vec![replica]) })
    })
    .map_err(|error| text!(language, "cli-doctor-not-called", error = error.to_string()))?;
    if !matches!(
        timeout(PEER_TIMEOUT, TcpStream::connect(replica)).await,
        Ok(Ok(_))
    ) {
        return Err(text!(language, "cli-doctor-replica-refuses").to_owned());
    }

    // Any gRPC answer to a call without a token proves that the peer accepts the connection.
    let request = http::Request::post(role.probe_method_path())
        .header("content-type", "application/grpc")
        .body(Body::empty())
        .map_err(|error| error.to_string())?;
    let Ok(Ok(response)) = timeout(PEER_TIMEOUT, channel.clone().oneshot(request)).await else {
        let advice = if address.starts_with("https") {
            text!(language, "cli-doctor-check-certificates")
        } else {
            text!(language, "cli-doctor-check-process")
        };
        return Err(text!(
            language,
            "cli-doctor-replica-silent",
            advice = advice
        ));
    };
    if response.status() == StatusCode::NOT_FOUND {
        return Err(text!(language, "cli-doctor-takes-no-calls").to_owned());
    }

    // A process with the service checks the token first, so `Unimplemented` means that it does not have the service. One that
    // only passes the call on does not know the service's health.
    let is_unimplemented = Status::from_header_map(response.headers())
        .is_some_and(|status| status.code() == Code::Unimplemented);
    match read_health(channel, role).await {
        health if is_unimplemented || health == Err(Code::NotFound) => Err(text!(
            language,
            "cli-doctor-other-process",
            role = role.to_string()
        )),
        Ok(ServingStatus::NotServing) => Err(text!(language, "cli-doctor-not-ready").to_owned()),
        _ => Ok(()),
    }
}

async fn read_health(channel: Channel, role: Role) -> Result<ServingStatus, Code> {
    let request = HealthCheckRequest {
        service: role.services()[0].to_owned(),
    };
    let response = HealthClient::new(channel)
        .check(request)
        .await
        .map_err(|status| status.code())?;
    Ok(response.get_ref().status())
}
