//! A correction adds to the record, and hides nothing.

mod actions;
pub(crate) mod car;
mod defects;
mod exits;
mod inspection_form;
mod inspections;
mod methods;
mod mileage;
mod observers;
mod paper_reports;
mod readings;
mod reference;
mod reopening;
mod seeded;
mod sequences;
mod settlements;
mod ways_out;
