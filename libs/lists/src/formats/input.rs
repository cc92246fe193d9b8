//! The source of a list, its size limits and its character encoding.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read, Seek};
use std::panic::RefUnwindSafe;
use std::path::PathBuf;
use std::sync::Arc;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{BIG5, Encoding, GB18030, GBK, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1251};
use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};

use crate::error::ListError;
use crate::limits::MAX_BYTES;

/// Number of bytes that are used to detect the encoding.
const HEAD_BYTES: usize = 1 << 16;

/// A file that a server reads within a budget of memory.
pub trait Upload: Send + Sync + RefUnwindSafe {
    /// The whole file.
    fn bytes(&self) -> &[u8];
    /// Reserves about as much memory as the next step of the reader takes. False ends the reading with [`ListError::NoMemory`].
    fn reserve_memory(&self, bytes: usize) -> bool;
}

struct UploadBytes(Arc<dyn Upload>);

impl AsRef<[u8]> for UploadBytes {
    fn as_ref(&self) -> &[u8] {
        self.0.bytes()
    }
}

/// An upload for which a first reading has reserved the memory.
struct ReservedUpload(Arc<dyn Upload>);

impl Upload for ReservedUpload {
    fn bytes(&self) -> &[u8] {
        self.0.bytes()
    }

    fn reserve_memory(&self, _: usize) -> bool {
        true
    }
}

/// The bytes of a list, which can be read several times.
#[derive(Clone)]
pub(crate) enum ListSource {
    Path(PathBuf),
    Bytes(Arc<[u8]>),
    Upload(Arc<dyn Upload>),
}

/// Bytes that can be read from any position.
pub(crate) trait SeekableBytes: Read + Seek + Send {}
impl<T: Read + Seek + Send> SeekableBytes for T {}

impl ListSource {
    /// Opens the bytes at the beginning.
    pub(crate) fn open(&self) -> io::Result<BufReader<Box<dyn SeekableBytes>>> {
        let bytes: Box<dyn SeekableBytes> = match self {
            Self::Path(path) => Box::new(File::open(path)?),
            Self::Bytes(bytes) => Box::new(Cursor::new(bytes.clone())),
            Self::Upload(upload) => Box::new(Cursor::new(UploadBytes(upload.clone()))),
        };
        Ok(BufReader::with_capacity(HEAD_BYTES, bytes))
    }

    /// The size of the file in bytes.
    pub(crate) fn size(&self) -> io::Result<u64> {
        Ok(match self {
            Self::Path(path) => std::fs::metadata(path)?.len(),
            Self::Bytes(bytes) => bytes.len() as u64,
            Self::Upload(upload) => upload.bytes().len() as u64,
        })
    }

    /// Announces that the reader is about to take this much more memory. Only an upload can be refused.
    pub(crate) fn reserve_memory(&self, bytes: usize) -> Result<(), ListError> {
        match self {
            Self::Upload(upload) if !upload.reserve_memory(bytes) => Err(ListError::NoMemory),
            _ => Ok(()),
        }
    }

    /// The same file, for a reader that takes the memory which the first reader has freed.
    pub(crate) fn for_second_reading(&self) -> Self {
        match self {
            Self::Upload(upload) => Self::Upload(Arc::new(ReservedUpload(upload.clone()))),
            other => other.clone(),
        }
    }

    /// Rejects a file that is too large or empty.
    pub(crate) fn check_size(&self) -> Result<(), ListError> {
        match self.size()? {
            0 => Err(ListError::Empty),
            bytes if bytes > MAX_BYTES => Err(ListError::Large {
                megabytes: bytes.div_ceil(1024 * 1024),
            }),
            _ => Ok(()),
        }
    }

    /// The first 64 KiB, from which the format and the encoding are detected.
    pub(crate) fn read_first_bytes(&self) -> io::Result<Vec<u8>> {
        let mut head = Vec::with_capacity(HEAD_BYTES);
        self.open()?
            .take(HEAD_BYTES as u64)
            .read_to_end(&mut head)?;
        Ok(head)
    }

    /// The text of the bytes, decoded while it is read.
    pub(crate) fn open_decoded(&self, encoding: &'static Encoding) -> io::Result<DecodedText> {
        let mut builder = DecodeReaderBytesBuilder::new();
        Ok(builder
            .encoding(Some(encoding))
            .strip_bom(true)
            .build(self.open()?))
    }

