//! Records for the tests of the stores and the worker.
//!
//! The crate of the rules has its own. A feature that shared them would compile that crate twice.

use time::OffsetDateTime;
use time::macros::date;
use uuid::Uuid;

use crate::domain::cases::case::{Certification, ExpiryLimit};
use crate::domain::cases::document::IssuerKind;
use crate::domain::cases::{
    Case, DeclaredFacts, Document, DocumentContent, DocumentKind, Exporter, ExporterKind, Trip,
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

pub(crate) fn sample_certification(id: Uuid, expires_at: OffsetDateTime) -> Certification {
    Certification::new(
        id,
        OffsetDateTime::UNIX_EPOCH,
        expires_at,
        ExpiryLimit::Licence,
    )
}
