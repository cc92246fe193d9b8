//! Converts licence batches from and to protobuf.

use tongguan_api::clearance::v1::{self as pb, licence_batch};
use tongguan_language::{Language, text};
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{Clock, FieldFault, Vin};
use uuid::Uuid;

use crate::cases::wire::encode_case;
use crate::domain::cases::Case;
use crate::domain::licences::OfficialNumbers;
use crate::domain::licences::{Batch, BatchState, BatchWarning, LicenceScheduleLine, MAX_VEHICLES};
use crate::licences::service::requests::{
    AddToBatchRequest, BatchStepRequest, LicenceInput, RecordLicenceRequest,
};
use crate::wire::numbers::{MAX_NUMBER_CHARS, decode_licence_number};
use crate::wire::{
    decode_override_reason, decode_reason, decode_request_id, decode_uuid, encode_day,
    text_or_empty,
};

const MAX_ISSUER_CHARS: usize = 200;

pub(crate) fn decode_add_to_batch(
    message: pb::AddToLicenceBatchRequest,
) -> Result<AddToBatchRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "batch_id", &message.batch_id);
    violations.check(
        !message.case_ids.is_empty(),
        "case_ids",
        FieldFault::missing,
    );
    let cases = decode_case_ids(&mut violations, &message.case_ids);
    violations.finish()?;
    Ok(AddToBatchRequest {
        request_id,
        batch_id: id,
        case_ids: cases,
    })
}

fn decode_case_ids(violations: &mut Violations, texts: &[String]) -> Vec<Uuid> {
    violations.check(texts.len() <= MAX_VEHICLES, "case_ids", || {
        FieldFault::too_many(
            MAX_VEHICLES,
            format!(
                "has {} cases, a batch holds at most {MAX_VEHICLES}",
                texts.len()
            ),
        )
    });
    texts
        .iter()
        .take(MAX_VEHICLES)
        .enumerate()
        .map(|(index, text)| decode_uuid(violations, &format!("case_ids[{index}]"), text))
        .collect()
}

pub(crate) fn decode_record_licence(
    message: pb::RecordLicenceRequest,
) -> Result<RecordLicenceRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "batch_id", &message.batch_id);
    let number = if message.simulated {
        violations.text("licence_number", &message.licence_number, MAX_NUMBER_CHARS)
    } else {
        decode_licence_number(&mut violations, &message.licence_number)
    };
    let issuer = violations.text("issuer", &message.issuer, MAX_ISSUER_CHARS);
    let valid_until = violations.optional_day("valid_until", message.valid_until);
    let issued = violations.day("issued", message.issued);
    violations.check(message.quantity > 0, "quantity", FieldFault::missing);

    let override_reason = decode_override_reason(&mut violations, &message.override_reason);
    let read_submission = message.submit_time.as_ref().and_then(wire::instant);
    violations.check(
        read_submission.is_some() == message.submit_time.is_some(),
        "submit_time",
        || FieldFault::malformed("is not a time; send the submit_time of the batch"),
    );

    let record = issued.map(|issued| LicenceInput {
        number,
        issuer,
        issued,
        valid_until,
        quantity: message.quantity,
        simulated: message.simulated,
    });
    Ok(RecordLicenceRequest {
        submits_open_batch: message.submit_open_batch,
        read_submission,
        override_reason,
        request_id,
        batch_id: id,
        record: violations.finish_with(record)?,
    })
}

pub(crate) fn decode_batch_step(
    request_id: String,
    batch_id: &str,
    reason: &str,
) -> Result<BatchStepRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, request_id);
    let id = decode_uuid(&mut violations, "batch_id", batch_id);
    let reason = decode_reason(&mut violations, reason, 1);
    violations.finish()?;
    Ok(BatchStepRequest {
        request_id,
        batch_id: id,
        reason,
    })
}

pub(crate) fn decode_submit_batch(
    message: pb::SubmitLicenceBatchRequest,
) -> Result<(String, Uuid), Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "batch_id", &message.batch_id);
    violations.finish()?;
    Ok((request_id, id))
}

/// Encodes a batch with the warnings that hold today.
pub(crate) fn encode_batch(batch: Batch, clock: &Clock) -> pb::LicenceBatch {
    let licence = batch.licence.as_ref();
    pb::LicenceBatch {
        warnings: batch
            .find_warnings(clock.today_in_china())
            .iter()
            .map(encode_warning)
            .collect(),
        numbers_to_confirm: batch
            .vouched_numbers
            .keys()
            .filter(|_| licence.is_none())
            .cloned()
            .collect(),
        submit_time: batch.submitted_at.map(wire::timestamp),
        batch_id: batch.id.to_string(),
        state: encode_batch_state(batch.state).into(),
        exporter_code: batch.exporter,
        commodity_code: batch.commodity_code,
        destination: batch.destination.to_string(),
        declared_quantity: batch.declared_quantity,
        schedule: batch.lines.into_iter().map(encode_schedule_line).collect(),
        licence_number: text_or_empty(licence.map(|licence| &licence.number)),
        licence_issuer: text_or_empty(licence.map(|licence| &licence.issuer)),
        licence_issued: encode_day(licence.map(|licence| licence.issued)),
        licence_valid_until: encode_day(licence.map(|licence| licence.valid_until)),
        cancelled_because: batch.cancelled_because,
        etag: batch.version.to_string(),
        create_time: Some(wire::timestamp(batch.created_at)),
        update_time: Some(wire::timestamp(batch.updated_at)),
        simulated: licence.is_some_and(|licence| licence.simulated),
        declaration_number: batch.declaration,
        exporter_name: batch.exporter_name,
        return_time: batch
            .returned
            .as_ref()
            .map(|returned| wire::timestamp(returned.at)),
        returned_because: text_or_empty(batch.returned.map(|returned| returned.reason)),
    }
}

