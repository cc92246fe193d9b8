//! The tasks up to the decision: vehicle, police status, transfer, inspection, facts and documents.

use time::Duration;
use tongguan_facts::{Fact, is_declarable};
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::is_mended_by_right_file;

use super::{
    Assessment, MissingItem, Task, TaskAction, TaskKind, TaskListInput, TaskParty, TaskState,
    application_period,
};
use crate::cases::checks;
use crate::cases::decision::{DecisionOutcome, Reason, ReasonSeverity, RequestedDocument};
use crate::cases::document::DocumentKind;
use crate::cases::evidence::{InspectionEvidence, MissingFact, VehicleEvidence};
use crate::cases::reconcile::Severity;
use crate::cases::state_chart::State;
use crate::cases::text::is_foreign_language;
use crate::cases::verdict::{RuleEffect, RuleVerdict};
use crate::trade::scan::PRINTED_CONTRACT_LANGUAGE;

/// The reason that warns of a blank file. It blocks nothing, so no missing document shows it.
const BLANK_FILE_RULE: &str = "DOC-BLANK-FILE";
/// The reason that a report on paper lacks a readable file.
const NO_FILE_RULE: &str = "DOC-FILE-NOT-STORED";
/// The tasks that come before the decision.
const KINDS: [TaskKind; 6] = [
    TaskKind::Vehicle,
    TaskKind::PoliceStatus,
    TaskKind::Transfer,
    TaskKind::Inspection,
    TaskKind::Facts,
    TaskKind::Documents,
];

/// Facts that start like this follow from other tasks, and nobody types them.
const DERIVED_FACTS: [&str; 4] = [
    Fact::ExporterFiled.name(),
    "exporter.is_",
    Fact::ContractAfterSales.name(),
    Fact::Stolen.name(),
];
/// Facts that an inspection brings.
const INSPECTED_FACTS: [&str; 2] = [Fact::BatterySoh.name(), Fact::OdometerKm.name()];

/// Days after the first registration from which a licence no longer needs the manufacturer's confirmation.
const DAYS_UNTIL_NO_CONFIRMATION: i64 = 181;

/// The exporter's tasks for a car up to and including the decision. Open tasks without a date of their own are due on the last
/// day to ship.
pub(super) fn list_preparation_tasks(situation: TaskListInput<'_>) -> Vec<Task> {
    let case = situation.case;
    let awaiting_check = Task::waiting(
        TaskKind::Decision,
        TaskAction::AwaitCheck,
        TaskParty::Service,
    );

    if !case.can_be_submitted() {
        let mut tasks = KINDS
            .map(|kind| match kind {
                TaskKind::Documents => later_documents_task(situation),
                _ => Task::done(kind),
            })
            .to_vec();
        tasks.push(match case.state {
            State::Submitted | State::Gathering | State::Parked => awaiting_check,
            _ => Task::done(TaskKind::Decision),
        });
        return tasks;
    }

    let Some(assessment) = situation.assessment else {
        // Another service did not answer, so nothing is known about these tasks.
        let mut tasks = KINDS.map(Task::not_yet).to_vec();
        tasks.push(awaiting_check);
        return tasks;
    };

    let mut tasks = match &assessment.gathered.vehicle {
        Some(vehicle) => vec![
            vehicle_task(vehicle, assessment),
            police_status_task(vehicle, assessment),
            transfer_task(vehicle),
            inspection_task(situation, assessment),
            facts_task(situation, assessment),
            documents_task(situation, assessment),
        ],
        None => KINDS
            .map(|kind| match kind {
                TaskKind::Vehicle => Task::to_do(kind, TaskAction::RegisterVehicle),
                _ => Task::not_yet(kind),
            })
            .to_vec(),
    };
    tasks.push(decision_task(&tasks, assessment));

    if let Some(period) = application_period(situation) {
        let open_tasks = tasks.iter_mut().filter(|task| task.action.is_some());
        for task in open_tasks.filter(|task| task.due.is_none()) {
            task.set_due_for_application(period);
        }
    }
    tasks
}

