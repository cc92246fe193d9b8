//! Classifies answers for counts and exit codes.

use tongguan_api::common::v1::{Answer, CarAnswer};

/// Whether a market refuses the car, or China does not let it leave.
pub fn is_refused(answer: &CarAnswer) -> bool {
    answer
        .markets
        .iter()
        .chain(&answer.leaving_china)
        .any(|market| market.answer() == Answer::No)
}
