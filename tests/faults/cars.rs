//! Takes cars through the real API, with callers that continue when processes are killed.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use time::{Date, Duration};
use tokio::task::JoinSet;
use tongguan::Suite;
use tongguan::dossier::Dossier;
use tongguan::journey::{Actors, IssuedCertificate, JourneyError};
use tongguan::load::fleet::Fleet;
use tongguan_api::clearance::v1::Trip;
use tongguan_certificate::Verdict;
use tongguan_rpc::wire;
use tongguan_vocabulary::{Clock, Tenant, day_in_china};

use crate::border::CustomsClient;
use crate::ledger::CallLedger;

/// Samples to run. Two get a certificate in any year, because Kazakhstan has no age limit; one is refused.
const SAMPLES: [&str; 3] = [
    "01-kz-petrol-sedan",
    "06-kz-semi-trailer",
    "26-uz-mortgaged",
];

/// Sample dates from this day on belong to the export and move to today; earlier dates belong to the car's history.
const EXPORT_SEASON_START: Date = time::macros::date!(2025 - 11 - 01);

/// Number of cars in progress at the same time.
const CONCURRENT_CARS: u32 = 4;

/// Final state of a car.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CarResult {
    pub(crate) name: String,
    pub(crate) state: String,
    /// Bytes of the certificate.
    pub(crate) certificate: Option<Vec<u8>>,
}

/// Users of one tenant whose calls pass through a ledger.
#[derive(Clone)]
pub(crate) struct Callers(Arc<CallersState>);

struct CallersState {
    fleet: Fleet,
    /// Users, each with the number of their car model.
    actors: Vec<(usize, Actors)>,
    date_offset: Duration,
    border: CustomsClient,
    is_stopping: AtomicBool,
    ledger: CallLedger,
}

impl Callers {
    pub(crate) fn new(suite: &Suite, ledger: &CallLedger) -> Self {
        let fleet = Fleet::from_samples().unwrap();
        let clock = Clock::system();
        let tenant: Tenant = "acme".parse().unwrap();

        let model = |name: &&str| {
            (0..fleet.model_count())
                .find(|model| fleet.sample(*model).name == *name)
                .unwrap()
        };
        let actors = SAMPLES
            .iter()
            .map(model)
            .map(|model| {
                let actors =
                    Actors::for_dossier(suite, &tenant, fleet.sample(model), &clock).unwrap();
                (
                    model,
                    actors.wrap_channels(|channel| ledger.wrap_channel(channel)),
                )
            })
            .collect();

        let day = fleet.sample(0).noon().unwrap();
        let moved = Duration::days((clock.now() - day).whole_days());
        Self(Arc::new(CallersState {
            fleet,
            actors,
            date_offset: moved,
            border: CustomsClient::new(suite, &tenant, &clock, ledger),
            is_stopping: AtomicBool::new(false),
            ledger: ledger.clone(),
        }))
    }

    /// Takes cars through the whole process, several at a time, until [`Self::stop_starting_cars`] is called; returns their results.
    pub(crate) async fn run_until_stopped(&self) -> Vec<CarResult> {
        self.run_cars(u32::MAX).await
    }

    /// Starts no further cars.
    pub(crate) fn stop_starting_cars(&self) {
        self.0.is_stopping.store(true, Ordering::Relaxed);
    }

    /// Repeats the requests that led to `results`. Each car that ends otherwise is a fault.
    pub(crate) async fn repeat_cars(&self, results: &[CarResult]) {
        self.0.is_stopping.store(false, Ordering::Relaxed);
        let repeated_results = self.run_cars(results.len() as u32).await;

        for (before, after) in results.iter().zip(&repeated_results) {
            if before != after {
                self.0.ledger.record_fault(format!(
                    "{} was {} and is {}, the same certificate: {}",
                    before.name,
                    before.state,
                    after.state,
                    before.certificate == after.certificate
                ));
            }
        }
    }

    /// Takes a car to its certificate, and no further.
    pub(crate) async fn certify_car(&self, number: u32) -> IssuedCertificate {
        let (model, actors) = &self.0.actors[0];
        let car = move_export_to_today(
            self.0.fleet.generate_car(*model, number),
            self.0.date_offset,
        );
        Box::pin(actors.run(&car))
            .await
            .unwrap()
            .certificate
            .unwrap()
    }

    async fn run_cars(&self, cars: u32) -> Vec<CarResult> {
        let next = Arc::new(AtomicU32::new(0));
        let mut workers = JoinSet::new();
        for _ in 0..CONCURRENT_CARS {
            let callers = self.clone();
            let next = Arc::clone(&next);
            workers.spawn(async move {
                let mut results = Vec::new();
                while !callers.0.is_stopping.load(Ordering::Relaxed) {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    if number >= cars {
                        break;
                    }
                    results.push((number, callers.run_car(number).await));
                }
                results
            });
        }

        let mut results: Vec<_> = workers.join_all().await.into_iter().flatten().collect();
        results.sort_by_key(|(number, _)| *number);
        results.into_iter().map(|(_, result)| result).collect()
    }

