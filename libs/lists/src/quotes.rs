//! Puts the user's own texts into the quotation marks of a message's language.

use tongguan_language::{Language, text};

/// A cell or a heading in the quotation marks of a language.
pub(crate) fn in_quotes(text: &str, language: Language) -> String {
    text!(
        language,
        "lists-quotation",
        text = text,
        escaped = quote_with_escapes(text)
    )
}

/// A text in straight quotes, with invisible characters escaped. Spaces of any width stay as they are.
fn quote_with_escapes(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        let is_space = character.is_whitespace()
            && !character.is_control()
            && !matches!(character, '\u{2028}' | '\u{2029}');
        // The general test for a printable character is slow for Chinese.
        if is_space || matches!(character, '\'' | '一'..='龥') {
            quoted.push(character);
        } else {
            quoted.extend(character.escape_debug());
        }
    }
    quoted + "\""
}

/// A character in the quotation marks of a language.
pub(crate) fn character_in_quotes(character: char, language: Language) -> String {
    text!(
        language,
        "lists-quotation",
        text = character.to_string(),
        escaped = format!("{character:?}")
    )
}
