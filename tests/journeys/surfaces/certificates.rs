//! No surface gives a certified car a plain yes while a fact stands against it.

mod decisions;

use serde_json::{Value, json};

use super::OTHER_VIN;
use crate::browser::Session;
use crate::corrections::car::{Car, start_platform};
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, Platform, TO_KAZAKHSTAN, mark_as_not_met, refusal_of, text, today,
};

const DECLARATION: &str = "940220260000000001";

/// An adverse fact, and the way in which it arrives.
#[derive(Debug, Clone, Copy)]
enum Adversity {
    /// An authority's officer sends this field and value as `seen`, with this call.
    Seen(Call, &'static str, &'static str),
    TheftInRegistry,
    FloodInLaterReport,
    /// It concerns every car of the company, so it comes last.
    CompanyBarred,
}

#[derive(Debug, Clone, Copy)]
enum Call {
    Verify,
    Check,
    Reserve,
}

const TABLE: [Adversity; 9] = [
    Adversity::Seen(Call::Verify, "vin", OTHER_VIN),
    Adversity::Seen(Call::Verify, "engineTail", "990099"),
    Adversity::Seen(Call::Check, "vin", OTHER_VIN),
    Adversity::Seen(Call::Check, "colour", "red"),
    Adversity::Seen(Call::Reserve, "vin", OTHER_VIN),
    Adversity::Seen(Call::Reserve, "engineTail", "990099"),
    Adversity::TheftInRegistry,
    Adversity::FloodInLaterReport,
    Adversity::CompanyBarred,
];

const SURFACES: [&str; 11] = [
    "case",
    "car",
    "console",
    "verification",
    "check",
    "border page",
    "terminal",
    "manifest",
    "manifest page",
    "public page",
    "buyer's page",
];

struct CertifiedCar<'a> {
    car: Car<'a>,
    platform: &'a Platform,
    /// The address of a gateway without the console.
    public_gateway: &'a str,
    qr_text: String,
}

/// A platform whose certificates are real, and a gateway without the console before it.
struct Border {
    platform: Platform,
    public_gateway: String,
}

impl Border {
    async fn start() -> Self {
        let platform =
            start_platform(|settings| settings.clearance.service.simulated = false).await;
        Self {
            public_gateway: platform.start_public_gateway().await,
            platform,
        }
    }
}

impl<'a> CertifiedCar<'a> {
    async fn new(border: &'a Border) -> Self {
        let mut car = Car::take_on(&border.platform, TO_KAZAKHSTAN).await;
        car.submit().await;
        car.certify().await;
        Self::from_car(border, car).await
    }

    async fn from_car(border: &'a Border, car: Car<'a>) -> Self {
        let platform = &border.platform;
        let certificate = platform
            .get(EXPORTER, &car.certificate_path("").await)
            .await;
        Self {
            qr_text: text(&certificate["qrText"]).to_owned(),
            car,
            platform,
            public_gateway: &border.public_gateway,
        }
    }

    async fn open_public_page(&self, side: &str) -> String {
        let form = [
            ("qr", self.qr_text.as_str()),
            ("vin", self.car.vin()),
            ("side", side),
        ];
        let form = form_urlencoded::Serializer::new(String::new())
            .extend_pairs(form)
            .finish();
        let request = reqwest::Client::new().post(self.public_gateway).body(form);
        request.send().await.unwrap().text().await.unwrap()
    }

    async fn open_manifest_page(&self, session: &Session, side: &str) -> String {
        let form = [
            ("codes", self.qr_text.as_str()),
            ("vins", self.car.vin()),
            ("side", side),
        ];
        session.submit_form("/console/manifest", &form).await
    }

    /// A call of customs for the certificate. Returns the response, also if it is a refusal.
    async fn call(&self, verb: &str, request: Value) -> Value {
        let path = self.car.certificate_path(verb).await;
        self.platform.try_post(CUSTOMS, &path, request).await
    }

    async fn see(&self, call: Call, seen: Value) -> Value {
        match call {
            Call::Verify => {
                self.verify(json!({ "qrText": self.qr_text, "seen": seen }))
                    .await
            }
            Call::Check => self.call(":check", json!({ "seen": seen })).await,
            Call::Reserve => {
                self.call(":reserve", json!({ "movement": DECLARATION, "seen": seen }))
                    .await
            }
        }
    }

    async fn verify(&self, request: Value) -> Value {
        self.platform
            .post(CUSTOMS, "/v1/certificates:verify", request)
            .await
    }