    /// The whole text, in whichever encoding it is saved.
    pub(crate) fn read_text(&self, is_heading: fn(&str) -> bool) -> Result<String, ListError> {
        self.check_size()?;
        let statistics = self.detect_encoding_and_count_lines(is_heading)?;
        self.decode_all(statistics.encoding)
    }

    /// The whole text in a known encoding.
    pub(crate) fn decode_all(&self, encoding: &'static Encoding) -> Result<String, ListError> {
        let size = self.size()? as usize;
        self.reserve_memory(size)?;

        let mut text = String::with_capacity(size);
        self.open_decoded(encoding)?.read_to_string(&mut text)?;
        Ok(text)
    }

    /// Passes each line to `visit`. The lines of an upload are not copied, because one line may be the whole file.
    fn visit_lines(&self, mut visit: impl FnMut(&[u8])) -> io::Result<()> {
        if let Self::Upload(upload) = self {
            upload
                .bytes()
                .split_inclusive(|byte| *byte == b'\n')
                .for_each(visit);
            return Ok(());
        }

        let mut bytes = self.open()?;
        let mut line = Vec::new();
        while bytes.read_until(b'\n', &mut line)? > 0 {
            visit(&line);
            line.clear();
        }
        Ok(())
    }

    /// Reads the whole text once to detect its encoding and to count its lines. Fails for UTF-8 with a few invalid bytes.
    pub(crate) fn detect_encoding_and_count_lines(
        &self,
        is_heading: fn(&str) -> bool,
    ) -> Result<TextStatistics, ListError> {
        let head = self.read_first_bytes()?;
        let marked_encoding = Encoding::for_bom(&head).map(|(encoding, _)| encoding);
        let mut encoding = marked_encoding
            .or_else(|| detect_utf_16(&head))
            .unwrap_or(UTF_8);

        let mut utf8_counts = Utf8Counts::default();
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        let mut lines = 0;
        let mut longest_line = 0;
        self.visit_lines(|line| {
            lines += 1;
            if line.len() > longest_line {
                longest_line = line
                    .split(|byte| *byte == b'\r')
                    .map(<[u8]>::len)
                    .fold(longest_line, usize::max);
            }
            if encoding == UTF_8 && !line.is_ascii() {
                utf8_counts.count_line(lines, line);
                detector.feed(line, false);
            }
        })?;

        if let Some(line) = utf8_counts.first_invalid_line {
            // Mostly valid UTF-8 means a damaged UTF-8 file. A file in another encoding looks like UTF-8 only here and
            // there.
            if utf8_counts.valid > 2 * utf8_counts.invalid {
                return Err(ListError::Mixed { line });
            }
            detector.feed(b"", true);
            encoding = detect_code_page(&head, &detector, is_heading);
        }

        Ok(TextStatistics {
            encoding,
            lines,
            longest_line,
        })
    }
}

/// Counts the characters outside ASCII that are valid UTF-8, and the byte sequences that are not.
#[derive(Default)]
struct Utf8Counts {
    valid: usize,
    invalid: usize,
    first_invalid_line: Option<u64>,
}

impl Utf8Counts {
    /// Adds the valid and the invalid sequences of one line to the counts.
    fn count_line(&mut self, line_number: u64, line: &[u8]) {
        for chunk in line.utf8_chunks() {
            self.valid += chunk
                .valid()
                .chars()
                .filter(|character| !character.is_ascii())
                .count();
            if !chunk.invalid().is_empty() {
                self.invalid += 1;
                self.first_invalid_line.get_or_insert(line_number);
            }
        }
    }
}

/// A reader that converts the bytes of a list to UTF-8.
pub(crate) type DecodedText = DecodeReaderBytes<BufReader<Box<dyn SeekableBytes>>, Vec<u8>>;

/// Statistics of a text, collected in one pass.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TextStatistics {
    pub(crate) encoding: &'static Encoding,
    pub(crate) lines: u64,
    /// The length of the longest line in bytes.
    pub(crate) longest_line: usize,
}

/// Detects UTF-16 without a byte-order mark, in which every other byte of Latin text is zero.
fn detect_utf_16(first_bytes: &[u8]) -> Option<&'static Encoding> {
    const SAMPLE_CHARACTERS: usize = 200;
    const MIN_ZEROS: usize = 8;

    let count_zeros = |offset: usize| {
        first_bytes
            .iter()
            .skip(offset)
            .step_by(2)
            .take(SAMPLE_CHARACTERS)
            .filter(|byte| **byte == 0)
            .count()
    };

    match (count_zeros(0), count_zeros(1)) {
        (0, MIN_ZEROS..) => Some(UTF_16LE),
        (MIN_ZEROS.., 0) => Some(UTF_16BE),
        _ => None,
    }
}

