//! Puts the caveats of a certificate into words, for every response that shows it.

use tongguan_api::clearance::v1 as pb;
use tongguan_border::{Reason, is_mistyped_vin};
use tongguan_certificate::Comparison;
use tongguan_language::{Language, text};

use crate::certificates::domain::caveats::Caveats;

/// A warning in all languages.
fn encode_warning<T: Into<String>>(
    code: &str,
    sentence: impl Fn(Language) -> T,
) -> pb::LicenceBatchWarning {
    pb::LicenceBatchWarning {
        code: code.to_owned(),
        text: sentence(Language::English).into(),
        text_zh: sentence(Language::Chinese).into(),
        text_ru: sentence(Language::Russian).into(),
    }
}

/// One warning for each caveat, the gravest first.
pub(crate) fn encode_caveats(caveats: &Caveats) -> Vec<pb::LicenceBatchWarning> {
    let mut warnings = Vec::new();

    if caveats.is_banned_after_use {
        warnings.push(encode_warning(Reason::BannedAfterUse.code(), |language| {
            text!(language, "licence-banned-after-use")
        }));
    }
    if caveats.is_reserved_for_other_declaration {
        let reason = Reason::ReservedForOtherDeclaration;
        warnings.push(encode_warning(reason.code(), |language| {
            reason.text(language)
        }));
    }
    if caveats.is_stopped() {
        warnings.push(encode_warning(Reason::OpenDifference.code(), |language| {
            let names: Vec<String> = caveats
                .differing_fields()
                .iter()
                .map(|field| text!(language, "licence-car-field", field = field))
                .collect();
            let fields = names.join(text!(language, "answer-detail-separator"));
            text!(language, "licence-open-difference", fields = fields)
        }));
    } else if caveats.difference.is_some() {
        warnings.push(encode_warning(Reason::OtherColourSeen.code(), |language| {
            text!(language, "licence-other-colour-seen")
        }));
    }

    match caveats.earlier_last_day.map(|day| day.to_string()) {
        Some(day) if caveats.misses_last_day => warnings
            .push(encode_warning(Reason::MissesLastDay.code(), |language| {
                text!(language, "licence-misses-last-day", day = &day)
            })),
        Some(day) => warnings.push(encode_warning(Reason::LastDayMoved.code(), |language| {
            text!(language, "licence-last-day-moved", day = &day)
        })),
        None => {}
    }

    if !caveats.licence_used_for.is_empty() {
        warnings.push(encode_warning(Reason::LicenceUsed.code(), |language| {
            // Anybody may read this, so it names no declaration of another shipment.
            text!(language, "licence-used-by-other-car")
        }));
    }
    warnings
}

pub(super) fn warn_of_mistyped_vin(comparisons: &[Comparison]) -> Option<pb::LicenceBatchWarning> {
    comparisons.iter().any(is_mistyped_vin).then(|| {
        encode_warning(Reason::VinMistyped.code(), |language| {
            text!(language, "licence-vin-mistyped")
        })
    })
}

/// The warning for a caller who sent a token that was not accepted.
pub(crate) fn warn_of_refused_token() -> pb::LicenceBatchWarning {
    encode_warning(Reason::TokenNotAccepted.code(), |language| {
        text!(language, "licence-token-not-accepted")
    })
}
