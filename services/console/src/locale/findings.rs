//! Findings about a car in words.

use tongguan_api::common::v1::CarFinding;
use tongguan_language::findings::describe_finding;

use super::Locale;

impl Locale {
    /// Says what was found, who says so, and when.
    pub(crate) fn describe_car_finding(&self, finding: &CarFinding) -> String {
        let day = self.format_day(finding.date.as_ref());
        describe_finding(&finding.kind, &finding.source, &day, self.language)
    }
}
