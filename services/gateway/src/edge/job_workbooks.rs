//! The results of a job as a workbook: `GET /v1/readinessJobs/{job}/results.xlsx`, and with a cost sheet `POST …/prices.xlsx`.
//!
//! Both call the service ExportReadiness as any client does, so that its access rules and the audit log apply.

mod writing;

use std::time::Duration;

use http::request::Parts;
use http::{Method, Response, header};
use serde_json::{Value, json};
use tokio::sync::Semaphore;
use tokio::time::Instant;
use tongguan_access::Access;
use tongguan_answer::PriceView;
use tongguan_api::common::v1::CostSheet;
use tongguan_api::gateway::v1 as pb;
use tongguan_language::{Language, text};
use tongguan_lists::CheckedCostSheet;
use tongguan_rpc::{Body, Routes, Violations, run_blocking};
use tongguan_vocabulary::FieldFault;
use tonic::{Status, Streaming};

use self::writing::{wait_or_defer, write_workbook};
use super::caller::authenticate_with_scope;
use super::failure::error_response_schema;
use super::list_jobs::{
    MAX_QUOTED_NAME_LENGTH, grpc_request_with_forwarded_headers, readiness_client,
};
use super::lists::openapi_file_body;
use super::response::WORKBOOK_TYPE;
use super::response::{response_with_content_type, with_header};
use super::text::join_paragraph_lines;
use super::upload::receive_file;
use crate::Error;
use crate::readiness::wire::lists::reading::truncate_text;

const RESULTS_PATH: &str = "/v1/readinessJobs/{job}/results.xlsx";
const PRICES_PATH: &str = "/v1/readinessJobs/{job}/prices.xlsx";

/// How long a request for a workbook waits for a running job.
const JOB_TIMEOUT: Duration = Duration::from_secs(20);
/// The server ends a request that has no response after about a minute.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(55);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum number of cells of a workbook.
const MAX_CELLS: u64 = 4_000_000;
/// Maximum size of a body with a cost sheet. The service has the limit of the sheet itself.
const MAX_BODY_BYTES: usize = 2 * tongguan_lists::MAX_COST_SHEET_BYTES;

/// Limits how many workbooks this process writes at a time.
static WORKBOOK_PERMITS: Semaphore = Semaphore::const_new(2);

/// Returns the job whose workbook a request asks for.
pub(super) fn job_id_in_workbook_path(parts: &Parts) -> Option<&str> {
    let rest = parts.uri.path().strip_prefix("/v1/readinessJobs/")?;
    match parts.method {
        Method::GET => rest.strip_suffix("/results.xlsx"),
        Method::POST => rest.strip_suffix("/prices.xlsx"),
        _ => None,
    }
}

pub(super) fn is_price_workbook_request(parts: &Parts) -> bool {
    parts.method == Method::POST && job_id_in_workbook_path(parts).is_some()
}

/// A request for a workbook.
#[derive(Default)]
struct WorkbookRequest {
    job: String,
    language: Option<Language>,
    first_row: u64,
    /// 0 means no limit.
    max_rows: u64,
    costs: Option<CostSheet>,
}

