//! Decodes requests about cars and their licence batches.

use std::collections::BTreeSet;

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::{decode_facts, decode_page};
use crate::cases::wire::documents::decode_statements;
use crate::cases::wire::paper_report::{ReportHeader, check_paper_report};
use crate::cases::wire::requests::{decode_trip, is_commodity_code};
use crate::domain::cases::document::{MAX_FILE_NAME_CHARS, ServiceOutlet};
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::{DocumentContent, DocumentKind, State};
use crate::domain::licences::BatchState;
use crate::domain::trade::scan::Scan;
use crate::domain::trade::{CarTerms, ListedPrice};
use crate::licences::service::requests::LicenceInput;
use crate::licences::wire::decode_batch_state;
use crate::trade::service::MAX_CARS;
use crate::trade::service::cars::{CarUpdate, NewCar};
use crate::trade::service::inspections::InspectionBooking;
use crate::trade::service::lists::CarQuery;
use crate::trade::wire::enums::decode_stage;

use crate::trade::service::reports::{DeregistrationReport, LicenceReport};
use crate::trade::service::scans::ScanRequest;
use crate::trade::service::views::ViewOptions;
use crate::trade::store::lists::CarFilter;
use crate::trade::store::search::SearchWord;
use crate::wire::numbers::{
    decode_declaration_number, decode_deregistration_number, decode_licence_number,
};
use crate::wire::{decode_override_reason, decode_request_id, decode_uuid};

const MAX_SERVICE_OUTLETS: usize = 50;
const MAX_NAME_CHARS: usize = 200;

/// Checks that a list has at least one item, and not more than a request may have.
pub(crate) fn check_count(violations: &mut Violations, field: &str, count: usize) {
    violations.check((1..=MAX_CARS).contains(&count), field, || {
        FieldFault::wrong_count(
            count,
            1,
            MAX_CARS,
            format!("has {count} items, 1 to {MAX_CARS} are allowed"),
        )
    });
}

fn check_filter_count(violations: &mut Violations, field: &str, count: usize) {
    violations.check(count <= MAX_CARS, field, || {
        FieldFault::too_many(
            MAX_CARS,
            format!("has {count} items, at most {MAX_CARS} are allowed"),
        )
    });
}

pub(crate) fn decode_case_id_list(
    violations: &mut Violations,
    field: &str,
    texts: &[String],
) -> Vec<Uuid> {
    check_count(violations, field, texts.len());

    let mut seen = BTreeSet::new();
    let mut ids = Vec::new();
    for (index, text) in texts.iter().take(MAX_CARS).enumerate() {
        let item = format!("{field}[{index}]");
        if let Some(id) = violations.parse::<Uuid>(&item, text) {
            violations.check(seen.insert(id), &item, || {
                FieldFault::duplicate("is given twice")
            });
            ids.push(id);
        }
    }
    ids
}

/// Decodes the ids of a request that has no other field.
pub(crate) fn decode_case_ids(texts: &[String]) -> Result<Vec<Uuid>, Invalid> {
    let mut violations = Violations::default();
    let ids = decode_case_id_list(&mut violations, "case_ids", texts);
    violations.finish_with(Some(ids))
}

fn decode_commodity_code(violations: &mut Violations, field: &str, text: &str) -> String {
    let code = text.trim();
    violations.check(code.is_empty() || is_commodity_code(code), field, || {
        FieldFault::invalid_commodity_code("is not ten digits")
    });
    code.to_owned()
}

fn decode_listed_price(
    violations: &mut Violations,
    path: &str,
    message: Option<pb::ListedPrice>,
) -> Option<ListedPrice> {
    let pb::ListedPrice { amount, currency } = message?;

    let is_currency = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
    violations.check(is_currency, &format!("{path}.currency"), || {
        FieldFault::wrong_format(
            "CNY",
            "is not a currency code of three capital letters, such as CNY",
        )
    });
    let amount = violations.parse(&format!("{path}.amount"), &amount)?;
    Some(ListedPrice { amount, currency })
}

/// Cars to take on, each decoded or with its errors.
pub(crate) type NewCars = Vec<Result<NewCar, Invalid>>;

pub(crate) fn decode_add_cars(
    message: pb::BatchAddCarsRequest,
) -> Result<(Uuid, NewCars), Invalid> {
    let mut violations = Violations::default();
    let contract = decode_uuid(&mut violations, "contract_id", &message.contract_id);
    check_count(&mut violations, "cars", message.cars.len());
    violations.finish()?;

    Ok((
        contract,
        message.cars.into_iter().map(decode_new_car).collect(),
    ))
}

