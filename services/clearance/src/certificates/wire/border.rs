//! Converts searches, corrections, declaration data and import reports from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::SeenOnCar;
use tongguan_rpc::{Invalid, Violations, convert_enum, wire};
use tongguan_vocabulary::{FieldFault, Vin};

use super::verified::{decode_observed_values, normalise_scanned_code};
use super::warnings::warn_of_own_tenant;
use super::{decode_traced_certificate_id, encode_without_envelope};
use crate::cases::service::Page;
use crate::cases::store::list::CaseFilter;
use crate::cases::wire::responses::encode_state;
use crate::certificates::service::find::DeclarationData;
use crate::certificates::service::import::{ImportOutcome, ImportReport, RecordedImport};
use crate::certificates::service::requests::{
    CertificateActionRequest, CorrectDeclarationRequest, ImportReportRequest,
};
use crate::certificates::service::verified::PresentedCertificate;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::wire::numbers::{MAX_NUMBER_CHARS, decode_declaration_number};
use crate::wire::{MAX_REASON_CHARS, decode_reason, decode_request_id, text_or_empty};

pub(crate) fn decode_certificate_filter(
    message: &pb::ListCertificatesRequest,
) -> Result<CaseFilter, Invalid> {
    let mut violations = Violations::default();
    let vin: Option<Vin> = violations.optional_parse("vin", &message.vin);
    let filter = CaseFilter {
        vin: text_or_empty(vin),
        licence: violations.optional_text(
            "licence_number",
            &message.licence_number,
            MAX_NUMBER_CHARS,
        ),
        declaration: violations.optional_text(
            "declaration_number",
            &message.declaration_number,
            MAX_NUMBER_CHARS,
        ),
        ..CaseFilter::default()
    };

    let numbers = [&message.vin, &filter.licence, &filter.declaration];
    violations.check(
        numbers.iter().any(|number| !number.is_empty()),
        "vin",
        || {
            FieldFault::required(
                "is empty, and so are licence_number and declaration_number: give one of them",
            )
        },
    );
    violations.finish()?;
    Ok(filter)
}

fn encode_found_certificate((case, issued): (Case, IssuedCertificate)) -> pb::FoundCertificate {
    let declaration_number = issued
        .state
        .declaration_number()
        .unwrap_or_default()
        .to_owned();
    pb::FoundCertificate {
        certificate: Some(encode_without_envelope(issued)),
        vin: case.vin.to_string(),
        destination: case.destination.to_string(),
        exporter_code: case.exporter.code,
        case_state: encode_state(case.state).into(),
        licence_number: case.licence.map_or_default(|licence| licence.number),
        declaration_number,
    }
}

pub(crate) fn decode_declaration_correction(
    message: pb::CorrectDeclarationRequest,
) -> Result<CorrectDeclarationRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let id = decode_traced_certificate_id(&mut violations, &message.certificate_id);
    let correct_number = decode_declaration_number(
        &mut violations,
        "declaration_number",
        &message.declaration_number,
    );
    let reason = decode_reason(&mut violations, &message.reason, 10);
    violations.finish()?;
    Ok(CorrectDeclarationRequest {
        request_id,
        certificate_id: id,
        correct_number,
        reason,
    })
}

pub(crate) fn decode_undo_use(
    message: pb::UndoUseRequest,
) -> Result<CertificateActionRequest, Invalid> {
    decode_action(message.request_id, &message.certificate_id, &message.reason)
}

pub(crate) fn decode_arrival_to_take_back(
    message: pb::TakeBackArrivalRequest,
) -> Result<CertificateActionRequest, Invalid> {
    decode_action(message.request_id, &message.certificate_id, &message.reason)
}

fn decode_action(
    request_id: String,
    certificate_id: &str,
    reason: &str,
) -> Result<CertificateActionRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, request_id);
    let id = decode_traced_certificate_id(&mut violations, certificate_id);
    let reason = decode_reason(&mut violations, reason, 10);
    violations.finish()?;
    Ok(CertificateActionRequest {
        request_id,
        certificate_id: id,
        reason,
    })
}

impl From<DeclarationData> for pb::DeclarationData {
    fn from(declaration_data: DeclarationData) -> Self {
        let DeclarationData {
            issued,
            case,
            curb_mass_kg: mass,
        } = declaration_data;
        let code = case.trip.commodity_code;
        Self {
            certificate_id: issued.id.to_string(),
            declaration_number: issued
                .state
                .declaration_number()
                .unwrap_or_default()
                .to_owned(),
            hs_code: code.get(..6).unwrap_or_default().to_owned(),
            commodity_code: code,
            net_mass_kg: mass,
            value_usd: Some(case.trip.value_usd).filter(|value| *value > 0),
            customs_office: case.trip.customs_office,
            unique_consignment_reference: case.trip.consignment,
            exporter_code: case.exporter.code,
            exporter_name: case.exporter.name,
            destination: case.destination.to_string(),
            licence_number: case.licence.map_or_default(|licence| licence.number),
            vin: case.vin.to_string(),
        }
    }
}

pub(crate) fn decode_import_report(
    message: pb::ReportImportRequest,
) -> Result<ImportReportRequest, Invalid> {
    use pb::report_import_request::Presented;
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let presented = violations
        .required("presented", message.presented)
        .map(|presented| match presented {
            Presented::QrText(text) => PresentedCertificate::Text(normalise_scanned_code(text)),
            Presented::Cose(cose) => PresentedCertificate::Cose(cose.to_vec()),
        });

    let outcome: Option<ImportOutcome> = violations.enumeration("outcome", message.outcome);
    let is_accepted = outcome == Some(ImportOutcome::Accepted);
    let reason = if is_accepted {
        violations.optional_text("reason", &message.reason, MAX_REASON_CHARS)
    } else {
        decode_reason(&mut violations, &message.reason, 10)
    };
    let seen: SeenOnCar = decode_observed_values(&mut violations, message.seen);

    let (presented, outcome) = violations.finish_with(presented.zip(outcome))?;
    let report = ImportReport {
        outcome,
        reason,
        seen,
    };
    Ok(ImportReportRequest {
        request_id,
        presented,
        report,
    })
}

impl From<RecordedImport> for pb::Export {
    fn from(reported: RecordedImport) -> Self {
        Self {
            import_outcome: reported.outcome.into(),
            import_reason: reported.reason,
            import_report_time: Some(wire::timestamp(reported.at)),
            ..reported.exported.map_or_default(Self::from)
        }
    }
}

convert_enum!(ImportOutcome, pb::ImportOutcome { Accepted Refused OtherCar });

pub(crate) fn encode_found_certificates(
    page: Page<(Case, IssuedCertificate)>,
    is_office_abroad: bool,
) -> pb::ListCertificatesResponse {
    pb::ListCertificatesResponse {
        certificates: page
            .items
            .into_iter()
            .map(encode_found_certificate)
            .collect(),
        next_page_token: page.next,
        warnings: Vec::from_iter(is_office_abroad.then(warn_of_own_tenant)),
    }
}
