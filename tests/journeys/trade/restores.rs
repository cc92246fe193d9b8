//! A company goes on after its data, or those of one service, went back in time.

use serde_json::json;
use time::Duration;
use tongguan::backup::{create_backup, restore_backup};
use tongguan::doctor::examine_all;
use tongguan::{Installation as _, Role, Settings};
use tongguan_access::{Grant, Role as Actor};
use tongguan_clearance::restored::{
    ask_for_next_numbers, check_all_cars_again, resume_issuing, suspend_issuing,
};
use tongguan_language::Language;
use tongguan_storage::{connect, losses};
use tongguan_testkit::databases::postgres_database;
use tongguan_vocabulary::{ClockAndIds, Ids};

use super::invoices::numbered_car;
use super::office::{EXPORTER, Office, refusal_of, vin_of};
use super::yard::{DECLARATION, assert_page_says, eventually, items, yard_car};
use super::{TempFolder, own_installation};
use crate::test_server::TestServer;

on_both_databases! { crate::trade::on_own_installation;
    registry_that_went_back_is_noticed_and_followed_again,
    resold_car_gets_no_number_from_an_unconfirmed_series,
    restored_copy_uses_nothing_until_it_is_released_and_then_asks_for_the_next_number,
}

impl Office {
    pub(super) async fn report_stolen(&self, number: usize) {
        self.post(
            &format!("/v1/vehicles/{}:recordStatus", vin_of(&yard_car(number))),
            json!({ "letters": ["C"] }),
        )
        .await;
    }

    async fn count_registry_versions(&self) -> usize {
        let page = self.get("/v1/vehicles").await;
        items(&page["vehicles"])
            .iter()
            .map(|vehicle| {
                vehicle["version"]
                    .as_str()
                    .unwrap()
                    .parse::<usize>()
                    .unwrap()
            })
            .sum()
    }

    /// Lets an authority read a vehicle, and returns how many of its calls the tenant's audit log has then.
    async fn count_audited_looks_after_one_more(&self) -> usize {
        let grant = Grant::new("commerce".parse().unwrap(), "chen-of-commerce")
            .role(Actor::LicenceOfficer)
            .person();
        let url = format!(
            "{}/v1/vehicles/{}",
            self.server.address,
            vin_of(&yard_car(1))
        );
        reqwest::Client::new()
            .get(url)
            .bearer_auth(self.server.suite.access.mint_token(&grant))
            .send()
            .await
            .unwrap();

        let log = self
            .get_as(
                (Actor::Auditor, EXPORTER),
                "/v1/audit/entries?pageSize=1000",
            )
            .await;
        items(&log["entries"])
            .iter()
            .filter(|entry| entry.to_string().contains("chen-of-commerce"))
            .count()
    }

    pub(super) async fn count_vehicle_events(&self) -> usize {
        let page = self.get("/v1/events?pageSize=500").await;
        items(&page["events"])
            .iter()
            .filter(|event| event["subject"].to_string().contains("vehicles/"))
            .count()
    }

    async fn wait_for_vehicle_events(&self, expected: usize) {
        eventually(async || {
            let count = self.count_vehicle_events().await;
            (count == expected)
                .then_some(())
                .ok_or(format!("{count} events of {expected}"))
        })
        .await;
    }
}

/// Lets the registry use an empty database, which has no marker.
async fn give_registry_new_database(settings: &mut Settings, name: &str) {
    let url = &mut settings.registry.database.url;
    *url = if url.starts_with("postgres") {
        postgres_database().await
    } else {
        format!("sqlite://{}/{name}.db", settings.data.folder.display())
    };
}