/// The task to complete the vehicle in the registry with the values that the licence application needs. It also names those of
/// the commodity code, the invoice and the customs declaration. A value that was guessed from a title is still missing.
fn vehicle_task(vehicle: &VehicleEvidence, assessment: &Assessment) -> Task {
    let needs_confirmation = assessment
        .result
        .missing_documents
        .iter()
        .any(|document| document.code == DocumentKind::AfterSalesConfirmation.code());
    let first_registered = vehicle.first_registered.and_then(PartialDate::exact);

    let is_guessed = |field: &str| {
        vehicle
            .guessed_fields
            .iter()
            .any(|guessed| guessed == field)
    };
    let is_unknown = |number: Option<u32>| number.unwrap_or_default() == 0;
    let burns_fuel = matches!(vehicle.powertrain.as_str(), "ICE" | "HEV" | "PHEV" | "EREV");

    let for_licence = [
        (
            Fact::Make.name(),
            vehicle.brand.is_empty() || is_guessed("brand"),
        ),
        (
            Fact::Model.name(),
            vehicle.model.is_empty() || is_guessed("model"),
        ),
        (Fact::FirstRegistered.name(), first_registered.is_none()),
        (
            "vehicle.manufacturer",
            needs_confirmation && vehicle.manufacturer.is_empty(),
        ),
    ];
    let for_papers = [
        (
            Fact::Manufactured,
            vehicle
                .manufactured
                .is_none_or(|date| date.first().month() != date.last().month()),
        ),
        (Fact::Powertrain, is_guessed("powertrain")),
        (
            Fact::Fuel,
            burns_fuel && (vehicle.fuel.is_empty() || is_guessed("fuel")),
        ),
        (
            Fact::EngineCc,
            burns_fuel && (is_unknown(vehicle.engine_cc) || is_guessed("engine_cc")),
        ),
        (
            Fact::PowerKw,
            vehicle.powertrain == "BEV" && (vehicle.power_kw.is_none() || is_guessed("power_kw")),
        ),
        (
            Fact::Seats,
            !vehicle.category.starts_with('O')
                && (is_unknown(vehicle.seats) || is_guessed("seats")),
        ),
        (Fact::CurbMassKg, is_unknown(vehicle.curb_mass_kg)),
        (
            Fact::GrossMassKg,
            vehicle.category.starts_with('N') && is_unknown(vehicle.gross_mass_kg),
        ),
    ];

    let mut requirements: Vec<MissingItem> = for_licence
        .into_iter()
        .filter(|(_, is_missing)| *is_missing)
        .map(|(name, _)| MissingItem::required_from_exporter(name))
        .chain(
            for_papers
                .into_iter()
                .filter(|(_, is_missing)| *is_missing)
                .map(|(fact, _)| MissingItem::needed_for_papers(fact)),
        )
        .collect();

    let too_vague = assessment.result.missing_facts.iter();
    for fact in too_vague.filter(|fact| is_vague_in_registry(&fact.name, vehicle)) {
        requirements.retain(|listed| listed.code != fact.name);
        requirements.push(missing_fact_to_item(fact, assessment));
    }
    task_with_requirements(TaskKind::Vehicle, TaskAction::CompleteVehicle, requirements)
}

/// True for a missing fact of which the registry has a value, such as a month where a rule needs the
/// day. That value displaces an entered fact, so only the registry can take the exact one.
fn is_vague_in_registry(fact: &str, vehicle: &VehicleEvidence) -> bool {
    match Fact::from_name(fact) {
        Some(Fact::Manufactured) => vehicle.manufactured.is_some(),
        Some(Fact::EmissionChina) => vehicle.emission_stage.starts_with("china."),
        Some(Fact::EmissionEuro) => vehicle.emission_stage.starts_with("euro."),
        _ => false,
    }
}

/// The task to enter the car's status in the police register. It is blocked if a status other than A (normal) bans the export.
fn police_status_task(vehicle: &VehicleEvidence, assessment: &Assessment) -> Task {
    const KIND: TaskKind = TaskKind::PoliceStatus;
    if !vehicle.status_known {
        return Task::to_do(KIND, TaskAction::RecordPoliceStatus);
    }

    let is_normal = vehicle.status_letters.iter().all(|letter| letter == "A");
    let bans = find_reasons(assessment, |reason| {
        reason.severity == ReasonSeverity::Refuses
            && reason_cites_fact(reason, Fact::StatusLetters.name())
    });
    if is_normal || bans.is_empty() {
        Task::done(KIND)
    } else {
        Task::blocked(KIND, TaskAction::ResolveObstacle, bans)
    }
}

fn transfer_task(vehicle: &VehicleEvidence) -> Task {
    if vehicle.transfer.is_some() {
        Task::done(TaskKind::Transfer)
    } else {
        Task::to_do(TaskKind::Transfer, TaskAction::RecordTransfer)
    }
}

/// Whether an inspection passed; `None` while a person must check it.
pub(super) fn has_passed(inspection: &InspectionEvidence) -> Option<bool> {
    let facts = tongguan_vocabulary::evidence::inspection_facts(inspection);
    facts.get(Fact::InspectionPassed.name())?.as_bool()
}

