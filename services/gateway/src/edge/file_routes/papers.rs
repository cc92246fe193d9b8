//! Generated papers as files over plain HTTP:
//!
//! ```sh
//! curl -OJ "$HOST/v1/licenceBatches/$BATCH/papers/invoice.xlsx"
//! curl -OJ "$HOST/v1/papers/conformity-declaration?caseIds=$CASE"
//! curl -OJ "$HOST/v1/inspections/$INSPECTION/report.pdf"
//! ```

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderValue, Method, Response, header};
use http_body::Frame;
use http_body_util::{Full, StreamBody};
use serde_json::{Value, json};
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_papers_client::ExportPapersClient;
use tongguan_api::clearance::v1::export_papers_server;
use tongguan_api::inspection::v1::inspection_papers_client::InspectionPapersClient;
use tongguan_api::inspection::v1::{PrintInspectionReportRequest, inspection_papers_server};
use tongguan_rpc::{Body, Channel, Routes};
use tonic::Status;

use super::super::failure::{self, error_response_schema};
use super::super::head::was_sent_as_head;
use super::super::response::WORKBOOK_TYPE;
use super::super::rest::MAX_PAPER_FILE_BYTES;
use super::document_files::{query_parameter, stream_file_response};
use super::evidence::{file_response, grpc_request_with_file_timeout};
use super::{openapi_file_response, uploaded_media_types};

const PDF_TYPE: &str = "application/pdf";
const ZIP_TYPE: &str = "application/zip";

/// The file that a path names.
pub(super) enum PaperDownloadRoute<'a> {
    /// A paper or the archive of a batch or a contract, or of the cases in the query if both ids are empty.
    Paper {
        batch_id: &'a str,
        contract_id: &'a str,
        kind: &'a str,
        format: &'a str,
    },
    /// One revision of an issued paper.
    Revision {
        print_number: &'a str,
        format: &'a str,
    },
    Scan {
        print_number: &'a str,
    },
    InspectionReport {
        id: &'a str,
    },
}

impl<'a> PaperDownloadRoute<'a> {
    /// `None` if the path is not one of this module.
    pub(super) fn parse_path(path: &'a str) -> Option<Self> {
        let segments: Vec<&str> = path.strip_prefix("/v1/")?.split('/').collect();
        let mut contract_id = "";
        let (batch_id, rest) = match segments.as_slice() {
            ["paperPrints", print_number, "file"] => return Some(Self::Scan { print_number }),
            ["paperPrints", print_number, name] => {
                let format = name.strip_prefix("paper.")?;
                return Some(Self::Revision {
                    print_number,
                    format,
                });
            }
            ["inspections", id, "report.pdf"] => return Some(Self::InspectionReport { id }),
            ["licenceBatches", batch_id, rest @ ..] if !batch_id.is_empty() => (*batch_id, rest),
            ["contracts", id, rest @ ..] if !id.is_empty() => {
                contract_id = id;
                ("", rest)
            }
            rest => ("", rest),
        };

        // The archive holds all kinds of papers, so its kind is empty. A name without an extension means PDF.
        let (kind, format) = match rest {
            ["papers.zip"] => ("", "zip"),
            ["papers", name] => name.split_once('.').unwrap_or((*name, "pdf")),
            _ => return None,
        };
        Some(Self::Paper {
            batch_id,
            contract_id,
            kind,
            format,
        })
    }
}

/// Returns the file that the route names: a generated export document, its stamped scan, or an inspection report.
pub(super) async fn serve_paper_download(
    routes: &Routes,
    route: PaperDownloadRoute<'_>,
    parts: &Parts,
) -> Response<Body> {
    if parts.method != Method::GET {
        return failure::method_not_allowed("use GET to download a paper", "GET");
    }

    failure::unwrap_or_error_response(match route {
        PaperDownloadRoute::Paper {
            batch_id,
            contract_id,
            kind,
            format,
        } => {
            let request = pb::PrintPaperRequest {
                batch_id: batch_id.to_owned(),
                contract_id: contract_id.to_owned(),
                case_ids: case_ids_in_query(parts),
                kind: kind.to_owned(),
                format: format.to_owned(),
                language: query_parameter(parts, &["language"]),
                manufacturer: query_parameter(parts, &["manufacturer"]),
                validate_only: was_sent_as_head(parts),
                preview: is_switched_on(parts, &["preview"]),
            };
            download_paper(routes, parts, request).await
        }
        PaperDownloadRoute::Revision {
            print_number,
            format,
        } => {
            let request = pb::DownloadIssuedPaperRequest {
                print_number: print_number.to_owned(),
                format: format.to_owned(),
                language: query_parameter(parts, &["language"]),
            };
            download_revision(routes, parts, request).await
        }
        PaperDownloadRoute::Scan { print_number } => {
            download_scan(routes, parts, print_number).await
        }
        PaperDownloadRoute::InspectionReport { id } => {
            download_inspection_report(routes, parts, id).await
        }
    })
}

