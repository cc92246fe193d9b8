//! Reads a pack from its YAML tree: the head, the documents, the layers; rules are read in `read/rules.rs`.

mod documents;
mod parts;
mod rules;
mod tariff;

use std::sync::Arc;

use tongguan_facts::Fact;

use self::rules::{ParsedRule, RuleReader};
use super::layers::Layers;
use super::rule::Rule;
use super::version::Version;
use super::{DocumentDef, LayerRef, MAX_RULES, Pack, Program, RuleExample, TARIFF_SUFFIX};
use crate::bilingual::Bilingual;
use crate::lang::code::CompiledExpressions;
use crate::lang::eval::FactSet;
use crate::lang::scope::PackDeclarations;
use crate::nearest::did_you_mean_hint;
use crate::problem::Problem;
use crate::slot::hash_text_to_id;
use crate::yaml::{self, Node, ProblemList, YamlFields};
use crate::{Stage, day};

const PACK_KEYS: &[&str] = &[
    "market",
    "name",
    "kind",
    "extends",
    "version",
    "as_of",
    "measured_at",
    "notes",
    "documents",
    "emission_equivalences",
    "rules",
    "tariff",
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum PackKind {
    Market,
    Layer,
    Tariff,
}

/// The part of a pack before its rules.
struct PackHeader {
    market: String,
    name: Bilingual,
    layer: bool,
    version: Version,
    as_of: i64,
    measured_at: Fact,
    notes: Vec<String>,
    documents: Vec<DocumentDef>,
    equivalences: Vec<(Stage, Stage)>,
}

/// Reads and compiles a pack. It goes on after an error, so that the author sees all problems at once.
pub(super) fn read_pack(
    text: &str,
    node: &Node,
    layers: &dyn Layers,
) -> Result<Pack, Vec<Problem>> {
    let mut report = ProblemList::default();
    let Some(fields) = YamlFields::open(node, "", PACK_KEYS, &mut report) else {
        return Err(report.problems);
    };

    let header = read_header(&fields, &mut report);
    let bases = resolve_extended_packs(&fields, layers, &mut report);

    let market = header.as_ref().map_or("", |header| &header.market);
    let mut documents = header
        .as_ref()
        .map_or_else(DocumentDef::common_to_all_packs, |header| {
            header.documents.clone()
        });
    let mut equivalences = header
        .as_ref()
        .map_or_else(Vec::new, |header| header.equivalences.clone());
    for base in &bases {
        documents::inherit_documents(&mut documents, &base.documents);
        equivalences.extend(base.equivalences.iter().copied());
    }

    // The destination is a constant only if the market is a single country.
    let is_country = market.len() == 2 && header.as_ref().is_some_and(|header| !header.layer);
    let scope = PackDeclarations {
        documents: &documents,
        destination: is_country.then(|| hash_text_to_id(market)),
        equivalences: &equivalences,
    };
    let mut reader = RuleReader {
        scope: &scope,
        measured_at: header
            .as_ref()
            .map_or(Fact::Arrival, |header| header.measured_at),
        text,
        code: CompiledExpressions::default(),
    };

    let mut rules = reader.read_rules(fields.list("rules"), market, true, &mut report);
    let overridden = inherit_rules(&mut reader, &bases, &mut rules);

    report_unknown_overrides(&rules, &overridden, &mut report);
    if rules.len() > MAX_RULES {
        let message = format!(
            "{} rules with the layers; at most {MAX_RULES} are allowed",
            rules.len()
        );
        report.add("rules", node, message);
    }

    let tariff = fields.get("tariff").and_then(|section| {
        tariff::read_tariff(section, &bases)
            .map_err(|problems| report.problems.extend(problems))
            .ok()
    });

    let Some(header) = header.filter(|_| report.problems.is_empty()) else {
        report
            .problems
            .sort_by_key(|problem| (problem.line, problem.column));
        return Err(report.problems);
    };

    let mut code = reader.code;
    let named_documents = rules.iter().flat_map(|parsed| parsed.rule.documents());
    code.issued_before = documents::events_that_documents_must_precede(&documents);
    code.valid_on = documents::events_on_which_documents_must_be_valid(
        named_documents,
        header.measured_at,
        &code.numbers,
    );

    let events = find_events_affecting_outcome(&rules, &code);
    let examples = take_examples(&mut rules);
    let (rules, rule_codes) = rules
        .into_iter()
        .map(|parsed| (parsed.rule, parsed.code))
        .unzip();

    let content = node.to_json();
    let layer_refs: Vec<LayerRef> = bases
        .iter()
        .map(|base| LayerRef {
            market: base.market.clone(),
            version: base.version.clone(),
            digest: base.digest.clone(),
        })
        .collect();

    Ok(Pack {
        digest: parts::pack_digest(&content, &layer_refs),
        market: header.market,
        name: header.name,
        layer: header.layer,
        version: header.version,
        as_of: header.as_of,
        measured_at: header.measured_at,
        events,
        notes: header.notes,
        rules,
        overridden,
        documents,
        equivalences,
        layers: layer_refs,
        tariff,
        program: Program::new(code, rule_codes, header.as_of),
        examples,
        content,
        text: Arc::from(text),
    })
}

/// Appends the rules of the extended packs (`bases`, nearest first) to `rules`. A rule whose id is already there, or that a
/// rule there overrides, is left out and returned instead.
fn inherit_rules<'a>(
    reader: &mut RuleReader<'a>,
    bases: &[&'a Pack],
    rules: &mut Vec<ParsedRule>,
) -> Vec<Rule> {
    let mut overridden = Vec::new();

    for base in bases {
        // The problems of a layer were reported when the layer itself was loaded.
        let mut ignored_problems = ProblemList::default();
        let Ok(node) = yaml::parse(&base.text) else {
            continue;
        };
        let Some(fields) = YamlFields::open(&node, "", PACK_KEYS, &mut ignored_problems) else {
            continue;
        };

        reader.text = &base.text;
        reader.measured_at = base.measured_at;
        let are_own_rules = false;
        for inherited in reader.read_rules(
            fields.list("rules"),
            &base.market,
            are_own_rules,
            &mut ignored_problems,
        ) {
            let id = &inherited.rule.id;
            let is_replaced = rules
                .iter()
                .any(|nearer| nearer.rule.id == *id || nearer.rule.overrides.contains(id));
            if is_replaced {
                overridden.push(inherited.rule);
            } else {
                rules.push(inherited);
            }
        }
    }

    overridden
}

/// The events whose dates can change the outcome, latest first: those that rules read, and those that their documents must
/// precede.
fn find_events_affecting_outcome(rules: &[ParsedRule], code: &CompiledExpressions) -> Vec<Fact> {
    let mut events = FactSet::default();

    for parsed in rules
        .iter()
        .filter(|parsed| parsed.code.can_change_outcome())
    {
        events.extend(parsed.rule.events);
        for (id, event) in &code.issued_before {
            if parsed
                .rule
                .documents()
                .any(|document| hash_text_to_id(document) == *id)
            {
                events.insert(*event);
            }
        }
    }

    crate::events::all_trip_events()
        .rev()
        .filter(|event| events.contains(*event))
        .collect()
}

/// Moves the examples of all rules into one list, each with the index of its rule.
fn take_examples(rules: &mut [ParsedRule]) -> Vec<RuleExample> {
    let mut examples = Vec::new();
    for (index, parsed) in rules.iter_mut().enumerate() {
        examples.extend(parsed.examples.drain(..).map(|example| RuleExample {
            rule: index,
            ..example
        }));
    }
    examples
}

/// Reads the pack's market code, and reports one that is malformed.
fn read_market_code<'a>(fields: &YamlFields<'a>, report: &mut ProblemList) -> Option<&'a str> {
    let node = fields.require_field("market", report)?;
    let code = fields.read_text("market", report)?;

    let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'-';
    if !(2..=16).contains(&code.len()) || !code.bytes().all(is_allowed) {
        report.add(
            "market",
            node,
            "a market code has 2 to 16 capitals, digits or hyphens",
        );
    }
    Some(code)
}

