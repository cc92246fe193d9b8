//! How far a reader has followed a stream of events.

use uuid::Uuid;

/// The last event that a reader has. The default is the beginning of the stream.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct StreamPosition {
    /// The number of that event.
    pub number: i64,
    /// Its id, if the reader knows it. After a restore, another event can have the same number.
    pub event_id: Option<Uuid>,
}

/// A position as the API gives it to readers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StreamCursor {
    /// The resume token; empty at the beginning.
    pub token: String,
    /// The id of the event that had this token; empty if unknown.
    pub event_id: String,
}

impl StreamCursor {
    /// Reads what a follower has stored. An older replica advances only the token, and the stored id is then of another event.
    pub fn from_stored(token: String, last_event: &str) -> Self {
        let event_id = match last_event.split_once(' ') {
            Some((event_id, of_token)) if of_token == token => event_id.to_owned(),
            _ => String::new(),
        };
        Self { token, event_id }
    }

    /// The text that a follower stores beside the token.
    pub fn to_last_event(&self) -> String {
        format!("{} {}", self.event_id, self.token)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_id_counts_only_with_its_own_token() {
        let cursor = StreamCursor {
            token: "first".to_owned(),
            event_id: "17".to_owned(),
        };

        let last_event = cursor.to_last_event();

        assert_eq!(
            StreamCursor::from_stored("first".to_owned(), &last_event),
            cursor
        );
        assert_eq!(
            StreamCursor::from_stored("second".to_owned(), &last_event).event_id,
            ""
        );
    }
}
