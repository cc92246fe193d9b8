//! Tests identifiers, and when two registrations cannot be one car.

use time::OffsetDateTime;
use time::macros::{date, datetime};

use super::super::change::VehicleChange;
use super::super::vehicle::tests::{sample_details, sample_transfer, sample_vehicle};
use super::*;

const AT: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);

fn new_mark(kind: IdentifierKind, value: &str) -> VehicleIdentifier {
    VehicleIdentifier {
        since: Some(date!(2026 - 01 - 10).into()),
        document: "变更登记 7".into(),
        ..undated_identifier(kind, value)
    }
}

fn record_identity(
    vehicle: &Vehicle,
    identifier: VehicleIdentifier,
    replaces: &str,
) -> Result<Vehicle, ChangeRefusal> {
    let change = VehicleChange::Identify {
        mark: identifier,
        replaces: replaces.into(),
    };
    vehicle.apply(&change, AT).map(|(after, _)| after)
}

fn notice_codes(vehicle: &Vehicle) -> Vec<&'static str> {
    vehicle
        .identifier_conflict_notices()
        .iter()
        .map(|n| n.code)
        .collect()
}

#[test]
fn replacing_an_engine_ends_the_old_number_without_an_alarm() {
    let after = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::Engine, "NEW1"),
        "CLS123456",
    )
    .unwrap();
    assert_eq!(after.details.engine_number, "NEW1");
    assert_eq!(notice_codes(&after), Vec::<&str>::new());
    let engines: Vec<_> = after
        .identifier_history()
        .into_iter()
        .filter(|identifier| identifier.kind == IdentifierKind::Engine)
        .map(|identifier| (identifier.value, identifier.until.is_none()))
        .collect();
    assert_eq!(
        engines,
        [("CLS123456".to_owned(), false), ("NEW1".to_owned(), true)]
    );
}

#[test]
fn two_current_engine_numbers_raise_an_alarm_until_one_ends() {
    let both = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::Engine, "OTHER"),
        "",
    )
    .unwrap();
    assert_eq!(both.details.engine_number, "CLS123456");
    assert_eq!(notice_codes(&both), ["VIN_TWO_IDENTITIES"]);

    let solved = record_identity(
        &both,
        new_mark(IdentifierKind::Engine, "CLS123456"),
        "OTHER",
    )
    .unwrap();
    assert_eq!(notice_codes(&solved), Vec::<&str>::new());
    let other_way = record_identity(
        &both,
        new_mark(IdentifierKind::Engine, "OTHER"),
        "CLS123456",
    )
    .unwrap();
    assert_eq!(other_way.details.engine_number, "OTHER");
    assert_eq!(notice_codes(&other_way), Vec::<&str>::new());
}

#[test]
fn only_a_current_identifier_can_be_replaced() {
    let refused = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::Battery, "B2"),
        "B1",
    );
    assert_eq!(
        refused,
        Err(ChangeRefusal::IdentityNotLiving {
            kind: IdentifierKind::Battery
        })
    );
}

#[test]
fn restamped_vin_gives_a_notice_and_a_second_vin_an_alarm() {
    let own = "LSVWY4180KN246094";
    let restamped = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::StampedVin, own),
        own,
    )
    .unwrap();
    assert_eq!(notice_codes(&restamped), ["VIN_STAMPED_ANEW"]);

    let renumbered = new_mark(IdentifierKind::StampedVin, "LBEHDAEB58Y038860");
    let replaced = record_identity(&sample_vehicle(), renumbered.clone(), own).unwrap();
    assert_eq!(notice_codes(&replaced), ["VIN_STAMPED_ANEW"]);
    let beside = record_identity(&sample_vehicle(), renumbered, "").unwrap();
    assert_eq!(
        notice_codes(&beside),
        ["VIN_TWO_IDENTITIES", "VIN_STAMPED_ANEW"]
    );
}

#[test]
fn original_vin_stays_current_when_a_second_stamped_vin_is_replaced() {
    let own = "LSVWY4180KN246094";
    let other = "LBEHDAEB58Y038860";
    let beside = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::StampedVin, other),
        "",
    )
    .unwrap();
    let solved =
        record_identity(&beside, new_mark(IdentifierKind::StampedVin, own), other).unwrap();
    assert_eq!(
        solved.current_identifiers(IdentifierKind::StampedVin),
        [own]
    );
}

