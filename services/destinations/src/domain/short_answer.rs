//! The short answer from a catalogue, for programs that have no running service.

use time::Date;
use tongguan_answer::{CarAnswer, CarJudge, Language, VinFacts, render_answer};
use tongguan_rules::{Facts, Pack};
use tongguan_vocabulary::{CN_EXPORT, Vin};

use super::Catalogue;

impl Catalogue {
    /// The short answer in words: one answer for each market, and whether the car may leave China.
    ///
    /// `facts` are the facts as they were stated. `CN-EXPORT` and unknown codes in `markets` are skipped.
    pub fn short_answer(
        &self,
        facts: &Facts,
        vin: Option<&Vin>,
        markets: &[String],
        today: Date,
        language: Language,
    ) -> CarAnswer {
        self.answer_in_words(&self.build_judge(markets, today), facts, vin, language)
    }

    /// Like [`Self::short_answer`], by a judge from [`Self::build_judge`] that may have a cost sheet or a cache.
    pub fn answer_in_words(
        &self,
        judge: &CarJudge<'_>,
        facts: &Facts,
        vin: Option<&Vin>,
        language: Language,
    ) -> CarAnswer {
        let answer = judge.judge(facts, VinFacts::from_vin(vin, facts, judge.today));
        render_answer(answer, language, |market, _| self.find_pack(market))
    }

    /// The judge for these markets, with their tariffs.
    pub fn build_judge<'a>(&'a self, markets: &'a [String], today: Date) -> CarJudge<'a> {
        CarJudge {
            china_export_pack: self.find_pack(CN_EXPORT),
            markets: self.destination_packs(markets).collect(),
            today,
            tariffs: Some(self),
            pricing: None,
            cache: None,
        }
    }

    /// The packs of the requested markets, without China's export rules and unknown codes.
    fn destination_packs<'a>(&'a self, markets: &'a [String]) -> impl Iterator<Item = &'a Pack> {
        markets
            .iter()
            .filter(|market| *market != CN_EXPORT)
            .filter_map(|market| self.find_pack(market))
    }

    fn find_pack(&self, market: &str) -> Option<&Pack> {
        self.find(market).map(AsRef::as_ref)
    }
}
