//! Takes one dossier through all steps: register, inspect, file, decide, license, certify, verify offline.

pub mod application;
pub mod bulk;
mod case_watcher;
pub(crate) mod declaration;
mod files;
pub(crate) mod sale;
pub(crate) mod scans;
mod steps;

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use serde::Serialize;
use tongguan_access::{Grant, Role as Actor};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::{CaseState, export_papers_server, export_trade_server};
use tongguan_api::common::v1::Problem;
use tongguan_certificate::Report;
use tongguan_rpc::Channel;
use tongguan_vocabulary::stored_text::join_refused_field;
use tongguan_vocabulary::{Clock, Tenant};
use tonic::{Code, Request, Status};
use tonic_types::StatusExt;

use crate::client::{is_refusal, with_bearer};
use crate::dossier::Dossier;
use crate::{Role, Suite};

/// States of a case before its decision.
const UNDECIDED: [CaseState; 2] = [CaseState::Submitted, CaseState::Gathering];
/// States of an eligible case before its certificate.
const UNCERTIFIED: [CaseState; 2] = [CaseState::Ready, CaseState::Licensed];

/// State of a car if a service did not respond in any attempt; nothing was decided.
pub const UNANSWERED: &str = "UNANSWERED";

/// Result of a dossier.
#[derive(Debug, Clone, Serialize)]
pub struct Outcome {
    /// Name of the dossier.
    pub name: String,
    /// Title in English and Chinese.
    pub title: [String; 2],
    /// VIN of the car.
    pub vin: String,
    /// Destination market.
    pub destination: String,
    /// Make and model of the car.
    pub car: String,
    /// Final state: a case state such as `CERTIFIED`, `NOT_FILED` if no case could be opened, or [`UNANSWERED`].
    pub state: String,
    /// Steps that were refused.
    pub refusals: Vec<Refusal>,
    /// The case in its final state.
    pub case: Option<clearance::Case>,
    /// The certificate, if one was issued.
    pub certificate: Option<IssuedCertificate>,
}

impl Outcome {
    /// The outcome of a car without a case.
    fn not_filed(dossier: &Dossier) -> Self {
        let vehicle = &dossier.vehicle;
        Self {
            name: dossier.name.clone(),
            title: [dossier.title.en.clone(), dossier.title.zh.clone()],
            vin: vehicle.vin.clone(),
            destination: dossier.destination.clone(),
            car: format!("{} {}", vehicle.brand, vehicle.model),
            state: "NOT_FILED".to_owned(),
            refusals: Vec::new(),
            case: None,
            certificate: None,
        }
    }

    /// The outcome of a car whose steps were interrupted by an outage or a fault.
    pub(crate) fn interrupted_by_outage(dossier: &Dossier, error: &JourneyError) -> Self {
        let refusal = match error {
            JourneyError::Failed { step, status } => Refusal::from_status(step, status),
            other => Refusal {
                step: "GetCase",
                code: format!("{:?}", Code::DeadlineExceeded),
                reason: String::new(),
                message: other.to_string(),
                fields: Vec::new(),
            },
        };
        Self {
            state: UNANSWERED.to_owned(),
            refusals: vec![refusal],
            ..Self::not_filed(dossier)
        }
    }
}

/// A refused step, with all details of the refusal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Refusal {
    /// The RPC.
    pub step: &'static str,
    /// gRPC code.
    pub code: String,
    /// Reason from the public catalogue.
    pub reason: String,
    /// Message.
    pub message: String,
    /// All invalid fields.
    pub fields: Vec<String>,
}

/// An issued certificate and its offline verification.
#[derive(Debug, Clone, Serialize)]
pub struct IssuedCertificate {
    /// The certificate with its renderings.
    #[serde(skip)]
    pub certificate: clearance::Certificate,
    /// Its id.
    pub certificate_id: String,
    /// The text of its QR code.
    pub qr_text: String,
    /// Bytes of the envelope.
    pub bytes: usize,
    /// Index in the transparency log.
    pub log_index: u64,
    /// Result of the offline verification, with only trust bundle and status list.
    pub offline: Report,
    /// The trust bundle it was checked with.
    #[serde(skip)]
    pub trust: clearance::TrustBundle,
    /// The signed status list it was checked with.
    #[serde(skip)]
    pub status_list: Vec<u8>,
    /// Files it was written to.
    pub files: Vec<String>,
}

