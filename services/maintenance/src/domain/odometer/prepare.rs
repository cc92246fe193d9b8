//! Excludes values that are no odometer readings, adjusts rounded ones, and merges duplicates.

use time::{Date, Duration};
use tongguan_vocabulary::{Mileage, PartialDate};

use super::typos::{ReadingWithNeighbours, expected_km_clamped};
use super::{
    FaultExplanation, JudgedReading, OdometerValue, Reading, ReadingFaultKind, ReadingSource,
    ReadingUsage, Timeline, reading_tolerance_km,
};

/// A reading with its duplicates.
#[derive(Debug, Clone)]
pub(super) struct MileagePoint {
    /// Index of the heaviest reading of the group.
    pub(super) index: usize,
    pub(super) date: Date,
    pub(super) km: u32,
    /// The least that the odometer showed. It is below `km` for a seller's round number.
    pub(super) lowest_km: u32,
    /// Weight of the heaviest reading: reliability of the source times recency.
    pub(super) weight: f64,
    /// Who reported this value: one bit for each number of `ReadingSource::independence_group`.
    source_groups: u8,
    pub(super) declared_only: bool,
    pub(super) replaced: bool,
}

impl MileagePoint {
    /// Number of independent witnesses; sellers do not count.
    pub(super) fn independent_source_count(&self) -> u32 {
        (self.source_groups & !source_group_bit(ReadingSource::Declared)).count_ones()
    }

    /// True if an authority, an accredited body or the vehicle itself reported this value.
    pub(super) fn is_official(&self) -> bool {
        let official_groups = source_group_bit(ReadingSource::Registration)
            | source_group_bit(ReadingSource::Inspection)
            | source_group_bit(ReadingSource::Telematics);
        self.source_groups & official_groups != 0
    }
}

/// The bit that stands for this kind of source in a set of independent sources.
fn source_group_bit(source: ReadingSource) -> u8 {
    1 << source.independence_group()
}

/// Readings in comparable form.
pub(super) struct PreparedReadings {
    /// Sorted by day, then by kilometres.
    pub(super) points: Vec<MileagePoint>,
    /// One entry per reading; the points still have the standing `OnChain`.
    pub(super) judged: Vec<JudgedReading>,
    /// Number of readings that may belong to another car.
    pub(super) other_car_count: usize,
}

/// True for a number that shops type when they did not read the odometer, such as 1 or 999999, or that no vehicle reaches.
pub(crate) fn is_placeholder_mileage(km: u32) -> bool {
    const MAX_PLAUSIBLE_KM: u32 = 1_500_000;

    let is_filler_number = matches!(km, 0 | 1 | 11_111 | 111_111 | 123_456 | 999_990..=999_999);
    is_filler_number || km > MAX_PLAUSIBLE_KM
}

/// A pre-delivery inspection may take place up to this long before first registration.
const PRE_DELIVERY_PERIOD: Duration = Duration::days(60);
/// A car shows fewer kilometres than this at its pre-delivery inspection.
const PRE_DELIVERY_MAX_KM: u32 = 1_000;

/// Turns the readings into points for the analysis: excludes unusable ones, adjusts rounded ones, sorts them by day, and
/// merges duplicates.
pub(super) fn prepare_readings(timeline: &Timeline) -> PreparedReadings {
    let mut other_car_count = 0;
    let mut points = Vec::with_capacity(timeline.readings.len());
    let mut judged = Vec::with_capacity(timeline.readings.len());

    for (index, reading) in timeline.readings.iter().enumerate() {
        let weight = reading_weight(reading, timeline.as_of);
        let (usage, explanation) = classify_reading(reading, timeline);
        match (usage, reading.meter) {
            (ReadingUsage::OnChain, OdometerValue::Shows(odometer)) => points.push(MileagePoint {
                index,
                date: reading.date,
                km: odometer.to_km(),
                lowest_km: declared_mileage(reading).map_or(odometer.to_km(), Mileage::lowest_km),
                weight,
                source_groups: source_group_bit(reading.source),
                declared_only: reading.source == ReadingSource::Declared,
                replaced: reading.replaced,
            }),
            (ReadingUsage::WrongCar, _) => other_car_count += 1,
            _ => {}
        }
        judged.push(JudgedReading {
            usage,
            explanations: explanation.into_iter().collect(),
            weight,
        });
    }

    adjust_rounded_readings(&mut points, timeline);

    // Equal readings are sorted by weight, heaviest first, so the group does not depend on the order of the input.
    points.sort_by(|a, b| {
        (a.date, a.km)
            .cmp(&(b.date, b.km))
            .then(b.weight.total_cmp(&a.weight))
            .then_with(|| {
                reporter_and_document_of(timeline, a).cmp(&reporter_and_document_of(timeline, b))
            })
    });
    let points = merge_duplicate_points(points, timeline, &mut judged);

    PreparedReadings {
        points,
        judged,
        other_car_count,
    }
}

