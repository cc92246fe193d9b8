//! The invented licence application that waits for the demo's officer.

use std::io;
use std::path::Path;

use time::macros::date;
use time::{Date, Duration};
use tongguan_api::clearance::v1::Document;
use tongguan_api::clearance::v1::document::Kind;
use tongguan_certificate::Digest;
use tongguan_rpc::wire;
use tongguan_vocabulary::UsualDocument;

use super::samples::{Seller, TODAY, read_sample, set_mileage};
use crate::dossier::Dossier;
use crate::journey::application::AppliedCar;
use crate::journey::scans::Paper;
use crate::load::fleet::copy_sample;

const SAMPLE: &str = "17";
/// No car is registered later.
const TRANSFER_DAY: Date = date!(2026 - 02 - 10);
const LAST_DAY_WITH_LETTER: i64 = 180;

const DEALER: Seller = Seller {
    code: "91654004MA8TGD091R",
    name: "示例汽车销售服务有限公司",
};
const RENTAL_FIRM: Seller = Seller {
    code: "91654004MA8TGD092W",
    name: "示例商务出行有限公司",
};

struct CarFacts {
    days_registered: i64,
    km: u32,
    seller: Seller,
    is_registration_retyped: bool,
}

const CARS: [CarFacts; 5] = [
    CarFacts {
        days_registered: 181,
        km: 12,
        seller: DEALER,
        is_registration_retyped: false,
    },
    CarFacts {
        days_registered: 20,
        km: 35,
        seller: DEALER,
        is_registration_retyped: false,
    },
    CarFacts {
        days_registered: 200,
        km: 48,
        seller: DEALER,
        is_registration_retyped: true,
    },
    CarFacts {
        days_registered: 186,
        km: 620,
        seller: DEALER,
        is_registration_retyped: false,
    },
    CarFacts {
        days_registered: 395,
        km: 21_400,
        seller: RENTAL_FIRM,
        is_registration_retyped: false,
    },
];

/// Builds the cars of the application, and writes their scans into `folder`.
pub fn build_cars(folder: &Path) -> io::Result<Vec<AppliedCar>> {
    let sample = read_sample(SAMPLE, TODAY)?;
    std::fs::create_dir_all(folder)?;

    let mut cars = Vec::new();
    for (number, facts) in (9_001..).zip(&CARS) {
        let mut dossier = copy_sample(&sample, number);
        set_registration(&mut dossier, facts);
        set_mileage(&mut dossier, facts.km, TRANSFER_DAY);

        // The papers show the day that the exporter typed at first.
        let first_typed_registration = facts
            .is_registration_retyped
            .then(|| wire::date(TRANSFER_DAY.into()));
        let mut on_paper = dossier.clone();
        on_paper.vehicle.first_registered =
            first_typed_registration.or(dossier.vehicle.first_registered);
        write_scans(&mut dossier, &on_paper, folder)?;

        cars.push(AppliedCar {
            dossier,
            first_typed_registration,
        });
    }
    Ok(cars)
}

fn set_registration(car: &mut Dossier, facts: &CarFacts) {
    let registered = TODAY - Duration::days(facts.days_registered);
    car.vehicle.first_registered = Some(wire::date(registered.into()));
    car.vehicle.manufactured = Some(wire::date(
        (registered.min(date!(2025 - 12 - 31)) - Duration::days(20)).into(),
    ));
    if let Some(transfer) = &mut car.transfer {
        transfer.date = Some(wire::date(TRANSFER_DAY.into()));
        facts.seller.enter_into(transfer);
    }

    car.documents.retain(|document| {
        document.kind() != Kind::AfterSalesConfirmation
            || facts.days_registered <= LAST_DAY_WITH_LETTER
    });
    for document in &mut car.documents {
        match document.kind() {
            Kind::Contract => {
                "HT-2026-9000".clone_into(&mut document.number);
                // The sample has the name in Russian, of which the officer would be told for every car.
                document
                    .statements
                    .get_or_insert_default()
                    .owner_name
                    .clone_from(&car.exporter.name);
            }
            Kind::RegistrationCertificate => {
                document.issued = Some(wire::date(TRANSFER_DAY.into()));
                let statements = document.statements.get_or_insert_default();
                statements.first_registered = Some(wire::date(registered.into()));
                statements.transfer_pending_export = Some(wire::date(TRANSFER_DAY.into()));
            }
            _ => {}
        }
    }
}

fn write_scans(car: &mut Dossier, on_paper: &Dossier, folder: &Path) -> io::Result<()> {
    for (index, document) in car.documents.iter_mut().enumerate() {
        let name = format!("{}-{index}", car.vehicle.vin);
        let scan = Paper::about_car(find_code(document), on_paper).to_pdf()?;
        document.sha256 = Digest::of(&scan).to_string();
        document.size_bytes = scan.len() as u64;

        let path = folder.join(format!("{name}.pdf"));
        std::fs::write(&path, scan)?;
        car.files.push(path);
    }
    Ok(())
}

fn find_code(document: &Document) -> &str {
    UsualDocument::list_codes()
        .filter_map(UsualDocument::find_by_name)
        .find(|usual| usual.kind == document.kind().as_str_name())
        .map_or(&document.code, |usual| usual.code)
}
