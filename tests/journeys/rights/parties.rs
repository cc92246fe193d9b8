//! The parties around the exporter of the sample car to Kazakhstan, and the calls that several tests make.

use serde_json::{Value, json};
use tongguan_access::{NO_COMPANY, Role};

use crate::platform::{
    EXPORTER, OTHER_COMPANY, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN, person, sample_car, text,
};

pub(super) const HOLDER_CODE: &str = "91654004MA8TGD002K";
pub(super) const RIVAL_CODE: &str = "91440300MA5DA1XX2P";

/// Another exporter in the holder's tenant.
pub(super) const RIVAL: Person = person("demo", "qian", Role::Exporter).of(RIVAL_CODE);
pub(super) const AGENT: Person =
    person("demo", "zhou", Role::MarketplaceAgent).of("91110105MA00AAAA1C");
pub(super) const OTHER_AGENT: Person =
    person("demo", "wu", Role::MarketplaceAgent).of("91110105MA00BBBB2D");
/// The body that inspected the sample car.
pub(super) const BODY: Person =
    person("demo", "zhao", Role::InspectionBody).of("91654004MA8TGD012L");
/// A body that was registered under the holder's own credit code.
pub(super) const NAMESAKE_BODY: Person =
    person("demo", "feng", Role::InspectionBody).of(HOLDER_CODE);
/// The body that the rival invited.
pub(super) const RIVALS_BODY: Person =
    person("demo", "chu", Role::InspectionBody).of(OTHER_COMPANY);
/// An exporter and an agent whose tokens lack the claim `org`.
pub(super) const EXPORTER_WITHOUT_COMPANY: Person =
    person("demo", "shen", Role::Exporter).of(NO_COMPANY);
pub(super) const AGENT_WITHOUT_COMPANY: Person =
    person("demo", "han", Role::MarketplaceAgent).of(NO_COMPANY);
pub(super) const OWN_CUSTOMS: Person = person("demo", "zheng", Role::CustomsOfficer);

/// The people of another tenant, whose exporter claims the holder's credit code.
pub(super) const OUTSIDER: Person = Person {
    tenant: "second",
    ..EXPORTER
};
pub(super) const OUTSIDE_OFFICER: Person = Person {
    tenant: "second",
    ..OWN_OFFICER
};
pub(super) const OUTSIDE_CUSTOMS: Person = Person {
    tenant: "second",
    ..OWN_CUSTOMS
};

pub(super) const BANK_ACCOUNT: &str = "6222 0000 1111 2222";

pub(super) fn day(month: u32, day: u32) -> Value {
    json!({ "year": 2026, "month": month, "day": day })
}

/// A mandate for this agent that claims to be the holder's, valid in 2026.
pub(crate) fn mandate_for(agent: Person) -> Value {
    json!({
        "kind": "KIND_MANDATE",
        "issuer": "丝途",
        "issuerKind": "ISSUER_KIND_EXPORTER",
        "sha256": "ab".repeat(32),
        "mediaType": "application/pdf",
        "sizeBytes": 1000,
        "sealed": true,
        "statements": { "mandate": {
            "exporterCode": HOLDER_CODE,
            "agentCode": agent.organisation,
            "scopes": ["SCOPE_PREPARE"],
            "validFrom": day(1, 1),
            "validUntil": day(12, 31),
        } },
    })
}

impl Platform {
    /// A platform on which the holder has a certified car and a company with a bank account.
    pub(super) async fn with_certified_car() -> Self {
        Self::with_holders_car(sample_car(TO_KAZAKHSTAN)).await
    }

    pub(super) async fn with_holders_car(car: Value) -> Self {
        let platform = Self::with_car(car).await;

        let mut company = platform.car["exporter"].clone();
        company["bankDetails"] = json!(BANK_ACCOUNT);
        company["address"] = json!("霍尔果斯市亚欧路1号");
        platform
            .post(EXPORTER, "/v1/company:save", json!({ "company": company }))
            .await;
        platform
    }

    pub(super) fn vin(&self) -> &str {
        text(&self.car["vehicle"]["vin"])
    }

    /// Registers a body as the invitation of this company does. Returns the body's id.
    pub(super) async fn invite_body(&self, invited: Person, company: &str) -> Value {
        let mut body = self.car["inspection_body"].clone();
        body["organisation"] = json!(invited.organisation);
        body["invitedBy"] = json!(company);
        self.post(OWN_OFFICER, "/v1/inspectionBodies", json!({ "body": body }))
            .await["id"]
            .take()
    }

    /// The agent attaches its own mandate to a case. Returns the document, or the refusal.
    pub(super) async fn propose_mandate(&self, agent: Person, case_id: &str) -> Value {
        let path = format!("/v1/cases/{case_id}/documents");
        self.try_post(agent, &path, json!({ "document": mandate_for(agent) }))
            .await
    }

    /// The holder confirms the mandate of an agent on the platform's case.
    pub(super) async fn appoint(&self, agent: Person) {
        let mandate = self.propose_mandate(agent, &self.case_id).await;
        let request = json!({ "documentId": mandate["documentId"] });
        self.post(EXPORTER, &self.case_path(":confirmMandate"), request)
            .await;
    }

    /// The holder opens a new case for the platform's car, with the same documents.
    pub(super) async fn open_case_again(&mut self) {
        let request = self.case_request(self.vin(), HOLDER_CODE);
        let case = self.post(EXPORTER, "/v1/cases", request).await;
        text(&case["caseId"]).clone_into(&mut self.case_id);

        for document in self.car["documents"].as_array().unwrap() {
            self.post(
                EXPORTER,
                &self.case_path("/documents"),
                json!({ "document": document }),
            )
            .await;
        }
    }

    /// The request that opens a case for a VIN in the name of an exporter.
    pub(crate) fn case_request(&self, vin: &str, exporter: &str) -> Value {
        let mut request = json!({
            "vin": vin,
            "destination": self.car["destination"],
            "exporter": self.car["exporter"],
            "trip": self.car["trip"],
            "declaredFacts": self.car["facts"],
        });
        request["exporter"]["code"] = json!(exporter);
        request
    }
}
