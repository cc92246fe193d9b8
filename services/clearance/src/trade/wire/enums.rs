//! Converts the stages and tasks of cars between the protocol and clearance.

use tongguan_api::clearance::v1 as pb;

use crate::domain::trade::Stage;
use crate::domain::trade::tasks::{TaskAction, TaskKind, TaskParty, TaskState};

pub(crate) fn encode_stage(stage: Stage) -> pb::Stage {
    match stage {
        Stage::Preparation => pb::Stage::Preparation,
        Stage::Inspection => pb::Stage::Inspection,
        Stage::LicenceApplication => pb::Stage::LicenceApplication,
        Stage::Licensed => pb::Stage::Licensed,
        Stage::Exited => pb::Stage::Exited,
        Stage::DeregistrationDue => pb::Stage::DeregistrationDue,
        Stage::Done => pb::Stage::Done,
        Stage::Refused => pb::Stage::Refused,
        Stage::Expired => pb::Stage::Expired,
        Stage::Closed => pb::Stage::Closed,
    }
}

pub(crate) fn decode_stage(stage: pb::Stage) -> Option<Stage> {
    match stage {
        pb::Stage::Unspecified => None,
        pb::Stage::Preparation => Some(Stage::Preparation),
        pb::Stage::Inspection => Some(Stage::Inspection),
        pb::Stage::LicenceApplication => Some(Stage::LicenceApplication),
        pb::Stage::Licensed => Some(Stage::Licensed),
        pb::Stage::Exited => Some(Stage::Exited),
        pb::Stage::DeregistrationDue => Some(Stage::DeregistrationDue),
        pb::Stage::Done => Some(Stage::Done),
        pb::Stage::Refused => Some(Stage::Refused),
        pb::Stage::Expired => Some(Stage::Expired),
        pb::Stage::Closed => Some(Stage::Closed),
    }
}

pub(crate) fn encode_task_kind(kind: TaskKind) -> pb::TaskKind {
    match kind {
        TaskKind::Vehicle => pb::TaskKind::Vehicle,
        TaskKind::PoliceStatus => pb::TaskKind::PoliceStatus,
        TaskKind::Transfer => pb::TaskKind::Transfer,
        TaskKind::Inspection => pb::TaskKind::Inspection,
        TaskKind::Facts => pb::TaskKind::Facts,
        TaskKind::Documents => pb::TaskKind::Documents,
        TaskKind::Decision => pb::TaskKind::Decision,
        TaskKind::Licence => pb::TaskKind::Licence,
        TaskKind::Exit => pb::TaskKind::Exit,
        TaskKind::Deregistration => pb::TaskKind::Deregistration,
        TaskKind::Papers => pb::TaskKind::Papers,
    }
}

pub(crate) fn encode_task_state(state: TaskState) -> pb::TaskState {
    match state {
        TaskState::Done => pb::TaskState::Done,
        TaskState::ToDo => pb::TaskState::ToDo,
        TaskState::Waiting => pb::TaskState::Waiting,
        TaskState::Blocked => pb::TaskState::Blocked,
        TaskState::NotYet => pb::TaskState::NotYet,
    }
}

pub(crate) fn encode_task_party(party: TaskParty) -> pb::TaskParty {
    match party {
        TaskParty::Exporter => pb::TaskParty::Exporter,
        TaskParty::InspectionBody => pb::TaskParty::InspectionBody,
        TaskParty::Manufacturer => pb::TaskParty::Manufacturer,
        TaskParty::Buyer => pb::TaskParty::Buyer,
        TaskParty::Officer => pb::TaskParty::Officer,
        TaskParty::Customs => pb::TaskParty::Customs,
        TaskParty::Service => pb::TaskParty::Service,
    }
}

pub(crate) fn encode_task_action(action: TaskAction) -> pb::TaskAction {
    match action {
        TaskAction::RegisterVehicle => pb::TaskAction::RegisterVehicle,
        TaskAction::CompleteVehicle => pb::TaskAction::CompleteVehicle,
        TaskAction::RecordPoliceStatus => pb::TaskAction::RecordPoliceStatus,
        TaskAction::RecordTransfer => pb::TaskAction::RecordTransfer,
        TaskAction::RequestInspection => pb::TaskAction::RequestInspection,
        TaskAction::Inspect => pb::TaskAction::Inspect,
        TaskAction::ReviewInspection => pb::TaskAction::ReviewInspection,
        TaskAction::StateFacts => pb::TaskAction::StateFacts,
        TaskAction::AttachDocuments => pb::TaskAction::AttachDocuments,
        TaskAction::Submit => pb::TaskAction::Submit,
        TaskAction::AwaitCheck => pb::TaskAction::AwaitCheck,
        TaskAction::Decide => pb::TaskAction::Decide,
        TaskAction::ResolveObstacle => pb::TaskAction::ResolveObstacle,
        TaskAction::FormBatch => pb::TaskAction::FormBatch,
        TaskAction::ApplyForLicence => pb::TaskAction::ApplyForLicence,
        TaskAction::EnterLicence => pb::TaskAction::EnterLicence,
        TaskAction::AwaitCertificate => pb::TaskAction::AwaitCertificate,
        TaskAction::ResolveSuspension => pb::TaskAction::ResolveSuspension,
        TaskAction::EnterExit => pb::TaskAction::EnterExit,
        TaskAction::EnterDeregistration => pb::TaskAction::EnterDeregistration,
        TaskAction::SettleExpiry => pb::TaskAction::SettleExpiry,
        TaskAction::ChangeTrip => pb::TaskAction::ChangeTrip,
        TaskAction::RenewLeftBehind => pb::TaskAction::RenewLeftBehind,
        TaskAction::RevisePapers => pb::TaskAction::RevisePapers,
        TaskAction::AmendLicence => pb::TaskAction::AmendLicence,
        TaskAction::UpdateContract => pb::TaskAction::UpdateContract,
        TaskAction::CorrectContract => pb::TaskAction::CorrectContract,
        TaskAction::ReviseSalesContract => pb::TaskAction::ReviseSalesContract,
    }
}
