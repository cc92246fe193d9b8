//! A newer program on the data of an older one, and an older program on a newer schema.
//!
//! `TONGGUAN_TEST_OLD=PROGRAM tests/run upgrade` runs the program of an earlier version: in the tests named
//! `replicas_of_an_older_program…`, and in a longer load test.

use std::collections::BTreeMap;
use std::path::PathBuf;

use tongguan::{Installation as _, Role, Settings};
use tongguan_storage::SqlitePool;
use tongguan_storage::sqlx::{AssertSqlSafe, query_as, query_scalar, raw_sql};
use tongguan_storage::{Config, On, connect, execute};

use crate::cars::Callers;
use crate::cluster::PostgresCluster;
use crate::deployment::Deployment;
use crate::ledger::CallLedger;
use crate::process::fresh_folder;

/// Returns the columns of each table, in their order.
async fn columns_by_table(pool: &SqlitePool) -> BTreeMap<String, String> {
    const COLUMNS: &str = "select t.name, group_concat(c.name || ' ' || c.type || ' ' || c.\"notnull\", ', ') \
                           from sqlite_master t, pragma_table_info(t.name) c where t.type = 'table' group by t.name";
    let tables: Vec<(String, String)> = query_as(COLUMNS).fetch_all(pool).await.unwrap();
    tables.into_iter().collect()
}

#[tokio::test]
async fn rebuilt_table_keeps_its_column_order() {
    let mut rebuilt = Vec::new();
    for role in Role::ALL {
        let config = Config {
            url: "sqlite::memory:".to_owned(),
            ..Config::default()
        };
        let On::Sqlite(pool) = connect(&config).await.unwrap() else {
            panic!("not SQLite");
        };

        // A service may add an index to a shared table.
        let shared = include_str!("../../libs/storage/migrations/sqlite/0001_house.sql");
        raw_sql(shared).execute(&pool).await.unwrap();

        for migration in Settings::default().service(role).migrations().sqlite.iter() {
            let before = columns_by_table(&pool).await;
            let text = migration.sql.as_str();
            raw_sql(AssertSqlSafe(text.to_owned()))
                .execute(&pool)
                .await
                .unwrap();
            let after = columns_by_table(&pool).await;
            for table in before.keys() {
                if text.contains(&format!("alter table {table}_anew rename to {table};")) {
                    assert_eq!(before[table], after[table], "{table}");
                    rebuilt.push(table.clone());
                }
            }
        }
    }

    assert!(rebuilt.contains(&"cases".to_owned()), "{rebuilt:?}");
}

/// Adds a column to every table; a later version may not change existing tables more than this.
async fn add_column_to_every_table(config: &Config) {
    const SQLITE: &str =
        "select name from sqlite_master where type = 'table' and name not like 'sqlite_%'";
    const POSTGRES: &str =
        "select tablename::text from pg_tables where schemaname = current_schema()";

    let database = connect(config).await.unwrap();
    let tables: Vec<String> = match &database {
        On::Sqlite(pool) => query_scalar(SQLITE).fetch_all(pool).await.unwrap(),
        On::Postgres(pool) => query_scalar(POSTGRES).fetch_all(pool).await.unwrap(),
    };
    assert!(tables.len() > 3, "{tables:?}");

    for table in tables {
        let change = format!("alter table {table} add column later text not null default ''");
        execute!(&database, |pool| raw_sql(AssertSqlSafe(change.as_str()))
            .execute(pool))
        .unwrap();
    }
}

