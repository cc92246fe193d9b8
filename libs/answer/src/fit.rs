//! Keeps the answer for one market short enough to be stored with each listing.

use tongguan_api::common::v1::{
    Answer, Buyer, CarAnswer, ChargeSummary, MarketAnswer, Outlook, SourceKind,
};
use tongguan_language::{Language, text};

use crate::charges::format_figure;
use crate::codes::{CHECK_COLUMN, DEADLINE, EMISSION_DOUBTFUL, EMISSION_UNLIKELY, UNREAD_COLUMN};
use crate::leaving::EXPORTER_STEPS;
use crate::notice::split_off_overdue_review;
use crate::view::has_price;
use crate::words::find_fact_label;

/// Maximum size of the answer as JSON, in bytes. With its listing's key and VIN it stays below 2,300.
const MAX_JSON_BYTES: usize = 2_240;

/// Ways to shorten an answer, the least harmful first. None removes an assumption, a condition or a step for the market.
const SHORTENING_STEPS: [fn(&mut CarAnswer); 12] = [
    drop_routine_export_reason,
    drop_largest_charges,
    drop_due_times_of_steps,
    drop_deadline_sentence,
    drop_responsible_parties,
    drop_export_details,
    drop_redundant_remarks,
    drop_routine_step_texts,
    drop_repeated_fields,
    drop_deadline_texts,
    drop_charge_texts,
    drop_routine_exporter_steps,
];

/// Ways to remove the optional parts of the charges, the least harmful first.
const OPTIONAL_CHARGE_STEPS: [fn(&mut ChargeSummary); 5] = [
    drop_background_of_figure,
    drop_words_about_figure,
    |charges| charges.likely_details = None,
    |charges| charges.old_exchange_rates = false,
    |charges| charges.likely = None,
];

/// Removes the least important parts of an answer for a single market, until its JSON fits 2,300 bytes with a key and a VIN.
///
/// The private buyer's answer, the line and the likely total are optional: they get only the room that the other fields leave.
/// An answer with a price stays whole, because the price rests on all of them.
pub fn shorten_to_size_limit(answer: &mut CarAnswer) {
    if answer.markets.len() != 1 || has_price(answer) || fits(answer) {
        return;
    }

    let first_steps = [
        |answer: &mut CarAnswer| answer.private_buyer.clear(),
        drop_view,
        abbreviate_charge_texts,
    ];
    for shorten in first_steps {
        shorten(answer);
        if fits(answer) {
            return;
        }
    }

    let mut required = answer.clone();
    drop_optional_parts_until(&mut required, |_| false);
    for shorten in SHORTENING_STEPS {
        if fits(&required) {
            break;
        }
        shorten(&mut required);
        shorten(answer);
    }

    drop_optional_parts_until(answer, fits);
}

/// Removes optional parts of the charges, the likely total last, until their JSON has at most `max_bytes`.
pub fn shorten_charges_to(charges: &mut ChargeSummary, max_bytes: usize) {
    for shorten in OPTIONAL_CHARGE_STEPS {
        if serde_json::to_vec(charges).is_ok_and(|json| json.len() <= max_bytes) {
            return;
        }
        shorten(charges);
    }
}

fn fits(answer: &CarAnswer) -> bool {
    serde_json::to_vec(answer).is_ok_and(|json| json.len() <= MAX_JSON_BYTES)
}

fn drop_optional_parts_until(answer: &mut CarAnswer, is_done: fn(&CarAnswer) -> bool) {
    for shorten in OPTIONAL_CHARGE_STEPS {
        if is_done(answer) {
            return;
        }
        answer
            .markets
            .iter_mut()
            .filter_map(|market| market.charges.as_deref_mut())
            .for_each(shorten);
    }
}

/// Removes the fields that only the view of an answer needs.
pub fn drop_view(answer: &mut CarAnswer) {
    answer.main_assumptions.clear();
    answer.set_only_buyer(Buyer::Unspecified);
    for market in market_and_export_answers_mut(answer) {
        market.line.clear();
        market.until_is_far = false;
        market.better_months = None;
        market.disputed_category.clear();
    }
}

