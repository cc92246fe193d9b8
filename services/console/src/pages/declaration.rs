//! Customs checks a whole export declaration, and takes its next step.

use std::cmp::Reverse;

use askama::Template;
use http::{Method, StatusCode};
use tongguan_api::clearance::v1::declared_car::Car;
use tongguan_api::clearance::v1::{
    CancelExportReservationRequest, CheckExportDeclarationRequest, ClearExportDeclarationRequest,
    DeclarationLine, DeclarationState, DeclarationStatus, DeclaredCar, ExportDeclaration,
    RecordDeclarationExitRequest, ReserveExportDeclarationRequest,
};
use tongguan_border::declaration::Step;
use tongguan_border::wire::decode_decision;
use tongguan_border::{Decision, Reason, Severity, StatedReason};
use tongguan_language::Language;
use tongguan_vocabulary::{Vin, half_width};

use super::{Page, PageContext};
use crate::address;
use crate::api::ApiError;
use crate::border::SignalExt as _;
use crate::controls::{Control, Form, Input, Shape};
use crate::page::{Layout, render_page};
use crate::scan::non_empty_lines;
use crate::texts::text;

/// The control of the cars. Its text is no field of the request.
const CARS: &str = "declaration:cars";
/// The name of the button that takes a step. Its value is the method.
const STEP: &str = "step";
/// The notes that mean something else for each car.
const WAIVER_NOTES: [Reason; 2] = [Reason::Waivers, Reason::Overridden];

#[derive(Template)]
#[template(path = "declaration.html")]
struct DeclarationPage {
    layout: Layout,
    form: Form,
    /// The day and the port, if the exit is next.
    exit_form: Form,
    found: Option<CheckedDeclaration>,
    /// True if the step that the officer has just tried was refused.
    is_refused: bool,
}

/// The answer about a declaration.
struct CheckedDeclaration {
    /// Without its cars.
    status: DeclarationStatus,
    decision: Decision,
    /// The worst first.
    cars: Vec<(DeclarationLine, Decision)>,
}

impl CheckedDeclaration {
    fn new(mut status: DeclarationStatus) -> Self {
        let with_decision = |line: DeclarationLine| {
            let decision = decode_decision(&line.decision.clone().unwrap_or_default());
            (line, decision)
        };
        let mut cars: Vec<_> = std::mem::take(&mut status.cars)
            .into_iter()
            .map(with_decision)
            .collect();
        cars.sort_by_key(|(_, decision)| Reverse(decision.severity()));

        Self {
            decision: decode_decision(&status.decision.clone().unwrap_or_default()),
            status,
            cars,
        }
    }

    /// The reasons that hold the declaration, those that no car has, and those that every car has.
    fn list_main_reasons(&self) -> Vec<&StatedReason> {
        let reasons = self.decision.reasons().iter();
        reasons
            .filter(|reason| reason.severity() > Severity::Doubt || self.is_common(reason))
            .collect()
    }

    /// The reasons that tell this car from another. Its statement of the demands names its conditions.
    fn describe_own_reasons(
        &self,
        line: &DeclarationLine,
        car: &Decision,
        language: Language,
    ) -> Vec<String> {
        let describe = |reason: &StatedReason| {
            // The issuer's sentence says what was waived.
            let mut sent = line.decision.iter().flat_map(|decision| &decision.reasons);
            match reason.known().filter(|known| WAIVER_NOTES.contains(known)) {
                Some(known) if let Some(sent) = sent.find(|sent| sent.code == known.code()) => {
                    StatedReason::Newer(sent.clone()).text(language).to_owned()
                }
                _ => reason.text(language).to_owned(),
            }
        };

        car.reasons()
            .iter()
            .filter(|reason| !self.is_common(reason) && reason.known() != Some(Reason::Conditions))
            .map(describe)
            .collect()
    }

    fn is_common(&self, reason: &StatedReason) -> bool {
        if reason
            .known()
            .is_some_and(|known| WAIVER_NOTES.contains(&known))
        {
            return false;
        }

        let cars = self
            .cars
            .iter()
            .filter(|(_, car)| car.reasons().contains(reason));
        [0, self.cars.len()].contains(&cars.count())
    }

    /// The step behind the page's one button, with its label.
    fn find_next_step(&self, language: Language) -> Option<(Step, &'static str)> {
        let step = Step::from_method(&self.status.next_call)?;
        let label = match step {
            Step::Check => text!(language, "console-declaration-check-again"),
            Step::Reserve => text!(language, "console-declaration-reserve"),
            Step::Clear => text!(language, "console-declaration-clear"),
            Step::Cancel => text!(language, "console-declaration-cancel"),
            Step::RecordExit => text!(language, "shipping-record-exit"),
        };
        Some((step, label))
    }

    /// True if the officer may cancel, although that is not the next step.
    fn may_cancel(&self) -> bool {
        self.status.reservation_expire_time.is_some()
            && self.status.next_call != Step::Cancel.method()
    }

    fn has_open_difference(&self) -> bool {
        self.decision.has(Reason::OpenDifference)
    }
}

fn describe_state(state: DeclarationState, language: Language) -> &'static str {
    match state {
        DeclarationState::Unspecified => "",
        DeclarationState::Open => text!(language, "console-declaration-state-open"),
        DeclarationState::Reserved => text!(language, "console-declaration-state-reserved"),
        DeclarationState::Cleared => text!(language, "console-declaration-state-cleared"),
        DeclarationState::Exited => text!(language, "console-declaration-state-exited"),
    }
}

