//! The invented sales of `demo --stay`: months of two exporters' exports, and a sale at each stage today.

use std::io;

use time::macros::date;
use time::{Date, Duration};
use tongguan_api::clearance::v1::{Buyer, Company, Contract, CreditState};
use tongguan_rpc::wire;

use super::samples::{Seller, TODAY, read_sample, set_mileage};
use crate::dossier::Dossier;
use crate::journey::sale::{Progress, Sale, SoldCar};
use crate::load::fleet::copy_sample;

/// Days from a licence to the departure.
pub(super) const DAYS_TO_DEPARTURE: Duration = Duration::days(14);
const FILING_END: Date = date!(2027 - 06 - 30);
/// The first serial number of a VIN. No sample has one as high.
const FIRST_SERIAL: u32 = 8_001;

pub(crate) struct Exporter {
    pub(crate) code: &'static str,
    name: &'static str,
    name_en: &'static str,
    supplier: Seller,
}

/// The company whose clerk the demo's first link signs in.
pub(crate) const OWN_COMPANY: Exporter = Exporter {
    code: "91654004MA8TGD081Q",
    name: "示例远途二手车出口有限公司",
    name_en: "Sample Far Road Car Exports Co., Ltd.",
    supplier: Seller {
        code: "91654004MA8TGD083Y",
        name: "示例二手车交易市场有限公司",
    },
};

/// An exporter of 0-km cars. From 2026 on, it avoids the rule of 180 days by applying for its licences just after day 180.
const ZERO_KM_TRADER: Exporter = Exporter {
    code: "91654004MA8TGD082U",
    name: "示例速航汽车贸易有限公司",
    name_en: "Sample Swift Auto Trading Co., Ltd.",
    supplier: Seller {
        code: "91654004MA8TGD0842",
        name: "示例新能源汽车经销有限公司",
    },
};

/// A model that goes to one buyer. A sample dossier gives its data and its destination.
struct Product {
    sample: &'static str,
    name: &'static str,
    price_usd: u32,
    buyer: &'static str,
    buyer_address: &'static str,
}

const SALOONS: Product = Product {
    sample: "01",
    name: "Volkswagen Sagitar",
    price_usd: 9_400,
    buyer: "Sample Almaty LLP",
    buyer_address: "1 Sample Street, Almaty, Kazakhstan",
};
const ELECTRIC_SALOONS: Product = Product {
    sample: "02",
    name: "BYD Han EV",
    price_usd: 15_200,
    buyer: "Sample Ural LLC",
    buyer_address: "2 Sample Street, Yekaterinburg, Russia",
};
const HYBRIDS: Product = Product {
    sample: "03",
    name: "BYD Song Plus",
    price_usd: 14_300,
    buyer: "Sample Bishkek LLC",
    buyer_address: "3 Sample Street, Bishkek, Kyrgyzstan",
};
const ELECTRIC_SUVS: Product = Product {
    sample: "07",
    name: "Tesla Model Y",
    price_usd: 21_900,
    buyer: "Sample Dubai FZE",
    buyer_address: "4 Sample Street, Dubai, United Arab Emirates",
};
const YOUNG_CARS: Product = Product {
    sample: "15",
    name: "BYD Dolphin",
    price_usd: 13_200,
    buyer: "Sample Tashkent LLC",
    buyer_address: "5 Sample Street, Tashkent, Uzbekistan",
};
const LEFT_HAND_SUVS: Product = Product {
    sample: "36",
    name: "Haval H6",
    price_usd: 10_400,
    buyer: "Sample Mombasa Ltd",
    buyer_address: "6 Sample Street, Mombasa, Kenya",
};

struct Plan {
    /// The day on which the cars are taken on and, if they get so far, licensed.
    day: Date,
    exporter: &'static Exporter,
    product: &'static Product,
    cars: u32,
    progress: Progress,
    /// For 0-km cars: the days since their first registration.
    days_registered: Option<i64>,
}

const fn own_sale(day: Date, product: &'static Product, cars: u32, progress: Progress) -> Plan {
    Plan {
        day,
        exporter: &OWN_COMPANY,
        product,
        cars,
        progress,
        days_registered: None,
    }
}

const fn zero_km_sale(day: Date, cars: u32, days_registered: i64) -> Plan {
    Plan {
        exporter: &ZERO_KM_TRADER,
        days_registered: Some(days_registered),
        ..own_sale(day, &YOUNG_CARS, cars, Progress::Exited)
    }
}

/// In the order of their days. Each day comes after the departure of the sales before it.
const PLANS: [Plan; 16] = [
    own_sale(date!(2025 - 10 - 13), &SALOONS, 3, Progress::Deregistered),
    zero_km_sale(date!(2025 - 10 - 13), 1, 35),
    own_sale(
        date!(2025 - 11 - 10),
        &ELECTRIC_SUVS,
        2,
        Progress::Deregistered,
    ),
    zero_km_sale(date!(2025 - 11 - 10), 2, 48),
    own_sale(date!(2025 - 12 - 08), &HYBRIDS, 3, Progress::Deregistered),
    zero_km_sale(date!(2025 - 12 - 08), 3, 21),
    own_sale(
        date!(2026 - 01 - 07),
        &ELECTRIC_SALOONS,
        2,
        Progress::Exited,
    ),
    zero_km_sale(date!(2026 - 01 - 07), 1, 183),
    own_sale(date!(2026 - 02 - 02), &SALOONS, 3, Progress::Exited),
    zero_km_sale(date!(2026 - 02 - 02), 2, 182),
    own_sale(TODAY, &LEFT_HAND_SUVS, 1, Progress::Submitted),
    own_sale(TODAY, &HYBRIDS, 2, Progress::Licensed),
    own_sale(TODAY, &ELECTRIC_SUVS, 2, Progress::Submitted),
    own_sale(TODAY, &SALOONS, 2, Progress::Prepared),
    own_sale(TODAY, &ELECTRIC_SALOONS, 1, Progress::Inspected),
    own_sale(TODAY, &SALOONS, 2, Progress::TakenOn),
];

