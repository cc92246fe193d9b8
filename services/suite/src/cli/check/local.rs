//! Answers cars in this process, with the rules and the seller's files that the command line names.

use time::Date;
use tongguan_answer::{
    CarAnswer, ChargeRequest, Estimates, MarketAnswer, Pricing, VinFacts, estimate_charges,
};
use tongguan_destinations::Catalogue;
use tongguan_language::Language;
use tongguan_rules::Facts;
use tongguan_vocabulary::Vin;

use super::charges::{markets_with_charges, with_private_importer};

/// Everything beside the car that an answer depends on.
pub(super) struct LocalJudge<'a> {
    pub(super) catalogue: &'a Catalogue,
    pub(super) pricing: Option<Pricing>,
    pub(super) today: Date,
    pub(super) language: Language,
}

impl LocalJudge<'_> {
    pub(super) fn answer(&self, facts: &Facts, vin: Option<&Vin>, markets: &[String]) -> CarAnswer {
        let pricing = self.pricing.as_ref();
        self.catalogue
            .priced_answer(facts, vin, markets, self.today, self.language, pricing)
    }

    /// Estimates each line of the charges, for the markets in which the answer has any.
    pub(super) fn estimate(
        &self,
        facts: &Facts,
        vin: Option<&Vin>,
        answer: &CarAnswer,
    ) -> Estimates {
        let estimate = |facts: &Facts, markets: &[MarketAnswer]| {
            if markets_with_charges(markets).next().is_none() {
                return Vec::new();
            }

            // All markets are asked for, because their number decides whether an assessed value counts.
            let packs = answer
                .markets
                .iter()
                .filter_map(|market| self.catalogue.find(&market.market))
                .map(AsRef::as_ref);
            let request = ChargeRequest {
                facts,
                vin: VinFacts::from_vin(vin, facts, self.today),
                today: self.today,
                language: self.language,
                sort_by_total: false,
                pricing: self.pricing.as_ref(),
            };

            let mut estimates = estimate_charges(packs, self.catalogue, request).estimates;
            estimates.retain(|estimate| {
                markets_with_charges(markets).any(|market| market.market == estimate.market)
            });
            estimates
        };

        Estimates {
            main: estimate(facts, &answer.markets),
            private: estimate(&with_private_importer(facts), &answer.private_buyer),
        }
    }
}
