//! Odometer readings with the gateway's assessment, and their chart.

use tongguan_api::common::v1::odometer::Unit;
use tongguan_api::maintenance::v1::explanation::Kind;
use tongguan_api::maintenance::v1::judged_reading::Standing;
use tongguan_api::maintenance::v1::odometer_analysis::Verdict;
use tongguan_api::maintenance::v1::{Explanation, JudgedReading, OdometerAnalysis};

use crate::api_date::ApiDate;

/// Width and height of the chart, and the margins for its scale.
pub(crate) const WIDTH: u32 = 800;
pub(crate) const HEIGHT: u32 = 320;
const LEFT_MARGIN: f64 = 70.0;
const BOTTOM_MARGIN: f64 = 30.0;
/// The margin above and to the right of the chart.
const PADDING: f64 = 20.0;
const KM_PER_MILE: f64 = 1.609_344;

/// Helpers with which the templates display a [`JudgedReading`].
pub(crate) trait JudgedReadingExt {
    fn to_km(&self) -> Option<u32>;

    fn reading_day(&self) -> Option<ApiDate>;

    /// True if the reading contradicts the others or is invalid.
    fn is_suspicious(&self) -> bool;

    /// The code of the best explanation for a suspicious reading.
    fn main_reason(&self) -> &'static str;
}

impl JudgedReadingExt for JudgedReading {
    fn to_km(&self) -> Option<u32> {
        let odometer = self.reading.as_ref()?.odometer?;
        let value = odometer.value?;

        Some(match odometer.unit() {
            Unit::Mile => (f64::from(value) * KM_PER_MILE).round() as u32,
            _ => value,
        })
    }

    fn reading_day(&self) -> Option<ApiDate> {
        self.reading.as_ref()?.date.map(ApiDate::from)
    }

    fn is_suspicious(&self) -> bool {
        !matches!(self.standing(), Standing::OnChain | Standing::Folded)
    }

    fn main_reason(&self) -> &'static str {
        self.explanations
            .first()
            .map(Explanation::kind)
            .filter(|kind| *kind != Kind::Unspecified)
            .unwrap_or(Kind::Unexplained)
            .as_str_name()
    }
}

/// A reading in the chart.
#[derive(Clone, Copy)]
pub(crate) struct Point {
    pub(crate) x: u32,
    pub(crate) y: u32,
    pub(crate) km: u32,
    pub(crate) suspicious: bool,
    pub(crate) day: ApiDate,
}

/// A horizontal line of the chart with its kilometres.
pub(crate) struct GridLine {
    pub(crate) y: u32,
    pub(crate) km: u32,
}

pub(crate) struct Chart {
    pub(crate) points: Vec<Point>,
    /// All readings in the order of their days, as coordinates of a line.
    pub(crate) line: String,
    /// Each suspicious place where the line falls, with the readings before and after it.
    pub(crate) drops: Vec<(Point, Point)>,
    pub(crate) levels: Vec<GridLine>,
    /// Level of the minimum true mileage.
    pub(crate) least: Option<GridLine>,
}

/// Helpers with which the templates display an [`OdometerAnalysis`].
pub(crate) trait OdometerAnalysisExt {
    /// Style class for the colour of the verdict.
    fn css_class(&self) -> &'static str;

    /// The chart; `None` if there are readings of fewer than two days.
    fn draw_chart(&self) -> Option<Chart>;
}

impl OdometerAnalysisExt for OdometerAnalysis {
    fn css_class(&self) -> &'static str {
        match self.verdict() {
            Verdict::Consistent => "yes",
            Verdict::LikelyRollback => "no",
            _ => "need",
        }
    }

    fn draw_chart(&self) -> Option<Chart> {
        let dated = self.readings.iter().filter_map(|judged| {
            let day = judged.reading_day()?;
            Some((judged, day, day.julian_day()?, judged.to_km()?))
        });
        let dated: Vec<_> = dated.collect();
        let first_day = dated.iter().map(|(_, _, day, _)| *day).min()?;
        let days = dated.iter().map(|(_, _, day, _)| day - first_day).max()?;
        if days == 0 {
            return None;
        }

        let max_km = dated
            .iter()
            .map(|(_, _, _, km)| *km)
            .chain(self.minimum_true_km)
            .max()?
            .max(1);
        let width = f64::from(WIDTH) - LEFT_MARGIN - PADDING;
        let height = f64::from(HEIGHT) - BOTTOM_MARGIN - PADDING;
        let y = |km: u32| (PADDING + height * (1.0 - f64::from(km) / f64::from(max_km))) as u32;

        let mut points: Vec<Point> = dated
            .iter()
            .map(|(judged, day, number, km)| Point {
                x: (LEFT_MARGIN + width * f64::from(number - first_day) / f64::from(days)) as u32,
                y: y(*km),
                km: *km,
                suspicious: judged.is_suspicious(),
                day: *day,
            })
            .collect();
        points.sort_by_key(|point| point.x);

        let line: Vec<String> = points
            .iter()
            .map(|point| format!("{},{}", point.x, point.y))
            .collect();
        let drops = points
            .windows(2)
            .map(|pair| (pair[0], pair[1]))
            .filter(|(before, after)| {
                after.km < before.km && (before.suspicious || after.suspicious)
            })
            .collect();

        // The distance between grid lines: the smallest round number that gives at most five steps.
        let step = [
            1_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000,
        ]
        .into_iter()
        .find(|step| max_km / step <= 5)
        .unwrap_or(1_000_000);
        let level = |km: u32| GridLine { y: y(km), km };

        Some(Chart {
            points,
            line: line.join(" "),
            drops,
            levels: (0..=max_km / step)
                .map(|count| level(count * step))
                .collect(),
            least: self.minimum_true_km.map(level),
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn chart_draws_the_drop_after_a_higher_reading() {
        let reading = |year: i32, value: u32, unit: &str, standing: &str| {
            json!({
                "reading": { "odometer": { "value": value, "unit": unit }, "date": { "year": year, "month": 3, "day": 1 } },
                "standing": standing, "explanations": [{ "kind": "KIND_ROLLBACK" }],
            })
        };
        let analysis = json!({ "minimumTrueKm": 100_000, "readings": [
            reading(2024, 50_000, "UNIT_KM", "STANDING_ON_CHAIN"),
            reading(2022, 10_000, "UNIT_MILE", "STANDING_ON_CHAIN"),
            reading(2023, 100_000, "UNIT_KM", "STANDING_LEFT_OUT"),
        ] });
        let analysis: OdometerAnalysis = crate::api::message_from_json(analysis);

        let chart = analysis.draw_chart().unwrap();

        let doubts: Vec<bool> = chart.points.iter().map(|point| point.suspicious).collect();
        assert_eq!(doubts, [false, true, false]);
        assert_eq!(analysis.readings[1].to_km(), Some(16_093));
        assert_eq!(chart.line.split(' ').count(), 3);
        let drops: Vec<_> = chart
            .drops
            .iter()
            .map(|(before, after)| (before.km, after.km))
            .collect();
        assert_eq!(drops, [(100_000, 50_000)]);
        let least = chart.least.unwrap();
        assert_eq!((least.y, least.km), (chart.points[1].y, 100_000));
        assert!(chart.levels.len() > 2);
        assert!(OdometerAnalysis::default().draw_chart().is_none());
    }
}
