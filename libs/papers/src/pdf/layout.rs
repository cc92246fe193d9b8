//! Places the parts of a paper on pages, from top to bottom. All lengths are in points.

use tongguan_fonts::{split_words, wrap_text};

use super::pages::{Area, Pages, TextStyle};
use crate::document::{
    DocumentPart, FilledColumn, FilledDocument, FilledField, FilledTable, PageNotices,
};
use crate::library::TemplateLibrary;
use crate::record::Photograph;
use crate::template::Letterhead;
use crate::text::{Languages, Text};

const MARGIN: f32 = 40.0;
const FOOTER_HEIGHT: f32 = 66.0;
const PART_GAP: f32 = 8.0;
const LINE_SPACING: f32 = 1.35;

const CELL_LINE_HEIGHT: f32 = 11.0;
const CELL_PADDING: f32 = 3.0;
const LABEL_WIDTH: f32 = 106.0;
/// A word up to this width, such as a VIN or an engine number, is never cut to make room for other columns.
const MAX_UNBROKEN_WIDTH: f32 = 125.0;
/// A heading widens its column up to this width, and wraps beyond it.
const MAX_HEADING_WIDTH: f32 = 75.0;
const MAX_CROWDED_HEADING_WIDTH: f32 = 36.0;

const ROOM_BELOW_HEADING: f32 = 110.0;
/// Free room above and below the signature. A seal is stamped over the name.
const ROOM_FOR_SEAL: f32 = 24.0;
/// Free lines in the box of a party, so that a seal of 42 mm fits into it.
const LINES_FOR_SEAL: usize = 7;
/// A paper of two pages is printed at the first of these sizes at which it needs only one.
const REDUCED_SCALES: [f32; 2] = [0.92, 0.85];
const PHOTOGRAPHS_IN_ROW: usize = 2;
const PHOTOGRAPH_HEIGHT: f32 = 170.0;

const TITLE: TextStyle = TextStyle {
    size: 16.0,
    grey: 0.0,
    is_bold: true,
};
const COMPANY_NAME: TextStyle = TextStyle {
    size: 13.0,
    grey: 0.0,
    is_bold: true,
};
const HEADING: TextStyle = TextStyle {
    size: 11.0,
    grey: 0.0,
    is_bold: true,
};
const BODY: TextStyle = TextStyle {
    size: 9.5,
    grey: 0.0,
    is_bold: false,
};
const CELL: TextStyle = TextStyle {
    size: 8.5,
    grey: 0.0,
    is_bold: false,
};
const SMALL: TextStyle = TextStyle {
    size: 6.5,
    grey: 0.25,
    is_bold: false,
};

#[derive(Clone, Copy)]
enum Alignment {
    Left,
    Centre,
    Right,
}

#[derive(Clone)]
struct TextLine {
    text: String,
    style: TextStyle,
}

#[derive(Clone)]
struct Cell {
    lines: Vec<TextLine>,
    width: f32,
    alignment: Alignment,
    is_shaded: bool,
}

/// The width below which a column would cut a word, and the width at which nothing wraps.
#[derive(Clone, Copy, Default)]
struct WidthRange {
    min: f32,
    max: f32,
}

/// Draws the parts of a paper from top to bottom, and starts new pages as needed.
struct PageLayout<'a> {
    pages: Pages<'a>,
    library: &'a TemplateLibrary,
    languages: Languages,
    /// The top of the free room on the current page.
    top: f32,
}

/// Lays out the title, the parts and the footers of a paper on as many pages as it needs.
pub(super) fn draw_document<'a>(
    library: &'a TemplateLibrary,
    document: &'a FilledDocument,
    notices: &PageNotices,
    languages: Languages,
) -> Pages<'a> {
    let draw_at = |scale| {
        let mut layout = PageLayout {
            pages: Pages::new(document.is_landscape, scale),
            library,
            languages,
            top: MARGIN,
        };
        layout.draw_content(document, notices);
        layout.draw_footers(notices);
        layout.pages
    };

    let full_size = draw_at(1.0);
    if full_size.contents.len() != 2 {
        return full_size;
    }
    REDUCED_SCALES
        .into_iter()
        .map(draw_at)
        .find(|pages| pages.contents.len() == 1)
        .unwrap_or(full_size)
}

