//! The page that verifies a certificate, for anybody. Its script shows the server's answer, or its own without network.

pub(super) mod device;

use askama::Template;
use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{
    self, CarIdentity, CertificateCheck, CheckCertificateRequest, Comparison, Side, Verification,
    VerifyCertificateRequest, certificate,
};
use tongguan_border::wire::{identify_car, read_decision};
use tongguan_border::{Decision, Reason, Severity, Signal};
use tongguan_certificate::make_in_two_scripts;
use tongguan_language::Message;
use tongguan_language::headline::{Headline, HeadlineKind};
use tongguan_language::user_text::quote;

use super::{Page, PublicContext, validate_id};
use crate::api::{ApiError, GatewayClient, default_if_refused};
use crate::border::{
    CertificateCheckExt as _, ComparisonExt, SignalExt as _, SignedCertificateRecord,
    VerificationExt as _,
};
use crate::browser_request::BrowserRequest;
use crate::controls::Form;
use crate::form::{MultipartForm, read_public_multipart};
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::pictures::ScanError;
use crate::texts::{TEXTS, message, text};
use crate::user::User;
use crate::{address, scan};

/// Maximum size of a form with a photograph, in bytes.
const MAX_FORM_BYTES: u64 = 32 << 20;

/// The signed values that a person compares with the car and its journey, by their names in comparisons.
const SIGNED_FIELDS: [(&str, Message); 7] = [
    ("vin", message!("console-vin")),
    ("make", message!("console-make")),
    ("model", message!("console-model")),
    ("colour", message!("console-colour")),
    ("engine_tail", message!("console-engine")),
    ("battery_tail", message!("console-battery")),
    ("destination", message!("console-destination")),
];

/// The texts `verify-…` that `answer.js` chooses from.
const DEVICE_ANSWERS: [&str; 6] = [
    "genuine-yes",
    "genuine-no",
    "genuine-unknown",
    "car-same",
    "car-other",
    "car-unconfirmed",
];

/// The reasons that `answer.js` can find.
const DEVICE_REASONS: [Reason; 15] = [
    Reason::NotGenuine,
    Reason::UnknownAnswer,
    Reason::Revoked,
    Reason::VinMistyped,
    Reason::OtherCar,
    Reason::Superseded,
    Reason::Expired,
    Reason::Used,
    Reason::Arrived,
    Reason::NotExported,
    Reason::Reserved,
    Reason::NotChecked,
    Reason::NoAuthorityKnown,
    Reason::CarNotCompared,
    Reason::IssuerSilent,
];

#[derive(Template)]
#[template(path = "verify/page.html")]
struct VerifyPage {
    layout: Layout,
    /// ID of the certificate, from the second QR code on its printed page.
    certificate: String,
    /// Why nothing was checked.
    problem: &'static str,
    /// True if the user has just taken an arrival back.
    is_arrival_taken_back: bool,
    found: Option<VerificationResult>,
    seen: TypedValues,
    /// The form of a whole declaration, which only a customs officer sees.
    form: Form,
}

/// The text of the code, and what was read on the car.
#[derive(Default)]
struct TypedValues {
    code: String,
    vin: String,
    colour: String,
    engine: String,
    arriving: bool,
}

struct VerificationResult {
    verification: Verification,
    record: SignedCertificateRecord,
    decision: Decision,
    /// Absent unless the certificate is genuine.
    headline: Option<Headline>,
    /// Absent if the user is no customs officer, if the car is arriving, or if the gateway refuses the check.
    check: Option<CertificateCheck>,
    /// True if the user may see the photograph of the signed car.
    photographed: bool,
}

struct SignedValue {
    field: &'static str,
    label: &'static str,
    signed: String,
}

impl VerifyPage {
    fn new(request: &BrowserRequest, user: Option<User>) -> Self {
        Self {
            layout: Layout::new(request, user, "border"),
            certificate: String::new(),
            problem: "",
            is_arrival_taken_back: false,
            found: None,
            seen: TypedValues::default(),
            form: super::declaration::build_form(request.language),
        }
    }

