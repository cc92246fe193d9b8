//! Tests that read the raw answers of every profile in `tests/golden`.

use std::fs;
use std::future::ready;
use std::path::PathBuf;
use std::sync::Arc;

use futures::FutureExt;
use reqwest::StatusCode;
use serde_json::{Value, json};
use time::macros::date;

use super::http::HttpReply;
use super::profile::SourceRequest;
use super::provinces::ProtocolDialect;
use super::*;
use crate::domain::record::RepairRecord;

fn profile_by_name(name: &str) -> Option<Box<dyn WireProfile>> {
    profile::profile_by_name(name, &ProtocolDialect::default())
}

fn read_golden_file(profile: &str, file: &str) -> Vec<u8> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    fs::read(folder.join(profile).join(file)).unwrap()
}

fn render_rows(rows: &[RawRepairRow]) -> String {
    let mut text = String::new();
    for row in rows {
        let Some(record) = RepairRecord::from_row("golden", row, date!(2026 - 03 - 02)) else {
            text.push_str("no record\n");
            continue;
        };

        let day =
            |day: Option<time::Date>| day.map_or_else(|| "-".to_owned(), |day| day.to_string());
        let km = record
            .odometer
            .map_or_else(|| "-".to_owned(), |odometer| odometer.to_string());
        let jobs: Vec<String> = record
            .jobs
            .iter()
            .map(|job| format!("{} {:?}", job.name, job.hours))
            .collect();
        let parts: Vec<String> = record
            .parts
            .iter()
            .map(|part| format!("{} {} {:?}", part.name, part.code, part.quantity))
            .collect();

        let line = [
            record.vin,
            record.plate,
            record.shop,
            record.list_number,
            day(record.intake),
            day(record.settled),
            km,
            record.fault,
            jobs.join(";"),
            parts.join(";"),
            if record.headquarters {
                "headquarters"
            } else {
                "shop"
            }
            .to_owned(),
            record.quality.join(","),
        ];
        text.push_str(&line.join(" | "));
        text.push('\n');
    }
    text
}

#[test]
fn flat_profile_parses_its_sample_response() {
    let name = "lcippro_flat";
    let profile = profile_by_name(name).unwrap();
    let page = profile
        .read_list(&read::parse_json(&read_golden_file(name, "list.json")).unwrap())
        .unwrap();

    let actual = format!(
        "total {:?}, unreadable {}, as of {:?}\n{}",
        page.total,
        page.unreadable,
        page.as_of,
        render_rows(&page.rows)
    );
    let expected = String::from_utf8(read_golden_file(name, "expected.txt")).unwrap();
    assert_eq!(actual, expected);
}

#[test]
fn shanghai_portal_lists_ids_and_then_details() {
    let profile = profile_by_name("shanghai_portal").unwrap();
    let page = profile
        .read_list(&read::parse_json(&read_golden_file("shanghai_portal", "list.json")).unwrap())
        .unwrap();
    assert_eq!(
        (page.details, page.unreadable, page.total),
        (vec!["88123".to_owned()], 1, Some(1))
    );

    let detail = profile
        .read_detail(
            &read::parse_json(&read_golden_file("shanghai_portal", "detail.json")).unwrap(),
        )
        .unwrap();
    let expected = String::from_utf8(read_golden_file("shanghai_portal", "expected.txt")).unwrap();
    assert_eq!(render_rows(&[detail]), expected);
}

#[test]
fn success_code_of_one_operation_is_not_accepted_for_another() {
    let flat = profile_by_name("lcippro_flat").unwrap();
    let written = json!({"code": "1", "status": "新增成功", "items": [], "total": 0});
    assert_eq!(
        flat.read_list(&written),
        Err(SourceRefusal::InvalidResponse),
        "1 is success where records are written"
    );

    let read_side = json!({"code": "0", "access_token": "x"});
    assert_eq!(
        flat.read_token(&read_side),
        Err(SourceRefusal::InvalidResponse),
        "0 is success where records are read"
    );
}

/// An invented province of the common family with its own paths, codes and names, added by one row.
const NEW_ROW: &str = r#"{"provinces": [{
    "id": "penglai", "name": "Penglai", "name_zh": "蓬莱", "areas": ["99"], "plates": ["蓬"],
    "profile": "lcippro_flat", "plate_required": false,
    "dialect": {"token_path": "/open/token", "list_path": "/open/records", "list_success": "200", "items": "data", "total": "count"}
}]}"#;

/// A source that grants tokens, and otherwise gives the answers of `script`.
pub(crate) fn scripted_source(
    province: &'static Province,
    script: impl Fn(&SourceRequest) -> Result<Value, SourceRequestError> + Send + Sync + 'static,
) -> SourceClient {
    let answer = move |request: &SourceRequest| {
        let body_or_error = if request.path.contains("accesstoken") {
            Ok(json!({"code": "1", "access_token": "t"}))
        } else {
            script(request)
        };
        let reply = body_or_error.map(|body| HttpReply {
            status: StatusCode::OK,
            retry_after: None,
            bytes: body.to_string().into_bytes(),
        });
        ready(reply).boxed()
    };

    let clock_and_ids = ClockAndIds::fixed(tongguan_testkit::noon());
    let transport = Transport::Script(Arc::new(answer));
    SourceClient::new(province, SourceConfig::default(), transport, clock_and_ids).unwrap()
}

