//! PDF (ISO 32000) as far as a report needs it: true start and end, and no active content.
//!
//! Names are searched where a reader finds them: between the streams, with `#` escapes resolved, and inside unpacked object
//! streams. Pixels and fonts are not searched, because any short word occurs in them by chance. Attachments are not
//! opened. The cross-reference is not read, because readers also open files in which it is wrong.

mod encryption;

use std::borrow::Cow;

use lopdf::{Dictionary, Object, ObjectId, ObjectStream};
pub(super) use memchr::memmem::find;
use memchr::memmem::{find_iter, rfind, rfind_iter};

use super::unpack::{DecompressionOutcome, decompress_with_limit};
use super::{FileFault, FileRefusal};
pub(super) use encryption::Cipher;

/// Maximum number of bytes that all compressed streams of a document may unpack to: 41 colour pages at 300 dpi. They are
/// counted, and not held in memory.
const MAX_UNPACKED_BYTES: u64 = 1024 * 1024 * 1024;
/// Maximum number of bytes that one object stream, which is searched, may unpack to.
const MAX_OBJECT_STREAM_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum number of bytes of all object streams together. Searching them is slower than counting.
const MAX_SEARCHED_BYTES: u64 = 256 * 1024 * 1024;
/// Only this much of an object is parsed. The dictionaries of streams and ciphers are far shorter.
const MAX_PARSED_BYTES: usize = 8 * 1024;
/// Maximum number of streams in one document.
const MAX_STREAMS: usize = 20_000;

/// Names of active content.
const ACTIVE_CONTENT_NAMES: [&[u8]; 6] = [
    b"JavaScript",
    b"JS",
    b"Launch",
    b"RichMedia",
    b"ImportData",
    b"XFA",
];

/// Checks a whole PDF: its header and trailer, that it has no active content inside or between its streams, and that its
/// streams do not decompress to too many bytes.
pub(super) fn check_document(bytes: &[u8]) -> Result<(), FileRefusal> {
    check_header(bytes)?;
    check_trailer(bytes)?;
    let cipher = Cipher::of_document(bytes)?;

    let mut unpacked_bytes = 0;
    let mut searched_bytes = 0;
    let mut streams = Streams::of(bytes);
    for (index, stream) in streams.by_ref().enumerate() {
        let stream = stream?;
        refuse_active_content(stream.text_before)?;
        if index >= MAX_STREAMS {
            return Err(FileFault::TooComplex
                .because(format!("the PDF has more than {MAX_STREAMS} streams")));
        }

        let mut max_bytes = MAX_UNPACKED_BYTES - unpacked_bytes;
        if stream.holds_objects() {
            max_bytes = max_bytes
                .min(MAX_SEARCHED_BYTES - searched_bytes)
                .min(MAX_OBJECT_STREAM_BYTES);
        }
        let length = check_stream(&stream, &cipher.decrypt(&stream), max_bytes)?;
        unpacked_bytes += length;
        if stream.holds_objects() {
            searched_bytes += length;
        }
    }
    refuse_active_content(streams.rest)
}

/// A stream of a PDF, such as the content of a page, a picture or a font.
pub(super) struct Stream<'a> {
    /// The plain text since the stream before.
    text_before: &'a [u8],
    /// Names the stream's type and filters; its escapes are resolved.
    dictionary: Vec<u8>,
    /// As it stands in the file, with the line break before `endstream`.
    data: &'a [u8],
}

impl Stream<'_> {
    pub(super) fn names(&self, name: &[u8]) -> bool {
        find(&self.dictionary, name).is_some()
    }

    fn holds_objects(&self) -> bool {
        self.names(b"/ObjStm")
    }

    /// The two numbers before the keyword `obj`.
    fn id(&self) -> Option<ObjectId> {
        let before_keyword = &self.text_before[..rfind(self.text_before, b" obj")?];
        let mut numbers = before_keyword
            .rsplit(|byte| !byte.is_ascii_digit())
            .filter(|digits| !digits.is_empty())
            .map(String::from_utf8_lossy);
        let generation = numbers.next()?.parse().ok()?;
        Some((numbers.next()?.parse().ok()?, generation))
    }

    pub(super) fn parse_dictionary(&self) -> Option<Dictionary> {
        let start = find(&self.dictionary, b"<<")?;
        parse_object(&self.dictionary[start..])?
            .as_dict()
            .ok()
            .cloned()
    }
}

