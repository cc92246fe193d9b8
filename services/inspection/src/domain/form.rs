//! Builds an inspector's form from the catalogue: one field for each item at each position.
//! The form does not show the limits of the standard, so that nobody types values that just meet them.

use tongguan_language::{Language, text};

use super::assess::positions;
use super::assess::retest::EarlierInspectionResults;
use super::catalogue::{Catalogue, InspectionItem, ItemKind, LocalisedText, Place};
use super::condition::VehicleFacts;

/// An item at one position of the vehicle.
pub(crate) struct FormField<'a> {
    pub(crate) item: &'a InspectionItem,
    pub(crate) position: String,
    /// Label of the field, with the position.
    pub(crate) text: LocalisedText,
}

/// Lists the fields of the inspection form for a vehicle. For a retest, lists only those that must be tested again.
pub(crate) fn build_form_fields<'a>(
    catalogue: &'a Catalogue,
    facts: &VehicleFacts,
    axle_count: u8,
    earlier: Option<EarlierInspectionResults>,
) -> Vec<FormField<'a>> {
    let mut fields = Vec::new();

    for item in catalogue.items.iter().filter(|item| item.applies_to(facts)) {
        let positions = match item.kind {
            ItemKind::Checked => vec![String::new()],
            ItemKind::Measured | ItemKind::Recorded => {
                positions::required_positions(item.place, axle_count)
            }
        };

        for position in positions {
            if earlier.is_none_or(|earlier| earlier.needs_retest(item, &position)) {
                fields.push(FormField {
                    text: localised_item_label(item, &position),
                    item,
                    position,
                });
            }
        }
    }

    fields
}

/// The name of an item with its position, such as "Depth of the tyre tread: axle 1, left", in the languages of the API's fields.
pub(crate) fn localised_item_label(item: &InspectionItem, position: &str) -> LocalisedText {
    let label = |language, name: &str| {
        if position.is_empty() {
            return name.to_owned();
        }
        let position = translate_position(language, item.place, position);
        text!(
            language,
            "inspection-item-at-position",
            item = name,
            position = position
        )
    };

    LocalisedText {
        en: label(Language::English, &item.text.en),
        zh: label(Language::Chinese, &item.text.zh),
        ru: label(Language::Russian, &item.text.ru),
    }
}

/// Translates a position such as `axle1.left.inner`.
fn translate_position(language: Language, place: Place, position: &str) -> String {
    position
        .split('.')
        .map(|part| translate_position_part(language, place, part))
        .reduce(|position, part| {
            text!(
                language,
                "inspection-position-with-part",
                position = position,
                part = part
            )
        })
        .unwrap_or_default()
}

/// Translates one part of a position, such as `axle1` or `left`. An unknown part stays as it is.
fn translate_position_part(language: Language, place: Place, part: &str) -> String {
    if let Some(number) = part.strip_prefix("axle") {
        return text!(language, "inspection-position-axle", number = number);
    }

    let description = match (part, place) {
        ("left", Place::Wheel) => text!(language, "inspection-position-left-wheel"),
        ("right", Place::Wheel) => text!(language, "inspection-position-right-wheel"),
        ("left", _) => text!(language, "inspection-position-left-side"),
        ("right", _) => text!(language, "inspection-position-right-side"),
        ("inner", _) => text!(language, "inspection-position-inner"),
        ("outer", _) => text!(language, "inspection-position-outer"),
        _ => part,
    };
    description.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn position_is_described_in_each_language() {
        let describe = |language| translate_position(language, Place::Wheel, "axle2.left.inner");

        assert_eq!(describe(Language::English), "axle 2, left, inner");
        assert_eq!(describe(Language::Chinese), "第2轴左轮内");
        assert_eq!(describe(Language::Russian), "ось 2, слева, внутри");
    }
}
