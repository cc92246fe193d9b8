//! What the holder of a vehicle declares against it in the registry.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tongguan_facts::Fact;

use super::damage::{DAMAGE_FACT, merge_damage};
use super::{FactMap, ListDoubt};

const PREVIOUS_USE_FACT: &str = Fact::PreviousUse.name();
const ODOMETER_TAMPERED_FACT: &str = Fact::OdometerTampered.name();
const UNREAD_COLUMN_FACT: &str = Fact::UnreadColumn.name();

/// Damage, former uses and doubts that the holder declares. It rules nothing out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct DeclaredHistory {
    /// Words of [`Self::DAMAGE`].
    pub damage: Vec<String>,
    /// Words of [`Self::PREVIOUS_USES`].
    pub previous_uses: Vec<String>,
    /// True if the odometer was tampered with.
    pub odometer_tampered: bool,
    /// Heading of a column that may bar the vehicle and was not understood; empty if there is none.
    pub unread_column: String,
    /// The parts of `unread_column`. Read them with [`Self::list_doubts`].
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub doubts: Vec<ListDoubt>,
}

impl DeclaredHistory {
    /// The words of the fact `vehicle.damage`.
    pub const DAMAGE: &[&str] = &[
        "minor_collision",
        "collision",
        "major_accident",
        "structural",
        "cut_chassis",
        "flood",
        "water",
        "fire",
        "rollover",
        "crushed",
        "dismantled",
        "cyclone",
        "hail",
        "radiation",
        "theft",
        "total_loss",
        "partial_loss",
        "rebuilt",
        "manufacturing_defect",
        "other",
    ];

    /// The words of the fact `vehicle.previous_use`, except private use, which speaks against no vehicle.
    pub const PREVIOUS_USES: &[&str] = &[
        "taxi",
        "police",
        "school_transport",
        "rental",
        "driving_school",
        "ride_hailing",
        "government",
        "military",
        "ambulance",
        "bus_service",
        "freight",
        "racing",
        "test",
    ];

    /// Takes from the facts of a listing what speaks against the vehicle.
    pub fn from_facts(facts: &serde_json::Map<String, Value>, doubts: Vec<ListDoubt>) -> Self {
        let members = |fact: &str, words: &[&str]| -> Vec<String> {
            let present = facts
                .get(fact)
                .into_iter()
                .flat_map(super::known_set_members)
                .filter_map(Value::as_str);
            present
                .filter(|word| words.contains(word))
                .map(str::to_owned)
                .collect()
        };

        Self {
            damage: members(DAMAGE_FACT, Self::DAMAGE),
            previous_uses: members(PREVIOUS_USE_FACT, Self::PREVIOUS_USES),
            odometer_tampered: facts.get(ODOMETER_TAMPERED_FACT) == Some(&Value::Bool(true)),
            doubts,
            unread_column: facts
                .get(UNREAD_COLUMN_FACT)
                .and_then(Value::as_str)
                .unwrap_or_default()
                .to_owned(),
        }
    }

    /// True if `doubts` are the parts of `unread_column`. A client that does not know them changes only that text.
    pub fn has_current_doubts(&self) -> bool {
        ListDoubt::join_places(&self.doubts) == self.unread_column
    }

    /// The places that `unread_column` names.
    pub fn list_doubts(&self) -> Vec<ListDoubt> {
        if self.has_current_doubts() {
            self.doubts.clone()
        } else {
            ListDoubt::from_released_text(&self.unread_column)
        }
    }

    /// Replaces the doubts, and the text that names them.
    pub fn set_doubts(&mut self, mut doubts: Vec<ListDoubt>) {
        doubts.truncate(ListDoubt::MAX_COUNT);
        self.unread_column = ListDoubt::join_places(&doubts);
        self.doubts = doubts;
    }

    /// True if nothing is declared.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Adds it to the facts. No other statement takes anything of it away.
    pub(super) fn add_to(&self, facts: &mut FactMap) {
        for (fact, words) in [
            (DAMAGE_FACT, &self.damage),
            (PREVIOUS_USE_FACT, &self.previous_uses),
        ] {
            if !words.is_empty() {
                let merged = merge_damage(facts.get(fact), &json!({ "has": words, "not": [] }));
                facts.insert(fact.to_owned(), merged);
            }
        }

        if self.odometer_tampered {
            facts.insert(ODOMETER_TAMPERED_FACT.to_owned(), true.into());
        }
        if !self.unread_column.is_empty() {
            facts.insert(
                UNREAD_COLUMN_FACT.to_owned(),
                self.unread_column.as_str().into(),
            );
        }
    }
}
