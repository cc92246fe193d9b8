//! People at the border get plain answers, and a customs system gets typed ones.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::*;
use crate::browser::find_attribute;
use crate::platform::{CUSTOMS, mark_as_not_met, person};

async fn print_certificate(platform: &Platform) -> Value {
    platform
        .get(
            EXPORTER,
            &platform
                .certificate_path("?withPdf=true&withHtml=true")
                .await,
        )
        .await
}

/// Checks page and PDF, and returns the page. `TONGGUAN_TEST_CERTIFICATES` names a folder that keeps both for people to read.
async fn read_answer(
    platform: &Platform,
    certificate: &Value,
    name: &str,
    vin: &str,
    side: &str,
) -> String {
    let pdf = STANDARD.decode(text(&certificate["pdf"])).unwrap();
    let page = platform
        .submit_form(
            "/console/border",
            &[
                ("text", text(&certificate["qrText"])),
                ("vin", vin),
                ("side", side),
            ],
        )
        .await;
    if let Some(folder) = std::env::var_os("TONGGUAN_TEST_CERTIFICATES") {
        let path = std::path::Path::new(&folder).join(name);
        std::fs::write(path.with_extension("html"), &page).unwrap();
        std::fs::write(path.with_extension("pdf"), &pdf).unwrap();
    }

    let answer = page.split("id=\"check\"").next().unwrap();
    let order = [
        "Is it genuine?",
        "Is it this car?",
        "Volkswagen",
        "Who stands behind it?",
        text(&platform.car["exporter"]["name"]),
        "What was found?",
        "What to do now",
    ];
    // The paper begins with what was found and decided.
    let order_on_paper = [
        "Решение",
        "Казахстан",
        "Сертификат подлинный?",
        "Это тот автомобиль?",
        order[2],
        "Кто за него отвечает?",
        order[4],
        "Что делать",
    ];
    for (view, order) in [
        (answer, &order[..]),
        (&extract_lines(&pdf).concat(), &order_on_paper),
    ] {
        assert!(
            order
                .iter()
                .map(|part| view.find(part).unwrap())
                .is_sorted(),
            "{view}"
        );
        assert!(view.contains("Kazakhstan"));
    }
    answer.replace("&#39;", "'")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authoritys_certificate_is_released_only_for_its_car_and_until_it_is_revoked() {
    let platform = prepare(real_car(), |settings| {
        use_real_issuer(settings);
        settings.console.public_url = "https://certificates.example".to_owned();
    })
    .await;
    license(&platform, AUTHORITY).await;
    let printed = print_certificate(&platform).await;

    let own = read_answer(&platform, &printed, "authority", REAL_VIN, "export").await;
    let other = read_answer(
        &platform,
        &printed,
        "other-car",
        "LSVAU2A39N2100006",
        "export",
    )
    .await;

    platform
        .post(
            AUTHORITY,
            &platform.certificate_path(":invalidate").await,
            json!({ "reason": "the title deed is forged" }),
        )
        .await;
    let revoked = read_answer(&platform, &printed, "revoked", REAL_VIN, "export").await;

    assert!(
        own.contains("RELEASE</h1>") && own.contains("the VIN agrees"),
        "{own}"
    );
    assert!(
        other.contains("for another car") && other.contains("STOP"),
        "{other}"
    );
    assert!(
        revoked.contains("no longer valid") && !revoked.contains("RECORDED BY"),
        "{revoked}"
    );
    assert!(
        text(&printed["html"]).contains("https://certificates.example/console/verify?certificate=")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flooded_car_is_genuine_and_not_green() {
    let platform = prepare(real_car(), use_real_issuer).await;
    license(&platform, AUTHORITY).await;
    platform.export().await;
    let mut report = platform.report_of_day(25);
    mark_as_not_met(&mut report, "history.flood");
    platform.submit_report(report).await;
    let printed = print_certificate(&platform).await;

    let page = read_answer(&platform, &printed, "flooded", REAL_VIN, "import").await;

    assert!(
        page.contains("signal plain need") && page.contains("Read what was found"),
        "{page}"
    );
    assert!(page.find("Flood damage").unwrap() < page.find("Is it genuine?").unwrap());
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn departed_car_is_genuine_and_its_buyer_has_check_and_pdf_at_one_tap() {
    let platform = prepare(real_car(), work_without_authority).await;
    license(&platform, OWN_OFFICER).await;
    report_exit(&platform, "霍尔果斯").await;
    let printed = print_certificate(&platform).await;

    let page = read_answer(&platform, &printed, "exporter", REAL_VIN, "import").await;
    let buyer = platform.open_buyers_page().await;

    assert!(
        page.contains("CHECK FIRST</h1>") && page.contains("the exporter's word, not"),
        "{page}"
    );
    let attribute = |mark: &str, name| {
        find_attribute(
            buyer.split('<').find(|tag| tag.contains(mark)).unwrap(),
            name,
        )
        .unwrap()
    };
    let tap = [
        ("text", attribute("name=\"text\"", "value")),
        ("side", attribute("check-certificate", "value")),
    ];
    let checked = platform.submit_form("/console/border", &tap).await;
    assert!(
        checked.contains("Now compare the car") && checked.contains(tap[0].1),
        "{checked}"
    );
    let pdf = platform
        .read_pdf(&attribute("certificate-pdf", "href").replace("&#38;", "&"))
        .await;
    assert!(pdf.concat().contains(REAL_VIN));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn customs_system_is_led_from_call_to_call() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let code = platform.qr_text().await;
    let seen = json!({ "vin": platform.car["vehicle"]["vin"] });
    let abroad = person("customs-abroad", "aigerim", Role::CustomsOfficer);
    let verify = async |caller, mut request: Value| {
        request["qrText"] = json!(code);
        platform
            .post(caller, "/v1/certificates:verify", request)
            .await
    };

    let by_colour = verify(CUSTOMS, json!({ "seen": { "colour": "white" } })).await;
    assert_eq!(by_colour["comparisons"][0]["result"], "RESULT_AGREES");
    assert_eq!(by_colour["carIdentity"], "CAR_IDENTITY_UNCONFIRMED");
    assert_eq!(by_colour["car"]["vin"], seen["vin"]);
    let test = verify(CUSTOMS, json!({ "acceptTest": false })).await;
    assert!(
        test["genuine"] == true && text(&test["advice"]).contains("accept_test"),
        "{test}"
    );
    assert_eq!(
        verify(CUSTOMS, json!({ "seen": seen })).await["nextCall"],
        "ReserveCertificate"
    );

    let exit = json!({ "date": today(), "declarationNumber": "940220260000000001" });
    let early = platform
        .try_post(CUSTOMS, &platform.case_path(":recordExit"), exit)
        .await;
    assert!(
        text(&early["message"]).contains("call ReserveCertificate first"),
        "{early}"
    );

    let reservation = platform.reserve().await;
    let check = platform
        .post(
            CUSTOMS,
            &platform.certificate_path(":check").await,
            json!({}),
        )
        .await;
    assert_eq!(check["nextCall"], "ConsumeCertificate");
    assert_eq!(check["certificate"]["car"], by_colour["car"]);
    assert_eq!(
        platform.consume(&reservation).await["nextCall"],
        "RecordExit"
    );
    assert_eq!(platform.case().await["certificateUsed"], true);

    let arriving = json!({ "seen": seen });
    assert_eq!(
        verify(abroad, arriving.clone()).await["nextCall"],
        "RecordArrival"
    );
    let unaccepted = json!({ "qrText": code, "acceptTest": false });
    let refusal = platform
        .try_post(abroad, "/v1/certificates:recordArrival", unaccepted)
        .await;
    assert!(
        text(&refusal["message"]).contains("TEST_REFUSED"),
        "{refusal}"
    );
    platform
        .post(
            abroad,
            "/v1/certificates:recordArrival",
            json!({ "qrText": code }),
        )
        .await;
    let again = verify(abroad, arriving.clone()).await;
    assert_eq!(
        [&again["verdict"], &again["nextCall"]],
        ["VERDICT_USED", "ReportImport"],
        "{again}"
    );
    assert_eq!(verify(CUSTOMS, arriving).await["nextCall"], Value::Null);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recorded_difference_leads_to_the_check_and_not_to_a_reservation() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let request = json!({ "qrText": platform.qr_text().await, "seen": { "vin": platform.car["vehicle"]["vin"] } });
    platform
        .post(
            CUSTOMS,
            &platform.certificate_path(":check").await,
            json!({ "seen": { "colour": "red" } }),
        )
        .await;

    let verified = platform
        .post(CUSTOMS, "/v1/certificates:verify", request)
        .await;

    assert_eq!(verified["nextCall"], "CheckCertificate", "{verified}");
    platform.stop().await;
}
