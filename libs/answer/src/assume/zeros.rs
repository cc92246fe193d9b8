//! Sets aside a 0 that cannot be true. Sites write it for a value that they lack.

use tongguan_rules::Fact;

use super::CarWithAssumptions;
use crate::codes::{IMPOSSIBLE_ZERO, remark_with_value};

impl CarWithAssumptions {
    pub(super) fn set_aside_impossible_zeros(&mut self) {
        let powertrain = self.facts.word(Fact::Powertrain);
        let fuel = self.facts.word(Fact::Fuel);
        let has_engine = match powertrain {
            Some(powertrain) => !matches!(powertrain, "BEV" | "FCEV"),
            None => !matches!(fuel, None | Some("electric" | "hydrogen")),
        };
        let may_have_motors = !matches!(powertrain, Some("ICE"));
        let is_trailer = self
            .facts
            .word(Fact::Category)
            .is_some_and(|category| category.starts_with('O'))
            || matches!(
                self.facts.word(Fact::Body),
                Some("trailer" | "semi_trailer")
            );

        // Many lists have a 0 for the motors of each car without any, so these get no remark.
        for fact in [Fact::MotorPowerKw, Fact::Power30MinKw, Fact::BatteryKwh] {
            if may_have_motors {
                self.forget_zero(fact);
            }
        }

        for (fact, is_impossible) in [
            (Fact::PowerKw, !is_trailer),
            (Fact::PowerHp, !is_trailer),
            (Fact::PowerWithoutUnit, true),
            (Fact::EngineCc, has_engine),
            (Fact::Price, true),
            (Fact::CustomsValue, true),
            (Fact::ListPrice, true),
        ] {
            if is_impossible && self.forget_zero(fact) {
                self.remarks
                    .push(remark_with_value(IMPOSSIBLE_ZERO, fact.name()));
            }
        }
        if self.has_lost_zeros {
            self.fill_from_title();
        }
    }

    /// The reader keeps the values of a title that differ from those of the columns.
    fn fill_from_title(&mut self) {
        if !self.facts.is_known(Fact::EngineCc)
            && let Some(cc) = self.known_range(Fact::TitleEngineCc)
        {
            self.infer_range_silently(Fact::EngineCc, cc.lo, cc.hi);
            self.infer_silently_if_unknown(Fact::EngineCcRounded, |facts| {
                facts.set_flag(Fact::EngineCcRounded, true)
            });
        }
        if !self.facts.is_known(Fact::PowerHp)
            && let Some(kw) = self.known_range(Fact::TitlePowerKw)
        {
            self.infer_range_silently(Fact::PowerKw, kw.lo, kw.hi);
        }
    }

    /// Returns true if the fact was 0.
    fn forget_zero(&mut self, fact: Fact) -> bool {
        let is_zero = self.facts.is_known(fact) && self.facts.slot(fact).hi == 0;
        if is_zero {
            self.facts.forget(fact);
            self.has_lost_zeros = true;
        }
        is_zero
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_api::common::v1::Answer;
    use tongguan_rules::Facts;

    use crate::tests::belarus_pack;
    use crate::{VinFacts, judge_car};

    #[test]
    fn displacement_of_zero_gives_no_yes_and_lifts_no_refusal() {
        let today = time::macros::date!(2026 - 12 - 01);

        for (fuel, requirement, expected) in [
            ("petrol", "<= 2000", Answer::NeedFact),
            ("petrol", ">= 1300", Answer::No),
            ("electric", "<= 2000", Answer::Yes),
        ] {
            let rule = format!("require: 'vehicle.engine_cc {requirement}', otherwise: prohibit");
            let stated = json!({ "vehicle.fuel": fuel, "vehicle.engine_cc": 0 });
            let facts = Facts::from_json(&stated).unwrap();

            let answer = judge_car(
                None,
                [&belarus_pack(&[&rule])],
                &facts,
                VinFacts::default(),
                today,
            );

            assert_eq!(answer.markets[0].answer(), expected, "{fuel} {requirement}");
        }
    }
}
