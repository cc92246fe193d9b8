//! The embedded default loses its files, and its operator follows the messages.

use std::fs;
use std::path::{Path, PathBuf};

use tongguan::{Installation as _, Role, Settings};
use tongguan_storage::marks::Mark;
use tongguan_storage::{Config, close, connect, execute, sqlx};
use tongguan_testkit::databases::postgres_url;

use crate::process::{Process, fresh_folder, run_command, tongguan_command, variables, wait_until};

pub(crate) fn start(folder: &Path) -> Option<Process> {
    Process::start(folder, &[], &[])
}

/// Waits until the process serves, because it handles a signal only from then on.
pub(crate) async fn stop(process: Process) {
    process.read_metric("tongguan_ready", &[]).await;
    assert!(process.stop().success());
}

/// The message with which the start is refused.
pub(crate) fn read_refusal(folder: &Path) -> String {
    fs::write(folder.join("log"), "").unwrap();
    assert!(start(folder).is_none());
    fs::read_to_string(folder.join("log")).unwrap()
}

/// The lines in which `doctor` says that data are missing or lost.
fn list_losses(folder: &Path, role: Role) -> String {
    let output = tongguan_command(folder)
        .args(["doctor", role.name()])
        .output()
        .unwrap();
    String::from_utf8(output.stdout)
        .unwrap()
        .lines()
        .filter(|line| {
            line.starts_with("WRONG") && (line.contains("lost data") || line.contains("in use."))
        })
        .collect()
}

pub(crate) fn find_copy(folder: &Path, occasion: &str) -> Option<PathBuf> {
    fs::read_dir(folder.join("data-backups"))
        .ok()?
        .map(|entry| entry.unwrap().path())
        .find(|path| path.to_string_lossy().contains(occasion))
}

/// Returns the folder of a stopped installation, and its daily copy.
pub(crate) async fn install_with_backup() -> (PathBuf, PathBuf) {
    let folder = fresh_folder();
    run_command(&folder, &["migrate"]);
    let process = start(&folder).unwrap();
    wait_until(async || find_copy(&folder, ".daily.").is_some()).await;
    assert!(
        process
            .read_metric("tongguan_disk_free_bytes", &["data"])
            .await
            > 0
    );
    stop(process).await;

    let copy = find_copy(&folder, ".daily.").unwrap();
    (folder, copy)
}

pub(crate) fn remove_database(folder: &Path, role: Role) {
    for ending in ["", "-wal", "-shm"] {
        let _absent = fs::remove_file(folder.join(format!("data/{role}.db{ending}")));
    }
}

