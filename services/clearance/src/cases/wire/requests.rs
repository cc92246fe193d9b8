//! Decodes requests about cases.

use std::collections::BTreeMap;

use pbjson_types::value::Kind;
use pbjson_types::{Struct, Value};
use tongguan_api::clearance::v1 as pb;
use tongguan_facts::is_declarable;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;

use super::documents;
use crate::cases::service::NewCaseData;
use crate::cases::service::requests::{
    AttachDocumentRequest, OpenCaseRequest, WithdrawCaseRequest,
};
use crate::cases::service::requests::{ConfirmMandateRequest, RevokeMandateRequest};
use crate::cases::store::list::CaseFilter;
use crate::cases::wire::enums::decode_exporter_kind;
use crate::domain::cases::case::{DeclaredFacts, Exporter, Trip};
use crate::domain::cases::{State, checks};
use crate::wire::{decode_reason, decode_request_id, decode_uuid, text_or_empty};

const MAX_NAME_CHARS: usize = 200;
const MAX_CUSTOMS_OFFICE_CHARS: usize = 35;
const MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS: usize = 35;
const MAX_EXPORTER_CODE_CHARS: usize = 18;
const MAX_LICENCE_NUMBER_CHARS: usize = 64;
const MAX_DECLARATION_NUMBER_CHARS: usize = 64;

/// Entry modes of the fact schema.
const ENTRY_MODES: [&str; 5] = ["sea", "land", "air", "rail", "own_wheels"];
/// Maximum number of declared facts per case.
const MAX_FACTS: usize = 200;
/// Maximum length of the caller's own reference, in characters.
const MAX_REFERENCE_LENGTH: usize = 128;

pub(crate) fn decode_open_case(message: pb::OpenCaseRequest) -> Result<OpenCaseRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let vin = violations.parse("vin", &message.vin);
    let destination = violations.parse("destination", &message.destination);
    let exporter = violations
        .required("exporter", message.exporter)
        .and_then(|exporter| decode_exporter(&mut violations, exporter));
    let trip = decode_trip(&mut violations, message.trip.unwrap_or_default());
    let declared = decode_declared_facts(&mut violations, message.declared_facts);
    let mandate = message
        .mandate
        .and_then(|mandate| documents::decode_document_at(&mut violations, "mandate", mandate));
    let reference = decode_reference(&mut violations, message.reference);

    let opening = vin
        .zip(destination)
        .zip(exporter)
        .map(|((vin, destination), exporter)| NewCaseData {
            vin,
            destination,
            exporter,
            trip,
            declared,
            mandate,
            reference,
        });
    Ok(OpenCaseRequest {
        request_id,
        opening: violations.finish_with(opening)?,
        validate_only: message.validate_only,
    })
}

fn decode_reference(violations: &mut Violations, text: String) -> String {
    let is_short = text.chars().count() <= MAX_REFERENCE_LENGTH;
    violations.check(is_short, "reference", || {
        FieldFault::too_long(
            MAX_REFERENCE_LENGTH,
            format!("is longer than {MAX_REFERENCE_LENGTH} characters"),
        )
    });
    text
}

fn decode_exporter(violations: &mut Violations, message: pb::Exporter) -> Option<Exporter> {
    let kind = violations
        .enumeration("exporter.kind", message.kind)
        .and_then(decode_exporter_kind);
    Some(Exporter {
        code: violations.credit_code("exporter.code", &message.code),
        name: violations.text("exporter.name", &message.name, MAX_NAME_CHARS),
        filing_valid_until: violations
            .optional_day("exporter.filing_valid_until", message.filing_valid_until),
        kind: kind?,
    })
}