/// The task to get a valid, passed inspection. It waits while the inspection body or a reviewer must act, and is blocked by a
/// failed report.
fn inspection_task(situation: TaskListInput<'_>, assessment: &Assessment) -> Task {
    const KIND: TaskKind = TaskKind::Inspection;
    let inspection = assessment.gathered.inspection.as_ref();

    let current_id = inspection.and_then(InspectionEvidence::submitted_id);
    let paper = situation.case.counting_paper_report(&assessment.gathered);
    if let Some(request) = &situation.trade.terms.inspection
        && request.is_open(current_id)
        && paper.is_none_or(|report| report.attached_at <= request.requested_at)
    {
        return Task::waiting(KIND, TaskAction::Inspect, TaskParty::InspectionBody)
            .due_on(request.due);
    }

    let Some(inspection) = inspection else {
        return Task {
            reasons: find_reasons(assessment, |reason| reason.rule_id() == NO_FILE_RULE),
            ..Task::to_do(KIND, TaskAction::RequestInspection)
        };
    };
    let has_expired = inspection
        .valid_until
        .zip(situation.case.application_date())
        .is_some_and(|(last_day, application)| last_day.last() < application);

    match has_passed(inspection) {
        Some(true) if has_expired => Task::to_do(KIND, TaskAction::RequestInspection),
        Some(true) => Task::done(KIND),
        Some(false) => {
            let bans = find_reasons(assessment, |reason| {
                reason.severity == ReasonSeverity::Refuses
                    && reason_cites_fact(reason, Fact::InspectionPassed.name())
            });
            Task::blocked(KIND, TaskAction::RequestInspection, bans)
        }
        None => Task::waiting(KIND, TaskAction::ReviewInspection, TaskParty::Officer),
    }
}

/// The task to state the commodity code and the facts that the rules still ask for.
fn facts_task(situation: TaskListInput<'_>, assessment: &Assessment) -> Task {
    // If the rules reject a fact, they have not said what else they need.
    let rejections = find_reasons(assessment, is_rejected_input);
    if !rejections.is_empty() {
        return Task {
            reasons: rejections,
            ..Task::to_do(TaskKind::Facts, TaskAction::StateFacts)
        };
    }

    let mut requirements = Vec::new();
    if situation.case.trip.commodity_code.is_empty() {
        requirements.push(MissingItem::required_from_exporter("trip.commodity_code"));
    }

    let vehicle = assessment.gathered.vehicle.as_ref();
    let missing_facts = assessment.result.missing_facts.iter();
    requirements.extend(
        missing_facts
            .filter(|fact| can_exporter_declare(&fact.name))
            .filter(|fact| {
                !vehicle.is_some_and(|vehicle| is_vague_in_registry(&fact.name, vehicle))
            })
            .map(|fact| missing_fact_to_item(fact, assessment)),
    );

    let for_customs = vehicle.and_then(|vehicle| {
        match (vehicle.category.as_str(), vehicle.powertrain.as_str()) {
            ("M1", "BEV") => Some(Fact::BatteryKwh),
            ("N1", "ICE") => Some(Fact::PayloadKg),
            _ => None,
        }
    });
    if let Some(fact) = for_customs
        && !situation.case.declared.contains_key(fact.name())
        && requirements.iter().all(|listed| listed.code != fact.name())
    {
        requirements.push(MissingItem::needed_for_papers(fact));
    }

    task_with_requirements(TaskKind::Facts, TaskAction::StateFacts, requirements)
}

fn can_exporter_declare(fact: &str) -> bool {
    let is_derived = DERIVED_FACTS.iter().any(|prefix| fact.starts_with(prefix));
    !is_derived && is_declarable(fact)
}

/// Describes a fact that the rules lack: who must supply it, and whether the car can become READY without it.
fn missing_fact_to_item(fact: &MissingFact, assessment: &Assessment) -> MissingItem {
    let blocks = assessment.result.reasons.iter().any(|reason| {
        reason.severity == ReasonSeverity::NeedsInformation
            && fact.rules.contains(&reason.rule.rule)
    });
    let awaits_inspection =
        assessment.gathered.inspection.is_none() && INSPECTED_FACTS.contains(&fact.name.as_str());

    let source = if awaits_inspection {
        TaskParty::InspectionBody
    } else if fact.name.starts_with("importer.") {
        TaskParty::Buyer
    } else {
        TaskParty::Exporter
    };
    MissingItem {
        blocks,
        source,
        can_be_entered: !awaits_inspection,
        rules: fact.rules.clone(),
        ..MissingItem::required_from_exporter(&fact.name)
    }
}

