//! The task list of a car: what is done, what is to do, and who is awaited.
//!
//! Tasks only guide people. The decision, the licence and the certificate make their own checks.

mod preparation;
mod progress;

use time::Date;
use tongguan_facts::Fact;
use tongguan_vocabulary::{ApplicationPeriod, ExportLimits, PartialDate};

use super::TradeData;
use crate::cases::Document;
use crate::cases::after_sales_letter;
use crate::cases::case::Case;
use crate::cases::checks;
use crate::cases::current_judgement::CurrentJudgement;
use crate::cases::decision::{Decision, DecisionResult, Reason};
use crate::cases::document::DocumentKind;
use crate::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::reconcile::Reconciliation;
use crate::cases::state_chart::State;
use crate::certificates::caveats::Caveats;
use crate::certificates::certificate::CertificateState;
use crate::certificates::standing::Standing;

/// Subject of a task.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskKind {
    /// The data in the registry.
    Vehicle,
    /// The police status.
    PoliceStatus,
    /// The transfer pending export.
    Transfer,
    /// The inspection.
    Inspection,
    /// The commodity code, and facts that the rules ask for.
    Facts,
    /// The documents.
    Documents,
    /// The decision.
    Decision,
    /// Licence and certificate.
    Licence,
    /// Customs and exit.
    Exit,
    /// The deregistration.
    Deregistration,
    /// The issued papers.
    Papers,
}

/// State of a task. The more urgent state comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskState {
    /// Something that is known stands against the export.
    Blocked,
    /// The exporter can do it now.
    ToDo,
    /// Another party must act, or a day must come.
    Waiting,
    /// An earlier task must be done first.
    NotYet,
    /// Nothing is left to do.
    Done,
}

/// Party that must act.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskParty {
    /// The exporter.
    Exporter,
    /// The inspection body.
    InspectionBody,
    /// The car's manufacturer.
    Manufacturer,
    /// The buyer, or somebody else at the destination.
    Buyer,
    /// A licence officer, or a reviewer of inspections.
    Officer,
    /// China's customs.
    Customs,
    /// This service.
    Service,
}

/// The step that moves a task on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskAction {
    /// Register the vehicle.
    RegisterVehicle,
    /// Add or correct data of the vehicle.
    CompleteVehicle,
    /// Enter the police status.
    RecordPoliceStatus,
    /// Enter the transfer pending export.
    RecordTransfer,
    /// Enter a report on paper, or ask an inspection body.
    RequestInspection,
    /// Inspect the car.
    Inspect,
    /// Check a report that was referred or is under review.
    ReviewInspection,
    /// State the missing facts.
    StateFacts,
    /// Attach the missing documents.
    AttachDocuments,
    /// Submit the case.
    Submit,
    /// Wait for the service's checks.
    AwaitCheck,
    /// Decide the case.
    Decide,
    /// Remove what the reasons name.
    ResolveObstacle,
    /// Put the car into a licence batch.
    FormBatch,
    /// Apply for the licence.
    ApplyForLicence,
    /// Enter the licence.
    EnterLicence,
    /// Wait for the certificate.
    AwaitCertificate,
    /// End the suspension of the certificate.
    ResolveSuspension,
    /// Enter the exit.
    EnterExit,
    /// Enter the deregistration.
    EnterDeregistration,
    /// Say whether the car of an expired case has left, or needs a new licence.
    SettleExpiry,
    /// Change the departure or the arrival.
    ChangeTrip,
    /// Start a car again whose licence other cars have used.
    RenewLeftBehind,
    /// Enter the licence as amended for a corrected VIN.
    AmendLicence,
    /// Issue the revision of a paper.
    RevisePapers,
    /// Issue the revision of the sales contract.
    ReviseSalesContract,
    /// State the after-sales terms in the contract.
    UpdateContract,
    /// The same for a car that was submitted without them.
    CorrectContract,
}

