//! Reads the daily XML files of the central banks of Russia, Kazakhstan, Kyrgyzstan, Azerbaijan and the euro area.

use std::collections::BTreeMap;
use std::ops::Range;

use quick_xml::events::{BytesStart, Event};
use rust_decimal::Decimal;
use time::Date;
use time::macros::format_description;
use tongguan_text::{Charset, decode};

use crate::money::Currency;
use crate::rates::{MAIN_CURRENCIES, RateTable};

/// The daily files are about 10 kB.
const MAX_FILE_BYTES: usize = 1024 * 1024;

/// The reason why a file gives no rates.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BankFileError {
    /// The file is too long to be the rates of one day.
    #[error("the file has more than {MAX_FILE_BYTES} bytes; use the rates of one day")]
    TooLong,
    /// The file is not XML, or not that of a known bank.
    #[error(
        "this is not the daily XML file of the central bank of Russia, Kazakhstan, Kyrgyzstan, Azerbaijan or the euro area; `tongguan rates update --help` has addresses"
    )]
    UnknownFormat,
    /// The file has the elements of a known bank, but another bank wrote it.
    #[error(
        "the file looks like that of {0}, but is another bank's, whose currency is not known; state its rates one by one, such as CNY/TJS=1.37"
    )]
    OtherBank(&'static str),
    /// The file does not say which day its rates are for.
    #[error("the file does not name the day of its rates")]
    NoDay,
    /// The file has no rate.
    #[error("the file has no rates; the bank may not have published this day yet")]
    NoRates,
    /// Kyrgyzstan's weekly file has the layout of the daily one, and would replace its rates.
    #[error(
        "the file has no rate of USD, EUR or CNY, like the bank's weekly file; use its daily file"
    )]
    WeeklyFile,
    /// A rate is not a positive number.
    #[error("the rate of {0} is not a positive number")]
    InvalidRate(Currency),
}

/// The names that one bank's file uses. Each is an element or an attribute.
struct BankFileLayout {
    root: &'static str,
    /// A text that tells the file from others with the same root; empty if there is none.
    marker: &'static str,
    /// How the bank's own ids of currencies begin; empty if it has none.
    id_prefix: &'static str,
    source: &'static str,
    base: Currency,
    day: &'static str,
    /// The element that holds one rate.
    record: &'static str,
    currency: &'static str,
    /// How many units of the base currency equal `units` of the other; 1 if the file leaves it out.
    price: Option<&'static str>,
    /// 1 if the file leaves it out.
    units: &'static str,
}

/// The first layout that fits counts.
const LAYOUTS: [BankFileLayout; 6] = [
    BankFileLayout {
        root: "ValCurs",
        marker: "<ValType",
        id_prefix: "",
        source: "CBAR",
        base: Currency::AZN,
        day: "Date",
        record: "Valute",
        currency: "Code",
        price: Some("Value"),
        units: "Nominal",
    },
    // The banks of Tajikistan and Moldova use the same elements, but number their currencies, and quote the rouble.
    BankFileLayout {
        root: "ValCurs",
        marker: "",
        id_prefix: "R",
        source: "CBR",
        base: Currency::RUB,
        day: "Date",
        record: "Valute",
        currency: "CharCode",
        price: Some("Value"),
        units: "Nominal",
    },
    BankFileLayout {
        root: "rates",
        marker: "",
        id_prefix: "",
        source: "NBK",
        base: Currency::KZT,
        day: "date",
        record: "item",
        currency: "title",
        price: Some("description"),
        units: "quant",
    },
    BankFileLayout {
        root: "rss",
        marker: "National Bank of Republic Kazakhstan",
        id_prefix: "",
        source: "NBK",
        base: Currency::KZT,
        day: "pubDate",
        record: "item",
        currency: "title",
        price: Some("description"),
        units: "quant",
    },
    BankFileLayout {
        root: "CurrencyRates",
        marker: "ISOCode",
        id_prefix: "",
        source: "NBKR",
        base: Currency::KGS,
        day: "Date",
        record: "Currency",
        currency: "ISOCode",
        price: Some("Value"),
        units: "Nominal",
    },
    BankFileLayout {
        root: "Envelope",
        marker: "Cube",
        id_prefix: "",
        source: "ECB",
        base: Currency::EUR,
        day: "time",
        record: "Cube",
        currency: "currency",
        price: None,
        units: "rate",
    },
];

/// Some banks list precious metals among their currencies, by weight.
const METALS: [&str; 4] = ["XAG", "XAU", "XPD", "XPT"];

/// The texts and attributes that were read since the last record, by name.
type RecordFields = BTreeMap<String, String>;

/// One rate of a file.
struct RateRecord {
    fields: RecordFields,
    /// Where its element stands in the text.
    span: Range<usize>,
}

impl RateTable {
    /// Returns a bank's file in UTF-8, without the rates of these currencies.
    pub fn remove_from_bank_file(bytes: &[u8], currencies: &[Currency]) -> Option<Vec<u8>> {
        let text = decode(bytes, Charset::Unknown).text;
        let (layout, records) = read_rate_records(&text)?;

        let mut remaining = String::new();
        let mut start = 0;
        for RateRecord { fields, span } in records {
            let currency = fields
                .get(layout.currency)
                .and_then(|code| code.parse().ok());
            if currency.is_some_and(|currency| currencies.contains(&currency)) {
                remaining += text.get(start..span.start)?;
                start = span.end;
            }
        }
        Some((remaining + text.get(start..)?).into_bytes())
    }