#[tokio::test]
async fn a_province_is_added_by_one_row_of_the_table() {
    let province = provinces::parse_province_table(NEW_ROW).unwrap().remove(0);
    let upstream = scripted_source(Box::leak(Box::new(province)), |request| {
        let has_token = request.body.contains("\"access_token\":\"t1\"");
        Ok(match (request.path.as_ref(), has_token) {
            ("/open/token", _) => json!({"code": "1", "accessToken": "t1"}),
            ("/open/records", true) => json!({"code": 200, "count": 2, "data": [
                {"VIN": "LSVWY4180KN246094", "companyName": "甲", "repairMileage": "1.2万公里", "repairDate": "2024-03-10"},
                {"basicInfo": "{\"vin\":\"LSVWY4180KN246094\",\"repairmileage\":\"21000\"}"},
            ]}),
            other => panic!("nobody serves {other:?}"),
        })
    });

    let fetched = upstream.query(&sample_vehicle()).await;
    assert_eq!(fetched.outcome, Outcome::Found);
    let km: Vec<_> = fetched
        .rows
        .iter()
        .map(|row| RepairRecord::from_row("penglai", row, date!(2026 - 03 - 02)).unwrap())
        .map(|record| record.odometer.unwrap().to_km())
        .collect();
    assert_eq!(km, [12_000, 21_000]);
}

#[tokio::test(start_paused = true)]
async fn pages_already_read_are_kept_when_a_later_one_fails() {
    let upstream = scripted_source(provinces::find("zhejiang").unwrap(), |request| {
        if !request.body.contains("\"pageNo\":1,") {
            return Err(SourceRequestError::Transport("the source broke off"));
        }
        let row = |km: u32| json!({"vin": "LSVWY4180KN246094", "repairmileage": km.to_string()});
        let rows: Vec<_> = (1_000..1_050).map(row).collect();
        Ok(json!({"code": "0", "total": 120, "items": rows}))
    });

    let fetched = upstream.query(&sample_vehicle()).await;
    assert_eq!(
        (fetched.outcome, fetched.rows.len()),
        (Outcome::FoundPartial, 50)
    );
}

#[tokio::test]
async fn paging_stops_at_the_total_or_at_a_short_page() {
    // The total and the number of rows on the first page and on each later one, and what is read.
    for (first, second, expected) in [
        ((None, 50), (None, 7), (Outcome::Found, 57)),
        ((None, 50), (None, 0), (Outcome::Found, 50)),
        // After the last page that is read, the source may hold more.
        ((None, 50), (None, 50), (Outcome::FoundPartial, 500)),
        ((Some(57), 50), (Some(0), 0), (Outcome::FoundPartial, 50)),
    ] {
        let upstream = scripted_source(provinces::find("zhejiang").unwrap(), move |request| {
            let is_first = request.body.contains("\"pageNo\":1,");
            let (total, count): (Option<u32>, u32) = if is_first { first } else { second };
            if (total, count) == (None, 0) {
                return Ok(json!({"code": "9", "status": "暂无数据"}));
            }
            let row = |km: u32| json!({"vin": "LSVWY4180KN246094", "repairmileage": km});
            let rows: Vec<_> = (1_000..1_000 + count).map(row).collect();
            Ok(json!({"code": "0", "total": total, "items": rows}))
        });

        let fetched = upstream.query(&sample_vehicle()).await;
        assert_eq!((fetched.outcome, fetched.rows.len()), expected);
    }
}

#[tokio::test]
async fn a_listed_record_without_details_is_unreadable_and_not_absent() {
    let upstream = scripted_source(provinces::find("shanghai").unwrap(), |request| {
        Ok(if request.path.ends_with("Detail") {
            json!({"code": "9", "status": "未查询到该记录"})
        } else {
            json!({"code": "0", "total": 1, "items": [{"id": "7"}]})
        })
    });

    let fetched = upstream.query(&sample_vehicle()).await;
    assert_eq!(
        (fetched.outcome, fetched.unreadable),
        (Outcome::FoundPartial, 1)
    );
}

fn sample_vehicle() -> VehicleToLookUp {
    VehicleToLookUp {
        vin: "LSVWY4180KN246094".parse().unwrap(),
        plate: "浙A12345".to_owned(),
    }
}

fn sample_session() -> SourceSession<'static> {
    SourceSession {
        company: "330000000000001",
        secret: "s3cret",
        token: "t",
    }
}

#[test]
fn plate_is_sent_only_in_request_bodies() {
    let vehicle = sample_vehicle();
    let session = sample_session();

    let mut in_bodies = 0;
    for name in profile::NAMES {
        let profile = profile_by_name(name).unwrap();
        let requests = [
            Some(profile.token_request(&session)),
            Some(profile.list_request(&vehicle, &session, 1)),
            profile.detail_request("1", &session),
        ];
        for request in requests.into_iter().flatten() {
            let outside = format!("{}{:?}", request.path, request.headers);
            assert!(!outside.contains("A12345"), "{name}: {outside}");
            in_bodies += u32::from(request.body.contains("浙A12345"));
        }
    }

    assert_eq!(in_bodies, profile::NAMES.len() as u32);
}
