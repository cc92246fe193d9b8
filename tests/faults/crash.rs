//! Kills processes and the database under load, on a schedule from a seed; all acknowledged writes must survive.
//!
//! A ledger outside the processes records acknowledged writes. The short form is a normal test. The long form is
//! `TONGGUAN_TEST_KILLS=200 cargo test --workspace --test faults -- --include-ignored crash::`. `TONGGUAN_TEST_SEED` repeats the
//! schedule of an earlier run; each run prints both values.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::process::Command;

use tongguan::Role;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::Channel;
use tongguan_testkit::read_number;

use crate::cars::Callers;
use crate::cluster::PostgresCluster;
use crate::deployment::Deployment;
use crate::ledger::CallLedger;
use crate::process::fresh_folder;
use crate::registry::{Exporter, sample_car};

/// A name that files and logs may contain only in encrypted form (I9).
const OWNER: &str = "欧阳测试壬寅";

/// Number and order of the kills.
pub(crate) struct KillSchedule {
    kills: u64,
    seed: u64,
    drawn: u64,
}

impl KillSchedule {
    /// Returns a schedule with `kills` kills, or with the number from the environment.
    fn from_environment(kills: u64) -> Self {
        let schedule = Self {
            seed: read_number("TONGGUAN_TEST_SEED").unwrap_or(8),
            ..Self::with_kills(read_number("TONGGUAN_TEST_KILLS").unwrap_or(kills))
        };
        println!("{} kills by the seed {}", schedule.kills, schedule.seed);
        schedule
    }

    pub(crate) fn with_kills(kills: u64) -> Self {
        Self {
            kills,
            seed: 8,
            drawn: 0,
        }
    }

    /// Returns the next pseudo-random number below `end`; a seed always gives the same sequence.
    fn next_below(&mut self, end: usize) -> usize {
        self.drawn += 1;
        let mut random = DefaultHasher::new();
        (self.seed, self.drawn).hash(&mut random);
        (random.finish() % end as u64) as usize
    }
}

/// Runs cars while parts of the deployment are killed; returns all faults found.
pub(crate) async fn run_crash_test(
    mut deployment: Deployment,
    cluster: Option<&PostgresCluster>,
    mut schedule: KillSchedule,
) -> Vec<String> {
    let ledger = CallLedger::retrying();
    let callers = Callers::new(&deployment.suite(), &ledger);
    let exporter = Exporter::for_installation(&deployment.folder);
    let gateway = deployment
        .suite()
        .routes
        .get(Role::Registry.services()[0])
        .unwrap()
        .clone();
    register_car_with_owner(&gateway, &exporter).await;

    let driving = callers.run_until_stopped();
    let killing = async {
        let mut due = 10;
        for _ in 0..schedule.kills {
            due = due.max(ledger.acknowledged_count()) + 15 + schedule.next_below(50);
            ledger.wait_for_writes(due).await;
            match (
                schedule.next_below(deployment.part_count() + usize::from(cluster.is_some())),
                cluster,
            ) {
                (victim, Some(cluster)) if victim == deployment.part_count() => {
                    cluster.kill();
                    cluster.restart();
                }
                (victim, _) => {
                    deployment.kill(victim);
                    deployment.replace(victim);
                }
            }
        }
        callers.stop_starting_cars();
    };
    let (results, ()) = tokio::join!(driving, killing);

    // Finally, kill all parts at once, without a chance to flush.
    for part in 0..deployment.part_count() {
        deployment.kill(part);
    }
    if let Some(cluster) = cluster {
        cluster.kill();
        cluster.restart();
    }
    for part in 0..deployment.part_count() {
        deployment.replace(part);
    }

    // The same cars send the same requests again; the ledger compares each answer with the first.
    let acknowledged = ledger.acknowledged_count();
    callers.repeat_cars(&results).await;
    let mut faults = ledger.faults();
    if ledger.acknowledged_count() != acknowledged {
        faults.push("a journey went another way the second time".to_owned());
    }

    faults.extend(check_tenant_isolation(&gateway, &exporter).await);
    faults.extend(check_reused_request_id(&gateway, &exporter).await);
    let folder = deployment.folder.clone();
    faults.extend(deployment.stop_and_examine().await);
    faults.extend(find_plaintext_owner(&folder));

    let certified = results
        .iter()
        .filter(|end| end.certificate.is_some())
        .count();
    println!(
        "{} cars, {certified} certificates, {acknowledged} acknowledged writes",
        results.len()
    );
    if certified == 0 {
        faults.push(format!("no car came to a certificate: {results:?}"));
    }
    faults
}

