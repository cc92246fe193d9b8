//! `tongguan load`: measures the suite under load, and the machine's own limit in the same run.

mod checks;
mod comparison;
mod list;
mod scenarios;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::builder::RangedU64ValueParser;
use clap::{Args, Subcommand};
use indicatif::ProgressBar;
use tongguan_runtime::config::Layers;
use tongguan_storage::{Config, connect, examine, probe};
use tongguan_vocabulary::{ClockAndIds, Ids};
use tonic::Code;

use self::comparison::{ComparisonArgs, Work, compare_programs, measure_this_program};
use super::{CommandError, files, join_texts, output, serve, succeed_if};
use crate::load::fleet::{self, Fleet};
use crate::load::meter::LatencyStats;
use crate::load::storage_baseline::{self, BaselineTime};
use crate::load::target::{self, ChargeEstimation, LoadTarget, ProcessUsage};
use crate::load::{LoadError, year};
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct LoadArgs {
    #[command(subcommand)]
    scenario: Scenario,
}

#[derive(Debug, Subcommand)]
enum Scenario {
    /// Simulate a year of exports on a small scale: register, inspect, look up, judge, license, certify, log.
    Year(YearArgs),
    /// Check every listing of an auction, with a peak of checks in the middle.
    Auction(scenarios::AuctionArgs),
    /// Check one car a call, as fast as a server answers.
    Checks(checks::ChecksArgs),
    /// Verify the certificates of all cars on a ship in one call, ship after ship.
    Manifest(scenarios::ManifestArgs),
    /// Clear licences of 20 cars, by turns car by car and as a whole declaration.
    Declaration(scenarios::DeclarationArgs),
    /// Revoke many certificates, each of which customs check right afterwards.
    Revocation(scenarios::RevocationArgs),
    /// Add a rule to a market, and judge every listing again.
    Rules(scenarios::RulesArgs),
    /// Check the whole stock of a marketplace in one readiness job, and measure what the import charges add to it.
    Jobs(scenarios::JobsArgs),
    /// Measure only the limit of this machine: one signature and six durable rows per car, without the suite.
    Floor {
        /// Number of cars.
        #[arg(long, default_value_t = 1_000, value_parser = positive_number_parser(fleet::MAX_CARS - 1))]
        cars: u32,
        #[command(flatten)]
        storage: StorageArgs,
    },
    /// Serve one role of a run with --apart.
    #[command(hide = true)]
    Role {
        role: Role,
        /// Number of seconds by which the run's clock is behind the machine's.
        #[arg(long)]
        behind: i64,
    },
}

/// Parser for a number from 1 to `max`.
fn positive_number_parser(max: u32) -> RangedU64ValueParser<u32> {
    RangedU64ValueParser::new().range(1..=u64::from(max))
}

/// Where a suite is put under load.
#[derive(Debug, Clone, Args)]
struct TargetArgs {
    #[command(flatten)]
    storage: StorageArgs,
    /// Run each service in its own process, and report the CPU time and memory of each.
    #[arg(long, conflicts_with = "postgres")]
    apart: bool,
}

/// Where the data of a run is kept, and how its results are printed.
#[derive(Debug, Clone, Args)]
struct StorageArgs {
    /// Folder for databases; the files of an earlier run are deleted first.
    #[arg(long, value_name = "FOLDER", default_value = "data/load")]
    folder: PathBuf,
    /// Store the data in new schemas of this PostgreSQL database instead of SQLite files.
    #[arg(long, value_name = "URL")]
    postgres: Option<String>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
#[command(mut_arg("against", |against| against.conflicts_with("apart")))]
struct YearArgs {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of cars; 436000 were exported in 2024.
    #[arg(long, default_value_t = 1_000, value_parser = positive_number_parser(fleet::MAX_CARS - 1))]
    cars: u32,
    /// Number of groups that are processed at the same time, each with at most 200 cars.
    #[arg(long, default_value_t = 8, value_parser = positive_number_parser(256))]
    workers: u32,
    /// Number of cars in a group, which share model, exporter and destination, and are sent in one call.
    #[arg(long, default_value_t = year::MAX_GROUP_SIZE, value_parser = positive_number_parser(year::MAX_GROUP_SIZE))]
    group_size: u32,
    /// Start a server with the default settings, and send the cars to its public port, as users do.
    #[arg(long, conflicts_with_all = ["apart", "to"])]
    public_port: bool,
    #[command(flatten)]
    comparison: ComparisonArgs,
    /// Send the cars to the gateway of a running suite whose roles were started with `load role`.
    #[arg(long, hide = true, value_name = "URL", requires_all = ["behind", "issuer_key"], conflicts_with_all = ["apart", "postgres", "against"])]
    to: Option<String>,
    /// Number of seconds by which the clock of that suite is behind the machine's.
    #[arg(long, hide = true, requires = "to")]
    behind: Option<i64>,
    /// Key file of the token issuer of that suite.
    #[arg(long, hide = true, value_name = "FILE", requires = "to")]
    issuer_key: Option<PathBuf>,
}

impl LoadArgs {
    pub(super) async fn run(self, layers: &Layers) -> Result<(), CommandError> {
        let is_server = matches!(self.scenario, Scenario::Role { .. });
        let running = Box::pin(self.run_scenario(layers));
        if is_server {
            return running.await;
        }

        // A scenario that is dropped ends the servers that it has started.
        super::stop_at_signal(running, "stopped by a signal").await
    }

