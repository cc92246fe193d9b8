//! Tests of the evidence made from peers' answers, and of the look-ups of maintenance records.

use tongguan_api::destinations::v1 as destinations;
use tongguan_api::google::r#type::Date;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::registry::v1 as registry;
use tongguan_rpc::wire::{self, parse_odometer};
use tongguan_vocabulary::Odometer;
use tongguan_vocabulary::evidence::{GatheredEvidence, OtherReports};

use super::repair_records::{MAX_READINGS, build_history_request, convert_history};
use super::reports::reported_damage;
use super::ship_by;
use super::vehicle::convert_vehicle;

#[test]
fn ship_by_date_is_reported_only_if_the_verdict_gets_worse_after_it() {
    use destinations::Outcome::{Conditional, Permitted, Prohibited, Unspecified};
    let deadline = |now: destinations::Outcome, after: destinations::Outcome| {
        let verdict = destinations::MarketVerdict {
            outcome: now.into(),
            outcome_after: after.into(),
            ship_by: Some(Date {
                year: 2026,
                month: 3,
                day: 2,
            }),
            ..Default::default()
        };
        ship_by(&verdict).map(|day| day.to_string())
    };

    let day = Some("2026-03-02".to_owned());
    assert_eq!(deadline(Permitted, Prohibited), day);
    assert_eq!(deadline(Conditional, Unspecified), day);
    assert_eq!(deadline(Conditional, Permitted), None);
    assert_eq!(deadline(Prohibited, Conditional), None);
}

fn day(year: i32, month: i32, day: i32) -> Date {
    Date { year, month, day }
}

#[test]
fn history_request_uses_the_last_plate_after_plates_are_handed_in() {
    use registry::identity_mark::Kind;
    let identifier = |kind: Kind, value: &str| registry::IdentityMark {
        kind: kind.into(),
        value: value.to_owned(),
        until: Some(day(2026, 1, 22)),
        ..Default::default()
    };
    let mut car = registry::Vehicle {
        identities: vec![
            identifier(Kind::Plate, "浙A12345"),
            identifier(Kind::Plate, "沪AD12345"),
            identifier(Kind::Battery, "B1"),
        ],
        ..Default::default()
    };
    let requested_plate = |car: &registry::Vehicle| {
        let gathered = GatheredEvidence {
            vehicle: Some(convert_vehicle(car.clone())),
            ..GatheredEvidence::default()
        };
        build_history_request(&gathered).plate
    };

    assert_eq!(requested_plate(&car), "沪AD12345");
    car.details = Some(registry::VehicleDetails {
        plate: "京N00009".to_owned(),
        ..Default::default()
    });
    assert_eq!(requested_plate(&car), "京N00009");
}

#[test]
fn downsampled_odometer_readings_keep_the_newest_and_the_oldest() {
    let reading_at = |km: u32| registry::OdometerReading {
        odometer: Some(wire::odometer(Odometer::km(km))),
        date: Some(day(2025, 1 + km as i32 / 28 % 12, 1 + km as i32 % 28)),
        ..Default::default()
    };
    let requested_km = |registered: u32| -> Vec<u32> {
        let car = registry::Vehicle {
            odometer_readings: (1..=registered).map(reading_at).collect(),
            ..Default::default()
        };
        let tested = inspection::Inspection {
            report: Some(inspection::InspectionReport {
                date: Some(day(2026, 2, 10)),
                vehicle: Some(inspection::InspectedVehicle {
                    odometer: Some(wire::odometer(Odometer::km(9_999))),
                    ..Default::default()
                }),
                ..Default::default()
            }),
            ..Default::default()
        };
        let gathered = GatheredEvidence {
            findings: Vec::new(),
            other_reports: OtherReports::default(),
            vehicle: Some(convert_vehicle(car)),
            inspection: Some(super::convert_inspection(tested)),
            maintenance: None,
            stored_answers: Vec::new(),
        };
        build_history_request(&gathered)
            .readings
            .into_iter()
            .map(|reading| parse_odometer(&reading.odometer.unwrap()).unwrap().to_km())
            .collect()
    };

    let expected: Vec<u32> = (1..200).chain([9_999]).collect();
    assert_eq!(requested_km(199), expected);
    for registered in [200, 301, 1_000] {
        let kilometres = requested_km(registered);
        assert!(kilometres.len() <= MAX_READINGS, "{}", kilometres.len());
        let newest: Vec<u32> = (registered - 98..=registered).chain([9_999]).collect();
        assert!(kilometres.ends_with(&newest), "{registered}");
        assert_eq!(kilometres[0], 1);
    }
}

#[test]
fn history_lookup_is_not_authorised_if_the_province_has_no_data_source() {
    use maintenance::Outcome::{NoRecord, Unsupported};
    let outcome_of = |outcome: maintenance::Outcome, profile: &str| {
        let source = maintenance::SourceAnswer {
            profile: profile.to_owned(),
            ..Default::default()
        };
        convert_history(maintenance::History {
            outcome: outcome.into(),
            sources: vec![source],
            ..Default::default()
        })
        .outcome
    };

    assert_eq!(outcome_of(Unsupported, ""), "not_authorised");
    assert_eq!(outcome_of(Unsupported, "lcippro_flat/1"), "unsupported");
    assert_eq!(outcome_of(NoRecord, "lcippro_flat/1"), "no_record");
}

#[test]
fn reported_damage_counts_regardless_of_the_inspectors_comment() {
    use inspection::ItemVerdict::{Pass, Refer};
    let damage_of = |verdict: inspection::ItemVerdict, reason: &str| {
        let item = inspection::ItemResult {
            item: "history.flood".to_owned(),
            verdict: verdict.into(),
            reason: reason.to_owned(),
            ..Default::default()
        };
        reported_damage(&[item])
    };

    for note in [
        "水淹痕迹",
        "water line in the boot, not reported by the seller",
    ] {
        assert_eq!(damage_of(Refer, note), ["flood"], "{note}");
    }
    assert!(damage_of(Pass, "").is_empty());
}

#[test]
fn wording_of_a_reason_does_not_decide_whether_a_car_was_flooded() {
    let damage_of = |unanswered: bool, reason: &str| {
        reported_damage(&[inspection::ItemResult {
            item: "history.flood".to_owned(),
            verdict: inspection::ItemVerdict::Warn.into(),
            reason: reason.to_owned(),
            unanswered: Some(unanswered),
            ..Default::default()
        }])
    };

    assert!(damage_of(true, "left out").is_empty());
    assert_eq!(damage_of(false, "not reported"), ["flood"]);
}