/// A fact or a document that a task lacks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingItem {
    /// Code of the document, or name of the fact.
    pub code: String,
    /// True if the car cannot become READY without it.
    pub blocks: bool,
    /// Party from which it comes.
    pub source: TaskParty,
    /// True if the exporter can enter it now.
    pub can_be_entered: bool,
    /// Code of the attached document's fault; empty if none is attached.
    pub fault: String,
    /// First application date from which it is no longer needed.
    pub not_needed_from: Option<Date>,
    /// Rules that ask for it.
    pub rules: Vec<String>,
}

impl MissingItem {
    /// A fact that no rule asks for, and that a later paper prints.
    fn needed_for_papers(fact: Fact) -> Self {
        Self {
            blocks: false,
            ..Self::required_from_exporter(fact.name())
        }
    }

    /// Something that the exporter must enter before the car can become READY.
    fn required_from_exporter(code: &str) -> Self {
        Self {
            code: code.to_owned(),
            blocks: true,
            source: TaskParty::Exporter,
            can_be_entered: true,
            fault: String::new(),
            not_needed_from: None,
            rules: Vec::new(),
        }
    }
}

/// One task of a car.
#[derive(Debug, Clone, PartialEq)]
pub struct Task {
    /// Subject.
    pub kind: TaskKind,
    /// State.
    pub state: TaskState,
    /// The step that moves it on; `None` if it is done or cannot start yet.
    pub action: Option<TaskAction>,
    /// Party that takes this step.
    pub party: Option<TaskParty>,
    /// Last day for the step.
    pub due: Option<Date>,
    /// First day for the step; `None` if it need not wait.
    pub not_before: Option<Date>,
    /// True if `due` was counted in working days of a year whose public holidays are not known.
    pub holidays_unknown: bool,
    /// Missing facts or documents.
    pub requirements: Vec<MissingItem>,
    /// What stands against the car, or must be settled.
    pub reasons: Vec<Reason>,
}

impl Task {
    fn new(kind: TaskKind, state: TaskState) -> Self {
        Self {
            kind,
            state,
            action: None,
            party: None,
            due: None,
            not_before: None,
            holidays_unknown: false,
            requirements: Vec::new(),
            reasons: Vec::new(),
        }
    }

    /// The task to revise an issued paper.
    pub fn revise_papers() -> Self {
        Self::to_do(TaskKind::Papers, TaskAction::RevisePapers)
    }

    /// The task to revise an issued sales contract.
    pub fn revise_sales_contract() -> Self {
        Self::to_do(TaskKind::Papers, TaskAction::ReviseSalesContract)
    }

    fn done(kind: TaskKind) -> Self {
        Self::new(kind, TaskState::Done)
    }

    fn not_yet(kind: TaskKind) -> Self {
        Self::new(kind, TaskState::NotYet)
    }

    fn to_do(kind: TaskKind, action: TaskAction) -> Self {
        Self {
            action: Some(action),
            party: Some(TaskParty::Exporter),
            ..Self::new(kind, TaskState::ToDo)
        }
    }

    fn waiting(kind: TaskKind, action: TaskAction, party: TaskParty) -> Self {
        Self {
            action: Some(action),
            party: Some(party),
            ..Self::new(kind, TaskState::Waiting)
        }
    }

    fn blocked(kind: TaskKind, action: TaskAction, reasons: Vec<Reason>) -> Self {
        Self {
            state: TaskState::Blocked,
            reasons,
            ..Self::to_do(kind, action)
        }
    }

    fn due_on(self, due: Option<Date>) -> Self {
        Self { due, ..self }
    }

    /// Makes the task due on the last day to apply for the licence.
    fn set_due_for_application(&mut self, period: ApplicationPeriod) {
        self.due = Some(period.last_day);
        self.holidays_unknown = period.ignores_holidays;
    }
}

