//! The purchase price in a seller's list. It is the car's price only for a cost sheet, and a buyer must not read it.

use crate::cars::list::List;
use crate::columns::options::Options;
use crate::values::money::PRICE;
use crate::values::spelling::normalize;

/// The beginnings of the headings of a purchase price, as [`normalize`] writes them.
const HEADINGS: &str = "采购价|采购单价|进价|进货价|成本价|收购价|收车价|购入价|purchaseprice|buyingprice|costprice|закупка|закупочнаяцена|ценазакупки";

/// The heading of a purchase price that is not among the columns that are read.
pub fn find_unread_purchase_price(
    headings: &[String],
    read_columns: impl IntoIterator<Item = usize>,
) -> Option<&str> {
    let names_purchase = |heading: &String| {
        let letters = normalize(heading);
        HEADINGS.split('|').any(|word| letters.starts_with(word))
    };

    let is_one_read = read_columns
        .into_iter()
        .any(|index| headings.get(index).is_some_and(names_purchase));
    let heading = headings.iter().find(|heading| names_purchase(heading))?;
    (!is_one_read).then_some(heading)
}

impl Options {
    /// These settings, with the list's purchase price as the car's price. `None` if it has none, or the caller chose the price.
    pub fn with_purchase_price_of(&self, list: &List) -> Option<Self> {
        let headings = list.headings();
        let purchase = find_unread_purchase_price(
            headings,
            list.column_meanings().map(|column| column.index),
        )?;
        let is_chosen = self.mappings.iter().any(|mapping| {
            mapping.normalized_heading == normalize(purchase)
                || mapping
                    .target
                    .as_ref()
                    .is_some_and(|column| &*column.field == PRICE)
        });
        if is_chosen {
            return None;
        }

        let other_prices = list
            .column_meanings()
            .filter(|column| column.field == PRICE);
        let settings = other_prices
            .filter_map(|column| Some(format!("{}=ignore", headings.get(column.index)?)))
            .chain([format!("{purchase}=price")]);
        let added = Self::parse(settings.map(|setting| ("column", setting)), self.language).ok()?;

        let mut options = self.clone();
        options.mappings.extend(added.mappings);
        Some(options)
    }
}

/// A car's title without sums of money such as 7.6万 or ¥76000, which sellers note there.
pub fn remove_prices_from_title(title: &str) -> String {
    const SIGNS: [char; 3] = ['¥', '￥', '$'];
    const UNITS: [&str; 4] = ["万元", "万", "元", "块"];
    const DISTANCES: [&str; 4] = ["公里", "km", "千米", "多公里"];

    let is_of_number =
        |character: char| character.is_ascii_digit() || matches!(character, '.' | ',');
    let mut cleaned = String::new();
    let mut rest = title;

    while let Some(start) = rest.find(|character: char| character.is_ascii_digit()) {
        let (before, from_number) = rest.split_at(start);
        let after = from_number.trim_start_matches(is_of_number);
        let after_unit = UNITS.iter().find_map(|unit| after.strip_prefix(unit));
        let is_distance = |text: &str| {
            let next: String = text.trim_start().chars().take(3).collect();
            DISTANCES
                .iter()
                .any(|unit| next.to_lowercase().starts_with(unit))
        };

        if before.ends_with(SIGNS) || after_unit.is_some_and(|text| !is_distance(text)) {
            cleaned += before.trim_end_matches(SIGNS);
            rest = after_unit.unwrap_or(after);
        } else {
            cleaned += &rest[..rest.len() - after.len()];
            rest = after;
        }
    }
    (cleaned + rest).trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn title_loses_its_price_and_keeps_its_other_numbers() {
        for (title, expected) in [
            ("远行 2022款 1.5L 7.6万 精英版", "远行 2022款 1.5L  精英版"),
            ("远行 2022款 ¥76,000", "远行 2022款"),
            ("远行 76000元", "远行"),
            ("远行 3.2万公里 2.0T", "远行 3.2万公里 2.0T"),
            ("比亚迪 2021款 元Pro", "比亚迪 2021款 元Pro"),
        ] {
            assert_eq!(remove_prices_from_title(title), expected);
        }
    }
}
