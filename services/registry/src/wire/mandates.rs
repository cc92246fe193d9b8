//! Decodes the mandates that clearance reports.

use tongguan_api::registry::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use crate::domain::MandateTerms;
use crate::service::CaseMandate;

const MAX_REVOKED_AGENTS: usize = 100;

pub(crate) fn decode_mandate(message: pb::RecordMandateRequest) -> Result<CaseMandate, Invalid> {
    let mut violations = Violations::default();
    let vin = violations.parse("vin", &message.vin);
    let case_id = violations.parse("case_id", &message.case_id);
    let valid_from = violations.optional_day("valid_from", message.valid_from);
    let valid_until = violations.optional_day("valid_until", message.valid_until);
    violations.check(
        message.agent_code.is_empty() || valid_until.is_some(),
        "valid_until",
        || FieldFault::required("is required with agent_code"),
    );
    violations.check(
        message.revoked_agent_codes.len() <= MAX_REVOKED_AGENTS,
        "revoked_agent_codes",
        || {
            FieldFault::too_many(
                MAX_REVOKED_AGENTS,
                format!("has more than {MAX_REVOKED_AGENTS} entries"),
            )
        },
    );

    let (vin, case_id) = violations.finish_with(vin.zip(case_id))?;
    Ok(CaseMandate {
        vin,
        case_id,
        revision: message.revision,
        terms: MandateTerms {
            exporter: message.exporter_code,
            agent: message.agent_code,
            valid_from,
            valid_until,
            revoked_agents: message.revoked_agent_codes,
        },
    })
}
