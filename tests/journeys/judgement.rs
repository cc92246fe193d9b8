//! One judgement: whichever call asks, a car is judged by all its current evidence.

mod later_steps;
mod platform;
