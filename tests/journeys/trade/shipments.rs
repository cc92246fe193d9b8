//! A shipment is entered once, all papers of its sale agree, and the buyer downloads what the exporter chose.

use std::io::Cursor;

use base64::Engine as _;
use calamine::{Reader as _, Xlsx};
use reqwest::Method;
use serde_json::{Value, json};
use tongguan::Settings;

use super::invoices::numbered_car;
use super::office::{CLERK, Office, refusal_of, small_pdf, text, vin_of};
use super::papers::assert_contains_all;
use super::read_as_buyer;
use crate::pdf_text::{contains_text, extract_lines};

on_both_databases! { crate::trade::on_own_installation;
    vins_amounts_and_numbers_agree_on_all_papers_of_a_sale,
    buyer_downloads_only_what_the_exporter_chose_and_issued,
}

impl Office {
    /// The cells of a workbook, as texts.
    pub(super) async fn read_workbook(&self, path: &str) -> Vec<String> {
        let file = self.download(path, "spreadsheetml").await;
        let sheet = Xlsx::new(Cursor::new(file))
            .unwrap()
            .worksheet_range_at(0)
            .unwrap()
            .unwrap();
        sheet.rows().flatten().map(ToString::to_string).collect()
    }

    pub(super) async fn download_as_buyer(&self, link: &Value, kind: &str) -> Value {
        let body = json!({ "secret": link["secret"], "kind": kind }).to_string();
        self.send(None, Method::POST, "/v1/buyerLinks:download", body.into())
            .await
    }
}

pub(super) fn bytes_of(file: &Value) -> Vec<u8> {
    assert_eq!(refusal_of(file), "not refused", "{file}");
    let content = text(&file["content"]);
    base64::engine::general_purpose::STANDARD
        .decode(content)
        .unwrap()
}

pub(crate) fn lines_of(file: &Value) -> Vec<String> {
    extract_lines(&bytes_of(file))
}

async fn vins_amounts_and_numbers_agree_on_all_papers_of_a_sale(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let cars = [numbered_car(1), numbered_car(2)];
    let mut ids = Vec::new();
    for car in &cars {
        let id = office.take_on_for_invoice(car).await;
        office.enter_data(&id, car).await;
        ids.push(id);
    }
    let both = [ids[0].as_str(), ids[1].as_str()];
    office.set_price(both[1], "12000").await;
    for (name, value) in [
        ("car.brand_type", "4"),
        ("shipment.preference", "0"),
        ("shipment.vessel", "X9012"),
        ("shipment.waybill", "SMGS-771"),
        ("shipment.container", "CSQU3054383"),
    ] {
        office.set_paper_value(&both, name, value).await;
    }
    office
        .set_paper_value(&both[1..], "shipment.container", "TGHU1234568")
        .await;

    for kind in ["proforma-invoice", "invoice", "packing-list"] {
        office.issue(kind, &both).await;
    }

    // What each paper must show besides the VINs. In a workbook, amounts are numbers.
    let amounts = ["9,400.50", "12,000.00", "21,400.50"];
    let shipment = ["X9012", "SMGS-771", "CSQU3054383", "TGHU1234568"];
    let contract = "HT-2026-0001";
    for (kind, has_amounts, has_shipment, numbers) in [
        (
            "proforma-invoice",
            true,
            false,
            vec![contract, "PI-2026-0001"],
        ),
        (
            "licence-application",
            true,
            false,
            vec![contract, "8703223010"],
        ),
        ("licence-annex", false, false, vec![contract, "8703223010"]),
        (
            "invoice",
            true,
            false,
            vec![contract, "8703223010", "HY-2026-0041"],
        ),
        ("packing-list", false, true, vec![contract, "HY-2026-0041"]),
        (
            "customs-declaration",
            true,
            true,
            vec![contract, "8703223010"],
        ),
    ] {
        let query = format!("caseIds={}", both.join(","));
        let pdf = office.read_pdf(&format!("/v1/papers/{kind}?{query}")).await;
        let workbook = office
            .read_workbook(&format!("/v1/papers/{kind}.xlsx?{query}"))
            .await;

        for content in [&pdf, &workbook] {
            assert_contains_all(content, &cars.each_ref().map(vin_of));
            assert_contains_all(content, &numbers);
            assert_eq!(
                shipment.map(|text| contains_text(content, text)),
                [has_shipment; 4],
                "{kind}"
            );
        }
        assert_eq!(
            amounts.map(|amount| contains_text(&pdf, amount)),
            [has_amounts; 3],
            "{kind}"
        );
        let cells =
            ["9400.5", "12000", "21400.5"].map(|amount| workbook.iter().any(|cell| cell == amount));
        assert_eq!(cells, [has_amounts; 3], "{kind}");
    }

    let packing_list = office
        .paper(
            &format!("/v1/papers?caseIds={}", both.join(",")),
            "packing-list",
        )
        .await;
    assert!(
        text(&packing_list["warnings"][0]["en"])
            .starts_with("Check the container number TGHU1234568:")
    );

    office.server.stop().await;
}

