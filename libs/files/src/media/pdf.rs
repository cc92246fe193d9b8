//! PDF (ISO 32000) as far as a report needs it: true start and end, no active content, and no embedded files.
//!
//! Names are searched where a reader finds them: between the streams, with `#` escapes resolved, and inside unpacked object
//! streams. Pixels and fonts are not searched, because any short word occurs in them by chance.

use super::unpack::{DecompressionOutcome, decompress_with_limit};

/// Maximum number of bytes that all compressed streams of a document may unpack to.
const MAX_UNPACKED_BYTES: u64 = 256 * 1024 * 1024;
/// Maximum number of bytes that one object stream, which is searched, may unpack to.
const MAX_OBJECT_STREAM_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum number of streams in one document.
const MAX_STREAMS: usize = 20_000;

/// Names of active content and of embedded files.
const ACTIVE_CONTENT_NAMES: [&[u8]; 8] = [
    b"JavaScript",
    b"JS",
    b"Launch",
    b"EmbeddedFile",
    b"RichMedia",
    b"SubmitForm",
    b"ImportData",
    b"XFA",
];

/// Checks a whole PDF: its header and trailer, that it has no active content inside or between its streams, and that its
/// streams do not decompress to too many bytes.
pub(super) fn check_document(bytes: &[u8]) -> Result<(), String> {
    check_header(bytes)?;
    check_trailer(bytes)?;

    let mut unpacked_bytes = 0;
    let mut streams = Streams::of(bytes);
    for (index, stream) in streams.by_ref().enumerate() {
        let stream = stream?;
        refuse_active_content(stream.text_before)?;
        if index >= MAX_STREAMS {
            return Err(format!("the PDF has more than {MAX_STREAMS} streams"));
        }
        unpacked_bytes += check_stream(
            &stream.dictionary,
            stream.data,
            MAX_UNPACKED_BYTES - unpacked_bytes,
        )?;
    }
    refuse_active_content(streams.rest)
}

/// A stream of a PDF, such as the content of a page, a picture or a font.
pub(super) struct Stream<'a> {
    /// The plain text since the stream before.
    text_before: &'a [u8],
    /// Names the stream's type and filters; its escapes are resolved.
    pub(super) dictionary: Vec<u8>,
    pub(super) data: &'a [u8],
}

/// The streams of a PDF, in the order of the file.
pub(super) struct Streams<'a> {
    /// The bytes after the last stream that was read.
    rest: &'a [u8],
}

impl<'a> Streams<'a> {
    pub(super) fn of(bytes: &'a [u8]) -> Self {
        Self { rest: bytes }
    }
}

impl<'a> Iterator for Streams<'a> {
    type Item = Result<Stream<'a>, String>;

    fn next(&mut self) -> Option<Self::Item> {
        let StreamStart {
            keyword,
            data_start,
        } = find_next_stream(self.rest)?;
        let text_before = &self.rest[..keyword];
        let data = &self.rest[data_start..];
        let Some(length) = find(data, b"endstream") else {
            self.rest = &[];
            return Some(Err("the PDF has a stream without an end".to_owned()));
        };
        self.rest = &data[length + b"endstream".len()..];

        // The dictionary lies between the last `obj` and the keyword `stream`.
        let dictionary = &text_before[rfind(text_before, b" obj").unwrap_or(0)..];
        Some(Ok(Stream {
            text_before,
            dictionary: resolve_escapes(dictionary),
            data: &data[..length],
        }))
    }
}

/// Checks that the header has a version, and that there is no second header where readers look for one.
fn check_header(bytes: &[u8]) -> Result<(), String> {
    // The version follows the five bytes `%PDF-`.
    match bytes.get(5..8) {
        Some([b'1', b'.', b'0'..=b'7'] | b"2.0") => {}
        _ => return Err("the PDF names no version from 1.0 to 2.0".to_owned()),
    }

    // Readers accept a header anywhere in the first 1,024 bytes, so two headers make two documents.
    let head = &bytes[5..bytes.len().min(1_029)];
    if find(head, b"%PDF-").is_some() {
        return Err("the PDF has a second header".to_owned());
    }
    Ok(())
}

/// Checks the end: a cross-reference, the end marker, and only white space after it.
fn check_trailer(bytes: &[u8]) -> Result<(), String> {
    let tail = &bytes[bytes.len().saturating_sub(1_024)..];
    // Each revision ends with the marker; the last marker counts.
    let last = rfind(tail, b"%%EOF").ok_or("the PDF does not end with its end marker")?;
    if !tail[last + 5..].iter().all(u8::is_ascii_whitespace) {
        return Err("something follows the end of the PDF".to_owned());
    }
    if find(tail, b"startxref").is_none() {
        return Err("the PDF does not say where its cross-reference is".to_owned());
    }
    Ok(())
}

/// Where a stream of a PDF begins.
#[derive(Clone, Copy)]
struct StreamStart {
    /// Offset of the keyword `stream`.
    keyword: usize,
    /// Offset of the first byte of data, after the line break.
    data_start: usize,
}

