//! What one kind of buyer is told about one market: the verdict, one figure, and what is special to this car.

use tongguan_api::common::v1::{CarAnswer, ChargeSummary, MarketAnswer};
use tongguan_charges::Decimal;
use tongguan_language::{Language, text};
use tongguan_rules::Fact;

use crate::charges::{format_amount, format_figure};
use crate::codes::{
    CHECK_COLUMN, CHECK_DAMAGE, CONFIRMATION, EASIER_IF_EARLIER, EASIER_IF_LATER,
    EMISSION_DOUBTFUL, EMISSION_UNLIKELY, LEAVE_BY,
};
use crate::notice::split_off_notice;
use crate::verdict::Verdict;
use crate::words::join_need_texts;

/// Remarks that say how the deciding rule bears on this car.
const REMARKS_ABOUT_THE_CAR: [&str; 4] = [
    EMISSION_DOUBTFUL,
    EMISSION_UNLIKELY,
    EASIER_IF_LATER,
    EASIER_IF_EARLIER,
];
/// Steps that are a doubt of their own, whichever rule the answer names.
const DOUBTFUL_STEPS: [&str; 3] = [CHECK_COLUMN, CHECK_DAMAGE, LEAVE_BY];

/// The answer for one kind of buyer. A text is empty where there is nothing to say.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BuyerView {
    /// Whether the car may go.
    pub verdict: Verdict,
    /// The last good day as a clause, if it is near.
    pub deadline: String,
    /// The likely charges in the market's currency, in words.
    pub figure: String,
    /// The same in yuan, in words.
    pub figure_in_yuan: String,
    /// The same in yuan, as a number.
    pub yuan: Option<Decimal>,
    /// True if charges are due, and no fact would give them a figure.
    is_unestimated: bool,
    /// Why the car may not go, or may be stopped.
    pub reason: String,
    /// The reason, and what there is to say about the charges.
    pub(super) notes: Vec<String>,
    /// The charge that dominates the figure. It is worth a note only if nothing else is.
    pub(super) dominant_charge: Option<String>,
}

impl BuyerView {
    pub(super) fn new(car: &CarAnswer, market: &MarketAnswer, language: Language) -> Self {
        let verdict = Verdict::of_trip(car, market);
        let charges = market.charges.as_ref().filter(|_| !verdict.is_refusal());
        let details = charges.and_then(|charges| charges.likely_details.as_ref());
        let in_yuan = details.and_then(|details| details.in_cny.as_ref());
        let shows_deadline = !verdict.is_refusal() && !market.until_is_far;

        let reason = match Verdict::of(market) {
            _ if verdict == Verdict::HeldInChina => String::new(),
            Verdict::MayGo if verdict != Verdict::MayGo => {
                text!(language, "answer-reason-export-in-doubt").to_owned()
            }
            _ => describe_reason(market, language),
        };
        let mut notes = vec![reason.clone()];
        notes.extend(
            charges
                .into_iter()
                .flat_map(|charges| list_charge_notes(charges, language)),
        );
        notes.retain(|note| !note.is_empty());

        Self {
            verdict,
            deadline: if shows_deadline {
                market.until_text.clone()
            } else {
                String::new()
            },
            figure: charges
                .and_then(|charges| describe_figure(charges, language))
                .unwrap_or_default(),
            figure_in_yuan: in_yuan
                .map(|yuan| format_figure(yuan, language))
                .unwrap_or_default(),
            yuan: in_yuan.and_then(|yuan| yuan.value.parse().ok()),
            is_unestimated: charges.is_some_and(|charges| {
                details.is_none() && describe_figure(charges, language).is_none()
            }),
            reason,
            notes,
            dominant_charge: details
                .filter(|details| details.other.is_none() && details.dominant.is_some())
                .map(|details| details.text.clone()),
        }
    }

    pub(super) fn move_deadline_to_notes(&mut self, language: Language) {
        let until = std::mem::take(&mut self.deadline);
        if !until.is_empty() {
            self.notes
                .insert(0, text!(language, "answer-only-until", until = until));
        }
    }

