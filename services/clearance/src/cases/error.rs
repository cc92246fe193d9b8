//! The refusals of cases.

mod files;

use tongguan_api::common::v1::ErrorReason;
use tongguan_rpc::{Failure, Violation, violation};
use tongguan_vocabulary::{FieldFault, Vin};
use tonic::Code;
use uuid::Uuid;

use crate::domain::cases::IllegalTransition;
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::judgement::StaleJudgement;
use crate::error::{Error, FeatureError, to_unmet_conditions};
pub(crate) use files::FileError;

/// Why a call about a case is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CaseError {
    /// The tenant has no such case.
    #[error("case {id} does not exist")]
    NotFound { id: Uuid },
    /// No compliance status is recorded for the exporter.
    #[error("no standing is recorded for exporter {exporter}")]
    StandingNotFound { exporter: String },
    /// The case has no such document.
    #[error("document {id} does not exist in this case, or was replaced")]
    DocumentNotFound { id: Uuid },
    /// The VIN already has an open case.
    #[error("there is an open case for VIN {}", .vin.as_str())]
    AlreadyOpen { vin: Vin },
    /// The vehicle left China, or another case holds a certificate for it.
    #[error("VIN {} has left China, or has a certificate under another case; if that is wrong, ask an authority to revoke that certificate", .vin.as_str())]
    VehicleExported { vin: Vin },
    /// The caller is not the exporter of record.
    #[error(
        "only the exporter of record {exporter} may do this (谁出口谁申领): use a token whose claim `org` names it"
    )]
    NotExporterOfRecord { exporter: String },
    /// The marketplace agent has no valid mandate from the exporter.
    #[error("a marketplace agent needs the exporter's mandate to prepare a case (example in /docs): {}", .problems.join("; "))]
    MandateMissing { problems: Vec<String> },
    /// Only people may propose and confirm an override.
    #[error("an override is proposed and confirmed by people, not by systems")]
    PersonRequired,
    /// The state chart does not allow the step.
    #[error(transparent)]
    Illegal(IllegalTransition),
    /// The case rules out a permission that the state chart allows.
    #[error(transparent)]
    Objection(PermissionObstacle),
    /// The case is in a licence batch, so it cannot be withdrawn. Callers see the same refusal as
    /// for `LicenceError::BatchRule`, which this feature may not name.
    #[error("this breaks a rule of licence batches: {0}")]
    InBatch(FieldFault),
    /// The worker's claim is stale, or another writer changed the case first.
    #[error("case {id} was changed by another writer; read it again")]
    WriteConflict { id: Uuid },
    /// The case changed after its car was judged.
    #[error(transparent)]
    Stale(StaleJudgement),
    /// The operator has not released this restored copy yet.
    #[error(
        "this installation is a restored copy, and its original may still use the same certificates and invoice numbers: once the original is stopped, run `tongguan restore --original-is-stopped`"
    )]
    RestoredCopy,
    /// This database or that of a peer went back in time, and the operator has not acknowledged that yet.
    #[error(
        "the issuer has lost data, and vouches for no certificate until its operator has entered them again: `tongguan doctor` says what to do"
    )]
    HeldAfterLoss,
}

impl CaseError {
    /// True for an illegal transition or a write conflict. A background step meets these when
    /// another writer has changed the case first.
    pub(crate) fn is_overtaken(&self) -> bool {
        matches!(self, Self::Illegal(_) | Self::WriteConflict { .. })
    }
}

impl FeatureError for CaseError {}

