//! The verdicts by all rules from the stated facts alone, as `--why` and `--json` show them beside the short answer.

use std::borrow::Cow;

use serde_json::{Value, json};
use tongguan_answer::CarAnswer;
use tongguan_destinations::{Catalogue, steps_to_permission};
use tongguan_rules::{
    Facts, Outcome, Pack, ShippingDeadline, Verdict, decide, evaluate, find_last_days,
};
use tongguan_vocabulary::CN_EXPORT;

use super::table::{self, NO_DATE, NO_DEADLINE, RowOutcome, VerdictRow};
use crate::cli::rules::describe_source_kind;

/// Verdict of one market, with its last day.
pub(super) struct MarketVerdict {
    verdict: Verdict,
    ship_by: ShippingDeadline,
    /// The kind of source of the first deciding rule, in words.
    source_kind: Option<&'static str>,
}

impl MarketVerdict {
    pub(super) fn is_prohibited(&self) -> bool {
        self.verdict.outcome == Outcome::Prohibited
    }

    /// Converts the verdict to a row of the table that `--why` prints.
    pub(super) fn to_table_row(&self) -> VerdictRow {
        let verdict = &self.verdict;
        let rule_id_and_text = |id: &String| {
            let rule = verdict.rules.iter().find(|rule| &rule.id == id);
            let text = rule.map(|rule| rule.text.en.clone()).unwrap_or_default();
            (id.clone(), text)
        };
        let outcome = match verdict.outcome {
            Outcome::Permitted => RowOutcome::Permitted,
            Outcome::Conditional => RowOutcome::Conditional,
            Outcome::Undetermined => RowOutcome::Undetermined,
            Outcome::Prohibited => RowOutcome::Prohibited,
        };
        let until = match &self.ship_by {
            ShippingDeadline::NoDate { .. } => NO_DATE,
            date @ (ShippingDeadline::Until { .. } | ShippingDeadline::Holds { .. }) => {
                date.deadline().unwrap_or(NO_DEADLINE)
            }
        };

        VerdictRow {
            market: verdict.market.clone(),
            outcome,
            until: until.to_owned(),
            effort: steps_to_permission(verdict),
            reasons: verdict.reasons.iter().map(rule_id_and_text).collect(),
            source_kind: self.source_kind,
            facts: verdict
                .missing_facts
                .iter()
                .map(|missing| missing.fact.fact.to_owned())
                .collect(),
            documents: verdict
                .missing_documents
                .iter()
                .map(|missing| missing.code.clone())
                .collect(),
        }
    }
}

/// The verdicts of China and of each market, easiest first.
pub(super) fn evaluate_markets(
    catalogue: &Catalogue,
    stated_facts: &Facts,
    markets: &[String],
) -> Vec<MarketVerdict> {
    let facts = with_derived_facts(stated_facts);

    let mut verdicts: Vec<MarketVerdict> = packs_with_trip_facts(catalogue, &facts, markets)
        .map(|(pack, facts)| {
            let verdict = evaluate(pack, &facts);
            let deciding_rule = verdict.reasons.first().and_then(|id| pack.rule(id));
            MarketVerdict {
                source_kind: deciding_rule.map(|rule| describe_source_kind(rule.source.kind)),
                verdict,
                ship_by: find_last_days(pack, &facts).first,
            }
        })
        .collect();
    verdicts.sort_by_cached_key(|verdict| table::easiest_first_sort_key(&verdict.to_table_row()));
    verdicts
}

/// Puts the verdicts into the order of the answer's markets, after China's.
pub(super) fn sort_in_order_of_answer(verdicts: &mut [MarketVerdict], answer: &CarAnswer) {
    // China is not among the answer's markets, and `None` sorts first.
    verdicts.sort_by_key(|MarketVerdict { verdict, .. }| {
        answer
            .markets
            .iter()
            .position(|market| market.market == verdict.market)
    });
}

/// True if China or a market prohibits the car. This is much faster than [`evaluate_markets`].
pub(super) fn is_prohibited_by_any_pack(
    catalogue: &Catalogue,
    stated_facts: &Facts,
    markets: &[String],
) -> bool {
    let facts = with_derived_facts(stated_facts);

    packs_with_trip_facts(catalogue, &facts, markets)
        .any(|(pack, facts)| decide(pack.program(), &facts).outcome == Outcome::Prohibited)
}

fn with_derived_facts(stated_facts: &Facts) -> Facts {
    let mut facts = stated_facts.clone();
    facts.derive_implied_facts();
    facts
}

/// China's pack and the pack of each market, each with the facts of the trip to its destination.
fn packs_with_trip_facts<'a>(
    catalogue: &'a Catalogue,
    facts: &'a Facts,
    markets: &'a [String],
) -> impl Iterator<Item = (&'a Pack, Cow<'a, Facts>)> {
    // China's rules need a destination too; with several markets, the first one is used.
    let first_market = markets.first().map_or("", String::as_str);
    let trips = markets
        .iter()
        .map(|market| (market.as_str(), market.as_str()));

    std::iter::once((CN_EXPORT, first_market))
        .chain(trips)
        .filter_map(|(market, destination)| {
            let pack = catalogue.find(market)?;
            Some((pack.as_ref(), facts.with_destination(destination)))
        })
}

/// One JSON object for each verdict, with the short answer of the same market.
///
/// China's object comes first. It also has the parts of the short answer that concern the whole car.
pub(super) fn verdicts_to_json(verdicts: &[MarketVerdict], answer: &CarAnswer) -> Vec<Value> {
    let to_object = |MarketVerdict {
                         verdict, ship_by, ..
                     }: &MarketVerdict| {
        let mut object = json!({ "verdict": verdict, "ship_by": ship_by, "effort": steps_to_permission(verdict) });

        if verdict.market == CN_EXPORT {
            object["answer"] = json!(answer.leaving_china);
            object["exporter_steps"] = json!(answer.exporter_steps);
            object["remarks"] = json!(answer.remarks);
            object["assumed"] = json!(answer.assumed);
        } else {
            let market = answer
                .markets
                .iter()
                .find(|market| market.market == verdict.market);
            object["answer"] = json!(market);
            if let Some(private) = answer
                .private_buyer
                .iter()
                .find(|private| private.market == verdict.market)
            {
                object["private_buyer"] = json!(private);
            }
        }
        object
    };

    verdicts.iter().map(to_object).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prohibited_car_has_no_shipping_deadline_even_if_it_is_permitted_later() {
        let pack = crate::cli::rules::builtin_catalogue()
            .unwrap()
            .find("KE")
            .unwrap();

        for (now, then, last_day) in [
            (Outcome::Permitted, Outcome::Prohibited, "2027-03-01"),
            (Outcome::Prohibited, Outcome::Permitted, NO_DEADLINE),
        ] {
            let verdict = MarketVerdict {
                verdict: evaluate(pack, &Facts::new()),
                source_kind: None,
                ship_by: ShippingDeadline::Until {
                    over: "trip.arrival",
                    last_day: "2027-03-01".to_owned(),
                    now,
                    then,
                    rules: Vec::new(),
                },
            };

            assert_eq!(verdict.to_table_row().until, last_day);
        }
    }
}
