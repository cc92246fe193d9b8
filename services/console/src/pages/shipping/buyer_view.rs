//! The page that a buyer opens by a link, without signing in.

pub(super) mod file;

use askama::Template;
use axum::body::Body;
use http::{Response, StatusCode};
use tongguan_api::clearance::v1::certificate::State;
use tongguan_api::clearance::v1::sources::Recorder;
use tongguan_api::clearance::v1::{
    BuyerInspection, BuyerView, ReadBuyerViewRequest, Sources, Stage,
};
use tongguan_border::headline::read_headline;
use tongguan_cars::evidence::has_confirmed_damage;
use tongguan_language::Language;
use tongguan_language::headline::Headline;
use tongguan_language::user_text::quote;
use tongguan_rules::Fact;
use tongguan_vocabulary::evidence::DAMAGE_FOUND;
use tongguan_vocabulary::latin_name_of_make;

use super::buyer_files::FileRow;
use super::certificates::{CertificateStateLabel, draw_qr_code};
use super::selection::{format_car_name, join_car_name};
use crate::address;
use crate::api::ApiError;
use crate::browser_request::BrowserRequest;
use crate::locale::Locale;
use crate::page::render_page;
use crate::pages::PublicContext;
use crate::texts::{TEXTS, message, text};

/// One step of the car's way.
struct Milestone {
    label: &'static str,
    detail: String,
    is_reached: bool,
}

struct ReadingRow {
    day: String,
    kilometres: String,
    source: String,
    is_disputed: bool,
    /// Says that it was taken back, or settled as a mistake.
    status: Option<&'static str>,
}

struct InspectionSummary {
    verdict: String,
    class: &'static str,
    /// Labels and values.
    values: Vec<(&'static str, String)>,
}

#[derive(Template)]
#[template(path = "shipping/buyer.html")]
struct BuyerPage {
    reader: Locale,
    is_demo: bool,

    view: BuyerView,
    /// Absent for a real car without a certificate.
    headline: Option<Headline>,
    car_name: String,
    whereabouts: &'static str,
    milestones: Vec<Milestone>,
    /// Labels and values.
    shipment: Vec<(&'static str, String)>,
    files: Vec<FileRow>,
    certificate_pdf: address::Url,
    inspection: Option<InspectionSummary>,
    readings: Vec<ReadingRow>,
    certificate: Option<CertificateStateLabel>,
    /// The certificate's QR code as an SVG element; empty if there is none.
    qr_code: String,
}

impl BuyerPage {
    /// `secret` is that of the link, by which the page names its files.
    fn new(view: BuyerView, reader: Locale, secret: &str, is_demo: bool) -> Self {
        let state = view.certificate_state();
        // The exit of a car whose certificate has expired may still be reported.
        let whereabouts = match state {
            State::Expired => Some(message!("shipping-buyer-certificate-expired")),
            _ if is_exit_exporters_word(&view) => Some(message!("shipping-buyer-exit-reported")),
            _ => TEXTS.for_code("shipping-buyer", view.stage().as_str_name()),
        };
        let has_headline = view.headline.is_some() || view.simulated || state != State::Unspecified;
        Self {
            headline: has_headline.then(|| {
                read_headline(view.headline.as_ref(), view.simulated)
                    .revoked_if(state == State::Revoked)
            }),
            car_name: name_car(&view, &reader),
            shipment: list_shipment(&view, reader.language),
            certificate_pdf: super::buyer_files::file_url("certificate", secret, &reader),
            files: view
                .files
                .iter()
                .map(|file| FileRow::new(file, secret, &reader))
                .collect(),
            whereabouts: whereabouts.map_or("", |message| message.text(reader.language)),
            milestones: list_milestones(&view, &reader),
            inspection: view.inspection.as_ref().map(|inspection| {
                summarize_inspection(
                    inspection,
                    has_confirmed_damage(&view.car_findings),
                    &reader,
                )
            }),
            readings: list_readings(&view, &reader),
            certificate: (state != State::Unspecified)
                .then(|| CertificateStateLabel::new(state, &reader)),
            qr_code: draw_qr_code(&view.certificate_qr_text),
            reader,
            is_demo,
            view,
        }
    }

    fn has_doubtful_reading(&self) -> bool {
        self.readings
            .iter()
            .any(|reading| reading.is_disputed || reading.status.is_some())
    }
}

#[derive(Template)]
#[template(path = "shipping/buyer_closed.html")]
struct UnavailableLinkPage {
    reader: Locale,
    is_demo: bool,

