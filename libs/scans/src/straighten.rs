//! Makes a photographed page look like a scan: evenly lit, level, and without the rules of its tables.

use image::imageops::{self, interpolate_bilinear};
use image::{GrayImage, Luma, RgbImage};

/// The longer side of a page for recognition: about 200 dots per inch on A4.
pub(crate) const PAGE_SIDE: u32 = 2_400;
/// Darker pixels are ink, once the paper is white.
const MAX_INK_BRIGHTNESS: u8 = 185;
const MAX_SKEW_DEGREES: i32 = 15;

const WHITE: Luma<u8> = Luma([u8::MAX]);

pub(crate) fn straighten_page(photograph: &RgbImage) -> GrayImage {
    // Red seals and green or light blue security patterns fade, and black or dark blue print stays.
    let mut page = GrayImage::from_fn(photograph.width(), photograph.height(), |x, y| {
        let [red, green, _] = photograph.get_pixel(x, y).0;
        Luma([red.max(green)])
    });
    whiten_paper(&mut page);

    let mut level = rotate_and_enlarge(&page, measure_skew(&page));
    erase_rules(&mut level);
    level
}

/// Divides each pixel by the brightness of the paper around it, which removes shadows and the desk.
fn whiten_paper(page: &mut GrayImage) {
    const CELL_SIDE: u32 = 8;

    let cells = imageops::thumbnail(
        page,
        page.width().div_ceil(CELL_SIDE),
        page.height().div_ceil(CELL_SIDE),
    );
    // The first step paints over print. The second moves the edges of the sheet back to where they were.
    let paper = spread(&spread(&cells, [3, 3], u8::max), [3, 3], u8::min);

    for (x, y, pixel) in page.enumerate_pixels_mut() {
        let paper_brightness = u32::from(paper[(x / CELL_SIDE, y / CELL_SIDE)][0]);
        let darkness = paper_brightness.saturating_sub(pixel[0].into());
        // The noise of a dark desk must not become ink.
        pixel[0] = u8::MAX - (darkness * 255 / paper_brightness.max(100)) as u8;
    }
}

/// Gives each pixel the value that `choose` prefers among its neighbours, up to these distances across and down.
fn spread(
    picture: &GrayImage,
    [across, down]: [usize; 2],
    choose: impl Fn(u8, u8) -> u8,
) -> GrayImage {
    let merge_shifted = |target: &mut [u8], source: &[u8], shift: usize| {
        let shift = shift.min(source.len());
        for (pixel, later) in target.iter_mut().zip(&source[shift..]) {
            *pixel = choose(*pixel, *later);
        }
        for (pixel, earlier) in target[shift..].iter_mut().zip(source) {
            *pixel = choose(*pixel, *earlier);
        }
    };

    let width = picture.width() as usize;
    let mut widened = picture.clone();
    for (target, source) in widened.chunks_mut(width).zip(picture.chunks(width)) {
        for shift in 1..=across {
            merge_shifted(target, source, shift);
        }
    }
    let mut result = widened.clone();
    for rows in 1..=down {
        merge_shifted(&mut result, &widened, rows * width);
    }
    result
}

/// The angle in radians at which the ink gathers most sharply in lines.
fn measure_skew(page: &GrayImage) -> f32 {
    const STEPS_PER_DEGREE: i32 = 5;

    let ink: Vec<(f32, f32)> = page
        .enumerate_pixels()
        .filter(|(x, _, pixel)| x % 8 == 0 && pixel[0] <= MAX_INK_BRIGHTNESS)
        .map(|(x, y, _)| (x as f32, y as f32))
        .collect();
    let to_radians = |step: i32| (step as f32 / STEPS_PER_DEGREE as f32).to_radians();
    let sharpness = |step| -> u64 {
        let (sine, cosine) = to_radians(step).sin_cos();
        let mut ink_by_line = vec![0_u64; (page.height() + 2 * page.width()) as usize];
        for (x, y) in &ink {
            ink_by_line[(y * cosine - x * sine + page.width() as f32) as usize] += 1;
        }
        ink_by_line.iter().map(|count| count * count).sum()
    };

    let max_step = MAX_SKEW_DEGREES * STEPS_PER_DEGREE;
    (-max_step..=max_step)
        .max_by_key(|step| (sharpness(*step), -step.abs()))
        .map_or(0.0, to_radians)
}

/// Levels the page on a canvas that holds its corners. A picture that a messenger has shrunk grows to at most twice its size.
fn rotate_and_enlarge(page: &GrayImage, skew: f32) -> GrayImage {
    let (width, height) = (page.width() as f32, page.height() as f32);
    let scale = (PAGE_SIDE as f32 / width.max(height)).min(2.0);
    let (sine, cosine) = skew.sin_cos();
    let canvas_width = width * cosine + height * sine.abs();
    let canvas_height = height * cosine + width * sine.abs();

    GrayImage::from_fn(
        (canvas_width * scale).ceil() as u32,
        (canvas_height * scale).ceil() as u32,
        |x, y| {
            let across = x as f32 / scale - canvas_width / 2.0;
            let down = y as f32 / scale - canvas_height / 2.0;
            interpolate_bilinear(
                page,
                width / 2.0 + across * cosine - down * sine,
                height / 2.0 + across * sine + down * cosine,
            )
            .unwrap_or(WHITE)
        },
    )
}

/// Lightens the rules of tables until they vanish. Darker print that crosses them stays.
fn erase_rules(page: &mut GrayImage) {
    /// No stroke of a letter reaches so far to both sides, in pixels. Blurred letters touch, so a row must reach twice as far.
    const REACH: usize = 32;
    /// Perspective leaves rules a little slanted.
    const SLACK: usize = 2;

    let [rows, columns] =
        [([0, SLACK], [2 * REACH, 0]), ([SLACK, 0], [0, REACH])].map(|(sideways, along)| {
            let thickened = spread(page, sideways, u8::min);
            let unbroken = spread(&thickened, along, u8::max);
            spread(&unbroken, along, u8::min)
        });
    for ((pixel, row), column) in page.iter_mut().zip(rows.iter()).zip(columns.iter()) {
        *pixel = pixel.saturating_add(u8::MAX - row.min(column));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_that_fall_by_six_degrees_become_level() {
        let slope = 6_f32.to_radians().tan();
        let page = GrayImage::from_fn(400, 400, |x, y| {
            let is_ink = (y as f32 - x as f32 * slope).rem_euclid(40.0) < 4.0;
            if is_ink { Luma([0]) } else { WHITE }
        });

        let skew = measure_skew(&page);

        assert!((skew.to_degrees() - 6.0).abs() < 0.3);
        assert!(
            measure_skew(&rotate_and_enlarge(&page, skew))
                .to_degrees()
                .abs()
                < 0.3
        );
    }

    #[test]
    fn picture_of_one_row_or_column_keeps_a_size() {
        for (width, height) in [(1, 1), (1, PAGE_SIDE), (PAGE_SIDE, 1)] {
            assert!(!straighten_page(&RgbImage::new(width, height)).is_empty());
        }
    }
}
