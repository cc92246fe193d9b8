//! The encoding of a list that is saved as text.

use encoding_rs::{GBK, WINDOWS_1251};
use quick_xml::events::Event;
use tongguan_text::{Charset, Encoding, UTF_8, choose_encoding};

use crate::error::ListError;

/// The encoding in which a list is read.
pub(crate) struct ListEncoding {
    pub(crate) encoding: &'static Encoding,
    /// True for a code page that nobody has stated.
    pub(crate) is_guessed: bool,
}

impl ListEncoding {
    /// Fails for UTF-8 with some bytes in another encoding, and for an unlikely guess.
    ///
    /// The user's language is no hint: exporters and their partners send each other lists.
    pub(crate) fn of(bytes: &[u8], stated: Option<&'static Encoding>) -> Result<Self, ListError> {
        // A feed's declaration, or a script's option, stays when the file is saved again as UTF-8.
        let stated = stated
            .or_else(|| find_declared_code_page(bytes))
            .filter(|stated| !stated.is_ascii_compatible() || str::from_utf8(bytes).is_err());
        let encoding = choose_encoding(bytes, stated.map_or(Charset::Unknown, Charset::Stated));
        let is_guessed =
            encoding != UTF_8 && stated.is_none() && Encoding::for_bom(bytes).is_none();

        // UTF-16 without its mark would pass for a text with a zero after each Latin letter.
        let mut first_line = bytes.iter().take_while(|byte| **byte != b'\n');
        if encoding.is_ascii_compatible() && first_line.any(|byte| *byte == 0) {
            return Err(ListError::UncertainEncoding { guess: "UTF-16" });
        }

        // The detector takes such a file for a code page, which would garble all other rows.
        if (encoding == UTF_8 || is_guessed && is_mostly_utf8(bytes))
            && let Err(error) = str::from_utf8(bytes)
        {
            let valid_part = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n');
            let line = valid_part.count() as u64;
            return Err(ListError::Mixed { line });
        }
        if is_guessed && is_unlikely_guess(encoding, bytes) {
            let guess = encoding.name();
            return Err(ListError::UncertainEncoding { guess });
        }
        Ok(Self {
            encoding,
            is_guessed,
        })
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

/// True if whole words stand in a code page that is not the usual one of China or Russia. The detector takes some
/// lists for Korean, Big5 or KOI8, and their cars would get answers without their remarks.
fn is_unlikely_guess(encoding: &'static Encoding, bytes: &[u8]) -> bool {
    const MIN_BYTES_OF_WORD: usize = 3;

    let has_word_outside_ascii = || {
        let mut words = bytes.split(u8::is_ascii);
        words.any(|word| word.len() >= MIN_BYTES_OF_WORD)
    };
    ![GBK, WINDOWS_1251].contains(&encoding) && has_word_outside_ascii()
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
    use encoding_rs::{UTF_16LE, WINDOWS_1252};

    use super::*;

    #[test]
    fn invalid_byte_in_utf_8_is_reported_with_its_line() {
        for beginning in ["vin,brand\nx,大众牌\n", "\u{feff}vin,brand\nx,VW\n"] {
            let text = [beginning.as_bytes(), b"y,Citro\xebn\n"].concat();

            let refused = ListEncoding::of(&text, None);

            assert!(matches!(refused, Err(ListError::Mixed { line: 3 })));
        }
    }

    #[test]
    fn short_list_is_read_in_its_code_page_or_refused() {
        let read = |encoding: &'static Encoding, remark: &str, stated| {
            let text = format!("vin;brand;note\nLSVTGE018N0001030;Haval;{remark}\n");
            ListEncoding::of(&encoding.encode(&text).0, stated).map(|found| found.encoding)
        };

        for (encoding, remark) in [
            (GBK, "泡水已修复"),
            (WINDOWS_1251, "угнана"),
            (WINDOWS_1252, "Citroën"),
        ] {
            assert_eq!(read(encoding, remark, None).unwrap(), encoding);
        }
        let taken_for_koi8 = |stated| read(WINDOWS_1251, "после ДТП", stated);
        assert!(matches!(
            taken_for_koi8(None),
            Err(ListError::UncertainEncoding { .. })
        ));
        assert_eq!(taken_for_koi8(Some(WINDOWS_1251)).unwrap(), WINDOWS_1251);
    }

    #[test]
    fn utf_16_without_a_mark_must_be_stated() {
        let text = "vin,remarks\nLSVTGE018N0001030,stolen\n";
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();

        let guessed = ListEncoding::of(&bytes, None);
        let stated = ListEncoding::of(&bytes, Some(UTF_16LE));

        assert!(matches!(
            guessed,
            Err(ListError::UncertainEncoding { guess: "UTF-16" })
        ));
        assert_eq!(stated.unwrap().encoding, UTF_16LE);
    }

    #[test]
    fn code_page_of_an_xml_declaration_holds_unless_the_file_is_saved_again() {
        let text = r#"<?xml version="1.0" encoding="windows-1251"?><car>Лада</car>"#;

        for encoding in [WINDOWS_1251, UTF_8] {
            let found = ListEncoding::of(&encoding.encode(text).0, None).unwrap();

            assert_eq!((found.encoding, found.is_guessed), (encoding, false));
        }
    }
}
