//! The destination changes its rules, or the licence is used, while a permitted car is still in China.

use serde_json::{Value, json};
use time::Duration;
use tongguan::Settings;

use super::office::{Office, march, task, text};
use super::yard::{DECLARATION, LICENCE, warning_codes};
use super::{TempFolder, own_installation};
use crate::rule_changes::Installation;

on_both_databases! { crate::trade::on_own_installation;
    certified_car_follows_a_new_age_limit_and_its_trip,
    certificate_is_suspended_while_the_contracts_buyer_may_not_import_the_car,
    ready_and_certified_cars_take_a_newly_required_paper,
}

/// From 1 April, the electric car of 2022 is too old.
const AGE_LIMIT: &str = r#"  - id: KZ-AGE-90
    category: age
    effective: { from: 2026-04-01 }
    require: 'years(vehicle.manufactured, trip.arrival) <= 2'
    otherwise: prohibit
    text: { en: "An invented age limit.", zh: "虚构的车龄限制。" }
    source: { kind: legal_text, instrument: "An invented order", title: "its text", url: "https://example.org/order", read: 2026-03-01, confidence: high }
    examples:
      - { given: { vehicle.manufactured: 2025-11-08, trip.arrival: 2026-04-02 }, expect: satisfied }
      - { given: { vehicle.manufactured: 2022-11-08, trip.arrival: 2026-04-02 }, expect: violated }
      - { given: { trip.arrival: 2026-04-02 }, expect: unknown }
"#;

const NO_PRIVATE_BUYER: &str = r#"  - id: KZ-IMP-90
    category: other
    require: 'importer.kind != "individual"'
    otherwise: not_registrable
    text: { en: "An invented limit for private buyers.", zh: "虚构的个人进口限制。" }
    source: { kind: legal_text, instrument: "An invented order", title: "its text", url: "https://example.org/order", read: 2026-03-01, confidence: high }
    examples:
      - { given: { importer.kind: company }, expect: satisfied }
      - { given: { importer.kind: individual }, expect: violated }
      - { given: {}, expect: unknown }
"#;

const NEW_PAPER: &str = r#"  - id: KZ-DOC-90
    category: other
    otherwise: require
    needs: [emission-certificate]
    cure: { who: exporter }
    text: { en: "An invented paper is needed.", zh: "须提供虚构的单证。" }
    source: { kind: legal_text, instrument: "An invented order", title: "its text", url: "https://example.org/order", read: 2026-03-01, confidence: high }
    examples:
      - { given: { documents: [emission-certificate] }, expect: satisfied }
      - { given: { documents: [] }, expect: violated }
      - { given: { documents: [sales-contract] }, expect: violated }
"#;

fn april(day: u32) -> Value {
    json!({ "year": 2026, "month": 4, "day": day })
}

fn has_warning(response: &Value, code: &str) -> bool {
    warning_codes(response)
        .iter()
        .any(|warning| warning == code)
}

impl Office {
    /// Starts an office whose services notice a new pack at once.
    async fn open_watching_rules(mut settings: Settings) -> Self {
        settings.destinations.service.refresh_seconds = 0;
        settings.clearance.service.pack_interval_ms = 100;
        Self::open(settings).await
    }

    /// Publishes a rule of Kazakhstan, and moves the clock to 5 March, when that pack is in force.
    async fn publish_rule(&self, rule: &str) {
        Installation(&self.server)
            .schedule_new_version("KZ", rule)
            .await;
        self.server.clock.advance(Duration::days(3));
    }

    pub(super) async fn verify_car(&self, id: &str) -> Value {
        let certificate = text(&self.car(id).await["certificateId"]);
        let qr_text = self.get(&format!("/v1/certificates/{certificate}")).await["qrText"].take();
        self.post("/v1/certificates:verify", json!({ "qrText": qr_text }))
            .await
    }

    async fn read_buyers_page(&self, id: &str) -> String {
        let link = self
            .post(&format!("/v1/cars/{id}/buyerLinks"), json!({}))
            .await;
        let url = format!(
            "{}/console/buyer/{}?lang=en",
            self.server.address,
            text(&link["secret"])
        );
        reqwest::get(url).await.unwrap().text().await.unwrap()
    }
}

