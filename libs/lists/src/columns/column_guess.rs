//! Guesses the field of a column that is not read, from its values and its heading together.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex::Regex;
use tongguan_vocabulary::{PartialDate, latin_and_chinese_names_of_make};

use crate::columns::heading::heading_has_stem;
use crate::formats::records::Record;
use crate::values::descriptions::find_steering_mention;
use crate::values::kind::FieldKind;
use crate::values::money::{MIN_PRICE, PRICE, find_currency};
use crate::values::phrases::{compile, normalise_case};
use crate::values::spelling::normalize;
use crate::values::units::{AMOUNT, POWER};
use crate::values::value::{self, ColumnFormat, find_code_for_text, parse_yes_or_no};
use crate::values::words::{FUEL, POWERTRAIN, STEERING};
use crate::values::written::{clean_cell, is_blank_value, parse_vin};
use crate::values::{date, makes, number, title};

/// Number of cells of a column that are examined.
const SAMPLE_CELLS: usize = 20;

// Stems of headings that suggest a field, and stems that show the column to be about something else.
const STEERING_STEMS: &str =
    "steer|wheeltype|wheelside|rhd|lhd|righthand|lefthand|driverside|舵|方向盘|рул";
const NOT_STEERING: &str = "power|heat|heated|adjust|leather|multi|control|assist|tilt|mount|button|lock|paddle|mirror|door|damage|\
                            助力|加热|功能|调节|换挡|记忆|材质|皮|усил|грев|мульти|кож|регул";
const PRICE_STEMS: &str =
    "price|cost|fob|fca|cif|cfr|cip|cpt|dap|ddp|exw|amount|preis|价|金额|цен|стоимост";
const NOT_PRICE: &str = "new|msrp|rrp|original|guide|retail|old|previous|discount|saving|drop|diff|month|deposit|down|loan|credit|lease|\
                         tax|fee|duty|customs|shipping|freight|delivery|insurance|repair|service|fuel|rating|score|id|\
                         新车|原价|指导|厂商|便宜|优惠|降|省|首付|月供|定金|税|费|评价|抵押|贷|保|维修|нов|скидк|кредит|достав|пошлин|утил|оценк|ремонт";
const POWER_STEMS: &str = "power|hp|bhp|ps|kw|leistung|功率|马力|мощн";
const NOT_POWER: &str = "charg|battery|steer|window|seat|rpm|speed|ratio|reserve|tax|fiscal|front|rear|id|充|放电|转速|前|后|заряд|оборот";
const REGISTRATION_STEMS: &str =
    "reg|regdate|regtime|regist|licens|licenc|plate|上牌|登记|注册|регистр|учет";
const MANUFACTURE_STEMS: &str =
    "manufact|prod|produc|built|build|made|mfg|出厂|生产|制造|выпуск|производ|изготов";
const OTHER_EVENTS: &str = "updat|creat|publish|post|posted|list|listed|listing|added|modif|scrap|crawl|pars|parsed|fetch|seen|stamp|sold|sale|\
                            expir|valid|until|due|next|last|inspect|insur|warrant|servic|auction|seller|dealer|user|launch|\
                            更新|发布|创建|采集|抓取|爬取|上架|上市|入库|成交|到期|有效|年检|保险|强险|质保|保养|过户|\
                            обновл|публик|создан|размещ|объявл|продаж|страхов|осмотр|гарант";
const NOT_MILEAGE: &str =
    "range|warrant|servic|interval|distance|nedc|cltc|wltp|续航|质保|保修|保养|距离|запас|гарант";
const PLACE_STEMS: &str = "city|town|location|region|province|area|address|城市|地|省|город|регион";
const NOT_DRIVE: &str = "heat|aux|generator|second|previous|wanted|加热|暖风|отоп|подогрев";
const NOT_MAKE: &str = "dealer|seller|shop|engine|tyre|tire|battery|audio|gearbox|店|商家|发动机|轮胎|电池|变速|дилер|двигател|шин";

/// Headings that say nothing about their column, as [`normalize`] writes them.
const GENERIC_HEADINGS: [&str; 9] = [
    "type",
    "kind",
    "category",
    "class",
    "类型",
    "类别",
    "тип",
    "вид",
    "категория",
];

const ELECTRIC_WORDS: [&str; 5] = ["electric", "电动", "电", "электро", "электрический"];

