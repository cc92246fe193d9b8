//! Border pages: an officer verifies a certificate, and customs reserves, uses or releases it.

use askama::Template;
use axum::body::Body;
use image::ImageFormat;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{
    self, CertificateCheck, CheckCertificateRequest, Comparison, ConsumeCertificateRequest,
    ReleaseReservationRequest, ReserveCertificateRequest, Side, Verification,
    VerifyCertificateRequest, certificate,
};
use tongguan_language::headline::Headline;

use super::{Page, PageContext, PublicContext, validate_id};
use crate::address;
use crate::api::{ApiError, GatewayClient, default_if_refused, not_found};
use crate::border::{
    Banner, BorderSignal, CertificateCheckExt as _, ComparisonExt as _, SignedCertificateRecord,
    VerificationExt as _,
};
use crate::content::{content_response, download_response};
use crate::form::MultipartForm;
use crate::locale::Locale;
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::shipping::read_declaration_number;
use crate::pictures::ScanError;
use crate::scan;
use crate::texts::text;
use crate::user::User;

/// Maximum size of a form with a photograph, in bytes.
const MAX_FORM_BYTES: u64 = 32 << 20;

#[derive(Template)]
#[template(path = "border.html")]
struct BorderPage {
    layout: Layout,
    /// Why nothing was checked.
    problem: &'static str,
    found: Option<VerificationResult>,
    seen: SeenOnCar,
    /// True if the form came from the page that checks on the device, in a browser that cannot do that.
    is_fallback: bool,
}

/// Values that the officer read on the car, as typed.
#[derive(Default)]
pub(super) struct SeenOnCar {
    pub(super) vin: String,
    pub(super) colour: String,
    pub(super) engine: String,
    arriving: bool,
}

struct VerificationResult {
    verification: Verification,
    record: SignedCertificateRecord,
    signal: BorderSignal,
    /// Absent if the signature is not valid.
    headline: Option<Headline>,
    /// Absent if the user is no customs officer, if the car is arriving, or if the gateway refuses the check.
    check: Option<CertificateCheck>,
    /// True if the user may see the photograph of the signed car.
    photographed: bool,
}

impl BorderPage {
    /// Signed values of the car: field name in comparisons, label, and value.
    fn signed_values<'a>(
        &self,
        found: &'a VerificationResult,
    ) -> Vec<(&'static str, &'static str, &'a str)> {
        let locale = &self.layout.locale;
        let car = &found.record.vehicle;

        let fields = [
            (
                "vin",
                text!(locale.language, "console-vin"),
                car.vin.as_str(),
            ),
            ("make", text!(locale.language, "console-make"), &car.make),
            ("model", text!(locale.language, "console-model"), &car.model),
            (
                "colour",
                text!(locale.language, "console-colour"),
                &car.colour,
            ),
            (
                "engine_tail",
                text!(locale.language, "console-engine"),
                &car.engine_tail,
            ),
            (
                "battery_tail",
                text!(locale.language, "console-battery"),
                &car.battery_tail,
            ),
        ];

        fields
            .into_iter()
            .filter(|(_, _, value)| !value.is_empty())
            .collect()
    }
}

impl VerificationResult {
    /// Comparison of a field, if the officer typed a value.
    fn find_comparison(&self, field: &str) -> Option<&Comparison> {
        let mut compared = self.verification.comparisons.iter();
        compared.find(|comparison| comparison.field == field && !comparison.seen.is_empty())
    }

    fn to_banner(&self, locale: &Locale) -> Banner {
        let kind = self.headline.as_ref().map(|headline| headline.kind);
        Banner::new(self.signal, self.verification.is_good(), kind, locale)
    }

    /// Waived steps and changed facts.
    fn notes(&self, locale: &Locale) -> Vec<String> {
        let notes = self
            .headline
            .as_ref()
            .map(|headline| headline.notes(locale.language));
        notes.unwrap_or_default()
    }

    /// True if the certificate is valid but not yet compared with the car.
    fn awaits_comparison(&self) -> bool {
        self.verification.is_good() && self.signal == BorderSignal::CheckFirst
    }
}

/// The form without a result.
pub(super) async fn show_verification_form(_: address::Border, public: PublicContext) -> Page {
    let request = &public.request;
    let user = public.identify_user().await?;

    Ok(render_page(&BorderPage {
        layout: Layout::new(request, user, "border"),
        problem: "",
        found: None,
        seen: SeenOnCar {
            vin: request.field("vin").to_owned(),
            ..SeenOnCar::default()
        },
        is_fallback: false,
    }))
}