#[test]
fn replacing_an_identifier_recorded_twice_ends_both_entries() {
    let beside = record_identity(
        &sample_vehicle(),
        new_mark(IdentifierKind::Engine, "TWIN"),
        "",
    )
    .unwrap();
    let amend = VehicleChange::Amend {
        details: Box::new(VehicleDetails {
            engine_number: "TWIN".into(),
            ..sample_details()
        }),
        fields: vec!["engine_number".into()],
    };
    let (amended, _) = beside.apply(&amend, AT).unwrap();
    let replaced =
        record_identity(&amended, new_mark(IdentifierKind::Engine, "NEW1"), "TWIN").unwrap();
    assert_eq!(notice_codes(&replaced), Vec::<&str>::new());
}

#[test]
fn amending_the_plate_keeps_the_old_one_in_the_history() {
    let amend = VehicleChange::Amend {
        details: Box::new(VehicleDetails {
            plate: "沪B00001".into(),
            ..sample_details()
        }),
        fields: vec!["plate".into()],
    };

    let (after, _) = sample_vehicle().apply(&amend, AT).unwrap();
    let plates: Vec<_> = after
        .identifier_history()
        .into_iter()
        .filter(|identifier| identifier.kind == IdentifierKind::Plate)
        .map(|identifier| (identifier.value, identifier.since, identifier.until))
        .collect();
    let day = Some(date!(2026 - 03 - 02).into());
    assert_eq!(
        plates,
        [
            ("沪A12345".to_owned(), None, day),
            ("沪B00001".to_owned(), day, None)
        ]
    );
}

#[test]
fn export_transfer_removes_the_plate_and_forbids_a_new_one() {
    let (pending, _) = sample_vehicle()
        .apply(&VehicleChange::TransferPendingExport(sample_transfer()), AT)
        .unwrap();
    let plate = &pending.identifiers[0];
    assert_eq!(plate.until, Some(date!(2026 - 02 - 20).into()));
    assert_eq!(notice_codes(&pending), Vec::<&str>::new());

    let refused = record_identity(&pending, new_mark(IdentifierKind::Plate, "沪C00001"), "");
    assert!(matches!(
        refused,
        Err(ChangeRefusal::TransferPending { .. })
    ));
    let amend = VehicleChange::Amend {
        details: Box::new(sample_details()),
        fields: vec!["plate".into()],
    };
    assert!(matches!(
        pending.apply(&amend, AT),
        Err(ChangeRefusal::TransferPending { .. })
    ));

    // The original details still name the plate that was handed in.
    let day = date!(2026 - 03 - 02);
    assert_eq!(
        pending.find_contradicting_identifiers(&sample_details(), day),
        []
    );

    // A second registration with a current plate cannot be this car.
    let twin = VehicleDetails {
        plate: "沪C99999".into(),
        ..sample_details()
    };
    let second = pending.find_contradicting_identifiers(&twin, day);
    assert_eq!(second.len(), 1);
    let (alarmed, _) = pending
        .apply(
            &VehicleChange::Contradict {
                by_stranger: false,
                marks: second,
            },
            AT,
        )
        .unwrap();
    assert_eq!(notice_codes(&alarmed), ["VIN_TWO_IDENTITIES"]);
}

#[test]
fn second_registration_with_other_identifiers_conflicts_until_deregistration() {
    let day = date!(2026 - 03 - 02);
    assert_eq!(
        sample_vehicle().find_contradicting_identifiers(&sample_details(), day),
        []
    );

    let silent = VehicleDetails {
        engine_number: String::new(),
        plate: String::new(),
        ..sample_details()
    };
    assert_eq!(
        sample_vehicle().find_contradicting_identifiers(&silent, day),
        []
    );

    let twin = VehicleDetails {
        engine_number: "TWIN".into(),
        ..sample_details()
    };
    let identifiers = sample_vehicle().find_contradicting_identifiers(&twin, day);
    assert_eq!(
        (identifiers[0].kind, identifiers[0].value.as_str()),
        (IdentifierKind::Engine, "TWIN")
    );
    let (alarmed, _) = sample_vehicle()
        .apply(
            &VehicleChange::Contradict {
                by_stranger: false,
                marks: identifiers,
            },
            AT,
        )
        .unwrap();
    assert_eq!(notice_codes(&alarmed), ["VIN_TWO_IDENTITIES"]);
    assert_eq!(
        alarmed.find_contradicting_identifiers(&twin, day),
        [],
        "told once"
    );

    let deregistered = VehicleChange::Deregister {
        date: day,
        reason: crate::domain::DeregistrationReason::Exported,
    };
    let (deregistered, _) = sample_vehicle().apply(&deregistered, AT).unwrap();
    assert_eq!(
        (
            notice_codes(&deregistered),
            deregistered.details.plate.as_str()
        ),
        (vec![], "")
    );
    assert_eq!(deregistered.find_contradicting_identifiers(&twin, day), []);
}
