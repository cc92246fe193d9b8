//! What a certificate calls itself. Pages, papers and the terminal all take their first lines from here.

use crate::{Language, SHARED_TEXTS, message, text};

/// Who stands behind a certificate, the weakest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum HeadlineKind {
    /// A sample, a sandbox's certificate, or one that rests on anything simulated.
    Test,
    /// The issuer was not asked, and the signed flag `simulated` is set: a test certificate or an exporter's statement.
    NoAuthorityKnown,
    /// No authority took part.
    ExportersStatement,
    /// An authority took part, and the exporter reported licence, use or exit.
    PartlyRecorded,
    /// The issuer was not asked, and the signed flag `simulated` is not set.
    NotSeen,
    /// Authorities recorded the licence, and use and exit as far as they have happened.
    RecordedByAuthority,
    /// Nobody any more. Only for readers who get no verdict: on paper, and on the pages of buyer and exporter.
    Revoked,
    /// Nobody for now. Only on paper, which has no other place for the state.
    Suspended,
}

impl HeadlineKind {
    /// The kind for a reader who has only the signed record, with its flag `simulated`.
    pub fn without_issuer(is_flagged: bool) -> Self {
        if is_flagged {
            Self::NoAuthorityKnown
        } else {
            Self::NotSeen
        }
    }

    /// True if a valid certificate of this kind may be answered with "release", in green.
    pub fn allows_release(self) -> bool {
        matches!(self, Self::NotSeen | Self::RecordedByAuthority)
    }

    /// True if the decision of the certificate does not hold.
    pub fn is_void(self) -> bool {
        matches!(self, Self::Revoked | Self::Suspended)
    }

    /// A few words in capitals.
    pub fn title(self, language: Language) -> &'static str {
        match self {
            Self::Test => text!(language, "headline-title-test"),
            Self::Revoked => text!(language, "headline-title-revoked"),
            Self::Suspended => text!(language, "headline-title-suspended"),
            Self::NoAuthorityKnown => text!(language, "headline-title-no-authority-known"),
            Self::ExportersStatement => text!(language, "headline-title-exporters-statement"),
            Self::PartlyRecorded => text!(language, "headline-title-partly-recorded"),
            Self::NotSeen => text!(language, "headline-title-not-seen"),
            Self::RecordedByAuthority => text!(language, "headline-title-recorded-by-authority"),
        }
    }

    /// What the title means for the reader.
    pub fn meaning(self, language: Language) -> &'static str {
        match self {
            Self::Test => text!(language, "headline-meaning-test"),
            Self::Revoked => text!(language, "headline-meaning-revoked"),
            Self::Suspended => text!(language, "headline-meaning-suspended"),
            Self::NoAuthorityKnown => text!(language, "headline-meaning-no-authority-known"),
            Self::ExportersStatement => text!(language, "headline-meaning-exporters-statement"),
            Self::PartlyRecorded => text!(language, "headline-meaning-partly-recorded"),
            Self::NotSeen => text!(language, "headline-meaning-not-seen"),
            Self::RecordedByAuthority => text!(language, "headline-meaning-recorded-by-authority"),
        }
    }

    /// The title with its meaning.
    pub fn describe(self, language: Language) -> String {
        text!(
            language,
            "headline-line",
            title = self.title(language),
            meaning = self.meaning(language)
        )
    }
}

/// A step that people left out, or an objection that they set aside.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Waiver {
    /// The code of the API, such as `INSPECTION`.
    pub kind: String,
    /// True if an authority's officers waived it; otherwise the exporter's own did.
    pub by_authority: bool,
}

/// The first lines of a certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Headline {
    /// Who stands behind the certificate.
    pub kind: HeadlineKind,
    /// The gravest first.
    pub waivers: Vec<Waiver>,
    /// Names of the facts that changed after the car was first submitted.
    pub changed_facts: Vec<String>,
}

