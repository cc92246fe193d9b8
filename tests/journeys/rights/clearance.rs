//! The table of rights of clearance, on a certified case with a batch, a contract and a buyer's link.

use serde_json::{Value, json};

use super::parties::{AGENT, BANK_ACCOUNT, HOLDER_CODE, OWN_CUSTOMS, day, mandate_for};
use super::table::{OFFICERS, OWN_OFFICERS, Row, assert_table_is_complete};
use crate::platform::{AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, Platform, text};

const SERVICES: [&str; 3] = [
    "tongguan.clearance.v1.ExportClearance",
    "tongguan.clearance.v1.ExportTrade",
    "tongguan.clearance.v1.ExportPapers",
];

/// Methods that name no stored record, that stream, or that need a record of another kind. Their own tests check the right.
const ELSEWHERE: [&str; 46] = [
    "ConfirmDocumentFile",
    "ReadDocumentPage",
    "MatchScans",
    "ListUnusedFiles",
    "OpenCase",
    "SaveCompany",
    "CreateContract",
    "ProposeCommodityCodes",
    "RecordExporterStanding",
    "WatchCases",
    "UploadDocumentFile",
    "ReadDocumentFile",
    "EraseDocumentFile",
    "AttachPaperScan",
    "ReadPaperScan",
    "BatchCancelSales",
    "BatchEraseBuyers",
    "VoidPaper",
    "ListIssuedPapers",
    "DownloadIssuedPaper",
    "BatchAttachScans",
    "ListInspectionOrders",
    "CreateSubscription",
    "ListSubscriptions",
    "DeleteSubscription",
    "CheckExportDeclaration",
    "ReserveExportDeclaration",
    "ClearExportDeclaration",
    "CancelExportReservation",
    "RecordDeclarationExit",
    "RecordArrival",
    "TakeBackArrival",
    "ReportImport",
    "ListYoungCars",
    "ListZeroKmCars",
    "ListZeroKmFigures",
    "GetZeroKmShares",
    "ListOverrides",
    "GetStatistics",
    "ListExportFigures",
    "TakeBackLicence",
    // Refused for everybody where an authority works.
    "ReportLicence",
    "CorrectReportedLicence",
    "AmendReportedLicence",
    "CorrectReportedExit",
    "BatchTakeBackExits",
];

const DECLARATION: &str = "940220260000000001";
const HOLDER: &[Person] = &[EXPORTER];
const LICENCE_OFFICERS: &[Person] = &[OWN_OFFICER, AUTHORITY];
const CUSTOMS_OFFICERS: &[Person] = &[OWN_CUSTOMS, CUSTOMS];

/// The paths of the records that the table names.
struct Records {
    case_id: String,
    case: String,
    batch_id: String,
    batch: String,
    certificate: String,
    contract_id: String,
    link_id: String,
    mandate_id: String,
    document_id: String,
}

fn contract() -> Value {
    json!({ "contract": {
        "number": "HT-1", "date": day(2, 5), "destination": "KZ", "currency": "USD",
        "buyer": { "name": "ТОО «Алатау Моторс»", "kind": "company", "purpose": "commercial" },
    } })
}

async fn create_records(platform: &Platform) -> Records {
    platform.appoint(AGENT).await;
    let standing = json!({ "creditState": "CREDIT_STATE_CLEAN", "reason": "checked this year" });
    let standing_path = format!("/v1/exporters/{HOLDER_CODE}/standing");
    platform.post(OWN_OFFICER, &standing_path, standing).await;
    let contract = platform.post(EXPORTER, "/v1/contracts", contract()).await;
    let links = format!("/v1/cars/{}/buyerLinks", platform.case_id);
    let link = platform.post(EXPORTER, &links, json!({})).await;

    let case = platform.case().await;
    let batch_id = text(&case["batchId"]).to_owned();
    Records {
        case_id: platform.case_id.clone(),
        case: platform.case_path(""),
        batch: format!("/v1/licenceBatches/{batch_id}"),
        batch_id,
        certificate: platform.certificate_path("").await,
        contract_id: text(&contract["contractId"]).to_owned(),
        link_id: text(&link["linkId"]).to_owned(),
        document_id: case["documents"]
            .as_array()
            .and_then(|documents| {
                documents
                    .iter()
                    .find(|document| document["kind"] == "KIND_CONTRACT")
            })
            .map(|contract| text(&contract["documentId"]).to_owned())
            .unwrap(),
        mandate_id: text(&case["mandates"][0]["document"]["documentId"]).to_owned(),
    }
}

