//! Lays out the pages: the grid at the top, and the positions of the codes.

use pdf_writer::types::TextRenderingMode;
use pdf_writer::{Content, Name};
use tongguan_fonts::{Fonts, is_right_to_left, wrap_text};
use tongguan_language::headline::HeadlineKind;
use tongguan_language::{Language, Message, message};

use super::{PICTURE, SMALL_PICTURE};
use crate::demands::Level;
use crate::print_content::{DemandRow, LabelledValue, PrintedHeadline, SourceRow, bilingual};

/// Width and height of an A4 sheet in points.
pub(super) const PAGE_WIDTH: f32 = 595.0;
pub(super) const PAGE_HEIGHT: f32 = 842.0;
const MARGIN: f32 = 34.0;
const WIDTH: f32 = PAGE_WIDTH - 2.0 * MARGIN;
/// Side of the QR code: 75 mm, so that a module is half a millimetre and remains readable on a photocopy.
const CODE_SIDE: f32 = 213.0;
/// Side of the small code, 24 mm.
const SMALL_CODE_SIDE: f32 = 68.0;
/// Height of a line, as a multiple of its font size.
const LINE_SPACING: f32 = 1.2;
/// Font size of paragraphs and labels, and the smallest on the first page.
const TEXT_SIZE: f32 = 9.0;
const QUESTION_SIZE: f32 = 10.5;
/// Least space between two fields in a line.
const FIELD_GAP: f32 = 6.0;

/// Fields side by side, each with the width that it needs.
type FieldLine<'a> = Vec<(&'a LabelledValue, f32)>;

/// Pages that are filled from top to bottom, one after the other.
pub(super) struct PageWriter<'f> {
    font: &'f mut Fonts,
    /// The completed pages.
    finished_pages: Vec<Vec<u8>>,
    content: Content,
    /// The top of the next line, measured from the bottom of the sheet.
    y: f32,
    /// The language that stands before the Chinese.
    pub(super) lead: Language,
}

/// Dark blue, as red, green and blue.
const ACCENT_COLOUR: [f32; 3] = [0.07, 0.23, 0.39];
const DARK_RED: [f32; 3] = [0.7, 0.0, 0.0];
const DARK_AMBER: [f32; 3] = [0.48, 0.29, 0.0];
/// The ground of a line that rests on the exporter alone.
const PALE_AMBER: [f32; 3] = [1.0, 0.945, 0.8];

impl<'f> PageWriter<'f> {
    pub(super) fn new(font: &'f mut Fonts, lead: Language) -> Self {
        Self {
            font,
            finished_pages: Vec::new(),
            content: Content::new(),
            y: PAGE_HEIGHT - MARGIN,
            lead,
        }
    }

    /// Starts a new page if the current page has less than `height` left.
    fn start_page_unless_height_fits(&mut self, height: f32) {
        if self.y - height < MARGIN {
            self.start_page();
        }
    }

    /// Starts a new page, unless the current one is empty.
    fn start_page(&mut self) {
        if self.y < PAGE_HEIGHT - MARGIN {
            let content = std::mem::replace(&mut self.content, Content::new());
            self.finished_pages.push(content.finish().into_vec());
            self.y = PAGE_HEIGHT - MARGIN;
        }
    }

    /// Starts the second page. If the first one has run over, its rest stays at the top.
    pub(super) fn start_second_page(&mut self) {
        if self.finished_pages.is_empty() {
            self.start_page();
        } else {
            self.y -= 12.0;
        }
    }

    /// The height of a text that is set within a width.
    fn measure_text_height(&mut self, text: &str, size: f32, width: f32) -> f32 {
        wrap_text(self.font, text, size, width).len() as f32 * size * LINE_SPACING
    }

    /// A paragraph over the whole width.
    pub(super) fn draw_paragraph(&mut self, text: &str) {
        let height = self.measure_text_height(text, TEXT_SIZE, WIDTH);
        self.start_page_unless_height_fits(height);
        self.y = self.draw_text(text, TEXT_SIZE, MARGIN, WIDTH, self.y) - 6.0;
    }

    /// Draws a text large and faint across the sheet, behind everything else.
    pub(super) fn draw_watermark(&mut self, text: &str) {
        const SIZE: f32 = 60.0;
        /// The text rises along the diagonal of the sheet.
        const ANGLE_RADIANS: f32 = 0.62;
        const START_X: f32 = 105.0;
        const START_Y: f32 = 210.0;

        let (sin, cos) = ANGLE_RADIANS.sin_cos();

        self.content.set_fill_rgb(0.97, 0.90, 0.90); // pale red
        self.content.begin_text();
        self.content
            .set_text_matrix([cos, sin, -sin, cos, START_X, START_Y]);
        self.font.show_line(&mut self.content, text, SIZE);
        self.content.end_text();
        self.content.set_fill_gray(0.0);
    }

