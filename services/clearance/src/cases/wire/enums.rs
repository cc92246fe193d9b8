//! Converts the enums of cases between the protocol and clearance.

use tongguan_api::clearance::v1::{
    certificate_end, correction, decision, difference, document, exporter, mandate, reason, step,
};

use crate::domain::cases::case::ExpiryLimit;
use crate::domain::cases::correction::CorrectionStatus;
use crate::domain::cases::decision::{Decider, ReasonSeverity};
use crate::domain::cases::journal::StepOutcome;
use crate::domain::cases::mandate::MandateScope;
use crate::domain::cases::reconcile::Severity;
use crate::domain::cases::{DecisionOutcome, DocumentKind, ExporterKind};

pub(crate) fn encode_decider(decider: Decider) -> decision::Decider {
    match decider {
        Decider::Authority => decision::Decider::Authority,
        Decider::ExporterOfficers => decision::Decider::ExporterOfficers,
        Decider::InPlaceOfAuthority => decision::Decider::InPlaceOfAuthority,
    }
}

pub(crate) fn encode_correction_status(status: CorrectionStatus) -> correction::Status {
    match status {
        CorrectionStatus::Harmless => correction::Status::Harmless,
        CorrectionStatus::Open => correction::Status::Open,
        CorrectionStatus::Confirmed => correction::Status::Confirmed,
    }
}

pub(crate) fn encode_document_kind(kind: DocumentKind) -> document::Kind {
    match kind {
        DocumentKind::Contract => document::Kind::Contract,
        DocumentKind::RegistrationCertificate => document::Kind::RegistrationCertificate,
        DocumentKind::InspectionReport => document::Kind::InspectionReport,
        DocumentKind::InspectionBodyDeclaration => document::Kind::InspectionBodyDeclaration,
        DocumentKind::DestinationStandardDeclaration => {
            document::Kind::DestinationStandardDeclaration
        }
        DocumentKind::AfterSalesConfirmation => document::Kind::AfterSalesConfirmation,
        DocumentKind::ModificationProof => document::Kind::ModificationProof,
        DocumentKind::Mandate => document::Kind::Mandate,
        DocumentKind::Invoice => document::Kind::Invoice,
        DocumentKind::ContractTranslation => document::Kind::ContractTranslation,
        DocumentKind::Other => document::Kind::Other,
    }
}

pub(crate) fn decode_document_kind(kind: document::Kind) -> Option<DocumentKind> {
    match kind {
        document::Kind::Unspecified => None,
        document::Kind::Contract => Some(DocumentKind::Contract),
        document::Kind::RegistrationCertificate => Some(DocumentKind::RegistrationCertificate),
        document::Kind::InspectionReport => Some(DocumentKind::InspectionReport),
        document::Kind::InspectionBodyDeclaration => Some(DocumentKind::InspectionBodyDeclaration),
        document::Kind::DestinationStandardDeclaration => {
            Some(DocumentKind::DestinationStandardDeclaration)
        }
        document::Kind::AfterSalesConfirmation => Some(DocumentKind::AfterSalesConfirmation),
        document::Kind::ModificationProof => Some(DocumentKind::ModificationProof),
        document::Kind::Mandate => Some(DocumentKind::Mandate),
        document::Kind::Invoice => Some(DocumentKind::Invoice),
        document::Kind::ContractTranslation => Some(DocumentKind::ContractTranslation),
        document::Kind::Other => Some(DocumentKind::Other),
    }
}

pub(crate) fn encode_exporter_kind(kind: ExporterKind) -> exporter::Kind {
    match kind {
        ExporterKind::Producer => exporter::Kind::Producer,
        ExporterKind::Trading => exporter::Kind::Trading,
    }
}

pub(crate) fn decode_exporter_kind(kind: exporter::Kind) -> Option<ExporterKind> {
    match kind {
        exporter::Kind::Unspecified => None,
        exporter::Kind::Producer => Some(ExporterKind::Producer),
        exporter::Kind::Trading => Some(ExporterKind::Trading),
    }
}

pub(crate) fn encode_expiry_limit(limit: ExpiryLimit) -> certificate_end::Limit {
    match limit {
        ExpiryLimit::Market => certificate_end::Limit::Market,
        ExpiryLimit::Licence => certificate_end::Limit::Licence,
        ExpiryLimit::InspectionReport => certificate_end::Limit::InspectionReport,
        ExpiryLimit::Officer => certificate_end::Limit::Officer,
    }
}

pub(crate) fn encode_decision_outcome(outcome: DecisionOutcome) -> decision::Outcome {
    match outcome {
        DecisionOutcome::Ready => decision::Outcome::Ready,
        DecisionOutcome::Refused => decision::Outcome::Refused,
        DecisionOutcome::NeedsInformation => decision::Outcome::NeedsInformation,
    }
}

pub(crate) fn decode_decision_outcome(outcome: decision::Outcome) -> Option<DecisionOutcome> {
    match outcome {
        decision::Outcome::Unspecified => None,
        decision::Outcome::Ready => Some(DecisionOutcome::Ready),
        decision::Outcome::Refused => Some(DecisionOutcome::Refused),
        decision::Outcome::NeedsInformation => Some(DecisionOutcome::NeedsInformation),
    }
}

pub(crate) fn encode_mandate_scope(scope: MandateScope) -> mandate::Scope {
    match scope {
        MandateScope::Prepare => mandate::Scope::Prepare,
    }
}

pub(crate) fn decode_mandate_scope(scope: mandate::Scope) -> Option<MandateScope> {
    match scope {
        mandate::Scope::Unspecified => None,
        mandate::Scope::Prepare => Some(MandateScope::Prepare),
    }
}

pub(crate) fn encode_severity(severity: Severity) -> difference::Severity {
    match severity {
        Severity::Blocking => difference::Severity::Blocking,
        Severity::Warning => difference::Severity::Warning,
        Severity::Note => difference::Severity::Note,
    }
}

pub(crate) fn encode_step_outcome(outcome: StepOutcome) -> step::Outcome {
    match outcome {
        StepOutcome::Answered => step::Outcome::Answered,
        StepOutcome::NothingFound => step::Outcome::NothingFound,
        StepOutcome::Unreachable => step::Outcome::Unreachable,
        StepOutcome::Refused => step::Outcome::Refused,
    }
}

pub(crate) fn encode_reason_severity(severity: ReasonSeverity) -> reason::Weight {
    match severity {
        ReasonSeverity::Refuses => reason::Weight::Refuses,
        ReasonSeverity::NeedsInformation => reason::Weight::Asks,
        ReasonSeverity::Informational => reason::Weight::Tells,
    }
}
