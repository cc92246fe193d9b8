//! One car of a pair, with its sale and the people who act on it.

use std::ops::{Deref, DerefMut};

use serde_json::{Value, json};
use tongguan_access::Role;

use super::super::car::{Car, date, km, next_number, start_platform};
use super::way::Stage;
use crate::platform::{
    AUTHORITY, EXPORTER, Person, Platform, SCAN, TO_KAZAKHSTAN, mark_as_not_met, person, text,
};

pub(super) const REASON: &str = "it was entered by mistake";
pub(super) const PRICE: &str = "9400";
pub(super) const HIGH_KM: u32 = 523_000;
pub(super) const CUSTOMS_ABROAD: Person = person("customs-abroad", "aigerim", Role::CustomsOfficer);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Installation {
    WithAuthority,
    /// No authority works here, and the exporter is its own officer.
    OnePerson,
}

impl Installation {
    pub(super) async fn start(self) -> Platform {
        let platform = start_platform(|settings| {
            settings.clearance.service.no_authority = self == Self::OnePerson;
        })
        .await;
        let company = json!({ "company": describe_company(&platform) });
        platform.post(EXPORTER, "/v1/company:save", company).await;
        if self == Self::WithAuthority {
            record_standing(&platform, "CREDIT_STATE_CLEAN").await;
        }
        platform
    }
}

pub(super) async fn record_standing(platform: &Platform, credit_state: &str) {
    let path = format!(
        "/v1/exporters/{}/standing",
        text(&platform.car["exporter"]["code"])
    );
    let standing = json!({ "creditState": credit_state, "reason": "checked this year" });
    platform.post(AUTHORITY, &path, standing).await;
}

/// The exporter, with all that its papers need.
pub(super) fn describe_company(platform: &Platform) -> Value {
    let mut company = platform.car["exporter"].clone();
    company["creditState"] = json!("CREDIT_STATE_CLEAN");
    company["unrectifiedViolations"] = json!(false);
    company["appraisers"] = json!(5);
    company["address"] = json!("霍尔果斯市亚欧路28号");
    company["nameEn"] = json!("Silk Road Motors Co., Ltd.");
    company["addressEn"] = json!("28 Yaou Road, Khorgos");
    company
}

/// What both cars of a pair have before the slip.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Start {
    Flawless,
    WithoutContract,
    /// Its first submission brings its report.
    NotInspected,
    /// Its report finds a flood.
    Flooded,
    /// The registry has a true reading above that of the report.
    Clocked,
}

pub(super) struct Twin<'a> {
    car: Car<'a>,
    pub(super) installation: Installation,
    /// Empty for a case without a contract.
    pub(super) contract_id: String,
    /// Makes the numbers of this car's licence and declaration.
    pub(super) number: u32,
    pub(super) link: Value,
    pub(super) has_papers: bool,
    /// The questions that officers had to answer for the present sale.
    pub(super) questions: Vec<String>,
    pub(super) corrected_at: Stage,
    /// True if the worker does not end a suspension after this slip.
    pub(super) expects_officer: bool,
}

impl<'a> Deref for Twin<'a> {
    type Target = Car<'a>;

    fn deref(&self) -> &Car<'a> {
        &self.car
    }
}

impl DerefMut for Twin<'_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.car
    }
}

impl<'a> Twin<'a> {
    /// A car that is not submitted yet.
    pub(super) async fn take_on(
        platform: &'a Platform,
        installation: Installation,
        start: Start,
    ) -> Self {
        let mut twin = Self {
            car: Car::take_on(platform, TO_KAZAKHSTAN).await,
            installation,
            contract_id: String::new(),
            number: next_number(),
            link: Value::Null,
            has_papers: false,
            questions: Vec::new(),
            corrected_at: Stage::Draft,
            expects_officer: false,
        };
        if start != Start::WithoutContract {
            twin.contract_id = twin.create_contract("Alatau Motors").await;
            twin.move_to(&twin.contract_id.clone()).await;
            let update = json!({
                "commodityCode": twin.data["trip"]["commodity_code"],
                "facts": { "vehicle.emission_standard.euro": "euro.5" },
            });
            twin.update(update).await;
        }
        if start == Start::Clocked {
            twin.record_high_reading().await;
        }

        let mut report = twin.write_report();
        if start == Start::Flooded {
            mark_as_not_met(&mut report, "history.flood");
        }
        if start != Start::NotInspected {
            twin.inspect(report).await;
        }
        twin.create_link().await;
        twin
    }

