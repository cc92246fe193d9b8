//! The list of certificates, and the page that shows one in its current state.

use askama::Template;
use serde::Deserialize;
use tongguan_api::clearance::v1::certificate::{self, State};
use tongguan_api::clearance::v1::{
    Case, CaseState, Certificate, CertificateCheck, CheckCertificateRequest, ListCarsRequest,
};
use tongguan_border::headline::read_headline;
use tongguan_language::Language;
use tongguan_language::headline::{Headline, HeadlineKind};

use super::archive::write_archive;
use super::selection::{
    CarRow, awaits_deregistration, awaits_exit, fetch_selected_cars, format_car_name,
    name_cars_for_file,
};
use super::success_notice_from_query;
use crate::address::{self, Address as _};
use crate::api::{default_if_refused, refusal_error};
use crate::border::CertificateCheckExt as _;
use crate::cases::CaseExt as _;
use crate::content::download_response;
use crate::documents::DocumentNames;
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::{TEXTS, text};

const PAGE_SIZE: i32 = 100;

/// The state of a certificate in words, with the style class for its colour.
pub(super) struct CertificateStateLabel {
    pub(super) label: &'static str,
    pub(super) class: &'static str,
    /// What the state means, in one sentence.
    pub(super) meaning: &'static str,
}

impl CertificateStateLabel {
    /// The style class, which is never green for a test certificate.
    pub(super) fn class_under(&self, headline: &Headline) -> &'static str {
        let may_be_test = matches!(
            headline.kind,
            HeadlineKind::Test | HeadlineKind::NoAuthorityKnown
        );
        if may_be_test && self.class == "done" {
            "waiting"
        } else {
            self.class
        }
    }

    pub(super) fn new(state: State, locale: &Locale) -> Self {
        let meaning = TEXTS.for_code("shipping-certificate", state.as_str_name());

        Self {
            label: locale.certificate_state_label(state.as_str_name()),
            class: match state {
                State::Live => "done",
                State::Reserved => "waiting",
                State::Suspended | State::Revoked | State::Expired => "blocked",
                State::Used | State::Superseded | State::Unspecified => "",
            },
            meaning: meaning.map_or("", |message| message.text(locale.language)),
        }
    }
}

struct CertificateRow {
    car: CarRow,
    certificate_id: String,
    state: CertificateStateLabel,
    progress: &'static str,
    last_day: String,
}

#[derive(Template)]
#[template(path = "shipping/certificates.html")]
struct CertificateListPage {
    layout: Layout,
    notice: String,
    search: String,
    rows: Vec<CertificateRow>,
    /// True if the service is about to issue more certificates.
    is_issuing: bool,
    has_cars_to_leave: bool,
    has_cars_to_deregister: bool,
    /// Link to the next page; empty on the last one.
    next_page: String,
}

/// Shows one page of the cars that have a certificate, and whether more certificates are about to be issued.
pub(super) async fn list_certificates(_: address::Certificates, context: PageContext) -> Page {
    let request = &context.request;
    let locale = request.locale();
    let search = request.field("search");

    // This comes first, so that a certificate that is issued between the two calls is not missed.
    let licensed_query = ListCarsRequest {
        page_size: 1,
        case_state: CaseState::Licensed.into(),
        ..context.own_cars_query()
    };
    let uncertified = context.gateway.call(&licensed_query).await?.cars;

    let certified_query = ListCarsRequest {
        page_size: PAGE_SIZE,
        page_token: request.field("page").to_owned(),
        with_certificate: true,
        query: search.to_owned(),
        ..context.own_cars_query()
    };
    let response = context.gateway.call(&certified_query).await?;

    let rows = response.cars.iter().map(|car| CertificateRow {
        car: CarRow::new(car, &locale),
        certificate_id: car.certificate_id.clone(),
        state: CertificateStateLabel::new(car.certificate_state(), &locale),
        progress: describe_exit_status(car.case_state(), locale.language),
        last_day: locale.format_day(
            car.certificate_last_day
                .as_ref()
                .filter(|_| car.certificate_state() != State::Revoked),
        ),
    });
    let next_page = match response.next_page_token.as_str() {
        "" => String::new(),
        token => address::Certificates
            .with_query(&[("search", search), ("page", token)])
            .to_string(),
    };

    Ok(render_page(&CertificateListPage {
        layout: context.layout("certificates"),
        notice: success_notice_from_query(&context),
        search: search.to_owned(),
        rows: rows.collect(),
        is_issuing: !uncertified.is_empty(),
        has_cars_to_leave: response.cars.iter().any(awaits_exit)
            && super::reports_own_steps(&context).await?,
        has_cars_to_deregister: response.cars.iter().any(awaits_deregistration),
        next_page,
    }))
}

