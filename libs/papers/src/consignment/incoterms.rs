//! The costs that a price contains under each Incoterm, and the terms that Chinese customs knows.

use tongguan_facts::words::INCOTERM;

/// A cost of the transport that the seller may bear.
pub(crate) struct Cost {
    /// The name of each car's amount.
    pub(crate) of_car: &'static str,
    /// The name of their sum.
    pub(crate) total: &'static str,
    /// The name of that sum where it is part of the price.
    pub(crate) included_total: &'static str,
    /// The Incoterms under which the buyer bears it.
    not_under: &'static [&'static str],
}

pub(crate) const COSTS: [Cost; 2] = [
    Cost {
        of_car: "car.freight",
        total: "total.freight",
        included_total: "total.included_freight",
        not_under: &["EXW", "FCA", "FAS", "FOB", "C&I"],
    },
    Cost {
        of_car: "car.insurance",
        total: "total.insurance",
        included_total: "total.included_insurance",
        not_under: &["EXW", "FCA", "FAS", "FOB", "CFR", "C&F", "CPT"],
    },
];

impl Cost {
    pub(super) fn can_be_in_price(&self, incoterm: &str) -> bool {
        !is_one_of(incoterm, self.not_under)
    }
}

/// The terms of the box 成交方式 of a customs declaration. It calls CFR "C&F".
const CUSTOMS_TERMS: &[&str] = &["CIF", "C&F", "CFR", "FOB", "C&I", "EXW", "市场价", "垫仓"];

pub(super) fn is_known_to_customs(incoterm: &str) -> bool {
    is_one_of(incoterm, CUSTOMS_TERMS)
}

/// True if the first word is a term of Incoterms 2020 or of Chinese customs.
pub(super) fn is_known(incoterm: &str) -> bool {
    let incoterm = incoterm.to_uppercase();
    INCOTERM
        .iter()
        .chain(CUSTOMS_TERMS)
        .filter_map(|term| incoterm.strip_prefix(term))
        .any(|rest| !rest.starts_with(|letter: char| letter.is_ascii_alphabetic()))
}

/// A typed term may be in lower case, and be followed by its place.
fn is_one_of(incoterm: &str, terms: &[&str]) -> bool {
    let incoterm = incoterm.to_uppercase();
    terms.iter().any(|term| incoterm.starts_with(term))
}
