//! Every way in which a certified car gets a new case.

use serde_json::json;

use super::actions::Action;
use super::car::{Car, next_number};
use crate::platform::{OWN_OFFICER, text};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reopening {
    OtherContract,
    Renewal,
    NewCase,
    OtherVin,
    OtherTenant,
}

impl Reopening {
    pub(super) const ALL: [Self; 5] = [
        Self::OtherContract,
        Self::Renewal,
        Self::NewCase,
        Self::OtherVin,
        Self::OtherTenant,
    ];
}

impl Car<'_> {
    pub(super) async fn reopen(&mut self, way: Reopening) {
        if way != Reopening::Renewal {
            self.post(
                "/v1/cars:batchCancelSales",
                json!({ "caseIds": [self.case_id] }),
            )
            .await;
        }

        match way {
            Reopening::OtherContract => self.play(Action::MoveToOtherContract).await,
            Reopening::Renewal => {
                let request = json!({ "caseIds": [self.case_id], "revokeCertificate": true });
                let renewed = self.post("/v1/cars:batchRenew", request).await;
                text(&renewed["results"][0]["caseId"]).clone_into(&mut self.case_id);
            }
            Reopening::NewCase => self.open_case().await,
            Reopening::OtherVin => {
                self.play(Action::MoveToOtherContract).await;
                self.play(Action::CorrectVin).await;
            }
            Reopening::OtherTenant => self.move_to_new_tenant().await,
        }
    }

    async fn move_to_new_tenant(&mut self) {
        self.exporter.tenant = format!("yard-{}", next_number()).leak();
        let body = json!({ "body": self.data["inspection_body"] });
        self.body = self
            .platform
            .post(self.in_tenant(OWN_OFFICER), "/v1/inspectionBodies", body)
            .await["id"]
            .take();

        self.reports.clear();
        self.register().await;
        self.open_case().await;
    }
}
