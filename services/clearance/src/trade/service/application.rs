//! Collects the evidence about the cars of a licence application, for the officer who decides on it.

use tongguan_access::Caller;
use tongguan_certificate::Demands;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Trade;
use crate::cases::service::findings::{Disclosure, evidence_for_exporter};
use crate::cases::service::judge::car_history::HistoryUse;
use crate::cases::service::rights::redact_case;
use crate::cases::store::document_files::DocumentFile;
use crate::domain::cases::car_history::timeline::{HistoryEntry, Observation, RETURNED};
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::cases::{Case, DecisionOutcome};
use crate::domain::licences::Batch;
use crate::domain::trade::TradeData;
use crate::domain::trade::warning::SaleWarning;
use crate::error::Error;

pub(crate) struct Application {
    pub(crate) batch: Batch,
    /// In the order of the schedule.
    pub(crate) cars: Vec<ApplicationCar>,
    /// Services that did not answer.
    pub(crate) unreachable: Vec<&'static str>,
}

pub(crate) struct ApplicationCar {
    pub(crate) case: Case,
    pub(crate) gathered: GatheredEvidence,
    pub(crate) disclosure: Disclosure,
    /// `None` if the car is no longer permitted.
    pub(crate) demands: Option<Demands>,
    /// The documents whose file can be opened.
    pub(crate) stored_documents: Vec<Uuid>,
    pub(crate) returned_because: Option<String>,
    pub(crate) notable_entries: usize,
    pub(crate) is_refusal_pending: bool,
    /// The terms that were changed after the application, or after the licence.
    pub(crate) warnings: Vec<SaleWarning>,
}

impl Trade {
    /// Reads a batch with the current evidence about its cars. If a service is down, its part is left out.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn get_application(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Application, Error> {
        let tenant = &caller.tenant;
        let batch = self.licences.get_visible_part_of_batch(caller, id).await?;

        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        let mut by_id = self.read_cars(tenant, &ids).await?;
        let (cases, trades): (Vec<Case>, Vec<TradeData>) = ids
            .iter()
            .filter_map(|id| by_id.remove(id))
            .map(|car| (car.case, car.trade))
            .unzip();

        let hashes = cases
            .iter()
            .flat_map(|case| &case.documents)
            .map(|document| document.sha256.as_str())
            .collect();
        let mut files = self.file_store.find_files_by_hash(tenant, hashes).await?;
        files.retain(|file| file.exporter == batch.exporter && file.erased_at.is_none());

        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let judge = &self.cases.judge;
        let available = judge.read_available_evidence(tenant, &vins).await;
        let mut unreachable = available
            .first()
            .map_or_default(|evidence| evidence.unreachable.clone());
        let demands = self.read_demands_of_cars(tenant, &cases).await?;

        let records = judge
            .read_car_records(tenant, &Vec::from_iter(&cases), HistoryUse::Timeline)
            .await?;
        let authorities = self.callers.authorities();

        let mut cars = Vec::with_capacity(cases.len());
        let evidence = available
            .into_iter()
            .map(|evidence| evidence.gathered)
            .zip(demands);
        for ((mut case, trade), (mut gathered, demands)) in
            cases.into_iter().zip(trades).zip(evidence)
        {
            redact_case(caller, &mut case);
            if unreachable.is_empty() {
                judge.add_paper_report(tenant, &case, &mut gathered).await?;
            }

            let history = judge
                .read_history(&records, &mut case, &gathered, &mut unreachable)
                .await?;
            let entries = self
                .callers
                .list_visible_entries(caller, &history, &case, &gathered);

            cars.push(ApplicationCar {
                notable_entries: entries.iter().filter(|entry| entry.is_notable).count(),
                is_refusal_pending: authorities.find_proposed_outcome(&case)
                    == Some(DecisionOutcome::Refused),
                disclosure: Disclosure::new(&case, &gathered, &history, unreachable.is_empty()),
                gathered: evidence_for_exporter(gathered, &batch.exporter),
                stored_documents: list_stored_documents(&case, &files),
                returned_because: choose_reason_of_return(entries, tenant),
                warnings: self.warn_of_changed_terms(tenant, &case, &trade).await?,
                demands,
                case,
            });
        }
        Ok(Application {
            batch,
            cars,
            unreachable,
        })
    }

    /// How each of these cars meets the four demands, in order.
    async fn read_demands_of_cars(
        &self,
        tenant: &Tenant,
        cases: &[Case],
    ) -> Result<Vec<Option<Demands>>, Error> {
        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let certificates = &self.read_latest_certificates(cases).await?;
        let judgements = &self
            .case_store
            .find_current_judgements(tenant, &ids)
            .await?;

        let readings = cases.iter().map(|case| async move {
            if case.can_be_submitted() {
                return Ok(None);
            }
            let (latest, current) = (certificates.get(&case.id), judgements.get(&case.id));
            let basis = self
                .certificates
                .read_basis_of_car(tenant, case, latest, current)
                .await?;
            Ok(basis.map(|basis| basis.demands))
        });
        futures::future::try_join_all(readings).await
    }

    async fn warn_of_changed_terms(
        &self,
        tenant: &Tenant,
        case: &Case,
        trade: &TradeData,
    ) -> Result<Vec<SaleWarning>, Error> {
        let mut warnings = Vec::new();
        if case.applied_on.is_some() {
            let changes = self.store.list_term_changes(tenant, case.id).await?;
            warnings.extend(
                changes
                    .iter()
                    .filter(|change| change.is_during_application)
                    .map(|change| change.to_changed_term().warn_after_application(case.vin)),
            );
            warnings.dedup();
        }

        warnings.extend(trade.warn_of_changes_after_licence(case.vin));
        Ok(warnings)
    }
}

fn list_stored_documents(case: &Case, files: &[DocumentFile]) -> Vec<Uuid> {
    case.documents
        .iter()
        .filter(|document| files.iter().any(|file| file.sha256 == document.sha256))
        .map(|document| document.id)
        .collect()
}

/// The reason of an authority's last return in this tenant, or else of anybody's.
fn choose_reason_of_return(entries: Vec<HistoryEntry>, tenant: &Tenant) -> Option<String> {
    entries
        .into_iter()
        .filter(|entry| matches!(&entry.observation, Observation::Step(kind) if kind == RETURNED))
        .filter(|entry| {
            entry
                .source
                .as_ref()
                .is_some_and(|source| source.tenant == *tenant)
        })
        .max_by_key(|entry| entry.by_authority)
        .map(|entry| entry.text)
}
