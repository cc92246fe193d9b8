//! Converts documents from and to protobuf.

use time::OffsetDateTime;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::document::IssuerKind as Issuer;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use super::paper_report::{ReportHeader, check_paper_report, decode_inspection_result};
use crate::cases::wire::enums::{
    decode_document_kind, decode_mandate_scope, encode_document_kind, encode_mandate_scope,
};
use crate::cases::wire::paper_report::encode_inspection_result;
use crate::domain::cases::document::MAX_FILE_NAME_CHARS;
use crate::domain::cases::document::{
    Document, DocumentContent, DocumentKind, IssuerKind, PrintedReading, ServiceOutlet,
};
use crate::domain::cases::mandate::Mandate;
use crate::wire::{encode_day, encode_partial_date, text_or_empty};

/// Most odometer readings in a printout of the maintenance records.
const MAX_PRINTED_READINGS: usize = 100;

const ISSUERS: [(Issuer, IssuerKind); 9] = [
    (Issuer::Unspecified, IssuerKind::Unstated),
    (Issuer::Manufacturer, IssuerKind::Manufacturer),
    (Issuer::SalesSubsidiary, IssuerKind::SalesSubsidiary),
    (Issuer::Dealer, IssuerKind::Dealer),
    (Issuer::Modifier, IssuerKind::Modifier),
    (Issuer::Exporter, IssuerKind::Exporter),
    (Issuer::InspectionBody, IssuerKind::InspectionBody),
    (Issuer::Authority, IssuerKind::Authority),
    (Issuer::Other, IssuerKind::Other),
];

/// Decodes a document from the request field at `path`.
pub(super) fn decode_document_at(
    violations: &mut Violations,
    path: &str,
    message: pb::Document,
) -> Option<Document> {
    let mut inner = Violations::default();
    let document = decode_document(&mut inner, message);
    match inner.finish_with(document) {
        Ok(document) => Some(document),
        Err(Invalid(inner)) => {
            for violation in inner {
                let rest = violation
                    .field
                    .strip_prefix("document")
                    .unwrap_or(&violation.field);
                violations.add_at(format!("{path}{rest}"), violation);
            }
            None
        }
    }
}

/// Decodes an attached document. The service sets its id, time and author.
pub(super) fn decode_document(
    violations: &mut Violations,
    message: pb::Document,
) -> Option<Document> {
    let kind = violations
        .enumeration("document.kind", message.kind)
        .and_then(decode_document_kind);
    let issuer_kind: Issuer = violations
        .optional_enumeration("document.issuer_kind", message.issuer_kind)
        .unwrap_or_default();
    let (_, issuer_kind) = ISSUERS.iter().find(|(kind, _)| *kind == issuer_kind)?;

    let is_hex = |c: u8| c.is_ascii_digit() || (b'a'..=b'f').contains(&c);
    violations.check(
        message.sha256.len() == 64 && message.sha256.bytes().all(is_hex),
        "document.sha256",
        || {
            FieldFault::invalid_sha256(
                "is not a SHA-256 of 64 lower-case hex characters; `sha256sum FILE` prints it",
            )
        },
    );

    let issued = violations.optional_day("document.issued", message.issued);
    let valid_until = violations.optional_day("document.valid_until", message.valid_until);
    if let (Some(from), Some(to)) = (issued, valid_until) {
        violations.check(from <= to, "document.valid_until", || {
            FieldFault::too_early(to, from, format!("{to} is before the date of issue {from}"))
        });
    }

    let code = match kind {
        Some(DocumentKind::Other) => {
            let is_code_char =
                |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '_';
            violations.check(
                (1..=64).contains(&message.code.len()) && message.code.chars().all(is_code_char),
                "document.code",
                || {
                    FieldFault::wrong_format(
                        "sales-contract",
                        "is not a document code (1 to 64 of a-z, 0-9, - and _)",
                    )
                },
            );
            message.code
        }
        Some(kind) => {
            violations.check(
                message.code.is_empty() || message.code == kind.code(),
                "document.code",
                || {
                    FieldFault::contradictory(format!(
                        "must be empty or {} for this kind",
                        kind.code()
                    ))
                },
            );
            kind.code().to_owned()
        }
        None => message.code,
    };

    let mut statements = decode_statements(
        violations,
        "document",
        message.statements.unwrap_or_default(),
    );
    let header = ReportHeader {
        code: &code,
        issuer: &message.issuer,
        number: &message.number,
        has_date: message.issued.is_some(),
    };
    check_paper_report(violations, "document", &header, &mut statements);

    Some(Document {
        id: Uuid::nil(),
        kind: kind?,
        code,
        number: violations.optional_text("document.number", &message.number, 100),
        issuer: violations.optional_text("document.issuer", &message.issuer, 200),
        issuer_kind: *issuer_kind,
        issued,
        valid_until,
        sha256: message.sha256,
        media_type: violations.optional_text("document.media_type", &message.media_type, 100),
        size_bytes: message.size_bytes,
        sealed: message.sealed,
        statements,
        attached_at: OffsetDateTime::UNIX_EPOCH,
        attached_by: String::new(),
        replaced_by: None,
        file_name: violations.optional_text(
            "document.file_name",
            &message.file_name,
            MAX_FILE_NAME_CHARS,
        ),
    })
}

