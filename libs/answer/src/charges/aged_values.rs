//! The remarks on drafts, outdated values and ended reliefs behind a figure: first in codes, which are stored, then in words.

use tongguan_api::common::v1::Need;
use tongguan_charges::{Ageing, Car, Estimate, Rates, Tariff};
use tongguan_language::{Language, text};
use tongguan_rules::Pack;
use tongguan_vocabulary::stored_text::split_named_value;

use super::wording::charge_label;
use crate::codes::{DRAFT_VALUE, OUTDATED_VALUE, RELIEF_ENDED, remark_with_value};
use crate::dates::format_day;

/// One remark for all values that have aged in the same way.
pub(crate) fn list_ageing_remarks(
    tariff: &Tariff,
    car: &Car,
    rates: &Rates,
    estimate: &Estimate<'_>,
) -> Vec<Need> {
    let mut aged = tariff.list_aged_values(car, rates, estimate);
    aged.sort_by_key(|(ageing, _)| *ageing);

    aged.chunk_by(|(left, _), (right, _)| left == right)
        .map(|values| {
            let ids = values
                .iter()
                .map(|(_, value)| value.id.as_str())
                .collect::<Vec<_>>()
                .join(",");
            match values[0].0 {
                Ageing::ReliefEnded(day) => {
                    remark_with_value(RELIEF_ENDED, &format!("{ids};{day}"))
                }
                Ageing::Draft => remark_with_value(DRAFT_VALUE, &ids),
                Ageing::Outdated => remark_with_value(OUTDATED_VALUE, &ids),
            }
        })
        .collect()
}

/// Puts such a remark into words, with the names of its tariff. Any other remark stays as it is.
pub(crate) fn render_ageing_remark(remark: &mut Need, tariff: Option<&Pack>, language: Language) {
    let Some((code, value)) = split_named_value(&remark.code) else {
        return;
    };
    let (ids, day) = value.split_once(';').unwrap_or((value, ""));
    let names = ids
        .split(',')
        .map(|id| charge_label(tariff, id, language))
        .collect::<Vec<_>>()
        .join(text!(language, "charges-list-separator"));

    remark.what = match code {
        RELIEF_ENDED => text!(
            language,
            "charges-relief-ended",
            names = names,
            day = format_day(day, language)
        ),
        DRAFT_VALUE => text!(language, "charges-draft-value", names = names),
        OUTDATED_VALUE => text!(language, "charges-outdated-value", names = names),
        _ => return,
    };
    remark.code = code.to_owned();
}
