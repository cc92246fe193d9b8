//! Reads rules with all fields, expressions and examples, and collects all problems.

mod effects;
mod expressions;
mod sections;

use std::ops::Range;

use tongguan_facts::Fact;

use self::effects::{EffectPolicy, read_effect_policy};
use self::expressions::{CompiledClause, RuleExpressions};
use super::parts::{read_allowed_word, read_date_fact_name, read_rule_text};
use crate::day::PackedDay;
use crate::lang::code::CompiledExpressions;
use crate::lang::eval::FactSet;
use crate::lang::scope::PackDeclarations;
use crate::pack::ReviewSchedule;
use crate::pack::compile::{ExecutableRule, RuleEffect};
use crate::pack::examples::RuleExample;
use crate::pack::rule::{DoubtReason, EffectivePeriod, Otherwise, Rule, Source, Status};
use crate::slot::hash_text_to_id;
use crate::yaml::{Node, ProblemList, YamlFields};

const RULE_KEYS: &[&str] = &[
    "id",
    "category",
    "status",
    "effective",
    "measured_at",
    "unless",
    "exempt",
    "applies",
    "require",
    "alternatives",
    "otherwise",
    "instead_of",
    "if_unknown",
    "if_doubtful",
    "needs",
    "text",
    "cure",
    "source",
    "overrides",
    "charges",
    "not_expressible",
    "examples",
    "notes",
];
const CATEGORIES: &[&str] = &[
    "age",
    "ban",
    "condition",
    "document",
    "emissions",
    "equipment",
    "fee",
    "inspection",
    "mileage",
    "other",
    "steering",
];

/// A rule as read: its data, its code and its examples.
pub(super) struct ParsedRule {
    pub(super) rule: Rule,
    pub(super) code: ExecutableRule,
    pub(super) examples: Vec<RuleExample>,
    /// False for a rule that comes from a layer.
    pub(super) own: bool,
    pub(super) line: u64,
    pub(super) column: u64,
}

/// Reads the rules of one pack and of its layers into one shared [`CompiledExpressions`].
pub(super) struct RuleReader<'a> {
    pub(super) scope: &'a PackDeclarations<'a>,
    pub(super) measured_at: Fact,
    pub(super) text: &'a str,
    pub(super) code: CompiledExpressions,
}

