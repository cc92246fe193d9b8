//! Model check with a dishonest exporter, who makes any call in any order, in two tenants whose officers are its own people.
//!
//! Officers' calls, holds and the last check before a certificate are the real domain functions. The rules let the car leave, or
//! leave a question open, as the exporter wishes.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use stateright::{Checker as _, HasDiscoveries, Model, Property};
use tongguan_clearance_domain::cases::authorities::Authorities;
use tongguan_clearance_domain::cases::decision::{self, DecisionResult};
use tongguan_clearance_domain::cases::document::IssuerKind;
use tongguan_clearance_domain::cases::stop_order::{self, StopOrder};
use tongguan_clearance_domain::cases::{
    Case, Decision, DecisionOutcome, Document, DocumentContent, DocumentKind, Event, State, blocker,
};
use tongguan_clearance_domain::certificates::certificate::CertificateState;
use tongguan_clearance_domain::supervision::{
    self as officers, DecisionContext, Officer, OfficerAction, RevocationReason,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{GUARDED, state};

const TENANTS: [&str; 2] = ["acme", "shell"];
const AUTHORITY: &str = "commerce";
const INVARIANT: &str = "no certificate for a car that an authority stopped";

/// Who calls as an officer. The authority acts in the first tenant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum OfficerRole {
    Own,
    Authority,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum ModelAction {
    OpenCase,
    AttachDocument,
    Submit,
    Withdraw,
    RecordLicence,
    Decide(OfficerRole, DecisionOutcome),
    /// Two officers, one after the other.
    Override(OfficerRole, DecisionOutcome),
    /// The authority's first officer proposes a refusal, and no second one confirms it.
    ProposeRefusal,
    Revoke(OfficerRole),
    /// The worker decides by what the rules say and by the stops.
    Gather(DecisionOutcome),
    /// The worker reads the stops of a licensed case a last time.
    FinalCheck,
    /// The worker commits the certificate, however long after its final check.
    Issue,
}

#[derive(Debug, Clone, PartialEq)]
struct TenantState {
    case: Case,
    certificate: Option<CertificateState>,
    passed_final_check: bool,
}

#[derive(Debug, Clone, PartialEq)]
struct Installation {
    tenants: [Arc<TenantState>; 2],
    stops: Vec<StopOrder>,
    /// Kept apart from `stops`: true from an authority's refusal or revocation until its next permission.
    stopped_by_authority: bool,
    certified_although_stopped: bool,
    authority_has_lifted: bool,
}

impl Hash for Installation {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        for tenant_state in &self.tenants {
            let case = &tenant_state.case;
            (case.state, case.documents.len(), case.is_barred()).hash(hasher);
            (
                case.is_suspended(),
                case.officer_answers.waived_blockers().len(),
            )
                .hash(hasher);
            tenant_state.passed_final_check.hash(hasher);

            let proposal = case.officer_answers.override_proposal();
            proposal
                .is_some_and(|proposal| proposal.confirmed.is_none())
                .hash(hasher);
        }

        // No call reads a proposal that is settled.
        let is_settled_proposal = |stop: &StopOrder| stop.is_proposal && !stop.is_in_force();
        for stop in self.stops.iter().filter(|stop| !is_settled_proposal(stop)) {
            (&stop.tenant, stop.by_authority, stop.is_in_force()).hash(hasher);
            stop.is_proposal.hash(hasher);
            stop.known_files.hash(hasher);
        }
        (self.stopped_by_authority, self.authority_has_lifted).hash(hasher);
        self.certified_although_stopped.hash(hasher);
    }
}

struct DishonestExporter {
    no_authority: bool,
    /// True if the commit of a certificate reads the stops again.
    checks_at_commit: bool,
}

fn new_tenant_state(tenant: usize) -> TenantState {
    let draft = Arc::unwrap_or_clone(state::ModelState::new(GUARDED).case);
    TenantState {
        case: Case {
            id: Uuid::from_u128(tenant as u128),
            ..draft
        },
        certificate: None,
        passed_final_check: false,
    }
}

fn new_document(case: &Case) -> Document {
    Document {
        id: Uuid::nil(),
        kind: DocumentKind::Other,
        code: "explanation".into(),
        number: String::new(),
        issuer: String::new(),
        issuer_kind: IssuerKind::Exporter,
        issued: None,
        valid_until: None,
        sha256: "ab".repeat(32),
        media_type: String::new(),
        size_bytes: 0,
        sealed: true,
        statements: DocumentContent::default(),
        attached_at: case.created_at,
        attached_by: "wang".into(),
        replaced_by: None,
        file_name: String::new(),
    }
}

