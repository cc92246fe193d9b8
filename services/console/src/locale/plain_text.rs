//! Rewrites a sentence of a service for a person: dates and mileages as the language writes them, labels instead of field names,
//! and no codes.
//!
//! A sentence may quote what a person wrote, so only known codes and names are touched. These sentences are stored with
//! decisions and read by programs, so the services cannot change them.

use tongguan_answer::words::find_fact_label;
use tongguan_vocabulary::parse_day;

use super::Locale;
use crate::documents::DocumentNames;
use crate::texts::{TEXTS, text};

impl Locale {
    pub(crate) fn to_plain_text(&self, sentence: &str) -> String {
        let is_in_word =
            |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);

        let mut plain = String::new();
        let mut rest = sentence;
        while let Some(start) = rest.find(is_in_word) {
            plain.push_str(&rest[..start]);
            let end = rest[start..].find(|character| !is_in_word(character));
            let word = rest[start..end.map_or(rest.len(), |end| start + end)].trim_end_matches('.');
            if word.is_empty() {
                plain.push('.');
                rest = &rest[start + 1..];
                continue;
            }
            rest = &rest[start + word.len()..];

            if let Some((km, after)) = read_mileage(word, rest) {
                plain.push_str(&self.format_km(km));
                rest = after;
            } else if plain.ends_with(['(', '（'])
                && rest.starts_with([')', '）'])
                && self.is_code(word)
            {
                plain.pop();
                plain.truncate(plain.trim_end().len());
                rest = rest.strip_prefix([')', '）']).unwrap_or(rest);
            } else {
                plain.push_str(&self.to_plain_word(word));
            }
        }
        plain + rest
    }

    fn to_plain_word(&self, word: &str) -> String {
        if word.contains('-') && parse_day(word).is_some() {
            return self.format_date(word);
        }

        let is_name = word.contains(['_', '.'])
            && word
                .bytes()
                .all(|byte| byte.is_ascii_lowercase() || b"._".contains(&byte));
        if !is_name {
            return word.to_owned();
        }
        let label = find_fact_label(word, self.language).or_else(|| {
            Some(
                TEXTS
                    .for_code("console-compared-field", word)?
                    .text(self.language),
            )
        });
        label.unwrap_or(word).to_owned()
    }

    /// True for the code of a known document, such as `odometer-explanation`, and for the id of a rule, such as `SA-FEE-01`.
    fn is_code(&self, word: &str) -> bool {
        let is_capitals = |part: &str| part.bytes().all(|byte| byte.is_ascii_uppercase());
        let is_rule = matches!(
            word.split('-').collect::<Vec<_>>()[..],
            [market, topic, number] if market.len() == 2 && is_capitals(market) && is_capitals(topic) && number.len() <= 2
        );
        is_rule
            || word.contains('-')
                && DocumentNames::common(self.language)
                    .find_name(word)
                    .is_some()
    }

    /// A mileage with its unit.
    pub(crate) fn format_km(&self, km: u32) -> String {
        format!(
            "{}\u{a0}{}",
            self.format_count(km),
            text!(self.language, "console-km")
        )
    }
}

/// Reads a mileage that has no separators yet, and returns it with the text after its unit. Three digits may be the end of a
/// number that has them.
fn read_mileage<'a>(word: &str, rest: &'a str) -> Option<(u32, &'a str)> {
    let after = rest
        .strip_prefix(" km")
        .filter(|after| !after.starts_with('/'))?;
    (word.len() > 3).then_some((word.parse().ok()?, after))
}

#[cfg(test)]
mod tests {
    use tongguan_language::Language::{Chinese, English};

    use super::*;

    #[test]
    fn numbers_and_words_of_people_stay_as_they_are() {
        for sentence in [
            "LSVAU2A37N2100005, 26-65-100001, 3.5 t, 2026 (ERA-GLONASS), a.pdf",
            "scrapped at 600,000 km, or at 1 050 km, or at 120 km/h",
            "repainted (front-left), see (GZ-2026-0042), ask li_wei@example.cn",
            "Tiggo (plug-in)",
        ] {
            assert_eq!(Locale::new(English).to_plain_text(sentence), sentence);
        }
    }

    #[test]
    fn stored_sentence_loses_its_codes_and_keeps_its_values() {
        for (language, stored, expected) in [
            (
                English,
                "it showed 121300 km on 2023-09-15 (repair shop): explain it (odometer-explanation).",
                "it showed 121,300\u{a0}km on 15 September 2023 (repair shop): explain it.",
            ),
            (
                Chinese,
                "里程表2023-09-15（维修企业）为64200 km：请说明（odometer-explanation）。",
                "里程表2023年9月15日（维修企业）为64,200\u{a0}公里：请说明。",
            ),
            (
                English,
                "first_registered differs",
                "first registration differs",
            ),
            (
                English,
                "a fee may be paid (SA-FEE-01)...",
                "a fee may be paid...",
            ),
        ] {
            assert_eq!(Locale::new(language).to_plain_text(stored), expected);
        }
    }
}
