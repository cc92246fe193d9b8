//! What a report leaves out of an item. Decisions read this, and never the words of the item's reason.

use serde::{Deserialize, Serialize};

/// What is missing where an item got its verdict for lack of a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Omission {
    /// The verdict rests on what the report states.
    Nothing,
    /// The report leaves out an item that the catalogue asks for.
    Item,
    /// The item is listed without a value.
    Value,
    /// Nobody stated the number of axles.
    AxleCount,
}

impl Omission {
    /// The reason of a verdict that rests on this omission.
    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Nothing => "",
            Self::Item => "not reported",
            Self::Value => {
                "no value is stated: where the instrument showed 0, send 0 or a conforming finding of this item"
            }
            Self::AxleCount => {
                "the number of axles is not stated, and 2 were measured: a vehicle of this category can have more, so correct the report and state vehicle.axles"
            }
        }
    }

    /// The fallback for results that versions up to 0.3.0 stored or rewrote, which have only a reason. These words never change.
    pub(super) fn from_released_reason(reason: &str) -> Self {
        match reason {
            "not reported" => Self::Item,
            "no value is stated: where the instrument showed 0, send 0 or a conforming finding of this item" => {
                Self::Value
            }
            "the number of axles is not stated, and 2 were measured: a vehicle of this category can have more, so correct the report and state vehicle.axles" => {
                Self::AxleCount
            }
            _ => Self::Nothing,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::domain::item_verdict::ItemResult;
    use crate::domain::verdict::ItemVerdict;

    #[test]
    fn reason_decides_only_for_a_stored_result_without_the_field() {
        for (omission, reason, expected) in [
            (Some("item"), "left out", Omission::Item),
            (Some("nothing"), "not reported", Omission::Nothing),
            (None, "not reported", Omission::Item),
            (None, "water line", Omission::Nothing),
        ] {
            let stored = json!({
                "item": "history.flood", "position": "", "verdict": ItemVerdict::Warn, "value": null, "unit": "",
                "derived": false, "limit": "", "source": "", "reason": reason, "omission": omission,
            });

            let result: ItemResult = serde_json::from_value(stored).unwrap();

            assert_eq!(result.omission(), expected, "{reason}");
        }
    }
}
