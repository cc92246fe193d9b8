//! The outcomes of one vehicle by its stated facts alone, for several destinations.

use tongguan_rules::{ALL_RULES, Fact, Facts, Outcome, Pack};

use crate::AnswerCache;

/// Decides one vehicle by any pack. China's rules are decided once as far as they do not read the destination.
pub struct StatedOutcomes<'a> {
    cache: &'a AnswerCache,
    export: Option<ExportOutcome<'a>>,
}

struct ExportOutcome<'a> {
    pack: &'a Pack,
    /// Bit `n` is set if rule `n` reads the destination, or can refuse a vehicle together with a rule that does.
    destination_rules: u128,
    /// The outcome by all other rules.
    common_outcome: Outcome,
}

impl<'a> StatedOutcomes<'a> {
    /// Prepares the decisions about the vehicle with these facts.
    pub fn new(china: Option<&'a Pack>, facts: &Facts, cache: &'a AnswerCache) -> Self {
        let export = china.map(|pack| {
            let program = pack.program();
            let destination_rules =
                program.with_related_bans(program.rules_reading(Fact::Destination));
            ExportOutcome {
                pack,
                destination_rules,
                common_outcome: cache.decide_outcome(pack, facts, !destination_rules),
            }
        });
        Self { cache, export }
    }

    /// The outcome by all rules of a pack. `facts` may differ from those given to [`Self::new`] only in the destination.
    pub fn decide(&self, pack: &Pack, facts: &Facts) -> Outcome {
        match &self.export {
            Some(export) if export.pack.digest == pack.digest => self
                .cache
                .decide_outcome(pack, facts, export.destination_rules)
                .max(export.common_outcome),
            _ => self.cache.decide_outcome(pack, facts, ALL_RULES),
        }
    }
}