/// Shortens the text of the charges, which repeats other fields, to the figure, the fact that it needs, or its first part.
fn abbreviate_charge_texts(answer: &mut CarAnswer) {
    let language: Language = answer.language.parse().unwrap_or_default();

    for charges in answer
        .markets
        .iter_mut()
        .filter_map(|market| market.charges.as_mut())
    {
        let details = charges.likely_details.as_ref();
        if let Some(likely) = &charges.likely {
            charges.text = format!("≈ {}", format_figure(likely, language));
        } else if let Some(fact) =
            details.and_then(|details| find_fact_label(details.needs.first()?, language))
        {
            charges.text = text!(language, "charges-missing", fact = fact);
        } else if let Some(end) = charges.text.find(text!(language, "charges-part-separator")) {
            charges.text.truncate(end);
        }
    }
}

fn drop_background_of_figure(charges: &mut ChargeSummary) {
    if let Some(details) = &mut charges.likely_details {
        details.dominant = None;
        details.excluded.clear();
    }
}

fn drop_words_about_figure(charges: &mut ChargeSummary) {
    if let Some(details) = &mut charges.likely_details {
        details.assumed.clear();
        details.text.clear();
    }
}

/// Shortens an answer by removing the steps that every export takes. They matter less than a warning about this car's trip.
fn drop_routine_exporter_steps(answer: &mut CarAnswer) {
    answer
        .exporter_steps
        .retain(|step| EXPORTER_STEPS.iter().all(|(code, _)| step.code != *code));
}

/// The answer of every market, and the answer about leaving China.
fn market_and_export_answers_mut(
    answer: &mut CarAnswer,
) -> impl Iterator<Item = &mut MarketAnswer> {
    answer.markets.iter_mut().chain(&mut answer.leaving_china)
}

/// Shortens an answer by removing the reason for leaving China, if that answer is a plain yes or lists its missing facts
/// anyway.
fn drop_routine_export_reason(answer: &mut CarAnswer) {
    let verdict = answer.leaving_china.as_ref().map(MarketAnswer::answer);
    if matches!(verdict, Some(Answer::NeedFact | Answer::Yes)) {
        drop_export_reason(answer);
    }
}

/// Removes the reason for leaving China, except for its sentence about an overdue review.
fn drop_export_reason(answer: &mut CarAnswer) {
    let language = answer.language.parse().unwrap_or_default();
    if let Some(leaving) = &mut answer.leaving_china {
        let (_, overdue_review) = split_off_overdue_review(leaving, language);
        leaving.because = overdue_review.to_owned();
    }
}

/// Shortens an answer by removing the list of the largest charges.
fn drop_largest_charges(answer: &mut CarAnswer) {
    for charges in
        market_and_export_answers_mut(answer).filter_map(|market| market.charges.as_mut())
    {
        if !charges.text.is_empty() {
            charges.largest.clear();
        }
    }
}

/// Shortens an answer by removing from each step the text that says when it is due.
fn drop_due_times_of_steps(answer: &mut CarAnswer) {
    for need in answer
        .markets
        .iter_mut()
        .flat_map(|market| &mut market.needs)
    {
        need.when.clear();
    }
}

/// Shortens an answer by removing the remark that quotes the rule behind the deadline. `until_text` still names the kind of
/// that rule.
fn drop_deadline_sentence(answer: &mut CarAnswer) {
    for market in market_and_export_answers_mut(answer) {
        market.remarks.retain(|remark| remark.code != DEADLINE);
    }
}

/// Shortens an answer by removing from each step the party that takes it.
fn drop_responsible_parties(answer: &mut CarAnswer) {
    let needs = answer
        .markets
        .iter_mut()
        .flat_map(|market| &mut market.needs);
    for need in needs.chain(&mut answer.exporter_steps) {
        need.who.clear();
    }
}

/// Shortens the answer about leaving China: removes its name, a reason that its steps repeat, and who takes each step and
/// when.
fn drop_export_details(answer: &mut CarAnswer) {
    if answer.leaving_china.as_ref().map(MarketAnswer::answer) == Some(Answer::YesIf) {
        drop_export_reason(answer);
    }
    let Some(leaving) = &mut answer.leaving_china else {
        return;
    };

    leaving.name.clear();
    for need in &mut leaving.needs {
        need.who.clear();
        need.when.clear();
    }
}

