//! Converts the answers of peer services about one vehicle from proto messages into evidence.
//! Decisions and readiness checks share these conversions.

use std::collections::BTreeMap;

use tongguan_api::common::v1 as common;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::google::r#type::Date;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::scrapping::Verdict as Scrapping;
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::DeclaredHistory;
use tongguan_vocabulary::evidence::{
    AdmittedBy, AttestedRegistration, Author, BanKind, BanOrigin, CarFinding, CarReading,
    Correction, ExportBan, FindingKind, FindingSource, GatheredEvidence, Inspection,
    InspectionHistory, IssuingBody, Maintenance, Notice, OdometerDrop, OtherReports, Prohibition,
    Reading, ReadingOrigin, Transfer, Vehicle, find_odometer_drop, is_significantly_lower,
};

use crate::wire::{enum_name, parse_odometer, partial_date};

/// The maximum number of readings in one look-up.
const MAX_READINGS: usize = 200;
/// The party of a reading from the registry, in a look-up.
const REGISTRY_PARTY: &str = "registry";
/// The party of a reading from the exporter's printout, in a look-up.
pub const PRINTOUT_PARTY: &str = "printout";
/// Number of the prohibited situation of a car that is due for scrapping, or within a year of it.
const SCRAPPING_SITUATION: u32 = 1;

fn convert_date(date: Option<Date>) -> Option<PartialDate> {
    date.and_then(|date| partial_date(&date).ok())
}

/// The last day on which a car can be shipped before a destination's verdict gets worse, for example because the car passes an
/// age limit. `None` if the verdict stays or gets better.
pub fn ship_by(verdict: &destinations::MarketVerdict) -> Option<PartialDate> {
    use destinations::Outcome::{Conditional, Permitted, Prohibited, Undetermined, Unspecified};
    // Ordered from best to worst; an unspecified outcome counts as the worst.
    let rank = |outcome| match outcome {
        Permitted => 0,
        Conditional => 1,
        Undetermined => 2,
        Prohibited => 3,
        Unspecified => 4,
    };

    let gets_worse = rank(verdict.outcome_after()) > rank(verdict.outcome());
    convert_date(verdict.ship_by).filter(|_| gets_worse)
}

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
        history: vehicle.history.map(decode_history).unwrap_or_default(),
        readings: vehicle
            .odometer_readings
            .into_iter()
            .filter_map(convert_registry_reading)
            .collect(),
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
        ..Reading::new(
            odometer,
            convert_date(reading.date),
            source,
            reading.document,
        )
    })
}

/// Converts the inspection service's answer about one car.
pub fn convert_inspection_history(
    result: inspection::BatchFindInspectionsResult,
) -> InspectionHistory {
    InspectionHistory {
        current: result.inspection.map(convert_inspection),
        findings: result
            .car_findings
            .into_iter()
            .map(convert_finding)
            .collect(),
        other_reports: OtherReports {
            readings: result
                .other_readings
                .into_iter()
                .filter_map(convert_car_reading)
                .collect(),
            retracted_findings: result
                .retracted_findings
                .into_iter()
                .map(convert_finding)
                .collect(),
            dismissed_findings: result
                .dismissed_findings
                .iter()
                .map(|kind| FindingKind::from_code(kind))
                .collect(),
        },
    }
}

fn convert_car_reading(entry: common::CarReading) -> Option<CarReading> {
    let odometer = parse_odometer(entry.odometer.as_ref()?).ok()?;
    Some(CarReading {
        reading: Reading::new(
            odometer,
            convert_date(entry.date),
            entry.source,
            entry.document,
        ),
        origin: ReadingOrigin::from_code(&entry.origin),
        is_taken_back: entry.taken_back,
    })
}

/// Converts the readings of an odometer history into the messages of the API.
pub fn encode_car_readings(readings: Vec<CarReading>) -> Vec<common::CarReading> {
    readings
        .into_iter()
        .map(|entry| common::CarReading {
            odometer: Some(crate::wire::odometer(entry.reading.odometer)),
            date: entry.reading.date.map(crate::wire::date),
            source: entry.reading.source,
            document: entry.reading.document,
            origin: entry.origin.as_str().to_owned(),
            taken_back: entry.is_taken_back,
            disputed: entry.reading.disputed,
        })
        .collect()
}

fn convert_finding(finding: common::CarFinding) -> CarFinding {
    CarFinding {
        kind: FindingKind::from_code(&finding.kind),
        source: FindingSource::from_code(&finding.source),
        date: convert_date(finding.date),
        id: finding.id,
    }
}

/// The day of a finding as `2026-02-25`; empty if it has none.
pub fn day_of_finding(finding: &common::CarFinding) -> String {
    convert_date(finding.date)
        .map(|day| day.to_string())
        .unwrap_or_default()
}

