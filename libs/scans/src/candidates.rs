//! Picks from the text of a page what could be a VIN, a first registration or a mileage. The rest, such as names, is not kept.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::{PartialDate, Vin};
use unicode_normalization::UnicodeNormalization as _;

/// Most values of one kind on a page.
const MAX_CANDIDATES: usize = 300;
const VIN_LENGTH: usize = 17;
/// GB 16735-2019 and 49 CFR 565 end a VIN with digits, and so do most other makers.
const SERIAL_DIGITS: usize = 4;

/// Whoever makes a car look older may type the day of its manufacture, which the certificate shows too.
const MANUFACTURE_LABELS: [&str; 6] = [
    "出厂",
    "厂日",
    "制造日",
    "生产日",
    "manufactur",
    "production",
];
const REGISTRATION_LABELS: [&str; 3] = ["登记", "注册", "regist"];

/// The values on one page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Candidates {
    pub(crate) vins: BTreeSet<Vin>,
    pub(crate) dates: BTreeSet<Date>,
    /// Those of `dates` that stand beside the label of a registration.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) registration_dates: BTreeSet<Date>,
    pub(crate) kilometres: BTreeSet<u32>,
}

impl Candidates {
    pub(crate) fn find_in(text: &str) -> Self {
        // Full-width letters become plain ones, and the gaps between columns single spaces.
        let mut characters: Vec<char> = text.nfkc().collect();
        characters.dedup_by(|next, previous| *next == ' ' && *previous == ' ');
        let text = String::from_iter(characters);

        let (dates, registration_dates) = find_dates(&text);
        Self {
            vins: find_vins(&text).take(MAX_CANDIDATES).collect(),
            dates,
            registration_dates,
            kilometres: find_kilometres(&text).take(MAX_CANDIDATES).collect(),
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The digit for which recognition often takes a letter, or the reverse. Two digits never count as alike.
pub(crate) fn fold_look_alike(character: char) -> char {
    match Vin::correct_look_alike(character.to_ascii_uppercase()) {
        'B' => '8',
        'S' => '5',
        'Z' => '2',
        other => other,
    }
}

/// Words, and runs of words that recognition has split, which have the form of a VIN.
fn find_vins(text: &str) -> impl Iterator<Item = Vin> {
    text.split(|character: char| !character.is_ascii_alphanumeric() && character != ' ')
        .flat_map(|phrase| {
            let words: Vec<&str> = phrase.split_whitespace().collect();
            (0..words.len()).filter_map(move |start| {
                let mut joined = String::new();
                for word in &words[start..] {
                    joined.push_str(word);
                    if joined.len() >= VIN_LENGTH {
                        return parse_vin(&joined)
                            .or_else(|| parse_vin_with_doubled_character(&joined));
                    }
                }
                None
            })
        })
}

/// Of two similar characters that Tesseract wrote for one, the check digit tells the right one.
fn parse_vin_with_doubled_character(word: &str) -> Option<Vin> {
    const SIMILAR: [&[u8]; 6] = [b"7T1I", b"CG6", b"0ODQ9", b"L1I", b"UVY", b"4A"];

    if word.len() > VIN_LENGTH + 2 {
        return None;
    }
    word.as_bytes()
        .windows(2)
        .enumerate()
        .filter(|(_, pair)| {
            pair[0] != pair[1]
                && SIMILAR
                    .iter()
                    .any(|group| pair.iter().all(|byte| group.contains(byte)))
        })
        .flat_map(|(index, _)| [index, index + 1])
        .filter_map(|index| parse_vin(&[&word[..index], &word[index + 1..]].concat()))
        .find(|vin| *vin == vin.with_check_digit())
}

fn parse_vin(word: &str) -> Option<Vin> {
    let mut characters: Vec<char> = word.chars().collect();
    if characters.len() > VIN_LENGTH {
        // Where it doubts, Tesseract writes both readings of one character, as in "0O".
        characters.dedup_by(|next, previous| {
            next != previous && fold_look_alike(*next) == fold_look_alike(*previous)
        });
    }
    let (head, serial) = characters.split_at_checked(VIN_LENGTH - SERIAL_DIGITS)?;
    let serial: String = serial.iter().copied().map(fold_look_alike).collect();

    let has_form = serial.bytes().all(|byte| byte.is_ascii_digit())
        && head
            .iter()
            .filter(|character| character.is_ascii_uppercase())
            .count()
            >= 2;
    Vin::from_look_alikes(&(String::from_iter(head).to_ascii_uppercase() + &serial))
        .filter(|_| has_form)
}

#[expect(
    clippy::expect_used,
    reason = "the patterns are constants, and tests use each"
)]
fn compile(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a valid pattern")
}

/// All dates but those that are labelled only as the day of manufacture, and those among them that are
/// labelled as a registration.
fn find_dates(text: &str) -> (BTreeSet<Date>, BTreeSet<Date>) {
    const LABEL_CHARS: usize = 20;
    static DATE: LazyLock<Regex> = LazyLock::new(|| {
        compile(
            "((?:19|20)[0-9]{2}) ?[-–—./年]+ ?([0-9]+) ?[-–—./月]+ ?([0-9]+)( [0-9] ?(?:日|\n))?|([0-9]{2})[.]([0-9]{2})[.]([0-9]{4,})",
        )
    });

    let mut dates = BTreeSet::new();
    let mut manufactured = BTreeSet::new();
    let mut registered = BTreeSet::new();
    for found in DATE.captures_iter(text).take(MAX_CANDIDATES) {
        let Some(date) = parse_date(&found) else {
            continue;
        };
        let before: String = text[..found.get_match().start()]
            .chars()
            .rev()
            .take_while(|character| *character != '\n' && !character.is_ascii_digit())
            .filter(|character| character.is_alphabetic())
            .take(LABEL_CHARS)
            .collect();
        let label = before.chars().rev().collect::<String>().to_lowercase();

        let position_of = |words: &[&str]| words.iter().filter_map(|word| label.rfind(word)).max();
        match position_of(&MANUFACTURE_LABELS).cmp(&position_of(&REGISTRATION_LABELS)) {
            std::cmp::Ordering::Greater => manufactured.insert(date),
            std::cmp::Ordering::Less => registered.insert(date),
            std::cmp::Ordering::Equal => dates.insert(date),
        };
    }

    // If the date behind that label was misread, the earliest one may be it: nothing happens to a car before it is made.
    let words = text.replace(' ', "");
    if ["出厂日", "制造日", "生产日"]
        .iter()
        .any(|label| words.contains(label))
    {
        manufactured.extend(
            dates
                .iter()
                .chain(&manufactured)
                .chain(&registered)
                .min()
                .copied(),
        );
    }
    (&(&dates - &manufactured) | &registered, registered)
}

fn parse_date(found: &Captures) -> Option<Date> {
    let is_year_first = found.get(1).is_some();
    let [year, month, day] =
        if is_year_first { [1, 2, 3] } else { [7, 6, 5] }.map(|group| &found[group]);

    // "2026-03-1" and "3月1 5日" have lost a digit, and are not the first of March.
    let is_torn = day.len() == 1 && (month.starts_with('0') || found.get(4).is_some());
    if is_torn || month.len() > 2 || day.len() > 2 {
        return None;
    }
    PartialDate::from_parts(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?)
        .ok()?
        .exact()
}

/// Numbers before a unit of kilometres, or behind the label of an odometer. A bare number could be anything.
fn find_kilometres(text: &str) -> impl Iterator<Item = u32> {
    static DISTANCE: LazyLock<Regex> = LazyLock::new(|| {
        compile(concat!(
            "(?i)(?<label>(?:里 ?程|odometer|mileage)[^0-9\n]{0,16})?",
            "(?<number>[0-9]{1,3}(?:(?:, ?| )[0-9]{3,})+|[0-9]+)(?<fraction>[.][0-9]+)? ?",
            "(?:(?<other>km ?/|万|英 ?里|mi|[-/年])|(?<unit>km|公 ?里|千 ?米))?",
        ))
    });

    DISTANCE.captures_iter(text).filter_map(|found| {
        let has = |group| found.name(group).is_some();
        let label = found
            .name("label")
            .map_or("", |label| label.as_str())
            .to_lowercase();
        let is_other_unit = has("other")
            || ["miles", "(mi", "英", "万"]
                .iter()
                .any(|unit| label.contains(unit));
        if is_other_unit || !(has("label") || has("unit")) {
            return None;
        }
        // An odometer shows tenths at most, so a point before three digits separates thousands.
        let thousands = found
            .name("fraction")
            .map(|fraction| fraction.as_str())
            .filter(|fraction| fraction.len() == 4);
        let digits: String = found["number"]
            .chars()
            .chain(thousands.unwrap_or_default().chars())
            .filter(char::is_ascii_digit)
            .collect();
        digits.parse().ok()
    })
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;

    #[test]
    fn date_is_read_in_its_usual_forms() {
        for text in [
            "登记日期 2024-03-15 4.机动车",
            "2024 年 3 月 15 日",
            "２０２４／０３／１５",
            "15.03.2024",
        ] {
            assert_eq!(
                Candidates::find_in(text).dates,
                [date!(2024 - 03 - 15)].into(),
                "{text}"
            );
        }
    }

    #[test]
    fn torn_date_and_day_of_manufacture_are_no_first_registration() {
        for text in [
            "2024-03-1",
            "2024年3月1 5日",
            "2024-03-155",
            "2024-02-30",
            "32. #4 2024-03-15\n32.车辆出厂日期 2624-63-15",
            "32. #4 2024-03-15\n32.车辆 出 厂 日期 2024-03-15",
        ] {
            assert_eq!(Candidates::find_in(text).dates, [].into(), "{text}");
        }
    }

    #[test]
    fn check_digit_decides_between_two_readings_of_one_character() {
        for text in ["LCOTGD0247T0417228", "LCOTGCD0O24T0417228"] {
            assert_eq!(
                Candidates::find_in(text).vins,
                ["LC0TGD024T0417228".parse().unwrap()].into(),
                "{text}"
            );
        }
    }

    #[test]
    fn mileage_needs_its_unit_or_its_label() {
        let text = "排量 1498 ml 车速 60 km/h\n里程表读数(km)     48210    2024-03-15\nMileage (miles) 700\n已行驶 51,300 公里\n里程 4.8万公里\nMileage 900 miles";

        assert_eq!(
            Candidates::find_in(text).kilometres,
            [48_210, 51_300].into()
        );
    }
}
