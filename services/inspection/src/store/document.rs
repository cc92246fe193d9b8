//! The stored document of an inspection. It has two parts, because most readers need only the first one.

use tongguan_storage::packed::to_json;
use tongguan_storage::{self as storage, Dictionary, Parts, RecordColumns};

use crate::domain::inspection::Inspection;

/// How much of a stored inspection a reader needs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DetailLevel {
    /// The details may be missing.
    Brief,
    Complete,
}

/// Encodes an inspection for its table. The summary and the details are two parts, so that a
/// reader can skip the details.
pub(crate) fn encode_inspection_columns(
    inspection: &mut Inspection,
) -> storage::Result<RecordColumns> {
    // The details are taken out for a moment, which saves a copy of the whole inspection.
    let details = inspection.take_details();
    let brief_json = to_json(inspection);
    let details_json = to_json(&details);
    inspection.restore_details(details);

    RecordColumns::encode_text(
        Dictionary::Inspection,
        &[brief_json?, details_json?].join("\n"),
    )
}

/// Decodes an inspection from the compact format, with its details only if they are asked for.
pub(super) fn decode_compressed_inspection(
    packed: &[u8],
    detail_level: DetailLevel,
) -> storage::Result<Option<Inspection>> {
    let parts = Parts::unpack(packed)?;
    let mut inspection: Option<Inspection> = parts.read(0)?;

    // A summary of version 0.7.0 or earlier does not say whether the report has measured values.
    if let Some(inspection) = &mut inspection
        && (detail_level == DetailLevel::Complete || inspection.had_measured_values.is_none())
        && let Some(details) = parts.read(1)?
    {
        inspection.restore_details(details);
    }
    Ok(inspection)
}
