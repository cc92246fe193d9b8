//! Corrects facts from meters, inspections and declarations that other evidence contradicts.

use serde_json::Value;
use tongguan_facts::Fact;

use super::{FactMap, GatheredEvidence, Inspection};
use crate::{PartialDate, half_width};

const ODOMETER: &str = Fact::OdometerKm.name();
const BATTERY: &str = Fact::BatterySoh.name();
const PASSED: &str = Fact::InspectionPassed.name();

/// Corrects facts that other evidence contradicts, also declared ones. Raises the odometer to the lowest distance that repair
/// records allow, drops the health of a battery that was replaced, and drops a pass whose report has expired.
pub(super) fn correct_contradicted_facts(facts: &mut FactMap, gathered: &GatheredEvidence) {
    let records = gathered.maintenance.as_ref();
    // Old records count too, because the true distance never decreases.
    if let Some(minimum_km) = records.and_then(|records| records.minimum_true_km)
        && let Some(shown) = facts.get_mut(ODOMETER)
        && shown.as_f64().is_some_and(|km| km < f64::from(minimum_km))
    {
        *shown = minimum_km.into();
    }

    let Some(inspection) = &gathered.inspection else {
        return;
    };
    let installed = gathered.vehicle.as_ref().map(|vehicle| &vehicle.battery_id);
    let was_battery_replaced = installed
        .is_some_and(|installed| is_different_part_number(installed, &inspection.battery_id));
    if was_battery_replaced {
        // The declared health may also belong to the replaced battery.
        facts.remove(BATTERY);
    }

    // Only a pass expires; a failure stays valid until the next inspection.
    if facts.get(PASSED) == Some(&Value::Bool(true)) && is_report_expired(inspection, facts) {
        facts.remove(PASSED);
    }
}

/// Keeps only letters and digits, in half-width capitals. Documents differ in character width, spaces and dashes.
pub fn normalise_identifier(text: &str) -> String {
    text.chars()
        .map(half_width)
        .flat_map(char::to_uppercase)
        .filter(|character| character.is_alphanumeric())
        .collect()
}

/// True if two numbers, such as engine or battery numbers, belong to different parts. An empty number matches any part.
pub fn is_different_part_number(installed: &str, inspected: &str) -> bool {
    !installed.is_empty()
        && !inspected.is_empty()
        && normalise_identifier(installed) != normalise_identifier(inspected)
}

/// True if the inspection report expired before the fact `trip.application_date`. False if either date is missing. Dates may be
/// only a month or a year, so the earliest day of application is compared with the latest day of validity.
fn is_report_expired(inspection: &Inspection, facts: &FactMap) -> bool {
    let applied = facts
        .get(Fact::ApplicationDate.name())
        .and_then(Value::as_str)
        .and_then(|day| day.parse::<PartialDate>().ok());
    applied
        .zip(inspection.valid_until)
        .is_some_and(|(day, until)| day.first() > until.last())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::evidence::{Maintenance, Vehicle, facts_from_evidence, merge_declared_facts};
    use crate::{Odometer, Vin};

    /// Facts of a car whose exporter declares favourable values.
    fn completed_facts(gathered: &GatheredEvidence, application: &str) -> FactMap {
        let vin: Vin = "LSVWY4180KN246094".parse().unwrap();
        let declared = FactMap::from([
            ("trip.application_date".to_owned(), json!(application)),
            (BATTERY.to_owned(), json!(96)),
            (ODOMETER.to_owned(), json!(20_000.0)),
        ]);
        let mut facts = facts_from_evidence(vin, gathered);
        merge_declared_facts(&mut facts, &declared, gathered);
        facts
    }

    fn evidence_with_inspection() -> GatheredEvidence {
        GatheredEvidence {
            findings: Vec::new(),
            other_reports: crate::evidence::OtherReports::default(),
            vehicle: Some(Vehicle {
                battery_id: "TGD-009 BAT 1".into(),
                ..Vehicle::default()
            }),
            inspection: Some(Inspection {
                verdict: "PASSED".into(),
                valid_until: "2026-03-01".parse().ok(),
                battery_id: "tgd009bat1".into(),
                battery_soh_percent: Some(82.4),
                ..Inspection::default()
            }),
            maintenance: None,
            stored_answers: Vec::new(),
        }
    }

    #[test]
    fn odometer_value_is_raised_to_the_distance_that_repair_records_prove() {
        let mut gathered = evidence_with_inspection();
        gathered.maintenance = Some(Maintenance {
            minimum_true_km: Some(150_012),
            ..Maintenance::default()
        });

        for (shown, run) in [
            (None, 150_012),
            (Some(30_000), 150_012),
            (Some(150_100), 150_100),
        ] {
            gathered.inspection.as_mut().unwrap().odometer = shown.map(Odometer::km);
            assert_eq!(
                completed_facts(&gathered, "2026-03-01")[ODOMETER],
                run,
                "{shown:?}"
            );
        }
    }

    #[test]
    fn battery_health_is_dropped_after_a_battery_replacement() {
        let mut gathered = evidence_with_inspection();
        assert_eq!(completed_facts(&gathered, "2026-03-01")[BATTERY], 82.4);
        gathered.vehicle.as_mut().unwrap().battery_id = "TGD009BAT2".into();
        assert!(!completed_facts(&gathered, "2026-03-01").contains_key(BATTERY));
    }

    #[test]
    fn part_numbers_are_compared_without_case_width_and_separators() {
        for (typed, another) in [
            ("tgg-000 006", false),
            ("ＴＧＧ000006", false),
            ("ｔｇｇ－０００００６", false),
            ("ＴＧＧ000007", true),
        ] {
            assert_eq!(
                is_different_part_number("TGG000006", typed),
                another,
                "{typed}"
            );
        }
    }

    #[test]
    fn passed_inspection_expires_but_a_failed_one_does_not() {
        let mut gathered = evidence_with_inspection();
        assert_eq!(completed_facts(&gathered, "2026-03-01")[PASSED], true);
        assert_eq!(
            completed_facts(&gathered, "2026-03")[PASSED],
            true,
            "it may be in time"
        );
        assert!(!completed_facts(&gathered, "2026-03-02").contains_key(PASSED));
        gathered.inspection.as_mut().unwrap().verdict = "FAILED".into();
        assert_eq!(completed_facts(&gathered, "2026-03-02")[PASSED], false);
    }
}
