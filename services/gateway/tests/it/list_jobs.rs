//! A car list becomes a job in one call, and its results come as rows or as a workbook.

use std::io::{Cursor, Write as _};
use std::sync::Arc;

use calamine::{Reader as _, Xlsx};
use http::Request;
use http_body_util::Full;
use serde_json::{Value, json};
use tongguan_rpc::{Body, Tasks};
use tongguan_storage::Database;

use crate::fakes::{TestEnv, test_env, test_env_on};
use crate::jobs::wait_until_done;
use crate::readiness::healthy_fakes;
use crate::short_answers::short_answer_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    uploaded_list_keeps_keys_cells_and_unreadable_rows,
}

const LIST: &str = "\u{feff}Ref,Make,First registered,Phone\n\
                    S-1,Volkswagen,2021-05,13800000000\n\
                    S-2,Toyota,2020-01,,a cell,too many\n";

async fn upload_list(
    env: &TestEnv,
    query: &str,
    header: (&str, &str),
    body: Vec<u8>,
) -> (u16, Value) {
    let request = Request::post(format!("/v1/lists:check?{query}"))
        .header("authorization", env.token(&["gateway.write"]))
        .header(header.0, header.1)
        .body(Body::new(Full::from(body)));

    let response = env.send(request.unwrap()).await;
    let json = serde_json::from_slice(response.body()).unwrap();
    (response.status().as_u16(), json)
}

async fn uploaded_list_keeps_keys_cells_and_unreadable_rows(database: Database) {
    let env = test_env_on(short_answer_fakes(&Arc::default()), database, &Tasks::new()).await;
    let key = ("idempotency-key", "list-1");

    let (status, job) = upload_list(&env, "markets=KE&key=Ref", key, LIST.into()).await;
    let (_, repeated) = upload_list(&env, "markets=KE&key=Ref", key, LIST.into()).await;

    assert_eq!(status, 200, "{job}");
    assert_eq!(repeated["name"], job["name"]);
    let name = job["name"].as_str().unwrap();
    let (_, at_once) = env
        .json("GET", &format!("/v1/{name}/results?short=true"), "")
        .await;
    assert_eq!(at_once.as_array().unwrap().len(), 2, "{at_once}");
    let finished = wait_until_done(&env, name).await;
    assert_eq!((finished.rows, finished.rows_refused), (2, 1));
    assert!(finished.list.unwrap().notes[0].contains("Phone"));

    let (_, jobs) = env.json("GET", "/v1/readinessJobs", "").await;
    assert_eq!(jobs["jobs"].as_array().unwrap().len(), 1, "{jobs}");
    assert_eq!(jobs["jobs"][0]["list"], json!({ "language": "en" }));

    let path = format!("/v1/{name}/results?short=true&cells=true");
    let (_, rows) = env.json("GET", &path, "").await;
    assert_eq!(rows[0]["readiness"]["key"], "S-1", "{rows}");
    let cells = json!(["S-1", "Volkswagen", "2021-05", ""]);
    assert_eq!(rows[0]["source"]["cells"], cells);
    assert_eq!(rows[1]["source"]["line"], 3);
    assert!(rows[1]["problem"].is_object() && rows[1]["source"]["faults"].is_array());

    let request = Request::get(format!("/v1/{name}/results.xlsx"))
        .header("authorization", env.token(&["gateway.read"]))
        .body(Body::empty());
    let response = env.send(request.unwrap()).await;
    let mut workbook = Xlsx::new(Cursor::new(response.into_body())).unwrap();
    let sheet = workbook.worksheet_range("Cars").unwrap();
    let makes: Vec<String> = sheet.rows().map(|row| row[3].to_string()).collect();
    assert_eq!(makes, ["Make", "Volkswagen", "Toyota"]);
}

#[tokio::test]
async fn multipart_upload_takes_file_name_and_markets_from_the_form() {
    let env = test_env(healthy_fakes()).await;
    let form = format!(
        "--b\r\ncontent-disposition: form-data; name=\"markets\"\r\n\r\nKE\r\n\
         --b\r\ncontent-disposition: form-data; name=\"file\"; filename=\"cars.csv\"\r\n\r\n{LIST}\r\n--b--\r\n"
    );

    let content_type = ("content-type", "multipart/form-data; boundary=b");
    let (status, job) = upload_list(&env, "", content_type, form.into()).await;

    assert_eq!(status, 200, "{job}");
    assert_eq!(job["rows"], "2");
    assert_eq!(job["markets"], json!(["KE"]));
    assert_eq!(job["list"]["name"], "cars.csv");
}

#[tokio::test]
async fn multipart_upload_is_read_with_capitals_and_a_file_name_in_gbk() {
    let env = test_env(healthy_fakes()).await;
    let form: [&[u8]; 4] = [
        b"--b\r\nContent-Disposition: Form-Data; Name=markets\r\n\r\nKE\r\n",
        b"--b\r\nContent-Disposition: Form-Data; Name=list; FileName=\"\xb3\xb5.csv\"\r\n\r\n",
        LIST.as_bytes(),
        b"\r\n--b--\r\n",
    ];

    let content_type = ("content-type", "Multipart/Form-Data; Boundary=b");
    let (status, job) = upload_list(&env, "", content_type, form.concat()).await;

    assert_eq!(status, 200, "{job}");
    assert_eq!(job["markets"], json!(["KE"]));
    assert_eq!(job["list"]["name"], "车.csv");
}

#[tokio::test]
async fn feed_in_xml_is_uploaded_with_its_own_content_type() {
    let env = test_env(healthy_fakes()).await;
    let feed = "<cars><car><make>Toyota</make></car><car><make>Kia</make></car></cars>";

    let content_type = ("content-type", "application/xml");
    let (status, job) = upload_list(&env, "markets=KE", content_type, feed.into()).await;

    assert_eq!(status, 200, "{job}");
    assert_eq!(job["rows"], "2");
}

#[tokio::test]
async fn compressed_upload_that_is_corrupt_or_too_large_when_decompressed_is_refused() {
    let env = test_env(healthy_fakes()).await;
    let mut encoder = zstd::Encoder::new(Vec::new(), 1).unwrap();
    encoder.write_all(&vec![b'a'; 51 << 20]).unwrap();

    let zstd = ("content-encoding", "zstd");
    let (too_large, _) = upload_list(&env, "", zstd, encoder.finish().unwrap()).await;
    let (damaged, _) = upload_list(&env, "", zstd, LIST.into()).await;

    assert_eq!((too_large, damaged), (413, 400));
}

#[tokio::test]
async fn facts_route_lists_each_fact_with_its_type_and_allowed_values() {
    let env = test_env(healthy_fakes()).await;

    let (status, response) = env.json("GET", "/v1/facts", "").await;

    assert_eq!(status, 200, "{response}");
    let mut facts = response["facts"].as_array().unwrap().iter();
    let steering = facts.find(|fact| fact["name"] == "vehicle.steering");
    assert_eq!(steering.unwrap()["type"], "code");
    assert_eq!(steering.unwrap()["values"][0]["value"], "LHD");
}
