//! Batches: their size, their one commodity code, their letters, and the life of a licence.

use std::slice::from_ref;

use time::macros::date;

use super::*;
use crate::cases::case::{Trip, VehicleSummary};
use crate::cases::document::{Document, DocumentContent};
use crate::samples::{sample_case, test_document};

const VINS: [&str; 2] = ["LSVWY4180KN246094", "LBEHDAEB58Y038860"];

fn sample_batch(declared_quantity: u32) -> Batch {
    Batch {
        id: Uuid::from_u128(900),
        state: BatchState::Open,
        exporter: "E".into(),
        commodity_code: "8703234110".into(),
        destination: "KZ".parse().unwrap(),
        declared_quantity,
        lines: Vec::new(),
        licence: None,
        declaration: String::new(),
        cancelled_because: String::new(),
        exporter_name: String::new(),
        submitted_at: None,
        returned: None,
        vouched_numbers: std::collections::BTreeMap::new(),
        version: 0,
        created_at: OffsetDateTime::UNIX_EPOCH,
        updated_at: OffsetDateTime::UNIX_EPOCH,
    }
}

fn ready_case(id: u128, manufacturer: &str, letter: &str) -> Case {
    let mut case = Case {
        id: Uuid::from_u128(id),
        vin: VINS[id as usize % 2].parse().unwrap(),
        state: State::Ready,
        trip: Trip {
            commodity_code: "8703234110".into(),
            ..Trip::default()
        },
        vehicle: Some(VehicleSummary {
            manufacturer: manufacturer.into(),
            first_registered: "2025-12-01".parse().ok(),
            transfer_pending_export: "2026-02-20".parse().ok(),
            ..VehicleSummary::default()
        }),
        ..sample_case()
    };
    case.exporter.code = "E".into();
    if !letter.is_empty() {
        case.documents.push(Document {
            sha256: letter.into(),
            ..test_document(
                DocumentKind::AfterSalesConfirmation,
                DocumentContent::default(),
            )
        });
    }
    case
}

#[test]
fn batch_holds_at_most_twenty_vehicles_and_the_declared_quantity() {
    let cases: Vec<Case> = (0..21).map(|id| ready_case(id, "M", "")).collect();
    assert!(sample_batch(20).add_cases(&cases[..20]).is_ok());
    let problems = sample_batch(21).add_cases(&cases).unwrap_err();
    assert!(
        problems[0].description.contains("at most 20"),
        "{problems:?}"
    );
    let problems = sample_batch(2).add_cases(&cases[..3]).unwrap_err();
    assert!(
        problems[0].description.contains("at most 2 "),
        "{problems:?}"
    );
}

#[test]
fn batch_accepts_only_ready_cases_of_one_exporter_destination_and_code() {
    type Change = fn(&mut Case);
    let table: [(Change, &str); 6] = [
        (
            |c| c.trip.commodity_code = "8703234190".into(),
            "commodity code",
        ),
        (|c| c.exporter.code = "X".into(), "another exporter"),
        (|c| c.destination = "RU".parse().unwrap(), "goes to RU"),
        (|c| c.state = State::NeedsInformation, "not READY"),
        (|c| c.batch = Some(Uuid::from_u128(1)), "is in batch"),
        (
            |c| c.vehicle.as_mut().unwrap().first_registered = "2025-12".parse().ok(),
            "licence schedule",
        ),
    ];

    for (change, part) in table {
        let mut case = ready_case(1, "M", "");
        change(&mut case);
        let problems = sample_batch(1).add_cases(&[case]).unwrap_err();
        assert!(
            problems.len() == 1 && problems[0].description.contains(part),
            "{part}: {problems:?}"
        );
    }
}

#[test]
fn batch_warns_if_a_car_departs_after_the_licence_would_expire() {
    let mut late = ready_case(1, "M", "");
    late.trip.departure = "2027-01-05".parse().ok();
    let mut in_time = ready_case(2, "M", "");
    in_time.trip.departure = "2026-12-31".parse().ok();
    let mut batch = sample_batch(2);

    batch.add_cases(&[late.clone(), in_time]).unwrap();

    let expected = BatchWarning::LicenceEndsBeforeDeparture {
        last_day: date!(2026 - 12 - 31),
        vins: vec![late.vin],
    };
    assert_eq!(batch.find_warnings(date!(2026 - 12 - 26)), [expected]);
    assert_eq!(batch.find_warnings(date!(2027 - 01 - 01)), []);
}

#[test]
fn batch_warns_of_several_contracts_districts_and_modes_of_transport() {
    let find_warnings = |shipments: [[&str; 3]; 2]| {
        let cases: Vec<Case> = (1..)
            .zip(shipments)
            .map(|(id, [contract, office, mode])| {
                let mut case = ready_case(id, "M", "");
                case.trip.customs_office = office.into();
                case.trip.entry_mode = mode.into();
                case.documents = vec![Document {
                    number: contract.into(),
                    ..test_document(DocumentKind::Contract, DocumentContent::default())
                }];
                case
            })
            .collect();
        let mut batch = sample_batch(2);
        batch.add_cases(&cases).unwrap();
        batch.find_warnings(date!(2026 - 03 - 02))
    };

    let different = find_warnings([["HT-1", "2201", "sea"], ["HT-2", "9402", "rail"]]);
    let alike = find_warnings([["HT-1", "2201", "land"], ["ht-1", "2248", "own_wheels"]]);
    let unknown = find_warnings([["HT-1", "2201", "sea"], ["", "外高桥", ""]]);

    let expected = [
        BatchWarning::SeveralContracts(vec!["HT-1".into(), "HT-2".into()]),
        BatchWarning::SeveralCustomsDistricts(vec!["22".into(), "94".into()]),
        BatchWarning::SeveralTransportModes(vec!["rail".into(), "sea".into()]),
    ];
    assert_eq!(different, expected);
    assert_eq!(alike, []);
    assert_eq!(unknown, []);
}

