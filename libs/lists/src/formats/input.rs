//! The source of a list, its size limits and its text.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, BufReader, Cursor, Read, Seek};
use std::panic::RefUnwindSafe;
use std::path::PathBuf;
use std::sync::Arc;

use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};
use tongguan_text::Encoding;

use crate::error::ListError;
use crate::formats::encoding::ListEncoding;
use crate::limits::MAX_BYTES;

/// Number of bytes that are used to detect the format.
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

    /// The first 64 KiB, from which the format is detected.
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
    pub(crate) fn read_text(&self) -> Result<String, ListError> {
        self.check_size()?;
        self.decode_all(ListEncoding::of(&self.read_bytes()?, None)?.encoding)
    }

    /// The whole text in a known encoding.
    pub(crate) fn decode_all(&self, encoding: &'static Encoding) -> Result<String, ListError> {
        let size = self.size()? as usize;
        self.reserve_memory(size)?;

        let mut text = String::with_capacity(size);
        self.open_decoded(encoding)?.read_to_string(&mut text)?;
        Ok(text)
    }

    /// The whole file. An upload is not copied.
    fn read_bytes(&self) -> io::Result<Cow<'_, [u8]>> {
        Ok(match self {
            Self::Path(path) => std::fs::read(path)?.into(),
            Self::Bytes(bytes) => Cow::Borrowed(bytes),
            Self::Upload(upload) => upload.bytes().into(),
        })
    }

    /// Finds the encoding of a text, and counts its lines.
    pub(crate) fn survey_text(
        &self,
        stated: Option<&'static Encoding>,
    ) -> Result<TextStatistics, ListError> {
        let bytes = self.read_bytes()?;
        let ListEncoding {
            encoding,
            is_guessed,
        } = ListEncoding::of(&bytes, stated)?;
        let lines = bytes.split(|byte| matches!(byte, b'\n' | b'\r'));

        Ok(TextStatistics {
            encoding,
            is_guessed,
            lines: bytes.split_inclusive(|byte| *byte == b'\n').count() as u64,
            longest_line: lines.map(<[u8]>::len).max().unwrap_or_default(),
        })
    }
}

/// A reader that converts the bytes of a list to UTF-8.
pub(crate) type DecodedText = DecodeReaderBytes<BufReader<Box<dyn SeekableBytes>>, Vec<u8>>;

/// The encoding and the size of a text.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TextStatistics {
    pub(crate) encoding: &'static Encoding,
    /// True for a code page that nobody has stated.
    pub(crate) is_guessed: bool,
    pub(crate) lines: u64,
    /// The length of the longest line in bytes.
    pub(crate) longest_line: usize,
}

#[cfg(test)]
mod tests {
    use super::*;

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
