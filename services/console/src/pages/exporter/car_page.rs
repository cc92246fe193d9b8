//! The page of one car, from its first listing to its deregistration: its status, its next step, and all its tasks.

mod record;
mod summary;
mod tasks;

use askama::Template;
use tongguan_api::clearance::v1::case_mandate::State as MandateState;
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::{Car, Case, CaseState, Document, ListCarsRequest};

use self::record::CaseRecord;
use self::summary::{
    NumberRow, fetch_photographs, list_numbers, summarize_car, summarize_paper_report,
};
use self::tasks::{Obstacle, TaskRow, TaskWriter};
use super::car_documents::{DocumentRow, list_documents, list_foreign_scans};
use super::history::describe_history;
use super::outcome::describe_saved_cars;
use super::selection::CarExt as _;
use super::steps::{
    Step, StepButton, is_in_progress, label_stage_of_car, stage_css_class, step_to_show,
};
use crate::address::{self, Url};
use crate::api::default_if_refused;
use crate::api_date::format_api_date;
use crate::cases::CaseExt as _;
use crate::documents::DocumentNames;
use crate::page::{Layout, render_page};
use crate::pages::authority::{Measures, Timeline, describe_change};
use crate::pages::shipping::translate_warnings;
use crate::pages::{Page, PageContext, validate_id};
use crate::reasons::ReasonCard;
use crate::rules::{CHINA_EXPORT, RuleIndex, SourceExt as _};
use crate::texts::{TEXTS, text};

