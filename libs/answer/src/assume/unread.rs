//! What the reader of a listing left open: facts that an unread column may state, and a power without its unit.

use tongguan_language::user_text::to_single_line;
use tongguan_rules::Fact;

use super::CarWithAssumptions;
use crate::codes::{POWER_WITHOUT_UNIT, UNREAD_FACT, remark_with_value};

impl CarWithAssumptions {
    /// Records the unknown facts that an unread column may state, and adds a remark for each. The reader writes them as
    /// `vehicle.steering=Wheel;trip.price=Cost`.
    pub(super) fn collect_unread_facts(&mut self) {
        let entries = self.facts.text(Fact::UnreadFacts).unwrap_or_default();

        for (name, heading) in entries.split(';').filter_map(|entry| entry.split_once('=')) {
            if let Some(fact) = Fact::from_name(name.trim())
                && !self.facts.is_known(fact)
            {
                let heading = to_single_line(heading);
                let value = format!("{} {heading}", fact.name());
                self.remarks.push(remark_with_value(UNREAD_FACT, &value));
                self.unread.push(fact);
            }
        }

        if !self.facts.is_known(Fact::PowerKw)
            && let Some(power) = self.facts.show(Fact::PowerWithoutUnit).value
        {
            let power = power.trim_end_matches(".0");
            self.remarks
                .push(remark_with_value(POWER_WITHOUT_UNIT, power));
        }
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
    fn steering_side_is_asked_for_instead_of_assumed_if_an_unread_column_may_state_it() {
        let pack = belarus_pack(&[r#"require: 'vehicle.steering == "LHD"', otherwise: prohibit"#]);
        let today = time::macros::date!(2026 - 12 - 01);
        let stated = json!({ "vehicle.first_registered": "2022-05", "vehicle.unread_facts": "vehicle.steering=Side" });
        let facts = Facts::from_json(&stated).unwrap();

        let answer = judge_car(None, [&pack], &facts, VinFacts::default(), today);

        assert_eq!(answer.markets[0].answer(), Answer::NeedFact);
        assert_eq!(answer.markets[0].needs[0].code, "vehicle.steering");
        assert_eq!(
            answer.remarks[0].code,
            "unread-fact = vehicle.steering Side"
        );
    }
}
