//! Answers cars in this process, with the rules and the seller's files that the command line names.

use time::Date;
use tongguan_answer::{
    AnswerCache, CarAnswer, CarJudge, ChargeRequest, Estimates, MarketAnswer, Pricing, VinFacts,
    estimate_charges,
};
use tongguan_destinations::Catalogue;
use tongguan_language::Language;
use tongguan_lists::ModelCatalogue;
use tongguan_rules::Facts;
use tongguan_vocabulary::Vin;

use super::charges::{markets_with_charges, with_private_importer};

/// Everything beside the car that an answer depends on.
pub(super) struct LocalJudge<'a> {
    pub(super) catalogue: &'a Catalogue,
    pub(super) models: ModelCatalogue,
    pub(super) pricing: Option<Pricing>,
    pub(super) cache: AnswerCache,
    pub(super) today: Date,
    pub(super) language: Language,
}

/// A car as it is judged.
pub(super) struct CompletedCar {
    /// The stated facts, and those of its model.
    facts: Facts,
    vin: Option<Vin>,
    /// The facts of its model in words; `None` if the catalogue added nothing.
    pub(super) assumption: Option<String>,
}

impl LocalJudge<'_> {
    /// Fills the gaps of a car from the catalogue of models.
    pub(super) fn complete(&self, name: &str, stated: &Facts, vin: Option<Vin>) -> CompletedCar {
        let (facts, assumption) = match self.models.fill_gaps(name, stated, self.language) {
            Some(model) => (model.facts, Some(model.assumption)),
            None => (stated.clone(), None),
        };
        CompletedCar {
            facts,
            vin,
            assumption,
        }
    }

    pub(super) fn answer(&self, car: &CompletedCar, markets: &[String]) -> CarAnswer {
        let judge = CarJudge {
            pricing: self.pricing.as_ref(),
            cache: Some(&self.cache),
            ..self.catalogue.build_judge(markets, self.today)
        };
        let mut answer =
            self.catalogue
                .answer_in_words(&judge, &car.facts, car.vin.as_ref(), self.language);

        if let Some(assumption) = &car.assumption {
            answer.assumed.insert(0, assumption.clone());
            answer.main_assumptions.insert(0, assumption.clone());
        }
        answer
    }

    /// Estimates each line of the charges, for the markets in which the answer has any.
    pub(super) fn estimate(&self, car: &CompletedCar, answer: &CarAnswer) -> Estimates {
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
                vin: VinFacts::from_vin(car.vin.as_ref(), facts, self.today),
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
            main: estimate(&car.facts, &answer.markets),
            private: estimate(&with_private_importer(&car.facts), &answer.private_buyer),
        }
    }
}
