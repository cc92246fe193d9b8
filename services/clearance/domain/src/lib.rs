//! The rules of clearance, as pure synchronous functions without I/O, clock or id generation.
//!
//! Each module has the rules of one feature. The service `tongguan-clearance` has a module of the
//! same name, which loads the records, calls these rules and stores the result.

pub mod buyer_links;
pub mod cases;
pub mod certificates;
pub mod licences;
mod named_enum;
pub mod papers;
#[cfg(test)]
mod samples;
pub mod supervision;
pub mod trade;
