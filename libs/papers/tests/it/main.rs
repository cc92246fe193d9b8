//! Tests of the papers: their text against the record, missing values, outdated prints, templates and commodity codes.
#![expect(clippy::unwrap_used, reason = "a test stops where something is wrong")]

mod authorities;
mod codes;
mod commercial;
mod content;
mod outdated;
mod pdf_text;
mod prints;
mod sales_contract;
mod sample;
mod templates;
mod whole;