fn decode_new_car(message: pb::NewCar) -> Result<NewCar, Invalid> {
    let mut violations = Violations::default();
    let vin = violations.parse("vin", &message.vin);
    let terms = CarTerms {
        price: violations.optional_parse("price", &message.price),
        commodity_code: decode_commodity_code(
            &mut violations,
            "commodity_code",
            &message.commodity_code,
        ),
        facts: decode_facts(&mut violations, "facts", message.facts),
        name: violations.optional_text("name", &message.name, MAX_NAME_CHARS),
        listed_price: decode_listed_price(&mut violations, "listed_price", message.listed_price),
        ..CarTerms::default()
    };
    let reference = violations.optional_text("reference", &message.reference, 128);

    Ok(NewCar {
        vin: violations.finish_with(vin)?,
        terms,
        reference,
    })
}

pub(crate) fn decode_car_updates(
    message: pb::BatchUpdateCarsRequest,
) -> Result<Vec<CarUpdate>, Invalid> {
    let mut violations = Violations::default();
    check_count(&mut violations, "cars", message.cars.len());

    let mut updates = Vec::new();
    for (index, car) in message.cars.into_iter().take(MAX_CARS).enumerate() {
        let field = |name: &str| format!("cars[{index}].{name}");
        let mut trip = car.trip.map(|trip| {
            violations.within(format!("cars[{index}]"), |violations| {
                decode_trip(violations, trip)
            })
        });
        let code_of_trip = trip
            .as_mut()
            .map_or_default(|trip| std::mem::take(&mut trip.commodity_code));
        let commodity_code = if car.commodity_code.is_empty() {
            code_of_trip
        } else {
            decode_commodity_code(
                &mut violations,
                &field("commodity_code"),
                &car.commodity_code,
            )
        };

        updates.push(CarUpdate {
            price_etag: car.price_etag,
            case_id: decode_uuid(&mut violations, &field("case_id"), &car.case_id),
            price: violations.optional_parse(&field("price"), &car.price),
            commodity_code,
            trip,
            facts: decode_facts(&mut violations, &field("facts"), car.facts),
            name: violations.optional_text(&field("name"), &car.name, MAX_NAME_CHARS),
            listed_price: decode_listed_price(
                &mut violations,
                &field("listed_price"),
                car.listed_price,
            ),
        });
    }
    violations.finish_with(Some(updates))
}

/// Checks the old and the new credit code.
pub(crate) fn check_company_codes(message: &pb::ReplaceCompanyCodeRequest) -> Result<(), Invalid> {
    let mut violations = Violations::default();
    violations.credit_code("old_code", &message.old_code);
    violations.credit_code("company_code", &message.company_code);
    violations.finish()
}

pub(crate) fn decode_scans(
    message: &pb::BatchAttachScansRequest,
) -> Result<Vec<ScanRequest>, Invalid> {
    let mut violations = Violations::default();
    check_count(&mut violations, "scans", message.scans.len());

    let mut requests = Vec::new();
    for (index, scan) in message.scans.iter().take(MAX_CARS).enumerate() {
        let path = format!("scans[{index}]");
        let contract = violations.optional_parse(&format!("{path}.contract_id"), &scan.contract_id);

        let case_ids_field = format!("{path}.case_ids");
        let mut case_ids = Vec::new();
        if scan.contract_id.is_empty() {
            case_ids = decode_case_id_list(&mut violations, &case_ids_field, &scan.case_ids);
        } else {
            violations.check(scan.case_ids.is_empty(), &case_ids_field, || {
                FieldFault::contradictory("must be empty if contract_id is given")
            });
        }

        requests.push(ScanRequest {
            scan: decode_scan(&mut violations, &path, scan),
            case_ids,
            contract,
        });
    }
    violations.finish_with(Some(requests))
}

