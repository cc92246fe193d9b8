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
    /// The names of the values that a record can lack.
    pub const OPTIONAL_VALUES: [&str; 3] =
        ["filing_valid_until", "unrectified_violations", "appraisers"];

    /// Takes each value that this status lacks from the earlier one, unless it is among `cleared`.
    pub fn keep_earlier_values(&mut self, earlier: &Self, cleared: &[String]) {
        let [keeps_filing, keeps_violations, keeps_appraisers] = Self::OPTIONAL_VALUES
            .map(|name| !cleared.iter().any(|path| path == name || path == "*"));

        if keeps_filing {
            self.filing_valid_until = self.filing_valid_until.or(earlier.filing_valid_until);
        }
        if keeps_violations {
            self.unrectified_violations = self
                .unrectified_violations
                .or(earlier.unrectified_violations);
        }
        if keeps_appraisers {
            self.appraisers = self.appraisers.or(earlier.appraisers);
        }
    }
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