    async fn suffer(&mut self, adversity: Adversity) {
        let platform = self.platform;
        match adversity {
            Adversity::Seen(call, field, value) => {
                self.see(call, json!({ field: value })).await;
                return;
            }
            Adversity::TheftInRegistry => {
                let path = self.car.vehicle_path(":recordStatus");
                platform
                    .post(EXPORTER, &path, json!({ "letters": ["C"] }))
                    .await;
            }
            Adversity::FloodInLaterReport => {
                let mut report = self.car.write_report();
                report["date"] = today();
                mark_as_not_met(&mut report, "history.flood");
                self.car.inspect(report).await;
            }
            Adversity::CompanyBarred => {
                let mut company = platform.car["exporter"].clone();
                company["creditState"] = json!("CREDIT_STATE_SERIOUS_DISHONESTY");
                platform
                    .post(EXPORTER, "/v1/company:save", json!({ "company": company }))
                    .await;
            }
        }
        let is_suspended = |case: &Value| case["suspendedBecause"].is_string();
        platform
            .wait_for(EXPORTER, &self.car.case_path(""), is_suspended)
            .await;
    }

    /// The surfaces that show a yes without any warning.
    async fn list_plain_yeses(&self) -> Vec<&'static str> {
        let (platform, id, vin) = (self.platform, &self.car.case_id, self.car.vin());
        let has_no_warning = |page: &str| {
            !page.contains("class=\"note bad\"") && !page.contains("class=\"tag blocked\"")
        };

        let case = platform.get(EXPORTER, &format!("/v1/cases/{id}")).await;
        let car = platform.get(EXPORTER, &format!("/v1/cars/{id}")).await;
        let console = platform
            .open_page(EXPORTER, &format!("/console/cars/{id}"))
            .await;
        // An authority's officer would end a difference in the VIN by sending the right one.
        let with_vin = json!({ "qrText": self.qr_text, "seen": { "vin": vin } });
        let verification = platform
            .post(EXPORTER, "/v1/certificates:verify", with_vin)
            .await;
        let check = self.call(":check", json!({})).await;
        let border_page = platform
            .submit_form(
                "/console/border",
                &[("text", &self.qr_text), ("vin", vin), ("side", "export")],
            )
            .await;
        let (exit_code, _) = platform
            .verify_in_terminal(&self.qr_text, &["--vin", vin])
            .await;
        let ship = json!({ "qrTexts": [self.qr_text], "vins": [vin], "side": "SIDE_EXPORT" });
        let manifest = platform
            .post(CUSTOMS, "/v1/certificates:verifyManifest", ship)
            .await;
        let manifest_page = self
            .open_manifest_page(&platform.sign_in(CUSTOMS).await, "export")
            .await;
        let public_page = self.open_public_page("export").await;
        let buyers_page = platform.open_buyers_page_of(id).await;

