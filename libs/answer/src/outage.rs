//! Answers during the outage of a service: an outage is never a verdict.

use tongguan_api::common::v1::{Answer, CarAnswer, MarketAnswer};

use crate::Language;
use crate::render::render_market;
use crate::view::write_lines;

/// The answer if the rules could not be evaluated at all.
pub fn unavailable_answer(markets: &[String], language: Option<Language>) -> CarAnswer {
    let market = |market: &String| MarketAnswer {
        market: market.clone(),
        answer: Answer::Unavailable.into(),
        ..MarketAnswer::default()
    };
    let answer = CarAnswer {
        markets: markets.iter().map(market).collect(),
        ..CarAnswer::default()
    };

    explain_outage(answer, language)
}

/// The answer if a register was unavailable. A refusal on known facts stays; every other answer may be
/// wrong and becomes `Unavailable`.
pub fn withhold_unless_refused(mut answer: CarAnswer, language: Option<Language>) -> CarAnswer {
    let markets = answer
        .markets
        .iter_mut()
        .chain(&mut answer.private_buyer)
        .chain(&mut answer.leaving_china);
    for market in markets.filter(|market| market.answer() != Answer::No) {
        *market = MarketAnswer {
            market: std::mem::take(&mut market.market),
            name: std::mem::take(&mut market.name),
            pack: std::mem::take(&mut market.pack),
            answer: Answer::Unavailable.into(),
            ..MarketAnswer::default()
        };
    }

    explain_outage(answer, language)
}

/// Adds a sentence that explains the missing answer, if a language is given.
fn explain_outage(mut answer: CarAnswer, language: Option<Language>) -> CarAnswer {
    let Some(language) = language else {
        return answer;
    };

    for market in answer
        .markets
        .iter_mut()
        .chain(&mut answer.private_buyer)
        .chain(&mut answer.leaving_china)
    {
        if market.answer() == Answer::Unavailable {
            render_market(market, None, language);
        }
    }

    language.code().clone_into(&mut answer.language);
    write_lines(&mut answer, language);
    answer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outage_hides_every_verdict_except_a_refusal() {
        let market = |market: &str, answer: Answer| MarketAnswer {
            market: market.to_owned(),
            answer: answer.into(),
            until: "2027-01-01".to_owned(),
            ..MarketAnswer::default()
        };
        let answer = CarAnswer {
            markets: vec![market("KE", Answer::No), market("KZ", Answer::Yes)],
            leaving_china: Some(market("CN-EXPORT", Answer::YesIf)),
            ..CarAnswer::default()
        };

        let doubted = withhold_unless_refused(answer, Some(Language::English));

        assert_eq!(doubted.markets[0].answer(), Answer::No);
        assert_eq!(doubted.markets[1].answer(), Answer::Unavailable);
        assert_eq!(doubted.markets[1].until, "");
        assert!(doubted.markets[1].because.contains("Ask again"));
        assert_eq!(doubted.leaving_china.unwrap().answer(), Answer::Unavailable);
    }
}
