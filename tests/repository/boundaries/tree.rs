//! The Rust files of the workspace, with comments and literals blanked out.

use std::fs;
use std::path::Path;

/// The rules of clearance: the one crate that lies inside the folder of another.
pub(super) const CLEARANCE_DOMAIN: &str = "services/clearance/domain";

/// One Rust file.
pub(super) struct SourceFile {
    /// Path from the root, with `/`.
    pub(super) path: String,
    /// Original text.
    pub(super) text: String,
    /// Text with comments and literals blanked; line numbers stay the same.
    pub(super) code: String,
    /// `code` without the parts that only tests compile.
    pub(super) shipped: String,
}

impl SourceFile {
    pub(super) fn new(path: &str, text: &str) -> Self {
        let code = blank_literals(text);
        let shipped = if is_test(path) {
            String::new()
        } else {
            without_tests(&code)
        };
        Self {
            path: path.to_owned(),
            text: text.to_owned(),
            code,
            shipped,
        }
    }

    /// Returns the crate's folder: `libs/rpc` for `libs/rpc/src/guard.rs`, `tests` for files of the tests crate.
    pub(super) fn package(&self) -> &str {
        let depth = if self.path.starts_with("tests/") {
            1
        } else if self.path.starts_with(CLEARANCE_DOMAIN) {
            3
        } else {
            2
        };
        let end = self
            .path
            .match_indices('/')
            .nth(depth - 1)
            .map_or(self.path.len(), |(at, _)| at);
        &self.path[..end]
    }

    /// The path inside `src/`, such as `domain/case.rs`.
    pub(super) fn module(&self) -> Option<&str> {
        self.path
            .strip_prefix(self.package())?
            .strip_prefix("/src/")
    }

    pub(super) fn is_test(&self) -> bool {
        is_test(&self.path)
    }
}

fn is_test(path: &str) -> bool {
    // Long test modules have their own file: `domain/case/tests.rs` tests `domain/case.rs`.
    path.starts_with("tests/")
        || ["/tests/", "/benches/", "/tests.rs"]
            .iter()
            .any(|part| path.contains(part))
}

/// Every Rust file of `libs`, `services` and `tests`.
pub(super) fn read_sources(root: &Path) -> Vec<SourceFile> {
    let mut sources = Vec::new();
    for folder in ["libs", "services", "tests"] {
        collect_sources(&root.join(folder), folder, &mut sources);
    }
    sources.sort_by(|a, b| a.path.cmp(&b.path));
    sources
}

fn collect_sources(folder: &Path, path: &str, sources: &mut Vec<SourceFile>) {
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        let path = format!("{path}/{name}");
        if entry.file_type().unwrap().is_dir() {
            if name != "target" && name != "node_modules" && !name.starts_with('.') {
                collect_sources(&entry.path(), &path, sources);
            }
        } else if Path::new(&name)
            .extension()
            .is_some_and(|extension| extension == "rs")
        {
            sources.push(SourceFile::new(
                &path,
                &fs::read_to_string(entry.path()).unwrap(),
            ));
        }
    }
}

/// Returns the byte offsets of `word` as a whole identifier, not as part of a longer name.
pub(super) fn find_word<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = usize> + 'a {
    let is_name_character = |character: char| character.is_alphanumeric() || character == '_';
    code.match_indices(word)
        .map(|(at, _)| at)
        .filter(move |&at| {
            !code[..at]
                .chars()
                .next_back()
                .is_some_and(is_name_character)
                && !code[at + word.len()..]
                    .chars()
                    .next()
                    .is_some_and(is_name_character)
        })
}

/// Returns the line number of a byte offset, counted from 1.
pub(super) fn line_number(text: &str, at: usize) -> usize {
    text[..at].matches('\n').count() + 1
}

/// Returns the code before the test module, which is always at the end of a file.
fn without_tests(code: &str) -> String {
    let Some(at) = code
        .find("#[cfg(test)]\nmod ")
        .or_else(|| code.find("#[cfg(test)]\n#["))
    else {
        return code.to_owned();
    };
    code[..at].to_owned()
}

/// Replaces comments, strings and characters with spaces; line numbers stay the same.
fn blank_literals(text: &str) -> String {
    let characters: Vec<char> = text.chars().collect();
    let mut code = String::with_capacity(text.len());
    let mut at = 0;
    while at < characters.len() {
        let end = literal_end(&characters, at).unwrap_or(at);
        if end == at {
            code.push(characters[at]);
            at += 1;
            continue;
        }
        for character in &characters[at..end] {
            code.push(if *character == '\n' { '\n' } else { ' ' });
        }
        at = end;
    }
    code
}

