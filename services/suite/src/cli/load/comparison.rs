//! `--against`: gives the same work to this program and to another one in turn, each as a server with fresh data.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use clap::Args;
use serde::Serialize;
use tongguan_vocabulary::Clock;

use super::{
    CommandError, StorageArgs, convert_load_error, files, join_texts, output,
    positive_number_parser, succeed_if,
};
use crate::load::LoadError;
use crate::load::checks::{self, CheckWork};
use crate::load::fleet::Fleet;
use crate::load::jobs::{self, JobWork};
use crate::load::meter::LatencyRecorder;
use crate::load::target::{ChargeEstimation, LoadTarget, ProcessUsage, total_cpu};
use crate::load::year::{self, YearSize};

/// The program to compare with.
#[derive(Debug, Args)]
pub(super) struct ComparisonArgs {
    /// Compare with another tongguan program: both are started as a server in turn, and get the same work.
    #[arg(long, value_name = "PROGRAM")]
    pub(super) against: Option<PathBuf>,
    /// Number of runs of each program in a comparison.
    #[arg(long, default_value_t = 3, requires = "against", value_parser = positive_number_parser(100))]
    pub(super) rounds: u32,
}

/// The work that both programs get.
pub(super) enum Work {
    Year(YearSize),
    Jobs(JobWork),
    Checks(CheckWork),
}

/// One run of one program.
#[derive(Debug, Default, Serialize)]
struct Run {
    #[serde(flatten)]
    figures: Figures,
    /// Cars by final state, or the first listings by market and answer.
    #[serde(rename = "ends")]
    endings: BTreeMap<String, u32>,
    /// True if the program answered listings without import charges.
    lacks_charges: bool,
    #[serde(flatten)]
    caller: Option<CallerFigures>,
    faults: Vec<String>,
}

/// The figures that only a run of single checks has.
#[derive(Debug, Clone, Copy, Serialize)]
struct CallerFigures {
    caller_cpu_micros_each: f64,
    shed: u32,
}

#[derive(Debug, Default, Clone, Copy, Serialize)]
struct Figures {
    per_second: f64,
    /// CPU time of the server per car or listing, in microseconds.
    cpu_micros_each: f64,
    /// Peak resident memory of the server, in MiB.
    peak_mebibytes: f64,
}

#[derive(Debug, Serialize)]
struct Round {
    this: Run,
    other: Run,
}

/// The medians over the rounds. A ratio is this program's figure divided by the other's of the same round.
#[derive(Debug, Serialize)]
struct Medians {
    this: Figures,
    other: Figures,
    ratio: Figures,
}

/// Runs the rounds and prints them. Fails if a run of either program had a wrong result.
pub(super) async fn compare_programs(
    other_program: &Path,
    round_count: u32,
    storage: &StorageArgs,
    work: Work,
) -> Result<(), CommandError> {
    // A server runs in a folder of its own, where a relative path would mean another file.
    let other_program = other_program
        .canonicalize()
        .map_err(CommandError::file_error_mapper(other_program))?;
    let this_program = std::env::current_exe()?;

    let mut rounds = Vec::new();
    for number in 1..=round_count {
        output::print_notice_on_terminal(&format!("round {number} of {round_count}"));
        rounds.push(Round {
            this: Box::pin(work.run_on_new_server(&this_program, storage)).await?,
            other: Box::pin(work.run_on_new_server(&other_program, storage)).await?,
        });
    }

    let (scenario, unit, endings_meaning) = work.names();
    let json = serde_json::json!({
        "scenario": scenario, "against": other_program.display().to_string(), "rounds": &rounds, "medians": Medians::of(&rounds),
    });
    output::print_json_or_text(storage.json, &json, || {
        describe_rounds(&rounds, unit) + &format!("\"ends\" counts {endings_meaning}\n")
    });
    succeed_if(
        rounds
            .iter()
            .all(|round| round.this.faults.is_empty() && round.other.faults.is_empty()),
    )
}

/// Runs the work once on a server of this program, and prints the result.
pub(super) async fn measure_this_program(
    storage: &StorageArgs,
    work: Work,
) -> Result<(), CommandError> {
    let run = Box::pin(work.run_on_new_server(&std::env::current_exe()?, storage)).await?;

    let (scenario, unit, _) = work.names();
    let Figures {
        per_second,
        cpu_micros_each,
        peak_mebibytes,
    } = run.figures;
    output::print_json_or_text(
        storage.json,
        &serde_json::json!({ "scenario": scenario, "result": &run }),
        || {
            format!(
                "server  {per_second:.1} {unit}s/s, {cpu_micros_each:.0} µs CPU a {unit}, {peak_mebibytes:.0} MiB at most\n{}ends    {}\n",
                describe_caller_and_faults("this", &run),
                describe_endings(&run)
            )
        },
    );
    succeed_if(run.faults.is_empty())
}

