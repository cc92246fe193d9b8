//! Inspection bodies: accreditation on the test date, and the effect of a suspension on accepted reports.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::corrections::correction_request;
use crate::reviews::review_anomaly;
use crate::test_env::{
    OTHER_VIN, STATION_CREDIT_CODE, TestEnv, VIN, assert_refused, date, passing_report,
    sample_station,
};

on_every_database! { tongguan_inspection::migrations();
    inspection_body_is_registered_once_and_read_back,
    accreditation_must_be_valid_on_the_test_date,
    report_outside_the_accredited_categories_is_refused,
    suspension_puts_reports_of_its_period_under_review,
    suspension_that_was_a_mistake_is_taken_back_wholly,
    correction_by_a_suspended_inspection_body_is_put_under_review,
    report_is_refused_if_its_body_is_suspended_before_the_commit,
    inspection_body_update_with_a_stale_etag_is_refused,
    inspection_body_cannot_act_for_another_organisation,
    inspection_bodies_are_listed_in_pages,
}

async fn inspection_body_is_registered_once_and_read_back(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    assert_eq!(env.register_station().await, body, "the same request id");

    let get = pb::GetBodyRequest {
        id: body.id.clone(),
    };
    let read = env
        .client
        .clone()
        .get_body(env.request(get))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(read, body);
    assert_eq!(read.accreditations, sample_station().accreditations);

    let again = pb::RegisterBodyRequest {
        request_id: "another".into(),
        body: Some(sample_station()),
        tenant: String::new(),
    };
    let response = env.client.clone().register_body(env.request(again)).await;
    assert_refused(response, Code::AlreadyExists, "ALREADY_EXISTS");
}

async fn accreditation_must_be_valid_on_the_test_date(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut early = passing_report(&body, "R-1", VIN);
    early.date = Some(date(2024, 12, 31));

    assert_refused(
        env.submit(early).await,
        Code::FailedPrecondition,
        "BODY_NOT_ACCREDITED",
    );

    // The accreditation has ended by now, but was valid on the test date.
    env.clock.advance(time::Duration::days(400));
    env.submit(passing_report(&body, "R-2", VIN)).await.unwrap();

    let mut late = passing_report(&body, "R-3", VIN);
    late.date = Some(date(2027, 1, 1));
    assert_refused(
        env.submit(late).await,
        Code::FailedPrecondition,
        "BODY_NOT_ACCREDITED",
    );
}

async fn report_outside_the_accredited_categories_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut van = passing_report(&body, "R-1", VIN);
    van.standard = "WM/T 9-2022".into();
    van.vehicle.as_mut().unwrap().category = common::VehicleCategory::N2.into();

    assert_refused(
        env.submit(van).await,
        Code::FailedPrecondition,
        "BODY_NOT_ACCREDITED",
    );
}

fn suspension_request(id: &str, from: i32, until: Option<i32>) -> pb::SuspendBodyRequest {
    pb::SuspendBodyRequest {
        id: id.into(),
        suspension: Some(pb::Suspension {
            from: Some(date(2026, 2, from)),
            until: until.map(|day| date(2026, 2, day)),
            reason: "forged protocols".into(),
            by_authority: false,
        }),
        ..Default::default()
    }
}

async fn suspension_puts_reports_of_its_period_under_review(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut before = passing_report(&body, "R-1", VIN);
    before.date = Some(date(2026, 2, 10));
    let before = env.submit(before).await.unwrap();
    let inside = env
        .submit(passing_report(&body, "R-2", OTHER_VIN))
        .await
        .unwrap();

    let suspended = env
        .client
        .clone()
        .suspend_body(env.request(suspension_request(&body.id, 20, None)))
        .await
        .unwrap()
        .into_inner();

    assert_eq!(suspended.suspensions.len(), 1);
    assert!(!env.get_inspection(&before.id).await.under_review);
    assert!(env.get_inspection(&inside.id).await.under_review);
    let queued = env.list_anomalies().await;
    assert_eq!(queued.len(), 1);
    assert_eq!(
        (queued[0].kind(), &queued[0].inspection),
        (pb::anomaly::Kind::BodySuspended, &inside.id)
    );

    assert_refused(
        env.submit(passing_report(&body, "R-3", VIN)).await,
        Code::FailedPrecondition,
        "BODY_NOT_ACCREDITED",
    );
    let mut dated_back = passing_report(&body, "R-3", VIN);
    dated_back.date = Some(date(2026, 2, 19));
    let response = env.submit(dated_back).await;
    assert_refused(response, Code::FailedPrecondition, "BODY_NOT_ACCREDITED");
    assert_eq!(env.event_kinds().await.last().unwrap(), "BODY_SUSPENDED");

    // With a last day, the same suspension no longer covers the test of the 27th.
    env.client
        .clone()
        .suspend_body(env.request(suspension_request(&body.id, 20, Some(25))))
        .await
        .unwrap();
    assert!(!env.get_inspection(&inside.id).await.under_review);
    env.submit(passing_report(&body, "R-3", VIN)).await.unwrap();
    assert_eq!(
        env.list_anomalies().await.len(),
        1,
        "the queue keeps what it had"
    );
}

async fn suspension_that_was_a_mistake_is_taken_back_wholly(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut report = passing_report(&body, "R-1", VIN);
    report.date = Some(date(2026, 2, 20));
    let of_first_day = env.submit(report).await.unwrap();
    let suspend = async |undo| {
        let request = pb::SuspendBodyRequest {
            undo,
            ..suspension_request(&body.id, 20, None)
        };
        env.client.clone().suspend_body(env.request(request)).await
    };
    suspend(false).await.unwrap();
    assert!(env.get_inspection(&of_first_day.id).await.under_review);

    let restored = suspend(true).await.unwrap().into_inner();

    assert_eq!(restored.suspensions, []);
    assert!(!env.get_inspection(&of_first_day.id).await.under_review);
    assert_eq!(
        suspend(true).await.unwrap_err().code(),
        Code::InvalidArgument
    );
}