/// Reads the fields of a pack that stand before its rules. Reports all their problems before it returns `None`.
fn read_header(fields: &YamlFields<'_>, report: &mut ProblemList) -> Option<PackHeader> {
    let market = read_market_code(fields, report);
    let name = fields
        .require_field("name", report)
        .and_then(|node| parts::read_bilingual(node, "name", report));
    let kinds = [
        ("market", PackKind::Market),
        ("layer", PackKind::Layer),
        ("tariff", PackKind::Tariff),
    ];
    let kind = fields
        .read_word("kind", &kinds, report)
        .unwrap_or(PackKind::Market);
    let version = fields.require_field("version", report).and_then(|node| {
        let text = fields.read_scalar("version", report)?;
        text.parse()
            .map_err(|error: super::version::VersionError| {
                report.add("version", node, error.to_string());
            })
            .ok()
    });

    let as_of = match fields.get("as_of") {
        Some(node) => {
            parts::read_exact_date(node, "as_of", report).map(|date| day::interval(date).lo)
        }
        None => Some(latest_day_a_source_was_read(fields)),
    };

    let measured_at = match fields.get("measured_at") {
        Some(node) => parts::read_date_fact_name(node, "measured_at", report),
        None => Some(Fact::Arrival),
    };

    let notes = fields.read_texts("notes", report);
    let documents = documents::read_documents(fields, report);
    let equivalences = read_emission_equivalences(fields, report);
    check_sections_match_kind(fields, kind, market.unwrap_or_default(), report);

    Some(PackHeader {
        market: market?.to_owned(),
        name: name?,
        layer: kind != PackKind::Market,
        version: version?,
        as_of: as_of?,
        measured_at: measured_at?,
        notes,
        documents,
        equivalences,
    })
}

