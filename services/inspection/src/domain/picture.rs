//! The perceptual hash of a photograph: 100 bits that survive another compression, another size and a narrow crop.
//!
//! Each bit says whether a frequency of the picture's cosine transform is above their median (a "pHash", from `image_hasher`).
//! The lowest 10 x 10 frequencies are kept: a crop changes the high ones first, and the middle ones distinguish cars before a
//! fixed camera. A database index finds candidates, which share one of sixteen 16-bit bands of the lowest 6 x 6. The distance
//! then decides.
//!
//! Differing bits, measured on invented and real photographs: at most 6 if recompressed, halved or brightened. 1 % cut off
//! every side: at most 6, 2 %: 12, 3 %: 14; 5 % of one side: 20. Another car before the same camera: at least 24, another
//! place: at least 36.

use image::DynamicImage;
use image_hasher::{HashAlg, Hasher, HasherConfig};
use tongguan_files::pictures::{decode_upright, encode_jpeg};
use tongguan_papers::Jpeg;

use super::evidence::{FileRefusal, MediaType};

/// Number of bits of a perceptual hash.
pub(crate) const HASH_BITS: u32 = 100;
/// Hashes that differ in at most this many bits show the same picture; a value between the figures above.
pub(crate) const MAX_SAME_PICTURE_DISTANCE: u32 = 19;
/// Up to this distance, only compression, size and a very narrow crop differ.
pub(crate) const MAX_COPY_DISTANCE: u32 = 6;
/// Frequencies per side: computed by the transform, kept, and used for bands.
const DCT_SIZE: usize = 16;
const HASH_SIZE: usize = 10;
const BAND_SIZE: usize = 6;
/// Bytes that hold the bits of a hash.
const HASH_BYTES: usize = (HASH_SIZE * HASH_SIZE).div_ceil(8);
/// Number of bands of a hash, and bits in each.
const BAND_COUNT: usize = 16;
const BITS_PER_BAND: usize = 16;

/// Side of the small copy from which a hash is computed.
const THUMBNAIL_SIDE: u32 = 256;
/// Longest side of a copy for display.
const MAX_DISPLAY_SIDE: u32 = 2_560;
/// Pictures whose brightness varies less (standard deviation, of 255) show nothing, and their hash would be noise.
const MIN_BRIGHTNESS_DEVIATION: f64 = 3.0;

/// Perceptual hash of a photograph, as described above.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PerceptualHash([u8; HASH_BYTES]);

/// A photograph, identified by its bytes and by what it shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HashedPhoto {
    pub(crate) sha256: String,
    pub(crate) perceptual_hash: PerceptualHash,
}

impl PerceptualHash {
    /// Decodes a picture and computes its hash; `None` for documents, HEIC, and pictures that show nothing.
    pub(crate) fn from_file(bytes: &[u8], media: MediaType) -> Result<Option<Self>, FileRefusal> {
        if !matches!(media, MediaType::Jpeg | MediaType::Png) {
            return Ok(None);
        }
        Ok(Self::from_picture(&decode_upright(bytes, media, u32::MAX)?))
    }

    fn from_picture(picture: &DynamicImage) -> Option<Self> {
        // Averaging first makes the hash independent of the original size, and costs one pass.
        let thumbnail = DynamicImage::ImageLuma8(
            picture
                .thumbnail_exact(THUMBNAIL_SIDE, THUMBNAIL_SIDE)
                .to_luma8(),
        );
        if standard_deviation(thumbnail.as_bytes()) < MIN_BRIGHTNESS_DEVIATION {
            return None;
        }

        let dct_hash = new_perceptual_hasher().hash_image(&thumbnail);

        // Keep only the lowest frequencies: the top left corner of the transform.
        let mut bytes = [0; HASH_BYTES];
        for row in 0..HASH_SIZE {
            for column in 0..HASH_SIZE {
                if is_bit_set(dct_hash.as_bytes(), row * DCT_SIZE + column) {
                    set_bit(&mut bytes, row * HASH_SIZE + column);
                }
            }
        }
        Some(Self(bytes))
    }