/// Converts findings into the messages of the API.
pub fn encode_findings(findings: Vec<CarFinding>) -> Vec<common::CarFinding> {
    findings
        .into_iter()
        .map(|finding| common::CarFinding {
            kind: finding.kind.as_str().to_owned(),
            source: finding.source.as_str().to_owned(),
            date: finding.date.map(crate::wire::date),
            id: finding.id,
        })
        .collect()
}

/// Converts the inspection service's message into the evidence that rules read, with at most 20 failed or referred items and
/// the front photograph.
pub fn convert_inspection(inspection: inspection::Inspection) -> Inspection {
    use inspection::ItemVerdict;
    let objections = inspection
        .items
        .iter()
        .filter(|item| matches!(item.verdict(), ItemVerdict::Fail | ItemVerdict::Refer))
        .map(|item| format!("{} {}: {}", item.item, item.position, item.reason).replace(" :", ":"))
        .take(20)
        .collect();

    let damage = if inspection.findings_dismissed_because.is_empty() {
        reported_damage(&inspection.items)
    } else {
        Vec::new()
    };
    let battery_soh_percent = inspection
        .items
        .iter()
        .find(|item| item.item == "ev.state_of_health")
        .and_then(|item| item.value);

    let verdict = enum_name(inspection.verdict().as_str_name(), "VERDICT_");
    let report = inspection.report.unwrap_or_default();
    let photograph = report
        .evidence
        .iter()
        .find(|evidence| evidence.shot == "front_left")
        .or_else(|| report.evidence.first())
        .map(|evidence| evidence.sha256.clone())
        .unwrap_or_default();
    let car = report.vehicle.unwrap_or_default();

    Inspection {
        id: inspection.id,
        report_number: report.report_number,
        standard: report.standard,
        date: convert_date(report.date),
        valid_until: convert_date(report.valid_until),
        verdict,
        client: report.client,
        sha256: inspection.report_sha256,
        under_review: inspection.under_review,
        accredited: !inspection.accreditations.is_empty(),
        odometer: car
            .odometer
            .as_ref()
            .filter(|odometer| odometer.value.is_some())
            .and_then(|odometer| parse_odometer(odometer).ok()),
        engine_number: car.engine_number,
        colour: car.colour,
        photograph,
        objections,
        damage,
        battery_id: car.battery_id,
        battery_soh_percent,
        confirmation_asked: inspection.confirmation_asked,
        confirms: inspection.confirms,
        body: inspection.issuing_body.map(convert_issuing_body),
        registration: report.registration.map(convert_attested_registration),
        axles: Some(car.axles).filter(|axles| *axles > 0),
    }
}

/// The kinds of earlier damage that the inspector found: `structural`, `flood` or `fire`.
fn reported_damage(items: &[inspection::ItemResult]) -> Vec<String> {
    use inspection::ItemVerdict::{Fail, Refer, Warn};

    // An item that the inspector left out can also get `Warn`, with the reason "not reported". That is no sign of damage.
    items
        .iter()
        .filter(|item| {
            matches!(item.verdict(), Warn | Refer | Fail) && item.reason != "not reported"
        })
        .filter_map(|item| FindingKind::of_unmet_item(&item.item)?.to_damage())
        .map(str::to_owned)
        .collect()
}

/// Returns the outcome of a search for repair records as rules read it, in lower case, such as `no_record`. `unsupported` is
/// kept for a source that does not cover the car. If no source is configured at all, it becomes `not_authorised`.
fn history_lookup_outcome(history: &maintenance::History) -> String {
    use maintenance::Outcome;
    let outcome = match history.outcome() {
        Outcome::Unsupported if !has_configured_source(history) => Outcome::NotAuthorised,
        outcome => outcome,
    };
    enum_name(outcome.as_str_name(), "OUTCOME_").to_lowercase()
}

/// True if a configured source took part in the look-up.
pub fn has_configured_source(history: &maintenance::History) -> bool {
    history
        .sources
        .iter()
        .any(|source| !source.profile.is_empty())
}