    async fn run_scenario(self, layers: &Layers) -> Result<(), CommandError> {
        match self.scenario {
            Scenario::Year(scenario) => Box::pin(scenario.run()).await,
            Scenario::Auction(scenario) => Box::pin(scenario.run()).await,
            Scenario::Checks(scenario) => Box::pin(scenario.run()).await,
            Scenario::Declaration(scenario) => Box::pin(scenario.run()).await,
            Scenario::Manifest(scenario) => Box::pin(scenario.run()).await,
            Scenario::Revocation(scenario) => Box::pin(scenario.run()).await,
            Scenario::Rules(scenario) => Box::pin(scenario.run()).await,
            Scenario::Jobs(scenario) => Box::pin(scenario.run()).await,
            Scenario::Floor { cars, storage } => {
                let _lock = files::empty_and_lock_folder(&storage.folder)?;
                let baseline = storage
                    .measure_storage_baseline(cars, storage_baseline::DEFAULT_BYTES_PER_CAR)
                    .await?;
                output::print_json_or_text(storage.json, &baseline_to_json(&baseline), || {
                    describe_baseline(&baseline, cars)
                });
                Ok(())
            }
            Scenario::Role { role, behind } => {
                let (clock, _ticking) = target::clock_behind_system_time(behind);
                let ids = Ids::random();
                let clock_and_ids = ClockAndIds { clock, ids };
                let settings = super::load_settings(layers)?.settings;
                let records = Some(Fleet::from_samples()?.simulator_config());
                Box::pin(serve::serve_roles(
                    settings,
                    &[role],
                    serve::ConsoleMode::Off,
                    clock_and_ids,
                    records,
                    tongguan_language::Language::English,
                ))
                .await
            }
        }
    }
}

impl StorageArgs {
    /// Database for the measurements without the suite.
    async fn baseline_database_config(&self) -> Result<Config, CommandError> {
        Ok(match &self.postgres {
            Some(url) => Config {
                url: create_postgres_schema(url, "floor").await?,
                ..Config::default()
            },
            None => Config::file(&self.folder.join("floor.db")),
        })
    }

    /// Settings of a suite with its data in this place.
    async fn prepare_settings(&self) -> Result<Settings, CommandError> {
        let mut settings = Settings::in_folder(&self.folder);
        // The load takes all cores, and a slow answer of a peer would park a car.
        settings.clearance.service.peer_timeout_ms = 30_000;

        if let Some(url) = &self.postgres {
            for role in Role::ALL {
                let database = settings.database_mut(role);
                database.url = create_postgres_schema(url, role.name()).await?;
                database.auto_migrate = true;
            }
        }
        Ok(settings)
    }

    /// Measures how long this machine needs to sign and store the cars without the suite.
    async fn measure_storage_baseline(
        &self,
        cars: u32,
        bytes_per_car: usize,
    ) -> Result<BaselineTime, CommandError> {
        Ok(storage_baseline::measure_signing_and_storing(
            &self.baseline_database_config().await?,
            cars,
            bytes_per_car,
        )
        .await?)
    }

