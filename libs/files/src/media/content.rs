//! Recognises files that can document nothing: blank ones, and this program's own prints. It reads no text.
//!
//! A file that cannot be looked into, such as a HEIC photograph, counts as showing something.

use std::io::Cursor;
use std::sync::{Mutex, PoisonError};

use image::{GrayAlphaImage, ImageFormat, ImageReader, Limits};

use super::MediaType;
use super::pdf::{Stream, Streams, find};
use super::unpack::{DecompressionOutcome, decompress_with_limit};

/// Most memory for one decoded picture, in bytes.
const MAX_DECODED_BYTES: u64 = 256 * 1024 * 1024;
/// Longest side of the copy that is searched for marks. Averaging removes a scanner's noise, and print stays visible.
const THUMBNAIL_SIDE: u32 = 512;
/// Neighbouring pixels that differ by more (of 255) form an edge. A shadow on blank paper has none.
const MIN_EDGE_CONTRAST: u8 = 16;
/// A picture with fewer edges shows dust at most. One short line of print has some hundred.
const MIN_EDGES: usize = 64;

/// Unpacked pixels that are this many times larger than their stream have one colour. A scanned page stays far below.
const MIN_BLANK_COMPRESSION_RATIO: u64 = 500;
/// The commands of a blank page are shorter.
const MAX_BLANK_PAGE_BYTES: u64 = 64 * 1024;
/// A PDF with more pictures is taken to show something, which limits the time to decode them.
const MAX_DECODED_PICTURES: usize = 4;

/// The first bytes that our PDF writer gives a file. A program that saves it again writes its own.
const OWN_HEADER: &[u8] = b"%PDF-1.7\n%\x80\x80\x80\x80\n";
/// The producer of our papers and reports, and the font of our certificates.
const OWN_MARKS: [&[u8]; 2] = [b"/Producer (Tongguan)", b"/TGCERT+"];

/// Held while a picture is decoded, so that concurrent uploads need the memory of one.
static DECODER: Mutex<()> = Mutex::new(());

/// The class of a file's content. Classifying a file reads none of its text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileContent {
    /// The file has no visible text, figure or picture.
    Blank,
    /// This program wrote the file, and nobody has added a seal or a signature.
    OwnPrint,
    /// The file has other content, or cannot be decoded.
    Unread,
}

/// Classifies a file that [`inspect`](super::inspect) has accepted. Decodes pictures, so it can take a second.
pub fn classify_content(bytes: &[u8], media: MediaType) -> FileContent {
    let is_blank = match media {
        MediaType::Pdf if is_own_print(bytes) => return FileContent::OwnPrint,
        MediaType::Pdf => is_blank_pdf(bytes),
        MediaType::Jpeg => is_blank_picture(bytes, ImageFormat::Jpeg),
        MediaType::Png => is_blank_picture(bytes, ImageFormat::Png),
        MediaType::Heic => false,
    };
    if is_blank {
        FileContent::Blank
    } else {
        FileContent::Unread
    }
}

/// An electronic seal is appended as a further revision, which has the stream of its picture.
fn is_own_print(bytes: &[u8]) -> bool {
    if !bytes.starts_with(OWN_HEADER) || OWN_MARKS.iter().all(|mark| find(bytes, mark).is_none()) {
        return false;
    }

    let later_revisions = find(bytes, b"\nstartxref").map_or(&[][..], |end| &bytes[end..]);
    Streams::of(later_revisions).next().is_none() && find(later_revisions, b"/ByteRange").is_none()
}

fn is_blank_picture(bytes: &[u8], format: ImageFormat) -> bool {
    decode_thumbnail(bytes, format).is_some_and(|thumbnail| count_edges(&thumbnail) < MIN_EDGES)
}

fn decode_thumbnail(bytes: &[u8], format: ImageFormat) -> Option<GrayAlphaImage> {
    let mut limits = Limits::default();
    limits.max_alloc = Some(MAX_DECODED_BYTES);
    let mut reader = ImageReader::with_format(Cursor::new(bytes), format);
    reader.limits(limits);

    let _decoder = DECODER.lock().unwrap_or_else(PoisonError::into_inner);
    let mut picture = reader.decode().ok()?;
    if picture.width().max(picture.height()) > THUMBNAIL_SIDE {
        picture = picture.thumbnail(THUMBNAIL_SIDE, THUMBNAIL_SIDE);
    }
    Some(picture.into_luma_alpha8())
}

/// Counts the pixels that differ clearly from their right or lower neighbour, as they look on white paper.
fn count_edges(picture: &GrayAlphaImage) -> usize {
    let width = picture.width() as usize;
    let darkness: Vec<u8> = picture
        .pixels()
        .map(|pixel| {
            let [brightness, opacity] = pixel.0.map(u16::from);
            ((255 - brightness) * opacity / 255) as u8
        })
        .collect();

    let differs = |index: usize, other: usize| {
        darkness
            .get(other)
            .is_some_and(|other| other.abs_diff(darkness[index]) > MIN_EDGE_CONTRAST)
    };
    (0..darkness.len())
        .filter(|&index| {
            let has_right_neighbour = (index + 1) % width != 0;
            has_right_neighbour && differs(index, index + 1) || differs(index, index + width)
        })
        .count()
}

/// True if no stream of a PDF draws text, a figure or a picture that shows something.
fn is_blank_pdf(bytes: &[u8]) -> bool {
    let mut pictures = 0;
    Streams::of(bytes).all(|stream| {
        let Ok(stream) = stream else {
            return false;
        };
        if stream.names(b"/Width") && stream.names(b"/Height") {
            pictures += 1;
            return pictures <= MAX_DECODED_PICTURES && stream.is_blank_picture();
        }

        // Objects, cross-references, metadata, fonts and colour profiles draw nothing by themselves.
        let kinds: [&[u8]; 6] = [
            b"/ObjStm",
            b"/XRef",
            b"/Metadata",
            b"/Length1",
            b"Type1C",
            b"/N ",
        ];
        kinds.iter().any(|kind| stream.names(kind)) || stream.is_blank_page()
    })
}