    /// All texts of an answer without network, by the codes under which the script finds them.
    fn list_device_words(&self) -> Vec<(String, &'static str)> {
        let locale = &self.layout.locale;
        let language = locale.language;
        let answers = DEVICE_ANSWERS
            .into_iter()
            .filter_map(|code| Some((code, TEXTS.for_code("verify", code)?)));
        let others = [
            ("seen", message!("console-seen-on-car")),
            ("no-code", message!("console-no-code")),
            (
                "exported_or_presented",
                message!("console-exported-or-presented"),
            ),
        ];

        let mut words: Vec<_> = answers
            .chain(SIGNED_FIELDS)
            .chain(others)
            .map(|(code, message)| (code.to_owned(), message.text(language)))
            .collect();
        words.extend(
            DEVICE_REASONS
                .map(|reason| (format!("reason-{}", reason.code()), reason.text(language))),
        );
        words.extend(
            [Signal::Release, Signal::CheckFirst, Signal::Stop]
                .map(|signal| (format!("signal-{}", signal.class()), signal.label(language))),
        );
        words.extend(
            [
                ("note", Severity::Note),
                ("doubt", Severity::Doubt),
                ("unsettled", Severity::Unsettled),
                ("stop", Severity::Stop),
            ]
            .map(|(code, severity)| (format!("action-{code}"), severity.instruction(language))),
        );
        words.extend(
            locale
                .certificate_verdicts()
                .into_iter()
                .map(|(code, sentence)| (code.to_owned(), sentence)),
        );
        for is_flagged in [false, true] {
            let kind = HeadlineKind::without_issuer(is_flagged);
            words.push((format!("title-{is_flagged}"), kind.title(language)));
            words.push((format!("meaning-{is_flagged}"), kind.meaning(language)));
        }
        words
    }
}

impl VerificationResult {
    fn signed_values(&self, locale: &Locale) -> Vec<SignedValue> {
        let car = self.record.vehicle.clone();
        let values = [
            car.vin,
            make_in_two_scripts(&car.make),
            car.model,
            car.colour,
            car.engine_tail,
            car.battery_tail,
            locale.country_name(&self.record.destination).to_owned(),
        ];
        SIGNED_FIELDS
            .into_iter()
            .zip(values)
            .filter(|((field, _), signed)| {
                !signed.is_empty() || self.find_comparison(field).is_some()
            })
            .map(|((field, label), signed)| SignedValue {
                field,
                label: label.text(locale.language),
                signed,
            })
            .collect()
    }

    /// Comparison of a field, if a value was typed.
    fn find_comparison(&self, field: &str) -> Option<&Comparison> {
        self.verification
            .comparisons
            .iter()
            .find(|comparison| comparison.field == field && !comparison.seen.is_empty())
    }

    /// True if the car was verified on the importing side, and its arrival is on record.
    fn shows_arrival(&self) -> bool {
        let export = self.verification.export.as_ref();
        self.verification.side() == Side::Import
            && export.is_some_and(|export| {
                export.arrival_time.is_some() && export.arrival_take_back_time.is_none()
            })
    }

    /// Waived steps and changed facts.
    fn notes(&self, locale: &Locale) -> Vec<String> {
        self.headline
            .as_ref()
            .map_or_default(|headline| headline.notes(locale.language))
    }

    /// True if the form is now for the next car, which has another VIN.
    fn is_finished(&self) -> bool {
        self.decision.severity() <= Severity::Doubt
            && self.verification.differing_fields.is_empty()
            && self
                .find_comparison("vin")
                .is_some_and(ComparisonExt::agrees)
    }

    fn answer_whether_genuine(&self) -> Message {
        if self.headline.is_some() {
            message!("verify-genuine-yes")
        } else if self.decision.has(Reason::NotGenuine) {
            message!("verify-genuine-no")
        } else {
            message!("verify-genuine-unknown")
        }
    }

    fn answer_whether_same_car(&self) -> Message {
        match identify_car(&self.verification.comparisons) {
            CarIdentity::Same => message!("verify-car-same"),
            CarIdentity::Other => message!("verify-car-other"),
            CarIdentity::Unconfirmed | CarIdentity::Unspecified => {
                message!("verify-car-unconfirmed")
            }
        }
    }
}

/// A device keeps this address for use without network, so it shows no user.
pub(super) async fn show_public_form(
    _: address::Verify,
    PublicContext { request, .. }: PublicContext,
) -> Response<Body> {
    render_page(&VerifyPage {
        certificate: request.field("certificate").to_owned(),
        ..VerifyPage::new(&request, None)
    })
}

