//! Turns bytes into text. A byte-order mark or a stated charset decides; otherwise `chardetng` guesses.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
pub use encoding_rs::{Encoding, UTF_8};

/// What is known about the encoding of some bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Charset {
    /// The sender or the format states it.
    Stated(&'static Encoding),
    /// A Chinese system wrote the text. With this hint, the detector takes some Russian texts for GBK.
    FromChina,
    /// Nothing.
    Unknown,
}

/// The result of [`decode`].
#[derive(Debug)]
pub struct Decoded<'a> {
    /// The text, without its byte-order mark.
    pub text: Cow<'a, str>,
    /// True if some bytes are not valid in the encoding. They have become U+FFFD.
    pub has_errors: bool,
}

/// Returns the encoding of a whole file or message. For a short text without a stated charset, it can be wrong.
pub fn choose_encoding(bytes: &[u8], charset: Charset) -> &'static Encoding {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return encoding;
    }
    let top_level_domain = match charset {
        Charset::Stated(encoding) => return encoding,
        // The detector would say the same, but much more slowly.
        _ if str::from_utf8(bytes).is_ok() => return UTF_8,
        Charset::FromChina => Some(b"cn".as_slice()),
        Charset::Unknown => None,
    };

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(top_level_domain, Utf8Detection::Deny)
}

/// Decodes a whole file or message in the encoding that [`choose_encoding`] returns.
pub fn decode(bytes: &[u8], charset: Charset) -> Decoded<'_> {
    let (text, has_errors) = choose_encoding(bytes, charset).decode_with_bom_removal(bytes);
    Decoded { text, has_errors }
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, WINDOWS_1251};

    use super::*;

    const CHINESE: &str = "车架号,品牌\nLSVTGE018N0001030,大众\n";
    const RUSSIAN: &str = "VIN;Марка;Пробег\nLSVTGE018N0001030;Лада;100\n";

    #[test]
    fn byte_order_mark_decides_and_is_removed() {
        let marked = format!("\u{feff}{CHINESE}");
        let little_endian: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big_endian: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();

        for bytes in [marked.as_bytes(), &little_endian, &big_endian] {
            assert_eq!(decode(bytes, Charset::Stated(GBK)).text, CHINESE);
        }
    }

    #[test]
    fn code_page_is_guessed_unless_it_is_stated() {
        for (text, encoding) in [(CHINESE, UTF_8), (CHINESE, GBK), (RUSSIAN, WINDOWS_1251)] {
            let (bytes, ..) = encoding.encode(text);

            assert_eq!(decode(&bytes, Charset::Unknown).text, text);
            assert_eq!(
                decode(&bytes, Charset::Stated(UTF_8)).has_errors,
                encoding != UTF_8
            );
        }
    }

    #[test]
    fn single_character_from_china_is_read_as_gbk() {
        assert_eq!(decode(b"\xb3\xb5.csv", Charset::FromChina).text, "车.csv");
    }
}