pub(crate) fn decode_trip(violations: &mut Violations, message: pb::Trip) -> Trip {
    const MAX_VALUE_USD: u64 = 1_000_000_000;

    let mode = message.entry_mode;
    violations.check(
        mode.is_empty() || ENTRY_MODES.contains(&mode.as_str()),
        "trip.entry_mode",
        || {
            FieldFault::not_a_choice(
                ENTRY_MODES.join(", "),
                format!("{mode:?} is none of {}", ENTRY_MODES.join(", ")),
            )
        },
    );
    let code = message.commodity_code;
    violations.check(
        code.is_empty() || is_commodity_code(&code),
        "trip.commodity_code",
        || FieldFault::invalid_commodity_code("is not ten digits"),
    );
    violations.check(message.value_usd <= MAX_VALUE_USD, "trip.value_usd", || {
        FieldFault::too_large(1_000_000_000, "is more than a billion")
    });

    let trip = Trip {
        application_date: violations
            .optional_day("trip.application_date", message.application_date),
        contract_date: violations.optional_date("trip.contract_date", message.contract_date),
        bill_of_lading: violations.optional_date("trip.bill_of_lading", message.bill_of_lading),
        departure: violations.optional_date("trip.departure", message.departure),
        arrival: violations.optional_date("trip.arrival", message.arrival),
        declaration: violations.optional_date("trip.declaration", message.declaration),
        registration_at_destination: violations.optional_date(
            "trip.registration_at_destination",
            message.registration_at_destination,
        ),
        entry_mode: mode,
        commodity_code: code,
        value_usd: message.value_usd,
        customs_office: violations.optional_text(
            "trip.customs_office",
            &message.customs_office,
            MAX_CUSTOMS_OFFICE_CHARS,
        ),
        consignment: violations.optional_text(
            "trip.unique_consignment_reference",
            &message.unique_consignment_reference,
            MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS,
        ),
    };

    for problem in checks::find_impossible_dates(&trip) {
        violations.add(problem.field, FieldFault::dates_out_of_order(problem.en));
    }
    trip
}

pub(crate) fn is_commodity_code(code: &str) -> bool {
    code.len() == 10 && code.bytes().all(|byte| byte.is_ascii_digit())
}

/// Decodes declared facts and checks only their format. The rules check the names when they read the facts.
pub(crate) fn decode_declared_facts(
    violations: &mut Violations,
    facts: Option<Struct>,
) -> DeclaredFacts {
    let mut flat = BTreeMap::new();
    for (name, value) in facts.unwrap_or_default().fields {
        flatten_fact(violations, name, value, 0, &mut flat);
    }
    violations.check(flat.len() <= MAX_FACTS, "declared_facts", || {
        FieldFault::too_many(
            MAX_FACTS,
            format!("has {} facts, at most {MAX_FACTS} are allowed", flat.len()),
        )
    });

    // Callers cannot declare facts that the service establishes itself.
    for name in flat.keys() {
        violations.check(
            is_declarable(name),
            &format!("declared_facts.{name}"),
            || FieldFault::not_declarable("is established by evidence and cannot be declared"),
        );
    }
    flat
}

/// Adds a declared fact to `flat_facts`, turning nested objects into dotted names such as `vehicle.seats`.
fn flatten_fact(
    violations: &mut Violations,
    name: String,
    value: Value,
    depth: u32,
    flat_facts: &mut DeclaredFacts,
) {
    const MAX_NAME_LENGTH: usize = 80;
    const MAX_DEPTH: u32 = 3;

    let is_name_char = |letter: char| {
        letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '_' || letter == '.'
    };
    let is_valid_name = name.len() <= MAX_NAME_LENGTH && name.chars().all(is_name_char);
    violations.check(is_valid_name, "declared_facts", || {
        let shortened: String = name.chars().take(MAX_NAME_LENGTH).collect();
        FieldFault::unknown_field(format!("{shortened:?} is not a fact name"))
    });

    match value.kind {
        // An object with `has` or `not` is a set with bounds. Other objects hold nested names.
        Some(Kind::StructValue(inner))
            if depth < MAX_DEPTH
                && !inner.fields.contains_key("has")
                && !inner.fields.contains_key("not") =>
        {
            for (part, value) in inner.fields {
                flatten_fact(
                    violations,
                    format!("{name}.{part}"),
                    value,
                    depth + 1,
                    flat_facts,
                );
            }
        }
        kind => {
            flat_facts.insert(name, wire::value_to_json(kind.into()));
        }
    }
}

