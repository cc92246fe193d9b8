//! Gateways share the jobs, and take over those of a gateway that has failed.

use std::sync::Arc;

use tokio::sync::Semaphore;
use tongguan_access::Grant;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_rpc::Tasks;
use tongguan_storage::Database;
use tongguan_storage::lease::{self, LeaseTerms};

use crate::fakes::{TestEnv, VIN, test_env_on};
use crate::jobs::{read_rows, start_request, wait_until_done};
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    second_gateway_answers_another_job_while_the_first_is_busy,
    job_of_a_frozen_gateway_is_taken_over_and_each_row_counts_once,
    tenant_with_many_jobs_does_not_keep_another_waiting,
    retention_deletes_only_ended_leases_of_jobs,
}

/// Starts a job of two cars and one row that is refused.
async fn start_job(env: &TestEnv, tenant: &str) -> String {
    let listings = [VIN, "short", VIN].map(|vin| pb::Listing {
        vin: vin.to_owned(),
        ..Default::default()
    });
    let mut request = env.request(pb::StartReadinessJobRequest {
        request_id: String::new(),
        ..start_request(listings.into(), false)
    });
    let mut grant = Grant::new(tenant.parse().unwrap(), "li.wei");
    grant.scopes = ["gateway.write".to_owned()].into();
    let token = format!("Bearer {}", env.access.mint_token(&grant));
    request
        .metadata_mut()
        .insert("authorization", token.parse().unwrap());

    let mut client = ExportReadinessClient::new(env.gateway.clone());
    client
        .start_readiness_job(request)
        .await
        .unwrap()
        .into_inner()
        .result
}

/// A gateway that accepts jobs, but works on none.
async fn start_stopped_gateway(database: &Database) -> TestEnv {
    let stopped = Tasks::new();
    stopped.stop().await;
    test_env_on(healthy_fakes(), database.clone(), &stopped).await
}

/// A gateway whose rounds wait until `gate` is closed.
async fn start_frozen_gateway(
    database: &Database,
    gate: &Arc<Semaphore>,
    tasks: &Tasks,
) -> TestEnv {
    let mut fakes = healthy_fakes();
    fakes.registry = fakes
        .registry
        .answers_when_closed("BatchGetVehicles", gate.clone());
    test_env_on(fakes, database.clone(), tasks).await
}

/// Waits until this many jobs are leased, and returns their names.
async fn wait_for_leased_jobs(env: &TestEnv, database: &Database, count: usize) -> Vec<String> {
    loop {
        let terms = LeaseTerms::new(env.clock.now(), time::Duration::MINUTE);
        let leases = lease::list_held_by_others(database, "", terms)
            .await
            .unwrap();
        let jobs: Vec<String> = leases
            .iter()
            .filter_map(|name| name.strip_prefix("readiness-job/"))
            .map(|id| format!("readinessJobs/{id}"))
            .collect();
        if jobs.len() == count {
            return jobs;
        }
        tokio::task::yield_now().await;
    }
}

async fn second_gateway_answers_another_job_while_the_first_is_busy(database: Database) {
    let first = start_frozen_gateway(&database, &Arc::new(Semaphore::new(0)), &Tasks::new()).await;
    let slow_jobs = [
        start_job(&first, "acme").await,
        start_job(&first, "acme").await,
    ];
    wait_for_leased_jobs(&first, &database, 2).await;
    let job = start_job(&first, "acme").await;

    let second = test_env_on(healthy_fakes(), database, &Tasks::new()).await;

    assert_eq!(wait_until_done(&second, &job).await.rows_done, 3);
    for slow_job in slow_jobs {
        assert_eq!(read_rows(&second, &slow_job, 0).await, []);
    }
}

async fn job_of_a_frozen_gateway_is_taken_over_and_each_row_counts_once(database: Database) {
    let gate = Arc::new(Semaphore::new(0));
    let first_tasks = Tasks::new();
    let first = start_frozen_gateway(&database, &gate, &first_tasks).await;
    let job = start_job(&first, "acme").await;
    wait_for_leased_jobs(&first, &database, 1).await;

    let second = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    second.clock.advance(time::Duration::seconds(61));
    wait_until_done(&second, &job).await;
    let rows = read_rows(&second, &job, 0).await;
    gate.close();
    first_tasks.stop().await;

    let ended = wait_until_done(&second, &job).await;
    assert_eq!((ended.rows_done, ended.rows_refused, rows.len()), (3, 1, 3));
    assert_eq!(read_rows(&second, &job, 0).await, rows);
}

async fn tenant_with_many_jobs_does_not_keep_another_waiting(database: Database) {
    let stopped = start_stopped_gateway(&database).await;
    for _ in 0..5 {
        start_job(&stopped, "acme").await;
    }
    stopped.clock.advance(time::Duration::SECOND);
    let latest_job = start_job(&stopped, "zenith").await;

    let gateway =
        start_frozen_gateway(&database, &Arc::new(Semaphore::new(0)), &Tasks::new()).await;

    assert!(
        wait_for_leased_jobs(&gateway, &database, 2)
            .await
            .contains(&latest_job)
    );
}

async fn retention_deletes_only_ended_leases_of_jobs(database: Database) {
    let now = start_stopped_gateway(&database).await.clock.now();
    let yesterday = now - time::Duration::DAY;
    for (name, start) in [
        ("readiness-job/ended", yesterday),
        ("readiness-job/held", now),
        ("readiness-jobs", yesterday),
    ] {
        lease::claim(&database, name, "other", start, time::Duration::MINUTE)
            .await
            .unwrap();
    }
    let list_leases = async || {
        let terms = LeaseTerms::new(yesterday, time::Duration::days(2));
        lease::list_held_by_others(&database, "", terms)
            .await
            .unwrap()
    };

    let _gateway = test_env_on(healthy_fakes(), database.clone(), &Tasks::new()).await;
    while list_leases()
        .await
        .contains(&"readiness-job/ended".to_owned())
    {
        tokio::task::yield_now().await;
    }

    let leases = list_leases().await;
    assert_eq!(
        leases
            .iter()
            .filter(|name| name.starts_with("readiness-job"))
            .count(),
        2
    );
}
