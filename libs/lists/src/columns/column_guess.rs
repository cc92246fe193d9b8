//! Guesses the field of a column that is not read, from its values and its heading together.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex::Regex;
use tongguan_vocabulary::{PartialDate, latin_and_chinese_names_of_make};

use crate::columns::follows_model_year;
use crate::columns::heading::{find_currency_in_heading, heading_has_stem};
use crate::columns::units::describe_chinese_cars;
use crate::formats::records::Record;
use crate::values::descriptions::find_steering_mention;
use crate::values::money::{
    MIN_PRICE, PRICE, find_currency, is_above_usual_prices, remove_currency,
};
use crate::values::parts::{PLAUSIBLE_KW, classify_value, has_unit_of_distance};
use crate::values::phrases::{compile, normalise_case};
use crate::values::powertrain::{TextLocation, read_powertrain};
use crate::values::spelling::normalize;
use crate::values::title_prices::has_amount;
use crate::values::units::{AMOUNT, POWER};
use crate::values::value::{find_code_for_text, parse_yes_or_no};
use crate::values::words::{EMISSION, STEERING};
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
                            expir|valid|until|due|next|last|inspect|insur|warrant|servic|auction|seller|dealer|user|launch|arriv|purchas|\
                            更新|发布|创建|采集|抓取|爬取|上架|上市|入库|到店|进店|收车|采购|成交|到期|有效|年检|保险|强险|质保|保养|过户|\
                            обновл|публик|создан|размещ|объявл|продаж|страхов|осмотр|гарант";
const NOT_MILEAGE: &str =
    "range|warrant|servic|interval|distance|nedc|cltc|wltp|续航|质保|保修|保养|距离|запас|гарант";
const PLACE_STEMS: &str = "city|town|location|region|province|area|address|城市|地|省|город|регион";
const PARTS_OF_POWER: &str = "motor|system|combined|30|电机|电动机|系统|综合|электро|суммарн";
const NOT_DISPLACEMENT: &str = "tank|consum|econom|oil|load|payload|weight|mass|tow|towing|nedc|wltc|wltp|油耗|油箱|机油|载|重|质量|吨|бак|расход|масл|масс|груз";
const OTHER_CARS: &str =
    "similar|related|recommend|tradein|wanted|相似|推荐|置换|求购|对标|竞品|похож|обмен";
const NOT_STAGE: &str = "requir|limit|min|迁|落户|目的|要求|限|требов";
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

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Certainty {
    /// The column could not simply be read as the field.
    Suspected,
    /// The field can read most values, so it may be proposed.
    Likely,
    /// The heading names the field in words of its own, and the values fit.
    Named,
    /// The values name the field, so that no person would ask. Dates and amounts never do.
    Evident,
}

/// The field that a column may state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ColumnGuess {
    pub(crate) field: &'static str,
    pub(crate) certainty: Certainty,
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
    let sample = ColumnSample::new(heading, records, index);
    let (example, _) = sample.cells.first()?;

    let readable = sample.find_readable_field();
    Some(ColumnGuess {
        field: readable.or_else(|| sample.find_suspected_field())?,
        certainty: readable.map_or(Certainty::Suspected, |field| sample.rate(field, records)),
        example: example.clone(),
    })
}

/// False if following the guess would give an impossible price, or show an amount in the buyer's title.
pub(super) fn is_fit_to_propose(
    guess: &ColumnGuess,
    heading: &str,
    records: &[Record],
    index: usize,
) -> bool {
    /// Hardly any list has mostly dearer cars. Their prices in fen are higher.
    const MAX_USUAL_YUAN: f64 = 1_000_000.0;

    if !matches!(guess.field, PRICE | "title") {
        return true;
    }
    let sample = ColumnSample::new(heading, records, index);
    if guess.field == "title" {
        return !sample.cells.iter().any(|(text, _)| has_amount(text));
    }

    if sample.is_copy_in_fen() {
        return false;
    }

    let in_heading = find_currency_in_heading(heading);
    let is_chinese_list = describe_chinese_cars(records);
    sample.most_cells(|text| {
        let text = normalise_case(text);
        let Ok(amount) = number::parse_number(&remove_currency(&text), AMOUNT, None, false) else {
            return true;
        };
        match find_currency(&text).or(in_heading) {
            Some((code, _)) => !is_above_usual_prices(amount.value, code),
            None => !is_chinese_list || amount.own_unit.is_some() || amount.value <= MAX_USUAL_YUAN,
        }
    })
}

