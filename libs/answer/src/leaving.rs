//! Judges whether China's rules let a car leave, and what the exporter still has to do.
//!
//! A rule that the stated facts violate counts against the export, whomever it concerns. What is still unknown about the exporter,
//! the inspection, the documents and the case is work that is still to be done.

use std::sync::LazyLock;

use time::Date;
use tongguan_api::common::v1::{Answer, MarketAnswer, Need, Outlook};
use tongguan_rules::{
    FACTS, Fact, FactSet, Facts, OpenRule, Otherwise, Pack, RuleEffect, Value, day,
};

use crate::assume::{CarWithAssumptions, known_set_members};
use crate::codes::{
    CHECK_DAMAGE, CHECK_ODOMETER, CHECK_VIN, RENEW_FILING, RENEW_LICENCE, REPAIR, need_from_code,
};
use crate::dates::{add_days, parse_day};
use crate::deadline::add_deadline;
use crate::evaluation::PackEvaluation;
use crate::judgement::{MarketJudgement, empty_answer};
use crate::market::add_uncertain_step;

/// The exporter's steps in order, each with the groups of facts that it settles.
pub(crate) const EXPORTER_STEPS: [(&str, &[&str]); 5] = [
    ("filing", &["exporter"]),
    ("transfer", &["registry"]),
    ("inspection", &["inspection"]),
    ("maintenance-record", &["maintenance"]),
    ("licence", &["case", "trip", "importer", ""]),
];
/// Number of days that are searched for a day from which a document is no longer needed.
const MAX_DAYS_AHEAD: i64 = 366;
/// Damage that no Chinese rule bars by itself, but with which a car may fail the export inspection.
const GRAVE_DAMAGE: [&str; 5] = [
    "flood",
    "fire",
    "major_accident",
    "structural",
    "total_loss",
];
/// Defects that no Chinese rule bars by themselves either: each fact, its value for a defective car, and the step that follows.
const DEFECTS: [(Fact, bool, &str); 4] = [
    (Fact::OdometerTampered, true, CHECK_ODOMETER),
    (Fact::Roadworthy, false, REPAIR),
    (Fact::Runs, false, REPAIR),
    (Fact::VinIntact, false, CHECK_VIN),
];
/// A rule that fails for one of these facts only says that a usual step has not been taken yet.
const FACTS_OF_PENDING_STEPS: [Fact; 3] = [
    Fact::OwnerIsExporter,
    Fact::TransferPendingExport,
    Fact::LookupOutcome,
];

/// The facts that [`judge_export_from_china`] reads itself, besides those of the rules. A cached answer depends on them.
pub(crate) const FACTS_READ_BESIDE_EXPORT_RULES: [Fact; 8] = [
    Fact::StatusLetters,
    Fact::Prohibitions,
    Fact::Encumbered,
    Fact::Damage,
    Fact::OdometerTampered,
    Fact::Roadworthy,
    Fact::Runs,
    Fact::VinIntact,
];

/// The groups of facts that only work of the exporter can supply, each with the step that does.
static EXPORTER_TASKS: LazyLock<Vec<(FactSet, &str)>> = LazyLock::new(|| {
    ["exporter", "inspection", "maintenance", "case"]
        .into_iter()
        .filter_map(|group| {
            let (step, _) = EXPORTER_STEPS
                .into_iter()
                .find(|(_, settled_groups)| settled_groups.contains(&group))?;
            Some((facts_of_group(group), step))
        })
        .collect()
});
static VEHICLE_FACTS: LazyLock<FactSet> = LazyLock::new(|| facts_of_group("vehicle"));
static REGISTRY_FACTS: LazyLock<FactSet> = LazyLock::new(|| facts_of_group("registry"));

/// All facts of a group, such as `exporter`.
fn facts_of_group(group: &str) -> FactSet {
    FACTS
        .iter()
        .map(|definition| definition.fact)
        .filter(|fact| fact.group() == group)
        .collect()
}

/// Judges by China's rules: whether the car may leave, and the steps still to be done. A car that may not leave needs no steps.
/// `facts` come from [`facts_at_application`].
pub(crate) fn judge_export_from_china(pack: &Pack, facts: &Facts) -> (MarketAnswer, Vec<Need>) {
    let (judgement, exporter_steps) = judge_export_application(pack, facts);

    let judge_later = |later: &Facts| {
        let (later_judgement, _) = judge_export_application(pack, later);
        later_judgement
    };
    (
        add_deadline(judgement, pack, facts, judge_later),
        exporter_steps,
    )
}

