//! Shows dates, codes and translated fields of the API in the user's language.
//!
//! The texts are in the folder `locales`. Templates name them with `text!`, which the
//! compiler checks. The labels of codes are found at run time, so tests check them.

mod choices;
mod countries;
mod demands;
mod findings;
mod labels;
mod list_notes;
mod maintenance_records;
mod plain_text;
mod refusals;
mod sources;

use pbjson_types::Timestamp;
use time::format_description::well_known::Rfc3339;
use time::{OffsetDateTime, UtcOffset};
use tongguan_api::clearance::v1::PaperText;
use tongguan_api::common::v1::Amount;
use tongguan_api::destinations::v1::Text;
use tongguan_api::google::r#type::Date as ProtoDate;
pub(crate) use tongguan_language::Language;
use tongguan_vocabulary::CHINA_OFFSET;

pub(crate) use self::refusals::read_violation;
use crate::api_date::format_api_date;
use crate::texts::{TEXTS, text};

/// No clock on earth is further from UTC.
const MAX_OFFSET_MINUTES: u16 = 14 * 60;

/// The user's language, with the formatting that depends on it.
#[derive(Debug, Clone)]
pub(crate) struct Locale {
    pub(crate) language: Language,
    zone: UtcOffset,
}

impl Locale {
    /// For templates, which pass a field only by reference.
    pub(crate) const fn language(&self) -> Language {
        self.language
    }

    pub(crate) const fn new(language: Language) -> Self {
        Self {
            language,
            zone: CHINA_OFFSET,
        }
    }

    /// Shows times at this offset from UTC, in minutes, if it is a possible one.
    pub(crate) fn with_utc_offset(mut self, minutes: Option<i16>) -> Self {
        let zone = minutes
            .filter(|minutes| minutes.unsigned_abs() <= MAX_OFFSET_MINUTES)
            .and_then(|minutes| UtcOffset::from_whole_seconds(i32::from(minutes) * 60).ok());
        self.zone = zone.unwrap_or(CHINA_OFFSET);
        self
    }

    /// True unless the text is an English sentence and the page is in another language. Numbers and codes in capitals count as
    /// readable.
    pub(crate) fn can_read(&self, text: &str) -> bool {
        let is_english = text.is_ascii() && text.bytes().any(|byte| byte.is_ascii_lowercase());
        !is_english || self.is_english()
    }

    /// True if the reader can be shown the English sentences of the API.
    pub(crate) fn is_english(&self) -> bool {
        self.language == Language::English
    }

    /// Codes and native names of the languages to which the user can switch.
    pub(crate) fn other_languages(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        Language::offered()
            .filter(|other| *other != self.language)
            .map(|other| (other.code(), other.native_name()))
    }

