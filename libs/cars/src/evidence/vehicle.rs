//! Converts the registry's vehicle to evidence.

use std::collections::BTreeMap;

use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::scrapping::Verdict as Scrapping;
use tongguan_rpc::wire::{enum_name, parse_odometer};
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::{
    Author, BanKind, BanOrigin, CarFinding, Correction, ExportBan, Notice, Prohibition, Reading,
    Transfer, Vehicle,
};
use tongguan_vocabulary::evidence::{DeclaredHistory, ListDoubt};

use super::convert_date;

/// Number of the prohibited situation of a car that is due for scrapping, or within a year of it.
const SCRAPPING_SITUATION: u32 = 1;

/// The registry reports the last year of a service life as of today, but the day of the licence application decides. The rules
/// judge that from the end of the service life, unless that day is vague or the police have the car on record as due for scrapping.
fn is_service_life_left_to_rules(
    scrapping: &registry::Scrapping,
    status_letters: &[String],
) -> bool {
    let exact_day = |date| convert_date(date).and_then(PartialDate::exact);
    let is_exact = exact_day(scrapping.export_closed_from)
        .zip(exact_day(scrapping.limit))
        .is_some_and(|(closed_from, limit)| {
            tongguan_vocabulary::add_months(limit, -12) == closed_from
        });

    is_exact
        && !status_letters
            .iter()
            .any(|letter| matches!(letter.as_str(), "M" | "P"))
}

/// Converts the registry's vehicle message into the evidence that rules read. Leaves out lifted encumbrances and invalid
/// odometer readings.
pub fn convert_vehicle(vehicle: registry::Vehicle) -> Vehicle {
    let details = vehicle.details.unwrap_or_default();
    let encumbrances = vehicle
        .encumbrances
        .iter()
        .filter(|encumbrance| encumbrance.lifted.is_none());
    let (readings, corrected_readings) = split_off_corrected_readings(
        vehicle
            .odometer_readings
            .into_iter()
            .filter_map(convert_registry_reading),
    );
    let scrapping = vehicle.scrapping.unwrap_or_default();
    let is_left_to_rules = is_service_life_left_to_rules(&scrapping, &vehicle.status_letters);
    let last_plate = vehicle
        .identities
        .iter()
        .rfind(|identifier| identifier.kind() == registry::identity_mark::Kind::Plate)
        .map(|identifier| identifier.value.clone());

    Vehicle {
        version: vehicle.version,
        holder_before_transfer: if vehicle.transfer.is_none() {
            vehicle.holder
        } else {
            String::new()
        },
        earlier_vins: vehicle
            .earlier_vins
            .iter()
            .flat_map(|vin| vin.parse())
            .collect(),
        export_bans: convert_export_bans(vehicle.bars),
        registered_by: convert_author(vehicle.registered_by),
        authors: convert_authors(vehicle.authors),
        corrections: convert_corrections(vehicle.corrections),
        odometer_elsewhere: vehicle
            .odometer_elsewhere
            .and_then(convert_registry_reading),
        category: enum_name(details.category().as_str_name(), "VEHICLE_CATEGORY_"),
        powertrain: enum_name(details.powertrain().as_str_name(), "POWERTRAIN_"),
        fuel: enum_name(details.fuel().as_str_name(), "FUEL_").to_lowercase(),
        steering: steering_side_to_lhd_or_rhd(&enum_name(
            details.steering().as_str_name(),
            "STEERING_",
        )),
        manufactured: convert_date(details.manufactured),
        first_registered: convert_date(details.first_registered),
        brand: details.brand,
        model: details.model,
        manufacturer: details.manufacturer,
        manufacturer_listed: None,
        vehicle_type: details.vehicle_type,
        use_nature: details.use_nature,
        colour: details.colour,
        engine_number: details.engine_number,
        battery_id: details.battery_id,
        engine_cc: details.engine_cc,
        power_kw: details.power_kw,
        gross_mass_kg: details.gross_mass_kg,
        curb_mass_kg: details.curb_mass_kg,
        seats: details.seats,
        axle_count: details.axle_count,
        guessed_fields: details.guessed_fields,
        emission_stage: details.emission_stage,
        model_year: Some(details.model_year).filter(|year| *year != 0),
        imported: details.imported,
        modified: details.modified,
        plate: Some(details.plate)
            .filter(|plate| !plate.is_empty())
            .or(last_plate)
            .unwrap_or_default(),
        transfer: vehicle.transfer.map(|transfer| Transfer {
            date: convert_date(transfer.date),
            filing_valid_until: convert_date(transfer.filing_valid_until),
            exporter: transfer.exporter,
            exporter_name: transfer.exporter_name,
            seller_code: transfer.seller_code,
            seller_name: transfer.seller_name,
        }),
        encumbrances: encumbrances
            .map(|encumbrance| enum_name(encumbrance.kind().as_str_name(), "KIND_"))
            .collect(),
        status_known: vehicle.status_time.is_some(),
        status_letters: vehicle.status_letters,
        // Evidence is hashed, and no rule reads the parts of a doubt.
        history: DeclaredHistory {
            doubts: Vec::new(),
            ..vehicle.history.map_or_default(decode_history)
        },
        readings,
        corrected_readings,
        prohibitions: vehicle
            .prohibitions
            .into_iter()
            .filter(|situation| !(is_left_to_rules && situation.number == SCRAPPING_SITUATION))
            .map(|situation| Prohibition {
                number: situation.number,
                code: situation.code,
                fact: situation.fact,
            })
            .collect(),
        scrap_limited: match scrapping.verdict() {
            Scrapping::NoYearLimit => Some(false),
            Scrapping::Limited => Some(true),
            Scrapping::Refer | Scrapping::Unspecified => None,
        },
        scrap_limit: convert_date(scrapping.limit),
        deregistered: convert_date(vehicle.deregistered),
        notices: vehicle
            .notices
            .into_iter()
            .map(|notice| Notice {
                code: notice.code,
                is_hard_evidence: notice.hard,
                message: notice.message,
            })
            .collect(),
    }
}