/// Judges the export application by China's rules. Open rules about the car itself decide the answer, and so do violated ones about
/// the exporter. All others become steps that the exporter still has to take, which are returned beside it.
fn judge_export_application(pack: &Pack, facts: &Facts) -> (MarketJudgement, Vec<Need>) {
    let evaluation = PackEvaluation::new(pack, facts.clone());
    let mut answer = empty_answer(pack);
    answer.answer = Answer::Yes.into();

    let mut open_steps = Vec::new();
    let mut violated_rules = Vec::new();
    for open in &evaluation.assessment.open_rules {
        if !matches!(
            open.effect(),
            RuleEffect::Condition | RuleEffect::Refer | RuleEffect::Prohibit
        ) {
            continue;
        }
        let Some(step) = find_exporter_step_for_rule(open) else {
            merge_open_rule_into_answer(&mut answer, open, &evaluation);
            continue;
        };

        open_steps.push(step);
        if open.effect() == RuleEffect::Prohibit || is_violated_beyond_usual_steps(open) {
            violated_rules.push(open);
        }
    }

    // These come last, so that a ban of the car itself is named first.
    for ban in &violated_rules {
        if ban.effect() == RuleEffect::Prohibit {
            merge_open_rule_into_answer(&mut answer, ban, &evaluation);
        }
    }

    let mut exporter_steps = Vec::new();
    if answer.answer() != Answer::No {
        add_outlook_and_police_condition(&mut answer, facts);
        add_doubts(&mut answer, &violated_rules, facts);

        let steps = EXPORTER_STEPS.iter().map(|(step, _)| *step);
        exporter_steps.extend(
            steps
                .filter(|step| open_steps.contains(step))
                .map(need_from_code),
        );
        exporter_steps.extend(find_trip_warnings(&evaluation));
    }

    let judgement = MarketJudgement {
        answer,
        documented_facts: evaluation.facts,
        vague_date: None,
    };
    (judgement, exporter_steps)
}

/// Warnings about the planned trip, such as a departure after the licence's last day. The exporter can still change the plan.
fn find_trip_warnings(evaluation: &PackEvaluation<'_>) -> Vec<Need> {
    evaluation
        .assessment
        .open_rules
        .iter()
        .filter(|open| open.value() == Value::Violated)
        .map(|open| open.rule)
        .filter(|rule| rule.otherwise == Otherwise::Warn)
        .filter(|rule| rule.facts_read().all(|fact| fact.group() == "trip"))
        .map(|rule| need_from_code(&rule.id))
        .collect()
}

/// The facts as China sees them on the day of the application: an unregistered car is registered only later.
pub(crate) fn facts_at_application(car: &CarWithAssumptions, destination: &str) -> Facts {
    let mut facts = car.facts.with_destination(destination).into_owned();

    // Markets assume a registration date for such cars, but the export rules must not rely on it.
    if car.is_unregistered() {
        let next_day = day::add_days(facts.slot(Fact::ApplicationDate).hi, 1);
        let result = facts.set_between(Fact::FirstRegistered, next_day, next_day);
        debug_assert!(result.is_ok());
    }
    if car.may_be_unregistered() {
        facts.forget(Fact::FirstRegistered);
    }
    facts
}

/// Completes an answer that lets the car leave: sets its outlook, and adds the condition of a clean police record if that is not
/// known.
fn add_outlook_and_police_condition(answer: &mut MarketAnswer, facts: &Facts) {
    if answer.answer() != Answer::NeedFact {
        let outlook = if answer.needs.is_empty() {
            Outlook::Routine
        } else {
            Outlook::Doubtful
        };
        answer.outlook = outlook.into();

        let police_record_facts = [Fact::StatusLetters, Fact::Prohibitions, Fact::Encumbered];
        if police_record_facts
            .iter()
            .any(|fact| !facts.slot(*fact).is_exact())
        {
            answer
                .conditions
                .push(need_from_code(Fact::StatusLetters.name()));
        }
    }
}

