//! Dates as people and spreadsheets write them: 2022-05-17 · 2022.5.17 · 2022年5月 · 17.05.2022 · 17 May 2022 · 20220517.

use tongguan_vocabulary::PartialDate;

use crate::values::cell_error::CellError;

/// The order of day and month before the year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DateOrder {
    DayFirst,
    MonthFirst,
}

impl DateOrder {
    /// The order that a normalized heading names, such as DD/MM/YYYY.
    pub(crate) fn from_heading(heading: &str) -> Option<Self> {
        let contains_any =
            |patterns: &[&str]| patterns.iter().any(|pattern| heading.contains(pattern));
        if contains_any(&["ddmmyy", "日月年", "ддммгг"]) {
            Some(Self::DayFirst)
        } else {
            contains_any(&["mmddyy", "月日年"]).then_some(Self::MonthFirst)
        }
    }

    /// Tells the order of day and month from a date in which one of them is above 12, such as 17/05/2022. `None` if both
    /// orders are possible.
    pub(crate) fn infer_from_date(text: &str) -> Option<Self> {
        match split_date_into_numbers(strip_time_and_weekday(text))?[..] {
            [13..=31, ..=12, (32..)] => Some(Self::DayFirst),
            [..=12, 13..=31, (32..)] => Some(Self::MonthFirst),
            _ => None,
        }
    }
}

const MONTHS: [&str; 12] = [
    "jan|january|янв|января|январь",
    "feb|february|фев|февраля|февраль",
    "mar|march|мар|марта|март",
    "apr|april|апр|апреля|апрель",
    "may|май|мая",
    "jun|june|июн|июня|июнь",
    "jul|july|июл|июля|июль",
    "aug|august|авг|августа|август",
    "sep|sept|september|сен|сентября|сентябрь",
    "oct|october|окт|октября|октябрь",
    "nov|november|ноя|ноября|ноябрь",
    "dec|december|дек|декабря|декабрь",
];

/// Maximum length of a date before a time of day or a weekday, in bytes.
const MAX_DATE_BYTES: usize = 64;
/// Days from 30 December 1899, where Excel on Windows counts from, to 1 January 1970.
const EXCEL_SERIAL_OF_UNIX_EPOCH: i32 = 25_569;
/// The Julian day of 1 January 1970.
const JULIAN_DAY_OF_UNIX_EPOCH: i32 = 2_440_588;
/// The timestamps of 1990 to 2099. Smaller numbers are more likely something else, such as 202205171022.
const TIMESTAMP_SECONDS: std::ops::Range<i64> = 631_152_000..4_102_444_800;
/// China is eight hours ahead of UTC.
const CHINA_OFFSET_MINUTES: i64 = 8 * 60;

/// The year of the first car. A smaller number is a day or a month.
const FIRST_YEAR: u32 = 1_886;

/// Reads a date. `order` is the order of day and month in the column.
pub(crate) fn parse_date(text: &str, order: Option<DateOrder>) -> Result<PartialDate, CellError> {
    if let Some(date) = parse_rfc3339_as_day_in_china(text.trim()) {
        return Ok(date);
    }

    let text = strip_time_and_weekday(text);
    if let Some(date) = parse_with_month_name(text) {
        return date;
    }

    match split_date_into_numbers(text).ok_or(CellError::NoDate)?[..] {
        // A data frame writes 202211 as 202211.0.
        [number, 0] if text.contains('.') => parse_date_without_separators(number),
        [number] => parse_date_without_separators(number),
        // A spreadsheet changes 2019.10 to 2019.1.
        [year @ (FIRST_YEAR..), 1] if text.ends_with(".1") => {
            Err(CellError::JanuaryOrOctober { year })
        }
        [year @ (FIRST_YEAR..), month] | [month, year @ (FIRST_YEAR..)] => {
            make_date(year, month, 0)
        }
        [year @ (FIRST_YEAR..), month, day] => make_date(year, month, day),
        [first, second, year @ (FIRST_YEAR..)] => {
            // In a date with points, such as 17.05.2022, the day is always first.
            let order = if text.contains('.') {
                Some(DateOrder::DayFirst)
            } else {
                order.or_else(|| DateOrder::infer_from_date(text))
            };
            date_from_day_and_month_in_order(first, second, year, order)
        }
        [_, _, _] => Err(CellError::ShortYear),
        _ => Err(CellError::NoDate),
    }
}

