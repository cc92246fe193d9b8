//! The expression language: CEL syntax, type-checked at load, three-valued at run time.
//!
//! `parse` checks the limits and parses, `check` checks the types and compiles, `code` is the compiled form, `eval` runs it,
//! `branch` is its fast form.

pub(crate) mod branch;
pub(crate) mod check;
pub(crate) mod code;
pub(crate) mod eval;
pub(crate) mod fingerprint;
pub(crate) mod leaf;
pub(crate) mod monotonicity;
pub(crate) mod parse;
pub(crate) mod satisfiability;
pub(crate) mod scope;
mod types;
pub(crate) mod usual_requirement;
pub(crate) mod valid_documents;

pub use parse::{MAX_BYTES, MAX_NESTING, MAX_TOKENS};

#[cfg(test)]
mod tests;
