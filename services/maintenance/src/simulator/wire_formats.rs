//! Wire formats of the simulated system: maps requests to operations, and formats answers for each profile.

use axum::body::Body;
use axum::http::{HeaderMap, Response, StatusCode};
use axum::response::IntoResponse;
use serde_json::{Value, json};

use super::records::RepairVisit;

/// Records on one page of a list.
const PAGE_SIZE: usize = 50;

/// Wire form of a profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WireFormat {
    Flat,
    Portal,
}

/// Operation that a request asks for.
#[derive(Debug, Clone)]
pub(super) enum SimulatedOperation {
    Token,
    Add {
        vin: String,
        visit: Box<RepairVisit>,
    },
    List {
        form: WireFormat,
        vin: String,
        plate: String,
        token: String,
        page: u32,
    },
    Detail {
        id: String,
        token: String,
    },
}

impl SimulatedOperation {
    /// Reads a request by its path, as the real systems do.
    pub(super) fn from_request(path: &str, headers: &HeaderMap, body: &[u8]) -> Option<Self> {
        let json_body: Value = serde_json::from_slice(body).unwrap_or(Value::Null);
        let header = |name: &str| {
            headers
                .get(name)
                .and_then(|value| value.to_str().ok())
                .unwrap_or_default()
                .to_owned()
        };

        Some(match path {
            "restservices/lcipprodatarest/lcipprogetaccesstoken/query" => Self::Token,
            "restservices/lcipprodatarest/lcipprocarfixrecordquery/query" => parse_list_request(
                WireFormat::Flat,
                string_or_empty(&json_body["access_token"]),
                &json_body,
            ),
            "restservices/lcipprodatarest/lcipprocarfixrecordadd/query" => Self::Add {
                vin: string_or_empty(&json_body["basicInfo"]["vin"]),
                visit: Box::new(parse_uploaded_visit(&json_body)),
            },
            "vehicle/carfile/query" => {
                parse_list_request(WireFormat::Portal, header("accesstoken"), &json_body)
            }
            "vehicle/carfile/queryDetail" => Self::Detail {
                id: string_or_empty(&json_body["repairbasicinfoId"]),
                token: header("accesstoken"),
            },
            _ => return None,
        })
    }

    /// True for a request for a list of records.
    pub(super) fn is_list_request(&self) -> bool {
        matches!(self, Self::List { .. })
    }

    pub(super) fn vin(&self) -> Option<&str> {
        match self {
            Self::List { vin, .. } => Some(vin),
            Self::Detail { id, .. } => id.split('-').next(),
            _ => None,
        }
    }
}

/// Reads the VIN, plate and page number of a request for repair records.
fn parse_list_request(form: WireFormat, token: String, json_body: &Value) -> SimulatedOperation {
    // Some systems expect the vehicle in an inner object.
    let vehicle = json_body.get("basicInfo").unwrap_or(json_body);
    SimulatedOperation::List {
        form,
        vin: string_or_empty(&vehicle["vin"]),
        plate: string_or_empty(&vehicle["vehicleplatenumber"]),
        token,
        page: json_body["pageNo"].as_u64().unwrap_or(1) as u32,
    }
}

