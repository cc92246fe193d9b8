//! Converts typed measurements into values with units, and adds a notice for each conversion.

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::Violations;
use tongguan_vocabulary::FieldFault;

use crate::domain::entered_number::{describe_conversion, parse_entered_number};
use crate::domain::notice::{Notice, NoticeCode};

/// Most characters of a typed number.
const MAX_TYPED_CHARACTERS: usize = 40;

/// Parses each measurement that an inspector typed as text, such as `2,5 kN`, into its value and unit. Returns a notice for
/// each text that had to be converted.
pub(super) fn parse_entered_measurements(
    violations: &mut Violations,
    report: &mut pb::InspectionReport,
) -> Vec<Notice> {
    let mut notices = Vec::new();
    for (index, measurement) in report.measurements.iter_mut().enumerate() {
        let typed = std::mem::take(&mut measurement.typed);
        if typed.is_empty() {
            continue;
        }

        let field = format!("report.measurements[{index}].typed");
        if measurement.value.is_some() {
            violations.add(
                field,
                FieldFault::contradictory("cannot be combined with value: send only one of them"),
            );
            continue;
        }
        if typed.chars().count() > MAX_TYPED_CHARACTERS {
            violations.add(
                field,
                FieldFault::too_long(
                    MAX_TYPED_CHARACTERS,
                    format!("has more than {MAX_TYPED_CHARACTERS} characters"),
                ),
            );
            continue;
        }

        match parse_entered_number(&typed) {
            Ok(number) => {
                if let Some(description) = describe_conversion(&typed, &number, &measurement.unit) {
                    let subject = format!("{} {}", measurement.item, measurement.position);
                    let text = format!("{}: {description}", subject.trim());
                    notices.push(Notice::new(NoticeCode::NumberConverted, text));
                }
                measurement.value = Some(number.value);
                if !number.unit.is_empty() {
                    measurement.unit = number.unit;
                }
            }
            Err(reason) => {
                violations.add(field, reason);
                // A placeholder, so that the rest is still checked.
                measurement.value = Some(0.0);
            }
        }
    }
    notices
}
