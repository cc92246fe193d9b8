//! From a file to a workbook: `POST /v1/lists:check` and `GET /v1/readinessJobs/{job}/results.xlsx`.
//!
//! Both call the service ExportReadiness as any client does, so that its access rules and the audit log apply.

use std::time::Duration;

use futures::{StreamExt as _, stream};
use http::request::Parts;
use http::{Method, Response, header};
use http_body_util::Full;
use prost::Message as _;
use prost_reflect::DynamicMessage;
use serde_json::{Value, json};
use tokio::sync::Semaphore;
use tokio::time::Instant;
use tongguan_access::Access;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::check_list_request::Part;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_language::{Language, text};
use tongguan_lists::MAX_BYTES;
use tongguan_results::{AnsweredCar, AnsweredList, answers_workbook};
use tongguan_rpc::{Body, Channel, Routes, Violations};
use tonic::metadata::MetadataMap;
use tonic::{Request, Status};

use super::caller::authenticate_with_scope;
use super::failure::error_response_schema;
use super::lists::{list_options_from_parameters, openapi_file_body, openapi_option_parameters};
use super::response::{response_with_content_type, set_header, with_header};
use super::rest::{forwarded_headers, json_response};
use super::text::join_paragraph_lines;
use super::upload::{UploadedFile, receive_file};
use crate::readiness::wire::lists::MAX_FILE_NAME_LENGTH;
use crate::readiness::wire::lists::reading::truncate_text;
use crate::{Error, SERVICES};

const CHECK_PATH: &str = "/v1/lists:check";
const WORKBOOK_PATH: &str = "/v1/readinessJobs/{job}/results.xlsx";
const WORKBOOK_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Size in bytes of one message to the service.
const CHUNK_BYTES: usize = 256 * 1024;
/// How long a request for a workbook waits for a running job.
const JOB_TIMEOUT: Duration = Duration::from_secs(20);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum number of cells of a workbook, which is built in memory.
const MAX_CELLS: u64 = 4_000_000;

/// An error repeats at most this many characters of an unknown parameter.
const MAX_QUOTED_NAME_LENGTH: usize = 40;

/// Limits the memory of all workbooks that this process builds.
static WORKBOOK_PERMITS: Semaphore = Semaphore::const_new(2);

pub(super) fn is_list_check_request(parts: &Parts) -> bool {
    parts.method == Method::POST && parts.uri.path() == CHECK_PATH
}

/// Returns the job whose workbook a request asks for.
pub(super) fn job_id_in_workbook_path(parts: &Parts) -> Option<&str> {
    let rest = parts.uri.path().strip_prefix("/v1/readinessJobs/")?;
    let job = rest.strip_suffix("/results.xlsx")?;
    (parts.method == Method::GET).then_some(job)
}

fn readiness_client(routes: &Routes) -> Result<ExportReadinessClient<Channel>, Error> {
    let channel = routes.get(SERVICES[0]).ok_or(Error::NotServed)?;
    Ok(ExportReadinessClient::new(channel.clone()))
}

fn grpc_request_with_forwarded_headers<M>(parts: &Parts, message: M) -> Request<M> {
    let mut request = Request::new(message);
    *request.metadata_mut() = MetadataMap::from_headers(forwarded_headers(&parts.headers));
    request
}

/// Starts a job for the list in the body.
pub(super) async fn start_job_for_uploaded_list(
    access: &Access,
    routes: &Routes,
    mut parts: Parts,
    body: Body,
) -> Result<Response<Body>, Status> {
    // The service checks the scope too, but only after the file was received and unpacked.
    authenticate_with_scope(access, &parts, "gateway.write")?;
    let file = receive_file(&mut parts, body, MAX_BYTES as usize).await?;

    let mut contents = vec![Part::Header(build_check_list_header(&parts, &file)?)];
    let chunks = file.bytes.chunks(CHUNK_BYTES);
    contents.extend(chunks.map(|chunk| Part::Chunk(file.bytes.slice_ref(chunk))));
    let messages: Vec<_> = contents
        .into_iter()
        .map(|part| pb::CheckListRequest { part: Some(part) })
        .collect();

    let request = grpc_request_with_forwarded_headers(&parts, stream::iter(messages));
    let job = readiness_client(routes)?
        .check_list(request)
        .await?
        .into_inner();

    let message = tongguan_api::descriptors()
        .get_message_by_name("tongguan.gateway.v1.ReadinessJob")
        .and_then(|kind| DynamicMessage::decode(kind, job.encode_to_vec().as_slice()).ok())
        .ok_or_else(|| Status::internal("the job cannot be written as JSON"))?;
    let mut response = json_response(&message);
    let location = format!("/v1/{}", job.name);
    set_header(response.headers_mut(), header::LOCATION, location);
    Ok(response)
}

