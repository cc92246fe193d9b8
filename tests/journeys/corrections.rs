//! A correction adds to the record, and hides nothing.

mod actions;
mod against_the_record;
mod arrivals;
pub(crate) mod car;
mod defects;
mod differences;
mod exits;
mod inspection_form;
mod inspections;
mod licences;
mod methods;
mod mileage;
mod observers;
mod pairs;
mod paper_reports;
mod readings;
mod reference;
mod reopening;
mod seeded;
mod sequences;
mod settlements;
mod ways_out;
