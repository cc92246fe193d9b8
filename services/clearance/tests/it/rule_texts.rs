//! Decisions are stored as codes and returned as text; databases of earlier versions keep the text.

use tongguan_api::clearance::v1 as pb;
use tongguan_clearance::domain::Decision;
use tongguan_storage::packed::unpack;
use tongguan_storage::{Database, Form, on};
use tongguan_testkit::on_every_database;
use tonic::Code;
use uuid::Uuid;

use crate::test_env::TestEnv;

on_every_database! { tongguan_clearance::migrations();
    a_decision_is_stored_in_codes_and_read_in_words,
    a_database_of_an_earlier_version_keeps_text_until_an_operator_confirms,
}

/// Returns a case that is decided by a rule with a missing fact.
async fn decided(env: &TestEnv) -> String {
    env.leave_age_open();
    let case_id = env.prepared().await;
    env.submit(&case_id).await;
    env.until(&case_id, pb::CaseState::NeedsInformation).await;
    case_id
}

/// Returns the text form and the packed form of the stored decision.
async fn stored(db: &Database, case_id: &str) -> (String, Option<Vec<u8>>) {
    const READ: &str = "select cast(d.body as text), s.packed from case_decisions d \
                        left join case_steps s on s.case_id = d.case_id and s.number = d.step where d.case_id = $1";
    let id: Uuid = case_id.parse().unwrap();
    on!(db, |pool| sqlx::query_as(READ)
        .bind(id)
        .fetch_one(pool)
        .await)
    .unwrap()
}

fn rule(case: pb::Case) -> pb::Reason {
    let reasons = case.decision.unwrap().reasons;
    let mut found = reasons.into_iter().filter(|one| one.rule_id == "KZ-AGE-1");
    found.next().unwrap()
}

async fn a_decision_is_stored_in_codes_and_read_in_words(db: Database) {
    let env = TestEnv::over(db.clone()).await;
    let case_id = decided(&env).await;
    let (text, packed) = stored(&db, &case_id).await;
    assert_eq!(text, r#""in case_steps""#);
    let record = String::from_utf8(unpack(&packed.unwrap()).unwrap()).unwrap();
    assert!(record.contains("KZ-AGE-1"), "{record}");
    assert!(!record.contains("a rule of the test"), "{record}");

    let said = rule(env.get(&case_id).await);
    assert_eq!(
        (said.text_en.as_str(), said.text_zh.as_str()),
        ("a rule of the test", "测试规则")
    );
    env.mock_peers.destinations.fail_next(1, Code::Unavailable);
    let coded = rule(env.get(&case_id).await);
    assert!(coded.text_en.contains("can not be read"), "{coded:?}");
    assert_eq!((coded.result, coded.weight), (said.result, said.weight));
}

async fn a_database_of_an_earlier_version_keeps_text_until_an_operator_confirms(db: Database) {
    const EARLIER: &str = "delete from record_forms";
    on!(&db, |pool| sqlx::query(EARLIER)
        .execute(pool)
        .await
        .map(|_| ()))
    .unwrap();
    let env = TestEnv::over(db.clone()).await;
    let old = decided(&env).await;
    let (text, packed) = stored(&db, &old).await;
    assert_eq!(packed, None);
    let decision: Decision = serde_json::from_str(&text).unwrap();
    let reasons = decision.reasons.iter();
    assert!(
        reasons
            .map(|one| &one.rule.en)
            .any(|en| en == "a rule of the test")
    );

    Form::pack(&db).await.unwrap();
    let env = env.again(db.clone()).await;
    assert_eq!(rule(env.get(&old).await).text_en, "a rule of the test");
    env.mock_peers.script().verdicts[1] = crate::peers::permits("KZ");
    env.submit(&old).await;
    env.until(&old, pb::CaseState::Ready).await;
    let (text, packed) = stored(&db, &old).await;
    assert_eq!(
        (text.as_str(), packed.is_some()),
        (r#""in case_steps""#, true)
    );
}