/// Returns the end of the comment, string or character that begins at `at`.
fn literal_end(text: &[char], at: usize) -> Option<usize> {
    let next = |offset: usize| text.get(at + offset).copied();
    match (text[at], next(1)) {
        ('/', Some('/')) => Some(find_from(text, at, |rest| rest[0] == '\n')),
        ('/', Some('*')) => Some(block_end(text, at)),
        ('"', _) => Some(string_end(text, at + 1)),
        ('r', Some('"' | '#')) if !continues_name(text, at) => raw_end(text, at + 1),
        ('b' | 'c', Some('r'))
            if !continues_name(text, at) && matches!(next(2), Some('"' | '#')) =>
        {
            raw_end(text, at + 2)
        }
        ('\'', Some('\\')) => Some(find_from(text, at + 3, |rest| rest[0] == '\'') + 1),
        // Unlike a character, a lifetime has no closing quote two positions later.
        ('\'', Some(_)) if next(2) == Some('\'') => Some(at + 3),
        _ => None,
    }
}

fn find_from(text: &[char], from: usize, matches: impl Fn(&[char]) -> bool) -> usize {
    (from..text.len())
        .find(|&at| matches(&text[at..]))
        .unwrap_or(text.len())
}

fn continues_name(text: &[char], at: usize) -> bool {
    at > 0 && (text[at - 1].is_alphanumeric() || text[at - 1] == '_')
}

fn block_end(text: &[char], mut at: usize) -> usize {
    let mut depth = 0_usize;
    while at < text.len() {
        match (text[at], text.get(at + 1)) {
            ('/', Some('*')) => {
                depth += 1;
                at += 2;
            }
            ('*', Some('/')) => {
                depth -= 1;
                at += 2;
            }
            _ => at += 1,
        }
        if depth == 0 {
            break;
        }
    }
    at
}

fn string_end(text: &[char], mut at: usize) -> usize {
    while at < text.len() && text[at] != '"' {
        at += if text[at] == '\\' { 2 } else { 1 };
    }
    (at + 1).min(text.len())
}

/// Returns the end of `r#"…"#`, or `None` for a raw identifier such as `r#type`.
fn raw_end(text: &[char], at: usize) -> Option<usize> {
    let hashes = text[at..]
        .iter()
        .take_while(|character| **character == '#')
        .count();
    if text.get(at + hashes) != Some(&'"') {
        return None;
    }
    let closes = |rest: &[char]| {
        rest[0] == '"' && rest.len() > hashes && rest[1..=hashes].iter().all(|c| *c == '#')
    };
    Some((find_from(text, at + hashes + 1, closes) + hashes + 1).min(text.len()))
}

mod tests {
    use super::{SourceFile, blank_literals, find_word, line_number};

    #[test]
    fn source_scan_ignores_comments_and_string_literals() {
        let text = "let a = \"sqlx\\\" sqlx\"; // sqlx\n/* sqlx /* sqlx */ sqlx */ let b = r#\"sqlx \" sqlx\"#;\nlet c: &'a str = 'x'; '\\''; sqlx";
        let code = blank_literals(text);
        let lines: Vec<_> = find_word(&code, "sqlx")
            .map(|at| line_number(&code, at))
            .collect();
        assert_eq!(lines, [3], "{code}");
        assert!(
            code.contains("let b = ") && code.contains("&'a str"),
            "{code}"
        );
        assert!(blank_literals("use google::r#type::Date;").contains("r#type::Date"));
    }

    #[test]
    fn word_search_ignores_longer_identifiers() {
        assert_eq!(
            find_word("tonic tonics a_tonic tonic::x", "tonic").count(),
            2
        );
    }

    #[test]
    fn scan_of_production_code_skips_test_modules() {
        let source = SourceFile::new(
            "libs/a/src/x.rs",
            "use tokio;\n#[cfg(test)]\nmod tests { use sqlx; }\n",
        );
        assert_eq!(find_word(&source.shipped, "sqlx").count(), 0);
        assert_eq!(find_word(&source.shipped, "tokio").count(), 1);
        assert_eq!(source.package(), "libs/a");
        assert_eq!(source.module(), Some("x.rs"));
        assert_eq!(
            SourceFile::new("tests/journeys/a.rs", "").package(),
            "tests"
        );
    }
}
