//! Checks a deployment; each finding names the checked part, the result and the remedy.

mod external_systems;
mod keys;
mod lost_data;
mod network;
mod peers;
mod privileges;
mod programs;
pub(crate) mod rules;
mod tls;

use std::time::{Duration, Instant};

use serde::Serialize;
use tongguan_clearance::restored::is_issuing_suspended;
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::{connect_to_existing_database, marker};
use tongguan_runtime::program_version::ensure_program_is_new_enough;
use tongguan_runtime::{format_error_chain, migrates_at_start};
use tongguan_storage::{self as storage, ServerVerification, examine};
use tongguan_vocabulary::Clock;

use crate::texts::text;
use crate::{Role, Settings};
use keys::{check_certificate_keys, check_encryption_keys};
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
pub async fn examine_all(
    settings: &Settings,
    roles: &[Role],
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let mut findings = privileges::check_signing_key(settings, roles, language);
    findings.push(
        check_listen_address(
            text!(language, "cli-doctor-public-port"),
            "server",
            &settings.server,
            language,
        )
        .await,
    );
    findings.push(
        check_listen_address(
            text!(language, "cli-doctor-admin-port"),
            "admin",
            &settings.admin.0,
            language,
        )
        .await,
    );
    findings.extend(tls::check_certificate_expiry(settings, clock, language));
    findings.extend(external_systems::check_identity_providers(settings, language).await);
    findings.extend(privileges::check_provider_rights(settings, language));
    findings.extend(external_systems::check_telemetry_collector(settings, language).await);

    if roles.contains(&Role::Maintenance) {
        findings.push(check_record_sources_configured(settings, language));
        findings.extend(external_systems::check_record_sources(settings, clock, language).await);
    }
    if roles.contains(&Role::Destinations) {
        findings.extend(rules::check_rules_are_current(settings, clock, language).await);
    }
    if roles.contains(&Role::Inspection) {
        findings.push(external_systems::check_evidence_store(settings, language).await);
        findings.extend(programs::check_photo_programs(settings, language));
    }
    if roles.contains(&Role::Clearance) {
        findings.extend(programs::check_scan_programs(settings, language).await);
    }

    for role in Role::ALL {
        if roles.contains(&role) {
            findings.extend(check_role(settings, role, clock, language).await);
        } else if roles
            .iter()
            .any(|caller| caller.dependencies().contains(&role))
        {
            let is_required = roles.iter().any(|caller| caller.requires(role));
            findings.push(check_peer(settings, role, is_required, language).await);
        }
    }

    findings.extend(lost_data::check_stored_data(settings, roles, clock, language).await);
    findings.extend(lost_data::check_backups(settings, roles, clock, language));
    findings.extend(lost_data::check_free_space(settings, roles, language));
    findings
}

/// Checks the database, the keys and the external systems of a role that this process serves.
async fn check_role(
    settings: &Settings,
    role: Role,
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let mut findings = check_database(settings, role, clock, language).await;
    findings.extend(check_encryption_keys(settings, role, language).await);

    if role == Role::Clearance {
        if let Err(error) = tongguan_clearance::log_name(&settings.clearance.service) {
            findings.push(Finding::problem(
                text!(language, "cli-doctor-issuer-name"),
                error.to_string(),
            ));
        }
        if settings.clearance.service.simulated {
            findings.push(Finding::notice(
                text!(language, "cli-doctor-issuer"),
                text!(language, "cli-doctor-simulated-issuer"),
            ));
        }
        findings.extend(check_restored_copy(settings, language).await);
        findings.extend(check_certificate_keys(settings, language).await);
        findings.extend(keys::check_document_key(settings, language));
        for witness in &settings.clearance.service.witnesses {
            findings.extend(external_systems::check_witness_connection(
                &witness.address,
                language,
            ));
        }
        findings.extend(external_systems::check_document_bucket(settings, language).await);
    }
    if role == Role::Gateway {
        for address in &settings.gateway.service.nats.servers {
            findings.push(external_systems::check_nats_broker(settings, address, language).await);
        }
    }
    findings
}

/// Reports a restored copy that still waits to be told that its original is stopped.
async fn check_restored_copy(settings: &Settings, language: Language) -> Option<Finding> {
    let database = connect_to_existing_database(settings, Role::Clearance).await?;
    let is_suspended = is_issuing_suspended(&database).await.ok()?;

    let message = text!(language, "cli-doctor-restored-copy");
    is_suspended.then(|| Finding::problem(text!(language, "cli-doctor-issuing"), message))
}

