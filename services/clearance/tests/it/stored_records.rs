//! What an operator sees of the compressed rows of a case.

use tongguan_storage::{Database, records};
use tongguan_testkit::on_every_database;

use crate::test_env::TestEnv;

on_every_database! { tongguan_clearance::migrations();
    an_operator_reads_case_journal_decision_and_evidence_as_json,
}

async fn an_operator_reads_case_journal_decision_and_evidence_as_json(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.ready_case().await;
    let row = async |table| {
        records::find_rows(&db, table, &case_id)
            .await
            .unwrap()
            .unwrap()
            .remove(0)
    };
    let case = row("cases").await;
    assert_eq!(case["body"]["state"], "READY");
    assert_eq!(case["journal_packed"][4]["kind"], "RULES");

    let steps = row("case_steps").await;
    assert_eq!(row("case_decisions").await["step"], steps["number"]);
    assert_eq!(steps["output"][0]["outcome"], "READY");
    assert_eq!(steps["output"][1]["engine_number"], "CLS123456");
}