/// Registers a car with an owner; a later check searches the files for the owner's name.
async fn register_car_with_owner(gateway: &Channel, exporter: &Exporter) {
    let request = registry::RegisterVehicleRequest {
        request_id: "owned".into(),
        vehicle: Some(sample_car(1)),
        owner: Some(registry::Owner {
            name: OWNER.into(),
            document_type: "PASSPORT".into(),
            document_number: "E00000000".into(),
            ..Default::default()
        }),
        ..Default::default()
    };
    VehicleRegistryClient::new(gateway.clone())
        .register_vehicle(exporter.request(request))
        .await
        .unwrap();
}

/// Returns the files that contain the owner's name in plain text.
fn find_plaintext_owner(folder: &std::path::Path) -> Vec<String> {
    let output = Command::new("grep")
        .args(["-rlaF", OWNER])
        .arg(folder)
        .output()
        .unwrap();
    let files = String::from_utf8(output.stdout).unwrap();
    files
        .lines()
        .map(|file| format!("{file} holds a person's name"))
        .collect()
}

/// Checks that another tenant gets NotFound for a car (I10).
async fn check_tenant_isolation(gateway: &Channel, exporter: &Exporter) -> Option<String> {
    let request = registry::GetVehicleRequest {
        vin: sample_car(1).vin,
        ..Default::default()
    };
    let response = VehicleRegistryClient::new(gateway.clone())
        .get_vehicle(exporter.request_of_other_tenant(request))
        .await;
    let hidden = response
        .as_ref()
        .is_err_and(|status| status.code() == tonic::Code::NotFound);
    (!hidden).then(|| format!("another tenant was told {response:?}"))
}

/// Checks that a different request with a known request id is refused (I8).
async fn check_reused_request_id(gateway: &Channel, exporter: &Exporter) -> Option<String> {
    let request = registry::RegisterVehicleRequest {
        request_id: "owned".into(),
        vehicle: Some(sample_car(2)),
        ..Default::default()
    };

    let response = VehicleRegistryClient::new(gateway.clone())
        .register_vehicle(exporter.request(request))
        .await;
    let refused = response
        .as_ref()
        .is_err_and(|status| status.code() == tonic::Code::InvalidArgument);
    (!refused).then(|| format!("another request under a known id was answered {response:?}"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeatedly_killed_suite_on_sqlite_keeps_acknowledged_writes() {
    let folder = fresh_folder();
    let deployment = Deployment::start(folder.clone(), &[&Role::ALL], async |_| None).await;

    let faults = run_crash_test(deployment, None, KillSchedule::from_environment(4)).await;
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    std::fs::remove_dir_all(folder).unwrap();
}

/// Roles of three processes that call each other.
const PARTS: [&[Role]; 3] = [
    &[
        Role::Registry,
        Role::Maintenance,
        Role::Destinations,
        Role::Inspection,
    ],
    &[Role::Clearance],
    &[Role::Gateway],
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn processes_and_postgres_killed_under_load_keep_acknowledged_writes() {
    let folder = fresh_folder();
    let cluster = PostgresCluster::start(&folder, "postgres");
    let database =
        async |role: Role| Some(cluster.create_schema(role.name(), &cluster.host()).await);
    let deployment = Deployment::start(folder.clone(), &PARTS, database).await;

    let faults = run_crash_test(
        deployment,
        Some(&cluster),
        KillSchedule::from_environment(4),
    )
    .await;
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
}
