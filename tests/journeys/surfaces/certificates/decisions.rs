//! Every surface shows the same decision about a car, on both sides of the border.

use serde_json::{Value, json};
use tongguan_access::{Grant, Role};

use super::{Adversity, Border, Call, CertifiedCar, DECLARATION};
use crate::browser::Session;
use crate::corrections::car::Car;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, TO_KAZAKHSTAN, person, refusal_of, text, today,
};

const EXPORT: &str = "export";
const IMPORT: &str = "import";

/// The signal, and the codes of the reasons that are more than a note.
fn summarize(decision: &Value) -> String {
    let reasons = decision["reasons"].as_array().into_iter().flatten();
    let objections = reasons.filter(|reason| reason["severity"] != "SEVERITY_NOTE");

    let signal = text(&decision["signal"]).trim_start_matches("SIGNAL_");
    let words: Vec<&str> = [signal]
        .into_iter()
        .chain(objections.map(|reason| text(&reason["code"])))
        .collect();
    words.join(" ")
}

/// The signal whose marker a page has first.
fn find_signal(page: &str, markers: [&str; 3]) -> &'static str {
    let found = markers.into_iter().zip(["RELEASE", "CHECK_FIRST", "STOP"]);
    found
        .filter_map(|(marker, signal)| Some((page.find(marker)?, signal)))
        .min()
        .unwrap()
        .1
}

/// `TONGGUAN_TEST_CERTIFICATES` names a folder that keeps the pages for people to read.
fn keep_page(name: &str, page: &str) {
    if let Some(folder) = std::env::var_os("TONGGUAN_TEST_CERTIFICATES") {
        std::fs::write(
            std::path::Path::new(&folder).join(format!("{name}.html")),
            page,
        )
        .unwrap();
    }
}