async fn buyer_downloads_only_what_the_exporter_chose_and_issued(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let car = numbered_car(1);
    let id = office.take_on_for_invoice(&car).await;
    office.enter_data(&id, &car).await;
    office.inspect(&car).await;
    office
        .set_paper_value(&[&id], "shipment.container", "CSQU3054383")
        .await;
    office
        .set_paper_value(&[&id], "car.name_en", "Volkswagen Lavida")
        .await;
    let path = format!("/v1/cars/{id}/buyerLinks");
    let plain = office.post(&path, json!({})).await;
    let link = office
        .post(
            &path,
            json!({ "language": "ru", "downloads": ["invoice", "inspection-report"] }),
        )
        .await;
    let is_refused =
        async |link, kind| refusal_of(&office.download_as_buyer(link, kind).await) == "NOT_FOUND";

    // The buyer's download issues nothing.
    assert!(is_refused(&link, "invoice").await);
    assert_eq!(office.issue("invoice", &[&id]).await, "HY-2026-0041/0");
    office.issue("packing-list", &[&id]).await;

    let view = read_as_buyer(&office, &link).await;
    assert_eq!(view["shipment"]["container"], "CSQU3054383", "{view}");
    assert_eq!(view["latinName"], "Volkswagen Lavida");
    assert_eq!(view["files"][1]["paperNumber"], "HY-2026-0041");
    let invoice = lines_of(&office.download_as_buyer(&link, "invoice").await);
    assert_eq!(
        invoice,
        office
            .read_pdf(&format!("/v1/papers/invoice?caseIds={id}"))
            .await
    );
    let report = lines_of(&office.download_as_buyer(&link, "inspection-report").await);
    assert_contains_all(&report, &[vin_of(&car), "WM/T 8-2022"]);
    assert!(is_refused(&link, "packing-list").await && is_refused(&plain, "invoice").await);

    // A price that the exporter has not issued yet does not reach the buyer.
    office.set_price(&id, "9900").await;
    assert_eq!(
        lines_of(&office.download_as_buyer(&link, "invoice").await),
        invoice
    );
    office.issue("invoice", &[&id]).await;
    assert_eq!(
        office.download_as_buyer(&link, "invoice").await["revision"],
        1
    );

    // Once it is sealed, the buyer gets the scan, however large.
    let scan = small_pdf(&"x".repeat(5 << 20));
    let sha256 = office.upload_bytes(scan.clone()).await;
    let print = office
        .paper(&format!("/v1/papers?caseIds={id}"), "invoice")
        .await["prints"][0]
        .take();
    let sealed = json!({ "sha256": sha256, "sealed": true });
    office
        .post(
            &format!("/v1/paperPrints/{}:attachScan", text(&print["printNumber"])),
            sealed,
        )
        .await;
    assert!(bytes_of(&office.download_as_buyer(&link, "invoice").await) == scan);

    let unknown = office
        .post_as(CLERK, &path, json!({ "downloads": ["licence-annex"] }))
        .await;
    assert_eq!(refusal_of(&unknown), "INVALID_FIELDS");
    office
        .post(
            &format!("/v1/buyerLinks/{}:withdraw", text(&link["linkId"])),
            json!({}),
        )
        .await;
    assert_eq!(
        refusal_of(&office.download_as_buyer(&link, "invoice").await),
        "BUYER_LINK_INVALID"
    );

    office.server.stop().await;
}
