//! The details of an estimate as lines for a terminal.

use tongguan_api::common::v1::MarketAnswer;
use tongguan_api::destinations::v1::{ChargeEstimate, ChargeLine};
use tongguan_language::{Language, text};

use super::wording::format_amount;
use crate::codes::TARIFF_OVERDUE;
use crate::format_day;

/// Lays out the advice on the charges. With `shows_each_charge`, each charge and the notes come first.
pub(crate) fn format_estimate(
    estimate: &ChargeEstimate,
    shows_each_charge: bool,
    language: Language,
) -> Vec<String> {
    let mut lines = if shows_each_charge {
        format_estimate_breakdown(estimate, language)
    } else {
        Vec::new()
    };

    let alternatives = estimate
        .next_change
        .iter()
        .chain(&estimate.thresholds)
        .chain(&estimate.alternatives);
    lines.extend(alternatives.map(|alternative| alternative.text.clone()));

    // The summary line names only one missing fact. All are listed in the detailed view, or if the total has no upper end.
    let names_missing =
        shows_each_charge || estimate.total.as_ref().is_none_or(|total| total.at_least);
    if names_missing && !estimate.missing.is_empty() {
        let facts: Vec<&str> = estimate
            .missing
            .iter()
            .map(|need| need.what.as_str())
            .collect();
        lines.push(text!(
            language,
            "answer-labelled",
            label = text!(language, "charges-title-missing"),
            text = facts.join(text!(language, "answer-list-separator"))
        ));
    }

    lines
}

/// The lines that explain an estimate: each charge with its calculation, the total, and the notes.
fn format_estimate_breakdown(estimate: &ChargeEstimate, language: Language) -> Vec<String> {
    let mut lines = Vec::new();

    for line in &estimate.lines {
        lines.extend(format_charge(&line.name, line, language));
    }
    for line in &estimate.outside_total {
        let name = text!(language, "charges-outside-total", charge = &line.name);
        lines.extend(format_charge(&name, line, language));
    }

    let day = text!(
        language,
        "charges-declared-on",
        day = format_day(&estimate.day, language)
    );
    lines.push(text!(
        language,
        "answer-labelled",
        label = day,
        text = &estimate.text
    ));
    lines.extend(estimate.notes.iter().cloned());

    lines
}

/// A charge with its calculation, and below it each source once.
fn format_charge(name: &str, line: &ChargeLine, language: Language) -> Vec<String> {
    let mut amount = match &line.amount {
        Some(amount) => format_amount(amount, language),
        None => text!(language, "charges-amount-not-known").to_owned(),
    };
    let terms: Vec<&str> = line.terms.iter().map(|term| term.text.as_str()).collect();
    let calculation = terms.join(text!(language, "charges-or"));
    // Show the calculation unless it is empty, unknown ("?"), or only repeats the amount.
    if line.amount.is_some() && !["", "?", amount.as_str()].contains(&calculation.as_str()) {
        amount = format!("{amount} = {calculation}");
    }

    let charge = text!(language, "answer-labelled", label = name, text = amount);
    let mut lines = vec![format!("- {charge}")];
    for source in line.terms.iter().flat_map(|term| &term.sources) {
        let source = text!(
            language,
            "charges-source",
            title = &source.instrument,
            url = &source.url
        );
        let source = format!("    {source}");
        if !lines.contains(&source) {
            lines.push(source);
        }
    }

    lines
}

/// What the single lines of many markets have no room for, each once: charges that are not estimated, and overdue tariffs.
pub fn format_charge_caveats<'a>(
    markets: impl Iterator<Item = &'a MarketAnswer> + Clone,
    language: Language,
) -> Vec<String> {
    let mut caveats = Vec::new();

    let mut summaries = markets.clone().filter_map(|market| market.charges.as_ref());
    if summaries.any(|summary| summary.incomplete) {
        caveats.push(text!(language, "charges-incomplete-where-no-total").to_owned());
    }

    for remark in markets.flat_map(|market| &market.remarks) {
        if remark.code == TARIFF_OVERDUE && !caveats.contains(&remark.what) {
            caveats.push(remark.what.clone());
        }
    }
    caveats
}
