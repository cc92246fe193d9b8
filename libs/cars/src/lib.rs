//! The API's messages about a car, as several services and their clients must read them alike.

pub mod evidence;
pub mod listed;

/// The header with which the registry and the inspection service open a stream of events while a
/// loss of their data is not acknowledged. The reader may never have seen the events that are lost.
pub const DATA_LOST_HEADER: &str = "tongguan-data-lost";