/// Builds the first message of a `CheckList` upload from the parameters of the HTTP request. An unknown parameter is refused.
fn build_check_list_header(
    parts: &Parts,
    file: &UploadedFile,
) -> Result<pb::CheckListHeader, Status> {
    let key = parts
        .headers
        .get("idempotency-key")
        .map(|key| String::from_utf8_lossy(key.as_bytes()).into_owned());
    let mut header = pb::CheckListHeader {
        request_id: key.unwrap_or_default(),
        name: truncate_text(&file.name, MAX_FILE_NAME_LENGTH - 1),
        size: file.bytes.len() as u64,
        options: list_options_from_parameters(&file.parameters),
        ..pb::CheckListHeader::default()
    };

    let mut violations = Violations::default();
    for (name, value) in &file.parameters {
        match name.as_str() {
            "markets" | "market" => {
                let codes = value.split([',', ' ']).filter(|code| !code.is_empty());
                header.markets.extend(codes.map(str::to_ascii_uppercase));
            }
            "language" => header.language.clone_from(value),
            "name" => header.name.clone_from(value),
            option if tongguan_lists::Options::NAMES.contains(&option) => {}
            unknown => violations.add(
                truncate_text(unknown, MAX_QUOTED_NAME_LENGTH),
                "is no parameter; use markets, language, name, key, column, unit or default",
            ),
        }
    }
    violations.finish()?;
    Ok(header)
}

/// Waits for a job to end, and returns its results as an Excel workbook. More than [`MAX_CELLS`] cells must be fetched in
/// parts.
pub(super) async fn serve_results_workbook(
    routes: &Routes,
    parts: &Parts,
) -> Result<Response<Body>, Status> {
    const COLUMNS_PER_MARKET: usize = 5;
    const FIXED_COLUMNS: usize = 10;

    let mut request = parse_results_request(parts)?;
    let job = wait_for_job_to_end(routes, parts, &request.job).await?;
    let list = job.list.unwrap_or_default();

    let columns =
        (list.headings.len() + COLUMNS_PER_MARKET * job.markets.len() + FIXED_COLUMNS) as u64;
    let mut rows = job.rows_done.saturating_sub(request.first_row);
    // 0 means that the caller set no limit.
    if request.max_rows > 0 {
        rows = rows.min(request.max_rows);
    }
    let mut violations = Violations::default();
    violations.check(rows * columns <= MAX_CELLS, "maxRows", || {
        let max_rows = MAX_CELLS / columns;
        format!("a workbook of this job holds {max_rows} rows; fetch it in parts with firstRow and maxRows")
    });
    let language: Option<Language> = violations.optional_parse("language", &request.language);
    violations.finish()?;

    let language = language.or(list.language.parse().ok()).unwrap_or_default();
    language.code().clone_into(&mut request.language);

    let permit = WORKBOOK_PERMITS.acquire().await;
    let request = grpc_request_with_forwarded_headers(parts, request);
    let mut results = readiness_client(routes)?
        .read_readiness_results(request)
        .await?
        .into_inner();
    let mut cars = Vec::new();
    while let Some(row) = results.next().await {
        cars.push(result_row_to_workbook_row(row?));
    }

    let mut notes = list.notes;
    // A job that has ended with unchecked rows was cancelled.
    if job.rows_done < job.rows {
        notes.insert(0, text!(language, "gateway-job-cancelled").to_owned());
    }
    let answered = AnsweredList {
        headings: list.headings,
        notes,
        cars,
        price_view: None,
    };
    let write_workbook = move || {
        let _permit = permit;
        answers_workbook(&answered, language)
    };
    let bytes = tokio::task::spawn_blocking(write_workbook)
        .await
        .map_err(|_| Error::Interrupted)?
        .map_err(|error| Status::internal(format!("the workbook cannot be written: {error}")))?;

    let response = response_with_content_type(WORKBOOK_TYPE, Body::new(Full::from(bytes)));
    let disposition = "attachment; filename=\"answers.xlsx\"";
    let response = with_header(response, header::CONTENT_DISPOSITION, disposition);
    Ok(with_header(response, header::CACHE_CONTROL, "no-store"))
}

