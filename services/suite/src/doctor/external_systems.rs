//! Tries the external systems with the configured credentials. A check that only opened a connection is never good.

use std::time::Duration;

use tokio::time::{Instant, timeout};
use tongguan_maintenance::{Login, describe_profile, try_login};
use tongguan_runtime::issuers::KeySetRefresher;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids};

use super::network::check_tcp_connection;
use super::{Finding, Severity};
use crate::Settings;
use crate::compose::format_error_chain;

/// Timeout for the evidence store, whose client retries requests before it gives up.
const EVIDENCE_TIMEOUT: Duration = Duration::from_secs(25);
/// Timeout for a login at the broker and an answer of JetStream.
const BROKER_TIMEOUT: Duration = Duration::from_secs(15);

/// Checks whether evidence can be written, read and deleted.
pub(super) async fn check_evidence_store(settings: &Settings) -> Finding {
    let config = &settings.inspection.service;
    let part = "store of evidence";
    let bucket = &config.evidence_bucket.name;
    if bucket.is_empty() && !config.evidence_folder.exists() {
        let folder = config.evidence_folder.display();
        let message = format!("{folder} is not there yet: the first upload makes it");
        return Finding::notice(part, message);
    }

    let location = if bucket.is_empty() {
        config.evidence_folder.display().to_string()
    } else {
        format!("bucket {bucket}")
    };
    match timeout(
        EVIDENCE_TIMEOUT,
        tongguan_inspection::test_evidence_store(config),
    )
    .await
    {
        Ok(Ok(())) => {
            let message = format!("{location}: a test file was written, read and deleted");
            Finding::passed(part, message)
        }
        Ok(Err(error)) => {
            Finding::problem(part, format!("{location}: {}", format_error_chain(&error)))
        }
        Err(_) => Finding::problem(part, format!("{location} does not answer")),
    }
}

/// Checks whether files of documents can be written, read and deleted, if they are stored in a bucket.
pub(super) async fn check_document_bucket(settings: &Settings) -> Option<Finding> {
    let config = &settings.clearance.service;
    let part = "store of documents";
    let bucket = &config.document_bucket.name;
    if bucket.is_empty() {
        return None;
    }

    let attempt = tongguan_clearance::try_document_bucket(config);
    Some(match timeout(EVIDENCE_TIMEOUT, attempt).await {
        Ok(Ok(())) => Finding::passed(
            part,
            format!("bucket {bucket}: a test file was written, read and deleted"),
        ),
        Ok(Err(error)) => Finding::problem(
            part,
            format!("bucket {bucket}: {}", format_error_chain(&error)),
        ),
        Err(_) => Finding::problem(part, format!("bucket {bucket} does not answer")),
    })
}

/// Checks whether each maintenance source accepts the configured login, and says what its profile assumes.
pub(super) async fn check_record_sources(settings: &Settings, clock: &Clock) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (province, source) in &settings.maintenance.service.sources {
        if let Some(profile) = describe_profile(province, source).filter(|_| !source.simulated) {
            findings.push(Finding::notice(
                format!("maintenance profile {province}"),
                format!("{profile}; see docs/operation/maintenance-records.md"),
            ));
        }

        let part = format!("maintenance source {province}");
        let connection = check_tcp_connection(&part, &source.base_url);
        if connection.severity == Severity::Wrong {
            findings.push(connection);
            continue;
        }

        let clock_and_ids = ClockAndIds {
            clock: clock.clone(),
            ids: Ids::random(),
        };
        let connected = connection.message;
        findings.push(
            match Box::pin(try_login(province, source, clock_and_ids)).await {
                Login::Accepted => Finding::passed(part, format!("{connected} and the login")),
                Login::NotTried(why) => Finding::notice(
                    part,
                    format!("{connected}; the credentials were not tried, because {why}"),
                ),
                Login::Failed(why) => {
                    Finding::problem(part, format!("{connected}, but the login failed: {why}"))
                }
            },
        );
    }
    findings
}

/// Checks whether a NATS server accepts the configured login, and offers JetStream to it.
pub(super) async fn check_nats_broker(settings: &Settings, address: &str) -> Finding {
    let part = "NATS";
    let connection = check_tcp_connection(part, address);
    if connection.severity == Severity::Wrong {
        return connection;
    }

    let connected = connection.message;
    let attempt = Box::pin(tongguan_gateway::check_broker_connection(
        &settings.gateway.service.nats,
        address,
    ));
    match timeout(BROKER_TIMEOUT, attempt).await {
        Ok(Ok(())) => Finding::passed(
            part,
            format!("{connected} and the login, and JetStream answers; nothing was published"),
        ),
        Ok(Err(error)) => Finding::problem(
            part,
            format!(
                "{connected}, but no event would reach it ({error}): check the login in its address, its TLS, and that JetStream is on"
            ),
        ),
        Err(_) => Finding::problem(part, format!("{connected}, but does not answer as NATS")),
    }
}

/// Checks whether a witness accepts connections; `None` if it does. The check of the log reports what the witness says.
pub(super) fn check_witness_connection(address: &str) -> Option<Finding> {
    Some(check_tcp_connection("witness", address))
        .filter(|finding| finding.severity == Severity::Wrong)
}

/// Checks whether each identity provider returns its keys.
pub(super) async fn check_identity_providers(settings: &Settings) -> Vec<Finding> {
    let mut findings = Vec::new();
    for issuer in &settings.access.issuers {
        let part = format!("tokens of {}", issuer.name);
        let url = tongguan_rpc::redact_address(&issuer.keys_url);

        let fetched = match KeySetRefresher::new(issuer) {
            Ok((_, mut refresher)) => match refresher.refresh_if_due(Instant::now()).await {
                Some(Err(error)) => Err(format_error_chain(&error)),
                _ => Ok(()),
            },
            Err(error) => Err(format_error_chain(&error)),
        };
        findings.push(match fetched {
            Ok(()) => Finding::passed(part, format!("{url} gives its keys")),
            Err(error) => Finding::problem(part, format!("{url}: {error}")),
        });
    }
    findings
}

/// Checks whether the telemetry collector accepts an export, if one is configured.
pub(super) async fn check_telemetry_collector(settings: &Settings) -> Option<Finding> {
    let part = "telemetry collector";
    let endpoint = settings.telemetry.traces_collector()?;
    let connection = check_tcp_connection(part, endpoint);
    if connection.severity == Severity::Wrong {
        return Some(connection);
    }

    let connected = connection.message;
    let outcome = Box::pin(tongguan_telemetry::check_collector_connection(
        &settings.telemetry,
        endpoint,
    ))
    .await;
    Some(match outcome {
        Ok(()) => Finding::passed(part, format!("{connected} and an empty batch of spans")),
        Err(error) => Finding::problem(
            part,
            format!(
                "{connected}, but {}; without TLS, its address must begin with http://",
                format_error_chain(&error)
            ),
        ),
    })
}
