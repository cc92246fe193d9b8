//! The steps that an officer takes with a stated reason: return an application, refuse a car, revoke, bar and lift.
//!
//! Each has one page, which says what follows from the step, and keeps the reason if the step fails.

use std::collections::BTreeSet;

use askama::Template;
use http::Method;
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::{
    Car, Case, CaseState, DropOverrideProposalRequest, GetCarHistoryRequest,
    InvalidateCertificateRequest, OverrideDecisionRequest, ReturnLicenceBatchRequest,
    SettleHistoryEntryRequest, certificate,
};
use tongguan_api::inspection::v1::{DismissFindingsRequest, ListInspectionsRequest};
use tongguan_api::registry::v1::bar::Kind;
use tongguan_api::registry::v1::{Bar, EnterBarRequest, LiftBarRequest, ListBarsRequest, Vehicle};

use super::timeline::{Timeline, describe_entry};
use crate::address::{self, Url};
use crate::api::ApiError;
use crate::cases::CaseExt as _;
use crate::controls::{Control, Form, Input};
use crate::locale::Locale;
use crate::page::redirect_to;
use crate::pages::exporter::form_page::{FormPage, redirect_target_after_save};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// The bars that an officer enters and lifts directly. The others follow from decisions on the case.
const DIRECT_BARS: [Kind; 6] = [
    Kind::Stolen,
    Kind::Seized,
    Kind::Scrapped,
    Kind::FailedInspection,
    Kind::FalseData,
    Kind::Exported,
];

// The API's limits for reasons.
const MIN_OVERRIDE_CHARS: usize = 20;
const MIN_DECISION_CHARS: usize = 10;
/// The limit of the registry, which is below that of clearance.
const MAX_REASON_CHARS: usize = 500;

/// The part of a car's page that shows its bars, and the steps that this user may take.
#[derive(Template)]
#[template(path = "authority/measures.html")]
pub(in crate::pages) struct Measures {
    locale: Locale,
    case_id: String,
    bars: Vec<Bar>,
    can_revoke: bool,
    can_bar: bool,
    can_dismiss: bool,
    /// The steps of an authority on a closed case, which has no form for a decision.
    can_refuse: bool,
    can_lift_stop: bool,
}

impl Measures {
    pub(in crate::pages) fn new(
        context: &PageContext,
        car: &Car,
        case: &Case,
        vehicle: &Vehicle,
        timeline: &Timeline,
    ) -> Self {
        use certificate::State::{Expired, Live, Reserved, Suspended, Used};

        // The registry names the tenants of a vehicle only to an authority.
        let is_authority = !vehicle.tenants.is_empty();
        let has_certificate = matches!(car.certificate_state(), Live | Reserved | Suspended | Used)
            || is_authority && car.certificate_state() == Expired;
        let is_officer = context.user.has_scope("clearance.decide")
            && !context.user.has_scope("clearance.submit");

        let decides_closed_case = is_authority
            && context.user.has_scope("clearance.override")
            && matches!(
                case.state(),
                CaseState::Withdrawn | CaseState::Invalidated | CaseState::Expired
            );

        // The registry notes a proposed refusal as a bar too, but the page shows it as a proposal.
        let is_only_proposed = case.is_refusal_proposed();
        let mut bars = vehicle.bars.clone();
        bars.retain(|bar| is_authority && !(is_only_proposed && bar.kind() == Kind::Refused));

        Self {
            locale: context.request.locale(),
            case_id: car.case_id.clone(),
            bars,
            can_revoke: has_certificate && is_officer,
            can_refuse: decides_closed_case,
            can_dismiss: is_authority
                && context.user.has_scope("inspection.supervise")
                && timeline.has_finding_of_body(),
            can_lift_stop: decides_closed_case && timeline.has_stop(),
            can_bar: is_authority && context.user.has_scope("registry.supervise"),
        }
    }

    fn can_lift(&self, bar: &Bar) -> bool {
        self.can_bar && DIRECT_BARS.contains(&bar.kind())
    }
}

/// The form of one step.
struct ReasonedStep {
    /// Names the step on the heading and on the button.
    name: &'static str,
    /// The car or the application.
    subject: String,
    consequence: String,
    /// The controls besides the reason.
    controls: Vec<Control>,
    min_reason_chars: usize,
    next_page: Url,
}

