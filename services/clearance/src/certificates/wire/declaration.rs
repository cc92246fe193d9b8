//! Converts export declarations from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_border::declaration::{LineDecision, Stage, Step};
use tongguan_border::demands::encode_demands;
use tongguan_border::wire::{encode_comparisons, encode_decision};
use tongguan_cars::evidence::encode_findings;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{FieldFault, half_width};

use super::background::encode_decision_about_car;
use super::exits::MAX_PORT_CHARS;
use super::verified::{decode_observed_values, normalise_scanned_code};
use super::warnings::{encode_caveat, warn_of_other_exit};
use super::{
    MAX_CUSTOMS_OFFICE_CHARS, MAX_REASON_CHARS, MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS,
    decode_hold, decode_override_reason, encode_state,
};
use crate::cases::wire::requests::is_commodity_code;
use crate::certificates::service::border_facts::list_reasons_of_caveats;
use crate::certificates::service::declaration::{
    CarName, DeclarationAction, DeclarationLine, DeclarationRequest, DeclarationStatus,
    DeclaredCar, ExportDeclaration,
};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::licences::{Batch, MAX_VEHICLES, OfficialNumbers};
use crate::licences::wire::encode_number_warnings;
use crate::wire::numbers::{MAX_NUMBER_CHARS, decode_declaration_number};
use crate::wire::{decode_request_id, text_or_empty};

/// Several times the length of a real one.
const MAX_QR_TEXT_CHARS: usize = 8_000;

pub(crate) fn decode_check(
    message: pb::CheckExportDeclarationRequest,
) -> Result<DeclarationRequest, Invalid> {
    decode_request(
        Violations::default(),
        String::new(),
        message.declaration,
        DeclarationAction::Check,
    )
}

pub(crate) fn decode_reservation(
    message: pb::ReserveExportDeclarationRequest,
) -> Result<DeclarationRequest, Invalid> {
    let mut violations = Violations::default();
    let action = DeclarationAction::Reserve {
        duration: decode_hold(&mut violations, message.hold),
        customs_office: violations.optional_text(
            "customs_office",
            &message.customs_office,
            MAX_CUSTOMS_OFFICE_CHARS,
        ),
        consignment: violations.optional_text(
            "unique_consignment_reference",
            &message.unique_consignment_reference,
            MAX_UNIQUE_CONSIGNMENT_REFERENCE_CHARS,
        ),
    };
    decode_request(violations, message.request_id, message.declaration, action)
}

pub(crate) fn decode_clearance(
    message: pb::ClearExportDeclarationRequest,
) -> Result<DeclarationRequest, Invalid> {
    decode_request(
        Violations::default(),
        message.request_id,
        message.declaration,
        DeclarationAction::Clear,
    )
}

pub(crate) fn decode_cancellation(
    message: pb::CancelExportReservationRequest,
) -> Result<DeclarationRequest, Invalid> {
    let mut violations = Violations::default();
    let reason = violations.optional_text("reason", &message.reason, MAX_REASON_CHARS);
    decode_request(
        violations,
        message.request_id,
        message.declaration,
        DeclarationAction::Cancel { reason },
    )
}

pub(crate) fn decode_exit(
    message: pb::RecordDeclarationExitRequest,
) -> Result<DeclarationRequest, Invalid> {
    let mut violations = Violations::default();
    let action = DeclarationAction::RecordExit {
        // Without a day, the request is refused together with its other faults.
        date: violations
            .day("date", message.date)
            .unwrap_or(time::Date::MIN),
        port: violations.optional_text("port", &message.port, MAX_PORT_CHARS),
    };
    decode_request(violations, message.request_id, message.declaration, action)
}

fn decode_request(
    mut violations: Violations,
    request_id: String,
    message: Option<pb::ExportDeclaration>,
    action: DeclarationAction,
) -> Result<DeclarationRequest, Invalid> {
    let request_id = decode_request_id(&mut violations, request_id);
    let declaration = violations.required("declaration", message).map(|message| {
        violations.within("declaration", |violations| {
            decode_declaration(violations, message, action.step())
        })
    });

    Ok(DeclarationRequest {
        request_id,
        declaration: violations.finish_with(declaration)?,
        action,
    })
}

fn decode_declaration(
    violations: &mut Violations,
    message: pb::ExportDeclaration,
    step: Step,
) -> ExportDeclaration {
    let mut declaration = ExportDeclaration {
        number: decode_declaration_number(
            violations,
            "declaration_number",
            &message.declaration_number,
        ),
        licence_number: violations
            .text("licence_number", &message.licence_number, MAX_NUMBER_CHARS)
            .chars()
            .map(half_width)
            .collect(),
        exporter: String::new(),
        destination: None,
        commodity_code: String::new(),
        quantity: message.quantity,
        cars: Vec::new(),
        accepts_test: message.accept_test,
    };

    if step.compares() || !message.exporter_code.is_empty() {
        declaration.exporter = violations.credit_code("exporter_code", &message.exporter_code);
    }
    if step.compares() {
        declaration.destination = violations.parse("destination", &message.destination);
        violations.check(
            is_commodity_code(&message.commodity_code),
            "commodity_code",
            || {
                FieldFault::invalid_commodity_code("is not ten digits")
                    .or_required(&message.commodity_code)
            },
        );
        declaration.commodity_code = message.commodity_code;
        violations.check(message.quantity > 0, "quantity", FieldFault::missing);
    }

    let count = message.cars.len();
    if count > MAX_VEHICLES || count == 0 && step.compares() {
        let description = format!("has {count} cars; a licence has 1 to {MAX_VEHICLES}");
        violations.add(
            "cars",
            FieldFault::wrong_count(count, 1, MAX_VEHICLES, description),
        );
        return declaration;
    }
    for (row, car) in message.cars.into_iter().enumerate() {
        let car = violations.within(format_args!("cars[{row}]"), |violations| {
            decode_car(violations, car)
        });
        declaration.cars.extend(car);
    }
    declaration
}

