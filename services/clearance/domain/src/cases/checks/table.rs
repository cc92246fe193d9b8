//! Table of the checks: rule, severity, and the step that resolves the contradiction.
//!
//! Values that are already refused on input are checked here only if older data can contain them.

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::Reading;

use super::field::{
    APPLICATION, ARRIVAL, BATTERY_HEALTH, BILL_OF_LADING, CATEGORY, CONTRACT, CURB_MASS,
    CaseValues, CheckedField, DECLARATION, DEPARTURE, DISPLACEMENT, EMISSION_STAGE,
    FIRST_REGISTERED, FUEL, GROSS_MASS, INSPECTED, LICENCE_END, LONGEST_LICENCE, MANUFACTURED,
    MODEL_YEAR, ODOMETER, POWER, POWERTRAIN, REGISTERED_ABROAD, REPORT_END, SEATS, SUBMITTED,
    TRANSFER, VALUE, field,
};
use super::inspected::{
    find_findings_of_other_papers, find_inspected_damage, find_old_report,
    find_registry_unlike_inspection, find_retracted_findings,
};
use super::records::{find_damage_missed_by_inspection, find_total_loss, find_unclear_damage};
use super::{
    CheckRule, ConsistencyCheck, ContradictionSeverity, Explanation, FILING_APPROVAL, Remedy,
    SEES_CORRECTIONS_SINCE, SEES_SETTLED_READINGS_SINCE, VehicleSelector, files, self_declared,
};
use crate::cases::car_history::mileage::list_low_registry_readings;
use crate::cases::car_history::readings::SettledReadings;
use CheckRule::{Above, Before, Custom, DaysApart, Order, Outside, Stated, YearsApart};
use ContradictionSeverity::{Doubtful, Impossible, Unusual};

// The ids of the checks that other code treats specially.
pub(super) const BLANK_FILE: &str = "BLANK-FILE";
pub(crate) const FILE_NOT_SEEN: &str = "FILE-NOT-SEEN";
pub(crate) const FILE_NOT_STORED: &str = "FILE-NOT-STORED";
pub(crate) const FINDING_ON_PAPER: &str = "FINDING-ON-PAPER";
pub(super) const FINDING_TAKEN_BACK: &str = "FINDING-TAKEN-BACK";
pub(crate) const INSPECTED_DAMAGE: &str = "INSPECTED-DAMAGE";
pub(super) const LIST_UNCLEAR: &str = "LIST-UNCLEAR";
pub(super) const OBSOLETE_SCAN: &str = "OBSOLETE-SCAN";
pub(super) const ODOMETER_WENT_BACK: &str = "ODOMETER-WENT-BACK";
pub(super) const ODOMETER_ROSE: &str = "ODOMETER-ROSE-TOO-FAST";
pub(crate) const REPORT_TOO_OLD: &str = "REPORT-TOO-OLD";
pub(super) const SHORT_LICENCE: &str = "LICENCE-ENDS-BEFORE-DEPARTURE";

/// Builds a check that exists since version 1. Write a new one as `ConsistencyCheck { since: N, ..check(…) }`, where N is the
/// increased `VERSION`.
const fn check(
    id: &'static str,
    severity: ContradictionSeverity,
    rule: CheckRule,
    remedy: Remedy,
) -> ConsistencyCheck {
    ConsistencyCheck {
        id,
        since: 1,
        severity,
        rule,
        remedy,
    }
}

const fn in_categories(categories: &'static [&'static str]) -> VehicleSelector {
    VehicleSelector::Matching(CATEGORY, categories)
}

const fn with_powertrains(powertrains: &'static [&'static str]) -> VehicleSelector {
    VehicleSelector::Matching(POWERTRAIN, powertrains)
}