/// Decodes the statements of the document or scan at `path`.
pub(crate) fn decode_statements(
    violations: &mut Violations,
    path: &str,
    message: pb::Statements,
) -> DocumentContent {
    let field = |name: &str| format!("{path}.statements.{name}");
    violations.check(message.vins.len() <= 100, &field("vins"), || {
        FieldFault::too_many(
            100,
            format!("has {} VINs, at most 100 are allowed", message.vins.len()),
        )
    });
    violations.check(
        message.service_outlets.len() <= 50,
        &field("service_outlets"),
        || FieldFault::too_many(50, "has more than 50 entries"),
    );

    let vins: Vec<Vin> = violations.parse_each(&field("vins"), &message.vins, 100);

    let odometer = message.odometer.as_ref().and_then(|odometer| {
        wire::parse_odometer(odometer)
            .map_err(|problem| violations.add(field("odometer"), problem))
            .ok()
    });

    let service_outlets = message
        .service_outlets
        .into_iter()
        .take(50)
        .enumerate()
        .map(|(index, outlet)| {
            let name = field(&format!("service_outlets[{index}]"));
            ServiceOutlet {
                provider: violations.optional_text(
                    &format!("{name}.provider"),
                    &outlet.provider,
                    200,
                ),
                address: violations.optional_text(&format!("{name}.address"), &outlet.address, 300),
                country: violations.optional_parse(&format!("{name}.country"), &outlet.country),
            }
        })
        .collect();

    DocumentContent {
        owner_name: violations.optional_text(&field("owner_name"), &message.owner_name, 200),
        vins,
        brand: violations.optional_text(&field("brand"), &message.brand, 100),
        model: violations.optional_text(&field("model"), &message.model, 100),
        first_registered: violations
            .optional_date(&field("first_registered"), message.first_registered),
        transfer_pending_export: violations.optional_date(
            &field("transfer_pending_export"),
            message.transfer_pending_export,
        ),
        destination: violations.optional_parse(&field("destination"), &message.destination),
        engine_number: violations.optional_text(
            &field("engine_number"),
            &message.engine_number,
            60,
        ),
        colour: violations.optional_text(&field("colour"), &message.colour, 40),
        manufactured: violations.optional_date(&field("manufactured"), message.manufactured),
        odometer,
        after_sales_terms: message.after_sales_terms,
        service_outlets,
        battery_id: violations.optional_text(&field("battery_id"), &message.battery_id, 60),
        manufacturer: violations.optional_text(&field("manufacturer"), &message.manufacturer, 200),
        language: violations.optional_text(&field("language"), &message.language, 35),
        standard: violations.optional_text(&field("standard"), &message.standard, 60),
        mandate: message
            .mandate
            .map(|stated| decode_mandate(violations, &field("mandate"), stated)),
        odometer_readings: decode_printed_readings(
            violations,
            &field("odometer_readings"),
            message.odometer_readings,
        ),
        inspection_result: message.inspection_result.map(|result| {
            decode_inspection_result(violations, &field("inspection_result"), &result)
        }),
    }
}

