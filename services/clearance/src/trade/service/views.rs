//! Joins a case with its vehicle, inspection, certificate and tasks.

mod standing;

use std::collections::BTreeMap;

use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _};
use tongguan_access::{Caller, Role};
use tongguan_certificate::Demands;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::{Car, Trade};
use crate::cases::service::findings::evidence_for_exporter;
use crate::cases::service::judge::car_history::{CarRecordSet, HistoryUse};
use crate::cases::service::rights::redact_case;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::decision::{DecisionInput, Reason, decide_case};
use crate::domain::cases::evidence::{
    CarFinding, GatheredEvidence, InspectionEvidence, InspectionHistory, MaintenanceEvidence,
    VehicleEvidence,
};
use crate::domain::cases::findings::disclose_findings;
use crate::domain::cases::reconcile::Reconciliation;
use crate::domain::cases::reconcile::reconcile_sources;
use crate::domain::cases::{Case, Decision, Document, State, checks, facts};
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::standing::Standing;
use crate::domain::trade::doubts::{warn_of_hard_document, warn_of_misfit_code};
use crate::domain::trade::entered::PRICE;
use crate::domain::trade::tasks::{self, Assessment, Task, TaskListInput};
use crate::domain::trade::warning::SaleWarning;
use crate::domain::trade::{Stage, TradeData};
use crate::error::Error;
use crate::peers::{ChargeEstimate, default_on_outage};
use crate::trade::store::lists::CaseWithStage;
use crate::trade::store::term_changes::TermChange;

/// Number of cars whose rules and charges are requested concurrently.
const MAX_CONCURRENT: usize = 8;
/// Most VINs that the inspection service accepts in one call.
const MAX_VINS_PER_CALL: usize = 500;

/// Selects the expensive parts of a [`CarView`].
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct ViewOptions {
    /// All tasks, the texts of their reasons, and the findings about the car.
    pub(crate) with_tasks: bool,
    pub(crate) with_charges: bool,
    /// Judge a certified car afresh, and tell the worker of a difference. Lists show what it has stored.
    pub(crate) is_fresh: bool,
}

/// A car as its exporter sees it.
pub(crate) struct CarView {
    /// If the case can be submitted, it has the current values of company, contract and car.
    pub(crate) case: Case,
    pub(crate) trade: TradeData,
    pub(crate) stage: Stage,
    pub(crate) vehicle: Option<VehicleEvidence>,
    pub(crate) inspection_id: String,
    pub(crate) is_inspection_on_paper: bool,
    /// The latest certificate in its current state.
    pub(crate) certificate: Option<IssuedCertificate>,
    /// Without the use of the licence, which a task names.
    pub(crate) caveats: Caveats,
    /// Entered facts that do not count, and other doubts about the preparation.
    pub(crate) doubts: Vec<SaleWarning>,
    pub(crate) tasks: Vec<Task>,
    pub(crate) batch_to_amend: Option<Uuid>,
    pub(crate) filed_documents: Vec<Document>,
    pub(crate) price_changes: Vec<TermChange>,
    /// Empty until the papers add it.
    pub(crate) sale: SaleView,
    pub(crate) findings: Vec<CarFinding>,
    /// `None` in lists, and if the car has changed since it was decided.
    pub(crate) demands: Option<Demands>,
    pub(crate) charges: Option<ChargeEstimate>,
    /// True if the caller may enter facts and documents of this car.
    pub(crate) caller_prepares: bool,
    /// Services that did not answer.
    pub(crate) unreachable: Vec<&'static str>,
}

/// The sale of a car, with what its issued papers say.
#[derive(Default)]
pub(crate) struct SaleView {
    pub(crate) id: Option<Uuid>,
    pub(crate) current_case: Option<Uuid>,
    pub(crate) invoice_numbers: Vec<String>,
    pub(crate) revision_task: Option<Task>,
    /// The signed papers that no longer match the sale.
    pub(crate) warnings: Vec<SaleWarning>,
}

/// What was read about one car before its rules are evaluated.
struct CarRecords {
    car: Car,
    /// The case as it would be submitted today, or the stored one if it cannot be submitted.
    current: Case,
    stage: Stage,
    gathered: GatheredEvidence,
    certificate: Option<IssuedCertificate>,
    /// True if the case has expired, and the car has a later one.
    has_successor: bool,
    licence_used_for: String,
    judgement: Option<CurrentJudgement>,
    standing: Standing,
    /// The rules and checks that keep a READY car from its application.
    obstacles: Vec<Reason>,
    unreachable: Vec<&'static str>,
}

