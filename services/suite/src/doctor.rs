//! Checks a deployment; each finding names the checked part, the result and the remedy.

mod external_systems;
mod keys;
mod lost_data;
mod network;
mod peers;
mod privileges;
mod programs;
pub(crate) mod rules;
mod sign_in;
pub(crate) mod tls;

use std::time::{Duration, Instant};

use serde::Serialize;
use tongguan_clearance::restored::is_issuing_suspended;
use tongguan_storage::{self as storage, ServerVerification, examine};
use tongguan_vocabulary::Clock;

use crate::compose::{format_error_chain, migrates_at_start, migrations};
use crate::lost_data::marker;
use crate::program_version::ensure_program_is_new_enough;
use crate::{Role, Settings};
use keys::{check_certificate_keys, check_encryption_key};
use network::check_listen_address;
use peers::check_peer;

/// Timeout for a peer.
const PEER_TIMEOUT: Duration = Duration::from_secs(3);
/// Larger differences between clocks are reported, because leases and tokens depend on time.
const MAX_CLOCK_SKEW: Duration = Duration::from_secs(2);

/// Severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// The part works.
    Good,
    /// The part works, but an operator should know about it.
    Notice,
    /// The part does not work, or can lose acknowledged data.
    Wrong,
}

/// The result of one check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The severity.
    #[serde(rename = "weight")]
    pub severity: Severity,
    /// The checked part, such as `clearance database`.
    #[serde(rename = "what")]
    pub part: String,
    /// The result, and the remedy.
    #[serde(rename = "found")]
    pub message: String,
}

impl Finding {
    fn new(
        severity: Severity,
        checked_part: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            severity,
            part: checked_part.into(),
            message: tongguan_rpc::redact_message(&message.into()),
        }
    }

    fn passed(checked_part: impl Into<String>, message: impl Into<String>) -> Self {
        Self::new(Severity::Good, checked_part, message)
    }

    fn notice(checked_part: impl Into<String>, message: impl Into<String>) -> Self {
        Self::new(Severity::Notice, checked_part, message)
    }

    fn problem(checked_part: impl Into<String>, message: impl Into<String>) -> Self {
        Self::new(Severity::Wrong, checked_part, message)
    }
}

/// Checks everything that the named roles need; makes no permanent changes.
pub async fn examine_all(settings: &Settings, roles: &[Role], clock: &Clock) -> Vec<Finding> {
    let mut findings = privileges::check_signing_key(settings, roles);
    findings.push(check_listen_address("public port", "server", &settings.server).await);
    findings.push(check_listen_address("operators' port", "admin", &settings.admin.0).await);
    findings.extend(tls::check_certificate_expiry(settings, clock));
    findings.extend(external_systems::check_identity_providers(settings).await);
    findings.extend(privileges::check_provider_rights(settings));
    findings.extend(external_systems::check_telemetry_collector(settings).await);

    if roles.contains(&Role::Maintenance) {
        findings.push(check_record_sources_configured(settings));
        findings.extend(external_systems::check_record_sources(settings, clock).await);
    }
    if roles.contains(&Role::Destinations) {
        findings.extend(rules::check_rules_are_current(settings, clock).await);
    }
    if roles.contains(&Role::Inspection) {
        findings.push(external_systems::check_evidence_store(settings).await);
        findings.extend(programs::check_photo_programs(settings));
    }
    if roles.contains(&Role::Clearance) {
        findings.extend(programs::check_scan_programs(settings).await);
    }

    for role in Role::ALL {
        if roles.contains(&role) {
            findings.extend(check_role(settings, role, clock).await);
        } else if roles
            .iter()
            .any(|caller| caller.dependencies().contains(&role))
        {
            let is_required = roles.iter().any(|caller| caller.requires(role));
            findings.push(check_peer(settings, role, is_required).await);
        }
    }

    findings.extend(lost_data::check_losses(settings, roles).await);
    findings.extend(lost_data::check_backups(settings, roles, clock));
    findings.extend(lost_data::check_free_space(settings, roles));
    findings
}

