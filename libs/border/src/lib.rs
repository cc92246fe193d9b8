//! The one decision about a car at a border: release it, check first, or stop it.
//!
//! [`decide_at_border`] is a pure function of [`BorderFacts`]. The clearance service and `tongguan verify` call it. Pages only
//! display the [`Decision`] of a response. `answer.js` of the console mirrors the function for a device without network, and
//! `offline.json` tests both.

mod decide;
mod decision;
pub mod declaration;
pub mod demands;
mod facts;
pub mod headline;
mod reason;
mod ship;
#[cfg(test)]
mod tests;
pub mod wire;

pub use decide::{NextCall, decide_at_border};
pub use decision::{Decision, Signal, StatedReason};
pub use facts::{BorderFacts, CarMatch, IssuerReach, Occasion, Progress, is_mistyped_vin};
pub use reason::{Reason, Severity};
pub use ship::{ShipDecision, list_facts_of_lines};
pub use tongguan_api::clearance::v1::{Side, Verdict};