impl Work {
    /// The name of the scenario, that of its unit, and what the endings of a run count.
    fn names(&self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Year(_) => ("year", "car", "the cars by their final state"),
            Self::Jobs(_) => (
                "jobs",
                "listing",
                "the answers about the first 500 listings, which can differ between releases",
            ),
            Self::Checks(_) => (
                "checks",
                "check",
                "the answers, which can differ between releases, and lack those of shed calls",
            ),
        }
    }

    async fn run_on_new_server(
        &self,
        program: &Path,
        storage: &StorageArgs,
    ) -> Result<Run, CommandError> {
        let _lock = files::empty_and_lock_folder(&storage.folder)?;
        let settings = storage.prepare_settings().await?;
        let fleet = Fleet::moved_to(Clock::system().today_in_china())?;
        let target = LoadTarget::start_server(program, &settings, &fleet).await?;

        let run = match self {
            Self::Year(size) => Box::pin(run_year(&target, fleet, *size)).await,
            Self::Jobs(work) => Box::pin(run_jobs(&target, work)).await,
            Self::Checks(work) => Box::pin(run_checks(&target, &fleet, work)).await,
        };
        target.stop().await;
        run.map_err(|error| match convert_load_error(error) {
            CommandError::Unreachable(cause) => {
                CommandError::Unreachable(format!("{}: {cause}", program.display()))
            }
            wrong_input => wrong_input,
        })
    }
}

async fn run_year(target: &LoadTarget, fleet: Fleet, size: YearSize) -> Result<Run, LoadError> {
    let report = year::run_year_scenario(target, fleet, size, |_| {}).await?;
    Ok(Run {
        figures: Figures {
            per_second: report.cars_per_second,
            cpu_micros_each: report.cpu_ms_per_car * 1_000.0,
            peak_mebibytes: total_peak_mebibytes(&report.processes),
        },
        endings: report.final_states,
        lacks_charges: false,
        caller: None,
        faults: report.unexpected,
    })
}

async fn run_jobs(target: &LoadTarget, work: &JobWork) -> Result<Run, LoadError> {
    let charges = jobs::prepare_charges(target).await?;
    let recorder = LatencyRecorder::default();
    let report = jobs::run_jobs(target, work, charges, &recorder, &|_| {}).await?;

    Ok(Run {
        figures: Figures {
            per_second: report.good_rows as f64 / report.wall.as_secs_f64(),
            cpu_micros_each: total_cpu(&report.processes).as_secs_f64() * 1e6
                / f64::from(work.listing_count),
            peak_mebibytes: total_peak_mebibytes(&report.processes),
        },
        endings: report.first_answers,
        lacks_charges: charges == ChargeEstimation::LeftOut,
        caller: None,
        faults: report.faults,
    })
}

async fn run_checks(
    target: &LoadTarget,
    fleet: &Fleet,
    work: &CheckWork,
) -> Result<Run, LoadError> {
    let report = checks::run_checks(target, fleet, work).await?;

    let mut faults: Vec<_> = report
        .faults
        .iter()
        .map(|(fault, count)| format!("{count} checks {fault}"))
        .collect();
    if report.answered == 0 {
        faults.push("no check was answered".to_owned());
    }
    Ok(Run {
        figures: Figures {
            per_second: f64::from(report.answered) / report.wall.as_secs_f64(),
            cpu_micros_each: total_cpu(&report.processes).as_secs_f64() * 1e6
                / f64::from(report.answered.max(1)),
            peak_mebibytes: total_peak_mebibytes(&report.processes),
        },
        endings: report.answers,
        lacks_charges: false,
        caller: Some(CallerFigures {
            caller_cpu_micros_each: report.caller_cpu.as_secs_f64() * 1e6 / f64::from(work.checks),
            shed: report.shed,
        }),
        faults,
    })
}

fn total_peak_mebibytes(processes: &[ProcessUsage]) -> f64 {
    let bytes: u64 = processes.iter().map(|process| process.peak_memory).sum();
    bytes as f64 / f64::from(1 << 20)
}

impl Round {
    fn ratio(&self) -> Figures {
        let this = self.this.figures;
        let other = self.other.figures;
        Figures {
            per_second: this.per_second / other.per_second.max(f64::EPSILON),
            cpu_micros_each: this.cpu_micros_each / other.cpu_micros_each.max(f64::EPSILON),
            peak_mebibytes: this.peak_mebibytes / other.peak_mebibytes.max(f64::EPSILON),
        }
    }
}

