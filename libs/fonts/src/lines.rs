//! Breaks texts into lines: between words, and between Chinese characters.

use crate::{Fonts, arabic};

/// No line begins with one of these.
const CLOSING_SIGNS: &str = "，。、；：！？）】》”’|,.;:)";
/// No line ends with one of these.
const OPENING_SIGNS: &str = "（【《“‘(";

/// Rounding must not push the last word out of a column that was made just wide enough for it.
const TOLERANCE: f32 = 0.01;

/// True for Chinese characters and their punctuation.
pub fn is_full_width(character: char) -> bool {
    matches!(character, '\u{2e80}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{ff00}'..='\u{ffef}' | '\u{20000}'..)
}

/// True if a line may break between two characters: after a space or a bar, or next to a Chinese character, unless that would
/// separate punctuation from its word.
fn may_break_between(before: char, after: char) -> bool {
    let is_boundary = matches!(before, ' ' | '|') || is_full_width(before) || is_full_width(after);
    is_boundary && after != ' ' && !CLOSING_SIGNS.contains(after) && !OPENING_SIGNS.contains(before)
}

/// Splits a line wherever it may break. Each word keeps the space behind it.
pub fn split_words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for (before, (position, after)) in line.chars().zip(line.char_indices().skip(1)) {
        if may_break_between(before, after) {
            words.push(&line[start..position]);
            start = position;
        }
    }
    words.push(&line[start..]);
    words
}

/// Breaks a text into printable lines of at most `max_width`. A word is cut only if it is wider than a whole line.
/// Each line is in drawing order, from left to right.
pub fn wrap_text(fonts: &mut Fonts, text: &str, size: f32, max_width: f32) -> Vec<String> {
    let max_width = max_width + TOLERANCE;
    let mut lines = Vec::new();

    for paragraph in text.lines() {
        let paragraph = fonts.make_printable(paragraph);
        let is_right_to_left = arabic::is_right_to_left(&paragraph);
        let mut line = String::new();
        let mut line_width = 0.0;

        for word in split_words(&paragraph) {
            let is_too_wide = fonts.text_width(word.trim_end(), size) > max_width;
            let pieces: Vec<&str> = if is_too_wide {
                // Single characters, so that the word can break anywhere.
                word.split_inclusive(|_| true).collect()
            } else {
                vec![word]
            };

            for piece in pieces {
                if !line.is_empty()
                    && line_width + fonts.text_width(piece.trim_end(), size) > max_width
                {
                    lines.push(arabic::to_visual_order(line.trim_end(), is_right_to_left));
                    line.clear();
                    line_width = 0.0;
                }
                line.push_str(piece);
                line_width += fonts.text_width(piece, size);
            }
        }
        lines.push(arabic::to_visual_order(line.trim_end(), is_right_to_left));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_fit_the_width_and_keep_all_characters() {
        let mut fonts = Fonts::default();
        let text = "A used car 二手车已经核查，可以出口。 0123456789012345678901234567890123456789";

        let lines = wrap_text(&mut fonts, text, 10.0, 60.0);

        assert!(
            lines
                .iter()
                .all(|line| fonts.text_width(line, 10.0) <= 60.0 + TOLERANCE)
        );
        assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
    }

    #[test]
    fn persian_name_is_joined_and_drawn_from_the_right() {
        let lines = wrap_text(&mut Fonts::default(), "پارس 12", 10.0, 200.0);

        assert_eq!(lines, ["12 \u{feb1}\u{fead}\u{fe8e}\u{fb58}"]);
    }
}
