//! Business rules of cases, as pure synchronous functions without I/O, clock or id generation.

pub mod after_sales_letter;
pub mod authorities;
pub mod blocker;
pub mod calendar;
pub mod case;
pub mod checks;
pub mod compliance;
pub mod correction;
pub mod decision;
pub mod document;
pub mod evidence;
pub mod exit;
pub mod facts;
pub mod findings;
pub mod journal;
pub mod judgement;
pub mod maintenance_printout;
pub mod mandate;
pub(crate) mod named_enum;
pub mod peer_events;
pub(crate) mod reason;
pub mod reconcile;
mod record_id;
pub mod sandbox;
pub mod sources;
pub mod state_chart;
pub mod stop_order;
pub mod text;
pub mod verdict;
pub mod zero_km;

pub use case::{Case, DeclaredFacts, Exporter, ExporterKind, Trip};
pub use decision::{Decision, DecisionOutcome};
pub use document::{Document, DocumentContent, DocumentKind};
pub(crate) use record_id::RecordId;
pub use state_chart::{Event, IllegalTransition, State};
