//! The scenarios whose callers do not wait for each other.

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;

use super::comparison::{ComparisonArgs, Work, compare_programs};
use super::list::read_stock;
use super::{
    CommandError, TargetArgs, convert_load_error, describe_processes, files, join_texts, output,
    positive_number_parser, progress_bar_with_rate, succeed_if, tabulate_latencies,
};
use crate::cli::list_args::ListArgs;
use crate::load::charge_cost::{
    ChargeCost, SuitePair, count_compared_listings, measure_charge_cost,
};
use crate::load::fleet::Fleet;
use crate::load::open_loop::CallSchedule;
use crate::load::stock::Stock;
use crate::load::target::{ChargeEstimation, LoadTarget};
use crate::load::{
    ProgressCallback, ScenarioResult, auction, declaration, jobs, manifest, revocation, rules,
};

#[derive(Debug, Args)]
pub(super) struct AuctionArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of cars on offer.
    #[arg(long, default_value_t = 5_000, value_parser = positive_number_parser(100_000))]
    listings: u32,
    /// Number of checks per second.
    #[arg(long, default_value_t = 100, value_parser = positive_number_parser(20_000))]
    rate: u32,
    /// Duration of the checks in seconds.
    #[arg(long, default_value_t = 30, value_parser = positive_number_parser(600))]
    seconds: u32,
    /// Factor by which the rate rises in the middle fifth of the time.
    #[arg(long, default_value_t = 5, value_parser = positive_number_parser(100))]
    burst: u32,
}

#[derive(Debug, Args)]
pub(super) struct ManifestArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of cars on a ship; each is cleared first, which takes most of the time.
    #[arg(long, default_value_t = 2_000, value_parser = positive_number_parser(5_000))]
    cars: u32,
    /// Number of ships; one is checked per second.
    #[arg(long, default_value_t = 20, value_parser = positive_number_parser(600))]
    ships: u32,
}

#[derive(Debug, Args)]
pub(super) struct DeclarationArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of licences for each of the two ways.
    #[arg(long, default_value_t = 20, value_parser = positive_number_parser(100))]
    licences: u32,
}

#[derive(Debug, Args)]
pub(super) struct RevocationArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of revocations per second; each needs a car, which is cleared first.
    #[arg(long, default_value_t = 50, value_parser = positive_number_parser(1_000))]
    rate: u32,
    /// Duration of the revocations in seconds.
    #[arg(long, default_value_t = 20, value_parser = positive_number_parser(600))]
    seconds: u32,
}

#[derive(Debug, Args)]
pub(super) struct RulesArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of listings.
    #[arg(long, default_value_t = 1_000_000, value_parser = positive_number_parser(10_000_000))]
    listings: u32,
    /// Markets to judge the listings for, separated by commas; the first one gets a new rule.
    #[arg(long, value_delimiter = ',', default_value = "KZ", value_parser = crate::cli::rules::market_parser())]
    markets: Vec<String>,
}

#[derive(Debug, Args)]
#[command(mut_arg("against", |against| against.conflicts_with("apart")))]
pub(super) struct JobsArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of listings.
    #[arg(long, default_value_t = 100_000, value_parser = positive_number_parser(10_000_000))]
    listings: u32,
    /// Markets to check each listing for, separated by commas.
    #[arg(long, value_delimiter = ',', default_value = "KZ,RU,AE,GE,KE", value_parser = crate::cli::rules::market_parser())]
    markets: Vec<String>,
    /// Take the listings from this car list; each pass over the list is a job of its own.
    #[arg(long, value_name = "FILE")]
    list: Option<PathBuf>,
    #[command(flatten)]
    comparison: ComparisonArgs,
    #[command(flatten)]
    list_args: ListArgs,
}

impl AuctionArgs {
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let schedule = CallSchedule {
            rate: self.rate,
            seconds: self.seconds,
            burst: self.burst,
        };
        let calls = schedule.call_times().len() as u64;

        let work = async |target: &LoadTarget, fleet: &Fleet, progress: ProgressCallback<'_>| {
            let run =
                auction::run_auction_scenario(target, fleet, self.listings, &schedule, progress);
            Box::pin(run).await.map_err(CommandError::from)
        };
        run_scenario(
            "auction",
            &self.target_args,
            ProgressTotal {
                count: calls,
                unit: "checks",
            },
            work,
        )
        .await
    }
}