#[tokio::test]
async fn each_lost_or_rolled_back_database_is_noticed() {
    let (folder, copy) = install_with_backup().await;
    let read_log_key = || fs::read(folder.join("data/clearance-keys/log-ed25519.pk8")).unwrap();

    for role in Role::ALL {
        let file = folder.join(format!("data/{role}.db"));
        let log_key = read_log_key();

        remove_database(&folder, role);
        let refusal = read_refusal(&folder);
        assert!(
            refusal.contains(&format!("{role}.db is missing")) && refusal.contains(".daily."),
            "{refusal}"
        );
        assert!(!file.exists());

        fs::copy(copy.join(format!("{role}.db")), file).unwrap();
        start(&folder).unwrap().kill();
        assert!(list_losses(&folder, role).contains(&format!("{role} went back in time")));
        assert_eq!(read_log_key() != log_key, role == Role::Clearance);
    }

    run_command(&folder, &["restore", "--acknowledge-loss"]);
    assert_eq!(list_losses(&folder, Role::Clearance), "");
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn one_service_is_restored_in_place_and_a_lost_folder_as_a_whole() {
    let (folder, copy) = install_with_backup().await;
    let restore = ["restore", copy.to_str().unwrap(), "--original-is-stopped"];

    remove_database(&folder, Role::Registry);
    fs::write(folder.join("data/registry.db"), "").unwrap();
    assert!(read_refusal(&folder).contains("registry.db is empty"));
    remove_database(&folder, Role::Registry);
    assert!(list_losses(&folder, Role::Registry).contains("is missing"));
    assert!(
        !tongguan_command(&folder)
            .arg("migrate")
            .output()
            .unwrap()
            .status
            .success()
    );
    assert!(
        run_command(
            &folder,
            &[&restore[..], &["--service", "registry"]].concat()
        )
        .contains("theft reports")
    );
    assert!(list_losses(&folder, Role::Registry).contains("registry went back"));

    let other_host = fresh_folder();
    fs::create_dir(other_host.join("data")).unwrap();
    fs::write(other_host.join("data/issuer.p8"), "a newer key").unwrap();
    run_command(
        &other_host,
        &[&restore[..], &["--service", "registry"]].concat(),
    );
    assert!(
        other_host.join("data/registry-vault.key").exists()
            && !other_host.join("data/clearance-keys").exists()
    );
    assert_eq!(
        fs::read(other_host.join("data/issuer.p8")).unwrap(),
        b"a newer key"
    );
    fs::remove_dir_all(other_host).unwrap();

    fs::remove_dir_all(folder.join("data")).unwrap();
    let report = tongguan_command(&folder).arg("doctor").output().unwrap();
    assert!(String::from_utf8_lossy(&report.stdout).contains("but there are backups"));
    run_command(&folder, &["migrate"]);
    start(&folder).unwrap().kill();
    assert!(list_losses(&folder, Role::Gateway).contains("began empty"));
    for role in Role::ALL {
        remove_database(&folder, role);
    }
    let refused = tongguan_command(&folder).args(restore).output().unwrap();
    assert!(
        String::from_utf8_lossy(&refused.stderr).contains("these keys differ"),
        "{refused:?}"
    );

    fs::remove_dir_all(folder.join("data")).unwrap();
    run_command(&folder, &restore);
    start(&folder).unwrap().kill();
    assert!(list_losses(&folder, Role::Clearance).contains("clearance went back in time"));
    run_command(&folder, &["restore", "--acknowledge-loss"]);
    assert_eq!(list_losses(&folder, Role::Gateway), "");
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn older_data_are_copied_before_their_migration_and_too_new_ones_are_refused() {
    const UNDO: &str = "alter table event_feeds drop column last_event; delete from _sqlx_migrations where version = 250; \
                        delete from database_marks where name = 'minimum_program'";
    let folder = fresh_folder();
    start(&folder).unwrap().kill();
    let database = connect(&Settings::in_folder(&folder.join("data")).database(Role::Gateway))
        .await
        .unwrap();
    execute!(&database, |pool| sqlx::raw_sql(UNDO).execute(pool)).unwrap();

    run_command(&folder, &["migrate"]);
    assert!(Mark::MinimumProgram.read(&database).await.unwrap() > 0);
    start(&folder).unwrap().kill();
    assert!(find_copy(&folder, ".before-upgrade.").is_some());

    Mark::MinimumProgram
        .raise_to(&database, 12_003_000)
        .await
        .unwrap();
    close(&database).await;
    assert!(read_refusal(&folder).contains("needs tongguan 12.3.0 or later"));
    fs::remove_dir_all(folder).unwrap();
}

#[test]
fn service_of_a_larger_installation_does_not_start_without_its_database_url() {
    let folder = fresh_folder();
    let on_postgres = (
        "TONGGUAN_CLEARANCE__DATABASE__URL",
        "postgres://127.0.0.1:1/clearance",
    );
    let on_the_network = ("TONGGUAN_SERVER__LISTEN", "0.0.0.0:0");

    for (name, value) in [on_postgres, on_the_network] {
        for command in ["serve", "migrate"] {
            let mut program = tongguan_command(&folder);
            let output = program
                .env(name, value)
                .args([command, "registry"])
                .output()
                .unwrap();

            let message = String::from_utf8_lossy(&output.stderr);
            assert!(
                message.contains("registry.database.url is empty"),
                "{output:?}"
            );
            assert!(!output.status.success() && !folder.join("data/registry.db").exists());
        }
    }
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn postgres_refuses_older_programs_once_their_last_replica_has_stopped() {
    const OLD_REPLICA_RUNS: &str =
        "insert into database_marks (name, number) values ('process/of-0.7.0', 9000000000000)";
    const OLD_REPLICA_STOPS: &str =
        "update database_marks set number = 1 where name = 'process/of-0.7.0'";
    let folder = fresh_folder();
    let url = postgres_url().await;
    let settings = variables(&[("TONGGUAN_DESTINATIONS__DATABASE__URL", &url)]);
    let mut migration = tongguan_command(&folder);
    migration
        .envs(settings.clone())
        .args(["migrate", "destinations"]);
    assert!(migration.output().unwrap().status.success());
    let database = connect(&Config {
        url,
        ..Config::default()
    })
    .await
    .unwrap();
    let is_closed = async || Mark::MinimumProgram.read(&database).await.unwrap() > 0;
    execute!(&database, |pool| sqlx::query(OLD_REPLICA_RUNS)
        .execute(pool))
    .unwrap();

    let process = Process::start(&folder, &["destinations"], &settings).unwrap();
    wait_until(async || {
        folder
            .join("data/expects-destinations-on-postgres.txt")
            .exists()
    })
    .await;
    assert!(!is_closed().await);

    execute!(&database, |pool| sqlx::query(OLD_REPLICA_STOPS)
        .execute(pool))
    .unwrap();
    wait_until(is_closed).await;
    process.kill();
    fs::remove_dir_all(folder).unwrap();
}
