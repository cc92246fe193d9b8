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