impl DeclarationArgs {
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let work = async |target: &LoadTarget, fleet: &Fleet, progress: ProgressCallback<'_>| {
            let run = declaration::run_declaration_scenario(target, fleet, self.licences, progress);
            Box::pin(run).await.map_err(CommandError::from)
        };
        let cars = ProgressTotal {
            count: u64::from(2 * self.licences * declaration::CARS),
            unit: "cars certified",
        };
        run_scenario("declaration", &self.target_args, cars, work).await
    }
}

impl ManifestArgs {
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let schedule = CallSchedule {
            rate: 1,
            seconds: self.ships,
            burst: 1,
        };

        let work = async |target: &LoadTarget, fleet: &Fleet, progress: ProgressCallback<'_>| {
            let run =
                manifest::run_manifest_scenario(target, fleet, self.cars, &schedule, progress);
            Box::pin(run).await.map_err(CommandError::from)
        };
        let cars = ProgressTotal {
            count: u64::from(self.cars),
            unit: "cars cleared",
        };
        run_scenario("manifest", &self.target_args, cars, work).await
    }
}

impl RevocationArgs {
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let schedule = CallSchedule {
            rate: self.rate,
            seconds: self.seconds,
            burst: 1,
        };

        // This database has the same engine as the suite's, and is created after the folder was emptied.
        let work = async |target: &LoadTarget, fleet: &Fleet, progress: ProgressCallback<'_>| {
            let baseline_database = self.target_args.storage.baseline_database_config().await?;
            let run = revocation::run_revocation_scenario(
                target,
                fleet,
                &schedule,
                &baseline_database,
                progress,
            );
            Box::pin(run).await.map_err(CommandError::from)
        };
        let cars = ProgressTotal {
            count: schedule.call_times().len() as u64,
            unit: "cars cleared",
        };
        run_scenario("revocation", &self.target_args, cars, work).await
    }
}

impl RulesArgs {
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let work = async |target: &LoadTarget, _: &Fleet, progress: ProgressCallback<'_>| {
            let run =
                rules::run_rule_change_scenario(target, self.listings, &self.markets, progress);
            Box::pin(run).await.map_err(CommandError::from)
        };
        let listings = ProgressTotal {
            count: u64::from(self.listings),
            unit: "listings",
        };
        run_scenario("rules", &self.target_args, listings, work).await
    }
}

impl JobsArgs {
    /// Runs the job, and also reports how many bytes a listing takes on disk and what the import charges cost.
    pub(super) async fn run(self) -> Result<(), CommandError> {
        let job_work = jobs::JobWork {
            stock: match &self.list {
                Some(path) => read_stock(path, &self.list_args)?,
                None => Stock::Generated,
            },
            listing_count: self.listings,
            markets: self.markets.clone(),
            checks_results: true,
            earlier_job_count: 0,
        };
        if let Some(program) = &self.comparison.against {
            let storage = &self.target_args.storage;
            return compare_programs(
                program,
                self.comparison.rounds,
                storage,
                Work::Jobs(job_work),
            )
            .await;
        }

        let work = async |target: &LoadTarget, fleet: &Fleet, progress: ProgressCallback<'_>| {
            let run = jobs::run_job_scenario(target, &job_work, progress);
            let mut result = Box::pin(run).await.map_err(CommandError::from)?;

            // Data in the write-ahead log of SQLite is on disk too.
            let files = ["gateway.db", "gateway.db-wal"]
                .map(|name| self.target_args.storage.folder.join(name));
            let bytes: u64 = files
                .iter()
                .filter_map(|file| file.metadata().ok())
                .map(|metadata| metadata.len())
                .sum();
            result.bytes_each = (bytes > 0).then(|| bytes / u64::from(self.listings));

            let comparison =
                self.compare_with_suite_without_charges(target, fleet, &job_work, progress);
            let mut charges = Box::pin(comparison).await?;
            result.faults.append(&mut charges.faults);
            Ok(ScenarioReport {
                result,
                charges: Some(charges),
            })
        };
        let listings = ProgressTotal {
            count: u64::from(self.listings) + count_compared_listings(&job_work),
            unit: "listings",
        };
        run_scenario("jobs", &self.target_args, listings, work).await
    }

    /// Starts a second suite, which leaves the charges out, and measures what they cost in the first.
    async fn compare_with_suite_without_charges(
        &self,
        with_charges: &LoadTarget,
        fleet: &Fleet,
        job_work: &jobs::JobWork,
        progress: ProgressCallback<'_>,
    ) -> Result<ChargeCost, CommandError> {
        let mut target_args = self.target_args.clone();
        target_args.storage.folder.push("without-charges");
        std::fs::create_dir_all(&target_args.storage.folder)?;
        let without_charges = target_args
            .start_suite(fleet, ChargeEstimation::LeftOut)
            .await?;

        let suites = SuitePair {
            with_charges,
            without_charges: &without_charges,
        };
        let cost = measure_charge_cost(suites, job_work, progress).await;

        without_charges.stop().await;
        cost.map_err(convert_load_error)
    }
}

