//! Prints the markets with their sources, or the rules or the tariff of one.

use std::fmt::Write as _;

use serde_json::Value;
use tongguan_destinations::Catalogue;
use tongguan_rules::{FACTS, Pack, Rule, Slot, SourceCounts, SourceKind, day, tariff_code};

use super::{describe_source_kind, source_name};
use crate::cli::{join_texts, output};

/// Prints each market with its version and its number of rules by kind of source, then the tariffs and the markets without
/// rules.
pub(super) fn print_markets(catalogue: &Catalogue, json: bool) {
    let packs: Vec<&Pack> = catalogue.iter().map(AsRef::as_ref).collect();
    if json {
        let rows = packs.iter().map(|pack| {
            serde_json::json!({ "market": pack.market, "name": pack.name, "layer": pack.layer, "version": pack.version,
                "rules": pack.rules.len(), "not_expressible": pack.count_text_only_rules(), "digest": pack.digest,
                "sources": pack.count_sources(), "tariff": catalogue.find(&tariff_code(&pack.market)).map(|tariff| &tariff.version) })
        });
        output::print_json(&rows.collect::<Vec<_>>());
        return;
    }

    let mut text = "market     rules  law official secondary none  version     name\n".to_owned();
    for pack in &packs {
        let layer = if pack.layer { " (layer)" } else { "" };
        let rules = pack.rules.len();
        let SourceCounts {
            legal_text,
            official_page,
            secondary,
            none,
            ..
        } = pack.count_sources();
        let version = pack.version.to_string();
        let _infallible = writeln!(
            text,
            "{:<10} {rules:>5} {legal_text:>4} {official_page:>8} {secondary:>9} {none:>4}  {version:<11} {} {}{layer}",
            pack.market, pack.name.en, pack.name.zh
        );
    }

    let tariffs = catalogue
        .iter_with_tariffs()
        .filter(|pack| pack.tariff.is_some())
        .map(|pack| &pack.market);
    let _infallible = writeln!(text, "\ntariffs: {}", join_texts(tariffs, ", "));

    let uncollected = catalogue
        .packs_without_rules()
        .map(|pack| format!("{} {}", pack.market, pack.name.en));
    let _infallible = writeln!(
        text,
        "\nno rules collected yet: {}",
        join_texts(uncollected, ", ")
    );
    output::print(&text);
}

/// The number of each pack's own rules by the kind of their source, as a Markdown table with a total.
pub(super) fn tabulate_sources(catalogue: &Catalogue) -> String {
    const KINDS: [SourceKind; 4] = [
        SourceKind::LegalText,
        SourceKind::OfficialPage,
        SourceKind::Secondary,
        SourceKind::None,
    ];
    let format_row = |name: &str, rules: &[&Rule]| {
        let counts = KINDS.map(|kind| {
            rules
                .iter()
                .filter(|rule| rule.source.kind == Some(kind))
                .count()
        });
        format!(
            "| {name} | {} | {} |\n",
            rules.len(),
            join_texts(counts, " | ")
        )
    };

    let all_rules: Vec<&Rule> = catalogue.iter().flat_map(|pack| pack.own_rules()).collect();
    let mut table =
        "| market | rules | legal text | official page | secondary | none |\n|---|--:|--:|--:|--:|--:|\n".to_owned();
    table.push_str(&format_row("**all**", &all_rules));

    for pack in catalogue.iter() {
        let rules: Vec<&Rule> = pack.own_rules().collect();
        if !rules.is_empty() {
            table.push_str(&format_row(
                &format!("{} {}", pack.market, pack.name.en),
                &rules,
            ));
        }
    }
    table
}

/// Prints the facts whose name contains a text, in any language.
pub(super) fn print_facts(search: &str, json: bool) {
    let search = search.to_lowercase();
    let matching_facts = FACTS.iter().filter(|fact| {
        [fact.name, fact.en, fact.zh]
            .iter()
            .any(|name| name.to_lowercase().contains(&search))
    });

    if json {
        let rows = matching_facts.map(|fact| {
            serde_json::json!({ "fact": fact.name, "type": fact.kind.name(), "words": fact.kind.words(),
                "en": fact.en, "zh": fact.zh })
        });
        output::print_json(&rows.collect::<Vec<_>>());
        return;
    }

    let mut text = String::new();
    for fact in matching_facts {
        let name = fact.name;
        let kind = fact.kind.name();
        let _infallible = writeln!(text, "{name:<34} {kind:<14} {} {}", fact.en, fact.zh);
        if !fact.kind.words().is_empty() {
            let _infallible = writeln!(text, "{:35}{}", "", fact.kind.words().join(", "));
        }
    }
    output::print(&text);
}