/// Reports a pack whose sections or code do not fit its kind: a tariff has a `tariff` section and a code with the tariff
/// suffix, every other pack has `rules`.
fn check_sections_match_kind(
    fields: &YamlFields<'_>,
    kind: PackKind,
    market: &str,
    report: &mut ProblemList,
) {
    let is_tariff = kind == PackKind::Tariff;
    let [own_section, other_section] = if is_tariff {
        ["tariff", "rules"]
    } else {
        ["rules", "tariff"]
    };

    fields.require_field(own_section, report);
    if let Some(node) = fields.get(other_section) {
        report.add(
            other_section,
            node,
            "rules and a tariff stand in separate files; a tariff has `kind: tariff`",
        );
    }
    if is_tariff != market.ends_with(TARIFF_SUFFIX) {
        report.add(
            "market",
            fields.node,
            format!("a code ends with {TARIFF_SUFFIX} if and only if the pack has `kind: tariff`"),
        );
    }
}

/// The latest day on which a source was read; replaces a missing `as_of`.
fn latest_day_a_source_was_read(fields: &YamlFields<'_>) -> day::PackedDay {
    let read_date = |rule: &Node| rule.to_json()["source"]["read"].as_str()?.parse().ok();
    fields
        .list("rules")
        .iter()
        .filter_map(read_date)
        .map(|date| day::interval(date).lo)
        .max()
        .unwrap_or(day::MIN)
}

/// Reads which emission stage of one family implies which stage of another, as pairs in that order.
fn read_emission_equivalences(
    fields: &YamlFields<'_>,
    report: &mut ProblemList,
) -> Vec<(Stage, Stage)> {
    let mut table = Vec::new();
    for node in fields.list("emission_equivalences") {
        let path = "emission_equivalences";
        let Some(entry) = YamlFields::open(node, path, &["from", "reaches", "source"], report)
        else {
            continue;
        };

        entry.require_field("source", report);
        let mut read_stage = |key: &str| {
            entry.require_field(key, report)?;
            let text = entry.read_text(key, report)?;
            Stage::parse(text)
                .map_err(|error| report.add(path, node, error.to_string()))
                .ok()
        };
        if let (Some(from), Some(reaches)) = (read_stage("from"), read_stage("reaches")) {
            table.push((from, reaches));
        }
    }
    table
}

/// The packs that this pack extends, and the layers of those packs, nearest first.
fn resolve_extended_packs<'a>(
    fields: &YamlFields<'_>,
    layers: &'a dyn Layers,
    report: &mut ProblemList,
) -> Vec<&'a Pack> {
    let mut bases: Vec<&Pack> = Vec::new();
    for node in fields.list("extends") {
        let Some(code) = node.text() else {
            report.add("extends", node, "the code of a layer is needed here");
            continue;
        };

        let Some(pack) = layers.find(code) else {
            let hint = did_you_mean_hint(code, layers.codes().into_iter());
            report.add("extends", node, format!("there is no layer {code:?}{hint}"));
            continue;
        };

        let indirect_layers = pack
            .layers
            .iter()
            .filter_map(|layer| layers.find(&layer.market));
        for base in std::iter::once(pack).chain(indirect_layers) {
            if bases.iter().all(|listed| listed.market != base.market) {
                bases.push(base);
            }
        }
    }

    bases
}

/// Reports each id in `overrides` that names no rule of a layer.
fn report_unknown_overrides(rules: &[ParsedRule], overridden: &[Rule], report: &mut ProblemList) {
    let inherited = rules
        .iter()
        .filter(|parsed| !parsed.own)
        .map(|parsed| &parsed.rule);
    let layer_ids = inherited.chain(overridden).map(|rule| rule.id.as_str());

    for parsed in rules.iter().filter(|parsed| parsed.own) {
        for id in &parsed.rule.overrides {
            if overridden.iter().all(|rule| rule.id != *id) {
                report.problems.push(Problem {
                    path: format!("rules.{}.overrides", parsed.rule.id),
                    line: parsed.line,
                    column: parsed.column,
                    message: format!(
                        "no layer has a rule {id:?}{}",
                        did_you_mean_hint(id, layer_ids.clone())
                    ),
                });
            }
        }
    }
}
