//! The general sections of the reference: the prose of `manual/guide.md`, and the tables that it inserts.

use std::fmt::Write as _;

use tongguan_access::Role;

use super::manual::{heading_anchors_and_titles, markdown_to_html};
use crate::audit::wire::legal_basis_names;
use crate::edge::catalogue::{ApiMethod, FACTS, catalogue};
use crate::edge::text::escape_html;
use crate::events::domain::event_kinds_with_descriptions;
use crate::sandbox::domain::{MagicVin, magic_vins};

pub(super) const GUIDE: &str = include_str!("manual/guide.md");

/// The call that supplies each fact, one fact or prefix per line. The longest match counts.
const SUPPLIERS: &str = include_str!("guide/suppliers.txt");

/// The claims of a token, one per line: name, whether it is required, meaning.
const CLAIMS: &str = include_str!("guide/claims.txt");

const MANDATE: &str = include_str!("guide/mandate.json");

/// Deadlines of a case in the sandbox, one per line: deadline, what happens after it.
const DEADLINES: &str = include_str!("guide/deadlines.txt");

/// The states of a case in the sandbox, one per line: state, how a case gets there.
const STATES: &str = include_str!("guide/states.txt");

/// A section of the guide.
pub(super) struct GuideSection {
    pub(super) anchor: &'static str,
    pub(super) title: &'static str,
    /// The section with its heading.
    pub(super) html: String,
}

/// Splits the guide at its headings, and renders each section as HTML.
pub(super) fn guide_sections() -> impl Iterator<Item = GuideSection> {
    let texts = GUIDE.trim_start_matches("## ").split("\n## ");
    heading_anchors_and_titles(GUIDE)
        .zip(texts)
        .map(|((anchor, title), text)| GuideSection {
            anchor,
            title,
            html: markdown_to_html(&format!("## {text}"), render_generated_section),
        })
}

/// Returns the HTML for a line `<!-- insert: name -->` of the guide.
fn render_generated_section(name: &str) -> Option<String> {
    Some(match name {
        "claims" => html_table(CLAIMS.lines().map(format_token_claim_row)),
        "roles" => html_table(Role::ALL.iter().map(|role| {
            let scopes = role.scopes().join("</code> <code>");
            format!("<code>{role}</code><td><code>{scopes}</code>")
        })),
        "recommended" => html_table(list_recommended_methods().into_iter().map(|method| {
            format!(
                "{}<td><code>{}</code>",
                method.usage.recommended_for, method.name
            )
        })),
        "facts" => html_table(FACTS.lines().map(format_fact_row)),
        "mandate" => format!(
            "<pre>\"mandate\": {}</pre>",
            escape_html(MANDATE.trim_end())
        ),
        "legal-bases" => {
            let names: Vec<String> = legal_basis_names().collect();
            format!("<p><code>{}</code></p>", names.join("</code> <code>"))
        }
        "event-kinds" => html_table(event_kinds_with_descriptions().map(|(kind, description)| {
            format!("<a href='/schemas/{kind}.json'><code>{kind}</code></a><td>{description}")
        })),
        "magic-vins" => html_table(magic_vins().map(
            |MagicVin {
                 vin,
                 forces,
                 description,
             }| {
                format!(
                    "<code>{vin}</code><td><code>{forces}</code><td>{}",
                    escape_html(description)
                )
            },
        )),
        "case-states" => html_table(STATES.lines().map(|state| state.replace('|', "<td>"))),
        "deadlines" => html_table(
            DEADLINES
                .lines()
                .map(|deadline| format!("past {}", deadline.replace('|', "<td>"))),
        ),
        _ => return None,
    })
}

/// The recommended methods, sorted by caller and task.
pub(super) fn list_recommended_methods() -> Vec<&'static ApiMethod> {
    let mut methods: Vec<_> = catalogue()
        .methods
        .iter()
        .filter(|method| !method.usage.recommended_for.is_empty())
        .collect();
    methods.sort_by_key(|method| &method.usage.recommended_for);
    methods
}

/// Builds a table from rows whose cells are separated by `<td>`.
fn html_table(rows: impl Iterator<Item = String>) -> String {
    let mut table = "<table>".to_owned();
    for cells in rows {
        table.extend(["<tr><td>", &cells]);
    }
    table + "</table>"
}

/// Turns a line `name|required|meaning` of `claims.txt` into the cells of a table row.
fn format_token_claim_row(line: &str) -> String {
    let (name, cells) = line.split_once('|').unwrap_or((line, ""));
    format!("<code>{name}</code><td>{}", cells.replace('|', "<td>"))
}

/// Turns a line `name|type|meaning|words` of `facts.txt` into the cells of a table row, with a link to the method that supplies
/// the fact.
fn format_fact_row(line: &str) -> String {
    let (name, details) = line.split_once('|').unwrap_or((line, ""));
    let details = escape_html(details).replace('|', "<td>");

    let (method, field) = find_method_and_field_supplying_fact(name);
    let service = find_method(method).map_or("", |method| method.service_name.as_str());

    let mut cells =
        format!("<code>{name}</code><td>{details}<td><a href='#{service}.{method}'>{method}</a>");
    if !field.is_empty() {
        // Writing to a String does not fail.
        let _ = write!(cells, " <code>{field}</code>");
    }
    cells
}

fn find_method(name: &str) -> Option<&'static ApiMethod> {
    catalogue()
        .methods
        .iter()
        .find(|method| method.name == name)
}

/// Returns the method that supplies a fact of a case, and the field in its request.
fn find_method_and_field_supplying_fact(fact: &str) -> (&'static str, &'static str) {
    const DEFAULT_SUPPLIER: (&str, &str) = ("BatchUpdateCars", "cars.facts");

    // Each line is `pattern|method|field`. A pattern that ends in a dot matches a whole group, and the longest one wins.
    let matches_fact =
        |pattern: &str| fact == pattern || (pattern.ends_with('.') && fact.starts_with(pattern));

    SUPPLIERS
        .lines()
        .filter_map(|line| line.split_once('|'))
        .filter(|(pattern, _)| matches_fact(pattern))
        .max_by_key(|(pattern, _)| pattern.len())
        .and_then(|(_, supplier)| supplier.split_once('|'))
        .unwrap_or(DEFAULT_SUPPLIER)
}

#[cfg(test)]
mod tests {
    use prost_reflect::{Kind, MessageDescriptor};

    use super::*;

    /// True if a message has a field at this path of JSON names.
    fn has_field_at(message: &MessageDescriptor, path: &str) -> bool {
        let (name, rest) = path.split_once('.').unwrap_or((path, ""));
        let field = message.fields().find(|field| field.json_name() == name);
        field.is_some_and(|field| match field.kind() {
            _ if rest.is_empty() => true,
            Kind::Message(inner) => has_field_at(&inner, rest),
            _ => false,
        })
    }

    #[test]
    fn every_generated_section_of_the_guide_is_filled() {
        assert!(guide_sections().all(|section| !section.html.contains("insert:")));
        assert_eq!(guide_sections().count(), 12);
    }

    #[test]
    fn every_fact_is_supplied_by_an_existing_method_and_field() {
        for fact in FACTS.lines().filter_map(|line| line.split('|').next()) {
            let (method, field) = find_method_and_field_supplying_fact(fact);
            let supplier = find_method(method);
            let supplier = supplier.unwrap_or_else(|| panic!("{fact}: there is no {method}"));
            assert!(
                field.is_empty() || has_field_at(&supplier.input, field),
                "{fact}: {method} has no {field}"
            );
        }
    }
}