/// The task to attach the documents that the rules ask for, and the translation of a foreign-language contract.
fn documents_task(situation: TaskListInput<'_>, assessment: &Assessment) -> Task {
    let missing_documents = assessment.result.missing_documents.iter();
    let mut requirements: Vec<MissingItem> = missing_documents
        .map(|document| missing_document_to_item(document, assessment))
        .collect();

    // A contract without its translation is not acceptable, but only the translation is to be attached.
    requirements.retain(|requirement| requirement.fault != "NO_CHINESE_TRANSLATION");
    let translation = DocumentKind::ContractTranslation;
    let contract = situation.trade.contract.as_ref();
    let has_printed_contract = (situation.case.latest_document(DocumentKind::Contract))
        .is_some_and(|scan| scan.statements.language == PRINTED_CONTRACT_LANGUAGE);
    let lacks_translation = contract
        .is_some_and(|contract| is_foreign_language(&contract.language))
        && !has_printed_contract
        && situation.case.latest_document(translation).is_none();
    let is_listed = requirements
        .iter()
        .any(|requirement| requirement.code == translation.code());
    if lacks_translation && !is_listed {
        requirements.push(MissingItem::required_from_exporter(translation.code()));
    }

    let action = choose_documents_action(situation, &requirements);
    Task {
        reasons: find_reasons(assessment, |reason| reason.rule_id() == BLANK_FILE_RULE),
        ..task_with_requirements(TaskKind::Documents, action, requirements)
    }
}

/// A scan takes its after-sales terms from the contract, so no scan can supply them. That task comes
/// last, when there is nothing left to attach.
fn choose_documents_action(
    situation: TaskListInput<'_>,
    requirements: &[MissingItem],
) -> TaskAction {
    let lacks_only_terms = requirements
        .iter()
        .filter(|requirement| requirement.blocks && requirement.can_be_entered)
        .all(|requirement| requirement.fault == "NO_AFTER_SALES_TERMS");

    match situation
        .trade
        .contract
        .as_ref()
        .filter(|_| lacks_only_terms)
    {
        Some(_) if situation.case.state != State::Draft => TaskAction::CorrectContract,
        Some(contract) if !contract.after_sales_terms => TaskAction::UpdateContract,
        _ => TaskAction::AttachDocuments,
    }
}

/// The task to file the papers that the destination asks for today. It is to do while the exporter's side must supply one.
fn later_documents_task(situation: TaskListInput<'_>) -> Task {
    let case = situation.case;
    let documents = match (situation.judgement, &case.decision) {
        _ if !case.state.is_cleared_for_export() || case.way_out.is_certificate_used() => &[][..],
        (Some(judgement), _) => &judgement.documents,
        (None, Some(decision)) => &decision.missing_documents,
        (None, None) => &[],
    };

    // Officers have waived a document that would have blocked the decision.
    let filed = situation.filed_documents.iter();
    let requirements: Vec<MissingItem> = documents
        .iter()
        .filter(|document| {
            !document.blocks && !filed.clone().any(|filed| filed.code == document.code)
        })
        .map(|document| MissingItem {
            blocks: false,
            source: find_supplier(document),
            rules: document.rules.clone(),
            ..MissingItem::required_from_exporter(&document.code)
        })
        .collect();

    let task = if requirements
        .iter()
        .any(|item| item.source != TaskParty::Buyer)
    {
        Task::to_do(TaskKind::Documents, TaskAction::AttachDocuments)
    } else {
        Task::done(TaskKind::Documents)
    };
    Task {
        requirements,
        ..task
    }
}

fn find_supplier(document: &RequestedDocument) -> TaskParty {
    match (
        DocumentKind::from_code(&document.code),
        document.who.as_str(),
    ) {
        (DocumentKind::InspectionReport | DocumentKind::InspectionBodyDeclaration, _) => {
            TaskParty::InspectionBody
        }
        (_, "manufacturer") => TaskParty::Manufacturer,
        (_, "importer" | "inspection_body_destination" | "authority_destination") => {
            TaskParty::Buyer
        }
        _ => TaskParty::Exporter,
    }
}