impl Stream<'_> {
    fn names(&self, name: &[u8]) -> bool {
        find(&self.dictionary, name).is_some()
    }

    fn is_blank_picture(&self) -> bool {
        if self.names(b"/DCTDecode") {
            return is_blank_picture(self.data, ImageFormat::Jpeg);
        }

        let max_bytes = self.data.len() as u64 * MIN_BLANK_COMPRESSION_RATIO;
        self.names(b"/FlateDecode")
            && decompress_with_limit(&[self.data], max_bytes, |_| {}) == DecompressionOutcome::Bomb
    }

    fn is_blank_page(&self) -> bool {
        if !self.names(b"/Filter") {
            return !draws_something(self.data);
        }

        let mut commands = Vec::new();
        let outcome = decompress_with_limit(&[self.data], MAX_BLANK_PAGE_BYTES, |piece| {
            commands.extend_from_slice(piece);
        });
        matches!(outcome, DecompressionOutcome::Fits(_)) && !draws_something(&commands)
    }
}

/// True if the commands of a page show text or an inline picture, or paint more than a background.
fn draws_something(commands: &[u8]) -> bool {
    let mut painted_paths = 0;
    for word in commands.split(|byte| byte.is_ascii_whitespace() || b")>]".contains(byte)) {
        match word {
            b"Tj" | b"TJ" | b"'" | b"\"" | b"BI" | b"sh" => return true,
            b"f" | b"F" | b"f*" | b"S" | b"s" | b"B" | b"B*" | b"b" | b"b*" => painted_paths += 1,
            _ => {}
        }
    }
    painted_paths > 1
}

#[cfg(test)]
mod tests {
    use image::{GrayImage, Luma};

    use super::*;

    const TEXT: &[u8] = b"BT /F1 12 Tf (Registration)Tj ET";

    /// A sheet that a shadow darkens towards its foot, with this many words on it.
    fn photographed_sheet(words: u32, format: ImageFormat) -> Vec<u8> {
        let sheet = GrayImage::from_fn(600, 840, |x, y| {
            let is_in_word = (100..112).contains(&y) && x >= 60 && (x - 60) / 60 < words;
            if is_in_word && x % 6 < 2 {
                Luma([40])
            } else {
                Luma([250 - (y / 12) as u8])
            }
        });
        let mut bytes = Cursor::new(Vec::new());
        sheet.write_to(&mut bytes, format).unwrap();
        bytes.into_inner()
    }

    fn stream_object(dictionary: &str, data: &[u8]) -> Vec<u8> {
        [
            format!("4 0 obj << {dictionary} >>\nstream\n").as_bytes(),
            data,
            b"\nendstream\nendobj\n",
        ]
        .concat()
    }

    fn classify_pdf(header: &[u8], objects: &[u8], revision: &[u8]) -> FileContent {
        let bytes = [header, objects, b"startxref\n9\n%%EOF\n", revision].concat();
        classify_content(&bytes, MediaType::Pdf)
    }

    #[test]
    fn picture_of_an_empty_sheet_is_blank_and_one_word_is_not() {
        for (format, media) in [
            (ImageFormat::Png, MediaType::Png),
            (ImageFormat::Jpeg, MediaType::Jpeg),
        ] {
            assert_eq!(
                classify_content(&photographed_sheet(0, format), media),
                FileContent::Blank
            );
            assert_eq!(
                classify_content(&photographed_sheet(1, format), media),
                FileContent::Unread
            );
        }
    }

    #[test]
    fn pdf_is_blank_unless_it_draws_text_or_a_picture_with_marks() {
        let scan = |words| {
            let picture = photographed_sheet(words, ImageFormat::Jpeg);
            let picture = stream_object("/Width 600 /Height 840 /Filter /DCTDecode", &picture);
            [
                picture,
                stream_object("", b"q 595 0 0 842 0 0 cm /Im1 Do Q"),
            ]
            .concat()
        };

        for (objects, expected) in [
            (Vec::new(), FileContent::Blank),
            (
                stream_object("", b"1 g 0 0 595 842 re f"),
                FileContent::Blank,
            ),
            (scan(0), FileContent::Blank),
            (scan(3), FileContent::Unread),
            (stream_object("", TEXT), FileContent::Unread),
            (
                stream_object("/Filter /LZWDecode", b"unknown"),
                FileContent::Unread,
            ),
        ] {
            assert_eq!(classify_pdf(b"%PDF-1.4\n", &objects, b""), expected);
        }
    }

    #[test]
    fn own_print_is_recognised_until_somebody_seals_it() {
        let print = [
            b"1 0 obj << /Producer (Tongguan) >> endobj\n".to_vec(),
            stream_object("", TEXT),
        ]
        .concat();
        let seal = stream_object("/Width 1 /Height 1", b"red");

        assert_eq!(classify_pdf(OWN_HEADER, &print, b""), FileContent::OwnPrint);
        assert_eq!(
            classify_pdf(OWN_HEADER, &print, b"\n\n"),
            FileContent::OwnPrint
        );
        assert_eq!(classify_pdf(OWN_HEADER, &print, &seal), FileContent::Unread);
        assert_eq!(
            classify_pdf(b"%PDF-1.6\n", &print, b""),
            FileContent::Unread
        );
    }
}
