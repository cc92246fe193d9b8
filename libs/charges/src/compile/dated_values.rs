//! Compiles the names of a tariff that have a last day.

use serde::Deserialize;
use serde_json::json;

use super::TariffCompiler;
use crate::dated_values::{DatedKind, DatedValue};
use crate::file::{Day, FormulaText, Text};

/// The keys that stand beside the translations of a name.
#[derive(Deserialize)]
struct DatedValueFile {
    kind: DatedKind,
    last_day: Day,
    draft_from: Option<Day>,
    source: String,
    when: Option<FormulaText>,
}

impl TariffCompiler<'_> {
    pub(super) fn compile_dated_values(&mut self) -> Vec<DatedValue> {
        let names = &self.file.names;
        names
            .iter()
            .filter(|(_, name)| {
                ["last_day", "draft_from", "kind"]
                    .iter()
                    .any(|key| name.0.contains_key(*key))
            })
            .filter_map(|(id, name)| self.compile_dated_value(id, name))
            .collect()
    }

    fn compile_dated_value(&mut self, id: &str, name: &Text) -> Option<DatedValue> {
        let path = format!("names.{id}");
        let written = DatedValueFile::deserialize(json!(name.0))
            .map_err(|error| self.report_problem(&path, error.to_string()))
            .ok()?;

        let when = self.compile_condition(&format!("{path}.when"), written.when.as_ref());
        let Some(source) = self.file.sources.get(&written.source) else {
            self.report_problem(
                &path,
                format!("`{}` is not among the tariff's `sources`", written.source),
            );
            return None;
        };
        Some(DatedValue {
            id: id.to_owned(),
            name: name.clone(),
            last_day: written.last_day.0,
            draft_from: written.draft_from.map(|day| day.0),
            source: source.clone(),
            kind: written.kind,
            when: when?,
        })
    }
}
