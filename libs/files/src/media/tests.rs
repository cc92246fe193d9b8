//! Tests with valid files, and with files that are not what they claim to be.

mod documents;

use std::io::Write as _;

use flate2::Compression;
use flate2::write::ZlibEncoder;

use super::*;

pub(super) fn compress(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn png_chunk(kind: &[u8], body: &[u8]) -> Vec<u8> {
    let length = (body.len() as u32).to_be_bytes();
    [&length, kind, body, &[0; 4]].concat()
}

/// A grey PNG with 8 bits per pixel, further chunks and a tail.
fn png_of(width: u32, height: u32, chunks: &[Vec<u8>], data: &[u8], tail: &[u8]) -> Vec<u8> {
    let head = [
        &width.to_be_bytes()[..],
        &height.to_be_bytes(),
        &[8, 0, 0, 0, 0],
    ]
    .concat();
    let mut bytes = b"\x89PNG\r\n\x1a\n".to_vec();
    bytes.extend(png_chunk(b"IHDR", &head));
    bytes.extend(chunks.concat());
    bytes.extend(png_chunk(b"IDAT", data));
    bytes.extend(png_chunk(b"IEND", b""));
    bytes.extend(tail);
    bytes
}

fn sample_png(tail: &[u8]) -> Vec<u8> {
    png_of(2, 2, &[], &compress(&[0; 6]), tail)
}

fn frame_header(width: u16, height: u16) -> Vec<u8> {
    let mut bytes = vec![0xFF, 0xC0, 0, 11, 8];
    bytes.extend(height.to_be_bytes());
    bytes.extend(width.to_be_bytes());
    bytes.extend([1, 1, 0x11, 0]);
    bytes
}

const SCAN: &[u8] = &[0xFF, 0xDA, 0, 8, 1, 1, 0, 0, 63, 0];

/// A JPEG with a valid structure, `inside` as a comment and `pixels` as its data.
fn jpeg_of(inside: &[u8], pixels: &[u8]) -> Vec<u8> {
    let length = (inside.len() as u16 + 2).to_be_bytes();
    let comment = [&[0xFF, 0xFE], &length[..], inside].concat();
    let start: &[u8] = &[0xFF, 0xD8];
    [
        start,
        &comment,
        &frame_header(64, 48),
        SCAN,
        pixels,
        &[0xFF, 0xD9],
    ]
    .concat()
}

fn sample_jpeg(inside: &[u8]) -> Vec<u8> {
    jpeg_of(inside, b"pixels \xFF\x00 and \xFF\xD0 more")
}

fn sample_pdf(body: &[u8]) -> Vec<u8> {
    [b"%PDF-1.7\n", body, b"\nstartxref\n9\n%%EOF\n"].concat()
}

fn pdf_with_stream(dictionary: &str, data: &[u8]) -> Vec<u8> {
    let head = format!("1 0 obj << {dictionary} /Length {} >> stream\n", data.len());
    sample_pdf(&[head.as_bytes(), data, b"\nendstream endobj"].concat())
}

fn rejection_message(bytes: &[u8], media: MediaType) -> String {
    inspect(bytes, media).unwrap_err().message
}

#[test]
fn valid_files_are_accepted() {
    assert_eq!(inspect(&sample_png(b""), MediaType::Png), Ok(()));
    let chance = b"pixels PK\x03\x04 PK\x05\x06 <htm by chance";
    assert_eq!(
        inspect(&jpeg_of(b"a comment", chance), MediaType::Jpeg),
        Ok(())
    );
    assert_eq!(
        inspect(
            &sample_pdf(b"1 0 obj << /Type /Catalog >> endobj"),
            MediaType::Pdf
        ),
        Ok(())
    );
    let text = pdf_with_stream(
        "/Filter /FlateDecode",
        &compress(b"(/JavaScript is a word on this page) Tj"),
    );
    assert_eq!(inspect(&text, MediaType::Pdf), Ok(()));
    assert_eq!(
        inspect(
            &pdf_with_stream("/Filter /DCTDecode", b"\xFF\xD8 /JS "),
            MediaType::Pdf
        ),
        Ok(())
    );
}

#[test]
fn wrong_media_type_is_refused_and_the_error_names_the_real_type() {
    assert_eq!(
        rejection_message(&sample_png(b""), MediaType::Jpeg),
        "the bytes are image/png, not image/jpeg"
    );
    assert!(inspect(b"MZ executable", MediaType::Pdf).is_err());
    assert!(inspect(b"", MediaType::Png).is_err());
}

#[test]
fn polyglot_file_is_refused() {
    let mut zip = b"PK\x05\x06".to_vec();
    zip.extend([0; 16]);
    zip.extend(2_u16.to_le_bytes());
    assert!(
        rejection_message(&jpeg_of(b"", &zip), MediaType::Jpeg).contains("ZIP"),
        "its comment hides the marker"
    );

    for (inside, what) in [
        (&b"<ScRiPt>alert(1)"[..], "HTML"),
        (b"<html lang=en>", "HTML"),
        (b"<?php system(1)", "PHP"),
        (b"%PDF-1.4 ...", "PDF"),
        (b"Rar!\x1a\x07\x00", "RAR"),
    ] {
        assert!(
            rejection_message(&sample_jpeg(inside), MediaType::Jpeg).contains(what),
            "{what}"
        );
    }

    assert!(rejection_message(&sample_png(b"tail"), MediaType::Png).contains("follows"));
    let film = [sample_jpeg(b""), b"ftypmp42 a film".to_vec()].concat();
    assert!(rejection_message(&film, MediaType::Jpeg).contains("follows"));
    let marked = [film, vec![0xFF, 0xD9]].concat();
    assert!(
        rejection_message(&marked, MediaType::Jpeg).contains("follows"),
        "a second end marker hides nothing"
    );
    assert!(inspect(&sample_pdf(b"<html>"), MediaType::Pdf).is_err());
}

/// A JPEG whose index declares another picture of `size` bytes after it.
fn jpeg_with_index(size: usize, little: bool) -> Vec<u8> {
    let number = |value: usize, length: usize| {
        let mut bytes = value.to_le_bytes()[..length].to_vec();
        if !little {
            bytes.reverse();
        }
        bytes
    };

    let plain = sample_jpeg(b"");
    // The index has 66 bytes and follows two bytes of the picture, four of the segment, and its name.
    let behind = plain.len() - 2 + 66;
    let start: &[u8] = if little { b"II*\0" } else { b"MM\0*" };
    let index = [
        start,
        &number(8, 4),
        &number(1, 2),
        &[
            number(0xB002, 2),
            number(7, 2),
            number(32, 4),
            number(26, 4),
        ]
        .concat(),
        &number(0, 4),
        &[number(0, 4), number(9, 4), number(0, 8)].concat(),
        &[
            number(0, 4),
            number(size, 4),
            number(behind, 4),
            number(0, 4),
        ]
        .concat(),
        &[0; 8],
    ]
    .concat();

    assert_eq!(index.len(), 66);
    let head = [&[0xFF, 0xD8, 0xFF, 0xE2, 0, 72][..], b"MPF\0"].concat();
    [&head, &index, &plain[2..]].concat()
}

#[test]
fn second_picture_in_a_jpeg_is_accepted_only_if_its_mpf_index_lists_it() {
    let light = sample_jpeg(b"a map of light");
    for little in [true, false] {
        let first = jpeg_with_index(light.len(), little);
        let whole = [&first[..], &light].concat();
        assert_eq!(inspect(&whole, MediaType::Jpeg), Ok(()));

        let mut checker = UploadStreamChecker::new(MediaType::Jpeg);
        for length in 1..=whole.len() {
            checker.check(&whole[..length]).unwrap();
        }

        let more = [&whole[..], b"x"].concat();
        assert!(
            checker
                .check(&more)
                .unwrap_err()
                .message
                .contains("follows")
        );
        for (behind, why) in [
            (vec![b'x'; light.len()], "a film"),
            ([&light[1..], b"x"].concat(), "between the pictures"),
            (light[..light.len() - 1].to_vec(), "cut off"),
            ([&light[..], b"x"].concat(), "not declared"),
        ] {
            let file = [&first[..], &behind].concat();
            assert!(inspect(&file, MediaType::Jpeg).is_err(), "{why}");
        }
    }

    let undeclared = [light.clone(), light].concat();
    assert!(rejection_message(&undeclared, MediaType::Jpeg).contains("save a copy"));
}

#[test]
fn jpeg_trailer_is_not_counted() {
    // The end marker inside the segment stands for that of a thumbnail.
    let picture = sample_jpeg(b"\xFF\xD9");
    let file = [&picture[..], b"SEFT\xFF\xD9"].concat();

    assert_eq!(len_without_jpeg_trailer(&file), picture.len());
}

#[test]
fn second_picture_is_a_trailer_only_if_it_would_be_refused() {
    let gain_map = sample_jpeg(b"a gain map");
    let first = jpeg_with_index(gain_map.len(), true);
    let both = [&first[..], &gain_map].concat();

    for (file, expected) in [
        (both.clone(), &both),
        ([&both[..], b"ftypmp42 a film"].concat(), &both),
        (both[..both.len() - 1].to_vec(), &first),
        ([first.clone(), vec![b'x'; gain_map.len()]].concat(), &first),
        (gain_map.repeat(2), &gain_map),
    ] {
        let trimmed = &file[..len_without_jpeg_trailer(&file)];

        assert_eq!(trimmed, expected.as_slice());
        assert_eq!(inspect(trimmed, MediaType::Jpeg), Ok(()));
    }
}

#[test]
fn file_without_a_jpeg_trailer_keeps_its_length() {
    let picture = sample_jpeg(b"\xFF\xD9");
    let pdf = sample_pdf(b"\xFF\xD9");
    let files: [&[u8]; 4] = [&picture, &picture[..14], &pdf, b""];

    for file in files {
        assert_eq!(len_without_jpeg_trailer(file), file.len());
    }
}

#[test]
fn cut_off_files_are_refused() {
    for (whole, media) in [
        (sample_png(b""), MediaType::Png),
        (sample_jpeg(b"x"), MediaType::Jpeg),
    ] {
        for length in 0..whole.len() {
            assert!(inspect(&whole[..length], media).is_err(), "{length} bytes");
        }
    }
}

#[test]
fn a_picture_that_would_fill_the_memory_is_refused_by_its_header() {
    let wide = png_of(50_000, 50_000, &[], &compress(&[0; 6]), b"");
    assert!(rejection_message(&wide, MediaType::Png).contains("50000 x 50000"));
    let early = UploadStreamChecker::new(MediaType::Png).check(&wide[..40]);
    assert!(
        early.unwrap_err().message.contains("at most"),
        "before its pixels come"
    );

    let head = [&[0xFF, 0xD8][..], &frame_header(65_000, 65_000)].concat();
    let early = UploadStreamChecker::new(MediaType::Jpeg).check(&head);
    assert!(early.unwrap_err().message.contains("65000 x 65000"));
    let none = [&[0xFF, 0xD8][..], &frame_header(64, 0), SCAN].concat();
    assert!(
        UploadStreamChecker::new(MediaType::Jpeg)
            .check(&none)
            .is_err(),
        "a height that comes later"
    );
}

#[test]
fn decompression_bombs_are_refused() {
    let zeros = vec![0; 8 << 20];
    assert!(
        rejection_message(&png_of(2, 2, &[], &compress(&zeros), b""), MediaType::Png)
            .contains("unpacks to more")
    );

    let text = [b"Comment\0\0".to_vec(), compress(&zeros)].concat();
    let hidden = png_of(2, 2, &[png_chunk(b"zTXt", &text)], &compress(&[0; 6]), b"");
    assert!(rejection_message(&hidden, MediaType::Png).contains("text"));
    let text = [b"Comment\0\x01\0en\0k\0".to_vec(), compress(&zeros)].concat();
    let hidden = png_of(2, 2, &[png_chunk(b"iTXt", &text)], &compress(&[0; 6]), b"");
    assert!(rejection_message(&hidden, MediaType::Png).contains("text"));

    let objects = pdf_with_stream(
        "/Type /ObjStm /Filter /FlateDecode",
        &compress(&vec![b' '; 9 << 20]),
    );
    assert!(rejection_message(&objects, MediaType::Pdf).contains("unpacks to more"));

    let scans = [SCAN; 65].concat();
    let slow = [
        &[0xFF, 0xD8][..],
        &frame_header(64, 48),
        &scans,
        &[0xFF, 0xD9],
    ]
    .concat();
    assert!(rejection_message(&slow, MediaType::Jpeg).contains("scans"));
}

#[test]
fn pdf_with_active_content_or_encryption_is_refused() {
    for (body, what) in [
        (&b"/JavaScript (app.alert(1))"[..], "JavaScript"),
        (b"<< /J#61vaScript (x) >>", "JavaScript"),
        (b"<< /S /Launch >>", "Launch"),
        (b"<< /JS(app.alert(1)) >>", "JS"),
        (b"trailer << /Encrypt 4 0 R >>", "encrypted"),
        (b"%PDF-1.3 another document", "second header"),
        (b"1 0 obj << >> stream\nno end", "without an end"),
    ] {
        let answer = rejection_message(&sample_pdf(body), MediaType::Pdf);
        assert!(
            answer.contains(what),
            "{}: {answer}",
            String::from_utf8_lossy(body)
        );
    }

    assert_eq!(
        inspect(&sample_pdf(b"<< /JSON (data) >>"), MediaType::Pdf),
        Ok(()),
        "another name"
    );

    let inside = pdf_with_stream(
        "/Type /ObjStm /Filter /FlateDecode",
        &compress(b"<< /S /JavaScript >>"),
    );
    assert!(rejection_message(&inside, MediaType::Pdf).contains("JavaScript"));
    let escaped = pdf_with_stream(
        "/Type /Obj#53tm /Filter [/Fl#61teDecode]",
        &compress(b"<< /S /Launch >>"),
    );
    assert!(rejection_message(&escaped, MediaType::Pdf).contains("Launch"));

    let twice = pdf_with_stream(
        "/Filter [/FlateDecode /FlateDecode]",
        &compress(&compress(b"x")),
    );
    assert!(rejection_message(&twice, MediaType::Pdf).contains("twice"));
    let odd = pdf_with_stream("/Type /ObjStm /Filter /LZWDecode", b"x");
    assert!(rejection_message(&odd, MediaType::Pdf).contains("unsupported filter"));
}

#[test]
fn pdf_needs_a_valid_header_and_trailer() {
    for (bytes, what) in [
        (b"%PDF-9.9\nstartxref\n9\n%%EOF\n".to_vec(), "version"),
        ([sample_pdf(b""), b"more".to_vec()].concat(), "follows"),
        (b"%PDF-1.7\nstartxref\n9\n".to_vec(), "end marker"),
        (b"%PDF-1.7\n%%EOF\n".to_vec(), "cross-reference"),
    ] {
        assert!(
            rejection_message(&bytes, MediaType::Pdf).contains(what),
            "{what}"
        );
    }
    assert!(
        inspect(b"junk\n%PDF-1.7\n%%EOF\n", MediaType::Pdf).is_err(),
        "not at the first byte"
    );
}

#[test]
fn stream_checker_agrees_with_the_whole_file_check() {
    for (bytes, media) in [
        (sample_jpeg(b"a comment"), MediaType::Jpeg),
        (sample_png(b""), MediaType::Png),
    ] {
        let mut checker = UploadStreamChecker::new(media);
        for length in 1..=bytes.len() {
            checker.check(&bytes[..length]).unwrap();
        }
    }

    let film = [sample_jpeg(b""), b"a film".to_vec()].concat();
    let mut checker = UploadStreamChecker::new(MediaType::Jpeg);
    let refused = (1..=film.len()).find(|length| checker.check(&film[..*length]).is_err());
    assert_eq!(
        refused,
        Some(sample_jpeg(b"").len() + 1),
        "with the first byte behind the end"
    );
}

#[test]
fn a_png_chunk_that_claims_four_gigabytes_does_not_overflow() {
    let mut bytes = sample_png(b"");
    let at = bytes.windows(4).position(|kind| kind == b"IDAT").unwrap();
    bytes[at - 4..at].copy_from_slice(&u32::MAX.to_be_bytes());
    assert!(inspect(&bytes, MediaType::Png).is_err());
}