    message: &'static str,
}

/// Shows the car in the language of the link, unless the reader chose another with `?lang=`.
pub(crate) async fn show_buyer_view(
    address::BuyerView(secret): address::BuyerView,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    let chosen = request.field("lang").parse::<Language>().ok();
    let body = ReadBuyerViewRequest {
        secret: secret.clone(),
        language: chosen.map_or("", Language::code).to_owned(),
    };
    let gateway = console.api.client_for(&request, "");
    let response = gateway.call(&body).await;

    let mut reader = request.locale();
    let view = match response {
        Ok(view) => view,
        Err(error) => {
            reader.language = chosen.unwrap_or(request.language);
            let refusal = text!(reader.language, "shipping-buyer-link-ended");
            return render_unavailable_link(&request, reader, &error, refusal);
        }
    };
    reader.language = view.language.parse().unwrap_or(request.language);

    render_page(&BuyerPage::new(view, reader, &secret, request.is_demo))
}

/// The car's name in Latin letters, as on its invoice, unless the reader reads Chinese.
fn name_car(view: &BuyerView, reader: &Locale) -> String {
    if reader.language == Language::Chinese || view.latin_name.is_empty() {
        return format_car_name(&view.brand, &view.model, view.model_year, reader);
    }

    // The make alone would not say which car it is.
    let is_only_make = latin_name_of_make(&view.brand).is_some_and(|make| make == view.latin_name);
    let model = if is_only_make { &view.model } else { "" };
    join_car_name(&view.latin_name, &view.brand, model, view.model_year)
}

fn list_shipment(view: &BuyerView, language: Language) -> Vec<(&'static str, String)> {
    let shipment = view.shipment.clone().unwrap_or_default();
    let mut values = vec![
        (text!(language, "shipping-vessel"), shipment.vessel),
        (text!(language, "shipping-container"), shipment.container),
        (text!(language, "shipping-waybill"), shipment.waybill),
    ];
    values.retain(|(_, value)| !value.is_empty());
    values
}

/// True if the car counts as having left, and only the exporter says so.
fn is_exit_exporters_word(view: &BuyerView) -> bool {
    if view.exited.is_some() {
        return !view.exit_recorded_by_authority;
    }
    has_left(view) && view.sources.as_ref().map(Sources::customs_use) != Some(Recorder::Authority)
}

fn has_left(view: &BuyerView) -> bool {
    matches!(
        view.stage(),
        Stage::Exited | Stage::DeregistrationDue | Stage::Done
    )
}

/// Renders the page for a buyer's link that gives nothing: with the text `if_refused`, or after an outage with the advice to try
/// again.
pub(super) fn render_unavailable_link(
    request: &BrowserRequest,
    reader: Locale,
    error: &ApiError,
    if_refused: &'static str,
) -> Response<Body> {
    let (status, message) = match error {
        ApiError::Refused(refusal) if refusal.status != 429 => (StatusCode::NOT_FOUND, if_refused),
        _ => (
            StatusCode::BAD_GATEWAY,
            text!(reader.language, "shipping-buyer-try-later"),
        ),
    };

    let mut response = render_page(&UnavailableLinkPage {
        reader,
        is_demo: request.is_demo,
        message,
    });
    *response.status_mut() = status;
    response
}

/// The stages that a buyer sees: inspection, licence, exit from China and arrival, each with its actual or planned day.
fn list_milestones(view: &BuyerView, locale: &Locale) -> Vec<Milestone> {
    let language = locale.language;
    let has_left = has_left(view);
    let planned = |day: String| match day.as_str() {
        "" => String::new(),
        day => text!(language, "shipping-planned", day = day),
    };

    let exit = if view.exited.is_some() {
        let recorder = if view.exit_recorded_by_authority {
            text!(language, "certificate-recorder-authority")
        } else {
            text!(language, "certificate-recorder-exporter")
        };
        let day = locale.format_day(view.exited.as_ref());
        let port = quote(&view.exit_port, language);
        let mut parts = vec![recorder, day.as_str(), &port];
        if view.exit_reported_afterwards {
            parts.push(text!(language, "shipping-exit-afterwards"));
        }
        parts.join(" · ")
    } else if has_left {
        String::new()
    } else {
        planned(locale.format_day(view.planned_departure.as_ref()))
    };
    let licence_recorder = match view.sources.as_ref().map(Sources::licence) {
        Some(Recorder::Authority) => text!(language, "certificate-recorder-authority"),
        Some(Recorder::Exporter) => text!(language, "certificate-recorder-exporter"),
        Some(Recorder::Unknown) => text!(language, "certificate-recorder-unknown"),
        Some(Recorder::Unspecified) | None => "",
    };
    let inspection_day = view
        .inspection
        .as_ref()
        .and_then(|inspection| inspection.date.as_ref());

    vec![
        Milestone {
            label: text!(language, "shipping-milestone-inspection"),
            detail: locale.format_day(inspection_day),
            is_reached: view.inspection.is_some(),
        },
        Milestone {
            label: text!(language, "shipping-milestone-licence"),
            detail: licence_recorder.to_owned(),
            is_reached: has_left
                || view.stage() == Stage::Licensed
                || view.certificate_state() == State::Expired,
        },
        Milestone {
            label: text!(language, "shipping-milestone-exit"),
            detail: exit,
            is_reached: has_left,
        },
        // The view has only the plan for the arrival.
        Milestone {
            label: text!(language, "shipping-milestone-arrival"),
            detail: planned(locale.format_day(view.planned_arrival.as_ref())),
            is_reached: false,
        },
    ]
}

/// Puts an inspection into words for the buyer: verdict, inspection body, day, report number, battery health and damage.
fn summarize_inspection(
    inspection: &BuyerInspection,
    is_damaged: bool,
    locale: &Locale,
) -> InspectionSummary {
    let language = locale.language;

    let (verdict, class) = if inspection.under_review {
        (text!(language, "console-under-review"), "waiting")
    } else {
        let (code, class) = match inspection.verdict.as_str() {
            "PASSED" | "PASSED_WITH_WARNINGS" if is_damaged => (DAMAGE_FOUND, "blocked"),
            code @ ("PASSED" | "PASSED_WITH_WARNINGS") => (code, "done"),
            code @ "FAILED" => (code, "blocked"),
            code => (code, "waiting"),
        };
        (locale.inspection_verdict_label(code), class)
    };

    // A car that is not permitted yet has no statement of the demands, which would say this too.
    let mut body = quote(&inspection.body_name, language);
    if inspection.entered_by_exporter {
        body = format!("{body} ({})", text!(language, "report-entered-by-exporter"));
    } else if !inspection.body_admitted_by_authority {
        body = format!("{body} ({})", text!(language, "shipping-body-unconfirmed"));
    }
    let battery_health = inspection
        .battery_health_percent
        .map(|percent| format!("{percent} %"));
    let damage: Vec<String> = inspection
        .damage
        .iter()
        .map(|word| crate::missing_facts::fact_value_label(Fact::Damage.name(), word, locale))
        .collect();

    let mut values = vec![
        (text!(language, "console-inspection-body"), body),
        (
            text!(language, "console-tested-on"),
            locale.format_day(inspection.date.as_ref()),
        ),
        (
            text!(language, "console-report-number"),
            format!(
                "{} · {}",
                quote(&inspection.report_number, language),
                inspection.standard
            ),
        ),
        (
            text!(language, "shipping-battery-health"),
            battery_health.unwrap_or_default(),
        ),
        (
            text!(language, "shipping-damage"),
            damage.join(text!(language, "certificate-list-separator")),
        ),
    ];
    if !inspection.entered_by_exporter {
        values.push((
            text!(language, "console-inspection-basis-label"),
            text!(language, "console-inspection-basis").to_owned(),
        ));
    }
    values.retain(|(_, value)| !value.is_empty());

    InspectionSummary {
        verdict: verdict.to_owned(),
        class,
        values,
    }
}

fn list_readings(view: &BuyerView, locale: &Locale) -> Vec<ReadingRow> {
    view.odometer_history
        .iter()
        .map(|reading| {
            let language = locale.language;
            let stated_source = TEXTS
                .for_code("console-reading-source", &reading.source)
                .unwrap_or(message!("console-records"))
                .text(language);
            ReadingRow {
                day: locale.format_day(reading.date.as_ref()),
                kilometres: locale.format_count(reading.kilometres),
                source: match reading.source.as_str() {
                    _ if reading.from_inspection_report => {
                        text!(language, "shipping-reading-inspected").to_owned()
                    }
                    _ if reading.from_repair_records => stated_source.to_owned(),
                    "DECLARED" => stated_source.to_owned(),
                    _ => text!(language, "shipping-reading-entered", source = stated_source),
                },
                is_disputed: reading.disputed,
                status: if reading.settled {
                    Some(text!(language, "shipping-reading-settled"))
                } else {
                    reading
                        .taken_back
                        .then_some(text!(language, "shipping-reading-taken-back"))
                },
            }
        })
        .collect()
}