async fn download_paper(
    routes: &Routes,
    parts: &Parts,
    request: pb::PrintPaperRequest,
) -> Result<Response<Body>, Status> {
    let has_content = !request.validate_only;
    let file = papers_client(routes)?
        .print_paper(grpc_request_with_file_timeout(parts, request))
        .await?
        .into_inner();

    let mut response = attachment_response(&file.file_name, file.media_type, file.content);
    if !has_content {
        // A stream has no known length, so the response does not claim that the file is empty.
        response.headers_mut().remove(header::CONTENT_LENGTH);
        let nothing = futures::stream::empty::<Result<Frame<Bytes>, Status>>();
        *response.body_mut() = Body::new(StreamBody::new(nothing));
    }
    Ok(response)
}

async fn download_revision(
    routes: &Routes,
    parts: &Parts,
    request: pb::DownloadIssuedPaperRequest,
) -> Result<Response<Body>, Status> {
    let file = papers_client(routes)?
        .download_issued_paper(grpc_request_with_file_timeout(parts, request))
        .await?
        .into_inner();
    Ok(attachment_response(
        &file.file_name,
        file.media_type,
        file.content,
    ))
}

async fn download_scan(
    routes: &Routes,
    parts: &Parts,
    print_number: &str,
) -> Result<Response<Body>, Status> {
    let mut client = papers_client(routes)?;
    let request = pb::ReadPaperScanRequest {
        print_number: print_number.to_owned(),
        purpose: query_parameter(parts, &["purpose"]),
    };

    let messages = client
        .read_paper_scan(grpc_request_with_file_timeout(parts, request))
        .await?;
    stream_file_response(messages.into_inner()).await
}

async fn download_inspection_report(
    routes: &Routes,
    parts: &Parts,
    inspection_id: &str,
) -> Result<Response<Body>, Status> {
    let channel = channel_for_service(routes, inspection_papers_server::SERVICE_NAME)?;
    let mut client =
        InspectionPapersClient::new(channel).max_decoding_message_size(MAX_PAPER_FILE_BYTES);
    let request = PrintInspectionReportRequest {
        id: inspection_id.to_owned(),
    };

    let file = client
        .print_inspection_report(grpc_request_with_file_timeout(parts, request))
        .await?
        .into_inner();
    Ok(attachment_response(
        &file.file_name,
        file.media_type,
        file.content,
    ))
}

fn papers_client(routes: &Routes) -> Result<ExportPapersClient<Channel>, Status> {
    let channel = channel_for_service(routes, export_papers_server::SERVICE_NAME)?;
    Ok(ExportPapersClient::new(channel).max_decoding_message_size(MAX_PAPER_FILE_BYTES))
}

/// Reads a switch that prevents an issue. A number cannot be taken back, so a doubtful value counts as true.
fn is_switched_on(parts: &Parts, names: &[&str]) -> bool {
    !matches!(query_parameter(parts, names).as_str(), "" | "false" | "0")
}

fn channel_for_service(routes: &Routes, service: &str) -> Result<Channel, Status> {
    routes
        .get(service)
        .cloned()
        .ok_or_else(|| Status::unavailable("papers are not served here"))
}

/// The ids in all parameters `caseIds`. One parameter can hold several, separated by commas.
fn case_ids_in_query(parts: &Parts) -> Vec<String> {
    let mut ids = Vec::new();
    for (name, value) in form_urlencoded::parse(parts.uri.query().unwrap_or_default().as_bytes()) {
        if name == "caseIds" || name == "case_ids" {
            ids.extend(value.split(',').map(str::to_owned));
        }
    }
    ids
}

/// Returns a file for download. The services make file names of ASCII letters, digits and dashes, so they need no escaping.
fn attachment_response(file_name: &str, media_type: String, content: Bytes) -> Response<Body> {
    let mut response = file_response(
        media_type,
        content.len() as u64,
        Body::new(Full::new(content)),
    );
    if let Ok(disposition) = HeaderValue::try_from(format!("attachment; filename=\"{file_name}\""))
    {
        response
            .headers_mut()
            .insert(header::CONTENT_DISPOSITION, disposition);
    }
    response
}