impl Trade {
    /// Reads vehicles from the registry. Unregistered VINs are left out.
    pub(crate) async fn read_vehicles(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<BTreeMap<Vin, VehicleEvidence>, PeerError> {
        let mut vehicles = BTreeMap::new();
        for chunk in vins.chunks(MAX_VINS_PER_CALL) {
            let found = self.peers.get_vehicles(tenant, chunk).await?;
            let registered = chunk
                .iter()
                .zip(found)
                .filter_map(|(vin, vehicle)| Some((*vin, vehicle?)));
            vehicles.extend(registered);
        }
        Ok(vehicles)
    }

    /// The current inspections of these vehicles.
    pub(crate) async fn read_inspections(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<BTreeMap<Vin, InspectionEvidence>, PeerError> {
        let histories = self.read_inspection_histories(tenant, vins).await?;
        Ok(histories
            .into_iter()
            .filter_map(|(vin, history)| Some((vin, history.current?)))
            .collect())
    }

    pub(super) async fn read_inspection_histories(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<BTreeMap<Vin, InspectionHistory>, PeerError> {
        let mut histories = BTreeMap::new();
        for chunk in vins.chunks(MAX_VINS_PER_CALL) {
            let found = self.peers.find_inspections(tenant, chunk).await?;
            histories.extend(chunk.iter().copied().zip(found));
        }
        Ok(histories)
    }

    /// The latest certificate of each of these cases that has one, in its current state.
    pub(crate) async fn read_latest_certificates(
        &self,
        cases: &[Case],
    ) -> Result<BTreeMap<Uuid, IssuedCertificate>, Error> {
        let newest_first = self.certificate_store.list_certificates_of(cases).await?;

        let now = self.clock.now();
        let mut latest = BTreeMap::new();
        for mut issued in newest_first {
            issued.state = issued.state.as_of(now, issued.expires_at);
            latest.entry(issued.case).or_insert(issued);
        }
        Ok(latest)
    }

    /// The batch whose valid and unused licence names the sale of a READY case under another VIN.
    async fn find_batch_to_amend(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<Option<Uuid>, Error> {
        if case.state != State::Ready || case.batch.is_some() || case.former_vins.is_empty() {
            return Ok(None);
        }

        let sales = self.case_store.read_sales_of_car(tenant, case).await?;
        let of_sale = self
            .case_store
            .find_cases_without_documents(tenant, &sales.cases_of_sale(case.id))
            .await?;
        let mistyped = of_sale
            .iter()
            .filter(|earlier| earlier.licence.is_some())
            .max_by_key(|earlier| earlier.id)
            .filter(|earlier| earlier.vin != case.vin);
        let Some(Case {
            id,
            batch: Some(batch_id),
            ..
        }) = mistyped
        else {
            return Ok(None);
        };

        let batch = self.licences.store.find_batch(tenant, *batch_id).await?;
        Ok(batch
            .filter(|batch| batch.can_replace_line(*id, case, self.clock.today_in_china()))
            .map(|batch| batch.id))
    }

    /// Builds the views of these cases, in order. If a peer is down, its part is left out.
    pub(super) async fn build_car_views(
        &self,
        caller: &Caller,
        listed: &[CaseWithStage],
        options: ViewOptions,
    ) -> Result<Vec<CarView>, Error> {
        let records = self.read_car_records(caller, listed, options).await?;

        let mut histories = None;
        if options.with_tasks {
            let cases: Vec<&Case> = records.iter().map(|car| &car.current).collect();
            histories = Some(
                self.cases
                    .judge
                    .read_car_records(&caller.tenant, &cases, HistoryUse::Disclosure)
                    .await?,
            );
        }

        let mut views = Vec::with_capacity(records.len());
        for car in records {
            views.push(
                self.build_car_view(caller, car, histories.as_ref(), options)
                    .boxed(),
            );
        }
        futures::stream::iter(views)
            .buffered(MAX_CONCURRENT)
            .try_collect()
            .await
    }

    /// Reads case, trade data, vehicle, inspection and certificate of the listed cars, in order. A case that can still be
    /// submitted is also prepared as it would be submitted today. If a service is down, its data is left out and its name is
    /// noted.
    async fn read_car_records(
        &self,
        caller: &Caller,
        listed: &[CaseWithStage],
        options: ViewOptions,
    ) -> Result<Vec<CarRecords>, Error> {
        let tenant = &caller.tenant;
        let ids: Vec<Uuid> = listed.iter().map(|case| case.id).collect();
        let mut cars = self.read_cars_as(caller, &ids).await?;

        // Inspections are needed only before the licence, and certificates only after it. Findings come with the inspections.
        let mut vins = Vec::new();
        let mut vins_to_look_up = Vec::new();
        let mut certified = Vec::new();
        let mut expired = Vec::new();
        for Car { case, .. } in cars.values() {
            vins.push(case.vin);
            if case.can_be_submitted() || case.state == State::Ready || options.with_tasks {
                vins_to_look_up.push(case.vin);
            }
            if case.certified_at().is_some() {
                certified.push(case.clone());
            }
            if case.state == State::Expired {
                expired.push(case.id);
            }
        }

        let mut certificates = self.read_latest_certificates(&certified).await?;
        let succeeded = self
            .case_store
            .find_succeeded_cases(tenant, &expired)
            .await?;
        let unreserved = certified
            .iter()
            .filter(|case| case.state == State::Certified);
        let mut used_licences = self
            .certificates
            .find_used_licences(tenant, &unreserved.collect::<Vec<_>>())
            .await?;

        let (vehicles, inspections, answers) = futures::join!(
            self.read_vehicles(tenant, &vins),
            self.read_inspection_histories(tenant, &vins_to_look_up),
            self.peers.find_stored_answers(tenant, &vins_to_look_up)
        );
        let outage = vehicles
            .as_ref()
            .err()
            .or(inspections.as_ref().err())
            .or(answers.as_ref().err())
            .cloned();

        let mut unreachable = Vec::new();
        let vehicles = default_on_outage(vehicles, "registry", &mut unreachable);
        let inspections = default_on_outage(inspections, "inspection", &mut unreachable);
        let answers = default_on_outage(answers, "maintenance", &mut unreachable);
        let answers: BTreeMap<Vin, Vec<String>> =
            vins_to_look_up.into_iter().zip(answers).collect();

        let today = self.clock.today_in_china();
        let mut records = Vec::with_capacity(listed.len());
        for CaseWithStage { id, stage, .. } in listed {
            let Some(car) = cars.remove(id) else {
                continue;
            };

            let mut current = car.case.clone();
            if current.can_be_submitted() {
                current.submitted_on = Some(today);
                car.trade.fill_case(&mut current);
            }

            let vehicle = vehicles.get(&current.vin).cloned();
            let history = inspections.get(&current.vin).cloned().unwrap_or_default();
            records.push(CarRecords {
                gathered: GatheredEvidence {
                    stored_answers: answers.get(&current.vin).cloned().unwrap_or_default(),
                    ..GatheredEvidence::from_records(vehicle, history)
                },
                car,
                current,
                stage: *stage,
                certificate: certificates.remove(id),
                has_successor: succeeded.contains(id),
                licence_used_for: used_licences.remove(id).unwrap_or_default(),
                judgement: None,
                standing: Standing::Holds,
                obstacles: Vec::new(),
                unreachable: unreachable.clone(),
            });
        }

        // The cars are judged by all that is known. Only then is left out what the caller may not see.
        Box::pin(self.add_standings(caller, &mut records, outage, options)).await?;
        for car in &mut records {
            redact_case(caller, &mut car.car.case);
            redact_case(caller, &mut car.current);
            let gathered = std::mem::take(&mut car.gathered);
            car.gathered = evidence_for_exporter(gathered, &car.current.exporter.code);
            if car.gathered.vehicle.is_none() {
                car.obstacles.clear();
            }
        }

        // The clerk learns of a blank file or an unsealed print before the case is submitted.
        let mut in_preparation: Vec<&mut Case> = records
            .iter_mut()
            .map(|car| &mut car.current)
            .filter(|case| case.can_be_submitted())
            .collect();
        self.file_store
            .note_provenance(tenant, &mut in_preparation)
            .await?;

        for car in records.iter_mut().filter(|car| car.unreachable.is_empty()) {
            let rests_on_paper = car
                .current
                .decision
                .as_ref()
                .is_some_and(Decision::rests_on_paper_report);
            if car.current.can_be_submitted() || car.current.state == State::Ready && rests_on_paper
            {
                car.current.add_paper_report(&mut car.gathered);
            }
        }
        Ok(records)
    }

    /// Adds tasks and import charges to a car's records.
    async fn build_car_view(
        &self,
        caller: &Caller,
        mut records: CarRecords,
        histories: Option<&CarRecordSet>,
        options: ViewOptions,
    ) -> Result<CarView, Error> {
        let mut unreachable = records.unreachable.clone();

        let mut findings = Vec::new();
        if let Some(histories) = histories {
            let history = self
                .cases
                .judge
                .read_history(
                    histories,
                    &mut records.current,
                    &records.gathered,
                    &mut unreachable,
                )
                .await?;
            findings = disclose_findings(
                &records.current,
                &records.gathered,
                &history,
                unreachable.is_empty(),
            );
        }

        let mut assessment = None;
        if records.current.can_be_submitted() && unreachable.is_empty() {
            let assessed = self.assess_car(caller, &records, options.with_tasks).await;
            assessment = default_on_outage(assessed.map(Some), "destinations", &mut unreachable);
        }

        let mut charges = None;
        if options.with_charges {
            let estimated = self
                .estimate_charges(&caller.tenant, &records.current, &records.gathered, "")
                .await;
            charges = default_on_outage(estimated, "destinations", &mut unreachable);
        }

        let CarRecords {
            car,
            current: case,
            stage,
            gathered,
            certificate,
            has_successor,
            licence_used_for,
            judgement,
            standing,
            obstacles,
            ..
        } = records;
        let batch_to_amend = self.find_batch_to_amend(&caller.tenant, &case).await?;
        let mut filed_documents = Vec::new();
        if options.with_tasks && case.submitted_at.is_some() {
            filed_documents = self
                .file_store
                .list_filed_documents(&caller.tenant, case.id)
                .await?;
            filed_documents.retain(Document::is_current);
        }

        let caveats = certificate
            .as_ref()
            .map_or_default(|issued| issued.list_caveats(&case, judgement.as_ref(), String::new()));
        let tasks = tasks::list_tasks(TaskListInput {
            judgement: judgement.as_ref(),
            standing: &standing,
            obstacles: &obstacles,
            inspection: gathered.inspection.as_ref(),
            caveats: &caveats,
            filed_documents: &filed_documents,
            awaits_amendment: batch_to_amend.is_some(),
            case: &case,
            trade: &car.trade,
            assessment: assessment.as_ref(),
            certificate: certificate.as_ref().map(|issued| &issued.state),
            reports_own_steps: self.reports_own_steps(&caller.tenant),
            has_successor,
            licence_used_for: &licence_used_for,
            today: self.clock.today_in_china(),
        });

        let (inspection_id, is_inspection_on_paper) = if case.can_be_submitted() {
            let inspection = gathered.inspection.as_ref();
            (
                inspection.and_then(InspectionEvidence::submitted_id),
                inspection.is_some_and(InspectionEvidence::is_on_paper),
            )
        } else {
            (
                case.inspection_id_of_decision(),
                case.decision
                    .as_ref()
                    .is_some_and(Decision::rests_on_paper_report),
            )
        };
        let mut price_changes = Vec::new();
        if options.with_tasks && car.trade.terms.price.is_some() {
            price_changes = self
                .store
                .list_term_changes(&caller.tenant, case.id)
                .await?;
            price_changes.retain(|change| change.name == PRICE);
        }

        let mut doubts = Vec::new();
        if options.with_tasks && case.can_be_submitted() {
            let judged = facts::build_facts(&case, &gathered, &Reconciliation::default());
            doubts = car.trade.warn_of_displaced_facts(&case, &judged);
        } else if let Some(decision) = case.decision.as_ref().filter(|_| options.with_tasks) {
            doubts = car.trade.warn_of_displaced_facts(&case, &decision.facts);
        }

        if case.can_be_submitted() || case.state == State::Ready {
            if let Some(vehicle) = gathered
                .vehicle
                .as_ref()
                .filter(|_| !case.trip.commodity_code.is_empty())
            {
                let today = self.clock.today_in_china();
                doubts.extend(warn_of_misfit_code(
                    &*self.library.get()?,
                    &case,
                    vehicle,
                    today,
                ));
            }
            doubts.extend(match (&assessment, &judgement, &case.decision) {
                (Some(assessment), ..) => {
                    let result = &assessment.result;
                    warn_of_hard_document(
                        &result.missing_documents,
                        result.reasons.iter().map(|reason| &reason.rule),
                    )
                }
                (_, Some(judgement), _) => {
                    warn_of_hard_document(&judgement.documents, &judgement.conditions)
                }
                (.., Some(decision)) => warn_of_hard_document(
                    &decision.missing_documents,
                    decision.reasons.iter().map(|reason| &reason.rule),
                ),
                _ => None,
            });
        }

        let is_as_decided = match &assessment {
            Some(assessment) => assessment.is_decided,
            None => !case.can_be_submitted() && !matches!(standing, Standing::Reopen(_)),
        };
        let mut basis = None;
        if options.is_fresh && is_as_decided {
            let reading = self.certificates.read_basis_of_car(
                &caller.tenant,
                &case,
                certificate.as_ref(),
                judgement.as_ref(),
            );
            basis = Box::pin(reading).await?;
        }

        let is_own_car = caller.organisation.as_deref() == Some(case.exporter.code.as_str());
        Ok(CarView {
            caveats,
            doubts,
            demands: basis.map(|basis| basis.demands),
            batch_to_amend,
            filed_documents,
            price_changes,
            sale: SaleView::default(),
            inspection_id: inspection_id.unwrap_or_default().to_owned(),
            is_inspection_on_paper,
            caller_prepares: is_own_car && caller.has_role(Role::Exporter),
            case,
            trade: car.trade,
            stage,
            vehicle: gathered.vehicle,
            findings,
            certificate,
            tasks,
            charges,
            unreachable,
        })
    }

    /// Finds out how the rules judge a car that is still being prepared. Uses the stored decision if nothing changed since.
    /// Otherwise evaluates the rules on trial, which stores nothing and does not count as a submission.
    async fn assess_car(
        &self,
        caller: &Caller,
        records: &CarRecords,
        with_texts: bool,
    ) -> Result<Assessment, PeerError> {
        let case = &records.current;
        if tasks::is_decision_current(&records.car.case, case, &records.gathered) {
            let mut stored = records.car.case.clone();
            if with_texts {
                stored = self.cases.present_case(caller, stored).await;
            }
            if let Some(decision) = &stored.decision {
                return Ok(Assessment::from_decision(
                    decision,
                    records.gathered.clone(),
                ));
            }
        }

        // Only a submission looks up the maintenance records. The trial assumes that they hold nothing.
        let gathered = GatheredEvidence {
            maintenance: Some(MaintenanceEvidence::unanswered("no_record")),
            ..records.gathered.clone()
        };
        let reconciliation = reconcile_sources(
            case,
            gathered.vehicle.as_ref(),
            gathered.inspection.as_ref(),
        );
        let facts = facts::build_facts(case, &gathered, &reconciliation);
        let judgement = self
            .peers
            .evaluate_unsubmitted_case(&caller.tenant, &facts, case, with_texts)
            .await?;

        // Blockers and corrections belong to the last decision. The next submission finds them anew.
        let mut without_blockers = case.clone();
        without_blockers
            .decision_records
            .record_blockers(Vec::new());
        without_blockers.corrections.clear();
        let result = decide_case(&DecisionInput {
            case: &without_blockers,
            gathered: &gathered,
            reconciliation: &reconciliation,
            facts: &facts,
            judgement: &judgement,
            checks: checks::VERSION,
        });
        Ok(Assessment {
            gathered,
            reconciliation,
            result,
            is_decided: false,
        })
    }

    /// Estimates the duties and taxes for importing a car at its destination. `None` if the vehicle is unknown, or if the rules
    /// service rejects the facts or the market.
    pub(crate) async fn estimate_charges(
        &self,
        tenant: &Tenant,
        case: &Case,
        gathered: &GatheredEvidence,
        language: &str,
    ) -> Result<Option<ChargeEstimate>, PeerError> {
        if gathered.vehicle.is_none() {
            return Ok(None);
        }

        let reconciliation = reconcile_sources(
            case,
            gathered.vehicle.as_ref(),
            gathered.inspection.as_ref(),
        );
        let facts = facts::build_facts(case, gathered, &reconciliation);
        let estimated = self
            .peers
            .estimate_charges(tenant, &facts, case.destination, language)
            .await;
        match estimated {
            Err(error) if !error.is_outage() => Ok(None),
            estimated => estimated,
        }
    }
}
