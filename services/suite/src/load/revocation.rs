//! Many revocations: the certificates of a fraudulent inspection body are revoked while customs verify them.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tongguan_access::Role as Actor;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_storage::{self as storage, probe};
use tongguan_vocabulary::Ids;
use tonic::Code;

use super::fleet::Fleet;
use super::open_loop::{self, CallSchedule};
use super::target::LoadTarget;
use super::{
    Baseline, LoadError, ProgressCallback, ScenarioResult, certificates, mint_token,
    response_or_code, service_channel,
};
use crate::client::with_bearer;

/// Time limit for a useful answer; a slower revocation lets a car through.
const LATENCY_LIMIT: Duration = Duration::from_secs(1);
/// Number of commits whose median time is the limit.
const BASELINE_COMMITS: usize = 101;
/// Size of the row in each of these commits.
const BASELINE_ROW_BYTES: usize = 300;

/// Issues a certificate for each call of the schedule. Each call then revokes one certificate, and customs check it at once.
pub async fn run_revocation_scenario(
    target: &LoadTarget,
    fleet: &Fleet,
    schedule: &CallSchedule,
    baseline_database: &storage::Config,
    progress: ProgressCallback<'_>,
) -> Result<ScenarioResult, LoadError> {
    let count = schedule.call_times().len() as u32;
    let certificates =
        Arc::new(certificates::issue_certificates(target, fleet, count, progress).await?);
    let baseline = measure_median_commit_time(baseline_database).await?;
    let service = service_channel(target, "tongguan.clearance.v1.ExportClearance")?;
    let client = ExportClearanceClient::new(service);
    let officer_token = mint_token(target, Actor::LicenceOfficer)?;
    let customs_token = mint_token(target, Actor::CustomsOfficer)?;

    let usage_before = target.current_usage();
    let revoke_and_check = |number: u32| {
        let mut client = client.clone();
        let certificates = certificates.clone();
        let officer_token = officer_token.clone();
        let customs_token = customs_token.clone();
        async move {
            let certificate = certificates.get(number as usize).ok_or(Code::NotFound)?;
            let request = pb::InvalidateCertificateRequest {
                request_id: format!("storm-{number}"),
                certificate_id: certificate.certificate_id.clone(),
                reason: "the body that inspected the car invented its reports".to_owned(),
                clerical_error: false,
                after_use: false,
            };
            response_or_code(
                client
                    .invalidate_certificate(with_bearer(&officer_token, request))
                    .await,
            )?;

            let request = pb::CheckCertificateRequest {
                certificate_id: certificate.certificate_id.clone(),
                seen: None,
                accept_test: true,
            };
            let check = client
                .check_certificate(with_bearer(&customs_token, request))
                .await;
            match response_or_code(check)?.verdict() {
                // A certificate that is still valid means that its revocation was lost.
                pb::Verdict::Valid => Err(Code::DataLoss),
                _ => Ok(()),
            }
        }
    };
    let calls =
        open_loop::send_scheduled_calls(schedule, LATENCY_LIMIT, |_| (), revoke_and_check).await?;

    let slowest_median_millis = calls
        .latencies
        .iter()
        .map(|part| part.p50)
        .fold(0.0, f64::max);
    let baseline = Baseline::new(
        "median time of one durable commit of one row, by the clock",
        baseline,
        Duration::from_secs_f64(slowest_median_millis / 1_000.0),
    );
    Ok(calls.into_scenario_result(target.usage_since(&usage_before), baseline))
}

/// Median time of a single durable commit.
async fn measure_median_commit_time(config: &storage::Config) -> Result<Duration, LoadError> {
    let database = storage::connect(config).await?;
    probe::prepare(&database).await?;

    let ids = Ids::random();
    let mut times = Vec::with_capacity(BASELINE_COMMITS);
    for _ in 0..BASELINE_COMMITS {
        let started_at = Instant::now();
        probe::write(&database, &[(ids.next(), vec![0; BASELINE_ROW_BYTES])]).await?;
        times.push(started_at.elapsed());
    }

    times.sort_unstable();
    Ok(times[BASELINE_COMMITS / 2])
}
