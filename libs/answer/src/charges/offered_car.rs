//! Reads from the facts what a cost sheet needs to know about a car.

use tongguan_charges::{Body, BodyKind, CarKinds, Currency, DriveKind, OfferedCar, Transport};
use tongguan_rules::{Fact, Facts};

use super::facts::{parse_body, read_currency, read_freight_term, read_money};

/// China's neighbours without a sea port, and the countries behind them. No car sails there from China.
const REACHED_BY_LAND: [&str; 12] = [
    "AF", "AM", "AZ", "BY", "KG", "KZ", "LA", "MN", "NP", "TJ", "TM", "UZ",
];

pub(super) fn read_offered_car(facts: &Facts, market: &str) -> OfferedCar {
    let currency = read_currency(facts, Fact::Currency).unwrap_or(Currency::CNY);
    let purchase_currency = read_currency(facts, Fact::PurchaseCurrency).unwrap_or(currency);
    let sails = match facts.word(Fact::EntryMode) {
        Some(mode) => mode == "sea",
        None => !REACHED_BY_LAND.contains(&market),
    };

    OfferedCar {
        price: read_money(facts, Fact::Price, currency),
        purchase: read_money(facts, Fact::PurchasePrice, purchase_currency),
        freight: read_money(facts, Fact::Freight, currency),
        term: read_freight_term(facts),
        kinds: CarKinds {
            bodies: match facts.word(Fact::Body) {
                Some(body) => list_kinds_of_body(body),
                None => list_kinds_of_category(facts.word(Fact::Category).unwrap_or_default()),
            },
            drives: list_kinds_of_drive(facts),
        },
        transport: if sails {
            Transport::Water
        } else {
            Transport::Other
        },
    }
}

/// The kinds to which a body of the fact schema may belong.
pub(super) fn list_kinds_of_body(body: &str) -> &'static [BodyKind] {
    match (body, parse_body(body)) {
        ("sedan" | "hatchback" | "wagon" | "coupe" | "convertible", _) => &[BodyKind::Saloon],
        ("suv", _) => &[BodyKind::Suv],
        ("mpv", _) => &[BodyKind::Mpv],
        ("pickup", _) => &[BodyKind::Pickup],
        ("van" | "panel_van" | "minibus", _) => &[BodyKind::Van],
        (_, Some(Body::Bus)) => &[BodyKind::Bus],
        (_, Some(Body::Truck | Body::TractorUnit | Body::SpecialPurpose)) => &[BodyKind::Truck],
        (_, Some(Body::Trailer)) => &[BodyKind::Trailer],
        _ => BodyKind::ALL,
    }
}

fn list_kinds_of_category(category: &str) -> &'static [BodyKind] {
    match category {
        "M1" => BodyKind::PASSENGER,
        "M3" => &[BodyKind::Bus],
        "N2" | "N3" => &[BodyKind::Truck],
        "O1" | "O2" | "O3" | "O4" => &[BodyKind::Trailer],
        _ => BodyKind::ALL,
    }
}

/// A vague word such as "hybrid" leaves a range of powertrains, and so several kinds.
fn list_kinds_of_drive(facts: &Facts) -> &'static [DriveKind] {
    if list_kinds_of_category(facts.word(Fact::Category).unwrap_or_default()) == [BodyKind::Trailer]
    {
        return &[DriveKind::Towed];
    }

    let range = facts.slot(Fact::Powertrain);
    let code_at = |index: i64| {
        Fact::Powertrain
            .kind()
            .words()
            .get(usize::try_from(index).ok()?)
            .copied()
    };
    match (code_at(range.lo), code_at(range.hi)) {
        (_, Some("ICE" | "MHEV")) => match facts.word(Fact::Fuel) {
            Some("diesel") => &[DriveKind::Diesel],
            Some(_) => &[DriveKind::Petrol],
            None => DriveKind::COMBUSTION,
        },
        (Some("HEV"), Some("HEV")) => &[DriveKind::Hybrid],
        (Some("PHEV" | "EREV"), Some("PHEV" | "EREV")) => &[DriveKind::PlugIn],
        (Some("BEV" | "FCEV"), _) => &[DriveKind::Electric],
        (Some("PHEV" | "EREV"), _) => DriveKind::NEW_ENERGY,
        (_, Some("EREV")) => DriveKind::HYBRIDS,
        _ => DriveKind::ALL,
    }
}
