//! Papers over HTTP: written from the record, sealed and scanned back, and outdated by a change.

use std::io::Cursor;

use calamine::{Data, Reader as _, Xlsx};
use image::{ImageFormat, Rgb, RgbImage};
use reqwest::{Method, Response, header};
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_certificate::Digest;

use super::office::{
    CLERK, INSPECTOR, Office, Party, electric_car, petrol_car, refusal_of, text, vin_of, young_car,
};
use super::{RIVAL, TempFolder, own_installation};
use crate::pdf_text::{contains_text, extract_lines};

on_both_databases! { crate::trade::on_own_installation;
    young_car_becomes_ready_on_generated_papers_alone,
    batch_papers_are_completed_downloaded_and_outdated_by_a_new_price,
}

impl Office {
    pub(super) async fn download_as(&self, (role, organisation): Party, path: &str) -> Response {
        let request = reqwest::Client::new().get(format!("{}{path}", self.server.address));
        request
            .bearer_auth(self.server.token_of(role, organisation))
            .send()
            .await
            .unwrap()
    }

    /// The bytes of a file, which must have this media type.
    pub(super) async fn download(&self, path: &str, media_type: &str) -> Vec<u8> {
        let response = self.download_as(CLERK, path).await;
        let actual_type = response.headers()[header::CONTENT_TYPE].clone();
        let content = response.bytes().await.unwrap().to_vec();

        assert!(
            actual_type.to_str().unwrap().contains(media_type),
            "{path}: {}",
            String::from_utf8_lossy(&content)
        );
        content
    }

    pub(super) async fn read_pdf(&self, path: &str) -> Vec<String> {
        extract_lines(&self.download(path, "application/pdf").await)
    }

    /// The entry of one paper in the list at this path.
    pub(super) async fn paper(&self, list_path: &str, kind: &str) -> Value {
        let list = self.get(list_path).await;
        let paper = list["papers"]
            .as_array()
            .into_iter()
            .flatten()
            .find(|paper| paper["kind"] == kind);
        assert!(paper.is_some(), "{kind}: {list}");
        paper.unwrap().clone()
    }

    /// Sends a scan for the newest print of a paper, and returns the response.
    async fn send_scan(&self, list_path: &str, kind: &str, outlets: Value) -> Value {
        let number = text(&self.paper(list_path, kind).await["prints"][0]["printNumber"]);
        let scan = json!({ "sha256": self.upload(&number).await, "sealed": true, "serviceOutlets": outlets });
        self.post_as(CLERK, &format!("/v1/paperPrints/{number}:attachScan"), scan)
            .await
    }
}

fn names_in(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .map(|entry| text(&entry["name"]))
        .collect()
}

pub(super) fn assert_contains_all(lines: &[String], texts: &[&str]) {
    for text in texts {
        assert!(contains_text(lines, text), "{text} is not in {lines:?}");
    }
}

async fn young_car_becomes_ready_on_generated_papers_alone(settings: Settings) {
    let office = Office::open(settings).await;
    let car = young_car();
    let id = office.take_on(&car).await;
    office.enter_data(&id, &car).await;
    office.inspect(&car).await;
    let shared_codes = [
        "registration-certificate",
        "sales-contract",
        "inspection-report",
        "inspection-body-declaration",
    ];
    office.attach(&id, &shared_codes).await;
    let list = format!("/v1/papers?caseIds={id}");

    // Both papers exist before any batch, and show the record.
    let declaration = office
        .read_pdf(&format!("/v1/papers/conformity-declaration?caseIds={id}"))
        .await;
    let letter = office
        .read_pdf(&format!(
            "/v1/papers/after-sales-confirmation?caseIds={id}&language=en"
        ))
        .await;
    let exporter = text(&petrol_car()["exporter"]["name"]);
    let maker = text(&car["vehicle"]["manufacturer"]);
    assert_contains_all(&declaration, &[&exporter, vin_of(&car), "Казахстан"]);
    assert!(
        !contains_text(&declaration, "【"),
        "a rule's text has the facts of one car"
    );
    assert_contains_all(&letter, &[&maker, vin_of(&car), "Kazakhstan", "2025-11-02"]);

    // Only the outlet that the maker wrote in is typed.
    let without_outlet = office
        .send_scan(&list, "after-sales-confirmation", json!([]))
        .await;
    assert_eq!(refusal_of(&without_outlet), "INVALID_FIELDS");
    let outlets =
        json!([{ "provider": "Almaty EV Care LLP", "address": "Almaty, Suyunbay Ave. 700" }]);
    for (kind, outlets) in [
        ("after-sales-confirmation", outlets),
        ("conformity-declaration", json!([])),
        ("conformity-declaration", json!([])),
    ] {
        let attached = office.send_scan(&list, kind, outlets).await;
        assert_eq!(attached["attachedCaseIds"], json!([id]), "{attached}");
    }

    // The repeated scan added no document, and the submission leaves both prints current.
    office.submit_and_batch(&id).await;
    let case = office.get(&format!("/v1/cases/{id}")).await;
    let documents = case["documents"].as_array().unwrap();
    assert_eq!(documents.len(), shared_codes.len() + 2);
    assert_eq!(
        documents.last().unwrap()["statements"]["model"],
        car["vehicle"]["model"]
    );
    for kind in ["after-sales-confirmation", "conformity-declaration"] {
        let print = office.paper(&list, kind).await["prints"][0].take();
        assert!(
            print["scanSha256"].is_string() && print["outdated"] != true,
            "{print}"
        );
    }

    office.server.stop().await;
}