/// Shortens an answer by removing remarks that other fields repeat: the outlook covers the emission test, and a step names
/// the unread column.
fn drop_redundant_remarks(answer: &mut CarAnswer) {
    let has_step =
        |market: &mut MarketAnswer| market.needs.iter().any(|need| need.code == CHECK_COLUMN);
    if market_and_export_answers_mut(answer).any(has_step) {
        answer.remarks.retain(|remark| remark.code != UNREAD_COLUMN);
    }

    for market in &mut answer.markets {
        let is_prediction = |code: &str| matches!(code, EMISSION_DOUBTFUL | EMISSION_UNLIKELY);
        market.remarks.retain(|remark| !is_prediction(&remark.code));
    }
}

/// Shortens an answer by removing the texts of the exporter's usual steps. They are the same for every car, and their codes
/// stay.
fn drop_routine_step_texts(answer: &mut CarAnswer) {
    for step in &mut answer.exporter_steps {
        if EXPORTER_STEPS.iter().any(|(code, _)| *code == step.code) {
            step.what.clear();
        }
    }
}

/// Shortens an answer by removing fields that others imply: the notice, which the reason has in words, the kind of source,
/// and the outlook of a plain yes for leaving China.
fn drop_repeated_fields(answer: &mut CarAnswer) {
    for market in market_and_export_answers_mut(answer) {
        market.notice = None;
        market.set_source_kind(SourceKind::Unspecified);
    }

    if let Some(leaving) = &mut answer.leaving_china
        && leaving.answer() == Answer::Yes
    {
        leaving.set_outlook(Outlook::Unspecified);
    }
}

/// Shortens an answer by removing the deadline in words. The fields `until`, `until_event` and `until_rule` say the same.
fn drop_deadline_texts(answer: &mut CarAnswer) {
    for market in market_and_export_answers_mut(answer) {
        market.until_text.clear();
    }
}

/// Shortens an answer by removing the text of the charges. A total stays as a number, and a warning as its flag; other
/// charges are removed.
fn drop_charge_texts(answer: &mut CarAnswer) {
    for market in &mut answer.markets {
        market
            .charges
            .take_if(|charges| charges.total.is_none() && !charges.incomplete);
        if let Some(charges) = &mut market.charges {
            charges.text.clear();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figure_gives_way_last_of_the_optional_parts_and_displaces_nothing() {
        let mut stages = Vec::new();

        for length in (1_700..2_200).step_by(10) {
            let mut answer: CarAnswer = serde_json::from_value(serde_json::json!({
                "assumed": ["x".repeat(length)],
                "privateBuyer": [{ "market": "RU" }],
                "markets": [{
                    "needs": [{ "when": "on arrival" }],
                    "charges": { "total": { "value": "900" }, "likely": { "value": "900" }, "likelyDetails": { "otherIf": "x" } },
                }],
            }))
            .unwrap();

            shorten_to_size_limit(&mut answer);

            let charges = answer.markets[0].charges.as_ref().unwrap();
            let has_due_time = !answer.markets[0].needs[0].when.is_empty();
            if has_due_time {
                stages.push([
                    !answer.private_buyer.is_empty(),
                    charges.likely_details.is_some(),
                    charges.likely.is_some(),
                ]);
            }
        }

        stages.dedup();
        assert_eq!(
            stages,
            [
                [true; 3],
                [false, true, true],
                [false, false, true],
                [false; 3]
            ]
        );
    }

    #[test]
    fn long_answer_keeps_its_reason_and_all_assumptions() {
        let market = |answer: Answer| MarketAnswer {
            answer: answer.into(),
            because: "x".repeat(400),
            ..MarketAnswer::default()
        };
        let mut long = CarAnswer {
            markets: vec![market(Answer::No)],
            leaving_china: Some(market(Answer::NeedFact)),
            assumed: vec!["y".repeat(300); 9],
            ..CarAnswer::default()
        };

        shorten_to_size_limit(&mut long);

        assert_eq!(long.markets[0].because.len(), 400);
        assert_eq!(long.leaving_china.as_ref().unwrap().because, "");
        assert_eq!(long.assumed.len(), 9);
    }
}
