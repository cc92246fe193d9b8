//! Opaque page tokens: the last key of a page, bound to the query that made it.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use tongguan_vocabulary::{StreamCursor, StreamPosition};

/// Creates and reads the page tokens of one list query.
pub struct PageToken([u8; 8]);

/// The token is damaged or belongs to another query.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("the page token is damaged or belongs to another query")]
pub struct PageTokenError;

impl PageToken {
    /// Creates the page tokens of one list query. Each token begins with a short hash of `query_parts` (tenant, method,
    /// filters), so that another query refuses it.
    pub fn for_query(query_parts: &[&str]) -> Self {
        let mut context = aws_lc_rs::digest::Context::new(&aws_lc_rs::digest::SHA256);
        for part in query_parts {
            context.update(&(part.len() as u64).to_be_bytes());
            context.update(part.as_bytes());
        }

        let mut tag = [0_u8; 8];
        tag.copy_from_slice(&context.finish().as_ref()[..8]);
        Self(tag)
    }

    /// The token that continues after `key`.
    pub fn encode(&self, key: &str) -> String {
        URL_SAFE_NO_PAD.encode([self.0.as_slice(), key.as_bytes()].concat())
    }

    /// The key to continue after; `None` for the first page.
    pub fn decode(&self, token: &str) -> Result<Option<String>, PageTokenError> {
        if token.is_empty() {
            return Ok(None);
        }

        let bytes = URL_SAFE_NO_PAD.decode(token).map_err(|_| PageTokenError)?;
        let key = bytes.strip_prefix(&self.0).ok_or(PageTokenError)?;
        String::from_utf8(key.to_vec())
            .map(Some)
            .map_err(|_| PageTokenError)
    }

    /// The cursor with which a reader resumes a stream at this position. Its token names the event too,
    /// so that a reader who sends only the token learns of a loss.
    pub fn encode_position(&self, position: StreamPosition) -> StreamCursor {
        let event_id = position.event_id.map_or_default(|id| id.to_string());
        StreamCursor {
            token: self.encode(format!("{} {event_id}", position.number).trim_end()),
            event_id,
        }
    }

    /// The position at which a reader resumes a stream.
    pub fn decode_position(&self, cursor: &StreamCursor) -> Result<StreamPosition, PageTokenError> {
        let Some(key) = self.decode(&cursor.token)? else {
            return Ok(StreamPosition::default());
        };
        // A token that a reader has stored with 0.7.0 has only the number.
        let (number, event_id) = key.split_once(' ').unwrap_or((&key, &cursor.event_id));

        Ok(StreamPosition {
            number: number.parse().map_err(|_| PageTokenError)?,
            event_id: event_id.parse().ok(),
        })
    }

    /// The page size for a requested size: 0 or less means `default`, more than `max` means `max`.
    pub fn clamp_size(requested: i32, default: u32, max: u32) -> u32 {
        match u32::try_from(requested) {
            Ok(0) | Err(_) => default,
            Ok(size) => size.min(max),
        }
    }

    /// Cuts a read of up to `page_size + 1` items to one page, and returns the page with the token of the next one. The token is empty
    /// if the read shows no further item. `key_of` returns the key after which the next page continues.
    pub fn cut_page<T>(
        &self,
        mut items: Vec<T>,
        page_size: u32,
        key_of: impl FnOnce(&T) -> String,
    ) -> (Vec<T>, String) {
        let has_more = items.len() > page_size as usize;
        items.truncate(page_size as usize);

        let last = items.last().filter(|_| has_more);
        let next_token = last.map_or_default(|item| self.encode(&key_of(item)));
        (items, next_token)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resume_token_alone_names_its_event() {
        let tokens = PageToken::for_query(&["acme", "WatchVehicles"]);
        let position = StreamPosition {
            number: 7,
            event_id: "01a29436-3818-703f-958a-b54a1ccf8cba".parse().ok(),
        };

        let cursor = StreamCursor {
            event_id: String::new(),
            ..tokens.encode_position(position)
        };

        assert_eq!(tokens.decode_position(&cursor).unwrap(), position);
    }

    #[test]
    fn page_token_of_another_query_is_refused() {
        let mine = PageToken::for_query(&["acme", "state=1"]);
        let other = PageToken::for_query(&["acme", "state=2"]);
        let token = mine.encode("LSVWY4180KN246094");
        assert_eq!(
            mine.decode(&token),
            Ok(Some("LSVWY4180KN246094".to_owned()))
        );
        assert_eq!(other.decode(&token), Err(PageTokenError));
        assert_eq!(mine.decode("%%%"), Err(PageTokenError));
        assert_eq!(mine.decode(""), Ok(None));
    }

    #[test]
    fn last_page_has_no_next_token() {
        let tokens = PageToken::for_query(&["acme"]);
        let (page, next) = tokens.cut_page(vec![1, 2, 3], 2, ToString::to_string);
        assert_eq!(
            (page, tokens.decode(&next)),
            (vec![1, 2], Ok(Some("2".to_owned())))
        );
        assert_eq!(
            tokens.cut_page(vec![1, 2], 2, ToString::to_string),
            (vec![1, 2], String::new())
        );
    }
}