/// The OpenAPI entries of the paths.
pub(super) fn openapi_paths() -> Vec<(String, Value)> {
    let batch = openapi_string_parameter("batchId", "path", "ID of the licence batch.");
    let contract = openapi_string_parameter("contractId", "path", "ID of the contract.");
    let contract_kind = openapi_string_parameter(
        "kind",
        "path",
        "`sales-contract` for the PDF, or `sales-contract.xlsx` for the workbook.",
    );
    let cases = json!({
        "name": "caseIds", "in": "query", "required": true, "schema": { "type": "array", "items": { "type": "string" } },
        "description": "IDs of at most 100 cases of one exporter.",
    });
    let kind = openapi_string_parameter(
        "kind",
        "path",
        "Kind of paper, such as `invoice`, for the PDF. With the ending `.xlsx` for the workbook.",
    );
    let language = openapi_string_parameter(
        "language",
        "query",
        "Language beside the Chinese: `en` or `ru`. By default, the destination decides.",
    );
    let maker = openapi_string_parameter(
        "manufacturer",
        "query",
        "Manufacturer of an after-sales confirmation, if there are several.",
    );
    let preview = json!({
        "name": "preview", "in": "query", "required": false, "schema": { "type": "boolean" },
        "description": "If true, the paper has today's values, and is a draft unless it was issued with them. No print is logged.",
    });
    let print_number = openapi_string_parameter(
        "printNumber",
        "path",
        "Print number at the foot of the paper.",
    );
    let purpose = openapi_string_parameter(
        "purpose",
        "query",
        "Purpose of the read, at most 200 characters.",
    );

    let download = |id: &str, summary: &str, media_types: &[&str], parameters: Value| {
        openapi_download_path_item(
            id,
            "ExportPapers",
            "clearance.read",
            summary,
            media_types,
            parameters,
        )
    };
    let report = openapi_download_path_item(
        "getInspectionReportFile",
        "InspectionPapers",
        "inspection.read",
        "Returns the printable report of an inspection as a PDF.",
        &[PDF_TYPE],
        json!([openapi_string_parameter(
            "id",
            "path",
            "ID of the inspection."
        )]),
    );

    let paths = [
        (
            "/v1/licenceBatches/{batchId}/papers/{kind}",
            download(
                "getBatchPaper",
                "Returns a paper of a licence batch, as `PrintPaper` does.",
                &[PDF_TYPE, WORKBOOK_TYPE],
                json!([batch, kind, language, maker, preview]),
            ),
        ),
        (
            "/v1/licenceBatches/{batchId}/papers.zip",
            download(
                "getBatchPapers",
                "Returns all ready papers of a licence batch as a ZIP.",
                &[ZIP_TYPE],
                json!([batch, language, preview]),
            ),
        ),
        (
            "/v1/contracts/{contractId}/papers/{kind}",
            download(
                "getContractPaper",
                "Returns the sales contract of a contract, as `PrintPaper` does.",
                &[PDF_TYPE, WORKBOOK_TYPE],
                json!([contract, contract_kind, language, preview]),
            ),
        ),
        (
            "/v1/papers/{kind}",
            download(
                "getPaper",
                "Returns a paper of chosen cases, as `PrintPaper` does.",
                &[PDF_TYPE, WORKBOOK_TYPE],
                json!([kind, cases, language, maker, preview]),
            ),
        ),
        (
            "/v1/papers.zip",
            download(
                "getPapers",
                "Returns all ready papers of chosen cases as a ZIP.",
                &[ZIP_TYPE],
                json!([cases, language, preview]),
            ),
        ),
        (
            "/v1/paperPrints/{printNumber}/file",
            download(
                "getPaperScan",
                "Returns the sealed scan of a printed paper, and records the read.",
                &uploaded_media_types(),
                json!([print_number, purpose]),
            ),
        ),
        ("/v1/inspections/{id}/report.pdf", report),
    ];
    paths
        .into_iter()
        .map(|(path, entry)| (path.to_owned(), entry))
        .chain(openapi_revision_paths(&json!([print_number, language])))
        .collect()
}

fn openapi_revision_paths(parameters: &Value) -> [(String, Value); 2] {
    const SUMMARY: &str = "Returns a revision of an issued paper, as `DownloadIssuedPaper` does.";

    [
        ("pdf", "getIssuedPdf", PDF_TYPE),
        ("xlsx", "getIssuedWorkbook", WORKBOOK_TYPE),
    ]
    .map(|(extension, id, media_type)| {
        (
            format!("/v1/paperPrints/{{printNumber}}/paper.{extension}"),
            openapi_download_path_item(
                id,
                "ExportPapers",
                "clearance.read",
                SUMMARY,
                &[media_type],
                parameters.clone(),
            ),
        )
    })
}

fn openapi_string_parameter(name: &str, location: &str, description: &str) -> Value {
    json!({ "name": name, "in": location, "required": location == "path", "schema": { "type": "string" }, "description": description })
}

fn openapi_download_path_item(
    operation_id: &str,
    service: &str,
    scope: &str,
    summary: &str,
    media_types: &[&str],
    parameters: Value,
) -> Value {
    json!({ "get": {
        "operationId": operation_id, "tags": [service], "summary": summary, "x-scope": scope,
        "description": format!("{summary} Scope: `{scope}`."),
        "parameters": parameters,
        "responses": { "200": openapi_file_response(media_types), "default": error_response_schema() },
    }})
}
