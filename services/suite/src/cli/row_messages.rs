//! Collects the messages about the rows of a list: each message once, with its lines.

use std::collections::HashMap;

use tongguan_language::Language;

use super::join_texts;
use crate::texts::text;

/// Maximum number of lines that a message names.
const MAX_LINES: usize = 5;

/// Messages in the order of their first appearance.
#[derive(Debug, Default)]
pub(super) struct RowMessages {
    indexes: HashMap<String, usize>,
    messages: Vec<RowMessage>,
}

#[derive(Debug)]
struct RowMessage {
    text: String,
    lines: Vec<u64>,
}

impl RowMessages {
    pub(super) fn add(&mut self, line: u64, text: &str) {
        if let Some(index) = self.indexes.get(text) {
            // One line more than is named shows that there are more.
            let lines = &mut self.messages[*index].lines;
            if lines.len() <= MAX_LINES {
                lines.push(line);
            }
            return;
        }

        self.indexes.insert(text.to_owned(), self.messages.len());
        self.messages.push(RowMessage {
            text: text.to_owned(),
            lines: vec![line],
        });
    }

    /// Each message with its lines; only the first lines if there are many.
    pub(super) fn into_messages(self, language: Language) -> Vec<String> {
        self.messages
            .into_iter()
            .map(|RowMessage { text, lines }| {
                let first_lines = join_texts(lines.iter().take(MAX_LINES), ", ");
                let ellipsis = if lines.len() > MAX_LINES { " …" } else { "" };
                text!(
                    language,
                    "cli-row-message",
                    lines = format!("{first_lines}{ellipsis}"),
                    message = text
                )
            })
            .collect()
    }
}