    pub(super) fn describe(&self, language: Language) -> String {
        let verdict = self.describe_verdict(language);
        if self.is_unestimated {
            return text!(language, "answer-without-charges", verdict = verdict);
        }
        if self.figure.is_empty() {
            return verdict;
        }
        text!(
            language,
            "answer-with-charges",
            verdict = verdict,
            figures = self.describe_figure(language)
        )
    }

    pub(super) fn describe_verdict(&self, language: Language) -> String {
        let verdict = self.verdict.name(language);
        match self.verdict {
            _ if self.deadline.is_empty() => verdict.to_owned(),
            Verdict::MayGo => text!(
                language,
                "answer-with-last-day",
                verdict = verdict,
                until = &self.deadline
            ),
            _ => text!(
                language,
                "answer-doubt-with-last-day",
                verdict = verdict,
                until = &self.deadline
            ),
        }
    }

    pub(super) fn describe_figure(&self, language: Language) -> String {
        let figure = text!(language, "answer-about", figure = &self.figure);
        if self.figure_in_yuan.is_empty() {
            return figure;
        }
        text!(
            language,
            "answer-with-details",
            step = figure,
            details = &self.figure_in_yuan
        )
    }
}

/// The reason for a no or a doubt. A rule that the car meets is no reason.
fn describe_reason(market: &MarketAnswer, language: Language) -> String {
    let (rule, notice) = split_off_notice(market, language);
    let find_step = |codes: &[&str]| {
        market
            .needs
            .iter()
            .find(|need| codes.contains(&need.code.as_str()))
    };

    let mut sentences = match Verdict::of(market) {
        Verdict::MayGo => Vec::new(),
        Verdict::NeedFact => {
            let facts = join_need_texts(&market.needs, language);
            // The rule would read as a no, although the car may be on either side of its limit.
            let cause = match &market.needs[..] {
                [need] if need.code == Fact::Manufactured.name() => {
                    text!(language, "answer-reason-exact-age")
                }
                _ => rule,
            };
            vec![
                cause.to_owned(),
                text!(language, "answer-reason-needed-facts", facts = facts),
            ]
        }
        Verdict::Doubtful | Verdict::Unlikely => {
            if let Some(step) = find_step(&DOUBTFUL_STEPS) {
                return step.what.clone();
            }

            let confirmation =
                find_step(&[CONFIRMATION]).map(|_| text!(language, "answer-reason-confirm"));
            let remark = market
                .remarks
                .iter()
                .find(|remark| REMARKS_ABOUT_THE_CAR.contains(&remark.code.as_str()));
            let about_the_car = remark.map(|remark| remark.what.as_str()).or(confirmation);
            vec![
                rule.to_owned(),
                about_the_car.unwrap_or_default().to_owned(),
            ]
        }
        Verdict::Unavailable | Verdict::HeldInChina | Verdict::MayNotGo => vec![rule.to_owned()],
    };

    // The last day covers a single rule that changes. Only a whole new version of the rules is news.
    if market
        .notice
        .as_ref()
        .is_some_and(|notice| notice.rule.is_empty() && !notice.changes_on.is_empty())
    {
        sentences.push(notice.to_owned());
    }
    sentences.retain(|sentence| !sentence.is_empty());
    sentences.join(text!(language, "answer-sentence-separator"))
}

/// The likely total. A stored answer without one shows its range, but never a lower limit.
fn describe_figure(charges: &ChargeSummary, language: Language) -> Option<String> {
    if let Some(likely) = &charges.likely {
        return Some(format_figure(likely, language));
    }

    let range = charges
        .total
        .as_ref()
        .filter(|total| !total.at_least && charges.likely_details.is_none())?;
    Some(format_amount(range, language))
}

fn list_charge_notes(charges: &ChargeSummary, language: Language) -> Vec<String> {
    let mut notes = match &charges.likely_details {
        Some(details) if details.other.is_some() || !details.needs.is_empty() => {
            vec![details.text.as_str()]
        }
        _ => Vec::new(),
    };
    if charges.last_known_rates && charges.total.is_some() {
        notes.push(text!(language, "charges-last-known-rates"));
    }

    notes.into_iter().map(str::to_owned).collect()
}
