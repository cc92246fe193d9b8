//! A marketplace submits its whole stock: readiness jobs over many listings.

use std::collections::BTreeMap;
use std::hint::black_box;
use std::time::{Duration, Instant};

use futures::{StreamExt as _, TryStreamExt as _};
use prost::Message as _;
use time::Date;
use tongguan_access::Role as Actor;
use tongguan_answer::{Answer, CarAnswer, CarJudge, VinFacts};
use tongguan_api::destinations::v1::LoadExchangeRatesRequest;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_charges::{RateTable, Rates};
use tongguan_rpc::{Channel, wire};
use tongguan_rules::Facts;
use tongguan_vocabulary::CN_EXPORT;

use super::meter::LatencyRecorder;
use super::stock::{Stock, arrival_of_job, plan_arrival};
use super::target::{ChargeEstimation, LoadTarget, ProcessUsage, total_cpu};
use super::{
    Baseline, LoadError, ProgressCallback, ScenarioResult, mint_personal_token, mint_token,
    preparation_error, service_channel, usage,
};
use crate::client::{is_refusal, long_request, with_bearer};

/// Listings per call.
const LISTINGS_PER_CALL: u32 = 1_000;
/// Number of jobs that run at the same time, so that the suite has work while a caller waits for its next poll.
const JOBS_IN_FLIGHT: usize = 4;
/// Number of listings over which the rules alone are measured.
const BASELINE_LISTINGS: u32 = 500;
/// Number of answers that are read back with their verdicts.
const RESULTS_READ_BACK: usize = 500;
/// Most incomplete rows that a result lists.
const MAX_LISTED_FAULTS: usize = 10;
/// Interval for polling the job's progress.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Invented prices of currencies in roubles, with as many decimals as a bank gives.
const ROUBLE_PRICES: [(&str, &str); 7] = [
    ("AED", "22.4315"),
    ("CNY", "11.5273"),
    ("EUR", "95.3187"),
    ("GEL", "30.4921"),
    ("KES", "0.638412"),
    ("KZT", "0.162538"),
    ("USD", "82.3796"),
];

type Client = ExportReadinessClient<Channel>;
type RowResult = Result<pb::ReadinessRow, tonic::Status>;

/// The listings of a run, and the markets for which they are checked.
#[derive(Debug, Clone)]
pub struct JobWork {
    /// Where the listings come from.
    pub stock: Stock,
    /// Number of listings in all jobs.
    pub listing_count: u32,
    /// Codes of the markets.
    pub markets: Vec<String>,
    /// Whether the first results are read back with their verdicts, after the measurement.
    pub checks_results: bool,
    /// Number of jobs that the suite has had before these.
    pub earlier_job_count: usize,
}

impl JobWork {
    /// The same work for a suite that has done this work.
    #[must_use]
    pub fn repeated(&self) -> Self {
        let job_count = self.stock.job_sizes(self.listing_count).len();
        Self {
            earlier_job_count: self.earlier_job_count + job_count,
            ..self.clone()
        }
    }
}

/// The counts, timings and faults of all jobs of one run.
#[derive(Debug)]
pub struct JobsReport {
    /// Number of listings with a complete answer.
    pub good_rows: u64,
    /// Time from the first call to the end of the last job.
    pub wall: Duration,
    /// CPU time and memory of each process.
    pub processes: Vec<ProcessUsage>,
    /// The short answers of the first listings, counted by market and answer, such as `KZ YES_IF`.
    pub first_answers: BTreeMap<String, u32>,
    /// Wrong results; empty in a good run.
    pub faults: Vec<String>,
}

/// Submits the listings, and waits until all are answered for the markets. First measures the rules alone.
pub async fn run_job_scenario(
    target: &LoadTarget,
    work: &JobWork,
    progress: ProgressCallback<'_>,
) -> Result<ScenarioResult, LoadError> {
    let rates = load_invented_exchange_rates(target).await?;
    let answer_cost = measure_cpu_per_answer(target, work, rates)?;

    let recorder = LatencyRecorder::default();
    let report = run_jobs(
        target,
        work,
        ChargeEstimation::Included,
        &recorder,
        progress,
    )
    .await?;

    let cpu_per_listing =
        total_cpu(&report.processes).div_f64(f64::from(work.listing_count.max(1)));
    let description = "CPU of the rules alone: the short answer about a listing for all markets, each judged afresh";
    Ok(ScenarioResult {
        latencies: recorder.latencies(),
        answers: [("Ok".to_owned(), report.good_rows)].into(),
        goodput: report.good_rows as f64 / report.wall.as_secs_f64(),
        wall_seconds: report.wall.as_secs_f64(),
        processes: report.processes,
        baseline: Baseline::new(description, answer_cost, cpu_per_listing),
        bytes_each: None,
        faults: report.faults,
    })
}

