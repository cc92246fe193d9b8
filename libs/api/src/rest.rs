//! The REST route and the response of each request, generated from the `google.api.http` options.

use std::time::Duration;

use http::Method;
use prost::Name;

/// The request of a method that has a REST route.
pub trait RestRequest: Name {
    type Response: Name + Default;

    const VERB: Method;
    /// The templates of its paths for this verb, such as `/v1/cases/{case_id}`. The primary one is first.
    const PATHS: &[&str];
    /// False if the fields travel in the query.
    const HAS_BODY: bool;
    /// The time limit of a call.
    const TIMEOUT: Duration;
}

/// The time limit of a method that states none.
pub const DEFAULT_TIMEOUT: Duration = Duration::from_secs(5);

/// The time limit of a method with this `timeout_seconds`.
pub const fn timeout_from_option(seconds: u32) -> Duration {
    if seconds == 0 {
        DEFAULT_TIMEOUT
    } else {
        Duration::from_secs(seconds as u64)
    }
}

/// A request that gets one response.
pub trait UnaryRequest: RestRequest {}

/// A request that gets a stream of responses.
pub trait StreamingRequest: RestRequest {}

/// A request whose body takes an idempotency key as `request_id`.
pub trait IdempotentRequest: UnaryRequest {}

/// A request for one page of a list.
pub trait PagedRequest: UnaryRequest {
    type Item;

    fn set_page_token(&mut self, token: String);

    /// Returns the items of a page, and the token of the next one.
    fn split_page(response: Self::Response) -> (Vec<Self::Item>, String);
}

include!(concat!(env!("OUT_DIR"), "/rest.rs"));
