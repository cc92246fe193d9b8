//! Tests which values contradict each other, and who can decide anyway.

use serde_json::json;
use time::macros::date;
use tongguan_vocabulary::{Odometer, evidence};

use super::*;
use crate::cases::evidence::{
    InspectionEvidence, MaintenanceEvidence, Reading, Transfer, VehicleEvidence,
};
use crate::samples::sample_case;

/// An ordinary car and trip without contradictions.
struct Dossier {
    case: Case,
    vehicle: VehicleEvidence,
    inspection: InspectionEvidence,
    maintenance: MaintenanceEvidence,
    declared: FactMap,
}

fn ordinary_dossier() -> Dossier {
    let mut case = sample_case();
    case.trip = Trip {
        contract_date: "2026-02-05".parse().ok(),
        bill_of_lading: "2026-03-20".parse().ok(),
        departure: "2026-03-20".parse().ok(),
        arrival: "2026-04-18".parse().ok(),
        declaration: "2026-04-20".parse().ok(),
        registration_at_destination: "2026-05".parse().ok(),
        value_usd: 9_400,
        ..Trip::default()
    };
    case.submitted_on = Some(date!(2026 - 03 - 02));
    Dossier {
        case,
        vehicle: VehicleEvidence {
            category: "M1".into(),
            powertrain: "ICE".into(),
            fuel: "petrol".into(),
            engine_cc: Some(1_395),
            power_kw: Some(110.0),
            gross_mass_kg: Some(1_760),
            curb_mass_kg: Some(1_300),
            seats: Some(5),
            emission_stage: "china.6b".into(),
            manufactured: "2022-05".parse().ok(),
            model_year: Some(2022),
            first_registered: "2022-06-15".parse().ok(),
            transfer: Some(Transfer {
                exporter: String::new(),
                exporter_name: String::new(),
                date: "2026-01-22".parse().ok(),
                filing_valid_until: None,
                seller_code: String::new(),
                seller_name: String::new(),
            }),
            readings: vec![reading(52_305, "2026-01-22", "REGISTRATION")],
            ..VehicleEvidence::default()
        },
        inspection: InspectionEvidence {
            date: "2026-02-10".parse().ok(),
            valid_until: "2026-05-11".parse().ok(),
            odometer: Some(Odometer::km(52_340)),
            ..InspectionEvidence::default()
        },
        maintenance: MaintenanceEvidence {
            outcome: "found".into(),
            odometer_verdict: "consistent".into(),
            ..MaintenanceEvidence::default()
        },
        declared: FactMap::new(),
    }
}

fn reading(km: u32, day: &str, source: &str) -> Reading {
    Reading {
        odometer: Odometer::km(km),
        date: day.parse().ok(),
        source: source.into(),
        document: String::new(),
        disputed: false,
        is_entered_by_exporter: false,
        rounded: false,
    }
}

fn contradictions_of(dossier: Dossier) -> Vec<Contradiction> {
    contradictions_in_version(VERSION, dossier)
}

fn contradictions_in_version(version: u32, dossier: Dossier) -> Vec<Contradiction> {
    let gathered = GatheredEvidence {
        findings: Vec::new(),
        other_reports: tongguan_vocabulary::evidence::OtherReports::default(),
        vehicle: Some(dossier.vehicle),
        inspection: Some(dossier.inspection),
        maintenance: Some(dossier.maintenance),
        stored_answers: Vec::new(),
    };
    let mut facts = evidence::facts_from_evidence(dossier.case.vin, &gathered);
    evidence::merge_declared_facts(&mut facts, &dossier.declared, &gathered);
    find_contradictions(version, &dossier.case, &gathered, &facts)
}

#[test]
fn ordinary_car_has_no_contradictions() {
    assert_eq!(contradictions_of(ordinary_dossier()), []);
}

type Change = fn(&mut Dossier);

