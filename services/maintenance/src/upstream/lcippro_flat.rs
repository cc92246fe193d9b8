//! The common product family: flat JSON by POST under `/restservices/lcipprodatarest/` (Zhejiang, Hunan, vendor hosts).
//!
//! Public clients show the token and upload operations. No query operation is documented. Ours follows the path pattern of the
//! family and the read side of its Shanghai release, where success is "0". A system with other paths, success codes or list
//! names has them in its [`ProtocolDialect`].

use serde_json::Value;

use super::profile::{
    SourceRequest, SourceSession, VehicleToLookUp, WireProfile, read_granted_token,
};
use super::provinces::ProtocolDialect;
use super::read;
use super::response::{RecordPage, SourceRefusal};

/// Path of the token operation in this family.
pub(super) const TOKEN_PATH: &str = "/restservices/lcipprodatarest/lcipprogetaccesstoken/query";

/// The wire profile `lcippro_flat`, which most provinces use.
pub(super) struct FlatJsonProfile {
    pub(super) dialect: ProtocolDialect,
}

impl WireProfile for FlatJsonProfile {
    fn describe_basis(&self) -> &'static str {
        "its query is assumed: the name of the operation was derived from that of the upload, and it has never met a real system"
    }

    fn token_request(&self, session: &SourceSession<'_>) -> SourceRequest {
        SourceRequest::post(self.dialect.token_path.clone(), &session.credentials())
    }

    fn read_token(&self, body: &Value) -> Result<String, SourceRefusal> {
        read_granted_token(body, &self.dialect.token_success)
    }

    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest {
        SourceRequest::post(
            self.dialect.list_path.clone(),
            &session.list_request_body(vehicle, page),
        )
    }

    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal> {
        let dialect = &self.dialect;
        read::require_success_code(body, &dialect.list_success)?;

        let items = body.get(&dialect.items);
        let total = body.get(&dialect.total);
        let mut page = read::parse_record_page(
            items.or_else(|| read::find_field_by_any_name(body, &read::ITEMS_FIELDS)),
            total.or_else(|| read::find_field_by_any_name(body, &read::TOTAL_FIELDS)),
        )?;
        page.as_of = body
            .get("dataDate")
            .and_then(Value::as_str)
            .and_then(crate::domain::text::parse_day);
        Ok(page)
    }
}
