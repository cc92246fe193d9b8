//! Encodes the bodies of cases for their columns.

use serde::Serialize;
use time::Date;
use tongguan_storage::packed::json;
use tongguan_storage::{Dictionary, Form, Result};
use uuid::Uuid;

use super::case::TrackedCase;
use crate::domain::Case;

/// The column values of a case.
pub(super) struct EncodedBody {
    /// The whole body, or the fields that queries read if the body is packed.
    pub(super) text: String,
    pub(super) packed: Option<Vec<u8>>,
    /// The packed journal; `None` if the column stays as it is.
    pub(super) journal: Option<Vec<u8>>,
}

/// The fields that SQL queries read from the text column.
#[derive(Serialize)]
struct Queried<'a> {
    packed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<Uuid>,
    #[serde(skip_serializing_if = "Option::is_none")]
    applied_on: Option<Date>,
    #[serde(skip_serializing_if = "str::is_empty")]
    reference: &'a str,
    exporter: Exporter<'a>,
    vehicle: Option<Vehicle<'a>>,
}

#[derive(Serialize)]
struct Exporter<'a> {
    name: &'a str,
}

#[derive(Serialize)]
struct Vehicle<'a> {
    brand: &'a str,
}

impl<'a> Queried<'a> {
    fn of(case: &'a Case) -> Self {
        Self {
            packed: true,
            certificate: case.certificate,
            applied_on: case.applied_on,
            reference: &case.reference,
            exporter: Exporter {
                name: &case.exporter.name,
            },
            vehicle: case.vehicle.as_ref().map(|vehicle| Vehicle {
                brand: &vehicle.brand,
            }),
        }
    }
}

/// Encodes a case without its documents and its decision, which have rows of their own. The case is the same afterwards.
///
/// The compact format stores the journal in its own column, because most changes neither read nor change it.
pub(super) fn encode(form: Form, loaded: &mut TrackedCase) -> Result<EncodedBody> {
    let apart = form == Form::Compact;
    let journal = if apart && loaded.journal_changed() {
        form.packed(Dictionary::Case, json(&loaded.case.steps)?.as_bytes())?
    } else {
        None
    };
    let case = &mut loaded.case;
    let parts = (std::mem::take(&mut case.documents), case.decision.take());
    let steps = apart.then(|| std::mem::take(&mut case.steps));
    let whole = json(case);
    (case.documents, case.decision) = parts;
    if let Some(steps) = steps {
        case.steps = steps;
    }
    let whole = whole?;
    let packed = form.packed(Dictionary::Case, whole.as_bytes())?;
    let text = match packed {
        Some(_) => small_json(&Queried::of(case))?,
        None => whole,
    };
    Ok(EncodedBody {
        text,
        packed,
        journal,
    })
}

fn small_json(value: &impl Serialize) -> Result<String> {
    serde_json::to_string(value)
        .map_err(|error| tongguan_storage::Error::corrupt("cases.body", error))
}