/// Converts the maintenance service's repair history into the evidence that rules read: the odometer verdict, signs of damage,
/// and findings.
pub fn convert_history(mut history: maintenance::History) -> Maintenance {
    use maintenance::finding::Code;
    use maintenance::odometer_analysis::Verdict;
    let odometer = history.odometer.take().unwrap_or_default();
    let has_finding = |code: Code| {
        history
            .findings
            .iter()
            .any(|finding| finding.code() == code)
    };
    let counted = history
        .records
        .iter()
        .filter(|record| record.standing() == maintenance::repair_record::Standing::Counted);

    Maintenance {
        outcome: history_lookup_outcome(&history),
        freshness: enum_name(history.freshness().as_str_name(), "FRESHNESS_").to_lowercase(),
        simulated: history.simulated,
        odometer_verdict: enum_name(odometer.verdict().as_str_name(), "VERDICT_").to_lowercase(),
        went_back: find_drop_in_analysis(&odometer).map(Box::new),
        minimum_true_km: odometer.minimum_true_km,
        no_verdict_because: (odometer.verdict() == Verdict::NoVerdict)
            .then_some([odometer.summary, odometer.summary_zh]),
        structural: has_finding(Code::StructuralRepair),
        flood: has_finding(Code::FloodRepair),
        fire: has_finding(Code::FireRepair),
        records: counted.count() as u32,
        findings: history
            .findings
            .iter()
            .map(|finding| Notice {
                code: enum_name(finding.code().as_str_name(), "CODE_"),
                is_hard_evidence: finding.severity() == maintenance::finding::Severity::Serious,
                message: finding.text.clone(),
            })
            .collect(),
        retry_after: history
            .retry_after
            .as_ref()
            .and_then(|wait| u64::try_from(wait.seconds).ok()),
    }
}

/// Picks from the maintenance service's odometer analysis the two readings that best show that the odometer went back. `None`
/// if the analysis found no contradiction or a replaced meter, or if no reading is clearly lower than an earlier one.
fn find_drop_in_analysis(analysis: &maintenance::OdometerAnalysis) -> Option<OdometerDrop> {
    use maintenance::explanation::Kind;
    use maintenance::judged_reading::Standing;
    use maintenance::odometer_analysis::{Reason, Verdict};
    let contradictory = match analysis.verdict() {
        Verdict::Consistent | Verdict::MeterReplaced => false,
        // Every other reason, such as a long gap, is only given for readings without a contradiction.
        Verdict::NoVerdict => analysis.reason() == Reason::Contradictory,
        _ => true,
    };
    if !contradictory {
        return None;
    }

    // Collect this car's real readings, each with a flag that says whether a rollback is its likeliest explanation.
    let mut readings: Vec<(Reading, bool)> = Vec::with_capacity(analysis.readings.len());
    for judged_reading in &analysis.readings {
        if matches!(
            judged_reading.standing(),
            Standing::NotAReading | Standing::WrongCar
        ) {
            continue;
        }
        let likeliest_explanation = judged_reading
            .explanations
            .first()
            .map(maintenance::Explanation::kind);
        if let Some(reading) = judged_reading
            .reading
            .as_ref()
            .and_then(convert_maintenance_reading)
        {
            let is_rollback = likeliest_explanation == Some(Kind::Rollback);
            readings.push((reading, is_rollback));
        }
    }

    readings.sort_by_key(|(reading, _)| reading.date);
    if analysis.verdict() == Verdict::LikelyRollback {
        // Prefer two consecutive readings of which the analysis explains one as a rollback. It marks only one of them.
        for pair in readings.windows(2) {
            if let [(before, before_is_rollback), (now, now_is_rollback)] = pair
                && is_significantly_lower(now, before)
                && (*before_is_rollback || *now_is_rollback)
            {
                return Some(OdometerDrop {
                    before: before.clone(),
                    now: now.clone(),
                });
            }
        }
    }

    let readings: Vec<Reading> = readings.into_iter().map(|(reading, _)| reading).collect();
    let find_unless_refuted_by_others_than = |parties: &[&str]| {
        let of_other_parties: Vec<Reading> = analysis
            .readings
            .iter()
            .filter_map(|judged| judged.reading.as_ref())
            .filter(|reading| !parties.contains(&reading.party.as_str()))
            .filter_map(convert_maintenance_reading)
            .collect();
        find_odometer_drop(&readings, |reading| !of_other_parties.contains(reading))
    };

    // Nothing that the exporter typed refutes the national records, and its entries in the registry refute no printout either.
    find_unless_refuted_by_others_than(&[REGISTRY_PARTY, PRINTOUT_PARTY])
        .or_else(|| find_unless_refuted_by_others_than(&[REGISTRY_PARTY]))
}

/// Converts a reading that the maintenance service compared.
fn convert_maintenance_reading(reading: &maintenance::Reading) -> Option<Reading> {
    Some(Reading::new(
        parse_odometer(reading.odometer.as_ref()?).ok()?,
        convert_date(reading.date),
        enum_name(reading.source().as_str_name(), "READING_SOURCE_"),
        reading.document.clone(),
    ))
}

