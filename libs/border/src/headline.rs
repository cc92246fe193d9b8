//! Reads the headline and the warnings of a certificate from the API.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::headline::Kind;
use tongguan_language::Language;
use tongguan_language::headline::{Headline, HeadlineKind, Waiver};

/// Returns the headline that the issuer sent. Without one, the signed flag `simulated` is all that is known.
pub fn read_headline(message: Option<&pb::Headline>, is_flagged: bool) -> Headline {
    let Some(message) = message else {
        return HeadlineKind::without_issuer(is_flagged).into();
    };

    let waivers = message.waivers.iter().map(|waiver| Waiver {
        kind: waiver.kind.clone(),
        by_authority: waiver.by_authority,
    });
    Headline {
        kind: match message.kind() {
            Kind::Unspecified => HeadlineKind::NoAuthorityKnown,
            Kind::Test => HeadlineKind::Test,
            Kind::ExportersStatement => HeadlineKind::ExportersStatement,
            Kind::PartlyRecorded => HeadlineKind::PartlyRecorded,
            Kind::RecordedByAuthority => HeadlineKind::RecordedByAuthority,
        },
        waivers: waivers.collect(),
        changed_facts: message.changed_facts.clone(),
    }
}

/// The sentence of a warning in the reader's language, or else in English.
pub fn translate_warning(warning: &pb::LicenceBatchWarning, language: Language) -> &str {
    match language {
        Language::Chinese => &warning.text_zh,
        Language::Russian => &warning.text_ru,
        _ => &warning.text,
    }
}
