//! The names of a part of a multipart form, from its `Content-Disposition` (RFC 7578).
//!
//! multer reads only small letters and UTF-8 there. Programs also send capitals, GBK, and `filename*` (RFC 8187).

use percent_encoding::percent_decode_str;
use tongguan_text::{Charset, Encoding, decode};

/// The names of one part of a form.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct FormPart {
    /// Name of the form's field; empty if the part has none.
    pub field: String,
    /// `None` if the part is no file.
    pub file_name: Option<String>,
}

impl FormPart {
    /// Reads the value of a `Content-Disposition` header.
    pub fn from_content_disposition(header: &[u8]) -> Self {
        // Decoded first, because the second byte of a GBK character can be a backslash.
        let header = decode(header, Charset::FromChina).text;

        let mut part = Self::default();
        let mut rest = header.as_ref();
        while let Some((before, after)) = rest.split_once('=') {
            let name = before.rsplit(';').next().unwrap_or(before).trim();
            let (value, after_value) = split_value(after.trim_start());
            rest = after_value;

            match name.to_ascii_lowercase().as_str() {
                "name" => part.field = value,
                // `filename` beside `filename*` is only for receivers that do not know the latter.
                "filename" => part.file_name = part.file_name.or(Some(value)),
                "filename*" => part.file_name = Some(decode_extended_value(&value)),
                _ => {}
            }
        }
        part
    }
}

/// Returns the value at the start of a text, without its quotes, and the text after it.
fn split_value(text: &str) -> (String, &str) {
    let Some(quoted) = text.strip_prefix('"') else {
        let (value, rest) = text.split_once(';').unwrap_or((text, ""));
        return (value.trim_end().to_owned(), rest);
    };

    // A backslash escapes only a quote: browsers send the backslashes of a name as they are.
    let end = quoted
        .match_indices('"')
        .map(|(index, _)| index)
        .find(|&index| !quoted[..index].ends_with('\\'));
    let (value, rest) = end.map_or((quoted, ""), |end| (&quoted[..end], &quoted[end + 1..]));
    (value.replace("\\\"", "\""), rest)
}

/// Decodes a value such as `UTF-8'zh'%E8%BD%A6.xlsx`.
fn decode_extended_value(value: &str) -> String {
    let (charset, encoded) = match value.splitn(3, '\'').collect::<Vec<_>>()[..] {
        [charset, _language, encoded] => (charset, encoded),
        _ => ("", value),
    };

    let bytes: Vec<u8> = percent_decode_str(encoded).collect();
    let charset =
        Encoding::for_label(charset.as_bytes()).map_or(Charset::FromChina, Charset::Stated);
    decode(&bytes, charset).text.into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_name_is_read_in_any_case_and_encoding() {
        let headers: [(&[u8], &str); 11] = [
            (
                b"form-data; name=\"list\"; filename=\"cars.csv\"",
                "cars.csv",
            ),
            (b"Form-Data; NAME=list; FileName = cars.csv", "cars.csv"),
            (
                b"form-data; filename=\"a; name=b.csv\"; name=list",
                "a; name=b.csv",
            ),
            (
                b"form-data; name=list; filename=\"\\\"a\\\" C:\\b.csv\"",
                "\"a\" C:\\b.csv",
            ),
            (b"form-data; name=list; filename=\"\xb3\xb5.csv\"", "车.csv"),
            (b"form-data; filename=\"\x81\\\"; name=list", "乗"),
            (
                b"form-data; name=list; filename*=utf-8''%E8%BD%A6.csv",
                "车.csv",
            ),
            (
                b"form-data; name=list; filename*=GBK'zh'%B3%B5.csv; filename=_.csv",
                "车.csv",
            ),
            (
                b"form-data; name=list; filename=_.csv; FILENAME*=UTF-8''%D1%8F.csv",
                "я.csv",
            ),
            (b"form-data; name=list; filename=\"open.csv", "open.csv"),
            (b"form-data; name=list; filename=\"\"", ""),
        ];

        for (header, file_name) in headers {
            let expected = FormPart {
                field: "list".to_owned(),
                file_name: Some(file_name.to_owned()),
            };
            assert_eq!(FormPart::from_content_disposition(header), expected);
        }
    }

    #[test]
    fn text_field_has_no_file_name() {
        for (header, field) in [
            ("form-data; name=\"filename=a\"", "filename=a"),
            ("", ""),
            ("=;=\"", ""),
        ] {
            let part = FormPart::from_content_disposition(header.as_bytes());

            assert_eq!((part.field.as_str(), part.file_name), (field, None));
        }
    }
}
