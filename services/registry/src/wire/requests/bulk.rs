//! Decodes bulk requests row by row, with one result per row.

use prost::Message;
use time::Date;
use tongguan_api::registry::v1 as pb;
use tongguan_rpc::{Invalid, Violations, problem};
use tongguan_vocabulary::FieldFault;

use super::{decode_request_id, known_facts};
use crate::service::{BatchRequest, BulkRegistrationResult, NewVehicle, RowResult};
use crate::store::RegistrationDedupKey;
use crate::wire::details;

const MAX_IMPORT_ID_CHARS: usize = 64;

const MAX_BATCH_ROWS: usize = 1_000;
const MAX_IMPORT_MESSAGE_ROWS: usize = 500;

/// Results of the rows that could not be decoded.
pub(crate) struct InvalidRows(Vec<pb::RowResult>);

/// One decoded message of an import.
pub(crate) struct ImportChunk {
    pub(crate) key: RegistrationDedupKey,
    pub(crate) valid: Vec<NewVehicle>,
    pub(crate) invalid: InvalidRows,
}

pub(crate) fn decode_batch_registration(
    mut request: pb::BatchRegisterVehiclesRequest,
    today: Date,
) -> Result<(BatchRequest, InvalidRows), Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, &request.request_id);
    let count = request.vehicles.len();
    violations.check(count > 0, "vehicles", FieldFault::missing);
    check_vehicle_count(&mut violations, count, MAX_BATCH_ROWS);
    check_facts_match_vehicle_count(&mut violations, count, request.known.len());
    violations.finish()?;

    request.request_id.clear();
    // Only a request with a key is compared with an earlier one.
    let canonical = if request_id.is_empty() {
        Vec::new()
    } else {
        request.encode_to_vec()
    };

    let (valid, invalid) = decode_vehicle_rows(0, request.vehicles, request.known, today);
    Ok((
        BatchRequest {
            request_id,
            canonical,
            vehicles: valid,
        },
        invalid,
    ))
}

/// Decodes a message of an import. Only the first one must have the `id` of the import.
pub(crate) fn decode_import_message(
    message: pb::ImportVehiclesRequest,
    id: &mut String,
    today: Date,
) -> Result<ImportChunk, Invalid> {
    let mut violations = Violations::default();
    if id.is_empty() {
        *id = violations.text("import_id", &message.import_id, MAX_IMPORT_ID_CHARS);
    }
    check_vehicle_count(
        &mut violations,
        message.vehicles.len(),
        MAX_IMPORT_MESSAGE_ROWS,
    );
    check_facts_match_vehicle_count(&mut violations, message.vehicles.len(), message.known.len());

    let first_row = message.first_row;
    // Row numbers are stored as signed 64-bit numbers, so the highest possible one must fit.
    let last = first_row.checked_add(MAX_IMPORT_MESSAGE_ROWS as u64);
    violations.check(
        last.is_some_and(|last| i64::try_from(last).is_ok()),
        "first_row",
        || FieldFault::malformed("is out of range"),
    );
    violations.finish()?;

    let key = RegistrationDedupKey::Import {
        id: id.clone(),
        first_row,
        end: first_row + message.vehicles.len() as u64,
    };
    let (valid, invalid) = decode_vehicle_rows(first_row, message.vehicles, message.known, today);
    Ok(ImportChunk {
        key,
        valid,
        invalid,
    })
}

fn check_vehicle_count(violations: &mut Violations, count: usize, max: usize) {
    violations.check(count <= max, "vehicles", || {
        FieldFault::too_many(
            max,
            format!("holds {count} vehicles, at most {max} are taken"),
        )
    });
}

fn check_facts_match_vehicle_count(violations: &mut Violations, count: usize, fact_count: usize) {
    violations.check(fact_count == 0 || fact_count == count, "known", || {
        FieldFault::malformed(format!(
            "holds {fact_count} entries for {count} vehicles: send none, or one for each vehicle"
        ))
    });
}

/// Decodes each vehicle with its known facts on its own, so that an invalid row does not affect the others. Rows are
/// numbered from `first_row`.
fn decode_vehicle_rows(
    first_row: u64,
    vehicles: Vec<pb::VehicleDetails>,
    facts: Vec<pb::KnownFacts>,
    today: Date,
) -> (Vec<NewVehicle>, InvalidRows) {
    let mut facts = facts.into_iter();
    let mut valid = Vec::with_capacity(vehicles.len());
    let mut refused = Vec::new();

    for (row, vehicle) in (first_row..).zip(vehicles) {
        // Keep the original text, because an invalid VIN must be reported as given.
        let text = vehicle.vin.clone();
        let mut violations = Violations::default();
        let path = format!("vehicles[{}]", row - first_row);
        let details = details::decode_new_details(&mut violations, &path, Some(vehicle), today);
        let path = format!("known[{}]", row - first_row);
        let facts = known_facts::decode_known_facts(
            &mut violations,
            &path,
            facts.next().unwrap_or_default(),
        );

        match violations.finish_with(details) {
            Ok(details) => valid.push(NewVehicle {
                row,
                details,
                facts,
            }),
            Err(invalid) => refused.push(pb::RowResult {
                row,
                vin: text,
                problem: Some(problem(&invalid)),
                ..Default::default()
            }),
        }
    }
    (valid, InvalidRows(refused))
}

impl InvalidRows {
    /// One result per row, in order.
    pub(crate) fn encode_results(self, rows: Vec<RowResult>) -> Vec<pb::RowResult> {
        let mut results = self.0;
        results.extend(rows.into_iter().map(pb::RowResult::from));
        results.sort_by_key(|result| result.row);
        results
    }

    /// Answers an import message: number of stored rows, rows with errors or notices, and the row to resume from.
    pub(crate) fn encode_import_response(
        self,
        imported: BulkRegistrationResult,
    ) -> pb::ImportVehiclesResponse {
        let is_newly_stored = |row: &RowResult| matches!(row.outcome, Ok(false));
        let (stored, other_rows): (Vec<_>, _) =
            imported.rows.into_iter().partition(is_newly_stored);
        let stored_count = stored.len() as u64;
        let rows_with_notices = stored.into_iter().filter(|row| !row.notices.is_empty());
        pb::ImportVehiclesResponse {
            next_row: imported.next_row,
            stored: stored_count,
            noticed: rows_with_notices.map(pb::RowResult::from).collect(),
            results: self.encode_results(other_rows),
        }
    }
}

impl From<RowResult> for pb::RowResult {
    fn from(row: RowResult) -> Self {
        Self {
            row: row.row,
            vin: row.vin.into(),
            already_stored: matches!(row.outcome, Ok(true)),
            problem: row.outcome.err().as_ref().map(problem),
            notices: row.notices.into_iter().map(Into::into).collect(),
        }
    }
}