    /// Reads a central bank's daily file, and tells the bank by its layout and content. Of a file with several days it reads the first.
    pub fn from_bank_file(bytes: &[u8]) -> Result<Self, BankFileError> {
        if bytes.len() > MAX_FILE_BYTES {
            return Err(BankFileError::TooLong);
        }

        let text = decode(bytes, Charset::Unknown).text;
        let (layout, records) = read_rate_records(&text).ok_or(BankFileError::UnknownFormat)?;

        let mut day = None;
        let mut prices = BTreeMap::new();
        for record in records.iter().map(|record| &record.fields) {
            if let Some(text) = record.get(layout.day) {
                // Another date begins the rates of another day.
                if day.is_some() && day != parse_day(text) {
                    break;
                }
                day = parse_day(text);
            }
            if record
                .get("ID")
                .is_some_and(|id| !id.starts_with(layout.id_prefix))
            {
                return Err(BankFileError::OtherBank(layout.source));
            }

            let Some(currency) = record
                .get(layout.currency)
                .filter(|code| !METALS.contains(&code.as_str()))
                .and_then(|code| code.parse().ok())
            else {
                continue;
            };
            let price =
                read_unit_price(layout, record).ok_or(BankFileError::InvalidRate(currency))?;
            prices.insert(currency, price);
        }

        if prices.is_empty() {
            return Err(BankFileError::NoRates);
        }
        let has_main_currency = MAIN_CURRENCIES
            .iter()
            .any(|currency| prices.contains_key(currency));
        if layout.base == Currency::KGS && !has_main_currency {
            return Err(BankFileError::WeeklyFile);
        }

        let table = Self {
            source: layout.source.to_owned(),
            day: day.ok_or(BankFileError::NoDay)?,
            base: layout.base,
            prices,
        };

        if table.quotes_own_base() {
            return Err(BankFileError::OtherBank(layout.source));
        }
        Ok(table)
    }
}

/// Finds the layout of a file, and splits its XML into one set of fields for each rate. The first set also holds
/// the file's header. `None` for an unknown or truncated file.
fn read_rate_records(text: &str) -> Option<(&'static BankFileLayout, Vec<RateRecord>)> {
    let mut reader = quick_xml::Reader::from_str(text);
    reader.config_mut().expand_empty_elements = true;

    let mut layout: Option<&BankFileLayout> = None;
    let mut records = Vec::new();
    let mut fields = RecordFields::new();
    let mut element_name = String::new();
    let mut open_elements = 0_usize;
    let mut record_start = 0;

    loop {
        let position = reader.buffer_position() as usize;
        match reader.read_event().ok()? {
            Event::Start(element) => {
                open_elements += 1;
                element.local_name().as_ref().clone_into(&mut element_name);
                fields.extend(read_attributes(&element));
                if layout.is_none() {
                    layout = Some(LAYOUTS.iter().find(|layout| {
                        layout.root == element_name && text.contains(layout.marker)
                    })?);
                }
                if element_name == layout?.record {
                    record_start = position;
                }
            }
            Event::Text(content) if !content.trim().is_empty() => {
                fields.insert(element_name.clone(), content.trim().to_owned());
            }
            Event::End(element) => {
                open_elements = open_elements.saturating_sub(1);
                if element.local_name().as_ref() == layout?.record {
                    records.push(RateRecord {
                        fields: std::mem::take(&mut fields),
                        span: record_start..reader.buffer_position() as usize,
                    });
                }
            }
            // A download that was cut off would lack currencies without saying so.
            Event::Eof => return (open_elements == 0).then_some((layout?, records)),
            _ => {}
        }
    }
}

/// The attributes of an XML element as names and values.
fn read_attributes<'a>(element: &'a BytesStart<'_>) -> impl Iterator<Item = (String, String)> + 'a {
    element.attributes().flatten().map(|attribute| {
        (
            attribute.key.local_name().as_ref().to_owned(),
            attribute.value.into_owned(),
        )
    })
}

/// The price of one unit of a record's currency in the bank's own currency. Some banks quote 100 units, and the ECB quotes
/// the inverse.
fn read_unit_price(layout: &BankFileLayout, record: &RecordFields) -> Option<Decimal> {
    let price = match layout.price {
        Some(name) => parse_positive_decimal(record.get(name)?)?,
        None => Decimal::ONE,
    };
    let units = match record.get(layout.units) {
        Some(text) => parse_positive_decimal(text)?,
        // The number of units defaults to 1, except in a file without prices (the ECB), where it is the rate itself.
        None => layout.price.map(|_| Decimal::ONE)?,
    };

    price.checked_div(units)
}

/// Parses a number above zero, with a decimal point or comma.
fn parse_positive_decimal(text: &str) -> Option<Decimal> {
    text.replace(',', ".")
        .parse()
        .ok()
        .filter(|number| *number > Decimal::ZERO)
}

/// Parses `DD.MM.YYYY` or `YYYY-MM-DD`.
fn parse_day(text: &str) -> Option<Date> {
    Date::parse(text, format_description!("[day].[month].[year]"))
        .or_else(|_| Date::parse(text, format_description!("[year]-[month]-[day]")))
        .ok()
}