async fn registry_that_went_back_is_noticed_and_followed_again(mut settings: Settings) {
    give_registry_new_database(&mut settings, "first").await;
    let mut office = Office::open_for_invoices(settings.clone()).await;
    let (_, [stolen_before, stolen_after]) = office.sell_cars().await;
    let copy = settings.data.folder.join("copy");
    let manifest = create_backup(&settings, &[Role::Registry], &copy, "2026-03-02T04:00:00Z")
        .await
        .unwrap();
    let events = office.count_registry_versions().await;
    office.report_stolen(1).await;
    office
        .wait_for(&stolen_before, "certificateState", "STATE_SUSPENDED")
        .await;
    let events_of_theft = office.count_registry_versions().await - events;
    office
        .wait_for_vehicle_events(events + events_of_theft)
        .await;
    assert_eq!(office.count_audited_looks_after_one_more().await, 1);

    let clock = office.server.clock.clone();
    office.server.stop().await;
    give_registry_new_database(&mut settings, "second").await;
    restore_backup(&settings, &copy, &manifest)
        .await
        .unwrap()
        .finish()
        .unwrap();
    clock.advance(Duration::minutes(10));
    let world = ClockAndIds {
        clock: clock.clone(),
        ids: Ids::random(),
    };
    office.server = Box::pin(TestServer::start_in(world, settings.clone(), &[]))
        .await
        .unwrap();
    office.report_stolen(2).await;

    office
        .wait_for(&stolen_after, "certificateState", "STATE_SUSPENDED")
        .await;
    office
        .wait_for_vehicle_events(events + 2 * events_of_theft)
        .await;
    assert_eq!(office.count_audited_looks_after_one_more().await, 2);
    for follower in [Role::Clearance, Role::Gateway] {
        let findings = Box::pin(examine_all(
            &settings,
            &[follower],
            &clock,
            Language::English,
        ))
        .await;
        assert!(
            findings
                .iter()
                .any(|finding| finding.message.starts_with("registry went back in time")),
            "{findings:?}"
        );
    }
    assert_eq!(
        office.car(&stolen_before).await["certificateState"],
        "STATE_SUSPENDED"
    );

    let database = connect(&settings.database(Role::Clearance)).await.unwrap();
    losses::acknowledge(&database).await.unwrap();
    check_all_cars_again(&database).await.unwrap();
    // A mark that was lost is like one that was removed.
    office.permit(&stolen_before).await;
    office
        .wait_for(&stolen_before, "certificateState", "STATE_LIVE")
        .await;

    // This event has the version of the lost one.
    office.report_stolen(1).await;
    office
        .wait_for_vehicle_events(events + 3 * events_of_theft)
        .await;

    // A registry with a configuration of its own can lose events that clearance never read.
    losses::acknowledge(&database).await.unwrap();
    let registry = connect(&settings.database(Role::Registry)).await.unwrap();
    losses::record(&registry, "registry", clock.now())
        .await
        .unwrap();
    office
        .server
        .restart_after(&settings, Duration::minutes(10))
        .await;
    eventually(async || {
        let known = losses::list(&database).await.unwrap();
        known
            .first()
            .map(drop)
            .ok_or("clearance knows of no loss".to_owned())
    })
    .await;
    office.server.stop().await;
}

async fn resold_car_gets_no_number_from_an_unconfirmed_series(settings: Settings) {
    let office = Office::open_for_invoices(settings.clone()).await;
    let resold = office.take_on_for_invoice(&numbered_car(1)).await;
    let staying = office.take_on_for_invoice(&numbered_car(2)).await;
    office.issue("invoice", &[&resold, &staying]).await;
    let database = connect(&settings.database(Role::Clearance)).await.unwrap();
    let now = office.server.clock.now();

    // The copy revises nothing, so the car is still on the invoice of its first sale.
    suspend_issuing(&database, now).await.unwrap();
    ask_for_next_numbers(&database, now).await.unwrap();
    let resold = office.sell_again(&resold).await;
    resume_issuing(&database).await.unwrap();
    let refused = office.try_to_issue_invoice(&[&resold]).await;

    assert!(
        refused.to_string().contains("restored from a backup"),
        "{refused}"
    );
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/1"]);
    office.server.stop().await;
}