fn reading_rows(records: &Records, vin: &str) -> Vec<Row> {
    let Records {
        case_id,
        case,
        batch,
        certificate,
        ..
    } = records;
    let readers = [&OFFICERS[..], &[EXPORTER, AGENT]].concat();
    let company = [&OWN_OFFICERS[..], HOLDER].concat();
    let supervised = [&OFFICERS[..], HOLDER].concat();
    let print = json!({ "caseIds": [case_id], "kind": "packing-list" });

    vec![
        Row::get("GetCase", case, &readers),
        Row::get("ListCaseEvents", format!("{case}/events"), &readers),
        Row::get("GetCarHistory", format!("{case}/history"), &readers),
        Row::get("ReconcileDocuments", format!("{case}:reconcile"), &readers),
        Row::get(
            "ListDocumentFiles",
            format!("{case}/documentFiles"),
            &readers,
        ),
        Row::get("ListCaseScans", format!("{case}/scans"), &supervised),
        Row::get("ListBatchScans", format!("{batch}/scans"), &supervised),
        Row::get("GetCar", format!("/v1/cars/{case_id}"), &readers),
        Row::get(
            "ListBuyerLinks",
            format!("/v1/cars/{case_id}/buyerLinks"),
            &readers,
        ),
        Row::get(
            "PreviewBuyerView",
            format!("/v1/cars/{case_id}/buyerView"),
            HOLDER,
        ),
        Row::get("GetLicenceBatch", batch, &readers),
        Row::get("ListPapers", format!("{batch}/papers"), &readers),
        Row::post("PrintPaper", "/v1/papers:print", &print, &readers),
        Row::get("GetCertificate", certificate, &readers),
        Row::get(
            "GetDeclarationData",
            format!("{certificate}/declarationData"),
            &readers,
        ),
        Row::get("ListCases", format!("/v1/cases?vin={vin}"), &readers).showing(case_id),
        Row::get(
            "ListCertificates",
            format!("/v1/certificates?vin={vin}"),
            &readers,
        )
        .showing(case_id),
        Row::get("ListCars", "/v1/cars", &readers).showing(case_id),
        Row::get("ListLicenceBatches", "/v1/licenceBatches", &supervised)
            .showing(&records.batch_id),
        Row::get(
            "GetContract",
            format!("/v1/contracts/{}", records.contract_id),
            &company,
        ),
        Row::get("ListContracts", "/v1/contracts", &company).showing(&records.contract_id),
        Row::get(
            "GetCompany",
            format!("/v1/company?code={HOLDER_CODE}"),
            &company,
        )
        .showing(BANK_ACCOUNT),
        Row::get(
            "GetExporterStanding",
            format!("/v1/exporters/{HOLDER_CODE}/standing"),
            &company,
        ),
    ]
}