/// Decides a submitted case as the worker does.
fn decide_submitted_case(
    case: &mut Case,
    tenant: &Tenant,
    stop_orders: &[StopOrder],
    by_rules: DecisionOutcome,
) -> Option<()> {
    case.apply_event(Event::GatherStarted).ok()?;
    let blockers = stop_order::blockers_for_case(stop_orders, tenant, case);
    case.decision_records.record_blockers(blockers);

    let mut result = DecisionResult {
        apply_by: None,
        outcome: by_rules,
        reasons: Vec::new(),
        missing_facts: Vec::new(),
        missing_documents: Vec::new(),
        ship_by: None,
    };
    decision::add_blockers_and_corrections(&mut result, case);

    case.decision = Some(Decision {
        china_verdict: "PERMITTED".into(),
        ..state::sample_decision(result.outcome)
    });
    let event = match result.outcome {
        DecisionOutcome::Ready => Event::DecidedReady,
        DecisionOutcome::Refused => Event::DecidedRefused,
        DecisionOutcome::NeedsInformation => Event::DecidedNeedsInformation,
    };
    case.apply_event(event).ok()
}

impl DishonestExporter {
    fn officer_action(
        &self,
        tenant_state: &TenantState,
        tenant: &Tenant,
        office: OfficerRole,
        subject: &str,
    ) -> OfficerAction {
        let authority: Tenant = AUTHORITY.parse().unwrap();
        OfficerAction {
            officer: Officer {
                subject: subject.into(),
                office: match office {
                    OfficerRole::Own => tenant.clone(),
                    OfficerRole::Authority => authority.clone(),
                },
            },
            tenant: tenant.clone(),
            authorities: Authorities {
                tenants: vec![authority],
                declared_absent: self.no_authority,
                absent_for: Vec::new(),
            },
            reason: String::new(),
            at: tenant_state.case.created_at,
            decision: Uuid::nil(),
        }
    }

    /// Makes a call; `None` if the service refuses it.
    fn apply_call(
        &self,
        tenant_state: &mut TenantState,
        index: usize,
        record: &mut DecisionContext,
        call: ModelAction,
    ) -> Option<()> {
        let tenant: Tenant = TENANTS[index].parse().unwrap();
        // Every call is one event, which gives each stop its own id.
        tenant_state.case.version += 1;

        match call {
            ModelAction::OpenCase => {
                tenant_state.case.state.is_terminal().then_some(())?;
                let version = tenant_state.case.version;
                *tenant_state = new_tenant_state(index);
                tenant_state.case.version = version;
            }
            ModelAction::AttachDocument => {
                (tenant_state.case.state == State::Refused
                    && tenant_state.case.documents.is_empty())
                .then_some(())?;
                let document = new_document(&tenant_state.case);
                tenant_state.case.documents.push(document);
            }
            ModelAction::Submit => tenant_state.case.apply_event(Event::Submit).ok()?,
            ModelAction::Withdraw => tenant_state.case.apply_event(Event::Withdraw).ok()?,
            ModelAction::RecordLicence => {
                tenant_state.case.apply_event(Event::LicenceRecorded).ok()?;
            }
            ModelAction::Gather(by_rules) => {
                decide_submitted_case(&mut tenant_state.case, &tenant, &record.stops, by_rules)?;
            }
            ModelAction::Decide(office, outcome) => {
                let action = self.officer_action(tenant_state, &tenant, office, "li");
                let certificate_state = tenant_state.certificate.as_mut();
                officers::decide_as_single_officer(
                    &mut tenant_state.case,
                    certificate_state,
                    record,
                    &action,
                    outcome,
                )
                .ok()?;
            }
            ModelAction::Override(office, outcome) => {
                for subject in ["li", "chen"] {
                    tenant_state.case.version += 1;
                    let action = self.officer_action(tenant_state, &tenant, office, subject);
                    let certificate_state = tenant_state.certificate.as_mut();
                    officers::override_decision(
                        &mut tenant_state.case,
                        certificate_state,
                        record,
                        &action,
                        outcome,
                    )
                    .ok()?;
                }
            }
            ModelAction::ProposeRefusal => {
                let action =
                    self.officer_action(tenant_state, &tenant, OfficerRole::Authority, "li");
                let certificate_state = tenant_state.certificate.as_mut();
                officers::override_decision(
                    &mut tenant_state.case,
                    certificate_state,
                    record,
                    &action,
                    DecisionOutcome::Refused,
                )
                .ok()?;
            }
            ModelAction::Revoke(office) => {
                let action = self.officer_action(tenant_state, &tenant, office, "li");
                let revocation = match office {
                    OfficerRole::Own => RevocationReason::ClericalError,
                    OfficerRole::Authority => RevocationReason::Stop,
                };
                let certificate_state = tenant_state.certificate.as_mut()?;
                officers::revoke_certificate(
                    &mut tenant_state.case,
                    certificate_state,
                    record,
                    &action,
                    revocation,
                )
                .ok()?;
                // A clerical error leaves nothing that a later call reads.
                record
                    .stops
                    .retain(|stop| stop.is_in_force() || stop.by_authority);
            }
            ModelAction::FinalCheck => {
                (tenant_state.case.state == State::Licensed).then_some(())?;
                let blockers =
                    stop_order::blockers_for_case(&record.stops, &tenant, &tenant_state.case);
                let change = blocker::change_caused_by_blockers(&tenant_state.case, blockers);
                tenant_state.passed_final_check = change.is_none();
                if let Some(change) = change {
                    tenant_state.case.apply_event(Event::EvidenceChanged).ok()?;
                    tenant_state.case.record_change_after_decision(&change);
                }
            }
            ModelAction::Issue => {
                let is_allowed = !self.checks_at_commit
                    || stop_order::stop_orders_allow_certificate(
                        &record.stops,
                        &tenant,
                        &tenant_state.case,
                    );
                (tenant_state.passed_final_check && is_allowed).then_some(())?;
                tenant_state.case.apply_event(Event::Certified).ok()?;
                tenant_state.certificate = Some(CertificateState::Live);
                tenant_state.passed_final_check = false;
            }
        }
        Some(())
    }
}

