//! A mandate is the agent's own word until the holder confirms it, and no case opens another exporter's car.

use reqwest::Method;
use serde_json::{Map, Value, json};

use super::parties::{
    AGENT, BANK_ACCOUNT, HOLDER_CODE, OTHER_AGENT, RIVAL, RIVAL_CODE, day, mandate_for,
};
use crate::platform::{EXPORTER, OWN_OFFICER, Person, Platform, names_rule, refusal_of, text};

/// A second car of the holder.
const VIN: &str = "LSVWY4180KN246094";
const ENGINE: &str = "EA211SECOND7";

impl Platform {
    async fn register_second_car_without_transfer(&self) {
        let mut vehicle = self.car["vehicle"].clone();
        vehicle["vin"] = json!(VIN);
        vehicle["engine_number"] = json!(ENGINE);
        self.post(EXPORTER, "/v1/vehicles", json!({ "vehicle": vehicle }))
            .await;
    }

    async fn register_second_car(&self) {
        self.register_second_car_without_transfer().await;
        let path = format!("/v1/vehicles/{VIN}:recordTransferPendingExport");
        self.post(EXPORTER, &path, json!({ "transfer": self.car["transfer"] }))
            .await;
    }

    /// The reason for which the registry refuses this person's change of a vehicle; empty if it succeeds.
    async fn try_changing_vehicle(&self, person: Person, vin: &str) -> String {
        let path = format!("/v1/vehicles/{vin}:recordStatus");
        let response = self
            .try_post(person, &path, json!({ "letters": ["A"] }))
            .await;
        refusal_of(&response).to_owned()
    }

    /// The text of the invoice that this person prints, or the refusal.
    async fn print_invoice(&self, person: Person, case_id: &str) -> String {
        let values: Vec<Value> = [
            ("exporter.address", "霍尔果斯"),
            ("buyer.name", "Alatau Motors"),
            ("buyer.address", "Almaty"),
            ("contract.incoterm", "DAP Almaty"),
            ("contract.currency", "USD"),
            ("car.price", "9400"),
        ]
        .into_iter()
        .map(|(name, value)| json!({ "name": name, "value": value }))
        .collect();
        let request = json!({ "caseIds": [case_id], "values": values });
        self.try_post(person, "/v1/papers:setValues", request).await;

        let request = json!({ "kind": "invoice", "caseIds": [case_id] });
        self.try_post(person, "/v1/papers:issue", request).await;

        let path = format!("/v1/papers/invoice?caseIds={case_id}");
        let response = self.send(person, Method::GET, &path, Vec::new()).await;
        let content = response.bytes().await.unwrap();
        if content.starts_with(b"%PDF") {
            return crate::pdf_text::extract_lines(&content).join("\n");
        }
        String::from_utf8_lossy(&content).into_owned()
    }

