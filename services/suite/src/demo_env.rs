//! The demo environment: a suite with a fixed clock, and a simulator with the records of the dossiers.

pub mod application;
mod batch;
pub(crate) mod business;
mod history;
pub(crate) mod samples;

use std::time::Duration;

use time::macros::datetime;
use tokio::task::JoinSet;
use tokio::time::MissedTickBehavior;
use tongguan_access::Grant;
use tongguan_api::clearance::v1::LicenceBatch;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::gateway::v1::{CheckReadinessRequest, Listing, export_readiness_server};
use tongguan_language::Language;
use tongguan_maintenance::simulator;
use tongguan_rpc::wire;
use tongguan_runtime::StartOptions;
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids, Tenant, TenantError};

use crate::client::long_request;
use crate::dossier::Dossier;
use crate::journey::application::AppliedCar;
use crate::journey::{Actors, JourneyError, Outcome};
use crate::start::{StartError, StartedSuite};
use crate::{Role, Settings, Suite};

/// Every role in one process, ready for dossiers.
pub struct DemoEnv {
    /// The process.
    pub started: StartedSuite,
    /// The clock that every role reads.
    pub clock: Clock,
    /// Tenant that owns the dossiers' cars.
    pub tenant: Tenant,
}

/// Why a demo environment can not be set up.
#[derive(Debug, thiserror::Error)]
pub enum DemoEnvError {
    /// The process does not start.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The tenant's name is invalid.
    #[error(transparent)]
    Tenant(#[from] TenantError),
}

impl DemoEnv {
    /// Builds every role, and a simulator with the dossiers' records.
    pub async fn set_up(settings: Settings, dossiers: &[Dossier]) -> Result<Self, DemoEnvError> {
        Self::with_simulator_config(
            settings,
            clock_and_ids(dossiers),
            simulator_config(dossiers),
        )
        .await
    }

    /// Builds every role, and a simulator with these records.
    pub(crate) async fn with_simulator_config(
        settings: Settings,
        clock_and_ids: ClockAndIds,
        simulator_config: simulator::Config,
    ) -> Result<Self, DemoEnvError> {
        let clock = clock_and_ids.clock.clone();
        let options = StartOptions {
            clock_and_ids,
            // Other programs create their tokens by the system clock, so tokens are checked by the system clock too.
            token_clock: Clock::system(),
            before_migration: None,
        };
        // Boxed, because the future that starts six roles is too large for the stacks of its callers.
        let start = StartedSuite::start_with(settings, &Role::ALL, options, Some(simulator_config));
        let started = Box::pin(start).await?;

        Ok(Self {
            started,
            clock,
            tenant: "demo".parse()?,
        })
    }

    /// Takes one dossier through all steps, in this process.
    pub async fn run(&self, dossier: &Dossier) -> Result<Outcome, JourneyError> {
        run_dossier(&self.started.suite, &self.tenant, &self.clock, dossier).await
    }

    /// Asks the gateway about a car as a marketplace would, before the car is registered. Returns the line of its short answer.
    pub(crate) async fn ask_as_marketplace(
        &self,
        car: &Dossier,
        language: Language,
    ) -> Option<String> {
        let vehicle = &car.vehicle;
        let facts = serde_json::json!({
            "vehicle.category": vehicle.category().as_str_name().rsplit('_').next(),
            "vehicle.fuel": vehicle.fuel().as_str_name().strip_prefix("FUEL_")?.to_lowercase(),
            "vehicle.engine_cc": vehicle.engine_cc,
            "vehicle.manufactured": wire::partial_date(vehicle.manufactured.as_ref()?).ok()?,
            "vehicle.first_registered": wire::partial_date(vehicle.first_registered.as_ref()?).ok()?,
            "importer.kind": car.facts.get("importer.kind"),
            "trip.price": car.trip.as_ref()?.value_usd,
            "trip.currency": "USD",
        });
        let request = CheckReadinessRequest {
            listing: Some(Listing {
                facts: serde_json::from_value(facts).ok(),
                ..Default::default()
            }),
            markets: vec![car.destination.clone()],
            language: language.code().to_owned(),
            short: true,
            wait: Some(Duration::from_secs(30).into()),
            ..Default::default()
        };

        let suite = &self.started.suite;
        let grant =
            Grant::new(self.tenant.clone(), "marketplace").role(tongguan_access::Role::Integrator);
        let gateway = suite
            .routes
            .get(export_readiness_server::SERVICE_NAME)?
            .clone();
        let response = ExportReadinessClient::new(gateway)
            .check_readiness(long_request(&suite.access.mint_token(&grant), request))
            .await;
        let answer = response.ok()?.into_inner().answer?;
        Some(answer.markets.into_iter().next()?.line)
    }

