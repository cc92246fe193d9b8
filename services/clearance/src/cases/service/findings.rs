//! Reads what the registry and the inspection service know about one car now, for readers who do not decide on it.

use tongguan_vocabulary::Tenant;
use tongguan_vocabulary::evidence::{CarReading, OtherReports};

use super::Cases;
use super::judge::car_history::HistoryUse;
use super::judge::current_evidence::AvailableEvidence;
use crate::domain::cases::Case;
use crate::domain::cases::car_history::CarHistory;
use crate::domain::cases::evidence::{CarFinding, GatheredEvidence};
use crate::domain::cases::findings::disclose_findings;
use crate::error::Error;

/// The facts about a car that every reader of its case is told.
#[derive(Default)]
pub(crate) struct Disclosure {
    pub(crate) findings: Vec<CarFinding>,
    pub(crate) readings: Vec<CarReading>,
}

impl Disclosure {
    /// `is_complete` is false if a service did not answer.
    pub(crate) fn new(
        case: &Case,
        gathered: &GatheredEvidence,
        history: &CarHistory,
        is_complete: bool,
    ) -> Self {
        let for_exporter = evidence_for_exporter(gathered.clone(), &case.exporter.code);
        Self {
            findings: disclose_findings(case, gathered, history, is_complete),
            readings: history.disclose_odometer_history(case, &for_exporter),
        }
    }
}

impl Cases {
    /// Reads the evidence about the car of a tenant's case, and returns what readers are told.
    pub(crate) async fn read_disclosure(
        &self,
        tenant: &Tenant,
        case: &mut Case,
    ) -> Result<Disclosure, Error> {
        let mut evidence = self
            .judge
            .read_available_evidence_of(tenant, case.vin)
            .await;
        self.disclose_car(tenant, case, &mut evidence).await
    }

    /// The findings and the odometer history to disclose about the car of a tenant's case.
    pub(crate) async fn disclose_car(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        evidence: &mut AvailableEvidence,
    ) -> Result<Disclosure, Error> {
        let history = self
            .read_history_of_one_car(tenant, case, evidence, HistoryUse::Disclosure)
            .await?;
        let is_complete = evidence.unreachable.is_empty();
        Ok(Disclosure::new(
            case,
            &evidence.gathered,
            &history,
            is_complete,
        ))
    }

    pub(super) async fn read_history_of_one_car(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        evidence: &mut AvailableEvidence,
        usage: HistoryUse,
    ) -> Result<CarHistory, Error> {
        let records = self.judge.read_car_records(tenant, &[case], usage).await?;
        self.judge
            .read_history(
                &records,
                case,
                &evidence.gathered,
                &mut evidence.unreachable,
            )
            .await
    }
}

/// Returns the evidence, or none if the car belongs to another exporter of the tenant. Findings belong to the car, and stay.
pub(crate) fn evidence_for_exporter(
    gathered: GatheredEvidence,
    exporter: &str,
) -> GatheredEvidence {
    let is_other_exporters_car = gathered
        .vehicle
        .as_ref()
        .is_some_and(|vehicle| vehicle.is_held_by_other_than(exporter));
    if !is_other_exporters_car {
        return gathered;
    }

    GatheredEvidence {
        findings: gathered.findings,
        other_reports: OtherReports {
            readings: Vec::new(),
            ..gathered.other_reports
        },
        ..GatheredEvidence::default()
    }
}
