//! The calls of the last release that are meant to get another answer now.

/// A change that breaks programs which were written for the last release.
struct IntendedBreak {
    /// The name under which the changelog gives the upgrade step.
    name: &'static str,
    /// The beginning of the differences that it causes in a replay. Each `*` stands for an id or an index.
    difference: &'static str,
}

const INTENDED_BREAKS: &[IntendedBreak] = &[
    IntendedBreak {
        name: "`SubmitCase`",
        difference: "POST /v1/cases/*:submit was",
    },
    IntendedBreak {
        name: "`BatchFileCases`",
        difference: "POST /v1/cases:batchFile was",
    },
    IntendedBreak {
        name: "`CreateLicenceBatch`",
        difference: "POST /v1/licenceBatches was",
    },
    IntendedBreak {
        name: "`RecordDeregistration`",
        difference: "POST /v1/cases/*:recordDeregistration was",
    },
    IntendedBreak {
        name: "`SignInPolicy`",
        difference: "GET /v1/signInPolicy .strict",
    },
    IntendedBreak {
        name: "`UpdateContract` without `update_mask`",
        difference: "POST /v1/contracts/*:update was 400, is 404",
    },
];

/// True if the list explains this difference between a recorded answer and today's.
pub(super) fn is_intended_break(difference: &str) -> bool {
    INTENDED_BREAKS
        .iter()
        .any(|intended| begins_with_pattern(difference, intended.difference))
}

fn begins_with_pattern(text: &str, pattern: &str) -> bool {
    let is_part_of_id = |character: char| character.is_alphanumeric() || character == '-';

    match pattern.split_once('*') {
        None => text.starts_with(pattern),
        Some((before, after)) => text
            .strip_prefix(before)
            .is_some_and(|rest| begins_with_pattern(rest.trim_start_matches(is_part_of_id), after)),
    }
}

#[test]
fn changelog_names_each_intended_break() {
    let changelog = include_str!("../../../CHANGELOG.md");
    let last_release = format!("\n## {}", super::LAST_RELEASE);
    let (changes, _) = changelog.split_once(&last_release).unwrap();

    let unnamed: Vec<&str> = INTENDED_BREAKS
        .iter()
        .map(|intended| intended.name)
        .filter(|name| !changes.contains(name))
        .collect();

    assert!(unnamed.is_empty(), "CHANGELOG.md lacks {unnamed:?}");
}
