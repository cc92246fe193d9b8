//! The review queue: decisions of reviewers, their effect on inspections, and the events about them.

use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};
use tonic_types::StatusExt;

use crate::test_env::{
    OTHER_VIN, STATION_CREDIT_CODE, TestEnv, VIN, assert_refused, date, odometer, passing_report,
};

on_every_database! { tongguan_inspection::migrations();
    a_confirmed_anomaly_puts_the_inspection_under_review,
    reviews_are_added_and_never_changed,
    reviewer_can_clear_a_report_from_a_suspended_inspection_body,
    ending_a_suspension_dismisses_its_open_anomalies,
    anomalies_are_filtered_by_review_state_and_time,
    inspection_body_cannot_review_its_own_anomaly,
    officer_of_a_company_reviews_an_anomaly_whose_report_names_no_client,
    inspections_are_filtered_by_validity_date,
}

use pb::anomaly::State;

pub(crate) async fn review_anomaly(
    env: &TestEnv,
    id: &str,
    verdict: State,
    key: &str,
) -> Result<pb::Anomaly, Status> {
    let request = pb::ResolveAnomalyRequest {
        request_id: key.into(),
        id: id.into(),
        verdict: verdict.into(),
        reason: format!("looked at it: {verdict:?}"),
    };
    let response = env
        .client
        .clone()
        .resolve_anomaly(env.request(request))
        .await?;
    Ok(response.into_inner())
}

/// Returns an inspection with a lower odometer reading than the registry's, and its anomaly.
async fn submit_odometer_rollback(env: &TestEnv) -> (pb::Inspection, pb::Anomaly) {
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.vehicle.as_mut().unwrap().odometer = Some(odometer(60_000));
    let stored = env.submit(sent).await.unwrap();
    let anomaly = env.list_anomalies().await.remove(0);
    assert_eq!((anomaly.state(), anomaly.reviews.len()), (State::Open, 0));
    (stored, anomaly)
}

async fn list_ids(env: &TestEnv, request: pb::ListInspectionsRequest) -> Vec<String> {
    let response = env
        .client
        .clone()
        .list_inspections(env.request(request))
        .await;
    let inspections = response.unwrap().into_inner().inspections;
    inspections
        .into_iter()
        .map(|inspection| inspection.id)
        .collect()
}

async fn list_ids_under_review(env: &TestEnv) -> Vec<String> {
    let request = pb::ListInspectionsRequest {
        under_review: true,
        ..Default::default()
    };
    list_ids(env, request).await
}

async fn a_confirmed_anomaly_puts_the_inspection_under_review(db: Database) {
    let env = TestEnv::start(db).await;
    let (stored, anomaly) = submit_odometer_rollback(&env).await;
    assert!(
        !stored.under_review && !anomaly.holds,
        "an open anomaly decides nothing"
    );
    let figures: Vec<_> = anomaly
        .figures
        .iter()
        .map(|figure| (figure.name.as_str(), figure.value))
        .collect();
    assert_eq!(figures, [("odometer", 60_000.0), ("went_back", 20_000.0)]);

    let confirmed = review_anomaly(&env, &anomaly.id, State::Confirmed, "")
        .await
        .unwrap();
    assert_eq!(
        (confirmed.state(), confirmed.holds),
        (State::Confirmed, true)
    );

    let read = env.get_inspection(&stored.id).await;
    assert_eq!(
        (read.under_review, read.version),
        (true, stored.version + 1)
    );
    assert_eq!(
        list_ids_under_review(&env).await,
        std::slice::from_ref(&stored.id)
    );
    assert_eq!(env.event_kinds().await.last().unwrap(), "ANOMALY_RESOLVED");

    review_anomaly(&env, &anomaly.id, State::Dismissed, "")
        .await
        .unwrap();
    let read = env.get_inspection(&stored.id).await;
    assert_eq!(
        (read.under_review, read.version),
        (false, stored.version + 2)
    );
    assert_eq!(list_ids_under_review(&env).await, [""; 0]);
}

