//! Journeys: every sample dossier through the whole process, in process and over sockets, on both databases.

#[macro_use]
mod databases;

mod accounts;
mod assumptions;
mod authority;
mod border;
mod browser;
mod console_walk;
mod contradictions;
mod corrections;
mod customs;
mod declarations;
mod dishonest;
mod documented;
mod dossiers;
mod encodings;
mod facts;
mod garbage;
mod headlines;
mod inspection_upload;
mod judgement;
mod list_words;
mod long_errors;
mod model_catalogue;
#[path = "../../libs/papers/tests/it/pdf_text.rs"]
mod pdf_text;
mod platform;
mod prices;
mod provider;
mod rates_update;
mod readme;
mod records;
mod recovery;
mod released;
mod rights;
mod rule_changes;
mod sandbox;
mod short;
mod sources;
mod split_suite;
mod surfaces;
mod test_server;
mod traces;
mod trade;
mod verified;
mod webhooks;
mod witnessed;
