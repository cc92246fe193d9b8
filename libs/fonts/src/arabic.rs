//! Prepares Arabic text without a shaping engine: letters in their joined forms, and lines in drawing order.
//!
//! The joined forms are the characters of the block Arabic Presentation Forms-B, which the embedded font contains.

use std::ops::RangeInclusive;

use unicode_bidi::{BidiInfo, Level};

const LETTERS: RangeInclusive<char> = '\u{621}'..='\u{64a}';
/// The two runs of consecutive letters: the first letter of each, and one digit for each letter with its number of forms.
const FORM_COUNTS: [(u32, &str); 2] = [
    (0x0621, "12222424244444222244444444"),
    (0x0641, "4444444224"),
];
/// Code point of the first letter's first form. The forms of the other letters follow without gaps.
const FIRST_FORM: u32 = 0xfe80;

/// The letters that Persian and foreign names add. Their forms stand in another block.
const FURTHER_LETTERS: [(char, LetterForms); 7] = [
    (
        '\u{67e}',
        LetterForms {
            first: 0xfb56,
            count: 4,
        },
    ),
    (
        '\u{6a4}',
        LetterForms {
            first: 0xfb6a,
            count: 4,
        },
    ),
    (
        '\u{686}',
        LetterForms {
            first: 0xfb7a,
            count: 4,
        },
    ),
    (
        '\u{698}',
        LetterForms {
            first: 0xfb8a,
            count: 2,
        },
    ),
    (
        '\u{6a9}',
        LetterForms {
            first: 0xfb8e,
            count: 4,
        },
    ),
    (
        '\u{6af}',
        LetterForms {
            first: 0xfb92,
            count: 4,
        },
    ),
    (
        '\u{6cc}',
        LetterForms {
            first: 0xfbfc,
            count: 4,
        },
    ),
];
/// The letters' joined forms.
const FORMS: RangeInclusive<char> = '\u{fb50}'..='\u{fefc}';

const LAM: char = '\u{644}';
/// The kinds of alef that merge with a lam before them, in the order of their ligatures.
const ALEFS: [char; 4] = ['\u{622}', '\u{623}', '\u{625}', '\u{627}'];
const FIRST_LIGATURE: u32 = 0xfef5;

/// The consecutive code points of the forms of a letter or ligature: isolated, final, initial and medial, as far as it has them.
#[derive(Clone, Copy)]
struct LetterForms {
    first: u32,
    count: u32,
}

impl LetterForms {
    fn can_join_previous(self) -> bool {
        self.count >= 2
    }

    fn can_join_next(self) -> bool {
        self.count == 4
    }

    fn contains(self, form: char) -> bool {
        (self.first..self.first + self.count).contains(&u32::from(form))
    }

    /// The form that the letter takes when it is, or is not, joined to the letters before and after it.
    fn select_form(self, joins_previous: bool, joins_next: bool) -> Option<char> {
        let offset = match (joins_previous, joins_next) {
            (false, false) => 0,
            (true, false) => 1,
            (false, true) => 2,
            (true, true) => 3,
        };
        char::from_u32(self.first + offset)
    }
}

/// The forms of an Arabic letter; `None` for any other character.
fn presentation_forms(letter: char) -> Option<LetterForms> {
    if !LETTERS.contains(&letter) {
        return FURTHER_LETTERS
            .iter()
            .find(|(further, _)| *further == letter)
            .map(|(_, forms)| *forms);
    }

    // The forms of all letters are consecutive, so a letter's first form follows the forms of all letters before it.
    let mut first = FIRST_FORM;
    for (first_letter, digits) in FORM_COUNTS {
        let counts = digits.chars().filter_map(|digit| digit.to_digit(10));
        for (code, count) in (first_letter..).zip(counts) {
            if code == u32::from(letter) {
                return Some(LetterForms { first, count });
            }
            first += count;
        }
    }
    None
}

/// The ligature of lam with the next letter, if there is one. Each has an isolated and a final form.
fn lam_alef_ligature(following: char) -> Option<LetterForms> {
    let index = ALEFS.iter().position(|alef| *alef == following)?;
    Some(LetterForms {
        first: FIRST_LIGATURE + 2 * index as u32,
        count: 2,
    })
}

/// True for vowel signs, which are above or below a letter and do not separate its neighbours, and for the stroke that stretches a word.
fn is_vowel_mark(c: char) -> bool {
    matches!(c, '\u{640}' | '\u{64b}'..='\u{652}')
}