async fn reviews_are_added_and_never_changed(db: Database) {
    let env = TestEnv::start(db).await;
    let (_, anomaly) = submit_odometer_rollback(&env).await;

    let first = review_anomaly(&env, &anomaly.id, State::Dismissed, "once")
        .await
        .unwrap();
    env.clock.advance(time::Duration::hours(1));
    let again = review_anomaly(&env, &anomaly.id, State::Dismissed, "once")
        .await
        .unwrap();
    assert_eq!(again, first, "the same request id answers the same bytes");

    let response = review_anomaly(&env, &anomaly.id, State::Dismissed, "").await;
    let failed = response
        .as_ref()
        .unwrap_err()
        .get_details_precondition_failure();
    assert_eq!(
        failed.unwrap().violations.len(),
        2,
        "open and confirmed are legal"
    );
    assert_refused(response, Code::FailedPrecondition, "ILLEGAL_TRANSITION");

    review_anomaly(&env, &anomaly.id, State::Open, "")
        .await
        .unwrap();
    let last = review_anomaly(&env, &anomaly.id, State::Confirmed, "")
        .await
        .unwrap();
    let verdicts: Vec<_> = last
        .reviews
        .iter()
        .map(pb::anomaly::Review::verdict)
        .collect();
    assert_eq!(verdicts, [State::Dismissed, State::Open, State::Confirmed]);
    assert_eq!(last.reviews[0], first.reviews[0]);
    assert_eq!(last.reviews[0].reviewer, "tester");
    assert_eq!(env.list_anomalies().await, [last]);

    let invalid = review_anomaly(&env, "none", State::Unspecified, "").await;
    assert_eq!(
        assert_refused(invalid, Code::InvalidArgument, "INVALID_FIELDS"),
        ["id", "verdict"]
    );
    let missing = review_anomaly(
        &env,
        "018f0000-0000-7000-8000-000000000001",
        State::Open,
        "",
    )
    .await;
    assert_refused(missing, Code::NotFound, "NOT_FOUND");
}

async fn suspend_inspection_body(env: &TestEnv, body: &str, from: i32, until: Option<i32>) {
    let request = pb::SuspendBodyRequest {
        id: body.into(),
        suspension: Some(pb::Suspension {
            from: Some(date(2026, 2, from)),
            until: until.map(|day| date(2026, 2, day)),
            reason: "forged protocols".into(),
            by_authority: false,
        }),
        ..Default::default()
    };
    env.client
        .clone()
        .suspend_body(env.request(request))
        .await
        .unwrap();
}

async fn reviewer_can_clear_a_report_from_a_suspended_inspection_body(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let stored = env.submit(passing_report(&body, "R-1", VIN)).await.unwrap();

    suspend_inspection_body(&env, &body.id, 20, None).await;
    assert_eq!(
        list_ids_under_review(&env).await,
        std::slice::from_ref(&stored.id)
    );
    let queued = env.list_anomalies().await.remove(0);
    assert!(
        queued.holds && queued.explanation.contains("from 2026-02-20"),
        "{}",
        queued.explanation
    );

    review_anomaly(&env, &queued.id, State::Dismissed, "")
        .await
        .unwrap();
    assert!(!env.get_inspection(&stored.id).await.under_review);

    // A person's decision stays valid when the suspension changes.
    suspend_inspection_body(&env, &body.id, 20, Some(28)).await;
    assert!(!env.get_inspection(&stored.id).await.under_review);
    assert_eq!(env.list_anomalies().await[0].reviews.len(), 1);
}

async fn ending_a_suspension_dismisses_its_open_anomalies(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let stored = env.submit(passing_report(&body, "R-1", VIN)).await.unwrap();

    suspend_inspection_body(&env, &body.id, 20, None).await;
    suspend_inspection_body(&env, &body.id, 20, Some(25)).await;
    let queued = env.list_anomalies().await.remove(0);
    assert_eq!(
        (queued.state(), queued.reviews[0].reviewer.as_str()),
        (State::Dismissed, "system")
    );
    assert!(!env.get_inspection(&stored.id).await.under_review);

    suspend_inspection_body(&env, &body.id, 26, None).await;
    let queued = env.list_anomalies().await;
    assert_eq!((queued.len(), queued[0].state()), (1, State::Open));
    let read = env.get_inspection(&stored.id).await;
    assert_eq!(
        (read.under_review, read.version),
        (true, stored.version + 3)
    );
}

