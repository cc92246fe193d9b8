//! Keeps what officers decide and subscribe to, and counts the figures for authorities.
//!
//! It may call [`cases`](crate::cases) and [`certificates`](crate::certificates).

mod error;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
