//! Measures what the import charges add to the CPU time of a readiness job.
//!
//! The speed of a machine changes from second to second, by more than the charges cost. So two suites, with and without charges,
//! get the same small job in many turns.

use std::time::Duration;

use serde::Serialize;

use super::jobs::{JobWork, prepare_charges, run_jobs};
use super::meter::LatencyRecorder;
use super::target::{ChargeEstimation, LoadTarget, total_cpu};
use super::{LoadError, ProgressCallback};

/// Number of measured jobs of each suite.
const TURNS: u32 = 10;
/// Most listings in one turn, which takes about a second.
const MAX_LISTINGS_PER_TURN: u32 = 5_000;

/// The CPU time that estimating import charges adds to a job.
#[derive(Debug, Serialize)]
pub struct ChargeCost {
    /// CPU time of a listing in a job with charges, in microseconds.
    pub job_with_micros: f64,
    /// The same in a job without charges.
    pub job_without_micros: f64,
    /// The difference as a share of the job without charges.
    pub added_share: f64,
    /// Wrong results; empty in a good run.
    #[serde(skip)]
    pub faults: Vec<String>,
}

/// Two suites that differ only in whether their answers have charges.
#[derive(Clone, Copy)]
pub struct SuitePair<'a> {
    /// The suite with charges. It has run a job before, so its caches are filled.
    pub with_charges: &'a LoadTarget,
    /// A new suite that leaves the charges out.
    pub without_charges: &'a LoadTarget,
}

/// The number of listings that [`measure_charge_cost`] submits for this work.
pub fn count_compared_listings(work: &JobWork) -> u64 {
    u64::from(listings_per_turn(work) * (2 * TURNS + 1))
}

fn listings_per_turn(work: &JobWork) -> u32 {
    work.listing_count
        .div_ceil(TURNS)
        .min(MAX_LISTINGS_PER_TURN)
}

/// Gives a part of the work to both suites in turn, and compares their CPU time.
pub async fn measure_charge_cost(
    suites: SuitePair<'_>,
    work: &JobWork,
    progress: ProgressCallback<'_>,
) -> Result<ChargeCost, LoadError> {
    let mut work = JobWork {
        listing_count: listings_per_turn(work),
        checks_results: false,
        ..work.repeated()
    };
    let recorder = LatencyRecorder::default();
    let mut faults = Vec::new();
    let mut run_turn = async |target: &LoadTarget, work: &JobWork| -> Result<Duration, LoadError> {
        // Both suites get the same listings, with their prices.
        let report = run_jobs(
            target,
            work,
            ChargeEstimation::Included,
            &recorder,
            progress,
        )
        .await?;
        faults.extend(report.faults);
        Ok(total_cpu(&report.processes))
    };

    // The first job of the new suite fills its caches, and does not count.
    prepare_charges(suites.without_charges).await?;
    run_turn(suites.without_charges, &work).await?;

    let mut cpu_with = Duration::ZERO;
    let mut cpu_without = Duration::ZERO;
    for _ in 0..TURNS {
        work = work.repeated();
        cpu_with += run_turn(suites.with_charges, &work).await?;
        cpu_without += run_turn(suites.without_charges, &work).await?;
    }

    let micros_per_listing =
        |cpu: Duration| cpu.as_secs_f64() * 1e6 / f64::from(work.listing_count * TURNS);
    let job_with_micros = micros_per_listing(cpu_with);
    let job_without_micros = micros_per_listing(cpu_without);
    Ok(ChargeCost {
        job_with_micros,
        job_without_micros,
        added_share: job_with_micros / job_without_micros.max(f64::EPSILON) - 1.0,
        faults,
    })
}