impl ReasonedStep {
    /// Shows the form, or takes the step with `send` if a valid form was posted.
    async fn run<F, T>(self, context: &PageContext, send: impl FnOnce(&Form, String) -> F) -> Page
    where
        F: Future<Output = Result<T, ApiError>>,
    {
        let language = context.request.language;
        let length = text!(
            language,
            "authority-reason-length",
            min = self.min_reason_chars,
            max = MAX_REASON_CHARS
        );
        let reason = Control::new(Input::Sentence, "reason", text!(language, "console-reason"))
            .required()
            .with_hint(&length);
        let mut form =
            Form::new(language).section(&self.subject, self.controls.into_iter().chain([reason]));

        if context.request.method == Method::POST {
            form.read_submitted_fields(&context.request.fields);
            form.check();
            let reason = form.value("reason").to_owned();
            let count = reason.chars().count();
            if count > 0 && !(self.min_reason_chars..=MAX_REASON_CHARS).contains(&count) {
                form.add_error(
                    "reason",
                    &text!(language, "authority-reason-has", count = count),
                );
            }

            if !form.has_errors() {
                let response = send(&form, reason).await;
                if form.accept(response)?.is_some() {
                    return Ok(redirect_to(self.next_page));
                }
            }
        }

        let mut page = FormPage::new(context, "desk", self.name, form, self.name);
        page.lead = self.consequence;
        Ok(page.into_response())
    }
}