/// Every check.
#[rustfmt::skip]
pub(super) const CHECKS: &[ConsistencyCheck] = &[
    // Order of the trip: application, departure, arrival, declaration, registration.
    check("DEPARTURE-BEFORE-APPLICATION", Impossible, Order(APPLICATION, DEPARTURE), Remedy::Trip),
    check("ARRIVAL-BEFORE-DEPARTURE", Impossible, Order(DEPARTURE, ARRIVAL), Remedy::Trip),
    check("ARRIVAL-BEFORE-APPLICATION", Impossible, Order(APPLICATION, ARRIVAL), Remedy::Trip),
    check("REGISTERED-ABROAD-BEFORE-ARRIVAL", Impossible, Order(ARRIVAL, REGISTERED_ABROAD), Remedy::Trip),
    check("REGISTERED-ABROAD-BEFORE-DEPARTURE", Impossible, Order(DEPARTURE, REGISTERED_ABROAD), Remedy::Trip),
    check("REGISTERED-ABROAD-BEFORE-DECLARATION", Doubtful, Order(DECLARATION, REGISTERED_ABROAD), Remedy::Trip),
    check("DECLARATION-BEFORE-DEPARTURE", Unusual, Order(DEPARTURE, DECLARATION), Remedy::Trip),
    check("ARRIVAL-BEFORE-LADING", Impossible, Order(BILL_OF_LADING, ARRIVAL), Remedy::Trip),
    check("LADING-BEFORE-APPLICATION", Doubtful, Order(APPLICATION, BILL_OF_LADING), Remedy::Trip),
    check("DEPARTURE-BEFORE-CONTRACT", Doubtful, Order(CONTRACT, DEPARTURE), Remedy::Trip),
    check("APPLICATION-BEFORE-CONTRACT", Doubtful, Order(CONTRACT, APPLICATION), Remedy::Trip),
    check("TRIP-TOO-LONG", Doubtful, DaysApart(DEPARTURE, ARRIVAL, 180), Remedy::Trip),
    check("DECLARATION-TOO-LATE", Doubtful, DaysApart(ARRIVAL, DECLARATION, 365), Remedy::Trip),
    check("VALUE-UNUSUAL", Unusual, Outside(VALUE, [100.0, 5_000_000.0], VehicleSelector::All), Remedy::Trip),
    // Documents that must last until the vehicle leaves.
    check("REPORT-ENDS-BEFORE-DEPARTURE", Doubtful, Order(DEPARTURE, REPORT_END), Remedy::Inspection),
    check(SHORT_LICENCE, Doubtful, Order(DEPARTURE, LICENCE_END), Remedy::Trip),
    check("LICENCE-CANNOT-LAST", Unusual, Order(DEPARTURE, LONGEST_LICENCE), Remedy::Wait),
    // History of the vehicle.
    check("FIRST-REGISTERED-IN-FUTURE", Impossible, Order(FIRST_REGISTERED, SUBMITTED), Remedy::Registration),
    check("REGISTERED-BEFORE-MANUFACTURE", Impossible, Order(MANUFACTURED, FIRST_REGISTERED), Remedy::Registration),
    check("TRANSFERRED-IN-FUTURE", Impossible, Order(TRANSFER, SUBMITTED), Remedy::Registration),
    check("TRANSFERRED-BEFORE-REGISTRATION", Impossible, Order(FIRST_REGISTERED, TRANSFER), Remedy::Registration),
    check("MODEL-YEAR-UNLIKE-REGISTRATION", Doubtful, YearsApart(FIRST_REGISTERED, MODEL_YEAR, [-4, 1]), Remedy::Registration),
    check("MODEL-YEAR-UNLIKE-MANUFACTURE", Doubtful, YearsApart(MANUFACTURED, MODEL_YEAR, [-3, 1]), Remedy::Registration),
    check("REGISTERED-LONG-AFTER-MANUFACTURE", Doubtful, YearsApart(MANUFACTURED, FIRST_REGISTERED, [0, 5]), Remedy::Registration),
    // GB 18352.6 was published in December 2016.
    check("STAGE-6-TOO-EARLY", Doubtful, Before(FIRST_REGISTERED, 2016, VehicleSelector::Matching(EMISSION_STAGE, &["china.6", "china.6a", "china.6b"])), Remedy::Registration),
    // Definitions of the categories (GB/T 15089).
    check("SEATS-OF-CAR", Impossible, Outside(SEATS, [1.0, 9.0], in_categories(&["M1"])), Remedy::Registration),
    check("SEATS-OF-BUS", Impossible, Outside(SEATS, [10.0, 200.0], in_categories(&["M2", "M3"])), Remedy::Registration),
    check("SEATS-OF-GOODS-VEHICLE", Doubtful, Outside(SEATS, [1.0, 9.0], in_categories(&["N1", "N2", "N3"])), Remedy::Registration),
    check("SEATS-OF-TRAILER", Doubtful, Outside(SEATS, [0.0, 0.0], in_categories(&["O1", "O2", "O3", "O4"])), Remedy::Registration),
    check("MASS-OF-LIGHT-TRUCK", Doubtful, Outside(GROSS_MASS, [300.0, 3_500.0], in_categories(&["N1"])), Remedy::Registration),
    check("MASS-OF-MEDIUM-TRUCK", Doubtful, Outside(GROSS_MASS, [3_500.0, 12_000.0], in_categories(&["N2"])), Remedy::Registration),
    check("MASS-OF-HEAVY-TRUCK", Doubtful, Outside(GROSS_MASS, [12_000.0, 120_000.0], in_categories(&["N3"])), Remedy::Registration),
    check("MASS-OF-SMALL-BUS", Doubtful, Outside(GROSS_MASS, [500.0, 5_000.0], in_categories(&["M2"])), Remedy::Registration),
    check("MASS-OF-LARGE-BUS", Doubtful, Outside(GROSS_MASS, [5_000.0, 60_000.0], in_categories(&["M3"])), Remedy::Registration),
    check("MASS-OF-CAR", Doubtful, Outside(CURB_MASS, [300.0, 5_000.0], in_categories(&["M1"])), Remedy::Registration),
    check("CURB-ABOVE-GROSS-MASS", Impossible, Above(CURB_MASS, GROSS_MASS), Remedy::Registration),
    check("DISPLACEMENT-OF-CAR", Doubtful, Outside(DISPLACEMENT, [300.0, 9_000.0], in_categories(&["M1"])), Remedy::Registration),
    check("POWER-OF-CAR", Doubtful, Outside(POWER, [3.0, 1_500.0], in_categories(&["M1"])), Remedy::Registration),
    check("DISPLACEMENT-WITHOUT-ENGINE", Impossible, Stated(DISPLACEMENT, with_powertrains(&["BEV", "FCEV", "NONE"])), Remedy::Registration),
    check("FUEL-WITHOUT-ENGINE", Impossible, Stated(FUEL, with_powertrains(&["BEV", "NONE"])), Remedy::Registration),
    check("VIN-PLACEHOLDER", Impossible, Custom(find_placeholder_vin), Remedy::Registration),
    // The repair records.
    ConsistencyCheck { since: 3, ..check("RECORDS-TOTAL-LOSS", Doubtful, Custom(find_total_loss), Remedy::Decision) },
    ConsistencyCheck { since: 3, ..check("RECORDS-UNCLEAR", Doubtful, Custom(find_unclear_damage), Remedy::Decision) },
    ConsistencyCheck { since: 3, ..check("RECORDS-UNLIKE-INSPECTION", Doubtful, Custom(find_damage_missed_by_inspection), Remedy::Decision) },
    // The exporter's own word.
    ConsistencyCheck { since: 3, ..check("INSPECTED-BY-EXPORTER", Impossible, Custom(self_declared::find_inspection_by_exporter), Remedy::ThirdParty) },
    ConsistencyCheck { since: 3, ..check("FILING-RENEWAL-UNPROVEN", Doubtful, Custom(self_declared::find_unproven_filing_renewal), Remedy::Document(FILING_APPROVAL)) },
    ConsistencyCheck { since: 3, ..check("EURO-STAGE-UNPROVEN", Doubtful, Custom(self_declared::find_euro_stage_above_registered), Remedy::Document(super::EMISSION_CERTIFICATE)) },
    ConsistencyCheck { since: 3, ..check("ONE-FILE-FOR-MANY", Doubtful, Custom(files::find_file_used_for_many_documents), Remedy::OwnFiles) },
    ConsistencyCheck { since: 5, ..check(BLANK_FILE, Doubtful, Custom(files::find_blank_file), Remedy::ReadableFile) },
    ConsistencyCheck { since: 9, ..check(OBSOLETE_SCAN, Doubtful, Custom(files::find_obsolete_scans), Remedy::ValidPaper) },
    ConsistencyCheck { since: 10, ..check(FILE_NOT_STORED, Doubtful, Custom(files::find_documents_without_file), Remedy::StoredFile) },
    ConsistencyCheck { since: 10, ..check(FILE_NOT_SEEN, Doubtful, Custom(files::find_unconfirmed_files), Remedy::ConfirmedFile) },
    ConsistencyCheck { since: 10, ..check(LIST_UNCLEAR, Impossible, Custom(self_declared::find_unclear_list), Remedy::Answer) },
    // The inspection.
    ConsistencyCheck { since: 7, ..check(INSPECTED_DAMAGE, Doubtful, Custom(find_inspected_damage), Remedy::Decision) },
    ConsistencyCheck { since: 7, ..check(REPORT_TOO_OLD, Doubtful, Custom(find_old_report), Remedy::Inspection) },
    check("INSPECTED-IN-FUTURE", Impossible, Order(INSPECTED, SUBMITTED), Remedy::Inspection),
    check("INSPECTED-BEFORE-REGISTRATION", Doubtful, Order(FIRST_REGISTERED, INSPECTED), Remedy::Inspection),
    check("REPORT-ENDS-BEFORE-INSPECTION", Impossible, Order(INSPECTED, REPORT_END), Remedy::Inspection),
    ConsistencyCheck { since: 4, ..check("REGISTRY-UNLIKE-INSPECTION", Doubtful, Custom(find_registry_unlike_inspection), Remedy::Registration) },
    ConsistencyCheck { since: 5, ..check(FINDING_TAKEN_BACK, Doubtful, Custom(find_retracted_findings), Remedy::Decision) },
    ConsistencyCheck { since: 5, ..check(FINDING_ON_PAPER, Doubtful, Custom(find_findings_of_other_papers), Remedy::Decision) },
    check("BATTERY-HEALTH", Doubtful, Outside(BATTERY_HEALTH, [1.0, 100.0], VehicleSelector::All), Remedy::Inspection),
    check("METER-FILLER", Doubtful, Outside(ODOMETER, [1.0, 1_500_000.0], VehicleSelector::All), Remedy::Inspection),
    check(ODOMETER_WENT_BACK, Doubtful, Custom(find_odometer_rollback), Remedy::Document("odometer-explanation")),
    ConsistencyCheck { since: 6, ..check(ODOMETER_ROSE, Doubtful, Custom(find_impossible_rise), Remedy::Decision) },
    check("ODOMETER-WITHOUT-VERDICT", Doubtful, Custom(find_missing_odometer_verdict), Remedy::Decision),
];

