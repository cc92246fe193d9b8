//! Formats text in columns; Chinese characters are two columns wide.

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// Spaces between two columns.
pub(super) const GAP: usize = 2;

/// Breaks a text at spaces, and Chinese text anywhere, so that no line is wider than `width` columns.
pub(super) fn wrap_text(text: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();

    for word in text.split_inclusive(' ') {
        let mut rest = word;
        while line.width() + rest.trim_end().width() > width {
            let room = width.saturating_sub(line.width());
            // Chinese has no spaces and may be split anywhere, if there is room for two of its characters.
            let can_split_word = rest.chars().any(is_double_width) && room >= 4;
            if can_split_word {
                let cut = prefix_bytes_within_width(rest, room);
                line.push_str(&rest[..cut]);
                rest = &rest[cut..];
            } else if line.trim().is_empty() {
                // The word alone is too wide, such as a URL.
                break;
            }
            lines.push(std::mem::take(&mut line).trim_end().to_owned());
        }
        line.push_str(rest);
    }

    if !line.trim().is_empty() || lines.is_empty() {
        lines.push(line.trim_end().to_owned());
    }
    lines
}

fn is_double_width(character: char) -> bool {
    character.width() == Some(2)
}

/// Finds where to break a line: returns the byte length of the longest prefix that fits into `max_width` columns, but of at
/// least one character. Chinese closing punctuation must not start a line, so the break then moves one character back.
fn prefix_bytes_within_width(text: &str, max_width: usize) -> usize {
    let mut width = 0;
    let mut previous_index = 0;

    for (index, character) in text.char_indices() {
        width += character.width().unwrap_or(0);
        if width > max_width && index > 0 {
            let is_closing_mark = matches!(
                character,
                '，' | '。' | '、' | '；' | '：' | '）' | '》' | '”'
            );
            return if is_closing_mark && previous_index > 0 {
                previous_index
            } else {
                index
            };
        }
        previous_index = index;
    }
    text.len()
}

/// Appends spaces to a text, up to a width.
pub(crate) fn pad_to_width(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}

/// Cuts off the end of a text that is wider than `width`.
pub(super) fn truncate_to_width(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let end = prefix_bytes_within_width(text, width.saturating_sub(1));
    format!("{}…", text[..end].trim_end())
}

/// How cells that are too wide for the page are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Overflow {
    /// Over several lines.
    Wrap,
    /// Cut, one line per row.
    Truncate,
}

/// Formats a table. Columns are as wide as their widest cell; `flexible_column` gets the remaining width of the page.
pub(super) fn format_table(
    rows: &[impl AsRef<[String]>],
    flexible_column: usize,
    page_width: usize,
    overflow: Overflow,
) -> String {
    const MIN_FLEXIBLE_WIDTH: usize = 16;

    let Some(first_row) = rows.first() else {
        return String::new();
    };

    let mut widths = vec![0; first_row.as_ref().len()];
    for row in rows {
        for (width, cell) in widths.iter_mut().zip(row.as_ref()) {
            *width = (*width).max(cell.width());
        }
    }

    let fixed_width: usize =
        widths.iter().sum::<usize>() - widths[flexible_column] + GAP * (widths.len() - 1);
    let available_width = page_width
        .saturating_sub(fixed_width)
        .max(MIN_FLEXIBLE_WIDTH);
    widths[flexible_column] = widths[flexible_column].min(available_width);

    // Each cell becomes a list of lines.
    let fit_cell = |(cell, width): (&String, usize)| match overflow {
        Overflow::Wrap => wrap_text(cell, width),
        Overflow::Truncate => vec![truncate_to_width(cell, width)],
    };
    let rows: Vec<Vec<Vec<String>>> = rows
        .iter()
        .map(|row| {
            row.as_ref()
                .iter()
                .zip(widths.iter().copied())
                .map(fit_cell)
                .collect()
        })
        .collect();

    // Wrapped text can be narrower than its column.
    widths[flexible_column] = rows
        .iter()
        .flat_map(|row| &row[flexible_column])
        .map(|line| line.width())
        .max()
        .unwrap_or(0);

    let mut table = String::new();
    for row in &rows {
        let height = row.iter().map(Vec::len).max().unwrap_or(0);
        for index in 0..height {
            let mut line = String::new();
            for (cell, width) in row.iter().zip(&widths) {
                let part = cell.get(index).map_or("", String::as_str);
                line.push_str(&pad_to_width(part, width + GAP));
            }
            table.push_str(line.trim_end());
            table.push('\n');
        }
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapped_lines_fit_the_width_and_keep_all_text() {
        for text in [
            "a plain sentence of several words that is long",
            "转让待出口的车辆不得再在国内办理转让登记，只能出口。",
            "mixed 中文 and words 混合在一起 of both kinds",
            "простое предложение из нескольких слов",
        ] {
            let lines = wrap_text(text, 20);
            assert!(lines.iter().all(|line| line.width() <= 20), "{lines:?}");
            let squeeze = |text: &str| text.replace(' ', "");
            assert_eq!(squeeze(&lines.concat()), squeeze(text));
        }

        assert_eq!(wrap_text("", 10), [""]);
        assert_eq!(
            wrap_text("https://example.org/an-address-that-can-not-be-broken", 10).len(),
            1
        );
        assert_eq!(
            wrap_text("需要生产企业确认书，否则", 19)[0],
            "需要生产企业确认"
        );
    }

    #[test]
    fn table_aligns_latin_chinese_and_cyrillic_cells() {
        let rows = [
            ["1", "大众", "something long to say", "end"],
            ["20", "BYD", "short", "конец"],
        ]
        .map(|row| row.map(str::to_owned));

        assert_eq!(
            format_table(&rows, 2, 32, Overflow::Truncate),
            "1   大众  something long…  end\n20  BYD   short            конец\n"
        );
        assert_eq!(
            format_table(&rows, 2, 32, Overflow::Wrap),
            "1   大众  something long  end\n          to say\n20  BYD   short           конец\n"
        );
    }
}
