//! Tests which pictures count as the same, and which only look similar.

use image::imageops::FilterType;

use super::*;
use scenes::{SyntheticScene, encode_jpeg, render_photograph};

#[path = "scenes.rs"]
mod scenes;

const WIDTH: u32 = 240;
const HEIGHT: u32 = 180;

fn sample_picture(hall: u32, car: u32) -> DynamicImage {
    render_photograph(SyntheticScene { hall, car }, WIDTH, HEIGHT)
}

fn hash_of(picture: &DynamicImage) -> PerceptualHash {
    PerceptualHash::from_picture(picture).unwrap()
}

/// Cuts off each side, in percent: left, top, right, bottom.
fn crop(picture: &DynamicImage, sides: [u32; 4]) -> DynamicImage {
    let width = picture.width();
    let height = picture.height();
    let [left, top, right, bottom] = sides;
    picture.crop_imm(
        width * left / 100,
        height * top / 100,
        width - width * (left + right) / 100,
        height - height * (top + bottom) / 100,
    )
}

fn shares_a_band(left: &PerceptualHash, right: &PerceptualHash) -> bool {
    left.search_index_bands()
        .any(|band| right.search_index_bands().any(|other| other == band))
}

#[test]
fn recompressed_resized_or_cropped_picture_has_a_close_hash() {
    for hall in 0..3 {
        let original = sample_picture(hall, hall + 100);
        let original_hash = hash_of(&original);
        let recompress = |picture: &DynamicImage, quality| {
            let bytes = encode_jpeg(picture, quality);
            PerceptualHash::from_file(&bytes, MediaType::Jpeg)
                .unwrap()
                .unwrap()
        };
        let half = original.resize_exact(WIDTH / 2, HEIGHT / 2, FilterType::Triangle);
        let large = original.resize_exact(WIDTH * 2, HEIGHT * 2, FilterType::Triangle);

        let table = [
            ("packed anew", recompress(&original, 95)),
            ("packed small", recompress(&original, 30)),
            ("halved", hash_of(&half)),
            ("doubled", hash_of(&large)),
            ("halved and packed", recompress(&half, 50)),
            ("brightened", hash_of(&original.brighten(25))),
            ("more contrast", hash_of(&original.adjust_contrast(15.0))),
            ("grey", hash_of(&original.grayscale())),
            ("1 % cut off", hash_of(&crop(&original, [1, 1, 1, 1]))),
            ("2 % cut off", hash_of(&crop(&original, [2, 2, 2, 2]))),
            (
                "3 % cut off the left",
                hash_of(&crop(&original, [3, 0, 0, 0])),
            ),
            (
                "3 % cut off the bottom",
                hash_of(&crop(&original, [0, 0, 0, 3])),
            ),
        ];

        for (change, changed_hash) in table {
            let distance = original_hash.distance(&changed_hash);
            assert!(
                distance <= MAX_SAME_PICTURE_DISTANCE,
                "{change}, hall {hall}: {distance} bits"
            );
            assert!(
                shares_a_band(&original_hash, &changed_hash),
                "{change}, hall {hall}: no index finds it"
            );
        }
    }
}

#[test]
fn different_pictures_have_distant_hashes() {
    let halls: Vec<PerceptualHash> = (0..4)
        .map(|hall| hash_of(&sample_picture(hall, hall + 100)))
        .collect();
    for (index, hash) in halls.iter().enumerate() {
        for other in &halls[..index] {
            let distance = hash.distance(other);
            assert!(
                distance > MAX_SAME_PICTURE_DISTANCE + 10,
                "two places: {distance} bits"
            );
        }
    }

    for car in 500..504 {
        let distance = halls[1].distance(&hash_of(&sample_picture(1, car)));
        assert!(
            distance > MAX_SAME_PICTURE_DISTANCE,
            "another car before the same camera: {distance} bits"
        );
    }
}

#[test]
fn exif_orientation_is_applied_before_hashing() {
    let upright = sample_picture(0, 100);
    let turned = upright.rotate270();
    let plain = encode_jpeg(&turned, 90);
    // An APP1 segment with one Exif entry: orientation 6, to be turned by 90 degrees for viewing.
    let exif = b"\xFF\xE1\x00\x22Exif\0\0MM\0\x2A\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    let with_exif = [&plain[..2], exif, &plain[2..]].concat();

    let oriented_hash = PerceptualHash::from_file(&with_exif, MediaType::Jpeg)
        .unwrap()
        .unwrap();
    assert!(oriented_hash.distance(&hash_of(&upright)) <= MAX_SAME_PICTURE_DISTANCE);
    let unoriented_hash = PerceptualHash::from_file(&plain, MediaType::Jpeg)
        .unwrap()
        .unwrap();
    assert!(unoriented_hash.distance(&hash_of(&upright)) > MAX_SAME_PICTURE_DISTANCE);
}

#[test]
fn blank_picture_and_pdf_have_no_hash() {
    let black = DynamicImage::new_rgb8(64, 48);
    assert_eq!(
        PerceptualHash::from_file(&encode_jpeg(&black, 80), MediaType::Jpeg),
        Ok(None)
    );
    assert_eq!(
        PerceptualHash::from_file(b"%PDF-1.7", MediaType::Pdf),
        Ok(None)
    );
}

#[test]
fn undecodable_picture_is_refused() {
    let whole = encode_jpeg(&sample_picture(0, 100), 80);
    let cut = [&whole[..20], &[0xFF, 0xD9]].concat();
    assert!(
        PerceptualHash::from_file(&cut, MediaType::Jpeg)
            .unwrap_err()
            .message
            .contains("decoded")
    );
    assert!(PerceptualHash::from_file(b"\x89PNG\r\n\x1a\n", MediaType::Png).is_err());
}

#[test]
fn hash_round_trips_through_its_bytes() {
    let hash = hash_of(&sample_picture(2, 102));
    assert_eq!(PerceptualHash::from_bytes(hash.as_bytes()), Some(hash));
    assert_eq!(PerceptualHash::from_bytes(&[0; 12]), None);
    assert_eq!(hash.search_index_bands().count(), 16);
}
