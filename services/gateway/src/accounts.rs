//! Accounts: people with a password, their invitations and their sessions.
//!
//! Keeps accounts, invitations, sessions and attempts to sign in. Calls inspection and clearance. Ends a person's
//! webhooks in `events`, and keys in `sandbox`.

pub(crate) mod domain;
pub(crate) mod peers;
pub(crate) mod rpc;
pub(crate) mod service;
pub(crate) mod session_exchange;
pub(crate) mod store;
mod wire;
