//! Scans are shown beside the typed values, and read.

use std::io::{Cursor, Write as _};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use image::{GrayImage, ImageFormat, Luma};
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;
use tongguan_scans::ProgramPolicy;
use tongguan_testkit::papers::{PaperPage, write_pdf};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

use super::office::{EXPORTER, Office, refusal_of, text, vin_of};
use super::yard::{eventually, items, yard_car};
use super::{RIVAL, TempFolder, own_installation};
use crate::browser::{Session, find_attribute};

on_both_databases! { crate::trade::on_own_installation;
    reading_is_compared_with_each_car_and_erased_with_its_file,
    picture_is_shown_without_programs_and_recorded_as_a_download,
    viewer_and_archive_have_a_shared_file_once,
}

/// An OFD with one line on each page. It is read without any program.
fn write_ofd(lines: &[&str]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, xml: &str| {
        archive
            .start_file(name, SimpleFileOptions::default())
            .unwrap();
        archive.write_all(xml.as_bytes()).unwrap();
    };

    let mut pages = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        add(
            &format!("{index}.xml"),
            &format!("<TextObject><TextCode>{line}</TextCode></TextObject>"),
        );
        pages.push(format!(r#"<Page BaseLoc="{index}.xml"/>"#));
    }
    add("Document.xml", &pages.concat());
    add("OFD.xml", "<DocRoot>Document.xml</DocRoot>");
    archive.finish().unwrap().into_inner()
}

fn car_registered_on(number: usize, day: u32) -> Value {
    let mut car = yard_car(number);
    car["vehicle"]["first_registered"] = json!({ "year": 2025, "month": 6, "day": day });
    car
}

impl Office {
    /// Attaches a file as the car's registration certificate, and returns its scan once that no longer waits.
    async fn scan_certificate(&self, id: &str, file: Vec<u8>) -> Value {
        let sha256 = self.upload_bytes(file).await;
        let scan = json!({ "sha256": sha256, "code": "registration-certificate", "caseIds": [id] });
        self.post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
            .await;

        let mut scan = Value::Null;
        eventually(async || {
            let list = self.get(&format!("/v1/cases/{id}/scans")).await;
            scan = items(&list["cars"][0]["scans"]).last().unwrap().clone();
            (scan["state"] != "SCAN_STATE_WAITING")
                .then_some(())
                .ok_or_else(|| list.to_string())
        })
        .await;
        scan
    }

    async fn open_console_as(&self, role: Role) -> Session {
        Session::sign_in(&self.server.address, &self.server.token_of(role, EXPORTER)).await
    }
}

async fn read_page(session: &Session, path: &str) -> String {
    let response = session.get(path).await;
    assert_eq!(response.status(), 200, "{path}");
    response.text().await.unwrap()
}

/// Uploads a file for these cars, and returns the page that asks to confirm it.
async fn upload_in_console(session: &Session, ids: &[&str], name: &str, content: &str) -> String {
    const PART: &str = "--part\r\ncontent-disposition: form-data; name=";

    let mut parts: Vec<String> = ids
        .iter()
        .map(|id| format!("{PART}\"case\"\r\n\r\n{id}\r\n"))
        .collect();
    parts.push(format!(
        "{PART}\"scans\"; filename=\"{name}\"\r\n\r\n{content}\r\n--part--\r\n"
    ));
    session
        .post_body(
            "/console/cars/scans",
            "multipart/form-data; boundary=part",
            &parts.concat(),
        )
        .await
        .text()
        .await
        .unwrap()
}

async fn reading_is_compared_with_each_car_and_erased_with_its_file(settings: Settings) {
    let office = Office::open(settings).await;
    let car = car_registered_on(1, 15);
    let own_id = office.take_on(&car).await;
    let other_id = office.take_on(&car_registered_on(2, 16)).await;
    let file = write_ofd(&[vin_of(&car), "登记日期 2025年6月15日 &lt;b&gt;"]);

    let own = office.scan_certificate(&own_id, file.clone()).await;
    let foreign = office.scan_certificate(&other_id, file).await;

    assert_eq!(own["vinPlace"]["pageNumber"], 1);
    assert_eq!(own["firstRegisteredPlace"]["pageNumber"], 2);
    assert!(items(&own["otherVins"]).is_empty());
    assert_eq!(foreign["firstRegisteredPlace"], Value::Null);
    assert_eq!(foreign["otherVins"], json!([vin_of(&car)]));
    let files = office
        .get(&format!("/v1/cases/{own_id}/documentFiles"))
        .await;
    assert!(items(&files["files"][0]["accesses"]).is_empty());

    let clerk = office.open_console_as(Role::Exporter).await;
    let viewer = read_page(
        &clerk,
        &format!(
            "/console/cases/{own_id}/papers/{}/view?page=2",
            text(&own["documentId"])
        ),
    )
    .await;
    assert!(
        viewer.contains("found on page 2") && viewer.contains("15日 &#60;b"),
        "{viewer}"
    );
    assert!(
        read_page(&clerk, &format!("/console/cars/{other_id}"))
            .await
            .contains(vin_of(&car))
    );

    let matching = json!({ "caseIds": [other_id, own_id], "hashes": [own["sha256"]] });
    assert_eq!(
        office
            .post("/v1/documentFiles:match", matching.clone())
            .await["matches"][0]["caseIds"],
        json!([own_id])
    );
    assert_eq!(
        refusal_of(
            &office
                .post_as(RIVAL, "/v1/documentFiles:match", matching.clone())
                .await
        ),
        "NOT_FOUND"
    );
    let erasure = json!({ "exporterCode": EXPORTER, "reason": "its owner asked for it" });
    office
        .post_as(
            (Role::Operator, EXPORTER),
            &format!("/v1/documentFiles/{}:erase", text(&own["sha256"])),
            erasure,
        )
        .await;
    assert!(items(&office.post("/v1/documentFiles:match", matching).await["matches"]).is_empty());
    office.server.stop().await;
}

async fn picture_is_shown_without_programs_and_recorded_as_a_download(mut settings: Settings) {
    settings.clearance.service.scan_programs = ProgramPolicy::Off;
    let office = Office::open(settings).await;
    let id = office.take_on(&yard_car(1)).await;
    let mut png = Cursor::new(Vec::new());
    GrayImage::from_fn(60, 40, |x, _| Luma([(x % 2 * 255) as u8]))
        .write_to(&mut png, ImageFormat::Png)
        .unwrap();
    let scan = office.scan_certificate(&id, png.into_inner()).await;
    let path_of = |scan: &Value| {
        format!(
            "/v1/cases/{id}/documents/{}/page?pageNumber=9&quarterTurns=1",
            text(&scan["documentId"])
        )
    };

    let page = office.get(&path_of(&scan)).await;

    let picture =
        image::load_from_memory(&STANDARD.decode(text(&page["picture"])).unwrap()).unwrap();
    assert_eq!((picture.width(), picture.height()), (40, 60));
    assert_eq!(scan["state"], "SCAN_STATE_NOT_READ");
    assert_eq!(
        refusal_of(&office.get_as(RIVAL, &path_of(&scan)).await),
        "NOT_FOUND"
    );
    let files = office.get(&format!("/v1/cases/{id}/documentFiles")).await;
    assert_eq!(items(&files["files"][0]["accesses"]).len(), 1);

    let pdf = office
        .scan_certificate(&id, write_pdf(&[PaperPage::with_lines(&["A scan"])]))
        .await;
    assert_eq!(office.get(&path_of(&pdf)).await["programMissing"], true);
    office.server.stop().await;
}

async fn viewer_and_archive_have_a_shared_file_once(settings: Settings) {
    let office = Office::open(settings).await;
    let (batch, _) = office.apply_for_cars::<2>().await;
    let clerk = office.open_console_as(Role::Exporter).await;

    let start = clerk.get(&format!("/console/batches/{batch}/scans")).await;
    let mut next = Some(start.headers()["location"].to_str().unwrap().to_owned());
    let mut pages = Vec::new();
    while let Some(path) = next {
        let page = read_page(&clerk, &path).await;
        next = page
            .split('<')
            .find(|tag| tag.ends_with(">Next file"))
            .and_then(|tag| find_attribute(tag, "href"))
            .map(str::to_owned);
        pages.push(page);
    }
    let download = clerk
        .get(&format!("/console/batches/{batch}/scans.zip"))
        .await;

    // Each car has its certificate. The contract and the two declarations are shared.
    assert_eq!(pages.len(), 5);
    assert_eq!(
        pages
            .iter()
            .filter(|page| page.contains("Shared by 2 cars"))
            .count(),
        3
    );
    let mut archive = ZipArchive::new(Cursor::new(download.bytes().await.unwrap())).unwrap();
    assert_eq!(archive.len(), 5);
    assert!(
        std::io::read_to_string(archive.by_index(4).unwrap())
            .unwrap()
            .contains("registration-certificate")
    );
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_refusal_names_its_cause_in_chinese() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.take_on(&yard_car(1)).await;
    let mut clerk = office.open_console_as(Role::Exporter).await;
    clerk.language = "zh";

    for (content, cause) in [
        ("%PDF-1.7\n/Encrypt 4 0 R\nstartxref\n9\n%%EOF", "需要密码"),
        ("%PDF-1.7\n/JavaScript\nstartxref\n9\n%%EOF", "含有脚本"),
        ("%PDF-1.7\n1 0 ob", "不完整"),
        ("plain text", "另存为 PDF"),
    ] {
        let page = upload_in_console(&clerk, &[&id], "合同.pdf", content).await;

        assert!(page.contains(cause), "{page}");
    }
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Poppler and Tesseract"]
async fn pdf_is_read_as_it_looks_and_proposed_for_its_car() {
    let folder = TempFolder::fresh();
    let mut settings = own_installation(&folder);
    settings.clearance.service.scan_programs = ProgramPolicy::Unconfined;
    let office = Office::open(settings).await;
    let car = car_registered_on(1, 15);
    let id = office.take_on(&car).await;
    let other_id = office.take_on(&yard_car(2)).await;
    let mut forged = PaperPage::with_lines(&[vin_of(&car), "Registered 2025-09-15"]);
    // Rendering mode 3 makes text invisible.
    forged.commands.push_str("3 Tr ");
    forged.write(60, 400, "/Helvetica", 14, "Registered 2025-06-15");
    let pdf = write_pdf(&[
        PaperPage::with_lines(&["Certificate of the registration of a vehicle"]),
        forged,
    ]);

    let scan = office.scan_certificate(&id, pdf.clone()).await;

    assert_eq!(scan["vinPlace"]["pageNumber"], 2);
    assert_ne!(scan["vinPlace"]["embeddedOnly"], true);
    assert_eq!(scan["firstRegisteredPlace"]["embeddedOnly"], true);
    let clerk = office.open_console_as(Role::Exporter).await;
    let content = String::from_utf8(pdf).unwrap();
    let for_both = upload_in_console(&clerk, &[&other_id, &id], "IMG_0412.pdf", &content).await;
    assert!(
        for_both.contains(&format!("value=\"{id}\" selected")),
        "{for_both}"
    );
    let for_other = upload_in_console(&clerk, &[&other_id], "registration.pdf", &content).await;
    assert!(for_other.contains("It is left out"), "{for_other}");
    office.server.stop().await;
    folder.remove();
}