    pub(super) async fn create_link(&mut self) {
        let path = format!("/v1/cars/{}/buyerLinks", self.case_id);
        self.link = self.post(&path, json!({})).await;
    }

    pub(super) fn officer(&self) -> Person {
        match self.installation {
            Installation::WithAuthority => AUTHORITY,
            Installation::OnePerson => Person {
                role: Role::LicenceOfficer,
                ..EXPORTER
            },
        }
    }

    pub(super) fn licence_number(&self) -> String {
        format!("26-65-{:06}", self.number)
    }

    pub(super) fn declaration_number(&self) -> String {
        format!("94022026{:010}", self.number)
    }

    pub(super) fn select(&self) -> Value {
        json!({ "caseIds": [self.case_id] })
    }

    pub(super) async fn read_car(&self) -> Value {
        self.platform
            .get(EXPORTER, &format!("/v1/cars/{}", self.case_id))
            .await
    }

    pub(super) async fn batch_path(&self, verb: &str) -> String {
        format!(
            "/v1/licenceBatches/{}{verb}",
            text(&self.case().await["batchId"])
        )
    }

    /// A call of somebody else than the exporter, which must succeed.
    pub(super) async fn post_as(&self, caller: Person, path: &str, body: Value) -> Value {
        self.platform.post(caller, path, body).await
    }

    /// Returns the id of the contract.
    pub(super) async fn create_contract(&self, buyer: &str) -> String {
        let trip = &self.data["trip"];
        let terms = json!({
            "number": format!("HT-{}", next_number()),
            "date": trip["contract_date"],
            "buyer": { "name": buyer, "address": "Almaty, Raiymbek Ave. 200", "kind": "company", "purpose": "commercial" },
            "destination": "KZ",
            "currency": "USD",
            "incoterm": "DAP",
            "payment": "remittance",
            "transportMode": "road",
            "customsOffice": "霍尔果斯海关",
            "departure": trip["departure"],
            "arrival": trip["arrival"],
            "afterSalesTerms": true,
        });
        let contract = self
            .post("/v1/contracts", json!({ "contract": terms }))
            .await;
        text(&contract["contractId"]).to_owned()
    }

    pub(super) async fn move_to(&mut self, contract_id: &str) {
        let request = json!({
            "contractId": contract_id,
            "cars": [{ "caseId": self.case_id, "price": PRICE }],
            "revokeCertificate": true,
        });
        let moved = self.post("/v1/cars:batchMove", request).await;
        text(&moved["results"][0]["caseId"]).clone_into(&mut self.case_id);
    }

    /// Changes the price, the commodity code or facts.
    pub(super) async fn update(&self, mut update: Value) {
        update["caseId"] = json!(self.case_id);
        self.post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
            .await;
    }

    pub(super) async fn record_high_reading(&self) {
        let reading = json!({ "odometer": km(HIGH_KM), "date": date(2025, 6, 1), "source": "SOURCE_REGISTRATION" });
        self.post(
            &self.vehicle_path("/odometerReadings"),
            json!({ "reading": reading }),
        )
        .await;
    }

    /// Attaches a stored file that no submission had. Returns the document.
    pub(super) async fn attach_new_file(&self) -> Value {
        let file = String::from_utf8_lossy(SCAN).replace("Sealed", &next_number().to_string());
        let sha256 = self.platform.upload_file(file.as_bytes()).await;
        let document = json!({ "kind": "KIND_OTHER", "code": "explanation", "sha256": sha256 });
        self.post(
            &self.case_path("/documents"),
            json!({ "document": document }),
        )
        .await
    }

    /// Two officers of the authority ask for this outcome.
    pub(super) async fn override_as_pair(&self, outcome: &str) {
        let request = json!({ "outcome": outcome, "reason": "we have looked at the car" });
        for name in ["chen", "colleague"] {
            let officer = Person { name, ..AUTHORITY };
            self.post_as(officer, &self.case_path(":override"), request.clone())
                .await;
        }
    }
}
