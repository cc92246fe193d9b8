//! Tests which changes of a vehicle are allowed.

use super::super::change::*;
use super::super::encumbrance::EncumbranceKind;
use super::super::odometer_reading::ReadingSource;
use super::*;
use time::macros::{date, datetime};
use tongguan_vocabulary::Odometer;

const AT: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);

pub(crate) fn sample_details() -> VehicleDetails {
    let details = serde_json::json!({
        "vin": "LSVWY4180KN246094", "vehicle_type": "K33", "use_nature": "A", "first_registered": "2019-08-15",
        "engine_number": "CLS123456", "plate": "沪A12345",
    });
    serde_json::from_value(details).unwrap()
}

pub(crate) fn sample_vehicle() -> Vehicle {
    Vehicle::register(sample_details(), AT).unwrap().0
}

pub(crate) fn sample_transfer() -> Transfer {
    Transfer {
        exporter: "91310000MA1FL0AB1X".into(),
        exporter_name: "上海某某汽车贸易有限公司".into(),
        date: date!(2026 - 02 - 20),
        temporary_plate_until: Some(date!(2026 - 04 - 21)),
        filing_valid_until: date!(2026 - 12 - 31),
        seller_code: String::new(),
        seller_name: String::new(),
    }
}

fn odometer_change(km: u32, day: Date) -> VehicleChange {
    VehicleChange::Odometer {
        reading: OdometerReading {
            odometer: Odometer::km(km),
            date: day,
            source: ReadingSource::Inspection,
            document: String::new(),
            disputed: false,
            explained: false,
            is_entered_by_exporter: false,
        },
        lower_because: String::new(),
    }
}

#[test]
fn transfer_surrenders_the_plates_and_cannot_be_repeated() {
    let (pending, _) = sample_vehicle()
        .apply(&VehicleChange::TransferPendingExport(sample_transfer()), AT)
        .unwrap();
    assert_eq!(pending.state, VehicleState::TransferPendingExport);
    assert_eq!(pending.details.plate, "");

    let again = pending.apply(&VehicleChange::TransferPendingExport(sample_transfer()), AT);
    assert_eq!(
        again,
        Err(ChangeRefusal::TransferPending {
            since: date!(2026 - 02 - 20)
        })
    );
}

#[test]
fn transfer_is_refused_after_the_exporters_filing_ended() {
    let late = Transfer {
        filing_valid_until: date!(2026 - 02 - 19),
        ..sample_transfer()
    };
    assert!(matches!(
        sample_vehicle().apply(&VehicleChange::TransferPendingExport(late), AT),
        Err(ChangeRefusal::FilingEnded { .. })
    ));

    let last_day = Transfer {
        filing_valid_until: date!(2026 - 02 - 20),
        ..sample_transfer()
    };
    assert!(
        sample_vehicle()
            .apply(&VehicleChange::TransferPendingExport(last_day), AT)
            .is_ok()
    );
}

#[test]
fn no_car_is_transferred_before_its_first_registration() {
    let vehicle = |registered: &str| {
        let details = VehicleDetails {
            first_registered: registered.parse().unwrap(),
            ..sample_details()
        };
        Vehicle::register(details, AT).unwrap().0
    };

    let annotate = VehicleChange::TransferPendingExport(sample_transfer());
    let early = vehicle("2026-02-21").apply(&annotate, AT);
    assert!(matches!(early, Err(ChangeRefusal::TooEarly { .. })));
    let early = vehicle("2026-03").apply(&annotate, AT);
    assert!(matches!(early, Err(ChangeRefusal::TooEarly { .. })));

    // A registration dated February can be on or before the 20th.
    let (pending, _) = vehicle("2026-02").apply(&annotate, AT).unwrap();
    let amend = |registered: &str| VehicleChange::Amend {
        details: Box::new(VehicleDetails {
            first_registered: registered.parse().unwrap(),
            ..pending.details.clone()
        }),
        fields: vec!["first_registered".into()],
    };
    assert!(pending.apply(&amend("2026-02-20"), AT).is_ok());
    let behind = pending.apply(&amend("2026-02-21"), AT);
    assert!(matches!(behind, Err(ChangeRefusal::TooEarly { .. })));
}

#[test]
fn temporary_plate_over_sixty_days_is_refused() {
    let day_61 = Transfer {
        temporary_plate_until: Some(date!(2026 - 04 - 22)),
        ..sample_transfer()
    };
    assert!(matches!(
        sample_vehicle().apply(&VehicleChange::TransferPendingExport(day_61), AT),
        Err(ChangeRefusal::PlateTooLong { .. })
    ));
}

#[test]
fn lower_odometer_reading_requires_a_reason() {
    let (read, _) = sample_vehicle()
        .apply(&odometer_change(50_000, date!(2025 - 01 - 10)), AT)
        .unwrap();
    assert!(matches!(
        read.apply(&odometer_change(49_999, date!(2025 - 06 - 01)), AT),
        Err(ChangeRefusal::OdometerWentBack { .. })
    ));

    let (earlier, _) = read
        .apply(&odometer_change(20_000, date!(2023 - 01 - 01)), AT)
        .unwrap();
    assert_eq!(earlier.readings[0].odometer, Odometer::km(20_000));
    let replaced = explained_odometer_change(12, date!(2025 - 06 - 01));
    assert_eq!(earlier.apply(&replaced, AT).unwrap().0.readings.len(), 3);
}

