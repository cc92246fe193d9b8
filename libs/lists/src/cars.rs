//! The last stage: from the cells of a row to the facts of a car, with notes. Only this stage chooses between statements.

pub mod api;
mod assumed;
mod complete;
mod defaults;
mod details;
mod displacement;
mod ditto;
mod draft;
mod guesses;
mod history;
mod like_cars;
pub(crate) mod list;
pub(crate) mod listing;
pub(crate) mod open;
mod outside_text;
mod parse_options;
pub(crate) mod powertrain;
mod repeats;
pub(crate) mod row;
mod row_kind;
mod sheets;
pub(crate) mod stated_facts;
pub(crate) mod stated_row;
mod statements;
mod title_facts;
mod vehicle_class;
