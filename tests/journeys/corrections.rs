//! A correction adds to the record, and hides nothing.

mod actions;
mod car;
mod defects;
mod methods;
mod paper_reports;
mod seeded;
mod sequences;
