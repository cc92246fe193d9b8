//! Patterns in reports that a reviewer should check, each explained with its figures.
//!
//! To add a pattern: add a kind here and in the proto, and a function to `detect`. Put its data into `AnomalyDetectionContext`, which
//! `store/anomaly_context.rs` reads.

mod detect;
mod referral;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_vocabulary::{Odometer, PartialDate, Vin};
use uuid::Uuid;

pub(crate) use detect::{
    build_retracted_failures_pattern, build_reused_retracted_results_pattern,
    build_unmeasured_defect_pattern, detect_suspicious_patterns,
};
pub(crate) use referral::{
    detect_zeros_that_may_be_missing_values, explain_referral, verdict_after_review,
};

use super::picture::HashedPhoto;
use super::review::{Review, ReviewState};

named_enum! {
    /// Kind of pattern.
    AnomalyKind {
        /// More tests than possible in the time.
        ImpossiblePace "impossible_pace",
        /// Many reports in a row without a failure or referral.
        AllPass "all_pass",
        /// The same measured values as another vehicle.
        ClonedValues "cloned_values",
        /// The odometer shows less than an earlier reading.
        OdometerWentBack "odometer_went_back",
        /// Evidence that also belongs to another vehicle.
        EvidenceReused "evidence_reused",
        /// The body's verdict differs from the computed one.
        VerdictMismatch "verdict_mismatch",
        /// The vehicle differs from the registered one.
        VehicleMismatch "vehicle_mismatch",
        /// The body was suspended on the day of the test.
        BodySuspended "body_suspended",
        /// A photograph that looks like one of another vehicle.
        PhotoDuplicate "photo_duplicate",
        /// The body took back a failed inspection, or one whose results this inspection uses.
        FailureTakenBack "failure_taken_back",
        /// A suspended body corrected a report.
        CorrectedInSuspension "corrected_in_suspension",
        /// A person must decide items of the report.
        ItemsReferred "items_referred",
    }
}

/// A number that supports an anomaly, such as the tests of one day, with the limit that it broke.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct AnomalyFigure {
    pub(crate) name: String,
    pub(crate) value: f64,
    pub(crate) limit: Option<f64>,
    /// Unit; `1` for counts.
    pub(crate) unit: String,
}

impl AnomalyFigure {
    fn new<T: Into<f64>>(name: &str, value: T, limit: Option<T>, unit: &str) -> Self {
        Self {
            name: name.to_owned(),
            value: value.into(),
            limit: limit.map(Into::into),
            unit: unit.to_owned(),
        }
    }

    fn count(name: &str, value: usize) -> Self {
        Self::new(name, value as f64, None, "1")
    }
}

/// Something in a report that suggests fraud or a mistake. Once it is stored for review, it is an [`Anomaly`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SuspiciousPattern {
    pub(crate) kind: AnomalyKind,
    /// Ids of the other inspections.
    pub(crate) related: Vec<Uuid>,
    pub(crate) explanation: String,
    pub(crate) figures: Vec<AnomalyFigure>,
    /// Hashes of the evidence concerned, this report's first.
    pub(crate) evidence: Vec<String>,
    /// True if the inspection is under review while this anomaly is open.
    #[serde(default)]
    #[serde(rename = "holds")]
    pub(crate) requires_review: bool,
}

impl SuspiciousPattern {
    /// Creates a pattern without figures.
    pub(crate) fn new(kind: AnomalyKind, explanation: impl Into<String>) -> Self {
        Self {
            kind,
            related: Vec::new(),
            explanation: explanation.into(),
            figures: Vec::new(),
            evidence: Vec::new(),
            requires_review: false,
        }
    }
}