fn parse_results_request(parts: &Parts) -> Result<pb::ReadReadinessResultsRequest, Status> {
    let mut request = pb::ReadReadinessResultsRequest {
        job: job_id_in_workbook_path(parts)
            .unwrap_or_default()
            .to_owned(),
        short: true,
        cells: true,
        unabridged: true,
        ..Default::default()
    };

    let mut violations = Violations::default();
    let query = parts.uri.query().unwrap_or_default();
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match &*name {
            "language" => request.language = value.into_owned(),
            "firstRow" | "first_row" => {
                request.first_row = violations.parse(&name, &value).unwrap_or_default();
            }
            "maxRows" | "max_rows" => {
                request.max_rows = violations.parse(&name, &value).unwrap_or_default();
            }
            unknown => violations.add(
                truncate_text(unknown, MAX_QUOTED_NAME_LENGTH),
                "is no parameter; use language, firstRow or maxRows",
            ),
        }
    }
    violations.finish()?;
    Ok(request)
}

/// Polls a job until it has ended. Fails with its progress if it still runs after [`JOB_TIMEOUT`].
async fn wait_for_job_to_end(
    routes: &Routes,
    parts: &Parts,
    job_id: &str,
) -> Result<pb::ReadinessJob, Status> {
    let deadline = Instant::now() + JOB_TIMEOUT;
    loop {
        let request = grpc_request_with_forwarded_headers(
            parts,
            pb::GetReadinessJobRequest {
                job: job_id.to_owned(),
            },
        );
        let job = readiness_client(routes)?
            .get_readiness_job(request)
            .await?
            .into_inner();
        if job
            .operation
            .as_ref()
            .is_some_and(|operation| operation.done)
        {
            return Ok(job);
        }

        if Instant::now() >= deadline {
            return Err(Status::from(Error::JobRunning {
                done: job.rows_done,
                rows: job.rows,
            }));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Converts a result of a job to a row of the workbook. A refused car gets the faults of its cells, or else the text of the
/// error.
fn result_row_to_workbook_row(row: pb::ReadinessRow) -> AnsweredCar {
    let readiness = row.readiness.unwrap_or_default();
    let source = row.source.unwrap_or_else(|| pb::ListRow {
        line: row.row as u32 + 1,
        ..pb::ListRow::default()
    });

    let answer = match row.problem {
        None => Ok(readiness.answer.unwrap_or_default()),
        Some(_) if !source.faults.is_empty() => Err(source.faults.join("\n")),
        Some(problem) => {
            let details = problem
                .field_violations
                .iter()
                .map(|violation| format!("{}: {}", violation.field, violation.description));
            let lines: Vec<String> = [problem.message].into_iter().chain(details).collect();
            Err(lines.join("\n"))
        }
    };

    AnsweredCar {
        line: source.line.into(),
        key: if readiness.key.is_empty() {
            readiness.vin
        } else {
            readiness.key
        },
        name: source.name,
        cells: source.cells,
        notes: source.notes,
        derived: source.derived,
        answer,
    }
}

/// OpenAPI entries of the paths, which are not methods of a service.
pub(crate) fn openapi_paths() -> [(String, Value); 2] {
    let query = |name: &str, kind: &str, description: &str| json!({ "name": name, "in": "query", "schema": { "type": kind }, "description": description });

    let mut parameters = openapi_option_parameters();
    parameters.push(query("markets", "string", "Market codes, such as `RU,KZ`."));
    parameters.push(query("name", "string", "Name of the file."));
    let check = json!({ "post": {
        "operationId": "checkCarList",
        "tags": ["ExportReadiness"],
        "summary": "Starts a job that checks every car of a list.",
        "description": join_paragraph_lines(include_str!("list_jobs/check-list.md")),
        "x-scope": "gateway.write",
        "parameters": parameters,
        "requestBody": openapi_file_body(),
        "responses": {
            "200": { "description": "The job.", "content": { "application/json": { "schema": {
                "$ref": "#/components/schemas/tongguan.gateway.v1.ReadinessJob",
            }}}},
            "default": error_response_schema(),
        },
    }});

    let workbook = json!({ "get": {
        "operationId": "getJobWorkbook",
        "tags": ["ExportReadiness"],
        "summary": "Reads the results of a job as a workbook.",
        "description": join_paragraph_lines(include_str!("list_jobs/job-workbook.md")),
        "x-scope": "gateway.read",
        "parameters": [
            { "name": "job", "in": "path", "required": true, "schema": { "type": "string", "format": "uuid" }, "description": "The job." },
            query("language", "string", "en, zh or ru; by default that of the list."),
            query("firstRow", "integer", "Number of the first row, counted from 0."),
            query("maxRows", "integer", "Maximum number of rows. A workbook holds four million cells."),
        ],
        "responses": {
            "200": { "description": "The workbook.", "content": {
                WORKBOOK_TYPE: { "schema": { "type": "string", "format": "binary" } },
            }},
            "default": error_response_schema(),
        },
    }});

    [
        (CHECK_PATH.to_owned(), check),
        (WORKBOOK_PATH.to_owned(), workbook),
    ]
}