/// Words for several powertrains.
const VAGUE_DRIVE_WORDS: [&str; 6] = [
    "hybrid",
    "混动",
    "混合动力",
    "新能源",
    "гибрид",
    "гибридный",
];

/// Cities after which a make is named.
const CITIES: [&str; 8] = [
    "beijing",
    "北京",
    "пекин",
    "shanghai",
    "上海",
    "nanjing",
    "南京",
    "шанхай",
];

/// The field that a column may state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ColumnGuess {
    pub(crate) field: &'static str,
    /// True if the values leave little doubt and the field can read them, so that it may be proposed.
    pub(crate) is_readable: bool,
    /// The first cell that is not blank.
    pub(crate) example: String,
}

/// The heading of a column with its first cells that are not blank, each beside its row.
struct ColumnSample<'a> {
    heading: &'a str,
    index: usize,
    cells: Vec<(String, &'a Record)>,
}

/// The field that a column may state; `None` if its heading and its values agree on none.
pub(crate) fn guess_column(heading: &str, records: &[Record], index: usize) -> Option<ColumnGuess> {
    let cells = records
        .iter()
        .filter(|record| !record.get(index).is_empty())
        .map(|record| (clean_cell(record.get(index)), record))
        .filter(|(text, _)| !is_blank_value(text))
        .take(SAMPLE_CELLS)
        .collect();
    let sample = ColumnSample {
        heading,
        index,
        cells,
    };
    let (example, _) = sample.cells.first()?;

    let readable = sample.find_readable_field();
    Some(ColumnGuess {
        field: readable.or_else(|| sample.find_suspected_field())?,
        is_readable: readable.is_some(),
        example: example.clone(),
    })
}

/// The field that every value of a column names, so that no person would ask; `None` if there is none. Dates and amounts never
/// say what they are about.
pub(crate) fn find_plain_field(
    heading: &str,
    records: &[Record],
    index: usize,
) -> Option<&'static str> {
    let cells = || {
        let texts = records
            .iter()
            .map(|record| record.get(index))
            .filter(|text| !is_blank_value(text) && !text.is_empty());
        texts.map(clean_cell)
    };
    cells().next()?;
    let all = |fits: fn(&str) -> bool| cells().all(|text| fits(&text));
    let has = |stems| heading_has_stem(heading, stems);

    // Seats, windows and steering are "electric" too.
    let is_generic_heading = GENERIC_HEADINGS.contains(&normalize(heading).as_str());
    let is_about_drive = || {
        is_generic_heading
            || cells().any(|text| !ELECTRIC_WORDS.contains(&normalize(&text).as_str()))
    };

    if all(is_vin) {
        Some("vin")
    } else if all(is_drive_word) && is_about_drive() && !has(NOT_DRIVE) {
        Some("fuel")
    } else if all(is_steering_side) && !has(NOT_STEERING) {
        Some("steering")
    } else if all(is_mileage) && !has(NOT_MILEAGE) {
        Some("odometer")
    } else {
        (all(is_make) && !has(PLACE_STEMS) && !has(NOT_MAKE)).then_some("brand")
    }
}

/// The field of a column whose heading names the first registration, the manufacture or the sale price in words of its own, and
/// whose values fit that field.
pub(crate) fn find_plainly_named_field(
    heading: &str,
    records: &[Record],
    index: usize,
) -> Option<&'static str> {
    const SALE_STEMS: &str =
        "fob|fca|exw|cif|cfr|cip|cpt|dap|ddp|sale|sell|selling|asking|export|售价|продаж";
    const OTHER_AMOUNTS: &str = "cost|costs|charge|total|min|max|avg|average|last|sold|margin|profit|成本|最低|最高|平均|利润";

    // Any other word may make it another date, such as that of a transfer.
    static DATE: LazyLock<Regex> = LazyLock::new(|| {
        let filler = "(?:first|initial|1st|car|vehicle|date|time|year|yr|month|ym|of|首次|初次|车辆|日期|时间|年份|年|月|дата|год|первой)*";
        compile(&format!(
            "^{filler}(?:(?<registration>reg|regist|register|registered|registration|上牌|注册|登记|регистрации)|mfg|prod|production|manufacture|manufactured|build|出厂|生产|制造|выпуска){filler}$"
        ))
    });

    if let Some(words) = DATE.captures(&normalize(heading)) {
        let field = if words.name("registration").is_some() {
            "first_registered"
        } else {
            "manufactured"
        };
        // The values are judged under the field's own name.
        return guess_column(field, records, index)
            .filter(|guess| guess.is_readable && guess.field == field)
            .map(|guess| guess.field);
    }

    let names_sale =
        heading_has_stem(heading, SALE_STEMS) && !heading_has_stem(heading, OTHER_AMOUNTS);
    let guess = names_sale.then(|| guess_column(heading, records, index))??;
    (guess.is_readable && guess.field == PRICE).then_some(PRICE)
}