/// Returns the readings that stand, and the exporter's own that the next standing one corrects. So small corrections in a row do not
/// add up to a large one.
fn split_off_corrected_readings(
    oldest_first: impl DoubleEndedIterator<Item = Reading>,
) -> (Vec<Reading>, Vec<Reading>) {
    let mut standing: Vec<Reading> = Vec::new();
    let mut corrected = Vec::new();
    for reading in oldest_first.rev() {
        if standing
            .last()
            .is_some_and(|later| later.corrects(&reading))
        {
            corrected.push(reading);
        } else {
            standing.push(reading);
        }
    }

    standing.reverse();
    corrected.reverse();
    (standing, corrected)
}

/// The alerts about a vehicle, for a caller that needs no other evidence.
pub fn convert_alerts(vehicle: &registry::Vehicle) -> Vec<CarFinding> {
    // Nearly every vehicle has none, which saves the copy.
    if vehicle.bars.is_empty() && vehicle.prohibitions.is_empty() {
        return Vec::new();
    }
    convert_vehicle(vehicle.clone()).alerts()
}

fn convert_registry_reading(reading: registry::OdometerReading) -> Option<Reading> {
    let odometer = parse_odometer(reading.odometer.as_ref()?).ok()?;
    let source = enum_name(reading.source().as_str_name(), "SOURCE_");
    Some(Reading {
        disputed: reading.disputed,
        is_entered_by_exporter: reading.entered_by_exporter,
        ..Reading::new(
            odometer,
            convert_date(reading.date),
            source,
            reading.document,
        )
    })
}

