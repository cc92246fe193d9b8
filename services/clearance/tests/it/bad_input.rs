//! Bad input: the answer names every wrong field, nothing is stored in part, and nothing panics.

use tongguan_api::clearance::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Request};
use tonic_types::StatusExt as _;

use crate::test_env::{EXPORTER, TestEnv, VIN, date, open_request, test_document};

on_every_database! { tongguan_clearance::migrations();
    open_case_reports_every_invalid_field,
    attach_document_reports_every_invalid_field,
    facts_provided_by_evidence_cannot_be_declared_by_the_exporter,
    only_public_methods_work_without_a_token,
    verifying_garbage_returns_a_verdict_instead_of_an_error,
    validate_only_stores_nothing,
}

pub(crate) fn invalid_fields(status: &tonic::Status) -> Vec<String> {
    assert_eq!(status.code(), Code::InvalidArgument, "{status:?}");
    status
        .get_details_bad_request()
        .unwrap()
        .field_violations
        .into_iter()
        .map(|violation| violation.field)
        .collect()
}

async fn open_case_reports_every_invalid_field(db: Database) {
    let env = TestEnv::with_database(db).await;
    let invalid = pb::OpenCaseRequest {
        request_id: "x".repeat(65),
        vin: "LSVWY418".into(),
        destination: "Kenya".into(),
        exporter: Some(pb::Exporter {
            code: "91310000".into(),
            filing_valid_until: Some(date(2026, 12, 0)),
            ..Default::default()
        }),
        trip: Some(pb::Trip {
            entry_mode: "ship".into(),
            commodity_code: "8703".into(),
            arrival: Some(date(2026, 13, 1)),
            ..Default::default()
        }),
        mandate: Some(pb::Document {
            sha256: "F00D".into(),
            ..test_document(pb::document::Kind::Mandate)
        }),
        ..Default::default()
    };
    let refused = env
        .client
        .clone()
        .open_case(env.request_as(EXPORTER, invalid))
        .await
        .unwrap_err();
    let mut named = invalid_fields(&refused);
    named.sort();
    let mut expected = [
        "request_id",
        "vin",
        "destination",
        "exporter.kind",
        "exporter.code",
        "exporter.name",
        "exporter.filing_valid_until",
        "trip.entry_mode",
        "trip.commodity_code",
        "trip.arrival",
        "mandate.sha256",
    ];
    expected.sort_unstable();
    assert_eq!(named, expected);
}

async fn attach_document_reports_every_invalid_field(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.open_case().await;
    let invalid = pb::Document {
        sha256: "ABC".into(),
        code: "Not A Code".into(),
        issued: Some(date(2026, 3, 0)),
        issuer: "line\nbreak".into(),
        statements: Some(pb::Statements {
            vins: vec![VIN.into(), "?".into()],
            destination: "Kenya".into(),
            ..Default::default()
        }),
        ..test_document(pb::document::Kind::Other)
    };
    let refused = env.attach_document(&case_id, invalid).await.unwrap_err();
    let named = invalid_fields(&refused);
    for field in [
        "document.sha256",
        "document.code",
        "document.issued",
        "document.issuer",
        "document.statements.vins[1]",
        "document.statements.destination",
    ] {
        assert!(named.contains(&field.to_owned()), "{field}: {named:?}");
    }
    assert!(env.get_case(&case_id).await.documents.is_empty());

    let replaces = pb::AttachDocumentRequest {
        case_id,
        document: Some(test_document(pb::document::Kind::Invoice)),
        replaces: "018f0000-0000-7000-8000-00000000dead".into(),
        ..Default::default()
    };
    let missing = env
        .client
        .clone()
        .attach_document(env.request_as(EXPORTER, replaces))
        .await
        .unwrap_err();
    assert_eq!(missing.code(), Code::NotFound);
}

async fn facts_provided_by_evidence_cannot_be_declared_by_the_exporter(db: Database) {
    let env = TestEnv::with_database(db).await;
    let facts: pbjson_types::Struct = serde_json::from_value(serde_json::json!({
        "registry.encumbered": false, "inspection": { "passed": true }, "importer.kind": "company", "NOT A NAME": 1
    }))
    .unwrap();
    let open = pb::OpenCaseRequest {
        declared_facts: Some(facts),
        ..open_request(VIN)
    };
    let refused = env
        .client
        .clone()
        .open_case(env.request_as(EXPORTER, open))
        .await
        .unwrap_err();
    let mut named = invalid_fields(&refused);
    named.sort();
    assert_eq!(
        named,
        [
            "declared_facts",
            "declared_facts.inspection.passed",
            "declared_facts.registry.encumbered"
        ]
    );
}

async fn only_public_methods_work_without_a_token(db: Database) {
    let env = TestEnv::with_database(db).await;
    let refused = env
        .client
        .clone()
        .list_cases(Request::new(pb::ListCasesRequest::default()))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::Unauthenticated);

    env.client
        .clone()
        .get_trust_bundle(pb::GetTrustBundleRequest {})
        .await
        .unwrap();
    let unknown = pb::GetStatusListRequest {
        list: "elsewhere/status/0".into(),
    };
    assert_eq!(
        env.client
            .clone()
            .get_status_list(unknown)
            .await
            .unwrap_err()
            .code(),
        Code::NotFound
    );

    let tile = pb::GetLogTileRequest {
        path: "../../etc/passwd".into(),
    };
    assert_eq!(
        env.client
            .clone()
            .get_log_tile(tile)
            .await
            .unwrap_err()
            .code(),
        Code::NotFound
    );
}

async fn verifying_garbage_returns_a_verdict_instead_of_an_error(db: Database) {
    let env = TestEnv::with_database(db).await;
    for text in ["", "TG1:", "TG9:ABC", "https://example.org", "二维码"] {
        let answer = env.verify(text).await;
        assert_ne!(answer.verdict(), pb::Verdict::Valid, "{text}");
        assert!(!answer.findings.is_empty() && answer.record_json.is_empty());
    }
    let nothing = env
        .client
        .clone()
        .verify_certificate(pb::VerifyCertificateRequest::default())
        .await
        .unwrap_err();
    assert_eq!(invalid_fields(&nothing), ["presented"]);
}

async fn validate_only_stores_nothing(db: Database) {
    let env = TestEnv::with_database(db).await;
    let open = pb::OpenCaseRequest {
        validate_only: true,
        ..open_request(VIN)
    };
    let ask = || {
        let mut client = env.client.clone();
        let request = env.request_as(EXPORTER, open.clone());
        async move { client.open_case(request).await }
    };
    // Like opening a case, validation leaves checks that need the rules to the submission.
    env.mock_peers.destinations.fail_next(1, Code::NotFound);
    ask().await.unwrap();
    ask().await.unwrap();
    env.open_case().await;
    assert_eq!(ask().await.unwrap_err().code(), Code::AlreadyExists);
}
