//! The small parts a pack is made of: texts in two languages, dates, fact names, the digest.

use std::fmt::Write;

use aws_lc_rs::digest::{SHA256, digest as hash};
use serde_json::Value;
use tongguan_facts::{FACTS, Fact, Kind};
use tongguan_vocabulary::PartialDate;

use crate::bilingual::Bilingual;
use crate::nearest::did_you_mean_hint;
use crate::pack::LayerRef;
use crate::yaml::{Node, NodeContent, ProblemList, YamlFields};

/// Reads `{ en: …, zh: … }`; both are required.
pub(super) fn read_bilingual(
    node: &Node,
    path: &str,
    report: &mut ProblemList,
) -> Option<Bilingual> {
    read_english_and_chinese(
        &YamlFields::open(node, path, &["en", "zh"], report)?,
        report,
    )
}

/// Reads the text of a rule, `{ en: …, zh: …, ru: … }`. Russian is optional and returned separately.
pub(super) fn read_rule_text(
    node: &Node,
    path: &str,
    report: &mut ProblemList,
) -> Option<(Bilingual, Option<String>)> {
    let fields = YamlFields::open(node, path, &["en", "zh", "ru"], report)?;
    let text = read_english_and_chinese(&fields, report)?;
    Some((text, fields.read_text("ru", report).map(str::to_owned)))
}

fn read_english_and_chinese(
    fields: &YamlFields<'_>,
    report: &mut ProblemList,
) -> Option<Bilingual> {
    // Both are checked before either is read, so that both are reported if they are missing.
    let english = fields.require_field("en", report);
    let chinese = fields.require_field("zh", report);
    english.and(chinese)?;

    Some(Bilingual::new(
        fields.read_text("en", report)?,
        fields.read_text("zh", report)?,
    ))
}

/// A date known to the day.
pub(super) fn read_exact_date(
    node: &Node,
    path: &str,
    report: &mut ProblemList,
) -> Option<PartialDate> {
    let text = match &node.tree {
        NodeContent::Int(year) => year.to_string(),
        NodeContent::Text(text) => text.clone(),
        _ => String::new(),
    };

    let fault = match text.parse::<PartialDate>() {
        Ok(date) if date.exact().is_some() => return Some(date),
        Ok(_) => "a full date YYYY-MM-DD is needed here".to_owned(),
        Err(error) => error.to_string(),
    };
    report.add(path, node, fault);
    None
}

/// Reads an optional date known to the day, and returns it as `YYYY-MM-DD`.
pub(super) fn read_optional_date(
    fields: &YamlFields<'_>,
    key: &str,
    report: &mut ProblemList,
) -> Option<String> {
    let date = fields.read_with(key, report, read_exact_date)?;
    Some(date.to_string())
}

/// The name of a date fact.
pub(super) fn read_date_fact_name(
    node: &Node,
    path: &str,
    report: &mut ProblemList,
) -> Option<Fact> {
    let name = node.text().unwrap_or_default();
    let fact = Fact::from_name(name).filter(|fact| fact.kind() == Kind::Date);
    if fact.is_none() {
        let dates = FACTS
            .iter()
            .filter(|definition| definition.kind == Kind::Date);
        let hint = did_you_mean_hint(name, dates.map(|definition| definition.name));
        report.add(path, node, format!("{name:?} is not a date fact{hint}"));
    }
    fact
}

/// Reads a word of a closed list.
pub(super) fn read_allowed_word(
    fields: &YamlFields<'_>,
    key: &str,
    allowed_words: &'static [&'static str],
    report: &mut ProblemList,
) -> Option<&'static str> {
    let pairs: Vec<(&str, &'static str)> =
        allowed_words.iter().map(|word| (*word, *word)).collect();
    fields.read_word(key, &pairs, report)
}

/// SHA-256 over the content with sorted keys, and over the digests of the layers.
pub(super) fn pack_digest(content: &Value, layers: &[LayerRef]) -> String {
    let mut bytes = content.to_string();
    for layer in layers {
        bytes.push('\n');
        bytes.push_str(&layer.digest);
    }

    let mut text = String::with_capacity(64);
    for byte in hash(&SHA256, bytes.as_bytes()).as_ref() {
        let _ = write!(text, "{byte:02x}");
    }
    text
}

/// Converts the byte `offset` of an error inside an expression to a line and column of the YAML file, both from 1. YAML has
/// removed the expression's indentation and quotes, so its faulty line is searched for in the file, from `node` on. Falls
/// back to the position of `node`.
pub(super) fn line_and_column_of_expression_error(
    file_text: &str,
    node: &Node,
    expression: &str,
    offset: usize,
) -> (u64, u64) {
    let offset = offset.min(expression.len());
    // The line of the expression that contains the error.
    let start = expression[..offset]
        .rfind('\n')
        .map_or(0, |index| index + 1);
    let line = expression[start..]
        .lines()
        .next()
        .unwrap_or_default()
        .trim_end();
    let indentation = line.len() - line.trim_start().len();

    // The same line in the file.
    let line_offset = file_text
        .get(node.offset..)
        .and_then(|rest| rest.find(line.trim_start()));
    let Some(index) = line_offset.filter(|_| !line.trim().is_empty()) else {
        return (node.line, node.column);
    };

    // The error's byte position in the file, converted to a line and a column.
    let byte = node.offset + index + (offset - start).saturating_sub(indentation);
    let before = file_text.get(..byte).unwrap_or(file_text);
    let line_start = before.rfind('\n').map_or(0, |index| index + 1);
    (
        before.matches('\n').count() as u64 + 1,
        before[line_start..].chars().count() as u64 + 1,
    )
}
