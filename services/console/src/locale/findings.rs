//! Findings and odometer readings of a car in words.

use tongguan_api::common::v1::odometer::Unit;
use tongguan_api::common::v1::{CarFinding, Odometer};
use tongguan_api::google::r#type::Date;
use tongguan_language::findings::describe_finding;

use super::Locale;
use crate::texts::text;

impl Locale {
    /// An odometer reading with its unit and its day.
    pub(crate) fn describe_reading(&self, odometer: &Odometer, day: Option<&Date>) -> String {
        let value = self.format_count(odometer.value());
        let day = self.format_day(day);
        match odometer.unit() {
            Unit::Mile => text!(
                self.language,
                "exporter-mileage-miles",
                value = value,
                day = day
            ),
            _ => text!(
                self.language,
                "exporter-mileage-km",
                value = value,
                day = day
            ),
        }
    }

    /// Says what was found, who says so, and when.
    pub(crate) fn describe_car_finding(&self, finding: &CarFinding) -> String {
        let day = self.format_day(finding.date.as_ref());
        describe_finding(&finding.kind, &finding.source, &day, self.language)
    }
}
