//! The sources of a decision or a certificate in words.

use serde::Deserialize as _;
use tongguan_api::clearance::v1 as api;
use tongguan_certificate::Sources;
use tongguan_certificate::sources::Level;

use super::Locale;

/// One line about the sources.
pub(crate) struct SourceLine {
    /// The style of the label: `need`, `if` or `yes`.
    pub(crate) class: &'static str,
    pub(crate) label: &'static str,
    pub(crate) text: String,
}

impl Locale {
    /// Describes, line by line, where the facts of a decision come from: declared, documented or independently attested. Empty
    /// if the gateway sent no sources that this version can read. It leaves out what `demands` say on the same page.
    pub(crate) fn source_lines(
        &self,
        sources: Option<&api::Sources>,
        demands: &[api::Demand],
    ) -> Vec<SourceLine> {
        let json = serde_json::to_value(sources).unwrap_or_default();
        let Ok(mut sources) = Sources::deserialize(json) else {
            return Vec::new();
        };

        if !demands.is_empty() {
            sources = sources.without_markers();
        }
        sources
            .lines(self.language.code())
            .into_iter()
            .map(|line| SourceLine {
                class: match line.level {
                    Level::Declared => "need",
                    Level::Documented => "if",
                    Level::Attested => "yes",
                },
                label: line.label,
                text: line.text,
            })
            .collect()
    }
}
