//! After the border: timed reminders of the deregistration, scores, and the figures of supervision.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::google::r#type::Date;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};

use crate::test_env::{CUSTOMS, EXPORTER, EXPORTER_CODE, TestEnv, VIN, date};

on_every_database! { tongguan_clearance::migrations();
    the_exporter_is_reminded_before_the_last_day_and_once_after_it,
    deregistration_deadline_starts_at_use_even_without_a_recorded_exit,
    deregistration_stops_reminders_and_counts_in_the_score,
    a_deregistration_is_dated_between_the_exit_and_today,
    deregistration_without_a_recorded_exit_counts_from_the_use,
    a_deregistration_in_the_registry_ends_the_case,
    deregistration_before_the_exit_is_reported_and_keeps_the_case_open,
    statistics_report_category_powertrain_value_age_and_clearing_time,
}

impl TestEnv {
    /// A case whose certificate was used.
    pub(crate) async fn case_with_used_certificate(&self) -> String {
        let (case_id, certificate_id) = self.certified_case().await;
        self.use_certificate(certificate_id).await;
        case_id
    }

    async fn use_certificate(&self, certificate_id: String) {
        let reservation = self
            .reserve_certificate(&certificate_id, "310120260000000001")
            .await
            .unwrap();
        let consume = pb::ConsumeCertificateRequest {
            accept_test: true,
            certificate_id,
            reservation_id: reservation.reservation_id,
            ..Default::default()
        };
        self.client
            .clone()
            .consume_certificate(self.request_as(CUSTOMS, consume))
            .await
            .unwrap();
    }

    /// Deregisters the vehicle in the registry, which sends an event.
    fn deregister_in_registry(&self, day: Date) {
        let mut script = self.mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().deregistered = Some(day);
        script.vehicle_events.push(VIN.into());
    }

    /// Records the exit of a case's car.
    pub(crate) async fn record_exit_on(
        &self,
        case_id: &str,
        day: Date,
    ) -> Result<pb::Case, Status> {
        let exit = pb::RecordExitRequest {
            case_id: case_id.into(),
            date: Some(day),
            declaration_number: "310120260000000001".into(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let left = client.record_exit(self.request_as(CUSTOMS, exit)).await;
        left.map(Response::into_inner)
    }

    /// A case whose car left on 10 March 2026.
    pub(crate) async fn exited_case(&self) -> String {
        let case_id = self.case_with_used_certificate().await;
        self.clock.advance(time::Duration::days(8));
        self.record_exit_on(&case_id, date(2026, 3, 10))
            .await
            .unwrap();
        case_id
    }
}

async fn the_exporter_is_reminded_before_the_last_day_and_once_after_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    // Exit on 10 March: to be deregistered by 10 May.
    let case_id = env.exited_case().await;
    env.clock.advance(time::Duration::days(32)); // 11 April
    let first = env.wait_for_event(&case_id, "DEREGISTRATION_DUE").await;
    assert!(first.reason.starts_with("29 days"), "{}", first.reason);
    env.clock.advance(time::Duration::days(31)); // 12 May: two reminders were slept through, one is overdue
    let over = env.wait_for_event(&case_id, "DEREGISTRATION_OVERDUE").await;
    assert_eq!(over.version, first.version + 1);
    assert!(over.reason.contains("2 days ago"), "{}", over.reason);
    let case = env.get_case(&case_id).await;
    assert_eq!(case.state(), pb::CaseState::Exited);
}

async fn deregistration_deadline_starts_at_use_even_without_a_recorded_exit(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await; // On 2 March.
    env.clock.advance(time::Duration::DAY);
    env.use_certificate(certificate_id).await;
    let open = async || {
        let list = pb::ListOpenMovementsRequest::default();
        let mut client = env.client.clone();
        let open = client
            .list_open_movements(env.request_as(EXPORTER, list))
            .await;
        let open = open.unwrap().into_inner().movements.remove(0);
        (open.exited, open.deregister_by)
    };
    assert_eq!(open().await, (None, Some(date(2026, 5, 3))));

    env.clock.advance(time::Duration::days(32)); // 4 April
    let event = env.wait_for_event(&case_id, "DEREGISTRATION_DUE").await;
    assert!(event.reason.starts_with("29 days"), "{}", event.reason);

    let before = env.record_exit_on(&case_id, date(2026, 3, 1)).await;
    assert_eq!(before.unwrap_err().code(), Code::InvalidArgument);

    // The certificate's use was recorded in the morning, and the car left in the evening.
    let left = env
        .record_exit_on(&case_id, date(2026, 3, 2))
        .await
        .unwrap();
    assert_eq!(left.state(), pb::CaseState::Exited);
    let day = Some(date(2026, 3, 2));
    assert_eq!(open().await, (day, Some(date(2026, 5, 2))));
}

async fn deregistration_stops_reminders_and_counts_in_the_score(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.exited_case().await;
    let closed = env.deregister(&case_id, date(2026, 3, 10)).await.unwrap();
    env.clock.advance(time::Duration::days(90));
    let list = pb::ListOpenMovementsRequest {
        exporter_code: EXPORTER_CODE.into(),
        ..Default::default()
    };
    let open = env
        .client
        .clone()
        .list_open_movements(env.request_as(EXPORTER, list))
        .await;
    let open = open.unwrap().into_inner();
    assert!(open.movements.is_empty());
    assert_eq!(
        (open.scores[0].closed_in_time, open.scores[0].score_percent),
        (1, Some(100.0))
    );
    assert_eq!(env.get_case(&case_id).await.version, closed.version);
}

async fn a_deregistration_is_dated_between_the_exit_and_today(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.exited_case().await; // On 10 March.
    env.clock.advance(time::Duration::days(5));
    for day in [9, 16] {
        let refused = env
            .deregister(&case_id, date(2026, 3, day))
            .await
            .unwrap_err();
        assert_eq!(refused.field_violations[0].field, "date", "{day} March");
    }
    assert_eq!(env.get_case(&case_id).await.state(), pb::CaseState::Exited);
    let closed = env.deregister(&case_id, date(2026, 3, 15)).await.unwrap();
    assert_eq!(closed.state(), pb::CaseState::Deregistered);

    // A repetition succeeds, but another number is not dropped in silence.
    env.deregister(&case_id, date(2026, 3, 15)).await.unwrap();
    let other_number = pb::BatchReportDeregistrationsRequest {
        document: "注销 000002".into(),
        ..crate::test_env::deregistration_request(&case_id, date(2026, 3, 15))
    };
    let mut trade = env.trade.clone();
    let reported = trade.batch_report_deregistrations(env.request_as(EXPORTER, other_number));
    let problem = reported
        .await
        .unwrap()
        .into_inner()
        .results
        .remove(0)
        .problem;
    assert_eq!(Code::from(problem.unwrap().code), Code::FailedPrecondition);
}

async fn deregistration_without_a_recorded_exit_counts_from_the_use(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.case_with_used_certificate().await; // On 2 March.
    let next = env.get_case(&case_id).await.next.into_iter();
    let next: Vec<String> = next.map(|step| step.event).collect();
    assert_eq!(next, ["EXIT", "DEREGISTER", "UNDO_USE"]);
    let early = env
        .deregister(&case_id, date(2026, 3, 1))
        .await
        .unwrap_err();
    assert_eq!(Code::from(early.code), Code::InvalidArgument);
    let closed = env.deregister(&case_id, date(2026, 3, 2)).await.unwrap();
    assert_eq!(closed.state(), pb::CaseState::Deregistered);
}

async fn a_deregistration_in_the_registry_ends_the_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.case_with_used_certificate().await; // On 2 March.
    env.clock.advance(time::Duration::days(5));
    let day = date(2026, 3, 6);
    env.deregister_in_registry(day);
    let event = env.wait_for_event(&case_id, "DEREGISTERED").await;
    assert_eq!(event.actor, "system");

