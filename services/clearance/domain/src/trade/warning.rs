//! Warnings about a change of a sale that was stored.

use tongguan_language::{Language, text};
use tongguan_papers::Text;
use tongguan_vocabulary::Vin;

use super::entered::{PRICE, is_about_buyer};
use super::kept_terms::BUYER_NAME;

/// A warning in all languages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SaleWarning {
    /// The stable code of the API.
    pub code: &'static str,
    /// The sentence.
    pub text: Text,
}

impl SaleWarning {
    /// Builds the sentence for each language.
    pub fn new<T: Into<String>>(code: &'static str, sentence: impl Fn(Language) -> T) -> Self {
        let [zh, en, ru] = [Language::Chinese, Language::English, Language::Russian]
            .map(|language| sentence(language).into());
        Self {
            code,
            text: Text { zh, en, ru },
        }
    }
}

/// A term of a sale that has another value now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedTerm {
    /// Its name on papers.
    pub name: String,
    /// The value before; empty if there was none.
    pub old: String,
    /// The value now.
    pub new: String,
}

impl ChangedTerm {
    /// Says that the term differs from the licence, and what follows from that.
    pub fn warn_after_licence(&self, vin: Vin, is_other_buyer: bool) -> SaleWarning {
        let (old, new) = (self.old.as_str(), self.new.as_str());
        SaleWarning::new("CHANGED_AFTER_LICENCE", |language| {
            match self.name.as_str() {
                BUYER_NAME if is_other_buyer => text!(
                    language,
                    "licence-other-buyer",
                    licensed = old,
                    current = new
                ),
                BUYER_NAME => text!(
                    language,
                    "licence-buyer-respelt",
                    licensed = old,
                    current = new
                ),
                PRICE if old.is_empty() => text!(
                    language,
                    "licence-price-late",
                    vin = vin.as_str(),
                    current = new
                ),
                _ => text!(
                    language,
                    "licence-term-changed",
                    term = self.label(vin, language),
                    licensed = old,
                    current = new
                ),
            }
        })
    }

    /// Says that the term was changed while the application waited for its officer.
    pub fn warn_after_application(&self, vin: Vin) -> SaleWarning {
        let [old, new] =
            [&self.old, &self.new].map(|value| if value.is_empty() { "—" } else { value });
        SaleWarning::new("CHANGED_AFTER_APPLICATION", |language| {
            if is_about_buyer(&self.name) {
                return text!(language, "licence-buyer-changed-after-application").to_owned();
            }
            text!(
                language,
                "licence-changed-after-application",
                term = self.label(vin, language),
                old = old,
                new = new
            )
        })
    }

    fn label(&self, vin: Vin, language: Language) -> String {
        match self.name.as_str() {
            PRICE => text!(language, "licence-term-price", vin = vin.as_str()),
            name if is_about_buyer(name) => text!(language, "licence-term-buyer").to_owned(),
            _ => text!(language, "licence-term-contract").to_owned(),
        }
    }
}