    /// Selects among the fields `…_en`, `…_zh` and `…_ru` of a message. English stands in for a missing one.
    pub(crate) fn select_translation<'a>(&self, en: &'a str, zh: &'a str, ru: &'a str) -> &'a str {
        match self.language.code() {
            "zh" if !zh.is_empty() => zh,
            "ru" if !ru.is_empty() => ru,
            _ => en,
        }
    }

    /// A text of the rules in the user's language; empty if there is none.
    pub(crate) fn select_text<'a>(&self, text: Option<&'a Text>) -> &'a str {
        text.map_or("", |text| {
            self.select_translation(&text.en, &text.zh, &text.ru)
        })
    }

    /// A text of the papers in the user's language; empty if there is none.
    pub(crate) fn translate_paper_text<'a>(&self, text: Option<&'a PaperText>) -> &'a str {
        text.map_or("", |text| {
            self.select_translation(&text.en, &text.zh, &text.ru)
        })
    }

    /// Formats a sum of money or its range; `?` if it is not known, because an unknown charge is not zero.
    pub(crate) fn format_amount(&self, amount: Option<&Amount>) -> String {
        amount.map_or_else(
            || "?".to_owned(),
            |amount| join_digit_groups(&tongguan_answer::format_amount(amount, self.language)),
        )
    }

    /// Formats a sum of money as people quote it, such as "2.04 million RUB".
    pub(crate) fn format_figure(&self, amount: &Amount) -> String {
        join_digit_groups(&tongguan_answer::format_figure(amount, self.language))
    }

    /// Formats a whole number with the language's separator of thousands.
    pub(crate) fn format_count(&self, count: u32) -> String {
        join_digit_groups(&tongguan_answer::format_number(
            &count.to_string(),
            self.language,
        ))
    }

    /// Puts labels in place of the field names in the value of an option, such as `category=M1` and `已开=odometer`.
    pub(crate) fn format_list_option(&self, text: &str) -> String {
        let Some((left, right)) = text.split_once('=').filter(|_| !self.is_english()) else {
            return text.to_owned();
        };
        let label = |name: &str| {
            TEXTS
                .for_code("exporter-field", name)
                .map_or(name, |message| message.text(self.language))
                .to_owned()
        };

        format!("{} = {}", label(left.trim_end()), label(right.trim_start()))
    }

    /// Formats a date that is given as YYYY-MM-DD.
    pub(crate) fn format_date(&self, date: &str) -> String {
        tongguan_answer::format_day(date, self.language)
    }

    /// Formats a date of a generated message; empty if there is none.
    pub(crate) fn format_day(&self, date: Option<&ProtoDate>) -> String {
        date.map_or_default(|date| self.format_date(&format_api_date(date)))
    }

    /// Formats a time that is given as in RFC 3339.
    pub(crate) fn format_time(&self, time: &str) -> String {
        OffsetDateTime::parse(time, &Rfc3339)
            .ok()
            .and_then(|instant| self.format_instant(instant))
            .unwrap_or_else(|| time.to_owned())
    }

    /// Formats a timestamp to the minute; empty if there is none.
    pub(crate) fn format_timestamp(&self, timestamp: Option<&Timestamp>) -> String {
        timestamp
            .and_then(|timestamp| OffsetDateTime::from_unix_timestamp(timestamp.seconds).ok())
            .and_then(|instant| self.format_instant(instant))
            .unwrap_or_default()
    }

    /// Formats an instant in the reader's zone, and names the zone.
    fn format_instant(&self, instant: OffsetDateTime) -> Option<String> {
        let local = instant.checked_to_offset(self.zone)?;
        let day = self.format_date(&local.date().to_string());
        let clock = format!("{:02}:{:02}", local.hour(), local.minute());

        if self.zone == CHINA_OFFSET {
            return Some(text!(
                self.language,
                "console-time-in-china",
                day = day,
                clock = clock
            ));
        }

        let sign = if self.zone.is_negative() { '−' } else { '+' };
        let (hours, minutes, _) = self.zone.as_hms();
        let zone = match (hours.abs(), minutes.abs()) {
            (0, 0) => "UTC".to_owned(),
            (hours, 0) => format!("UTC{sign}{hours}"),
            (hours, minutes) => format!("UTC{sign}{hours}:{minutes:02}"),
        };
        Some(text!(
            self.language,
            "console-time-in-zone",
            day = day,
            clock = clock,
            zone = zone
        ))
    }
}

/// Makes the spaces inside numbers non-breaking, so that a number never wraps.
fn join_digit_groups(text: &str) -> String {
    let mut joined = String::new();
    for (index, word) in text.split(' ').enumerate() {
        let is_inside_number = joined.ends_with(|last: char| last.is_ascii_digit())
            && word.starts_with(|first: char| first.is_ascii_digit());
        if index > 0 {
            joined.push(if is_inside_number { '\u{a0}' } else { ' ' });
        }
        joined.push_str(word);
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amount_wraps_only_outside_its_numbers() {
        assert_eq!(
            join_digit_groups("от 2 966 993 KZT"),
            "от 2\u{a0}966\u{a0}993 KZT"
        );
    }

    #[test]
    fn proposed_option_names_its_field_in_words() {
        let locale = Locale::new(Language::Chinese);

        assert_eq!(locale.format_list_option("category=M1"), "车辆类别 = M1");
    }
}