/// The text with Arabic letters in their joined forms, still in reading order. Vowel signs are omitted.
pub(super) fn join_letters(text: &str) -> String {
    if !text
        .chars()
        .any(|character| presentation_forms(character).is_some())
    {
        return text.to_owned();
    }

    let letters: Vec<char> = text
        .chars()
        .filter(|character| !is_vowel_mark(*character))
        .collect();
    let mut joined = String::with_capacity(text.len() * 2);
    let mut index = 0;
    let mut previous_joins = false;

    while let Some(letter) = letters.get(index) {
        let following = letters.get(index + 1).copied().unwrap_or(' ');
        // The letter lam and an alef after it are written as one glyph, which consumes both.
        let ligature = if *letter == LAM {
            lam_alef_ligature(following)
        } else {
            None
        };
        index += if ligature.is_some() { 2 } else { 1 };

        let Some(forms) = ligature.or_else(|| presentation_forms(*letter)) else {
            joined.push(*letter);
            previous_joins = false;
            continue;
        };

        let next_forms = letters.get(index).copied().and_then(presentation_forms);
        let joins_next =
            forms.can_join_next() && next_forms.is_some_and(LetterForms::can_join_previous);
        let joins_previous = previous_joins && forms.can_join_previous();
        joined.extend(forms.select_form(joins_previous, joins_next));
        previous_joins = joins_next;
    }
    joined
}

/// The letters that a joined form stands for, so that programs can copy and search the page's text.
pub(super) fn base_letters(form: char) -> Vec<char> {
    if !FORMS.contains(&form) {
        return vec![form];
    }

    let is_form_of = |forms: Option<LetterForms>| forms.is_some_and(|forms| forms.contains(form));

    if let Some(alef) = ALEFS
        .into_iter()
        .find(|alef| is_form_of(lam_alef_ligature(*alef)))
    {
        return vec![LAM, alef];
    }

    let letter = LETTERS
        .chain(FURTHER_LETTERS.map(|(letter, _)| letter))
        .find(|letter| is_form_of(presentation_forms(*letter)));
    vec![letter.unwrap_or(form)]
}

/// True if a text is read from right to left.
pub fn is_right_to_left(text: &str) -> bool {
    unicode_bidi::get_base_direction(text) == unicode_bidi::Direction::Rtl
}

/// Reorders a line from reading order into drawing order, from left to right (Unicode bidirectional algorithm).
pub(super) fn to_visual_order(line: &str, rtl: bool) -> String {
    if !rtl && !line.contains(|character| FORMS.contains(&character)) {
        return line.to_owned();
    }

    let level = if rtl { Level::rtl() } else { Level::ltr() };
    let info = BidiInfo::new(line, Some(level));
    let Some(paragraph) = info.paragraphs.first().filter(|_| info.has_rtl()) else {
        return line.to_owned();
    };

    let (levels, runs) = info.visual_runs(paragraph, paragraph.range.clone());
    let mut drawn = String::with_capacity(line.len());
    for run in runs {
        let text = line.get(run.clone()).unwrap_or_default();
        if levels.get(run.start).is_some_and(Level::is_rtl) {
            drawn.extend(text.chars().rev().map(mirror_bracket));
        } else {
            drawn.push_str(text);
        }
    }
    drawn
}

fn mirror_bracket(c: char) -> char {
    match c {
        '(' => ')',
        ')' => '(',
        '[' => ']',
        ']' => '[',
        '«' => '»',
        '»' => '«',
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arabic_letters_take_their_joined_forms() {
        // Initial, medial and final forms; waw and alef do not join the next letter.
        assert_eq!(join_letters("بيت"), "\u{fe91}\u{fef4}\u{fe96}");
        assert_eq!(join_letters("دار"), "\u{fea9}\u{fe8d}\u{fead}");
        assert_eq!(join_letters("سلام"), "\u{feb3}\u{fefc}\u{fee1}");
        assert_eq!(join_letters("ء ي"), "\u{fe80} \u{fef1}");
        assert_eq!(join_letters("VIN 7"), "VIN 7");
        for letter in ['ء', 'غ', 'ف', 'ي', 'و', 'ه', 'ى'] {
            let form = join_letters(&letter.to_string()).chars().next().unwrap();
            assert_eq!(base_letters(form), [letter]);
        }
        assert_eq!(base_letters('\u{fefc}'), ['ل', 'ا']);
    }

    #[test]
    fn lines_are_drawn_from_the_right_and_numbers_keep_their_order() {
        assert!(is_right_to_left("آخر يوم 12") && !is_right_to_left("VIN آ"));
        assert_eq!(to_visual_order("אב 12 (ג)", true), "(ג) 12 בא");
        assert_eq!(to_visual_order("VIN 12", false), "VIN 12");
    }
}
