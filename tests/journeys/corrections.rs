//! A correction adds to the record, and hides nothing.

mod actions;
pub(crate) mod car;
mod defects;
mod inspection_form;
mod inspections;
mod methods;
mod mileage;
mod observers;
mod paper_reports;
mod reopening;
mod seeded;
mod sequences;
mod ways_out;
