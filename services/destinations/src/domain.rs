//! Domain types of destination rules: packs in force, answers and publications.

mod answer;
mod bundle;
mod catalogue;
mod embedded;
mod impact;
mod lost_changes;
mod pack_schedule;
mod publication;
mod short_answer;
mod uncollected;

pub use answer::steps_to_permission;
pub(crate) use answer::{
    AdviceLevel, BriefVerdict, MarketEvaluation, easiest_first_sort_key, sha256_hex,
};
pub use bundle::{BundleError, BundleSigner, PublisherKey, open_bundle};
pub(crate) use catalogue::UNCOLLECTED;
pub use catalogue::{Catalogue, PackProblem, declared_market};
pub use embedded::embedded_catalogue;
pub(crate) use impact::{ImpactReport, OutcomeChange, PackVersion, SimulatedVehicle};
pub(crate) use lost_changes::find_dropped_changes;
pub(crate) use pack_schedule::PackSchedule;
pub(crate) use publication::{Proposal, Publication, PublicationState};