    /// Draws the title in both languages, the certificate's number beside it, and a thick line under both.
    pub(super) fn draw_title(&mut self, (leading, chinese): (&str, &str), number: &LabelledValue) {
        const NUMBER_WIDTH: f32 = 190.0;
        const LEADING_SIZE: f32 = 17.0;
        const CHINESE_SIZE: f32 = 12.0;

        let top = self.y;
        self.set_accent_colour();
        let y = self.draw_bold_text(leading, LEADING_SIZE, MARGIN, WIDTH, top);
        self.y = self.draw_bold_text(chinese, CHINESE_SIZE, MARGIN, WIDTH, y) - 5.0;

        let left = PAGE_WIDTH - MARGIN - NUMBER_WIDTH;
        self.draw_field(number, TEXT_SIZE, false, left, NUMBER_WIDTH, top - 10.0);

        self.set_accent_colour();
        self.content
            .set_line_width(1.8)
            .move_to(MARGIN, self.y)
            .line_to(PAGE_WIDTH - MARGIN, self.y)
            .stroke();
        self.set_black_colour();
        self.y -= 4.0;
    }

    /// The headline in a frame, whose colour says how much stands behind the certificate.
    pub(super) fn draw_headline(&mut self, headline: &PrintedHeadline) {
        let colour = match headline.kind {
            HeadlineKind::Test => DARK_RED,
            HeadlineKind::RecordedByAuthority => ACCENT_COLOUR,
            _ => DARK_AMBER,
        };
        self.draw_in_frame(
            &[(&headline.title, 14.0), (&headline.meaning, TEXT_SIZE)],
            colour,
        );
    }

    /// Paragraphs in one red frame. Draws nothing without any.
    pub(super) fn draw_warnings(&mut self, warnings: &[String]) {
        let paragraphs: Vec<_> = warnings.iter().map(|text| (text.as_str(), 10.0)).collect();
        if !paragraphs.is_empty() {
            self.draw_in_frame(&paragraphs, DARK_RED);
        }
    }

    /// Draws bold paragraphs, each with its font size, in one frame.
    fn draw_in_frame(&mut self, paragraphs: &[(&str, f32)], [red, green, blue]: [f32; 3]) {
        const PADDING: f32 = 5.0;

        let top = self.y;
        self.content
            .set_fill_rgb(red, green, blue)
            .set_stroke_rgb(red, green, blue);
        let mut y = top - 2.0;
        for (text, size) in paragraphs {
            y = self.draw_bold_text(text, *size, MARGIN + PADDING, WIDTH - 2.0 * PADDING, y);
        }
        let bottom = y - 4.0;

        self.content
            .set_line_width(1.2)
            .rect(MARGIN, bottom, WIDTH, top - bottom)
            .stroke();
        self.set_black_colour();
        self.y = bottom - 6.0;
    }

    /// A line across the page.
    pub(super) fn draw_horizontal_line(&mut self) {
        self.content
            .set_line_width(0.5)
            .move_to(MARGIN, self.y)
            .line_to(PAGE_WIDTH - MARGIN, self.y)
            .stroke();
        self.y -= 5.0;
    }

    /// Draws the most important fields side by side on a coloured background.
    pub(super) fn draw_key_fields(&mut self, fields: &[LabelledValue]) {
        const SIZE: f32 = 13.0;
        const PADDING: f32 = 7.0;
        const INNER_WIDTH: f32 = WIDTH - 2.0 * PADDING;
        const LINE_HEIGHT: f32 = 29.0;

        let lines = self.wrap_fields(fields, SIZE, INNER_WIDTH);
        let height = PADDING + LINE_HEIGHT * lines.len() as f32;

        self.content.set_fill_rgb(0.92, 0.94, 0.965);
        self.set_accent_stroke_colour();
        self.content
            .set_line_width(0.8)
            .rect(MARGIN, self.y - height, WIDTH, height)
            .fill_nonzero_and_stroke();
        self.set_black_colour();

        let top = self.y - 3.0;
        self.draw_field_lines(&lines, top, MARGIN + PADDING, INNER_WIDTH, SIZE, true);
        self.y -= height + 4.0;
    }

