//! The numbers in a file's name that can mean a car.

use tongguan_vocabulary::PartialDate;

/// Number of characters at the end of a VIN by which clerks usually name a car.
const VIN_TAIL: usize = 6;
pub(in crate::pages) const VIN_LENGTH: usize = 17;

/// The words with which cameras, scanners and messengers begin their own numbers.
const DEVICE_PREFIXES: [&str; 10] = [
    "扫描",
    "微信图片",
    "IMG",
    "MVIMG",
    "PXL",
    "DSC",
    "DSCN",
    "SCAN",
    "SCREENSHOT",
    "MMEXPORT",
];

/// The words of a name that can be a VIN, its end or a plate, in capitals. A date and a camera's time or counter are none.
pub(in crate::pages) fn list_numbers(file_name: &str) -> Vec<String> {
    let name = file_name.to_ascii_uppercase();
    let words: Vec<&str> = name
        .split(|character: char| !character.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let is_from_device = DEVICE_PREFIXES
        .iter()
        .any(|prefix| name.starts_with(prefix));

    let mut numbers = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let letters = word.trim_end_matches(|character: char| character.is_ascii_digit());
        let is_counter =
            DEVICE_PREFIXES.contains(&letters) && word.len() - letters.len() != VIN_TAIL;
        let is_time = is_from_device
            && letters.is_empty()
            && words[..index]
                .last()
                .is_some_and(|before| before.len() == 8 && starts_with_date(before));
        let is_number =
            word.len() >= VIN_TAIL && word.contains(|character: char| character.is_ascii_digit());
        if is_number && !is_counter && !is_time && !starts_with_date(word) {
            numbers.push((*word).to_owned());
        }
    }
    numbers
}

/// The VIN, or the six digits, by which a name means another car than the one with `vin`.
pub(in crate::pages) fn find_other_car(file_name: &str, vin: &str) -> Option<String> {
    let numbers = list_numbers(file_name);
    if numbers
        .iter()
        .any(|number| vin.ends_with(number) || number.contains(vin))
    {
        return None;
    }
    numbers.into_iter().find(|number| {
        number.len() == VIN_LENGTH || number.len() == VIN_TAIL && number.parse::<u32>().is_ok()
    })
}

fn starts_with_date(word: &str) -> bool {
    let is_digits = word.len() >= 8 && word.bytes().all(|byte| byte.is_ascii_digit());
    is_digits
        && word.starts_with("20")
        && format!("{}-{}-{}", &word[..4], &word[4..6], &word[6..8])
            .parse::<PartialDate>()
            .is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_counters_of_devices_name_no_car() {
        for name in [
            "IMG_20270102_101500.jpg",
            "IMG20270102101500.jpg",
            "微信图片_20270102101500123.jpg",
            "DSC00412.JPG",
            "扫描_20270102_101500.pdf",
            "登记证书 20270102.pdf",
        ] {
            assert!(list_numbers(name).is_empty(), "{name}");
        }
    }

    #[test]
    fn end_of_another_vin_is_found_beside_a_date() {
        let vin = "LFV3A23C0N3100001";

        assert_eq!(
            find_other_car("20270102 100002 登记证书.pdf", vin).as_deref(),
            Some("100002")
        );
        assert_eq!(find_other_car("100001 100002 声明.pdf", vin), None);
    }
}
