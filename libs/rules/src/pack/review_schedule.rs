//! Plans the days on which a rule needs attention: the review of its source, its beginning and its end.

use crate::day;

/// Months until the next review of a source, if the pack names no day.
const REVIEW_INTERVAL_MONTHS: i64 = 6;

/// The days that matter for keeping a rule up to date, packed.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ReviewSchedule {
    /// The day by which the source must be reviewed; [`i64::MAX`] if no review is needed.
    pub(super) review: i64,
    pub(super) from: i64,
    pub(super) to: i64,
    /// True if the rule counts calendar years up to a trip date, so that its limit moves on each 1 January.
    pub(super) yearly: bool,
}

impl ReviewSchedule {
    /// Plans when a rule's source must be read again. That is `review_on` if the pack names a day. Otherwise it is the
    /// rule's last day or half a year after the source was read, whichever comes first. `i64::MAX` means never.
    pub(crate) fn new(
        review_on: Option<day::PackedDay>,
        read_on: Option<day::PackedDay>,
        (from, to): (day::PackedDay, day::PackedDay),
        has_ended: bool,
        is_succeeded_by_rule: bool,
        requirement_source: Option<&str>,
    ) -> Self {
        let routine_review = read_on.map_or(i64::MAX, |read_on| {
            day::add_months(read_on, REVIEW_INTERVAL_MONTHS)
        });
        // If the source was read after the rule had ended, that end needs no further review.
        let last_day = if read_on.is_some_and(|read_on| to < read_on) {
            i64::MAX
        } else {
            to
        };

        let review = review_on.unwrap_or(routine_review.min(last_day));
        // From a rule's last day on, its successor is reviewed in its place.
        let needs_no_review = has_ended || (is_succeeded_by_rule && review >= to);

        Self {
            review: if needs_no_review { i64::MAX } else { review },
            from,
            to,
            yearly: !has_ended && requirement_source.is_some_and(counts_calendar_years),
        }
    }
}

/// Whether the source text of an expression uses the calendar year of a trip date, as in
/// `calendar_years(vehicle.manufactured, trip.arrival) <= 7`. The result of such a rule can change on every 1 January.
fn counts_calendar_years(expression: &str) -> bool {
    ["calendar_years(", "model_year_age(", "year("]
        .into_iter()
        .any(|call| {
            expression.match_indices(call).any(|(start, _)| {
                let arguments = text_before_closing_bracket(&expression[start + call.len()..]);
                // With a shifted date, such as `plus_months(trip.arrival, 6)`, the year changes on another day than 1
                // January.
                arguments.contains("trip.") && !arguments.contains("plus_")
            })
        })
}

/// Takes the text after an opening bracket, and returns the part before the matching closing bracket: `f(a), b) + c` gives
/// `f(a), b`.
fn text_before_closing_bracket(text: &str) -> &str {
    let mut depth = 1;
    let end = text.find(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0
    });
    &text[..end.unwrap_or(text.len())]
}