    /// Fields side by side.
    pub(super) fn draw_field_row(&mut self, fields: &[LabelledValue]) {
        const SIZE: f32 = 9.5;
        const LINE_HEIGHT: f32 = 25.0;

        let lines = self.wrap_fields(fields, SIZE, WIDTH);
        self.start_page_unless_height_fits(LINE_HEIGHT * lines.len() as f32);
        self.y = self.draw_field_lines(&lines, self.y, MARGIN, WIDTH, SIZE, false) - 2.0;
    }

    /// Divides fields into lines, so that only a field that is wider than a line is broken.
    fn wrap_fields<'a>(
        &mut self,
        fields: &'a [LabelledValue],
        size: f32,
        width: f32,
    ) -> Vec<FieldLine<'a>> {
        let mut lines = Vec::new();
        let mut line = FieldLine::new();
        let mut remaining = width;

        for field in fields {
            let (label, value) = field;
            let label_width = self.measure_text_width(label, TEXT_SIZE);
            let value_width = self.measure_text_width(value, size);
            let field_width = (label_width.max(value_width) + FIELD_GAP).min(width);
            if field_width > remaining {
                lines.push(std::mem::take(&mut line));
                remaining = width;
            }
            line.push((field, field_width));
            remaining -= field_width;
        }

        lines.push(line);
        lines
    }

    /// The length of a text that is not broken.
    fn measure_text_width(&mut self, text: &str, size: f32) -> f32 {
        let text = self.font.make_printable(text);
        self.font.text_width(&text, size)
    }

    /// Draws rows of labelled values downwards from `top`, and returns the y position below the last row. In a PDF, y grows
    /// upwards.
    fn draw_field_lines(
        &mut self,
        lines: &[FieldLine<'_>],
        top: f32,
        left: f32,
        width: f32,
        size: f32,
        bold: bool,
    ) -> f32 {
        let mut next = top;
        for line in lines {
            // The columns of a line share the remaining width.
            let needed: f32 = line.iter().map(|(_, field_width)| field_width).sum();
            let spare = (width - needed) / line.len().max(1) as f32;

            let line_top = next;
            let mut column_left = left;
            for (field, field_width) in line {
                let column_width = field_width + spare;
                let bottom =
                    self.draw_field(field, size, bold, column_left, column_width, line_top);
                column_left += column_width;
                next = next.min(bottom);
            }
            next -= 3.0;
        }
        next
    }

    /// Draws the table that says who stands behind the facts, and shades the rows that only the exporter declared. Draws nothing
    /// without rows.
    pub(super) fn draw_sources(&mut self, label: &str, rows: &[SourceRow]) {
        const SIZE: f32 = 8.0;
        const LABEL_WIDTH: f32 = 142.0;
        const TEXT_LEFT: f32 = MARGIN + LABEL_WIDTH + 6.0;
        const TEXT_WIDTH: f32 = WIDTH - LABEL_WIDTH - 8.0;
        if rows.is_empty() {
            return;
        }

        self.draw_label(label);
        for row in rows {
            let label_height = self.measure_text_height(&row.label, SIZE, LABEL_WIDTH);
            let height = self
                .measure_text_height(&row.text, SIZE, TEXT_WIDTH)
                .max(label_height)
                + 2.0;
            self.start_page_unless_height_fits(height);

            let top = self.y - 0.5;
            if row.is_declared_only {
                let [red, green, blue] = PALE_AMBER;
                self.content
                    .set_fill_rgb(red, green, blue)
                    .rect(MARGIN, self.y - height, WIDTH, height)
                    .fill_nonzero();
                self.set_black_colour();
                self.draw_bold_text(&row.label, SIZE, MARGIN + 2.0, LABEL_WIDTH, top);
            } else {
                self.draw_text(&row.label, SIZE, MARGIN + 2.0, LABEL_WIDTH, top);
            }
            self.draw_text(&row.text, SIZE, TEXT_LEFT, TEXT_WIDTH, top);
            self.y -= height;
        }
        self.y -= 6.0;
    }

    /// Draws the four demands, each in the colour of its level. Draws nothing without rows.
    pub(super) fn draw_demands(&mut self, heading: &str, rows: &[DemandRow]) {
        const SIZE: f32 = 8.0;
        const LABEL_WIDTH: f32 = 132.0;
        const LABEL_LEFT: f32 = MARGIN + 2.0;
        const TEXT_LEFT: f32 = MARGIN + LABEL_WIDTH + 6.0;
        const TEXT_WIDTH: f32 = WIDTH - LABEL_WIDTH - 8.0;
        if rows.is_empty() {
            return;
        }

        self.draw_heading(heading);
        for row in rows {
            let label_height = self.measure_text_height(&row.label, SIZE, LABEL_WIDTH)
                + self.measure_text_height(&row.level_label, SIZE, LABEL_WIDTH);
            let text_height = self.measure_text_height(&row.text, SIZE, TEXT_WIDTH);
            let height = text_height.max(label_height) + 2.0;
            self.start_page_unless_height_fits(height);

            let [red, green, blue] = match row.level {
                Level::Attested => [0.89, 0.95, 0.89],
                Level::ExportersWord => PALE_AMBER,
                Level::NotChecked => [0.91, 0.91, 0.91],
                Level::NotMet => [0.98, 0.86, 0.86],
            };
            self.content
                .set_fill_rgb(red, green, blue)
                .rect(MARGIN, self.y - height, WIDTH, height)
                .fill_nonzero();
            self.set_black_colour();

            let top = self.y - 0.5;
            let below = self.draw_text(&row.label, SIZE, LABEL_LEFT, LABEL_WIDTH, top);
            self.draw_bold_text(&row.level_label, SIZE, LABEL_LEFT, LABEL_WIDTH, below);
            if row.is_notable {
                self.draw_bold_text(&row.text, SIZE, TEXT_LEFT, TEXT_WIDTH, top);
            } else {
                self.draw_text(&row.text, SIZE, TEXT_LEFT, TEXT_WIDTH, top);
            }
            self.y -= height + 1.0;
        }
    }

    /// Draws the conditions under a label, each on its own lines.
    pub(super) fn draw_conditions(&mut self, label: &str, lines: &[String]) {
        const INDENT: f32 = 10.0;

        self.draw_label(label);

        for line in lines {
            let height = self.measure_text_height(line, TEXT_SIZE, WIDTH - INDENT);
            self.start_page_unless_height_fits(height);
            self.draw_text("·", TEXT_SIZE, MARGIN + 2.0, 8.0, self.y);
            self.y = self.draw_text(line, TEXT_SIZE, MARGIN + INDENT, WIDTH - INDENT, self.y) - 1.5;
        }
        self.y -= 6.0;
    }

    /// Draws the certificate's code at the right. Beside it stands how to check it, with a small code for the `address` of the
    /// verification page, and then the car.
    pub(super) fn draw_codes_and_car(&mut self, address: Option<&str>, car: &[LabelledValue]) {
        const CODE_LEFT: f32 = PAGE_WIDTH - MARGIN - CODE_SIDE;
        const COLUMN_WIDTH: f32 = CODE_LEFT - MARGIN - 10.0;
        const FIELD_WIDTH: f32 = COLUMN_WIDTH / 2.0;

        self.start_page_unless_height_fits(CODE_SIDE + 40.0);
        let top = self.y;
        self.draw_qr_image(PICTURE, CODE_SIDE, CODE_LEFT, top);
        let caption = bilingual(self.lead, message!("certificate-scan-caption"));
        let caption_bottom = self.draw_bold_text(
            &caption,
            TEXT_SIZE,
            CODE_LEFT + 8.0,
            CODE_SIDE - 16.0,
            top - CODE_SIDE,
        );

        self.draw_question(message!("certificate-question-genuine"));
        if let Some(address) = address {
            self.draw_qr_image(SMALL_PICTURE, SMALL_CODE_SIDE, MARGIN - 6.0, self.y);
            let (left, width) = (MARGIN + SMALL_CODE_SIDE, COLUMN_WIDTH - SMALL_CODE_SIDE);
            let below = self.draw_text(
                &bilingual(self.lead, message!("certificate-page-caption")),
                TEXT_SIZE,
                left,
                width,
                self.y - 6.0,
            );
            let below = self.draw_text(address, TEXT_SIZE, left, width, below - 2.0);
            self.y = (self.y - SMALL_CODE_SIDE).min(below - 4.0);
        } else {
            self.y = self.draw_text(
                &bilingual(self.lead, message!("certificate-how-to-check")),
                TEXT_SIZE,
                MARGIN,
                COLUMN_WIDTH,
                self.y,
            ) - 10.0;
        }

        self.draw_question(message!("certificate-question-car"));
        if let Some((vin, others)) = car.split_first() {
            self.y = self.draw_field(vin, 14.0, true, MARGIN, COLUMN_WIDTH, self.y) - 4.0;
            for pair in others.chunks(2) {
                let row_top = self.y;
                for (field, left) in pair.iter().zip([MARGIN, MARGIN + FIELD_WIDTH]) {
                    self.y = self.y.min(
                        self.draw_field(field, 10.0, false, left, FIELD_WIDTH - 6.0, row_top) - 4.0,
                    );
                }
            }
        }
        // The next question is short enough to stand beside the caption.
        self.y = self.y.min(caption_bottom + QUESTION_SIZE * LINE_SPACING);
    }

    pub(super) fn draw_question(&mut self, question: Message) {
        self.draw_heading(&bilingual(self.lead, question));
    }

    /// Draws a heading, on the page on which its answer begins.
    fn draw_heading(&mut self, heading: &str) {
        const ANSWER_HEIGHT: f32 = 45.0;

        self.y -= 5.0;
        self.start_page_unless_height_fits(ANSWER_HEIGHT);
        self.set_accent_colour();
        self.y = self.draw_bold_text(heading, QUESTION_SIZE, MARGIN, WIDTH, self.y) - 2.0;
        self.set_black_colour();
    }

    /// Draws a value of this size under its label; returns the top of the next line.
    fn draw_field(
        &mut self,
        (label, value): &LabelledValue,
        size: f32,
        bold: bool,
        left: f32,
        width: f32,
        top: f32,
    ) -> f32 {
        self.content.set_fill_gray(0.35);
        let y = self.draw_text(label, TEXT_SIZE, left, width, top);
        self.content.set_fill_gray(0.0);
        if bold {
            self.draw_bold_text(value, size, left, width, y)
        } else {
            self.draw_text(value, size, left, width, y)
        }
    }

    /// Draws a small label above the next content.
    pub(super) fn draw_label(&mut self, text: &str) {
        self.set_accent_colour();
        self.y = self.draw_text(text, TEXT_SIZE, MARGIN, WIDTH, self.y) - 1.0;
        self.set_black_colour();
    }

    /// Draws a paragraph beside its label.
    pub(super) fn draw_labelled_paragraph(&mut self, label: &str, text: &str) {
        const LABEL_WIDTH: f32 = 48.0;
        const SIZE: f32 = 8.5;

        let height = self.measure_text_height(text, SIZE, WIDTH - LABEL_WIDTH);
        self.start_page_unless_height_fits(height);
        let top = self.y;

        self.set_accent_colour();
        self.draw_text(label, SIZE, MARGIN, LABEL_WIDTH, top);
        self.set_black_colour();
        self.y = self.draw_text(text, SIZE, MARGIN + LABEL_WIDTH, WIDTH - LABEL_WIDTH, top) - 4.0;
    }

    fn set_accent_colour(&mut self) {
        let [red, green, blue] = ACCENT_COLOUR;
        self.content.set_fill_rgb(red, green, blue);
        self.set_accent_stroke_colour();
    }

    fn set_accent_stroke_colour(&mut self) {
        let [red, green, blue] = ACCENT_COLOUR;
        self.content.set_stroke_rgb(red, green, blue);
    }

    fn set_black_colour(&mut self) {
        self.content.set_fill_gray(0.0).set_stroke_gray(0.0);
    }

    /// Like [`Self::draw_text`], but with outlined letters, because the font has no bold style.
    fn draw_bold_text(&mut self, text: &str, size: f32, left: f32, width: f32, top: f32) -> f32 {
        self.content
            .set_text_rendering_mode(TextRenderingMode::FillStroke)
            .set_line_width(size * 0.028);
        let end = self.draw_text(text, size, left, width, top);
        self.content
            .set_text_rendering_mode(TextRenderingMode::Fill);
        end
    }

    /// Places the picture of a code. Drawn squares would not work: many readers show hairlines between
    /// them, and scanners then do not find the code.
    fn draw_qr_image(&mut self, name: Name<'_>, side: f32, left: f32, top: f32) {
        let placed = [side, 0.0, 0.0, side, left, top - side];
        self.content.save_state().transform(placed);
        self.content.x_object(name).restore_state();
    }

    /// Draws a text within `width` below `top`; returns the top of the next line. Arabic text is aligned to the right.
    fn draw_text(&mut self, text: &str, size: f32, left: f32, width: f32, top: f32) -> f32 {
        let mut y = top;
        for line in wrap_text(self.font, text, size, width) {
            y -= size * LINE_SPACING;
            let indent = if is_right_to_left(text) {
                width - self.font.text_width(&line, size)
            } else {
                0.0
            };
            let baseline = y + size * 0.25;
            self.content.begin_text().set_text_matrix([
                1.0,
                0.0,
                0.0,
                1.0,
                left + indent,
                baseline,
            ]);
            self.font.show_line(&mut self.content, &line, size);
            self.content.end_text();
        }
        y
    }

    /// The contents of the pages.
    pub(super) fn finish(mut self) -> Vec<Vec<u8>> {
        self.finished_pages.push(self.content.finish().into_vec());
        self.finished_pages
    }
}