/// Builds a look-up of maintenance records from known evidence: plate, first registration, and all readings of registry and
/// inspection. All callers thus send the same readings and get the same verdict. The caller must add the VIN, the consent, the
/// purpose and the waiting time.
pub fn build_history_request(gathered: &GatheredEvidence) -> maintenance::LookupHistoryRequest {
    let unknown = Vehicle::default();
    let vehicle = gathered.vehicle.as_ref().unwrap_or(&unknown);
    let registered = vehicle
        .readings
        .iter()
        .filter_map(|reading| to_request_reading(reading, REGISTRY_PARTY));
    let inspected = gathered
        .inspection
        .iter()
        .filter_map(|inspection| to_request_reading(&inspection.reading()?, "inspection"));

    maintenance::LookupHistoryRequest {
        readings: downsample_odometer_readings(registered.chain(inspected).collect()),
        plate: vehicle.plate.clone(),
        first_registered: vehicle.first_registered.map(crate::wire::date),
        // `A` is the registration code for private (non-operating) use.
        commercial: !matches!(vehicle.use_nature.as_str(), "A" | ""),
        imported: vehicle.imported,
        ..Default::default()
    }
}

/// Reduces readings, given oldest first, to the number that a look-up accepts. Keeps the newest ones and thins the older ones
/// evenly, so that an old rollback still shows.
pub fn downsample_odometer_readings(
    mut readings: Vec<maintenance::Reading>,
) -> Vec<maintenance::Reading> {
    const HALF: usize = MAX_READINGS / 2;
    let older = readings.len().saturating_sub(HALF);
    let newest = readings.split_off(older);
    readings
        .into_iter()
        .step_by(older.div_ceil(HALF).max(1))
        .chain(newest)
        .collect()
}

/// Converts an odometer reading for a request to the maintenance service. `reported_by` names the service that knows it. `None`
/// if its date is not known to the day.
fn to_request_reading(reading: &Reading, reported_by: &str) -> Option<maintenance::Reading> {
    let day = reading.date.filter(|date| date.exact().is_some())?;
    Some(maintenance::Reading {
        odometer: Some(crate::wire::odometer(reading.odometer)),
        date: Some(crate::wire::date(day)),
        source: to_reading_source(&reading.source).into(),
        party: reported_by.to_owned(),
        document: reading.document.chars().take(100).collect(),
        result: maintenance::reading::Result::Read.into(),
        meter_replaced: false,
    })
}

/// The maintenance service's name for the source of a reading.
pub fn to_reading_source(source: &str) -> maintenance::ReadingSource {
    use maintenance::ReadingSource;

    match source {
        "REGISTRATION" => ReadingSource::Registration,
        "INSPECTION" => ReadingSource::Inspection,
        "MAINTENANCE" | "SHOP" => ReadingSource::Shop,
        "HEADQUARTERS" => ReadingSource::Headquarters,
        "TELEMATICS" => ReadingSource::Telematics,
        _ => ReadingSource::Declared,
    }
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
fn steering_side_to_lhd_or_rhd(side: &str) -> String {
    match side {
        "LEFT" => "LHD".to_owned(),
        "RIGHT" => "RHD".to_owned(),
        _ => String::new(),
    }
}

fn convert_issuing_body(body: inspection::IssuingBody) -> IssuingBody {
    let admitted_by = if body.admitted_by() == inspection::AdmittedBy::Authority {
        AdmittedBy::Authority
    } else {
        AdmittedBy::OwnTenant
    };

    IssuingBody {
        name: body.name,
        organisation: body.organisation,
        admitted_by,
    }
}

fn convert_attested_registration(
    attested: inspection::RegistrationAttestation,
) -> AttestedRegistration {
    AttestedRegistration {
        steering: steering_side_to_lhd_or_rhd(&enum_name(
            attested.steering().as_str_name(),
            "STEERING_",
        )),
        first_registered: convert_date(attested.first_registered),
        manufactured: convert_date(attested.manufactured),
        use_nature: attested.use_nature,
    }
}

/// Converts a declared history from the API, without checking its words.
pub fn decode_history(history: registry::DeclaredHistory) -> DeclaredHistory {
    DeclaredHistory {
        damage: history.damage,
        previous_uses: history.previous_uses,
        odometer_tampered: history.odometer_tampered,
        unread_column: history.unread_column,
    }
}

/// Converts a declared history for the API; `None` if nothing is declared.
pub fn encode_history(history: DeclaredHistory) -> Option<registry::DeclaredHistory> {
    (!history.is_empty()).then_some(registry::DeclaredHistory {
        damage: history.damage,
        previous_uses: history.previous_uses,
        odometer_tampered: history.odometer_tampered,
        unread_column: history.unread_column,
    })
}

#[cfg(test)]
mod tests;
