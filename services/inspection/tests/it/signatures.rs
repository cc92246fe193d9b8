//! Signed reports: the text to sign from a dry run, the signatures that are accepted, and those that are refused.

use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair as _};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use tongguan_api::inspection::v1 as pb;
use tongguan_inspection::{Config, SignaturePolicy};
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};
use tonic_types::StatusExt;

use crate::test_env::{
    TestEnv, VIN, assert_refused, date, passing_report, sample_station, set_measurement,
};

on_every_database! { tongguan_inspection::migrations();
    inspection_body_with_a_key_must_sign_the_canonical_report,
    a_signature_over_another_report_or_by_another_key_is_refused,
    signature_by_an_expired_key_is_refused,
    configuration_can_require_signatures_from_all_bodies_or_from_none,
    correction_must_be_signed_too,
    signature_covers_a_measured_zero,
    all_invalid_keys_are_reported_together,
}

pub(crate) struct Signer(Ed25519KeyPair);

impl Signer {
    pub(crate) fn new() -> Self {
        Self(Ed25519KeyPair::generate().unwrap())
    }

    pub(crate) fn key(&self, id: &str) -> pb::BodyKey {
        let x = URL_SAFE_NO_PAD.encode(self.0.public_key().as_ref());
        pb::BodyKey {
            id: id.into(),
            public_key: format!(r#"{{"kty":"OKP","crv":"Ed25519","x":"{x}"}}"#),
            valid_from: Some(date(2026, 1, 1)),
            ..Default::default()
        }
    }

    pub(crate) fn sign(&self, kid: &str, canonical: &str) -> String {
        let header = format!(r#"{{"alg":"EdDSA","kid":"{kid}","typ":"tongguan-report+jws"}}"#);
        let header = URL_SAFE_NO_PAD.encode(header);
        let payload = URL_SAFE_NO_PAD.encode(canonical);
        let signature = self.0.sign(format!("{header}.{payload}").as_bytes());
        format!("{header}..{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

async fn register_body_with_keys(env: &TestEnv, keys: Vec<pb::BodyKey>) -> pb::InspectionBody {
    let request = pb::RegisterBodyRequest {
        request_id: "signing".into(),
        body: Some(pb::InspectionBody {
            keys,
            ..sample_station()
        }),
        tenant: String::new(),
    };
    env.client
        .clone()
        .register_body(env.request(request))
        .await
        .unwrap()
        .into_inner()
}

pub(crate) async fn submit_signed(
    env: &TestEnv,
    report: &pb::InspectionReport,
    signature: &str,
    validate_only: bool,
) -> Result<pb::Inspection, Status> {
    let request = pb::SubmitInspectionRequest {
        report: Some(report.clone()),
        signature: signature.into(),
        validate_only,
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .submit_inspection(env.request(request))
        .await?;
    Ok(response.into_inner())
}

fn refusal_cause(response: Result<pb::Inspection, Status>) -> String {
    let info = response
        .as_ref()
        .unwrap_err()
        .get_details_error_info()
        .unwrap();
    assert_eq!(
        assert_refused(response, Code::InvalidArgument, "SIGNATURE_REFUSED"),
        ["signature"]
    );
    assert_eq!(info.metadata["report_sha256"].len(), 64);
    info.metadata["cause"].clone()
}

async fn inspection_body_with_a_key_must_sign_the_canonical_report(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let body = register_body_with_keys(&env, vec![signer.key("k-1")]).await;
    assert_eq!(body.keys[0].algorithm(), pb::body_key::Algorithm::Ed25519);

    let sent = passing_report(&body, "R-1", VIN);
    let dry = submit_signed(&env, &sent, "", true).await.unwrap();
    assert!(
        dry.canonical_report.starts_with(r#"{"body":""#),
        "{}",
        dry.canonical_report
    );

    assert_eq!(
        refusal_cause(submit_signed(&env, &sent, "", false).await),
        "MISSING"
    );
    assert_eq!(env.count_inspections().await, 0);

    let jws = signer.sign("k-1", &dry.canonical_report);
    let stored = submit_signed(&env, &sent, &jws, false).await.unwrap();
    assert_eq!(stored.report_sha256, dry.report_sha256);
    let hash =
        aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, dry.canonical_report.as_bytes());
    assert_eq!(
        stored.report_sha256,
        hex::encode(hash),
        "anybody can compute what a certificate pins"
    );

    let signature = env.get_inspection(&stored.id).await.signature.unwrap();
    assert_eq!((signature.jws, signature.key.as_str()), (jws, "k-1"));
}

async fn signature_covers_a_measured_zero(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let body = register_body_with_keys(&env, vec![signer.key("k-1")]).await;
    let mut sent = passing_report(&body, "R-1", VIN);
    set_measurement(&mut sent, "brake.imbalance", "axle1", 0.0);

    let shown = submit_signed(&env, &sent, "", true)
        .await
        .unwrap()
        .canonical_report;
    let zero = r#""unit":"%","value":0}"#;
    assert_eq!(shown.matches(zero).count(), 1, "{shown}");

    let without_zero = signer.sign("k-1", &shown.replace(zero, r#""unit":"%"}"#));
    let refused = submit_signed(&env, &sent, &without_zero, false).await;
    assert_eq!(refused.unwrap_err().code(), Code::InvalidArgument);

    let signed = signer.sign("k-1", &shown);
    let stored = submit_signed(&env, &sent, &signed, false).await.unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Passed);
}

async fn a_signature_over_another_report_or_by_another_key_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let thief = Signer::new();
    let body = register_body_with_keys(&env, vec![signer.key("k-1")]).await;
    let sent = passing_report(&body, "R-1", VIN);
    let text = submit_signed(&env, &sent, "", true)
        .await
        .unwrap()
        .canonical_report;

    let mut better = sent.clone();
    better.measurements[0].value = Some(75.0);
    let table = [
        (&better, signer.sign("k-1", &text), "WRONG"),
        (&sent, thief.sign("k-1", &text), "WRONG"),
        (&sent, signer.sign("k-2", &text), "KEY_UNKNOWN"),
        (&sent, "x.y.z".into(), "MALFORMED"),
    ];

    for (report, jws, expected) in table {
        assert_eq!(
            refusal_cause(submit_signed(&env, report, &jws, false).await),
            expected
        );
        assert_eq!(
            refusal_cause(submit_signed(&env, report, &jws, true).await),
            expected,
            "in a dry run too"
        );
    }
    assert_eq!(env.count_inspections().await, 0);
}

async fn signature_by_an_expired_key_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let old = Signer::new();
    let new = Signer::new();
    let body = register_body_with_keys(&env, vec![old.key("old")]).await;
    let sent = passing_report(&body, "R-1", VIN);
    let text = submit_signed(&env, &sent, "", true)
        .await
        .unwrap()
        .canonical_report;

    let mut ended = old.key("old");
    ended.valid_until = Some(date(2026, 3, 1));
    let request = pb::UpdateBodyRequest {
        body: Some(pb::InspectionBody {
            keys: vec![ended, new.key("")],
            ..body
        }),
        update_mask: Some(tongguan_api::FieldMask {
            paths: vec!["keys".into()],
        }),
        ..Default::default()
    };
    let body = env
        .client
        .clone()
        .update_body(env.request(request))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(body.keys[1].id.len(), 43, "the thumbprint of its JWK");

    assert_eq!(
        refusal_cause(submit_signed(&env, &sent, &old.sign("old", &text), false).await),
        "KEY_NOT_VALID"
    );
    let jws = new.sign(&body.keys[1].id, &text);
    submit_signed(&env, &sent, &jws, false).await.unwrap();
}

async fn configuration_can_require_signatures_from_all_bodies_or_from_none(db: Database) {
    let with = |signatures| Config {
        signatures,
        ..Config::default()
    };

    let strict = TestEnv::start_with(db.clone(), with(SignaturePolicy::Everybody)).await;
    let body = strict.register_station().await;
    let sent = passing_report(&body, "R-1", VIN);
    assert_eq!(
        refusal_cause(submit_signed(&strict, &sent, "", false).await),
        "MISSING"
    );

    let lax = TestEnv::start_with(db, with(SignaturePolicy::Optional)).await;
    let signer = Signer::new();
    let request = pb::UpdateBodyRequest {
        body: Some(pb::InspectionBody {
            keys: vec![signer.key("k-1")],
            ..body
        }),
        update_mask: Some(tongguan_api::FieldMask {
            paths: vec!["keys".into()],
        }),
        ..Default::default()
    };
    lax.client
        .clone()
        .update_body(lax.request(request))
        .await
        .unwrap();

    assert_eq!(
        refusal_cause(submit_signed(&lax, &sent, &signer.sign("k-1", "{}"), false).await),
        "WRONG",
        "what is given is checked"
    );
    let stored = submit_signed(&lax, &sent, "", false).await.unwrap();
    assert_eq!(stored.signature, None);
}

async fn correction_must_be_signed_too(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let body = register_body_with_keys(&env, vec![signer.key("k-1")]).await;
    let sent = passing_report(&body, "R-1", VIN);
    let text = submit_signed(&env, &sent, "", true)
        .await
        .unwrap()
        .canonical_report;
    let first = submit_signed(&env, &sent, &signer.sign("k-1", &text), false)
        .await
        .unwrap();

    let corrected = passing_report(&body, "R-2", VIN);
    let mut request = pb::SupersedeInspectionRequest {
        id: first.id,
        report: Some(corrected.clone()),
        reason: "typing error".into(),
        ..Default::default()
    };

    let response = env
        .client
        .clone()
        .supersede_inspection(env.request(request.clone()))
        .await;
    assert_eq!(
        refusal_cause(response.map(tonic::Response::into_inner)),
        "MISSING"
    );

    let text = submit_signed(&env, &corrected, "", true)
        .await
        .unwrap()
        .canonical_report;
    request.signature = signer.sign("k-1", &text);
    env.client
        .clone()
        .supersede_inspection(env.request(request))
        .await
        .unwrap();
}

async fn all_invalid_keys_are_reported_together(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let mut private = signer.key("k-2");
    private.public_key = private.public_key.replace("\"x\"", "\"d\":\"AA\",\"x\"");
    let mut late = signer.key("k 3");
    late.valid_until = Some(date(2025, 1, 1));
    let body = pb::InspectionBody {
        keys: vec![signer.key("k-1"), signer.key("k-1"), private, late],
        ..sample_station()
    };
    let request = pb::RegisterBodyRequest {
        request_id: String::new(),
        body: Some(body),
        tenant: String::new(),
    };

    let response = env.client.clone().register_body(env.request(request)).await;
    let mut fields = assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS");
    fields.sort();
    assert_eq!(
        fields,
        [
            "body.keys[1].id",
            "body.keys[2].public_key",
            "body.keys[3].id",
            "body.keys[3].valid_until"
        ]
    );
}