/// The object that a reference names, or the object itself. Searches the whole file, but no object stream.
pub(super) fn resolve_reference(bytes: &[u8], object: Object) -> Option<Object> {
    let Object::Reference((number, generation)) = object else {
        return Some(object);
    };
    let heading = format!("{number} {generation} obj");
    let start = rfind_iter(bytes, &heading)
        .find(|start| !bytes[..*start].last().is_some_and(u8::is_ascii_digit))?;
    parse_object(&bytes[start + heading.len()..])
}

/// Parses the object with which `text` begins. The library offers its parser only for object streams, so this builds one.
fn parse_object(text: &[u8]) -> Option<Object> {
    const INDEX: &[u8] = b"1 0 ";

    let dictionary = Dictionary::from_iter([
        ("N", 1.into()),
        ("First", Object::Integer(INDEX.len() as i64)),
    ]);
    let content = [INDEX, &text[..text.len().min(MAX_PARSED_BYTES)]].concat();
    let parsed = ObjectStream::new(&lopdf::Stream::new(dictionary, content)).ok()?;
    parsed.objects.into_values().next()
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
            dictionary: resolve_escapes(dictionary).into_owned(),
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
fn check_stream(stream: &Stream, data: &[u8], max_bytes: u64) -> Result<u64, FileRefusal> {
    let flate_filters = find_iter(&stream.dictionary, b"/FlateDecode").count()
        + find_iter(&stream.dictionary, b"/Fl ").count();
    let is_object_stream = stream.holds_objects();
    if flate_filters > 1 {
        return Err(FileFault::TooComplex.because("the PDF compresses a stream twice"));
    }
    if flate_filters == 0 {
        // Other filters are for pixels. An object stream that uses one cannot be read here.
        return match is_object_stream {
            true if !stream.names(b"/Filter") => refuse_active_content(data).map(|()| 0),
            true => Err(FileFault::TooComplex
                .because("the PDF compresses its objects with an unsupported filter")),
            false => Ok(0),
        };
    }

    let mut objects = Vec::new();
    let result = decompress_with_limit(&[data], max_bytes, |piece| {
        if is_object_stream {
            objects.extend_from_slice(piece);
        }
    });

    match result {
        DecompressionOutcome::Bomb => {
            let limit = if is_object_stream {
                max_bytes
            } else {
                MAX_UNPACKED_BYTES
            };
            Err(FileFault::TooComplex
                .because(format!("the PDF unpacks to more than {limit} bytes")))
        }
        DecompressionOutcome::Broken(_) if is_object_stream => {
            Err("the PDF's object streams are damaged".into())
        }
        // Damage is tolerated in other streams, such as pixels and fonts. For them `objects` is empty.
        DecompressionOutcome::Fits(length) | DecompressionOutcome::Broken(length) => {
            refuse_active_content(&objects).map(|()| length)
        }
    }
}

/// Refuses a document with active content.
fn refuse_active_content(text: &[u8]) -> Result<(), FileRefusal> {
    for (name, _) in list_names(text) {
        if ACTIVE_CONTENT_NAMES.contains(&name.as_ref()) {
            let name = String::from_utf8_lossy(&name);
            return Err(FileFault::ActiveContent
                .because(format!("the PDF carries active content (/{name})")));
        }
    }
    Ok(())
}

/// The names in a text, each with its escapes resolved, and with the text that follows it.
fn list_names(text: &[u8]) -> impl Iterator<Item = (Cow<'_, [u8]>, &[u8])> {
    memchr::memchr_iter(b'/', text).map(|slash| {
        let rest = &text[slash + 1..];
        let length = rest
            .iter()
            .take_while(|byte| is_name_character(**byte))
            .count();
        (resolve_escapes(&rest[..length]), &rest[length..])
    })
}

/// Resolves the `#xx` escapes of names: `/J#61vaScript` is `/JavaScript`.
fn resolve_escapes(text: &[u8]) -> Cow<'_, [u8]> {
    if !text.contains(&b'#') {
        return Cow::Borrowed(text);
    }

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
    Cow::Owned(out)
}

/// True if a byte can belong to a name.
fn is_name_character(byte: u8) -> bool {
    !byte.is_ascii_whitespace() && byte != 0 && !b"()<>[]{}/%".contains(&byte)
}
