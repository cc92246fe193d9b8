//! Ships are loaded: customs verify the certificates of all cars on a ship in one call, ship after ship.

use std::time::Duration;

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_certificate::verify::VerifyOptions;
use tongguan_certificate::{Algorithm, PublicKey, Timestamp, TrustBundle, verify};
use tonic::{Code, Request};

use super::fleet::Fleet;
use super::open_loop::{self, CallSchedule};
use super::target::{LoadTarget, total_cpu};
use super::{
    Baseline, LoadError, ProgressCallback, ScenarioResult, certificates, preparation_error,
    response_or_code, service_channel, usage,
};

/// Time limit for a useful answer; a slower one holds up the gate.
const LATENCY_LIMIT: Duration = Duration::from_secs(5);
/// Time over which the offline verification is measured.
const BASELINE_TIME: Duration = Duration::from_millis(300);

/// Issues a certificate for each car of a ship, then verifies the whole ship according to the schedule.
pub async fn run_manifest_scenario(
    target: &LoadTarget,
    fleet: &Fleet,
    cars_per_ship: u32,
    schedule: &CallSchedule,
    progress: ProgressCallback<'_>,
) -> Result<ScenarioResult, LoadError> {
    let certificates =
        certificates::issue_certificates(target, fleet, cars_per_ship, progress).await?;
    let service = service_channel(target, "tongguan.clearance.v1.ExportClearance")?;
    let client = ExportClearanceClient::new(service).max_decoding_message_size(64 * 1024 * 1024);
    let request = pb::VerifyManifestRequest {
        qr_texts: certificates
            .iter()
            .map(|certificate| certificate.qr_text.clone())
            .collect(),
        accept_test: true,
        ..Default::default()
    };
    let baseline =
        measure_cpu_per_offline_verification(target, client.clone(), &request.qr_texts).await?;

    let usage_before = target.current_usage();
    let verify_ship = |_| {
        let mut client = client.clone();
        let request = request.clone();
        async move {
            let response = client.verify_manifest(Request::new(request)).await;
            // A refused valid certificate is a wrong answer.
            let lines = response_or_code(response)?.lines;
            let all_valid = lines
                .iter()
                .all(|line| line.verdict() == pb::Verdict::Valid);
            all_valid.then_some(()).ok_or(Code::DataLoss)
        }
    };
    let calls =
        open_loop::send_scheduled_calls(schedule, LATENCY_LIMIT, |_| (), verify_ship).await?;

    let processes = target.usage_since(&usage_before);
    let ships: u64 = calls.answers.values().sum();
    let verifications = ships as f64 * certificates.len() as f64;
    let baseline = Baseline::new(
        "CPU of verifying a certificate offline, with the library alone",
        baseline,
        total_cpu(&processes).div_f64(verifications.max(1.0)),
    );

    let mut result = calls.into_scenario_result(processes, baseline);
    result.goodput *= certificates.len() as f64;
    if certificates.len() != cars_per_ship as usize {
        let fault = format!(
            "{} of {cars_per_ship} cars have a certificate",
            certificates.len()
        );
        result.faults.push(fault);
    }
    Ok(result)
}

/// CPU time of one offline check.
async fn measure_cpu_per_offline_verification(
    target: &LoadTarget,
    mut client: ExportClearanceClient<tongguan_rpc::Channel>,
    qr_texts: &[String],
) -> Result<Duration, LoadError> {
    let trust = client
        .get_trust_bundle(pb::GetTrustBundleRequest {})
        .await
        .map_err(preparation_error)?
        .into_inner();
    let root = PublicKey::new(Algorithm::Es256, &trust.root_key)?;
    let bundle = TrustBundle::open(&trust.bundle, &[root])?;
    let now = Timestamp::from(target.clock.now());

    let verify_all = || {
        for text in qr_texts {
            let result = verify(text.as_bytes(), &bundle, &VerifyOptions::default(), now);
            std::hint::black_box(result);
        }
        qr_texts.len()
    };
    Ok(usage::measure_cpu_per_step(BASELINE_TIME, verify_all))
}
