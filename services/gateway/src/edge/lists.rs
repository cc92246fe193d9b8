//! `POST /v1/lists:read`: converts a car list to the JSON that registrations and readiness checks take.
//!
//! Rows are sent while the list is read, so the response is never in memory as a whole.

use std::time::Duration;

use bytes::Bytes;
use futures::{StreamExt as _, stream};
use http::request::Parts;
use http::{Method, Response};
use http_body::Frame;
use http_body_util::StreamBody;
use serde_json::{Value, json};
use tokio::runtime::Handle;
use tokio::sync::mpsc;
use tongguan_access::Access;
use tongguan_api::gateway::v1 as pb;
use tongguan_cars::evidence::encode_history;
use tongguan_cars::listed::stated_mortgage;
use tongguan_lists::{CarRow, CellFault, List, Listing, MAX_BYTES, Options, api};
use tongguan_rpc::{Body, Violations, wire};
use tongguan_vocabulary::evidence::DeclaredHistory;
use tongguan_vocabulary::{Clock, PartialDate};
use tonic::Status;

use super::caller::authenticate_with_scope;
use super::failure::error_response_schema;
use super::response::response_with_content_type;
use super::text::join_paragraph_lines;
use super::upload::receive_file;
use crate::Error;
use crate::list_memory::{ListFile, ListMemory};
use crate::readiness::wire::lists::reading;

pub(crate) const PATH: &str = "/v1/lists:read";
const SCOPE: &str = "gateway.read";
/// Bytes of the response that are sent at once.
const CHUNK_BYTES: usize = 1 << 16;
/// The response ends if its client reads nothing for this long, because other uploads need the list's memory.
const MAX_READER_PAUSE: Duration = Duration::from_mins(1);

/// True if a request uploads a list.
pub(super) fn is_list_read_request(parts: &Parts) -> bool {
    parts.method == Method::POST && parts.uri.path() == PATH
}

/// Reads the list in the body. A problem with the whole file gives status 400; a wrong cell is reported in its row.
pub(super) async fn serve_uploaded_list_as_json(
    access: &Access,
    clock: &Clock,
    mut parts: Parts,
    body: Body,
) -> Result<Response<Body>, Status> {
    const BUFFERED_CHUNKS: usize = 8;

    authenticate_with_scope(access, &parts, SCOPE)?;
    let file = receive_file(&mut parts, body, MAX_BYTES as usize).await?;

    let mut violations = Violations::default();
    let language = file
        .parameters
        .iter()
        .find(|(name, _)| name == "language")
        .and_then(|(name, value)| violations.optional_parse(name, value));
    violations.finish()?;
    let options =
        reading::parse_options(&list_options_from_parameters(&file.parameters), language)?;

    let today = clock.today_in_china().into();
    let file = ListFile {
        bytes: file.bytes,
        memory: ListMemory::new(),
    };

    // A blocking thread parses the file. It first reports whether the file opens, which decides the HTTP status, and then streams the rows.
    let (sender, mut chunks) = mpsc::channel(BUFFERED_CHUNKS);
    let (opened_sender, opened) = tokio::sync::oneshot::channel();
    tokio::task::spawn_blocking(move || match reading::open_list(&file, &options) {
        Ok(list) => {
            let _caller_gone = opened_sender.send(Ok(()));
            stream_rows_as_json(list, today, &sender);
        }
        Err(error) => {
            let _caller_gone = opened_sender.send(Err(error));
        }
    });
    opened.await.map_err(|_| Error::Interrupted)??;

    let frames = stream::poll_fn(move |context| chunks.poll_recv(context))
        .map(|chunk| Ok::<_, std::io::Error>(Frame::data(chunk)));
    Ok(response_with_content_type(
        "application/json",
        Body::new(StreamBody::new(frames)),
    ))
}

/// Returns the parameters that are options of the reader.
pub(super) fn list_options_from_parameters(parameters: &[(String, String)]) -> Vec<pb::ListOption> {
    parameters
        .iter()
        .filter(|(name, _)| Options::NAMES.contains(&name.as_str()))
        .map(|(name, value)| pb::ListOption {
            name: name.clone(),
            value: value.clone(),
            reason: String::new(),
        })
        .collect()
}

