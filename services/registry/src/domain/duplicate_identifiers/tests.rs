//! Tests the alarm for an identifier on two vehicles: when it starts and ends, and how hard the evidence is.

use time::OffsetDateTime;
use time::macros::{date, datetime};

use super::super::change::VehicleChange;
use super::super::identifier::{DuplicateIdentifier, VehicleIdentifier};
use super::super::vehicle::tests::sample_details;
use super::*;

const AT: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);
const SAME_MAKER: &str = "LSVWY4188KN246095";
const OTHER_MAKER: &str = "LBEHDAEB58Y038860";

fn vehicle_sharing(kind: IdentifierKind, value: &str, with: &str) -> Vehicle {
    let mut details = sample_details();
    details.battery_id = "BAT1".into();
    let (vehicle, _) = Vehicle::register(details, AT).unwrap();
    let change = VehicleChange::Share(DuplicateIdentifier {
        by_stranger: false,
        kind,
        value: value.into(),
        other_vin: with.parse().unwrap(),
    });
    vehicle.apply(&change, AT).unwrap().0
}

fn notice_codes(vehicle: &Vehicle) -> Vec<(&'static str, bool)> {
    let notices = vehicle.duplicate_component_notices();
    notices
        .iter()
        .map(|notice| (notice.code, notice.is_hard_evidence))
        .collect()
}

fn with_identifier(
    vehicle: &Vehicle,
    kind: IdentifierKind,
    value: &str,
    replaces: &str,
) -> Vehicle {
    let change = VehicleChange::Identify {
        mark: VehicleIdentifier {
            kind,
            value: value.into(),
            since: Some(date!(2026 - 01 - 10).into()),
            until: None,
            document: String::new(),
        },
        replaces: replaces.into(),
    };
    vehicle.apply(&change, AT).unwrap().0
}

#[test]
fn duplicate_battery_always_alarms_but_duplicate_engine_only_within_one_maker() {
    let engine = |with| notice_codes(&vehicle_sharing(IdentifierKind::Engine, "CLS123456", with));
    assert_eq!(engine(SAME_MAKER), [("ENGINE_ON_TWO_VINS", true)]);
    assert_eq!(engine(OTHER_MAKER), [("ENGINE_ON_TWO_VINS", false)]);
    let battery = vehicle_sharing(IdentifierKind::Battery, "BAT1", OTHER_MAKER);
    assert_eq!(notice_codes(&battery), [("BATTERY_ON_TWO_VINS", true)]);
    assert!(
        !battery.duplicate_component_notices()[0]
            .message
            .contains("BAT1"),
        "marks are no text"
    );
}

#[test]
fn alarm_ends_when_the_duplicate_identifier_is_removed() {
    let alarmed = vehicle_sharing(IdentifierKind::Engine, "CLS123456", SAME_MAKER);

    let beside = with_identifier(&alarmed, IdentifierKind::Engine, "NEW1", "");
    assert_eq!(
        notice_codes(&beside).len(),
        1,
        "the old number lives beside the new one"
    );
    assert_eq!(
        notice_codes(&with_identifier(
            &alarmed,
            IdentifierKind::Engine,
            "NEW1",
            "CLS123456"
        )),
        []
    );

    let deregistered = VehicleChange::Deregister {
        date: date!(2026 - 03 - 02),
        reason: crate::domain::DeregistrationReason::Scrapped,
    };
    let (deregistered, _) = alarmed.apply(&deregistered, AT).unwrap();
    assert_eq!(
        (
            notice_codes(&deregistered),
            deregistered.current_engine_and_battery_ids().len()
        ),
        (vec![], 0)
    );
}

#[test]
fn duplicate_alarm_ends_when_both_vins_turn_out_to_be_one_restamped_car() {
    let alarmed = vehicle_sharing(IdentifierKind::Engine, "CLS123456", SAME_MAKER);
    let own = alarmed.details.vin.to_string();
    let restamped = with_identifier(&alarmed, IdentifierKind::StampedVin, SAME_MAKER, &own);
    assert!(restamped.has_other_vin_stamped(SAME_MAKER.parse().unwrap()));
    assert_eq!(notice_codes(&restamped), []);
    assert!(
        !alarmed.has_other_vin_stamped(alarmed.details.vin),
        "its own number is not another's"
    );
}

#[test]
fn resolving_one_duplicate_keeps_the_other_alarm() {
    let both = vehicle_sharing(IdentifierKind::Engine, "CLS123456", SAME_MAKER);
    let battery = VehicleChange::Share(DuplicateIdentifier {
        by_stranger: false,
        kind: IdentifierKind::Battery,
        value: "BAT1".into(),
        other_vin: SAME_MAKER.parse().unwrap(),
    });
    let (both, _) = both.apply(&battery, AT).unwrap();
    assert_eq!(notice_codes(&both).len(), 2);

    let end = VehicleChange::Unshare {
        kind: IdentifierKind::Engine,
        value: "CLS123456".into(),
    };
    let (after, event_kind) = both.apply(&end, AT).unwrap();
    assert_eq!(event_kind, "IDENTITY_SHARED_NO_MORE");
    assert_eq!(notice_codes(&after), [("BATTERY_ON_TWO_VINS", true)]);
    assert!(
        after.has_duplicate_identifier(IdentifierKind::Battery, "BAT1")
            && !after.has_duplicate_identifier(IdentifierKind::Engine, "CLS123456")
    );
}
