//! Tells workbooks from texts by their first bytes, and refuses files that are neither a table nor a feed.

use quick_xml::events::Event;
use tongguan_text::{Charset, UTF_8, decode};

use crate::error::ListError;
use crate::formats::json::is_script;

/// Elements with which exported web pages begin. A `table` may be the root of a feed too.
const HTML_ELEMENTS: [&str; 14] = [
    "html", "meta", "style", "div", "head", "body", "script", "link", "title", "span", "center",
    "tr", "p", "br",
];

/// File format, detected by the first bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FileFormat {
    /// A compressed workbook: .xlsx, .xlsb or .ods.
    Zip,
    /// A workbook of Excel 97: .xls.
    Ole,
    Text,
}

impl FileFormat {
    /// Detects the format from the first bytes of a file, and refuses known formats that are no table, such as PDF or HTML.
    pub(crate) fn detect(first_bytes: &[u8]) -> Result<Self, ListError> {
        let begins_with = |signature: &[u8]| first_bytes.starts_with(signature);
        let unsupported = |kind| Err(ListError::Foreign { kind });

        if begins_with(b"PK\x03\x04") {
            return Ok(Self::Zip);
        }
        if begins_with(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1") {
            return Ok(Self::Ole);
        }
        if begins_with(b"%PDF") {
            return unsupported("a PDF file");
        }
        if begins_with(b"\x89PNG") || begins_with(b"\xff\xd8\xff") {
            return unsupported("a picture");
        }

        // Only markup is looked at, which is ASCII.
        let text = decode(first_bytes, Charset::Stated(UTF_8)).text;
        let text = text.trim_start().to_ascii_lowercase();
        if is_script(&text) {
            return Err(ListError::Script);
        }

        let root = find_root_element(&text).unwrap_or_default();

        // Many Chinese systems export a web page with the file name of a workbook.
        if HTML_ELEMENTS.contains(&root.as_str()) || root == "table" && text.contains("<td") {
            return unsupported("a web page, not a workbook");
        }
        if root == "workbook" || root == "document" && text.contains("<office:document") {
            return unsupported("a workbook in XML");
        }
        Ok(Self::Text)
    }
}

/// The name of the first element of a text that begins with markup, without its namespace.
fn find_root_element(text: &str) -> Option<String> {
    if !text.starts_with('<') {
        return None;
    }

    let mut reader = quick_xml::Reader::from_str(text);
    loop {
        match reader.read_event().ok()? {
            Event::DocType(name) if name.starts_with("html") => return Some("html".to_owned()),
            Event::Start(element) | Event::Empty(element) => {
                return Some(element.local_name().into_inner().to_owned());
            }
            Event::Eof => return None,
            _ => {}
        }
    }
}
