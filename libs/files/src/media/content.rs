//! Recognises files that can document nothing: blank ones, and this program's own prints. It reads no text.

mod pdf_pictures;

use image::GrayImage;

use super::MediaType;
use super::pdf::{Cipher, Streams, find, resolve_reference};
use crate::pictures::decode_scan;

/// Longest side of the copy that is searched for marks. Averaging removes a scanner's noise, and print stays visible.
const THUMBNAIL_SIDE: u32 = 512;
/// Neighbouring pixels that differ by more (of 255) form an edge. A shadow on blank paper has none.
const MIN_EDGE_CONTRAST: u8 = 16;
/// A picture with fewer edges shows dust at most. One short line of print has some hundred.
const MIN_EDGES: usize = 64;

/// The commands of a blank page are shorter.
const MAX_BLANK_PAGE_BYTES: usize = 64 * 1024;
/// An empty stream is not longer when it is packed.
const MAX_EMPTY_STREAM_BYTES: usize = 20;
/// Further pictures of a PDF are not looked at, which limits the time to decode them.
const MAX_DECODED_PICTURES: usize = 4;

/// The first bytes that our PDF writer gives a file. A program that saves it again writes its own.
const OWN_HEADER: &[u8] = b"%PDF-1.7\n%\x80\x80\x80\x80\n";
/// The producer of our PDFs, and the font of certificates up to version 0.4.0.
const OWN_MARKS: [&[u8]; 2] = [b"/Producer (Tongguan)", b"/TGCERT+"];

/// The class of a file's content. Classifying a file reads none of its text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileContent {
    /// The file has no visible text, figure or picture.
    Blank,
    /// This program wrote the file, and nobody has added a seal or a signature.
    OwnPrint,
    /// The file shows something else.
    Unread,
    /// Nothing was seen in the file, but not all of it could be decoded. A HEIC photograph is such a file.
    Unseen,
}

