//! Wire profiles: the protocol differences between provinces.
//!
//! docs/development/contributing.md says how to add one.

use std::borrow::Cow;

use serde_json::{Value, json};
use tongguan_vocabulary::Vin;

use super::provinces::ProtocolDialect;
use super::read;
use super::response::{RecordPage, SourceRefusal};
use crate::domain::record::RawRepairRow;

/// The vehicle to look up.
#[derive(Debug, Clone)]
pub(crate) struct VehicleToLookUp {
    pub(crate) vin: Vin,
    /// Empty if unknown.
    pub(crate) plate: String,
}

/// Credentials for requests to a source.
#[derive(Clone)]
pub(crate) struct SourceSession<'a> {
    pub(crate) company: &'a str,
    pub(crate) secret: &'a str,
    /// Empty in the request for a token.
    pub(crate) token: &'a str,
}

impl SourceSession<'_> {
    /// Company code and password, as the systems of this family expect them in a token request.
    pub(super) fn credentials(&self) -> Value {
        json!({"companycode": self.company, "companypassword": self.secret})
    }

    /// Request for a page of records, in the form of the common product family.
    pub(super) fn list_request_body(&self, vehicle: &VehicleToLookUp, page: u32) -> Value {
        json!({
            "access_token": self.token,
            "basicInfo": {"vin": vehicle.vin.as_str(), "vehicleplatenumber": vehicle.plate},
            "pageNo": page,
            "pageSize": PAGE_SIZE,
        })
    }
}

/// A POST with JSON.
#[derive(Debug, Clone, Default)]
pub(crate) struct SourceRequest {
    pub(crate) path: Cow<'static, str>,
    pub(crate) headers: Vec<(&'static str, String)>,
    pub(crate) body: String,
}

impl SourceRequest {
    pub(crate) fn post(path: impl Into<Cow<'static, str>>, body: &Value) -> Self {
        Self {
            path: path.into(),
            body: body.to_string(),
            ..Self::default()
        }
    }
}

/// Protocol of one family of systems. Each operation has its own success code: the same system may use "1" for writing and "0"
/// for reading.
pub(crate) trait WireProfile: Send + Sync {
    /// Says which parts of the protocol are assumed, and what was tried.
    fn describe_basis(&self) -> &'static str;

    /// Request for a token.
    fn token_request(&self, session: &SourceSession<'_>) -> SourceRequest;
    fn read_token(&self, body: &Value) -> Result<String, SourceRefusal> {
        read_granted_token(body, "1")
    }

    /// Request for a page of records; pages count from 1.
    fn list_request(
        &self,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        page: u32,
    ) -> SourceRequest;
    fn read_list(&self, body: &Value) -> Result<RecordPage, SourceRefusal>;

    /// Request for the details of one record, if lists contain only ids.
    fn detail_request(&self, _id: &str, _session: &SourceSession<'_>) -> Option<SourceRequest> {
        None
    }
    fn read_detail(&self, _body: &Value) -> Result<RawRepairRow, SourceRefusal> {
        Err(SourceRefusal::InvalidResponse)
    }
}

/// Reads the token from a response whose code is `success_code`. Older releases name the field `access_token`, newer ones
/// `accessToken`.
pub(super) fn read_granted_token(
    body: &Value,
    success_code: &str,
) -> Result<String, SourceRefusal> {
    read::require_success_code(body, success_code)?;
    ["access_token", "accessToken"]
        .iter()
        .find_map(|name| body.get(name).and_then(read::json_scalar_to_text))
        .filter(|token| !token.is_empty())
        .ok_or(SourceRefusal::InvalidResponse)
}

pub(crate) const PAGE_SIZE: u32 = 50;

pub(crate) const NAMES: [&str; 2] = ["lcippro_flat", "shanghai_portal"];

/// Finds a profile by name, with the dialect of a province.
pub(crate) fn profile_by_name(
    name: &str,
    dialect: &ProtocolDialect,
) -> Option<Box<dyn WireProfile>> {
    Some(match name {
        "lcippro_flat" => Box::new(super::lcippro_flat::FlatJsonProfile {
            dialect: dialect.clone(),
        }),
        "shanghai_portal" => Box::new(super::shanghai_portal::ShanghaiPortalProfile),
        _ => return None,
    })
}
