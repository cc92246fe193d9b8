//! Encodes the bodies of cases for their columns.

use std::num::NonZeroUsize;

use serde::Serialize;
use time::Date;
use tongguan_storage::packed::{pack, to_json};
use tongguan_storage::{Dictionary, Result};
use uuid::Uuid;

use super::case::TrackedCase;
use crate::domain::cases::Case;

/// The column values of a case.
pub(super) struct EncodedCase {
    /// The fields that queries read.
    pub(super) text: String,
    pub(super) packed: Vec<u8>,
    /// The packed journal; `None` if the column stays as it is.
    pub(super) journal: Option<Vec<u8>>,
}

/// The fields of a packed case that stay readable as JSON, because SQL queries use them.
#[derive(Serialize)]
struct SqlVisibleFields<'a> {
    packed: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_sale_cancelled: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<Uuid>,
    #[serde(skip_serializing_if = "Option::is_none")]
    applied_on: Option<Date>,
    #[serde(skip_serializing_if = "str::is_empty")]
    reference: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    agent: Option<&'a str>,
    /// Their number; absent if there are none, as in the JSON of a case.
    #[serde(skip_serializing_if = "Option::is_none")]
    waiting_mandates: Option<NonZeroUsize>,
    exporter: SqlVisibleExporter<'a>,
    vehicle: Option<SqlVisibleVehicle<'a>>,
}

#[derive(Serialize)]
struct SqlVisibleExporter<'a> {
    name: &'a str,
}

#[derive(Serialize)]
struct SqlVisibleVehicle<'a> {
    brand: &'a str,
}

impl<'a> SqlVisibleFields<'a> {
    fn from_case(case: &'a Case) -> Self {
        Self {
            packed: true,
            is_sale_cancelled: case.is_sale_cancelled,
            certificate: case.certificate(),
            applied_on: case.applied_on,
            reference: &case.reference,
            agent: case.mandates.recorded_agent(),
            waiting_mandates: NonZeroUsize::new(case.mandates.waiting().len()),
            exporter: SqlVisibleExporter {
                name: &case.exporter.name,
            },
            vehicle: case.vehicle.as_ref().map(|vehicle| SqlVisibleVehicle {
                brand: &vehicle.brand,
            }),
        }
    }
}

/// Encodes a case without its documents and its decision, which have rows of their own.
///
/// The journal has its own column, because most changes neither read nor change it.
pub(super) fn pack_case(tracked: &TrackedCase) -> Result<EncodedCase> {
    let journal = tracked
        .journal_changed()
        .then(|| pack(Dictionary::Case, to_json(&tracked.case.steps)?.as_bytes()))
        .transpose()?;

    let body = to_json(&tracked.case.to_stored_body())?;

    Ok(EncodedCase {
        text: to_json(&SqlVisibleFields::from_case(&tracked.case))?,
        packed: pack(Dictionary::Case, body.as_bytes())?,
        journal,
    })
}