async fn certified_car_follows_a_new_age_limit_and_its_trip(settings: Settings) {
    let office = Office::open_watching_rules(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, LICENCE).await;
    let decision = office.get(&format!("/v1/cases/{id}")).await["decision"].take();

    // The voyage takes six days, and the car must arrive by 31 March.
    office.publish_rule(AGE_LIMIT).await;
    let car = office
        .wait_until(&id, |car| has_warning(car, "LAST_DAY_MOVED"))
        .await;
    assert_eq!(car["certificateLastDay"], march(25));

    // Only the voyage gets longer.
    office.move_trip(march(20), april(5)).await;
    let car = office
        .wait_until(&id, |car| has_warning(car, "MISSES_LAST_DAY"))
        .await;
    assert_eq!(car["certificateLastDay"], march(15));
    let verification = office.verify_car(&id).await;
    assert_eq!(verification["verdict"], "VERDICT_VALID");
    assert_eq!(
        verification["alerts"],
        json!(["BORDER_ALERT_MISSES_LAST_DAY"])
    );
    assert_eq!(verification["earlierLastDay"], march(15));
    assert!(
        office
            .read_buyers_page(&id)
            .await
            .contains("leaves China by 2026-03-15")
    );

    office.server.clock.advance(Duration::days(11));
    assert_eq!(office.verify_car(&id).await["verdict"], "VERDICT_REVOKED");
    office
        .wait_for(&id, "certificateState", "STATE_SUSPENDED")
        .await;

    // The car had left in time.
    let exit = json!({ "caseIds": [id], "date": march(14), "declarationNumber": DECLARATION });
    office.post("/v1/cars:batchReportExits", exit).await;
    let case = office.get(&format!("/v1/cases/{id}")).await;
    assert_eq!(case["state"], "CASE_STATE_EXITED");
    assert_eq!(case["suspendedBecause"], Value::Null);
    assert_eq!(case["decision"], decision);
    office.server.stop().await;
}

async fn certificate_is_suspended_while_the_contracts_buyer_may_not_import_the_car(
    settings: Settings,
) {
    let office = Office::open_watching_rules(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, LICENCE).await;
    office.publish_rule(NO_PRIVATE_BUYER).await;

    for (kind, state) in [("individual", "STATE_SUSPENDED"), ("company", "STATE_LIVE")] {
        office.edit_buyer("kind", kind, json!({})).await;
        office.wait_for(&id, "certificateState", state).await;
    }
    office.server.stop().await;
}

async fn ready_and_certified_cars_take_a_newly_required_paper(settings: Settings) {
    let office = Office::open_watching_rules(settings).await;
    let certified = office.prepare_electric_car().await;
    office.certify(&certified, LICENCE).await;
    let [ready] = office.prepare_cars().await;
    office.submit_and_batch(&ready).await;

    office.publish_rule(NEW_PAPER).await;

    let names_paper = |car: &Value| {
        task(car, "DOCUMENTS")
            .to_string()
            .contains("emission-certificate")
    };
    for id in [&certified, &ready] {
        let car = office.wait_until(id, names_paper).await;
        assert_eq!(task(&car, "DOCUMENTS")["state"], "TASK_STATE_TO_DO");

        office.attach(id, &["emission-certificate"]).await;
        let filed = office.car(id).await;
        assert!(!names_paper(&filed), "{filed:#}");
        assert_eq!(filed["caseState"], car["caseState"]);
    }
    let conditions = office.verify_car(&certified).await["conditions"].to_string();
    assert!(
        conditions.contains("An invented paper is needed."),
        "{conditions}"
    );
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn public_check_of_a_car_that_was_left_behind_names_the_used_licence() {
    let folder = TempFolder::fresh();
    let office = Office::open_for_invoices(own_installation(&folder)).await;
    let (_, [shipped, left_behind]) = office.sell_cars().await;
    assert!(!has_warning(
        &office.verify_car(&left_behind).await,
        "LICENCE_USED"
    ));

    office.report_exit(&shipped, DECLARATION).await;

    assert!(has_warning(
        &office.verify_car(&left_behind).await,
        "LICENCE_USED"
    ));
    let page = office.read_buyers_page(&left_behind).await;
    assert!(
        page.contains("Another car has used the export licence") && !page.contains(DECLARATION)
    );
    office.server.stop().await;
    folder.remove();
}