/// Writes one JSON object, with a line for each row.
fn stream_rows_as_json(mut list: List, today: PartialDate, sender: &mpsc::Sender<Bytes>) {
    let send = |text: String| {
        Handle::current().block_on(sender.send_timeout(text.into(), MAX_READER_PAUSE))
    };

    let mut text = String::from("{\"rows\":[");
    let mut separator = "\n";
    let mut read_error = None;

    for row in list.by_ref() {
        match row {
            Ok(row) => {
                text.push_str(separator);
                text.push_str(&row_to_json(&row, today).to_string());
                separator = ",\n";
            }
            Err(error) => {
                read_error = Some(error.to_string());
                break;
            }
        }
        if text.len() > CHUNK_BYTES {
            let chunk = std::mem::take(&mut text);
            if send(chunk).is_err() {
                return;
            }
        }
    }

    text.extend(["\n],\"notes\":", &json!(list.notes()).to_string()]);
    let proposals: Vec<_> = list
        .proposals()
        .iter()
        .map(reading::to_proposed_read_option)
        .collect();
    text.extend([",\"proposals\":", &json!(proposals).to_string()]);
    if let Some(error) = read_error {
        text.extend([",\"error\":", &json!(error).to_string()]);
    }

    text.push_str("}\n");
    let _reader_gone = send(text);
}

/// Adds to `KnownFacts` the police status, the mortgage and the history, as far as the row states them.
fn add_restrictions(known: &mut Value, row: &CarRow, listing: &Listing, today: PartialDate) {
    let letters = api::police_status_letters(row);
    if !letters.is_empty() {
        known["status_letters"] = json!(letters);
    }
    if let Some(mortgage) = stated_mortgage(&listing.facts, Some(wire::date(today))) {
        known["encumbrances"] = json!([mortgage]);
    }
    if let Some(history) = encode_history(DeclaredHistory::from_facts(
        &listing.facts,
        row.doubts.clone(),
    )) {
        known["history"] = json!(history);
    }
}

/// Converts a row to JSON: `vehicle` and `known` for BatchRegisterVehicles, `listing` for the readiness calls.
fn row_to_json(row: &CarRow, today: PartialDate) -> Value {
    let listing = Listing::from_row(row, today);
    let mut json = json!({ "line": row.line, "vin": row.vin() });

    if !row.warnings.is_empty() {
        json["warnings"] = row.warnings.iter().map(cell_fault_to_json).collect();
    }

    // Registering a car needs every cell to be readable. The listing below can do without some.
    if row.faults.is_empty() {
        let vehicle = api::row_to_vehicle(row, today);
        json["vehicle"] = vehicle.details.into();
        let readings: Vec<Value> = vehicle.reading.into_iter().collect();
        json["known"] = json!({ "odometer_readings": readings });
        add_restrictions(&mut json["known"], row, &listing, today);
    } else {
        json["faults"] = row.faults.iter().map(cell_fault_to_json).collect();
    }

    if listing.faults.is_empty() {
        let derived: Vec<String> = listing.derived.iter().map(ToString::to_string).collect();
        let notes: Vec<String> = listing.notes.iter().map(ToString::to_string).collect();
        // Without a column of keys, the parser falls back on the VIN, but clients of this route expect the line number.
        let key = if listing.key == listing.vin {
            format!("line {}", row.line)
        } else {
            listing.key
        };
        json["derived"] = derived.into();
        json["notes"] = notes.into();
        json["listing"] = json!({ "key": key, "vin": listing.vin, "facts": listing.facts });
        if let Some(destination) = listing.destination {
            json["listing"]["markets"] = json!([destination]);
        }
    } else {
        json["faults"] = listing.faults.iter().map(cell_fault_to_json).collect();
    }
    json
}

