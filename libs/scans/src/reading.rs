//! What was read in a file, and its comparison with typed values.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::{PartialDate, Vin};

use crate::candidates::{Candidates, fold_look_alike};

/// The values in a file. It is stored as JSON, so its fields keep their names.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Reading {
    /// The number of pages of the file.
    pub page_count: u32,
    /// False if only embedded text could be read.
    pub used_recognition: bool,
    /// The pages that gave text.
    pub(crate) pages: Vec<PageReading>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct PageReading {
    pub(crate) number: u32,
    /// Recognised in the picture of the page.
    pub(crate) visible: Candidates,
    /// Taken from the file's own text, which can be invisible.
    pub(crate) embedded: Candidates,
}

/// Where a value stands in a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Place {
    /// Counted from 1.
    pub page: u32,
    /// True if it was not recognised in the picture of any page.
    pub is_embedded_only: bool,
    /// True for a date that does not stand beside the label of a registration.
    pub is_without_label: bool,
}

impl Reading {
    /// The number of pages that gave text.
    pub fn pages_read(&self) -> u32 {
        self.pages.len() as u32
    }

    /// Finds a VIN. A letter may stand for the digit that it resembles.
    pub fn find_vin(&self, vin: Vin) -> Option<Place> {
        self.find(|candidates| {
            candidates
                .vins
                .iter()
                .any(|read| differences(*read, vin).next().is_none())
        })
    }

    /// Finds the day of a registration, or a day within the month or year if no more is known.
    pub fn find_registration_date(&self, date: PartialDate) -> Option<Place> {
        let has_date =
            |dates: &BTreeSet<Date>| dates.range(date.first()..=date.last()).next().is_some();

        let labelled = self.find(|candidates| has_date(&candidates.registration_dates));
        labelled.or_else(|| {
            Some(Place {
                is_without_label: true,
                ..self.find(|candidates| has_date(&candidates.dates))?
            })
        })
    }

    /// Finds an exact distance.
    pub fn find_kilometres(&self, kilometres: u32) -> Option<Place> {
        self.find(|candidates| candidates.kilometres.contains(&kilometres))
    }

    /// True if the file has this VIN, unless only its embedded text does, while its picture shows another.
    pub fn belongs_to(&self, vin: Vin) -> bool {
        self.find_vin(vin).is_some_and(|place| {
            !place.is_embedded_only || self.list_vins_in_place_of(vin, &[]).is_empty()
        })
    }

    /// The VINs in the file that are none of these, and that their check digit shows to be read rightly.
    pub fn list_vins_besides(&self, known: &[Vin]) -> BTreeSet<Vin> {
        // Two true VINs differ in a character and in their check digit.
        self.vins()
            .filter(|read| {
                is_credible(*read)
                    && known
                        .iter()
                        .all(|vin| differences(*read, *vin).nth(1).is_some())
            })
            .collect()
    }

    /// The VINs that the file shows in the place of `own`. Those of `neighbours`, such as the other cars of an application,
    /// count without a check digit.
    pub fn list_vins_in_place_of(&self, own: Vin, neighbours: &[Vin]) -> BTreeSet<Vin> {
        let own_place = self.find_vin(own);
        let mut others = self.list_vins_besides(&[neighbours, &[own]].concat());
        others.extend(
            neighbours
                .iter()
                .filter(|vin| **vin != own && self.find_vin(**vin).is_some()),
        );

        // In a list of cars, the own one may have been misread, or stand on a page that was not read.
        let may_be_listed = others.len() > 1
            && (own_place.is_some()
                || self.pages_read() < self.page_count
                || self
                    .vins()
                    .any(|read| !is_credible(read) && differences(read, own).count() <= 2));
        if may_be_listed || own_place.is_some_and(|place| !place.is_embedded_only) {
            return BTreeSet::new();
        }
        if own_place.is_some() {
            // Invisible text must not hide that the picture shows another car.
            others.retain(|vin| {
                self.pages
                    .iter()
                    .all(|page| !page.embedded.vins.contains(vin))
            });
        }
        others
    }

