//! Extracts the text of a paper's PDF as a reader does: from the page contents, through each font's map to Unicode.

use std::collections::BTreeMap;
use std::io::Read as _;

use flate2::read::ZlibDecoder;

/// The lines of all pages, in the order in which they are drawn.
pub(crate) fn extract_lines(pdf: &[u8]) -> Vec<String> {
    let streams = read_streams(pdf);
    let maps: BTreeMap<String, BTreeMap<u16, String>> = streams
        .iter()
        .filter_map(|stream| read_unicode_map(stream))
        .collect();

    let mut lines = Vec::new();
    for page in streams
        .iter()
        .filter(|stream| find(stream, b"\nBT\n").is_some())
    {
        let mut font = String::new();
        for operation in page.split(|byte| *byte == b'\n') {
            if operation == b"BT" {
                lines.push(String::new());
            } else if operation.ends_with(b" Tf") {
                String::from_utf8_lossy(&operation[1..])
                    .split(' ')
                    .next()
                    .unwrap()
                    .clone_into(&mut font);
            } else if let Some(string) = operation.strip_suffix(b" Tj") {
                for code in read_string(string).chunks(2) {
                    let map = &maps[&font];
                    let character = &map[&u16::from_be_bytes([code[0], code[1]])];
                    lines.last_mut().unwrap().push_str(character);
                }
            }
        }
    }
    lines
}

/// True if the lines contain the text, wherever it was broken.
pub(crate) fn contains_text(lines: &[String], text: &str) -> bool {
    let without_spaces = |text: &str| text.split_whitespace().collect::<String>();
    without_spaces(&lines.concat()).contains(&without_spaces(text))
}

fn find(bytes: &[u8], pattern: &[u8]) -> Option<usize> {
    bytes
        .windows(pattern.len())
        .position(|window| window == pattern)
}

/// The streams of a PDF, unpacked.
fn read_streams(pdf: &[u8]) -> Vec<Vec<u8>> {
    const START: &[u8] = b">>\nstream\n";

    let mut streams = Vec::new();
    let mut rest = pdf;
    while let Some(start) = find(rest, START) {
        rest = &rest[start + START.len()..];
        let (stream, after) = rest.split_at(find(rest, b"\nendstream").unwrap());
        rest = after;

        let mut unpacked = Vec::new();
        let is_packed = ZlibDecoder::new(stream).read_to_end(&mut unpacked).is_ok();
        streams.push(if is_packed { unpacked } else { stream.to_vec() });
    }
    streams
}

/// The name of a font and its characters by code; `None` if the stream is no such map.
fn read_unicode_map(stream: &[u8]) -> Option<(String, BTreeMap<u16, String>)> {
    let text = std::str::from_utf8(stream).ok()?;
    let name = text.split_once("/CMapName /")?.1.split(' ').next()?;

    let pairs = text.split_once("endcodespacerange")?.1.lines();
    let characters = pairs
        .filter_map(|line| line.strip_prefix('<')?.strip_suffix('>')?.split_once("> <"))
        .map(|(code, utf16)| {
            let units: Vec<u16> = read_hex(utf16.as_bytes())
                .chunks(2)
                .map(|pair| u16::from_be_bytes([pair[0], pair[1]]))
                .collect();
            (
                u16::from_str_radix(code, 16).unwrap(),
                String::from_utf16(&units).unwrap(),
            )
        })
        .collect();
    Some((name.to_owned(), characters))
}

fn read_hex(digits: &[u8]) -> Vec<u8> {
    digits
        .chunks(2)
        .map(|pair| u8::from_str_radix(&String::from_utf8_lossy(pair), 16).unwrap())
        .collect()
}

/// Reads a hexadecimal or a literal string (ISO 32000, 7.3.4).
fn read_string(string: &[u8]) -> Vec<u8> {
    let inner = &string[1..string.len() - 1];
    if string[0] == b'<' {
        return read_hex(inner);
    }

    let mut bytes = Vec::new();
    let mut rest = inner.iter().copied();
    while let Some(byte) = rest.next() {
        if byte != b'\\' {
            bytes.push(byte);
            continue;
        }
        bytes.push(match rest.next().unwrap() {
            b'n' => b'\n',
            b'r' => b'\r',
            b't' => b'\t',
            b'b' => 0x08,
            b'f' => 0x0c,
            first @ b'0'..=b'7' => {
                let digits = [first, rest.next().unwrap(), rest.next().unwrap()];
                digits
                    .iter()
                    .fold(0, |value, digit| value << 3 | (digit - b'0'))
            }
            other => other,
        });
    }
    bytes
}