/// The number of items at which a scenario's progress bar is full, and their name.
#[derive(Clone, Copy)]
struct ProgressTotal {
    count: u64,
    unit: &'static str,
}

/// The result of a scenario, with the figures that only some scenarios have.
struct ScenarioReport {
    result: ScenarioResult,
    charges: Option<ChargeCost>,
}

impl From<ScenarioResult> for ScenarioReport {
    fn from(result: ScenarioResult) -> Self {
        Self {
            result,
            charges: None,
        }
    }
}

/// Empties the folder, starts the suite in it, runs the scenario, and prints the result.
async fn run_scenario<R: Into<ScenarioReport>>(
    scenario_name: &str,
    target_args: &TargetArgs,
    progress_total: ProgressTotal,
    work: impl AsyncFnOnce(&LoadTarget, &Fleet, ProgressCallback<'_>) -> Result<R, CommandError>,
) -> Result<(), CommandError> {
    let _lock = files::empty_and_lock_folder(&target_args.storage.folder)?;
    let fleet = Fleet::from_samples()?;
    let target = target_args
        .start_suite(&fleet, ChargeEstimation::Included)
        .await?;

    let bar = progress_bar_with_rate(progress_total.count, progress_total.unit);
    let result = work(&target, &fleet, &|done| bar.inc(done)).await;
    bar.finish_and_clear();

    target.stop().await;
    let ScenarioReport { result, charges } = result?.into();

    let mut json = serde_json::json!({
        "scenario": scenario_name, "result": &result, "times_the_bare": result.baseline.cost_ratio(),
    });
    if let Some(charges) = &charges {
        json["charges"] = serde_json::json!(charges);
    }
    output::print_json_or_text(target_args.storage.json, &json, || {
        describe_scenario_result(&result, charges.as_ref())
    });
    succeed_if(result.faults.is_empty())
}

fn describe_scenario_result(result: &ScenarioResult, charges: Option<&ChargeCost>) -> String {
    let answers = join_texts(
        result
            .answers
            .iter()
            .map(|(code, count)| format!("{count} {code}")),
        ", ",
    );
    let baseline = &result.baseline;
    let description = baseline.description;
    let cost_ratio = baseline.cost_ratio();

    let mut text = format!(
        "goodput {:.1} per second, answered in time; {:.2} s in total; answers {answers}\n\
         limit   {:.1} µs {description}; here {:.1} µs, {cost_ratio:.1} times as much\n",
        result.goodput, result.wall_seconds, baseline.micros, baseline.scenario_micros
    );

    if let Some(charges) = charges {
        let _infallible = writeln!(
            text,
            "charges {:.1} µs CPU a listing in a job with them, {:.1} µs in a job without: they add {:.0} %",
            charges.job_with_micros,
            charges.job_without_micros,
            charges.added_share * 100.0
        );
    }
    if let Some(bytes) = result.bytes_each {
        let _infallible = writeln!(text, "disk    {bytes} bytes each");
    }
    text += &describe_processes(&result.processes);
    for fault in &result.faults {
        let _infallible = writeln!(text, "FAULT   {fault}");
    }
    text + &tabulate_latencies(&result.latencies)
}
