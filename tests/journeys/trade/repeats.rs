//! Writes are sent twice, as by a caller who got no answer.

use std::collections::BTreeSet;
use std::sync::Mutex;

use reqwest::Client;
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::office::{CLERK, EXPORTER, Office, Party, refusal_of, text, today, vin_of};
use super::yard::{items, yard_car};

on_both_databases! { crate::trade::on_own_installation;
    each_write_of_a_sale_has_one_effect,
    writes_without_a_request_id_do_no_harm_twice,
    late_repeat_undoes_nothing_and_no_header_is_refused,
    long_key_works_and_a_replay_says_so_in_every_service,
    company_is_saved_only_over_the_version_that_was_read,
}

/// The member that the tests add to a response: true if it had the header of a replay.
const REPLAYED: &str = "replayed";

/// Sends each write twice with one key, and notes its path.
#[derive(Default)]
pub(super) struct Repeater {
    client: Client,
    paths: Mutex<Vec<String>>,
}

impl Repeater {
    async fn send_with_key(
        &self,
        office: &Office,
        (role, company): Party,
        path: &str,
        key: &str,
        body: &Value,
    ) -> Value {
        office
            .server
            .clock
            .advance(time::Duration::milliseconds(100));
        let request = self
            .client
            .post(format!("{}{path}", office.server.address))
            .bearer_auth(office.server.token_of(role, company))
            .header("grpc-timeout", "60S")
            .header("idempotency-key", key)
            .json(body);
        let response = request.send().await.unwrap();

        let is_replayed = response.headers().contains_key("idempotent-replayed");
        let mut json: Value = response.json().await.unwrap();
        json[REPLAYED] = json!(is_replayed);
        json
    }

    pub(super) async fn send_twice(
        &self,
        office: &Office,
        party: Party,
        path: &str,
        body: &Value,
    ) -> Value {
        let key = {
            let mut paths = self.paths.lock().unwrap();
            paths.push(path.to_owned());
            paths.len().to_string()
        };

        let first = self.send_with_key(office, party, path, &key, body).await;
        let effects = describe_effects(office).await;
        let second = self.send_with_key(office, party, path, &key, body).await;

        assert_eq!(
            [refusal_of(&first), refusal_of(&second)],
            ["not refused"; 2],
            "{path}: {first} {second}"
        );
        assert_eq!(first[REPLAYED], false, "{path}");
        if is_keyed_after_its_work(path) {
            assert_eq!(second[REPLAYED], true, "{path}");
        }
        for field in [
            "results",
            "batches",
            "caseId",
            "batchId",
            "contractId",
            "paperId",
            "revision",
            "linkId",
            "secret",
            "id",
        ] {
            assert_eq!(first[field], second[field], "{path}");
        }
        // A server that died before it stored the key takes the repeat for a new write.
        if is_keyed_after_its_work(path) && !path.ends_with("/buyerLinks") {
            self.send_with_key(office, party, path, "", body).await;
        }
        assert_eq!(describe_effects(office).await, effects, "{path}");
        first
    }
}

/// The last segments of the paths of the methods that store their key after their work.
fn list_keyed_actions() -> BTreeSet<String> {
    let pool = tongguan_api::descriptors();
    let [is_keyed, http] = ["tongguan.common.v1.key_includes_request", "google.api.http"]
        .map(|name| pool.get_extension_by_name(name).unwrap());
    pool.get_service_by_name("tongguan.clearance.v1.ExportTrade")
        .unwrap()
        .methods()
        .map(|method| method.options())
        .filter(|options| options.has_extension(&is_keyed))
        .map(|options| {
            let rule = options.get_extension(&http);
            let path = rule
                .as_message()
                .unwrap()
                .get_field_by_name("post")
                .unwrap();
            action_of(path.as_str().unwrap())
        })
        .collect()
}

/// A path without its ids, such as `cars/correctVin`.
fn action_of(path: &str) -> String {
    let words: Vec<&str> = path
        .split(['/', ':'])
        .filter(|word| word.chars().all(char::is_alphabetic))
        .collect();
    words.join("/")
}

