//! The cache of judgements changes no short answer by the shipped packs.

use tongguan_answer::{AnswerCache, CarJudge, StatedOutcomes, VinFacts};
use tongguan_rules::{FACTS, Facts, decide};
use tongguan_vocabulary::CN_EXPORT;

use crate::listings::{SplitMix, TODAY, catalogue, extreme_values, generate_listing, parse_facts};

/// Markets with limits of age, emission, engine, make and condition.
const MARKETS: [&str; 6] = ["RU", "KZ", "AE", "KE", "NG", "JO"];

/// Judges a car with the cache and without it, and demands the same answer and the same outcomes.
fn assert_same_answer(cache: &AnswerCache, facts: &Facts, vin: VinFacts<'_>) {
    let find_pack = |market: &str| &**catalogue().find(market).unwrap();
    let mut judge = CarJudge {
        china_export_pack: Some(find_pack(CN_EXPORT)),
        markets: MARKETS.map(find_pack).into(),
        today: TODAY,
        tariffs: None,
        pricing: None,
        cache: None,
    };
    let fresh_answer = judge.judge(facts, vin);

    judge.cache = Some(cache);
    assert_eq!(judge.judge(facts, vin), fresh_answer, "{facts:?}");

    let outcomes = StatedOutcomes::new(judge.china_export_pack, facts, cache);
    let exports = ["KE", "CN", "EU", "HK"].map(|destination| (CN_EXPORT, destination));
    for (market, destination) in MARKETS.into_iter().zip(MARKETS).chain(exports) {
        let (pack, facts) = (find_pack(market), facts.with_destination(destination));
        assert_eq!(
            outcomes.decide(pack, &facts),
            decide(pack.program(), &facts).outcome,
            "{market}: {facts:?}"
        );
    }
}

#[test]
fn ordinary_listings_get_the_same_answers_from_the_cache() {
    let cache = AnswerCache::default();
    let mut rng = SplitMix(11);

    for _ in 0..400 {
        let listing = generate_listing(&mut rng);
        assert_same_answer(&cache, &parse_facts(&listing.facts), listing.known);
    }
}

#[test]
fn car_that_differs_in_any_one_fact_gets_its_own_answer() {
    let cache = AnswerCache::default();
    let listing = generate_listing(&mut SplitMix(3));
    let ordinary = parse_facts(&listing.facts);
    assert_same_answer(&cache, &ordinary, listing.known);

    for fact in FACTS.iter().map(|definition| definition.fact) {
        let mut changed = ordinary.clone();
        changed.forget(fact);
        assert_same_answer(&cache, &changed, listing.known);

        for value in extreme_values(fact) {
            if changed.set_json(fact, &value).is_ok() {
                assert_same_answer(&cache, &changed, listing.known);
            }
        }
    }
}