        let is_yes = [
            case["warnings"].is_null() && case["suspendedBecause"].is_null(),
            !car["warnings"].to_string().contains("OPEN_DIFFERENCE")
                && car["certificateState"] == "STATE_LIVE",
            has_no_warning(&console) && !console.contains("Customs found"),
            verification["nextCall"] == "ReserveCertificate",
            check["next"].to_string().contains("ReserveCertificate"),
            border_page.contains("signal plain yes"),
            exit_code == 0,
            manifest["allValid"] == true,
            manifest_page.contains("signal plain yes"),
            public_page.contains("banner green"),
            has_no_warning(&buyers_page),
        ];
        SURFACES
            .into_iter()
            .zip(is_yes)
            .filter_map(|(surface, is_yes)| is_yes.then_some(surface))
            .collect()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_surface_says_yes_to_a_certified_car_with_an_adverse_fact() {
    let border = Border::start().await;
    let honest = CertifiedCar::new(&border).await;
    assert_eq!(honest.list_plain_yeses().await, SURFACES);

    for adversity in TABLE {
        let mut certified = CertifiedCar::new(&border).await;
        certified.suffer(adversity).await;

        assert_eq!(certified.list_plain_yeses().await, [""; 0], "{adversity:?}");
        let reservation = certified
            .call(":reserve", json!({ "movement": DECLARATION }))
            .await;
        assert_ne!(refusal_of(&reservation), "", "{adversity:?}");
    }
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn difference_stays_open_until_an_authority_sees_the_car_or_gives_a_reason() {
    let border = Border::start().await;
    let platform = &border.platform;
    let [seen_again, explained] = [
        CertifiedCar::new(&border).await,
        CertifiedCar::new(&border).await,
    ];
    for certified in [&seen_again, &explained] {
        certified
            .see(
                Call::Check,
                json!({ "colour": "red", "engineTail": "990099" }),
            )
            .await;
        certified
            .see(Call::Verify, json!({ "vin": certified.car.vin() }))
            .await;
    }

    // The right VIN ends no difference in another field. Only officers read the values.
    let desk = platform.open_page(AUTHORITY, "/console/desk").await;
    assert!(desk.contains(seen_again.car.vin()) && desk.contains(explained.car.vin()));
    let history = format!("/v1/cases/{}/history", seen_again.car.case_id);
    for (reader, sees_values) in [(AUTHORITY, true), (EXPORTER, false)] {
        let entries = platform.get(reader, &history).await;
        assert_eq!(refusal_of(&entries), "");
        assert_eq!(
            entries.to_string().contains("engine_tail = 990099"),
            sees_values,
            "{entries}"
        );
    }

    let engine = text(&seen_again.car.data["vehicle"]["engine_number"]);
    seen_again
        .see(
            Call::Check,
            json!({ "colour": "white", "engineTail": engine }),
        )
        .await;
    assert_eq!(seen_again.list_plain_yeses().await, SURFACES);

    let with_reason =
        json!({ "movement": DECLARATION, "overrideReason": "repainted, with a new engine" });
    let reservation = explained.call(":reserve", with_reason).await;
    let used = explained
        .call(
            ":consume",
            json!({ "reservationId": reservation["reservationId"] }),
        )
        .await;
    assert_eq!(used["state"], "STATE_USED", "{used}");
    assert!(
        !platform
            .open_page(AUTHORITY, "/console/desk")
            .await
            .contains("id=\"differing\"")
    );
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cleared_car_that_has_not_left_still_gets_a_difference_and_a_theft() {
    let border = Border::start().await;
    let platform = &border.platform;
    let mut certified = CertifiedCar::new(&border).await;
    let reservation = certified
        .call(":reserve", json!({ "movement": DECLARATION }))
        .await;
    certified
        .call(
            ":consume",
            json!({ "reservationId": reservation["reservationId"] }),
        )
        .await;

    certified
        .suffer(Adversity::Seen(Call::Check, "vin", OTHER_VIN))
        .await;
    certified.suffer(Adversity::TheftInRegistry).await;

    let check = certified.call(":check", json!({})).await;
    let warnings = &check["certificate"]["warnings"];
    assert_eq!(
        [&warnings[0]["code"], &warnings[1]["code"]],
        ["BANNED_AFTER_USE", "OPEN_DIFFERENCE"],
        "{check}"
    );
    assert!(check["nextCall"].is_null());
    let (exit_code, output) = platform
        .verify_in_terminal(&certified.qr_text, &["--side", "import"])
        .await;
    assert_eq!(exit_code, 1, "{output}");
    border.platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slips_of_an_officer_are_named_and_stop_no_car() {
    let border = Border::start().await;
    let platform = &border.platform;
    let certified = CertifiedCar::new(&border).await;

    let mistyped = certified
        .see(Call::Verify, json!({ "vin": certified.car.vin()[..16] }))
        .await;
    assert_eq!(mistyped["verdict"], "VERDICT_OTHER_CAR");
    assert!(text(&mistyped["advice"]).contains("mistyped"), "{mistyped}");
    assert_eq!(certified.list_plain_yeses().await, SURFACES);

    let damaged_token = format!("{}x", platform.mint_token(CUSTOMS));
    let request = reqwest::Client::new().post(platform.url("/v1/certificates:verify"));
    let request = request
        .bearer_auth(damaged_token)
        .json(&json!({ "qrText": certified.qr_text }));
    let anonymous: Value = request.send().await.unwrap().json().await.unwrap();
    assert_eq!(anonymous["verdict"], "VERDICT_VALID");
    assert_eq!(anonymous["warnings"][0]["code"], "TOKEN_NOT_ACCEPTED");

    // A colour in a verification is shown, and the car leaves all the same.
    certified
        .see(Call::Verify, json!({ "colour": "red" }))
        .await;
    let next = certified
        .verify(json!({ "qrText": certified.qr_text }))
        .await;
    assert_eq!(next["warnings"][0]["code"], "OTHER_COLOUR_SEEN");
    let reservation = certified
        .call(":reserve", json!({ "movement": DECLARATION }))
        .await;
    assert_eq!(refusal_of(&reservation), "");
    border.platform.stop().await;
}