/// Loads exchange rates into a suite of any release, and tells whether the suite estimates charges.
pub async fn prepare_charges(target: &LoadTarget) -> Result<ChargeEstimation, LoadError> {
    match load_invented_exchange_rates(target).await {
        Ok(_) => Ok(ChargeEstimation::Included),
        Err(LoadError::Preparing(status))
            if status.code() == tonic::Code::Unimplemented || is_refusal(status.code()) =>
        {
            Ok(ChargeEstimation::LeftOut)
        }
        Err(error) => Err(error),
    }
}

/// Runs all jobs of the work, and checks their results. `charges` says whether the suite knows the facts of charges.
pub async fn run_jobs(
    target: &LoadTarget,
    work: &JobWork,
    charges: ChargeEstimation,
    recorder: &LatencyRecorder,
    progress: ProgressCallback<'_>,
) -> Result<JobsReport, LoadError> {
    let service = service_channel(target, "tongguan.gateway.v1.ExportReadiness")?;
    let marketplace = Marketplace {
        client: ExportReadinessClient::new(service),
        token: mint_token(target, Actor::MarketplaceAgent)?,
        work,
        charges,
        recorder,
        progress,
    };

    let today = target.clock.today_in_china();
    let usage_before = target.current_usage();
    let started_at = Instant::now();
    let jobs: Vec<pb::ReadinessJob> =
        futures::stream::iter(work.stock.job_sizes(work.listing_count))
            .enumerate()
            .map(|(index, size)| {
                marketplace.run_job(size, arrival_of_job(today, work.earlier_job_count + index))
            })
            .buffered(JOBS_IN_FLIGHT)
            .try_collect()
            .await?;
    let wall = started_at.elapsed();
    let processes = target.usage_since(&usage_before);

    let done: u64 = jobs.iter().map(|job| job.rows_done).sum();
    let refused: u64 = jobs.iter().map(|job| job.rows_refused).sum();
    let incomplete: u64 = jobs.iter().map(|job| job.rows_incomplete).sum();
    let mut faults = Vec::new();
    if done != u64::from(work.listing_count) || refused + incomplete > 0 {
        faults.push(format!(
            "{done} of {} listings were answered; {refused} of them were refused, and {incomplete} are incomplete because a service was unavailable",
            work.listing_count
        ));
    }

    let first_rows = match jobs.first() {
        Some(job) if work.checks_results => marketplace.read_first_results(&job.name).await?,
        _ => Vec::new(),
    };
    faults.extend(describe_incomplete_rows(&first_rows, &work.markets));

    Ok(JobsReport {
        good_rows: done.saturating_sub(refused + incomplete),
        wall,
        processes,
        first_answers: count_answers(&first_rows),
        faults,
    })
}

/// The caller that submits the jobs.
struct Marketplace<'a> {
    client: Client,
    token: String,
    work: &'a JobWork,
    charges: ChargeEstimation,
    recorder: &'a LatencyRecorder,
    progress: ProgressCallback<'a>,
}

impl Marketplace<'_> {
    /// Submits one job with the first `size` listings, and returns it when it has ended.
    async fn run_job(&self, size: u32, arrival: Date) -> Result<pb::ReadinessJob, LoadError> {
        let mut client = self.client.clone();
        let request = pb::StartReadinessJobRequest {
            markets: self.work.markets.clone(),
            more: true,
            ..Default::default()
        };
        let job_id = client
            .start_readiness_job(long_request(&self.token, request))
            .await
            .map_err(preparation_error)?
            .into_inner()
            .result;

        let mut reported_rows = 0;
        let mut report_progress = |rows_done: u64| {
            (self.progress)(rows_done.saturating_sub(reported_rows));
            reported_rows = rows_done;
        };
        for first in (0..size).step_by(LISTINGS_PER_CALL as usize) {
            let end = size.min(first + LISTINGS_PER_CALL);
            let mut listings = self.work.stock.listings(first..end, self.charges);
            plan_arrival(&mut listings, arrival);
            let request = pb::AddToReadinessJobRequest {
                job: job_id.clone(),
                first_row: first.into(),
                listings,
                more: end < size,
                ..Default::default()
            };

            let sent_at = Instant::now();
            let response = client
                .add_to_readiness_job(long_request(&self.token, request))
                .await;
            self.recorder
                .record_call("AddToReadinessJob", sent_at.elapsed(), response.is_err());
            report_progress(response.map_err(preparation_error)?.into_inner().rows_done);
        }

        let mut polls = tokio::time::interval(POLL_INTERVAL);
        loop {
            polls.tick().await;
            let request = pb::GetReadinessJobRequest {
                job: job_id.clone(),
            };
            let job = client
                .get_readiness_job(long_request(&self.token, request))
                .await
                .map_err(preparation_error)?
                .into_inner();
            report_progress(job.rows_done);
            if job
                .operation
                .as_ref()
                .is_some_and(|operation| operation.done)
            {
                return Ok(job);
            }
        }
    }

    /// Reads the first results of a finished job.
    async fn read_first_results(&self, job_name: &str) -> Result<Vec<RowResult>, LoadError> {
        let request = pb::ReadReadinessResultsRequest {
            job: job_name.to_owned(),
            ..Default::default()
        };
        let mut client = self.client.clone();

        let started_at = Instant::now();
        let rows: Vec<_> = client
            .read_readiness_results(with_bearer(&self.token, request))
            .await
            .map_err(preparation_error)?
            .into_inner()
            .take(RESULTS_READ_BACK)
            .collect()
            .await;
        self.recorder.record_call(
            "500 results with verdicts",
            started_at.elapsed(),
            rows.iter().any(Result::is_err),
        );
        Ok(rows)
    }
}

