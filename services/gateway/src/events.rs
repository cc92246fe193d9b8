//! Events: each tenant's log of what happened, sent on to webhooks and NATS; and the log of its programs' requests.
//!
//! Keeps events, endpoints, deliveries, the broker's cursors and requests. Follows the streams of clearance and the registry,
//! polls destinations for changes of the rules, and calls no other feature.

pub(crate) mod broker;
pub(crate) mod domain;
pub(crate) mod metrics;
pub(crate) mod peers;
pub(crate) mod request_log;
pub(crate) mod rpc;
pub(crate) mod rule_changes;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod webhooks;
pub(crate) mod wire;
