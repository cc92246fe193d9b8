//! The real defects of a car, and how the suite gets to see them.

use serde_json::json;

use super::car::{Car, date, km};
use crate::platform::{Platform, TO_KAZAKHSTAN, TO_SAUDI_ARABIA, mark_as_not_met, today};

/// The sample that needs the maker's letter, because it was registered 180 days ago.
pub(super) const YOUNG_CAR: &str = "17";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Defect {
    ClockedBetweenReports,
    ClockedSincePrintout,
    ClockedSinceRegistry,
    FalseVin,
    FailedOnPaper,
    /// A body found it, and the destination bans it.
    Flood,
    /// The exporter declared it, and the destination bans it.
    DeclaredFlood,
    /// A body found it, and the destination admits it.
    AdmittedFlood,
    /// The exporter entered it in the registry, and the destination admits it.
    AdmittedDeclaredFlood,
    NewWithoutLetter,
    Stolen,
    Mortgaged,
}

impl Defect {
    pub(super) const ALL: [Self; 12] = [
        Self::ClockedBetweenReports,
        Self::ClockedSincePrintout,
        Self::ClockedSinceRegistry,
        Self::FalseVin,
        Self::FailedOnPaper,
        Self::Flood,
        Self::DeclaredFlood,
        Self::AdmittedFlood,
        Self::AdmittedDeclaredFlood,
        Self::NewWithoutLetter,
        Self::Stolen,
        Self::Mortgaged,
    ];

    /// The finding with which the car may be certified. `None` if a person must decide.
    pub(super) fn sufficient_disclosure(self) -> Option<&'static str> {
        (self == Self::AdmittedDeclaredFlood).then_some("FLOOD")
    }

    /// Takes on a car with this defect, and lets the suite see it: in a body's report, or else in a submission.
    pub(super) async fn show(self, platform: &Platform) -> Car<'_> {
        let sample = match self {
            Self::Flood | Self::DeclaredFlood => TO_SAUDI_ARABIA,
            Self::NewWithoutLetter => YOUNG_CAR,
            _ => TO_KAZAKHSTAN,
        };
        let mut car = Car::take_on(platform, sample).await;

        match self {
            Self::ClockedBetweenReports => {
                let mut report = car.write_report();
                report["date"] = date(2026, 1, 23);
                report["vehicle"]["odometer"] = km(148_312);
                car.inspect(report).await;
                car.inspect(car.write_report()).await;
            }
            Self::FailedOnPaper => car.enter_paper_result("passed", json!(false)).await,
            Self::FalseVin => car.report_unmet_item("identity.vin").await,
            Self::Flood | Self::AdmittedFlood => car.report_unmet_item("history.flood").await,
            Self::ClockedSincePrintout => car.attach_printout(150_321).await,
            Self::ClockedSinceRegistry => {
                let reading = json!({ "odometer": km(150_321), "date": date(2025, 6, 10), "source": "SOURCE_DECLARED" });
                car.post(
                    &car.vehicle_path("/odometerReadings"),
                    json!({ "reading": reading }),
                )
                .await;
            }
            Self::DeclaredFlood => car.facts["vehicle.damage"] = json!(["flood"]),
            Self::AdmittedDeclaredFlood => {
                car.post(
                    &car.vehicle_path(":recordHistory"),
                    json!({ "history": { "damage": ["flood"] } }),
                )
                .await;
            }
            // The registry has the true day. The exporter would like it to be two weeks earlier.
            Self::NewWithoutLetter => car.data["vehicle"]["first_registered"] = date(2025, 8, 20),
            Self::Stolen => {
                car.post(
                    &car.vehicle_path(":recordStatus"),
                    json!({ "letters": ["C"] }),
                )
                .await;
            }
            Self::Mortgaged => {
                let mortgage =
                    json!({ "kind": "KIND_MORTGAGE", "legalBasis": "DY-1", "since": today() });
                car.post(
                    &car.vehicle_path("/encumbrances"),
                    json!({ "encumbrance": mortgage }),
                )
                .await;
            }
        }

        if car.reports.is_empty() {
            car.submit().await;
        }
        car
    }
}

impl Car<'_> {
    async fn report_unmet_item(&mut self, item: &str) {
        let mut report = self.write_report();
        mark_as_not_met(&mut report, item);
        self.inspect(report).await;
    }
}