/// Checks whether a source of real maintenance records is configured, and says what happens without one.
fn check_record_sources_configured(settings: &Settings, language: Language) -> Finding {
    let part = text!(language, "cli-doctor-records");
    let sources = settings.maintenance.service.sources.len();
    match (sources, settings.data.simulate_national_records) {
        (0, None) => Finding::notice(part, text!(language, "cli-doctor-no-source")),
        (0, Some(true)) => Finding::notice(part, text!(language, "cli-doctor-simulated-source")),
        (0, Some(false)) => Finding::problem(part, text!(language, "cli-doctor-source-needed")),
        (count, _) => Finding::passed(
            part,
            text!(language, "cli-doctor-sources", count = count.to_string()),
        ),
    }
}

/// Checks that a role's database responds, stores writes durably, is undamaged and migrated, and has the right time.
pub(crate) async fn check_database(
    settings: &Settings,
    role: Role,
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let part = text!(language, "cli-doctor-database", role = role.to_string());
    let config = settings.database(role);
    if let Err(missing) = marker::ensure_none_is_missing(settings, &[role]).await {
        return vec![Finding::problem(part, missing.in_language(language))];
    }
    if let Some(path) = config.missing_sqlite_file() {
        let message = text!(
            language,
            "cli-doctor-no-database",
            path = path.display().to_string()
        );
        return vec![Finding::notice(part, message)];
    }

    let started_at = Instant::now();
    let examined = match storage::connect(&config).await {
        Ok(database) => {
            let examined =
                examine::examine_database(&database, &settings.service(role).migrations()).await;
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
        report_fault(text!(
            language,
            "cli-doctor-unsafe-writes",
            setting = setting
        ));
    }
    for line in &examined.damage {
        report_fault(text!(language, "cli-doctor-damaged", line = line));
    }
    let pending = &examined.pending;
    if !pending.is_empty() && !migrates_at_start(&config) {
        report_fault(text!(
            language,
            "cli-doctor-lacks-migrations",
            pending = format!("{pending:?}"),
            role = role.to_string()
        ));
    }
    if let Some(database_micros) = examined.clock_micros {
        let local_micros = clock.now().unix_timestamp_nanos() / 1_000;
        let skew = Duration::from_micros(local_micros.abs_diff(i128::from(database_micros)) as u64);
        if skew > MAX_CLOCK_SKEW {
            let seconds = skew.as_secs_f64();
            report_fault(text!(
                language,
                "cli-doctor-clock-skew",
                seconds = format!("{seconds:.1}")
            ));
        }
    }

    if !pending.is_empty() && migrates_at_start(&config) {
        findings.push(Finding::notice(
            part.as_str(),
            text!(
                language,
                "cli-doctor-pending-migrations",
                pending = format!("{pending:?}")
            ),
        ));
    }
    if !examined.unknown.is_empty() {
        let message = text!(
            language,
            "cli-doctor-newer-database",
            migrations = format!("{:?}", examined.unknown)
        );
        findings.push(Finding::notice(part.as_str(), message));
    }

    if examined.shares_sessions {
        let message = text!(language, "cli-doctor-transaction-pooler");
        findings.push(Finding::notice(part.as_str(), message));
    }

    if findings.is_empty() {
        let millis = started_at.elapsed().as_millis();
        let message = text!(
            language,
            "cli-doctor-database-answers",
            engine = &examined.engine,
            millis = millis.to_string()
        );
        findings.push(Finding::passed(part, message));
    }
    findings.extend(check_database_tls(role, &config, language));
    findings
}

/// Reports a database on the network whose server is not fully verified.
fn check_database_tls(role: Role, config: &storage::Config, language: Language) -> Option<Finding> {
    let weakness = match config.server_verification().ok()? {
        ServerVerification::Local | ServerVerification::AuthorityAndName => return None,
        ServerVerification::Nothing => text!(language, "cli-doctor-any-server"),
        ServerVerification::Authority => {
            text!(language, "cli-doctor-name-unchecked")
        }
    };
    let message = text!(language, "cli-doctor-verify-full", weakness = weakness);
    Some(Finding::notice(
        text!(language, "cli-doctor-database-tls", role = role.to_string()),
        message,
    ))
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
        let message = check_record_sources_configured(&started.settings, Language::English).message;
        assert!(
            message.contains(&format!("cases stop at {state}")),
            "{state}"
        );
        started.process.tasks.stop().await;
        std::fs::remove_dir_all(&started.settings.data.folder).unwrap();
    }
}