impl Failure for CaseError {
    fn code(&self) -> Code {
        match self {
            Self::NotFound { .. }
            | Self::StandingNotFound { .. }
            | Self::DocumentNotFound { .. } => Code::NotFound,
            Self::AlreadyOpen { .. } | Self::VehicleExported { .. } => Code::AlreadyExists,
            Self::NotExporterOfRecord { .. }
            | Self::MandateMissing { .. }
            | Self::PersonRequired => Code::PermissionDenied,
            Self::Illegal(_)
            | Self::Objection(_)
            | Self::InBatch(_)
            | Self::RestoredCopy
            | Self::HeldAfterLoss => Code::FailedPrecondition,
            Self::WriteConflict { .. } | Self::Stale(_) => Code::Aborted,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::NotFound { .. }
            | Self::StandingNotFound { .. }
            | Self::DocumentNotFound { .. } => ErrorReason::NotFound,
            Self::AlreadyOpen { .. } => ErrorReason::CaseOpen,
            Self::VehicleExported { .. } => ErrorReason::VehicleExported,
            Self::NotExporterOfRecord { .. } => ErrorReason::NotExporterOfRecord,
            Self::MandateMissing { .. } => ErrorReason::MandateMissing,
            Self::PersonRequired => ErrorReason::SecondPersonRequired,
            Self::Illegal(_) => ErrorReason::IllegalTransition,
            Self::Objection(obstacle) => error_reason_of_obstacle(obstacle),
            Self::InBatch(_) => ErrorReason::BatchRule,
            Self::WriteConflict { .. } | Self::Stale(_) => ErrorReason::EtagMismatch,
            Self::RestoredCopy | Self::HeldAfterLoss => ErrorReason::RestoredCopy,
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::MandateMissing { problems } => to_unmet_conditions("mandate", problems),
            Self::InBatch(fault) => vec![violation("case_ids", fault.clone())],
            _ => Vec::new(),
        }
    }

    fn legal_transitions(&self) -> Vec<String> {
        match self {
            Self::Illegal(illegal) => illegal.describe_allowed_transitions(),
            Self::Objection(PermissionObstacle::EvidenceChanged { .. }) => {
                vec!["SUBMIT → SUBMITTED (BatchSubmitCars)".to_owned()]
            }
            _ => Vec::new(),
        }
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        let Self::Illegal(illegal) = self else {
            return Vec::new();
        };

        let mut metadata = vec![
            ("state", illegal.state.to_string()),
            ("event", illegal.event.to_string()),
        ];
        metadata.extend(
            illegal
                .next_call()
                .map(|call| ("next_call", call.to_owned())),
        );
        metadata
    }
}

fn error_reason_of_obstacle(obstacle: &PermissionObstacle) -> ErrorReason {
    match obstacle {
        PermissionObstacle::EvidenceChanged { .. } => ErrorReason::IllegalTransition,
        PermissionObstacle::StoppedByAuthority
        | PermissionObstacle::RefusalProposedByAuthority
        | PermissionObstacle::BarredByAuthority
        | PermissionObstacle::NamedByLicence { .. }
        | PermissionObstacle::AmendmentFavoursExporter { .. }
        | PermissionObstacle::AuthorityRequired { .. } => ErrorReason::AuthorityRequired,
        PermissionObstacle::NewDocumentRequired { .. } => ErrorReason::NewDocumentRequired,
        PermissionObstacle::RuleProhibits
        | PermissionObstacle::CertifiedCarBanned { .. }
        | PermissionObstacle::RequirementNotMet { .. }
        | PermissionObstacle::LegalBan => ErrorReason::RuleProhibits,
        PermissionObstacle::TwoOfficersRequired { .. }
        | PermissionObstacle::SecondRecordingRequired { .. }
        | PermissionObstacle::OfficerIsAuthor { .. } => ErrorReason::SecondPersonRequired,
    }
}

impl From<IllegalTransition> for Error {
    fn from(error: IllegalTransition) -> Self {
        CaseError::Illegal(error).into()
    }
}

impl From<PermissionObstacle> for Error {
    fn from(error: PermissionObstacle) -> Self {
        CaseError::Objection(error).into()
    }
}

impl From<StaleJudgement> for Error {
    fn from(error: StaleJudgement) -> Self {
        CaseError::Stale(error).into()
    }
}
