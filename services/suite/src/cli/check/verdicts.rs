//! The verdicts by all rules from the stated facts alone, as `--json` shows them beside the short answer.

use std::borrow::Cow;

use serde_json::{Value, json};
use tongguan_answer::{AnswerCache, CarAnswer, StatedOutcomes};
use tongguan_destinations::{Catalogue, steps_to_permission};
use tongguan_rules::{Facts, Outcome, Pack, ShippingDeadline, Verdict, evaluate, find_last_days};
use tongguan_vocabulary::CN_EXPORT;

/// Verdict of one market, with its last day.
pub(super) struct MarketVerdict {
    verdict: Verdict,
    ship_by: ShippingDeadline,
}

impl MarketVerdict {
    pub(super) fn is_prohibited(&self) -> bool {
        self.verdict.outcome == Outcome::Prohibited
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
        .map(|(pack, facts)| MarketVerdict {
            verdict: evaluate(pack, &facts),
            ship_by: find_last_days(pack, &facts).first,
        })
        .collect();
    verdicts.sort_by_cached_key(|MarketVerdict { verdict, .. }| {
        (
            verdict.market != CN_EXPORT,
            verdict.outcome,
            steps_to_permission(verdict),
            verdict.market.clone(),
        )
    });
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
    cache: &AnswerCache,
    stated_facts: &Facts,
    markets: &[String],
) -> bool {
    let facts = with_derived_facts(stated_facts);
    let outcomes = StatedOutcomes::new(None, &facts, cache);

    packs_with_trip_facts(catalogue, &facts, markets)
        .any(|(pack, facts)| outcomes.decide(pack, &facts) == Outcome::Prohibited)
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
            object["main_assumptions"] = json!(answer.main_assumptions);
            object["rules_as_of"] = json!(answer.rules_as_of);
            object["only_buyer"] = json!(answer.only_buyer());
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
    fn china_comes_first_and_a_prohibiting_market_last() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();
        let stated = json!({ "vehicle.category": "M1", "vehicle.body": "sedan", "vehicle.manufactured": "2005-03", "vehicle.first_registered": "2005-06", "vehicle.steering": "LHD", "trip.arrival": "2026-12-01" });
        let facts = tongguan_answer::with_usual_trip(
            &Facts::from_json(&stated).unwrap(),
            time::macros::date!(2026 - 10 - 01),
        );

        let verdicts = evaluate_markets(catalogue, &facts, &["KE".to_owned(), "KG".to_owned()]);

        let codes: Vec<_> = verdicts
            .iter()
            .map(|market| &market.verdict.market)
            .collect();
        assert_eq!(codes, [CN_EXPORT, "KG", "KE"]);
    }
}