impl RuleReader<'_> {
    /// Reads a list of rules, and leaves out those that have problems. `is_own` is false for the rules of a layer.
    pub(super) fn read_rules(
        &mut self,
        nodes: &[Node],
        market: &str,
        is_own: bool,
        report: &mut ProblemList,
    ) -> Vec<ParsedRule> {
        let mut rules: Vec<ParsedRule> = Vec::new();

        for (index, node) in nodes.iter().enumerate() {
            let Some(fields) =
                YamlFields::open(node, &format!("rules[{index}]"), RULE_KEYS, report)
            else {
                continue;
            };
            let Some(parsed) = self.read_rule(fields, market, is_own, report) else {
                continue;
            };

            if rules.iter().any(|other| other.rule.id == parsed.rule.id) {
                report.add(
                    &format!("rules.{}", parsed.rule.id),
                    node,
                    "two rules have this id",
                );
            }
            rules.push(parsed);
        }

        rules
    }

    /// Reads and compiles one rule; `None` if it has any problem.
    fn read_rule(
        &mut self,
        mut fields: YamlFields<'_>,
        market: &str,
        is_own: bool,
        report: &mut ProblemList,
    ) -> Option<ParsedRule> {
        let problem_count = report.problems.len();
        let id = read_rule_id(&mut fields, report);
        fields.require_field("category", report);
        let category = read_allowed_word(&fields, "category", CATEGORIES, report);
        let status = fields
            .read_word("status", Status::WORDS, report)
            .unwrap_or(Status::InForce);
        let (effective, decided_by) = self.read_effective_period(&fields, report);
        let named_event = fields.read_with("measured_at", report, read_date_fact_name);
        let text = fields
            .require_field("text", report)
            .and_then(|node| read_rule_text(node, &fields.field_path("text"), report));
        let source = Self::read_source(&fields, report);
        let cure = self.read_cure(&fields, report);
        let needs = self.read_document_codes(&fields, "needs", report);
        let not_expressible = fields
            .read_text("not_expressible", report)
            .map(str::to_owned);

        let first_op = self.code.ops.len();
        let expressions = self.compile_expressions(&fields, report);
        let ops = first_op..self.code.ops.len();
        let policy = read_effect_policy(&fields, report);
        report_incompatible_clauses(
            &fields,
            &policy,
            !needs.is_empty(),
            not_expressible.is_some(),
            report,
        );

        // A layer's examples run when the layer itself is loaded.
        let examples = if is_own {
            Self::read_examples(&fields, report)
        } else {
            Vec::new()
        };
        let overrides = fields.read_texts("overrides", report);
        let charges = fields.read_texts("charges", report);

        if report.problems.len() > problem_count {
            return None;
        }

        let (source, doubts) = source?;
        let (text, russian) = text?;
        let review_schedule = schedule_review(&fields, status, &effective, &source);

        let mut reads = expressions.facts_read();
        let mut events = expressions.events_affecting_result();
        // The deciding day matters only if the rule has a first or a last day.
        if effective.from.is_some() || effective.to.is_some() {
            reads.insert(decided_by);
            events.insert(decided_by);
        }

        let reference_events = expressions.reference_events();
        let source_text = |clause: &Option<CompiledClause>| Some(clause.as_ref()?.source.clone());
        let rule = Rule {
            id: id?,
            from: market.to_owned(),
            category: category?.to_owned(),
            status,
            effective,
            measured_at: named_event
                .or_else(|| default_reference_event(reference_events, events, decided_by))
                .map_or("", Fact::name),
            events,
            has_single_event: named_event.is_some() || reference_events.iter().count() < 2,
            is_constant: expressions
                .require
                .as_ref()
                .is_some_and(|clause| clause.compiled.constant.is_some()),
            compares_fraction: expressions.compares_age_with_fraction(),
            exemption_facts: expressions.exemption_facts(),
            review_schedule,
            reads,
            named_documents: expressions.named_documents(),
            document_groups: expressions.alternative_document_groups(),
            applies: source_text(&expressions.applies),
            unless: source_text(&expressions.unless),
            exempt: source_text(&expressions.exempt),
            require: source_text(&expressions.require),
            usual_requirement: expressions
                .require
                .as_ref()
                .and_then(|clause| clause.compiled.usual_form.clone()),
            alternatives: expressions
                .alternatives
                .iter()
                .map(|clause| clause.source.clone())
                .collect(),
            otherwise: policy.otherwise,
            instead_of: policy.instead_of.map(str::to_owned),
            needs,
            text,
            russian,
            cure,
            source,
            doubts: collect_doubts(status, doubts, &expressions),
            not_expressible,
            overrides,
            charges,
        };

        Some(ParsedRule {
            code: build_executable_rule(&rule, &expressions, ops, &policy, decided_by),
            rule,
            examples,
            own: is_own,
            line: fields.node.line,
            column: fields.node.column,
        })
    }
}

