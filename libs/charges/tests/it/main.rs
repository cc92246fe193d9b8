//! Tests of the estimates, on the tariffs that come with the program.
#![expect(clippy::unwrap_used, reason = "a test stops where something is wrong")]

mod advice;
mod bank_files;
mod commercial_vehicles;
mod conditions;
mod estimates;
mod mistakes;
mod properties;
mod reference_rates;
mod shipped;