async fn restored_copy_uses_nothing_until_it_is_released_and_then_asks_for_the_next_number(
    settings: Settings,
) {
    let office = Office::open_for_invoices(settings.clone()).await;
    let (_, [certified]) = office.sell_cars().await;
    let by_program = office.take_on_for_invoice(&numbered_car(7)).await;
    let by_clerk = office.take_on_for_invoice(&numbered_car(8)).await;
    let console = office.open_console_in_chinese().await;
    let database = connect(&settings.database(Role::Clearance)).await.unwrap();
    let now = office.server.clock.now();

    suspend_issuing(&database, now).await.unwrap();
    assert_eq!(
        ask_for_next_numbers(&database, now).await.unwrap()[0].invoice,
        "HY-{year}-0042"
    );
    assert_eq!(
        refusal_of(&office.try_to_issue_invoice(&[&by_program]).await),
        "RESTORED_COPY"
    );
    office.edit_buyer("address", "Астана", json!({})).await;
    let invoice = office.review_invoices().await.remove(0);
    let revision = office
        .post_as(
            super::office::CLERK,
            "/v1/papers:issue",
            json!({ "paperId": invoice["paperId"] }),
        )
        .await;
    assert_eq!(refusal_of(&revision), "RESTORED_COPY", "{invoice}");
    assert_eq!(
        office.report_exit(&certified, DECLARATION).await["results"][0]["problem"]["reason"],
        "ERROR_REASON_RESTORED_COPY"
    );
    eventually(async || {
        let caller = office.get("/v1/caller").await;
        (caller["installation"]["restoredCopy"] == true)
            .then_some(())
            .ok_or(caller.to_string())
    })
    .await;
    assert_page_says(console.get("/console").await, "从备份恢复的副本").await;

    resume_issuing(&database).await.unwrap();
    assert!(office.report_exit(&certified, DECLARATION).await["results"][0]["problem"].is_null());

    // Sending the company back as it is confirms nothing. A download gives a draft, and an own number is taken.
    office.complete_for_invoices().await;
    let unconfirmed = office.try_to_issue_invoice(&[&by_program]).await;
    assert!(
        unconfirmed.to_string().contains("restored from a backup"),
        "{unconfirmed}"
    );
    let draft = office
        .post(
            "/v1/papers:print",
            json!({ "kind": "invoice", "caseIds": [by_program] }),
        )
        .await;
    assert!(
        draft["code"].is_null() && draft["paperNumber"].is_null(),
        "{}",
        draft["message"]
    );
    office
        .set_paper_value(&[&by_program], "invoice.number", "HY-2026-0047")
        .await;
    office.try_to_issue_invoice(&[&by_program]).await;

    let issue = format!("kind=invoice&case={by_clerk}&car={by_clerk}");
    let asked = console.post("/console/papers/issue", &issue).await;
    assert_page_says(
        console
            .get(asked.headers()["location"].to_str().unwrap())
            .await,
        "HY-{year}-0042",
    )
    .await;
    console
        .post(
            "/console/company/numbers",
            "company.invoice_series=HY-{year}-0050&company.proforma_series=PI-0001",
        )
        .await;
    console.post("/console/papers/issue", &issue).await;

    let mut invoices = office.list_invoices().await;
    invoices.sort();
    assert_eq!(
        invoices,
        ["HY-2026-0041/0", "HY-2026-0047/0", "HY-2026-0050/0"]
    );

    // After another restore, a program sets the series as it did with version 0.5.0.
    ask_for_next_numbers(&database, now).await.unwrap();
    let mut company = office.get("/v1/company").await;
    company["invoiceSeries"] = json!("HY-{year}-0060");
    office
        .post("/v1/company:save", json!({ "company": company }))
        .await;
    let next_car = office.take_on_for_invoice(&numbered_car(9)).await;
    assert_eq!(
        office.issue("invoice", &[&next_car]).await,
        "HY-2026-0060/0"
    );
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn erased_buyer_is_not_in_the_bytes_of_the_database() {
    const NAME: &str = "Zhetysu Rare Motors LLP";
    let folder = TempFolder::fresh();
    let office = Office::open_for_invoices(own_installation(&folder)).await;
    office.edit_buyer("name", NAME, json!({})).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    office.issue("invoice", &[&id]).await;

    office.edit_buyer("name", "Erased", json!({})).await;
    let erased = office
        .post_as(
            (Actor::Operator, EXPORTER),
            "/v1/cars:batchEraseBuyers",
            json!({ "caseIds": [id] }),
        )
        .await;
    office.server.stop().await;

    let bytes = std::fs::read(folder.0.join("clearance.db")).unwrap();
    assert!(!String::from_utf8_lossy(&bytes).contains(NAME), "{erased}");
    folder.remove();
}
