//! Checks the setup that `deploy/` runs before the roles: logins, databases, schemas, and certificates between the roles.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use tongguan::doctor::{Finding, Severity, examine_all};
use tongguan::start::StartedSuite;
use tongguan::{Role, Settings};
use tongguan_access::Access;
use tongguan_language::Language;
use tongguan_rpc::Tasks;
use tongguan_storage::seal::Sealer;
use tongguan_storage::{
    Config, Instant, begin, commit, connect, execute, migrate, on, ping, pool_usage, sqlx,
};
use tongguan_testkit::databases;
use tongguan_testkit::relay::Relay;
use tongguan_vocabulary::{Clock, ClockAndIds};
use uuid::Uuid;

use crate::cluster::PostgresCluster;
use crate::process::{Process, fresh_folder};

const DEPLOY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy");

fn run_to_success(command: &mut Command) {
    let output = command.output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}: {stderr}");
}

fn database_config(cluster: &PostgresCluster, login: &str, name: &str) -> Config {
    Config {
        url: format!("postgres://{login}@{}/{name}", cluster.host()),
        max_connections: 2,
        ..Config::default()
    }
}

/// Runs `init.sql` as the PostgreSQL image does.
fn make_databases(cluster: &PostgresCluster) {
    run_to_success(
        Command::new("psql")
            .args([
                "-X",
                "-d",
                &database_config(cluster, "tongguan", "postgres").url,
            ])
            .args(["-f", &format!("{DEPLOY}/postgres/init.sql")])
            .envs(Role::ALL.map(|role| {
                (
                    format!("TONGGUAN_DB_PASSWORD_{}", role.name().to_uppercase()),
                    format!("it's {role}"),
                )
            })),
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn each_service_login_can_connect_only_to_its_own_database() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    make_databases(&cluster);
    make_databases(&cluster);

    for role in Role::ALL {
        for owner in Role::ALL {
            let config = database_config(&cluster, role.name(), owner.name());
            let entered = ping(&connect(&config).await.unwrap()).await;
            assert_eq!(entered.is_ok(), role == owner, "{role} in {owner}'s");
        }
    }

    let server = connect(&database_config(&cluster, "tongguan", "postgres"))
        .await
        .unwrap();
    const PASSWORDS: &str =
        "select count(distinct rolname) from pg_authid where rolpassword is not null";
    let passwords: i64 = on!(&server, |pool| sqlx::query_scalar(PASSWORDS)
        .fetch_one(pool)
        .await)
    .unwrap();
    assert_eq!(passwords, 6);
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn service_refuses_an_old_database_schema_and_accepts_a_newer_one() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    make_databases(&cluster);
    let mut settings = Settings::in_folder(&folder.join("data"));
    let config = database_config(&cluster, "registry", "registry");
    *settings.database_mut(Role::Registry) = config.clone();
    let start = async || {
        let started = StartedSuite::start(
            settings.clone(),
            &[Role::Registry],
            ClockAndIds::default(),
            None,
        );
        let started = Box::pin(started).await?;
        started.process.tasks.stop().await;
        Ok::<_, tongguan::start::StartError>(())
    };

    let database = connect(&config).await.unwrap();
    let refused = start().await.unwrap_err().to_string();
    assert!(
        refused.contains("run `tongguan migrate registry` first"),
        "{refused}"
    );

    migrate(&database, &tongguan_registry::migrations())
        .await
        .unwrap();
    start().await.unwrap();

    const LAST: &str =
        "delete from _sqlx_migrations where version = (select max(version) from _sqlx_migrations)";
    const NEWER: &str = "insert into _sqlx_migrations (version, description, success, checksum, execution_time) \
                         values (9999, 'newer', true, '', 0)";
    execute!(&database, |pool| sqlx::query(NEWER).execute(pool)).unwrap();
    start().await.unwrap();

    // Delete the made-up migration first, then the last known one.
    for _ in 0..2 {
        execute!(&database, |pool| sqlx::query(LAST).execute(pool)).unwrap();
    }
    let refused = start().await.unwrap_err().to_string();
    assert!(refused.contains("lacks the migrations ["), "{refused}");
    drop((database, cluster));
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn start_waits_for_an_unreachable_database() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    make_databases(&cluster);
    let relay = Relay::start(cluster.host().parse().unwrap()).await;
    let mut settings = Settings::in_folder(&folder.join("data"));
    *settings.database_mut(Role::Destinations) = Config {
        url: format!("postgres://destinations@{}/destinations", relay.address),
        max_connections: 2,
        auto_migrate: true,
        ..Config::default()
    };

    relay.cut();
    let roles = [Role::Destinations];
    let mut starting = Box::pin(StartedSuite::start(
        settings,
        &roles,
        ClockAndIds::default(),
        None,
    ));
    // Longer than one attempt to connect to the database.
    let early_result = tokio::time::timeout(Duration::from_secs(6), &mut starting).await;
    assert!(early_result.is_err(), "it gave up");

    relay.restore();
    let started = tokio::time::timeout(Duration::from_mins(1), starting).await;
    let started = started.unwrap().unwrap();
    let process = &started.process;
    assert!(
        process.health.is_ready(),
        "{:?}",
        process.health.unready_roles()
    );
    process.tasks.stop().await;
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn first_query_after_a_database_restart_succeeds() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    let config = Config {
        max_connections: 4,
        ..database_config(&cluster, "tongguan", "postgres")
    };
    let database = connect(&config).await.unwrap();

    for round in 0..2 {
        // Every connection of the pool is open, and none is in use, when the server dies.
        let mut open = Vec::new();
        for _ in 0..4 {
            open.push(begin(&database).await.unwrap());
        }
        for transaction in open {
            commit(transaction).await.unwrap();
        }
        while pool_usage(&database).idle < 4 {
            tokio::task::yield_now().await;
        }

        cluster.kill();
        cluster.restart();
        if round == 0 {
            ping(&database).await.unwrap();
        } else {
            commit(begin(&database).await.unwrap()).await.unwrap();
        }
    }
    drop((database, cluster));
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn raw_maintenance_records_are_reencrypted_after_key_rotation() {
    const KEEP: &str = "insert into answers (tenant_id, id, vin, source, consent, outcome, answer, raw, fetched_at) \
                        values ($1, $2, 'LTGD00000R1000001', 'national', 'c1', 'FOUND', '{}', $3, $4)";
    const READ: &str = "select tenant_id, id, raw from answers";

    let database = databases::sqlite(&tongguan_maintenance::migrations()).await;
    let old = Sealer::new(&[10; 32]).unwrap();
    let new = Sealer::new(&[11; 32]).unwrap();
    let world = ClockAndIds::default();

    // More records than one batch holds, from two tenants.
    for number in 0..403 {
        let tenant = if number % 2 == 0 { "acme" } else { "rival" };
        let id = world.ids.next();
        let raw = old.seal(&format!("{tenant}/{id}"), b"raw").unwrap();
        let inserted = execute!(&database, |pool| sqlx::query(KEEP)
            .bind(tenant)
            .bind(id)
            .bind(&raw)
            .bind(Instant(world.clock.now()))
            .execute(pool));
        inserted.unwrap();
    }

    let config = tongguan_maintenance::Config {
        raw_key: "0b".repeat(32),
        raw_old_key: vec!["0a".repeat(32)],
        ..tongguan_maintenance::Config::default()
    };
    let tasks = Tasks::new();
    let key = tongguan_access::generate_key().unwrap();
    let access = Access::embedded(&key, world.clock.clone()).unwrap();
    let served = tongguan_maintenance::serve(config, database.clone(), &access, world, &tasks);
    served.await.unwrap();

    let rotated = async {
        loop {
            let rows: Vec<(String, Uuid, Vec<u8>)> =
                on!(&database, |pool| sqlx::query_as(READ).fetch_all(pool).await).unwrap();
            assert_eq!(rows.len(), 403);
            let opens = |(tenant, id, raw): &(String, Uuid, Vec<u8>)| {
                new.open(&format!("{tenant}/{id}"), raw)
                    .is_ok_and(|plain| plain == b"raw")
            };
            if rows.iter().all(opens) {
                break;
            }
            tokio::task::yield_now().await;
        }
    };
    let timeout = Duration::from_mins(1);
    tokio::time::timeout(timeout, rotated).await.unwrap();
    tasks.stop().await;
}

/// Returns what inspection's `doctor` reports about the registry in another process.
async fn registry_finding(settings: &Settings) -> Finding {
    let mut findings = examine_all(
        settings,
        &[Role::Inspection],
        &Clock::system(),
        Language::English,
    )
    .await;
    findings.retain(|finding| finding.part.starts_with("registry"));
    findings.remove(0)
}

fn make_certificates(folder: &Path) {
    run_to_success(
        Command::new("sh")
            .arg(format!("{DEPLOY}/certificates.sh"))
            .arg(folder),
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn generated_tls_certificates_admit_only_the_suites_own_services() {
    let folder = fresh_folder();
    let certificates = folder.join("certificates");
    let registry_folder = certificates.join("registry");
    let inspection_folder = certificates.join("inspection");
    std::fs::create_dir_all(&registry_folder).unwrap();
    std::fs::create_dir_all(&inspection_folder).unwrap();

    make_certificates(&certificates);
    let authority = std::fs::read(registry_folder.join("ca.crt")).unwrap();
    make_certificates(&certificates);
    let authority_after_rerun = std::fs::read(registry_folder.join("ca.crt")).unwrap();
    assert_eq!(
        authority, authority_after_rerun,
        "a second start must leave what peers know"
    );

    let tls = [
        ("CERTIFICATE", "tls.crt"),
        ("KEY", "tls.key"),
        ("CLIENT_AUTHORITIES", "ca.crt"),
    ];
    let tls = tls.map(|(key, file)| {
        let file = registry_folder.join(file).display().to_string();
        (format!("TONGGUAN_SERVER__TLS__{key}"), file)
    });
    let process = Process::start(&folder, &["registry"], &tls).unwrap();

    let mut settings = Settings::in_folder(&folder.join("inspection"));
    settings.registry.address = format!("https://{}", process.address);
    settings.peers.authorities = inspection_folder.join("ca.crt");
    let without_certificate = registry_finding(&settings).await;
    assert_eq!(
        without_certificate.severity,
        Severity::Wrong,
        "{without_certificate:?}"
    );

    settings.peers.certificate = inspection_folder.join("tls.crt");
    settings.peers.key = inspection_folder.join("tls.key");
    let with_certificate = registry_finding(&settings).await;
    assert_eq!(
        with_certificate.severity,
        Severity::Good,
        "{with_certificate:?}"
    );
    drop(process);
    std::fs::remove_dir_all(folder).unwrap();
}
