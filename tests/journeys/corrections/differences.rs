//! A settled difference warns nobody, and covers nothing that customs sees afterwards.

use serde_json::{Value, json};

use super::car::{Car, start_platform};
use crate::platform::{AUTHORITY, CUSTOMS, Platform, TO_KAZAKHSTAN, refusal_of, today};

/// A cleared car whose engine number an officer then mistypes.
async fn mistype_engine_after_use(platform: &Platform) -> Car<'_> {
    let mut car = Car::take_on(platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    car.certify().await;
    car.clear_at_customs().await;
    car.read_other_engine().await;
    car
}

impl Car<'_> {
    async fn read_other_engine(&self) {
        let seen = json!({ "seen": { "engineTail": "ZZ999999" } });
        self.platform
            .post(CUSTOMS, &self.certificate_path(":check").await, seen)
            .await;
    }

    async fn list_differing_fields(&self) -> Value {
        self.verify().await["differingFields"].take()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn settlement_after_the_exit_ends_the_warning_until_it_is_reopened() {
    let platform = start_platform(|_| {}).await;
    let car = mistype_engine_after_use(&platform).await;
    car.record_exit(today()).await;
    let entry = car.find_entry(AUTHORITY, "DIFFERENCE").await;

    car.change_entry(AUTHORITY, "settle", &entry).await;
    assert_eq!(car.list_differing_fields().await, Value::Null);

    car.change_entry(AUTHORITY, "reopen", &entry).await;
    assert_eq!(car.list_differing_fields().await, json!(["engine_tail"]));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn difference_that_is_seen_again_counts_although_the_first_was_settled() {
    let platform = start_platform(|_| {}).await;
    let car = mistype_engine_after_use(&platform).await;
    car.settle(AUTHORITY, "DIFFERENCE").await;

    car.read_other_engine().await;

    assert_eq!(car.list_differing_fields().await, json!(["engine_tail"]));
    assert_ne!(
        car.find_entry(AUTHORITY, "DIFFERENCE").await["settled"],
        true
    );
    assert_eq!(refusal_of(&car.settle(AUTHORITY, "DIFFERENCE").await), "");
    assert_eq!(car.list_differing_fields().await, Value::Null);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn settled_difference_does_not_stop_a_second_use() {
    let platform = start_platform(|_| {}).await;
    let car = mistype_engine_after_use(&platform).await;
    car.settle(AUTHORITY, "DIFFERENCE").await;
    let reason = json!({ "reason": "the car missed its ship" });
    platform
        .post(CUSTOMS, &car.certificate_path(":undoUse").await, reason)
        .await;

    car.clear_at_customs().await;

    assert_eq!(car.list_differing_fields().await, Value::Null);
    car.read_other_engine().await;
    assert_eq!(car.list_differing_fields().await, json!(["engine_tail"]));
    platform.stop().await;
}