/// What happened to the car after the use of its certificate; empty if nothing did.
fn describe_exit_status(state: CaseState, language: Language) -> &'static str {
    match state {
        CaseState::Exited => text!(language, "console-case-state-exited"),
        CaseState::Deregistered => text!(language, "console-case-state-deregistered"),
        _ => "",
    }
}

/// Downloads the PDFs of the chosen cars' certificates as one ZIP.
pub(super) async fn download_archive(_: address::CertificateArchive, context: PageContext) -> Page {
    let mut cars = fetch_selected_cars(&context).await?;
    cars.retain(|car| !car.certificate_id.is_empty());

    let mut files = Vec::new();
    for car in &cars {
        let certificate = context
            .gateway
            .get_certificate_with_pdf(&car.certificate_id)
            .await?;
        let name = name_certificate_file(&certificate, context.request.language);
        files.push((name, certificate.pdf));
    }
    if files.is_empty() {
        let message = text!(context.request.language, "shipping-no-valid-certificate");
        return Err(refusal_error(400, message));
    }

    let title = text!(context.request.language, "shipping-certificates");
    let name = format!("{title} {}.zip", name_cars_for_file(&cars));
    Ok(download_response(
        "application/zip",
        &name,
        write_archive(&files)?,
    ))
}

pub(in crate::pages) fn name_certificate_file(
    certificate: &Certificate,
    language: Language,
) -> String {
    let record: SignedRecord = serde_json::from_str(&certificate.record_json).unwrap_or_default();
    format!(
        "{} {}.pdf",
        text!(language, "console-certificate"),
        record.vehicle.vin
    )
}