    /// Divides the size of the suite's SQLite databases by the number of cars. `floor.db` is left out, because it belongs to
    /// the baseline measurement without the suite.
    async fn stored_bytes_per_car(&self, cars: u32) -> Result<usize, CommandError> {
        // A folder or an entry that cannot be read counts as empty.
        let entries = std::fs::read_dir(&self.folder)
            .into_iter()
            .flatten()
            .flatten();
        let mut bytes = 0;

        for file in entries.map(|entry| entry.path()) {
            let is_database = file.extension().is_some_and(|extension| extension == "db");
            if is_database && !file.ends_with("floor.db") {
                let database = connect(&Config::file(&file)).await?;
                bytes += examine::size_on_disk(&database).await?;
            }
        }

        Ok(bytes as usize / cars.max(1) as usize)
    }
}

impl TargetArgs {
    /// Starts a new suite.
    async fn start_suite(
        &self,
        fleet: &Fleet,
        charges: ChargeEstimation,
    ) -> Result<LoadTarget, CommandError> {
        if self.apart {
            return Ok(LoadTarget::start_process_per_role(
                &self.storage.folder,
                fleet,
                charges,
            )?);
        }

        let mut settings = self.storage.prepare_settings().await?;
        settings.destinations.service.charges_in_answers = charges == ChargeEstimation::Included;
        Ok(Box::pin(LoadTarget::start_in_this_process(settings, fleet)).await?)
    }
}

/// Creates a PostgreSQL schema with a unique name for this run, and returns the URL that selects it.
async fn create_postgres_schema(url: &str, name: &str) -> Result<String, CommandError> {
    let name = format!("load_{name}_{}", Ids::random().next().simple());
    Ok(probe::create_isolated_schema(url, &name).await?)
}

impl YearArgs {
    /// Measures the machine alone, then the suite, and prints the comparison. Fails if a car ended in an unexpected state.
    async fn run(self) -> Result<(), CommandError> {
        let storage = &self.target_args.storage;
        if let Some(program) = &self.comparison.against {
            return compare_programs(
                program,
                self.comparison.rounds,
                storage,
                Work::Year(self.size()),
            )
            .await;
        }
        if self.public_port {
            return measure_this_program(storage, Work::Year(self.size())).await;
        }
        if self.to.is_some() {
            // Nothing is stored here, so there is no floor to compare with.
            let report = self.run_suite().await?;
            let result = serde_json::json!({ "scenario": "year", "result": &report });
            output::print_json_or_text(storage.json, &result, || {
                let speed = format!(
                    "suite   {:.2} s wall: {:.1} cars/s\n",
                    report.wall_seconds, report.cars_per_second
                );
                speed + &describe_endings_and_calls(&report)
            });
            return succeed_if(report.unexpected.is_empty());
        }

        let cars = self.cars;
        let _lock = files::empty_and_lock_folder(&storage.folder)?;
        let baseline = storage
            .measure_storage_baseline(cars, storage_baseline::DEFAULT_BYTES_PER_CAR)
            .await?;

        let report = self.run_suite().await?;
        let baseline_ratio = report.wall_seconds / baseline.wall.as_secs_f64().max(f64::EPSILON);
        let full_size_baseline = FullSizeBaseline::measure(storage, &report).await?;

        let result = serde_json::json!({
            "scenario": "year", "result": &report, "floor": baseline_to_json(&baseline), "times_the_floor": baseline_ratio,
            "bytes_per_car": full_size_baseline.as_ref().map(|baseline| baseline.bytes_per_car),
            "times_the_same_bytes": full_size_baseline.as_ref().map(|baseline| baseline.speed_ratio),
        });
        output::print_json_or_text(storage.json, &result, || {
            describe_baseline(&baseline, cars)
                + &describe_year_report(&report, baseline_ratio, full_size_baseline)
        });
        succeed_if(report.unexpected.is_empty())
    }

    fn size(&self) -> year::YearSize {
        year::YearSize {
            cars: self.cars,
            workers: self.workers,
            group_size: self.group_size,
        }
    }

    /// Starts the suite or connects to a running one, and takes the cars through it.
    async fn run_suite(&self) -> Result<year::YearReport, CommandError> {
        let fleet = Fleet::from_samples()?;
        let target = match (&self.to, &self.issuer_key, self.behind) {
            (Some(url), Some(key_file), Some(behind)) => {
                let key =
                    std::fs::read(key_file).map_err(CommandError::file_error_mapper(key_file))?;
                LoadTarget::connect(url, &key, behind).map_err(CommandError::invalid_input)?
            }
            _ => {
                self.target_args
                    .start_suite(&fleet, ChargeEstimation::Included)
                    .await?
            }
        };
        let size = self.size();

        let progress_bar = progress_bar_with_rate(u64::from(self.cars), "cars");
        let workers_bar = progress_bar.clone();
        let advance = move |cars| workers_bar.inc(u64::from(cars));
        let report = Box::pin(year::run_year_scenario(&target, fleet, size, advance)).await;

        progress_bar.finish_and_clear();
        target.stop().await;
        Ok(report?)
    }
}

fn progress_bar_with_rate(count: u64, unit: &str) -> ProgressBar {
    let style = format!("{{bar:30}} {{pos}}/{{len}} {unit}  {{per_sec}}  {{eta}} left");
    output::progress_bar(count, &style)
}

fn baseline_to_json(baseline: &BaselineTime) -> serde_json::Value {
    serde_json::json!({
        "wall_seconds": baseline.wall.as_secs_f64(), "cpu_seconds": baseline.cpu.as_secs_f64(),
    })
}

fn describe_baseline(baseline: &BaselineTime, cars: u32) -> String {
    let wall = baseline.wall.as_secs_f64();
    let cpu = baseline.cpu.as_secs_f64();
    let rate = f64::from(cars) / wall.max(f64::EPSILON);
    format!(
        "floor   {wall:.2} s wall, {cpu:.2} s CPU: {rate:.0} cars/s signed and stored without the suite\n"
    )
}

/// Limit of the machine if it stores as many bytes per car as the suite.
struct FullSizeBaseline {
    bytes_per_car: usize,
    cars_per_second: f64,
    /// How many times as fast as the suite the machine is.
    speed_ratio: f64,
}

impl FullSizeBaseline {
    /// Maximum number of cars for this measurement.
    const MAX_CARS: u32 = 2_000;