/// A pack as text: each rule with its conditions, source and review date. For a tariff, its lines and tables.
pub(super) fn describe_pack(pack: &Pack) -> String {
    let mut text = format!(
        "{} {} {} · version {} · {}\n",
        pack.market, pack.name.en, pack.name.zh, pack.version, pack.digest
    );
    if pack.tariff.is_some() {
        text.push_str(&describe_tariff(pack));
        return text;
    }

    let counts = pack.count_sources();
    let _infallible = writeln!(
        text,
        "sources: {} legal text, {} official page, {} secondary, {} none",
        counts.legal_text, counts.official_page, counts.secondary, counts.none
    );

    for rule in &pack.rules {
        let otherwise = format!("{:?}", rule.otherwise).to_lowercase();
        let _infallible = writeln!(
            text,
            "\n{} · {} · otherwise {otherwise}",
            rule.id, rule.category
        );
        let _infallible = writeln!(text, "  {}\n  {}", rule.text.en, rule.text.zh);

        let clauses = [
            ("applies", &rule.applies),
            ("unless", &rule.unless),
            ("exempt", &rule.exempt),
            ("require", &rule.require),
        ];
        for (name, clause) in clauses {
            if let Some(clause) = clause {
                let _infallible = writeln!(text, "  {name:<9} {clause}");
            }
        }
        if !rule.needs.is_empty() {
            let _infallible = writeln!(text, "  needs     {}", rule.needs.join(", "));
        }
        if let Some(reason) = &rule.not_expressible {
            let _infallible = writeln!(text, "  refers    {reason}");
        }

        let url = rule.source.url.as_deref().unwrap_or_default();
        let _infallible = writeln!(text, "  source    {} {url}", source_name(rule));
        let _infallible = writeln!(
            text,
            "  kind      {}, {} confidence",
            describe_source_kind(rule.source.kind),
            rule.source.confidence
        );
        for url in &rule.source.confirmed_by {
            let _infallible = writeln!(text, "  also read {url}");
        }
        if let Some(url) = &rule.source.official_url {
            let _infallible = writeln!(text, "  not read  {url}");
        }
        if let Some(review) = rule.review_deadline() {
            let _infallible = writeln!(
                text,
                "  review by {}",
                day::format_interval(Slot::exact(review))
            );
        }
    }
    text
}

/// A tariff's own period, lines, values, tables and sources, as its file states them.
fn describe_tariff(pack: &Pack) -> String {
    let tariff = &pack.content()["tariff"];
    let format_value = |value: &Value| {
        value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned)
    };
    let mut lines: Vec<String> = Vec::new();

    for layer in &pack.layers {
        lines.push(format!("extends   {}", layer.market));
    }
    for key in ["currency", "from", "to", "review"] {
        lines.extend(
            tariff
                .get(key)
                .map(|value| format!("{key:<9} {}", format_value(value))),
        );
    }

    for case in tariff["lines"].as_array().into_iter().flatten() {
        lines.push(format!("\nline {}", format_value(&case["id"])));
        let fields = case
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(key, _)| *key != "id");
        lines.extend(fields.map(|(key, value)| format!("  {key:<10} {}", format_value(value))));
    }

    let entries = |section: &str| tariff[section].as_object().into_iter().flatten();
    for (name, value) in entries("values") {
        lines.push(format!("\nvalue {name} = {}", format_value(value)));
    }
    for (name, table) in entries("tables") {
        lines.push(format!(
            "\ntable {name} by {}, with {}",
            table["by"], table["columns"]
        ));
        lines.extend(
            table["rows"]
                .as_array()
                .into_iter()
                .flatten()
                .map(|row| format!("  {row}")),
        );
    }
    for (name, source) in entries("sources") {
        let [kind, title, url] = ["kind", "title", "url"].map(|key| format_value(&source[key]));
        lines.push(format!(
            "\nsource {name} ({}): {title}\n  {url}",
            kind.replace('_', " ")
        ));
    }

    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::rules::builtin_catalogue;

    #[test]
    fn table_of_rule_sources_in_the_docs_is_up_to_date() {
        let manual = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../docs/reference/rule-packs.md"
        );

        let table = tabulate_sources(builtin_catalogue().unwrap());

        let totals: String = table.split_inclusive('\n').take(3).collect();
        assert!(
            std::fs::read_to_string(manual).unwrap().ends_with(&totals),
            "replace the table at the end of docs/reference/rule-packs.md with the first three lines of `tongguan rules show --markdown`"
        );
    }

    #[test]
    fn tariff_is_shown_with_its_lines_tables_and_sources() {
        let text = describe_pack(builtin_catalogue().unwrap().find("PL-TARIFF").unwrap());

        for part in [
            "extends   EU-TARIFF",
            "line excise",
            "table excise_percent",
            "(secondary)",
        ] {
            assert!(text.contains(part), "{part}: {text}");
        }
    }
}