/// The steps before the certificate. Those who have the right are refused only for the state of the case.
fn preparing_rows(records: &Records, vin: &str) -> Vec<Row> {
    let Records {
        case_id,
        case,
        batch,
        ..
    } = records;
    let contract_path = format!("/v1/contracts/{}", records.contract_id);
    let reason = json!({ "reason": "the sale was cancelled" });
    let cases = json!({ "caseIds": [case_id] });
    let mut invoice = mandate_for(AGENT);
    invoice["kind"] = json!("KIND_INVOICE");
    invoice["statements"] = json!({});
    let values =
        json!({ "caseIds": [case_id], "values": [{ "name": "buyer.address", "value": "Алматы" }] });
    let order = json!({ "caseIds": [case_id], "inspectionBody": "91654004MA8TGD012L" });
    let holder = |rpc, path: String, body: &Value| Row::post(rpc, path, body, HOLDER);

    vec![
        Row::post(
            "AttachDocument",
            format!("{case}/documents"),
            &json!({ "document": invoice }),
            &[EXPORTER, AGENT],
        ),
        Row::post(
            "SetPaperValues",
            "/v1/papers:setValues",
            &values,
            &[EXPORTER, AGENT],
        ),
        Row::post(
            "IssuePaper",
            "/v1/papers:issue",
            &json!({ "kind": "invoice", "caseIds": [case_id] }),
            &[EXPORTER, AGENT],
        ),
        holder(
            "ConfirmMandate",
            format!("{case}:confirmMandate"),
            &json!({ "documentId": records.mandate_id }),
        ),
        holder("WithdrawCase", format!("{case}:withdraw"), &reason),
        holder("AddToLicenceBatch", format!("{batch}:add"), &cases),
        holder("SubmitLicenceBatch", format!("{batch}:submit"), &json!({})),
        holder("CancelLicenceBatch", format!("{batch}:cancel"), &reason),
        holder(
            "UpdateContract",
            format!("{contract_path}:update"),
            &contract(),
        ),
        holder(
            "BatchAddCars",
            format!("{contract_path}/cars:batchAdd"),
            &json!({ "cars": [{ "vin": vin }] }),
        ),
        holder(
            "BatchUpdateCars",
            "/v1/cars:batchUpdate".into(),
            &json!({ "cars": [{ "caseId": case_id, "commodityCode": "8703223010" }] }),
        ),
        holder(
            "BatchRequestInspections",
            "/v1/cars:batchRequestInspections".into(),
            &order,
        ),
        holder("BatchSubmitCars", "/v1/cars:batchSubmit".into(), &cases),
        holder("BatchRenewCars", "/v1/cars:batchRenew".into(), &cases),
        holder(
            "RemoveCarDocument",
            format!(
                "/v1/cars/{case_id}/documents/{}:remove",
                records.document_id
            ),
            &json!({}),
        ),
        holder("RemoveFromLicenceBatch", format!("{batch}:remove"), &cases),
        holder(
            "CorrectCarVin",
            format!("/v1/cars/{case_id}:correctVin"),
            &json!({ "vin": vin }),
        ),
        holder(
            "BatchMoveCars",
            "/v1/cars:batchMove".into(),
            &json!({ "cars": [{ "caseId": case_id }] }),
        ),
        holder(
            "FormLicenceBatches",
            "/v1/licenceBatches:form".into(),
            &cases,
        ),
        holder(
            "CreateBuyerLink",
            format!("/v1/cars/{case_id}/buyerLinks"),
            &json!({}),
        ),
        holder(
            "WithdrawBuyerLink",
            format!("/v1/buyerLinks/{}:withdraw", records.link_id),
            &json!({}),
        ),
    ]
}

/// The steps of officers before the car leaves.
fn officers_rows(records: &Records) -> Vec<Row> {
    let Records {
        case,
        batch,
        certificate,
        ..
    } = records;
    let permission = json!({ "outcome": "OUTCOME_READY", "reason": "we have looked at the car" });
    let licence = json!({ "licenceNumber": "26-AB-100002", "issuer": "商务厅", "issued": day(3, 2), "quantity": 1 });
    let reservation = json!({ "reservationId": records.link_id });
    let release = json!({ "reservationId": records.link_id, "reason": "the lorry did not come" });
    let correction = json!({ "declarationNumber": DECLARATION, "reason": "a digit was mistyped" });
    let reason = json!({ "reason": "it was the wrong certificate" });
    let customs = |rpc, verb, body: &Value| {
        Row::post(rpc, format!("{certificate}:{verb}"), body, CUSTOMS_OFFICERS)
    };

    vec![
        Row::post(
            "AmendLicence",
            format!("{batch}:amendLicence"),
            &json!({ "quantity": 1 }),
            LICENCE_OFFICERS,
        ),
        Row::post(
            "CorrectLicenceNumber",
            format!("{batch}:correctLicenceNumber"),
            &json!({ "licenceNumber": "26-AB-100003" }),
            LICENCE_OFFICERS,
        ),
        Row::post(
            "DecideCase",
            format!("{case}:decide"),
            &permission,
            LICENCE_OFFICERS,
        ),
        Row::post(
            "OverrideDecision",
            format!("{case}:override"),
            &permission,
            &OFFICERS,
        ),
        Row::post(
            "RecordLicence",
            format!("{batch}:recordLicence"),
            &licence,
            LICENCE_OFFICERS,
        ),
        Row::post(
            "ReturnLicenceBatch",
            format!("{batch}:return"),
            &json!({ "reason": "the contract lacks its seal" }),
            LICENCE_OFFICERS,
        ),
        Row::get(
            "GetLicenceApplication",
            format!("{batch}/application"),
            LICENCE_OFFICERS,
        ),
        Row::post(
            "DropOverrideProposal",
            format!("{case}:dropOverrideProposal"),
            &json!({ "reason": "the wrong car" }),
            &OFFICERS,
        ),
        Row::post(
            "SettleHistoryEntry",
            format!("{case}/history:settle"),
            &json!({ "entryId": "hold-1", "reason": "we have looked at the car" }),
            &OFFICERS,
        ),
        Row::post(
            "ReopenHistoryEntry",
            format!("{case}/history:reopen"),
            &json!({ "entryId": "hold-1", "reason": "it was the wrong entry" }),
            &OFFICERS,
        ),
        Row::post(
            "CorrectExit",
            format!("{case}:correctExit"),
            &json!({ "port": "阿拉山口", "reason": "the port was mistyped" }),
            CUSTOMS_OFFICERS,
        ),
        Row::post(
            "TakeBackExit",
            format!("{case}:takeBackExit"),
            &reason,
            CUSTOMS_OFFICERS,
        ),
        customs("CheckCertificate", "check", &json!({})),
        customs("ReleaseReservation", "release", &release),
        customs("ConsumeCertificate", "consume", &reservation),
        customs("CorrectDeclaration", "correctDeclaration", &correction),
        customs("UndoUse", "undoUse", &reason),
    ]
}

