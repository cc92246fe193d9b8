//! Checks that need more than one value, and that a form makes before anything is saved.

use super::{Form, parse_day};
use crate::texts::text;
use std::collections::HashMap;

impl Form {
    /// Marks a day that lies after today in China.
    pub(crate) fn refuse_future_day(&mut self, name: &str, today: &str) {
        if parse_day(self.value(name)) > parse_day(today) {
            self.add_error(name, text!(self.language, "shipping-day-in-future"));
        }
    }

    /// Marks a day that lies before today in China.
    pub(crate) fn refuse_past_day(&mut self, name: &str, today: &str) {
        let day = parse_day(self.value(name));
        if day.is_some() && day < parse_day(today) {
            self.add_error(name, text!(self.language, "exporter-form-day-in-past"));
        }
    }

    /// Marks all rows that share an answer to a question, because nobody knows which one is mistyped.
    pub(crate) fn refuse_duplicates(&mut self, question: &str) {
        let error = text!(self.language, "exporter-form-same-in-two-rows");
        let prefix = format!("{question}:");

        let mut by_value: HashMap<String, Vec<_>> = HashMap::new();
        for control in self
            .controls_mut()
            .filter(|control| control.name.starts_with(&prefix) && !control.value().is_empty())
        {
            by_value
                .entry(control.value().to_uppercase())
                .or_default()
                .push(control);
        }

        let duplicates = by_value
            .into_values()
            .filter(|rows| rows.len() > 1 && rows.iter().any(|control| control.is_touched()));
        for control in duplicates.flatten() {
            error.clone_into(&mut control.error);
        }
    }
}
