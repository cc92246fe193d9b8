//! How violations travel in a gRPC status. `google.rpc.BadRequest` has no place for arguments, so they are metadata of its
//! `ErrorInfo`: `violation-0-max` is the argument `max` of the first violation.

use std::collections::HashMap;

use tonic_types::{ErrorDetails, FieldViolation};

use crate::Violation;

const KEY_PREFIX: &str = "violation-";

/// Adds violations to details that have their `ErrorInfo`.
pub(crate) fn write_violations(details: &mut ErrorDetails, violations: &[Violation]) {
    if violations.is_empty() {
        return;
    }

    if let Some(mut info) = details.error_info().cloned() {
        for (index, violation) in violations.iter().enumerate() {
            for (name, value) in &violation.arguments {
                info.metadata
                    .insert(format!("{KEY_PREFIX}{index}-{name}"), value.clone());
            }
        }
        details.set_error_info(info.reason, info.domain, info.metadata);
    }

    let fields: Vec<_> = violations
        .iter()
        .map(|violation| FieldViolation {
            reason: violation.reason.clone(),
            ..FieldViolation::new(&violation.field, &violation.description)
        })
        .collect();
    details.set_bad_request(fields);
}

/// The violations of an error with their arguments, and its other metadata.
pub fn read_violations(details: &ErrorDetails) -> (Vec<Violation>, HashMap<String, String>) {
    let mut violations: Vec<_> = details
        .bad_request()
        .into_iter()
        .flat_map(|request| &request.field_violations)
        .map(|violation| Violation {
            field: violation.field.clone(),
            description: violation.description.clone(),
            reason: violation.reason.clone(),
            arguments: HashMap::new(),
        })
        .collect();

    let metadata = details
        .error_info()
        .into_iter()
        .flat_map(|info| info.metadata.clone());
    let other_metadata = assign_arguments(&mut violations, metadata);
    (violations, other_metadata)
}

/// Gives each violation its arguments from the metadata of their error, and returns the other metadata.
pub fn assign_arguments(
    violations: &mut [Violation],
    metadata: impl IntoIterator<Item = (String, String)>,
) -> HashMap<String, String> {
    let mut other_metadata = HashMap::new();
    for (key, value) in metadata {
        if let Some((index, name)) = parse_key(&key)
            && let Some(violation) = violations.get_mut(index)
        {
            violation.arguments.insert(name.to_owned(), value);
        } else {
            other_metadata.insert(key, value);
        }
    }
    other_metadata
}

fn parse_key(key: &str) -> Option<(usize, &str)> {
    let (index, name) = key.strip_prefix(KEY_PREFIX)?.split_once('-')?;
    Some((index.parse().ok()?, name))
}

#[cfg(test)]
mod tests {
    use tonic::Status;
    use tonic_types::StatusExt as _;

    use super::*;
    use crate::Violations;

    #[test]
    fn each_violation_arrives_with_its_code_and_its_own_arguments() {
        let mut violations = Violations::default();
        violations.text("name", "", 5);
        violations.text("brand", "Yuanxing", 5);
        violations.text("model", "Yuanxing", 7);
        let invalid = violations.finish().unwrap_err();

        let details = Status::from(invalid.clone()).get_error_details();

        assert_eq!(
            details.bad_request().unwrap().field_violations[1].reason,
            "TOO_LONG"
        );
        assert_eq!(
            details.error_info().unwrap().metadata["violation-2-max"],
            "7"
        );
        assert_eq!(read_violations(&details), (invalid.0, HashMap::new()));
    }
}