#[derive(Template)]
#[template(path = "exporter/car.html")]
struct CarPage {
    layout: Layout,
    notice: String,
    /// What the exporter has declared against the car.
    history: Vec<String>,
    name: String,
    destination: String,
    stage: String,
    stage_class: &'static str,
    /// Absent if the car is done or closed.
    next_step: Option<Step>,
    button: Option<StepButton>,
    obstacle: Option<Obstacle>,
    /// The page on which a closed car goes on.
    successor: Option<Url>,
    tasks: Vec<TaskRow>,
    documents: Vec<DocumentRow>,
    /// Documents that were removed or replaced, which an officer may need to see.
    earlier_documents: Vec<DocumentRow>,
    foreign_scans: Vec<(String, Url)>,
    /// Why the file that was just attached is not stored.
    file_fault: Option<&'static str>,
    photographs: Vec<Url>,
    numbers: Vec<NumberRow>,
    /// Numbers that look mistyped.
    warnings: Vec<String>,
    /// Labels and values of the car's data.
    summary: Vec<(&'static str, String)>,
    paper_report: Vec<(&'static str, String)>,
    is_in_progress: bool,
    names: DocumentNames,
    record: CaseRecord,
    measures: Measures,
    timeline: Timeline,
    /// Values that were retyped in the registry, in words.
    changes: Vec<String>,
    case: Case,
    car: Car,
}

impl CarPage {
    /// True if the user submits this case with the facts typed here. A car of a contract gets its facts from the contract.
    fn is_submitted_by_hand(&self) -> bool {
        self.car.contract_id.is_empty()
            && self.case.allows("BatchSubmitCars")
            && self.layout.has_scope("clearance.submit")
    }

    /// The reason for which officers refused the car, or revoked its certificate.
    fn reason_of_stop(&self) -> Option<&str> {
        // A cancellation has an event of its own only if the certificate had ended before.
        let is_cancelled_later = self
            .record
            .events
            .iter()
            .any(|event| event.kind == "SALE_CANCELLED");
        // The exporter itself gives a certificate up for a renewal or a corrected VIN.
        let is_given_up = |reason: &str| {
            matches!(
                reason,
                "the car needs a new licence" | "the VIN was corrected"
            )
        };
        let reason = match self.case.state() {
            CaseState::Refused => &self.case.decision.as_ref()?.officer_reason,
            CaseState::Invalidated if !self.car.sale_cancelled || is_cancelled_later => {
                &self
                    .record
                    .events
                    .iter()
                    .rfind(|event| event.kind == "INVALIDATED")?
                    .reason
            }
            _ => return None,
        };
        (!reason.is_empty() && !is_given_up(reason) && self.layout.locale.can_read(reason))
            .then_some(reason)
    }

    /// True if the user decides on cases, and so reads the decision first.
    fn is_for_officer(&self) -> bool {
        self.layout.has_scope("clearance.decide") || self.layout.has_scope("clearance.override")
    }

    /// True if the page begins with what stands against the car, and with the decision on it.
    fn is_held_for_officer(&self) -> bool {
        self.is_for_officer()
            && !self.layout.has_scope("clearance.submit")
            && self.case.waits_for_officer()
            && !self.record.reasons.blocking.is_empty()
    }

    /// The reasons at the top of a held car's page: all that stand against it. The rule that sends a rollback to a person
    /// would only repeat the rollback.
    fn list_held_reasons(&self) -> Vec<&ReasonCard> {
        let blocking = &self.record.reasons.blocking;
        let has_rollback = blocking
            .iter()
            .any(|reason| reason.rule_id == "CHECK-ODOMETER-WENT-BACK");
        blocking
            .iter()
            .filter(|reason| !(has_rollback && reason.rule_id == "CN-MNT-2"))
            .collect()
    }

    /// Returns the heading of a held car's page. It names the problem only if there is just one.
    fn name_problem(&self) -> &'static str {
        let language = self.layout.locale.language;
        let own_sentence = match self.list_held_reasons()[..] {
            [only] => TEXTS.for_code("authority-problem", &only.rule_id),
            _ => None,
        };
        own_sentence.map_or(text!(language, "authority-held"), |sentence| {
            sentence.text(language)
        })
    }

    /// True if a task need not show this reason, because the officer reads it with the decision.
    fn belongs_to_hold(&self, reason: &ReasonCard) -> bool {
        let mut blocking = self.record.reasons.blocking.iter();
        self.is_held_for_officer() && blocking.any(|held| held.says_same_as(reason))
    }

    /// True if the page has this reason at its top, or beside a task.
    fn shows_elsewhere(&self, reason: &ReasonCard) -> bool {
        if self.is_held_for_officer() {
            return self
                .list_held_reasons()
                .iter()
                .any(|shown| shown.says_same_as(reason));
        }

        let of_obstacle = self.obstacle.iter().flat_map(|obstacle| &obstacle.reasons);
        let of_tasks = self.tasks.iter().flat_map(|task| &task.reasons);
        of_obstacle
            .chain(of_tasks)
            .any(|shown| shown.says_same_as(reason))
    }
}

fn last_day_of_mandate(document: &Document) -> Option<String> {
    let terms = document.statements.as_ref()?.mandate.as_ref()?;
    terms.valid_until.as_ref().map(format_api_date)
}

pub(super) async fn show_car(address::Car(case_id): address::Car, context: PageContext) -> Page {
    let locale = context.request.locale();
    let car = context.gateway.get_car(validate_id(&case_id)?).await?;
    let context = context.for_exporter(&car.exporter_code);
    let case = default_if_refused(context.gateway.get_case(&case_id).await)?;

    // The page does without the parts of other services if these are down or closed to the user.
    let (names, rules, vehicle, photographs, successor, timeline) = futures::join!(
        DocumentNames::fetch(&context.gateway, locale.language, &car.destination),
        RuleIndex::fetch(&context.gateway, [CHINA_EXPORT, &car.destination]),
        context.gateway.get_vehicle(&car.vin),
        fetch_photographs(&context, &car),
        find_successor(&context, &car),
        Timeline::fetch(&context, &car),
    );
    let rules = rules.unwrap_or_default();
    let vehicle = vehicle.unwrap_or_default();

    let writer = TaskWriter {
        car: &car,
        decision: &case.decision.clone().unwrap_or_default(),
        names: &names,
        rules: &rules,
        context: &context,
    };
    let next_step = step_to_show(&car);
    let button = next_step.and_then(|task| StepButton::new(task, &[&car], &context));
    let is_exporter = context.user.has_scope("clearance.submit");
    let foreign_scans = list_foreign_scans(&context, &case, &names).await;
    let (documents, earlier_documents) = list_documents(&context, &case, &names)
        .await?
        .into_iter()
        .partition(|document| document.is_current);

    Ok(render_page(&CarPage {
        layout: context.layout(if is_exporter { "cars" } else { "cases" }),
        notice: describe_saved_cars(&context),
        history: describe_history(vehicle.history.as_ref(), &locale),
        name: car.localized_name(&locale),
        destination: context.market_name(&car.destination).await,
        stage: label_stage_of_car(&car, &locale),
        stage_class: stage_css_class(&car),
        next_step: next_step.map(|task| Step::new(task, &car, &context)),
        button: button.map(StepButton::primary),
        obstacle: writer.describe_obstacle(),
        successor,
        tasks: writer.list_tasks(),
        summary: summarize_car(&car, &vehicle, &context),
        paper_report: summarize_paper_report(&car, &locale),
        numbers: list_numbers(&car, &context),
        warnings: translate_warnings(&car.warnings, &locale),
        documents,
        earlier_documents,
        foreign_scans,
        file_fault: TEXTS
            .for_code("file-fault", context.request.field("file_fault"))
            .map(|cause| cause.text(locale.language)),
        photographs,
        // A licensed case can wait for a service, for up to an hour at a time.
        is_in_progress: is_in_progress(&car) && case.parked_because.is_none(),
        record: CaseRecord::fetch(&context, &case, &names, &rules)
            .await?
            .with_price_changes(&car),
        measures: Measures::new(&context, &car, &case, &vehicle, &timeline),
        timeline,
        changes: vehicle
            .corrections
            .iter()
            .filter(|change| !is_exporter && !change.before.is_empty())
            .map(|change| describe_change(&change.field, &change.before, &change.after, &locale))
            .collect(),
        names,
        case,
        car,
    }))
}

/// The open case of the same car, if this one is closed.
async fn find_successor(context: &PageContext, car: &Car) -> Option<Url> {
    if !car.is_closed() {
        return None;
    }
    if !car.current_case_id.is_empty() && car.current_case_id != car.case_id {
        return Some(address::Car(&car.current_case_id).into());
    }

    let query = ListCarsRequest {
        page_size: 1,
        vins: vec![car.vin.clone()],
        ..Default::default()
    };
    let open = context.gateway.call(&query).await.ok()?.cars;
    open.first().map(Car::url)
}
