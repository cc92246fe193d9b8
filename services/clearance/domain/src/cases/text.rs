//! Compares two spellings of one name: Chinese, Cyrillic and Latin, full-width and half-width.

use tongguan_vocabulary::half_width;

/// Similarity of two texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextSimilarity {
    /// The same characters.
    Same,
    /// The same after folding width, case, spaces and brackets.
    SameAfterNormalising,
    /// In different scripts, so that a machine cannot compare them (比亚迪 and BYD, ЛАДА and LADA).
    OtherScript,
    /// Different.
    Different,
}

/// Removes differences without meaning: full-width forms, case, spaces, and the shape of brackets and dashes.
pub fn normalise_text(text: &str) -> String {
    let normalise = |character: char| match character {
        '【' | '〔' => '(',
        '】' | '〕' => ')',
        '—' | '–' | '‐' => '-',
        other => half_width(other),
    };
    text.chars()
        .map(normalise)
        .filter(|character| !character.is_whitespace())
        .flat_map(char::to_lowercase)
        .collect()
}

/// Returns true if a language tag (BCP 47) names another language than Chinese.
pub fn is_foreign_language(language: &str) -> bool {
    !language.is_empty() && !language.to_ascii_lowercase().starts_with("zh")
}

/// Compares two spellings.
pub fn compare_texts(left: &str, right: &str) -> TextSimilarity {
    if left == right {
        return TextSimilarity::Same;
    }
    if normalise_text(left) == normalise_text(right) {
        return TextSimilarity::SameAfterNormalising;
    }
    match (dominant_script(left), dominant_script(right)) {
        (Some(left), Some(right)) if left != right => TextSimilarity::OtherScript,
        _ => TextSimilarity::Different,
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Script {
    Han,
    Cyrillic,
    Latin,
    Arabic,
}

/// The script of most letters; `None` without letters of a known script.
fn dominant_script(text: &str) -> Option<Script> {
    let script_of = |letter: char| match letter {
        '\u{4e00}'..='\u{9fff}' | '\u{3400}'..='\u{4dbf}' => Some(Script::Han),
        '\u{0400}'..='\u{04ff}' => Some(Script::Cyrillic),
        '\u{0600}'..='\u{06ff}' => Some(Script::Arabic),
        letter
            if letter.is_alphabetic()
                && (letter.is_ascii() || ('\u{00c0}'..='\u{024f}').contains(&letter)) =>
        {
            Some(Script::Latin)
        }
        _ => None,
    };

    let count_letters = |script: &Script| {
        text.chars()
            .filter_map(script_of)
            .filter(|found| found == script)
            .count()
    };

    // If two scripts have the most letters, the last one of this list counts.
    [Script::Arabic, Script::Latin, Script::Cyrillic, Script::Han]
        .into_iter()
        .filter(|script| count_letters(script) > 0)
        .max_by_key(count_letters)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_comparison_ignores_width_case_and_detects_other_scripts() {
        let table = [
            (
                "比亚迪汽车有限公司",
                "比亚迪汽车有限公司",
                TextSimilarity::Same,
            ),
            (
                "上汽通用（沈阳）北盛汽车有限公司",
                "上汽通用(沈阳)北盛汽车有限公司",
                TextSimilarity::SameAfterNormalising,
            ),
            (
                "ＢＹＤ Song Plus",
                "byd songplus",
                TextSimilarity::SameAfterNormalising,
            ),
            ("比亚迪", "BYD", TextSimilarity::OtherScript),
            ("LADA", "ЛАДА", TextSimilarity::OtherScript),
            (
                "比亚迪汽车有限公司",
                "比亚迪汽车销售有限公司",
                TextSimilarity::Different,
            ),
            ("Tiguan", "Tiguan L", TextSimilarity::Different),
            ("", "BYD", TextSimilarity::Different),
            ("123", "124", TextSimilarity::Different),
        ];
        for (left, right, expected) in table {
            assert_eq!(compare_texts(left, right), expected, "{left} / {right}");
            assert_eq!(compare_texts(right, left), expected, "{right} / {left}");
        }
    }
}
