//! `tongguan load`: measures the suite under load, and the machine's own limit in the same run.

mod open;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::builder::RangedU64ValueParser;
use clap::{Args, Subcommand};
use indicatif::ProgressBar;
use tongguan_runtime::config::Layers;
use tongguan_storage::{Config, connect, examine, probe};
use tongguan_vocabulary::{Ids, World};

use super::{CommandError, files, joined, out, serve, verdict};
use crate::load::fleet::{self, Fleet};
use crate::load::floor::{self, Floor};
use crate::load::meter::LatencyStats;
use crate::load::target::{self, LoadTarget, ProcessUsage};
use crate::load::year;
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct Load {
    #[command(subcommand)]
    scenario: Scenario,
}

#[derive(Debug, Subcommand)]
enum Scenario {
    /// Simulate a year of exports on a small scale: register, inspect, look up, judge, license, certify, log.
    Year(Year),
    /// Check every listing of an auction, with a peak of checks in the middle.
    Auction(open::Auction),
    /// Verify the certificates of all cars on a ship in one call, ship after ship.
    Manifest(open::Manifest),
    /// Revoke many certificates, each of which customs check right afterwards.
    Revocation(open::Revocation),
    /// Add a rule to a market, and judge every listing again.
    Rules(open::Rules),
    /// Check the whole stock of a marketplace in one readiness job.
    Jobs(open::Jobs),
    /// Measure only the limit of this machine: one signature and six durable rows per car, without the suite.
    Floor {
        /// Number of cars.
        #[arg(long, default_value_t = 1_000, value_parser = to(fleet::MOST - 1))]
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

/// Parser for a number from 1 to `most`.
fn to(most: u32) -> RangedU64ValueParser<u32> {
    RangedU64ValueParser::new().range(1..=u64::from(most))
}

/// Where a suite is put under load.
#[derive(Debug, Args)]
struct TargetArgs {
    #[command(flatten)]
    storage: StorageArgs,
    /// Run each role in its own process behind the gateway, and report CPU and memory by role.
    #[arg(long, conflicts_with = "postgres")]
    apart: bool,
}

/// Where the data of a run is kept, and how its results are printed.
#[derive(Debug, Args)]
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
struct Year {
    #[command(flatten)]
    target_args: TargetArgs,
    /// Number of cars; 436000 were exported in 2024.
    #[arg(long, default_value_t = 1_000, value_parser = to(fleet::MOST - 1))]
    cars: u32,
    /// Number of groups that are processed at the same time, each with at most 200 cars.
    #[arg(long, default_value_t = 8, value_parser = to(256))]
    workers: u32,
}

impl Load {
    pub(super) async fn run(self, layers: &Layers) -> Result<(), CommandError> {
        match self.scenario {
            Scenario::Year(scenario) => Box::pin(scenario.run()).await,
            Scenario::Auction(scenario) => Box::pin(scenario.run()).await,
            Scenario::Manifest(scenario) => Box::pin(scenario.run()).await,
            Scenario::Revocation(scenario) => Box::pin(scenario.run()).await,
            Scenario::Rules(scenario) => Box::pin(scenario.run()).await,
            Scenario::Jobs(scenario) => Box::pin(scenario.run()).await,
            Scenario::Floor { cars, storage } => {
                let _locked = files::empty(&storage.folder)?;
                let floor = storage.floor(cars, floor::BYTES).await?;
                out::result(storage.json, &json(&floor), || text(&floor, cars));
                Ok(())
            }
            Scenario::Role { role, behind } => {
                let (clock, _ticking) = target::clock_behind(behind);
                let ids = Ids::random();
                let world = World { clock, ids };
                let settings = super::settings(layers)?.settings;
                let records = Some(Fleet::of_samples()?.records());
                Box::pin(serve::serve(settings, &[role], false, world, records)).await
            }
        }
    }
}

impl StorageArgs {
    /// Database for the measurements without the suite.
    async fn floor_database(&self) -> Result<Config, CommandError> {
        Ok(match &self.postgres {
            Some(url) => Config {
                url: schema(url, "floor").await?,
                ..Config::default()
            },
            None => Config::file(&self.folder.join("floor.db")),
        })
    }

    /// Settings of a suite with its data in this place.
    async fn settings(&self) -> Result<Settings, CommandError> {
        let mut settings = Settings::under(&self.folder);
        if let Some(url) = &self.postgres {
            for role in Role::ALL {
                let database = settings.database_mut(role);
                database.url = schema(url, role.name()).await?;
                database.auto_migrate = true;
            }
        }
        Ok(settings)
    }

    async fn floor(&self, cars: u32, bytes: usize) -> Result<Floor, CommandError> {
        Ok(floor::run(&self.floor_database().await?, cars, bytes).await?)
    }

    /// Stored bytes per car, counted in the SQLite files of the folder; data in a write-ahead log counts too.
    async fn data_of(&self, cars: u32) -> Result<usize, CommandError> {
        let mut bytes = 0;
        let files = std::fs::read_dir(&self.folder).into_iter().flatten();
        for file in files.flatten().map(|file| file.path()) {
            let data = file.extension().is_some_and(|kind| kind == "db");
            if !data || file.ends_with("floor.db") {
                continue;
            }
            let size = async { examine::size(&connect(&Config::file(&file)).await?).await };
            bytes += size.await?;
        }
        Ok(bytes as usize / cars.max(1) as usize)
    }
}

impl TargetArgs {
    /// Starts a new suite.
    async fn start(&self, fleet: &Fleet) -> Result<LoadTarget, CommandError> {
        let target = if self.apart {
            LoadTarget::process_per_role(&self.storage.folder, fleet)
        } else {
            Box::pin(LoadTarget::single_process(
                self.storage.settings().await?,
                fleet,
            ))
            .await
        };
        Ok(target?)
    }
}

/// Creates a new schema for this run.
async fn schema(url: &str, name: &str) -> Result<String, CommandError> {
    let name = format!("load_{name}_{}", Ids::random().next().simple());
    Ok(probe::fresh_schema(url, &name).await?)
}

impl Year {
    async fn run(self) -> Result<(), CommandError> {
        let (storage, cars) = (&self.target_args.storage, self.cars);
        let _locked = files::empty(&storage.folder)?;
        let floor = storage.floor(cars, floor::BYTES).await?;
        let fleet = Fleet::of_samples()?;
        let target = self.target_args.start(&fleet).await?;
        let bar = bar(u64::from(cars), "cars");
        let size = year::Size {
            cars,
            workers: self.workers,
        };
        let tick = bar.clone();
        let result = year::run(&target, fleet, size, move |cars| {
            tick.inc(u64::from(cars));
        });
        let result = Box::pin(result).await;
        bar.finish_and_clear();
        target.stop().await;
        let result = result?;
        let times = result.wall_seconds / floor.wall.as_secs_f64().max(f64::EPSILON);
        let full = Full::of(storage, &result).await?;
        let value = serde_json::json!({
            "scenario": "year", "result": &result, "floor": json(&floor), "times_the_floor": times,
            "bytes_per_car": full.as_ref().map(|full| full.bytes), "times_the_same_bytes": full.as_ref().map(|full| full.times),
        });
        out::result(storage.json, &value, || {
            text(&floor, cars) + &table(&result, times, full)
        });
        verdict(result.unexpected.is_empty())
    }
}

fn bar(count: u64, of: &str) -> ProgressBar {
    let style = format!("{{bar:30}} {{pos}}/{{len}} {of}  {{per_sec}}  {{eta}} left");
    out::progress(count, &style)
}

fn json(floor: &Floor) -> serde_json::Value {
    serde_json::json!({
        "wall_seconds": floor.wall.as_secs_f64(), "cpu_seconds": floor.cpu.as_secs_f64(),
    })
}

fn text(floor: &Floor, cars: u32) -> String {
    let (wall, cpu) = (floor.wall.as_secs_f64(), floor.cpu.as_secs_f64());
    let rate = f64::from(cars) / wall.max(f64::EPSILON);
    format!(
        "floor   {wall:.2} s wall, {cpu:.2} s CPU: {rate:.0} cars/s signed and stored without the suite\n"
    )
}

/// Limit of the machine if it stores as many bytes per car as the suite.
struct Full {
    bytes: usize,
    rate: f64,
    times: f64,
}

impl Full {
    /// Maximum number of cars for this measurement.
    const ENOUGH: u32 = 2_000;

    async fn of(
        storage: &StorageArgs,
        result: &year::YearReport,
    ) -> Result<Option<Self>, CommandError> {
        let bytes = storage.data_of(result.cars).await?;
        if storage.postgres.is_some() || bytes == 0 {
            return Ok(None);
        }
        let cars = result.cars.min(Self::ENOUGH);
        let floor = storage.floor(cars, bytes).await?;
        let rate = f64::from(cars) / floor.wall.as_secs_f64().max(f64::EPSILON);
        let times = rate / result.cars_per_second.max(f64::EPSILON);
        Ok(Some(Self { bytes, rate, times }))
    }
}

fn table(result: &year::YearReport, times: f64, full: Option<Full>) -> String {
    let mut text = format!(
        "suite   {:.2} s wall: {:.1} cars/s, {:.2} ms CPU a car\n        \
         {times:.1} times the floor\n",
        result.wall_seconds, result.cars_per_second, result.cpu_ms_per_car,
    );
    if let Some(Full { bytes, rate, times }) = full {
        let kilobytes = bytes as f64 / 1_000.0;
        let _infallible = writeln!(
            text,
            "data    {kilobytes:.1} kB per car; without the suite, the same amount is signed and stored at {rate:.0} cars/s, {times:.1} times as fast"
        );
    }
    let ends = result.ends.iter();
    let ends = ends.map(|(state, count)| format!("{count} {state}"));
    let _infallible = writeln!(text, "ends    {}", joined(ends, ", "));
    for strange in &result.unexpected {
        let _infallible = writeln!(text, "UNEXPECTED {strange}");
    }
    text + &used(&result.processes) + &waits(&result.calls)
}

/// CPU time and memory of each process, one line each.
fn used(processes: &[ProcessUsage]) -> String {
    let line = |used: &ProcessUsage| {
        let (seconds, memory) = (used.cpu_seconds, used.peak_memory >> 20);
        format!(
            "process {}: {seconds:.2} s CPU, {memory} MiB at most\n",
            used.roles
        )
    };
    processes.iter().map(line).collect()
}

/// Waiting times of the callers as a table.
fn waits(calls: &[LatencyStats]) -> String {
    let mut text = String::new();
    let _infallible = writeln!(
        text,
        "\n{:<30} {:>8} {:>7} {:>9} {:>9} {:>9} {:>9}",
        "method, ms waited", "calls", "failed", "p50", "p95", "p99", "max"
    );
    for one in calls {
        let _infallible = writeln!(
            text,
            "{:<30} {:>8} {:>7} {:>9.2} {:>9.2} {:>9.2} {:>9.2}",
            one.method, one.calls, one.failed, one.p50, one.p95, one.p99, one.max
        );
    }
    text
}
