//! Emission-repair (M) stations: signed requests without a token, their own field names, days as yyyy-MM-dd.
//!
//! The signing method is not published. We assume HMAC-SHA256 over identity, nonce and timestamp.

use aws_lc_rs::hmac;
use serde_json::{Value, json};
use uuid::Uuid;

use super::profile::{PAGE_SIZE, SourceRequest, SourceSession, VehicleToLookUp, WireProfile};
use super::read;
use super::response::{RecordPage, SourceRefusal};

pub(super) struct EmissionRepairStationProfile;

/// Signature of a request, in hex.
pub(crate) fn sign_request(identity: &str, nonce: &str, timestamp: &str, secret: &str) -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes());
    let tag = hmac::sign(&key, format!("{identity}{nonce}{timestamp}").as_bytes());
    hex::encode(tag)
}

impl WireProfile for EmissionRepairStationProfile {
    fn describe_basis(&self) -> &'static str {
        "its query and its signature are assumed, and it has never met a real system"
    }

    fn token_request(&self, _: &SourceSession<'_>) -> Option<SourceRequest> {
        None
    }

    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest {
        let unix_millis = session.now.unix_timestamp_nanos() / 1_000_000;
        let timestamp = unix_millis.to_string();
        // Each page needs a nonce of its own.
        let page_nonce = session.nonce.as_u128().wrapping_add(page.into());
        let nonce = Uuid::from_u128(page_nonce).simple().to_string();
        let signature = sign_request(session.company, &nonce, &timestamp, session.secret);

        let body = json!({"vin": vehicle.vin.as_str(), "licensePlate": vehicle.plate, "pageNo": page, "pageSize": PAGE_SIZE});
        let mut request = SourceRequest::post("/repair/order/query", &body);
        request.headers = vec![
            ("companyidentity", session.company.to_owned()),
            ("nonce", nonce),
            ("timestamp", timestamp),
            ("sign", signature),
        ];
        request
    }

    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal> {
        read::require_success_code(body, "0")?;
        let data = body.get("data").ok_or(SourceRefusal::InvalidResponse)?;
        read::parse_record_page(data.get("list"), data.get("total"))
    }
}
