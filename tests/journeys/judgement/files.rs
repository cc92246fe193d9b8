//! A file documents a value only if it is neither blank nor one of our own prints.

use serde_json::{Value, json};

use crate::platform::{BLANK_PNG, EXPORTER, Platform, SCAN, TO_KAZAKHSTAN, names_rule, sample_car};

/// A sample car that is young enough to need the maker's letter.
const WITH_LETTER: &str = "17";
const LETTER: &str = "KIND_AFTER_SALES_CONFIRMATION";
const REGISTRATION: &str = "KIND_REGISTRATION_CERTIFICATE";

/// Starts a platform with a sample car that lacks its document of this kind. Returns that document too.
async fn start_without_document(number: &str, kind: &str) -> (Platform, Value) {
    let mut car = sample_car(number);
    let documents = car["documents"].as_array_mut().unwrap();
    let index = documents
        .iter()
        .position(|document| document["kind"] == kind);
    let document = documents.remove(index.unwrap());
    (Platform::with_car(car).await, document)
}

/// Uploads a file as this document.
async fn attach_file(platform: &Platform, mut document: Value, file: &[u8]) {
    document["sha256"] = json!(platform.upload_file(file).await);
    let attachment = json!({ "document": document });
    platform
        .post(EXPORTER, &platform.case_path("/documents"), attachment)
        .await;
}

async fn submit_with_file(platform: &Platform, document: Value, file: &[u8]) -> Value {
    attach_file(platform, document, file).await;
    platform.submit_again().await
}

fn documented_facts(case: &Value) -> String {
    case["decision"]["sources"]["documented"].to_string()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_draft_is_no_sealed_letter() {
    let (platform, letter) = start_without_document(WITH_LETTER, LETTER).await;
    let path = format!(
        "/v1/papers/after-sales-confirmation?caseIds={}",
        platform.case_id
    );
    let draft = platform.download_pdf(&path).await;

    let with_draft = submit_with_file(&platform, letter.clone(), &draft).await;
    let with_scan = submit_with_file(&platform, letter, SCAN).await;

    assert_eq!(with_draft["state"], "CASE_STATE_NEEDS_INFORMATION");
    assert!(names_rule(&with_draft, "DOC-OWN-PRINT"));
    assert!(!documented_facts(&with_draft).contains("case.letter"));
    assert_eq!(
        with_scan["state"], "CASE_STATE_READY",
        "{}",
        with_scan["decision"]["reasons"]
    );
    assert!(documented_facts(&with_scan).contains("case.letter_by_manufacturer"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blank_picture_documents_nothing() {
    let (platform, registration) = start_without_document(TO_KAZAKHSTAN, REGISTRATION).await;

    attach_file(&platform, registration, BLANK_PNG).await;
    let car = platform
        .get(EXPORTER, &format!("/v1/cars/{}", platform.case_id))
        .await;
    let case = platform.submit_again().await;

    assert!(car["tasks"].to_string().contains("DOC-BLANK-FILE"), "{car}");
    assert!(names_rule(&case, "DOC-BLANK-FILE"));
    assert_eq!(documented_facts(&case), "null");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blank_picture_is_no_new_document_for_a_correction() {
    let mut car = sample_car(WITH_LETTER);
    let documents = car["documents"].as_array_mut().unwrap();
    documents.retain(|document| document["kind"] != LETTER);
    let platform = Platform::with_car(car).await;
    let earlier_day = json!({ "year": 2025, "month": 8, "day": 29 });
    platform
        .change_vehicle("firstRegistered", earlier_day.clone())
        .await;
    let mut report = platform.report_of_day(25);
    report["registration"] = json!({ "firstRegistered": earlier_day });
    platform.submit_report(report).await;
    let extract = json!({ "kind": "KIND_OTHER", "code": "registration-extract" });

    let with_blank = submit_with_file(&platform, extract.clone(), BLANK_PNG).await;
    let with_scan = submit_with_file(&platform, extract, SCAN).await;

    assert!(names_rule(&with_blank, "CORRECTION-UNCONFIRMED"));
    assert!(names_rule(&with_scan, "CORRECTION-CONFIRMED"));
    platform.stop().await;
}
