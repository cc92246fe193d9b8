//! Judges whether a market admits a car.

use time::Date;
use tongguan_api::common::v1::{Answer, MarketAnswer, Need, Outlook};
use tongguan_rules::{Fact, Facts, Otherwise, Pack, Rule, Status};

use crate::assume::CarWithAssumptions;
use crate::codes::{
    COMPANY_IMPORT, CONFIRMATION, EMISSION_CERTIFICATE, HELPFUL_STANDING, NO_RULES, PRIVATE_IMPORT,
    need_from_code, remark_with_value,
};
use crate::deadline::add_deadline;
use crate::early_arrival::{add_early_arrival, find_last_possible_arrival};
use crate::judgement::{empty_answer, is_permitted, judge_facts};
use crate::notice::find_rule_change_or_review_notice;
use crate::other_buyers::{COMPANY, PRIVATE_BUYER, admits_importer, find_ban_for_every_buyer};
use crate::vague_date::judge_each_possible_month;

/// Maximum number of steps in an answer; the full verdict has all steps.
const MAX_NEEDS: usize = 5;

/// The facts that [`judge_market`] reads itself, besides those of the rules. A cached answer depends on them.
pub(crate) const FACTS_READ_BESIDE_MARKET_RULES: [Fact; 3] =
    [Fact::EmissionChina, Fact::EmissionEuro, Fact::ImporterKind];

/// Judges a car with the usual documents for a market, and adds a notice if a rule behind the answer changes soon.
pub(crate) fn judge_market(pack: &Pack, car: &CarWithAssumptions, today: Date) -> MarketAnswer {
    let mut answer = judge_admission(pack, car);

    // An assumed origin may spare a question, but it refuses no car.
    if answer
        .needs
        .iter()
        .any(|need| need.code == Fact::OriginCountry.name())
        && let Some(usual_car) = car.with_usual_origin(pack)
        && let usual_answer = judge_admission(pack, &usual_car)
        && usual_answer.answer() != Answer::No
    {
        answer = usual_answer;
    }

    if answer
        .needs
        .iter()
        .any(|need| need.code == Fact::ImporterStatus.name())
    {
        answer.remarks.extend(find_helpful_standings(pack, car));
    }

    let applies = |rule: &Rule| pack.may_apply(rule, &car.facts);
    answer.notice = find_rule_change_or_review_notice(pack, &answer, &car.facts, today, applies);
    answer
}

/// A remark with the standings of an importer that would lift a refusal; `None` if the car is not refused without one.
fn find_helpful_standings(pack: &Pack, car: &CarWithAssumptions) -> Option<Need> {
    let mut facts = Facts::clone(&car.facts_for_market(pack));
    let mut is_refused_with = |standings: &[&str]| {
        facts.set_members(Fact::ImporterStatus, standings).is_ok()
            && judge_facts(pack, &facts).answer.answer() == Answer::No
    };
    if !is_refused_with(&[]) {
        return None;
    }

    let helpful: Vec<&str> = Fact::ImporterStatus
        .kind()
        .words()
        .iter()
        .copied()
        .filter(|standing| !is_refused_with(&[standing]))
        .collect();
    (!helpful.is_empty()).then(|| remark_with_value(HELPFUL_STANDING, &helpful.join(" ")))
}

/// Judges whether a market admits the car. A market without rules only gives a question for its authority.
/// If the car is refused on its usual trip, remarks say whether an earlier arrival or the other kind of importer would help.
fn judge_admission(pack: &Pack, car: &CarWithAssumptions) -> MarketAnswer {
    if pack.rules.is_empty() {
        // Missing data is not permission: somebody must ask the country's authority.
        return MarketAnswer {
            answer: Answer::NeedFact.into(),
            needs: vec![need_from_code(NO_RULES)],
            ..empty_answer(pack)
        };
    }

    let usual = judge_trip(pack, car);
    if usual.answer() != Answer::No {
        return usual;
    }

    let mut answer = match find_last_possible_arrival(pack, car) {
        Some(last_day) => {
            let mut early = judge_trip(pack, &car.arriving_on(last_day));
            if early.answer() != Answer::No {
                add_early_arrival(&mut early, car, last_day, &usual.rule);
            }
            early
        }
        None => usual,
    };

    if answer.answer() == Answer::No
        && let Some(ban) = find_ban_for_every_buyer(pack, car, &answer.rule)
    {
        answer.rule.clone_from(&ban.id);
    }

    let is_private = car.facts.word(Fact::ImporterKind) == Some("individual");
    if car.is_importer_assumed() && admits_importer(pack, car, PRIVATE_BUYER) {
        answer.remarks.push(need_from_code(PRIVATE_IMPORT));
    } else if is_private && admits_importer(pack, car, COMPANY) {
        answer.remarks.push(need_from_code(COMPANY_IMPORT));
    }
    answer
}

/// Judges the car for the days of its trip as they are.
fn judge_trip(pack: &Pack, car: &CarWithAssumptions) -> MarketAnswer {
    let facts = car.facts_for_market(pack);
    let judgement = judge_each_possible_month(pack, &facts);
    let mut answer = add_deadline(judgement, pack, &facts, |later| judge_facts(pack, later));

    truncate_to_most_relevant_steps(&mut answer, pack);
    add_assumed_conditions(&mut answer, pack, &facts, car);
    answer
}

/// Cuts the list of steps to [`MAX_NEEDS`]. The steps that the deciding rule demands are moved to the front first, so that
/// they are never cut.
fn truncate_to_most_relevant_steps(answer: &mut MarketAnswer, pack: &Pack) {
    if answer.answer() == Answer::YesIf
        && let Some(reason) = pack.rule(&answer.rule)
    {
        // `false` sorts first: the authority's confirmation, then the steps of the deciding rule, then the rest.
        answer.needs.sort_by_key(|need| {
            (
                need.code != CONFIRMATION,
                !requires_step(reason, &need.code),
            )
        });
    }
    answer.needs.truncate(MAX_NEEDS);
}

