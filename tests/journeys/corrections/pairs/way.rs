//! The way of a car from its draft to a second sale. Each step follows from the car's state, so a
//! car that a correction has set back finds its way again.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::car::{READY, list_objections};
use super::twin::{CUSTOMS_ABROAD, Installation, REASON, Twin};
use crate::platform::{AUTHORITY, CUSTOMS, EXPORTER, refusal_of, text, today};

pub(super) const WORKER_TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Draft,
    Ready,
    Applied,
    /// It has its certificate, its invoice and its packing list.
    Licensed,
    /// Only an authority records the use without the exit.
    Used,
    Exited,
    /// It is imported abroad, and deregistered in China.
    Finished,
    /// Its export was taken back and its sale cancelled, and it is submitted for another buyer.
    SoldAgain,
}

impl Stage {
    pub(super) const ALL: [Self; 8] = [
        Self::Draft,
        Self::Ready,
        Self::Applied,
        Self::Licensed,
        Self::Used,
        Self::Exited,
        Self::Finished,
        Self::SoldAgain,
    ];
}

/// Where a car is on its way.
enum Position {
    At(Stage),
    Held,
    Suspended,
}

impl Twin<'_> {
    /// Takes the car to the stage of the correction, or as far as its slip lets it go.
    pub(super) async fn go_on(&mut self) {
        self.wait_until_change_is_noticed().await;
        while let Position::At(stage) = self.find_position().await
            && stage < self.corrected_at
        {
            self.take_step(stage).await;
        }
    }

    /// Takes the car to a stage, with the help of officers if it needs them.
    pub(super) async fn go_to(&mut self, goal: Stage) {
        if goal == Stage::SoldAgain {
            return self.sell_again().await;
        }

        loop {
            match self.find_position().await {
                Position::At(stage) if stage >= goal => return,
                Position::At(stage) => self.take_step(stage).await,
                Position::Held => self.end_hold().await,
                Position::Suspended => self.end_suspension().await,
            }
        }
    }

    /// The car's page judges the car afresh, and stores a suspension. Waits until the worker has
    /// reopened a case that needs it.
    pub(super) async fn wait_until_change_is_noticed(&self) {
        let path = format!("/v1/cars/{}", self.case_id);
        let is_noticed = |car: &Value| {
            car["caseState"] != READY || car["nextStep"]["action"] != "TASK_ACTION_SUBMIT"
        };
        self.platform.wait_for(EXPORTER, &path, is_noticed).await;
    }

    async fn find_position(&self) -> Position {
        const IN_PROGRESS: [&str; 3] = [
            "CASE_STATE_SUBMITTED",
            "CASE_STATE_GATHERING",
            "CASE_STATE_LICENSED",
        ];

        let is_at_rest = |case: &Value| !IN_PROGRESS.contains(&text(&case["state"]));
        let case = self
            .platform
            .wait_for(EXPORTER, &self.case_path(""), is_at_rest)
            .await;

        let stage = match text(&case["state"]) {
            "CASE_STATE_DRAFT" => Stage::Draft,
            "CASE_STATE_NEEDS_INFORMATION" | "CASE_STATE_REFUSED" => return Position::Held,
            READY if self.is_applied_for(&case).await => Stage::Applied,
            READY => Stage::Ready,
            "CASE_STATE_CERTIFIED" if case["suspendedBecause"].is_string() => {
                return Position::Suspended;
            }
            "CASE_STATE_CERTIFIED" => Stage::Licensed,
            "CASE_STATE_RESERVED" => Stage::Used,
            "CASE_STATE_EXITED" => Stage::Exited,
            "CASE_STATE_DEREGISTERED" => Stage::Finished,
            _ => unreachable!("the car has no way on: {case}"),
        };
        Position::At(stage)
    }

    async fn is_applied_for(&self, case: &Value) -> bool {
        let Some(id) = case["batchId"].as_str() else {
            return false;
        };
        let batch = self
            .platform
            .get(EXPORTER, &format!("/v1/licenceBatches/{id}"))
            .await;
        batch["state"] == "STATE_SUBMITTED"
    }

    async fn take_step(&mut self, from: Stage) {
        let is_by_authority = self.installation == Installation::WithAuthority;
        match from {
            Stage::Draft => drop(self.submit_car().await),
            Stage::Ready => self.apply_for_licence().await,
            Stage::Applied => {
                self.enter_licence(&self.licence_number()).await;
                self.issue_papers().await;
            }
            Stage::Licensed if is_by_authority => self.clear(&self.declaration_number()).await,
            Stage::Licensed | Stage::Used => self.enter_exit(&self.declaration_number()).await,
            Stage::Exited => {
                self.report_import("IMPORT_OUTCOME_ACCEPTED").await;
                self.deregister("ZX-2026-0001").await;
            }
            Stage::Finished | Stage::SoldAgain => unreachable!("the way ends here"),
        }
    }

    /// Returns the case once it is decided.
    pub(super) async fn submit_car(&mut self) -> Value {
        if self.contract_id.is_empty() {
            return self.submit().await;
        }
        self.supply_evidence().await;
        self.post("/v1/cars:batchSubmit", self.select()).await;
        self.platform
            .wait_for_decision(EXPORTER, &self.case_path(""))
            .await
    }

    /// The exporter submits the car again with a new file, and officers answer what remains.
    async fn end_hold(&mut self) {
        self.attach_new_file().await;
        let case = self.submit_car().await;
        if case["state"] != READY {
            let objections = list_objections(&case).into_iter().map(str::to_owned);
            self.questions.extend(objections);
            self.ask_officers().await;
        }
    }

    async fn end_suspension(&mut self) {
        let started_at = Instant::now();
        let has_ended = |case: &Value| {
            case["suspendedBecause"].is_null()
                || self.expects_officer
                || started_at.elapsed() > WORKER_TIMEOUT
        };
        let case = self
            .platform
            .wait_for(EXPORTER, &self.case_path(""), has_ended)
            .await;
        if case["suspendedBecause"].is_null() {
            return;
        }

        let cause = text(&case["suspendedBecause"]).to_owned();
        self.questions.push(cause);
        self.ask_officers().await;
    }

    async fn ask_officers(&self) {
        let decided = self.permit(self.officer()).await;
        if !refusal_of(&decided).is_empty() {
            assert_eq!(self.installation, Installation::WithAuthority, "{decided}");
            self.override_as_pair("OUTCOME_READY").await;
        }
    }

    async fn apply_for_licence(&self) {
        if self.case().await["batchId"].is_null() {
            self.post("/v1/licenceBatches:form", self.select()).await;
        }
        self.post(&self.batch_path(":submit").await, json!({}))
            .await;
    }

    pub(super) async fn enter_licence(&self, number: &str) {
        let mut licence = json!({ "licenceNumber": number, "issuer": "商务厅", "issued": today() });
        match self.installation {
            Installation::WithAuthority => {
                licence["quantity"] = json!(1);
                self.post_as(AUTHORITY, &self.batch_path(":recordLicence").await, licence)
                    .await
            }
            Installation::OnePerson => {
                self.post(&self.batch_path(":reportLicence").await, licence)
                    .await
            }
        };
        self.find_position().await;
    }

    /// Issues the invoice and the packing list, or revises those that are outdated.
    pub(super) async fn issue_papers(&mut self) {
        if self.contract_id.is_empty() {
            return;
        }
        let live = self.list_live_papers().await;
        self.has_papers = true;
        for kind in ["invoice", "packing-list"] {
            let request = match live.iter().find(|paper| paper["kind"] == kind) {
                None => json!({ "kind": kind, "caseIds": [self.case_id] }),
                Some(paper) if paper["changes"].is_null() => continue,
                Some(paper) => json!({ "paperId": paper["paperId"] }),
            };
            self.post("/v1/papers:issue", request).await;
        }
    }

    pub(super) async fn list_live_papers(&self) -> Vec<Value> {
        if !self.has_papers {
            return Vec::new();
        }
        let path = format!("/v1/papers?caseIds={}", self.case_id);
        let listed = self.platform.get(EXPORTER, &path).await;
        let papers = listed["papers"].as_array().unwrap().iter();
        papers
            .flat_map(|paper| paper["issued"].as_array().into_iter().flatten())
            .filter(|issued| issued["voidTime"].is_null())
            .cloned()
            .collect()
    }

    /// Returns the request that names the reservation.
    pub(super) async fn reserve(&self, request: Value) -> Value {
        let path = self.certificate_path(":reserve").await;
        json!({ "reservationId": self.post_as(CUSTOMS, &path, request).await["reservationId"] })
    }

    pub(super) async fn clear(&self, declaration: &str) {
        self.clear_with(json!({ "movement": declaration })).await;
    }

    pub(super) async fn clear_with(&self, reservation: Value) {
        let request = self.reserve(reservation).await;
        self.post_as(CUSTOMS, &self.certificate_path(":consume").await, request)
            .await;
    }

    pub(super) async fn enter_exit(&self, declaration: &str) {
        let mut exit =
            json!({ "date": today(), "port": "霍尔果斯", "declarationNumber": declaration });
        match self.installation {
            Installation::WithAuthority => {
                self.post_as(CUSTOMS, &self.case_path(":recordExit"), exit)
                    .await
            }
            Installation::OnePerson => {
                exit["caseIds"] = json!([self.case_id]);
                self.post("/v1/cars:batchReportExits", exit).await
            }
        };
    }

    pub(super) async fn undo_exit(&self) {
        match self.installation {
            Installation::WithAuthority => {
                let reason = json!({ "reason": REASON });
                self.post_as(CUSTOMS, &self.case_path(":takeBackExit"), reason)
                    .await
            }
            Installation::OnePerson => {
                self.post("/v1/cars:batchTakeBackExits", self.select())
                    .await
            }
        };
    }

    pub(super) async fn read_qr_text(&self) -> Value {
        let path = self.certificate_path("").await;
        self.platform.get(EXPORTER, &path).await["qrText"].take()
    }

    pub(super) async fn report_import(&self, outcome: &str) {
        let report = json!({ "qrText": self.read_qr_text().await, "outcome": outcome, "reason": "by our own rules" });
        self.post_as(CUSTOMS_ABROAD, "/v1/certificates:reportImport", report)
            .await;
    }

    pub(super) async fn undo_arrival(&self) {
        let path = self.certificate_path(":takeBackArrival").await;
        self.post_as(CUSTOMS_ABROAD, &path, json!({ "reason": REASON }))
            .await;
    }

    pub(super) async fn deregister(&self, document: &str) {
        let report = json!({ "caseIds": [self.case_id], "date": today(), "document": document });
        self.post("/v1/cars:batchReportDeregistrations", report)
            .await;
    }

    async fn sell_again(&mut self) {
        if self.case().await["state"] == "CASE_STATE_DEREGISTERED" {
            self.post("/v1/cars:batchTakeBackDeregistrations", self.select())
                .await;
            self.undo_arrival().await;
        }
        self.undo_exit().await;
        self.post("/v1/cars:batchCancelSales", self.select()).await;

        self.contract_id = self.create_contract("Steppe Auto").await;
        self.move_to(&self.contract_id.clone()).await;
        self.submit_car().await;
        self.questions.clear();
        self.link = Value::Null;
    }
}
