//! The places of a car list that may bar a vehicle and were not understood.

use serde::{Deserialize, Serialize};

/// One text of a list that was not understood.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListDoubt {
    /// The heading of its column, or else the name of its place, such as "line 3".
    pub place: String,
    /// True for a line outside the table. Its number means nothing in another list.
    pub is_line: bool,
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
        }
    }

    /// The value of the fact `vehicle.unread_column`.
    pub fn join_places(doubts: &[Self]) -> String {
        let places: Vec<&str> = doubts.iter().map(|doubt| doubt.place.as_str()).collect();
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