fn is_keyed_after_its_work(path: &str) -> bool {
    list_keyed_actions().contains(&action_of(path))
}

/// Counts what callers have caused. The worker's own events come at any time, and are left out.
async fn describe_effects(office: &Office) -> Vec<String> {
    let mut effects = Vec::new();
    for case in items(&office.get("/v1/cases").await["cases"]) {
        let events = office
            .get(&format!(
                "/v1/cases/{}/events?pageSize=200",
                text(&case["caseId"])
            ))
            .await;
        let events = items(&events["events"]);
        effects.extend(
            events
                .iter()
                .filter(|event| event["actor"] == events[0]["actor"])
                .map(|event| text(&event["kind"])),
        );
    }
    for (path, field) in [
        ("/v1/licenceBatches", "batches"),
        ("/v1/issuedPapers", "papers"),
        ("/v1/contracts", "contracts"),
    ] {
        effects.push(format!(
            "{} {field}",
            items(&office.get(path).await[field]).len()
        ));
    }
    effects
}

async fn each_write_of_a_sale_has_one_effect(settings: Settings) {
    let mut office = Office::open(settings).await;
    office.repeater = Some(Repeater::default());
    let mut terms = Office::contract_terms();
    office
        .post(
            &format!("/v1/contracts/{}:update", office.contract_id),
            json!({ "contract": terms }),
        )
        .await;
    let [id] = office.prepare_cars().await;
    let cars = json!({ "caseIds": [id] });
    let body = &yard_car(1)["inspection_body"]["organisation"];
    office
        .post(
            "/v1/cars:batchRequestInspections",
            json!({ "caseIds": [id], "inspectionBody": body }),
        )
        .await;
    let link = office
        .post(&format!("/v1/cars/{id}/buyerLinks"), json!({}))
        .await;
    office
        .post(
            &format!("/v1/buyerLinks/{}:withdraw", text(&link["linkId"])),
            json!({}),
        )
        .await;

    let batch = office.submit_and_batch(&id).await;
    office
        .post(&format!("/v1/licenceBatches/{batch}:remove"), cars.clone())
        .await;
    let batch =
        text(&office.post("/v1/licenceBatches:form", cars.clone()).await["batches"][0]["batchId"]);
    let on_batch = |verb| format!("/v1/licenceBatches/{batch}:{verb}");
    office.report_licence(&batch, "26-65-100001").await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    office.post(&on_batch("takeBackLicence"), json!({})).await;
    office.report_licence(&batch, "26-65-100002").await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    office
        .post(
            &on_batch("correctReportedLicence"),
            json!({ "licenceNumber": "26-65-100003" }),
        )
        .await;
    office
        .post_as(
            (Role::LicenceOfficer, EXPORTER),
            &on_batch("correctLicenceNumber"),
            json!({ "licenceNumber": "26-65-100004" }),
        )
        .await;

    office.report_exit(&id, "940220260000000001").await;
    office
        .post(
            &format!("/v1/cars/{id}:correctExit"),
            json!({ "declarationNumber": "940220260000000002" }),
        )
        .await;
    office
        .post(
            "/v1/cars:batchReportDeregistrations",
            json!({ "caseIds": [id], "date": today(), "document": "120000260000123" }),
        )
        .await;
    office
        .post(
            &format!("/v1/cars/{id}:correctDeregistration"),
            json!({ "document": "120000260000124" }),
        )
        .await;
    office
        .post("/v1/cars:batchTakeBackDeregistrations", cars.clone())
        .await;
    office.post("/v1/cars:batchTakeBackExits", cars).await;

    let renewed = office
        .post(
            "/v1/cars:batchRenew",
            json!({ "caseIds": [id], "revokeCertificate": true }),
        )
        .await;
    let id = text(&renewed["results"][0]["caseId"]);
    let document =
        text(&office.get(&format!("/v1/cases/{id}")).await["documents"][0]["documentId"]);
    office
        .post(
            &format!("/v1/cars/{id}/documents/{document}:remove"),
            json!({}),
        )
        .await;
    terms["number"] = json!("HT-2026-0002");
    let contract = office
        .post("/v1/contracts", json!({ "contract": terms }))
        .await;
    let moved = office
        .post(
            "/v1/cars:batchMove",
            json!({ "cars": [{ "caseId": id }], "contractId": contract["contractId"] }),
        )
        .await;
    office
        .post("/v1/vehicles", json!({ "vehicle": yard_car(2)["vehicle"] }))
        .await;
    let corrected = office
        .post(
            &format!(
                "/v1/cars/{}:correctVin",
                text(&moved["results"][0]["caseId"])
            ),
            json!({ "vin": vin_of(&yard_car(2)) }),
        )
        .await;
    office
        .post(
            "/v1/cars:batchCancelSales",
            json!({ "caseIds": [corrected["caseId"]] }),
        )
        .await;

    let paths = office.repeater.take().unwrap().paths.into_inner().unwrap();
    let sent: BTreeSet<String> = paths.iter().map(|path| action_of(path)).collect();
    assert_eq!(&list_keyed_actions() - &sent, BTreeSet::new());
    office.server.stop().await;
}

