//! The short answer as lines for a terminal.

use tongguan_api::common::v1::{Answer, CarAnswer, MarketAnswer, Need};
use tongguan_api::destinations::v1::ChargeEstimate;
use tongguan_language::text;

use crate::Language;
use crate::charges::{
    describe_summary_briefly, format_charge_caveats, format_charge_disclaimer, format_estimate,
};
use crate::market::difficulty_rank;
use crate::notice::{split_off_overdue_review, summarize_overdue_reviews};
use crate::words::{headline, need_description};

/// Maximum number of markets with a paragraph each. More markets get one line each, the easiest first.
const MAX_PARAGRAPHS: usize = 6;

/// The details of the charges that the terminal shows besides the summary of each market.
#[derive(Debug, Clone, Copy, Default)]
pub struct ChargeDisplay<'a> {
    /// The estimates of any of the markets, for their next change, near limits and alternatives.
    pub estimates: &'a [ChargeEstimate],
    /// If true, shows each charge with its calculation and its sources.
    pub shows_lines: bool,
    /// If true, the markets are already sorted by their charges, and stay so.
    pub is_sorted: bool,
}

impl ChargeDisplay<'_> {
    /// The indented lines about the charges of a market.
    fn format_charges_of_market(self, market: &MarketAnswer, language: Language) -> Vec<String> {
        let Some(summary) = &market.charges else {
            return Vec::new();
        };
        let title = text!(language, "charges-title");
        let headline = text!(
            language,
            "answer-labelled",
            label = title,
            text = &summary.text
        );

        let details = self
            .estimates
            .iter()
            .filter(|estimate| estimate.market == market.market)
            .flat_map(|estimate| format_estimate(estimate, self.shows_lines, language))
            // An overdue tariff is both a remark of the market and a note of the estimate.
            .filter(|line| market.remarks.iter().all(|remark| remark.what != *line))
            .map(|line| format!("    {line}"));
        std::iter::once(format!("  {headline}"))
            .chain(details)
            .collect()
    }
}

/// A rendered answer as text: each market with its missing items, then the exit from China, the
/// exporter's steps and the assumptions.
pub fn format_for_terminal(answer: &CarAnswer, language: Language) -> String {
    format_with_charges(answer, ChargeDisplay::default(), language)
}

/// Like [`format_for_terminal`], with details of the charges below each market.
pub fn format_with_charges(
    answer: &CarAnswer,
    charges: ChargeDisplay<'_>,
    language: Language,
) -> String {
    let mut lines: Vec<String> = answer
        .remarks
        .iter()
        .map(|remark| remark.what.clone())
        .collect();

    if answer.markets.len() > MAX_PARAGRAPHS {
        let mut markets: Vec<&MarketAnswer> = answer.markets.iter().collect();
        if !charges.is_sorted {
            markets.sort_by_key(|market| difficulty_rank(market));
        }
        for market in markets {
            lines.push(format_market_as_line(market, language));
            if charges.shows_lines {
                lines.extend(charges.format_charges_of_market(market, language));
            }
        }
        lines.extend(format_charge_caveats(answer.markets.iter(), language));
    } else {
        for market in &answer.markets {
            lines.extend(format_market_as_paragraph(
                market_title(market),
                market,
                language,
            ));
            lines.extend(charges.format_charges_of_market(market, language));
        }
    }

    if let Some(leaving) = &answer.leaving_china {
        let title = text!(language, "answer-title-leaving-china");
        lines.extend(format_market_as_paragraph(title, leaving, language));
    }
    if !answer.exporter_steps.is_empty() {
        let title = text!(language, "answer-title-exporter-steps");
        let steps = join_need_texts(&answer.exporter_steps, language);
        lines.push(text!(
            language,
            "answer-labelled",
            label = title,
            text = steps
        ));
    }
    if !answer.assumed.is_empty() {
        let title = text!(language, "answer-title-assumed");
        let assumptions = answer
            .assumed
            .join(text!(language, "answer-list-separator"));
        lines.push(text!(
            language,
            "answer-labelled",
            label = title,
            text = assumptions
        ));
    }
    let all_answers = answer.markets.iter().chain(&answer.leaving_china);
    lines.extend(summarize_overdue_reviews(all_answers, language));
    lines.extend(format_charge_disclaimer(std::iter::once(answer), language));

    lines.into_iter().map(|line| line + "\n").collect()
}

