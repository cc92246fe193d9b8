//! The compliance status of an exporter, as an officer recorded it.

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};

/// An exporter's record with the authorities, as an officer entered it. For missing values, the exporter's own declaration
/// applies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComplianceStatus {
    /// A value of the fact `exporter.credit_state`.
    pub credit: String,
    /// Last day of its filing (备案).
    pub filing_valid_until: Option<Date>,
    /// True if there are unrectified violations.
    pub unrectified_violations: Option<bool>,
    /// Number of its appraisal staff.
    pub appraisers: Option<u32>,
}

impl ComplianceStatus {
    /// Takes each value that this status lacks from the earlier one, unless it is `cleared`.
    pub fn keep_earlier_values(&mut self, earlier: &Self, cleared: ClearedValues) {
        if !cleared.filing_valid_until {
            self.filing_valid_until = self.filing_valid_until.or(earlier.filing_valid_until);
        }
        if !cleared.unrectified_violations {
            self.unrectified_violations = self
                .unrectified_violations
                .or(earlier.unrectified_violations);
        }
        if !cleared.appraisers {
            self.appraisers = self.appraisers.or(earlier.appraisers);
        }
    }
}

/// The values that are taken off the record if a new status lacks them.
#[derive(Debug, Clone, Copy)]
pub struct ClearedValues {
    /// The end of the filing.
    pub filing_valid_until: bool,
    /// Whether violations are unrectified.
    pub unrectified_violations: bool,
    /// The number of appraisers.
    pub appraisers: bool,
}

/// A recorded compliance status with its exporter, officer, time and reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedComplianceStatus {
    /// Unified social credit code of the exporter.
    pub exporter: String,
    /// The recorded compliance status.
    #[serde(rename = "standing")]
    pub status: ComplianceStatus,
    /// Reason.
    pub reason: String,
    /// The officer.
    pub by: String,
    /// Time of recording.
    pub at: OffsetDateTime,
}
