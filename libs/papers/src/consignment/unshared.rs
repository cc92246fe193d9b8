//! The optional values of a whole paper in which its cars differ, such as their routes.

use std::collections::BTreeMap;

use crate::record::{ValueOfCars, Values};

/// These stand in the cars' rows, or are known only when the paper is issued.
fn is_printed_elsewhere(name: &str) -> bool {
    name.starts_with("invoice.") || matches!(name, "proforma.number" | "shipment.commodity_code")
}

/// Lists, for each value that the cars do not share, which of them have which.
pub(super) fn list_unshared_values(
    shared: &Values,
    rows: &[Values],
) -> BTreeMap<String, Vec<ValueOfCars>> {
    let names = shared
        .0
        .keys()
        .filter(|name| shared.get(name).is_none() && !is_printed_elsewhere(name));

    names
        .map(|name| (name.clone(), group_cars_by_value(rows, name)))
        .filter(|(_, groups)| !groups.is_empty())
        .collect()
}

fn group_cars_by_value(rows: &[Values], name: &str) -> Vec<ValueOfCars> {
    let mut groups: BTreeMap<&str, ValueOfCars> = BTreeMap::new();
    for (number, row) in (1..).zip(rows) {
        if let Some(value) = row.get(name) {
            let group = groups.entry(value).or_insert_with(|| ValueOfCars {
                value: value.to_owned(),
                ..ValueOfCars::default()
            });
            group.row_numbers.push(number);
            group.vins.insert(row.vin().to_owned());
        }
    }

    let mut groups: Vec<ValueOfCars> = groups.into_values().collect();
    groups.sort_by_key(|group| group.row_numbers.first().copied());
    groups
}