/// The same page with the navigation of a signed-in user.
pub(super) async fn show_officers_form(_: address::Border, public: PublicContext) -> Page {
    let mut page = VerifyPage::new(&public.request, public.identify_user().await?);
    public.request.field("vin").clone_into(&mut page.seen.vin);
    page.is_arrival_taken_back = public.request.field("done") == "arrival";
    Ok(render_page(&page))
}

/// Verifies the certificate in the form. The user need not be signed in.
pub(super) async fn answer_form(_: address::Border, public: PublicContext, body: Body) -> Page {
    let request = &public.request;
    let language = request.language;
    let form = &read_public_multipart(request, body, MAX_FORM_BYTES).await?;

    // An officer whose session has ended must sign in again, because the alerts depend on the officer's country. A form that
    // was opened without a session needs none.
    let user = match public.identify_user().await {
        Err(ApiError::Unauthenticated) if !form.field("fallback").is_empty() => None,
        result => result?,
    };
    let mut page = VerifyPage::new(request, user.clone());
    page.seen = TypedValues {
        code: String::new(),
        vin: form.field("vin").to_uppercase(),
        colour: form.field("colour").to_owned(),
        engine: form.field("engine").to_owned(),
        arriving: form.field("side").eq_ignore_ascii_case("import"),
    };

    match read_presented_certificate(form).await {
        Ok(presented) => {
            let token = user.as_ref().map_or("", |_| &request.token);
            let gateway = public.console.api.client_for(request, token);
            let found = verify_certificate(
                &gateway,
                user.as_ref(),
                presented.clone(),
                &page.seen,
                request.is_demo,
            )
            .await?;
            page.seen.arriving = found.verification.side() == Side::Import;
            if found.is_finished() {
                page.seen = TypedValues::default();
            } else if let (Presented::QrText(code), Some(_)) = (presented, &found.headline) {
                page.seen.code = code;
            }
            page.found = Some(found);
        }
        Err(ScanError::NoCode) => page.problem = text!(language, "console-no-code"),
        Err(ScanError::Several) => page.problem = text!(language, "console-several-codes"),
        Err(ScanError::TooLarge) => page.problem = text!(language, "console-picture-too-large"),
        Err(ScanError::Busy) => page.problem = text!(language, "console-pictures-busy"),
    }
    Ok(render_page(&page))
}

/// Reads the certificate from the uploaded file, or else from the pasted text of the QR code.
async fn read_presented_certificate(form: &MultipartForm) -> Result<Presented, ScanError> {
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
    seen: &TypedValues,
    accept_test: bool,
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
        accept_test,
        ..Default::default()
    };

    let mut verification = gateway.call(&request_body).await?;

    let id = &verification.certificate_id;
    let is_customs_officer = user.is_some_and(|user| user.has_scope("clearance.customs"));
    let check = if is_customs_officer && verification.side() != Side::Import && !id.is_empty() {
        let body = CheckCertificateRequest {
            certificate_id: id.clone(),
            seen: Some(car),
            accept_test,
        };
        let check = gateway.call(&body).await;
        default_if_refused(check.map(Some))?
    } else {
        None
    };

    // The check may have recorded a difference, or ended one.
    if check.as_ref().is_some_and(|check| {
        !check.differing_fields.is_empty() || !verification.differing_fields.is_empty()
    }) {
        verification = gateway.call(&request_body).await?;
    }

    let record = verification.parse_record();
    let photograph = &record.vehicle.photograph;
    let photographed = user.is_some()
        && !photograph.is_empty()
        && gateway.can_read_photograph(validate_id(photograph)?).await;
    let headline = verification.to_headline();
    Ok(VerificationResult {
        photographed,
        record,
        decision: read_decision(&verification),
        headline,
        verification,
        check,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_has_each_answer_that_its_script_can_choose() {
        let chosen: std::collections::BTreeSet<&str> = include_str!("../../files/answer.js")
            .split('"')
            .filter(|word| TEXTS.for_code("verify", word).is_some() && word.contains('-'))
            .collect();

        assert_eq!(chosen, DEVICE_ANSWERS.into());
    }
}
