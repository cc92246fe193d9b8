//! An inspection report on paper counts, says who entered it, and hides nothing.

use base64::Engine as _;
use serde_json::{Value, json};
use tongguan_certificate::Digest;
use tongguan_certificate::sources::REPORT_ON_PAPER;

use super::actions::Action;
use super::car::{
    Car, READY, date, km, list_objections, start_platform, start_without_authority, unique_hash,
};
use super::defects::Defect;
use crate::pdf_text::extract_lines;
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, TO_KAZAKHSTAN, TO_SAUDI_ARABIA, list_findings, names_rule,
    refusal_of, text,
};

const ON_PAPER: &str = "CHECK-FINDING-ON-PAPER";

fn decode_bytes(field: &Value) -> Vec<u8> {
    base64::engine::general_purpose::STANDARD
        .decode(text(field))
        .unwrap()
}

impl Car<'_> {
    async fn submit_passed_paper(&mut self) -> Value {
        self.enter_paper_report(self.scan_paper_report().await)
            .await;
        self.submit().await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_report_is_documented_and_every_reader_learns_who_entered_it() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let scan = car.scan_paper_report().await;

    car.enter_paper_report(scan.clone()).await;
    assert_eq!(list_objections(&car.submit().await), [""; 0]);
    let sources = car.certify().await["sources"].take();

    let lists = |level: &str, fact: &str| sources[level].to_string().contains(fact);
    assert!(
        lists("documented", "inspection.passed") && lists("documented", "vehicle.odometer_km"),
        "{sources}"
    );
    assert!(
        lists("declared", REPORT_ON_PAPER) && !lists("attested", "inspection."),
        "{sources}"
    );
    let page = platform.open_buyers_page_of(&car.case_id).await;
    assert!(
        page.contains("伊宁示例检测站") && page.contains("paper report, entered by the exporter"),
        "{page}"
    );

    let path = format!(
        "/v1/certificates/{}?withPdf=true",
        text(&car.case().await["certificateId"])
    );
    let print = extract_lines(&decode_bytes(&platform.get(EXPORTER, &path).await["pdf"])).concat();
    assert!(print.contains("结果由出口企业按纸质报告录入"), "{print}");

    let path = format!("/v1/cars/{}/buyerLinks", car.case_id);
    let link = car
        .post(&path, json!({ "downloads": ["inspection-report"] }))
        .await;
    let request = json!({ "secret": link["secret"], "kind": "inspection-report" });
    let file = car.post("/v1/buyerLinks:download", request).await;
    let bytes = decode_bytes(&file["content"]);
    assert_eq!(scan["sha256"], Digest::of(&bytes).to_string());
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_an_authoritys_officer_accepts_a_paper_report_and_only_the_submitted_one() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;

    let case = car.submit_passed_paper().await;
    let desk = platform.open_page(AUTHORITY, "/console/desk").await;
    let by_own_officer = car.permit(OWN_OFFICER).await;
    car.enter_paper_report(car.scan_paper_report().await).await;
    let after_swap = car.permit(AUTHORITY).await;
    car.submit().await;
    car.permit(AUTHORITY).await;
    let verification = car.certify().await;

    assert_eq!(list_objections(&case), ["HOLD-PAPER-REPORT-IN-REPORTS"]);
    assert!(desk.contains(car.vin()));
    assert_eq!(refusal_of(&by_own_officer), "AUTHORITY_REQUIRED");
    assert!(
        text(&after_swap["message"]).contains("the inspection report was replaced"),
        "{after_swap}"
    );
    assert!(
        verification["headline"]["waivers"].is_null(),
        "{verification}"
    );
    assert!(
        verification["sources"]["documented"]
            .to_string()
            .contains("inspection.passed")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_report_needs_its_result_its_file_and_a_third_party() {
    let platform = start_without_authority().await;
    let exporter = platform.car["exporter"]["name"].clone();

    for (pointer, value, reason) in [
        (
            "/statements/inspectionResult",
            Value::Null,
            "INSPECTION-NONE",
        ),
        ("/sha256", json!(unique_hash()), "INSPECTION-NONE"),
        ("/statements/odometer", Value::Null, "DOC-NO-ODOMETER"),
        ("/issuer", exporter, "CHECK-INSPECTED-BY-EXPORTER"),
        (
            "/statements/inspectionResult/identityMatches",
            json!(false),
            "CN-BAN-5",
        ),
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let mut document = car.scan_paper_report().await;
        document["kind"] = json!("KIND_INSPECTION_REPORT");
        *document.pointer_mut(pointer).unwrap() = value;

        car.attach(&document).await;
        car.relies_on_paper = true;
        let case = car.submit().await;

        assert!(
            list_objections(&case).contains(&reason),
            "{pointer}: {:?}",
            list_objections(&case)
        );
    }

    let bare = json!({ "code": "inspection-report", "caseIds": [platform.case_id], "statements": { "inspectionResult": {} } });
    let refusal = platform
        .try_post(
            EXPORTER,
            "/v1/cars:batchAttachScans",
            json!({ "scans": [bare] }),
        )
        .await
        .to_string();
    for field in ["sha256", "issuer", "issued", "standard", "passed"] {
        assert!(refusal.contains(&format!(".{field}")), "{field}: {refusal}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_report_displaces_only_an_expired_pass_of_a_body() {
    let platform = start_without_authority().await;
    let mut failed = Defect::FalseVin.show(&platform).await;
    let mut passed = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    passed.inspect(passed.write_report()).await;
    let mut expired = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut old_report = expired.write_report();
    old_report["date"] = date(2026, 1, 23);
    old_report["valid_until"] = date(2026, 1, 31);
    expired.inspect(old_report).await;

    let failed = failed.submit_passed_paper().await;
    let passed = passed.submit_passed_paper().await;
    let expired = expired.submit_passed_paper().await;

    assert!(list_objections(&failed).contains(&"CN-BAN-8"));
    assert!(!names_rule(&passed, "INSPECTION-ON-PAPER"));
    assert_eq!(list_objections(&expired), [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failure_and_damage_on_paper_outlast_another_file_and_another_case() {
    let platform = start_without_authority().await;

    for (field, value, finding) in [
        ("passed", json!(false), "FAILED_INSPECTION TAKEN_BACK"),
        ("damage", json!(["flood"]), "FLOOD TAKEN_BACK"),
    ] {
        let mut car = Car::take_on(&platform, TO_SAUDI_ARABIA).await;
        car.enter_paper_result(field, value).await;

        car.play(Action::OpenNewCase).await;
        let case = car.submit_passed_paper().await;
        car.permit(OWN_OFFICER).await;

        assert_eq!(list_objections(&case), [ON_PAPER]);
        assert_eq!(list_findings(&car.certify().await), [finding]);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn typing_error_in_a_paper_report_is_free_only_before_the_submission() {
    let platform = start_without_authority().await;

    for is_submitted in [false, true] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let right = car.scan_paper_report().await;
        let mut wrong = right.clone();
        wrong["statements"]["inspectionResult"]["passed"] = json!(false);
        wrong["statements"]["odometer"] = km(152_340);

        car.enter_paper_report(wrong).await;
        if is_submitted {
            car.submit().await;
        }
        car.enter_paper_report(right).await;
        if !is_submitted {
            car.enter_paper_report(car.scan_paper_report().await).await;
        }
        let case = car.submit().await;

        assert_eq!(case["state"] != READY, is_submitted);
        for reason in [
            ON_PAPER,
            "CHECK-ODOMETER-WENT-BACK",
            "CORRECTION-UNCONFIRMED",
        ] {
            assert_eq!(names_rule(&case, reason), is_submitted, "{reason}");
        }
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failure_and_mileage_on_paper_reach_the_authority_despite_a_bodys_pass() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut scan = car.scan_paper_report().await;
    scan["statements"]["inspectionResult"]["passed"] = json!(false);
    scan["statements"]["odometer"] = km(152_340);
    car.enter_paper_report(scan).await;

    car.relies_on_paper = false;
    let case = car.submit().await;

    assert_eq!(
        list_objections(&case),
        [
            ON_PAPER,
            "CHECK-ODOMETER-WENT-BACK",
            "HOLD-PAPER-REPORT-IN-REPORTS"
        ]
    );
    assert_eq!(
        refusal_of(&car.permit(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    platform.stop().await;
}
