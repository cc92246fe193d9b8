//! Keeps licence batches, and the licences that are recorded for them.
//!
//! It may call [`cases`](crate::cases).

pub(crate) mod error;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