fn decode_scan(violations: &mut Violations, path: &str, message: &pb::Scan) -> Scan {
    let field = |name: &str| format!("{path}.{name}");
    let kind = DocumentKind::from_code(&message.code);

    let is_code_char =
        |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '_';
    let is_code = (1..=64).contains(&message.code.len()) && message.code.chars().all(is_code_char);
    violations.check(is_code, &field("code"), || {
        FieldFault::wrong_format(
            "sales-contract",
            "is not a document code (1 to 64 of a-z, 0-9, - and _)",
        )
    });
    violations.check(kind != DocumentKind::Mandate, &field("code"), || {
        FieldFault::malformed("names a mandate, whose terms only AttachDocument takes")
    });

    let sha256 = message.sha256.to_ascii_lowercase();
    let is_hash = sha256.len() == 64 && sha256.bytes().all(|byte| byte.is_ascii_hexdigit());
    let refers_to_stored_inspection = sha256.is_empty() && kind == DocumentKind::InspectionReport;
    violations.check(
        is_hash || refers_to_stored_inspection,
        &field("sha256"),
        || FieldFault::invalid_sha256("is not 64 hexadecimal digits"),
    );

    let issued = violations.optional_day(&field("issued"), message.issued);
    let valid_until = violations.optional_day(&field("valid_until"), message.valid_until);
    if let (Some(first), Some(last)) = (issued, valid_until) {
        violations.check(first <= last, &field("valid_until"), || {
            FieldFault::too_early(
                last,
                first,
                format!("{last} is before the date of issue {first}"),
            )
        });
    }

    let issuer = if kind == DocumentKind::AfterSalesConfirmation {
        violations.text(&field("issuer"), &message.issuer, 200)
    } else {
        violations.optional_text(&field("issuer"), &message.issuer, 200)
    };

    Scan {
        sha256,
        code: message.code.clone(),
        sealed: message.sealed,
        file_name: violations.optional_text(
            &field("file_name"),
            &message.file_name,
            MAX_FILE_NAME_CHARS,
        ),
        issuer,
        number: violations.optional_text(&field("number"), &message.number, 100),
        issued,
        valid_until,
        statements: DocumentContent {
            service_outlets: decode_service_outlets(
                violations,
                &field("service_outlets"),
                &message.service_outlets,
            ),
            ..decode_paper_report(violations, path, message)
        },
    }
}

/// Decodes the statements of a scan, which only a report on paper has.
fn decode_paper_report(
    violations: &mut Violations,
    path: &str,
    scan: &pb::Scan,
) -> DocumentContent {
    let Some(message) = &scan.statements else {
        return DocumentContent::default();
    };

    violations.required(
        &format!("{path}.statements.inspection_result"),
        message.inspection_result.as_ref(),
    );
    violations.check(
        !scan.sha256.is_empty(),
        &format!("{path}.sha256"),
        FieldFault::missing,
    );
    violations.check(
        scan.case_ids.len() == 1,
        &format!("{path}.case_ids"),
        || FieldFault::too_many(1, "must name one case, because a report is about one car"),
    );

    let mut statements = decode_statements(violations, path, message.clone());
    let header = ReportHeader {
        code: &scan.code,
        issuer: &scan.issuer,
        number: &scan.number,
        has_date: scan.issued.is_some(),
    };
    check_paper_report(violations, path, &header, &mut statements);
    statements
}

fn decode_service_outlets(
    violations: &mut Violations,
    path: &str,
    messages: &[pb::ServiceOutlet],
) -> Vec<ServiceOutlet> {
    violations.check(messages.len() <= MAX_SERVICE_OUTLETS, path, || {
        FieldFault::too_many(
            MAX_SERVICE_OUTLETS,
            format!("has more than {MAX_SERVICE_OUTLETS} entries"),
        )
    });

    let mut outlets = Vec::new();
    for (index, outlet) in messages.iter().take(MAX_SERVICE_OUTLETS).enumerate() {
        let field = |name: &str| format!("{path}[{index}].{name}");
        outlets.push(ServiceOutlet {
            provider: violations.text(&field("provider"), &outlet.provider, 200),
            address: violations.text(&field("address"), &outlet.address, 300),
            country: violations.optional_parse(&field("country"), &outlet.country),
        });
    }
    outlets
}

pub(crate) fn decode_booking(
    message: &pb::BatchRequestInspectionsRequest,
) -> Result<InspectionBooking, Invalid> {
    let mut violations = Violations::default();
    let booking = InspectionBooking {
        case_ids: decode_case_id_list(&mut violations, "case_ids", &message.case_ids),
        body: violations.credit_code("inspection_body", &message.inspection_body),
        due: violations.optional_day("due", message.due),
    };
    violations.finish_with(Some(booking))
}

pub(crate) fn decode_car_query(message: pb::ListCarsRequest) -> Result<CarQuery, Invalid> {
    let mut violations = Violations::default();
    let stage = violations
        .optional_enumeration("stage", message.stage)
        .and_then(decode_stage);
    let state = violations
        .optional_enumeration::<pb::CaseState>("case_state", message.case_state)
        .and_then(|state| State::from_name(state.as_str_name().trim_start_matches("CASE_STATE_")));
    let search = violations.optional_text("query", &message.query, 100);
    check_filter_count(&mut violations, "vins", message.vins.len());
    check_filter_count(&mut violations, "case_ids", message.case_ids.len());

    let exporter = violations.optional_text("exporter_code", &message.exporter_code, 18);
    let mut filter = CarFilter {
        exporter,
        contract: violations.optional_parse("contract_id", &message.contract_id),
        words: search.split_whitespace().map(SearchWord::new).collect(),
        with_certificate: message.with_certificate,
        state,
        vins: violations.parse_each("vins", &message.vins, MAX_CARS),
        ..CarFilter::default()
    };
    for (index, text) in message.case_ids.iter().take(MAX_CARS).enumerate() {
        let field = format!("case_ids[{index}]");
        filter
            .case_ids
            .push(decode_uuid(&mut violations, &field, text));
    }
    violations.finish()?;

    Ok(CarQuery {
        only_suspended: message.only_suspended,
        only_differing: message.only_differing,
        with_expired: message.with_expired,
        only_latest: message.only_latest,
        filter,
        stage,
        options: ViewOptions {
            with_tasks: message.with_tasks,
            with_charges: message.with_charges,
            is_fresh: false,
        },
        page: decode_page(message.page_token, message.page_size),
    })
}