/// The style of the second language below the first.
fn translation_style(style: TextStyle) -> TextStyle {
    TextStyle {
        size: (style.size * 0.88).min(BODY.size + 1.0),
        grey: 0.25,
        is_bold: false,
    }
}

fn height_of_lines(lines: &[TextLine]) -> f32 {
    lines
        .iter()
        .map(|line| line.style.size * LINE_SPACING)
        .sum()
}

fn count_lines_in_tallest_cell(row: &[Cell]) -> usize {
    row.iter().map(|cell| cell.lines.len()).max().unwrap_or(0)
}

fn row_height(lines: usize) -> f32 {
    lines as f32 * CELL_LINE_HEIGHT + 2.0 * CELL_PADDING
}

fn height_of_row(row: &[Cell]) -> f32 {
    row_height(count_lines_in_tallest_cell(row))
}

impl<'a> PageLayout<'a> {
    fn content_width(&self) -> f32 {
        self.pages.width - 2.0 * MARGIN
    }

    fn free_height(&self) -> f32 {
        self.pages.height - FOOTER_HEIGHT - self.top
    }

    fn start_page(&mut self) {
        self.pages.add_page();
        self.top = MARGIN;
    }

    fn start_page_unless_height_fits(&mut self, height: f32) {
        if height > self.free_height() && self.top > MARGIN {
            self.start_page();
        }
    }

    fn draw_content(&mut self, document: &'a FilledDocument, notices: &PageNotices) {
        if let Some(letterhead) = &document.letterhead {
            self.draw_letterhead(letterhead);
        }
        self.draw_paragraph(&document.title, TITLE, Alignment::Centre);
        if let Some(simulated) = &notices.simulated {
            self.draw_warning(simulated);
        }

        for (index, part) in document.parts.iter().enumerate() {
            // A heading stays with its content, and a signature with the text that it signs.
            let height = match &document.parts[index..] {
                [DocumentPart::Heading(_), DocumentPart::Photographs(_), ..] => {
                    ROOM_BELOW_HEADING + PHOTOGRAPH_HEIGHT
                }
                [DocumentPart::Heading(_), ..] => ROOM_BELOW_HEADING,
                closing @ [_, DocumentPart::Signature(_) | DocumentPart::Seals(_), ..] => {
                    self.measure_up_to_signature(closing)
                }
                _ => 0.0,
            };
            self.start_page_unless_height_fits(height);
            self.draw_part(part, &document.parts[index + 1..]);
        }
    }

    /// The height of these parts, with their signature; 0 unless only fields and paragraphs come before it.
    fn measure_up_to_signature(&mut self, parts: &[DocumentPart]) -> f32 {
        let mut height = 0.0;
        for part in parts {
            height += PART_GAP
                + match part {
                    DocumentPart::Fields(fields) => self
                        .make_rows_of_fields(fields)
                        .iter()
                        .map(|row| height_of_row(row))
                        .sum(),
                    DocumentPart::Paragraph(text) => {
                        height_of_lines(&self.wrap_bilingual_text(text, BODY, self.content_width()))
                    }
                    DocumentPart::Signature(fields) => {
                        return height
                            + ROOM_FOR_SEAL
                            + height_of_lines(&self.wrap_signature(fields));
                    }
                    DocumentPart::Seals(parties) => {
                        return height + height_of_row(&self.make_row_of_seals(parties));
                    }
                    _ => break,
                };
        }
        0.0
    }

    fn draw_part(&mut self, part: &'a DocumentPart, following: &[DocumentPart]) {
        match part {
            DocumentPart::Heading(text) => self.draw_paragraph(text, HEADING, Alignment::Left),
            DocumentPart::Paragraph(text) => self.draw_paragraph(text, BODY, Alignment::Left),
            DocumentPart::Warning(text) => self.draw_warning(text),
            DocumentPart::Fields(fields) => self.draw_fields(fields),
            DocumentPart::Table(table) => self.draw_table(table, following),
            DocumentPart::Photographs(photographs) => self.draw_photographs(photographs),
            DocumentPart::Signature(fields) => self.draw_signature(fields),
            DocumentPart::Seals(parties) => {
                let row = self.make_row_of_seals(parties);
                self.draw_row(&row, &[]);
                self.top += PART_GAP;
            }
            DocumentPart::NewPage => self.start_page(),
        }
    }

