//! Converts the messages of `ExportTrade` from and to domain types.

pub(crate) mod application;
pub(crate) mod cars;
mod clauses;
pub(crate) mod contracts;
pub(crate) mod enums;
pub(crate) mod requests;
pub(crate) mod scan_comparison;
pub(crate) mod update_mask;

use pbjson_types::Struct;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use crate::cases::wire::requests::decode_declared_facts;
use crate::domain::cases::DeclaredFacts;
use crate::trade::service::PageRequest;

pub(crate) fn decode_page(token: String, size: i32) -> PageRequest {
    PageRequest { token, size }
}

/// Decodes the facts in the request field at `path`.
fn decode_facts(violations: &mut Violations, path: &str, facts: Option<Struct>) -> DeclaredFacts {
    let mut inner = Violations::default();
    let declared = decode_declared_facts(&mut inner, facts);

    if let Err(Invalid(found)) = inner.finish() {
        for violation in found {
            let field = violation.field.replacen("declared_facts", path, 1);
            violations.add_at(field, violation);
        }
    }
    declared
}

/// Checks a text that is empty or one of a few words.
pub(crate) fn decode_choice(
    violations: &mut Violations,
    field: &str,
    text: &str,
    choices: &[&str],
) -> String {
    let word = violations.optional_text(field, text, 40);
    violations.check(
        word.is_empty() || choices.contains(&word.as_str()),
        field,
        || {
            FieldFault::not_a_choice(
                choices.join(", "),
                format!(
                    "takes {}; {word:?} is not a known value",
                    choices.join(", ")
                ),
            )
        },
    );
    word
}