async fn late_repeat_undoes_nothing_and_no_header_is_refused(settings: Settings) {
    const PATH: &str = "/v1/cars:batchUpdate";
    let office = Office::open(settings).await;
    let repeater = Repeater::default();
    let id = office.take_on(&yard_car(1)).await;
    let unknown = json!({ "caseId": "00000000-0000-7000-8000-00000000ffff", "price": "1" });
    let facts = json!({ "vehicle.emission_standard.euro": "euro.5", "vehicle.equipment": ["abs"] });
    let update =
        |price| json!({ "cars": [unknown, { "caseId": id, "price": price, "facts": facts }] });

    let quoted_hash = format!("\"{}\"", "ab".repeat(32));
    for (key, price, expected, is_replayed) in [
        ("a", "100", "100.00", false),
        ("b", "200", "200.00", false),
        ("a", "100", "200.00", true),
        (&quoted_hash, "400", "400.00", false),
        ("a", "300", "300.00", false),
        (&quoted_hash, "400", "300.00", true),
    ] {
        let response = repeater
            .send_with_key(&office, CLERK, PATH, key, &update(price))
            .await;

        assert!(
            response["results"][0]["problem"].is_object() && response["results"][1]["caseId"] == id,
            "{response}"
        );
        assert_eq!(office.car(&id).await["price"], expected);
        assert_eq!(response[REPLAYED], is_replayed, "{key} {price}");
    }
    for (price, refusal) in [("500", "not refused"), ("600", "IDEMPOTENCY_KEY_REUSED")] {
        let mut request = update(price);
        request["requestId"] = json!("explicit");
        assert_eq!(
            refusal_of(&office.post_as(CLERK, PATH, request).await),
            refusal
        );
    }

    // A car that failed is tried again, and two calls at once get one answer.
    let path = format!("/v1/contracts/{}/cars:batchAdd", office.contract_id);
    let request = json!({ "cars": [{ "vin": vin_of(&yard_car(2)) }] });
    let add = || repeater.send_with_key(&office, CLERK, &path, "c", &request);
    assert!(add().await["results"][0]["problem"].is_object());
    office
        .post("/v1/vehicles", json!({ "vehicle": yard_car(2)["vehicle"] }))
        .await;
    let (first, second) = tokio::join!(add(), add());
    assert!(
        first["results"] == second["results"] && first["results"][0]["problem"].is_null(),
        "{first} {second}"
    );
    office.server.stop().await;
}