/// A date from its parts; 0 stands for an unknown month or day.
fn make_date(year: u32, month: u32, day: u32) -> Result<PartialDate, CellError> {
    PartialDate::from_parts(year.into(), month.into(), day.into())
        .map_err(|_| CellError::NotInCalendar)
}

/// Reads a date without separators: 20220517, 202205 or 2022. Five digits are an Excel serial number, which is reported with
/// its day.
fn parse_date_without_separators(number: u32) -> Result<PartialDate, CellError> {
    const DAY_DIGITS: usize = "YYYYMMDD".len();
    const MONTH_DIGITS: usize = "YYYYMM".len();
    const YEAR_DIGITS: usize = "YYYY".len();
    const EXCEL_SERIAL_DIGITS: usize = 5;

    let last_two_digits = number % 100;
    match number.to_string().len() {
        DAY_DIGITS => make_date(number / 10_000, number / 100 % 100, last_two_digits),
        MONTH_DIGITS if (1..=12).contains(&last_two_digits) => {
            make_date(number / 100, last_two_digits, 0)
        }
        EXCEL_SERIAL_DIGITS => Err(CellError::SerialDate {
            day: format_excel_serial_as_date(number as i32),
        }),
        YEAR_DIGITS => make_date(number, 0, 0),
        _ => Err(CellError::NoDate),
    }
}

/// Builds a date from two numbers of which either may be the day. Fails as ambiguous if no order is known and they differ.
fn date_from_day_and_month_in_order(
    first: u32,
    second: u32,
    year: u32,
    order: Option<DateOrder>,
) -> Result<PartialDate, CellError> {
    let day_first = make_date(year, second, first);
    let month_first = make_date(year, first, second);

    match order {
        Some(DateOrder::DayFirst) => day_first,
        Some(DateOrder::MonthFirst) => month_first,
        None if first == second => day_first,
        None => Err(CellError::AmbiguousDate {
            day_first: day_first?.to_string(),
            month_first: month_first?.to_string(),
        }),
    }
}

/// The calendar day in China of an RFC 3339 time such as `2022-05-17T23:30:00Z`; `None` for any other text.
fn parse_rfc3339_as_day_in_china(text: &str) -> Option<PartialDate> {
    let (day, time) = text.split_once('T')?;
    let day = day.parse::<PartialDate>().ok()?.exact()?;
    let (hour, rest) = time.split_once(':')?;
    let local_minutes = parse_digits(hour)? * 60 + parse_digits(rest.get(..2)?)?;

    let minutes_in_china = local_minutes - parse_utc_offset_minutes(time)? + CHINA_OFFSET_MINUTES;
    let day_in_china = match minutes_in_china.div_euclid(24 * 60) {
        0 => day,
        1 => day.next_day()?,
        -1 => day.previous_day()?,
        _ => return None,
    };
    Some(day_in_china.into())
}

/// The calendar day in China of a Unix timestamp in seconds or milliseconds.
pub(crate) fn parse_unix_timestamp_as_day_in_china(text: &str) -> Option<PartialDate> {
    let digits = text.split_once('.').map_or(text, |(whole, _)| whole);
    let number: i64 = digits.parse().ok()?;
    let seconds = [number, number / 1_000]
        .into_iter()
        .find(|seconds| TIMESTAMP_SECONDS.contains(seconds))?;

    // 2022051710 is a day with an hour, and no instant in 2034.
    let is_day_with_hour = digits.len() == "YYYYMMDDhh".len()
        && digits.starts_with("20")
        && parse_date(&digits[.."YYYYMMDD".len()], None).is_ok();
    if is_day_with_hour {
        return None;
    }

    let instant =
        time::OffsetDateTime::from_unix_timestamp(seconds + CHINA_OFFSET_MINUTES * 60).ok()?;
    Some(instant.date().into())
}

/// The offset from UTC at the end of a time: Z, +08:00, +0800 or +08.
fn parse_utc_offset_minutes(time: &str) -> Option<i64> {
    if time.ends_with('Z') {
        return Some(0);
    }

    let (sign, offset) = if let Some((_, offset)) = time.split_once('+') {
        (1, offset)
    } else {
        let (_, offset) = time.split_once('-')?;
        (-1, offset)
    };

    let number = parse_digits(&offset.replace(':', ""))?;
    let has_only_hours = offset.len() <= "hh".len();
    let (hours, minutes) = if has_only_hours {
        (number, 0)
    } else {
        (number / 100, number % 100)
    };
    Some(sign * (hours * 60 + minutes))
}

