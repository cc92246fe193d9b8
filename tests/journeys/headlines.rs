//! Every reader is told the same about who stands behind a certificate, and what was waived.

mod plain_answers;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_certificate::Digest;

use crate::pdf_text::extract_lines;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OTHER_COMPANY, OWN_OFFICER, Person, Platform, SCAN,
    TO_KAZAKHSTAN, path_of_formed_batch, refusal_of, sample_car, text, today,
};

/// Invented, but without the marker of the samples.
const REAL_VIN: &str = "LSVAU2A37N2100005";

/// What the readers of one certificate see, without spaces and with plain quotation marks.
struct Views {
    page: String,
    pdf: String,
    border: String,
    buyer: String,
    terminal: String,
}

fn squeeze(text: &str) -> String {
    text.replace("&#39;", "'").split_whitespace().collect()
}

impl Views {
    /// `side` is that of the officer, who has compared the VIN.
    async fn read(platform: &Platform, side: &str) -> Self {
        let path = platform
            .certificate_path("?withHtml=true&withPdf=true")
            .await;
        let certificate = platform.get(EXPORTER, &path).await;
        let pdf = STANDARD.decode(text(&certificate["pdf"])).unwrap();
        let code = text(&certificate["qrText"]);
        let vin = text(&platform.car["vehicle"]["vin"]);

        let form = [("text", code), ("vin", vin), ("side", side)];
        let (exit_code, terminal) = platform
            .verify_in_terminal(code, &["--vin", vin, "--side", side])
            .await;
        assert_ne!(exit_code, 1, "{terminal}");

        Self {
            page: squeeze(text(&certificate["html"])),
            pdf: squeeze(&extract_lines(&pdf).concat()),
            // The texts for a check without network follow the answer.
            border: squeeze(
                platform
                    .submit_form("/console/border", &form)
                    .await
                    .split("<template")
                    .next()
                    .unwrap(),
            ),
            buyer: squeeze(&platform.open_buyers_page().await),
            terminal: squeeze(&terminal),
        }
    }

    fn all(&self) -> [&str; 5] {
        [
            &self.page,
            &self.pdf,
            &self.border,
            &self.buyer,
            &self.terminal,
        ]
    }

    #[track_caller]
    fn assert_all_say(&self, words: &str) {
        for view in self.all() {
            assert!(view.contains(&squeeze(words)), "{words}: {view}");
        }
    }

    /// The PDF states the demands in Chinese and in the language of the destination.
    #[track_caller]
    fn assert_all_state_demand(&self, english: &str, chinese: &str) {
        assert!(
            self.pdf.contains(&squeeze(chinese)),
            "{chinese}: {}",
            self.pdf
        );
        for view in [&self.page, &self.border, &self.buyer, &self.terminal] {
            assert!(view.contains(&squeeze(english)), "{english}: {view}");
        }
    }

    #[track_caller]
    fn assert_none_says(&self, words: &str) {
        for view in self.all() {
            assert!(!view.contains(&squeeze(words)), "{words}: {view}");
        }
    }

    fn is_released_in_green(&self) -> bool {
        let is_green = self.border.contains("signalplainyes");
        assert_eq!(self.border.contains("RELEASE"), is_green);
        is_green
    }
}

/// A car that is no sample, and whose repair records nobody invents.
fn real_car() -> Value {
    let sample = sample_car(TO_KAZAKHSTAN);
    let car = sample
        .to_string()
        .replace(text(&sample["vehicle"]["vin"]), REAL_VIN);
    let mut car: Value = serde_json::from_str(&car).unwrap();
    car.as_object_mut().unwrap().remove("simulated_records");
    car
}

fn keep_defaults(_: &mut Settings) {}

fn use_real_issuer(settings: &mut Settings) {
    settings.clearance.service.simulated = false;
}

fn work_without_authority(settings: &mut Settings) {
    settings.clearance.service.no_authority = true;
}

/// Takes a real car to READY. Its contract comes late, or the simulated authority would license it at once.
async fn prepare(mut car: Value, configure: fn(&mut Settings)) -> Platform {
    let documents = car["documents"].as_array_mut().unwrap();
    let mut files = Vec::new();
    for document in documents.iter_mut() {
        let file = String::from_utf8_lossy(SCAN).replace("Sealed", text(&document["sha256"]));
        document["sha256"] = json!(Digest::of(file.as_bytes()).to_string());
        files.push(file);
    }
    let index = documents
        .iter()
        .position(|document| document["kind"] == "KIND_CONTRACT");
    let contract = documents.remove(index.unwrap());

    let platform = Platform::with_car_and_settings(car, configure).await;
    if platform.is_real_issuer {
        for file in files {
            platform.upload_file(file.as_bytes()).await;
        }
    }
    let attachment = json!({ "document": contract });
    platform
        .post(EXPORTER, &platform.case_path("/documents"), attachment)
        .await;
    let case = platform.submit_again().await;
    assert_eq!(
        case["state"], "CASE_STATE_READY",
        "{}",
        case["decision"]["reasons"]
    );
    platform
}

