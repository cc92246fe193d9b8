//! Decodes uploaded pictures within a limit of memory.

use std::io::Cursor;
use std::sync::{Mutex, MutexGuard, PoisonError};

use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder as _, ImageError, ImageFormat, ImageReader, Limits};

use crate::media::{FileFault, FileRefusal, MediaType};

/// Most memory for one decoded picture, in bytes.
const MAX_DECODED_BYTES: u64 = 256 * 1024 * 1024;

/// Decodes a picture, upright, and shrinks it until its longer side has at most `max_side` pixels. For a HEIC photograph,
/// `bytes` is the converted JPEG, whose pixels are upright already.
pub fn decode_upright(
    bytes: &[u8],
    media: MediaType,
    max_side: u32,
) -> Result<DynamicImage, FileRefusal> {
    let describe_error = |error: ImageError| format!("the picture cannot be decoded: {error}");

    let format = if media == MediaType::Png {
        ImageFormat::Png
    } else {
        ImageFormat::Jpeg
    };
    let mut limits = Limits::default();
    limits.max_alloc = Some(MAX_DECODED_BYTES);
    let mut reader = ImageReader::with_format(Cursor::new(bytes), format);
    reader.limits(limits);
    let mut decoder = reader.into_decoder().map_err(describe_error)?;

    let size = decoder.total_bytes();
    if size > MAX_DECODED_BYTES {
        return Err(FileFault::TooManyPixels.because(format!(
            "the decoded picture has {size} bytes; at most {MAX_DECODED_BYTES} are allowed"
        )));
    }

    // A camera stores the rotation as metadata; an editor rotates the pixels.
    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    let mut picture = DynamicImage::from_decoder(decoder).map_err(describe_error)?;
    if picture.width().max(picture.height()) > max_side {
        picture = picture.thumbnail(max_side, max_side);
    }
    if media != MediaType::Heic {
        picture.apply_orientation(orientation);
    }
    Ok(picture)
}

/// Like [`decode_upright`], but for one scan at a time, so that all uploads and viewers together need the memory of one.
/// Transparent pixels become white.
pub fn decode_scan(
    bytes: &[u8],
    media: MediaType,
    max_side: u32,
) -> Result<DynamicImage, FileRefusal> {
    let _decoder = lock_scan_decoder();
    let picture = decode_upright(bytes, media, max_side)?;
    if !picture.has_alpha() {
        return Ok(picture);
    }

    let mut picture = picture.into_rgba8();
    for pixel in picture.pixels_mut() {
        let opacity = u16::from(pixel[3]);
        pixel.0 = pixel
            .0
            .map(|value| 255 - (u16::from(255 - value) * opacity / 255) as u8);
        pixel[3] = u8::MAX;
    }
    Ok(picture.into())
}

pub(crate) fn lock_scan_decoder() -> MutexGuard<'static, ()> {
    static DECODER: Mutex<()> = Mutex::new(());
    DECODER.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Encodes a copy for people to look at.
pub fn encode_jpeg(picture: DynamicImage) -> Result<Vec<u8>, FileRefusal> {
    let mut copy = Vec::new();
    image::codecs::jpeg::JpegEncoder::new(&mut copy)
        .encode_image(&picture.into_rgb8())
        .map_err(|error| format!("the copy for display cannot be written: {error}"))?;
    Ok(copy)
}