/// Checks the database, the keys and the external systems of a role that this process serves.
async fn check_role(settings: &Settings, role: Role, clock: &Clock) -> Vec<Finding> {
    let mut findings = check_database(settings, role, clock).await;
    findings.extend(check_encryption_key(settings, role).await);

    if role == Role::Clearance {
        if let Err(error) = tongguan_clearance::log_name(&settings.clearance.service) {
            findings.push(Finding::problem(
                "certificate issuer's name",
                error.to_string(),
            ));
        }
        findings.extend(check_restored_copy(settings).await);
        findings.extend(check_certificate_keys(settings).await);
        findings.extend(keys::check_document_key(settings));
        for witness in &settings.clearance.service.witnesses {
            findings.extend(external_systems::check_witness_connection(&witness.address));
        }
        findings.extend(external_systems::check_document_bucket(settings).await);
    }
    if role == Role::Gateway {
        findings.extend(sign_in::check_sign_in_policy(settings).await);
        for address in &settings.gateway.service.nats.servers {
            findings.push(external_systems::check_nats_broker(settings, address).await);
        }
    }
    findings
}

/// Reports a restored copy that still waits to be told that its original is stopped.
async fn check_restored_copy(settings: &Settings) -> Option<Finding> {
    let database = connect_to_existing_database(settings, Role::Clearance).await?;
    let is_suspended = is_issuing_suspended(&database).await.ok()?;

    let message = "this is a restored copy, and it issues no certificates, because the original may still do so: stop the original, then \
                   run tongguan restore --original-is-stopped";
    is_suspended.then(|| Finding::problem("issue of certificates", message))
}

/// Connects to a role's database without creating it. `None` if that fails; [`check_database`] reports why.
async fn connect_to_existing_database(
    settings: &Settings,
    role: Role,
) -> Option<storage::Database> {
    let config = settings.database(role);
    if config.missing_sqlite_file().is_some() {
        return None;
    }
    storage::connect(&config).await.ok()
}

/// Checks whether a source of real maintenance records is configured, and says what happens without one.
fn check_record_sources_configured(settings: &Settings) -> Finding {
    let part = "maintenance records";
    let sources = settings.maintenance.service.sources.len();
    match (sources, settings.data.simulate_national_records) {
        (0, None) => Finding::notice(
            part,
            "no source is configured: records of real cars are not looked up, and their certificates say so; \
             sample and sandbox cars get SIMULATED records. Attach printouts: the profiles of the sources have never met \
             a real system, and most are assumed (docs/operation/maintenance-records.md)",
        ),
        (0, Some(true)) => Finding::notice(
            part,
            "SIMULATED: no source is configured, the bundled simulator answers with invented records",
        ),
        (0, Some(false)) => Finding::problem(
            part,
            "no source is configured: cases stop at NEEDS_INFORMATION unless they have a printout of the records; \
             add [maintenance.service.sources.<province>], then submit the cases again",
        ),
        (count, _) => Finding::passed(part, format!("{count} sources are configured")),
    }
}