pub(crate) fn decode_batch_state_filter(number: i32) -> Result<Option<BatchState>, Invalid> {
    let mut violations = Violations::default();
    let state = violations.optional_enumeration("state", number);
    violations.finish()?;
    Ok(state.and_then(decode_batch_state))
}

pub(crate) fn decode_licence_report(
    message: pb::ReportLicenceRequest,
) -> Result<LicenceReport, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let batch_id = decode_uuid(&mut violations, "batch_id", &message.batch_id);
    let number = decode_licence_number(&mut violations, &message.licence_number);
    let override_reason = decode_override_reason(&mut violations, &message.override_reason);
    let issuer = violations.optional_text("issuer", &message.issuer, 200);
    let valid_until = violations.optional_day("valid_until", message.valid_until);
    let issued = violations.day("issued", message.issued);

    Ok(LicenceReport {
        request_id,
        batch_id,
        override_reason,
        record: LicenceInput {
            number,
            issuer,
            issued: violations.finish_with(issued)?,
            valid_until,
            quantity: message.quantity,
            simulated: false,
        },
    })
}

pub(crate) fn decode_exit_report(
    message: &pb::BatchReportExitsRequest,
) -> Result<(Vec<Uuid>, VehicleExit), Invalid> {
    let mut violations = Violations::default();
    let ids = decode_case_id_list(&mut violations, "case_ids", &message.case_ids);
    let declaration = decode_declaration_number(
        &mut violations,
        "declaration_number",
        &message.declaration_number,
    );
    let port = violations.optional_text("port", &message.port, 100);
    let date = violations.day("date", message.date);

    let exit = VehicleExit {
        date: violations.finish_with(date)?,
        declaration,
        port,
    };
    Ok((ids, exit))
}

pub(crate) fn decode_deregistration_report(
    message: &pb::BatchReportDeregistrationsRequest,
) -> Result<DeregistrationReport, Invalid> {
    let mut violations = Violations::default();
    let case_ids = decode_case_id_list(&mut violations, "case_ids", &message.case_ids);
    let document = decode_deregistration_number(&mut violations, &message.document);
    let date = violations.day("date", message.date);

    Ok(DeregistrationReport {
        case_ids,
        date: violations.finish_with(date)?,
        document,
    })
}

/// Decodes the id of a batch and the corrected number of its licence.
pub(crate) fn decode_licence_correction(
    batch_id: &str,
    number: &str,
) -> Result<(Uuid, String), Invalid> {
    let mut violations = Violations::default();
    let id = decode_uuid(&mut violations, "batch_id", batch_id);
    let number = decode_licence_number(&mut violations, number);
    violations.finish_with(Some((id, number)))
}

/// An officer must give a reason. An exporter may leave it out.
pub(crate) fn decode_reason_for_taking_back(
    reason: &str,
    is_officer: bool,
) -> Result<String, Invalid> {
    if reason.trim().is_empty() && !is_officer {
        return Ok(String::new());
    }
    let mut violations = Violations::default();
    let reason =
        crate::wire::decode_reason(&mut violations, reason, if is_officer { 10 } else { 1 });
    violations.finish_with(Some(reason))
}

/// Decodes the id of a case and the corrected number of its declaration.
pub(crate) fn decode_exit_correction(
    message: &pb::CorrectReportedExitRequest,
) -> Result<(Uuid, String), Invalid> {
    let mut violations = Violations::default();
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let number = decode_declaration_number(
        &mut violations,
        "declaration_number",
        &message.declaration_number,
    );
    violations.finish_with(Some((id, number)))
}

/// Decodes the id of a case and the corrected number of its deregistration document.
pub(crate) fn decode_deregistration_correction(
    message: &pb::CorrectDeregistrationRequest,
) -> Result<(Uuid, String), Invalid> {
    let mut violations = Violations::default();
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let number = decode_deregistration_number(&mut violations, &message.document);
    violations.finish_with(Some((id, number)))
}