/// The distances that a seller's reading can stand for; `None` for any other source.
fn declared_mileage(reading: &Reading) -> Option<Mileage> {
    match (reading.source, reading.meter) {
        (ReadingSource::Declared, OdometerValue::Shows(odometer)) => {
            Some(Mileage::declared(odometer))
        }
        _ => None,
    }
}

fn reporter_and_document_of<'a>(
    timeline: &'a Timeline,
    point: &MileagePoint,
) -> (&'a str, &'a str) {
    let reading = &timeline.readings[point.index];
    (&reading.party, &reading.document)
}

/// Decides whether a reading takes part in the analysis (`OnChain`). If it does not, also returns the reason, with a cost
/// of 0 because that reason is certain.
fn classify_reading(
    reading: &Reading,
    timeline: &Timeline,
) -> (ReadingUsage, Option<FaultExplanation>) {
    let explanation = |kind| Some(FaultExplanation::new(kind, 0.0));
    let km = match reading.meter {
        OdometerValue::Shows(odometer) => odometer.to_km(),
        OdometerValue::Unreadable | OdometerValue::Absent => {
            return (
                ReadingUsage::NotAReading,
                explanation(ReadingFaultKind::Unreadable),
            );
        }
    };

    // Too many rows of other cars prevent a verdict. Rows with an impossible date must not add to them, so dates are checked first.
    if reading.date > timeline.as_of
        || is_before_registration(reading.date, km, timeline.first_registered)
    {
        return (
            ReadingUsage::NotAReading,
            explanation(ReadingFaultKind::DateImpossible),
        );
    }

    if reading.other_car {
        return (
            ReadingUsage::WrongCar,
            explanation(ReadingFaultKind::WrongCar),
        );
    }
    if is_placeholder_mileage(km) {
        return (
            ReadingUsage::NotAReading,
            explanation(ReadingFaultKind::Sentinel),
        );
    }
    (ReadingUsage::OnChain, None)
}

/// True if a visit on `date` is too early to be this car's, because it precedes the first registration. The exception is a
/// pre-delivery inspection: up to 60 days earlier, with under 1,000 km or a placeholder such as 0.
pub(crate) fn is_before_registration(
    date: Date,
    km: u32,
    first_registered: Option<PartialDate>,
) -> bool {
    first_registered.is_some_and(|registered| {
        let first = registered.first();
        let is_new = km < PRE_DELIVERY_MAX_KM || is_placeholder_mileage(km);
        let pre_delivery = date >= first.saturating_sub(PRE_DELIVERY_PERIOD) && is_new;
        date < first && !pre_delivery
    })
}

/// How much a reading is trusted: the reliability of its source, reduced by its age. Age takes away at most half, because
/// an old honest reading still counts.
fn reading_weight(reading: &Reading, as_of: Date) -> f64 {
    const HALF_LIFE_DAYS: f64 = 730.0;

    let age_days = (as_of - reading.date).whole_days().max(0) as f64;
    let recency = 0.5_f64.powf(age_days / HALF_LIFE_DAYS);
    reading.source.weight() * (0.5 + 0.5 * recency)
}

