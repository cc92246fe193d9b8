//! Judges one value by the limits of its item, with disputed limits and unknown facts.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::catalogue::{Confidence, InspectionItem, Limit};
use super::condition::{ConditionResult, VehicleFacts};
use super::limit_text::describe_limit;
use super::omission::Omission;
use super::verdict::ItemVerdict;

/// The verdict on one catalogue item at one position, with the value and the limit behind it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ItemResult {
    /// Id of the catalogue item.
    pub(crate) item: String,
    pub(crate) position: String,
    pub(crate) verdict: ItemVerdict,
    /// Value in the catalogue's unit.
    #[serde(with = "super::lossless_float::optional")]
    pub(crate) value: Option<f64>,
    pub(crate) unit: String,
    /// True if computed from forces and loads.
    pub(crate) derived: bool,
    /// Limit in words.
    pub(crate) limit: String,
    pub(crate) confidence: Option<Confidence>,
    pub(crate) source: String,
    /// Reason, unless the item simply passes.
    pub(crate) reason: String,
    /// Absent without a reason, and in results of versions up to 0.3.0. Read it with [`Self::omission`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) omission: Option<Omission>,
    /// The earlier inspection that the result was taken from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) taken_from: Option<Uuid>,
}

impl ItemResult {
    /// Creates a result without a value.
    pub(super) fn new(
        item: &InspectionItem,
        position: &str,
        verdict: ItemVerdict,
        reason: impl Into<String>,
    ) -> Self {
        let reason = reason.into();
        Self {
            item: item.id.clone(),
            position: position.to_owned(),
            verdict,
            value: None,
            unit: item.unit.clone(),
            derived: false,
            limit: String::new(),
            confidence: Some(item.confidence),
            source: item.source.clone(),
            omission: (!reason.is_empty()).then_some(Omission::Nothing),
            reason,
            taken_from: None,
        }
    }

    /// Creates the result of an item for which the report lacks a statement.
    pub(super) fn omitted(
        item: &InspectionItem,
        position: &str,
        verdict: ItemVerdict,
        omission: Omission,
    ) -> Self {
        Self {
            omission: Some(omission),
            ..Self::new(item, position, verdict, omission.describe())
        }
    }

    /// Creates the result of an item that was not measured, because the finding of `substitute` replaces it.
    pub(super) fn exempt(item: &InspectionItem, position: &str, substitute: &str) -> Self {
        Self {
            reason: format!("not measured, because the report confirms {substitute}"),
            ..Self::omitted(item, position, ItemVerdict::NotApplicable, Omission::Item)
        }
    }

    pub(super) fn omission(&self) -> Omission {
        self.omission
            .unwrap_or_else(|| Omission::from_released_reason(&self.reason))
    }

    /// True if the report leaves out this item, although the catalogue asks for it.
    pub(crate) fn is_unanswered(&self) -> bool {
        self.omission() == Omission::Item
    }

    /// True if the item was not measured, and a finding of the report replaces it.
    pub(crate) fn is_exempt(&self) -> bool {
        self.is_unanswered() && self.verdict == ItemVerdict::NotApplicable
    }
}

/// The limits of an item that may apply to a vehicle.
struct CandidateLimits<'a> {
    limits: Vec<&'a Limit>,
    /// The facts that would decide between the limits, if the report stated them.
    unknown_facts: Vec<&'static str>,
}

/// Finds the first limit whose condition is met, and all limits before it whose condition depends on an unknown fact.
fn find_candidate_limits<'a>(
    item: &'a InspectionItem,
    facts: &VehicleFacts,
) -> CandidateLimits<'a> {
    let mut limits = Vec::new();
    let mut unknown_facts = Vec::new();
    for limit in &item.limits {
        match limit.when.evaluate(facts) {
            ConditionResult::No => {}
            ConditionResult::Yes => {
                limits.push(limit);
                break;
            }
            ConditionResult::Unknown(fact) => {
                limits.push(limit);
                if !unknown_facts.contains(&fact) {
                    unknown_facts.push(fact);
                }
            }
        }
    }

    CandidateLimits {
        limits,
        unknown_facts,
    }
}

/// Compares a measured value, in the item's unit, with the limits that may apply to the vehicle.
///
/// Several limits may apply if the report omits a vehicle fact. If they all give the same verdict, that verdict counts.
/// Otherwise the worst one counts, but at most a referral, and the reason names the missing fact.
pub(crate) fn judge_value_against_limits(
    item: &InspectionItem,
    position: &str,
    facts: &VehicleFacts,
    value: f64,
) -> ItemResult {
    let CandidateLimits {
        limits: candidates,
        unknown_facts,
    } = find_candidate_limits(item, facts);

    let Some(first) = candidates.first() else {
        let reason = if item.limits.is_empty() {
            ""
        } else {
            "no limit is known for this vehicle"
        };
        return ItemResult {
            value: Some(value),
            confidence: None,
            ..ItemResult::new(item, position, ItemVerdict::Recorded, reason)
        };
    };

    let verdicts: Vec<_> = candidates
        .iter()
        .map(|limit| compare_with_limit(limit, value))
        .collect();
    let descriptions: Vec<_> = candidates
        .iter()
        .map(|limit| describe_limit(limit, &item.unit))
        .collect();

    let all_limits_agree = verdicts.iter().all(|verdict| *verdict == verdicts[0]);
    let (verdict, reason) = if all_limits_agree {
        (
            verdicts[0],
            explain_verdict(first, verdicts[0], value, &item.unit),
        )
    } else {
        let worst = verdicts.iter().copied().max().unwrap_or(ItemVerdict::Refer);
        let reason = format!(
            "which limit holds depends on {}, which is not stated",
            unknown_facts.join(" and ")
        );
        (worst.min(ItemVerdict::Refer), reason)
    };

    ItemResult {
        value: Some(value),
        limit: descriptions.join(" or "),
        confidence: Some(first.confidence),
        source: first.source.clone(),
        ..ItemResult::new(item, position, verdict, reason)
    }
}

/// Compares a value with a limit. If the limit is disputed and its two interpretations disagree, a person decides.
fn compare_with_limit(limit: &Limit, value: f64) -> ItemVerdict {
    let meets_limit = is_within_bounds(limit.min, limit.max, value);
    let meets_other_interpretation = limit.dispute.as_ref().map_or(meets_limit, |dispute| {
        is_within_bounds(dispute.min, dispute.max, value)
    });

    match (meets_limit, meets_other_interpretation) {
        (true, true) => ItemVerdict::Pass,
        (false, false) => limit.verdict_if_exceeded(),
        _ => ItemVerdict::Refer,
    }
}

fn is_within_bounds(min: Option<f64>, max: Option<f64>, value: f64) -> bool {
    min.is_none_or(|min| value >= min) && max.is_none_or(|max| value <= max)
}

/// One sentence that says why a value did not pass; empty if it passed.
fn explain_verdict(limit: &Limit, verdict: ItemVerdict, value: f64, unit: &str) -> String {
    match verdict {
        ItemVerdict::Pass => String::new(),
        ItemVerdict::Refer if limit.dispute.is_some() => {
            format!(
                "{} {unit} passes one reading of a disputed limit and not the other",
                format_number(value)
            )
        }
        ItemVerdict::Refer if limit.confidence == Confidence::C => {
            format!(
                "{} {unit} is outside a limit that no source confirms: a person decides",
                format_number(value)
            )
        }
        _ => format!("{} {unit} is outside the limit", format_number(value)),
    }
}

/// Formats a number with at most three decimals, for sentences.
pub(crate) fn format_number(value: f64) -> String {
    let text = format!("{value:.3}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