/// The market's name, or its code if the answer has no name.
fn market_title(answer: &MarketAnswer) -> &str {
    if answer.name.is_empty() {
        &answer.market
    } else {
        &answer.name
    }
}

/// The texts of several steps or conditions as one list.
fn join_need_texts<'a>(needs: impl IntoIterator<Item = &'a Need>, language: Language) -> String {
    let texts: Vec<&str> = needs
        .into_iter()
        .map(|need| need_description(need, language))
        .collect();
    texts.join(text!(language, "answer-list-separator"))
}

/// The first line of a market: its title, its verdict and its last good day.
fn format_verdict(title: &str, answer: &MarketAnswer, language: Language) -> String {
    let verdict = text!(
        language,
        "answer-labelled",
        label = title,
        text = headline(answer, language)
    );
    if answer.until_text.is_empty() {
        return verdict;
    }

    text!(
        language,
        "answer-with-last-day",
        verdict = verdict,
        until = &answer.until_text
    )
}

/// One market in one line.
fn format_market_as_line(answer: &MarketAnswer, language: Language) -> String {
    let mut verdict = format_verdict(market_title(answer), answer, language);
    if let Some(charges) = answer
        .charges
        .as_ref()
        .and_then(|summary| describe_summary_briefly(summary, language))
    {
        verdict = format!("{verdict} · {charges}");
    }

    let reason = match answer.answer() {
        Answer::YesIf | Answer::NeedFact => {
            join_need_texts(answer.needs.iter().chain(&answer.conditions), language)
        }
        Answer::Yes => String::new(),
        _ => {
            let (reason, _) = split_off_overdue_review(answer, language);
            reason.to_owned()
        }
    };

    if reason.is_empty() {
        return verdict;
    }
    text!(
        language,
        "answer-with-reason",
        verdict = verdict,
        reason = reason
    )
}

/// The lines for one market: its verdict, and below it the reason, the remarks, the conditions and the steps.
fn format_market_as_paragraph(
    title: &str,
    answer: &MarketAnswer,
    language: Language,
) -> Vec<String> {
    let mut lines = vec![format_verdict(title, answer, language)];

    let (reason, _) = split_off_overdue_review(answer, language);
    if !reason.is_empty() {
        lines.push(format!("  {reason}"));
    }
    for remark in &answer.remarks {
        lines.push(format!("  {}", remark.what));
    }
    if !answer.conditions.is_empty() {
        let conditions = join_need_texts(&answer.conditions, language);
        let only_if = text!(language, "answer-only-if", conditions = conditions);
        lines.push(format!("  {only_if}"));
    }
    for need in &answer.needs {
        lines.push(format!("  - {}", format_step(need, language)));
    }

    lines
}

/// A step with its supplier and its time.
fn format_step(need: &Need, language: Language) -> String {
    let mut details = vec![need.who.as_str(), need.when.as_str()];
    details.retain(|detail| !detail.is_empty());
    if details.is_empty() {
        return need.what.clone();
    }

    let details = details.join(text!(language, "answer-detail-separator"));
    text!(
        language,
        "answer-with-details",
        step = &need.what,
        details = details
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markets_are_listed_easiest_first_with_their_last_day() {
        let market = |market: &str, answer: Answer| MarketAnswer {
            market: market.to_owned(),
            answer: answer.into(),
            ..MarketAnswer::default()
        };
        let need = |what: &str| Need {
            what: what.to_owned(),
            ..Need::default()
        };

        let mut markets = vec![market("KE", Answer::No); 4];
        markets.push(MarketAnswer {
            needs: vec![need("number of seats")],
            ..market("BR", Answer::NeedFact)
        });
        markets.push(MarketAnswer {
            needs: vec![need("SBKTS"), need("EPTS")],
            until_text: "if it arrives by 31 May 2027".to_owned(),
            ..market("KZ", Answer::YesIf)
        });
        markets.push(market("MN", Answer::Yes));
        let answer = CarAnswer {
            markets,
            ..CarAnswer::default()
        };

        let output = format_for_terminal(&answer, Language::English);

        let first_lines: Vec<&str> = output.lines().take(4).collect();
        let expected = [
            "MN: may go",
            "KZ: may go with steps, if it arrives by 31 May 2027 – SBKTS; EPTS",
            "BR: need to know – number of seats",
            "KE: may not go",
        ];
        assert_eq!(first_lines, expected);
    }
}
