//! Names the certificates that a step will revoke, and asks before it does.

use tongguan_api::clearance::v1::{Car, Stage};
use tongguan_language::Language;

use super::selection::CarExt;
use crate::controls::{Control, Form};
use crate::texts::text;

const REVOKE: &str = "move:revoke";

/// True if customs has used the car's certificate, so that nothing revokes it any more.
pub(super) fn has_left(car: &Car) -> bool {
    car.has_licence() && car.stage() != Stage::Licensed
}

/// The checkbox that must be ticked; `None` if no car has a certificate to lose.
pub(super) fn ask_to_confirm_revocation(
    cars: &[Car],
    label: &str,
    language: Language,
) -> Option<Control> {
    let licensed: Vec<String> = cars
        .iter()
        .filter(|car| car.stage() == Stage::Licensed)
        .map(|car| format!("{} ({})", car.vin, car.licence_number))
        .collect();

    (!licensed.is_empty()).then(|| {
        Control::checkbox(REVOKE, label)
            .required()
            .with_hint(&text!(
                language,
                "exporter-revoked-certificates",
                cars = licensed.join(", ")
            ))
    })
}

pub(super) fn is_revocation_confirmed(form: &Form) -> bool {
    !form.value(REVOKE).is_empty()
}