    async fn list_cases_with_mandates(&self) -> Vec<Value> {
        let list = self.get(EXPORTER, "/v1/cases?withMandate=true").await;
        list["cases"].as_array().cloned().unwrap_or_default()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mandate_on_the_holders_case_gives_rights_only_between_confirmation_and_revocation() {
    let platform = Platform::with_certified_car().await;
    let assert_agent_has_no_right = async || {
        let case = platform.get(AGENT, &platform.case_path("")).await;
        let invoice = platform.print_invoice(AGENT, &platform.case_id).await;
        let change = platform.try_changing_vehicle(AGENT, platform.vin()).await;

        assert_eq!(refusal_of(&case), "NOT_FOUND");
        assert!(invoice.contains("NOT_FOUND"), "{invoice}");
        assert_eq!(change, "MANDATE_MISSING");
    };
    assert_eq!(platform.list_cases_with_mandates().await.len(), 0);

    let mandate = platform.propose_mandate(AGENT, &platform.case_id).await;
    platform
        .propose_mandate(OTHER_AGENT, &platform.case_id)
        .await;

    assert_agent_has_no_right().await;
    let listed = platform.list_cases_with_mandates().await;
    assert_eq!(listed[0]["mandates"][0]["state"], "STATE_WAITING");

    let request = json!({ "documentId": mandate["documentId"] });
    platform
        .post(EXPORTER, &platform.case_path(":confirmMandate"), request)
        .await;

    let case = platform.get(AGENT, &platform.case_path("")).await;
    assert_eq!(case["mandates"].as_array().unwrap().len(), 1);
    assert_eq!(case["mandates"][0]["state"], "STATE_CONFIRMED");
    assert_eq!(
        platform.try_changing_vehicle(AGENT, platform.vin()).await,
        ""
    );
    let invoice = platform.print_invoice(AGENT, &platform.case_id).await;
    assert!(invoice.contains(BANK_ACCOUNT), "{invoice}");

    let request = json!({ "agentCode": AGENT.organisation });
    platform
        .post(EXPORTER, &platform.case_path(":revokeMandate"), request)
        .await;
    platform.propose_mandate(AGENT, &platform.case_id).await;

    assert_agent_has_no_right().await;
    // None of this has touched the certificate.
    platform.export().await;
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mandate_with_which_an_agent_opens_a_case_holds_only_for_that_case_until_the_submission() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car().await;
    let mut request = platform.case_request(VIN, HOLDER_CODE);
    request["mandate"] = mandate_for(AGENT);

    let case = platform.post(AGENT, "/v1/cases", request).await;

    let case_id = text(&case["caseId"]);
    let invoice = platform.print_invoice(AGENT, case_id).await;
    assert_eq!(case["mandates"][0]["state"], "STATE_OWN_CASE");
    assert!(!invoice.contains(BANK_ACCOUNT), "{invoice}");
    assert_eq!(
        platform.try_changing_vehicle(AGENT, VIN).await,
        "MANDATE_MISSING"
    );

    platform.submit_car(EXPORTER, case_id).await;

    assert_eq!(platform.try_changing_vehicle(AGENT, VIN).await, "");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mandate_of_another_exporter_opens_neither_the_holders_case_nor_its_car() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car().await;
    let mut mandate = mandate_for(AGENT);
    mandate["statements"]["mandate"]["exporterCode"] = json!(RIVAL_CODE);
    let mut request = platform.case_request(VIN, RIVAL_CODE);
    request["mandate"] = mandate.clone();

    platform.post(RIVAL, "/v1/cases", request).await;
    let probe = json!({ "document": mandate });
    let refusal = platform
        .try_post(AGENT, &platform.case_path("/documents"), probe)
        .await;

    assert_eq!(
        platform.try_changing_vehicle(AGENT, VIN).await,
        "MANDATE_MISSING"
    );
    assert_eq!(refusal_of(&refusal), "NOT_FOUND");
    assert!(!refusal.to_string().contains(HOLDER_CODE), "{refusal}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rivals_case_neither_shows_nor_blocks_the_holders_car() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car().await;
    // Supervisors watch a car whose first registration was corrected.
    let path = format!("/v1/vehicles/{VIN}");
    let etag = platform.get(EXPORTER, &path).await["etag"].take();
    let correction = json!({ "vehicle": { "firstRegistered": day(1, 5) }, "updateMask": "firstRegistered", "etag": etag });
    let response = platform
        .send(
            EXPORTER,
            Method::PATCH,
            &path,
            correction.to_string().into(),
        )
        .await;
    assert_eq!(response.status(), 200);

    assert_rivals_case_neither_shows_nor_blocks_second_car(platform).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_is_the_registering_exporters_before_its_transfer_too() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car_without_transfer().await;
    let check = json!({ "listing": { "key": "1", "vin": VIN }, "markets": ["KZ"], "wait": "20s" });

    let readiness = platform.post(RIVAL, "/v1/readiness:check", check).await;

    assert!(!readiness.to_string().contains("2022-06-15"), "{readiness}");
    assert_rivals_case_neither_shows_nor_blocks_second_car(platform).await;
}

async fn assert_rivals_case_neither_shows_nor_blocks_second_car(mut platform: Platform) {
    let case = platform
        .post(RIVAL, "/v1/cases", platform.case_request(VIN, RIVAL_CODE))
        .await;
    platform.case_id = text(&case["caseId"]).to_owned();
    platform.submit_car(RIVAL, &platform.case_id).await;

    let decided = platform
        .wait_for(RIVAL, &platform.case_path(""), |case| {
            case["decision"].is_object()
        })
        .await;
    let watched = platform.get(RIVAL, "/v1/supervision/zeroKmCars").await;
    let comparison = platform.get(RIVAL, &platform.case_path(":reconcile")).await;
    let car = platform
        .get(RIVAL, &format!("/v1/cars/{}", platform.case_id))
        .await;
    platform
        .post(
            EXPORTER,
            "/v1/cases",
            platform.case_request(VIN, HOLDER_CODE),
        )
        .await;

    assert!(names_rule(&decided, "DOC-EXPORTER-DIFFERS"), "{decided}");
    assert!(!watched.to_string().contains(VIN), "{watched}");
    for response in [decided, comparison, car].map(|response| response.to_string()) {
        for secret in [HOLDER_CODE, ENGINE, "2022-06-15", "SVW7147DRD"] {
            assert!(!response.contains(secret), "{secret} in {response}");
        }
    }
    let displaced = platform.get(RIVAL, &platform.case_path("")).await;
    assert_eq!(displaced["state"], "CASE_STATE_WITHDRAWN");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn revocation_on_a_cars_new_case_outweighs_the_mandate_of_its_withdrawn_one() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car().await;
    let mut request = platform.case_request(VIN, HOLDER_CODE);
    request["mandate"] = mandate_for(AGENT);
    let path_of = |case: Value, verb| format!("/v1/cases/{}:{verb}", text(&case["caseId"]));
    let first = platform.post(EXPORTER, "/v1/cases", request.clone()).await;
    platform
        .post(
            EXPORTER,
            &path_of(first, "withdraw"),
            json!({ "reason": "the buyer has cancelled" }),
        )
        .await;
    let second = platform.post(EXPORTER, "/v1/cases", request).await;
    assert_eq!(platform.try_changing_vehicle(AGENT, VIN).await, "");

    let revocation = json!({ "agentCode": AGENT.organisation });
    platform
        .post(EXPORTER, &path_of(second, "revokeMandate"), revocation)
        .await;

    assert_eq!(
        platform.try_changing_vehicle(AGENT, VIN).await,
        "MANDATE_MISSING"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn revoked_agent_does_not_block_the_car_with_another_case() {
    let platform = Platform::with_certified_car().await;
    let mut request = platform.case_request(VIN, HOLDER_CODE);
    request["mandate"] = mandate_for(AGENT);
    let case = platform.post(AGENT, "/v1/cases", request.clone()).await;
    let path = format!("/v1/cases/{}", text(&case["caseId"]));
    platform
        .post(
            EXPORTER,
            &format!("{path}:revokeMandate"),
            json!({ "agentCode": AGENT.organisation }),
        )
        .await;
    platform
        .post(
            EXPORTER,
            &format!("{path}:withdraw"),
            json!({ "reason": "we gave no mandate" }),
        )
        .await;

    let by_agent = platform.try_post(AGENT, "/v1/cases", request.clone()).await;
    let by_holder = platform.try_post(EXPORTER, "/v1/cases", request).await;

    assert_eq!(refusal_of(&by_agent), "MANDATE_MISSING");
    assert_eq!(by_holder["mandates"][0]["state"], "STATE_CONFIRMED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_an_officer_transfers_an_exporters_car_to_another_exporter() {
    let platform = Platform::with_certified_car().await;
    platform.register_second_car_without_transfer().await;
    let path = format!("/v1/vehicles/{VIN}:recordTransferPendingExport");
    let mut request = json!({ "transfer": platform.car["transfer"] });
    request["transfer"]["exporter"] = json!(RIVAL_CODE);

    let by_buyer = platform.try_post(RIVAL, &path, request.clone()).await;
    platform.post(OWN_OFFICER, &path, request).await;

    assert_eq!(refusal_of(&by_buyer), "NOT_EXPORTER_OF_RECORD");
    assert_eq!(platform.try_changing_vehicle(RIVAL, VIN).await, "");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn readiness_check_tells_a_rival_nothing_about_the_holders_car() {
    let platform = Platform::with_certified_car().await;
    let listing = json!({ "key": "1", "vin": platform.vin() });
    let check = json!({ "listing": listing, "markets": ["KZ"], "wait": "20s" });
    let job = json!({ "listings": [listing], "markets": ["KZ"] });

    for (person, is_known) in [(EXPORTER, true), (AGENT, true), (RIVAL, false)] {
        let single = platform
            .post(person, "/v1/readiness:check", check.clone())
            .await;
        let started = platform
            .post(person, "/v1/readinessJobs", job.clone())
            .await;
        let (_, id) = text(&started["name"]).rsplit_once('/').unwrap();
        let path = format!("/v1/readinessJobs/{id}");
        platform
            .wait_for(person, &path, |job| job["operation"]["done"] == true)
            .await;
        let results = platform.get(person, &format!("{path}/results")).await;

        for response in [single, results] {
            let has_no_record = response.to_string().contains("STATE_NO_RECORD");
            assert_eq!(has_no_record, !is_known, "{person:?}: {response}");
        }
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn facts_of_a_car_do_not_grow_beyond_a_limit_across_calls() {
    let platform = Platform::with_certified_car().await;
    let case = platform
        .post(
            EXPORTER,
            "/v1/cases",
            platform.case_request(VIN, HOLDER_CODE),
        )
        .await;
    let add_facts = async |first: usize| {
        let facts: Map<String, Value> = (first..first + 200)
            .map(|number| (format!("importer.note_{number}"), json!(1)))
            .collect();
        let request = json!({ "cars": [{ "caseId": case["caseId"], "facts": facts }] });
        platform
            .post(EXPORTER, "/v1/cars:batchUpdate", request)
            .await
            .to_string()
    };

    for first in [0, 200, 0] {
        let response = add_facts(first).await;
        assert!(!response.contains("problem"), "{response}");
    }
    let response = add_facts(400).await;

    assert!(response.contains("more than 500 facts"), "{response}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn agent_of_a_cancelled_sale_cannot_search_for_the_next_invoice() {
    let platform = Platform::with_certified_car().await;
    let mandate = platform.propose_mandate(AGENT, &platform.case_id).await;
    platform
        .post(
            EXPORTER,
            &platform.case_path(":confirmMandate"),
            json!({ "documentId": mandate["documentId"] }),
        )
        .await;
    let finds = async |person, case_id: &str, number: &str| {
        platform
            .get(
                person,
                &format!("/v1/cars?caseIds={case_id}&query={number}"),
            )
            .await["cars"]
            .is_array()
    };
    platform.print_invoice(EXPORTER, &platform.case_id).await;
    assert!(finds(AGENT, &platform.case_id, "INV-2026-0001").await);

    platform
        .post(
            EXPORTER,
            "/v1/cars:batchCancelSales",
            json!({ "caseIds": [platform.case_id] }),
        )
        .await;
    let opened = platform
        .post(
            EXPORTER,
            "/v1/cases",
            platform.case_request(platform.vin(), HOLDER_CODE),
        )
        .await;
    let next = text(&opened["caseId"]);
    let contract = json!([{ "name": "contract.number", "value": "HT-2" }, { "name": "contract.date", "value": "2026-03-01" }]);
    platform
        .post(
            EXPORTER,
            "/v1/papers:setValues",
            json!({ "caseIds": [next], "values": contract }),
        )
        .await;
    let invoice = platform.print_invoice(EXPORTER, next).await;

    assert!(finds(EXPORTER, next, "INV-2026-0002").await, "{invoice}");
    assert!(!finds(AGENT, &platform.case_id, "INV-2026-0002").await);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn agent_of_one_car_does_not_read_why_its_batch_was_returned() {
    let platform = Platform::with_certified_car().await;
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[..2])
        .await;
    let (own, other) = (&batch.schedule[0].case_id, &batch.schedule[1].vin);
    let holder = EXPORTER.of(batch.exporter_code.clone().leak());
    let mut mandate = super::parties::mandate_for(AGENT);
    mandate["statements"]["mandate"]["exporterCode"] = json!(holder.organisation);
    let proposed = platform
        .post(
            AGENT,
            &format!("/v1/cases/{own}/documents"),
            json!({ "document": mandate }),
        )
        .await;
    platform
        .post(
            holder,
            &format!("/v1/cases/{own}:confirmMandate"),
            json!({ "documentId": proposed["documentId"] }),
        )
        .await;

    let path = format!("/v1/licenceBatches/{}", batch.batch_id);
    platform
        .post(
            crate::platform::AUTHORITY,
            &format!("{path}:return"),
            json!({ "reason": format!("{other} looks new") }),
        )
        .await;

    for path in [
        path,
        format!("/v1/cases/{own}/events"),
        format!("/v1/cases/{own}/history"),
        "/v1/authorityVisits".to_owned(),
    ] {
        let for_agent = platform.get(AGENT, &path).await;
        assert_eq!(refusal_of(&for_agent), "", "{path}");
        assert!(
            !for_agent.to_string().contains(other),
            "{path}: {for_agent}"
        );
    }
    platform.stop().await;
}