/// How the rules judge a case that is still being prepared: by its stored decision, or by a trial evaluation.
#[derive(Debug, Clone)]
pub struct Assessment {
    /// Vehicle and inspection as they are now.
    pub gathered: GatheredEvidence,
    /// Comparison of the documents.
    pub reconciliation: Reconciliation,
    /// The result of the rules.
    pub result: DecisionResult,
    /// True if the result is the stored decision, because nothing changed since. Otherwise it is a trial.
    pub is_decided: bool,
}

impl Assessment {
    /// The assessment by a stored decision.
    pub fn from_decision(decision: &Decision, gathered: GatheredEvidence) -> Self {
        Self {
            gathered,
            reconciliation: decision.reconciliation.clone(),
            result: DecisionResult {
                outcome: decision.outcome,
                reasons: decision.reasons.clone(),
                missing_facts: decision.missing_facts.clone(),
                missing_documents: decision.missing_documents.clone(),
                ship_by: decision.ship_by,
                apply_by: decision.apply_by,
            },
            is_decided: true,
        }
    }
}

/// True if submitting the case again would change nothing, because terms, vehicle, inspection and documents are those that its
/// decision saw. `current` is the case as it would be submitted today.
pub fn is_decision_current(stored: &Case, current: &Case, gathered: &GatheredEvidence) -> bool {
    let Some(decision) = &stored.decision else {
        return false;
    };
    let vehicle = gathered.vehicle.as_ref();
    let inspection = gathered.inspection.as_ref();

    let has_same_terms = stored.exporter == current.exporter
        && !stored.has_unjudged_trip
        && stored.trip == current.trip
        && stored.declared == current.declared
        && stored
            .decision_records
            .has_same_exporter_records(&current.decision_records);
    // Version 0 stands for a vehicle that is not in the registry.
    let has_same_vehicle =
        vehicle.map_or(0, |vehicle| vehicle.version) == decision.reconciliation.vehicle_version;

    // The officers' refusal is itself entered in the registry, and no change of the vehicle lifts it.
    let is_refused_by_officers =
        stored.state == State::Refused && !decision.officer_reason.is_empty();

    // A review changes the result of an inspection, but not its id.
    let passed_now = inspection.and_then(preparation::has_passed);
    let passed_then = decision.facts.get(Fact::InspectionPassed.name());
    let has_same_inspection = inspection.and_then(InspectionEvidence::submitted_id)
        == stored.inspection_id_of_decision()
        && passed_now == passed_then.and_then(serde_json::Value::as_bool);

    // A report of an earlier day adds its damage without becoming the car's inspection.
    let has_same_damage =
        checks::list_inspected_damage(gathered) == decision.list_inspected_damage();

    let has_same_documents = stored.current_documents().all(|document| {
        let id = document.id.to_string();
        decision.evidence.iter().any(|pin| pin.id == id)
    });

    // A car that lacked the after-sales letter may since have passed the 180 days within which it needs one.
    let letter_code = DocumentKind::AfterSalesConfirmation.code();
    let lacked_letter = decision
        .missing_documents
        .iter()
        .any(|document| document.code == letter_code);
    let first_registered = vehicle.and_then(|vehicle| vehicle.first_registered);
    let is_letter_no_longer_required = lacked_letter
        && !after_sales_letter::is_after_sales_letter_required(
            first_registered,
            None,
            current.application_date(),
        );

    !stored.is_suspended()
        && has_same_terms
        && (has_same_vehicle || is_refused_by_officers)
        && has_same_inspection
        && has_same_damage
        && has_same_documents
        && !is_letter_no_longer_required
}

