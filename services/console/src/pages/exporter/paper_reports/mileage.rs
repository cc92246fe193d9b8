//! Compares the odometer readings that the clerk copies from reports with the known mileage, so that a slip of one digit is seen.

use tongguan_api::clearance::v1::Car;
use tongguan_rpc::wire::parse_odometer;

use super::form::ODOMETER;
use crate::controls::{Control, Form};
use crate::pages::PageContext;
use crate::pages::exporter::car_grid::cell_name;
use crate::pages::exporter::selection::{Vehicles, latest_reading_of};
use crate::texts::text;

/// The checkbox that lets a differing reading pass.
const AS_PRINTED: &str = "odometer_as_printed";
/// Lists round to a thousand kilometres.
const MIN_DIFFERENCE_KM: u32 = 1_000;

fn find_known_km(car: &Car, vehicles: &Vehicles) -> Option<u32> {
    let reading = latest_reading_of(vehicles.0.get(&car.vin)?)?;
    Some(parse_odometer(reading.odometer.as_ref()?).ok()?.to_km())
}

/// Shows an error at each reading that differs by more than a tenth, with a checkbox to confirm that the report says so.
pub(super) fn check_mileages(
    mut form: Form,
    cars: &[Car],
    vehicles: &Vehicles,
    context: &PageContext,
) -> Form {
    let language = context.request.language;
    let confirmation = context.request.field(AS_PRINTED);

    let mut has_difference = false;
    for car in cars {
        let name = cell_name(ODOMETER, car);
        let (Ok(typed), Some(known)) = (
            form.value(&name).parse::<u32>(),
            find_known_km(car, vehicles),
        ) else {
            continue;
        };

        if typed.abs_diff(known) > MIN_DIFFERENCE_KM.max(known / 10) {
            has_difference = true;
            if confirmation.is_empty() {
                form.add_error(
                    &name,
                    &text!(
                        language,
                        "report-mileage-differs",
                        known = known.to_string()
                    ),
                );
            }
        }
    }

    form.section(
        "",
        has_difference.then(|| {
            Control::checkbox(AS_PRINTED, text!(language, "report-mileage-as-printed"))
                .with_value(confirmation)
        }),
    )
}