/// What the page shows of the signed record. A newer issuer may have added fields.
#[derive(Default, Deserialize)]
#[serde(default)]
struct SignedRecord {
    issuer: String,
    vehicle: SignedVehicle,
    destination: String,
    decision: SignedDecision,
    exporter: String,
    licence_number: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct SignedVehicle {
    vin: String,
    make: String,
    model: String,
    model_year: u32,
    first_registration: String,
    engine_tail: String,
    battery_tail: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct SignedDecision {
    outcome: String,
}

#[derive(Template)]
#[template(path = "shipping/certificate.html")]
struct CertificatePage {
    layout: Layout,
    certificate: Certificate,
    state: CertificateStateLabel,
    car_name: String,
    vin: String,
    /// Labels and values.
    values: Vec<(&'static str, String)>,
    /// The documents that are still needed after the licence, each with who supplies it.
    conditions: Vec<(String, String)>,
    /// The QR code as an SVG element; empty if the certificate has none.
    qr_code: String,
    /// The default if the user may not read the case.
    case: Case,
    check: CertificateCheck,
    /// True if the user reports the exit, and not customs.
    reports_exit: bool,
    today: String,
}

impl CertificatePage {
    /// True if nobody can use the certificate at a border as it is now.
    fn is_unusable(&self) -> bool {
        !matches!(
            self.certificate.state(),
            State::Live | State::Reserved | State::Used
        )
    }

    fn awaits_exit(&self) -> bool {
        !self.is_unusable()
            && matches!(
                self.case.state(),
                CaseState::Certified | CaseState::Reserved
            )
    }

    /// True if the car may have left before the certificate expired.
    fn has_expired(&self) -> bool {
        self.certificate.state() == State::Expired
    }

    /// True also if the certificate is suspended only because its last day to ship has passed.
    fn has_lapsed(&self) -> bool {
        self.has_expired() || self.case.missed_last_day
    }

    fn awaits_deregistration(&self) -> bool {
        self.case.state() == CaseState::Exited
    }

    fn is_used(&self) -> bool {
        self.certificate.state() == State::Used
    }
}

/// Shows a certificate with its current state, QR code and signed values. A customs officer also gets the actions that are
/// allowed now.
pub(super) async fn show_certificate(
    address::Certificate(id): address::Certificate,
    context: PageContext,
) -> Page {
    let locale = context.request.locale();
    let certificate = context.gateway.get_certificate(validate_id(&id)?).await?;

    let check = if context.user.has_scope("clearance.customs") {
        let request = CheckCertificateRequest {
            certificate_id: id.clone(),
            seen: None,
            accept_test: context.request.is_demo,
        };
        context.gateway.call(&request).await?
    } else {
        CertificateCheck::default()
    };

    let case = default_if_refused(
        context
            .gateway
            .get_case_with_findings(&certificate.case_id)
            .await,
    )?;
    let exporter = case.exporter.clone().unwrap_or_default();
    let context = context.for_exporter(&exporter.code);

    let conditions = list_outstanding_documents(&context, &case).await;

    let record: SignedRecord = serde_json::from_str(&certificate.record_json).unwrap_or_default();
    let vehicle = &record.vehicle;

    Ok(render_page(&CertificatePage {
        layout: context.layout("certificates"),
        state: CertificateStateLabel::new(certificate.state(), &locale),
        car_name: format_car_name(&vehicle.make, &vehicle.model, vehicle.model_year, &locale),
        vin: vehicle.vin.clone(),
        values: list_certificate_details(&record, &certificate, &case, &locale),
        conditions,
        qr_code: draw_qr_code(&certificate.qr_text),
        today: context.user.today.clone(),
        reports_exit: context.user.has_scope("clearance.submit")
            && super::reports_own_steps(&context).await?,
        certificate,
        case,
        check,
    }))
}

/// The documents that a case still needs, each as its name and who supplies it.
async fn list_outstanding_documents(context: &PageContext, case: &Case) -> Vec<(String, String)> {
    let Some(decision) = &case.decision else {
        return Vec::new();
    };

    let language = context.request.language;
    let names = DocumentNames::fetch(&context.gateway, language, &case.destination).await;
    decision
        .missing_documents
        .iter()
        .map(|document| (names.name_of(&document.code), names.supplier_of(document)))
        .collect()
}

/// The code as an SVG element; empty if there is no text.
pub(super) fn draw_qr_code(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    tongguan_certificate::qr::to_svg(text).unwrap_or_default()
}

/// The values of the certificate and of the steps after it, without those that it lacks.
fn list_certificate_details(
    record: &SignedRecord,
    certificate: &Certificate,
    case: &Case,
    locale: &Locale,
) -> Vec<(&'static str, String)> {
    let language = locale.language;
    let vehicle = &record.vehicle;

    let outcome = TEXTS
        .for_code("certificate-summary", &record.decision.outcome)
        .map_or("", |message| message.text(language));

    // The case knows the last day only of its latest certificate.
    let end = case
        .certificate_end
        .as_ref()
        .filter(|_| case.certificate_id == certificate.certificate_id);
    let term = match end.and_then(|end| end.last_day) {
        Some(day) => (
            text!(language, "certificate-last-day"),
            locale.format_day(Some(&day)),
        ),
        None => (
            text!(language, "shipping-certificate-ends"),
            locale.format_timestamp(certificate.expire_time.as_ref()),
        ),
    };
    let first_registration = match vehicle.first_registration.as_str() {
        "" => String::new(),
        day => locale.format_date(day),
    };
    let kind = read_headline(certificate.headline.as_ref(), certificate.simulated).kind;
    let issuer = if certificate.simulated && kind == HeadlineKind::ExportersStatement {
        text!(language, "certificate-issuer-is-exporter")
    } else {
        &record.issuer
    };

    let mut values = vec![
        (text!(language, "certificate-decision"), outcome.to_owned()),
        (
            text!(language, "certificate-destination"),
            locale.country_name(&record.destination).to_owned(),
        ),
        term,
        (
            text!(language, "console-field-licence-number"),
            record.licence_number.clone(),
        ),
        (
            text!(language, "certificate-first-registration"),
            first_registration,
        ),
        (
            text!(language, "certificate-engine-tail"),
            vehicle.engine_tail.clone(),
        ),
        (
            text!(language, "certificate-battery-tail"),
            vehicle.battery_tail.clone(),
        ),
        (
            text!(language, "shipping-exporter"),
            case.exporter_name().to_owned(),
        ),
        (
            text!(language, "exporter-company-code"),
            record.exporter.clone(),
        ),
        (text!(language, "certificate-issuer"), issuer.to_owned()),
        (
            text!(language, "certificate-issued"),
            locale.format_timestamp(certificate.issue_time.as_ref()),
        ),
        (
            text!(language, "shipping-exit-day"),
            locale.format_day(case.exited.as_ref()),
        ),
        (
            text!(language, "shipping-deregistration-day"),
            locale.format_day(case.deregistered.as_ref()),
        ),
    ];
    values.retain(|(_, value)| !value.is_empty());
    values
}
