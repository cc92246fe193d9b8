//! Texts in Chinese, English and Russian, and patterns with placeholders in braces.

use std::fmt;

use aws_lc_rs::digest::{SHA256, digest};
use serde::de::value::MapAccessDeserializer;
use serde::de::{self, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use tongguan_language::Language;
use tongguan_language::findings::describe_finding;
use tongguan_vocabulary::evidence::CarFinding;

/// The language that stands beside the Chinese.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SecondLanguage {
    /// English.
    English,
    /// Russian.
    Russian,
}

/// The two languages of a print, and their order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Languages {
    pub(crate) second: SecondLanguage,
    pub(crate) is_translation_first: bool,
}

impl Languages {
    pub(crate) const CHINESE_AND_ENGLISH: Self = Self {
        second: SecondLanguage::English,
        is_translation_first: false,
    };

    /// The text in the leading language, and in the other one unless it is the same.
    pub(crate) fn in_order(self, text: &Text) -> (&str, Option<&str>) {
        match text.translation(self.second) {
            Some(translation) if self.is_translation_first => (translation, Some(&text.zh)),
            translation => (&text.zh, translation),
        }
    }
}

/// A text in three languages. A name or a number is the same in all of them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Text {
    /// In Chinese.
    pub zh: String,
    /// In English.
    pub en: String,
    /// In Russian.
    pub ru: String,
}

impl Text {
    /// A translated text. English stands in for an empty Chinese or Russian text.
    pub fn new(zh: &str, en: &str, ru: &str) -> Self {
        let or_english = |text: &str| if text.is_empty() { en } else { text }.to_owned();
        Self {
            zh: or_english(zh),
            en: en.to_owned(),
            ru: or_english(ru),
        }
    }

    /// Says what was found about a car, who says so, and when.
    pub fn of_finding(finding: &CarFinding) -> Self {
        let kind = finding.kind.as_str();
        let source = finding.source.as_str();
        let describe = |language| describe_finding(kind, source, &finding.day(), language);
        Self::new(
            &describe(Language::Chinese),
            &describe(Language::English),
            &describe(Language::Russian),
        )
    }

    /// Joins texts, language by language.
    pub fn join(parts: &[Self], separator: &str) -> Self {
        Self::build_per_language(|language| {
            let parts: Vec<&str> = parts.iter().map(language).collect();
            parts.join(separator)
        })
    }

    /// Builds a text language by language. `build` gets the function that picks the language from another text.
    pub(crate) fn build_per_language(mut build: impl FnMut(fn(&Self) -> &str) -> String) -> Self {
        Self {
            zh: build(|text| &text.zh),
            en: build(|text| &text.en),
            ru: build(|text| &text.ru),
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.zh.trim().is_empty()
    }

    /// The lines of the Chinese, each with the line of the same number in the other languages.
    pub(crate) fn split_lines(&self) -> impl Iterator<Item = Self> {
        let (mut english, mut russian) = (self.en.lines(), self.ru.lines());
        self.zh.lines().map(move |chinese| Self {
            zh: chinese.to_owned(),
            en: english.next().unwrap_or_default().to_owned(),
            ru: russian.next().unwrap_or_default().to_owned(),
        })
    }

    /// Twelve hexadecimal digits that change with the text in any language.
    pub(crate) fn checksum(&self) -> String {
        let languages = [&*self.zh, &*self.en, &*self.ru].join("\0");
        let hash = digest(&SHA256, languages.as_bytes());
        hex::encode_upper(&hash.as_ref()[..6])
    }

    /// The text in the second language; `None` if it is the same as the Chinese.
    fn translation(&self, language: SecondLanguage) -> Option<&str> {
        let translation = match language {
            SecondLanguage::English => &self.en,
            SecondLanguage::Russian => &self.ru,
        };
        (*translation != self.zh && !translation.is_empty()).then_some(translation)
    }

    /// The text in both languages, with a separator between them.
    pub(crate) fn side_by_side(&self, languages: Languages, separator: &str) -> String {
        match languages.in_order(self) {
            (first, Some(second)) => format!("{first}{separator}{second}"),
            (only, None) => only.to_owned(),
        }
    }

    /// Replaces each placeholder by its value. Braces in a value stay as they are.
    pub(crate) fn substitute_placeholders(
        &self,
        mut value_of: impl FnMut(Placeholder<'_>) -> Self,
    ) -> Self {
        Self::build_per_language(|language| {
            let mut filled = String::new();
            for piece in split_pattern(language(self)) {
                match piece {
                    PatternPiece::Literal(literal) => filled.push_str(literal),
                    PatternPiece::Placeholder(placeholder) => {
                        filled.push_str(language(&value_of(placeholder)));
                    }
                }
            }
            filled
        })
    }

    /// The placeholders of the pattern, those of the Chinese text first.
    pub(crate) fn placeholders(&self) -> impl Iterator<Item = Placeholder<'_>> {
        [&self.zh, &self.en, &self.ru]
            .into_iter()
            .flat_map(|pattern| split_pattern(pattern))
            .filter_map(|piece| match piece {
                PatternPiece::Placeholder(placeholder) => Some(placeholder),
                PatternPiece::Literal(_) => None,
            })
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self::new(text, text, text)
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

/// `{name}`, or `{name?}` for a value that may be absent.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Placeholder<'a> {
    pub(crate) name: &'a str,
    pub(crate) is_optional: bool,
}

enum PatternPiece<'a> {
    Literal(&'a str),
    Placeholder(Placeholder<'a>),
}

/// Splits a template text into its literal parts and its `{name}` placeholders.
fn split_pattern(pattern: &str) -> Vec<PatternPiece<'_>> {
    let mut pieces = Vec::new();
    let mut rest = pattern;

    while let Some((literal, after_brace)) = rest.split_once('{')
        && let Some((name, after_placeholder)) = after_brace.split_once('}')
    {
        pieces.push(PatternPiece::Literal(literal));
        pieces.push(PatternPiece::Placeholder(Placeholder {
            name: name.trim_end_matches('?'),
            is_optional: name.ends_with('?'),
        }));
        rest = after_placeholder;
    }

    pieces.push(PatternPiece::Literal(rest));
    pieces
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Translations {
    zh: String,
    en: String,
    #[serde(default)]
    ru: String,
}

struct TextVisitor;

impl<'de> Visitor<'de> for TextVisitor {
    type Value = Text;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a text in quotes, or { zh: …, en: …, ru: … }")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Text, E> {
        Ok(text.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Text, A::Error> {
        let translations = Translations::deserialize(MapAccessDeserializer::new(map))?;
        Ok(Text::new(
            &translations.zh,
            &translations.en,
            &translations.ru,
        ))
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(TextVisitor)
    }
}
