//! Converts the compliance status of exporters from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;

use crate::cases::service::requests::RecordComplianceRequest;
use crate::domain::cases::compliance::{ClearedValues, ComplianceStatus, RecordedComplianceStatus};
use crate::wire::{decode_reason, decode_request_id, encode_day};

/// Prefix of the enum's names, removed to get the values that the rules read.
pub(crate) const CREDIT_STATE_PREFIX: &str = "CREDIT_STATE_";
/// Maximum that the rules accept.
pub(crate) const MAX_APPRAISERS: u32 = 100_000;

pub(crate) fn decode_compliance_request(
    message: pb::RecordExporterStandingRequest,
) -> Result<RecordComplianceRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let exporter = violations.credit_code("exporter_code", &message.exporter_code);
    let credit = violations.enumeration::<pb::CreditState>("credit_state", message.credit_state);
    let until = message.filing_valid_until;
    let filing_valid_until = violations.optional_day("filing_valid_until", until);
    let appraisers = message.appraisers;
    violations.check(appraisers <= Some(MAX_APPRAISERS), "appraisers", || {
        FieldFault::too_large(MAX_APPRAISERS, format!("is more than {MAX_APPRAISERS}"))
    });
    let reason = decode_reason(&mut violations, &message.reason, 10);
    let paths = message.update_mask.map_or_default(|mask| mask.paths);
    let cleared = decode_cleared_values(&mut violations, &paths);

    let compliance = credit.map(|credit| ComplianceStatus {
        credit: credit
            .as_str_name()
            .replace(CREDIT_STATE_PREFIX, "")
            .to_lowercase(),
        filing_valid_until,
        unrectified_violations: message.unrectified_violations,
        appraisers,
    });
    Ok(RecordComplianceRequest {
        request_id,
        exporter,
        status: violations.finish_with(compliance)?,
        cleared,
        reason,
    })
}

pub(crate) fn decode_exporter_code(text: &str) -> Result<String, Invalid> {
    let mut violations = Violations::default();
    let code = violations.credit_code("exporter_code", text);
    violations.finish_with(Some(code))
}

pub(crate) fn encode_compliance_status(recorded: RecordedComplianceStatus) -> pb::ExporterStanding {
    let compliance = recorded.status;
    let credit = format!("{CREDIT_STATE_PREFIX}{}", compliance.credit.to_uppercase());
    pb::ExporterStanding {
        exporter_code: recorded.exporter,
        credit_state: pb::CreditState::from_str_name(&credit)
            .unwrap_or_default()
            .into(),
        filing_valid_until: encode_day(compliance.filing_valid_until),
        unrectified_violations: compliance.unrectified_violations,
        appraisers: compliance.appraisers,
        reason: recorded.reason,
        recorded_by: recorded.by,
        record_time: Some(wire::timestamp(recorded.at)),
    }
}

fn decode_cleared_values(violations: &mut Violations, paths: &[String]) -> ClearedValues {
    const NAMES: [&str; 3] = ["filing_valid_until", "unrectified_violations", "appraisers"];

    let is_known = |path: &String| path == "*" || NAMES.contains(&path.as_str());
    violations.check(paths.iter().all(is_known), "update_mask", || {
        FieldFault::not_one_of(&NAMES)
    });

    let [filing_valid_until, unrectified_violations, appraisers] =
        NAMES.map(|name| paths.iter().any(|path| path == name || path == "*"));
    ClearedValues {
        filing_valid_until,
        unrectified_violations,
        appraisers,
    }
}