impl CertifiedCar<'_> {
    /// The token of a customs officer in this country, whose calls record no comparison.
    fn mint_foreign_token(&self, country: &str) -> String {
        let mut grant =
            Grant::new("customs-abroad".parse().unwrap(), "aigerim").role(Role::CustomsOfficer);
        grant.region = Some(country.to_owned());
        self.platform.mint_token_for(&grant.person())
    }

    /// Asserts the decision of API, terminal and pages for an officer in Kazakhstan.
    async fn assert_decision(&self, side: &str, expected: &str, exit_code: i32) {
        let signal = expected.split(' ').next().unwrap();
        let public_page = self.open_public_page(side).await;
        keep_page(&format!("public {side} {expected}"), &public_page);
        let banners = ["banner green", "banner amber", "banner red"];
        assert_eq!(find_signal(&public_page, banners), signal, "{public_page}");

        let is_all_valid = self
            .assert_decision_in("KZ", side, expected, exit_code)
            .await;
        assert_eq!(is_all_valid, exit_code == 0, "{expected}");
    }

    /// Returns `allValid`. The public page is left out, because it knows no country.
    async fn assert_decision_in(
        &self,
        country: &str,
        side: &str,
        expected: &str,
        exit_code: i32,
    ) -> bool {
        let (platform, vin) = (self.platform, self.car.vin());
        let token = match side {
            IMPORT => self.mint_foreign_token(country),
            _ => platform.mint_token(person("port", "ma", Role::CustomsOfficer)),
        };
        let api_side = format!("SIDE_{}", side.to_uppercase());

        let request = json!({ "qrText": self.qr_text, "side": api_side, "seen": { "vin": vin }, "country": country });
        let verified = platform
            .post(EXPORTER, "/v1/certificates:verify", request)
            .await;
        let request = json!({ "qrTexts": [self.qr_text], "side": api_side, "vins": [vin], "country": country });
        let ship = platform
            .post(EXPORTER, "/v1/certificates:verifyManifest", request)
            .await;
        let options = ["--side", side, "--vin", vin, "--token", &token, "--json"];
        let (code, output) = platform.verify_in_terminal(&self.qr_text, &options).await;
        let terminal: Value = serde_json::from_str(&output).unwrap();
        for answer in [&verified, &ship, &ship["lines"][0], &terminal] {
            assert_eq!(summarize(&answer["decision"]), expected, "{answer}");
        }
        assert_eq!(code, exit_code, "{expected}");

        let session = Session::sign_in(&platform.url(""), &token).await;
        let form = [
            ("text", self.qr_text.as_str()),
            ("vin", vin),
            ("side", side),
        ];
        for (name, page) in [
            (
                "border",
                session.submit_form("/console/border", &form).await,
            ),
            ("manifest", self.open_manifest_page(&session, side).await),
        ] {
            keep_page(&format!("{name} {side} {expected}"), &page);
            let signals = ["signal plain yes", "signal plain need", "signal plain no"];
            assert_eq!(
                Some(find_signal(&page, signals)),
                expected.split(' ').next(),
                "{name}"
            );
        }
        ship["allValid"] == true
    }

    async fn clear(&self) {
        self.clear_under(DECLARATION).await;
    }

    async fn clear_under(&self, declaration: &str) {
        let reservation = self
            .call(":reserve", json!({ "movement": declaration }))
            .await;
        let used = self
            .call(
                ":consume",
                json!({ "reservationId": reservation["reservationId"] }),
            )
            .await;
        assert_eq!(used["state"], "STATE_USED", "{used}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_surfaces_follow_a_car_from_china_to_its_arrival() {
    let border = Border::start().await;
    let platform = &border.platform;
    let certified = CertifiedCar::new(&border).await;

    certified.assert_decision(EXPORT, "RELEASE", 0).await;
    certified
        .assert_decision(IMPORT, "STOP NOT_EXPORTED", 1)
        .await;

    // An office abroad that states no side is on the importing one.
    let (abroad, vin) = (certified.mint_foreign_token("KZ"), certified.car.vin());
    let options = ["--vin", vin, "--token", &abroad];
    let (exit_code, output) = platform
        .verify_in_terminal(&certified.qr_text, &options)
        .await;
    assert!(
        exit_code == 1 && output.starts_with("NOT_EXPORTED"),
        "{output}"
    );

    // Anybody can sign under the issuer's name.
    let (exit_code, output) = platform
        .run_verify(&certified.qr_text, &["--vin", vin])
        .await;
    assert!(exit_code == 5 && output.contains("UNPROVEN"), "{output}");

    certified.clear().await;
    certified.assert_decision(EXPORT, "STOP USED", 1).await;
    certified.assert_decision(IMPORT, "RELEASE", 0).await;
    let elsewhere = certified.assert_decision_in("RU", IMPORT, "CHECK_FIRST OTHER_DESTINATION", 4);
    assert!(elsewhere.await, "a ship calls at several ports");

    let presented = json!({ "qrText": certified.qr_text });
    platform
        .post(CUSTOMS, "/v1/certificates:recordArrival", presented)
        .await;
    certified.assert_decision(IMPORT, "STOP ARRIVED", 1).await;
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_surfaces_weigh_what_was_recorded_after_the_use() {
    let border = Border::start().await;
    let platform = &border.platform;

    for (adversity, expected, exit_code) in [
        (
            Adversity::Seen(Call::Check, "engineTail", "990099"),
            "CHECK_FIRST OPEN_DIFFERENCE",
            4,
        ),
        (Adversity::FloodInLaterReport, "CHECK_FIRST FINDINGS", 5),
    ] {
        let mut certified = CertifiedCar::new(&border).await;
        certified
            .clear_under(&format!("94022026000000010{exit_code}"))
            .await;
        certified.suffer(adversity).await;

        certified.assert_decision(IMPORT, expected, exit_code).await;
    }

    let seized = CertifiedCar::new(&border).await;
    let used_number = json!({ "movement": "940220260000000104" });
    let refusal = seized.call(":reserve", used_number).await;
    assert!(
        text(&refusal["message"]).contains("NUMBER_USED"),
        "{refusal}"
    );
    seized.clear().await;
    let correction =
        json!({ "declarationNumber": "940220260000000104", "reason": "it was mistyped" });
    let refusal = seized.call(":correctDeclaration", correction).await;
    assert!(
        text(&refusal["message"]).contains("NUMBER_USED"),
        "{refusal}"
    );
    let seizure = json!({ "encumbrance": { "kind": "KIND_SEIZURE", "legalBasis": "CF-1", "since": today() } });
    platform
        .post(
            AUTHORITY,
            &seized.car.vehicle_path("/encumbrances"),
            seizure,
        )
        .await;
    seized
        .assert_decision(IMPORT, "STOP BANNED_AFTER_USE FINDINGS", 1)
        .await;
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bar_stops_a_car_after_its_exit_until_it_is_lifted() {
    let border = Border::start().await;
    let platform = &border.platform;
    let barred = CertifiedCar::new(&border).await;
    barred.clear().await;
    let bar = json!({ "kind": "KIND_FALSE_DATA", "reference": "GA-1", "reason": "the papers are forged" });
    platform
        .post(AUTHORITY, &barred.car.vehicle_path("/bars"), bar.clone())
        .await;

    let exit = json!({ "date": today(), "port": "霍尔果斯", "declarationNumber": DECLARATION });
    platform
        .post(CUSTOMS, &barred.car.case_path(":recordExit"), exit)
        .await;
    barred
        .assert_decision(IMPORT, "STOP BANNED_AFTER_USE", 1)
        .await;

    platform
        .post(AUTHORITY, &barred.car.vehicle_path("/bars:lift"), bar)
        .await;
    barred.assert_decision(IMPORT, "RELEASE", 0).await;
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn page_offers_no_reservation_for_a_mistyped_vin() {
    let border = Border::start().await;
    let certified = CertifiedCar::new(&border).await;
    let session = border.platform.sign_in(CUSTOMS).await;
    let vin = certified.car.vin();

    for (seen, is_offered) in [(vin, true), (&vin[1..], false)] {
        let form = [
            ("text", certified.qr_text.as_str()),
            ("vin", seen),
            ("side", EXPORT),
        ];
        let page = session.submit_form("/console/border", &form).await;

        assert_eq!(page.contains("name=\"movement\""), is_offered, "{seen}");
    }
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn licence_is_reserved_for_one_declaration_only() {
    let border = Border::start().await;
    let platform = &border.platform;
    let mut cars = Vec::new();
    for _ in 0..3 {
        let mut car = Car::take_on(platform, TO_KAZAKHSTAN).await;
        car.submit().await;
        cars.push(car);
    }
    let ids: Vec<&str> = cars.iter().map(|car| car.case_id.as_str()).collect();
    let formed = platform
        .post(
            EXPORTER,
            "/v1/licenceBatches:form",
            json!({ "caseIds": ids }),
        )
        .await;
    let batch = format!(
        "/v1/licenceBatches/{}",
        text(&formed["batches"][0]["batchId"])
    );
    platform
        .post(EXPORTER, &format!("{batch}:submit"), json!({}))
        .await;
    let licence = json!({ "licenceNumber": "26-65-700001", "issuer": "商务厅", "issued": today(), "quantity": 3 });
    platform
        .post(AUTHORITY, &format!("{batch}:recordLicence"), licence)
        .await;
    let mut certified = Vec::new();
    for car in cars {
        platform
            .wait_for(EXPORTER, &car.case_path(""), |case| {
                case["certificateId"].is_string()
            })
            .await;
        certified.push(CertifiedCar::from_car(&border, car).await);
    }
    let [first, same, unreserved] = &certified[..] else {
        unreachable!()
    };
    same.call(":reserve", json!({ "movement": DECLARATION }))
        .await;
    let second = json!({ "movement": "940220260000000002" });
    let refusal = unreserved.call(":reserve", second).await;
    assert_eq!(refusal_of(&refusal), "DECLARATION_REFUSED");

    first.clear().await;

    // The officer has no organisation, and its verification still knows its own reservation.
    for (car, decision, next_call) in [
        (same, "RELEASE", "ConsumeCertificate"),
        (unreserved, "CHECK_FIRST LICENCE_USED", "ReserveCertificate"),
    ] {
        for call in [Call::Verify, Call::Check] {
            let answer = car.see(call, json!({ "vin": car.car.vin() })).await;
            assert_eq!(
                (
                    summarize(&answer["decision"]).as_str(),
                    text(&answer["nextCall"])
                ),
                (decision, next_call)
            );
        }
    }
    let ship = json!({ "qrTexts": [unreserved.qr_text], "vins": [unreserved.car.vin()] });
    let ship = platform
        .post(CUSTOMS, "/v1/certificates:verifyManifest", ship)
        .await;
    assert_eq!(
        summarize(&ship["decision"]),
        "CHECK_FIRST LEFT_BEHIND LICENCE_USED"
    );
    assert!(ship["allValid"].is_null());
    border.platform.stop().await;
}
