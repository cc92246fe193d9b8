//! The statement of the four demands in words.

use tongguan_api::clearance::v1 as api;
use tongguan_border::demands::read_demands;
use tongguan_certificate::demands::Level;

use super::Locale;

/// How a car met one demand.
pub(crate) struct DemandLine {
    pub(crate) label: &'static str,
    pub(crate) level: &'static str,
    /// The style of the level.
    pub(crate) class: &'static str,
    /// Tells the levels apart without their colours.
    pub(crate) symbol: &'static str,
    pub(crate) text: String,
    pub(crate) is_notable: bool,
    /// True if a table of many cars shows the sentence at once.
    pub(crate) needs_attention: bool,
}

impl Locale {
    pub(crate) fn demand_lines(&self, demands: &[api::Demand]) -> Vec<DemandLine> {
        read_demands(demands, self.language)
            .into_iter()
            .map(|line| {
                let (class, symbol) = match line.level {
                    Level::Attested => ("yes", "✓"),
                    Level::ExportersWord => ("need", "!"),
                    Level::NotChecked => ("away", "?"),
                    Level::NotMet => ("no", "✕"),
                };
                DemandLine {
                    label: line.kind.label(self.language),
                    level: line.level.label(self.language),
                    class,
                    symbol,
                    text: line.text,
                    is_notable: line.is_notable,
                    needs_attention: line.is_notable
                        || matches!(line.level, Level::NotChecked | Level::NotMet),
                }
            })
            .collect()
    }
}
