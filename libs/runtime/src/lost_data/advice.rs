//! An error whose text leads the operator back to work, in the operator's language.

use std::fmt;

use tongguan_language::Language;

/// What is wrong with the data, and the ways on. `Display` gives the English text.
pub struct Advice(Box<dyn Fn(Language) -> String + Send + Sync>);

impl Advice {
    /// Advice that `write` puts into a language.
    pub fn new(write: impl Fn(Language) -> String + Send + Sync + 'static) -> Self {
        Self(Box::new(write))
    }

    /// Advice of several lines, each but the first indented.
    pub fn from_lines(write: impl Fn(Language) -> Vec<String> + Send + Sync + 'static) -> Self {
        Self::new(move |language| write(language).join("\n  "))
    }

    /// The text for an operator.
    pub fn in_language(&self, language: Language) -> String {
        self.0(language)
    }
}

impl fmt::Display for Advice {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.in_language(Language::English))
    }
}

impl fmt::Debug for Advice {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::error::Error for Advice {}