/// Waits for a job to end, and returns its results as an Excel workbook.
pub(super) async fn serve_workbook(
    access: &Access,
    routes: &Routes,
    mut parts: Parts,
    body: Body,
) -> Result<Response<Body>, Status> {
    let respond_by = Instant::now() + RESPONSE_TIMEOUT;
    let request = receive_request(access, &mut parts, body).await?;
    let job = wait_for_job_to_end(routes, &parts, &request.job).await?;
    check_size(&request, &job, count_cost_columns(&request).await?)?;

    let mut list = job.list.unwrap_or_default();
    let language = request
        .language
        .or(list.language.parse().ok())
        .unwrap_or_default();
    let price_view = request
        .costs
        .as_ref()
        .map(|costs| PriceView::of(costs.seller));

    // A job that has ended with unchecked rows was cancelled.
    if job.rows_done < job.rows {
        list.notes
            .insert(0, text!(language, "gateway-job-cancelled").to_owned());
    }

    let routes = routes.clone();
    let writing = async move {
        let permit = WORKBOOK_PERMITS
            .acquire()
            .await
            .map_err(|_| Error::Interrupted)?;
        let rows = stream_rows(&routes, &parts, request, language).await?;
        write_workbook(rows, list, language, price_view, permit).await
    };
    let file = wait_or_defer(
        Box::pin(writing),
        respond_by.saturating_duration_since(Instant::now()),
    )
    .await?;

    let disposition = match price_view {
        Some(PriceView::Buyer) => "attachment; filename=\"prices.xlsx\"",
        Some(PriceView::Seller) => "attachment; filename=\"internal-costs-and-margins.xlsx\"",
        None => "attachment; filename=\"answers.xlsx\"",
    };
    let mut response = response_with_content_type(WORKBOOK_TYPE, file.body);
    if let Some(length) = file.length {
        response
            .headers_mut()
            .insert(header::CONTENT_LENGTH, length.into());
    }
    let response = with_header(response, header::CONTENT_DISPOSITION, disposition);
    Ok(with_header(response, header::CACHE_CONTROL, "no-store"))
}

/// Reads the parameters, and the cost sheet of a request for prices. An unknown parameter is refused.
async fn receive_request(
    access: &Access,
    parts: &mut Parts,
    body: Body,
) -> Result<WorkbookRequest, Status> {
    let mut request = WorkbookRequest {
        job: job_id_in_workbook_path(parts)
            .unwrap_or_default()
            .to_owned(),
        ..WorkbookRequest::default()
    };

    let parameters = if is_price_workbook_request(parts) {
        // The service checks the scope too, but only after the file was received and unpacked.
        authenticate_with_scope(access, parts, "gateway.read")?;
        let file = receive_file(parts, body, MAX_BODY_BYTES).await?;
        request.costs = Some(CostSheet {
            file: file.bytes,
            ..CostSheet::default()
        });
        file.parameters
    } else {
        let query = parts.uri.query().unwrap_or_default();
        form_urlencoded::parse(query.as_bytes())
            .into_owned()
            .collect()
    };

    let mut violations = Violations::default();
    for (name, value) in &parameters {
        match (name.as_str(), &mut request.costs) {
            ("language", _) => request.language = violations.optional_parse(name, value),
            ("firstRow" | "first_row", _) => {
                request.first_row = violations.parse(name, value).unwrap_or_default();
            }
            ("maxRows" | "max_rows", _) => {
                request.max_rows = violations.parse(name, value).unwrap_or_default();
            }
            ("seller", Some(costs)) => {
                costs.seller = violations.parse(name, value).unwrap_or_default();
            }
            (unknown, costs) => violations.add(
                truncate_text(unknown, MAX_QUOTED_NAME_LENGTH),
                FieldFault::unknown_field(match costs {
                    Some(_) => "is no parameter; use seller, language, firstRow or maxRows",
                    None => "is no parameter; use language, firstRow or maxRows",
                }),
            ),
        }
    }
    violations.finish()?;
    Ok(request)
}

/// The most costs that a row of the seller's workbook has. A faulty sheet has none: the service refuses it.
async fn count_cost_columns(request: &WorkbookRequest) -> Result<usize, Error> {
    let Some(costs) = request.costs.clone().filter(|costs| costs.seller) else {
        return Ok(0);
    };

    let count = move || {
        let checked = CheckedCostSheet::from_file(&costs.file, Language::default()).ok()?;
        checked
            .sheet
            .routes
            .iter()
            .map(|route| route.lines.len())
            .max()
    };
    let columns = run_blocking(count).await;
    Ok(columns.unwrap_or_default())
}

