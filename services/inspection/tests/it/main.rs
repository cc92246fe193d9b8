//! The inspection intake through its generated client, on every database.
#![expect(clippy::unwrap_used, reason = "a test stops where something is wrong")]

mod across_tenants;
mod anomalies;
mod bad_input;
mod bodies;
mod bucket;
mod bulk;
mod car_findings;
mod corrections;
mod drafts;
mod evidence;
mod forms;
mod intake;
mod parties;
mod pictures;
mod plate;
mod plates;
mod referrals;
mod registry;
mod retests;
mod reviews;
mod signatures;
mod supervision;
mod test_env;
mod uploads;
