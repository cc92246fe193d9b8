//! Keeps the case of one car: its state chart, documents and their files, checks, stop orders and the judgement.
//!
//! This feature calls no other. The others build on it, and pass their transaction to its store where they change a case.

pub(crate) mod archive;
pub(crate) mod error;
pub(crate) mod rpc;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
