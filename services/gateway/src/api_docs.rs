//! The API's documentation: the reference under `/docs`, and the OpenAPI document, both built from the descriptors.
//!
//! Keeps nothing and calls no service. Reads the routes of `edge`, and the tables of `events`, `sandbox` and `audit`.

mod examples;
mod guide;
mod manual;
#[cfg(test)]
mod methods_page;
mod openapi;
mod reference;
pub(crate) mod routes;