/// Counts the short answers by market and answer.
fn count_answers(rows: &[RowResult]) -> BTreeMap<String, u32> {
    let answers = rows
        .iter()
        .flatten()
        .filter_map(|row| row.readiness.as_ref()?.answer.as_ref())
        .flat_map(|answer| &answer.markets);

    let mut counts = BTreeMap::new();
    for market in answers {
        let answer = market.answer().as_str_name().trim_start_matches("ANSWER_");
        *counts
            .entry(format!("{} {answer}", market.market))
            .or_insert(0) += 1;
    }
    counts
}

/// A message for each row that lacks an answer or a verdict.
fn describe_incomplete_rows(rows: &[RowResult], markets: &[String]) -> Vec<String> {
    let is_complete = |row: &RowResult| {
        let readiness = row.as_ref().ok().and_then(|row| row.readiness.as_ref());
        readiness.is_some_and(|readiness| {
            let answers = readiness.answer.iter().flat_map(|answer| &answer.markets);
            let judged = answers.filter(|market| market.answer() != Answer::Unavailable);
            judged.count() == markets.len()
                && readiness
                    .markets
                    .iter()
                    .all(|market| market.verdict.is_some())
        })
    };
    let incomplete_rows = rows.iter().enumerate().filter(|(_, row)| !is_complete(row));
    incomplete_rows
        .map(|(row, _)| format!("row {row} lacks an answer or a verdict"))
        .take(MAX_LISTED_FAULTS)
        .collect()
}

/// Measures the short answer from facts that were parsed before. It is encoded for the gateway, decoded there, and encoded for
/// storage, as in a job.
fn measure_cpu_per_answer(
    target: &LoadTarget,
    work: &JobWork,
    rates: Rates,
) -> Result<Duration, LoadError> {
    let catalogue = tongguan_destinations::embedded_catalogue()
        .as_ref()
        .map_err(|_| LoadError::RoleMissing)?
        .with_exchange_rates(rates);
    let packs: Vec<_> = catalogue
        .iter()
        .map(|pack| &**pack)
        .filter(|pack| work.markets.contains(&pack.market))
        .collect();
    let china = catalogue.find(CN_EXPORT).map(|pack| &**pack);
    let today = target.clock.today_in_china();
    let cars: Vec<(Facts, String)> = work
        .stock
        .listings(0..BASELINE_LISTINGS, ChargeEstimation::Included)
        .into_iter()
        .filter_map(|listing| {
            let facts = wire::value_to_json(listing.facts?.into());
            Some((Facts::from_json(&facts).ok()?, listing.vin))
        })
        .collect();

    let judge = CarJudge {
        china_export_pack: china,
        markets: packs,
        today,
        tariffs: Some(&catalogue),
        pricing: None,
        cache: None,
    };
    let answer_all_cars = || {
        for (facts, vin) in &cars {
            let vin_facts = VinFacts {
                vin_model_year: None,
                wmi: vin.get(..3).unwrap_or_default(),
            };
            let answer = judge.judge(black_box(facts), vin_facts);

            let sent = answer.encode_to_vec();
            let received = CarAnswer::decode(sent.as_slice()).unwrap_or_default();
            black_box(received.encode_to_vec());
        }
        cars.len()
    };
    Ok(usage::measure_cpu_per_step(
        Duration::from_secs(1),
        answer_all_cars,
    ))
}

/// Loads invented exchange rates into the suite, and returns them.
async fn load_invented_exchange_rates(target: &LoadTarget) -> Result<Rates, LoadError> {
    let records = ROUBLE_PRICES.map(|(currency, price)| {
        format!("<Valute><CharCode>{currency}</CharCode><Value>{price}</Value></Valute>")
    });
    let file = format!(
        r#"<ValCurs Date="{}">{}</ValCurs>"#,
        target.clock.today_in_china(),
        records.concat()
    );
    let rates = Rates::with_reference(Vec::from_iter(RateTable::from_bank_file(file.as_bytes())));

    let service = service_channel(target, "tongguan.destinations.v1.DestinationRules")?;
    let token = mint_personal_token(target, "commerce", Actor::RuleEditor, "rates")?;
    let request = LoadExchangeRatesRequest {
        accept_jumps: true,
        request_id: String::new(),
        file: file.into(),
    };
    DestinationRulesClient::new(service)
        .load_exchange_rates(long_request(&token, request))
        .await
        .map_err(preparation_error)?;
    Ok(rates)
}
