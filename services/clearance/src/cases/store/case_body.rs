//! Encodes the bodies of cases for their columns.

use std::num::NonZeroUsize;

use serde::Serialize;
use time::Date;
use tongguan_storage::packed::to_json;
use tongguan_storage::{Dictionary, Result, StorageFormat};
use uuid::Uuid;

use super::case::TrackedCase;
use crate::cases::domain::Case;

/// The column values of a case.
pub(super) struct EncodedCase {
    /// The whole body, or the fields that queries read if the body is packed.
    pub(super) text: String,
    pub(super) packed: Option<Vec<u8>>,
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
            certificate: case.certificate,
            applied_on: case.applied_on,
            reference: &case.reference,
            agent: case.agent.as_deref(),
            waiting_mandates: NonZeroUsize::new(case.waiting_mandates.len()),
            exporter: SqlVisibleExporter {
                name: &case.exporter.name,
            },
            vehicle: case.vehicle.as_ref().map(|vehicle| SqlVisibleVehicle {
                brand: &vehicle.brand,
            }),
        }
    }
}

/// Encodes a case without its documents and its decision, which have rows of their own. The case is the same afterwards.
///
/// The compact format stores the journal in its own column, because most changes neither read nor change it.
pub(super) fn encode_case(format: StorageFormat, tracked: &mut TrackedCase) -> Result<EncodedCase> {
    let has_journal_column = format == StorageFormat::Compact;
    let journal = if has_journal_column && tracked.journal_changed() {
        format.packed(Dictionary::Case, to_json(&tracked.case.steps)?.as_bytes())?
    } else {
        None
    };

    // Take the parts out while the case is serialised, which saves a copy of it.
    let case = &mut tracked.case;
    let documents = std::mem::take(&mut case.documents);
    let decision = case.decision.take();
    let steps = has_journal_column.then(|| std::mem::take(&mut case.steps));
    let body = to_json(case);
    case.documents = documents;
    case.decision = decision;
    if let Some(steps) = steps {
        case.steps = steps;
    }

    let body = body?;
    let packed = format.packed(Dictionary::Case, body.as_bytes())?;
    let text = match packed {
        Some(_) => to_json(&SqlVisibleFields::from_case(case))?,
        None => body,
    };
    Ok(EncodedCase {
        text,
        packed,
        journal,
    })
}