/// Each change to the ordinary car, with the checks that detect it.
const TABLE: &[(Change, &[&str])] = &[
    (
        |d| d.inspection.damage = vec!["fire".into()],
        &["INSPECTED-DAMAGE"],
    ),
    (
        |d| d.inspection.damage = vec!["cut_chassis".into()],
        &["INSPECTED-DAMAGE"],
    ),
    (|d| d.inspection.damage = vec!["hail".into()], &[]),
    (
        |d| d.vehicle.history.damage = vec!["flood".into()],
        &["RECORDS-UNLIKE-INSPECTION"],
    ),
    (|d| d.vehicle.history.damage = vec!["hail".into()], &[]),
    // The application is on 2 March 2026, which is 180 days after 3 September 2025.
    (
        |d| {
            d.inspection.date = "2025-09-03".parse().ok();
            d.inspection.valid_until = None;
            d.vehicle.readings.clear();
        },
        &[],
    ),
    (
        |d| {
            d.inspection.date = "2025-09-02".parse().ok();
            d.inspection.valid_until = None;
            d.vehicle.readings.clear();
        },
        &["REPORT-TOO-OLD"],
    ),
    (
        |d| (d.inspection.date, d.vehicle.readings) = ("2025-09-02".parse().ok(), Vec::new()),
        &[],
    ),
    (
        |d| (d.vehicle.axle_count, d.inspection.axles) = (Some(3), Some(2)),
        &["REGISTRY-UNLIKE-INSPECTION"],
    ),
    (
        |d| d.case.trip.arrival = "2026-03-19".parse().ok(),
        &["ARRIVAL-BEFORE-DEPARTURE", "ARRIVAL-BEFORE-LADING"],
    ),
    (
        |d| d.case.trip.departure = "2025-03-20".parse().ok(),
        &[
            "DEPARTURE-BEFORE-APPLICATION",
            "DEPARTURE-BEFORE-CONTRACT",
            "TRIP-TOO-LONG",
        ],
    ),
    (
        |d| d.case.trip.registration_at_destination = "2026-04-17".parse().ok(),
        &[
            "REGISTERED-ABROAD-BEFORE-ARRIVAL",
            "REGISTERED-ABROAD-BEFORE-DECLARATION",
        ],
    ),
    (
        |d| d.case.trip.arrival = "2027-04-18".parse().ok(),
        &["REGISTERED-ABROAD-BEFORE-ARRIVAL", "TRIP-TOO-LONG"],
    ),
    (
        |d| d.case.trip.bill_of_lading = "2025-03-20".parse().ok(),
        &["LADING-BEFORE-APPLICATION"],
    ),
    (
        |d| d.inspection.valid_until = "2026-03-19".parse().ok(),
        &["REPORT-ENDS-BEFORE-DEPARTURE"],
    ),
    (
        |d| d.inspection.date = "2026-03-03".parse().ok(),
        &["INSPECTED-IN-FUTURE"],
    ),
    (
        |d| {
            d.vehicle.first_registered = "2026-03-03".parse().ok();
            d.vehicle.manufactured = None;
            d.vehicle.model_year = Some(2026);
        },
        &[
            "FIRST-REGISTERED-IN-FUTURE",
            "TRANSFERRED-BEFORE-REGISTRATION",
            "INSPECTED-BEFORE-REGISTRATION",
        ],
    ),
    (
        |d| d.vehicle.model_year = Some(2012),
        &[
            "MODEL-YEAR-UNLIKE-REGISTRATION",
            "MODEL-YEAR-UNLIKE-MANUFACTURE",
        ],
    ),
    (|d| d.vehicle.emission_stage.clear(), &[]),
    (
        |d| {
            d.vehicle.manufactured = "2011-05".parse().ok();
            d.vehicle.first_registered = "2011-06-15".parse().ok();
            d.vehicle.model_year = Some(2011);
        },
        &["STAGE-6-TOO-EARLY"],
    ),
    (|d| d.vehicle.seats = Some(55), &["SEATS-OF-CAR"]),
    (|d| d.vehicle.seats = Some(0), &["SEATS-OF-CAR"]),
    (
        |d| {
            d.vehicle.category = "M3".into();
            d.vehicle.gross_mass_kg = Some(14_300);
        },
        &["SEATS-OF-BUS"],
    ),
    (
        |d| {
            d.vehicle.category = "N2".into();
            d.vehicle.gross_mass_kg = Some(25_000);
        },
        &["MASS-OF-MEDIUM-TRUCK"],
    ),
    (
        |d| d.vehicle.curb_mass_kg = Some(1_800),
        &["CURB-ABOVE-GROSS-MASS"],
    ),
    (
        |d| d.vehicle.engine_cc = Some(13_950),
        &["DISPLACEMENT-OF-CAR"],
    ),
    (|d| d.vehicle.power_kw = Some(1.1), &["POWER-OF-CAR"]),
    (
        |d| {
            d.vehicle.powertrain = "BEV".into();
            d.vehicle.fuel.clear();
        },
        &["DISPLACEMENT-WITHOUT-ENGINE"],
    ),
    (
        |d| {
            d.vehicle.powertrain = "BEV".into();
            d.vehicle.engine_cc = None;
        },
        &["FUEL-WITHOUT-ENGINE"],
    ),
    (
        |d| d.inspection.battery_soh_percent = Some(100.126),
        &["BATTERY-HEALTH"],
    ),
    (
        |d| {
            d.declared
                .insert("vehicle.battery_soh_percent".into(), json!(120));
        },
        &["BATTERY-HEALTH"],
    ),
    (
        |d| d.case.vin = "00000000000000000".parse().unwrap(),
        &["VIN-PLACEHOLDER"],
    ),
    (
        |d| d.case.vin = "11111111111111111".parse().unwrap(),
        &["VIN-PLACEHOLDER"],
    ),
    (
        |d| d.inspection.odometer = Some(Odometer::km(31_000)),
        &["ODOMETER-WENT-BACK"],
    ),
    (
        |d| d.maintenance.odometer_verdict = "no_verdict".into(),
        &["ODOMETER-WITHOUT-VERDICT"],
    ),
    (
        |d| {
            d.maintenance.odometer_verdict = "no_verdict".into();
            d.maintenance.outcome = "no_record".into();
        },
        &[],
    ),
    (|d| d.case.trip.value_usd = 12, &["VALUE-UNUSUAL"]),
    (
        |d| d.case.trip.application_date = Some(date!(2026 - 03 - 21)),
        &["DEPARTURE-BEFORE-APPLICATION", "LADING-BEFORE-APPLICATION"],
    ),
];

