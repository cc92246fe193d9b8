//! Shanghai's portal: a list of ids, then the details of each record; the only read interface seen in public code.

use serde_json::{Value, json};

use super::lcippro_flat::TOKEN_PATH;
use super::profile::{PAGE_SIZE, SourceRequest, SourceSession, VehicleToLookUp, WireProfile};
use super::read;
use super::response::{RecordPage, SourceRefusal};
use crate::domain::outcome::Outcome;
use crate::domain::record::RawRepairRow;

pub(super) struct ShanghaiPortalProfile;

impl WireProfile for ShanghaiPortalProfile {
    fn describe_basis(&self) -> &'static str {
        "its query follows the public code of Shanghai's portal, and it has never met a real system"
    }

    fn token_request(&self, session: &SourceSession<'_>) -> SourceRequest {
        SourceRequest::post(TOKEN_PATH, &session.credentials())
    }

    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest {
        let body = json!({
            "vehicleplatenumber": vehicle.plate,
            "vin": vehicle.vin.as_str(),
            "companyName": "",
            "pageNo": page,
            "pageSize": PAGE_SIZE,
        });
        post_with_token_header("/vehicle/carfile/query", session, &body)
    }

    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal> {
        read::require_success_code(body, "0")?;
        let items = read::find_field_by_any_name(body, &read::ITEMS_FIELDS)
            .and_then(Value::as_array)
            .ok_or(SourceRefusal::InvalidResponse)?;

        let read_id = |item: &Value| {
            ["repairbasicinfoId", "id"]
                .iter()
                .find_map(|name| item.get(name).and_then(read::json_scalar_to_text))
        };
        let details: Vec<String> = items.iter().filter_map(read_id).collect();
        Ok(RecordPage {
            unreadable: (items.len() - details.len()) as u32,
            total: read::find_field_by_any_name(body, &read::TOTAL_FIELDS)
                .and_then(read::json_scalar_to_text)
                .and_then(|text| text.parse().ok()),
            details,
            ..RecordPage::default()
        })
    }

    fn detail_request(&self, id: &str, session: &SourceSession<'_>) -> Option<SourceRequest> {
        let body = json!({"repairbasicinfoId": id});
        Some(post_with_token_header(
            "/vehicle/carfile/queryDetail",
            session,
            &body,
        ))
    }

    fn read_detail(&self, body: &Value) -> Result<RawRepairRow, SourceRefusal> {
        read::require_success_code(body, "0").map_err(|refusal| match refusal {
            // The list named this record, so "no record" here is a faulty answer, not proof that the vehicle has none.
            SourceRefusal::Reported(Outcome::NoRecord) => SourceRefusal::InvalidResponse,
            other => other,
        })?;

        // Releases of 2018 put the record beside the code, without an `item` object.
        let item = ["item", "data"].iter().find_map(|name| body.get(name));
        let is_bare_record = body.get("repairBasicinfo").is_some();
        item.or(is_bare_record.then_some(body))
            .and_then(read::parse_repair_row)
            .ok_or(SourceRefusal::InvalidResponse)
    }
}

fn post_with_token_header(
    path: &'static str,
    session: &SourceSession<'_>,
    body: &Value,
) -> SourceRequest {
    SourceRequest {
        headers: vec![("accesstoken", session.token.to_owned())],
        ..SourceRequest::post(path, body)
    }
}
