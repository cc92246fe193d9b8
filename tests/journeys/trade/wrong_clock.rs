//! The office computer's clock is wrong for a while, or the computer was really off for a year.

use serde_json::json;
use time::Duration;
use time::format_description::well_known::Rfc3339;
use tongguan::doctor::examine_all;
use tongguan::{Installation as _, Role, Settings};
use tongguan_language::Language;
use tongguan_storage::{clock_guard, connect};
use tongguan_testkit::noon;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids};

use super::office::{CLERK, Office, text};
use super::yard::{assert_page_says, eventually};
use crate::test_server::{TestServer, run_to_end, tongguan_command};

on_both_databases! { crate::trade::on_own_installation;
    theft_suspends_a_certificate_after_a_clock_that_was_eight_hours_ahead,
    morning_in_the_wrong_year_does_no_lasting_harm,
    clock_is_corrected_while_the_program_runs,
    cases_expire_after_a_day_of_work_if_the_year_is_right,
}

const YEAR: Duration = Duration::days(365);

/// A clock that stands still, and that the clock guard watches like a computer's.
pub(super) fn office_computer() -> ClockAndIds {
    ClockAndIds {
        clock: Clock::simulating_system(noon()),
        ids: Ids::random(),
    }
}

impl Office {
    pub(super) async fn open_on_office_computer(settings: &Settings) -> Self {
        let server = TestServer::start_in(office_computer(), settings.clone(), &[]);
        let office = Self::open_on(Box::pin(server).await.unwrap()).await;
        office.complete_for_invoices().await;
        office
    }

    async fn restart_after(mut self, settings: &Settings, jump: Duration) -> Self {
        self.server.restart_after(settings, jump).await;
        self
    }

    async fn assert_doctor_says(&self, settings: &Settings, words: &str) {
        let findings = Box::pin(examine_all(
            settings,
            &[Role::Clearance],
            &self.server.clock,
            Language::English,
        ))
        .await;
        assert!(
            findings
                .iter()
                .any(|finding| finding.message.contains(words)),
            "{findings:#?}"
        );
    }

    /// The exit code of `tongguan verify --offline`, with the trust bundle and the status list that the issuer publishes now.
    async fn verify_offline(&self, settings: &Settings, id: &str) -> i32 {
        let certificate = text(&self.car(id).await["certificateId"]);
        let now = self.server.clock.now().format(&Rfc3339).unwrap();
        let mut fetch = tongguan_command(&settings.data.folder);
        fetch
            .args([
                "certificate",
                &certificate,
                "--server",
                &self.server.address,
                "--folder",
                "files",
            ])
            .env("TONGGUAN_TOKEN", self.server.token_of(CLERK.0, CLERK.1));
        let mut verify = tongguan_command(&settings.data.folder);
        verify.args([
            "verify",
            &format!("files/{certificate}.cose"),
            "--offline",
            "--bundle",
            "files",
            "--at",
            &now,
        ]);

        let verifying = move || {
            let (code, output) = run_to_end(&mut fetch);
            assert_eq!(code, 0, "{output}");
            run_to_end(&mut verify).0
        };
        tokio::task::spawn_blocking(verifying).await.unwrap()
    }
}

async fn theft_suspends_a_certificate_after_a_clock_that_was_eight_hours_ahead(settings: Settings) {
    let office = Office::open_on_office_computer(&settings).await;
    let (_, [stolen_before, stolen_after]) = office.sell_cars().await;
    let office = office.restart_after(&settings, Duration::hours(8)).await;
    office.report_stolen(1).await;
    office
        .wait_for(&stolen_before, "certificateState", "STATE_SUSPENDED")
        .await;

    let office = office.restart_after(&settings, Duration::hours(-8)).await;
    office.report_stolen(2).await;

    office
        .wait_for(&stolen_after, "certificateState", "STATE_SUSPENDED")
        .await;
    office
        .assert_doctor_says(&settings, "The clock went back, from 2026-03-02 20:00")
        .await;
    office.server.stop().await;
}

async fn morning_in_the_wrong_year_does_no_lasting_harm(mut settings: Settings) {
    settings.gateway.service.keep_events_days = 30;
    let office = Office::open_on_office_computer(&settings).await;
    let (_, [stolen, honest]) = office.sell_cars().await;
    let events = office.count_vehicle_events().await;

    let office = office.restart_after(&settings, YEAR).await;
    office.report_stolen(1).await;
    eventually(async || {
        // A case whose expiry is held is looked at when its lease ends.
        office.server.clock.advance(Duration::seconds(10));
        let case = office.get(&format!("/v1/cases/{stolen}")).await;
        case["suspendedBecause"]
            .is_string()
            .then_some(())
            .ok_or(case.to_string())
    })
    .await;
    assert_eq!(
        office.verify_car(&honest).await["verdict"],
        "VERDICT_EXPIRED"
    );
    office
        .assert_doctor_says(&settings, "The clock has jumped ahead")
        .await;
    eventually(async || {
        let caller = office.get("/v1/caller").await;
        (caller["installation"]["clockJumped"] == json!(true))
            .then_some(())
            .ok_or(caller.to_string())
    })
    .await;
    assert_page_says(
        office.open_console_in_chinese().await.get("/console").await,
        "校正电脑日期",
    )
    .await;

    let office = office
        .restart_after(&settings, Duration::hours(3) - YEAR)
        .await;
    assert_eq!(
        office.car(&honest).await["caseState"],
        "CASE_STATE_CERTIFIED"
    );
    assert_eq!(
        office.car(&stolen).await["certificateState"],
        "STATE_SUSPENDED"
    );
    assert_eq!(
        office.verify_offline(&settings, &honest).await,
        crate::verified::DOUBT
    );
    assert_eq!(office.verify_offline(&settings, &stolen).await, 1);
    assert!(office.count_vehicle_events().await >= events.max(1));
    office.server.stop().await;
}

async fn clock_is_corrected_while_the_program_runs(settings: Settings) {
    let office = Office::open_on_office_computer(&settings).await;
    let (_, [stolen_before, stolen_after]) = office.sell_cars().await;
    office.server.clock.advance(Duration::hours(8));
    office.report_stolen(1).await;
    office
        .wait_for(&stolen_before, "certificateState", "STATE_SUSPENDED")
        .await;

    office.server.clock.advance(Duration::hours(-8));
    let console = office.open_console_in_chinese().await;
    let form = format!("/console/cars/details?case={stolen_after}");
    assert_page_says(
        console.get(&format!("/console/cars/{stolen_after}")).await,
        &form,
    )
    .await;
    console
        .post(
            &form,
            &format!("case={stolen_after}&police_status=C&police_status:{stolen_after}=C"),
        )
        .await;

    office
        .wait_for(&stolen_after, "certificateState", "STATE_SUSPENDED")
        .await;
    office.server.stop().await;
}

async fn cases_expire_after_a_day_of_work_if_the_year_is_right(settings: Settings) {
    let office = Office::open_on_office_computer(&settings).await;
    let (_, [id]) = office.sell_cars().await;
    let office = office.restart_after(&settings, YEAR).await;

    // The process stores the time once a minute.
    let database = connect(&settings.database(Role::Clearance)).await.unwrap();
    for _ in 0..clock_guard::HOLD.whole_minutes() {
        office.server.clock.advance(Duration::MINUTE);
        clock_guard::observe(&database, office.server.clock.now())
            .await
            .unwrap();
    }
    office.server.clock.advance(Duration::hours(1));

    office
        .wait_for(&id, "caseState", "CASE_STATE_EXPIRED")
        .await;
    office.server.stop().await;
}