/// Reports a VIN that is only digits or has very few distinct characters. People type such a filler if they do not know the VIN,
/// and some pass the check digit.
fn find_placeholder_vin(values: &CaseValues<'_>) -> Option<Explanation> {
    const MIN_DISTINCT_CHARACTERS: usize = 5;

    let vin = values.vin;
    let mut characters: Vec<char> = vin.chars().collect();
    characters.sort_unstable();
    characters.dedup();

    let has_only_digits = characters.iter().all(char::is_ascii_digit);
    let is_repetitive = characters.len() < MIN_DISTINCT_CHARACTERS;
    let is_placeholder = !vin.is_empty() && (has_only_digits || is_repetitive);
    is_placeholder.then(|| Explanation {
        facts: vec![("vin".to_owned(), vin.to_string())],
        en: format!("{vin} stands in the place of a VIN and is none"),
        zh: format!("{vin}为占位内容，并非车架号"),
    })
}

/// Reports that an odometer reading is far below an older one.
fn find_odometer_rollback(values: &CaseValues<'_>) -> Option<Explanation> {
    let rollback = if values.version >= SEES_CORRECTIONS_SINCE {
        values
            .case?
            .find_odometer_drop(values.gathered?, &read_settled_readings(values)?)?
    } else {
        values.gathered?.odometer_drop()?
    };
    Some(quote_readings(&rollback.before, &rollback.now))
}

