//! A finding that bars nothing is still told to every reader, in words that state the defect. So is a later alert.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::headlines::license;
use crate::pdf_text::{contains_text, extract_lines};
use crate::platform::{
    AUTHORITY, EXPORTER, Platform, SCAN, TO_KAZAKHSTAN, list_findings, sample_car,
    sample_car_with_defect, text,
};
use crate::trade::shipments::lines_of;

/// Asserts that the finding `code` reaches every reader, and that pages and papers state it with these words.
async fn assert_disclosed(platform: &Platform, code: &str, words: &str) {
    let path = platform
        .certificate_path("?withHtml=true&withPdf=true")
        .await;
    let certificate = platform.get(EXPORTER, &path).await;
    let pdf = STANDARD.decode(text(&certificate["pdf"])).unwrap();
    let presented = json!({ "qrText": certificate["qrText"] });
    let verification = platform
        .post(EXPORTER, "/v1/certificates:verify", presented)
        .await;
    let case = platform
        .get(AUTHORITY, &platform.case_path("?withFindings=true"))
        .await;

    assert_eq!(platform.findings().await, [code]);
    assert_eq!(list_findings(&case), [code]);
    assert_eq!(list_findings(&verification), [code]);
    assert!(text(&certificate["html"]).contains(words));
    assert!(contains_text(&extract_lines(&pdf), words));
    assert!(contains_text(&read_report(platform).await, words));
    assert!(platform.open_buyers_page().await.contains(words));
}

async fn print_declaration(platform: &Platform) -> Vec<String> {
    let request = json!({ "kind": "conformity-declaration", "caseIds": [platform.case_id], "language": "en" });
    lines_of(&platform.post(EXPORTER, "/v1/papers:print", request).await)
}

async fn list_declaration(platform: &Platform) -> Value {
    let path = format!("/v1/papers?caseIds={}", platform.case_id);
    platform.get(EXPORTER, &path).await["papers"]
        .as_array()
        .unwrap()
        .iter()
        .find(|paper| paper["kind"] == "conformity-declaration")
        .unwrap()
        .clone()
}

async fn read_report(platform: &Platform) -> Vec<String> {
    let id = text(&platform.inspection["id"]);
    platform
        .read_pdf(&format!("/v1/inspections/{id}/report.pdf"))
        .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flood_that_an_officer_accepted_is_stated_to_every_reader() {
    let platform = Platform::with_car(sample_car_with_defect(TO_KAZAKHSTAN, "history.flood")).await;
    platform.permit_alone(AUTHORITY).await;
    license(&platform, AUTHORITY).await;

    let report = read_report(&platform).await;

    assert!(contains_text(&report, "Signs of flooding"));
    assert!(!contains_text(&report, "No sign of flooding"));
    assert!(!contains_text(&report, "Passed"));
    assert!(contains_text(
        &report,
        "does not have the clauses of WM/T 8-2022"
    ));
    let conclusion = "Damage found; conformity with the export standard is not established";
    assert!(contains_text(&report, conclusion));
    assert!(platform.open_buyers_page().await.contains(conclusion));
    assert_eq!(platform.inspection["verdict"], "VERDICT_DAMAGE_FOUND");
    let words = "Flood damage: found by an inspection body";
    assert_disclosed(&platform, "FLOOD INSPECTION", words).await;
    let declaration = print_declaration(&platform).await;
    assert!(contains_text(&declaration, words));
    assert!(contains_text(
        &declaration,
        "in sound condition, except for the findings below, and that"
    ));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn theft_after_the_export_is_stated_to_every_reader() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    platform.export().await;
    assert!(!platform.open_buyers_page().await.contains("car-findings"));

    let theft = json!({ "letters": ["C"] });
    platform
        .post(AUTHORITY, &platform.vehicle_path(":recordStatus"), theft)
        .await;

    let words = "Reported stolen in China: recorded by an authority";
    assert_disclosed(&platform, "STOLEN AUTHORITY", words).await;
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn declaration_asks_for_its_open_fact_and_names_its_laws_in_chinese() {
    // The rule on converted steering begins in December 2026.
    let mut car = sample_car(TO_KAZAKHSTAN);
    for event in ["arrival", "declaration", "registration_at_destination"] {
        car["trip"][event] = json!({ "year": 2026, "month": 12, "day": 28 });
    }
    let platform = Platform::with_car(car).await;
    let case = platform.get(EXPORTER, &platform.case_path("")).await;

    let declaration = list_declaration(&platform).await;
    let lines = print_declaration(&platform).await;

    assert_eq!(
        declaration["openFacts"],
        json!([{ "fact": "vehicle.converted_steering", "vins": [case["vin"]] }])
    );
    let warnings = declaration["warnings"].to_string();
    assert!(warnings.contains("steering converted"), "{warnings}");
    assert!(contains_text(&lines, "关税同盟技术法规"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn later_finding_outdates_the_declaration_without_refusing_its_scan() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let lines = print_declaration(&platform).await;
    assert!(contains_text(&lines, "in sound condition, and that"));

    platform.report_defect("history.flood").await;

    let declaration = list_declaration(&platform).await;
    let print = &declaration["prints"][0];
    assert_eq!(print["outdated"], true, "{declaration}");
    assert!(declaration["warnings"].to_string().contains("Flood damage"));
    let path = format!("/v1/paperPrints/{}:attachScan", text(&print["printNumber"]));
    let scan = json!({ "sha256": platform.upload_file(SCAN).await, "sealed": true });
    let attached = platform.post(EXPORTER, &path, scan).await;
    assert_eq!(attached["print"]["outdated"], true, "{attached}");
    platform.stop().await;
}
