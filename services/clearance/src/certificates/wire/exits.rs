//! Decodes the records of exits.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use crate::certificates::service::requests::{ExitCorrection, ExitRequest, TakeBackExitRequest};
use crate::domain::cases::exit::VehicleExit;
use crate::wire::numbers::decode_declaration_number;
use crate::wire::{decode_reason, decode_request_id, decode_uuid};

pub(super) const MAX_PORT_CHARS: usize = 100;

pub(crate) fn decode_exit(message: pb::RecordExitRequest) -> Result<ExitRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let declaration = decode_declaration_number(
        &mut violations,
        "declaration_number",
        &message.declaration_number,
    );
    let port = violations.optional_text("port", &message.port, MAX_PORT_CHARS);
    let direction = violations.optional_enumeration("direction", message.direction);
    let exit = violations
        .day("date", message.date)
        .map(|date| VehicleExit {
            date,
            declaration,
            port,
        });
    Ok(ExitRequest {
        request_id,
        case_id: id,
        exit: violations.finish_with(exit)?,
        is_return: direction == Some(pb::record_exit_request::Direction::Return),
    })
}

pub(crate) fn decode_exit_correction(
    message: pb::CorrectExitRequest,
) -> Result<ExitCorrection, Invalid> {
    let mut violations = Violations::default();
    let names_value = message.date.is_some() || !message.port.trim().is_empty();
    violations.check(names_value, "date", FieldFault::missing);

    let correction = ExitCorrection {
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        date: violations.optional_day("date", message.date),
        port: Some(violations.optional_text("port", &message.port, MAX_PORT_CHARS))
            .filter(|port| !port.is_empty()),
        reason: decode_reason(&mut violations, &message.reason, 10),
    };
    violations.finish_with(Some(correction))
}

pub(crate) fn decode_exit_to_take_back(
    message: pb::TakeBackExitRequest,
) -> Result<TakeBackExitRequest, Invalid> {
    let mut violations = Violations::default();
    let request = TakeBackExitRequest {
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        reason: decode_reason(&mut violations, &message.reason, 10),
    };
    violations.finish_with(Some(request))
}