fn find_impossible_rise(values: &CaseValues<'_>) -> Option<Explanation> {
    let (case, gathered) = (values.case?, values.gathered?);
    let mut registered = Vec::new();
    if values.version >= SEES_SETTLED_READINGS_SINCE {
        registered = list_low_registry_readings(gathered);
    }
    let settled = read_settled_readings(values)?;
    let (before, now) = case.find_impossible_rise(gathered, registered, &settled)?;

    let mut explanation = quote_readings(&before, &now);
    explanation
        .en
        .push_str(", and nobody drives so far in that time");
    explanation.zh.push_str("，其间不可能行驶如此里程");
    Some(explanation)
}

/// The readings that were settled when the case was submitted.
fn read_settled_readings(values: &CaseValues<'_>) -> Option<SettledReadings> {
    if values.version < SEES_SETTLED_READINGS_SINCE {
        return Some(SettledReadings::default());
    }
    let case = values.case?;
    let settled = &case.earlier_evidence.settled;
    Some(SettledReadings::new(settled, case, values.gathered?))
}

fn quote_readings(before: &Reading, after: &Reading) -> Explanation {
    let earlier = QuotedOdometerReading::new(before);
    let now = QuotedOdometerReading::new(after);

    Explanation {
        facts: vec![earlier.to_fact(), now.to_fact()],
        en: format!(
            "the odometer showed {} on {} ({}) and {} on {} ({})",
            earlier.odometer, earlier.day, earlier.source_en, now.odometer, now.day, now.source_en
        ),
        zh: format!(
            "里程表{}（{}）为{}，{}（{}）为{}",
            earlier.day, earlier.source_zh, earlier.odometer, now.day, now.source_zh, now.odometer
        ),
    }
}

