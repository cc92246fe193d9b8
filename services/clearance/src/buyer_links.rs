//! Keeps the links that show one car to its buyer.
//!
//! It may call [`cases`](crate::cases), [`certificates`](crate::certificates), [`trade`](crate::trade) and [`papers`](crate::papers).

mod error;
pub(crate) mod rpc;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
