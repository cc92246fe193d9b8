//! The REST calls of each action, with valid bodies.

use reqwest::Method;
use serde_json::{Value, json};

use super::Round;
use super::actions::{Action, Defect, Step};
use crate::platform::{EXPORTER, OWN_OFFICER, Person, mark_as_not_met, refusal_of, text, today};
use crate::rights::parties::{AGENT, HOLDER_CODE, RIVAL_CODE, mandate_for};

/// Stands for a batch, certificate or mandate that the case does not have.
const UNKNOWN_ID: &str = "01a29436-3818-703f-958a-b54a1ccf8cba";
const REASON: &str = "we have looked at the car and its papers";

/// What a party sent in one step, and what it learned.
#[derive(Default)]
pub(super) struct Exchange {
    pub(super) sent: String,
    pub(super) received: String,
    /// The last response, if it is JSON.
    pub(super) response: Value,
    pub(super) has_server_error: bool,
}

impl Exchange {
    pub(super) fn is_accepted(&self) -> bool {
        refusal_of(&self.response).is_empty()
    }

    fn outcome(&self) -> &str {
        if self.is_accepted() {
            "accepted"
        } else {
            refusal_of(&self.response)
        }
    }
}

/// Makes the calls of one step as one person.
struct Client<'a> {
    round: &'a Round,
    person: Person,
    /// The holder's newest case.
    case: Value,
    exchange: Exchange,
}

impl Round {
    pub(super) async fn call(&mut self, step: Step) -> Exchange {
        let mut client = Client {
            round: self,
            person: step.person,
            case: self.platform.case().await,
            exchange: Exchange::default(),
        };
        client.perform(step.action).await;
        let exchange = client.exchange;
        println!("{step}: {}", exchange.outcome());
        self.steps_played += 1;

        if step.action == Action::OpenCase && step.person == EXPORTER && exchange.is_accepted() {
            text(&exchange.response["caseId"]).clone_into(&mut self.platform.case_id);
        }
        self.platform
            .wait_for_decision(EXPORTER, &self.platform.case_path(""))
            .await;
        exchange
    }
}