/// An odometer reading as it is quoted in an explanation.
struct QuotedOdometerReading {
    source_en: String,
    source_zh: String,
    day: String,
    odometer: String,
}

impl QuotedOdometerReading {
    fn new(reading: &Reading) -> Self {
        let (en, zh) = match reading.source.as_str() {
            "REGISTRATION" => ("registration authority", "登记机关"),
            "INSPECTION" => ("inspection body", "检测机构"),
            "MAINTENANCE" | "SHOP" => ("repair shop", "维修企业"),
            "HEADQUARTERS" => ("maker's dealers", "生产企业经销商"),
            "TELEMATICS" => ("telematics", "车联网"),
            _ => ("seller or exporter", "卖方或出口企业"),
        };
        let (remark_en, remark_zh) = if reading.disputed {
            ("; refused by the registry", "；登记库未接受")
        } else {
            ("", "")
        };

        Self {
            source_en: format!("{en}{remark_en}"),
            source_zh: format!("{zh}{remark_zh}"),
            day: reading.date.map_or_default(|day| day.to_string()),
            odometer: reading.odometer.to_string(),
        }
    }

    fn to_fact(&self) -> (String, String) {
        (
            format!("odometer {} {}", self.source_en, self.day),
            self.odometer.clone(),
        )
    }
}

/// Reports that maintenance records exist, but do not show whether the odometer is plausible. Trailers are skipped, because they
/// have no odometer.
fn find_missing_odometer_verdict(values: &CaseValues<'_>) -> Option<Explanation> {
    const OUTCOME: CheckedField = field(Fact::LookupOutcome.name(), "", "");
    const VERDICT: CheckedField = field(Fact::OdometerVerdict.name(), "", "");
    let has_records = matches!(values.text_of(&OUTCOME)?, "found" | "found_partial");
    // A trailer has no powertrain, and so no odometer.
    let has_meter = values.text_of(&POWERTRAIN).is_some();
    if !has_records || !has_meter || values.text_of(&VERDICT) != Some("no_verdict") {
        return None;
    }

    let records = values.gathered?.maintenance.as_ref()?;
    let [en, zh] = records.no_verdict_because.clone().unwrap_or_default();
    Some(Explanation::from_fields(
        values,
        &[&OUTCOME, &VERDICT],
        format!("odometer: {en}"),
        format!("里程：{zh}"),
    ))
}