    async fn run_car(&self, number: u32) -> CarResult {
        let CallersState {
            fleet,
            actors,
            date_offset: moved,
            border,
            ledger,
            ..
        } = &*self.0;
        let (model, actors) = &actors[number as usize % actors.len()];
        let car = move_export_to_today(fleet.generate_car(*model, number), *moved);

        let mut pause = tokio::time::interval(std::time::Duration::from_secs(1));
        let outcome = loop {
            pause.tick().await;
            match actors.run(&car).await {
                // A called service was down; the parked case resumes by itself.
                Ok(outcome) if outcome.state == "PARKED" => {
                    ledger.record_outage(format!("{} was parked", car.name));
                }
                Ok(outcome) => break outcome,
                // The worker died and its lease has not expired yet; the same requests continue the case.
                Err(JourneyError::StateTimeout { .. }) => {}
                Err(error) => {
                    let state = format!("given up: {error}");
                    ledger.record_fault(format!("{} was {state}", car.name));
                    return CarResult {
                        name: car.name,
                        state,
                        certificate: None,
                    };
                }
            }
        };

        // In the second run, the car has already left the country.
        let has_exited = outcome.state == "EXITED";
        if car
            .expect
            .is_some_and(|end| end.state != outcome.state && !has_exited)
        {
            ledger.record_fault(format!("{} ended as {}", car.name, outcome.state));
        }

        let mut result = CarResult {
            name: outcome.name,
            state: outcome.state,
            certificate: None,
        };
        if let Some(issued) = outcome.certificate {
            let verdict = issued.offline.verdict;
            let expected_verdict = if has_exited {
                Verdict::Used
            } else {
                Verdict::Valid
            };
            if verdict != expected_verdict {
                ledger.record_fault(format!("{}'s certificate is {verdict:?}", result.name));
            }
            result.state = match border.export_car(&result.name, &issued).await {
                Ok(()) => "EXITED".to_owned(),
                Err(status) => format!("held at the border: {}", status.message()),
            };
            result.certificate = Some(issued.certificate.cose.to_vec());
        }
        result
    }
}

/// Moves the car's export dates to today.
fn move_export_to_today(mut car: Dossier, offset: Duration) -> Dossier {
    shift_message_dates(&mut car.exporter, offset);
    shift_message_dates(&mut car.transfer, offset);
    shift_message_dates(&mut car.odometer_readings, offset);
    shift_message_dates(&mut car.inspection_body, offset);
    shift_message_dates(&mut car.inspection, offset);
    shift_message_dates(&mut car.trip, offset);
    shift_message_dates(&mut car.documents, offset);
    leave_this_year(&mut car.trip);
    car
}

/// Waits for the new year if it begins before a test can end. The processes follow the system clock, and every licence and
/// certificate ends with its year.
pub(crate) async fn wait_for_new_year_if_near() {
    const LONGEST_TEST: Duration = Duration::minutes(15);

    let clock = Clock::system();
    let year_of_end = day_in_china(clock.now() + LONGEST_TEST).year();
    let mut ticks = tokio::time::interval(std::time::Duration::from_secs(1));
    while clock.today_in_china().year() < year_of_end {
        ticks.tick().await;
    }
}

/// Moves the departure to 31 December at the latest: a licence of this year ends then, and must cover the departure.
pub(crate) fn leave_this_year(trip: &mut Option<Trip>) {
    let year = Clock::system().today_in_china().year();
    let last = Date::from_calendar_date(year, time::Month::December, 31).unwrap();
    let Some(trip) = trip else { return };
    for day in [&mut trip.bill_of_lading, &mut trip.departure] {
        if day.as_ref().is_some_and(|day| day.year > year) {
            *day = Some(wire::date(last.into()));
        }
    }
}

fn shift_message_dates<T: Serialize + DeserializeOwned>(part: &mut T, offset: Duration) {
    let mut value = serde_json::to_value(&*part).unwrap();
    shift_json_dates(&mut value, offset);
    *part = serde_json::from_value(value).unwrap();
}

fn shift_json_dates(value: &mut Value, offset: Duration) {
    if let Some(date) = parse_date(value).filter(|date| *date >= EXPORT_SEASON_START) {
        let date = date + offset;
        *value = serde_json::json!({ "year": date.year(), "month": u8::from(date.month()), "day": date.day() });
        return;
    }
    match value {
        Value::Array(parts) => parts
            .iter_mut()
            .for_each(|part| shift_json_dates(part, offset)),
        Value::Object(parts) => parts
            .values_mut()
            .for_each(|part| shift_json_dates(part, offset)),
        _ => {}
    }
}

fn parse_date(value: &Value) -> Option<Date> {
    let part = |name: &str| value.get(name)?.as_i64();
    let month = time::Month::try_from(part("month")? as u8).ok()?;
    Date::from_calendar_date(part("year")? as i32, month, part("day")? as u8).ok()
}
