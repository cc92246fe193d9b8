//! The plans that PostgreSQL chooses for tables without statistics. It keeps such a plan while the tables fill.

use tongguan_storage::On;
use tongguan_testkit::databases;

use crate::cases::store::events::{LINES_ON_POSTGRES, WITH_KEYS};
use crate::cases::store::stop_orders::SELECT_CASES_WITH_UNRECORDED_STOPS;

#[tokio::test]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn events_are_read_by_key_before_postgres_has_statistics() {
    let db = databases::postgres(&crate::migrations()).await;
    let On::Postgres(pool) = &db else {
        panic!("the database is not PostgreSQL");
    };
    let keys = "select 'acme', gen_random_uuid(), generate_series(1, 200)::bigint";
    let vins: Vec<String> = (0..200).map(|serial| format!("'{serial}'")).collect();
    let vins = vins.join(", ");

    for query in [
        format!("{WITH_KEYS}{keys}{LINES_ON_POSTGRES}"),
        format!("{SELECT_CASES_WITH_UNRECORDED_STOPS}{vins})"),
    ] {
        let explain = sqlx::AssertSqlSafe(format!("explain {query}"));
        let plan: Vec<String> = sqlx::query_scalar(explain).fetch_all(pool).await.unwrap();

        let plan = plan.join("\n");
        assert!(plan.contains("case_events_pkey"), "{plan}");
        assert!(!plan.contains("Seq Scan on case_events"), "{plan}");
    }
}
