//! Rule packs: signed and versioned data with sources that define the requirements of one market.

mod ambiguities;
mod compile;
mod documents;
mod examples;
mod layers;
mod lint;
mod read;
mod review;
mod review_schedule;
mod rule;
mod sources;
mod version;

use std::sync::Arc;

use serde::Serialize;
use tongguan_charges::Tariff;
use tongguan_facts::Fact;

pub use compile::RuleEffect;
pub use documents::{COMMON, DocumentDef};
pub use examples::{ExampleFailure, ExampleReport};
pub use layers::Layers;
pub use rule::{
    Change, Confidence, Cure, DoubtReason, EffectivePeriod, Otherwise, Rule, Source, SourceKind,
    SourceStage, Status,
};
pub use sources::SourceCounts;
pub use version::Version;

pub(crate) use compile::{ExecutableRule, RuleEntryPoint, select_rules};
pub(crate) use examples::RuleExample;
pub(crate) use review_schedule::ReviewSchedule;

use crate::bilingual::Bilingual;
use crate::facts::Facts;
use crate::joint_bans::find_repeated_facts;
use crate::lang::branch::{Branch, BranchBuilder, RulePart};
use crate::lang::code::CompiledExpressions;
use crate::lang::eval::FactSet;
use crate::lang::fingerprint::{Fingerprint, FingerprintRecipe};
use crate::problem::Problem;
use crate::slot::hash_text_to_id;
use crate::yaml;

/// Maximum number of rules of a pack with its layers: each rule has one bit in a [`Decision`](crate::Decision).
pub const MAX_RULES: usize = 128;
/// Maximum length of a pack file in bytes.
pub const MAX_PACK_BYTES: usize = 1024 * 1024;

const TARIFF_SUFFIX: &str = "-TARIFF";

/// The JSON Schema of a pack file, for editors.
pub const JSON_SCHEMA: &str = include_str!("pack/pack.schema.json");

/// A loaded, checked and compiled rule pack together with its layers.
#[derive(Debug, Clone)]
pub struct Pack {
    /// The market's code: `KE`, `EAEU`, `CN-EXPORT` …
    pub market: String,
    /// The market's name.
    pub name: Bilingual,
    /// Whether this is a layer that other packs extend rather than a market of its own.
    pub layer: bool,
    /// Strictly rising version.
    pub version: Version,
    /// The day up to which the pack reflects the law, packed; see [`crate::day`].
    pub as_of: i64,
    /// The event whose date selects the applicable law, unless a rule names another event.
    pub measured_at: Fact,
    /// The events whose dates can change the outcome, latest first. Each event has its own last good day.
    pub events: Vec<Fact>,
    /// Remarks on the market as a whole.
    pub notes: Vec<String>,
    /// All rules: the market's own first, then those of its layers.
    pub rules: Vec<Rule>,
    /// Layer rules that a rule of the market replaces, kept for display.
    pub overridden: Vec<Rule>,
    /// Every document the rules may name.
    pub documents: Vec<DocumentDef>,
    /// Equivalent emission stages: a stage of one family (from) implies a stage of another (reaches).
    pub equivalences: Vec<(crate::Stage, crate::Stage)>,
    /// The layers this pack extends, nearest first.
    pub layers: Vec<LayerRef>,
    /// SHA-256 over the canonical content of the pack and its layers, lower-case hexadecimal.
    pub digest: String,
    /// The charges, if this pack is a tariff. Its code is then that of its market with `-TARIFF`, and it has no rules.
    pub tariff: Option<Arc<Tariff>>,
    pub(crate) program: Program,
    pub(crate) examples: Vec<RuleExample>,
    pub(crate) content: serde_json::Value,
    /// The YAML text of the pack. Packs that extend it compile its rules again from this text.
    pub(crate) text: Arc<str>,
}

/// The version of a layer that a pack was built with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LayerRef {
    /// The layer's market code.
    pub market: String,
    /// Its version.
    pub version: Version,
    /// Its digest.
    pub digest: String,
}

/// The compiled form of a pack: everything that [`decide`](crate::decide) reads.
#[derive(Debug, Clone, Default)]
pub struct Program {
    pub(crate) code: CompiledExpressions,
    pub(crate) rules: Vec<ExecutableRule>,
    pub(crate) branches: Vec<Branch>,
    pub(crate) entries: Vec<RuleEntryPoint>,
    /// Bit `n` is set if rule `n` can prohibit a vehicle or leave the outcome undetermined.
    pub(crate) strict_rules: u128,
    /// Bit `n` is set if a violation of rule `n` prohibits a vehicle.
    pub(crate) bans: u128,
    /// For each rule, the facts that it may read more than once.
    pub(crate) repeated_facts: Vec<FactSet>,
    /// Bit `n` is set unless rule `n` is a side note.
    admission_rules: u128,
    /// The first day that the pack covers. A trip without a date is assumed not to be before it.
    pub(crate) as_of: i64,
    fingerprint_recipe: FingerprintRecipe,
}

