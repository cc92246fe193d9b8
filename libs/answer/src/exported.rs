//! The answer about a car that has already left China. No rule decides it: a car leaves only once.

use tongguan_api::common::v1::{Answer, CarAnswer, MarketAnswer};
use tongguan_vocabulary::CN_EXPORT;

use crate::Language;
use crate::codes::{HAS_LEFT, need_from_code};
use crate::render::render_market;
use crate::view::write_lines;

/// Replaces the answer for every market, and that about leaving China, by a no that says that the car has left.
pub fn mark_as_exported(answer: CarAnswer, language: Option<Language>) -> CarAnswer {
    let refuse = |market: MarketAnswer| {
        let mut refusal = MarketAnswer {
            market: market.market,
            name: market.name,
            pack: market.pack,
            answer: Answer::No.into(),
            remarks: vec![need_from_code(HAS_LEFT)],
            ..MarketAnswer::default()
        };
        if let Some(language) = language {
            render_market(&mut refusal, None, language);
        }
        refusal
    };
    let china = MarketAnswer {
        market: CN_EXPORT.to_owned(),
        ..answer.leaving_china.unwrap_or_default()
    };

    let mut exported = CarAnswer {
        markets: answer.markets.into_iter().map(refuse).collect(),
        leaving_china: Some(refuse(china)),
        language: answer.language,
        rules_as_of: answer.rules_as_of,
        ..CarAnswer::default()
    };
    if let Some(language) = language {
        write_lines(&mut exported, language);
    }
    exported
}

pub(crate) fn has_left(answer: &MarketAnswer) -> bool {
    answer.remarks.iter().any(|remark| remark.code == HAS_LEFT)
}