/// Why a journey could not continue: an outage or a fault, never a decision.
#[derive(Debug, thiserror::Error)]
pub enum JourneyError {
    /// The suite failed.
    #[error("{step} failed with {:?}: {}", .status.code(), .status.message())]
    Failed {
        /// The RPC.
        step: &'static str,
        /// The status of the answer.
        status: Box<Status>,
    },
    /// The suite failed for one car of a call about many.
    #[error("{step} failed with {code:?}: {message}")]
    CarFailed {
        /// The RPC.
        step: &'static str,
        /// The code of the car's problem.
        code: tonic::Code,
        /// Its text.
        message: String,
    },
    /// The case did not leave its transient state in time.
    #[error("the case is still {state} after {} s", .waited.as_secs())]
    StateTimeout {
        /// The current state.
        state: String,
        /// The waiting time.
        waited: Duration,
    },
    /// The cars of an invented application or sale did not get as far as planned.
    #[error("a step was refused: {0:?}")]
    Refused(Vec<Refusal>),
    /// An invented scan cannot be made.
    #[error("a scan cannot be made: {0}")]
    Scan(#[from] std::io::Error),
    /// The suite lacks a service that a journey calls.
    #[error("the suite lacks a service that a journey calls")]
    RoleMissing,
    /// The certificate can not be checked at all.
    #[error("the certificate cannot be checked: {0}")]
    Certificate(#[from] tongguan_certificate::Error),
}

pub use case_watcher::CaseWatcher;

/// The callers of a journey: people and systems of one tenant.
#[derive(Clone)]
pub struct Actors {
    registry: Channel,
    inspection: Channel,
    clearance: Channel,
    trade: Channel,
    papers: Channel,
    clock: Clock,
    exporter_token: String,
    body_token: String,
    officer_token: String,
    customs_token: String,
    /// The inspection body's ID, once the body is registered.
    body_id: Arc<OnceLock<String>>,
}

impl Actors {
    /// An exporter, an inspection body, a licence officer and a customs officer, with tokens of the suite's own issuer. `None` if the suite lacks a
    /// service that a journey calls.
    pub fn for_dossier(
        suite: &Suite,
        tenant: &Tenant,
        dossier: &Dossier,
        clock: &Clock,
    ) -> Option<Self> {
        let grant = |subject: &str, role: Actor| {
            Grant::new(tenant.clone(), subject)
                .role(role)
                .lifetime(Duration::from_hours(12))
        };
        let exporter = grant("exporter", Actor::Exporter).organisation(&dossier.exporter.code);
        let body_organisation = dossier
            .inspection_body
            .as_ref()
            .map_or("", |body| &body.organisation);
        let body = grant("inspection-body", Actor::InspectionBody).organisation(body_organisation);
        let officer = grant("licence-officer", Actor::LicenceOfficer).person();

        let channel = |role: Role| suite.routes.get(role.services()[0]).cloned();
        Some(Self {
            registry: channel(Role::Registry)?,
            inspection: channel(Role::Inspection)?,
            clearance: channel(Role::Clearance)?,
            trade: suite.routes.get(export_trade_server::SERVICE_NAME)?.clone(),
            papers: suite
                .routes
                .get(export_papers_server::SERVICE_NAME)?
                .clone(),
            clock: clock.clone(),
            exporter_token: suite.access.mint_token(&exporter),
            body_token: suite.access.mint_token(&body),
            officer_token: suite.access.mint_token(&officer),
            customs_token: suite
                .access
                .mint_token(&grant("customs", Actor::CustomsOfficer)),
            body_id: Arc::default(),
        })
    }

    /// Replaces each channel by the result of `wrap`, which can measure the calls.
    #[must_use]
    pub fn wrap_channels(mut self, wrap: impl Fn(Channel) -> Channel) -> Self {
        for channel in [
            &mut self.registry,
            &mut self.inspection,
            &mut self.clearance,
            &mut self.trade,
            &mut self.papers,
        ] {
            *channel = wrap(channel.clone());
        }
        self
    }

    /// A request of the exporter.
    pub fn as_exporter<M>(&self, message: M) -> Request<M> {
        with_bearer(&self.exporter_token, message)
    }

    fn start_journey<'a>(&'a self, dossier: &'a Dossier) -> Journey<'a> {
        Journey {
            actors: self,
            dossier,
            refusals: Vec::new(),
        }
    }

    /// Takes a dossier through all steps.
    pub async fn run(&self, dossier: &Dossier) -> Result<Outcome, JourneyError> {
        let mut journey = self.start_journey(dossier);
        let (mut case, certificate) = journey.run_steps().await?;

        let mut outcome = Outcome::not_filed(dossier);
        if let Some(case) = &mut case {
            case.car_findings = journey.read_findings(&case.case_id).await?;
            state_name(case.state()).clone_into(&mut outcome.state);
        }
        Ok(Outcome {
            refusals: journey.refusals,
            case,
            certificate,
            ..outcome
        })
    }
}

/// The bare name of a case state, such as `CERTIFIED`.
pub fn state_name(state: CaseState) -> &'static str {
    let name = state.as_str_name();
    name.strip_prefix("CASE_STATE_").unwrap_or(name)
}

/// One dossier on its way through the steps.
struct Journey<'a> {
    actors: &'a Actors,
    dossier: &'a Dossier,
    refusals: Vec<Refusal>,
}

