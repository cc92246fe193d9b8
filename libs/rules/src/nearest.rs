//! Finds the known name that is nearest to a mistyped name.

use tongguan_facts::{EMISSION_STANDARD, FACTS};

/// Maximum number of letters that are compared.
const MAX_COMPARED_LETTERS: usize = 64;

/// The candidate with the fewest edits to `word`, if it is near enough to be meant.
pub fn nearest_name<'a>(word: &str, candidates: impl Iterator<Item = &'a str>) -> Option<String> {
    let word: String = word
        .chars()
        .flat_map(char::to_lowercase)
        .take(MAX_COMPARED_LETTERS)
        .collect();
    let length = word.chars().count();
    let max_edits = 1 + length / 3;

    candidates
        // The difference in length is the minimum number of edits, so most names need no comparison.
        .filter(|candidate| candidate.chars().count().abs_diff(length) <= max_edits)
        .map(|candidate| {
            let edits = strsim::levenshtein(&word, &candidate.to_lowercase());
            (edits, candidate)
        })
        .filter(|(edits, _)| *edits <= max_edits)
        .min()
        .map(|(_, candidate)| candidate.to_owned())
}

/// `; did you mean …?` with the [`nearest_name`] candidate; empty if there is none.
pub(crate) fn did_you_mean_hint<'a>(
    word: &str,
    candidates: impl Iterator<Item = &'a str>,
) -> String {
    nearest_name(word, candidates)
        .map(|name| format!("; did you mean {name:?}?"))
        .unwrap_or_default()
}

/// Suggests the nearest name that [`Facts`](crate::Facts) can read instead of an unknown one.
pub(crate) fn suggest_fact_name(unknown: &str) -> String {
    let names = FACTS.iter().map(|definition| definition.name);
    did_you_mean_hint(unknown, names.chain(["documents", EMISSION_STANDARD]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistyped_name_finds_the_nearest_candidate() {
        let names = ["vehicle.first_registered", "vehicle.manufactured", "seats"];
        for (word, expected) in [
            ("vehicle.first_registred", Some(names[0])),
            ("Vehicle.Manufacturd", Some(names[1])),
            ("座seats", Some(names[2])),
            ("colour of the moon", None),
            ("", None),
        ] {
            let suggestion = nearest_name(word, names.into_iter());
            assert_eq!(suggestion.as_deref(), expected, "{word:?}");
        }
    }

    #[test]
    fn only_the_beginning_of_a_long_word_is_compared() {
        let long = "vehicle.".repeat(10_000);
        let name = "vehicle.".repeat(8);
        assert_eq!(nearest_name(&long, [name.as_str()].into_iter()), Some(name));
    }
}
