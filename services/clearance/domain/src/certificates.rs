//! The life cycle of a certificate, and its comparison with a car.

pub mod amendment;
pub mod approved;
pub mod car;
pub mod caveats;
pub mod certificate;
pub mod declaration;
pub mod standing;
#[cfg(test)]
mod walk_tests;