/// Parses the hours or minutes of a time or of an offset.
fn parse_digits(digits: &str) -> Option<i64> {
    digits.parse::<u16>().ok().map(i64::from)
}

/// The date part of a text, without a time of day or a weekday after it.
fn strip_time_and_weekday(text: &str) -> &str {
    let text = text.trim();
    let is_time_or_weekday = |rest: &str| {
        let is_time = rest.contains(':') && rest.starts_with(|first: char| first.is_ascii_digit());
        is_time || rest.starts_with("星期") || rest.starts_with('周')
    };

    text.match_indices([' ', 'T'])
        .map(|(end, _)| end)
        .take_while(|end| *end <= MAX_DATE_BYTES)
        .find(|end| is_time_or_weekday(text[end + 1..].trim()))
        .map_or(text, |end| &text[..end])
}

/// Splits a date such as 2022-05-17 or 2022年5月 into its numbers; `None` if a part is not a number.
fn split_date_into_numbers(text: &str) -> Option<Vec<u32>> {
    const MAX_DIGITS: usize = "YYYYMMDD".len();

    let text = text.trim_end_matches(['年', '月', '日', '号', '.', ' ']);
    let text = text.strip_suffix(" г").unwrap_or(text);

    text.split(['-', '/', '.', '年', '月', '–', '\\'])
        .map(str::trim)
        .map(|part| {
            let is_number =
                part.len() <= MAX_DIGITS && part.bytes().all(|byte| byte.is_ascii_digit());
            if is_number { part.parse().ok() } else { None }
        })
        .collect()
}

/// Reads a date with the month in letters, such as 17 May 2022, May 2022 or 17 мая 2022 г.; `None` for other texts.
fn parse_with_month_name(text: &str) -> Option<Result<PartialDate, CellError>> {
    let text = text.to_lowercase();
    let mut parts: Vec<&str> = text
        .split([' ', '-', ',', '.', '/'])
        .filter(|part| !part.is_empty() && !matches!(*part, "г" | "год" | "года" | "of"))
        .collect();

    let (index, month) = parts
        .iter()
        .enumerate()
        .find_map(|(index, part)| Some((index, month_number_from_name(part)?)))?;
    parts.remove(index);

    // A day may have an ending, as in 17th.
    let numbers: Vec<u32> = parts
        .iter()
        .map(|part| {
            part.trim_end_matches(|letter: char| letter.is_ascii_lowercase())
                .parse()
                .ok()
        })
        .collect::<Option<_>>()?;
    // Spreadsheets write a month as Oct-21 or окт.21. After a space, the number may be a day.
    let is_short_year =
        index == 0 && !text.contains(' ') && parts.iter().all(|part| part.len() == 2);
    match numbers[..] {
        [year @ 0..50] if is_short_year => Some(make_date(2_000 + year, month, 0)),
        [year @ 50..100] if is_short_year => Some(make_date(1_900 + year, month, 0)),
        [year @ (FIRST_YEAR..)] => Some(make_date(year, month, 0)),
        [day @ 1..=31, year @ (FIRST_YEAR..)] | [year @ (FIRST_YEAR..), day @ 1..=31] => {
            Some(make_date(year, month, day))
        }
        _ => None,
    }
}

/// True for a text such as "Manufactured: June".
pub(crate) fn ends_with_labelled_month(text: &str) -> bool {
    let label = text.trim_end_matches(char::is_alphabetic);
    label.trim_end().ends_with([':', '：'])
        && month_number_from_name(&text[label.len()..].to_lowercase()).is_some()
}

/// The number of the month, from 1, that an English or Russian word in lower case names.
fn month_number_from_name(word: &str) -> Option<u32> {
    let index = MONTHS
        .iter()
        .position(|names| names.split('|').any(|name| name == word))?;
    Some(index as u32 + 1)
}

/// The day that a serial number of Excel's 1900 date system stands for.
fn format_excel_serial_as_date(serial: i32) -> String {
    time::Date::from_julian_day(serial - EXCEL_SERIAL_OF_UNIX_EPOCH + JULIAN_DAY_OF_UNIX_EPOCH)
        .map_or_else(|_| String::new(), |day| PartialDate::from(day).to_string())
}

