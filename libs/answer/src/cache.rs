//! Keeps recent judgements, so that cars which a market's rules cannot tell apart are judged once.

use std::hash::Hash;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use hashlink::LruCache;
use time::Date;
use tongguan_api::common::v1::{CarAnswer, MarketAnswer, Need};
use tongguan_rules::{Fact, FactSet, Facts, Fingerprint, Outcome, Pack, decide_outcome};

use crate::assume::{AssumedArrival, CarWithAssumptions};
use crate::leaving::{FACTS_READ_BESIDE_EXPORT_RULES, judge_export_from_china};
use crate::market::{FACTS_READ_BESIDE_MARKET_RULES, judge_market};

/// Most answers of markets that are kept. One takes about 0.8 kB with its key.
const MAX_MARKET_ANSWERS: usize = 32_768;
/// Most answers about leaving China that are kept.
const MAX_EXPORT_ANSWERS: usize = 4_096;
/// Most outcomes that are kept. One takes about 0.5 kB with its key.
const MAX_OUTCOMES: usize = 8_192;

/// The judgements of recent cars. The listings of a marketplace differ mostly in facts that no rule reads, such as the price.
///
/// An entry is never outdated, because its key has everything that it depends on: the version of the pack, the day, and
/// what the rules can tell about the car. Cars with documents, or with an age that is known to the day, are always judged afresh.
#[derive(Debug)]
pub struct AnswerCache {
    // Answers are kept as protobuf: one block of memory is smaller than a dozen texts, and faster to fetch.
    markets: RecentResults<MarketKey, Arc<[u8]>>,
    exports: RecentResults<Fingerprint, Arc<[u8]>>,
    outcomes: RecentResults<(Fingerprint, u128), Outcome>,
}

/// Everything that the answer of a market depends on.
#[derive(Debug, PartialEq, Eq, Hash)]
struct MarketKey {
    car: Fingerprint,
    conditions: FactSet,
    is_importer_assumed: bool,
    has_usual_origin: bool,
    assumed_arrival: Option<AssumedArrival>,
    today: Date,
}

impl Default for AnswerCache {
    fn default() -> Self {
        Self {
            markets: RecentResults::with_capacity(MAX_MARKET_ANSWERS),
            exports: RecentResults::with_capacity(MAX_EXPORT_ANSWERS),
            outcomes: RecentResults::with_capacity(MAX_OUTCOMES),
        }
    }
}

impl AnswerCache {
    /// The same result as [`judge_market`].
    pub(crate) fn judge_market(
        &self,
        pack: &Pack,
        car: &CarWithAssumptions,
        today: Date,
    ) -> MarketAnswer {
        let judge = || judge_market(pack, car, today);
        let Some(car_key) = take_fingerprint(pack, &car.facts, &FACTS_READ_BESIDE_MARKET_RULES)
        else {
            return judge();
        };

        let key = MarketKey {
            car: car_key,
            conditions: car.conditions.iter().copied().collect(),
            is_importer_assumed: car.is_importer_assumed(),
            has_usual_origin: car.has_usual_origin,
            assumed_arrival: car.assumed_arrival,
            today,
        };
        self.markets.decode_or_compute(key, judge)
    }

    /// The same result as [`judge_export_from_china`].
    pub(crate) fn judge_export_from_china(
        &self,
        pack: &Pack,
        facts: &Facts,
    ) -> (MarketAnswer, Vec<Need>) {
        let Some(key) = take_fingerprint(pack, facts, &FACTS_READ_BESIDE_EXPORT_RULES) else {
            return judge_export_from_china(pack, facts);
        };

        let answer = self.exports.decode_or_compute(key, || {
            let (answer, exporter_steps) = judge_export_from_china(pack, facts);
            CarAnswer {
                leaving_china: Some(answer),
                exporter_steps,
                ..CarAnswer::default()
            }
        });
        (
            answer.leaving_china.unwrap_or_default(),
            answer.exporter_steps,
        )
    }

    /// The same result as [`decide_outcome`]. The rules that a fingerprint leaves out are fees and warnings, which change no outcome.
    pub(crate) fn decide_outcome(&self, pack: &Pack, facts: &Facts, rule_bits: u128) -> Outcome {
        let decide = || decide_outcome(pack.program(), facts, rule_bits);
        match take_fingerprint(pack, facts, &[]) {
            Some(car) => self.outcomes.get_or_compute((car, rule_bits), decide),
            None => decide(),
        }
    }
}