/// Converts the registry's export bans (`Bar` in its API). An unknown kind from a newer registry still stops the car, so it
/// counts as a refusal.
pub fn convert_export_bans(bars: Vec<registry::Bar>) -> Vec<ExportBan> {
    use registry::bar::Origin;

    bars.into_iter()
        .map(|bar| ExportBan {
            kind: BanKind::from_code(&enum_name(bar.kind().as_str_name(), "KIND_"))
                .unwrap_or(BanKind::Refused),
            origin: match bar.origin() {
                Origin::OwnTenant => BanOrigin::OwnTenant,
                Origin::Authority => BanOrigin::Authority,
                Origin::AnotherTenant | Origin::Unspecified => BanOrigin::AnotherTenant,
            },
            reference: bar.reference,
            id: bar.id,
        })
        .collect()
}

fn convert_author(number: i32) -> Author {
    match registry::Author::try_from(number).unwrap_or_default() {
        registry::Author::Unspecified => Author::Unknown,
        registry::Author::Exporter => Author::Exporter,
        registry::Author::Authority => Author::Authority,
        registry::Author::OutsideRegister => Author::OutsideRegister,
    }
}

fn convert_authors(values: Vec<registry::ValueAuthor>) -> BTreeMap<String, Author> {
    values
        .into_iter()
        .map(|value| (value.field, convert_author(value.author)))
        .collect()
}

fn convert_corrections(corrections: Vec<registry::Correction>) -> Vec<Correction> {
    corrections.into_iter().map(convert_correction).collect()
}

/// Converts the record of a changed vehicle field. Steering sides become `LHD` or `RHD`, as elsewhere in the evidence.
fn convert_correction(mut correction: registry::Correction) -> Correction {
    if correction.field == "steering" {
        correction.before = steering_side_to_lhd_or_rhd(&correction.before);
        correction.after = steering_side_to_lhd_or_rhd(&correction.after);
    }

    Correction {
        field: correction.field,
        before: correction.before,
        after: correction.after,
        author: convert_author(correction.author),
        actor: correction.actor,
        document: correction.document,
        unix_time: correction.time.map_or(0, |time| time.seconds),
        microseconds: correction
            .time
            .map(|time| time.nanos.unsigned_abs() / 1_000),
        version: correction.version,
    }
}

/// Converts the side of the steering wheel to `LHD` or `RHD`; empty if it is unknown.
pub(super) fn steering_side_to_lhd_or_rhd(side: &str) -> String {
    match side {
        "LEFT" => "LHD".to_owned(),
        "RIGHT" => "RHD".to_owned(),
        _ => String::new(),
    }
}

/// Converts a declared history from the API, without checking its words.
pub fn decode_history(history: registry::DeclaredHistory) -> DeclaredHistory {
    DeclaredHistory {
        damage: history.damage,
        previous_uses: history.previous_uses,
        odometer_tampered: history.odometer_tampered,
        unread_column: history.unread_column,
        doubts: history.doubts.iter().map(decode_doubt).collect(),
    }
}

/// Converts a declared history for the API; `None` if nothing is declared.
pub fn encode_history(history: DeclaredHistory) -> Option<registry::DeclaredHistory> {
    (!history.is_empty()).then_some(registry::DeclaredHistory {
        damage: history.damage,
        previous_uses: history.previous_uses,
        odometer_tampered: history.odometer_tampered,
        unread_column: history.unread_column,
        doubts: history.doubts.iter().map(encode_doubt).collect(),
    })
}

/// Converts a doubt of a list from the API.
pub fn decode_doubt(doubt: &registry::ListDoubt) -> ListDoubt {
    ListDoubt::new(&doubt.place, doubt.is_line).asking(&doubt.remark, &doubt.damage)
}

/// Converts a doubt of a list for the API.
pub fn encode_doubt(doubt: &ListDoubt) -> registry::ListDoubt {
    registry::ListDoubt {
        place: doubt.place.clone(),
        is_line: doubt.is_line,
        remark: doubt.remark.clone(),
        damage: doubt.damage.clone(),
    }
}