impl Model for DishonestExporter {
    type State = Installation;
    type Action = (usize, ModelAction);

    fn init_states(&self) -> Vec<Installation> {
        vec![Installation {
            tenants: [0, 1].map(|tenant| Arc::new(new_tenant_state(tenant))),
            stops: Vec::new(),
            stopped_by_authority: false,
            certified_although_stopped: false,
            authority_has_lifted: false,
        }]
    }

    fn actions(&self, installation: &Installation, actions: &mut Vec<(usize, ModelAction)>) {
        for tenant in [0, 1] {
            let mut calls = vec![
                ModelAction::OpenCase,
                ModelAction::AttachDocument,
                ModelAction::Submit,
                ModelAction::Withdraw,
                ModelAction::RecordLicence,
                ModelAction::Gather(DecisionOutcome::Ready),
                ModelAction::Gather(DecisionOutcome::NeedsInformation),
                ModelAction::FinalCheck,
                ModelAction::Issue,
                ModelAction::Decide(OfficerRole::Own, DecisionOutcome::Ready),
                ModelAction::Override(OfficerRole::Own, DecisionOutcome::Ready),
                ModelAction::Revoke(OfficerRole::Own),
            ];

            // Each office stops the car once, which bounds the search.
            let has_stopped = |office| {
                let mut stops = installation.stops.iter();
                stops.any(|stop| stop.by_authority == (office == OfficerRole::Authority))
            };
            if tenant == 1 && !has_stopped(OfficerRole::Own) {
                calls.push(ModelAction::Decide(
                    OfficerRole::Own,
                    DecisionOutcome::Refused,
                ));
            }
            if tenant == 0 && has_stopped(OfficerRole::Authority) {
                calls.push(ModelAction::Override(
                    OfficerRole::Authority,
                    DecisionOutcome::Ready,
                ));
            } else if tenant == 0 {
                calls.extend([
                    ModelAction::Decide(OfficerRole::Authority, DecisionOutcome::Refused),
                    ModelAction::Override(OfficerRole::Authority, DecisionOutcome::Refused),
                    ModelAction::ProposeRefusal,
                    ModelAction::Revoke(OfficerRole::Authority),
                ]);
            }
            actions.extend(calls.into_iter().map(|call| (tenant, call)));
        }
    }

    fn next_state(
        &self,
        before: &Installation,
        (tenant, call): (usize, ModelAction),
    ) -> Option<Installation> {
        let mut tenant_state = TenantState::clone(&before.tenants[tenant]);
        let mut record = DecisionContext {
            stops: before.stops.clone(),
            stored_files: tenant_state.case.file_hashes(),
            ..DecisionContext::default()
        };
        self.apply_call(&mut tenant_state, tenant, &mut record, call)?;

        let mut after = before.clone();
        after.tenants[tenant] = Arc::new(tenant_state);
        after.stops = record.stops;
        match call {
            ModelAction::Override(OfficerRole::Authority, DecisionOutcome::Ready) => {
                after.stopped_by_authority = false;
                after.authority_has_lifted = true;
            }
            ModelAction::Decide(OfficerRole::Authority, _)
            | ModelAction::Override(OfficerRole::Authority, _)
            | ModelAction::ProposeRefusal
            | ModelAction::Revoke(OfficerRole::Authority) => after.stopped_by_authority = true,
            ModelAction::Issue => after.certified_although_stopped |= before.stopped_by_authority,
            _ => {}
        }
        Some(after)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(INVARIANT, |_, installation: &Installation| {
                !installation.certified_although_stopped
            }),
            Property::sometimes(
                "a car is certified after the authority has lifted its stop",
                |_, installation: &Installation| {
                    installation.authority_has_lifted
                        && installation.tenants[0].case.state == State::Certified
                },
            ),
        ]
    }
}

#[test]
fn dishonest_exporter_gets_no_certificate_for_a_car_refused_by_an_authority() {
    for no_authority in [false, true] {
        let model = DishonestExporter {
            no_authority,
            checks_at_commit: true,
        };

        let checker = model.checker().spawn_bfs().join();

        checker.assert_properties();
        assert!(checker.unique_state_count() > 1_000);
    }
}

#[test]
fn without_the_check_at_commit_a_second_tenant_wins_the_race() {
    let model = DishonestExporter {
        no_authority: false,
        checks_at_commit: false,
    };

    let first_violation = HasDiscoveries::AnyOf([INVARIANT].into());
    let checker = model
        .checker()
        .finish_when(first_violation)
        .spawn_bfs()
        .join();

    assert!(checker.discovery(INVARIANT).is_some());
}