    /// Serves until a stop signal. The clock goes on from the dossiers' day, when their certificates are valid.
    pub async fn serve(self, log_filter: Option<LogFilter>) -> Result<(), StartError> {
        let mut background = JoinSet::new();
        background.spawn(advance_in_real_time(self.clock));
        self.started.serve(log_filter).await
    }

    /// Ends the background work.
    pub async fn stop(&self) {
        self.started.process.tasks.stop().await;
    }
}

/// Advances a fixed clock at the speed of the system clock, from its own day.
pub async fn advance_in_real_time(clock: Clock) {
    let mut ticks = tokio::time::interval(Duration::from_millis(100));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Burst);

    loop {
        ticks.tick().await;
        clock.advance(time::Duration::milliseconds(100));
    }
}

/// Takes one dossier through all steps, with the services that the suite routes to.
pub async fn run_dossier(
    suite: &Suite,
    tenant: &Tenant,
    clock: &Clock,
    dossier: &Dossier,
) -> Result<Outcome, JourneyError> {
    let actors =
        Actors::for_dossier(suite, tenant, dossier, clock).ok_or(JourneyError::RoleMissing)?;
    actors.run(dossier).await
}

/// Takes the cars of one exporter as far as a licence application.
pub async fn apply_for_licence(
    suite: &Suite,
    tenant: &Tenant,
    clock: &Clock,
    cars: &[AppliedCar],
) -> Result<LicenceBatch, JourneyError> {
    let actors = cars
        .first()
        .and_then(|car| Actors::for_dossier(suite, tenant, &car.dossier, clock))
        .ok_or(JourneyError::RoleMissing)?;
    Box::pin(actors.apply_for_licence(cars)).await
}

/// Clock and IDs for a set of dossiers: their day, and random IDs.
pub fn clock_and_ids(dossiers: &[Dossier]) -> ClockAndIds {
    let noon = dossiers.iter().find_map(Dossier::noon);
    ClockAndIds {
        clock: Clock::fixed(noon.unwrap_or(datetime!(2026-03-02 04:00 UTC))),
        ids: Ids::random(),
    }
}

/// The simulator's configuration, with the records of the dossiers.
pub fn simulator_config(dossiers: &[Dossier]) -> simulator::Config {
    let mut config = simulator::Config::default();
    for dossier in dossiers {
        if let Some(records) = &dossier.simulated_records {
            config.files.push(records.file.clone());
            if let Some(fault_mode) = records.mood {
                config
                    .vin_moods
                    .insert(dossier.vehicle.vin.clone(), fault_mode);
            }
        }
    }
    config
}

/// Differences between an outcome and the dossier's expectation; empty if there are none.
pub fn compare_with_expectation(dossier: &Dossier, outcome: &Outcome) -> Vec<String> {
    let Some(expected) = &dossier.expect else {
        return Vec::new();
    };
    let mut differences = Vec::new();

    if outcome.state != expected.state {
        differences.push(format!(
            "the case is {}, expected {}",
            outcome.state, expected.state
        ));

        let case = outcome.case.as_ref();
        if let Some(cause) = case.and_then(|case| case.parked_because.as_ref()) {
            differences.push(format!("it waits because {}", cause.message));
        }
    }

    let decision = outcome
        .case
        .as_ref()
        .and_then(|case| case.decision.clone())
        .unwrap_or_default();
    for rule in &expected.rules {
        let is_reason = decision
            .reasons
            .iter()
            .any(|reason| reason.rule_id == *rule);
        let is_refusal = outcome
            .refusals
            .iter()
            .any(|refusal| refusal.reason == *rule);
        if !is_reason && !is_refusal {
            differences.push(format!("{rule} is not among the reasons"));
        }
    }

    if let Some(ship_by) = expected.ship_by {
        let actual = decision
            .ship_by
            .as_ref()
            .and_then(|date| wire::partial_date(date).ok());
        if actual != Some(ship_by) {
            let actual = actual.map_or("none".to_owned(), |date| date.to_string());
            differences.push(format!("ship by {actual}, expected {ship_by}"));
        }
    }

    if outcome.state == "CERTIFIED" {
        let verdict = outcome
            .certificate
            .as_ref()
            .map(|issued| issued.offline.verdict);
        if verdict != Some(tongguan_certificate::Verdict::Valid) {
            differences.push(format!("the offline check says {verdict:?}"));
        }
    }
    differences
}