/// Builds the form of a rule that the evaluator reads: positions of expressions, ids of documents, and effects.
fn build_executable_rule(
    rule: &Rule,
    expressions: &RuleExpressions,
    ops: Range<usize>,
    policy: &EffectPolicy,
    decided_by: Fact,
) -> ExecutableRule {
    let (from, to) = first_and_last_day_in_force(&rule.effective);
    let effects = policy.resolve_effects(&rule.doubts);
    let document_ids = |codes: &[String]| codes.iter().map(|code| hash_text_to_id(code)).collect();
    let position = |clause: &CompiledClause| clause.compiled.position;

    // A scope that is the constant `true` needs no test.
    let scope = expressions
        .applies
        .as_ref()
        .filter(|clause| clause.compiled.constant != Some(true));

    let names_documents = rule.documents().next().is_some();
    let is_fee_or_warning =
        matches!(rule.otherwise, Otherwise::Levy | Otherwise::Warn) && rule.instead_of.is_none();
    let is_harmless = [effects.violated, effects.unknown, effects.undetermined]
        .iter()
        .all(|effect| *effect <= RuleEffect::Levy);
    let is_about_trip = rule.facts_read().all(|fact| fact.group() == "trip");

    ExecutableRule {
        decided_by,
        from,
        to,
        open_ended: rule.effective.successor.as_deref() == Some("unknown"),
        live: is_enforceable(rule.status),
        expressible: rule.not_expressible.is_none(),
        doubtful: !rule.doubts.is_empty(),
        applies: scope.map(position),
        unless: expressions.unless.as_ref().map(position),
        exempt: expressions.exempt.as_ref().map(position),
        require: expressions.require.as_ref().map(position),
        alternatives: expressions.alternatives.iter().map(position).collect(),
        cures: rule
            .cure
            .as_ref()
            .map_or_else(Vec::new, |cure| document_ids(&cure.documents)),
        needs: document_ids(&rule.needs),
        on_violated: effects.violated,
        on_unknown: effects.unknown,
        on_undetermined: effects.undetermined,
        ops,
        reads: rule.reads,
        names_documents,
        is_side_note: is_fee_or_warning && is_harmless && !is_about_trip && !names_documents,
    }
}

/// Determines when somebody must read the rule's source again.
fn schedule_review(
    fields: &YamlFields<'_>,
    status: Status,
    effective: &EffectivePeriod,
    source: &Source,
) -> ReviewSchedule {
    let (from, to) = first_and_last_day_in_force(effective);
    let read_on = parse_packed_day(source.read.as_deref());

    // A rule needs no review if it had ended when its source was read, and what follows it is known.
    let has_known_successor = effective
        .successor
        .as_deref()
        .is_some_and(|next| next != "unknown");
    let has_ended = !is_enforceable(status)
        || (has_known_successor && read_on.is_some_and(|read_on| to < read_on));

    ReviewSchedule::new(
        parse_packed_day(source.review.as_deref()),
        read_on,
        (from, to),
        has_ended,
        has_known_successor && effective.successor.as_deref() != Some("none"),
        fields.get("require").and_then(Node::text),
    )
}

/// False for a rule that was superseded or withdrawn.
fn is_enforceable(status: Status) -> bool {
    !matches!(status, Status::Superseded | Status::Withdrawn)
}

/// The first and the last day in force, packed; an open end is the extreme of `i64`.
fn first_and_last_day_in_force(effective: &EffectivePeriod) -> (PackedDay, PackedDay) {
    (
        parse_packed_day(effective.from.as_deref()).unwrap_or(i64::MIN),
        parse_packed_day(effective.to.as_deref()).unwrap_or(i64::MAX),
    )
}

/// Packs a day that is written `YYYY-MM-DD`; see [`crate::day`].
fn parse_packed_day(text: Option<&str>) -> Option<PackedDay> {
    let date = text?.parse().ok()?;
    Some(crate::day::interval(date).lo)
}

/// Chooses the trip event at which a rule is measured if the pack names none. It is the latest of the events up to which
/// the rule counts time (`measured_events`), unless these are empty or include `decided_by`, which then wins. `None` if the
/// rule reads no event at all.
fn default_reference_event(
    measured_events: FactSet,
    all_events_read: FactSet,
    decided_by: Fact,
) -> Option<Fact> {
    if all_events_read.is_empty() {
        return None;
    }

    let last = crate::events::all_trip_events().rfind(|event| measured_events.contains(*event));
    Some(
        last.filter(|_| !measured_events.contains(decided_by))
            .unwrap_or(decided_by),
    )
}