impl ColumnSample<'_> {
    fn has(&self, stems: &str) -> bool {
        heading_has_stem(self.heading, stems)
    }

    fn most_cells(&self, fits: impl Fn(&str) -> bool) -> bool {
        2 * self.cells.iter().filter(|(text, _)| fits(text)).count() > self.cells.len()
    }

    /// The field whose values most cells are, unless the heading speaks against it.
    fn find_readable_field(&self) -> Option<&'static str> {
        if self.most_cells(is_vin) {
            Some("vin")
        } else if let Some(field) = self.find_date_field() {
            Some(field)
        } else if self.most_cells(is_mileage) && !self.has(NOT_MILEAGE) {
            Some("odometer")
        } else if self.most_cells(|text| find_code_for_text(STEERING, text).is_some())
            && !self.has(NOT_STEERING)
        {
            Some("steering")
        } else if self.most_cells(is_fuel) {
            Some("fuel")
        } else if self.has(PRICE_STEMS)
            && !self.has(NOT_PRICE)
            && self.most_cells(|text| self.is_price(text))
        {
            Some(PRICE)
        } else if !self.has(NOT_POWER) && self.most_cells(|text| self.is_power(text)) {
            Some("power_kw")
        } else if self.most_cells(is_title) {
            Some("title")
        } else {
            (self.most_cells(is_make) && !self.has(PLACE_STEMS)).then_some("brand")
        }
    }

    /// A field that the heading or the values suggest, though the column could not simply be read as it.
    fn find_suspected_field(&self) -> Option<&'static str> {
        let has_digit = |text: &str| text.contains(|digit: char| digit.is_ascii_digit());
        let has_year = |text: &str| find_years(text).next().is_some() && text.len() <= 40;
        let is_money = |text: &str| {
            self.is_price(text)
                && (text.ends_with('万') || find_currency(&normalise_case(text)).is_some())
        };

        if self.has(STEERING_STEMS) && !self.has(NOT_STEERING) && self.most_cells(may_be_side) {
            Some("steering")
        } else if !self.has(NOT_PRICE) && self.most_cells(is_money) {
            Some(PRICE)
        } else if !self.has(NOT_POWER)
            && self.most_cells(|text| {
                has_digit(text)
                    && !number::find_numbers_with_unit(text, POWER).is_empty()
                    && self.has(POWER_STEMS)
            })
        {
            Some("power_kw")
        } else if !self.has(OTHER_EVENTS) && self.most_cells(has_year) {
            self.date_field_of_heading()
                .filter(|_| self.has("date|time|year|month|日期|时间|年|дата|год"))
        } else {
            None
        }
    }

    fn date_field_of_heading(&self) -> Option<&'static str> {
        if self.has(REGISTRATION_STEMS) {
            Some("first_registered")
        } else {
            self.has(MANUFACTURE_STEMS).then_some("manufactured")
        }
    }

    /// The date of the car that a column of dates states. If the heading names no event, the dates must look like first
    /// registrations: they follow the car's year closely if the row has one, or spread over several years.
    fn find_date_field(&self) -> Option<&'static str> {
        /// Most cars are registered within this number of years after their model year.
        const USUAL_YEARS_UNTIL_REGISTRATION: i32 = 2;

        if self.has(OTHER_EVENTS) || !self.most_cells(|text| parse_date(text).is_some()) {
            return None;
        }
        if let Some(field) = self.date_field_of_heading() {
            return Some(field);
        }

        // A number such as 1998 may be anything.
        let dates: Vec<(PartialDate, &Record)> = self
            .cells
            .iter()
            .filter(|(text, _)| {
                text.len() > "1998".len() && !text.bytes().all(|byte| byte.is_ascii_digit())
            })
            .filter_map(|(text, record)| Some((parse_date(text)?, *record)))
            .collect();
        let follows_year_of_car = |(date, record): &&(PartialDate, &Record)| {
            let others = record
                .non_empty_cells()
                .filter(|(index, _)| *index != self.index);
            let mut years = others
                .filter(|(_, text)| text.len() == "1998".len() || parse_date(text).is_none())
                .flat_map(|(_, text)| find_years(text))
                .peekable();
            years.peek().is_none()
                || years.any(|year| {
                    (-1..=USUAL_YEARS_UNTIL_REGISTRATION).contains(&(date.year() - year))
                })
        };
        let years: HashSet<_> = dates.iter().map(|(date, _)| date.year()).collect();
        // The days on which a list was made or updated lie close together.
        let are_days_of_one_year =
            years.len() == 1 && dates.iter().all(|(date, _)| date.day() != 0);

        let follow_years = 2 * dates.iter().filter(follows_year_of_car).count() > self.cells.len();
        (years.len() > 2 || follow_years && !are_days_of_one_year).then_some("first_registered")
    }

    /// True for an amount that a car can cost. Chinese lists count ten thousands.
    fn is_price(&self, text: &str) -> bool {
        let text = normalise_case(text);
        let digits =
            find_currency(&text).map_or_else(|| text.clone(), |(_, word)| text.replace(word, ""));

        number::parse_number(&digits, AMOUNT, None, false)
            .is_ok_and(|amount| amount.value >= MIN_PRICE || amount.value > 0.0 && self.has("价"))
    }

    /// True for the power of a vehicle: with its unit, or bare under a heading that speaks of power.
    fn is_power(&self, text: &str) -> bool {
        number::parse_number(text, POWER, None, false).is_ok_and(|power| {
            (15.0..=1_500.0).contains(&power.value)
                && (power.own_unit.is_some() || self.has(POWER_STEMS))
        })
    }
}