/// Builds all sales, in the order of their days.
pub(crate) fn build_sales() -> io::Result<Vec<Sale>> {
    let inspection_body = read_sample(SALOONS.sample, TODAY)?.inspection_body;

    let mut sales = Vec::new();
    let mut serial = FIRST_SERIAL;
    for (index, plan) in PLANS.iter().enumerate() {
        let mut sample = read_sample(plan.product.sample, plan.day)?;
        sample.inspection_body.clone_from(&inspection_body);
        let cars = (serial..serial + plan.cars)
            .map(|serial| build_car(plan, &sample, serial))
            .collect();
        serial += plan.cars;

        sales.push(Sale {
            day: plan.day,
            company: build_company(plan.exporter),
            contract: build_contract(plan, &sample, index + 1),
            cars,
            progress: plan.progress,
        });
    }
    Ok(sales)
}

fn build_company(exporter: &Exporter) -> Company {
    Company {
        code: exporter.code.to_owned(),
        name: exporter.name.to_owned(),
        name_en: exporter.name_en.to_owned(),
        address: "新疆霍尔果斯市示例路8号".to_owned(),
        address_en: "8 Sample Road, Khorgos, Xinjiang, China".to_owned(),
        phone: "0999-0000000".to_owned(),
        bank_details: "SIMULATED bank, account 0000 0000: do not pay".to_owned(),
        commerce_authority: "示例商务厅".to_owned(),
        filing_valid_until: Some(wire::date(FILING_END.into())),
        credit_state: CreditState::Clean.into(),
        unrectified_violations: Some(false),
        appraisers: Some(4),
        invoice_series: "DEMO-{year}-0001".to_owned(),
        ..Default::default()
    }
}

fn build_contract(plan: &Plan, sample: &Dossier, number: usize) -> Contract {
    let is_by_sea = sample
        .trip
        .as_ref()
        .is_some_and(|trip| trip.entry_mode == "sea");
    let (transport_mode, incoterm, place, customs_office, days_on_the_way) = if is_by_sea {
        ("sea", "FOB", "Nansha", "南沙海关", 30)
    } else {
        ("road", "FCA", "Khorgos", "霍尔果斯海关", 6)
    };
    let departure = plan.day + DAYS_TO_DEPARTURE;

    Contract {
        number: format!("DEMO{number:03}"),
        date: Some(wire::date((plan.day - Duration::days(25)).into())),
        buyer: Some(Buyer {
            name: plan.product.buyer.to_owned(),
            address: plan.product.buyer_address.to_owned(),
            kind: "company".to_owned(),
            purpose: "commercial".to_owned(),
            ..Default::default()
        }),
        destination: sample.destination.clone(),
        currency: "USD".to_owned(),
        incoterm: incoterm.to_owned(),
        incoterm_place: place.to_owned(),
        payment: "remittance".to_owned(),
        transport_mode: transport_mode.to_owned(),
        customs_office: customs_office.to_owned(),
        port_of_loading: place.to_owned(),
        departure: Some(wire::date(departure.into())),
        arrival: Some(wire::date(
            (departure + Duration::days(days_on_the_way)).into(),
        )),
        after_sales_terms: true,
        inspection_body: sample
            .inspection_body
            .clone()
            .unwrap_or_default()
            .organisation,
        ..Default::default()
    }
}

fn build_car(plan: &Plan, sample: &Dossier, serial: u32) -> SoldCar {
    let exporter = plan.exporter;
    let mut car = copy_sample(sample, serial);
    exporter.code.clone_into(&mut car.exporter.code);
    exporter.name.clone_into(&mut car.exporter.name);

    if let Some(report) = &mut car.inspection {
        exporter.code.clone_into(&mut report.client);
    }
    if let Some(transfer) = &mut car.transfer {
        exporter.code.clone_into(&mut transfer.exporter);
        exporter.name.clone_into(&mut transfer.exporter_name);
        exporter.supplier.enter_into(transfer);
        transfer.filing_valid_until = Some(wire::date(FILING_END.into()));
        transfer.temporary_plate_until = None;
    }
    if let Some(records) = &mut car.simulated_records {
        records.file.vin.clone_from(&car.vehicle.vin);
        records.file.plate.clone_from(&car.vehicle.plate);
    }

    // Cars of one model should not look like copies of each other.
    let variation = serial % 7;
    if let Some(days) = plan.days_registered {
        let transferred = plan.day - Duration::days(20);
        car.vehicle.first_registered = Some(wire::date((plan.day - Duration::days(days)).into()));
        car.transfer.get_or_insert_default().date = Some(wire::date(transferred.into()));
        set_mileage(&mut car, 15 + 9 * variation, transferred);
    }

    SoldCar {
        dossier: car,
        name: plan.product.name.to_owned(),
        price: (plan.product.price_usd + 50 * variation).to_string(),
        stock_number: format!("K{serial}"),
    }
}