/// The calls after an authority has recorded the exit.
fn rows_after_exit(records: &Records) -> Vec<Row> {
    let Records {
        case_id,
        case,
        certificate,
        ..
    } = records;
    let readers = [&OFFICERS[..], &[EXPORTER, AGENT]].concat();
    let in_tenant = [&OWN_OFFICERS[..], &[EXPORTER, AGENT]].concat();
    let supervisors = [&OFFICERS[..], HOLDER].concat();
    let reason = json!({ "reason": "it was the wrong certificate" });
    let exit = json!({ "date": day(3, 2), "port": "霍尔果斯", "declarationNumber": DECLARATION });
    let exits =
        json!({ "caseIds": [case_id], "date": day(3, 2), "declarationNumber": DECLARATION });
    let deregistrations =
        json!({ "caseIds": [case_id], "date": day(3, 2), "document": "ZX-000001" });

    vec![
        Row::get("ListAuthorityVisits", "/v1/authorityVisits", &in_tenant).showing(case_id),
        Row::get("ListOpenMovements", "/v1/openMovements", &readers).showing(case_id),
        Row::get(
            "ListExporterRecords",
            "/v1/supervision/exporters",
            &supervisors,
        )
        .showing(HOLDER_CODE),
        Row::post(
            "ReserveCertificate",
            format!("{certificate}:reserve"),
            &json!({ "movement": DECLARATION }),
            CUSTOMS_OFFICERS,
        ),
        Row::post(
            "AmendCertificate",
            format!("{certificate}:amend"),
            &reason,
            LICENCE_OFFICERS,
        ),
        Row::post(
            "InvalidateCertificate",
            format!("{certificate}:invalidate"),
            &reason,
            LICENCE_OFFICERS,
        ),
        Row::post(
            "RecordExit",
            format!("{case}:recordExit"),
            &exit,
            CUSTOMS_OFFICERS,
        ),
        Row::post("BatchReportExits", "/v1/cars:batchReportExits", &exits, &[]),
        Row::post(
            "BatchReportDeregistrations",
            "/v1/cars:batchReportDeregistrations",
            &deregistrations,
            HOLDER,
        ),
        Row::post(
            "CorrectDeregistration",
            format!("/v1/cars/{}:correctDeregistration", records.case_id),
            &json!({ "document": "ZX-2026-0002" }),
            HOLDER,
        ),
        Row::post(
            "BatchTakeBackDeregistrations",
            "/v1/cars:batchTakeBackDeregistrations",
            &json!({ "caseIds": [records.case_id] }),
            HOLDER,
        ),
        Row::post(
            "RevokeMandate",
            format!("{case}:revokeMandate"),
            &json!({ "agentCode": AGENT.organisation }),
            HOLDER,
        ),
    ]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_method_reaches_a_case_only_for_those_with_the_right() {
    let platform = Platform::with_certified_car().await;
    let records = create_records(&platform).await;
    let mut rows = reading_rows(&records, platform.vin());
    rows.extend(preparing_rows(&records, platform.vin()));
    rows.extend(officers_rows(&records));
    let later_rows = rows_after_exit(&records);

    platform.check_table(&rows).await;
    platform.export().await;
    platform.check_table(&later_rows).await;

    rows.extend(later_rows);
    assert_table_is_complete(&SERVICES, &rows, &ELSEWHERE);
    platform.stop().await;
}
