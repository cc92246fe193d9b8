//! Reads the documents that a pack declares, and its additions to the common documents.

use tongguan_facts::Fact;
use tongguan_facts::words::{WHEN, WHO};

use super::parts::{read_allowed_word, read_bilingual, read_date_fact_name};
use crate::events::is_trip_event;
use crate::lang::code::{DocumentId, NumberNode};
use crate::pack::DocumentDef;
use crate::slot::hash_text_to_id;
use crate::yaml::{Node, ProblemList, YamlFields};

const KEYS: &[&str] = &["code", "name", "who", "when", "before"];

/// The common documents, followed by those that the pack declares. An entry for a common document may only set its deadline.
pub(super) fn read_documents(
    fields: &YamlFields<'_>,
    report: &mut ProblemList,
) -> Vec<DocumentDef> {
    let mut documents = DocumentDef::common_to_all_packs();
    let common_count = documents.len();

    for node in fields.list("documents") {
        let Some(entry) = YamlFields::open(node, "documents", KEYS, report) else {
            continue;
        };

        let code = entry
            .require_field("code", report)
            .and_then(|_| entry.read_text("code", report));
        let before = read_deadline_event(&entry, report);

        let existing = documents
            .iter_mut()
            .enumerate()
            .find(|(_, existing)| Some(existing.code.as_str()) == code);
        match (code, existing) {
            // An entry without a name adjusts a common document; those stand first in the list.
            (Some(_), Some((index, document))) if index < common_count && entry.get("name").is_none() => {
                document.before = before.or(document.before);
                if let Some(when) = read_allowed_word(&entry, "when", WHEN, report) {
                    when.clone_into(&mut document.when);
                }
            }
            (Some(code), Some(_)) => report.add(
                "documents",
                node,
                format!("{code:?} is declared twice, or is a common document, for which a pack sets only `when` and `before`"),
            ),
            (code, None) => documents.extend(read_declared_document(&entry, node, code, before, report)),
            (None, Some(_)) => {}
        }
    }

    documents
}

/// Reads a document that the pack itself declares.
fn read_declared_document(
    entry: &YamlFields<'_>,
    node: &Node,
    code: Option<&str>,
    before_event: Option<&'static str>,
    report: &mut ProblemList,
) -> Option<DocumentDef> {
    let name = entry
        .require_field("name", report)
        .and_then(|node| read_bilingual(node, "documents.name", report));
    let who = read_allowed_word(entry, "who", WHO, report).unwrap_or("importer");
    let when = read_allowed_word(entry, "when", WHEN, report).unwrap_or("before_clearance");

    let code = code?;
    let name = name?;

    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    if code.len() > 64 || !code.bytes().all(is_allowed) {
        report.add(
            "documents",
            node,
            format!("{code:?} is not a document code: lower case, digits and hyphens"),
        );
        return None;
    }

    Some(DocumentDef {
        code: code.to_owned(),
        name,
        who: who.to_owned(),
        when: when.to_owned(),
        before: before_event,
    })
}

/// The event of the trip that a document must precede.
fn read_deadline_event(entry: &YamlFields<'_>, report: &mut ProblemList) -> Option<&'static str> {
    let node = entry.get("before")?;
    let fact = read_date_fact_name(node, "documents.before", report)?;
    if !is_trip_event(fact) {
        let message = format!("{} is no event of the trip", fact.name());
        report.add("documents.before", node, message);
        return None;
    }
    Some(fact.name())
}

/// Adds the documents of a layer. A document that is already known only receives a missing `before` event.
pub(super) fn inherit_documents(documents: &mut Vec<DocumentDef>, layer_documents: &[DocumentDef]) {
    for document in layer_documents {
        match documents.iter_mut().find(|own| own.code == document.code) {
            Some(own) => own.before = own.before.or(document.before),
            None => documents.push(document.clone()),
        }
    }
}

/// Ids of documents with the events they must precede, for the evaluator.
pub(super) fn events_that_documents_must_precede(
    documents: &[DocumentDef],
) -> Vec<(DocumentId, Fact)> {
    documents
        .iter()
        .filter_map(|document| {
            let event = Fact::from_name(document.before?)?;
            Some((hash_text_to_id(&document.code), event))
        })
        .collect()
}

/// Pairs the id of each document with the trip event on which it must not have expired, usually the arrival. `number_nodes`
/// are the compiled expressions of the pack.
pub(super) fn events_on_which_documents_must_be_valid<'a>(
    document_codes: impl Iterator<Item = &'a String>,
    measured_at: Fact,
    number_nodes: &[NumberNode],
) -> Vec<(DocumentId, Fact)> {
    let default_event = match measured_at {
        // The documents of an export pack are checked in China, before the voyage.
        Fact::ApplicationDate | Fact::ExportClearance | Fact::Loading => measured_at,
        _ => Fact::Arrival,
    };

    let mut valid_on: Vec<(DocumentId, Fact)> = document_codes
        .map(|code| {
            // A letter of credit is paid against the shipping documents, so it may expire during the voyage.
            let event = if code == "letter-of-credit" {
                Fact::BillOfLading
            } else {
                default_event
            };
            (hash_text_to_id(code), event)
        })
        .collect();
    valid_on.sort_unstable();
    valid_on.dedup();

    // A rule that calls `expires()` on a document replaces this default check.
    valid_on.retain(|(id, _)| !number_nodes.contains(&NumberNode::Expires(*id)));
    valid_on
}