    // Customs records the exit last; the exit is still stored, once.
    let left = env
        .record_exit_on(&case_id, date(2026, 3, 3))
        .await
        .unwrap();
    assert_eq!(left.state(), pb::CaseState::Deregistered);
    assert_eq!(
        (left.deregistered, left.exited),
        (Some(day), Some(date(2026, 3, 3)))
    );
    assert!(left.next.is_empty());

    let twice = env
        .record_exit_on(&case_id, date(2026, 3, 3))
        .await
        .unwrap_err();
    assert_eq!(twice.code(), Code::FailedPrecondition);
}

async fn deregistration_before_the_exit_is_reported_and_keeps_the_case_open(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.exited_case().await; // On 10 March.
    env.deregister_in_registry(date(2026, 3, 9));
    let event = env
        .wait_for_event(&case_id, "EVIDENCE_CHANGED_AFTER_USE")
        .await;
    assert!(event.reason.contains("before it left"), "{}", event.reason);
    assert_eq!(env.get_case(&case_id).await.state(), pb::CaseState::Exited);
}

async fn statistics_report_category_powertrain_value_age_and_clearing_time(db: Database) {
    let env = TestEnv::with_database(db).await;
    {
        // 180 days before the application on 2 March 2026, so still inside the limit.
        let mut script = env.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.first_registered = Some(date(2025, 9, 3));
        details.manufactured = Some(date(2025, 8, 0));
    }
    let case_id = env.open_case().await;
    for mut document in crate::test_env::required_documents() {
        if let Some(says) = &mut document.statements
            && says.first_registered.is_some()
        {
            says.first_registered = Some(date(2025, 9, 3));
        }
        env.attach_document(&case_id, document).await.unwrap();
    }
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.clock.advance(time::Duration::days(3));
    env.record_licence(&batch_id).await.unwrap();
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let ask = pb::GetStatisticsRequest {
        from: Some(date(2026, 3, 1)),
        until: Some(date(2026, 3, 31)),
    };
    let figures = env
        .client
        .clone()
        .get_statistics(env.request_as(EXPORTER, ask))
        .await;
    let figures = figures.unwrap().into_inner();
    let row = &figures.rows[0];
    assert_eq!(
        (row.month.as_str(), row.destination.as_str()),
        ("2026-03", "KZ")
    );
    assert_eq!(
        (row.category.as_str(), row.powertrain.as_str()),
        ("M1", "ICE")
    );
    assert_eq!(
        (row.cases, row.certified, row.value_usd, row.young),
        (1, 1, 9_800, 1)
    );
    assert_eq!(figures.young_percent, Some(100.0));
    assert_eq!(
        figures.median_time_to_clear.unwrap().seconds,
        3 * 86_400,
        "from first submission to certificate"
    );

    // An expired certificate still counts as issued.
    env.clock.advance(time::Duration::days(200));
    env.wait_for_state(&case_id, pb::CaseState::Expired).await;
    let ask = env.request_as(EXPORTER, pb::GetStatisticsRequest::default());
    let figures = env.client.clone().get_statistics(ask).await;
    assert_eq!(figures.unwrap().into_inner().rows[0].certified, 1);

    let earlier = pb::GetStatisticsRequest {
        until: Some(date(2026, 2, 1)),
        ..Default::default()
    };
    let none = env
        .client
        .clone()
        .get_statistics(env.request_as(EXPORTER, earlier))
        .await;
    assert!(none.unwrap().into_inner().rows.is_empty());
}
