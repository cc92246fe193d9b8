//! Decisions are stored as codes and returned as text.

use tongguan_api::clearance::v1 as pb;
use tongguan_storage::packed::unpack;
use tongguan_storage::{Database, on};
use tongguan_testkit::on_every_database;
use tonic::Code;
use uuid::Uuid;

use crate::test_env::TestEnv;

on_every_database! { tongguan_clearance::migrations();
    decision_is_stored_as_rule_codes_and_read_with_texts,
}

/// Returns a case that is decided by a rule with a missing fact.
async fn case_with_missing_fact(env: &TestEnv) -> String {
    env.make_age_rule_undetermined();
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    case_id
}

/// Returns the text form and the packed form of the stored decision.
async fn stored_decision(db: &Database, case_id: &str) -> (String, Option<Vec<u8>>) {
    const READ: &str = "select cast(d.body as text), s.packed from case_decisions d \
                        left join case_steps s on s.case_id = d.case_id and s.number = d.step where d.case_id = $1";
    let id: Uuid = case_id.parse().unwrap();
    on!(db, |pool| sqlx::query_as(READ)
        .bind(id)
        .fetch_one(pool)
        .await)
    .unwrap()
}

fn rule_reason(case: pb::Case) -> pb::Reason {
    let reasons = case.decision.unwrap().reasons;
    let mut matching = reasons
        .into_iter()
        .filter(|reason| reason.rule_id == "KZ-AGE-1");
    matching.next().unwrap()
}

async fn decision_is_stored_as_rule_codes_and_read_with_texts(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = case_with_missing_fact(&env).await;
    let (text, packed) = stored_decision(&db, &case_id).await;
    assert_eq!(text, r#""in case_steps""#);
    let record = String::from_utf8(unpack(&packed.unwrap()).unwrap()).unwrap();
    assert!(record.contains("KZ-AGE-1"), "{record}");
    assert!(!record.contains("a rule of the test"), "{record}");

    let reason = rule_reason(env.get_case(&case_id).await);
    assert_eq!(
        (reason.text_en.as_str(), reason.text_zh.as_str()),
        ("a rule of the test", "测试规则")
    );

    env.mock_peers.destinations.fail_next(1, Code::Unavailable);
    let coded = rule_reason(env.get_case(&case_id).await);
    assert!(coded.text_en.contains("can not be read"), "{coded:?}");
    assert_eq!((coded.result, coded.weight), (reason.result, reason.weight));
}
