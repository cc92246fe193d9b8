//! An odometer reading that went back is refused, but stays with the vehicle as evidence.

use tongguan_api::common::v1::{Odometer, odometer};
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::odometer_reading::Source;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt as _;

use crate::test_env::{TestEnv, date, vin};

on_every_database! { tongguan_registry::migrations();
    a_refused_reading_is_kept_once_as_disputed,
    corrected_reading_from_the_same_document_replaces_the_disputed_one,
    a_disputed_reading_with_a_reason_is_accepted,
}

impl TestEnv {
    async fn record_reading(
        &self,
        km: u32,
        year: i32,
        lower_because: &str,
    ) -> Result<pb::Vehicle, Status> {
        let request = pb::RecordOdometerRequest {
            vin: vin(1),
            reading: Some(pb::OdometerReading {
                odometer: Some(Odometer {
                    value: Some(km),
                    unit: odometer::Unit::Km.into(),
                }),
                date: Some(date(year, 5, 10)),
                source: Source::Registration.into(),
                document: format!("annual inspection {year}"),
                ..Default::default()
            }),
            lower_because: lower_because.into(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let recorded = client.record_odometer(self.request(request)).await;
        recorded.map(Response::into_inner)
    }

    /// Returns the readings in kilometres by date; true means disputed.
    async fn readings(&self) -> Vec<(u32, bool)> {
        self.get_vehicle(&vin(1))
            .await
            .odometer_readings
            .into_iter()
            .map(|reading| (reading.odometer.unwrap().value.unwrap(), reading.disputed))
            .collect()
    }

    /// Registers a car that showed 88,400 km in 2024, and 61,000 km in 2025.
    async fn with_rollback(db: Database) -> Self {
        let env = Self::start(db).await;
        env.register(&vin(1)).await;
        env.record_reading(88_400, 2024, "").await.unwrap();
        let refused = env.record_reading(61_000, 2025, "").await.unwrap_err();
        assert_eq!(refused.code(), Code::FailedPrecondition);
        let reason = refused.get_details_error_info().unwrap().reason;
        assert_eq!(reason, "ODOMETER_WENT_BACK");
        env
    }
}

async fn a_refused_reading_is_kept_once_as_disputed(db: Database) {
    let env = TestEnv::with_rollback(db).await;
    env.record_reading(61_000, 2025, "").await.unwrap_err();
    assert_eq!(env.readings().await, [(88_400, false), (61_000, true)]);
    let kinds = env.event_kinds(&vin(1)).await;
    assert_eq!(
        kinds,
        ["REGISTERED", "ODOMETER_RECORDED", "ODOMETER_DISPUTED"]
    );
}

async fn corrected_reading_from_the_same_document_replaces_the_disputed_one(db: Database) {
    let env = TestEnv::with_rollback(db).await;
    env.record_reading(91_000, 2025, "").await.unwrap();
    assert_eq!(env.readings().await, [(88_400, false), (91_000, false)]);
}

async fn a_disputed_reading_with_a_reason_is_accepted(db: Database) {
    let env = TestEnv::with_rollback(db).await;
    env.record_reading(61_000, 2025, "meter replaced")
        .await
        .unwrap();
    assert_eq!(env.readings().await, [(88_400, false), (61_000, false)]);
}