fn cell_fault_to_json(fault: &CellFault) -> Value {
    json!({ "column": fault.column, "value": fault.value, "reason": fault.reason })
}

/// OpenAPI entry of the path, which is not a method of a service.
pub(crate) fn openapi_path_item() -> Value {
    json!({ "post": {
        "operationId": "readCarList",
        "tags": ["ExportReadiness"],
        "summary": "Reads a car list as people keep it.",
        "description": join_paragraph_lines(&format!(
            include_str!("lists/read-list.md"),
            max_megabytes = MAX_BYTES >> 20,
            scope = SCOPE,
        )),
        "x-scope": SCOPE,
        "parameters": openapi_option_parameters(),
        "requestBody": openapi_file_body(),
        "responses": {
            "200": { "description": "The rows.", "content": { "application/json": { "schema": {
                "type": "object",
                "required": ["rows", "notes"],
                "properties": {
                    "rows": { "type": "array", "items": { "type": "object", "required": ["line", "vin"], "properties": {
                        "line": { "type": "integer", "description": "Line of the file, from 1." },
                        "vin": { "type": "string" },
                        "vehicle": { "$ref": "#/components/schemas/tongguan.registry.v1.VehicleDetails" },
                        "known": { "$ref": "#/components/schemas/tongguan.registry.v1.KnownFacts" },
                        "listing": { "$ref": "#/components/schemas/tongguan.gateway.v1.Listing" },
                        "derived": { "type": "array", "items": { "type": "string" } },
                        "notes": { "type": "array", "items": { "type": "string" } },
                        "warnings": { "type": "array", "items": { "$ref": "#/components/schemas/CellFault" } },
                        "faults": { "type": "array", "items": { "$ref": "#/components/schemas/CellFault" } },
                    }}},
                    "notes": { "type": "array", "items": { "type": "string" } },
                    "proposals": { "type": "array", "items": { "$ref": "#/components/schemas/tongguan.gateway.v1.ListOption" } },
                    "error": { "type": "string", "description": "Why the rows end early." },
                },
            }}}},
            "default": error_response_schema(),
        },
    }})
}

/// OpenAPI body of a route that takes a list.
pub(super) fn openapi_file_body() -> Value {
    let file = json!({ "type": "string", "format": "binary" });

    json!({ "required": true, "content": {
        "application/octet-stream": { "schema": file },
        "multipart/form-data": { "schema": { "type": "object", "required": ["file"], "properties": { "file": file } } },
    }})
}

/// OpenAPI parameters for the options of the reader.
pub(super) fn openapi_option_parameters() -> Vec<Value> {
    let single = json!({ "type": "string" });
    let repeated = json!({ "type": "array", "items": single });
    let parameter = |name: &str, schema: &Value, description: &str| json!({ "name": name, "in": "query", "schema": schema, "description": description });

    vec![
        parameter(
            "language",
            &single,
            "Language of notes and answers: en, zh or ru.",
        ),
        parameter(
            "key",
            &single,
            "Heading of the column with your own references.",
        ),
        parameter(
            "sheets",
            &single,
            "`all` reads every sheet of a workbook that lists cars.",
        ),
        parameter(
            "encoding",
            &single,
            "Encoding of a text file, such as `GBK`, if it is guessed wrongly.",
        ),
        parameter("column", &repeated, "HEADING=FIELD, or HEADING=ignore."),
        parameter(
            "unit",
            &repeated,
            "HEADING=UNIT, such as `表显里程=万公里`.",
        ),
        parameter(
            "default",
            &repeated,
            "FIELD=VALUE for all cars, such as `category=M1`.",
        ),
    ]
}

/// Schema for a wrong cell, which [`openapi_path_item`] refers to.
pub(crate) fn cell_fault_schema() -> Value {
    json!({
        "type": "object",
        "required": ["column", "value", "reason"],
        "properties": {
            "column": { "type": "string", "description": "Its heading as written." },
            "value": { "type": "string", "description": "The cell as written." },
            "reason": { "type": "string", "description": "What is wrong, in the language of the file." },
        },
    })
}