fn string_or_empty(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// Reads a repair visit from the JSON that a shop uploads. Missing fields are empty.
fn parse_uploaded_visit(json_body: &Value) -> RepairVisit {
    let basic = &json_body["basicInfo"];
    let rows = |name: &str| json_body[name].as_array().into_iter().flatten();
    let job = |job: &Value| {
        (
            string_or_empty(&job["repairproject"]),
            string_or_empty(&job["workinghours"]),
        )
    };
    let part = |part: &Value| {
        (
            string_or_empty(&part["partsname"]),
            string_or_empty(&part["partsquantity"]),
            string_or_empty(&part["partscode"]),
        )
    };

    RepairVisit {
        shop: string_or_empty(&basic["companyname"]),
        list: string_or_empty(&basic["costlistcode"]),
        intake: string_or_empty(&basic["repairdate"]),
        settled: string_or_empty(&basic["settledate"]),
        mileage: string_or_empty(&basic["repairmileage"]),
        fault: string_or_empty(&basic["faultdescription"]),
        plate: string_or_empty(&basic["vehicleplatenumber"]),
        jobs: rows("repairprojectlist").map(job).collect(),
        parts: rows("vehiclepartslist").map(part).collect(),
        ..RepairVisit::default()
    }
}

pub(super) fn token_response(token: &str) -> Response<Body> {
    marked_response(json!({"code": "1", "status": "获取成功", "access_token": token}))
}

/// A refusal: HTTP 200 and Chinese free text, as real systems send it.
pub(super) fn refusal_response(status: &str) -> Response<Body> {
    marked_response(json!({"code": "9", "status": status}))
}

pub(super) fn empty_list_response_without_total() -> Response<Body> {
    marked_response(json!({"code": "0", "items": []}))
}

/// Marks the JSON as simulated, and wraps it in an HTTP response.
fn marked_response(mut value: Value) -> Response<Body> {
    value["simulated"] = json!(true);
    json_response(&value)
}

impl WireFormat {
    /// One page of a vehicle's visits in this format, announcing `total` records. The portal format lists only ids and a
    /// summary.
    pub(super) fn list_response(
        self,
        vin: &str,
        visits: &[RepairVisit],
        total: usize,
        page: u32,
    ) -> Response<Body> {
        let first = (page.saturating_sub(1) as usize) * PAGE_SIZE;
        let items: Value = visits
            .iter()
            .enumerate()
            .skip(first)
            .take(PAGE_SIZE)
            .map(|(number, visit)| match self {
                Self::Portal => json!({
                    "repairbasicinfoId": format!("{vin}-{number}"),
                    "vin": visit.vin,
                    "vehicleplatenumber": visit.plate,
                    "repairdate": visit.intake,
                    "companyname": visit.shop,
                }),
                Self::Flat => self.encode_visit(visit),
            })
            .collect();

        marked_response(json_object([
            ("code", "0".into()),
            ("status", "查询成功".into()),
            ("total", total.into()),
            ("items", items),
        ]))
    }

    pub(super) fn detail_response(self, visit: &RepairVisit) -> Response<Body> {
        marked_response(
            json!({"code": "0", "status": "查询成功", "item": self.encode_visit(visit)}),
        )
    }

    /// Encodes a repair visit with the field names and nesting of this format.
    fn encode_visit(self, visit: &RepairVisit) -> Value {
        let headquarters_flag = if visit.headquarters { "1" } else { "0" };
        let jobs: Value = visit
            .jobs
            .iter()
            .map(|(name, hours)| json!({"repairproject": name, "workinghours": hours}))
            .collect();
        let parts: Value = visit.parts.iter().map(|(name, count, code)| json!({"partsname": name, "partsquantity": count, "partscode": code})).collect();
        let basic = json!({
            "vehicleplatenumber": visit.plate,
            "companyname": visit.shop,
            "companycode": visit.shop_code,
            "vin": visit.vin,
            "repairdate": visit.intake,
            "repairmileage": visit.mileage,
            "settledate": visit.settled,
            "faultdescription": visit.fault,
            "costlistcode": visit.list,
            "minister": headquarters_flag,
        });

        match self {
            Self::Flat => json_object([
                ("basicInfo", basic),
                ("repairprojectlist", jobs),
                ("vehiclepartslist", parts),
            ]),
            // A later release uses camel case.
            Self::Portal => {
                let basic = json!({
                    "plateNumber": visit.plate,
                    "companyName": visit.shop,
                    "companyCode": visit.shop_code,
                    "vin": visit.vin,
                    "repairDate": visit.intake,
                    "repairMileage": visit.mileage,
                    "settleDate": visit.settled,
                    "faultDescription": visit.fault,
                    "costlistcode": visit.list,
                    "minister": headquarters_flag,
                });
                json_object([
                    ("repairBasicinfo", basic),
                    ("repairprojectlist", jobs),
                    ("vehiclepartslist", parts),
                ])
            }
        }
    }
}

/// Makes a JSON object. Unlike `json!`, it does not copy the values.
fn json_object<const N: usize>(fields: [(&str, Value); N]) -> Value {
    fields.into_iter().collect()
}

pub(super) fn json_response(value: &Value) -> Response<Body> {
    simulated_http_response(
        StatusCode::OK,
        "application/json;charset=UTF-8",
        // Serialising plain data with string keys cannot fail.
        serde_json::to_vec(value).unwrap_or_default(),
    )
}

pub(super) fn simulated_http_response(
    status: StatusCode,
    content_type: &'static str,
    bytes: Vec<u8>,
) -> Response<Body> {
    let headers = [("content-type", content_type), ("x-simulated", "true")];
    (status, headers, bytes).into_response()
}
