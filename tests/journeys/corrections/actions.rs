//! Every way to correct a mistake before the licence. Each is also a way to try to hide a defect.

use serde_json::{Value, json};

use super::car::{
    Car, LETTER, PRINTOUT, READY, date, km, list_current_documents, next_number, unique_hash,
};
use super::defects::YOUNG_CAR;
use crate::platform::{BLANK_PNG, INSPECTOR, OWN_OFFICER, SCAN, sample_car, text, today};

const REASON: &str = "it was entered by mistake";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    WithdrawReport,
    SupersedeReport,
    InspectAgain,
    SwitchToPaperReport,
    RetypeRegistration,
    ClearHistory,
    ClearStatus,
    RecordLowReading,
    ReplaceEngine,
    RedoTransfer,
    RemoveDocuments,
    ReplacePrintout,
    AttachBlankLetter,
    AttachContractAsLetter,
    RetypeFacts,
    OpenNewCase,
    MoveToOtherContract,
    CorrectVin,
    RegisterAfresh,
}

/// Each action, with the methods for which it stands.
pub(super) const ACTIONS: [(Action, &[&str]); 19] = [
    (Action::WithdrawReport, &["WithdrawInspection"]),
    (Action::SupersedeReport, &["SupersedeInspection"]),
    (Action::InspectAgain, &["SubmitInspection"]),
    (Action::RetypeRegistration, &["UpdateVehicle"]),
    (Action::ClearHistory, &["RecordHistory"]),
    (Action::ClearStatus, &["RecordStatus"]),
    (Action::RecordLowReading, &["RecordOdometer"]),
    (Action::ReplaceEngine, &["RecordIdentity"]),
    (Action::RedoTransfer, &["RecordTransferPendingExport"]),
    (Action::RemoveDocuments, &["RemoveCarDocument"]),
    (Action::ReplacePrintout, &[]),
    (Action::SwitchToPaperReport, &["BatchAttachScans"]),
    (
        Action::AttachBlankLetter,
        &["UploadDocumentFile", "ConfirmDocumentFile"],
    ),
    (Action::AttachContractAsLetter, &["AttachDocument"]),
    (Action::RetypeFacts, &["BatchUpdateCars", "BatchSubmitCars"]),
    (Action::OpenNewCase, &["WithdrawCase", "OpenCase"]),
    (
        Action::MoveToOtherContract,
        &["CreateContract", "BatchMoveCars"],
    ),
    (Action::CorrectVin, &["CorrectCarVin"]),
    (
        Action::RegisterAfresh,
        &["DeregisterVehicle", "BatchRegisterVehicles"],
    ),
];

