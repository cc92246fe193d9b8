//! Dossiers that contradict themselves get no certificate; the answer names the contradicting values.

use tongguan::Settings;
use tongguan::demo_env::DemoEnv;
use tongguan::dossier::{self, Dossier};
use tongguan::journey::Outcome;
use tongguan_api::common::v1 as common;
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1 as registry;
use tongguan_vocabulary::Vin;

use crate::dossiers::TempFolder;

/// Returns a petrol sedan to Kazakhstan that gets a certificate if unchanged; each number gives another car.
fn sample_sedan(number: usize) -> Dossier {
    let (name, text) = dossier::samples()[0];
    let vin: Vin = format!("LSVTGD010N00009{number:02}").parse().unwrap();
    let vin = vin.with_check_digit();
    let identifiers = [
        ("LSVTGD014N0000001", vin.as_str()),
        ("TG012207877", &format!("TG0122099{number:02}")),
        ("TG0000000001", &format!("TG00000009{number:02}")),
        ("HGS-2026-00001", &format!("HGS-2026-009{number:02}")),
        ("新A0TG01", &format!("新A0T9{number:02}")),
    ];

    let text = identifiers
        .iter()
        .fold(text.to_owned(), |text, (old, new)| text.replace(old, new));
    let mut car = dossier::parse(name, &text).unwrap();
    car.name = format!("sedan-{number}");

    for photograph in &mut car.inspection.as_mut().unwrap().evidence {
        photograph
            .sha256
            .replace_range(..2, &format!("{number:02}"));
    }
    for document in &mut car.documents {
        document.sha256.replace_range(..2, &format!("{number:02}"));
    }
    car
}

fn date(year: i32, month: i32, day: i32) -> Date {
    Date { year, month, day }
}

fn odometer_km(value: u32) -> common::Odometer {
    common::Odometer {
        value: Some(value),
        unit: common::odometer::Unit::Km.into(),
    }
}

fn inspected_odometer(car: &mut Dossier) -> &mut Option<common::Odometer> {
    let report = car.inspection.as_mut().unwrap();
    &mut report.vehicle.as_mut().unwrap().odometer
}

/// Returns all reasons and refusals of an outcome, as text.
fn describe_reasons(outcome: &Outcome) -> String {
    let decision = outcome
        .case
        .as_ref()
        .and_then(|case| case.decision.as_ref());
    let reasons = decision
        .iter()
        .flat_map(|decision| &decision.reasons)
        .map(|reason| format!("{} {}", reason.rule_id, reason.text_en));
    let violations = outcome
        .refusals
        .iter()
        .flat_map(|refusal| refusal.fields.clone());
    reasons.chain(violations).collect::<Vec<_>>().join("\n")
}

/// A change to the sedan, the expected final state, and texts that its reasons must contain.
type Contradiction = (fn(&mut Dossier), &'static str, &'static [&'static str]);

const CONTRADICTIONS: [Contradiction; 10] = [
    (|_| {}, "CERTIFIED", &[]),
    (
        // The inspector reads a much lower mileage than the police three weeks before.
        |car| *inspected_odometer(car) = Some(odometer_km(31_200)),
        "NEEDS_INFORMATION",
        &["52305 km on 2026-01-22", "31200 km on 2026-02-10"],
    ),
    (
        // The registry refuses the second reading; the inspector confirms it.
        |car| {
            let read = |value: u32, year: i32| registry::OdometerReading {
                odometer: Some(odometer_km(value)),
                date: Some(date(year, 5, 10)),
                source: registry::odometer_reading::Source::Registration.into(),
                document: format!("annual inspection {year}"),
                ..Default::default()
            };
            car.odometer_readings = vec![read(81_700, 2024), read(74_000, 2025)];
            *inspected_odometer(car) = Some(odometer_km(74_300));
            let records = car.simulated_records.as_mut().unwrap();
            records.file.visits.clear();
        },
        "NEEDS_INFORMATION",
        &["81700 km on 2024-05-10", "74300 km on 2026-02-10"],
    ),
    (
        // The car leaves on 20 March.
        |car| car.trip.as_mut().unwrap().arrival = Some(date(2026, 2, 26)),
        "NOT_FILED",
        &[
            "trip.arrival",
            "2026-02-26 lies before departure 2026-03-20",
        ],
    ),
    (
        |car| car.inspection.as_mut().unwrap().valid_until = Some(date(2026, 3, 19)),
        "NEEDS_INFORMATION",
        &["CHECK-REPORT-ENDS-BEFORE-DEPARTURE"],
    ),
    (
        |car| car.vehicle.model_year = 2012,
        "NEEDS_INFORMATION",
        &["CHECK-MODEL-YEAR-UNLIKE-REGISTRATION"],
    ),
    (
        |car| car.vehicle.seats = Some(41),
        "NEEDS_INFORMATION",
        &["CHECK-SEATS-OF-CAR"],
    ),
    (
        |car| car.vehicle.gross_mass_kg = Some(1_100),
        "NEEDS_INFORMATION",
        &["CHECK-CURB-ABOVE-GROSS-MASS"],
    ),
    (
        |car| car.vehicle.engine_cc = Some(13_950),
        "NEEDS_INFORMATION",
        &["CHECK-DISPLACEMENT-OF-CAR"],
    ),
    (
        |car| {
            let transfer = car.transfer.as_mut().unwrap();
            transfer.date = Some(date(2026, 3, 12));
            transfer.temporary_plate_until = None;
        },
        "NEEDS_INFORMATION",
        &["CHECK-TRANSFERRED-IN-FUTURE"],
    ),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn self_contradicting_dossier_gets_no_certificate() {
    let folder = TempFolder::fresh();
    let mut cars: Vec<Dossier> = (10..)
        .take(CONTRADICTIONS.len())
        .map(sample_sedan)
        .collect();
    for (car, (change, ..)) in cars.iter_mut().zip(CONTRADICTIONS) {
        change(car);
    }

    let env = DemoEnv::set_up(Settings::in_folder(&folder.0), &cars)
        .await
        .unwrap();

    let mut failures = Vec::new();
    for (car, (_, state, words)) in cars.iter().zip(CONTRADICTIONS) {
        let outcome = env.run(car).await.unwrap();
        let reasons = describe_reasons(&outcome);
        if outcome.state != state || !words.iter().all(|word| reasons.contains(word)) {
            failures.push(format!("{}: {}\n{reasons}", car.name, outcome.state));
        }
    }

    env.stop().await;
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    folder.remove();
}