/// Returns the first reading of a new odometer.
fn explained_odometer_change(km: u32, day: Date) -> VehicleChange {
    let mut change = odometer_change(km, day);
    if let VehicleChange::Odometer { lower_because, .. } = &mut change {
        *lower_because = "meter replaced".into();
    }
    change
}

#[test]
fn readings_are_not_compared_with_those_before_an_odometer_replacement() {
    let changes = [
        odometer_change(88_400, date!(2024 - 05 - 10)),
        explained_odometer_change(12, date!(2025 - 06 - 01)),
        odometer_change(9_000, date!(2025 - 12 - 01)),
    ];
    let read = changes.iter().fold(sample_vehicle(), |vehicle, change| {
        vehicle.apply(change, AT).unwrap().0
    });

    // The new odometer went back, and so did the old one before it was replaced.
    for (km, day) in [
        (8_999, date!(2026 - 01 - 10)),
        (88_399, date!(2025 - 05 - 31)),
    ] {
        let refused = read.apply(&odometer_change(km, day), AT);
        assert!(matches!(
            refused,
            Err(ChangeRefusal::OdometerWentBack { .. })
        ));
    }
}

fn sample_mortgage(since: &str) -> Encumbrance {
    Encumbrance {
        id: Uuid::from_u128(7),
        kind: EncumbranceKind::Mortgage,
        legal_basis: "DY-2024-001".into(),
        holder: "某银行股份有限公司".into(),
        since: since.parse().unwrap(),
        lifted: None,
    }
}

#[test]
fn an_encumbrance_is_lifted_once_and_stays_in_the_history() {
    let encumbrance = sample_mortgage("2024-01");
    let (encumbered, _) = sample_vehicle()
        .apply(&VehicleChange::Encumber(encumbrance.clone()), AT)
        .unwrap();

    let lift = VehicleChange::Lift {
        id: encumbrance.id,
        date: date!(2026 - 01 - 05),
    };
    let early = VehicleChange::Lift {
        id: encumbrance.id,
        date: date!(2026 - 03 - 04),
    };
    let early = encumbered.apply(&early, AT);
    assert!(matches!(early, Err(ChangeRefusal::Future { .. })));

    let (free, _) = encumbered.apply(&lift, AT).unwrap();
    assert_eq!(free.encumbrances[0].lifted, Some(date!(2026 - 01 - 05)));
    assert!(matches!(
        free.apply(&lift, AT),
        Err(ChangeRefusal::Lifted { .. })
    ));
}

#[test]
fn an_encumbrance_is_not_lifted_before_its_start() {
    let lifted = |since: &str, date: Date| {
        let encumbrance = sample_mortgage(since);
        let lift = VehicleChange::Lift {
            id: encumbrance.id,
            date,
        };
        let (encumbered, _) = sample_vehicle().apply(&VehicleChange::Encumber(encumbrance), AT)?;
        encumbered.apply(&lift, AT)
    };

    let early = lifted("2024-01", date!(2023 - 12 - 31));
    assert!(matches!(
        early,
        Err(ChangeRefusal::BeforeEncumbrance { .. })
    ));
    assert!(lifted("2024-01", date!(2024 - 01 - 01)).is_ok());
    let mistyped_start = lifted("2062-01", date!(2026 - 03 - 01));
    assert!(mistyped_start.is_ok());
}

fn deregister_on(date: Date) -> Result<(Vehicle, &'static str), ChangeRefusal> {
    let reason = DeregistrationReason::Exported;
    sample_vehicle().apply(&VehicleChange::Deregister { date, reason }, AT)
}

#[test]
fn a_deregistration_is_neither_before_the_first_registration_nor_in_the_future() {
    let early = deregister_on(date!(2016 - 03 - 01));
    assert!(matches!(early, Err(ChangeRefusal::TooEarly { .. })));
    // Where the caller is, tomorrow may have begun.
    assert!(deregister_on(date!(2026 - 03 - 03)).is_ok());
    let future = deregister_on(date!(2026 - 03 - 04));
    assert!(matches!(future, Err(ChangeRefusal::Future { .. })));
}

#[test]
fn a_deregistered_vehicle_takes_no_more_changes() {
    let (vehicle_after, _) = deregister_on(date!(2026 - 03 - 01)).unwrap();
    assert_eq!(
        vehicle_after.apply(&odometer_change(1, date!(2026 - 03 - 02)), AT),
        Err(ChangeRefusal::Deregistered)
    );
}

#[test]
fn three_wheelers_and_low_speed_trucks_are_refused() {
    for code in ["N11", "H51", "H5B"] {
        let refused = Vehicle::register(
            VehicleDetails {
                vehicle_type: code.into(),
                ..sample_details()
            },
            AT,
        );
        assert_eq!(
            refused,
            Err(ChangeRefusal::NotAUsedCar { code: code.into() })
        );
    }
}