/// Checks that a role's database responds, stores writes durably, is undamaged and migrated, and has the right time.
pub(crate) async fn check_database(settings: &Settings, role: Role, clock: &Clock) -> Vec<Finding> {
    let part = format!("{role} database");
    let config = settings.database(role);
    if let Err(missing) = marker::ensure_none_is_missing(settings, &[role]).await {
        return vec![Finding::problem(part, missing.to_string())];
    }
    if let Some(path) = config.missing_sqlite_file() {
        let message = format!("{path} is not there yet: the first start makes it");
        return vec![Finding::notice(part, message)];
    }

    let started_at = Instant::now();
    let examined = match storage::connect(&config).await {
        Ok(database) => {
            let examined = examine::examine_database(&database, &migrations(role)).await;
            if examined.is_ok()
                && let Err(error) = ensure_program_is_new_enough(role, &database).await
            {
                return vec![Finding::problem(part, format_error_chain(&error))];
            }
            examined
        }
        Err(error) => Err(error),
    };
    let examined = match examined {
        Ok(examined) => examined,
        Err(error) => return vec![Finding::problem(part, format_error_chain(&error))],
    };

    let mut findings = Vec::new();
    let mut report_fault =
        |message: String| findings.push(Finding::problem(part.as_str(), message));
    for setting in &examined.unsafe_settings {
        report_fault(format!("acknowledged writes are not safe: {setting}"));
    }
    for line in &examined.damage {
        report_fault(format!("damaged, restore a backup: {line}"));
    }
    let pending = &examined.pending;
    if !pending.is_empty() && !migrates_at_start(&config) {
        report_fault(format!(
            "lacks the migrations {pending:?}: run tongguan migrate {role}"
        ));
    }
    if let Some(database_micros) = examined.clock_micros {
        let local_micros = clock.now().unix_timestamp_nanos() / 1_000;
        let skew = Duration::from_micros(local_micros.abs_diff(i128::from(database_micros)) as u64);
        if skew > MAX_CLOCK_SKEW {
            let seconds = skew.as_secs_f64();
            report_fault(format!(
                "its clock is {seconds:.1} s apart from this machine's"
            ));
        }
    }

    if !pending.is_empty() && migrates_at_start(&config) {
        findings.push(Finding::notice(
            part.as_str(),
            format!("the next start applies the migrations {pending:?}"),
        ));
    }
    if !examined.unknown.is_empty() {
        let message = format!(
            "a newer version migrated it ({:?}): this older version can use it until you upgrade",
            examined.unknown
        );
        findings.push(Finding::notice(part.as_str(), message));
    }

    if findings.is_empty() {
        let millis = started_at.elapsed().as_millis();
        let message = format!("{}, answers in {millis} ms", examined.engine);
        findings.push(Finding::passed(part, message));
    }
    findings.extend(check_database_tls(role, &config));
    findings
}

/// Reports a database on the network whose server is not fully verified.
fn check_database_tls(role: Role, config: &storage::Config) -> Option<Finding> {
    let weakness = match config.server_verification().ok()? {
        ServerVerification::Local | ServerVerification::AuthorityAndName => return None,
        ServerVerification::Nothing => "any server that answers at its address is accepted",
        ServerVerification::Authority => {
            "the server's name is not checked, so any certificate of a public authority is accepted too"
        }
    };
    let message = format!("{weakness}: set sslmode=verify-full in its URL");
    Some(Finding::notice(format!("{role} database's TLS"), message))
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::start::StartedSuite;
    use crate::{demo_env, dossier};

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn warning_about_missing_maintenance_sources_names_the_state_that_a_case_really_reaches()
    {
        let name = format!("tongguan-sources-{}", Ids::random().next());
        let mut settings = Settings::in_folder(&std::env::temp_dir().join(name));
        settings.data.simulate_national_records = Some(false);
        let (name, text) = dossier::samples()[0];
        let car = dossier::parse(name, text).unwrap();
        let clock_and_ids = demo_env::clock_and_ids(std::slice::from_ref(&car));
        let clock = clock_and_ids.clock.clone();
        let tenant = "acme".parse().unwrap();
        let started = Box::pin(StartedSuite::start(
            settings,
            &Role::ALL,
            clock_and_ids,
            None,
        ))
        .await
        .unwrap();

        let outcome = demo_env::run_dossier(&started.suite, &tenant, &clock, &car).await;

        let state = outcome.unwrap().state;
        let message = check_record_sources_configured(&started.settings).message;
        assert!(
            message.contains(&format!("cases stop at {state}")),
            "{state}"
        );
        started.process.tasks.stop().await;
        std::fs::remove_dir_all(&started.settings.data.folder).unwrap();
    }
}
