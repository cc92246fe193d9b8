//! Records for tests.

use time::OffsetDateTime;
use time::macros::{date, datetime};
use uuid::Uuid;

use crate::cases::case::{Certification, ExpiryLimit};
use crate::cases::decision::EvidenceParticulars;
use crate::cases::document::IssuerKind;
use crate::cases::evidence::{FactMap, Transfer, VehicleEvidence};
use crate::cases::reconcile::Reconciliation;
use crate::cases::verdict::MarketOutcome;
use crate::cases::{
    Case, Decision, DecisionOutcome, DeclaredFacts, Document, DocumentContent, DocumentKind,
    Exporter, ExporterKind, Trip,
};

pub(crate) fn sample_case() -> Case {
    let exporter = Exporter {
        code: "91310000MA1FL0AB1X".into(),
        name: "上海某某汽车贸易有限公司".into(),
        kind: ExporterKind::Trading,
        filing_valid_until: None,
    };
    let trip = Trip {
        application_date: Some(date!(2026 - 03 - 02)),
        ..Trip::default()
    };
    Case::open(
        Uuid::nil(),
        "LSVWY4180KN246094".parse().unwrap(),
        "KZ".parse().unwrap(),
        exporter,
        trip,
        DeclaredFacts::new(),
        OffsetDateTime::UNIX_EPOCH,
    )
}

pub(crate) fn test_document(kind: DocumentKind, statements: DocumentContent) -> Document {
    Document {
        id: Uuid::from_u128(kind as u128 + 1),
        kind,
        code: kind.code().to_owned(),
        number: String::new(),
        issuer: String::new(),
        issuer_kind: IssuerKind::Unstated,
        issued: None,
        valid_until: None,
        sha256: format!("{:02x}", kind as u8).repeat(32),
        media_type: String::new(),
        size_bytes: 0,
        sealed: true,
        statements,
        attached_at: OffsetDateTime::UNIX_EPOCH,
        attached_by: "test".into(),
        replaced_by: None,
        file_name: String::new(),
    }
}

pub(crate) fn sample_vehicle() -> VehicleEvidence {
    VehicleEvidence {
        version: 3,
        brand: "比亚迪".into(),
        model: "BYD7152".into(),
        manufacturer: "比亚迪汽车有限公司".into(),
        engine_number: "E1".into(),
        colour: "A".into(),
        first_registered: "2021-03-15".parse().ok(),
        transfer: Some(Transfer {
            exporter: "91310000MA1FL0AB1X".into(),
            exporter_name: "上海某某汽车贸易有限公司".into(),
            date: "2026-02-20".parse().ok(),
            filing_valid_until: None,
            seller_code: String::new(),
            seller_name: String::new(),
        }),
        ..VehicleEvidence::default()
    }
}

pub(crate) fn sample_decision(outcome: DecisionOutcome) -> Decision {
    Decision {
        id: Uuid::nil(),
        outcome,
        reasons: Vec::new(),
        missing_facts: Vec::new(),
        missing_documents: Vec::new(),
        ship_by: None,
        apply_by: None,
        packs: Vec::new(),
        evaluations: Vec::new(),
        engine: String::new(),
        checks: 0,
        evidence: Vec::new(),
        facts: FactMap::new(),
        fact_sources: None,
        particulars: EvidenceParticulars::default(),
        inputs_sha256: String::new(),
        decided_by: "engine".into(),
        decider: None,
        officer_reason: String::new(),
        decided_at: datetime!(2026-03-02 04:00 UTC),
        by_override: false,
        market_verdict: MarketOutcome::default(),
        china_verdict: MarketOutcome::default(),
        reconciliation: Reconciliation::default(),
        simulated: true,
    }
}

pub(crate) fn sample_certification(id: Uuid, expires_at: OffsetDateTime) -> Certification {
    Certification::new(
        id,
        OffsetDateTime::UNIX_EPOCH,
        expires_at,
        ExpiryLimit::Licence,
    )
}