/// Whether this rule is the one that asks for the step or document with this code.
fn requires_step(rule: &Rule, step_code: &str) -> bool {
    step_code == rule.id
        || rule.needs.iter().any(|document| document == step_code)
        || rule
            .substitute_documents()
            .any(|document| document == step_code)
        || (step_code == EMISSION_CERTIFICATE && rule.reads_fact(Fact::EmissionEuro))
}

/// Whether a rule can change an answer. Ordinary fees, warnings and drafts cannot.
pub(crate) fn can_change_answer(rule: &Rule) -> bool {
    let is_fee = rule.otherwise == Otherwise::Levy && rule.instead_of.is_none();
    rule.status == Status::InForce && rule.otherwise != Otherwise::Warn && !is_fee
}

/// Adds to a yes each assumption about the car's condition, such as "no damage", that a rule of the market reads. The answer
/// then becomes a conditional yes.
fn add_assumed_conditions(
    answer: &mut MarketAnswer,
    pack: &Pack,
    facts: &Facts,
    car: &CarWithAssumptions,
) {
    if !is_permitted(answer) {
        return;
    }

    for fact in &car.conditions {
        let deciding_rule = pack.rules.iter().find(|rule| {
            rule.reads_fact(*fact) && can_change_answer(rule) && pack.may_apply(rule, facts)
        });
        let Some(rule) = deciding_rule else {
            continue;
        };

        answer.conditions.push(need_from_code(fact.name()));
        if answer.answer() == Answer::Yes {
            answer.answer = Answer::YesIf.into();
            answer.rule.clone_from(&rule.id);
        }
    }
}

/// Puts a step that may fail in front of the other steps of a yes, and lowers the outlook to doubtful.
pub(crate) fn add_uncertain_step(answer: &mut MarketAnswer, step_code: &str) {
    if !is_permitted(answer) {
        return;
    }

    if answer.answer() == Answer::Yes {
        answer.rule.clear();
    }
    answer.answer = Answer::YesIf.into();
    answer.outlook = answer.outlook().max(Outlook::Doubtful).into();
    answer.needs.insert(0, need_from_code(step_code));
}

#[cfg(test)]
mod tests {
    use tongguan_rules::Document;

    use super::*;
    use crate::tests::belarus_pack;
    use crate::{VinFacts, judge_car};

    #[test]
    fn refused_car_gets_a_remark_if_a_private_person_may_import_it() {
        let pack = belarus_pack(&[
            r#"applies: 'importer.kind == "company"', require: false, otherwise: prohibit"#,
            r#"applies: 'importer.kind == "individual"', require: 'vehicle.seats < 6', otherwise: prohibit"#,
        ]);
        let today = time::macros::date!(2026 - 12 - 01);

        for (seats, remarks) in [(None, ""), (Some(5), "importer.kind"), (Some(7), "")] {
            let mut facts = Facts::new();
            if let Some(seats) = seats {
                facts.set_int(Fact::Seats, seats).unwrap();
            }

            let answer = judge_car(None, [&pack], &facts, VinFacts::default(), today);

            let market = &answer.markets[0];
            let codes: Vec<&str> = market.remarks.iter().map(|need| &*need.code).collect();
            assert_eq!((market.answer(), &*codes.join(" ")), (Answer::No, remarks));
            assert!(market.needs.is_empty());
        }
    }

    #[test]
    fn age_limit_that_the_car_fails_is_never_a_step_of_the_importer() {
        let age = "years(vehicle.first_registered, trip.arrival)";
        let is_student = r#"any_of(importer.status, ["student"])"#;
        let pack = belarus_pack(&[
            &format!("applies: '!{is_student}', require: '{age} <= 3', otherwise: prohibit"),
            &format!(
                "applies: '{is_student}', require: '{age} <= 5', otherwise: prohibit, if_unknown: conditional"
            ),
        ]);
        let today = time::macros::date!(2026 - 12 - 01);

        for (registered, expected, needs) in [
            ("2025-05", Answer::Yes, ""),
            ("2022-05", Answer::NeedFact, "importer.status"),
            ("2014-05", Answer::No, ""),
        ] {
            let mut facts = Facts::new();
            facts.set_text(Fact::FirstRegistered, registered).unwrap();

            let answer = judge_car(None, [&pack], &facts, VinFacts::default(), today);

            let market = &answer.markets[0];
            let codes: Vec<&str> = market.needs.iter().map(|need| &*need.code).collect();
            assert_eq!((market.answer(), &*codes.join(" ")), (expected, needs));
        }
    }

    #[test]
    fn permit_that_expires_before_arrival_is_still_needed() {
        let rule = "require: 'vehicle.seats < 6', needs: [import-permit], otherwise: require";
        let pack = belarus_pack(&[rule]);
        let today = time::macros::date!(2026 - 12 - 01);

        for (last, needs) in [("2027-01-31", "import-permit"), ("2027-02-01", "BY-1")] {
            let mut permit = Document::new("import-permit");
            permit.expires = last.parse().ok();
            let mut facts = Facts::new();
            facts.set_text(Fact::Arrival, "2027-02-01").unwrap();
            facts.add_document(permit);

            let answer = judge_car(None, [&pack], &facts, VinFacts::default(), today);

            let market = &answer.markets[0];
            let codes: Vec<&str> = market.needs.iter().map(|need| &*need.code).collect();
            assert_eq!((market.answer(), &*codes), (Answer::YesIf, &[needs][..]));
        }
    }
}