/// `None` for a car that is not worth keeping, or has no fingerprint. `other_facts` are read by the judgement itself.
fn take_fingerprint(pack: &Pack, facts: &Facts, other_facts: &[Fact]) -> Option<Fingerprint> {
    // Many cars share a month, but so few share a day that keeping their answers costs more than it saves.
    let has_exact_age = [Fact::Manufactured, Fact::FirstRegistered]
        .into_iter()
        .any(|date| facts.slot(date).is_exact());
    if has_exact_age {
        return None;
    }

    let mut fingerprint = pack.fingerprint(facts)?;
    for fact in other_facts {
        fingerprint.add_value(facts, *fact);
    }
    Some(fingerprint)
}

/// Results of a pure function, shared between threads. The oldest is dropped first: to reorder them at each use costs
/// more than to compute a popular one again now and then.
#[derive(Debug)]
struct RecentResults<K: Eq + Hash, V>(Mutex<LruCache<K, V>>);

impl<K: Eq + Hash, V: Clone + PartialEq + std::fmt::Debug> RecentResults<K, V> {
    fn with_capacity(capacity: usize) -> Self {
        Self(Mutex::new(LruCache::new(capacity)))
    }

    /// Returns the kept result, or computes and keeps it. The lock is not held meanwhile.
    fn get_or_compute(&self, key: K, compute: impl Fn() -> V) -> V {
        let kept_result = self.lock().peek(&key).cloned();
        if let Some(result) = kept_result {
            // So every test that judges two cars also checks that the key lacks nothing.
            debug_assert_eq!(result, compute());
            return result;
        }

        let result = compute();
        self.lock().insert(key, result.clone());
        result
    }

    fn lock(&self) -> MutexGuard<'_, LruCache<K, V>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<K: Eq + Hash> RecentResults<K, Arc<[u8]>> {
    fn decode_or_compute<M: prost::Message + Default>(&self, key: K, compute: impl Fn() -> M) -> M {
        let encoded = self.get_or_compute(key, || compute().encode_to_vec().into());
        M::decode(&*encoded).unwrap_or_else(|_| compute())
    }
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1::Answer;
    use tongguan_rules::Document;

    use super::*;
    use crate::VinFacts;
    use crate::assume::assume_facts;
    use crate::tests::belarus_pack;

    const TODAY: Date = time::macros::date!(2026 - 12 - 01);

    fn judge(cache: &AnswerCache, pack: &Pack, facts: &Facts) -> Answer {
        let car = assume_facts(facts, VinFacts::default(), TODAY);
        cache.judge_market(pack, &car, TODAY).answer()
    }

    fn car_with_seats(seats: i64) -> Facts {
        let mut facts = Facts::new();
        facts.set_int(Fact::Seats, seats).unwrap();
        facts
    }

    #[test]
    fn alike_cars_share_an_entry_until_the_rules_change() {
        let pack = belarus_pack(&["require: 'vehicle.seats < 6', otherwise: prohibit"]);
        let stricter = belarus_pack(&["require: 'vehicle.seats < 3', otherwise: prohibit"]);
        let cache = AnswerCache::default();

        let answers = [4, 5, 7].map(|seats| judge(&cache, &pack, &car_with_seats(seats)));

        assert_eq!(answers, [Answer::Yes, Answer::Yes, Answer::No]);
        assert_eq!(cache.markets.lock().len(), 2);
        assert_eq!(judge(&cache, &stricter, &car_with_seats(4)), Answer::No);
    }

    #[test]
    fn only_cars_without_an_exact_age_are_kept() {
        let pack = belarus_pack(&["require: 'vehicle.seats < 6', otherwise: prohibit"]);

        for (registered, entry_count) in [("2021-03", 1), ("2021-03-15", 0)] {
            let cache = AnswerCache::default();
            let mut facts = car_with_seats(5);
            facts.set_text(Fact::FirstRegistered, registered).unwrap();

            assert_eq!(judge(&cache, &pack, &facts), Answer::Yes);
            assert_eq!(cache.markets.lock().len(), entry_count, "{registered}");
        }
    }

    #[test]
    fn document_of_one_car_does_not_count_for_the_next() {
        let pack = belarus_pack(&["needs: [import-permit], otherwise: require"]);
        let cache = AnswerCache::default();
        let mut with_permit = Facts::new();
        with_permit.add_document(Document::new("import-permit"));

        assert_eq!(judge(&cache, &pack, &with_permit), Answer::Yes);
        assert_eq!(judge(&cache, &pack, &Facts::new()), Answer::YesIf);
        assert_eq!(judge(&cache, &pack, &with_permit), Answer::Yes);
    }

    #[test]
    fn oldest_result_is_dropped() {
        let results = RecentResults::with_capacity(2);

        for number in [1, 2, 1, 3] {
            assert_eq!(results.get_or_compute(number, || number * 10), number * 10);
        }

        let kept_keys: Vec<i32> = results.lock().iter().map(|(key, _)| *key).collect();
        assert_eq!(kept_keys, [2, 3]);
    }
}
