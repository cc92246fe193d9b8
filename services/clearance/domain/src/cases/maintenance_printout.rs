//! What a decision rests on where no source of maintenance records serves the car: the exporter's printout, or nothing.

use super::case::Case;
use super::document::{Document, MAINTENANCE_PRINTOUT};
use super::evidence::{MaintenanceEvidence, Notice};

/// The outcome of a look-up that no source could serve. China's rules accept it.
pub(super) const UNSUPPORTED: &str = "unsupported";
/// Code of the finding that nobody has seen the records.
const NOT_LOOKED_UP: &str = "NOT_LOOKED_UP";
/// The reason that this finding adds to a decision.
pub const NOT_LOOKED_UP_REASON: &str = "MAINTENANCE-NOT-LOOKED-UP";
/// Code of the finding that the exporter's printout stands in for the records.
const FROM_PRINTOUT: &str = "FROM_PRINTOUT";
/// The reason that this finding adds to a decision.
pub(super) const FROM_PRINTOUT_REASON: &str = "MAINTENANCE-FROM-PRINTOUT";

impl Case {
    /// The newest printout of the maintenance records that was not replaced.
    pub fn maintenance_printout(&self) -> Option<&Document> {
        self.current_documents()
            .filter(|document| document.code == MAINTENANCE_PRINTOUT)
            .last()
    }
}

/// If no source of maintenance records covers the car, adds a finding that says whether the exporter's printout stands in for
/// them. `has_source` is false if the installation has no source at all.
pub fn add_finding_if_records_unavailable(
    records: &mut MaintenanceEvidence,
    case: &Case,
    has_source: bool,
) {
    let has_printout = case.maintenance_printout().is_some();
    // With a printout, having no source at all counts like a source that does not cover the car, which China's rules accept.
    if !has_source && has_printout {
        UNSUPPORTED.clone_into(&mut records.outcome);
    }
    if records.outcome != UNSUPPORTED {
        return;
    }

    let (code, message) = if has_printout {
        (
            FROM_PRINTOUT,
            "the maintenance records are known only from the exporter's printout",
        )
    } else {
        (NOT_LOOKED_UP, "maintenance records were not looked up")
    };
    records.findings.push(Notice {
        code: code.to_owned(),
        is_hard_evidence: false,
        message: message.to_owned(),
    });
}

/// The Chinese text of a finding about the maintenance records.
pub fn describe_in_chinese(finding: &Notice) -> &'static str {
    match finding.code.as_str() {
        NOT_LOOKED_UP => "未查询维修记录",
        FROM_PRINTOUT => "维修记录仅依据出口企业提供的打印件",
        _ => "维修记录提示",
    }
}