fn parse_date(text: &str) -> Option<PartialDate> {
    date::parse_date(text, None)
        .ok()
        .filter(|date| (1950..2100).contains(&date.year()))
}

/// The numbers of a text that may be years of cars.
fn find_years(text: &str) -> impl Iterator<Item = i32> {
    text.split(|character: char| !character.is_ascii_digit())
        .filter_map(|digits| digits.parse().ok())
        .filter(|year| (1950..2100).contains(year))
}

fn is_vin(text: &str) -> bool {
    text.contains(char::is_alphabetic) && parse_vin(text).is_ok()
}

/// True for a distance with its unit. Less than 1,000 km is more often the range of an electric car.
fn is_mileage(text: &str) -> bool {
    let name = normalize(text);
    let names_distance = ["公里", "km", "км", "mi", "miles"]
        .iter()
        .any(|unit| name.ends_with(unit));
    let kilometres = || {
        value::parse_cell(FieldKind::Odometer, text, ColumnFormat::default())
            .ok()??
            .value
            .kilometres()
    };

    names_distance && kilometres().is_some_and(|kilometres| kilometres >= 1_000)
}

/// True for a word for a fuel or a powertrain. A single letter may be the code of anything.
fn is_fuel(text: &str) -> bool {
    text.len() > 1
        && (find_code_for_text(FUEL, text).is_some()
            || find_code_for_text(POWERTRAIN, text).is_some())
}

/// True for a word for a fuel, a powertrain or a group of powertrains. "Trailer" is rather a body.
fn is_drive_word(text: &str) -> bool {
    let is_trailer = find_code_for_text(POWERTRAIN, text).is_some_and(|code| code == "NONE");
    is_fuel(text) && !is_trailer || VAGUE_DRIVE_WORDS.contains(&normalize(text).as_str())
}

/// True for a word such as RHD. "Right" alone may be the side of anything.
fn is_steering_side(text: &str) -> bool {
    find_code_for_text(STEERING, text).is_some()
        && find_steering_mention(&normalise_case(text)).is_some()
}

/// True for a text of several words that gives at least two values, such as a make and a year.
fn is_title(text: &str) -> bool {
    text.contains(' ')
        && title::parse_title(text).len() + usize::from(makes::find_make(text).is_some()) > 1
}

fn is_make(text: &str) -> bool {
    latin_and_chinese_names_of_make(text).is_some() && !CITIES.contains(&normalize(text).as_str())
}

/// True for a short code, a yes or no, or a text with a word for left or right.
fn may_be_side(text: &str) -> bool {
    text.len() == 1
        || parse_yes_or_no(text).is_some()
        || heading_has_stem(text, "left|right|lefthand|lh|rh|lhd|rhd|лев|прав|左|右")
}
