//! A correction adds to the record, and hides nothing.

mod actions;
mod car;
mod defects;
mod methods;
mod seeded;
mod sequences;
