//! The steps that an officer takes with a stated reason: return an application, refuse a car, revoke, bar and lift.

use askama::Template;
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::{
    Car, Case, CaseState, DropOverrideProposalRequest, InvalidateCertificateRequest,
    OverrideDecisionRequest, ReturnLicenceBatchRequest, certificate,
};
use tongguan_api::registry::v1::bar::Kind;
use tongguan_api::registry::v1::{Bar, EnterBarRequest, LiftBarRequest, ListBarsRequest, Vehicle};

use super::reasoned_step::{MIN_DECISION_CHARS, MIN_OVERRIDE_CHARS, ReasonedStep};
use super::timeline::Timeline;
use crate::address;
use crate::api::ApiError;
use crate::cases::CaseExt as _;
use crate::controls::Control;
use crate::locale::Locale;
use crate::page::redirect_to;
use crate::pages::exporter::form_page::redirect_target_after_save;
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
    can_correct_exit: bool,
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
                && (timeline.has_finding_of_body() || !car.inspection_id.is_empty()),
            can_correct_exit: case.exited.is_some()
                && context.user.has_scope("clearance.customs")
                && !context.user.has_scope("clearance.submit"),
            can_lift_stop: decides_closed_case && timeline.has_stop(),
            can_bar: is_authority && context.user.has_scope("registry.supervise"),
        }
    }

    fn can_lift(&self, bar: &Bar) -> bool {
        self.can_bar && DIRECT_BARS.contains(&bar.kind())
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