async fn anomalies_are_filtered_by_review_state_and_time(db: Database) {
    let env = TestEnv::start(db).await;
    let (_, anomaly) = submit_odometer_rollback(&env).await;
    review_anomaly(&env, &anomaly.id, State::Confirmed, "")
        .await
        .unwrap();

    let list = async |request: pb::ListAnomaliesRequest| {
        let response = env
            .client
            .clone()
            .list_anomalies(env.request(request))
            .await;
        response.unwrap().into_inner().anomalies.len()
    };
    let standing = |state: State| pb::ListAnomaliesRequest {
        state: state.into(),
        ..Default::default()
    };

    assert_eq!(list(standing(State::Open)).await, 0);
    assert_eq!(list(standing(State::Confirmed)).await, 1);

    let at = anomaly.create_time.unwrap();
    let later = pbjson_types::Timestamp {
        seconds: at.seconds + 1,
        ..at
    };
    let from = |from| pb::ListAnomaliesRequest {
        found_from: Some(from),
        ..Default::default()
    };
    let until = |until| pb::ListAnomaliesRequest {
        found_until: Some(until),
        ..Default::default()
    };

    assert_eq!((list(from(at)).await, list(from(later)).await), (1, 0));
    assert_eq!((list(until(at)).await, list(until(later)).await), (0, 1));
}

async fn officer_of_a_company_reviews_an_anomaly_whose_report_names_no_client(db: Database) {
    let env = TestEnv::start(db).await;
    let (_, anomaly) = submit_odometer_rollback(&env).await;
    let officer = tongguan_access::Grant::new("acme".parse().unwrap(), "officer")
        .role(tongguan_access::Role::LicenceOfficer)
        .organisation("91440300MA5DA1XX2P");
    let request = pb::ResolveAnomalyRequest {
        id: anomaly.id,
        verdict: State::Dismissed.into(),
        reason: "nothing to see".into(),
        ..Default::default()
    };

    let mut client = env.client.clone();
    let response = client
        .resolve_anomaly(env.authorise(officer, request))
        .await;

    assert_eq!(response.unwrap().into_inner().state(), State::Dismissed);
}

async fn inspection_body_cannot_review_its_own_anomaly(db: Database) {
    let env = TestEnv::start(db).await;
    let (_, anomaly) = submit_odometer_rollback(&env).await;
    let request = pb::ResolveAnomalyRequest {
        id: anomaly.id,
        verdict: State::Dismissed.into(),
        reason: "nothing to see".into(),
        ..Default::default()
    };

    let response = env
        .client
        .clone()
        .resolve_anomaly(env.request_of_body(STATION_CREDIT_CODE, request))
        .await;
    assert_refused(response, Code::PermissionDenied, "SCOPE_MISSING");
}

async fn inspections_are_filtered_by_validity_date(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut short = passing_report(&body, "R-1", VIN);
    short.valid_until = Some(date(2026, 3, 10));
    let short = env.submit(short).await.unwrap().id;
    let open = env
        .submit(passing_report(&body, "R-2", OTHER_VIN))
        .await
        .unwrap()
        .id;

    for (month, day, expected) in [
        (2, 26, vec![]),
        (2, 27, vec![open.clone(), short.clone()]),
        (3, 10, vec![open.clone(), short]),
        (3, 11, vec![open]),
    ] {
        let request = pb::ListInspectionsRequest {
            usable_on: Some(date(2026, month, day)),
            ..Default::default()
        };
        assert_eq!(list_ids(&env, request).await, expected, "{month}-{day}");
    }
}