/// Reads the id and uses it in the path of all later problems.
fn read_rule_id(fields: &mut YamlFields<'_>, report: &mut ProblemList) -> Option<String> {
    fields.require_field("id", report)?;
    let id = fields.read_text("id", report)?;
    fields.path = format!("rules.{id}");

    let is_well_formed = id.len() <= 48
        && id
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_');
    if !is_well_formed {
        report.add(
            &fields.path,
            fields.node,
            "an id has at most 48 letters, digits, hyphens and underscores",
        );
    }
    Some(id.to_owned())
}

/// Reports clauses of a rule that do not fit together.
fn report_incompatible_clauses(
    fields: &YamlFields<'_>,
    policy: &EffectPolicy,
    requires_documents: bool,
    is_text_only: bool,
    report: &mut ProblemList,
) {
    let mut report_problem = |message: &str| report.add(&fields.path, fields.node, message);
    let never_blocks = matches!(
        policy.otherwise,
        Otherwise::Refer | Otherwise::Warn | Otherwise::Levy
    );
    let has_require = fields.get("require").is_some();

    if has_require && is_text_only {
        report_problem("a rule has either `require` or `not_expressible`");
    }
    if !has_require && !is_text_only && !requires_documents {
        report_problem("\"require\", \"needs\" or \"not_expressible\" is missing");
    }
    if is_text_only && !never_blocks {
        report_problem("a rule with `not_expressible` needs `otherwise: refer`, `warn` or `levy`");
    }
    if !has_require && !fields.list("alternatives").is_empty() {
        report_problem("`alternatives` are other readings of `require`, which is missing");
    }
    if policy.instead_of.is_some() && policy.otherwise != Otherwise::Levy {
        report_problem("`instead_of` goes with `otherwise: levy`");
    }
}

/// All reasons why a rule may not prohibit by itself: the doubts about its source, and a status other than in force.
fn collect_doubts(
    status: Status,
    mut doubts: Vec<DoubtReason>,
    expressions: &RuleExpressions,
) -> Vec<DoubtReason> {
    if status != Status::InForce {
        doubts.insert(0, DoubtReason::Status);
    }
    if !expressions.alternatives.is_empty() {
        // If the pack spells out the conflicting readings, they are compared for each vehicle, so the conflict is no
        // general doubt.
        doubts.retain(|doubt| *doubt != DoubtReason::Conflict);
    }
    doubts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pack::Otherwise;
    use serde_json::{Value, json};
    use tongguan_facts::words::{WHEN, WHO};

    #[test]
    fn json_schema_matches_the_reader() {
        let schema: Value = serde_json::from_str(crate::JSON_SCHEMA).unwrap();
        let rule = &schema["$defs"]["rule"]["properties"];
        assert_same_keys(rule, RULE_KEYS);
        assert_eq!(rule["category"]["enum"], json!(CATEGORIES));
        let statuses: Vec<&str> = Status::WORDS.iter().map(|(word, _)| *word).collect();
        assert_eq!(rule["status"]["enum"], json!(statuses));
        let consequences: Vec<&str> = Otherwise::WORDS.iter().map(|(word, _)| *word).collect();
        assert_eq!(rule["otherwise"]["enum"], json!(consequences));
        assert_eq!(rule["cure"]["properties"]["who"]["enum"], json!(WHO));
        let document = &schema["properties"]["documents"]["items"]["properties"];
        assert_eq!(document["when"]["enum"], json!(WHEN));
        assert_same_keys(&schema["properties"], super::super::PACK_KEYS);
    }

    fn assert_same_keys(properties: &Value, expected: &[&str]) {
        let properties = properties.as_object().unwrap();
        let mut keys: Vec<&str> = properties.keys().map(String::as_str).collect();
        let mut expected = expected.to_vec();
        keys.sort_unstable();
        expected.sort_unstable();
        assert_eq!(keys, expected);
    }
}