    /// The lines of a text in the leading language, and below them those in the other.
    fn wrap_bilingual_text(&mut self, text: &Text, style: TextStyle, width: f32) -> Vec<TextLine> {
        let mut lines = Vec::new();
        for (text, style) in self.in_both_languages(text, style) {
            let wrapped = wrap_text(&mut self.pages.fonts, text, style.size, width);
            lines.extend(wrapped.into_iter().map(|text| TextLine { text, style }));
        }
        lines
    }

    /// The text in the leading language and in the other, each with its style.
    fn in_both_languages<'t>(&self, text: &'t Text, style: TextStyle) -> Vec<(&'t str, TextStyle)> {
        let (first, second) = self.languages.in_order(text);
        let mut versions = vec![(first, style)];
        versions.extend(second.map(|second| (second, translation_style(style))));
        versions
    }

    /// Draws one line at the top of an area.
    fn draw_line(&mut self, line: &TextLine, area: Area, alignment: Alignment) {
        let spare_width = area.width - self.pages.fonts.text_width(&line.text, line.style.size);
        let indent = match alignment {
            Alignment::Left => 0.0,
            Alignment::Centre => spare_width / 2.0,
            Alignment::Right => spare_width,
        };
        self.pages.draw_text(
            &line.text,
            area.left + indent,
            area.top + line.style.size,
            line.style,
        );
    }

    /// Draws lines below each other, and goes on to the next page where needed.
    fn draw_lines(&mut self, lines: &[TextLine], left: f32, width: f32, alignment: Alignment) {
        for line in lines {
            let height = line.style.size * LINE_SPACING;
            self.start_page_unless_height_fits(height);
            let top = self.top;
            self.draw_line(
                line,
                Area {
                    left,
                    top,
                    width,
                    height,
                },
                alignment,
            );
            self.top += height;
        }
    }

    fn draw_paragraph(&mut self, text: &Text, style: TextStyle, alignment: Alignment) {
        let width = self.content_width();
        let lines = self.wrap_bilingual_text(text, style, width);
        self.start_page_unless_height_fits(height_of_lines(&lines));
        self.draw_lines(&lines, MARGIN, width, alignment);
        self.top += PART_GAP;
    }

    /// Draws the issuer's name and address, with a rule below them.
    fn draw_letterhead(&mut self, letterhead: &Letterhead) {
        let width = self.content_width();
        let mut lines = self.wrap_bilingual_text(&letterhead.name, COMPANY_NAME, width);
        lines.extend(self.wrap_bilingual_text(&letterhead.details, CELL, width));
        self.draw_lines(&lines, MARGIN, width, Alignment::Centre);

        let rule = Area {
            left: MARGIN,
            top: self.top + PART_GAP / 2.0,
            width,
            height: 0.0,
        };
        self.pages.draw_box(rule, false);
        self.top += 1.5 * PART_GAP;
    }

    fn draw_warning(&mut self, text: &Text) {
        let cell = Cell {
            alignment: Alignment::Centre,
            is_shaded: true,
            ..self.make_cell(
                text,
                TextStyle {
                    is_bold: true,
                    ..CELL
                },
                self.content_width(),
            )
        };
        self.draw_row(&[cell], &[]);
        self.top += PART_GAP;
    }

    fn make_cell(&mut self, text: &Text, style: TextStyle, width: f32) -> Cell {
        Cell {
            lines: self.wrap_bilingual_text(text, style, width - 2.0 * CELL_PADDING),
            width,
            alignment: Alignment::Left,
            is_shaded: false,
        }
    }

    fn make_label_cell(&mut self, text: &Text, width: f32) -> Cell {
        Cell {
            is_shaded: true,
            ..self.make_cell(text, CELL, width)
        }
    }

    /// Draws a row of cells. On a new page, `header` is drawn first. A row is split only if no page can hold it.
    fn draw_row(&mut self, row: &[Cell], header: &[Cell]) {
        let line_count = count_lines_in_tallest_cell(row);
        let header_lines = count_lines_in_tallest_cell(header);
        let room_on_new_page =
            self.pages.height - FOOTER_HEIGHT - MARGIN - row_height(header_lines);
        let fits_on_one_page = row_height(line_count) <= room_on_new_page;

        // Each round draws as many of the row's text lines as fit on the current page.
        let mut next_line = 0;
        while next_line < line_count {
            let needed_lines = if fits_on_one_page { line_count } else { 1 };
            if row_height(needed_lines) > self.free_height() {
                self.start_page();
                if !header.is_empty() {
                    self.draw_row_lines(header, 0..header_lines);
                }
            }

            let fitting_lines =
                ((self.free_height() - 2.0 * CELL_PADDING) / CELL_LINE_HEIGHT) as usize;
            let end = line_count.min(next_line + fitting_lines.max(needed_lines));
            self.draw_row_lines(row, next_line..end);
            next_line = end;
        }
    }

    /// Draws the frames of a table row, and in each cell the text lines with these indices.
    fn draw_row_lines(&mut self, row: &[Cell], lines: std::ops::Range<usize>) {
        let mut frame = Area {
            left: MARGIN,
            top: self.top,
            width: 0.0,
            height: row_height(lines.len()),
        };

        for cell in row {
            frame.left += frame.width;
            frame.width = cell.width;
            self.pages.draw_box(frame, cell.is_shaded);

            let mut area = Area {
                left: frame.left + CELL_PADDING,
                top: frame.top + CELL_PADDING,
                width: frame.width - 2.0 * CELL_PADDING,
                height: CELL_LINE_HEIGHT,
            };
            for line in cell.lines.iter().skip(lines.start).take(lines.len()) {
                self.draw_line(line, area, cell.alignment);
                area.top += CELL_LINE_HEIGHT;
            }
        }
        self.top += frame.height;
    }

    fn draw_fields(&mut self, fields: &[FilledField]) {
        for row in self.make_rows_of_fields(fields) {
            self.draw_row(&row, &[]);
        }
        self.top += PART_GAP;
    }

    /// Puts two fields in each row. A wide field, or one without a partner, takes a whole row.
    fn make_rows_of_fields(&mut self, fields: &[FilledField]) -> Vec<Vec<Cell>> {
        let mut rows = Vec::new();
        let groups = fields.chunk_by(|first, second| !first.is_wide && !second.is_wide);
        for fields_of_row in groups.flat_map(|group| group.chunks(2)) {
            let value_width = self.content_width() / fields_of_row.len() as f32 - LABEL_WIDTH;

            let mut row = Vec::new();
            for field in fields_of_row {
                row.push(self.make_label_cell(&field.label, LABEL_WIDTH));
                row.push(self.make_cell(&field.value, CELL, value_width));
            }
            rows.push(row);
        }
        rows
    }

    /// Draws a table over the whole width, with its header on each page. The last row shares its page with the totals and with a
    /// signature that follows.
    fn draw_table(&mut self, table: &FilledTable, following: &[DocumentPart]) {
        let totals = table.totals_row(&self.library.phrase("total"));
        // Headings widen their columns only while that makes no cell wrap.
        let mut ranges = self.measure_columns(table, &totals, MAX_HEADING_WIDTH);
        if ranges.iter().map(|range| range.max).sum::<f32>() > self.content_width() {
            ranges = self.measure_columns(table, &totals, MAX_CROWDED_HEADING_WIDTH);
        }
        let widths = distribute_column_widths(&ranges, self.content_width());
        let header: Vec<Cell> = table
            .columns
            .iter()
            .zip(&widths)
            .map(|(column, width)| self.make_label_cell(&column.label, *width))
            .collect();

        let mut totals_row = Vec::new();
        if table.has_totals() {
            totals_row = self.make_table_row(table, totals.iter(), &widths);
            for cell in &mut totals_row {
                cell.is_shaded = true;
            }
        }

        for index in 0..table.row_count {
            let texts = table.columns.iter().map(|column| &column.cells[index]);
            let row = self.make_table_row(table, texts, &widths);

            let is_last = index + 1 == table.row_count;
            let mut height = height_of_row(&row);
            if is_last {
                height +=
                    height_of_row(&totals_row) + PART_GAP + self.measure_up_to_signature(following);
            }
            if index == 0 || (is_last && height > self.free_height()) {
                self.start_page_unless_height_fits(height_of_row(&header) + height);
                self.draw_row(&header, &[]);
            }
            self.draw_row(&row, &header);
        }

        self.draw_row(&totals_row, &header);
        self.top += PART_GAP;
    }

    fn make_table_row<'t>(
        &mut self,
        table: &FilledTable,
        texts: impl Iterator<Item = &'t Text>,
        widths: &[f32],
    ) -> Vec<Cell> {
        texts
            .zip(&table.columns)
            .zip(widths)
            .map(|((text, column), width)| Cell {
                alignment: if column.is_numeric {
                    Alignment::Right
                } else {
                    Alignment::Left
                },
                ..self.make_cell(text, CELL, *width)
            })
            .collect()
    }

    fn measure_columns(
        &mut self,
        table: &FilledTable,
        totals: &[Text],
        max_heading_width: f32,
    ) -> Vec<WidthRange> {
        let columns = table.columns.iter().zip(totals);
        columns
            .map(|(column, total)| self.measure_column(column, total, max_heading_width))
            .collect()
    }

    /// The narrowest and the widest useful width of a table column, including its padding.
    fn measure_column(
        &mut self,
        column: &FilledColumn,
        total: &Text,
        max_heading_width: f32,
    ) -> WidthRange {
        let mut range = self.measure_width_range(&column.label);
        range.max = range.max.min(max_heading_width);

        for text in column.cells.iter().chain([total]) {
            let cell = self.measure_width_range(text);
            range.min = range.min.max(cell.min);
            range.max = range.max.max(cell.max);
        }

        let min = range.min.min(MAX_UNBROKEN_WIDTH) + 2.0 * CELL_PADDING;
        let max = min.max(range.max + 2.0 * CELL_PADDING);
        WidthRange { min, max }
    }

    /// The width of a text's longest word and of its longest line, over both languages.
    fn measure_width_range(&mut self, text: &Text) -> WidthRange {
        let mut range = WidthRange::default();
        for (text, style) in self.in_both_languages(text, CELL) {
            let fonts = &mut self.pages.fonts;
            for line in text.lines() {
                let line = fonts.make_printable(line);
                range.max = range.max.max(fonts.text_width(&line, style.size));
                for word in split_words(&line) {
                    range.min = range.min.max(fonts.text_width(word.trim_end(), style.size));
                }
            }
        }
        range
    }

    /// Draws the signature block: one right-aligned `label：value` line per field, with blank space above and below for the
    /// company's stamp.
    fn draw_signature(&mut self, fields: &[FilledField]) {
        let lines = self.wrap_signature(fields);
        self.start_page_unless_height_fits(height_of_lines(&lines) + ROOM_FOR_SEAL);
        self.top += ROOM_FOR_SEAL;
        self.draw_lines(&lines, MARGIN, self.content_width(), Alignment::Right);
        self.top += ROOM_FOR_SEAL;
    }

    /// One box for each party, with its role, its name, and free room.
    fn make_row_of_seals(&mut self, parties: &[FilledField]) -> Vec<Cell> {
        let width = self.content_width() / parties.len() as f32;
        let free_line = TextLine {
            text: String::new(),
            style: CELL,
        };

        let mut row = Vec::new();
        for party in parties {
            let mut cell = self.make_cell(&party.label, CELL, width);
            cell.lines
                .extend(self.make_cell(&party.value, CELL, width).lines);
            cell.lines.extend(vec![free_line.clone(); LINES_FOR_SEAL]);
            row.push(cell);
        }
        row
    }

    fn wrap_signature(&mut self, fields: &[FilledField]) -> Vec<TextLine> {
        let width = self.content_width();
        let mut lines = Vec::new();
        for field in fields {
            let label = field.label.side_by_side(self.languages, " ");
            let value = field.value.side_by_side(self.languages, " ");
            let is_long = self
                .pages
                .fonts
                .text_width(&format!("{label}：{value}"), BODY.size)
                > width;
            let separator = if is_long { "\n" } else { "" };
            lines.extend(self.wrap_bilingual_text(
                &format!("{label}：{separator}{value}").into(),
                BODY,
                width,
            ));
        }

        lines
    }

    /// Draws the photographs in rows under their captions. One that cannot be printed is listed with its SHA-256 instead.
    fn draw_photographs(&mut self, photographs: &'a [Photograph]) {
        let width = self.content_width() / PHOTOGRAPHS_IN_ROW as f32;
        let (printable, unprintable): (Vec<&Photograph>, Vec<&Photograph>) = photographs
            .iter()
            .partition(|photograph| photograph.picture.is_some());

        for photographs_of_row in printable.chunks(PHOTOGRAPHS_IN_ROW) {
            let captions: Vec<Cell> = photographs_of_row
                .iter()
                .map(|photograph| self.make_label_cell(&photograph.caption, width))
                .collect();
            self.start_page_unless_height_fits(
                height_of_row(&captions) + PHOTOGRAPH_HEIGHT + 2.0 * CELL_PADDING,
            );
            self.draw_row(&captions, &[]);

            let pictures = photographs_of_row
                .iter()
                .filter_map(|photograph| photograph.picture.as_ref());
            for (index, picture) in pictures.enumerate() {
                let area = Area {
                    left: MARGIN + index as f32 * width + CELL_PADDING,
                    top: self.top + CELL_PADDING,
                    width: width - 2.0 * CELL_PADDING,
                    height: PHOTOGRAPH_HEIGHT,
                };
                self.pages.draw_picture(picture, area);
            }
            self.top += PHOTOGRAPH_HEIGHT + 2.0 * CELL_PADDING;
        }

        let notes: Vec<FilledField> = unprintable
            .into_iter()
            .map(|photograph| FilledField {
                label: photograph.caption.clone(),
                value: self.library.phrase_with_arguments(
                    "photograph-not-printable",
                    &[("sha256", photograph.sha256.as_str().into())],
                ),
                is_wide: true,
            })
            .collect();
        self.draw_fields(&notes);
    }

    /// Numbers the pages, and repeats the notices on each.
    fn draw_footers(&mut self, notices: &PageNotices) {
        let width = self.content_width();
        let page_count = self.pages.contents.len();

        for index in 0..page_count {
            let numbers = [
                ("page", (index + 1).to_string().into()),
                ("pages", page_count.to_string().into()),
            ];
            let mut items = vec![
                self.library
                    .phrase_with_arguments("page", &numbers)
                    .side_by_side(self.languages, " "),
            ];
            items.extend(notices.numbers.iter().cloned());
            items.extend(
                notices
                    .simulated
                    .iter()
                    .map(|text| text.side_by_side(self.languages, " ")),
            );

            let mut lines = self.wrap_bilingual_text(
                &items.join("  ·  ").into(),
                TextStyle { size: 7.5, ..CELL },
                width,
            );
            if let Some(status) = &notices.status {
                let status = status.side_by_side(self.languages, "\n");
                lines.extend(self.wrap_bilingual_text(&status.into(), SMALL, width));
            }

            self.pages.current = index;
            let mut top = self.pages.height - FOOTER_HEIGHT + PART_GAP;
            for line in &lines {
                let height = line.style.size * LINE_SPACING;
                self.draw_line(
                    line,
                    Area {
                        left: MARGIN,
                        top,
                        width,
                        height,
                    },
                    Alignment::Centre,
                );
                top += height;
            }
        }
    }
}

/// Chooses the width of each table column from its minimum and maximum. Narrow columns get all they need, and the wide ones
/// share one common width, at which their text wraps.
fn distribute_column_widths(ranges: &[WidthRange], page_width: f32) -> Vec<f32> {
    let widths_at = |common_width: f32| {
        ranges
            .iter()
            .map(move |range| common_width.clamp(range.min, range.max))
    };
    // The largest common width, in whole points, at which the table still fits the page.
    let common_width = (0..=page_width as u16)
        .map(f32::from)
        .take_while(|common_width| widths_at(*common_width).sum::<f32>() <= page_width)
        .last()
        .unwrap_or(0.0);

    // Stretch or shrink all columns to fill the page exactly.
    let scale = page_width / widths_at(common_width).sum::<f32>();
    widths_at(common_width).map(|width| width * scale).collect()
}
