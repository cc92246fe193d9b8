//! Settings for reading the columns of an uploaded list.

use tongguan_api::gateway::v1::ListOption;
use tongguan_rules::Fact;

use crate::form::MultipartForm;

/// The user's settings for the columns of a list, as the form sends them: one setting a line.
#[derive(Debug, Default)]
pub(super) struct ListSettings {
    pub(super) key: String,
    pub(super) columns: String,
    pub(super) units: String,
    pub(super) defaults: String,
    pub(super) sheets: String,
}

impl ListSettings {
    /// Reads from the upload form how the list's columns are to be read. The importer's kind and the exchange rates become
    /// defaults for every row.
    pub(super) fn from_form(form: &MultipartForm) -> Self {
        let mut settings = Self {
            key: form.field("key").to_owned(),
            columns: form.field("column").to_owned(),
            units: form.field("unit").to_owned(),
            defaults: form.field("default").to_owned(),
            sheets: form.field("sheets").to_owned(),
        };

        for (field, fact) in [
            ("importer", Fact::ImporterKind.name()),
            ("rates", Fact::ExchangeRates.name()),
        ] {
            let value = form.field(field);
            if !value.is_empty() {
                settings.add_option(&ListOption {
                    name: "default".to_owned(),
                    value: format!("{fact}={value}"),
                    ..ListOption::default()
                });
            }
        }
        settings
    }

    /// Each statement as a query parameter of the gateway.
    pub(super) fn parameters(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let fields = [
            ("key", &self.key),
            ("column", &self.columns),
            ("unit", &self.units),
            ("default", &self.defaults),
            ("sheets", &self.sheets),
        ];

        fields
            .into_iter()
            .flat_map(|(name, text)| text.lines().map(move |line| (name, line.trim())))
            .filter(|(_, value)| !value.is_empty())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.parameters().next().is_none()
    }

    /// Adds one option for reading the list, such as `Heading=field` for a column. It replaces an earlier option about the same
    /// column or field.
    pub(super) fn add_option(&mut self, option: &ListOption) {
        let text = match option.name.as_str() {
            "key" if self.key.is_empty() => &mut self.key,
            "sheets" if self.sheets.is_empty() => &mut self.sheets,
            "column" => &mut self.columns,
            "unit" => &mut self.units,
            "default" => &mut self.defaults,
            _ => return,
        };

        // A new statement about a column or a field replaces the earlier one.
        if let Some((subject, _)) = option.value.split_once('=') {
            let prefix = format!("{subject}=");
            let others: Vec<&str> = text
                .lines()
                .filter(|line| !line.starts_with(&prefix))
                .collect();
            *text = others.join("\n");
        }

        if !text.is_empty() {
            text.push('\n');
        }
        text.push_str(&option.value);
    }
}