async fn batch_papers_are_completed_downloaded_and_outdated_by_a_new_price(settings: Settings) {
    let office = Office::open(settings).await;
    let car = electric_car();
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    let list = format!("/v1/licenceBatches/{batch}/papers");

    // All that the invoice lacks is named at once, in the list and in the refusal.
    let lacking = ["exporter.address", "buyer.address", "contract.incoterm"];
    assert_eq!(
        names_in(&office.paper(&list, "invoice").await["missing"]),
        lacking
    );
    let refusal = office.get(&format!("{list}/invoice")).await;
    assert_eq!(refusal_of(&refusal), "PAPER_INCOMPLETE");
    assert!(
        lacking
            .iter()
            .all(|name| refusal.to_string().contains(name)),
        "{refusal}"
    );

    let values = lacking.map(|name| json!({ "name": name, "value": format!("={name}") }));
    office
        .post(
            "/v1/papers:setValues",
            json!({ "batchId": batch, "values": values }),
        )
        .await;
    office
        .post(
            "/v1/papers:issue",
            json!({ "kind": "invoice", "batchId": batch }),
        )
        .await;
    let invoice = office.read_pdf(&format!("{list}/invoice")).await;
    assert_contains_all(
        &invoice,
        &[
            "ТОО «Алатау Моторс» =buyer.address",
            "HT-2026-0001",
            "USD 9,400.50",
            vin_of(&car),
        ],
    );

    let workbook = office
        .download(&format!("{list}/invoice.xlsx"), "spreadsheetml")
        .await;
    let sheet = Xlsx::new(Cursor::new(workbook))
        .unwrap()
        .worksheet_range_at(0)
        .unwrap()
        .unwrap();
    let cells: Vec<&Data> = sheet.rows().flatten().collect();
    assert!(
        cells.contains(&&Data::Float(9_400.5))
            && cells.contains(&&Data::String(vin_of(&car).to_owned()))
    );

    let archive = office
        .download(&format!("{list}.zip"), "application/zip")
        .await;
    let archive = String::from_utf8_lossy(&archive);
    for part in [
        "licence-annex-",
        "packing-list-",
        "dangerous-goods-",
        "missing.txt",
        "品牌类型 / Brand type",
    ] {
        assert!(archive.contains(part), "{part}");
    }

    // The case is closed to documents, so the print keeps the scan. Other exporters find neither.
    let attached = office.send_scan(&list, "invoice", json!([])).await;
    let scan_path = format!(
        "/v1/paperPrints/{}/file",
        text(&attached["print"]["printNumber"])
    );
    let scan = office.download(&scan_path, "application/pdf").await;
    assert_eq!(
        attached["print"]["scanSha256"],
        Digest::of(&scan).to_string()
    );
    for path in [
        scan_path,
        format!("{list}/invoice"),
        format!("/v1/papers?caseIds={id}"),
    ] {
        assert_eq!(
            office.download_as(RIVAL, &path).await.status(),
            404,
            "{path}"
        );
    }

    let new_price = json!({ "cars": [{ "caseId": id, "price": "9900" }] });
    office.post("/v1/cars:batchUpdate", new_price).await;
    let print = office.paper(&list, "invoice").await["prints"][0].take();
    assert_eq!(print["outdated"], true);
    assert_eq!(names_in(&print["changes"]), ["total.price", "car.price"]);
    assert_ne!(
        office.paper(&list, "licence-annex").await["prints"][0]["outdated"],
        true
    );
    assert_eq!(
        refusal_of(&office.send_scan(&list, "invoice", json!([])).await),
        "PAPER_OUTDATED"
    );

    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn prohibited_car_gets_a_commodity_code_but_no_conformity_declaration() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let mut car = petrol_car();
    car["vehicle"]["steering"] = json!("STEERING_RIGHT");
    let id = office.take_on(&car).await;

    let declaration = office
        .paper(
            &format!("/v1/papers?caseIds={id}"),
            "conformity-declaration",
        )
        .await;
    let refusal = office
        .get(&format!("/v1/papers/conformity-declaration?caseIds={id}"))
        .await;
    let vehicles =
        json!({ "vehicles": [{ "vin": vin_of(&car) }, { "vin": vin_of(&electric_car()) }] });
    let proposals = office.post("/v1/commodityCodes:propose", vehicles).await["proposals"].take();

    assert_eq!(declaration["state"], "STATE_NOT_OFFERED");
    assert!(
        text(&declaration["obstacles"][0]["zh"]).contains("KZ-STE-01"),
        "{declaration}"
    );
    assert_eq!(refusal_of(&refusal), "PAPER_NOT_OFFERED");
    assert_eq!(proposals[0]["candidates"][0]["commodityCode"], "8703223010");
    assert_eq!(proposals[1]["missingFacts"], json!(["vehicle"]));

    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn model_guessed_from_a_title_is_missing_for_authorities_until_it_is_stated() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let mut car = petrol_car();
    let registered_model = car["vehicle"]["model"].take();
    car["vehicle"]["model"] = json!("朗逸 2022款 1.5L");
    car["vehicle"]["guessed_fields"] = json!(["model"]);
    let id = office.take_on(&car).await;
    let list = format!("/v1/papers?caseIds={id}");
    let guessed = office.paper(&list, "conformity-declaration").await;

    let path = format!("/v1/vehicles/{}", vin_of(&car));
    let amendment = json!({
        "vehicle": { "model": registered_model },
        "updateMask": "model",
        "etag": office.get(&path).await["etag"],
    });
    office
        .send(
            Some(CLERK),
            Method::PATCH,
            &path,
            amendment.to_string().into_bytes(),
        )
        .await;
    let stated = office.paper(&list, "conformity-declaration").await;

    assert_eq!(names_in(&guessed["missing"]), ["car.model"]);
    assert_eq!(stated["state"], "STATE_READY", "{stated}");

    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn inspection_report_shows_what_the_body_submitted_and_says_when_it_is_withdrawn() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let mut car = petrol_car();
    let id = office.take_on(&car).await;
    office.enter_data(&id, &car).await;

    let mut photograph = Cursor::new(Vec::new());
    let picture = RgbImage::from_fn(96, 64, |x, y| Rgb([x as u8, y as u8, (x * y) as u8]));
    picture
        .write_to(&mut photograph, ImageFormat::Jpeg)
        .unwrap();
    let sha256 = Digest::of(photograph.get_ref()).to_string();
    office
        .send(
            Some(INSPECTOR),
            Method::PUT,
            &format!("/v1/evidence/{sha256}"),
            photograph.into_inner(),
        )
        .await;
    car["inspection"]["evidence"] = json!([{ "sha256": sha256, "shot": "front_left" }]);
    office.inspect(&car).await;
    let inspection = office.get("/v1/inspections").await["inspections"][0].take();
    let path = format!("/v1/inspections/{}", text(&inspection["id"]));

    let pdf = office
        .download(&format!("{path}/report.pdf"), "application/pdf")
        .await;

    let lines = extract_lines(&pdf);
    let body_name = text(&car["inspection_body"]["name"]);
    let number = text(&car["inspection"]["report_number"]);
    let client = text(&car["transfer"]["exporter_name"]);
    assert_contains_all(
        &lines,
        &[
            &body_name,
            &number,
            &client,
            vin_of(&car),
            "WM/T 8-2022",
            "按判定目录得出的结果 Result by the catalogue 合格",
            "≥ 60 %",
            "检测机构声明",
        ],
    );
    for item in inspection["items"].as_array().unwrap() {
        if let Some(value) = item["value"].as_f64().filter(|value| value.fract() == 0.0) {
            assert!(
                lines
                    .iter()
                    .any(|line| line.split(' ').next() == Some(value.to_string().as_str())),
                "{item}"
            );
        }
    }
    assert!(String::from_utf8_lossy(&pdf).contains("/DCTDecode"));

    let withdrawal = json!({ "reason": "the wrong car was on the bench" });
    office
        .post_as(INSPECTOR, &format!("{path}:withdraw"), withdrawal)
        .await;
    assert_contains_all(
        &office.read_pdf(&format!("{path}/report.pdf")).await,
        &["本报告已撤回"],
    );

    office.server.stop().await;
    folder.remove();
}