/// The month or the year that holds a whole range, such as "2021-03 to 2021-08"; `None` for other texts, and for a range that
/// spans two years.
pub(crate) fn parse_range_within_year(text: &str, order: Option<DateOrder>) -> Option<PartialDate> {
    const SEPARATORS: [&str; 9] = [" to ", " - ", " по ", "至", "到", "~", "～", "–", "—"];

    let (first, last) = SEPARATORS
        .iter()
        .find_map(|separator| text.split_once(separator))?;
    let (first, last) = (
        parse_date(first.trim(), order).ok()?,
        parse_date(last.trim(), order).ok()?,
    );
    let month = if first.month() == last.month() {
        first.month()
    } else {
        0
    };

    (first.year() == last.year())
        .then(|| PartialDate::from_parts(first.year().into(), month.into(), 0).ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error_of(text: &str) -> String {
        format!("{:?}", parse_date(text, None).unwrap_err())
    }

    fn parse_to_iso(text: &str, order: Option<DateOrder>) -> Option<String> {
        parse_date(text, order).ok().map(|date| date.to_string())
    }

    #[test]
    fn date_is_read_in_every_usual_spelling() {
        for text in [
            "2022-05-17",
            "2022-5-17",
            "2022/5/17",
            "2022.5.17",
            "2022.05.17.",
            "20220517",
            "2022年5月17日",
            "2022年05月17日 星期二",
            "2022-05-17 10:22:33",
            "2022-05-17T00:00:00",
            "2022-05-16T16:00:00Z",
            "2022-05-17T00:00:00+08:00",
            "2022-05-17T00:00:00+0800",
            "2022-05-16T11:00:00-0500",
            "2022-05-17T00:00:00+999999999999999999",
            "17.05.2022",
            "17.5.2022 0:00",
            "17/05/2022",
            "5/17/2022",
            "17 May 2022",
            "17-May-2022",
            "May 17, 2022",
            "17th May 2022",
            "17 мая 2022 г.",
        ] {
            assert_eq!(
                parse_to_iso(text, None).as_deref(),
                Some("2022-05-17"),
                "{text}"
            );
        }

        for text in [
            "2022-05",
            "2022/5",
            "2022年5月",
            "202205",
            "202205.0",
            "Май, 2022 год",
            "05.2022",
            "May 2022",
            "May-22",
            "май.22",
            "2022.5",
        ] {
            assert_eq!(
                parse_to_iso(text, None).as_deref(),
                Some("2022-05"),
                "{text}"
            );
        }

        assert_eq!(parse_to_iso("2022年", None).as_deref(), Some("2022"));
    }

    #[test]
    fn ambiguous_date_is_refused_unless_the_order_is_known() {
        let error = error_of("01/02/2026");
        assert!(
            error.contains("2026-02-01") && error.contains("2026-01-02"),
            "{error}"
        );

        assert_eq!(
            parse_to_iso("01/02/2026", Some(DateOrder::DayFirst)).as_deref(),
            Some("2026-02-01")
        );
        assert_eq!(
            parse_to_iso("01/02/2026", Some(DateOrder::MonthFirst)).as_deref(),
            Some("2026-01-02")
        );

        assert!(matches!(
            parse_date("2019.1", None),
            Err(CellError::JanuaryOrOctober { year: 2019 })
        ));
        assert_eq!(error_of("17/05/22"), "ShortYear");
        assert!(error_of("44698").contains("2022-05-17"));
    }

    #[test]
    fn text_that_is_no_date_is_refused() {
        for text in [
            "soon",
            "2022-13-01",
            "2022-02-30",
            "31.02.2022",
            "1",
            "2022-05-17-3",
            "",
            "#REF!",
        ] {
            assert!(parse_date(text, None).is_err(), "{text}");
        }
    }

    #[test]
    fn time_of_day_is_searched_only_near_the_start_of_a_long_cell() {
        let with_time = |length| format!("{} 10:22", "1".repeat(length));

        assert_eq!(
            strip_time_and_weekday(&with_time(MAX_DATE_BYTES)).len(),
            MAX_DATE_BYTES
        );
        assert_eq!(
            strip_time_and_weekday(&with_time(MAX_DATE_BYTES + 1)),
            with_time(MAX_DATE_BYTES + 1)
        );
    }
}
