//! Foshan: GET with the whole JSON in one query parameter; answers are in GBK.
//!
//! Proxies write URLs to their logs, so the request has only the VIN and not the plate.

use serde_json::{Value, json};

use super::profile::{PAGE_SIZE, SourceRequest, SourceSession, VehicleToLookUp, WireProfile};
use super::read;
use super::response::{RecordPage, SourceRefusal};

pub(super) struct FoshanProfile;

impl WireProfile for FoshanProfile {
    fn describe_basis(&self) -> &'static str {
        "its query is assumed from public code that uploads records in Foshan, and it has never met a real system"
    }

    fn token_request(&self, session: &SourceSession<'_>) -> Option<SourceRequest> {
        let query = vec![("companydata", session.credentials().to_string())];
        Some(SourceRequest::get("/api/getAccessToken.ashx", query))
    }

    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest {
        let data = json!({
            "access_token": session.token,
            "header": session.date_time_header(),
            "body": {"vin": vehicle.vin.as_str(), "pageNo": page, "pageSize": PAGE_SIZE},
        });
        let query = vec![("repairdata", data.to_string())];
        SourceRequest::get("/api/getRepairInfo.ashx", query)
    }

    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal> {
        read::require_success_code(body, "1")?;
        read::parse_record_page(body.get("repairList"), body.get("total"))
    }
}
