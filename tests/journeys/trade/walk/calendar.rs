//! The steps in which days pass.

use serde_json::json;
use time::Duration;

use super::{Step, Walk};
use crate::trade::office::text;
use crate::trade::yard::with_open_ended_report;

impl Walk {
    /// Days pass only in the first round, because the reports of the yard end in May.
    fn is_first(&self, is_step: fn(&Step) -> bool) -> bool {
        self.taken.iter().filter(|(step, _)| is_step(step)).count() == 1
    }

    pub(super) async fn let_report_age(&mut self, index: usize) {
        if !self.is_first(|step| matches!(step, Step::LetReportAge)) {
            return;
        }

        // Only under a new VIN can the car's newest report be an old one.
        let tested_on = self.office.day_after(-176);
        self.correct_vin(index, |car| with_open_ended_report(car, tested_on))
            .await;
        self.begin_new_sale(index).await;
        self.follow_tasks_until(index, "APPLY_FOR_LICENCE").await;

        self.office.server.clock.advance(Duration::days(8));
        self.check_cars().await;
        self.follow_tasks_until(index, "ENTER_LICENCE").await;
    }

    pub(super) async fn close_office(&mut self, index: usize) {
        if !self.is_first(|step| matches!(step, Step::CloseOffice)) {
            return;
        }

        self.begin_new_sale(index).await;
        self.plan_departure(index, 4).await;
        let car = self.follow_tasks_until(index, "ENTER_LICENCE").await;
        let office = &self.office;
        let licence = json!({ "licenceNumber": "26-65-300001", "issued": office.day_after(0), "validUntil": office.day_after(5) });
        let path = format!("/v1/licenceBatches/{}:reportLicence", text(&car["batchId"]));
        office.post(&path, licence).await;
        self.check_cars().await;

        let settings = &self.registry.office_settings;
        self.office
            .server
            .restart_after(settings, Duration::days(12))
            .await;
        self.check_cars().await;
        self.follow_tasks_until(index, "FORM_BATCH").await;
    }
}
