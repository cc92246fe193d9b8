//! The API's messages about a car, as several services and their clients must read them alike.

pub mod evidence;
pub mod listed;
