//! Short answers: evaluated with the packs in force, with texts from the packs that decided them.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use tongguan_answer::{
    Answer, CarAnswer, CarJudge, Language, MarketAnswer, Pricing, RuleNotice, StatedOutcomes,
    Tariffs, VinFacts, is_change_imminent, new_version_changes_answer, refresh_notice,
    render_answer, with_usual_trip,
};
use tongguan_rules::{Facts, Outcome, Pack};
use tongguan_vocabulary::CN_EXPORT;

use super::Service;
use crate::domain::PackSchedule;
use crate::error::Error;

/// Options of a short answer.
pub(crate) struct ShortAnswerOptions {
    /// Without a language, the answer contains only codes.
    pub(crate) language: Option<Language>,
    pub(crate) vin_model_year: Option<i32>,
    pub(crate) wmi: String,
    /// True if only the short answer is wanted.
    pub(crate) only: bool,
    /// The seller's cost sheet, for prices.
    pub(crate) pricing: Option<Arc<Pricing>>,
}

/// Data to store for each car in a long list. [`Service::evaluate`] can compute the verdicts again from these packs.
pub(crate) struct AnswerWithOutcomes {
    pub(crate) answer: CarAnswer,
    /// Outcome for each market as the destination of the trip, combined with China's rules for exports to it.
    pub(crate) outcomes: Vec<(Outcome, Arc<Pack>)>,
}

impl Service {
    /// The short answer about one vehicle, and for each market its outcome with the pack version that decided it. That
    /// outcome is the worse of the market's own and that of China's rules for exports to it.
    pub(crate) fn short_answer_with_outcomes(
        &self,
        schedule: &PackSchedule,
        packs: &[Arc<Pack>],
        facts: &Facts,
        options: &ShortAnswerOptions,
    ) -> AnswerWithOutcomes {
        let china = schedule.packs_in_force().find(CN_EXPORT);
        let outcomes = StatedOutcomes::new(china.map(AsRef::as_ref), facts, &self.recent_answers);

        // A country's code has two letters. Other packs, such as `CN-EXPORT`, take the first country in the list as the
        // destination.
        let country = packs.iter().find(|pack| pack.market.len() == 2);
        let trip_facts = country.map_or(Cow::Borrowed(facts), |country| {
            facts.with_destination(&country.market)
        });

        let evaluate_market = |pack: &Arc<Pack>| {
            let facts = trip_facts.with_destination(&pack.market);
            let deciding_version = schedule.version_in_force_for_trip(pack, &facts);
            let market_outcome = outcomes.decide(deciding_version, &facts);
            let export_outcome = match china {
                Some(china) if china.market != pack.market => {
                    outcomes.decide(schedule.version_in_force_for_trip(china, &facts), &facts)
                }
                _ => market_outcome,
            };
            (market_outcome.max(export_outcome), deciding_version.clone())
        };

        AnswerWithOutcomes {
            outcomes: packs.iter().map(evaluate_market).collect(),
            answer: self.short_answer(schedule, packs, facts, options),
        }
    }

