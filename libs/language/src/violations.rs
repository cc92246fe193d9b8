//! Says in the reader's language what is wrong with a field.

use std::collections::HashMap;

use tongguan_vocabulary::ViolationKind;

use crate::catalogue::SHARED_MESSAGES;
use crate::message_table::is_subset;
use crate::{Language, Message, SHARED_TEXTS};

/// A violation of the API whose kind this version knows.
#[derive(Debug)]
pub struct KnownViolation {
    /// The kind of the fault.
    pub kind: ViolationKind,
    arguments: HashMap<String, String>,
}

impl KnownViolation {
    /// Takes the code and the arguments of a `FieldViolation`. `None` for an unknown code.
    pub fn read(code: &str, arguments: &HashMap<String, String>) -> Option<Self> {
        Some(Self {
            kind: ViolationKind::from_code(code)?,
            arguments: arguments.clone(),
        })
    }

    /// The value of an argument.
    pub fn argument(&self, name: &str) -> Option<&str> {
        self.arguments.get(name).map(String::as_str)
    }

    /// Describes the fault and its remedy. Returns `None` if the kind relies on its description, or an argument is missing.
    pub fn translate(&self, language: Language) -> Option<String> {
        if matches!(
            self.kind,
            ViolationKind::Malformed | ViolationKind::FileContent | ViolationKind::UnmetCondition
        ) {
            return None;
        }

        let message = find_message(self.kind)?;
        let arguments = message
            .variables()
            .iter()
            .map(|name| Some((*name, self.argument(name)?)))
            .collect::<Option<_>>()?;
        Some(message.format(language, &arguments))
    }
}

/// The English text of a kind for the API reference, with `{max}` in place of an argument.
pub fn describe_kind(kind: ViolationKind) -> String {
    let placeholders = kind
        .argument_names()
        .iter()
        .map(|name| (*name, format!("{{{name}}}")))
        .collect();
    find_message(kind).map_or_else(String::new, |message| {
        message.format(Language::English, &placeholders)
    })
}

fn find_message(kind: ViolationKind) -> Option<Message> {
    SHARED_TEXTS.for_code("violation", kind.code())
}

// A kind does not compile without an English text in `violations.ftl` that uses only its arguments. The error is the kind's code.
// The build script requires the translations.
const _: () = {
    let mut kinds = ViolationKind::ALL;
    while let [kind, rest @ ..] = kinds {
        assert!(has_text(*kind), "{}", kind.code());
        kinds = rest;
    }
};

/// Does what [`find_message`] does, in the compiler.
const fn has_text(kind: ViolationKind) -> bool {
    const PREFIX: &[u8] = b"violation-";

    let code = kind.code().as_bytes();
    let mut buffer = [0; 64];
    let (id, _) = buffer.split_at_mut(PREFIX.len() + code.len());
    let (prefix, suffix) = id.split_at_mut(PREFIX.len());
    prefix.copy_from_slice(PREFIX);
    let mut index = 0;
    while index < code.len() {
        suffix[index] = match code[index] {
            b'_' => b'-',
            letter => letter.to_ascii_lowercase(),
        };
        index += 1;
    }

    let Ok(id) = str::from_utf8(id) else {
        return false;
    };
    matches!(SHARED_MESSAGES.find(id), Some((_, variables)) if is_subset(variables, kind.argument_names()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_chinese(code: &str) -> Option<String> {
        let arguments = HashMap::from([("max".to_owned(), "40".to_owned())]);
        KnownViolation::read(code, &arguments)?.translate(Language::Chinese)
    }

    #[test]
    fn only_a_known_code_is_translated() {
        assert_eq!(
            in_chinese("TOO_LONG").unwrap(),
            "内容过长，请缩短至 40 个字符以内。"
        );
        assert_eq!(in_chinese("OF_A_NEWER_VERSION"), None);
    }

    #[test]
    fn violation_that_lost_an_argument_is_not_translated() {
        assert_eq!(in_chinese("OUT_OF_RANGE"), None);
    }
}
