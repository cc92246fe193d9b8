//! Vessel, container and waybill, in which the cars of one paper may differ.

use crate::record::{TemplateValue, Values};

/// Each value of the shipment, and its name in the row of a car.
const SHIPMENT_VALUES: [(&str, &str); 3] = [
    ("shipment.vessel", "car.vessel"),
    ("shipment.container", "car.container"),
    ("shipment.waybill", "car.waybill"),
];

/// True for vessel, container and waybill. A paper names each once, although its cars may differ in it.
pub fn is_about_shipment(name: &str) -> bool {
    SHIPMENT_VALUES
        .iter()
        .any(|(shared_name, _)| *shared_name == name)
}

/// The name of the shipment's value that stands in the row of a car under this name.
pub(crate) fn shared_name_of(name_in_row: &str) -> Option<&'static str> {
    let (shared_name, _) = SHIPMENT_VALUES
        .iter()
        .find(|(_, name)| *name == name_in_row)?;
    Some(shared_name)
}

/// Where the cars do not share a value of the shipment, gives the paper all that occur, and each row its own.
pub(super) fn spread_differing_values(shared: &mut Values, rows: &mut [Values]) {
    for (shared_name, name_in_row) in SHIPMENT_VALUES {
        if shared.get(shared_name).is_some() {
            continue;
        }

        let mut distinct: Vec<String> = Vec::new();
        for row in rows.iter_mut() {
            let Some(value) = row.get(shared_name).map(str::to_owned) else {
                continue;
            };
            row.set(name_in_row, value.as_str());
            if !distinct.contains(&value) {
                distinct.push(value);
            }
        }

        if !distinct.is_empty() {
            shared.insert(
                shared_name,
                TemplateValue::Known(distinct.join(", ").into()),
            );
        }
    }
}

/// True for four letters and seven digits, of which the last is the check digit of ISO 6346. Spaces and dashes do not count.
pub(super) fn is_container_number(text: &str) -> bool {
    let characters: Vec<char> = text
        .chars()
        .filter(|character| !matches!(character, ' ' | '-'))
        .collect();
    let [checked @ .., check_digit] = characters.as_slice() else {
        return false;
    };
    let has_shape = characters.len() == 11
        && characters[..4].iter().all(char::is_ascii_alphabetic)
        && characters[4..].iter().all(char::is_ascii_digit);
    if !has_shape {
        return false;
    }

    // Digits count as themselves. Letters count from A = 10, and skip the multiples of 11.
    let sum: u32 = (0..)
        .zip(checked)
        .map(|(position, character)| {
            let value = character.to_digit(36).unwrap_or_default();
            (value + value.saturating_sub(1) / 10) << position
        })
        .sum();
    check_digit.to_digit(10) == Some(sum % 11 % 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn container_number_needs_its_check_digit() {
        for (number, is_valid) in [
            ("CSQU3054383", true),
            ("csqu 305438-3", true),
            ("CSQU3054384", false),
            ("CSQU305438", false),
            ("集装箱", false),
            ("", false),
        ] {
            assert_eq!(is_container_number(number), is_valid, "{number}");
        }
    }
}