/// Encodes a warning for each number that looks mistyped.
pub(crate) fn encode_number_warnings(numbers: OfficialNumbers<'_>) -> Vec<pb::LicenceBatchWarning> {
    numbers.find_warnings().iter().map(encode_warning).collect()
}

/// Encodes a case with the warnings about its official numbers.
pub(crate) fn encode_case_with_warnings(case: Case) -> pb::Case {
    pb::Case {
        warnings: encode_number_warnings(OfficialNumbers::of_case(&case)),
        ..encode_case(case)
    }
}

fn encode_warning(warning: &BatchWarning) -> pb::LicenceBatchWarning {
    let code = match warning {
        BatchWarning::LicenceEndsBeforeDeparture { .. } => "LICENCE_ENDS_BEFORE_DEPARTURE",
        BatchWarning::ReportsEnded(_) => "REPORT_ENDED",
        BatchWarning::SeveralContracts(_) => "SEVERAL_CONTRACTS",
        BatchWarning::SeveralCustomsDistricts(_) => "SEVERAL_CUSTOMS_DISTRICTS",
        BatchWarning::SeveralTransportModes(_) => "SEVERAL_TRANSPORT_MODES",
        BatchWarning::DestinationIsNoCountry => "DESTINATION_IS_NO_COUNTRY",
        BatchWarning::OddLicenceNumber(_) => "ODD_LICENCE_NUMBER",
        BatchWarning::OddDeclarationNumber(_) | BatchWarning::ImportDeclarationNumber(_) => {
            "ODD_DECLARATION_NUMBER"
        }
        BatchWarning::OddDeregistrationNumber(_) => "ODD_DEREGISTRATION_NUMBER",
    };

    pb::LicenceBatchWarning {
        code: code.to_owned(),
        text: describe_warning(warning, Language::English),
        text_zh: describe_warning(warning, Language::Chinese),
        text_ru: describe_warning(warning, Language::Russian),
    }
}

fn describe_warning(warning: &BatchWarning, language: Language) -> String {
    match warning {
        BatchWarning::LicenceEndsBeforeDeparture { last_day, vins } => {
            let vins: Vec<&str> = vins.iter().map(Vin::as_str).collect();
            text!(
                language,
                "licence-ends-before-departure",
                day = last_day.to_string(),
                vins = vins.join(", ")
            )
        }
        BatchWarning::ReportsEnded(vins) => {
            let vins: Vec<&str> = vins.iter().map(Vin::as_str).collect();
            text!(language, "licence-reports-ended", vins = vins.join(", "))
        }
        BatchWarning::SeveralContracts(numbers) => {
            text!(
                language,
                "licence-several-contracts",
                values = numbers.join(", ")
            )
        }
        BatchWarning::SeveralCustomsDistricts(districts) => {
            text!(
                language,
                "licence-several-districts",
                values = districts.join(", ")
            )
        }
        BatchWarning::SeveralTransportModes(modes) => {
            text!(language, "licence-several-modes", values = modes.join(", "))
        }
        BatchWarning::DestinationIsNoCountry => text!(language, "licence-needs-country").to_owned(),
        BatchWarning::OddLicenceNumber(number) => {
            text!(language, "licence-odd-licence-number", number = number)
        }
        BatchWarning::OddDeclarationNumber(number) => {
            text!(language, "licence-odd-declaration-number", number = number)
        }
        BatchWarning::ImportDeclarationNumber(number) => text!(
            language,
            "licence-import-declaration-number",
            number = number
        ),
        BatchWarning::OddDeregistrationNumber(number) => text!(
            language,
            "licence-odd-deregistration-number",
            number = number
        ),
    }
}

fn encode_schedule_line(line: LicenceScheduleLine) -> pb::ScheduleLine {
    pb::ScheduleLine {
        case_id: line.case.to_string(),
        vin: line.vin.to_string(),
        brand: line.brand,
        model: line.model,
        first_registered: encode_day(Some(line.first_registered)),
        transfer_pending_export: encode_day(Some(line.transfer_pending_export)),
        manufacturer: line.manufacturer,
        confirmation_document_id: text_or_empty(line.confirmation),
    }
}

fn encode_batch_state(state: BatchState) -> licence_batch::State {
    match state {
        BatchState::Open => licence_batch::State::Open,
        BatchState::Submitted => licence_batch::State::Submitted,
        BatchState::Licensed => licence_batch::State::Licensed,
        BatchState::Cancelled => licence_batch::State::Cancelled,
    }
}

pub(crate) fn decode_batch_state(state: licence_batch::State) -> Option<BatchState> {
    match state {
        licence_batch::State::Unspecified => None,
        licence_batch::State::Open => Some(BatchState::Open),
        licence_batch::State::Submitted => Some(BatchState::Submitted),
        licence_batch::State::Licensed => Some(BatchState::Licensed),
        licence_batch::State::Cancelled => Some(BatchState::Cancelled),
    }
}