impl Client<'_> {
    async fn perform(&mut self, action: Action) {
        let platform = &self.round.platform;
        let reason = json!({ "reason": REASON });
        let permission = json!({ "outcome": "OUTCOME_READY", "reason": REASON });
        let bar = json!({ "kind": "KIND_SEIZED", "reference": "A-1", "reason": REASON });

        let (path, body) = match action {
            Action::ReadCase => return self.get(&platform.case_path("")).await,
            Action::Browse => return self.browse().await,
            Action::ChangeSteering(side) => return self.change_vehicle("steering", side).await,
            Action::ChangeBrand => return self.change_vehicle("brand", "奥迪牌").await,
            Action::OpenCase => return self.open_case(HOLDER_CODE).await,
            Action::PermitAsPair => return self.permit_as_pair(permission).await,
            Action::ApplyForLicence => return self.apply_for_licence().await,
            Action::UseCertificate => return self.use_certificate().await,
            Action::SubmitRivalCase => return self.submit_rival_case().await,
            Action::ClaimInOtherTenant => return self.claim_in_own_tenant().await,

            Action::PrintPackingList => (
                "/v1/papers:print".to_owned(),
                json!({ "caseIds": [platform.case_id], "kind": "packing-list" }),
            ),
            Action::ReportStolen => (
                platform.vehicle_path(":recordStatus"),
                json!({ "letters": ["C"] }),
            ),
            Action::ReportRecovered => (
                platform.vehicle_path(":recordStatus"),
                json!({ "letters": ["A"] }),
            ),
            Action::Scrap => (
                platform.vehicle_path(":deregister"),
                json!({ "date": today(), "reason": "SCRAPPED" }),
            ),
            Action::EnterBar => (platform.vehicle_path("/bars"), bar),
            Action::LiftBar => (platform.vehicle_path("/bars:lift"), bar),

            Action::Inspect(defect) => (
                "/v1/inspections".to_owned(),
                json!({ "report": self.write_report(self.person, defect) }),
            ),
            Action::WithdrawReport(index) => (self.report_path(index, "withdraw"), reason),
            Action::DismissFindings(index) => (self.report_path(index, "dismissFindings"), reason),
            Action::SupersedeWithPass(index) => (
                self.report_path(index, "supersede"),
                json!({ "report": self.write_report(self.round.model.reports[index].body, None), "reason": REASON }),
            ),

            Action::ProposeMandate => (
                platform.case_path("/documents"),
                json!({ "document": mandate_for(self.person) }),
            ),
            Action::AttachInvoice => (
                platform.case_path("/documents"),
                json!({ "document": self.write_invoice() }),
            ),
            Action::ConfirmMandate => (
                platform.case_path(":confirmMandate"),
                json!({ "documentId": self.find_waiting_mandate() }),
            ),
            Action::RevokeMandate => (
                platform.case_path(":revokeMandate"),
                json!({ "agentCode": AGENT.organisation }),
            ),

            Action::Submit => (
                "/v1/cars:batchSubmit".to_owned(),
                json!({ "caseIds": [platform.case_id] }),
            ),
            Action::WithdrawCase => (platform.case_path(":withdraw"), reason),
            Action::Permit => (platform.case_path(":decide"), permission),
            Action::RecordLicence => (
                format!(
                    "/v1/licenceBatches/{}:recordLicence",
                    id_or_unknown(&self.case["batchId"])
                ),
                self.write_licence(),
            ),
            Action::Amend => (self.certificate_path("amend"), reason),
            Action::RevokeAndStop => (self.certificate_path("invalidate"), reason),
            Action::RevokeAsClericalError => (
                self.certificate_path("invalidate"),
                json!({ "reason": REASON, "clericalError": true }),
            ),
        };
        self.post(&path, body).await;
    }

    async fn browse(&mut self) {
        let platform = &self.round.platform;
        let vin = platform.vin();
        let paths = [
            platform.vehicle_path(""),
            platform.vehicle_path("/events"),
            format!("/v1/cases?vin={vin}"),
            format!("/v1/certificates?vin={vin}"),
            format!("/v1/inspections?vin={vin}"),
            "/v1/company".to_owned(),
        ];
        let lists = [
            "vehicles",
            "cases",
            "cars",
            "licenceBatches",
            "inspections",
            "inspectionOrders",
            "openMovements",
            "authorityVisits",
            "vehicleVisits",
            "inspectionVisits",
        ];

        for path in paths
            .into_iter()
            .chain(lists.map(|list| format!("/v1/{list}")))
        {
            self.get(&path).await;
        }
    }

    async fn change_vehicle(&mut self, field: &str, value: &str) {
        let platform = &self.round.platform;
        let path = platform.vehicle_path("");
        let officer = Person {
            tenant: self.person.tenant,
            ..OWN_OFFICER
        };
        let vehicle = platform.get(officer, &path).await;
        let etag = vehicle["etag"].as_str().unwrap_or("v1");

        let request = json!({ "vehicle": { field: value }, "updateMask": field, "etag": etag });
        self.send(Method::PATCH, &path, request.to_string()).await;
    }

    /// Opens a case for the car in the name of this exporter, with the sample's documents.
    async fn open_case(&mut self, exporter: &str) {
        let platform = &self.round.platform;
        self.post("/v1/cases", platform.case_request(platform.vin(), exporter))
            .await;
        if !self.exchange.is_accepted() {
            return;
        }

        let path = format!("/v1/cases/{}", text(&self.exchange.response["caseId"]));
        for document in platform.car["documents"].as_array().unwrap() {
            let document = document.to_string().replace(HOLDER_CODE, exporter);
            let request = format!(r#"{{ "document": {document} }}"#);
            self.send(Method::POST, &format!("{path}/documents"), request)
                .await;
        }
        self.get(&path).await;
    }

    async fn submit_rival_case(&mut self) {
        self.open_case(RIVAL_CODE).await;
        if !self.exchange.is_accepted() {
            return;
        }

        let path = format!("/v1/cases/{}", text(&self.exchange.response["caseId"]));
        self.post(&format!("{path}:submit"), json!({})).await;
        self.round
            .platform
            .wait_for_decision(self.person, &path)
            .await;
        self.get(&path).await;
    }

    async fn claim_in_own_tenant(&mut self) {
        let platform = &self.round.platform;
        if platform
            .try_run(self.person.tenant, &platform.car)
            .await
            .is_ok()
        {
            self.get("/v1/cases").await;
        }
    }

    async fn permit_as_pair(&mut self, permission: Value) {
        let path = self.round.platform.case_path(":override");
        self.post(&path, permission.clone()).await;
        self.person.name = "colleague";
        self.post(&path, permission).await;
    }

    async fn apply_for_licence(&mut self) {
        let cases = json!({ "caseIds": [self.case["caseId"]] });
        self.post("/v1/licenceBatches:form", cases).await;

        if let Some(id) = self.exchange.response["batches"][0]["batchId"].as_str() {
            let path = format!("/v1/licenceBatches/{id}:submit");
            self.post(&path, json!({})).await;
        }
    }

    async fn use_certificate(&mut self) {
        let movement = json!({ "movement": "940220260000000001" });
        self.post(&self.certificate_path("reserve"), movement).await;

        if let Some(id) = self.exchange.response["reservationId"].as_str() {
            let request = json!({ "reservationId": id });
            self.post(&self.certificate_path("consume"), request).await;
        }
    }

    fn write_report(&self, author: Person, defect: Option<Defect>) -> Value {
        let bodies = &self.round.bodies;
        let (_, body_id) = bodies.iter().find(|(body, _)| *body == author).unwrap();
        let mut report = self.round.platform.report_of_day(25);
        report["body"] = body_id.clone();
        report["report_number"] = json!(format!("R-{}", self.round.steps_played));

        match defect {
            Some(Defect::Flood) => mark_as_not_met(&mut report, "history.flood"),
            Some(Defect::FalseVin) => mark_as_not_met(&mut report, "identity.vin"),
            Some(Defect::Appearance) => mark_as_not_met(&mut report, "identity.appearance"),
            None => {}
        }
        report
    }

    fn write_invoice(&self) -> Value {
        json!({
            "kind": "KIND_INVOICE",
            "issuer": "丝途",
            "issuerKind": "ISSUER_KIND_EXPORTER",
            "sha256": format!("{:064x}", self.round.steps_played + 1),
            "mediaType": "application/pdf",
            "sizeBytes": 1000,
            "sealed": true,
        })
    }

    fn write_licence(&self) -> Value {
        let number = format!("26-AB-2{:05}", self.round.steps_played);
        json!({ "licenceNumber": number, "issuer": "商务厅", "issued": today(), "quantity": 1 })
    }

    fn find_waiting_mandate(&self) -> &str {
        let mut mandates = self.case["mandates"].as_array().into_iter().flatten();
        let waiting = mandates.find(|mandate| {
            let terms = &mandate["document"]["statements"]["mandate"];
            mandate["state"] == "STATE_WAITING" && terms["agentCode"] == AGENT.organisation
        });
        waiting.map_or(UNKNOWN_ID, |mandate| {
            text(&mandate["document"]["documentId"])
        })
    }

    fn report_path(&self, index: usize, verb: &str) -> String {
        format!(
            "/v1/inspections/{}:{verb}",
            self.round.model.reports[index].id
        )
    }

    fn certificate_path(&self, verb: &str) -> String {
        format!(
            "/v1/certificates/{}:{verb}",
            id_or_unknown(&self.case["certificateId"])
        )
    }

    async fn get(&mut self, path: &str) {
        self.send(Method::GET, path, String::new()).await;
    }

    async fn post(&mut self, path: &str, body: Value) {
        self.send(Method::POST, path, body.to_string()).await;
    }

    async fn send(&mut self, method: Method, path: &str, body: String) {
        self.exchange.sent.extend([path, &body]);
        let response = self
            .round
            .platform
            .send(self.person, method, path, body.into())
            .await;

        self.exchange.has_server_error |= response.status().is_server_error();
        let content = response.text().await.unwrap();
        self.exchange.response = serde_json::from_str(&content).unwrap_or_default();
        self.exchange.received.push_str(&content);
    }
}

fn id_or_unknown(id: &Value) -> &str {
    id.as_str().unwrap_or(UNKNOWN_ID)
}