impl From<HeadlineKind> for Headline {
    fn from(kind: HeadlineKind) -> Self {
        Self {
            kind,
            waivers: Vec::new(),
            changed_facts: Vec::new(),
        }
    }
}

impl Headline {
    /// The headline of the certificate if it is revoked. A test stays a test, which proves nothing either.
    #[must_use]
    pub fn revoked_if(mut self, is_revoked: bool) -> Self {
        if is_revoked && self.kind != HeadlineKind::Test {
            self.kind = HeadlineKind::Revoked;
        }
        self
    }

    /// Like [`Headline::revoked_if`], for a suspension.
    #[must_use]
    pub fn suspended_if(mut self, is_suspended: bool) -> Self {
        if is_suspended && self.kind != HeadlineKind::Test {
            self.kind = HeadlineKind::Suspended;
        }
        self
    }

    /// The sentences that stand directly below the title: what was waived, and what was changed.
    pub fn notes(&self, language: Language) -> Vec<String> {
        let mut notes = self.describe_waivers(language);
        notes.extend(self.describe_changed_facts(language));
        notes
    }

    /// One sentence for what the exporter's staff waived, and one for what an authority did.
    pub fn describe_waivers(&self, language: Language) -> Vec<String> {
        let list_steps = |by_authority: bool| {
            let waivers = self
                .waivers
                .iter()
                .filter(|waiver| waiver.by_authority == by_authority);
            // A newer issuer may know more kinds.
            let names = waivers.map(|waiver| {
                SHARED_TEXTS
                    .for_code("headline-waiver", &waiver.kind)
                    .unwrap_or(message!("headline-waiver-open-questions"))
                    .text(language)
            });
            join_names(names, language)
        };

        let by_exporter = list_steps(false)
            .map(|steps| text!(language, "headline-waived-by-exporter", steps = steps));
        let by_authority = list_steps(true)
            .map(|steps| text!(language, "headline-waived-by-authority", steps = steps));
        by_exporter.into_iter().chain(by_authority).collect()
    }

    /// Names the changed facts that have a name for people, and counts the others.
    fn describe_changed_facts(&self, language: Language) -> Option<String> {
        let mut names: Vec<&str> = self
            .changed_facts
            .iter()
            .filter_map(|fact| {
                SHARED_TEXTS
                    .for_code("certificate-fact", fact)
                    .or_else(|| SHARED_TEXTS.for_code("answer-fact", fact))
            })
            .map(|name| name.text(language))
            .collect();

        let count = self.changed_facts.len() - names.len();
        let others = text!(language, "certificate-sources-other-facts", count = count);
        if count > 0 {
            names.push(&others);
        }

        let facts = join_names(names, language)?;
        Some(text!(language, "headline-changed-facts", facts = facts))
    }
}

/// `None` if there is no name.
fn join_names<'a>(names: impl IntoIterator<Item = &'a str>, language: Language) -> Option<String> {
    let names: Vec<&str> = names.into_iter().collect();
    (!names.is_empty()).then(|| names.join(text!(language, "certificate-list-separator")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_say_who_waived_what_and_which_facts_changed() {
        let waiver = |kind: &str, by_authority| Waiver {
            kind: kind.to_owned(),
            by_authority,
        };
        let headline = Headline {
            kind: HeadlineKind::PartlyRecorded,
            waivers: vec![
                waiver("DOCUMENTS", false),
                waiver("BAN", true),
                waiver("OF_A_LATER_VERSION", false),
            ],
            changed_facts: [
                "vehicle.first_registered",
                "vehicle.colour",
                "document.x.number",
            ]
            .map(str::to_owned)
            .into(),
        };

        assert_eq!(
            headline.notes(Language::English),
            [
                "Waived by the exporter's own staff: required documents, open questions of the rules.",
                "Waived by an authority: a rule that forbids this export.",
                "After the car was submitted, its entry was changed in these fields: first registration, colour, other facts (1).",
            ]
        );
    }
}
