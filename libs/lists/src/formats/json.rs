//! JSON as people write it: with comments, with a comma after the last value, or copied with its Markdown fence.

use jsonc_parser::tokens::Token;
use jsonc_parser::{CollectOptions, CommentCollectionStrategy, ParseOptions, parse_to_ast};

use crate::error::ListError;
use crate::limits::MAX_ROWS;

/// Removes comments, trailing commas and Markdown fences from JSON; every value keeps its line and
/// column. A text that is still not JSON is returned unchanged.
pub fn to_strict_json(text: String) -> String {
    // The lenient parser needs many times the memory of the text.
    if check_size_of_values(&text, Values::All).is_err() {
        return text;
    }
    blank_out_comments_and_trailing_commas(&text).unwrap_or(text)
}

/// Which values of a text that has several, one after the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Values {
    /// So many from the beginning.
    First(usize),
    All,
}

/// Refuses JSON that would be too large in memory, without parsing it: a small value takes fifty times its text. Returns
/// about how many bytes the parsed values take.
pub(crate) fn check_size_of_values(text: &str, values: Values) -> Result<usize, ListError> {
    const MAX_OBJECTS_AND_ARRAYS: u64 = 2_000_000;
    const MAX_VALUES: u64 = 6_000_000;

    // The number of commas in each object or array that is open.
    let mut open: Vec<u64> = Vec::new();
    let (mut containers, mut commas) = (0, 0);
    let mut complete_values = 0;
    let mut bytes = text.bytes();

    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => skip_string(&mut bytes),
            b'{' | b'[' => {
                containers += 1;
                open.push(0);
            }
            b'}' | b']' => {
                open.pop();
                complete_values += usize::from(open.is_empty());
                if values == Values::First(complete_values) {
                    break;
                }
            }
            b',' => {
                commas += 1;
                match open.last_mut() {
                    Some(count) if *count >= MAX_ROWS => return Err(ListError::Long),
                    Some(count) => *count += 1,
                    None => {}
                }
            }
            _ => {}
        }

        if containers > MAX_OBJECTS_AND_ARRAYS || commas > MAX_VALUES {
            return Err(ListError::ManyValues);
        }
    }
    Ok(estimate_memory(
        containers as usize,
        commas as usize,
        text.len() - bytes.len(),
    ))
}

/// About how many bytes a tree of JSON values takes, with the spare capacity of its maps. `further_members` leaves out the
/// first member of each container.
pub(crate) fn estimate_memory(
    containers: usize,
    further_members: usize,
    text_bytes: usize,
) -> usize {
    containers * 400 + further_members * 170 + text_bytes
}

/// Moves past the end of a string. One that is not closed ends with its line.
fn skip_string(bytes: &mut impl Iterator<Item = u8>) {
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' | b'\n' => return,
            b'\\' => drop(bytes.next()),
            _ => {}
        }
    }
}

/// True for a program with data, such as `const STOCK = [`. Imports and types may precede them.
pub(crate) fn is_script(text: &str) -> bool {
    const ASSIGNMENTS: [&str; 6] = [
        "const ",
        "let ",
        "var ",
        "export ",
        "window.",
        "module.exports",
    ];
    const OTHER_BEGINNINGS: [&str; 6] = [
        "import ",
        "interface ",
        "type ",
        "export ",
        "'use ",
        "\"use ",
    ];

    let begins_with_any =
        |line: &str, words: &[&str]| words.iter().any(|word| line.starts_with(word));
    let assigns_data = |line: &str| {
        let value = line
            .split_once('=')
            .map(|(_, value)| value)
            .or(line.strip_prefix("export default"));
        begins_with_any(line, &ASSIGNMENTS)
            && value.is_some_and(|value| value.trim_start().starts_with(['[', '{']))
    };

    let mut lines = text
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !begins_with_any(line, &["//", "/*", "*"]));
    lines.next().is_some_and(|first| {
        assigns_data(first)
            || (begins_with_any(first, &OTHER_BEGINNINGS) || begins_with_any(first, &ASSIGNMENTS))
                && lines.any(assigns_data)
    })
}

/// Replaces comments, trailing commas and Markdown fences by spaces; `None` if the rest is not JSON.
fn blank_out_comments_and_trailing_commas(text: &str) -> Option<String> {
    let unfenced = blank_out_code_fences(text);
    let collect = CollectOptions {
        comments: CommentCollectionStrategy::Off,
        tokens: true,
    };
    let allowed = ParseOptions {
        allow_loose_object_property_names: false,
        allow_missing_commas: false,
        allow_single_quoted_strings: false,
        allow_hexadecimal_numbers: false,
        allow_unary_plus_numbers: false,
        allow_bare_decimal_point_numbers: false,
        allow_non_finite_numbers: false,
        allow_extended_string_escapes: false,
        ..ParseOptions::default()
    };
    let tokens = parse_to_ast(&unfenced, &collect, &allowed).ok()?.tokens?;

    // Starts with spaces and line ends, and copies the tokens into them.
    let bytes = unfenced.as_bytes();
    let mut strict: Vec<u8> = bytes
        .iter()
        .map(|&byte| {
            if matches!(byte, b'\n' | b'\r') {
                byte
            } else {
                b' '
            }
        })
        .collect();
    for (index, token) in tokens.iter().enumerate() {
        let next = tokens.get(index + 1).map(|next| &next.token);
        let is_trailing_comma = matches!(
            (&token.token, next),
            (Token::Comma, Some(Token::CloseBrace | Token::CloseBracket))
        );
        if !is_trailing_comma {
            let range = token.range.start..token.range.end;
            strict
                .get_mut(range.clone())?
                .copy_from_slice(bytes.get(range)?);
        }
    }

    String::from_utf8(strict).ok()
}

/// Replaces each Markdown fence line by spaces, so that all other text keeps its position.
fn blank_out_code_fences(text: &str) -> String {
    let mut unfenced = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        if line.trim_start().starts_with("```") {
            unfenced.extend(
                line.chars()
                    .map(|character| if character == '\n' { '\n' } else { ' ' }),
            );
        } else {
            unfenced.push_str(line);
        }
    }
    unfenced
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lenient_json_becomes_strict_and_keeps_line_numbers() {
        let text = "```json\n{ // 车辆\n  \"make\": \"大众 // 1\", /* two\n lines */ \"seats\": [5, ],\n}\n```\n";

        let strict = to_strict_json(text.to_owned());

        let value: serde_json::Value = serde_json::from_str(&strict).unwrap();
        assert_eq!(
            value,
            serde_json::json!({ "make": "大众 // 1", "seats": [5] })
        );
        let line = |text: &str| text.lines().position(|line| line.contains("seats"));
        assert_eq!(line(&strict), line(text));

        for broken in ["{\"a\": }", "{'a': 1}", ""] {
            assert_eq!(to_strict_json(broken.to_owned()), broken);
        }
    }
}
