//! A stored report and its possible changes: withdrawn, superseded, or put under review.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::IssuingBody;
use uuid::Uuid;

use super::assess::Assessment;
use super::item_verdict::ItemResult;
use super::notice::Notice;
use super::registry_comparison::VehicleDifference;
use super::report::{Finding, Measurement, Report};
use super::signature::Signature;
use super::verdict::{ItemVerdict, Verdict};

named_enum! {
    /// State of an inspection.
    InspectionState {
        /// The inspection counts.
        Current "current",
        Withdrawn "withdrawn",
        /// Replaced by a corrected report.
        Superseded "superseded",
    }
}

/// A stored inspection report, with its verdict and its state.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Inspection {
    /// Id of the inspection; nil for a dry run.
    pub(crate) id: Uuid,
    pub(crate) report: Report,
    pub(crate) state: InspectionState,
    /// Verdict that counts.
    pub(crate) verdict: Verdict,
    pub(crate) assessment: Assessment,
    /// Recorded differences from the registry.
    pub(crate) differences: Vec<VehicleDifference>,
    pub(crate) notices: Vec<Notice>,
    /// SHA-256 of the canonical report. A certificate refers to the report by this hash.
    pub(crate) report_sha256: String,
    #[serde(default)]
    pub(crate) signature: Option<Signature>,
    /// Last day on which results of an earlier inspection are valid, if some were taken from one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) retest_until: Option<PartialDate>,
    /// Hashes of the report's evidence whose bytes are stored here.
    pub(crate) stored: Vec<String>,
    /// Numbers of the accreditations that covered the test.
    pub(crate) accreditations: Vec<String>,
    /// The body as it was registered when the report was stored; `None` for reports of earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) issuing_body: Option<IssuingBody>,
    /// Tells a reader of the summary what the details hold. `None` until they are first taken out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) had_measured_values: Option<bool>,
    pub supersedes: Option<Uuid>,
    /// The inspection whose values this one was sent to confirm.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) confirms: Option<Uuid>,
    /// True if the report passed when stored, and its body was later asked to confirm values. Derived from a column.
    #[serde(skip)]
    pub(crate) confirmation_asked: bool,
    pub superseded_by: Option<Uuid>,
    /// Why the inspection was withdrawn or superseded.
    pub(crate) reason: String,
    /// True if an anomaly, such as a suspension of the body, puts the inspection under review.
    pub(crate) under_review: bool,
    /// True if the report states a defect, although the car's holder did not order it and no authority admitted its body. It
    /// does not count as the car's inspection.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unordered: bool,
    /// Why an authority dismissed the findings of this report; empty while they stand.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) findings_dismissed_because: String,
    /// Increases by one with each change.
    pub(crate) version: i64,
    pub(crate) created_at: OffsetDateTime,
    pub(crate) updated_at: OffsetDateTime,
}

/// The long lists of an inspection, which its summary omits.
#[derive(Serialize, Deserialize)]
pub(crate) struct InspectionDetails {
    measurements: Vec<Measurement>,
    findings: Vec<Finding>,
    /// All results, in their order.
    items: Vec<ItemResult>,
}

impl Inspection {
    /// Leaves out measurements, findings and passed items. Five hundred whole inspections do not fit into one message.
    pub(crate) fn into_summary(mut self) -> Self {
        self.take_details();
        self
    }

    /// Removes the measurements, findings and passed items from the inspection, and returns the complete lists.
    pub(crate) fn take_details(&mut self) -> InspectionDetails {
        self.had_measured_values = Some(self.has_measured_values());
        let not_passed = self
            .assessment
            .items
            .iter()
            .filter(|item| item.verdict != ItemVerdict::Pass)
            .cloned()
            .collect();

        InspectionDetails {
            measurements: std::mem::take(&mut self.report.measurements),
            findings: std::mem::take(&mut self.report.findings),
            items: std::mem::replace(&mut self.assessment.items, not_passed),
        }
    }

    /// True if the report has a measured value, also one that it took from an earlier test.
    pub(crate) fn has_measured_values(&self) -> bool {
        self.had_measured_values.unwrap_or_else(|| {
            let mut items = self.assessment.items.iter();
            items.any(|item| item.value.is_some())
        })
    }

    /// Reverses [`Self::take_details`].
    pub(crate) fn restore_details(&mut self, details: InspectionDetails) {
        self.report.measurements = details.measurements;
        self.report.findings = details.findings;
        self.assessment.items = details.items;
    }

    /// True if some results were taken from this earlier inspection.
    pub(crate) fn reuses_results_of(&self, earlier: Uuid) -> bool {
        self.assessment
            .items
            .iter()
            .any(|item| item.taken_from == Some(earlier))
    }

    /// Withdraws the inspection, or supersedes it if another one replaces it. If it is not current, the error is its state.
    pub(crate) fn withdraw_or_supersede(
        &mut self,
        replacement: Option<Uuid>,
        reason: &str,
        at: OffsetDateTime,
    ) -> Result<(), InspectionState> {
        if self.state != InspectionState::Current {
            return Err(self.state);
        }

        self.state = match replacement {
            Some(_) => InspectionState::Superseded,
            None => InspectionState::Withdrawn,
        };
        self.superseded_by = replacement;
        reason.clone_into(&mut self.reason);
        self.version += 1;
        self.updated_at = at;
        Ok(())
    }
}

/// Relation between the body's verdict and the computed one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum VerdictComparison {
    Agrees,
    /// The body is stricter where it may use its own judgement: a person checks the report.
    Stricter,
    /// The two verdicts contradict each other.
    Contradicts,
}

/// Compares the verdict that the inspection body claims with the one computed from its measurements.
///
/// They contradict each other if the body does not fail a vehicle that failed, or fails one that passed cleanly. The body
/// may be stricter where there is room for judgement: it may fail a vehicle with warnings or a referral, and refer one that
/// passed.
pub(crate) fn compare_verdicts(claimed: Verdict, computed: Verdict) -> VerdictComparison {
    match (claimed, computed) {
        (Verdict::Failed, Verdict::Failed) => VerdictComparison::Agrees,
        (_, Verdict::Failed) | (Verdict::Failed, Verdict::Passed) => VerdictComparison::Contradicts,
        (Verdict::Failed, _)
        | (Verdict::Referred, Verdict::Passed | Verdict::PassedWithWarnings) => {
            VerdictComparison::Stricter
        }
        _ => VerdictComparison::Agrees,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claimed_verdict_is_classified_against_the_computed_verdict() {
        use Verdict::{Failed, Passed, PassedWithWarnings, Referred};
        let table = [
            (Passed, Failed, VerdictComparison::Contradicts),
            (Referred, Failed, VerdictComparison::Contradicts),
            (Failed, Failed, VerdictComparison::Agrees),
            (Failed, Passed, VerdictComparison::Contradicts),
            (Failed, PassedWithWarnings, VerdictComparison::Stricter),
            (Failed, Referred, VerdictComparison::Stricter),
            (Passed, Referred, VerdictComparison::Agrees),
            (Passed, PassedWithWarnings, VerdictComparison::Agrees),
            (Referred, Passed, VerdictComparison::Stricter),
        ];

        for (claimed, computed, expected) in table {
            assert_eq!(
                compare_verdicts(claimed, computed),
                expected,
                "{claimed:?} against {computed:?}"
            );
        }
    }
}
