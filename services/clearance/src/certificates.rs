//! Keeps certificates with their issuer, keys, log and witnesses, and their use at the border up to the deregistration.
//!
//! It may call [`cases`](crate::cases) and [`licences`](crate::licences).

pub(crate) mod error;
pub mod fsck;
pub(crate) mod issuer;
pub(crate) mod keys;
pub(crate) mod knowledge;
pub(crate) mod restored;
pub(crate) mod rpc;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
mod witnesses;