/// Classifies a file that [`inspect`](super::inspect) has accepted. Decodes pictures, so it can take a second.
pub fn classify_content(bytes: &[u8], media: MediaType) -> FileContent {
    let is_blank = match media {
        MediaType::Pdf if is_own_print(bytes) => return FileContent::OwnPrint,
        MediaType::Pdf => is_blank_pdf(bytes),
        MediaType::Jpeg | MediaType::Png => is_blank_picture(bytes, media),
        MediaType::Heic | MediaType::Ofd => None,
    };
    match is_blank {
        Some(true) => FileContent::Blank,
        Some(false) => FileContent::Unread,
        None => FileContent::Unseen,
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

/// `None` if the picture cannot be decoded.
fn is_blank_picture(bytes: &[u8], media: MediaType) -> Option<bool> {
    let thumbnail = decode_scan(bytes, media, THUMBNAIL_SIDE).ok()?;
    Some(count_edges(&thumbnail.into_luma8()) < MIN_EDGES)
}

/// Counts the pixels that differ clearly from their right or lower neighbour.
fn count_edges(picture: &GrayImage) -> usize {
    let width = picture.width() as usize;
    let brightness = picture.as_raw();

    let differs = |index: usize, other: usize| {
        brightness
            .get(other)
            .is_some_and(|other| other.abs_diff(brightness[index]) > MIN_EDGE_CONTRAST)
    };
    (0..brightness.len())
        .filter(|&index| {
            let has_right_neighbour = (index + 1) % width != 0;
            has_right_neighbour && differs(index, index + 1) || differs(index, index + width)
        })
        .count()
}

/// True if no stream of a PDF draws text, a figure or a picture that shows something. `None` if
/// nothing was seen, but a stream could not be decoded.
fn is_blank_pdf(bytes: &[u8]) -> Option<bool> {
    // Objects, cross-references, metadata, fonts and colour profiles draw nothing by themselves.
    const INVISIBLE_KINDS: [&[u8]; 6] = [
        b"/ObjStm",
        b"/XRef",
        b"/Metadata",
        b"/Length1",
        b"Type1C",
        b"/N ",
    ];

    let cipher = Cipher::of_document(bytes).ok()?;
    let mut pictures = 0;
    let blank_streams = Streams::of(bytes).map(|stream| {
        let stream = stream.ok()?;
        let is_picture = stream.names(b"/Width") && stream.names(b"/Height");
        if !is_picture && INVISIBLE_KINDS.iter().any(|kind| stream.names(kind)) {
            return Some(true);
        }
        if is_picture {
            pictures += 1;
            if pictures > MAX_DECODED_PICTURES {
                return None;
            }
        }

        let mut dictionary = stream.parse_dictionary()?;
        if is_picture {
            resolve_picture_entries(bytes, &mut dictionary);
        }
        let parsed = lopdf::Stream::new(dictionary, cipher.decrypt(&stream).into_owned());
        // The library takes a filter that it cannot name for none.
        if parsed.dict.has(b"Filter") && parsed.filters().is_err() {
            return None;
        }
        if is_picture {
            return pdf_pictures::is_blank(&parsed);
        }

        let Ok(commands) = parsed.get_plain_content_with_limit(MAX_BLANK_PAGE_BYTES) else {
            return Some(false);
        };
        // The library returns no bytes for a stream that it cannot unpack.
        let is_unpacked = !commands.is_empty() || parsed.content.len() <= MAX_EMPTY_STREAM_BYTES;
        is_unpacked.then(|| !draws_something(&commands))
    });

    let mut is_all_seen = true;
    for is_blank in blank_streams {
        match is_blank {
            Some(true) => {}
            Some(false) => return Some(false),
            None => is_all_seen = false,
        }
    }
    is_all_seen.then_some(true)
}

/// A scanner writes the height of a picture after its pixels, as an object of its own.
fn resolve_picture_entries(bytes: &[u8], dictionary: &mut lopdf::Dictionary) {
    for key in ["Width", "Height", "Filter", "DecodeParms", "ColorSpace"] {
        if let Ok(value) = dictionary.get_mut(key.as_bytes())
            && let Some(resolved) = resolve_reference(bytes, value.clone())
        {
            *value = resolved;
        }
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
    use std::io::Cursor;

    use image::{ImageFormat, Luma};

    use super::*;
    use crate::media::tests::compress;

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
                stream_object("/Filter /LZWDecode", b"commands that cannot be unpacked"),
                FileContent::Unseen,
            ),
        ] {
            assert_eq!(classify_pdf(b"%PDF-1.4\n", &objects, b""), expected);
        }
    }

    #[test]
    fn clean_lossless_page_is_blank_only_without_print() {
        for (printed_pixels, expected) in [(0, FileContent::Blank), (300, FileContent::Unread)] {
            let page = GrayImage::from_fn(1240, 1754, |x, y| {
                let is_ink = (100..120).contains(&y) && x < printed_pixels && x % 12 < 4;
                Luma([if is_ink { 0 } else { 255 }])
            });
            let picture = stream_object(
                "/Width 1240 /Height 1754 /BitsPerComponent 8 /ColorSpace /DeviceGray /Filter /FlateDecode",
                &compress(&page),
            );

            assert_eq!(classify_pdf(b"%PDF-1.4\n", &picture, b""), expected);
        }
    }

    #[test]
    fn black_and_white_scan_is_blank_only_without_print() {
        for (printed_pixels, expected) in [(0, FileContent::Blank), (300, FileContent::Unread)] {
            let mut encoder = fax::encoder::Encoder::new(fax::VecWriter::new());
            for y in 0..840 {
                let is_ink = |x| (100..120).contains(&y) && x < printed_pixels && x % 12 < 4;
                let line = (0..600).map(|x| {
                    if is_ink(x) {
                        fax::Color::Black
                    } else {
                        fax::Color::White
                    }
                });
                encoder.encode_line(line, 600).unwrap();
            }
            let picture = stream_object(
                "/Width 600 /Height 840 /Filter [/CCITTFaxDecode] /DecodeParms [<< /K -1 /Columns 600 >>]",
                &encoder.finish().unwrap().finish(),
            );

            assert_eq!(classify_pdf(b"%PDF-1.4\n", &picture, b""), expected);
        }
    }

    #[test]
    fn empty_page_under_two_filters_is_blank() {
        // `BT /F1 12 Tf ET`, deflated and then written in base 85.
        let page = stream_object(
            "/Filter [/ASCII85Decode /FlateDecode]",
            b"Garg^;:'MC<%p.,#Y@s6%06GIK`cA~>",
        );

        assert_eq!(classify_pdf(b"%PDF-1.4\n", &page, b""), FileContent::Blank);
    }

    #[test]
    fn references_and_colour_profiles_neither_hide_print_nor_feign_it() {
        let scan = |page: GrayImage| {
            let dictionary = "/Width 600 /Height 6 0 R /BitsPerComponent 8 /ColorSpace [/ICCBased 7 0 R] /Filter /FlateDecode";
            [
                &stream_object(dictionary, &compress(&page))[..],
                b"6 0 obj 840 endobj\n",
            ]
            .concat()
        };
        let mut printed = GrayImage::from_fn(600, 840, |x, y| {
            Luma([if y % 40 < 12 && x % 12 < 4 { 20 } else { 250 }])
        });
        printed[(0, 0)] = Luma([144]);

        for (objects, expected) in [
            (scan(printed), FileContent::Unread),
            (
                scan(GrayImage::from_pixel(600, 840, Luma([255]))),
                FileContent::Blank,
            ),
            (
                stream_object("/Filter 5 0 R", &compress(TEXT)),
                FileContent::Unseen,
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
