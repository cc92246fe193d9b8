//! Chengdu: wraps everything in a transaction with the server's own time, and sends JSON as text/html.

use serde_json::{Value, json};

use super::profile::{
    SourceRequest, SourceSession, VehicleToLookUp, WireProfile, read_granted_token,
};
use super::read;
use super::response::{RecordPage, SourceRefusal};

pub(super) struct ChengduProfile;

impl WireProfile for ChengduProfile {
    fn describe_basis(&self) -> &'static str {
        "its query is assumed from public code that uploads records in Chengdu, and it has never met a real system"
    }

    fn clock_request(&self) -> Option<SourceRequest> {
        Some(SourceRequest::get("/time", Vec::new()))
    }

    fn token_request(&self, session: &SourceSession<'_>) -> Option<SourceRequest> {
        let credentials = session.credentials();
        Some(wrap_in_transaction_request(
            "/carhealth/token",
            session,
            credentials,
        ))
    }

    fn read_token(&self, body: &Value) -> Result<String, SourceRefusal> {
        read_granted_token(
            body.get("respInfo").ok_or(SourceRefusal::InvalidResponse)?,
            "1",
        )
    }

    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest {
        let query = session.list_request_body(vehicle, page);
        wrap_in_transaction_request("/carhealth/query", session, query)
    }

    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal> {
        let info = body.get("respInfo").ok_or(SourceRefusal::InvalidResponse)?;
        read::require_success_code(info, "1")?;
        read::parse_record_page(info.get("records"), info.get("total"))
    }
}

/// Wraps a request in Chengdu's "transaction" envelope, which it expects with the content type text/html.
fn wrap_in_transaction_request(
    path: &'static str,
    session: &SourceSession<'_>,
    info: Value,
) -> SourceRequest {
    let header = session.date_time_header();
    let body = json!({"transaction": {"header": header, "body": {"reqInfo": info}}});
    SourceRequest {
        content_type: "text/html;charset=UTF-8",
        ..SourceRequest::post(path, &body)
    }
}
