//! Checks the manufacturer's after-sales confirmation (售后维修服务确认书) as the licensing authority does.
//!
//! Guidelines of 11 December 2025: the manufacturer issues it under the exact name in the MIIT Announcement, and seals it. Sales
//! subsidiaries, overseas departments, dealers and makers of modified vehicles may not issue it. For every vehicle it names the
//! destination, the VIN and an overseas service outlet.

use super::DocumentFault;
use super::Severity::{self, Blocking, Warning};
use crate::cases::case::Case;
use crate::cases::document::{Document, IssuerKind};
use crate::cases::evidence::VehicleEvidence;
use crate::cases::text::normalise_text;

/// Returns all faults of a manufacturer's after-sales letter (the confirmation): a wrong issuer, a car or destination that it
/// does not cover, a missing seal, or its expiry. `vehicle` is the registry's record, which names the car's manufacturer.
pub(super) fn find_letter_faults(
    letter: &Document,
    case: &Case,
    vehicle: Option<&VehicleEvidence>,
) -> Vec<DocumentFault> {
    let mut faults = Vec::new();
    let mut add = |severity, fault: &str, message: &str| {
        faults.push(DocumentFault::for_document(
            letter,
            severity,
            fault,
            message.to_owned(),
        ));
    };

    check_letter_issuer(letter, vehicle, &mut add);
    check_letter_covers_car_and_destination(letter, case, &mut add);

    if !letter.sealed {
        let message = "the confirmation lacks the manufacturer's official seal";
        add(Blocking, "NOT_SEALED", message);
    }
    if let (Some(last), Some(day)) = (letter.valid_until, case.application_date())
        && day > last
    {
        let message = format!("the confirmation ended on {last}, before the application on {day}");
        add(Blocking, "EXPIRED", &message);
    }
    faults
}

/// Adds a fault unless the after-sales letter was issued by the car's own manufacturer, and the Announcement (the ministry's list
/// of approved manufacturers) lists that manufacturer.
fn check_letter_issuer(
    letter: &Document,
    vehicle: Option<&VehicleEvidence>,
    add_fault: &mut impl FnMut(Severity, &str, &str),
) {
    let issuer = letter.issuer.as_str();
    let wrong_issuer = match letter.issuer_kind {
        IssuerKind::Manufacturer => None,
        IssuerKind::SalesSubsidiary => Some((
            "ISSUER_IS_SUBSIDIARY",
            "a sales subsidiary or overseas department",
        )),
        IssuerKind::Dealer => Some(("ISSUER_IS_DEALER", "a dealer")),
        IssuerKind::Modifier => Some(("ISSUER_IS_MODIFIER", "a maker of modified vehicles")),
        _ => Some(("ISSUER_IS_NOT_MANUFACTURER", "not the manufacturer")),
    };
    if let Some((fault, issuer_description)) = wrong_issuer {
        let message = format!(
            "the confirmation is issued by {issuer:?}, {issuer_description}; only the listed manufacturer may"
        );
        add_fault(Blocking, fault, &message);
    }

    if let Some(vehicle) = vehicle.filter(|vehicle| !vehicle.manufacturer.is_empty()) {
        let manufacturer = &vehicle.manufacturer;
        if normalise_text(manufacturer) != normalise_text(issuer) {
            let message = format!(
                "the issuer {issuer:?} is not {manufacturer:?}, the manufacturer in the Announcement"
            );
            add_fault(Blocking, "ISSUER_NAME_DIFFERS", &message);
        } else if vehicle.manufacturer_listed == Some(false) {
            let message = format!(
                "the Announcement does not list {manufacturer:?} among its vehicle manufacturers"
            );
            add_fault(Blocking, "ISSUER_NOT_LISTED", &message);
        }
    } else {
        let message =
            "the registry does not name the manufacturer, so the issuer could not be compared";
        add_fault(Warning, "ISSUER_NOT_COMPARED", message);
    }
}

