//! Tests of the command line, as users run it.
//!
//! These tests belong to the crate that has the binary, so that each test runs the binary just built.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "an error in any step fails the test"
)]

mod check_list;
mod clear_commercial_vehicles;
mod clear_list;
mod confinement;
mod days;
mod demo;
mod doctor;
mod external_systems;
mod host_address;
mod import_again;
mod import_file;
mod pseudo_language;
mod rule_bundle;
mod rule_editor;
mod secrets;
mod serve;
mod source_test;
mod token;

#[expect(dead_code, reason = "the fault tests use the rest")]
#[path = "../faults/process.rs"]
mod process;
#[expect(dead_code, reason = "the fault tests use the rest")]
#[path = "../faults/registry.rs"]
mod registry;