pub(super) async fn return_batch(
    address::ReturnBatch(batch_id): address::ReturnBatch,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let batch = context
        .gateway
        .get_licence_batch(validate_id(&batch_id)?)
        .await?;

    let step = ReasonedStep {
        name: text!(locale.language, "authority-return"),
        subject: format!(
            "{} → {}",
            batch.exporter_name,
            locale.country_name(&batch.destination)
        ),
        consequence: text!(locale.language, "authority-return-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: 1,
        next_page: address::Batch(&batch_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = ReturnLicenceBatchRequest {
            batch_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

/// Proposes to refuse a car that the rules let go, or confirms a colleague's proposal.
pub(super) async fn refuse_car(
    address::RefuseCar(case_id): address::RefuseCar,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let case = context.gateway.get_case(validate_id(&case_id)?).await?;

    let (name, consequence) = match case
        .pending_override()
        .filter(|proposal| proposal.outcome() == Outcome::Refused)
    {
        Some(proposal) => (
            text!(language, "authority-confirm-refusal"),
            text!(
                language,
                "authority-confirm-refusal-lead",
                person = proposal.proposed_by.as_str(),
                reason = proposal.reason.as_str()
            ),
        ),
        None => (
            text!(language, "authority-refuse"),
            text!(language, "authority-refuse-lead").to_owned(),
        ),
    };
    let step = ReasonedStep {
        name,
        subject: case.vin,
        consequence,
        controls: Vec::new(),
        min_reason_chars: MIN_OVERRIDE_CHARS,
        next_page: redirect_target_after_save(context, address::Car(&case_id)),
    };
    step.run(context, |_, reason| {
        send_override(context, case_id, Outcome::Refused, reason)
    })
    .await
}

/// Proposes to lift the stops of a car whose case is closed, or confirms a colleague's proposal.
pub(super) async fn lift_stop(
    address::LiftStop(case_id): address::LiftStop,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let case = context.gateway.get_case(validate_id(&case_id)?).await?;

    let step = ReasonedStep {
        name: text!(language, "authority-lift-stop"),
        subject: case.vin,
        consequence: text!(language, "authority-lift-stop-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_OVERRIDE_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| {
        send_override(context, case_id, Outcome::Ready, reason)
    })
    .await
}

async fn send_override(
    context: &PageContext,
    case_id: String,
    outcome: Outcome,
    reason: String,
) -> Result<Case, ApiError> {
    let request = OverrideDecisionRequest {
        case_id,
        outcome: outcome.into(),
        reason,
        ..Default::default()
    };
    context.post_idempotent_change(&request).await
}

pub(super) async fn settle_entry(
    address::SettleEntry(case_id, entry_id): address::SettleEntry,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let query = GetCarHistoryRequest {
        case_id: validate_id(&case_id)?.to_owned(),
    };
    let entries = context.gateway.call(&query).await?.entries;
    let Some(entry) = entries
        .iter()
        .find(|entry| entry.entry_id == entry_id && !entry.settled)
    else {
        // Somebody has settled the entry already.
        return Ok(redirect_to(address::Car(case_id)));
    };

    let (heading, detail) = describe_entry(entry, &locale);
    let step = ReasonedStep {
        name: text!(locale.language, "authority-settle"),
        subject: format!("{heading} · {detail}"),
        consequence: text!(locale.language, "authority-settle-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = SettleHistoryEntryRequest {
            case_id,
            entry_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

/// Dismisses the findings of one report of a body. A finding does not name its report, so the officer chooses it.
pub(super) async fn dismiss_findings(
    address::DismissFindings(case_id): address::DismissFindings,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let vin = context.gateway.get_case(validate_id(&case_id)?).await?.vin;
    let history = context
        .gateway
        .call(&GetCarHistoryRequest {
            case_id: case_id.clone(),
        })
        .await?;
    let vins: BTreeSet<String> = history
        .entries
        .into_iter()
        .map(|entry| entry.vin)
        .filter(|vin| !vin.is_empty())
        .chain([vin.clone()])
        .collect();

    let mut reports = Vec::new();
    for vin in vins {
        let listed = context
            .gateway
            .call(&ListInspectionsRequest {
                vin,
                ..Default::default()
            })
            .await?;
        let standing = listed
            .inspections
            .into_iter()
            .filter(|inspection| inspection.findings_dismissed_because.is_empty());
        reports.extend(standing.map(|inspection| {
            let report = inspection.report.unwrap_or_default();
            let mut parts = vec![
                locale.format_day(report.date.as_ref()),
                report.report_number,
                inspection.issuing_body.unwrap_or_default().name,
                inspection.reason,
            ];
            parts.retain(|part| !part.is_empty());
            (inspection.id, parts.join(" · "))
        }));
    }

    let step = ReasonedStep {
        name: text!(locale.language, "authority-dismiss"),
        subject: vin,
        consequence: text!(locale.language, "authority-dismiss-lead").to_owned(),
        controls: vec![
            Control::select(
                "id",
                text!(locale.language, "authority-dismiss-report"),
                reports,
            )
            .required(),
        ],
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |form, reason| {
        let request = DismissFindingsRequest {
            id: form.value("id").to_owned(),
            reason,
            ..Default::default()
        };
        async move { context.post_idempotent_change(&request).await }
    })
    .await
}

pub(super) async fn drop_proposal(
    address::DropProposal(case_id): address::DropProposal,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let case = context.gateway.get_case(validate_id(&case_id)?).await?;

    let step = ReasonedStep {
        name: text!(language, "authority-drop-proposal"),
        subject: case.vin,
        consequence: text!(language, "authority-drop-proposal-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: 1,
        next_page: redirect_target_after_save(context, address::Car(&case_id)),
    };
    step.run(context, |_, reason| async move {
        let request = DropOverrideProposalRequest {
            case_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

pub(super) async fn revoke_certificate(
    address::RevokeCertificate(case_id): address::RevokeCertificate,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let car = context.gateway.get_car(validate_id(&case_id)?).await?;

    let is_used = car.certificate_state() == certificate::State::Used;
    let (consequence, controls) = if is_used {
        (text!(language, "authority-revoke-used-lead"), Vec::new())
    } else {
        let clerical_error = Control::checkbox(
            "clerical_error",
            text!(language, "authority-clerical-error"),
        );
        (
            text!(language, "authority-revoke-lead"),
            vec![clerical_error],
        )
    };
    let step = ReasonedStep {
        name: text!(language, "authority-revoke"),
        subject: car.vin,
        consequence: consequence.to_owned(),
        controls,
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |form, reason| {
        let request = InvalidateCertificateRequest {
            certificate_id: car.certificate_id,
            reason,
            clerical_error: !form.value("clerical_error").is_empty(),
            after_use: is_used,
            ..Default::default()
        };
        async move { context.post_idempotent_change(&request).await }
    })
    .await
}

pub(super) async fn bar_car(
    address::BarCar(case_id): address::BarCar,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let language = locale.language;
    let vin = context.gateway.get_case(validate_id(&case_id)?).await?.vin;

    let kinds = DIRECT_BARS.map(|kind| (kind.as_str_name(), locale.bar_label(kind.as_str_name())));
    let step = ReasonedStep {
        name: text!(language, "authority-enter-bar"),
        subject: vin.clone(),
        consequence: text!(language, "authority-enter-bar-lead").to_owned(),
        controls: vec![
            Control::select("kind", text!(language, "authority-ground"), kinds).required(),
            Control::text("reference", text!(language, "authority-order-number")).required(),
        ],
        min_reason_chars: 1,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |form, reason| {
        let request = EnterBarRequest {
            vin,
            kind: Kind::from_str_name(form.value("kind"))
                .unwrap_or_default()
                .into(),
            reference: form.value("reference").to_owned(),
            reason,
        };
        async move { context.post_change_without_key(&request).await }
    })
    .await
}

pub(super) async fn lift_bar(
    address::LiftBar(case_id, bar_id): address::LiftBar,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let vin = context.gateway.get_case(validate_id(&case_id)?).await?.vin;

    let bars = context
        .gateway
        .call(&ListBarsRequest { vin: vin.clone() })
        .await?
        .bars;
    let Some(bar) = bars.into_iter().find(|bar| bar.id == bar_id) else {
        // Somebody has lifted the bar already.
        return Ok(redirect_to(address::Car(case_id)));
    };

    let consequence = if bar.reference.is_empty() {
        text!(locale.language, "authority-lift-all-lead")
    } else {
        text!(locale.language, "authority-lift-lead")
    };
    let step = ReasonedStep {
        name: text!(locale.language, "authority-lift"),
        subject: format!("{vin} · {}", locale.bar_label(bar.kind().as_str_name())),
        consequence: consequence.to_owned(),
        controls: Vec::new(),
        min_reason_chars: 1,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = LiftBarRequest {
            vin,
            kind: bar.kind,
            reference: bar.reference,
            reason,
        };
        context.post_change_without_key(&request).await
    })
    .await
}