/// The guess for bare decimals such as 6.28, under a heading about a price or under none.
pub(super) fn suspect_price_in_ten_thousands(
    heading: &str,
    records: &[Record],
    index: usize,
) -> Option<ColumnGuess> {
    let sample = ColumnSample::new(heading, records, index);
    let (example, _) = sample.cells.first()?;

    let may_name_price =
        heading.starts_with('#') || sample.has(PRICE_STEMS) && !sample.has(NOT_PRICE);
    let is_small = |text: &str| {
        text.parse()
            .is_ok_and(|number: f64| number > 0.0 && number < MIN_PRICE)
    };
    let has_decimals = sample.cells.iter().any(|(text, _)| text.contains('.'));
    (may_name_price && has_decimals && sample.most_cells(is_small)).then(|| ColumnGuess {
        field: PRICE,
        certainty: Certainty::Suspected,
        example: example.clone(),
    })
}

impl<'a> ColumnSample<'a> {
    fn new(heading: &'a str, records: &'a [Record], index: usize) -> Self {
        let cells = records
            .iter()
            .filter(|record| !record.get(index).is_empty())
            .map(|record| (clean_cell(record.get(index)), record))
            .filter(|(text, _)| !is_blank_value(text))
            .take(SAMPLE_CELLS)
            .collect();
        Self {
            heading,
            index,
            cells,
        }
    }

    fn has(&self, stems: &str) -> bool {
        heading_has_stem(self.heading, stems)
    }

    fn most_cells(&self, fits: impl Fn(&str) -> bool) -> bool {
        2 * self.cells.iter().filter(|(text, _)| fits(text)).count() > self.cells.len()
    }

    /// How sure it is that the column states a field which can read most of its values.
    fn rate(&self, field: &str, records: &[Record]) -> Certainty {
        const SALE_STEMS: &str =
            "fob|fca|exw|cif|cfr|cip|cpt|dap|ddp|sale|sell|selling|asking|export|售价|продаж";
        const OTHER_AMOUNTS: &str = "cost|costs|charge|total|min|max|avg|average|last|sold|margin|profit|成本|最低|最高|平均|利润";

        let all_cells = |fits: fn(&str) -> bool| {
            records
                .iter()
                .map(|record| record.get(self.index))
                .filter(|text| !text.is_empty() && !is_blank_value(text))
                .all(|text| fits(&clean_cell(text)))
        };
        let is_evident = match field {
            "vin" => all_cells(is_vin),

            "fuel" => {
                all_cells(describes_drive)
                    && !self.has(NOT_DRIVE)
                    && (GENERIC_HEADINGS.contains(&normalize(self.heading).as_str())
                        || !all_cells(is_only_electric))
            }
            "steering" => all_cells(is_steering_side),
            "odometer" => all_cells(has_unit_of_distance),
            "brand" => all_cells(is_make) && !self.has(NOT_MAKE),
            "title" => self.most_cells(names_car) && !self.has(NOT_MAKE) && !self.has(OTHER_CARS),
            _ => false,
        };
        let names_sale = field == PRICE && self.has(SALE_STEMS) && !self.has(OTHER_AMOUNTS);

        if is_evident {
            Certainty::Evident
        } else if names_sale || find_date_named_by(self.heading) == Some(field) {
            Certainty::Named
        } else {
            Certainty::Likely
        }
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
        } else if self.most_cells(is_drive_word) {
            Some("fuel")
        } else if self.most_cells(is_chinese_stage) && !self.has(NOT_STAGE) {
            Some("emission_stage")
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
        if self.has(OTHER_EVENTS) || !self.most_cells(|text| parse_date(text).is_some()) {
            return None;
        }
        if let Some(field) =
            find_date_named_by(self.heading).or_else(|| self.date_field_of_heading())
        {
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
            years.peek().is_none() || years.any(|year| follows_model_year(*date, year))
        };
        let years: HashSet<_> = dates.iter().map(|(date, _)| date.year()).collect();
        // The days on which a list was made or updated lie close together.
        let are_days_of_one_year =
            years.len() == 1 && dates.iter().all(|(date, _)| date.day() != 0);

        let follow_years = 2 * dates.iter().filter(follows_year_of_car).count() > self.cells.len();
        (years.len() > 2 || follow_years && !are_days_of_one_year).then_some("first_registered")
    }