    /// The short answer about one vehicle for these packs. It always includes China's own rules, but not as a market.
    pub(super) fn short_answer(
        &self,
        schedule: &PackSchedule,
        packs: &[Arc<Pack>],
        facts: &Facts,
        options: &ShortAnswerOptions,
    ) -> CarAnswer {
        let today = self.world.clock.today_in_china();

        // The rules at the planned arrival apply. If none is planned, a usual trip is assumed.
        let planned = LazyCell::new(|| with_usual_trip(facts, today));
        let deciding: Vec<&Arc<Pack>> = packs
            .iter()
            .map(|pack| {
                if !schedule.has_scheduled_version(pack) {
                    return pack;
                }
                schedule.version_in_force_for_trip(pack, &planned.with_destination(&pack.market))
            })
            .collect();
        let china = schedule.packs_in_force().find(CN_EXPORT).map(|china| {
            if !schedule.has_scheduled_version(china) {
                return china.as_ref();
            }
            schedule.version_in_force_for_trip(china, &planned).as_ref()
        });

        let markets = deciding
            .iter()
            .copied()
            .filter(|pack| pack.market != CN_EXPORT)
            .map(AsRef::as_ref);
        let vin_facts = VinFacts {
            vin_model_year: options.vin_model_year,
            wmi: &options.wmi,
        };
        let tariffs: &dyn Tariffs = schedule;
        let wants_charges = self.config.charges_in_answers || options.pricing.is_some();
        let judge = CarJudge {
            china_export_pack: china,
            markets: markets.collect(),
            today,
            tariffs: wants_charges.then_some(tariffs),
            pricing: options.pricing.as_deref(),
            cache: Some(&self.recent_answers),
        };
        let mut answer = judge.judge(facts, vin_facts);

        // Announce the first scheduled version that comes soon and would change a market's answer. That notice replaces
        // any other.
        for market in answer
            .markets
            .iter_mut()
            .chain(&mut answer.private_buyer)
            .filter(|market| market.answer() != Answer::NeedFact)
        {
            let Some(mut previous) = packs.iter().find(|pack| pack.market == market.market) else {
                continue;
            };
            let upcoming = schedule
                .scheduled_versions(previous)
                .find(|(first_day, new)| {
                    // Compare each scheduled version with the one before it.
                    let replaced = std::mem::replace(&mut previous, new);
                    is_change_imminent(*first_day, &planned, today)
                        && new_version_changes_answer(
                            replaced, new, *first_day, facts, vin_facts, today,
                        )
                });
            if let Some((first_day, _)) = upcoming {
                market.notice = Some(RuleNotice {
                    changes_on: first_day.to_string(),
                    ..RuleNotice::default()
                });
            }
        }

        // Answers without a language are stored. Their notices are brought up to date when they are read.
        let Some(language) = options.language else {
            return answer;
        };

        // Texts come from the version that decided, or else from the pack in force.
        let find_pack = |market: &str, _: &str| {
            deciding
                .iter()
                .copied()
                .find(|pack| pack.market == market)
                .map(AsRef::as_ref)
                .or(china.filter(|china| china.market == market))
                .or_else(|| schedule.packs_in_force().find(market).map(AsRef::as_ref))
        };
        render_answer(answer, language, find_pack)
    }

    /// Adds texts to stored short answers, from the packs that decided them.
    pub(crate) async fn render_answers(
        &self,
        answers: Vec<CarAnswer>,
        language: Language,
    ) -> Result<Vec<CarAnswer>, Error> {
        let mut packs: BTreeMap<String, Arc<Pack>> = BTreeMap::new();
        for digest in answers.iter().flat_map(pack_digests) {
            if !digest.is_empty() && !packs.contains_key(digest) {
                packs.insert(digest.to_owned(), self.find_pack_by_digest(digest).await?);
            }
        }

        let catalogue = self.catalogue().await?;
        // A rule pack is found by the digest in the answer. For a tariff, the one in force is the fallback.
        let find_pack = |code: &str, digest: &str| {
            let tariff = || {
                catalogue
                    .find_pack_with_rules(code)
                    .filter(|pack| pack.tariff.is_some())
            };
            packs.get(digest).or_else(tariff).cloned()
        };
        let today = self.world.clock.today_in_china();
        let add_texts = |mut answer: CarAnswer| {
            for market in answer
                .markets
                .iter_mut()
                .chain(&mut answer.private_buyer)
                .chain(&mut answer.leaving_china)
            {
                if let Some(pack) = packs.get(&market.pack) {
                    refresh_notice(pack, market, today);
                }
            }
            render_answer(answer, language, find_pack)
        };
        Ok(answers.into_iter().map(add_texts).collect())
    }
}

/// The digests of all packs that decided an answer.
fn pack_digests(answer: &CarAnswer) -> impl Iterator<Item = &str> {
    answer
        .markets
        .iter()
        .chain(&answer.leaving_china)
        .map(|market: &MarketAnswer| market.pack.as_str())
}