async fn long_key_works_and_a_replay_says_so_in_every_service(settings: Settings) {
    const OPERATOR: Party = (Role::Operator, EXPORTER);
    let office = Office::open(settings).await;
    let repeater = Repeater::default();
    let key = "k".repeat(300);

    let car = yard_car(1);
    let mut contract = Office::contract_terms();
    contract["number"] = json!("HT-2026-0002");
    let mut report = car["inspection"].clone();
    report["body"] = json!(office.body_id);
    let listings = json!([{ "vin": vin_of(&car) }]);

    for (path, body) in [
        ("/v1/vehicles", json!({ "vehicle": car["vehicle"] })),
        ("/v1/inspections", json!({ "report": report })),
        ("/v1/contracts", json!({ "contract": contract })),
        ("/v1/readinessJobs", json!({ "listings": listings })),
    ] {
        let party = if path == "/v1/inspections" {
            super::INSPECTOR
        } else {
            OPERATOR
        };
        for is_replayed in [false, true] {
            let response = repeater
                .send_with_key(&office, party, path, &key, &body)
                .await;

            assert_eq!(refusal_of(&response), "not refused", "{response}");
            assert_eq!(response[REPLAYED], is_replayed, "{path}");
        }
    }
    office.server.stop().await;
}

async fn company_is_saved_only_over_the_version_that_was_read(settings: Settings) {
    let office = Office::open(settings).await;
    let mut company = office.get("/v1/company").await;

    for (appraisers, refusal) in [(6, "not refused"), (6, "not refused"), (7, "ETAG_MISMATCH")] {
        company["appraisers"] = json!(appraisers);
        let response = office
            .post_as(
                CLERK,
                "/v1/company:save",
                json!({ "company": company, "etag": company["etag"] }),
            )
            .await;

        assert_eq!(refusal_of(&response), refusal, "{response}");
    }
    assert_eq!(office.get("/v1/company").await["appraisers"], 6);
    office.server.stop().await;
}

async fn writes_without_a_request_id_do_no_harm_twice(settings: Settings) {
    const OPERATOR: Party = (Role::Operator, EXPORTER);
    let office = Office::open(settings).await;
    let twice = async |path: &str, body: Value, second_refusal: &str| {
        let first = office.post_as(OPERATOR, path, body.clone()).await;
        let second = office.post_as(OPERATOR, path, body).await;
        assert_eq!(
            [refusal_of(&first), refusal_of(&second)],
            ["not refused", second_refusal],
            "{path}: {first} {second}"
        );
        [first, second]
    };

    let [lost, invitation] = twice(
        "/v1/invitations",
        json!({ "roles": ["exporter"] }),
        "not refused",
    )
    .await;
    twice(
        &format!("/v1/invitations/{}:revoke", text(&lost["invitation"])),
        json!({}),
        "NOT_FOUND",
    )
    .await;
    twice(
        "/v1/invitations:lookUp",
        json!({ "secret": invitation["secret"] }),
        "not refused",
    )
    .await;
    let acceptance = json!({ "secret": invitation["secret"], "login": "wang", "password": "seven lorries wait at Khorgos" });
    let [session, _] = twice("/v1/invitations:accept", acceptance, "INVITATION_INVALID").await;
    twice(
        "/v1/sessions:signOut",
        json!({ "secret": session["secret"] }),
        "not refused",
    )
    .await;
    let account = format!("/v1/accounts/{}", text(&session["account"]["account"]));
    let [first, second] = twice(
        &format!("{account}:setRoles"),
        json!({ "roles": ["auditor"] }),
        "not refused",
    )
    .await;
    assert_eq!(first["roles"], second["roles"]);
    twice(&format!("{account}:remove"), json!({}), "NOT_FOUND").await;

    let sha256 = office.upload("contract").await;
    assert_eq!(office.upload("contract").await, sha256);
    let erasure = json!({ "exporterCode": EXPORTER, "reason": "uploaded by mistake" });
    let [first, second] = twice(
        &format!("/v1/documentFiles/{sha256}:erase"),
        erasure,
        "not refused",
    )
    .await;
    assert_eq!(first, second);
    office.server.stop().await;
}
