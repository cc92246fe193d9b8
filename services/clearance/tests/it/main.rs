//! Tests clearance in process through its generated client, on every database, with simulated peers.
#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "a test stops where it breaks"
)]

mod abroad;
mod approvals;
mod arrivals;
mod bad_input;
mod border;
mod car_comparison;
mod cases;
mod certificate_content;
mod certificates;
mod compliance;
mod concurrent_issuers;
mod contradictions;
mod customs;
mod decisions;
mod declarations;
mod demands;
mod departure;
mod document_files;
mod filing;
mod invariants;
#[cfg(feature = "fail-points")]
mod kill;
mod later_changes;
mod licences;
mod mandates;
mod model;
mod offices;
mod packs;
mod peers;
mod reevaluation;
mod reminders;
mod repair_records;
mod replay;
mod rule_texts;
mod single_export;
mod sources;
mod status_list_names;
mod stop_orders;
mod stored_records;
mod supervision;
mod test_env;
mod token;
mod trust;
mod verifier_agreement;
mod witnesses;
mod zero_km;
