//! Sets text in the PDFs of certificates and papers, with fonts that are part of the program.

mod arabic;
mod glyphs;
mod lines;

use std::io::{self, Read as _};

pub use arabic::is_right_to_left;
use flate2::Compression;
use flate2::read::ZlibEncoder;
pub use glyphs::{Fonts, find_unprintable_characters};
pub use lines::{is_full_width, split_words, wrap_text};

/// Packs a stream for the filter `FlateDecode`.
pub fn compress(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut compressed = Vec::new();
    ZlibEncoder::new(bytes, Compression::default()).read_to_end(&mut compressed)?;
    Ok(compressed)
}