/// The form of a declaration. The border page shows it too.
pub(super) fn build_form(language: Language) -> Form {
    let code = |name, label| Control::new(Input::Code, name, label);
    let cars = Control::new(
        Input::Paragraphs,
        CARS,
        text!(language, "console-declaration-cars"),
    )
    .with_hint(text!(language, "console-declaration-cars-hint"))
    .concerning("cars")
    .concerning("qr_text");

    let controls = [
        Control::number(
            Shape::Declaration,
            "declaration.declaration_number",
            text!(language, "console-field-declaration-number"),
        ),
        code(
            "declaration.licence_number",
            text!(language, "console-field-licence-number"),
        ),
        code(
            "declaration.exporter_code",
            text!(language, "console-declaration-exporter"),
        ),
        code(
            "declaration.destination",
            text!(language, "console-destination"),
        )
        .with_hint(text!(language, "console-declaration-destination-hint")),
        code(
            "declaration.commodity_code",
            text!(language, "console-commodity"),
        ),
        Control::new(
            Input::Integer,
            "declaration.quantity",
            text!(language, "console-field-quantity"),
        ),
        cars,
    ];
    Form::new(language).section("", controls.map(Control::required))
}

fn build_exit_form(context: &PageContext) -> Form {
    let language = context.request.language;
    let day = Control::date("date", text!(language, "authority-exit-day"))
        .required()
        .with_value(&context.user.today);
    Form::new(language).section(
        "",
        [
            day,
            Control::text("port", text!(language, "console-field-port")),
        ],
    )
}

/// Reads the posted declaration. `None` if the form now shows an error.
fn read_declaration(
    context: &PageContext,
    form: &mut Form,
) -> Result<Option<ExportDeclaration>, ApiError> {
    form.read_submitted_fields(&context.request.fields);
    form.check();

    let mut cars = Vec::new();
    let mut mistyped = Vec::new();
    for line in non_empty_lines(form.value(CARS)) {
        let typed = line
            .chars()
            .map(half_width)
            .collect::<String>()
            .to_uppercase();
        if typed.starts_with("TG1:") {
            cars.push(Car::QrText(line));
            continue;
        }
        let words = typed.split(|letter: char| letter.is_whitespace() || ",;、".contains(letter));
        for vin in words.filter(|word| !word.is_empty()) {
            match vin.parse::<Vin>() {
                Ok(_) => cars.push(Car::Vin(vin.to_owned())),
                Err(_) => mistyped.push(vin.to_owned()),
            }
        }
    }
    if !mistyped.is_empty() {
        let error = text!(
            context.request.language,
            "console-declaration-not-vins",
            vins = mistyped.join(", ")
        );
        form.add_error(CARS, &error);
    }
    if form.has_errors() {
        return Ok(None);
    }

    let request: CheckExportDeclarationRequest = form.to_request()?;
    let declare_car = |car| DeclaredCar {
        car: Some(car),
        ..Default::default()
    };
    Ok(request.declaration.map(|declaration| ExportDeclaration {
        cars: cars.into_iter().map(declare_car).collect(),
        accept_test: context.request.is_demo,
        ..declaration
    }))
}

/// Shows the form. A posted declaration is checked, after the step that its button names.
pub(super) async fn show_declaration(_: address::Declaration, context: PageContext) -> Page {
    let mut page = DeclarationPage {
        layout: context.layout("border"),
        form: build_form(context.request.language),
        exit_form: build_exit_form(&context),
        found: None,
        is_refused: false,
    };

    if context.request.method == Method::POST
        && let Some(declaration) = read_declaration(&context, &mut page.form)?
    {
        let mut status = page.take_step(&context, &declaration).await?;
        if status.is_none() {
            let request = CheckExportDeclarationRequest {
                declaration: Some(declaration),
            };
            status = page.form.accept(context.gateway.call(&request).await)?;
        }
        page.found = status.map(CheckedDeclaration::new);
    }

    let mut response = render_page(&page);
    if page.form.has_errors() || page.exit_form.has_errors() || page.is_refused {
        *response.status_mut() = StatusCode::BAD_REQUEST;
    }
    Ok(response)
}

impl DeclarationPage {
    /// `None` if the officer asks only for a check, or if the step is refused.
    async fn take_step(
        &mut self,
        context: &PageContext,
        declaration: &ExportDeclaration,
    ) -> Result<Option<DeclarationStatus>, ApiError> {
        let declaration = Some(declaration.clone());
        let step = Step::from_method(context.request.field(STEP)).unwrap_or(Step::Check);

        let response = match step {
            Step::Check => return Ok(None),
            Step::Reserve => {
                let request = ReserveExportDeclarationRequest {
                    declaration,
                    ..Default::default()
                };
                context.post_idempotent_change(&request).await
            }
            Step::Clear => {
                let request = ClearExportDeclarationRequest {
                    declaration,
                    ..Default::default()
                };
                context.post_idempotent_change(&request).await
            }
            Step::Cancel => {
                let request = CancelExportReservationRequest {
                    declaration,
                    ..Default::default()
                };
                context.post_idempotent_change(&request).await
            }
            Step::RecordExit => {
                self.exit_form
                    .read_submitted_fields(&context.request.fields);
                if !self.exit_form.check() {
                    return Ok(None);
                }
                let request = RecordDeclarationExitRequest {
                    declaration,
                    ..self.exit_form.to_request()?
                };
                context.post_idempotent_change(&request).await
            }
        };

        let refusal = match response {
            Ok(status) => return Ok(Some(status)),
            Err(error) => error.into_refusal()?,
        };
        match step {
            // The check that follows names the reasons.
            _ if refusal.reason == "DECLARATION_REFUSED" => self.is_refused = true,
            Step::RecordExit => self.exit_form.show_refusal(refusal),
            _ => self.form.show_refusal(refusal),
        }
        Ok(None)
    }
}
