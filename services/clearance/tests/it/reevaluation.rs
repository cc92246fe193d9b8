//! Re-evaluations and changes of officers: their effects on certificates, on licence batches, and on magic VINs.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::decision::Outcome as Wanted;
use tongguan_api::destinations::v1::{Effect, Outcome, RuleVerdict};
use tongguan_clearance::restored::check_all_cars_again;
use tongguan_storage::{Database, losses, on, sqlx};
use tongguan_testkit::on_every_database;

use crate::filing::wait_for_two_ready_cases;
use crate::later_changes::seizure_prohibition;
use crate::peers::{verdict_with_unmet_rule, with_pack_version};
use crate::test_env::{EXPORTER, OFFICER, SECOND_OFFICER, TestEnv, date, open_request};

on_every_database! { tongguan_clearance::migrations();
    accepted_requirement_lifts_a_suspension_but_does_not_cover_a_ban,
    lost_ban_lifts_no_suspension_until_the_loss_is_acknowledged,
    restore_of_destinations_lifts_no_suspension_for_a_ban_that_was_never_counted,
    sandbox_case_with_magic_vin_stays_ready_on_a_later_day,
    another_car_can_replace_one_that_left_an_open_batch,
    amended_certificate_states_the_reason_for_its_expiry_date,
}

async fn accepted_requirement_lifts_a_suspension_but_does_not_cover_a_ban(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let suspended = "CERTIFICATE_SUSPENDED";
    let rule = |digest: &str, outcome: Outcome, verdict: RuleVerdict, effect: Effect| {
        let market = verdict_with_unmet_rule("KZ", outcome, "KZ-CON-1", verdict, effect);
        env.mock_peers.lock_script().verdicts[1] = with_pack_version(market, "2026.12.1", digest);
    };
    let open = RuleVerdict::Undetermined;
    rule("ef", Outcome::Undetermined, open, Effect::Refer);
    env.wait_for_event_count(&case_id, suspended, 1).await;
    env.decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap();
    // Another reason comes and goes, while the accepted one remains.
    env.set_prohibitions(seizure_prohibition());
    env.wait_for_event_count(&case_id, suspended, 2).await;
    env.set_prohibitions(Vec::new());
    let reinstated = "CERTIFICATE_REINSTATED";
    env.wait_for_event_count(&case_id, reinstated, 2).await;
    // The same rule now forbids the export, in the same words.
    let violated = RuleVerdict::Violated;
    rule("01", Outcome::Prohibited, violated, Effect::Prohibit);
    env.wait_for_event_count(&case_id, suspended, 3).await;
    let state = env.get_certificate(&id).await.state();
    assert_eq!(state, pb::certificate::State::Suspended);
}

async fn lost_ban_lifts_no_suspension_until_the_loss_is_acknowledged(db: Database) {
    assert_lost_ban_holds(db, true).await;
}

async fn restore_of_destinations_lifts_no_suspension_for_a_ban_that_was_never_counted(
    db: Database,
) {
    assert_lost_ban_holds(db, false).await;
}

async fn assert_lost_ban_holds(db: Database, is_ban_counted: bool) {
    const WAITING: &str = "select count(*) from case_work where asked > looked";
    const KNOWN_DIGEST: &str = "select position from followed where feed = 'pack/KZ'";
    let env = TestEnv::with_database(db.clone()).await;
    let (case_id, id) = env.certified_case().await;
    let publish = |verdict, publications, has_lost_data| {
        let mut script = env.mock_peers.lock_script();
        (script.publications, script.has_lost_data) = (publications, has_lost_data);
        std::mem::replace(&mut script.verdicts[1], verdict)
    };
    let ban = verdict_with_unmet_rule(
        "KZ",
        Outcome::Prohibited,
        "KZ-BAN-1",
        RuleVerdict::Violated,
        Effect::Prohibit,
    );
    let before_ban = publish(
        with_pack_version(ban, "2026.12.1", "01"),
        u64::from(is_ban_counted),
        false,
    );
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;

    let digest = before_ban.pack.clone().unwrap().digest;
    publish(before_ban, 0, !is_ban_counted);
    let mut polls = tokio::time::interval(std::time::Duration::from_millis(20));
    loop {
        polls.tick().await;
        let known: String = on!(&db, |pool| sqlx::query_scalar(KNOWN_DIGEST)
            .fetch_one(pool)
            .await)
        .unwrap();
        let waiting: i64 = on!(&db, |pool| sqlx::query_scalar(WAITING)
            .fetch_one(pool)
            .await)
        .unwrap();
        if known == digest && waiting == 0 {
            break;
        }
    }

    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Revoked);
    assert_eq!(losses::list(&db).await.unwrap()[0].service, "destinations");

    env.mock_peers.lock_script().has_lost_data = false;
    env.mock_peers.lock_script().publications = 1;
    losses::acknowledge(&db).await.unwrap();
    check_all_cars_again(&db).await.unwrap();
    env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
}

async fn sandbox_case_with_magic_vin_stays_ready_on_a_later_day(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.tenant = "sandbox-toy";
    let open = env.request_as(EXPORTER, open_request("000SANDBXR0000016"));
    let opened = env.client.clone().open_case(open).await;
    let case_id = opened.unwrap().into_inner().case_id;
    // The case has no documents, so only its VIN makes it READY.
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    env.clock.advance(time::Duration::DAY);
    let batch_id = env.submit_new_batch(&case_id).await;
    env.record_licence(&batch_id).await.unwrap();
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
}

async fn another_car_can_replace_one_that_left_an_open_batch(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let [left, other] = wait_for_two_ready_cases(&env).await;
    let batch_id = env.create_batch(vec![left.clone()]).await;
    for caller in [OFFICER, SECOND_OFFICER] {
        env.override_as(caller, &left, Wanted::Refused)
            .await
            .unwrap();
    }
    let submit = pb::SubmitLicenceBatchRequest {
        batch_id: batch_id.clone(),
        ..Default::default()
    };
    let submitted = client.submit_licence_batch(env.request_as(EXPORTER, submit.clone()));
    let refused = submitted.await.unwrap_err();
    let cure = format!("case {left} is REFUSED now: add another case in its place");
    assert!(refused.message().contains(&cure), "{refused}");

    let add = pb::AddToLicenceBatchRequest {
        batch_id,
        case_ids: vec![other.clone()],
        ..Default::default()
    };
    let added = client
        .add_to_licence_batch(env.request_as(EXPORTER, add))
        .await;
    let schedule = added.unwrap().into_inner().schedule.into_iter();
    let cases: Vec<String> = schedule.map(|line| line.case_id).collect();
    assert_eq!(cases, [other]);

    let submitted = client.submit_licence_batch(env.request_as(EXPORTER, submit));
    submitted.await.unwrap();
}

async fn amended_certificate_states_the_reason_for_its_expiry_date(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let last = Some(date(2026, 6, 30));
    {
        let mut script = env.mock_peers.lock_script();
        let inspection = script.inspection.as_mut().unwrap();
        inspection.report.as_mut().unwrap().valid_until = last;
    }
    let amend = pb::AmendCertificateRequest {
        certificate_id,
        reason: "the inspection body corrected its report".into(),
        valid_until: last,
        ..Default::default()
    };
    let mut client = env.client.clone();
    let amended = client
        .amend_certificate(env.request_as(OFFICER, amend))
        .await;
    amended.unwrap();
    let end = env.get_case(&case_id).await.certificate_end.unwrap();
    let report = pb::certificate_end::Limit::InspectionReport;
    assert_eq!((end.last_day, end.limit()), (last, report));
}
