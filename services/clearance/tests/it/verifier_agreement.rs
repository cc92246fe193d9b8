//! VerifyCertificate, VerifyManifest and the library agree on verdict and reason, in every state and on thousands of forgeries.

use std::time::Duration;

use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::{Certificate, Live, Verdict, Verifier, VerifyOptions};
use tongguan_testkit::databases::sqlite;

use crate::test_env::{CUSTOMS, TestEnv};
use crate::trust::fetch_trust_bundle;

/// Returns the certificate itself, then one copy per byte with one bit of that byte flipped.
fn original_and_bit_flips(cose: &[u8], turn: usize) -> Vec<Vec<u8>> {
    let flipped = (0..cose.len()).map(|place| {
        let mut bytes = cose.to_vec();
        bytes[place] ^= 1 << ((place + turn) % 8);
        bytes
    });
    std::iter::once(cose.to_vec()).chain(flipped).collect()
}

/// Compares the service's answers with the library's; returns the number of VALID ones.
async fn count_valid_and_compare_verdicts(
    env: &TestEnv,
    verifier: &Verifier,
    live: Live,
    forged: &[Vec<u8>],
) -> usize {
    let against = VerifyOptions {
        live: Some(live),
        ..VerifyOptions::default()
    };
    let mut texts = Vec::new();
    let mut reasons = Vec::new();
    let mut valid = 0;
    for cose in forged {
        let report = verifier.verify(cose, &against, env.clock.now().into());
        let shown = pb::verify_certificate_request::Presented::Cose(cose.clone().into());
        let verify = pb::VerifyCertificateRequest {
            presented: Some(shown),
            seen: None,
            ..Default::default()
        };
        let answer = env.client.clone().verify_certificate(verify).await;
        let answer = answer.unwrap().into_inner();
        assert_eq!(answer.findings[0], report.reason.code());
        valid += usize::from(report.verdict == Verdict::Valid);
        // A forgery that can still be decoded has a QR code too.
        let text = Certificate::from_cose(cose).and_then(|forged| forged.to_qr_text());
        if let Ok(text) = text {
            texts.push(text);
            reasons.push(report.reason.code());
        }
    }
    let ship = pb::VerifyManifestRequest {
        qr_texts: texts,
        vins: Vec::new(),
        ..Default::default()
    };
    let answer = env.client.clone().verify_manifest(ship).await;
    let lines = answer.unwrap().into_inner().lines;
    let findings: Vec<&str> = lines.iter().map(|line| line.finding.as_str()).collect();
    assert_eq!(findings, reasons);
    assert!(
        findings.len() > forged.len() / 4,
        "{} texts",
        findings.len()
    );

    valid
}

#[tokio::test]
async fn service_and_library_reject_forgeries_for_the_same_reason() {
    let env = TestEnv::with_database(sqlite(&tongguan_clearance::migrations()).await).await;
    let (_, id) = env.certified_case().await;
    let cose = env.get_certificate(&id).await.cose;
    let verifier = Verifier::new(fetch_trust_bundle(&env).await);
    let unused = original_and_bit_flips(&cose, 0);
    assert_eq!(
        count_valid_and_compare_verdicts(&env, &verifier, Live::Unused, &unused).await,
        1
    );

    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let until = (env.clock.now() + Duration::from_hours(24)).into();
    let reserved = Live::Reserved { until };
    assert_eq!(
        count_valid_and_compare_verdicts(
            &env,
            &verifier,
            reserved,
            &original_and_bit_flips(&cose, 3)
        )
        .await,
        0
    );

    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id,
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let consume = env.request_as(CUSTOMS, consume);
    env.client
        .clone()
        .consume_certificate(consume)
        .await
        .unwrap();
    assert_eq!(
        count_valid_and_compare_verdicts(
            &env,
            &verifier,
            Live::Used,
            &original_and_bit_flips(&cose, 6)
        )
        .await,
        0
    );

    env.stop().await;
}