    /// True if most cells repeat another number of their row, which counts yuan or ten thousands.
    fn is_copy_in_fen(&self) -> bool {
        const FEN_PER_UNIT: [f64; 2] = [100.0, 1_000_000.0];

        let copies = self.cells.iter().filter(|(text, record)| {
            let mut others = record.cells().filter_map(|cell| cell.parse::<f64>().ok());
            text.parse::<f64>().is_ok_and(|fen| {
                others.any(|other| {
                    FEN_PER_UNIT
                        .iter()
                        .any(|factor| (other * factor - fen).abs() < 0.5)
                })
            })
        });
        2 * copies.count() > self.cells.len()
    }

    /// True for an amount that a car can cost. Chinese lists count ten thousands.
    fn is_price(&self, text: &str) -> bool {
        let digits = remove_currency(&normalise_case(text));

        number::parse_number(&digits, AMOUNT, None, false)
            .is_ok_and(|amount| amount.value >= MIN_PRICE || amount.value > 0.0 && self.has("价"))
    }

    /// True for the power of a vehicle: with its unit, or bare under a heading that speaks of power.
    fn is_power(&self, text: &str) -> bool {
        number::parse_number(text, POWER, None, false).is_ok_and(|power| {
            PLAUSIBLE_KW.contains(&power.value)
                && (power.own_unit.is_some() || self.has(POWER_STEMS))
        })
    }
}

/// The date that a heading names in words of its own, such as `firstRegYear`.
fn find_date_named_by(heading: &str) -> Option<&'static str> {
    // Any other word may make it another date, such as that of a transfer.
    static DATE: LazyLock<Regex> = LazyLock::new(|| {
        let filler = "(?:first|initial|1st|car|vehicle|date|time|year|yr|month|ym|of|首次|初次|车辆|日期|时间|年份|年|月|дата|год|первой)*";
        compile(&format!(
            "^{filler}(?:(?<registration>reg|regist|register|registered|registration|上牌|注册|登记|регистрации)|mfg|prod|production|manufacture|manufactured|build|出厂|生产|制造|выпуска){filler}$"
        ))
    });

    let is_registration = DATE
        .captures(&normalize(heading))?
        .name("registration")
        .is_some();
    Some(if is_registration {
        "first_registered"
    } else {
        "manufactured"
    })
}

/// True if a heading shows that values which look like those of this field are about something else.
pub(super) fn heading_objects_to(field: &str, heading: &str) -> bool {
    let objections: &[&str] = match field {
        "first_registered" => &[OTHER_EVENTS, MANUFACTURE_STEMS],
        "odometer" => &[NOT_MILEAGE],
        "power_kw" => &[NOT_POWER, PARTS_OF_POWER],
        "engine_cc" => &[NOT_DISPLACEMENT],
        "fuel" | "powertrain" => &[NOT_DRIVE],
        _ => &[PLACE_STEMS, "distance|away|mileage|odo|距离|表显|пробег"],
    };
    objections
        .iter()
        .any(|stems| heading_has_stem(heading, stems))
}

fn parse_date(text: &str) -> Option<PartialDate> {
    date::parse_date(text, None)
        .ok()
        .or_else(|| date::parse_unix_timestamp_as_day_in_china(text))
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

fn is_chinese_stage(text: &str) -> bool {
    text.starts_with('国') && find_code_for_text(EMISSION, text).is_some()
}

/// True for a distance with its unit that is too long for a range.
fn is_mileage(text: &str) -> bool {
    classify_value(text).is_some_and(|cell| &*cell.field == "odometer")
}

/// True for a word for a fuel, a powertrain or a group of powertrains.
fn is_drive_word(text: &str) -> bool {
    classify_value(text).is_some_and(|cell| matches!(&*cell.field, "fuel" | "powertrain"))
        || VAGUE_DRIVE_WORDS.contains(&normalize(text).as_str())
}

fn describes_drive(text: &str) -> bool {
    is_drive_word(text)
        || !read_powertrain(&normalise_case(text), TextLocation::DriveColumn, false).is_empty()
}

/// Seats, windows and steering are "electric" too.
pub(super) fn is_only_electric(text: &str) -> bool {
    ELECTRIC_WORDS.contains(&normalize(text).as_str())
}

/// True for a title with a make or a Chinese model year, which the description of an engine lacks.
fn names_car(text: &str) -> bool {
    const MAX_TITLE_CHARS: usize = 120;

    text.chars().count() <= MAX_TITLE_CHARS
        && is_title(text)
        && (makes::find_make(text).is_some() || text.contains('款'))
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
