//! Keeps what an exporter enters once: its company, its contracts and the terms of each car.
//!
//! It may call [`cases`](crate::cases), [`licences`](crate::licences) and [`certificates`](crate::certificates).

pub(crate) mod error;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
