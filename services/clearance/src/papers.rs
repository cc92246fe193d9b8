//! Keeps the values and prints of the papers that Tongguan writes, and proposes commodity codes.
//!
//! It may call [`cases`](crate::cases), [`licences`](crate::licences) and [`trade`](crate::trade).

pub(crate) mod error;
pub(crate) mod rpc;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