fn decode_car(violations: &mut Violations, message: pb::DeclaredCar) -> Option<DeclaredCar> {
    use pb::declared_car::Car;

    let name = match message.car {
        Some(Car::Vin(vin)) => violations.parse("vin", &vin).map(CarName::Vin),
        Some(Car::QrText(text)) => {
            violations.check(text.len() <= MAX_QR_TEXT_CHARS, "qr_text", || {
                FieldFault::too_long(
                    MAX_QR_TEXT_CHARS,
                    "is too long for the text of a certificate",
                )
            });
            Some(CarName::QrText(normalise_scanned_code(text)))
        }
        None => {
            violations.add(
                "vin",
                FieldFault::required("is required, unless qr_text names the car"),
            );
            None
        }
    };
    let seen = decode_observed_values(violations, message.seen);
    let override_reason = decode_override_reason(violations, &message.override_reason);
    Some(DeclaredCar {
        name: name?,
        seen,
        override_reason,
    })
}

impl From<DeclarationStatus> for pb::DeclarationStatus {
    fn from(status: DeclarationStatus) -> Self {
        let decision = &status.decision;
        let skipped = decision.list_skipped_lines(status.step).into_iter();
        let own_reservations =
            status
                .lines
                .iter()
                .zip(&decision.lines)
                .filter_map(|(line, decided)| match &line.issued.as_ref()?.state {
                    CertificateState::Reserved { reservation }
                        if decided.stage == Some(Stage::Reserved) =>
                    {
                        Some(reservation.until)
                    }
                    _ => None,
                });
        let mut warnings = encode_number_warnings(OfficialNumbers {
            declaration: &status.number,
            ..OfficialNumbers::default()
        });
        warnings.extend(status.has_other_exit.then(warn_of_other_exit));

        Self {
            decision: Some(encode_decision(&decision.whole())),
            state: encode_stage(decision.stage()).into(),
            next_call: decision.next_step().map_or("", Step::method).to_owned(),
            reservation_expire_time: own_reservations.min().map(wire::timestamp),
            skipped_vins: skipped
                .filter_map(|index| Some(status.lines[index].vin?.to_string()))
                .collect(),
            warnings,
            licence: status.licence.and_then(encode_licence),
            cars: status
                .lines
                .into_iter()
                .zip(&decision.lines)
                .map(|(line, decided)| encode_line(line, decided))
                .collect(),
        }
    }
}

fn encode_licence(batch: Batch) -> Option<pb::DeclaredLicence> {
    let licence = batch.licence?;
    Some(pb::DeclaredLicence {
        licence_number: licence.number,
        exporter_code: batch.exporter,
        exporter_name: batch.exporter_name,
        destination: batch.destination.to_string(),
        commodity_code: batch.commodity_code,
        quantity: licence.quantity,
        valid_until: Some(wire::date(licence.valid_until.into())),
    })
}

fn encode_line(line: DeclarationLine, decided: &LineDecision) -> pb::DeclarationLine {
    let issued = line.issued.as_ref();
    let background = line.background.as_ref();
    let caveats = list_reasons_of_caveats(&line.caveats).into_iter();
    pb::DeclarationLine {
        row: line.row.map(|row| row as u32),
        vin: text_or_empty(line.vin),
        decision: Some(encode_decision_about_car(&decided.decision, background)),
        demands: background.map_or_default(|background| encode_demands(&background.basis.demands)),
        state: encode_stage(decided.stage).into(),
        certificate_id: text_or_empty(issued.map(|issued| issued.id)),
        certificate_state: issued
            .map_or_default(|issued| encode_state(&issued.state))
            .into(),
        case_id: text_or_empty(issued.map(|issued| issued.case)),
        comparisons: encode_comparisons(&line.comparisons),
        car_findings: encode_findings(line.findings),
        warnings: caveats
            .filter(|reason| decided.decision.has(*reason))
            .map(|reason| encode_caveat(&line.caveats, reason))
            .collect(),
    }
}

fn encode_stage(stage: Option<Stage>) -> pb::DeclarationState {
    match stage {
        None => pb::DeclarationState::Unspecified,
        Some(Stage::Open) => pb::DeclarationState::Open,
        Some(Stage::Reserved) => pb::DeclarationState::Reserved,
        Some(Stage::Cleared) => pb::DeclarationState::Cleared,
        Some(Stage::Exited) => pb::DeclarationState::Exited,
    }
}