async fn correction_by_a_suspended_inspection_body_is_put_under_review(db: Database) {
    use pb::anomaly::{Kind, State};
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let tested = |number: &str, day: i32| {
        let mut report = passing_report(&body, number, VIN);
        report.date = Some(date(2026, 2, day));
        report
    };
    let first = env.submit(tested("R-1", 10)).await.unwrap();

    let mut client = env.client.clone();
    let suspended = client.suspend_body(env.request(suspension_request(&body.id, 20, None)));
    suspended.await.unwrap();

    let inside = correction_request(&first.id, tested("R-2", 20));
    let response = client.supersede_inspection(env.request(inside)).await;
    assert_refused(response, Code::FailedPrecondition, "BODY_NOT_ACCREDITED");

    let request = correction_request(&first.id, tested("R-2", 10));
    let response = client.supersede_inspection(env.request(request)).await;
    let second = response.unwrap().into_inner();
    assert!(second.under_review);

    // The end of the suspension does not replace the review of the report.
    let ended = client.suspend_body(env.request(suspension_request(&body.id, 20, Some(25))));
    ended.await.unwrap();
    assert!(env.get_inspection(&second.id).await.under_review);
    let queued = env.list_anomalies().await.remove(0);
    assert_eq!(
        (queued.kind(), &queued.inspection, queued.holds),
        (Kind::CorrectedInSuspension, &second.id, true)
    );

    let reviewed = review_anomaly(&env, &queued.id, State::Dismissed, "").await;
    assert!(!reviewed.unwrap().holds);
    assert!(!env.get_inspection(&second.id).await.under_review);
}

async fn report_is_refused_if_its_body_is_suspended_before_the_commit(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut client = env.client.clone();
    let request = env.request(suspension_request(&body.id, 1, None));
    env.fake_registry.run_during_next_call(async move {
        client.suspend_body(request).await.unwrap();
    });

    let response = env.submit(passing_report(&body, "R-1", VIN)).await;
    assert_refused(response, Code::FailedPrecondition, "BODY_NOT_ACCREDITED");
    assert_eq!(env.count_inspections().await, 0);
}

async fn inspection_body_update_with_a_stale_etag_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let amended = |etag: &str| pb::UpdateBodyRequest {
        body: Some(pb::InspectionBody {
            name: "Test station, second hall".into(),
            etag: etag.into(),
            ..body.clone()
        }),
        update_mask: Some(tongguan_api::FieldMask {
            paths: vec!["name".into()],
        }),
        ..Default::default()
    };

    let after = env
        .client
        .clone()
        .update_body(env.request(amended(&body.etag)))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(after.name, "Test station, second hall");
    assert_eq!(after.accreditations, body.accreditations);

    let response = env
        .client
        .clone()
        .update_body(env.request(amended(&body.etag)))
        .await;
    assert_refused(response, Code::Aborted, "ETAG_MISMATCH");
}

async fn inspection_body_cannot_act_for_another_organisation(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let request = pb::SubmitInspectionRequest {
        report: Some(passing_report(&body, "R-1", VIN)),
        ..Default::default()
    };

    let rival = env.request_of_body("91110000MA1K000009", request.clone());
    let response = env.client.clone().submit_inspection(rival).await;
    assert_refused(response, Code::PermissionDenied, "NOT_THE_BODY");

    let stored = env
        .client
        .clone()
        .submit_inspection(env.request_of_body(STATION_CREDIT_CODE, request))
        .await
        .unwrap()
        .into_inner();

    let withdrawal = pb::WithdrawInspectionRequest {
        id: stored.id,
        reason: "mine".into(),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .withdraw_inspection(env.request_of_body("91110000MA1K000009", withdrawal))
        .await;
    assert_refused(response, Code::PermissionDenied, "NOT_THE_BODY");

    let response = env
        .client
        .clone()
        .suspend_body(
            env.request_of_body(STATION_CREDIT_CODE, suspension_request(&body.id, 1, None)),
        )
        .await;
    assert_refused(response, Code::PermissionDenied, "SCOPE_MISSING");
}

async fn inspection_bodies_are_listed_in_pages(db: Database) {
    let env = TestEnv::start(db).await;
    for number in 1..=3 {
        let body = pb::InspectionBody {
            organisation: format!("91310000MA1K00000{number}"),
            ..sample_station()
        };
        let request = pb::RegisterBodyRequest {
            request_id: String::new(),
            body: Some(body),
            tenant: String::new(),
        };
        env.client
            .clone()
            .register_body(env.request(request))
            .await
            .unwrap();
    }

    let mut request = pb::ListBodiesRequest {
        page_size: 2,
        ..Default::default()
    };
    let first = env
        .client
        .clone()
        .list_bodies(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();
    request.page_token = first.next_page_token;
    let second = env
        .client
        .clone()
        .list_bodies(env.request(request))
        .await
        .unwrap()
        .into_inner();

    assert_eq!((first.bodies.len(), second.bodies.len()), (2, 1));
    assert_eq!(second.next_page_token, "");

    let only = pb::ListBodiesRequest {
        organisation: STATION_CREDIT_CODE.into(),
        ..Default::default()
    };
    let bodies = env
        .client
        .clone()
        .list_bodies(env.request(only))
        .await
        .unwrap()
        .into_inner()
        .bodies;
    assert_eq!(bodies.len(), 1);
}
