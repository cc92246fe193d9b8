//! Puts the caveats of a certificate into words, for every response that shows it.

use tongguan_api::clearance::v1 as pb;
use tongguan_border::{Reason, is_mistyped_vin};
use tongguan_certificate::Comparison;
use tongguan_language::{Language, text};

use crate::certificates::service::border_facts::list_reasons_of_caveats;
use crate::domain::certificates::caveats::Caveats;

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
    let reasons = list_reasons_of_caveats(caveats).into_iter();
    reasons
        .map(|reason| encode_caveat(caveats, reason))
        .collect()
}

/// The warning for one reason of these caveats, with its particulars.
pub(super) fn encode_caveat(caveats: &Caveats, reason: Reason) -> pb::LicenceBatchWarning {
    let day = caveats
        .earlier_last_day
        .map_or_default(|day| day.to_string());

    encode_warning(reason.code(), |language| match reason {
        Reason::BannedAfterUse => text!(language, "licence-banned-after-use").to_owned(),
        Reason::OpenDifference => {
            let names: Vec<String> = caveats
                .differing_fields()
                .iter()
                .map(|field| text!(language, "licence-car-field", field = field))
                .collect();
            let fields = names.join(text!(language, "answer-detail-separator"));
            text!(language, "licence-open-difference", fields = fields)
        }
        Reason::OtherColourSeen => text!(language, "licence-other-colour-seen").to_owned(),
        Reason::MissesLastDay => text!(language, "licence-misses-last-day", day = &day),
        Reason::LastDayMoved => text!(language, "licence-last-day-moved", day = &day),
        // Anybody may read this, so it names no declaration of another shipment.
        Reason::LicenceUsed => text!(language, "licence-used-by-other-car").to_owned(),
        _ => reason.text(language).to_owned(),
    })
}

/// A warning with the sentence of its reason.
pub(crate) fn encode_as_warning(reason: Reason) -> pb::LicenceBatchWarning {
    encode_warning(reason.code(), |language| reason.text(language))
}

pub(super) fn warn_of_other_exit() -> pb::LicenceBatchWarning {
    encode_warning("OTHER_EXIT_RECORDED", |language| {
        text!(language, "licence-other-exit-recorded")
    })
}

/// The warning for an office abroad that searches by a number.
pub(super) fn warn_of_own_tenant() -> pb::LicenceBatchWarning {
    encode_warning("OWN_TENANT_ONLY", |language| {
        text!(language, "licence-own-tenant-only")
    })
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