    /// Reads the bytes that [`PerceptualHash::as_bytes`] returns.
    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self)
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Number of different bits, 0 to 100.
    pub(crate) fn distance(&self, other: &Self) -> u32 {
        self.0
            .iter()
            .zip(&other.0)
            .map(|(left, right)| (left ^ right).count_ones())
            .sum()
    }

    /// Splits the hash into bands for the database index, as pairs of band number and value. Similar pictures are likely to
    /// agree in at least one band. If the bands change, the index must be rebuilt.
    pub(crate) fn search_index_bands(&self) -> impl Iterator<Item = (i32, i32)> + '_ {
        (0..BAND_COUNT).map(|band| (band as i32, self.extract_band_bits(band)))
    }

    /// Picks 16 of the hash's bits and packs them into one number, a key for the database index. The bits come from the 6 x
    /// 6 lowest frequencies in the hash's 10 x 10 grid, and each `band` picks another fixed subset of them.
    fn extract_band_bits(&self, band: usize) -> i32 {
        // Multiplying modulo the prime 37 shuffles the numbers 1 to 36. Each band has its own multiplier, and picks the
        // frequencies that land on the first 16 places.
        const PRIME: usize = BAND_SIZE * BAND_SIZE + 1;
        let multiplier = band + 2;

        let mut value = 0;
        for frequency in 1..PRIME {
            let shuffled_place = frequency * multiplier % PRIME;
            if shuffled_place <= BITS_PER_BAND {
                let row = (frequency - 1) / BAND_SIZE;
                let column = (frequency - 1) % BAND_SIZE;
                let bit = is_bit_set(self.as_bytes(), row * HASH_SIZE + column);
                value = (value << 1) | i32::from(bit);
            }
        }
        value
    }
}

/// Reads a bit; bit 0 is the lowest bit of the first byte.
fn is_bit_set(bytes: &[u8], index: usize) -> bool {
    let mask = 1 << (index % 8);
    bytes[index / 8] & mask != 0
}

fn set_bit(bytes: &mut [u8], index: usize) {
    let mask = 1 << (index % 8);
    bytes[index / 8] |= mask;
}

/// A copy for display: upright, no side longer than [`MAX_DISPLAY_SIDE`], without the camera's metadata. For a HEIC photograph, `bytes` is
/// the converted JPEG, whose pixels are already upright.
pub(crate) fn make_display_copy(bytes: &[u8], media: MediaType) -> Result<Vec<u8>, FileRefusal> {
    Ok(make_downscaled_jpeg(bytes, media, MAX_DISPLAY_SIDE)?.bytes)
}

/// Like [`make_display_copy`], in the size that a printed report needs.
pub(crate) fn make_print_copy(bytes: &[u8], media: MediaType) -> Result<Jpeg, FileRefusal> {
    /// About 200 dots per inch on half the width of a page.
    const MAX_PRINT_SIDE: u32 = 720;

    make_downscaled_jpeg(bytes, media, MAX_PRINT_SIDE)
}

/// Encodes an upright JPEG copy whose longer side has at most `max_side` pixels.
fn make_downscaled_jpeg(
    bytes: &[u8],
    media: MediaType,
    max_side: u32,
) -> Result<Jpeg, FileRefusal> {
    let picture = decode_upright(bytes, media, max_side)?;
    Ok(Jpeg {
        width: picture.width(),
        height: picture.height(),
        bytes: encode_jpeg(picture)?,
    })
}

fn new_perceptual_hasher() -> Hasher {
    HasherConfig::new()
        .hash_size(DCT_SIZE as u32, DCT_SIZE as u32)
        .hash_alg(HashAlg::Median)
        .preproc_dct()
        .to_hasher()
}

/// Standard deviation of the values.
fn standard_deviation(values: &[u8]) -> f64 {
    let count = values.len().max(1) as f64;
    let mean = values.iter().map(|value| f64::from(*value)).sum::<f64>() / count;
    let squared_deviations: f64 = values
        .iter()
        .map(|value| (f64::from(*value) - mean).powi(2))
        .sum();
    (squared_deviations / count).sqrt()
}

#[cfg(test)]
mod tests;
