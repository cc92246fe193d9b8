//! Forced answers for a sandbox, which no rule gives.

use tongguan_api::common::v1::{Answer, CarAnswer, MarketAnswer};

use crate::Language;
use crate::render::render_market;
use crate::view::write_lines;

/// The answer if every market admits the car, provided that `event` happens by `last_day` (`YYYY-MM-DD`).
pub fn force_permitted_until(
    mut answer: CarAnswer,
    last_day: &str,
    event: &str,
    language: Option<Language>,
) -> CarAnswer {
    for market in answer.markets.iter_mut().chain(&mut answer.leaving_china) {
        *market = MarketAnswer {
            market: std::mem::take(&mut market.market),
            name: std::mem::take(&mut market.name),
            answer: Answer::Yes.into(),
            until: last_day.to_owned(),
            until_event: event.to_owned(),
            ..MarketAnswer::default()
        };

        if let Some(language) = language {
            render_market(market, None, language);
        }
    }
    answer.private_buyer.clear();

    if let Some(language) = language {
        write_lines(&mut answer, language);
    }
    answer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sandbox_answer_has_the_same_last_day_for_every_market() {
        let answer = CarAnswer {
            markets: vec![MarketAnswer {
                market: "KE".to_owned(),
                answer: Answer::No.into(),
                ..MarketAnswer::default()
            }],
            ..CarAnswer::default()
        };

        let language = Some(Language::English);
        let until = force_permitted_until(answer, "2026-04-01", "trip.arrival", language);

        let market = &until.markets[0];
        assert_eq!((&*market.market, market.answer()), ("KE", Answer::Yes));
        assert_eq!(market.until_text, "if it arrives by 1 April 2026");
        assert!(market.line.starts_with("KE: may go"), "{}", market.line);
    }
}
