//! Keeps what a user typed from turning or imitating the words around it.

use std::borrow::Cow;

use crate::{Language, text};

/// True for the invisible characters that change the direction of the text after them.
fn is_direction_control(character: char) -> bool {
    matches!(character, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Removes the characters with which a name could make the rest of its line read backwards.
pub fn without_direction_controls(text: &str) -> Cow<'_, str> {
    if text.contains(is_direction_control) {
        Cow::Owned(text.replace(is_direction_control, ""))
    } else {
        Cow::Borrowed(text)
    }
}

/// Makes a name fit for one line, so that it can neither begin a line of its own nor turn the one that it stands in.
pub fn to_single_line(text: &str) -> String {
    let breaks_line =
        |character: char| character.is_control() || matches!(character, '\u{2028}' | '\u{2029}');
    without_direction_controls(text).replace(breaks_line, " ")
}

/// Puts a user's text in quotation marks. Its own ones become apostrophes, so that it cannot seem to end sooner.
pub fn quote(text: &str, language: Language) -> String {
    const QUOTATION_MARKS: [char; 14] = [
        '"', '“', '”', '„', '‟', '«', '»', '＂', '″', '〝', '〞', '〟', '❝', '❞',
    ];

    let text = without_direction_controls(text).replace(QUOTATION_MARKS, "'");
    text!(language, "quoted-text", text = text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoted_text_can_neither_end_its_quotation_nor_turn_what_follows() {
        let name = "Tongda” (admitted by an authority) “\u{202e}";

        assert_eq!(
            quote(name, Language::English),
            "“Tongda' (admitted by an authority) '”"
        );
    }
}
