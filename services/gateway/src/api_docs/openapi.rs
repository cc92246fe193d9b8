//! The OpenAPI 3.1 document: operations, schemas, security and error reasons.

mod events;
mod operation;
mod schema;

use std::sync::LazyLock;

use serde_json::{Value, json};
use tongguan_language::violations::describe_kind;
use tongguan_vocabulary::ViolationKind;

use crate::edge::catalogue::catalogue;
use crate::edge::text::join_paragraph_lines;
use crate::edge::{
    caller, catalogue_upload, file_routes, job_listing, job_workbooks, list_jobs, lists,
};

pub(crate) use events::event_schema_at_path;

/// Returns the document as text, which is built once.
pub(crate) fn openapi_document() -> &'static str {
    static DOCUMENT: LazyLock<String> = LazyLock::new(|| build_document().to_string());
    &DOCUMENT
}

fn build_document() -> Value {
    let mut schemas = schema::all_message_and_enum_schemas();
    schemas.insert("google.rpc.Status".into(), error_status_schema());
    schemas.insert("CellFault".into(), lists::cell_fault_schema());

    let mut paths = operation::operations_by_path();
    paths.insert(caller::PATH.to_owned(), caller::openapi_path_item());
    paths.insert(
        job_listing::PATH.to_owned(),
        job_listing::openapi_path_item(),
    );
    paths.insert(lists::PATH.to_owned(), lists::openapi_path_item());
    paths.extend([list_jobs::openapi_path(), catalogue_upload::openapi_path()]);
    paths.extend(job_workbooks::openapi_paths());
    paths.extend(file_routes::openapi_paths());

    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Tongguan (通关)",
            "version": "v1",
            "description": join_paragraph_lines(include_str!("manual/openapi.md")),
        },
        "servers": [{"url": "/"}],
        "tags": openapi_tags_for_services(),
        "paths": paths,
        "components": {
            "schemas": schemas,
            "securitySchemes": {
                "token": {"type": "http", "scheme": "bearer", "bearerFormat": "JWT", "description": "A token of an accepted issuer, or of `tongguan token`."},
            },
        },
        "security": [{"token": []}],
        "x-error-catalogue": catalogue().reasons.iter().map(|reason| json!({"reason": reason.name, "meaning": reason.comment})).collect::<Vec<_>>(),
        "x-violation-catalogue": ViolationKind::ALL.iter().map(|kind| json!({"reason": kind.code(), "arguments": kind.argument_names(), "meaning": describe_kind(*kind)})).collect::<Vec<_>>(),
    })
}

fn openapi_tags_for_services() -> Value {
    catalogue()
        .public_methods_by_service()
        .into_iter()
        .map(|methods| methods[0])
        .map(|method| json!({"name": method.service_name, "description": method.service_comment}))
        .collect()
}

/// Schema of an error, as the HTTP server writes it.
fn error_status_schema() -> Value {
    let localized_message = json!({"type": "object", "properties": {"locale": {"type": "string"}, "message": {"type": "string"}}});

    json!({
        "type": "object",
        "description": "google.rpc.Status: the gRPC code, a sentence, and details by `@type`.",
        "required": ["code", "message", "details"],
        "properties": {
            "code": {"type": "integer", "format": "int32", "description": "The gRPC code, such as 3 for INVALID_ARGUMENT."},
            "message": {"type": "string"},
            "details": {
                "type": "array",
                "description": "ErrorInfo always; BadRequest for wrong fields, all at once; RetryInfo where a retry can help; PreconditionFailure with the legal steps; LocalizedMessage if the request has `Accept-Language`.",
                "items": {"type": "object", "required": ["@type"], "properties": {
                    "@type": {"type": "string"},
                    "reason": {"type": "string", "description": "One of `x-error-catalogue`, which may grow."},
                    "domain": {"type": "string"},
                    "metadata": {"type": "object", "additionalProperties": {"type": "string"}},
                    "fieldViolations": {"type": "array", "items": {"type": "object", "properties": {"field": {"type": "string"}, "description": {"type": "string"}, "reason": {"type": "string", "description": "One of `x-violation-catalogue`, which may grow; with DECLARATION_REFUSED, the code of a reason at the border. Its arguments are metadata of ErrorInfo, such as `violation-0-max`."}, "localizedMessage": localized_message}}},
                    "violations": {"type": "array", "items": {"type": "object"}},
                    "retryDelay": {"type": "string"},
                    "locale": {"type": "string"},
                    "message": {"type": "string"},
                }},
            },
        },
        "example": {
            "code": 3,
            "message": "one field of the request is wrong: vin",
            "details": [
                {"@type": "type.googleapis.com/google.rpc.ErrorInfo", "reason": "INVALID_FIELDS", "domain": "tongguan", "metadata": {}},
                {"@type": "type.googleapis.com/google.rpc.BadRequest", "fieldViolations": [{"field": "vin", "description": "is required", "reason": "REQUIRED"}]},
            ],
        },
    })
}
