//! JSON schemas of webhook messages, for each kind of event and for all kinds together.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::{Value, json};

use super::schema;
use crate::events::domain::event_kinds_with_descriptions;

const DIALECT: &str = "https://json-schema.org/draft/2020-12/schema";

/// Returns the schema at `/schemas/{name}.json`. The name is an event kind, such as `case.certified`, or `events` for all.
pub(crate) fn event_schema_at_path(path: &str) -> Option<&'static str> {
    static SCHEMAS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
        let schemas: BTreeMap<&str, Value> = event_kinds_with_descriptions()
            .map(|(kind, description)| (kind, webhook_message_schema(kind, description)))
            .collect();
        let combined = json!({
            "$schema": DIALECT,
            "title": "A message to a webhook, or an event of ListEvents within it",
            "oneOf": schemas.keys().map(|kind| json!({"$ref": format!("#/$defs/{kind}")})).collect::<Vec<_>>(),
            "$defs": schemas,
        });

        let mut texts: BTreeMap<_, _> = schemas
            .iter()
            .map(|(kind, schema)| ((*kind).to_owned(), schema.to_string()))
            .collect();
        texts.insert("events".to_owned(), combined.to_string());
        texts
    });

    let name = path.strip_prefix("/schemas/")?.strip_suffix(".json")?;
    SCHEMAS.get(name).map(String::as_str)
}

/// Returns the schema of a message about this kind of event. Members may be added later, so readers must ignore unknown ones.
fn webhook_message_schema(kind: &str, description: &str) -> Value {
    let time = json!({"type": "string", "format": "date-time"});
    let hash = json!({"type": "string", "pattern": "^([0-9a-f]{64})?$"});
    let (subject, data) = subject_pattern_and_data_schema(kind);

    json!({
        "$schema": DIALECT,
        "title": kind,
        "description": description,
        "type": "object",
        "required": ["type", "timestamp", "data"],
        "properties": {
            "type": {"const": kind},
            "timestamp": time,
            "data": {
                "type": "object",
                "description": "The event as ListEvents shows it. A member that is 0 or empty is left out.",
                "required": ["id", "kind", "subject", "recordTime"],
                "properties": {
                    "sequence": {"type": "string", "pattern": "^[0-9]{1,20}$"},
                    "id": {"type": "string", "format": "uuid"},
                    "kind": {"const": kind},
                    "subject": {"type": "string", "pattern": subject},
                    "recordTime": time,
                    "data": data,
                    "previousSha256": hash,
                    "sha256": hash,
                },
            },
        },
    })
}

/// Returns the pattern of the subject, and the schema of the event's data.
fn subject_pattern_and_data_schema(event_kind: &str) -> (&'static str, Value) {
    let count = json!({"type": "integer", "minimum": 0});
    let (subject, required, properties) = match event_kind.split('.').next() {
        Some("case") => (
            "^cases/",
            json!(["state", "version"]),
            json!({
                "state": {"type": "string", "enum": schema::enum_value_names("tongguan.clearance.v1.CaseState")},
                "version": count,
                "certificate": {"type": "string", "format": "uuid"},
                "certificate_state": {
                    "type": "string",
                    "enum": schema::enum_value_names("tongguan.clearance.v1.Certificate.State"),
                    "description": "After the event. Only in events that concern the certificate.",
                },
                "vin": {"type": "string", "description": "Only for an authority in China."},
                "declaration": {"type": "string", "description": "Number of the export declaration. Only for an authority in China."},
                "reference": {"type": "string", "description": "The caller's own reference for the case."},
            }),
        ),
        Some("vehicle") => (
            "^vehicles/",
            json!(["vin", "version"]),
            json!({
                "vin": {"type": "string", "description": "Maker and model only, where the reader may not see VINs."},
                "version": count,
            }),
        ),
        Some("readiness_job") => (
            "^readinessJobs/",
            json!(["rows", "rows_refused", "rows_incomplete"]),
            json!({"rows": count, "rows_refused": count, "rows_incomplete": count}),
        ),
        Some("market") => (
            "^markets/",
            json!(["market", "pack_version", "digest"]),
            json!({
                "market": {"type": "string"},
                "pack_version": {"type": "string", "description": "It stays the same if only a shared layer has changed."},
                "digest": {"type": "string", "description": "SHA-256 of the pack and its layers."},
            }),
        ),
        Some("exchange_rates") => (
            "^exchangeRates$",
            json!(["digest"]),
            json!({"digest": {"type": "string", "description": "SHA-256 of all rates in use."}}),
        ),
        _ => ("^webhooks/endpoints/", json!([]), json!({})),
    };

    (
        subject,
        json!({"type": "object", "required": required, "properties": properties}),
    )
}
