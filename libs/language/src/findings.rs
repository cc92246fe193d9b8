//! Puts findings about a car into words. Pages, papers and the terminal all use these sentences.

use crate::{Language, SHARED_TEXTS, message, text};

/// Names the defect with this code of the API, such as `FLOOD`. An unknown code is a defect too.
pub fn name_finding(kind: &str, language: Language) -> &'static str {
    SHARED_TEXTS
        .for_code("finding-kind", kind)
        .unwrap_or(message!("finding-kind-other"))
        .text(language)
}

/// Says what was found, who says so, and when. `day` is empty if it is not known.
pub fn describe_finding(kind: &str, source: &str, day: &str, language: Language) -> String {
    let finding = name_finding(kind, language);
    let Some(source) = SHARED_TEXTS.for_code("finding-source", source) else {
        return finding.to_owned();
    };

    let source = source.text(language);
    if day.is_empty() {
        text!(
            language,
            "finding-with-source",
            finding = finding,
            source = source
        )
    } else {
        text!(
            language,
            "finding-with-source-and-day",
            finding = finding,
            source = source,
            day = day
        )
    }
}

/// States the defect of an inspection item that is not met. `label` names the sound state, such as "No sign of flooding".
pub fn describe_unmet_item(item: &str, label: &str, language: Language) -> String {
    match SHARED_TEXTS.for_code("inspection-defect", item) {
        Some(defect) => defect.text(language).to_owned(),
        None => text!(language, "inspection-item-not-met", item = label),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language::English;

    #[test]
    fn finding_of_a_later_version_is_shown_as_a_defect() {
        assert_eq!(
            describe_finding("HAIL", "INSURER", "", English),
            "A defect that this version cannot name"
        );
    }

    #[test]
    fn unmet_item_never_reads_as_the_sound_state() {
        let flood = describe_unmet_item("history.flood", "No sign of flooding", English);
        let leaks = describe_unmet_item("safety.leaks", "No leak", English);

        assert_eq!(flood, "Signs of flooding");
        assert_eq!(leaks, "Not met: No leak");
    }
}