impl Journey<'_> {
    /// Returns the response of a call. A refusal is recorded for the outcome and gives `None`; an outage is an error.
    fn response_or_record_refusal<T>(
        &mut self,
        rpc_name: &'static str,
        response: Result<tonic::Response<T>, Status>,
    ) -> Result<Option<T>, JourneyError> {
        match response {
            Ok(response) => Ok(Some(response.into_inner())),
            Err(status) if is_refusal(status.code()) => {
                self.refusals.push(Refusal::from_status(rpc_name, &status));
                Ok(None)
            }
            Err(status) => Err(step_failure_error(rpc_name, status)),
        }
    }
}

fn step_failure_error(rpc_name: &'static str, status: Status) -> JourneyError {
    JourneyError::Failed {
        step: rpc_name,
        status: Box::new(status),
    }
}

impl Refusal {
    /// True if the licence batch or its licence was refused.
    pub(crate) fn concerns_licence(&self) -> bool {
        matches!(
            self.step,
            "FormLicenceBatches" | "SubmitLicenceBatch" | "RecordLicence"
        )
    }

    /// True if a document or its file was refused.
    pub(crate) fn concerns_document(&self) -> bool {
        matches!(self.step, "AttachDocument" | "UploadDocumentFile")
    }

    /// The refusal of one car in a call about many.
    fn from_problem(rpc_name: &'static str, problem: Problem) -> Self {
        let violations = problem.field_violations.iter();
        Self {
            step: rpc_name,
            code: format!("{:?}", tonic::Code::from(problem.code)),
            reason: tongguan_rpc::reason_name(problem.reason()).to_owned(),
            fields: violations
                .map(|violation| join_refused_field(&violation.field, &violation.description))
                .collect(),
            message: problem.message,
        }
    }

    fn from_status(rpc_name: &'static str, status: &Status) -> Self {
        let info = status.get_details_error_info();
        let violations = status
            .get_details_bad_request()
            .into_iter()
            .flat_map(|details| details.field_violations)
            .map(|violation| join_refused_field(&violation.field, &violation.description));

        Self {
            step: rpc_name,
            code: format!("{:?}", status.code()),
            reason: info.map_or_default(|info| info.reason),
            message: status.message().to_owned(),
            fields: violations.collect(),
        }
    }
}