/// Runs cars while the schemas grow under the serving processes.
async fn grow_schemas_under_load(deployment: Deployment, databases: &[Config]) {
    let ledger = CallLedger::strict();
    let callers = Callers::new(&deployment.suite(), &ledger);

    let growing = async {
        ledger.wait_for_writes(60).await;
        for database in databases {
            add_column_to_every_table(database).await;
        }
        ledger
            .wait_for_writes(ledger.acknowledged_count() + 100)
            .await;
        callers.stop_starting_cars();
    };
    let (results, ()) = tokio::join!(callers.run_until_stopped(), growing);

    println!(
        "{} cars, {} writes",
        results.len(),
        ledger.acknowledged_count()
    );
    let mut faults = ledger.faults();
    faults.extend(deployment.stop_and_examine().await);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn added_columns_do_not_disturb_a_running_version_on_sqlite() {
    let folder = fresh_folder();
    let settings = Settings::in_folder(&folder.join("data"));
    let deployment =
        Deployment::start_with_long_peer_timeout(folder.clone(), &[&Role::ALL], async |_| None)
            .await;
    grow_schemas_under_load(deployment, &Role::ALL.map(|role| settings.database(role))).await;
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn added_columns_do_not_disturb_a_running_version_on_postgres() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    let mut databases = Vec::new();
    for role in Role::ALL {
        databases.push(Config {
            url: cluster.create_schema(role.name(), &cluster.host()).await,
            ..Config::default()
        });
    }
    let index_of = |role| Role::ALL.iter().position(|other| *other == role).unwrap();
    let database = async |role| Some(databases[index_of(role)].url.clone());
    let deployment =
        Deployment::start_with_long_peer_timeout(folder.clone(), &[&Role::ALL], database).await;

    grow_schemas_under_load(deployment, &databases).await;
    let log = std::fs::read_to_string(folder.join("postgres/log")).unwrap();
    let refused = log.split("cached plan must not change").nth(1);
    assert_eq!(refused, None, "a statement reads columns it does not name");
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}

/// One process for each service, in the manual's order. For early 0.1.0, move clearance before inspection, as the manual says.
const REPLACEMENT_ORDER: [&[Role]; 6] = [
    &[Role::Destinations],
    &[Role::Registry],
    &[Role::Inspection],
    &[Role::Maintenance],
    &[Role::Clearance],
    &[Role::Gateway],
];

#[test]
fn replacement_order_is_that_of_the_manual() {
    let manual = include_str!("../../docs/operation/upgrading.md");

    let order = REPLACEMENT_ORDER
        .map(|process| process[0].name())
        .join(", ");

    assert!(
        manual.contains(&format!("in this order: {order}.")),
        "{order}"
    );
}

fn older_program() -> PathBuf {
    #[expect(
        clippy::disallowed_methods,
        reason = "an environment variable names the older program"
    )]
    let program = std::env::var("TONGGUAN_TEST_OLD");
    program
        .expect("TONGGUAN_TEST_OLD names the program of an earlier version")
        .into()
}

/// Replaces each role's process with this version while cars are cleared.
async fn upgrade_under_load(mut deployment: Deployment, ledger: CallLedger) {
    let callers = Callers::new(&deployment.suite(), &ledger);

    let replacing = async {
        ledger.wait_for_writes(60).await;
        deployment.upgrade();
        for part in 0..deployment.part_count() {
            ledger
                .wait_for_writes(ledger.acknowledged_count() + 30)
                .await;
            deployment.replace(part);
        }
        ledger
            .wait_for_writes(ledger.acknowledged_count() + 60)
            .await;
        callers.stop_starting_cars();
    };
    let (results, ()) = tokio::join!(callers.run_until_stopped(), replacing);

    println!(
        "{} cars, {} writes",
        results.len(),
        ledger.acknowledged_count()
    );
    let mut faults = ledger.faults();
    faults.extend(deployment.stop_and_examine().await);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs the program of an earlier version: tests/run upgrade"]
async fn replicas_of_an_older_program_are_replaced_and_calls_that_are_repeated_succeed() {
    let folder = fresh_folder();
    let database = async |_| None;
    let older = older_program();
    let deployment =
        Deployment::start_program(older, folder.clone(), &REPLACEMENT_ORDER, &[], database).await;
    upgrade_under_load(deployment, CallLedger::retrying()).await;
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs the program of an earlier version: tests/run upgrade"]
async fn replicas_of_an_older_program_on_postgres_are_replaced_without_one_failed_call() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    let database =
        async |role: Role| Some(cluster.create_schema(role.name(), &cluster.host()).await);
    let older = older_program();
    let deployment =
        Deployment::start_program(older, folder.clone(), &REPLACEMENT_ORDER, &[], database).await;
    upgrade_under_load(deployment, CallLedger::strict()).await;
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}
