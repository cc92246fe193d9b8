//! The pages of a PDF: draws lines of text, boxes and pictures. Positions are in points from the top left corner.

use pdf_writer::types::TextRenderingMode;
use pdf_writer::{Content, Name};
use tongguan_fonts::Fonts;

use crate::record::Jpeg;

const A4_SHORT_SIDE: f32 = 595.28;
const A4_LONG_SIDE: f32 = 841.89;

const BORDER_WIDTH: f32 = 0.4;
const BORDER_GREY: f32 = 0.45;
const SHADE_GREY: f32 = 0.94;
/// The fonts have no bold face, so bold letters get an outline of this share of their size.
const BOLD_OUTLINE: f32 = 0.03;

#[derive(Debug, Clone, Copy)]
pub(super) struct TextStyle {
    pub(super) size: f32,
    /// 0 is black and 1 is white.
    pub(super) grey: f32,
    pub(super) is_bold: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Area {
    pub(super) left: f32,
    pub(super) top: f32,
    pub(super) width: f32,
    pub(super) height: f32,
}

pub(super) struct Pages<'a> {
    pub(super) width: f32,
    pub(super) height: f32,
    scale: f32,
    pub(super) fonts: Fonts,
    pub(super) contents: Vec<Content>,
    pub(super) pictures: Vec<&'a Jpeg>,
    /// Index of the page that is drawn on.
    pub(super) current: usize,
}

/// The width and height of a sheet of A4.
pub(super) fn sheet_size(is_landscape: bool) -> (f32, f32) {
    if is_landscape {
        (A4_LONG_SIDE, A4_SHORT_SIDE)
    } else {
        (A4_SHORT_SIDE, A4_LONG_SIDE)
    }
}

pub(super) fn picture_resource_name(index: usize) -> String {
    format!("P{index}")
}

impl<'a> Pages<'a> {
    /// Begins with one empty page. With a `scale` below 1, everything is printed smaller, and a page holds more.
    pub(super) fn new(is_landscape: bool, scale: f32) -> Self {
        let (width, height) = sheet_size(is_landscape);
        let mut pages = Self {
            width: width / scale,
            height: height / scale,
            scale,
            fonts: Fonts::default(),
            contents: Vec::new(),
            pictures: Vec::new(),
            current: 0,
        };
        pages.add_page();
        pages
    }

    pub(super) fn add_page(&mut self) {
        let mut content = Content::new();
        if self.scale < 1.0 {
            content.transform([self.scale, 0.0, 0.0, self.scale, 0.0, 0.0]);
        }
        self.current = self.contents.len();
        self.contents.push(content);
    }

    /// Draws one line of text on the current page. `baseline` is measured from the top of the page.
    pub(super) fn draw_text(&mut self, text: &str, left: f32, baseline: f32, style: TextStyle) {
        let mode = if style.is_bold {
            TextRenderingMode::FillStroke
        } else {
            TextRenderingMode::Fill
        };
        let content = &mut self.contents[self.current];
        content.set_fill_gray(style.grey);
        if style.is_bold {
            content
                .set_stroke_gray(style.grey)
                .set_line_width(style.size * BOLD_OUTLINE);
        }

        content
            .begin_text()
            .set_text_rendering_mode(mode)
            .next_line(left, self.height - baseline);
        self.fonts.show_line(content, text, style.size);
        content.end_text();
    }

    pub(super) fn draw_box(&mut self, area: Area, is_shaded: bool) {
        let content = &mut self.contents[self.current];
        content
            .set_line_width(BORDER_WIDTH)
            .set_stroke_gray(BORDER_GREY)
            .set_fill_gray(SHADE_GREY);
        content.rect(
            area.left,
            self.height - area.top - area.height,
            area.width,
            area.height,
        );
        if is_shaded {
            content.fill_nonzero_and_stroke();
        } else {
            content.stroke();
        }
    }

    /// Draws a picture as large as it fits, in the middle of the area.
    pub(super) fn draw_picture(&mut self, picture: &'a Jpeg, area: Area) {
        let scale = (area.width / picture.width.max(1) as f32)
            .min(area.height / picture.height.max(1) as f32);
        let width = picture.width as f32 * scale;
        let height = picture.height as f32 * scale;
        let left = area.left + (area.width - width) / 2.0;
        // Centres the picture vertically. In a PDF, y is measured from the bottom of the page.
        let bottom = self.height - area.top - area.height.midpoint(height);

        let name = picture_resource_name(self.pictures.len());
        self.pictures.push(picture);
        self.contents[self.current]
            .save_state()
            .transform([width, 0.0, 0.0, height, left, bottom])
            .x_object(Name(name.as_bytes()))
            .restore_state();
    }
}
