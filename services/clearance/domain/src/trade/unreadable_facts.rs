//! Warns of entered facts that the rules will refuse. Released calls store them, so they are no error.

use tongguan_language::violations::KnownViolation;
use tongguan_language::{Language, text};
use tongguan_rules::Facts;
use tongguan_vocabulary::FieldFault;

use super::precedence::{name_fact, to_text};
use super::warning::SaleWarning;
use crate::cases::DeclaredFacts;

/// Returns one warning for each fact with an unknown name, or with a value that it cannot have.
pub fn warn_of_unreadable_facts(entered: &DeclaredFacts) -> Vec<SaleWarning> {
    entered
        .iter()
        // A null takes a fact back, also one with an unknown name.
        .filter(|(_, value)| !value.is_null())
        .filter_map(|(name, value)| {
            let faults = Facts::new().read_fact(name, value).err()?;
            let fault = faults.first()?;
            Some(SaleWarning::new("FACT_UNREADABLE", |language| {
                text!(
                    language,
                    "licence-fact-unreadable",
                    fact = name_fact(name, language),
                    entered = to_text(value),
                    fault = describe_fault(fault, language)
                )
            }))
        })
        .collect()
}

fn describe_fault(fault: &FieldFault, language: Language) -> String {
    let arguments = fault
        .arguments()
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect();

    KnownViolation::read(fault.kind().code(), &arguments)
        .and_then(|violation| violation.translate(language))
        .unwrap_or_else(|| fault.description.clone())
}