/// True if the stated facts violate a rule, and that shows more than a document or a step that is still to come.
fn is_violated_beyond_usual_steps(open: &OpenRule<'_>) -> bool {
    let rule = open.rule;
    open.value() == Value::Violated
        && rule.needs.is_empty()
        && !FACTS_OF_PENDING_STEPS
            .iter()
            .any(|fact| rule.reads_fact(*fact))
}

/// Makes a yes doubtful for each violated rule and each stated defect. A passed inspection lifts none of them.
fn add_doubts(answer: &mut MarketAnswer, violated_rules: &[&OpenRule<'_>], facts: &Facts) {
    let mut steps: Vec<&str> = violated_rules
        .iter()
        .map(|open| match open.rule {
            rule if rule.reads_fact(Fact::ExporterFiled)
                || rule.reads_fact(Fact::FilingExpires) =>
            {
                RENEW_FILING
            }
            rule if rule.reads_fact(Fact::ExportClearance) => RENEW_LICENCE,
            rule => rule.id.as_str(),
        })
        .collect();

    for (fact, defective_value, step) in DEFECTS {
        let flag = facts.slot(fact);
        if flag.is_exact() && flag.lo == i64::from(defective_value) {
            steps.push(step);
        }
    }
    let damage = known_set_members(facts, Fact::Damage);
    if damage.iter().any(|word| GRAVE_DAMAGE.contains(word)) {
        steps.push(CHECK_DAMAGE);
    }

    for step in steps {
        if answer.needs.iter().all(|need| need.code != step) {
            add_uncertain_step(answer, step);
        }
    }
    if let Some(first) = violated_rules.first().filter(|_| answer.rule.is_empty()) {
        answer.rule.clone_from(&first.rule.id);
    }
}

/// Decides whether an open export rule is routine work for the exporter, and returns that step, such as "inspection" or
/// "licence". `None` if the rule is about the car itself. It goes by the groups of the facts involved, such as `exporter`
/// in `exporter.kind`.
fn find_exporter_step_for_rule(open: &OpenRule<'_>) -> Option<&'static str> {
    let rule = open.rule;
    let lacks_fact = open.value() == Value::Unknown;
    let involved_facts: FactSet = if lacks_fact {
        open.missing_facts()
    } else {
        rule.facts_read().collect()
    };

    let exporter_task = EXPORTER_TASKS
        .iter()
        .find(|(task_facts, _)| involved_facts.intersects(*task_facts));
    if let Some((_, step)) = exporter_task {
        return Some(*step);
    }

    let is_about_vehicle = involved_facts.intersects(*VEHICLE_FACTS);
    let is_about_registry = involved_facts.intersects(*REGISTRY_FACTS);

    // When the car is transferred to the exporter, the registration office checks its record. So a missing fact that the
    // office supplies, or a registry matter that is no proved ban, belongs to that step.
    let is_checked_by_registration_office = lacks_fact
        && rule
            .cure
            .as_ref()
            .is_some_and(|cure| cure.who == "authority_cn");
    let is_unchecked = lacks_fact || open.effect() != RuleEffect::Prohibit;
    if is_checked_by_registration_office || (is_unchecked && is_about_registry && !is_about_vehicle)
    {
        return Some("transfer");
    }

    let is_about_car = is_about_vehicle || is_about_registry;
    (!is_about_car).then_some("licence")
}

/// Adds a rule that the car itself violates or may violate. A refusal outweighs a missing fact, which outweighs a step.
fn merge_open_rule_into_answer(
    answer: &mut MarketAnswer,
    open: &OpenRule<'_>,
    evaluation: &PackEvaluation<'_>,
) {
    let previous = answer.answer();
    if previous == Answer::No {
        return;
    }

    let (outcome, needs) = answer_and_needs_of_open_rule(open, evaluation);
    if previous == Answer::NeedFact && outcome == Answer::YesIf {
        return;
    }

    if outcome != previous {
        answer.answer = outcome.into();
        answer.rule.clone_from(&open.rule.id);
        answer.needs.clear();
    }
    for need in needs {
        if answer.needs.iter().all(|listed| listed.code != need.code) {
            answer.needs.push(need);
        }
    }
}

/// The answer that one open rule gives by itself, with the facts, documents or step that it needs.
fn answer_and_needs_of_open_rule(
    open: &OpenRule<'_>,
    evaluation: &PackEvaluation<'_>,
) -> (Answer, Vec<Need>) {
    let rule = open.rule;
    if open.effect() == RuleEffect::Prohibit {
        return (Answer::No, Vec::new());
    }

    if !rule.needs.is_empty() {
        let first_exempt_day = find_first_exempt_day(open, evaluation).unwrap_or_default();
        let documents = rule.needs.iter().map(|code| Need {
            by: first_exempt_day.clone(),
            ..need_from_code(code)
        });
        return (Answer::YesIf, documents.collect());
    }

    if open.value() != Value::Unknown {
        return (Answer::YesIf, vec![need_from_code(&rule.id)]);
    }

    let missing_facts = evaluation
        .assessment
        .missing_facts_in_order(open)
        .into_iter()
        .filter(|fact| fact.group() == "vehicle")
        .map(|fact| need_from_code(fact.name()));
    (Answer::NeedFact, missing_facts.collect())
}

/// The first day on which the export application would no longer need what this rule requires, as when a car has been
/// registered for 180 days. `None` if that is more than a year away. Found by bisection, because an exempt car stays
/// exempt.
fn find_first_exempt_day(open: &OpenRule<'_>, evaluation: &PackEvaluation<'_>) -> Option<String> {
    let application = parse_day(&evaluation.facts.show(Fact::ApplicationDate).value?)?;

    let mut facts = evaluation.facts.clone();
    let mut is_required_on = |day: Date| {
        if facts.set_date(Fact::ApplicationDate, day.into()).is_err() {
            return true;
        }
        evaluation.assessment.effect_with_other_facts(open, &facts) != RuleEffect::None
    };
    if is_required_on(add_days(application, MAX_DAYS_AHEAD)) {
        return None;
    }

    let mut last_required = 0;
    let mut first_exempt = MAX_DAYS_AHEAD;
    while first_exempt - last_required > 1 {
        let middle = i64::midpoint(last_required, first_exempt);
        if is_required_on(add_days(application, middle)) {
            last_required = middle;
        } else {
            first_exempt = middle;
        }
    }

    Some(add_days(application, first_exempt).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::belarus_pack;
    use crate::{VinFacts, judge_car};

    #[test]
    fn departure_after_licence_expiry_adds_a_step_for_the_exporter() {
        let same_year = "year(trip.departure) <= year(trip.application_date)";
        let pack = belarus_pack(&[&format!("require: '{same_year}', otherwise: warn")]);
        let today = time::macros::date!(2026 - 12 - 01);

        for (departure, steps) in [("2026-12-31", ""), ("2027-01-01", "BY-1")] {
            let mut facts = Facts::new();
            facts.set_text(Fact::ApplicationDate, "2026-12-02").unwrap();
            facts.set_text(Fact::Departure, departure).unwrap();

            let judged = judge_car(Some(&pack), [], &facts, VinFacts::default(), today);

            let codes: Vec<&str> = judged
                .exporter_steps
                .iter()
                .map(|step| &*step.code)
                .collect();
            assert_eq!(codes.concat(), steps);
            assert_eq!(judged.leaving_china.unwrap().answer(), Answer::Yes);
        }
    }

    #[test]
    fn refused_car_has_no_last_day_and_no_exporter_steps() {
        let age = "years(vehicle.first_registered, trip.application_date) <= 8";
        let pack = belarus_pack(&[
            "require: 'vehicle.seats < 6', otherwise: prohibit",
            "require: 'exporter.filed', otherwise: prohibit",
            &format!("require: '{age}', otherwise: prohibit"),
        ]);
        let today = time::macros::date!(2026 - 12 - 01);

        for (seats, answer, until, steps) in [
            (Some(5), Answer::Yes, "2027-05-17", 1),
            (None, Answer::NeedFact, "", 1),
            (Some(7), Answer::No, "", 0),
        ] {
            let mut facts = Facts::new();
            facts.set_text(Fact::FirstRegistered, "2019-05-17").unwrap();
            if let Some(seats) = seats {
                facts.set_int(Fact::Seats, seats).unwrap();
            }

            let judged = judge_car(Some(&pack), [], &facts, VinFacts::default(), today);

            let leaving = judged.leaving_china.unwrap();
            assert_eq!((leaving.answer(), &*leaving.until), (answer, until));
            assert_eq!(judged.exporter_steps.len(), steps, "{answer:?}");
        }
    }
}