impl Medians {
    fn of(rounds: &[Round]) -> Self {
        let median_figures = |figures_of: fn(&Round) -> Figures| Figures {
            per_second: median(rounds.iter().map(|round| figures_of(round).per_second)),
            cpu_micros_each: median(rounds.iter().map(|round| figures_of(round).cpu_micros_each)),
            peak_mebibytes: median(rounds.iter().map(|round| figures_of(round).peak_mebibytes)),
        };
        Self {
            this: median_figures(|round| round.this.figures),
            other: median_figures(|round| round.other.figures),
            ratio: median_figures(Round::ratio),
        }
    }
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut sorted: Vec<f64> = values.collect();
    sorted.sort_by(f64::total_cmp);
    match sorted.len() {
        0 => 0.0,
        count => f64::midpoint(sorted[(count - 1) / 2], sorted[count / 2]),
    }
}

fn describe_rounds(rounds: &[Round], unit: &str) -> String {
    let describe_figures = |label: &str, this: Figures, other: Figures, ratio: Figures| {
        format!(
            "{label:<8}this {:.1} {unit}s/s, {:.0} µs CPU a {unit}; other {:.1} {unit}s/s, {:.0} µs; {:.2} times the speed, {:.2} times the CPU; \
             memory {:.0} and {:.0} MiB, {:.2} times as much\n",
            this.per_second,
            this.cpu_micros_each,
            other.per_second,
            other.cpu_micros_each,
            ratio.per_second,
            ratio.cpu_micros_each,
            this.peak_mebibytes,
            other.peak_mebibytes,
            ratio.peak_mebibytes
        )
    };

    let mut text = String::new();
    for (index, round) in rounds.iter().enumerate() {
        let label = format!("round {}", index + 1);
        text += &describe_figures(
            &label,
            round.this.figures,
            round.other.figures,
            round.ratio(),
        );

        // A difference is printed once, however many rounds have it.
        let is_repeated = rounds[..index].iter().any(|earlier| {
            earlier.this.endings == round.this.endings
                && earlier.other.endings == round.other.endings
        });
        let endings_differ = round.this.endings != round.other.endings;
        for (side, run) in [("this", &round.this), ("other", &round.other)] {
            if endings_differ && !is_repeated {
                let _infallible =
                    writeln!(text, "DIFFERENT ends, {side}: {}", describe_endings(run));
            }
            text += &describe_caller_and_faults(side, run);
        }
    }

    let medians = Medians::of(rounds);
    text += &describe_figures("median", medians.this, medians.other, medians.ratio);
    if let Some(round) = rounds.first() {
        let _infallible = writeln!(text, "ends    this: {}", describe_endings(&round.this));
        for (side, run) in [("this", &round.this), ("the other", &round.other)] {
            if run.lacks_charges {
                let _infallible = writeln!(
                    text,
                    "charges {side} program gives none, so its listings state no price"
                );
            }
        }
    }
    text
}

fn describe_endings(run: &Run) -> String {
    join_texts(
        run.endings
            .iter()
            .map(|(ending, count)| format!("{count} {ending}")),
        ", ",
    )
}

fn describe_caller_and_faults(side: &str, run: &Run) -> String {
    let caller = run.caller.map(|caller| {
        format!(
            "caller  {side}: {:.0} µs CPU a call; {} calls were shed\n",
            caller.caller_cpu_micros_each, caller.shed
        )
    });
    let faults = run
        .faults
        .iter()
        .map(|fault| format!("FAULT   {side}: {fault}\n"));
    caller.into_iter().chain(faults).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(per_second: f64, ending: &str) -> Run {
        Run {
            figures: Figures {
                per_second,
                cpu_micros_each: 1e6 / per_second,
                peak_mebibytes: 100.0 + per_second / 10.0,
            },
            endings: [(ending.to_owned(), 5)].into(),
            ..Run::default()
        }
    }

    #[test]
    fn comparison_has_the_median_of_the_ratios_and_names_different_endings() {
        let rounds = [
            Round {
                this: run(200.0, "CERTIFIED"),
                other: run(100.0, "CERTIFIED"),
            },
            Round {
                this: run(900.0, "CERTIFIED"),
                other: run(300.0, "REFUSED"),
            },
            Round {
                this: run(400.0, "CERTIFIED"),
                other: run(400.0, "CERTIFIED"),
            },
        ];

        let text = describe_rounds(&rounds, "car");

        let medians = "median  this 400.0 cars/s, 2500 µs CPU a car; other 300.0 cars/s, 3333 µs; 2.00 times the speed, 0.50 times the CPU; \
            memory 140 and 130 MiB, 1.09 times as much";
        assert!(text.contains(medians), "{text}");
        assert!(text.contains("DIFFERENT ends, other: 5 REFUSED"), "{text}");
        assert_eq!(text.matches("DIFFERENT").count(), 2, "{text}");
    }
}