#[test]
fn each_manufacturer_has_exactly_one_confirmation_letter() {
    let good = [
        ready_case(1, "M", "aa"),
        ready_case(2, "M", "aa"),
        ready_case(3, "N", "bb"),
    ];
    let mut both = sample_batch(3);
    both.add_cases(&good).unwrap();
    assert_eq!(both.lines[2].letter, "bb");

    let shared = sample_batch(2).add_cases(&[ready_case(1, "M", "aa"), ready_case(2, "N", "aa")]);
    assert!(
        shared.unwrap_err()[0]
            .description
            .contains("another manufacturer")
    );

    let mut open = sample_batch(2);
    open.add_cases(&[ready_case(1, "M", "aa")]).unwrap();
    let second = open.add_cases(&[ready_case(2, "M", "cc")]).unwrap_err();
    assert!(
        second[0]
            .description
            .contains("a second after-sales confirmation"),
        "{second:?}"
    );
    assert_eq!(open.lines.len(), 1, "all or none");

    // The application is 181 days after registration, so neither car needs its confirmation.
    let old = [ready_case(1, "M", "aa"), ready_case(2, "M", "cc")].map(|mut case| {
        case.submitted_on = Some(date!(2026 - 05 - 31));
        case
    });
    let mut unasked = sample_batch(2);
    unasked.add_cases(&old).unwrap();
    assert!(unasked.lines.iter().all(|line| line.letter.is_empty()));
}

#[test]
fn removed_case_frees_its_place_in_the_batch() {
    let mut open = sample_batch(1);
    let mut case = ready_case(1, "M", "aa");
    open.add_cases(from_ref(&case)).unwrap();
    case.batch = Some(open.id);
    open.drop_schedule_lines_of_departed_cases(from_ref(&case));
    let twice = open.add_cases(from_ref(&case)).unwrap_err();
    assert_eq!(
        twice,
        [FieldFault::car_in_batch(
            case.vin.ending(),
            format!("case {} is in the batch already", case.id)
        )]
    );

    case.batch = None;
    case.documents.last_mut().unwrap().sha256 = "bb".into();
    for next in [case.clone(), ready_case(2, "N", "cc")] {
        open.drop_schedule_lines_of_departed_cases(from_ref(&case));
        open.add_cases(from_ref(&next)).unwrap();
        let line = &open.lines[0];
        assert_eq!((open.lines.len(), line.case), (1, next.id));
        assert_eq!(line.letter, next.documents.last().unwrap().sha256);
    }
}

#[test]
fn licence_must_match_the_declared_quantity_and_valid_dates() {
    let mut full = sample_batch(2);
    let [one, other] = [1, 2].map(Uuid::from_u128);
    full.add_cases(&[ready_case(1, "M", "")]).unwrap();
    assert!(
        full.find_submission_problem(&[one])
            .unwrap()
            .description
            .contains("declares 2")
    );
    full.add_cases(&[ready_case(2, "M", "")]).unwrap();
    assert_eq!(full.find_submission_problem(&[one, other]), None);
    let since = full.find_submission_problem(&[one]).unwrap();
    assert!(since.description.contains("were added while"), "{since}");

    let licence = RecordedLicence {
        number: "26-AB-1".into(),
        issuer: "某某".into(),
        issued: date!(2026 - 08 - 31),
        valid_until: date!(2026 - 12 - 31),
        quantity: 2,
        simulated: true,
    };
    let applied = Some(licence.issued);
    let today = date!(2026 - 09 - 01);
    assert!(
        full.find_licence_problems(&licence, applied, today)
            .is_empty()
    );

    let late = RecordedLicence {
        quantity: 1,
        issued: date!(2026 - 09 - 02),
        valid_until: date!(2027 - 01 - 01),
        ..licence.clone()
    };
    assert_eq!(full.find_licence_problems(&late, applied, today).len(), 3);

    let wrong_year = RecordedLicence {
        issued: date!(2025 - 08 - 31),
        valid_until: date!(2025 - 12 - 31),
        ..licence
    };
    let problems = full.find_licence_problems(&wrong_year, applied, today);
    assert_eq!(problems.len(), 2);
    assert!(
        problems[0]
            .description
            .contains("before its batch was submitted here on 2026-08-31")
    );
    assert!(problems[1].description.contains("ended on 2025-12-31"));
}

#[test]
fn batch_takes_its_declaration_number_from_the_first_certificate_that_customs_uses() {
    let mut batch = sample_batch(2);
    assert_eq!(batch.record_customs_declaration("D-1", false), Ok(false));
    assert_eq!(
        batch.record_customs_declaration("D-2", true),
        Ok(true),
        "a hold fixes nothing"
    );
    assert_eq!(batch.record_customs_declaration("D-2", true), Ok(false));
    for used in [false, true] {
        let refused = batch.record_customs_declaration("D-1", used).unwrap_err();
        assert!(
            refused.description.contains("used for declaration D-2"),
            "{refused}"
        );
    }
}

#[test]
fn licence_is_valid_six_months_within_the_calendar_year() {
    assert_eq!(
        latest_licence_end_date(date!(2026 - 03 - 15)),
        date!(2026 - 09 - 15)
    );
    assert_eq!(
        latest_licence_end_date(date!(2026 - 08 - 31)),
        date!(2026 - 12 - 31)
    );
    assert_eq!(
        latest_licence_end_date(date!(2026 - 06 - 30)),
        date!(2026 - 12 - 30)
    );
    assert_eq!(
        latest_licence_end_date(date!(2026 - 12 - 31)),
        date!(2026 - 12 - 31)
    );
}
