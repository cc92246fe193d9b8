//! The places of a car list that may bar a vehicle and were not understood.

use serde::{Deserialize, Serialize};

use super::DeclaredHistory;

/// One text of a list that was not understood.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListDoubt {
    /// The heading of its column, or else the name of its place, such as "line 3".
    pub place: String,
    /// True for a line outside the table. Its number means nothing in another list.
    pub is_line: bool,
    /// The clause that may state damage; empty for another doubt.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub remark: String,
    /// The word of `vehicle.damage` that the remark may state.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub damage: String,
}

impl ListDoubt {
    /// Maximum length of a place, and of the fact that names all places.
    pub const MAX_CHARS: usize = 200;
    /// Maximum number of doubts about one vehicle. More places than these do not fit into the fact.
    pub const MAX_COUNT: usize = 100;

    /// A doubt about a column, or about a line outside the table.
    pub fn new(place: &str, is_line: bool) -> Self {
        Self {
            place: shorten(place),
            is_line,
            remark: String::new(),
            damage: String::new(),
        }
    }

    /// Makes it the question whether a remark states this damage. Nothing is asked about a word that
    /// is no kind of damage.
    #[must_use]
    pub fn asking(mut self, remark: &str, damage: &str) -> Self {
        if DeclaredHistory::DAMAGE.contains(&damage) {
            self.remark = shorten(remark);
            damage.clone_into(&mut self.damage);
        }
        self
    }

    /// The value of the fact `vehicle.unread_column`.
    pub fn join_places(doubts: &[Self]) -> String {
        let mut places: Vec<&str> = doubts.iter().map(|doubt| doubt.place.as_str()).collect();
        places.dedup();
        shorten(&places.join(", "))
    }

    /// The fallback for versions up to 0.3.0 and their clients, which have only the fact. These words never change.
    pub(super) fn from_released_text(places: &str) -> Vec<Self> {
        const WORDS_AROUND_LINE_NUMBER: [(&str, &str); 3] =
            [("line ", ""), ("第 ", " 行"), ("строка ", "")];

        let names_line = |place: &str| {
            WORDS_AROUND_LINE_NUMBER
                .iter()
                .filter_map(|(before, after)| place.strip_prefix(before)?.strip_suffix(after))
                .any(|number| number.parse::<u64>().is_ok())
        };
        places
            .split(", ")
            .filter(|place| !place.is_empty())
            .map(|place| Self::new(place, names_line(place)))
            .collect()
    }
}

fn shorten(text: &str) -> String {
    let beginning: String = text
        .chars()
        .take(ListDoubt::MAX_CHARS)
        .map(|letter| if letter.is_control() { ' ' } else { letter })
        .collect();
    beginning.trim().to_owned()
}
