//! The work of an authority: how far it reaches, its decisions on applications, and its figures.

mod applications;
mod reach;
mod shares;

use serde_json::Value;
use tongguan::journey::application::AppliedCar;

use crate::platform::{
    AUTHORITY, EXPORTER, OTHER_COMPANY, Person, Platform, TO_KAZAKHSTAN, sample_car,
};

const COLLEAGUE: Person = Person {
    name: "zhou",
    ..AUTHORITY
};
const RIVAL: Person = EXPORTER.of(OTHER_COMPANY);

async fn start_platform() -> Platform {
    Platform::with_car(sample_car(TO_KAZAKHSTAN)).await
}

fn give_to_rival(car: &mut AppliedCar) {
    let dossier = &mut car.dossier;
    for code in [
        &mut dossier.exporter.code,
        &mut dossier.transfer.as_mut().unwrap().exporter,
        &mut dossier.inspection.as_mut().unwrap().client,
    ] {
        OTHER_COMPANY.clone_into(code);
    }
}

/// One field of each item of a list.
fn pluck(list: &Value, field: &str) -> Vec<Value> {
    list.as_array()
        .into_iter()
        .flatten()
        .map(|item| item[field].clone())
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clocked_car_is_under_review_and_its_page_begins_with_the_problem() {
    let platform = Platform::with_car(sample_car("30")).await;
    let path = format!("/console/cars/{}", platform.case_id);

    let desk = platform.open_page(AUTHORITY, "/console/desk").await;
    let page = platform.open_page(AUTHORITY, &path).await;

    assert!(desk.contains(&platform.case_id));
    let (top, _) = page.split_once("class=\"stepper").unwrap();
    for part in ["its odometer went back", "121,300", "value=\"refused\""] {
        assert!(top.contains(part), "{part}");
    }
    assert_eq!(
        page.matches("data-rule=\"CHECK-ODOMETER-WENT-BACK").count(),
        1
    );
    platform.stop().await;
}
