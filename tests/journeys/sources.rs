//! A stored scan from the dossier to the officer, and the sources in `tongguan verify`.

use std::process::Command;

use serde_json::Value;
use tongguan_access::Role;
use tongguan_api::clearance::v1::document::Kind;
use tongguan_certificate::Digest;

use crate::verified::{DOUBT, NOW, VerifierEnv, assert_output};

/// A PDF that needs three messages.
fn large_pdf_scan(title: &str) -> Vec<u8> {
    let padding = "0".repeat(2_500_000);
    format!("%PDF-1.7\n1 0 obj << /Title ({title}) /Keywords ({padding}) >> endobj\n2 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n").into_bytes()
}

fn curl(env: &VerifierEnv, role: Role, path: &str, arguments: &[&str]) -> Vec<u8> {
    let token = env.test_server.token(role);
    let output = Command::new("curl")
        .args(["-sS", "--noproxy", "*", "--max-time", "60"])
        .args(["-H", &format!("authorization: Bearer {token}")])
        .arg(format!("{}{path}", env.test_server.address))
        .args(arguments)
        .output()
        .unwrap();
    output.stdout
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs curl: tests/run all installs it"]
async fn officer_downloads_the_scans_stored_by_a_dossier_and_by_curl() {
    let env = VerifierEnv::with_cars(1).await;
    let mut dossier = env.dossiers[0].clone();
    let scans = [
        (Kind::RegistrationCertificate, large_pdf_scan("title")),
        (Kind::Contract, large_pdf_scan("contract")),
    ];
    for (kind, bytes) in &scans {
        let document = dossier
            .documents
            .iter_mut()
            .find(|document| document.kind() == *kind);
        document.unwrap().sha256 = Digest::of(bytes).to_string();
        std::fs::write(env.folder.0.join(kind.as_str_name()), bytes).unwrap();
    }
    dossier.files = vec![
        env.folder
            .0
            .join(Kind::RegistrationCertificate.as_str_name()),
    ];

    let issued = env.test_server.certify(&dossier).await;
    let case_id = &issued.certificate.case_id;
    let contract = env.folder.0.join(Kind::Contract.as_str_name());
    let upload = format!(
        "/v1/documentFiles/{}?caseId={case_id}",
        Digest::of(&scans[1].1)
    );
    let stored = curl(
        &env,
        Role::Operator,
        &upload,
        &["-T", contract.to_str().unwrap()],
    );

    let stored: Value = serde_json::from_slice(&stored).unwrap();
    assert_eq!(stored["mediaType"], "application/pdf", "{stored}");
    let case = curl(
        &env,
        Role::LicenceOfficer,
        &format!("/v1/cases/{case_id}"),
        &[],
    );
    let case: Value = serde_json::from_slice(&case).unwrap();
    for (kind, bytes) in &scans {
        let documents = case["documents"].as_array().unwrap();
        let document = documents
            .iter()
            .find(|document| document["kind"] == kind.as_str_name());
        let path = format!(
            "/v1/cases/{case_id}/documents/{}/file",
            document.unwrap()["documentId"].as_str().unwrap()
        );
        assert_eq!(
            Digest::of(&curl(&env, Role::LicenceOfficer, &path, &[])),
            Digest::of(bytes)
        );
    }
    assert_output(
        env.verify_online(&issued.qr_text),
        DOUBT,
        "file on record, not compared: first registration",
    );
    env.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn offline_verifier_shows_fact_sources_only_from_a_statement_signed_for_that_certificate() {
    const OWN_WORD: &str = "The exporter's word only: first registration";
    let env = VerifierEnv::with_cars(2).await;
    let mut files = Vec::new();
    for dossier in &env.dossiers {
        let issued = env.test_server.certify(dossier).await;
        files.push(env.fetch_certificate(&issued.certificate_id, "files"));
    }

    let certificate = format!("{}.pdf", files[0]);
    let with_statement_of = |file: &str| {
        let statement = format!("{file}.sources");
        env.run_verify(
            &certificate,
            NOW,
            &["--offline", "--bundle", "files", "--sources", &statement],
        )
    };

    assert_output(env.verify_online(&certificate), DOUBT, OWN_WORD);
    assert_output(
        env.run_verify(&certificate, NOW, &["--offline", "--bundle", "files"]),
        DOUBT,
        "sources NOT seen",
    );
    assert_output(with_statement_of(&files[0]), DOUBT, OWN_WORD);
    assert_output(with_statement_of(&files[1]), 2, "another certificate");
    env.stop().await;
}
