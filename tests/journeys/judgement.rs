//! One judgement: whichever call asks, a car is judged by all its current evidence.

mod disclosure;
mod files;
mod findings;
mod fitting_inspection;
mod later_steps;