/// A stored anomaly.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Anomaly {
    pub(crate) id: Uuid,
    /// The pattern that was detected.
    pub(crate) seen: SuspiciousPattern,
    pub(crate) inspection: Uuid,
    pub(crate) vin: Vin,
    /// The inspection body that sent the report.
    pub(crate) body: Uuid,
    pub(crate) at: OffsetDateTime,
    /// The state after the latest review.
    #[serde(rename = "standing")]
    pub(crate) review_state: ReviewState,
    /// All reviews, the oldest first.
    pub(crate) reviews: Vec<Review>,
}

impl Anomaly {
    /// True if this anomaly keeps the inspection under review. `ANOMALIES_UNDER_REVIEW` in `store/reviews.rs` is the same rule in SQL.
    pub(crate) fn keeps_inspection_under_review(&self) -> bool {
        let pattern = &self.seen;
        let blocks_while_open =
            pattern.requires_review || pattern.kind == AnomalyKind::BodySuspended;

        match self.review_state {
            ReviewState::Open => blocks_while_open,
            ReviewState::Confirmed => true,
            ReviewState::Dismissed => false,
        }
    }
}

/// Limits beyond which a pattern is an anomaly.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AnomalyThresholds {
    /// Least number of minutes between the starts of two tests by one inspector.
    pub minutes_between_tests: u32,
    /// Most tests by one inspector on one day.
    pub tests_per_day: u32,
    /// Most reports of one body in a row without a failure or referral.
    pub passes_in_a_row: u32,
}

impl Default for AnomalyThresholds {
    // Our choice, without a source: an inspection line takes 15 to 30 minutes a vehicle, and some vehicles fail everywhere.
    fn default() -> Self {
        Self {
            minutes_between_tests: 5,
            tests_per_day: 60,
            passes_in_a_row: 100,
        }
    }
}

/// Another inspection that a new report is compared with, to detect anomalies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RelatedInspection {
    pub(crate) id: Uuid,
    pub(crate) vin: Vin,
    pub(crate) started_at: Option<OffsetDateTime>,
    /// True if the inspection belongs to another tenant. No anomaly may name it or its vehicle.
    pub(crate) in_other_tenant: bool,
}

/// Two photographs that may look the same: one of this report and one of another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SimilarPhotoPair {
    /// This report's photograph.
    pub(crate) mine: HashedPhoto,
    pub(crate) theirs: HashedPhoto,
    /// The report with the other photograph.
    pub(crate) other: RelatedInspection,
}

impl SimilarPhotoPair {
    /// Number of bits in which the two perceptual hashes differ.
    fn distance(&self) -> u32 {
        self.mine
            .perceptual_hash
            .distance(&self.theirs.perceptual_hash)
    }
}

/// An earlier odometer reading of a vehicle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OdometerReading {
    pub(crate) day: PartialDate,
    pub(crate) odometer: Odometer,
    /// The inspection that took the reading; `None` if it comes from the registry.
    pub(crate) inspection: Option<Uuid>,
}

/// The stored inspections and odometer readings that a new report is compared with, to detect anomalies.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct AnomalyDetectionContext {
    /// Other tests by the same inspector of the same body on the same day.
    pub(crate) same_day: Vec<RelatedInspection>,
    /// Reports with the same measured values, of any vehicle.
    pub(crate) same_values: Vec<RelatedInspection>,
    /// Other uses of the same evidence, by hash.
    pub(crate) same_evidence: Vec<(String, RelatedInspection)>,
    /// Hashes of this report's evidence that does not show the vehicle. A document, such as a calibration certificate, may
    /// belong to many reports.
    pub(crate) document_hashes: Vec<String>,
    /// Photographs of other vehicles whose perceptual hash is partly equal to that of a photograph of this report.
    pub(crate) similar_photos: Vec<SimilarPhotoPair>,
    pub(crate) readings: Vec<OdometerReading>,
    /// Failed tests of the vehicle that were withdrawn or superseded.
    pub(crate) retracted_failures: Vec<(PartialDate, Uuid)>,
    /// Reports of the body in a row without a failure or referral, including this one.
    pub(crate) passes_in_a_row: u32,
}