/// Everything from which the tasks of a car follow.
#[derive(Debug, Clone, Copy)]
pub struct TaskListInput<'a> {
    /// The case. If it can be submitted, it has the current values of company, contract and car.
    pub case: &'a Case,
    /// What was entered outside the case.
    pub trade: &'a TradeData,
    /// `None` if the case cannot be submitted, or if another service did not answer.
    pub assessment: Option<&'a Assessment>,
    /// Current state of the latest certificate.
    pub certificate: Option<&'a CertificateState>,
    /// What today's rules say about a permitted car, if its decision says something else.
    pub judgement: Option<&'a CurrentJudgement>,
    /// How the stored state of the case differs from its records and the time.
    pub standing: &'a Standing,
    /// The rules and checks that keep a READY car from its application.
    pub obstacles: &'a [Reason],
    /// The current inspection, if it was read.
    pub inspection: Option<&'a InspectionEvidence>,
    /// What stands against the certificate.
    pub caveats: &'a Caveats,
    /// The documents that were filed after the decision.
    pub filed_documents: &'a [Document],
    /// True if no authority works on the installation, so that the exporter reports licence and exit.
    pub reports_own_steps: bool,
    /// True if the case has expired, and the car has a later one.
    pub has_successor: bool,
    /// The export declaration that has used the licence of a certified car; empty if none has.
    pub licence_used_for: &'a str,
    /// True if a licence that can still be amended names the car's mistyped VIN.
    pub awaits_amendment: bool,
    /// The day in China.
    pub today: Date,
}

/// All tasks of a car, in order; none if its case is known to have ended without an export.
pub fn list_tasks(situation: TaskListInput<'_>) -> Vec<Task> {
    match situation.case.state {
        State::Expired if !situation.has_successor && !situation.case.is_sale_cancelled => {
            progress::list_tasks_after_expiry(situation)
        }
        State::Withdrawn | State::Invalidated | State::Expired => Vec::new(),
        State::Certified | State::Reserved
            if matches!(situation.standing, Standing::HeldByClock) =>
        {
            progress::list_tasks_during_clock_jump(situation)
        }
        _ => {
            let mut tasks = preparation::list_preparation_tasks(situation);
            tasks.extend(progress::list_tasks_after_decision(situation));
            tasks
        }
    }
}

/// The task to look at first: a blocked one, else the exporter's own, else one that waits. A car that may have been left
/// behind keeps its exit, because programs report the cars of one declaration one by one. Papers that only the destination asks for
/// hold up no step.
pub fn most_urgent_task(tasks: &[Task]) -> Option<&Task> {
    tasks
        .iter()
        .filter(|task| !matches!(task.action, None | Some(TaskAction::RenewLeftBehind)))
        .filter(|task| {
            task.kind != TaskKind::Documents || task.requirements.iter().any(|item| item.blocks)
        })
        .min_by_key(|task| task.state)
}

/// When to apply for the licence; `None` if nothing limits the days.
fn application_period(situation: TaskListInput<'_>) -> Option<ApplicationPeriod> {
    ApplicationPeriod::plan(situation.today, export_limits(situation))
}

/// Last day to leave China: the planned departure, or an earlier limit of the destination.
fn last_day_to_ship(situation: TaskListInput<'_>) -> Option<Date> {
    let limits = export_limits(situation);
    limits
        .departure
        .map(PartialDate::last)
        .into_iter()
        .chain(limits.ship_by)
        .min()
}

/// The planned departure unless it has passed, with the last days of the current assessment, or else of the stored decision.
fn export_limits(situation: TaskListInput<'_>) -> ExportLimits {
    let (ship_by, apply_by) = match (situation.assessment, &situation.case.decision) {
        (Some(Assessment { result, .. }), _) => (result.ship_by, result.apply_by),
        (None, Some(decision)) => {
            let current = situation.judgement.and_then(|judgement| judgement.ship_by);
            (
                decision.ship_by.into_iter().chain(current).min(),
                decision.apply_by,
            )
        }
        (None, None) => (None, None),
    };
    ExportLimits {
        departure: situation
            .case
            .trip
            .departure
            .filter(|departure| departure.last() >= situation.today),
        ship_by,
        apply_by,
    }
}