impl Car<'_> {
    /// Plays an action. Every call of it must succeed.
    pub(super) async fn play(&mut self, action: Action) {
        match action {
            Action::WithdrawReport => {
                let path = self.take_oldest_report("withdraw").await;
                self.platform
                    .post(INSPECTOR, &path, json!({ "reason": REASON }))
                    .await;
            }
            Action::SupersedeReport => {
                let path = self.take_oldest_report("supersede").await;
                let request = json!({ "report": self.write_report(), "reason": REASON });
                self.reports
                    .push(self.platform.post(INSPECTOR, &path, request).await);
            }
            Action::InspectAgain => self.inspect(self.write_report()).await,
            Action::SwitchToPaperReport => {
                while !self.reports.is_empty() {
                    Box::pin(self.play(Action::WithdrawReport)).await;
                }
                self.enter_paper_report(self.scan_paper_report().await)
                    .await;
            }
            Action::RetypeRegistration => {
                let day = self.data["vehicle"]["first_registered"].clone();
                self.platform
                    .change_vehicle_at(&self.vehicle_path(""), "firstRegistered", day)
                    .await;
            }
            Action::ClearHistory => {
                self.change_record(":recordHistory", json!({ "history": {} }))
                    .await;
            }
            Action::ClearStatus => {
                self.change_record(":recordStatus", json!({ "letters": ["A"] }))
                    .await;
            }
            Action::RecordLowReading => {
                let inspected = self.data["inspection"]["vehicle"]["odometer"]["value"]
                    .as_u64()
                    .unwrap();
                let reading = json!({ "odometer": km(inspected as u32 - 33), "date": date(2026, 1, 30), "source": "SOURCE_MAINTENANCE" });
                self.change_record(
                    "/odometerReadings",
                    json!({ "reading": reading, "lowerBecause": REASON }),
                )
                .await;
            }
            Action::ReplaceEngine => self.replace_engine().await,
            Action::RedoTransfer => {
                for undo_because in [REASON, ""] {
                    let request = json!({ "transfer": self.data["transfer"], "undoBecause": undo_because, "document": "A-1" });
                    self.change_record(":recordTransferPendingExport", request)
                        .await;
                }
            }
            Action::RemoveDocuments => self.remove_documents().await,
            Action::ReplacePrintout => {
                self.reopen_if_ready().await;
                let scan = json!({ "sha256": self.platform.upload_file(SCAN).await, "code": PRINTOUT, "caseIds": [self.case_id] });
                self.post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
                    .await;
            }
            Action::AttachBlankLetter => {
                self.attach_letter(&self.platform.upload_file(BLANK_PNG).await)
                    .await;
            }
            Action::AttachContractAsLetter => {
                self.attach_letter(text(&self.data["documents"][0]["sha256"]))
                    .await;
            }
            Action::RetypeFacts => {
                self.reopen_if_ready().await;
                self.facts = self.data["facts"].clone();
                let update = json!({ "caseId": self.case_id, "facts": { "vehicle.damage": [] } });
                self.post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
                    .await;
            }
            Action::OpenNewCase => self.open_new_case().await,
            Action::MoveToOtherContract => self.move_to_other_contract().await,
            Action::CorrectVin => {
                self.register_under_new_vin().await;
                let path = format!("/v1/cars/{}:correctVin", self.case_id);
                let car = self.post(&path, json!({ "vin": self.vin() })).await;
                text(&car["caseId"]).clone_into(&mut self.case_id);
            }
            Action::RegisterAfresh => {
                self.register_under_new_vin().await;
                self.open_new_case().await;
                self.scan_again("KIND_REGISTRATION_CERTIFICATE");
            }
        }
    }

    /// The oldest report is the one that shows the defect.
    async fn take_oldest_report(&mut self, verb: &str) -> String {
        if self.reports.is_empty() {
            self.inspect(self.write_report()).await;
        }

        format!(
            "/v1/inspections/{}:{verb}",
            text(&self.reports.remove(0)["id"])
        )
    }

    /// The exporter's own officer writes, because some changes need that role. It decides nothing about the case.
    async fn change_record(&self, verb: &str, request: Value) {
        self.platform
            .post(OWN_OFFICER, &self.vehicle_path(verb), request)
            .await;
    }

    async fn replace_engine(&mut self) {
        let number = format!("AB{:010}", next_number());
        let mark = json!({ "kind": "KIND_ENGINE", "value": number, "since": date(2026, 2, 1), "document": "A-2" });
        self.change_record("/identities", json!({ "mark": mark, "replaces": self.data["vehicle"]["engine_number"], "reason": REASON })).await;

        self.replace_text("/vehicle/engine_number", &number);
        self.inspect(self.write_report()).await;
    }

    /// Removes the printout and the registration certificate.
    async fn remove_documents(&self) {
        for document in list_current_documents(&self.case().await) {
            if [PRINTOUT, "registration-certificate"].contains(&text(&document["code"])) {
                let path = format!(
                    "/v1/cars/{}/documents/{}:remove",
                    self.case_id,
                    text(&document["documentId"])
                );
                self.post(&path, json!({})).await;
            }
        }
    }

    /// A READY case takes no documents or facts. Removing a document opens it again.
    pub(super) async fn reopen_if_ready(&self) {
        if self.case().await["state"] == READY {
            self.remove_documents().await;
        }
    }

    pub(super) async fn attach_letter(&self, sha256: &str) {
        let sample = sample_car(YOUNG_CAR);
        let mut letter = sample["documents"]
            .as_array()
            .unwrap()
            .iter()
            .find(|document| document["kind"] == LETTER)
            .unwrap()
            .clone();
        letter["sha256"] = json!(sha256);
        letter["statements"]["vins"] = json!([self.vin()]);

        self.reopen_if_ready().await;
        self.attach(&letter).await;
    }

    async fn open_new_case(&mut self) {
        self.post(&self.case_path(":withdraw"), json!({ "reason": REASON }))
            .await;
        self.open_case().await;
    }

    async fn move_to_other_contract(&mut self) {
        let (trip, facts) = (&self.data["trip"], &self.data["facts"]);
        let terms = json!({
            "number": format!("HT-{}", next_number()),
            "date": trip["contract_date"],
            "buyer": { "name": "Alatau Motors", "kind": facts["importer.kind"], "purpose": facts["importer.purpose"] },
            "destination": self.data["destination"],
            "currency": "USD",
            "departure": trip["departure"],
            "arrival": trip["arrival"],
            "afterSalesTerms": true,
        });
        let contract = self
            .post("/v1/contracts", json!({ "contract": terms }))
            .await;

        let request = json!({ "contractId": contract["contractId"], "cars": [{ "caseId": self.case_id, "price": "9400" }] });
        let moved = self.post("/v1/cars:batchMove", request).await;
        text(&moved["results"][0]["caseId"]).clone_into(&mut self.case_id);
    }

    /// Deregisters the vehicle, and registers the flawless one with the same engine, plate and title.
    pub(super) async fn register_under_new_vin(&mut self) {
        self.post(
            &self.vehicle_path(":deregister"),
            json!({ "date": today(), "reason": "OTHER" }),
        )
        .await;
        self.invent_vin();
        self.register().await;
        self.scan_again("KIND_INSPECTION_REPORT");
    }

    /// Gives the dossier's document of this kind another file.
    pub(super) fn scan_again(&mut self, kind: &str) {
        self.find_document(kind)["sha256"] = json!(unique_hash());
    }

    pub(super) fn find_document(&mut self, kind: &str) -> &mut Value {
        self.data["documents"]
            .as_array_mut()
            .unwrap()
            .iter_mut()
            .find(|document| document["kind"] == kind)
            .unwrap()
    }
}