fn decode_printed_readings(
    violations: &mut Violations,
    path: &str,
    messages: Vec<pb::PrintedReading>,
) -> Vec<PrintedReading> {
    violations.check(messages.len() <= MAX_PRINTED_READINGS, path, || {
        FieldFault::too_many(
            MAX_PRINTED_READINGS,
            format!("has more than {MAX_PRINTED_READINGS} entries"),
        )
    });

    let mut readings = Vec::new();
    for (index, message) in messages.into_iter().take(MAX_PRINTED_READINGS).enumerate() {
        let date = violations.day(&format!("{path}[{index}].date"), message.date);

        let odometer_field = format!("{path}[{index}].odometer");
        let odometer = violations
            .required(&odometer_field, message.odometer)
            .and_then(|odometer| {
                wire::parse_odometer(&odometer)
                    .map_err(|problem| violations.add(odometer_field, problem))
                    .ok()
            });

        if let (Some(date), Some(odometer)) = (date, odometer) {
            readings.push(PrintedReading { date, odometer });
        }
    }
    readings
}

fn decode_mandate(violations: &mut Violations, path: &str, message: pb::Mandate) -> Mandate {
    let field = |name: &str| format!("{path}.{name}");
    let scopes = message
        .scopes
        .iter()
        .enumerate()
        .filter_map(|(index, scope)| {
            violations
                .enumeration(&field(&format!("scopes[{index}]")), *scope)
                .and_then(decode_mandate_scope)
        })
        .take(8)
        .collect();
    Mandate {
        exporter: violations.credit_code(&field("exporter_code"), &message.exporter_code),
        agent: violations.credit_code(&field("agent_code"), &message.agent_code),
        scopes,
        from: violations.optional_day(&field("valid_from"), message.valid_from),
        until: violations.optional_day(&field("valid_until"), message.valid_until),
    }
}

fn encode_mandate(stated: Mandate) -> pb::Mandate {
    pb::Mandate {
        exporter_code: stated.exporter,
        agent_code: stated.agent,
        scopes: stated
            .scopes
            .into_iter()
            .map(|scope| encode_mandate_scope(scope).into())
            .collect(),
        valid_from: encode_day(stated.from),
        valid_until: encode_day(stated.until),
    }
}

pub(crate) fn encode_document(document: Document) -> pb::Document {
    let issuer_kind = ISSUERS
        .iter()
        .find(|(_, kind)| *kind == document.issuer_kind);
    pb::Document {
        document_id: document.id.to_string(),
        kind: encode_document_kind(document.kind).into(),
        code: document.code,
        number: document.number,
        issuer: document.issuer,
        issuer_kind: issuer_kind.map_or(0, |(kind, _)| (*kind).into()),
        issued: encode_day(document.issued),
        valid_until: encode_day(document.valid_until),
        sha256: document.sha256,
        media_type: document.media_type,
        size_bytes: document.size_bytes,
        sealed: document.sealed,
        statements: Some(encode_statements(document.statements)),
        attach_time: Some(wire::timestamp(document.attached_at)),
        attached_by: document.attached_by,
        replaced_by: text_or_empty(document.replaced_by),
        file_name: document.file_name,
    }
}

fn encode_statements(stated: DocumentContent) -> pb::Statements {
    pb::Statements {
        owner_name: stated.owner_name,
        vins: stated.vins.iter().map(ToString::to_string).collect(),
        brand: stated.brand,
        model: stated.model,
        first_registered: encode_partial_date(stated.first_registered),
        transfer_pending_export: encode_partial_date(stated.transfer_pending_export),
        destination: text_or_empty(stated.destination),
        engine_number: stated.engine_number,
        colour: stated.colour,
        manufactured: encode_partial_date(stated.manufactured),
        odometer: stated.odometer.map(wire::odometer),
        after_sales_terms: stated.after_sales_terms,
        service_outlets: stated
            .service_outlets
            .into_iter()
            .map(|outlet| pb::ServiceOutlet {
                provider: outlet.provider,
                address: outlet.address,
                country: text_or_empty(outlet.country),
            })
            .collect(),
        battery_id: stated.battery_id,
        manufacturer: stated.manufacturer,
        language: stated.language,
        standard: stated.standard,
        mandate: stated.mandate.map(encode_mandate),
        inspection_result: stated.inspection_result.map(encode_inspection_result),
        odometer_readings: stated
            .odometer_readings
            .into_iter()
            .map(|reading| pb::PrintedReading {
                date: encode_day(Some(reading.date)),
                odometer: Some(wire::odometer(reading.odometer)),
            })
            .collect(),
    }
}