    fn vins(&self) -> impl Iterator<Item = Vin> {
        self.pages
            .iter()
            .flat_map(|page| page.visible.vins.iter().chain(&page.embedded.vins))
            .copied()
    }

    fn find(&self, has_value: impl Fn(&Candidates) -> bool) -> Option<Place> {
        let visible = self.pages.iter().find(|page| has_value(&page.visible));
        let page = visible.or_else(|| self.pages.iter().find(|page| has_value(&page.embedded)))?;
        Some(Place {
            page: page.number,
            is_embedded_only: visible.is_none(),
            is_without_label: false,
        })
    }
}

/// The positions at which two VINs do not even look alike, from the end, where VINs differ most.
fn differences(first: Vin, second: Vin) -> impl Iterator<Item = usize> {
    let folded = |vin: &Vin, index: usize| fold_look_alike(vin.as_str().as_bytes()[index].into());
    (0..first.as_str().len())
        .rev()
        .filter(move |index| folded(&first, *index) != folded(&second, *index))
}

/// One in eleven numbers of 17 characters has a fitting check digit by chance, but those of reports have letters only in front.
fn is_credible(vin: Vin) -> bool {
    vin == vin.with_check_digit()
        && Vin::MODEL_YEAR_CODES.contains(vin.model_year_code())
        && vin.as_str()[6..].contains(char::is_alphabetic)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vin(serial: u32) -> Vin {
        format!("LZZTEST10RA{serial}")
            .parse::<Vin>()
            .unwrap()
            .with_check_digit()
    }

    fn read(visible: &str, embedded: &str) -> Reading {
        let page = PageReading {
            number: 1,
            visible: Candidates::find_in(visible),
            embedded: Candidates::find_in(embedded),
        };
        Reading {
            page_count: 1,
            used_recognition: true,
            pages: vec![page],
        }
    }

    #[test]
    fn vin_is_found_despite_spaces_and_look_alikes_but_not_with_another_digit() {
        let own = vin(200_018);
        let misread = |serial| {
            read(
                &format!(
                    "车架号 {} 10.发动机号",
                    own.as_str().replace("200018", serial)
                ),
                "",
            )
        };

        for serial in ["200018", "2O0 018", "Z0001B", "2000O18"] {
            assert!(misread(serial).find_vin(own).is_some(), "{serial}");
        }
        assert_eq!(misread("200013").find_vin(own), None);
        assert_eq!(misread("200013").list_vins_in_place_of(own, &[]), [].into());
    }

    #[test]
    fn next_car_from_the_same_line_is_another_car_unless_both_are_listed() {
        let (own, next) = (vin(200_018), vin(200_019));

        assert_eq!(
            read(next.as_str(), "").list_vins_in_place_of(own, &[]),
            [next].into()
        );
        assert_eq!(
            read(&format!("{next}, {own}"), "").list_vins_in_place_of(own, &[next]),
            [].into()
        );
    }

    #[test]
    fn date_is_a_registration_only_beside_its_label() {
        // Recognition has lost the label of the day of manufacture.
        let reading = read("3.登记日期 2024-03-15\n32. #4 2023-11-02", "");
        let find = |day: &str| reading.find_registration_date(day.parse().unwrap());

        assert!(!find("2024-03-15").unwrap().is_without_label);
        assert!(find("2023-11-02").unwrap().is_without_label);
        assert_eq!(find("2023-11-03"), None);
    }

    #[test]
    fn invisible_text_neither_counts_as_seen_nor_hides_another_car() {
        let (own, other) = (vin(200_018), vin(300_002));

        let reading = read(other.as_str(), own.as_str());

        assert!(reading.find_vin(own).unwrap().is_embedded_only);
        assert!(!reading.belongs_to(own));
        assert_eq!(reading.list_vins_in_place_of(own, &[]), [other].into());
    }
}
