//! The clauses that a company writes for its printed sales contracts.

use serde::{Deserialize, Serialize};
use tongguan_papers::Text;

/// The clauses of a company, or those that take their place in one contract.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clauses {
    /// The after-sales duties of seller and buyer, which every licence needs.
    pub after_sales: ClauseText,
    /// All others.
    pub other: ClauseText,
}

impl Clauses {
    /// `None` for clauses without any text, which remove the stored ones.
    pub fn unless_empty(&self) -> Option<&Self> {
        (*self != Self::default()).then_some(self)
    }
}

/// Paragraphs, one on each line. A translation has as many as the Chinese, or is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClauseText {
    /// In Chinese.
    pub zh: String,
    /// In English.
    pub en: String,
    /// In Russian.
    pub ru: String,
}

impl ClauseText {
    /// The text as it is printed. English stands in for a missing Russian text.
    pub fn to_printed_text(&self) -> Text {
        Text::new(&self.zh, &self.en, &self.ru)
    }
}