/// Checks that the confirmation covers the car and its destination, with a service outlet there.
fn check_letter_covers_car_and_destination(
    letter: &Document,
    case: &Case,
    add_fault: &mut impl FnMut(Severity, &str, &str),
) {
    if !letter.statements.vins.contains(&case.vin) {
        let message =
            "the confirmation does not list this vehicle's VIN; it must list every vehicle's";
        add_fault(Blocking, "VIN_NOT_LISTED", message);
    }

    let destination = case.destination;
    match letter.statements.destination {
        None => {
            let message = "the confirmation names no destination";
            add_fault(Blocking, "DESTINATION_MISSING", message);
        }
        Some(country) if country != destination => {
            let message = format!("the confirmation is for {country}, the case for {destination}");
            add_fault(Blocking, "DESTINATION_DIFFERS", &message);
        }
        Some(_) => {}
    }

    let outlets = &letter.statements.service_outlets;
    let mut complete = outlets
        .iter()
        .filter(|outlet| !outlet.provider.is_empty() && !outlet.address.is_empty())
        .peekable();
    if outlets.is_empty() {
        let message = "the confirmation names no overseas service outlet";
        add_fault(Blocking, "NO_SERVICE_OUTLET", message);
    } else if complete.peek().is_none() {
        let message = "no service outlet has both provider and address";
        add_fault(Blocking, "SERVICE_OUTLET_INCOMPLETE", message);
    } else if complete.all(|outlet| outlet.country.is_some_and(|at| at != destination)) {
        let message = format!("no service outlet is in {destination}");
        add_fault(Warning, "SERVICE_OUTLET_ELSEWHERE", &message);
    }
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;
    use crate::cases::document::DocumentContent;
    use crate::cases::document::DocumentKind;
    use crate::cases::document::ServiceOutlet;
    use crate::samples::sample_case;
    use crate::samples::test_document;

    fn sample_letter() -> Document {
        let statements = DocumentContent {
            vins: vec![sample_case().vin],
            destination: "KZ".parse().ok(),
            service_outlets: vec![ServiceOutlet {
                provider: "Almaty Auto".to_owned(),
                address: "Almaty".to_owned(),
                country: "KZ".parse().ok(),
            }],
            ..DocumentContent::default()
        };
        Document {
            issuer: "上汽大众汽车有限公司".to_owned(),
            issuer_kind: IssuerKind::Manufacturer,
            valid_until: Some(date!(2026 - 12 - 31)),
            ..test_document(DocumentKind::AfterSalesConfirmation, statements)
        }
    }

    fn fault_codes(change: impl FnOnce(&mut Document)) -> Vec<String> {
        let mut letter = sample_letter();
        change(&mut letter);
        let vehicle = VehicleEvidence {
            manufacturer: "上汽大众汽车有限公司".to_owned(),
            ..VehicleEvidence::default()
        };
        find_letter_faults(&letter, &sample_case(), Some(&vehicle))
            .into_iter()
            .map(|fault| fault.fault)
            .collect()
    }

    #[test]
    fn complete_letter_from_the_manufacturer_has_no_faults() {
        assert!(fault_codes(|_| {}).is_empty());
    }

    #[test]
    fn each_defect_of_an_after_sales_letter_gives_its_fault_code() {
        type Change = fn(&mut Document);
        let table: [(Change, &str); 13] = [
            (
                |l| l.issuer_kind = IssuerKind::Exporter,
                "ISSUER_IS_NOT_MANUFACTURER",
            ),
            (
                |l| l.issuer = "SAIC Volkswagen".to_owned(),
                "ISSUER_NAME_DIFFERS",
            ),
            (
                |l| l.statements.service_outlets[0].address.clear(),
                "SERVICE_OUTLET_INCOMPLETE",
            ),
            (|l| l.issuer_kind = IssuerKind::Dealer, "ISSUER_IS_DEALER"),
            (
                |l| l.issuer_kind = IssuerKind::Modifier,
                "ISSUER_IS_MODIFIER",
            ),
            (
                |l| l.issuer_kind = IssuerKind::SalesSubsidiary,
                "ISSUER_IS_SUBSIDIARY",
            ),
            (
                |l| l.issuer = "上汽大众汽车销售有限公司".to_owned(),
                "ISSUER_NAME_DIFFERS",
            ),
            (|l| l.statements.vins.clear(), "VIN_NOT_LISTED"),
            (
                |l| l.statements.destination = "RU".parse().ok(),
                "DESTINATION_DIFFERS",
            ),
            (|l| l.statements.destination = None, "DESTINATION_MISSING"),
            (
                |l| l.statements.service_outlets.clear(),
                "NO_SERVICE_OUTLET",
            ),
            (|l| l.sealed = false, "NOT_SEALED"),
            (|l| l.valid_until = Some(date!(2026 - 03 - 01)), "EXPIRED"),
        ];
        for (change, fault) in table {
            assert_eq!(fault_codes(change), [fault]);
        }
    }

    #[test]
    fn letter_gets_a_warning_if_the_registry_names_no_manufacturer() {
        let found = find_letter_faults(&sample_letter(), &sample_case(), None);
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].fault, "ISSUER_NOT_COMPARED");
    }

    #[test]
    fn all_faults_are_reported_together() {
        let all = fault_codes(|l| {
            l.sealed = false;
            l.statements.vins.clear();
            l.issuer_kind = IssuerKind::Dealer;
        });
        assert_eq!(all, ["ISSUER_IS_DEALER", "VIN_NOT_LISTED", "NOT_SEALED"]);
    }
}