    /// Measures the machine's limit with as many bytes per car as the suite stored. Returns `None` unless the suite's data is
    /// in SQLite files, whose size can be read.
    async fn measure(
        storage: &StorageArgs,
        report: &year::YearReport,
    ) -> Result<Option<Self>, CommandError> {
        let bytes_per_car = storage.stored_bytes_per_car(report.cars).await?;
        if storage.postgres.is_some() || bytes_per_car == 0 {
            return Ok(None);
        }

        let cars = report.cars.min(Self::MAX_CARS);
        let baseline = storage
            .measure_storage_baseline(cars, bytes_per_car)
            .await?;
        let cars_per_second = f64::from(cars) / baseline.wall.as_secs_f64().max(f64::EPSILON);
        let speed_ratio = cars_per_second / report.cars_per_second.max(f64::EPSILON);
        Ok(Some(Self {
            bytes_per_car,
            cars_per_second,
            speed_ratio,
        }))
    }
}

/// The result of the scenario `year` as text. `baseline_ratio` says how many times as long the suite took as signing and
/// storing alone.
fn describe_year_report(
    report: &year::YearReport,
    baseline_ratio: f64,
    full_size_baseline: Option<FullSizeBaseline>,
) -> String {
    let mut text = format!(
        "suite   {:.2} s wall: {:.1} cars/s, {:.2} ms CPU a car\n        \
         {baseline_ratio:.1} times the floor\n",
        report.wall_seconds, report.cars_per_second, report.cpu_ms_per_car,
    );

    if !report.cars_per_second_by_tenth.is_empty() {
        let speeds = report.cars_per_second_by_tenth.iter();
        let speeds = join_texts(speeds.map(|speed| format!("{speed:.0}")), ", ");
        let _infallible = writeln!(text, "tenths  {speeds} cars/s");
    }

    if let Some(FullSizeBaseline {
        bytes_per_car,
        cars_per_second,
        speed_ratio,
    }) = full_size_baseline
    {
        let kilobytes = bytes_per_car as f64 / 1_000.0;
        let _infallible = writeln!(
            text,
            "data    {kilobytes:.1} kB per car; without the suite, the same amount is signed and stored at {cars_per_second:.0} cars/s, {speed_ratio:.1} times as fast"
        );
    }

    text + &describe_endings_and_calls(report)
}

/// A scenario that the suite refuses to prepare, as for an unknown market, is wrong input. All else counts as an outage.
fn convert_load_error(error: LoadError) -> CommandError {
    match &error {
        LoadError::Preparing(status)
            if matches!(status.code(), Code::NotFound | Code::InvalidArgument) =>
        {
            CommandError::Input(status.message().to_owned())
        }
        _ => error.into(),
    }
}

/// The final states of the cars, the processes and the waiting times.
fn describe_endings_and_calls(report: &year::YearReport) -> String {
    let mut text = String::new();
    let final_states = report
        .final_states
        .iter()
        .map(|(state, count)| format!("{count} {state}"));
    let _infallible = writeln!(text, "ends    {}", join_texts(final_states, ", "));
    for car in &report.unexpected {
        let _infallible = writeln!(text, "UNEXPECTED {car}");
    }

    text + &describe_processes(&report.processes) + &tabulate_latencies(&report.calls)
}

/// CPU time and memory of each process, one line each.
fn describe_processes(processes: &[ProcessUsage]) -> String {
    let describe = |process: &ProcessUsage| {
        let mebibytes = process.peak_memory >> 20;
        format!(
            "process {}: {:.2} s CPU, {mebibytes} MiB at most\n",
            process.roles, process.cpu_seconds
        )
    };
    processes.iter().map(describe).collect()
}

/// Waiting times of the callers as a table.
fn tabulate_latencies(calls: &[LatencyStats]) -> String {
    let mut text = String::new();
    let _infallible = writeln!(
        text,
        "\n{:<30} {:>8} {:>7} {:>9} {:>9} {:>9} {:>9}",
        "method, ms waited", "calls", "failed", "p50", "p95", "p99", "max"
    );

    for stats in calls {
        let _infallible = writeln!(
            text,
            "{:<30} {:>8} {:>7} {:>9.2} {:>9.2} {:>9.2} {:>9.2}",
            stats.method, stats.calls, stats.failed, stats.p50, stats.p95, stats.p99, stats.max
        );
    }
    text
}