/// The code page of a text that is not UTF-8: the one that XML declares, else the one in which most headings are known, else
/// the most likely one.
fn detect_code_page(
    first_bytes: &[u8],
    detector: &EncodingDetector,
    is_heading: fn(&str) -> bool,
) -> &'static Encoding {
    if let Some(encoding) = find_declared_code_page(first_bytes) {
        return encoding;
    }

    // Of several equal maxima, `max_by_key` returns the last.
    let best = [BIG5, WINDOWS_1251, GB18030]
        .into_iter()
        .map(|encoding| {
            (
                count_known_headings(first_bytes, encoding, is_heading),
                encoding,
            )
        })
        .max_by_key(|(count, _)| *count);
    // At least one known heading is needed.
    if let Some((1.., encoding)) = best {
        return encoding;
    }

    let guess = detector.guess(None, Utf8Detection::Deny);
    // GB18030 includes all of GBK.
    if guess == GBK { GB18030 } else { guess }
}

/// The code page in an XML declaration such as `<?xml version="1.0" encoding="windows-1251"?>`.
fn find_declared_code_page(first_bytes: &[u8]) -> Option<&'static Encoding> {
    let text = String::from_utf8_lossy(first_bytes);
    let (declaration, _) = text.trim_start().strip_prefix("<?xml")?.split_once("?>")?;
    let (_, rest) = declaration.split_once("encoding")?;
    let label = rest.split(['"', '\'']).nth(1)?;

    Encoding::for_label_no_replacement(label.as_bytes())
        .filter(|encoding| *encoding != UTF_8 && encoding.is_ascii_compatible())
}

/// How many known headings outside ASCII the first bytes of a file contain if they are decoded with this encoding.
fn count_known_headings(
    first_bytes: &[u8],
    encoding: &'static Encoding,
    is_heading: fn(&str) -> bool,
) -> usize {
    let (text, _) = encoding.decode_without_bom_handling(first_bytes);

    text.split(['\n', '\r', ',', ';', '\t'])
        .take(400)
        .filter(|cell| !cell.is_ascii() && is_heading(cell))
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn detect_encoding(bytes: &[u8]) -> Result<&'static str, ListError> {
        let statistics = ListSource::Bytes(bytes.into())
            .detect_encoding_and_count_lines(|text| text == "车架号" || text == "Марка")?;
        Ok(statistics.encoding.name())
    }

    #[test]
    fn encoding_is_detected_with_and_without_a_byte_order_mark() {
        let text = "车架号,品牌\nLSVTGE018N0001030,大众牌\n";
        let wide: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let latin = "vin,brand\nLSVTGE018N0001030,大众牌\nLSVTGE01XN0001031,比亚迪\n";
        let russian = "VIN;Марка;Пробег\nLSVTGE018N0001030;Лада;100\n";

        for (bytes, name) in [
            (text.as_bytes().to_vec(), "UTF-8"),
            ([b"\xff\xfe".to_vec(), wide].concat(), "UTF-16LE"),
            (
                "vin,brand,model\n"
                    .encode_utf16()
                    .flat_map(u16::to_be_bytes)
                    .collect(),
                "UTF-16BE",
            ),
            (GBK.encode(text).0.into_owned(), "gb18030"),
            (GBK.encode(latin).0.into_owned(), "gb18030"),
            (WINDOWS_1251.encode(russian).0.into_owned(), "windows-1251"),
        ] {
            assert_eq!(detect_encoding(&bytes).unwrap(), name);
        }
    }

    #[test]
    fn invalid_byte_in_utf_8_is_reported_with_its_line() {
        let text = [
            b"vin,brand\n".as_slice(),
            "x,大众牌\n".as_bytes(),
            b"y,Citro\xebn\n",
        ]
        .concat();
        assert!(matches!(
            detect_encoding(&text),
            Err(ListError::Mixed { line: 3 })
        ));
    }

    #[test]
    fn oversized_and_empty_files_are_refused() {
        let large = ListSource::Bytes(vec![b'x'; MAX_BYTES as usize + 1].into());
        assert!(matches!(
            large.check_size(),
            Err(ListError::Large { megabytes: 51 })
        ));
        assert!(matches!(
            ListSource::Bytes([].into()).check_size(),
            Err(ListError::Empty)
        ));
    }
}
