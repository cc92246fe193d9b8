//! The details of an estimate as lines for a terminal.

use tongguan_api::destinations::v1::{ChargeEstimate, ChargeLine};
use tongguan_language::{Language, text};

use super::wording::format_amount;
use crate::format_day;

/// Lays out each charge, the notes, the advice, and the facts that would narrow the total.
pub(crate) fn format_estimate(estimate: &ChargeEstimate, language: Language) -> Vec<String> {
    let mut lines = format_estimate_breakdown(estimate, language);

    let alternatives = estimate
        .next_change
        .iter()
        .chain(&estimate.thresholds)
        .chain(&estimate.alternatives);
    lines.extend(alternatives.map(|alternative| alternative.text.clone()));

    if !estimate.missing.is_empty() {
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
