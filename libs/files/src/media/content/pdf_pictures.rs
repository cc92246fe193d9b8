//! Looks for marks in the pixels of a picture inside a PDF.

use fax::decoder::{decode_g3, decode_g4, pels};
use image::{GrayImage, Luma, imageops};
use lopdf::{Object, Stream};

use super::{MIN_EDGES, THUMBNAIL_SIDE, count_edges, is_blank_picture};
use crate::media::{MediaType, check_dimensions};
use crate::pictures::lock_scan_decoder;

/// A colour page at 600 dpi fits. Undoing a predictor takes as much again.
const MAX_UNPACKED_BYTES: usize = 104 * 1024 * 1024;

/// `None` if the pixels cannot be decoded, as those of JBIG2 and JPEG 2000.
pub(super) fn is_blank(stream: &Stream) -> Option<bool> {
    let filters = stream.filters().unwrap_or_default();
    if filters == [b"DCTDecode"] {
        return is_blank_picture(&stream.content, MediaType::Jpeg);
    }

    let width = read_number(stream, b"Width")?;
    let height = read_number(stream, b"Height")?;
    check_dimensions(width.into(), height.into()).ok()?;

    let _decoder = lock_scan_decoder();
    let picture = if filters == [b"CCITTFaxDecode"] {
        decode_fax(stream, width, height)?
    } else {
        decode_samples(stream, width.into(), height.into())?
    };
    let factor = u32::from(width.max(height)).div_ceil(THUMBNAIL_SIDE);
    let thumbnail = imageops::thumbnail(
        &picture,
        picture.width().div_ceil(factor),
        picture.height().div_ceil(factor),
    );
    Some(count_edges(&thumbnail) < MIN_EDGES)
}

fn read_number(stream: &Stream, key: &[u8]) -> Option<u16> {
    stream.dict.get(key).ok()?.as_i64().ok()?.try_into().ok()
}

fn decode_fax(stream: &Stream, width: u16, height: u16) -> Option<GrayImage> {
    let parameters = match stream.dict.get(b"DecodeParms").ok()? {
        Object::Array(of_each_filter) => of_each_filter.first()?,
        parameters => parameters,
    }
    .as_dict()
    .ok()?;
    // The decoder knows no padded lines, and would take them for the end of the page.
    if matches!(
        parameters.get(b"EncodedByteAlign"),
        Ok(Object::Boolean(true))
    ) {
        return None;
    }

    let pixel_count = usize::from(width) * usize::from(height);
    let (width, height) = (u32::from(width), u32::from(height));
    let mut pixels = Vec::new();
    let add_line = |changes: &[u32]| {
        if pixels.len() < pixel_count {
            pixels.extend(
                pels(changes, width).map(|colour| u8::from(colour == fax::Color::White) * u8::MAX),
            );
        }
    };
    let bytes = stream.content.iter().copied();
    match parameters.get(b"K").and_then(Object::as_i64).unwrap_or(0) {
        ..0 => decode_g4(bytes, width, Some(height), add_line)?,
        0 => decode_g3(bytes, add_line)?,
        _ => return None,
    }
    GrayImage::from_raw(width, height, pixels)
}

fn decode_samples(stream: &Stream, width: usize, height: usize) -> Option<GrayImage> {
    let samples = stream
        .get_plain_content_with_limit(MAX_UNPACKED_BYTES)
        .ok()?;
    let row_bytes = samples.len() / height;
    let bits = read_number(stream, b"BitsPerComponent").unwrap_or(1);
    let components = row_bytes / width;
    let is_grey = stream
        .dict
        .get(b"ColorSpace")
        .and_then(Object::as_name)
        .is_ok_and(|name| name == b"DeviceGray");

    let brightness: &dyn Fn(&[u8], usize) -> u8 = match (bits, components) {
        (1, _) if row_bytes == width.div_ceil(8) => {
            &|row, x| ((row[x / 8] >> (7 - x % 8)) & 1) * u8::MAX
        }
        (8, 1) if is_grey => &|row, x| row[x],
        // This may be a palette, in which neighbouring numbers can be white and black. An odd factor keeps all apart.
        (8, 1) => &|row, x| row[x].wrapping_mul(127),
        (8, 3) => &|row, x| row[3 * x].min(row[3 * x + 1]).min(row[3 * x + 2]),
        _ => {
            return (row_bytes > 0 && samples.iter().all(|byte| *byte == samples[0]))
                .then(|| GrayImage::new(1, 1));
        }
    };
    Some(GrayImage::from_fn(width as u32, height as u32, |x, y| {
        Luma([brightness(&samples[y as usize * row_bytes..], x as usize)])
    }))
}
