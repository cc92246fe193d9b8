//! Domain logic without I/O: reads records, judges odometers and combines outcomes.

mod duplicates;
pub(crate) mod fields;
pub(crate) mod findings;
pub(crate) mod history;
mod keywords;
pub(crate) mod lookup;
pub mod odometer;
pub(crate) mod other_car;
pub mod outcome;
pub(crate) mod provider;
pub(crate) mod record;
pub(crate) mod samples;
pub(crate) mod text;
