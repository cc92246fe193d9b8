//! A contract's page shows the deal, with the files for the authority and for the buyer.

use std::io::{Cursor, Read as _};

use serde_json::json;
use tongguan::Settings;
use zip::ZipArchive;

use super::invoices::numbered_car;
use super::many_cars::read_page;
use super::office::{Office, text, vin_of};
use super::yard::{LICENCE, assert_page_says, yard_car};
use super::{TempFolder, own_installation};
use crate::console_walk::page::list_links;
use crate::pdf_text::extract_lines;

on_both_databases! { crate::trade::on_own_installation;
    deal_has_its_total_its_licence_and_its_files,
}

async fn deal_has_its_total_its_licence_and_its_files(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [sold]) = office.apply_for_cars().await;
    office.report_licence(&batch, LICENCE).await;
    let certified = office
        .wait_for(&sold, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    let other = office.take_on_for_invoice(&numbered_car(7)).await;
    office.set_price(&other, "9000.25").await;
    office
        .post(
            "/v1/papers:issue",
            json!({ "kind": "invoice", "caseIds": [sold, other] }),
        )
        .await;
    let console = office.open_console_in_chinese().await;

    let path = format!("/console/contracts/{}", office.contract_id);
    let page = read_page(&console, &path).await;
    for words in [
        "18,400.75 USD",
        LICENCE,
        "HY-2026-0041",
        "补充信息",
        vin_of(&numbered_car(7)),
    ] {
        assert!(page.contains(words), "{words}: {page}");
    }
    assert_page_says(console.get("/console/contracts").await, "18,400.75 USD").await;
    let sorted = read_page(&console, "/console/cars?sort=price").await;
    assert!(sorted.rfind(&sold) < sorted.rfind(&other));

    let links = list_links(&page, &path);
    let download = async |part: &str| {
        let link = links.iter().find(|link| link.contains(part)).unwrap();
        console
            .get(link)
            .await
            .error_for_status()
            .unwrap()
            .bytes()
            .await
            .unwrap()
    };

    let mut archive = ZipArchive::new(Cursor::new(download("format=zip").await)).unwrap();
    let names: Vec<String> = (0..archive.len())
        .map(|index| {
            String::from_utf8_lossy(archive.by_index(index).unwrap().name_raw()).into_owned()
        })
        .collect();
    for document in ["合同", "登记证书"] {
        assert!(
            names
                .iter()
                .any(|name| name.starts_with("扫描件/") && name.contains(document)),
            "{names:?}"
        );
    }
    let mut note = String::new();
    archive
        .by_name("涵盖其他车辆的单证.txt")
        .unwrap()
        .read_to_string(&mut note)
        .unwrap();
    assert!(
        note.contains("HY-2026-0041 共列 2 辆车，其中 1 辆"),
        "{note}"
    );

    let for_buyer = extract_lines(&download("buyer.pdf").await).join(" ");
    for words in [
        "Состояние ваших машин",
        vin_of(&yard_car(1)),
        vin_of(&numbered_car(7)),
    ] {
        assert!(for_buyer.contains(words), "{words}: {for_buyer}");
    }
    for hidden in ["HT-2026-0001", "18 400", LICENCE, "ENGINE007"] {
        assert!(!for_buyer.contains(hidden), "{hidden}: {for_buyer}");
    }

    let certificate = format!(
        "/console/certificates/{}/certificate.pdf",
        text(&certified["certificateId"])
    );
    let certificate =
        extract_lines(&console.get(&certificate).await.bytes().await.unwrap()).join(" ");
    for words in ["Кто за него отвечает?", "Silk Road Motors"] {
        assert!(certificate.contains(words), "{words}: {certificate}");
    }
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn price_that_lacks_a_digit_is_pointed_out_before_the_contract_is_issued() {
    let folder = TempFolder::fresh();
    let office = Office::open_for_contracts(own_installation(&folder)).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let console = office.open_console_in_chinese().await;
    let papers = format!("/console/papers?of_contract={}", office.contract_id);
    assert!(!read_page(&console, &papers).await.contains("请核对"));

    office.set_price(&id, "930").await;

    assert_page_says(console.get(&papers).await, "与同类车辆的价格相差很大").await;
    office.server.stop().await;
    folder.remove();
}
