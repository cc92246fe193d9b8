//! The encoding of a list that is saved as text.

use quick_xml::events::Event;
use tongguan_language::Language;
use tongguan_text::{Charset, Encoding, UTF_8, choose_encoding};

use crate::error::ListError;

/// The encoding in which a list is read.
pub(crate) struct ListEncoding {
    pub(crate) encoding: &'static Encoding,
    /// True for a code page that nobody has stated.
    pub(crate) is_guessed: bool,
}

impl ListEncoding {
    /// Fails for UTF-8 with some bytes in another encoding.
    pub(crate) fn of(bytes: &[u8], charset: Charset) -> Result<Self, ListError> {
        let charset = match charset {
            Charset::Stated(_) => charset,
            // An editor that saves a feed as UTF-8 leaves its declaration as it was.
            _ => find_declared_code_page(bytes)
                .filter(|_| str::from_utf8(bytes).is_err())
                .map_or(charset, Charset::Stated),
        };
        let encoding = choose_encoding(bytes, charset);
        let is_guessed = encoding != UTF_8
            && !matches!(charset, Charset::Stated(_))
            && Encoding::for_bom(bytes).is_none();

        // The detector takes such a file for a code page, which would garble all other rows.
        if (encoding == UTF_8 || is_guessed && is_mostly_utf8(bytes))
            && let Err(error) = str::from_utf8(bytes)
        {
            let valid_part = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n');
            let line = valid_part.count() as u64;
            return Err(ListError::Mixed { line });
        }
        Ok(Self {
            encoding,
            is_guessed,
        })
    }
}

/// What the language of a user says about the encoding of the user's files.
pub(crate) fn charset_for_user(language: Option<Language>) -> Charset {
    match language {
        Some(Language::Chinese) => Charset::FromChina,
        _ => Charset::Unknown,
    }
}

/// The code page in an XML declaration. Programs declare UTF-8 and UTF-16 whatever they write, so these do not count.
fn find_declared_code_page(bytes: &[u8]) -> Option<&'static Encoding> {
    let bytes = bytes.trim_ascii_start();
    if !bytes.starts_with(b"<?xml") {
        return None;
    }
    let Event::Decl(declaration) = quick_xml::Reader::from_reader(bytes).read_event().ok()? else {
        return None;
    };

    Encoding::for_label_no_replacement(declaration.encoding()?.ok()?.as_bytes())
        .filter(|encoding| *encoding != UTF_8 && encoding.is_ascii_compatible())
}

/// A text in a code page looks like UTF-8 only here and there.
fn is_mostly_utf8(bytes: &[u8]) -> bool {
    let mut valid = 0;
    let mut invalid = 0;
    for chunk in bytes.utf8_chunks() {
        let characters = chunk.valid().chars();
        valid += characters.filter(|character| !character.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    valid > 2 * invalid
}

#[cfg(test)]
mod tests {
    use encoding_rs::WINDOWS_1251;

    use super::*;

    #[test]
    fn invalid_byte_in_utf_8_is_reported_with_its_line() {
        for beginning in ["vin,brand\nx,大众牌\n", "\u{feff}vin,brand\nx,VW\n"] {
            let text = [beginning.as_bytes(), b"y,Citro\xebn\n"].concat();

            let refused = ListEncoding::of(&text, Charset::Unknown);

            assert!(matches!(refused, Err(ListError::Mixed { line: 3 })));
        }
    }

    #[test]
    fn code_page_of_an_xml_declaration_holds_unless_the_file_is_saved_again() {
        let text = r#"<?xml version="1.0" encoding="windows-1251"?><car>Лада</car>"#;

        for encoding in [WINDOWS_1251, UTF_8] {
            let found = ListEncoding::of(&encoding.encode(text).0, Charset::FromChina).unwrap();

            assert_eq!((found.encoding, found.is_guessed), (encoding, false));
        }
    }
}