impl Program {
    /// Builds the fast branch form of all rules from their compiled expressions.
    fn new(
        mut code: CompiledExpressions,
        rules: Vec<ExecutableRule>,
        as_of: crate::day::PackedDay,
    ) -> Self {
        // The builder borrows `code` while the rules append to its lists, so the lists are taken out until it has
        // finished.
        let mut constant_lists = std::mem::take(&mut code.lists);
        let mut builder = BranchBuilder {
            code: &code,
            part: RulePart::Other,
            branches: Vec::new(),
        };

        let mut entries: Vec<RuleEntryPoint> = rules
            .iter()
            .map(|rule| RuleEntryPoint {
                entry: rule.add_branches(&mut builder, &mut constant_lists),
                on_violated: rule.on_violated,
            })
            .collect();

        let (branches, new_position) = builder.finish();
        for entry in &mut entries {
            entry.entry = new_position(entry.entry);
        }

        code.lists = constant_lists;
        let admission_rules = rules.iter().filter(|rule| !rule.is_side_note);
        let fingerprint_recipe = FingerprintRecipe::new(
            &code,
            admission_rules.clone().flat_map(|rule| rule.ops.clone()),
            admission_rules.map(|rule| rule.decided_by),
        );

        Self {
            fingerprint_recipe,
            admission_rules: select_rules(&rules, |rule| !rule.is_side_note),
            strict_rules: select_rules(&rules, ExecutableRule::can_prohibit_or_refer),
            bans: select_rules(&rules, |rule| rule.on_violated == RuleEffect::Prohibit),
            repeated_facts: rules
                .iter()
                .map(|rule| find_repeated_facts(&code.ops, rule))
                .collect(),
            code,
            rules,
            branches,
            entries,
            as_of,
        }
    }

    /// Selects the rules that bear on whether a car may go, on what it needs, or on its trip: all but mere fees and warnings
    /// about the car. Bit `n` stands for rule `n`.
    pub fn admission_rules(&self) -> u128 {
        self.admission_rules
    }

    /// Bytes of compiled code, for sizing.
    pub fn size(&self) -> usize {
        self.code.size_in_bytes()
            + size_of_val(&*self.rules)
            + size_of_val(&*self.branches)
            + size_of_val(&*self.entries)
            + size_of::<Self>()
    }
}

/// The code of the pack that holds a market's tariff, such as `RU-TARIFF`.
pub fn tariff_code(market: &str) -> String {
    [market, TARIFF_SUFFIX].concat()
}

impl Pack {
    /// Reads, checks and compiles a pack, and runs its examples.
    ///
    /// `layers` finds the packs that it extends. Any problem rejects the whole pack. All problems are
    /// returned, in the order of the file.
    pub fn load(text: &str, layers: &dyn Layers) -> Result<Self, Vec<Problem>> {
        let pack = Self::load_without_running_examples(text, layers)?;

        let problems: Vec<_> = pack
            .failed_examples()
            .into_iter()
            .map(ExampleFailure::into_problem)
            .chain(pack.run_tariff_examples())
            .collect();
        if problems.is_empty() {
            Ok(pack)
        } else {
            Err(problems)
        }
    }

    /// Like [`Pack::load`], but without running the examples. For packs that were in force before: their
    /// decisions must stay replayable even if this language version answers an example differently.
    pub fn load_without_running_examples(
        text: &str,
        layers: &dyn Layers,
    ) -> Result<Self, Vec<Problem>> {
        if text.len() > MAX_PACK_BYTES {
            return Err(vec![Problem {
                path: String::new(),
                line: 0,
                column: 0,
                message: format!(
                    "a pack has at most {MAX_PACK_BYTES} bytes; this has {}",
                    text.len()
                ),
            }]);
        }

        let node = yaml::parse(text).map_err(|problem| vec![problem])?;
        read::read_pack(text, &node, layers)
    }

    /// True if a car can be sent to this market. False for a layer, and for China's own rules.
    pub fn is_country(&self) -> bool {
        !self.layer && self.market.len() == 2
    }

    /// The compiled program, for [`decide`](crate::decide).
    pub fn program(&self) -> &Program {
        &self.program
    }

    /// The rule with this id, whether of the market or of a layer.
    pub fn rule(&self, id: &str) -> Option<&Rule> {
        self.rules.iter().find(|rule| rule.id == id)
    }

    /// The pack's own content as canonical JSON: keys sorted, no comments, layers not included.
    pub fn content(&self) -> &serde_json::Value {
        &self.content
    }

    /// The names of all facts that its rules read, sorted.
    pub fn facts(&self) -> Vec<&'static str> {
        let facts: FactSet = self.rules.iter().flat_map(Rule::facts_read).collect();
        let mut names: Vec<&'static str> = facts.iter().map(Fact::name).collect();
        names.sort_unstable();
        names
    }

    /// Reduces the facts to the values and test results that its [admission rules](Program::admission_rules) depend on. Returns
    /// `None` if the facts include documents.
    pub fn fingerprint(&self, facts: &Facts) -> Option<Fingerprint> {
        let program = &self.program;
        facts.documents().is_empty().then(|| {
            program
                .fingerprint_recipe
                .take_fingerprint(&self.digest, &program.code, facts)
        })
    }

    /// The document with this code.
    pub fn document(&self, code: &str) -> Option<&DocumentDef> {
        self.documents.iter().find(|document| document.code == code)
    }

    /// Whether a document is available, was issued in time and does not expire before it is needed.
    pub fn has_valid_document(&self, facts: &Facts, code: &str) -> bool {
        self.program
            .code
            .has_valid_document(facts, hash_text_to_id(code))
    }

    /// Checks a document that must be issued before a trip event, and returns the name of that event if the document counts
    /// as late. `None` if it is in time, has no such deadline, or is not available.
    pub fn missed_deadline_event(&self, facts: &Facts, code: &str) -> Option<&'static str> {
        let program = &self.program.code;
        let document = program.newest_document_preferring_valid(facts, hash_text_to_id(code))?;
        program
            .missed_deadline_event(facts, document)
            .map(Fact::name)
    }

    /// How many rules are kept as text only, because the language cannot express them yet.
    pub fn count_text_only_rules(&self) -> usize {
        self.rules
            .iter()
            .filter(|rule| rule.not_expressible.is_some())
            .count()
    }
}
