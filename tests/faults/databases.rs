//! PostgreSQL with faults: a standby replaces the server, and every third commit meets a conflict.

use tongguan::Role;

use crate::cars::Callers;
use crate::cluster::PostgresCluster;
use crate::deployment::Deployment;
use crate::ledger::CallLedger;
use crate::process::fresh_folder;

/// Runs cars during a `disturbance`, then repeats every request; fails if there was any fault.
async fn assert_survives(deployment: Deployment, disturbance: impl AsyncFnOnce(&CallLedger)) {
    let ledger = CallLedger::retrying();
    let callers = Callers::new(&deployment.suite(), &ledger);

    let meanwhile = async {
        disturbance(&ledger).await;
        callers.stop_starting_cars();
    };
    let (results, ()) = tokio::join!(callers.run_until_stopped(), meanwhile);
    println!(
        "{} cars, {} writes",
        results.len(),
        ledger.acknowledged_count()
    );

    callers.repeat_cars(&results).await;
    let mut faults = ledger.faults();
    faults.extend(deployment.stop_and_examine().await);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn failover_to_a_standby_under_load_loses_no_acknowledged_write() {
    let folder = fresh_folder();
    let primary = PostgresCluster::start(&folder, "primary");
    let standby = primary.start_standby(&folder, "standby").await;
    let hosts = format!("{},{}", primary.host(), standby.host());
    let database = async |role: Role| Some(primary.create_schema(role.name(), &hosts).await);
    let deployment = Deployment::start(folder.clone(), &[&Role::ALL], database).await;

    let fail_over = async |ledger: &CallLedger| {
        ledger.wait_for_writes(60).await;
        primary.kill();
        standby.promote();
        ledger
            .wait_for_writes(ledger.acknowledged_count() + 60)
            .await;
    };
    assert_survives(deployment, fail_over).await;
    drop((primary, standby));
    std::fs::remove_dir_all(folder).unwrap();
}

/// Statements that simulate a database which detects conflicts at commit, as YugabyteDB and CockroachDB do.
const CONFLICTS: &str = include_str!("conflicts.sql");

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn serialization_conflicts_at_commit_do_not_change_responses() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    cluster.execute(CONFLICTS).await;
    let database =
        async |role: Role| Some(cluster.create_schema(role.name(), &cluster.host()).await);
    let deployment = Deployment::start(folder.clone(), &[&Role::ALL], database).await;

    assert_survives(deployment, async |ledger| ledger.wait_for_writes(120).await).await;
    let log = std::fs::read_to_string(folder.join("postgres/log")).unwrap();
    let conflicts = log.matches("an injected conflict").count();
    assert!(conflicts > 50, "only {conflicts} conflicts");
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}
