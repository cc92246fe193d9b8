//! Fault tests of the binary: processes die, databases disappear, and deployments are misconfigured.
//!
//! These tests belong to the crate that has the binary, so that each test runs the binary just built.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::print_stdout,
    reason = "an error in any step fails the test, and the tests print what they did"
)]

mod backup;
mod bad_days;
mod border;
mod cars;
mod cluster;
mod collector;
mod crash;
mod daily_rates;
mod databases;
mod deployment;
#[cfg(feature = "fault-injection")]
mod fault_injection;
mod fixed_address;
mod import_kill;
mod installation;
mod kill;
mod ledger;
mod lost_data;
mod orchestrated;
mod otel_variables;
mod process;
mod production;
#[expect(dead_code, reason = "the tests of commands use the rest")]
mod registry;
mod rolling;
mod separate_processes;
mod sick_replica;
mod split_suite;
mod test_network;
mod tls;
mod upgrade;
mod uploads;