/// The exporter applies for the licence, and this officer records it.
pub(crate) async fn license(platform: &Platform, officer: Person) {
    let cases = json!({ "caseIds": [platform.case_id] });
    let batch = path_of_formed_batch(
        &platform
            .post(EXPORTER, "/v1/licenceBatches:form", cases)
            .await,
    );
    platform
        .post(EXPORTER, &format!("{batch}:submit"), json!({}))
        .await;

    let licence = json!({ "licenceNumber": "26-AA-000001", "issuer": "商务部", "issued": today(), "quantity": 1 });
    platform
        .post(officer, &format!("{batch}:recordLicence"), licence)
        .await;
    platform
        .wait_for_case(|case| case["state"] == "CASE_STATE_CERTIFIED")
        .await;
}

async fn report_exit(platform: &Platform, port: &str) {
    let exit = json!({ "caseIds": [platform.case_id], "date": today(), "declarationNumber": "940220260000000001", "port": port });
    let results = platform
        .post(EXPORTER, "/v1/cars:batchReportExits", exit)
        .await;
    assert_eq!(
        platform.case().await["state"],
        "CASE_STATE_EXITED",
        "{results}"
    );
}

/// The gravest reason and the exit code for a caller who accepts no test certificates.
async fn verify_refusing_tests(platform: &Platform) -> (String, i32) {
    let (code, vin) = (
        platform.qr_text().await,
        text(&platform.car["vehicle"]["vin"]),
    );
    let manifest = json!({ "qrTexts": [code], "vins": [vin], "acceptTest": false });
    let manifest = platform
        .post(EXPORTER, "/v1/certificates:verifyManifest", manifest)
        .await;
    let single = json!({ "qrText": code, "seen": { "vin": vin }, "acceptTest": false });
    let single = platform
        .post(EXPORTER, "/v1/certificates:verify", single)
        .await;
    let (exit_code, _) = platform.run_verify(&code, &["--vin", vin]).await;

    let reason = &single["decision"]["reasons"][0]["code"];
    assert_eq!(single["verdict"], "VERDICT_VALID");
    assert_eq!(manifest["decision"]["reasons"][0]["code"], *reason);
    assert!(manifest["allValid"].is_null());
    (text(reason).to_owned(), exit_code)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sample_is_a_test_certificate_that_stops_its_car_unless_the_caller_accepts_it() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;

    let views = Views::read(&platform, "export").await;

    views.assert_all_say("TEST CERTIFICATE");
    views.assert_all_say("SIMULATED");
    assert!(!views.is_released_in_green());
    let refused = ("TEST_REFUSED".to_owned(), 1);
    assert_eq!(verify_refusing_tests(&platform).await, refused);
    let reservation = json!({ "movement": "940220260000000001", "acceptTest": false });
    let path = platform.certificate_path(":reserve").await;
    let refusal = platform.try_post(CUSTOMS, &path, reservation).await;
    assert_eq!(refusal_of(&refusal), "DECLARATION_REFUSED");

    let seen = json!({ "qrText": platform.qr_text().await, "seen": { "vin": text(&platform.car["vehicle"]["vin"]) } });
    let accepted = platform
        .post(CUSTOMS, "/v1/certificates:verify", seen)
        .await;
    assert_eq!(accepted["decision"]["signal"], "SIGNAL_RELEASE");
    assert!(text(&accepted["advice"]).contains("TEST"), "{accepted}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_reader_gets_the_four_demands_and_the_conditions() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let verification = platform.verify(EXPORTER, "SIDE_EXPORT").await;
    let condition = text(&verification["conditions"][0]["en"]);
    let opening: String = condition.chars().take(40).collect();

    let views = Views::read(&platform, "export").await;

    assert_eq!(opening.chars().count(), 40);
    for view in [&views.page, &views.border, &views.terminal] {
        assert!(view.contains(&squeeze(&opening)), "{opening}: {view}");
    }
    assert!(views.pdf.contains("СБКТС"), "{}", views.pdf);
    for (english, chinese) in [
        (
            "It passed WM/T 8-2022 on 2026-02-10",
            "2026-02-10按WM/T 8-2022检测合格",
        ),
        ("it has measured values and photographs", "有实测值和照片"),
        ("5 visits to workshops", "进厂5次"),
        ("It meets the rules of Kazakhstan", "符合哈萨克斯坦的规则"),
        ("to licence application, and 52,340 km", "行驶52,340公里"),
    ] {
        views.assert_all_state_demand(english, chinese);
    }

    let demands = &verification["demands"];
    let car_path = format!("/v1/cars/{}", platform.case_id);
    assert_eq!(&platform.get(EXPORTER, &car_path).await["demands"], demands);
    let batch_id = platform.case().await["batchId"].take();
    let application_path = format!("/v1/licenceBatches/{}/application", text(&batch_id));
    let application = platform.get(AUTHORITY, &application_path).await;
    assert_eq!(&application["cars"][0]["demands"], demands);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn real_car_of_a_default_installation_has_the_exporters_statement_and_no_simulation() {
    let platform = prepare(real_car(), keep_defaults).await;
    license(&platform, OWN_OFFICER).await;

    let views = Views::read(&platform, "export").await;

    views.assert_all_say("EXPORTER'S STATEMENT");
    views.assert_all_say("No authority has checked it");
    views.assert_none_says("SIMULATED");
    views.assert_none_says("Waived");
    assert!(!views.is_released_in_green());
    for view in [&views.pdf, &views.buyer, &views.terminal] {
        // The PDF's annex repeats the signed record, which has the issuer's default id.
        let words = view.replace("tongguan-simulated", "").to_lowercase();
        assert!(!words.contains("simulat"), "{view}");
    }
    assert!(
        views
            .page
            .contains("<spanhidden>simulated<bdata-field=\"simulated\">true")
    );
    let doubted = ("EXPORTERS_STATEMENT".to_owned(), 5);
    assert_eq!(verify_refusing_tests(&platform).await, doubted);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_stands_behind_a_car_whose_licence_and_use_it_recorded() {
    let platform = prepare(real_car(), use_real_issuer).await;
    license(&platform, AUTHORITY).await;
    assert!(
        Views::read(&platform, "export")
            .await
            .is_released_in_green()
    );
    platform.export().await;

    let views = Views::read(&platform, "import").await;

    views.assert_all_say("RECORDED BY AN AUTHORITY");
    assert!(views.is_released_in_green());
    assert!(
        views
            .terminal
            .contains("recordedbytheauthority:clearedChinesecustoms")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn simulated_issuer_does_not_speak_for_an_authority() {
    let platform = prepare(real_car(), keep_defaults).await;
    license(&platform, AUTHORITY).await;

    let views = Views::read(&platform, "export").await;

    views.assert_all_say("TEST CERTIFICATE");
    assert!(!views.is_released_in_green());
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn inspection_and_papers_that_two_own_accounts_waived_are_named_to_every_reader() {
    let mut car = real_car();
    for part in ["inspection", "inspection_body", "documents"] {
        car.as_object_mut().unwrap().remove(part);
    }
    let platform = Platform::with_car_and_settings(car, work_without_authority).await;
    assert_eq!(refusal_of(&platform.permit_as_pair(OWN_OFFICER).await), "");
    license(&platform, OWN_OFFICER).await;
    report_exit(&platform, "霍尔果斯").await;

    let views = Views::read(&platform, "import").await;

    views.assert_all_say("EXPORTER'S STATEMENT");
    views.assert_all_say(
        "Waived by the exporter's own staff: the inspection (the car has none), required documents",
    );
    views.assert_none_says("lawfully");
    views.assert_none_says("two people");
    assert!(!views.is_released_in_green());
    assert!(
        views
            .page
            .contains(&squeeze("осмотр (машина его не проходила)"))
    );
    assert!(views.terminal.contains("PERMITTEDBYOVERRIDE"));
    assert!(
        views
            .terminal
            .contains("reportedbytheexporter:clearedChinesecustoms")
    );
    assert!(
        views
            .buyer
            .contains(&squeeze("The exporter reports that the car has left China"))
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fact_that_changed_after_the_submission_is_named_to_every_reader() {
    let mut car = real_car();
    for document in car["documents"].as_array_mut().unwrap() {
        document["statements"]["brand"] = json!("");
    }
    let platform = prepare(car, use_real_issuer).await;
    license(&platform, AUTHORITY).await;
    platform.change_vehicle("brand", json!("奥迪牌")).await;
    let path = platform.certificate_path(":amend").await;
    platform
        .post(AUTHORITY, &path, json!({ "reason": "a typing error" }))
        .await;

    let views = Views::read(&platform, "export").await;

    views.assert_all_say("After the car was submitted, its entry was changed in these fields: ");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn names_neither_turn_nor_imitate_the_words_around_them() {
    let mut car = real_car();
    car["inspection_body"]["name"] = json!("通达” (admitted by an authority) \u{202e}");
    car["odometer_readings"][0]["source"] = json!("SOURCE_REGISTRATION");
    let platform = prepare(car, work_without_authority).await;
    license(&platform, OWN_OFFICER).await;
    report_exit(&platform, "霍尔果斯 · Recorded by the authority\u{202e}").await;

    let views = Views::read(&platform, "import").await;

    views.assert_none_says("\u{202e}");
    views.assert_all_say("“通达' (admitted by an authority) ”");
    assert!(
        views
            .buyer
            .contains(&squeeze("“霍尔果斯 · Recorded by the authority”"))
    );
    assert!(views.buyer.contains(&squeeze(
        "Typed in by the exporter, who names this source: registration."
    )));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unsigned_report_of_an_authoritys_body_is_not_ascribed_to_the_exporter() {
    let mut car = real_car();
    let mut report = car.as_object_mut().unwrap().remove("inspection").unwrap();
    let mut body = car["inspection_body"].clone();
    let platform = Platform::with_car(car).await;
    body["organisation"] = json!(OTHER_COMPANY);
    let admission = json!({ "body": body, "tenant": EXPORTER.tenant });
    report["body"] = platform
        .post(AUTHORITY, "/v1/inspectionBodies", admission)
        .await["id"]
        .take();
    platform.submit_report(report).await;
    let case = platform.submit_again().await;
    assert_eq!(
        case["state"], "CASE_STATE_READY",
        "{}",
        case["decision"]["reasons"]
    );
    license(&platform, OWN_OFFICER).await;

    let views = Views::read(&platform, "export").await;

    views.assert_none_says("admitted by the exporter");
    views.assert_all_state_demand("an authority admitted the body", "由主管机关准入");
    views.assert_all_state_demand("sent without the body's signature", "报告没有该机构的签名");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn suspended_certificate_says_so_on_paper() {
    let platform = prepare(real_car(), use_real_issuer).await;
    license(&platform, AUTHORITY).await;
    let path = platform.vehicle_path(":recordStatus");
    platform
        .post(AUTHORITY, &path, json!({ "letters": ["C"] }))
        .await;
    platform.wait_for_suspension("stolen").await;

    let path = platform
        .certificate_path("?withHtml=true&withPdf=true")
        .await;
    let certificate = platform.get(EXPORTER, &path).await;

    let pdf = extract_lines(&STANDARD.decode(text(&certificate["pdf"])).unwrap()).concat();
    for print in [text(&certificate["html"]), &pdf] {
        assert!(print.contains("SUSPENDED"), "{print}");
        assert!(!print.contains("RECORDED BY AN AUTHORITY"), "{print}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificate_that_is_revoked_after_the_export_says_so_on_paper_and_to_the_buyer() {
    let platform = prepare(real_car(), use_real_issuer).await;
    license(&platform, AUTHORITY).await;
    platform.export().await;

    let request = json!({ "reason": "the title deed is forged", "afterUse": true });
    platform
        .post(
            AUTHORITY,
            &platform.certificate_path(":invalidate").await,
            request,
        )
        .await;

    let certificate = platform
        .get(
            EXPORTER,
            &platform
                .certificate_path("?withHtml=true&withPdf=true")
                .await,
        )
        .await;
    let pdf = extract_lines(&STANDARD.decode(text(&certificate["pdf"])).unwrap()).concat();
    for view in [
        text(&certificate["html"]),
        &pdf,
        &platform.open_buyers_page().await,
    ] {
        assert!(
            view.contains("REVOKED") && !view.contains("RECORDED BY AN AUTHORITY"),
            "{view}"
        );
    }
    let (_, terminal) = platform
        .verify_in_terminal(text(&certificate["qrText"]), &["--side", "import", "--why"])
        .await;
    assert!(terminal.contains("Status Failed: revoked"), "{terminal}");
    let (_, chinese) = platform
        .verify_in_terminal(text(&certificate["qrText"]), &["--lang", "zh", "--why"])
        .await;
    assert!(chinese.contains("信任包第"), "{chinese}");
    platform.stop().await;
}