/// Finds the next keyword `stream` that is followed by a line break.
fn find_next_stream(bytes: &[u8]) -> Option<StreamStart> {
    let mut from = 0;
    while let Some(position) = find(&bytes[from..], b"stream") {
        let at = from + position;
        let after_keyword = at + b"stream".len();
        let is_endstream = bytes[..at].ends_with(b"end");
        let line_break_len = match bytes.get(after_keyword..) {
            Some([b'\r', b'\n', ..]) => 2,
            Some([b'\n' | b'\r', ..]) => 1,
            _ => 0,
        };
        if line_break_len > 0 && !is_endstream {
            return Some(StreamStart {
                keyword: at,
                data_start: after_keyword + line_break_len,
            });
        }
        from = after_keyword;
    }
    None
}

/// Checks that one stream of a PDF decompresses to at most `max_bytes`, and returns its decompressed size (0 if it is not
/// deflated). A stream that contains PDF objects is also searched for active content.
fn check_stream(dictionary: &[u8], data: &[u8], max_bytes: u64) -> Result<u64, String> {
    let flate_filters =
        count_occurrences(dictionary, b"/FlateDecode") + count_occurrences(dictionary, b"/Fl ");
    let is_object_stream = find(dictionary, b"/ObjStm").is_some();
    if flate_filters > 1 {
        return Err("the PDF compresses a stream twice".to_owned());
    }
    if flate_filters == 0 {
        // Other filters are for pixels. An object stream that uses one cannot be read here.
        let is_unfiltered = find(dictionary, b"/Filter").is_none();
        return match is_object_stream {
            true if is_unfiltered => refuse_active_content(data).map(|()| 0),
            true => Err("the PDF compresses its objects with an unsupported filter".to_owned()),
            false => Ok(0),
        };
    }

    let mut objects = Vec::new();
    let max_bytes = if is_object_stream {
        max_bytes.min(MAX_OBJECT_STREAM_BYTES)
    } else {
        max_bytes
    };
    let result = decompress_with_limit(&[data], max_bytes, |piece| {
        if is_object_stream {
            objects.extend_from_slice(piece);
        }
    });

    match result {
        DecompressionOutcome::Bomb => {
            Err(format!("the PDF unpacks to more than {max_bytes} bytes"))
        }
        DecompressionOutcome::Broken(_) if is_object_stream => {
            Err("the PDF's object streams are damaged".to_owned())
        }
        // Damage is tolerated in other streams, such as pixels and fonts. For them `objects` is empty.
        DecompressionOutcome::Fits(length) | DecompressionOutcome::Broken(length) => {
            refuse_active_content(&objects).map(|()| length)
        }
    }
}

/// Refuses a document with active content, embedded files or encryption.
fn refuse_active_content(text: &[u8]) -> Result<(), String> {
    let text = resolve_escapes(text);
    for (at, _) in text.iter().enumerate().filter(|(_, byte)| **byte == b'/') {
        let name = &text[at + 1..];
        let length = name
            .iter()
            .position(|byte| !is_name_character(*byte))
            .unwrap_or(name.len());
        let name = &name[..length];

        if ACTIVE_CONTENT_NAMES.contains(&name) {
            let name = String::from_utf8_lossy(name);
            return Err(format!("the PDF carries active content (/{name})"));
        }
        if name == b"Encrypt" {
            return Err("the PDF is encrypted, so its content cannot be checked".to_owned());
        }
    }
    Ok(())
}

/// Resolves the `#xx` escapes of names: `/J#61vaScript` is `/JavaScript`.
fn resolve_escapes(text: &[u8]) -> Vec<u8> {
    let digit = |byte: Option<&u8>| byte.and_then(|byte| char::from(*byte).to_digit(16));
    let mut out = Vec::with_capacity(text.len());
    let mut at = 0;
    while at < text.len() {
        match (text[at], digit(text.get(at + 1)), digit(text.get(at + 2))) {
            (b'#', Some(high), Some(low)) => {
                out.push((high * 16 + low) as u8);
                at += 3;
            }
            (byte, _, _) => {
                out.push(byte);
                at += 1;
            }
        }
    }
    out
}

/// True if a byte can belong to a name.
fn is_name_character(byte: u8) -> bool {
    !byte.is_ascii_whitespace() && byte != 0 && !b"()<>[]{}/%".contains(&byte)
}

fn count_occurrences(text: &[u8], needle: &[u8]) -> usize {
    text.windows(needle.len())
        .filter(|window| *window == needle)
        .count()
}

pub(super) fn find(text: &[u8], needle: &[u8]) -> Option<usize> {
    text.windows(needle.len())
        .position(|window| window == needle)
}

fn rfind(text: &[u8], needle: &[u8]) -> Option<usize> {
    text.windows(needle.len())
        .rposition(|window| window == needle)
}