/// Describes a document that the rules ask for: who must supply it, the fault of an attached one, and when it is no longer
/// needed.
fn missing_document_to_item(document: &RequestedDocument, assessment: &Assessment) -> MissingItem {
    let kind = DocumentKind::from_code(&document.code);
    let source = find_supplier(document);
    let is_from_inspection_body = source == TaskParty::InspectionBody;

    let fault = assessment.reconciliation.faults.iter().find(|fault| {
        fault.code == document.code
            && fault.document.is_some()
            && fault.severity == Severity::Blocking
    });
    let vehicle = assessment.gathered.vehicle.as_ref();
    let not_needed_from = vehicle
        .and_then(|vehicle| vehicle.first_registered)
        .filter(|_| kind == DocumentKind::AfterSalesConfirmation)
        .map(|registered| {
            let days = Duration::days(DAYS_UNTIL_NO_CONFIRMATION);
            registered.last().saturating_add(days)
        });

    MissingItem {
        code: document.code.clone(),
        blocks: document.blocks,
        source,
        can_be_entered: !is_from_inspection_body || assessment.gathered.inspection.is_some(),
        fault: fault.map_or_default(|fault| fault.fault.clone()),
        not_needed_from,
        rules: document.rules.clone(),
    }
}

/// Builds a task from its missing items: done if none blocks the car, to do if the exporter can enter a blocking one, and
/// otherwise not yet possible.
fn task_with_requirements(
    kind: TaskKind,
    action: TaskAction,
    requirements: Vec<MissingItem>,
) -> Task {
    let blocking: Vec<&MissingItem> = requirements
        .iter()
        .filter(|requirement| requirement.blocks)
        .collect();

    let task = if blocking.is_empty() {
        Task::done(kind)
    } else if blocking.iter().any(|missing| missing.can_be_entered) {
        Task::to_do(kind, action)
    } else {
        Task::not_yet(kind)
    };
    Task {
        requirements,
        ..task
    }
}

/// The task to get the case decided. It is blocked by a ban, cannot start before the earlier tasks are done, and then falls to
/// the exporter or to an officer.
fn decision_task(earlier_tasks: &[Task], assessment: &Assessment) -> Task {
    const KIND: TaskKind = TaskKind::Decision;
    let bans = find_reasons(assessment, |reason| {
        reason.severity == ReasonSeverity::Refuses
    });
    let is_refused = assessment.result.outcome == DecisionOutcome::Refused;

    // A refusal after a failed inspection does not block the task while a new inspection is already requested.
    let awaits_inspection = earlier_tasks
        .iter()
        .any(|task| task.action == Some(TaskAction::Inspect));
    let has_failed = assessment.gathered.inspection.as_ref().and_then(has_passed) == Some(false);
    if is_refused && !(awaits_inspection && has_failed) {
        return Task::blocked(KIND, TaskAction::ResolveObstacle, bans);
    }

    // While earlier tasks are open, they show what is missing, so this task lists only contradictions.
    if earlier_tasks
        .iter()
        .any(|task| task.state != TaskState::Done)
    {
        return Task {
            reasons: find_reasons(assessment, is_contradiction),
            ..Task::not_yet(KIND)
        };
    }

    let reasons = find_reasons(assessment, |reason| {
        reason.severity == ReasonSeverity::NeedsInformation
    });
    let task = if reasons
        .iter()
        .any(|reason| checks::is_impossible_trip(reason.rule_id()))
    {
        Task::to_do(KIND, TaskAction::ChangeTrip)
    } else if reasons.iter().any(is_for_exporter_to_correct) {
        Task::to_do(KIND, TaskAction::ResolveObstacle)
    } else if assessment.is_decided {
        Task::waiting(KIND, TaskAction::Decide, TaskParty::Officer)
    } else {
        Task::to_do(KIND, TaskAction::Submit)
    };
    Task { reasons, ..task }
}

/// True if the reason is that values contradict each other.
fn is_contradiction(reason: &Reason) -> bool {
    let id = &reason.rule.rule;
    reason.severity == ReasonSeverity::NeedsInformation
        && (id.starts_with("CHECK-") || id.ends_with("-DIFFERS"))
}

/// True if the exporter should act before an officer: documents differ, a file is the wrong one, or a requirement is not met.
fn is_for_exporter_to_correct(reason: &Reason) -> bool {
    let rule = &reason.rule;
    let is_unmet = rule.verdict == RuleVerdict::Violated && rule.effect == RuleEffect::Require;
    is_unmet || is_mended_by_right_file(&rule.rule)
}

/// True if the rules service rejected a fact or the market. Its error codes have no hyphen, unlike the ids of rules.
fn is_rejected_input(reason: &Reason) -> bool {
    reason.severity == ReasonSeverity::NeedsInformation && !reason.rule_id().contains('-')
}

fn reason_cites_fact(reason: &Reason, name: &str) -> bool {
    reason.rule.facts.iter().any(|fact| fact.starts_with(name))
}

fn find_reasons(assessment: &Assessment, is_wanted: impl Fn(&Reason) -> bool) -> Vec<Reason> {
    let reasons = assessment.result.reasons.iter();
    reasons
        .filter(|reason| is_wanted(reason))
        .cloned()
        .collect()
}
