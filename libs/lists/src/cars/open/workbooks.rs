//! Opens the sheets of a workbook that list cars.

use super::headings::{HeadingsAndFirstRows, best_heading_score, read_first_records};
use super::{MEMORY_PER_BYTE_OF_RECORD, SAMPLE_CARS};
use crate::cars::list::{CarRecords, List};
use crate::cars::outside_text::OutsideText;
use crate::cars::statements::Place;
use crate::columns::options::StatedDefault;
use crate::columns::{self, ColumnLookup, TableOrigin};
use crate::error::ListError;
use crate::formats::file_format::FileFormat;
use crate::formats::input::ListSource;
use crate::formats::record_reader::RecordReader;
use crate::formats::records::Record;
use crate::formats::workbook::{self, Comments, Sheet};
use crate::notes::ListNotes;
use crate::proposed_setting::ProposedSetting;
use crate::values::spelling::normalize;
use std::collections::HashSet;
use tongguan_language::text;

/// Any sheet beyond these is left out with a note.
const MAX_FURTHER_SHEETS: usize = 99;

/// A sheet whose first records were read.
struct OpenedSheet {
    name: String,
    origin: TableOrigin,
    lines: u64,
    /// The most memory that the records take which are read in advance.
    sample_bytes: usize,
    hidden_rows: usize,
    formulas_without_result: usize,
    has_unread_formats: bool,
    comments: Comments,
    records: RecordReader,
    head: Vec<Record>,
}

impl OpenedSheet {
    /// Counts the rows of a sheet and reads its first records, in which the headings are searched.
    fn open(sheet: Sheet) -> Result<Self, ListError> {
        let lines = sheet.text.split(|byte| *byte == b'\n').skip(1).count() as u64;
        let sample_bytes = sheet
            .text
            .split(|byte| *byte == b'\n')
            .take(SAMPLE_CARS)
            .map(|line| line.len() * MEMORY_PER_BYTE_OF_RECORD)
            .sum();
        let mut records = RecordReader::from_sheet(sheet.text);

        Ok(Self {
            name: sheet.name,
            sample_bytes,
            origin: TableOrigin::Sheet {
                uses_1900_dates: sheet.uses_1900_dates,
            },
            hidden_rows: sheet.hidden_rows,
            formulas_without_result: sheet.formulas_without_result,
            has_unread_formats: sheet.has_unread_formats,
            comments: sheet.comments,
            lines,
            head: read_first_records(&mut records)?,
            records,
        })
    }

    /// Tells the user where the reader sees the sheet differently from a spreadsheet: hidden rows, formulas without a result,
    /// and number formats.
    fn note_hidden_and_unreadable_content(&self, notes: &mut ListNotes) {
        let language = notes.language;

        if self.hidden_rows > 0 {
            let note = text!(language, "lists-note-hidden-rows", count = self.hidden_rows);
            notes.add("hidden rows", note);
        }
        if self.formulas_without_result > 0 {
            let note = text!(
                language,
                "lists-note-formulas-without-result",
                count = self.formulas_without_result
            );
            notes.add("formulas", note);
        }
        if self.comments.are_unread {
            notes.add(
                "comments",
                text!(language, "lists-note-unread-comments").to_owned(),
            );
        }
        if self.has_unread_formats {
            notes.add(
                "formats",
                text!(language, "lists-note-unread-formats").to_owned(),
            );
        }
    }

    fn lists_cars(&self, lookup: ColumnLookup) -> bool {
        self.head.len() > 1 && best_heading_score(lookup, &self.head) > 1
    }

    /// The cells among which the headings are, as [`normalize`] writes them.
    fn first_cells(&self) -> impl Iterator<Item = String> {
        self.head.iter().flat_map(Record::cells).map(normalize)
    }

    fn note_as_left_out(&self, lookup: ColumnLookup, notes: &mut ListNotes) {
        let (name, language) = (&self.name, notes.language);
        let note = if !lookup.plan.needs_vin
            && !lookup.options.reads_all_sheets
            && self.lists_cars(lookup)
        {
            let proposal = ProposedSetting {
                name: "sheets",
                value: "all".to_owned(),
                reason: text!(language, "lists-proposal-sheets").to_owned(),
            };
            if !notes.proposals.contains(&proposal) {
                notes.proposals.push(proposal);
            }
            text!(
                language,
                "lists-note-sheet-of-cars",
                name = name,
                setting = notes.setting("sheets", "all")
            )
        } else {
            text!(language, "lists-note-sheet-left-out", name = name)
        };
        notes.add(&format!("sheet {name}"), note);

        for line in self
            .head
            .iter()
            .filter(|record| record.non_empty_cells().nth(1).is_none())
        {
            OutsideText::ask_about_other_sheet(name, line, notes);
        }
    }
}