/// Verifies the certificate in the form. The user need not be signed in.
pub(super) async fn handle_verification_form(
    _: address::Border,
    public: PublicContext,
    body: Body,
) -> Page {
    let request = &public.request;
    let locale = &request.locale();
    let form = &crate::form::read_public_multipart(request, body, MAX_FORM_BYTES).await?;

    // The page that checks on the device knows no sessions, so one that has ended does not stop its fallback. On the border page,
    // an officer must sign in again: the alerts depend on the officer's country.
    let is_fallback = !form.field("fallback").is_empty();
    let user = match public.identify_user().await {
        Err(ApiError::Unauthenticated) if is_fallback => None,
        result => result?,
    };

    let seen = SeenOnCar {
        vin: form.field("vin").to_uppercase(),
        colour: form.field("colour").to_owned(),
        engine: form.field(engine_field(is_fallback)).to_owned(),
        arriving: form.field("side").eq_ignore_ascii_case("import"),
    };

    let (problem, found, seen) = match read_presented_certificate(form).await {
        Ok(presented) => {
            let token = user.as_ref().map_or("", |_| &request.token);
            let gateway = public.console.api.client_for(request, token);
            let found = verify_certificate(&gateway, user.as_ref(), presented, &seen).await?;
            // The form is now for the next car, which has another VIN.
            ("", Some(found), SeenOnCar::default())
        }
        Err(ScanError::NoCode) => (text!(locale.language, "console-no-code"), None, seen),
        Err(ScanError::Several) => (text!(locale.language, "console-several-codes"), None, seen),
        Err(ScanError::TooLarge) => (
            text!(locale.language, "console-picture-too-large"),
            None,
            seen,
        ),
        Err(ScanError::Busy) => (text!(locale.language, "console-pictures-busy"), None, seen),
    };

    Ok(render_page(&BorderPage {
        layout: Layout::new(request, user, "border"),
        problem,
        found,
        seen,
        is_fallback,
    }))
}

/// Name of the form's field for the engine number. The page that checks on the device has its own, which an older script in a
/// phone's cache relies on.
pub(super) fn engine_field(is_on_device_page: bool) -> &'static str {
    if is_on_device_page {
        "engine_tail"
    } else {
        "engine"
    }
}

/// Reads the certificate from the uploaded file, or else from the pasted text of the QR code.
pub(super) async fn read_presented_certificate(
    form: &MultipartForm,
) -> Result<Presented, ScanError> {
    match (form.files.last(), form.field("text")) {
        (Some(file), _) => scan::read_presented_file(file.bytes.clone()).await,
        (None, "") => Err(ScanError::NoCode),
        (None, text) => Ok(scan::read_presented_text(text)),
    }
}

/// Has the gateway verify a certificate and compare it with what the officer saw on the car. For a customs officer at the exit,
/// also asks which actions are allowed now.
async fn verify_certificate(
    gateway: &GatewayClient,
    user: Option<&User>,
    presented: Presented,
    seen: &SeenOnCar,
) -> Result<VerificationResult, ApiError> {
    let car = v1::SeenOnCar {
        vin: seen.vin.clone(),
        colour: seen.colour.clone(),
        engine_tail: seen.engine.clone(),
        ..Default::default()
    };
    let side = if seen.arriving {
        Side::Import
    } else {
        Side::Export
    };
    let request_body = VerifyCertificateRequest {
        presented: Some(presented),
        seen: Some(car.clone()),
        side: side.into(),
        ..Default::default()
    };

    let verification = gateway.call(&request_body).await?;

    let id = &verification.certificate_id;
    let is_customs_officer = user.is_some_and(|user| user.has_scope("clearance.customs"));
    let check = if is_customs_officer && !seen.arriving && !id.is_empty() {
        let body = CheckCertificateRequest {
            certificate_id: id.clone(),
            seen: Some(car),
        };
        let check = gateway.call(&body).await;
        default_if_refused(check.map(Some))?
    } else {
        None
    };

    let record = verification.parse_record();
    let photograph = &record.vehicle.photograph;
    let photographed = user.is_some()
        && !photograph.is_empty()
        && gateway.can_read_photograph(validate_id(photograph)?).await;
    Ok(VerificationResult {
        photographed,
        record,
        signal: verification.to_signal(),
        headline: verification.to_headline(),
        verification,
        check,
    })
}

/// The photograph of a signed car. Only JPEG and PNG files are sent to the browser.
pub(super) async fn show_photograph(
    address::Photograph(sha256): address::Photograph,
    context: PageContext,
) -> Page {
    let bytes = context
        .gateway
        .get_photograph(validate_id(&sha256)?)
        .await?;
    let kind = match image::guess_format(&bytes) {
        Ok(ImageFormat::Jpeg) => "image/jpeg",
        Ok(ImageFormat::Png) => "image/png",
        _ => return Err(not_found()),
    };
    Ok(content_response(kind, bytes))
}

/// Downloads the certificate as the PDF that the gateway renders.
pub(super) async fn download_pdf(
    address::CertificatePdf(id): address::CertificatePdf,
    context: PageContext,
) -> Page {
    let certificate = context
        .gateway
        .get_certificate_with_pdf(validate_id(&id)?)
        .await?;
    Ok(download_response(
        "application/pdf",
        &super::shipping::name_certificate_file(&certificate, context.request.language),
        certificate.pdf,
    ))
}

/// Reserves a certificate for a border crossing.
pub(super) async fn reserve_certificate(
    address::ReserveCertificate(id): address::ReserveCertificate,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ReserveCertificateRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        movement: read_declaration_number(&context, "movement")?,
        override_reason: request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}

/// Marks a reserved certificate as used.
pub(super) async fn consume_certificate(
    address::ConsumeCertificate(id): address::ConsumeCertificate,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ConsumeCertificateRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        reservation_id: request.field("reservation").to_owned(),
        override_reason: request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}

pub(super) async fn release_reservation(
    address::ReleaseReservation(id): address::ReleaseReservation,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ReleaseReservationRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        reservation_id: request.field("reservation").to_owned(),
        reason: request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}