#[test]
fn each_implausible_value_triggers_its_expected_checks() {
    for (row, (change, expected)) in TABLE.iter().enumerate() {
        let mut dossier = ordinary_dossier();
        change(&mut dossier);
        let found = contradictions_of(dossier);
        let ids: Vec<&str> = found
            .iter()
            .map(|contradiction| contradiction.check)
            .collect();
        assert_eq!(ids, *expected, "row {row}: {found:?}");
        // The reason must show the compared values.
        assert!(
            found
                .iter()
                .all(|contradiction| !contradiction.facts.is_empty()),
            "row {row}"
        );
    }
}

#[test]
fn reason_names_both_values_their_sources_and_the_remedy() {
    let mut dossier = ordinary_dossier();
    dossier.inspection.odometer = Some(Odometer::km(22_340));
    let reason = Reason::from(contradictions_of(dossier).remove(0));
    let rule = &reason.rule;
    assert_eq!(rule.rule, "CHECK-ODOMETER-WENT-BACK");
    assert_eq!(
        rule.facts,
        [
            "odometer registration authority 2026-01-22 = 52305 km",
            "odometer inspection body 2026-02-10 = 22340 km"
        ]
    );
    for part in ["52305 km", "2026-01-22", "22340 km", "2026-02-10"] {
        assert!(rule.en.contains(part) && rule.zh.contains(part), "{rule:?}");
    }
    assert_eq!(rule.missing_documents, ["odometer-explanation"]);
    assert_eq!(
        (reason.severity, rule.effect.as_str()),
        (ReasonSeverity::NeedsInformation, "REFER")
    );
}

#[test]
fn contradiction_explained_by_the_exporter_still_needs_an_officer() {
    let by = |version| {
        let mut dossier = ordinary_dossier();
        dossier.inspection.odometer = Some(Odometer::km(22_340));
        let explanation = json!([{ "code": "odometer-explanation" }]);
        dossier.declared.insert("documents".into(), explanation);
        let reason = Reason::from(contradictions_in_version(version, dossier).remove(0));
        assert!(reason.rule.missing_documents.is_empty());
        (reason.severity, reason.rule.cure)
    };
    assert_eq!(
        by(VERSION),
        (ReasonSeverity::NeedsInformation, "authority".to_owned())
    );
    // A decision made with version 1 is replayed with version 1.
    assert_eq!(
        by(1),
        (ReasonSeverity::Informational, "exporter".to_owned())
    );
}

#[test]
fn only_impossible_trip_dates_are_rejected_on_input() {
    let mut trip = ordinary_dossier().case.trip;
    assert_eq!(find_impossible_dates(&trip), []);
    trip.arrival = "2026-01".parse().ok();
    trip.value_usd = 1;
    let found = find_impossible_dates(&trip);
    assert_eq!(found[0].field, "trip.arrival");
    assert_eq!(
        found[0].en,
        "arrival 2026-01 lies before departure 2026-03-20"
    );
    assert_eq!(found[0].zh, "到达日期2026-01早于启运日期2026-03-20");
    assert!(
        found
            .iter()
            .all(|contradiction| contradiction.severity == ContradictionSeverity::Impossible)
    );
}

#[test]
fn a_licence_must_last_until_the_vehicle_leaves() {
    let trip = ordinary_dossier().case.trip;
    for (last, short) in [
        (date!(2026 - 03 - 19), true),
        (date!(2026 - 03 - 20), false),
    ] {
        assert_eq!(
            check_licence_covers_departure(&trip, last).is_some(),
            short,
            "{last}"
        );
    }
}

#[test]
fn decision_of_version_6_replays_without_the_check_for_damage() {
    let mut dossier = ordinary_dossier();
    dossier.inspection.damage = vec!["flood".into()];

    assert_eq!(contradictions_in_version(6, dossier), []);
}

#[test]
fn check_ids_are_unique() {
    let mut ids: Vec<&str> = table::CHECKS.iter().map(|check| check.id).collect();
    let count = ids.len();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), count);
}