/// If a rounded reading contradicts the exact readings before and after it, gives it the likeliest value that it can stand
/// for. People round down or to the nearest number: with a step of 10,000, 50,000 can stand for 45,000 to 59,999.
fn adjust_rounded_readings(points: &mut [MileagePoint], timeline: &Timeline) {
    let rounded_to = |point: &MileagePoint| {
        let reading = &timeline.readings[point.index];
        declared_mileage(reading).map_or(reading.rounded_to, Mileage::step_km)
    };
    for index in 0..points.len() {
        let MileagePoint { date, km, .. } = points[index];
        let rounding_step_km = rounded_to(&points[index]);
        if rounding_step_km == 0 {
            continue;
        }

        let exact_readings = points
            .iter()
            .filter(|point| rounded_to(point) == 0)
            .map(|point| (point.date, point.km));
        let context = ReadingWithNeighbours {
            date,
            km,
            before: exact_readings.clone().filter(|(day, _)| *day <= date).max(),
            after: exact_readings.filter(|(day, _)| *day > date).min(),
        };

        // If the exact reading after it is lower than the one before, the rounded value may fit either of them.
        let mileage_drops = context
            .before
            .zip(context.after)
            .is_some_and(|((_, earlier_km), (_, later_km))| earlier_km > later_km);
        if !mileage_drops && !context.is_plausible(km) {
            points[index].km = expected_km_clamped(
                km.saturating_sub(rounding_step_km / 2),
                km + rounding_step_km - 1,
                &context,
            );
            if !points[index].declared_only {
                points[index].lowest_km = points[index].km;
            }
        }
    }
}

/// Merges points that are one reading reported twice, and marks the duplicates in `judged`. `points` must be sorted by day.
fn merge_duplicate_points(
    points: Vec<MileagePoint>,
    timeline: &Timeline,
    judged: &mut [JudgedReading],
) -> Vec<MileagePoint> {
    let mut folded: Vec<MileagePoint> = Vec::with_capacity(points.len());
    for point in points {
        // Only the last merged points, at most one day older than this one, can be the same reading.
        let recent_count = folded
            .iter()
            .rev()
            .take_while(|other| point.date - other.date <= Duration::days(1))
            .count();
        let first_recent = folded.len() - recent_count;

        let duplicate = folded[first_recent..]
            .iter()
            .rposition(|other| is_same_reading_reported_twice(other, &point, timeline))
            .map(|index| first_recent + index);

        match duplicate {
            None => folded.push(point),
            Some(index) => merge_points(&mut folded[index], point, judged),
        }
    }
    folded
}

/// True if two points at most a day apart are one reading: they show the same mileage, or one reporter gave nearly the same
/// mileage twice on one day.
fn is_same_reading_reported_twice(
    earlier: &MileagePoint,
    later: &MileagePoint,
    timeline: &Timeline,
) -> bool {
    let same_party = || {
        let a = &timeline.readings[earlier.index];
        let b = &timeline.readings[later.index];
        a.party == b.party && a.source == b.source && !a.party.is_empty()
    };

    earlier.km == later.km
        || (earlier.date == later.date
            && earlier.km.abs_diff(later.km) <= reading_tolerance_km(earlier.km)
            && same_party())
}

/// Merges a duplicate into `target`. The more trusted of the two readings represents the point, and the other is marked as
/// a duplicate in `judged`.
fn merge_points(target: &mut MileagePoint, other: MileagePoint, judged: &mut [JudgedReading]) {
    target.source_groups |= other.source_groups;
    target.declared_only &= other.declared_only;
    target.replaced |= other.replaced;
    target.lowest_km = target.lowest_km.max(other.lowest_km).min(target.km);

    if other.weight > target.weight {
        judged[target.index].usage = ReadingUsage::Folded;
        target.weight = other.weight;
        target.index = other.index;
        // Day and kilometres stay those of the earlier reading, so that the points stay sorted by day.
    } else {
        judged[other.index].usage = ReadingUsage::Folded;
    }
}