/// Refuses a workbook of more than [`MAX_CELLS`] cells, which must be fetched in parts.
fn check_size(
    request: &WorkbookRequest,
    job: &pb::ReadinessJob,
    cost_columns: usize,
) -> Result<(), Status> {
    const COLUMNS_PER_MARKET: usize = 5;
    /// A market has a row of prices for each kind of buyer.
    const BUYERS: usize = 2;
    const PRICE_COLUMNS: usize = 20;
    const FIXED_COLUMNS: usize = 10;

    let headings = job.list.as_ref().map_or(0, |list| list.headings.len());
    let cells_per_market = match request.costs {
        Some(_) => COLUMNS_PER_MARKET + BUYERS * (PRICE_COLUMNS + cost_columns),
        None => COLUMNS_PER_MARKET,
    };
    let cells_per_car = (headings + cells_per_market * job.markets.len() + FIXED_COLUMNS) as u64;

    let mut rows = job.rows_done.saturating_sub(request.first_row);
    if request.max_rows > 0 {
        rows = rows.min(request.max_rows);
    }

    let mut violations = Violations::default();
    violations.check(rows * cells_per_car <= MAX_CELLS, "maxRows", || {
        let max_rows = MAX_CELLS / cells_per_car;
        FieldFault::too_large(
            max_rows,
            format!("a workbook of this job holds {max_rows} rows; fetch it in parts with firstRow and maxRows"),
        )
    });
    Ok(violations.finish()?)
}

async fn stream_rows(
    routes: &Routes,
    parts: &Parts,
    request: WorkbookRequest,
    language: Language,
) -> Result<Streaming<pb::ReadinessRow>, Status> {
    let WorkbookRequest {
        job,
        first_row,
        max_rows,
        costs,
        ..
    } = request;
    let language = language.code().to_owned();
    let mut client = readiness_client(routes)?;

    let response = if costs.is_some() {
        let message = pb::PriceReadinessResultsRequest {
            job,
            costs,
            language,
            first_row,
            max_rows,
        };
        let request = grpc_request_with_forwarded_headers(parts, message);
        client.price_readiness_results(request).await?
    } else {
        let message = pb::ReadReadinessResultsRequest {
            job,
            first_row,
            short: true,
            language,
            max_rows,
            cells: true,
        };
        let request = grpc_request_with_forwarded_headers(parts, message);
        client.read_readiness_results(request).await?
    };
    Ok(response.into_inner())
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

/// OpenAPI entries of the paths, which are not methods of a service.
pub(crate) fn openapi_paths() -> [(String, Value); 2] {
    let query = |name: &str, kind: &str, description: &str| json!({ "name": name, "in": "query", "schema": { "type": kind }, "description": description });

    let mut parameters = vec![
        json!({ "name": "job", "in": "path", "required": true, "schema": { "type": "string", "format": "uuid" }, "description": "The job." }),
        query(
            "language",
            "string",
            "en, zh or ru; by default that of the list.",
        ),
        query(
            "firstRow",
            "integer",
            "Number of the first row, counted from 0.",
        ),
        query(
            "maxRows",
            "integer",
            "Maximum number of rows. A workbook holds four million cells.",
        ),
    ];
    let responses = json!({
        "200": { "description": "The workbook.", "content": {
            WORKBOOK_TYPE: { "schema": { "type": "string", "format": "binary" } },
        }},
        "default": error_response_schema(),
    });

    let results = json!({ "get": {
        "operationId": "getJobWorkbook",
        "tags": ["ExportReadiness"],
        "summary": "Reads the results of a job as a workbook.",
        "description": join_paragraph_lines(include_str!("list_jobs/job-workbook.md")),
        "x-scope": "gateway.read",
        "parameters": parameters,
        "responses": responses,
    }});

    parameters.push(query(
        "seller",
        "boolean",
        "If true, the workbook also has the list's rows, the purchase price and every cost.",
    ));
    let prices = json!({ "post": {
        "operationId": "priceJobWorkbook",
        "tags": ["ExportReadiness"],
        "summary": "Prices the cars of a job with a cost sheet, as a workbook.",
        "description": join_paragraph_lines(include_str!("list_jobs/price-workbook.md")),
        "x-scope": "gateway.read",
        "parameters": parameters,
        "requestBody": openapi_file_body(),
        "responses": responses,
    }});

    [
        (RESULTS_PATH.to_owned(), results),
        (PRICES_PATH.to_owned(), prices),
    ]
}
