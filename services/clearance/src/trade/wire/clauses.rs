//! Converts the clauses of sales contracts from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::Violations;
use tongguan_vocabulary::FieldFault;

use crate::domain::trade::clauses::{ClauseText, Clauses};

const MAX_TEXT_CHARACTERS: usize = 20_000;
const MAX_PARAGRAPH_CHARACTERS: usize = 2_000;

pub(super) fn decode_clauses(
    violations: &mut Violations,
    field: &str,
    message: &pb::ContractClauses,
) -> Clauses {
    let after_sales_field = format!("{field}.after_sales");
    let clauses = Clauses {
        after_sales: decode_text(violations, &after_sales_field, message.after_sales.as_ref()),
        other: decode_text(
            violations,
            &format!("{field}.other"),
            message.other.as_ref(),
        ),
    };

    violations.check(
        clauses.unless_empty().is_none() || clauses.after_sales != ClauseText::default(),
        &format!("{after_sales_field}.zh"),
        || FieldFault::required("is required, because every licence needs after-sales terms"),
    );
    clauses
}

fn decode_text(
    violations: &mut Violations,
    field: &str,
    message: Option<&pb::PaperText>,
) -> ClauseText {
    let Some(message) = message else {
        return ClauseText::default();
    };
    let text = ClauseText {
        zh: decode_paragraphs(violations, &format!("{field}.zh"), &message.zh),
        en: decode_paragraphs(violations, &format!("{field}.en"), &message.en),
        ru: decode_paragraphs(violations, &format!("{field}.ru"), &message.ru),
    };

    let chinese = text.zh.lines().count();
    if chinese == 0 {
        violations.check(
            text == ClauseText::default(),
            &format!("{field}.zh"),
            || {
                FieldFault::required(
                    "is required beside a translation, because the Chinese prevails",
                )
            },
        );
        return text;
    }

    for (language, translation) in [("en", &text.en), ("ru", &text.ru)] {
        let count = translation.lines().count();
        violations.check(count == 0 || count == chinese, &format!("{field}.{language}"), || {
            FieldFault::paragraphs_differ(count,
                chinese,
                format!("has {count} paragraphs, and the Chinese has {chinese}; give each paragraph one line"),
            )
        });
    }
    text
}

/// Drops the empty lines and the tabs of a text that was pasted from a word processor.
fn decode_paragraphs(violations: &mut Violations, field: &str, text: &str) -> String {
    let paragraphs: Vec<String> = text
        .split(['\n', '\r', '\u{b}', '\u{c}', '\u{2028}', '\u{2029}'])
        .map(|line| line.trim().replace('\t', " "))
        .filter(|line| !line.is_empty())
        .collect();

    let longest = paragraphs
        .iter()
        .map(|paragraph| paragraph.chars().count())
        .max();
    violations.check(longest <= Some(MAX_PARAGRAPH_CHARACTERS), field, || {
        FieldFault::paragraph_too_long(
            MAX_PARAGRAPH_CHARACTERS,
            format!("has a paragraph of more than {MAX_PARAGRAPH_CHARACTERS} characters"),
        )
    });
    violations.optional_text(field, &paragraphs.join(" "), MAX_TEXT_CHARACTERS);
    paragraphs.join("\n")
}

pub(super) fn encode_clauses(clauses: Clauses) -> pb::ContractClauses {
    let encode = |ClauseText { zh, en, ru }| Some(pb::PaperText { en, zh, ru });
    pb::ContractClauses {
        after_sales: encode(clauses.after_sales),
        other: encode(clauses.other),
    }
}