pub(crate) fn decode_attach_document(
    message: pb::AttachDocumentRequest,
) -> Result<AttachDocumentRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let case = decode_uuid(&mut violations, "case_id", &message.case_id);
    let replaces = violations.optional_parse("replaces", &message.replaces);
    let document = violations
        .required("document", message.document)
        .and_then(|document| documents::decode_document(&mut violations, document));
    Ok(AttachDocumentRequest {
        request_id,
        case_id: case,
        document: violations.finish_with(document)?,
        replaces,
    })
}

pub(crate) fn decode_withdraw_case(
    message: pb::WithdrawCaseRequest,
) -> Result<WithdrawCaseRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let reason = decode_reason(&mut violations, &message.reason, 1);
    violations.finish()?;
    Ok(WithdrawCaseRequest {
        request_id,
        case_id: id,
        reason,
    })
}

pub(crate) fn decode_confirm_mandate(
    message: pb::ConfirmMandateRequest,
) -> Result<ConfirmMandateRequest, Invalid> {
    let mut violations = Violations::default();
    let request = ConfirmMandateRequest {
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        mandate: decode_uuid(&mut violations, "document_id", &message.document_id),
    };
    violations.finish()?;
    Ok(request)
}

pub(crate) fn decode_revoke_mandate(
    message: pb::RevokeMandateRequest,
) -> Result<RevokeMandateRequest, Invalid> {
    let mut violations = Violations::default();
    let request = RevokeMandateRequest {
        request_id: decode_request_id(&mut violations, message.request_id),
        case_id: decode_uuid(&mut violations, "case_id", &message.case_id),
        agent: violations.credit_code("agent_code", &message.agent_code),
    };
    violations.finish()?;
    Ok(request)
}

pub(crate) fn decode_vins(texts: &[String]) -> Result<Vec<tongguan_vocabulary::Vin>, Invalid> {
    const MAX_VINS: usize = 1_000;

    let mut violations = Violations::default();
    violations.check(texts.len() <= MAX_VINS, "vins", || {
        FieldFault::too_many(
            MAX_VINS,
            format!("has {} VINs, at most {MAX_VINS} are taken", texts.len()),
        )
    });
    let vins = violations.parse_each("vins", texts, MAX_VINS);
    violations.finish_with(Some(vins))
}

pub(crate) fn decode_case_filter(message: &pb::ListCasesRequest) -> Result<CaseFilter, Invalid> {
    let mut violations = Violations::default();
    let state: Option<pb::CaseState> = violations.optional_enumeration("state", message.state);
    let destination: Option<tongguan_vocabulary::Country> =
        violations.optional_parse("destination", &message.destination);
    let vin: Option<tongguan_vocabulary::Vin> = violations.optional_parse("vin", &message.vin);

    let state = state.unwrap_or_default().as_str_name();
    let filter = CaseFilter {
        state: State::from_name(state.trim_start_matches("CASE_STATE_")),
        destination: text_or_empty(destination),
        exporter: violations.optional_text(
            "exporter_code",
            &message.exporter_code,
            MAX_EXPORTER_CODE_CHARS,
        ),
        vin: text_or_empty(vin),
        agent: None,
        to_confirm: message.inspection_to_confirm,
        with_mandate: message.with_mandate,
        licence: violations.optional_text(
            "licence_number",
            &message.licence_number,
            MAX_LICENCE_NUMBER_CHARS,
        ),
        declaration: violations.optional_text(
            "declaration_number",
            &message.declaration_number,
            MAX_DECLARATION_NUMBER_CHARS,
        ),
    };
    violations.finish()?;
    Ok(filter)
}