/// Opens the first sheet that has the columns of cars, or all such sheets.
pub(super) fn open_workbook(
    input: &ListSource,
    format: FileFormat,
    lookup: ColumnLookup,
) -> Result<List, ListError> {
    let mut sheets: Vec<OpenedSheet> = workbook::read_sheets(input, format)?
        .into_iter()
        .map(OpenedSheet::open)
        .collect::<Result<_, _>>()?;
    let first = sheets.remove(find_sheet_of_cars(&sheets, lookup).ok_or(ListError::Empty)?);

    let further: Vec<_> = sheets
        .extract_if(.., |sheet| {
            lookup.options.reads_all_sheets && sheet.lists_cars(lookup)
        })
        .take(MAX_FURTHER_SHEETS)
        .collect();
    if further.is_empty() {
        return open_sheet(first, &sheets, lookup);
    }

    // A setting may be about a column that only some sheets have.
    let all_headings: HashSet<String> = further
        .iter()
        .chain([&first])
        .flat_map(OpenedSheet::first_cells)
        .collect();
    let open = |sheet: OpenedSheet, language| {
        input.reserve_memory(sheet.sample_bytes)?;
        let own: HashSet<String> = sheet.first_cells().collect();
        let mut options = lookup.options.without_headings(|heading| {
            let heading = normalize(heading);
            all_headings.contains(&heading) && !own.contains(&heading)
        });
        options.language = language;
        Ok::<_, ListError>((
            sheet.name.clone(),
            open_sheet(sheet, &sheets, ColumnLookup::new(lookup.plan, &options))?,
        ))
    };

    let (name, mut list) = open(first, lookup.options.language)?;
    let others = further
        .into_iter()
        .map(|sheet| open(sheet, Some(list.language())))
        .filter(|opened| !matches!(opened, Err(ListError::NoCars { .. })))
        .collect::<Result<_, _>>()?;
    list.append_sheets(name, others)?;
    Ok(list)
}

/// Opens one sheet. The `others`, which are not read as lists, may state values for all cars.
fn open_sheet(
    mut cars: OpenedSheet,
    others: &[OpenedSheet],
    lookup: ColumnLookup,
) -> Result<List, ListError> {
    let mut notes = ListNotes::default();
    notes.format_setting = lookup.options.format_setting;
    let mut start =
        HeadingsAndFirstRows::find_headings(lookup, std::mem::take(&mut cars.head), &mut notes)?;
    cars.note_hidden_and_unreadable_content(&mut notes);
    let sheet_name = Place::new(
        &text!(notes.language, "lists-place-sheet").into(),
        &cars.name,
    );
    start.outside.add_banner(&sheet_name, &mut notes);

    for sheet in others {
        let shared: Vec<StatedDefault> = sheet
            .head
            .iter()
            .flat_map(|record| columns::read_list_wide_values(lookup, record))
            .collect();
        if shared.is_empty() && !sheet.head.is_empty() {
            sheet.note_as_left_out(lookup, &mut notes);
        }
        start.shared.extend(shared);
    }

    let list = start.into_list(
        CarRecords::Table(cars.records),
        lookup,
        notes,
        cars.lines,
        cars.origin,
    )?;
    Ok(List {
        comments: cars.comments.by_row,
        ..list
    })
}

/// The position of the first sheet that has the headings of cars, and rows below them if any such sheet has. Without known
/// headings it is the longest sheet.
fn find_sheet_of_cars(sheets: &[OpenedSheet], lookup: ColumnLookup) -> Option<usize> {
    let scores: Vec<usize> = sheets
        .iter()
        .map(|sheet| best_heading_score(lookup, &sheet.head))
        .collect();
    let best_score = *scores.iter().max()?;

    // A summary before the cars has at most half of their columns.
    let mut candidates = (0..sheets.len()).filter(|index| 2 * scores[*index] > best_score);
    let with_rows = candidates
        .clone()
        .find(|index| sheets[*index].head.len() > 1);

    with_rows.or_else(|| candidates.next()).or_else(|| {
        (0..sheets.len())
            .rev()
            .max_by_key(|index| sheets[*index].lines)
    })
}
