//! Finds the headings of a table, and settles its columns with a sample of its cars.

use super::SAMPLE_CARS;
use crate::cars::defaults::{ListDefault, describe_default};
use crate::cars::details::propose_details;
use crate::cars::list::{CarRecords, List};
use crate::cars::outside_text::{OutsideText, place_of_line};
use crate::cars::repeats::Repeats;
use crate::columns::options::StatedDefault;
use crate::columns::{self, ColumnLookup, Columns, TableOrigin, UnrecognisedHeading, proposals};
use crate::error::ListError;
use crate::formats::record_reader::RecordReader;
use crate::formats::records::{HEAD_RECORDS, Record};
use crate::limits::MAX_COLUMNS;
use crate::notes::ListNotes;
use crate::values::money::find_currency;
use crate::values::number::is_bare_number;
use crate::values::phrases::normalise_case;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use tongguan_language::text;

/// The score of the line that looks most like headings.
pub(super) fn best_heading_score(lookup: ColumnLookup, first_records: &[Record]) -> usize {
    first_records
        .iter()
        .map(|record| Columns::from_headings(lookup, record).heading_line_score())
        .max()
        .unwrap_or_default()
}

/// Reads the records at the top of a table, among which the headings are searched.
pub(super) fn read_first_records(records: &mut RecordReader) -> Result<Vec<Record>, ListError> {
    let mut first_records = Vec::new();
    while first_records.len() < HEAD_RECORDS
        && let Some(record) = records.next_record()?
    {
        first_records.push(record);
    }
    Ok(first_records)
}

/// The columns of a table, and the records read before its cars.
pub(super) struct HeadingsAndFirstRows {
    pub(super) columns: Columns,
    /// Records after the headings that were already read.
    pub(super) ahead: VecDeque<Record>,
    /// Values for all cars.
    pub(super) shared: Vec<StatedDefault>,
    pub(super) outside: OutsideText,
}

impl HeadingsAndFirstRows {
    /// Finds the line of headings among the first records, and reads the list-wide values above it and a line of units below
    /// it. Fails if the needed columns are missing.
    pub(super) fn find_headings(
        lookup: ColumnLookup,
        mut first_records: Vec<Record>,
        notes: &mut ListNotes,
    ) -> Result<Self, ListError> {
        // A file without headings gets numbered ones, for settings such as `column #2=vin`.
        let widest = first_records.iter().map(Record::len).max();
        let numbered = numbered_headings(
            widest
                .or(lookup.options.highest_column_number())
                .unwrap_or_default(),
        );
        // The headings of a dealer's text stand on no line of it.
        let added_headings = first_records.iter().position(|record| record.line == 0);
        if added_headings.is_none()
            && (lookup.options.highest_column_number().is_some()
                || is_list_without_headings(lookup, &numbered, &first_records))
        {
            first_records.insert(0, numbered);
        }

        let index = match added_headings {
            Some(index) => index,
            None => merge_heading_lines(lookup, &mut first_records)?,
        };
        let mut columns = Columns::from_headings(lookup, &first_records[index]);
        if columns.width > MAX_COLUMNS {
            return Err(ListError::Wide);
        }
        notes.language = lookup.options.language.unwrap_or(columns.detect_language());

        // A first line that looks like a car belongs to a file without headings.
        let looks_like_car =
            |index| proposals::guess_field_of_column(&first_records[..1], index).is_some();
        if columns.heading_line_score() == 0 && (0..columns.width).any(looks_like_car) {
            let numbered =
                Columns::from_headings_with(&numbered_headings(columns.width), |_, _| {
                    Err(UnrecognisedHeading::Unknown)
                });
            return Err(ListError::NoHeadings {
                guessed_encoding: None,
                language: notes.language,
                found: abbreviate_headings(&columns),
                proposals: numbered.propose_fields(&first_records, notes.language),
            });
        }
        require_needed_columns(&columns, lookup, &first_records[index + 1..], notes)?;

        let mut first_records = VecDeque::from(first_records);
        // Remove the lines above the headings and the line of headings itself, and keep only the former.
        let above: Vec<Record> = first_records.drain(..=index).take(index).collect();
        let mut shared = Vec::new();
        let mut outside = OutsideText::default();
        for record in above {
            let statements = columns::read_list_wide_values(lookup, &record);
            let is_labelled = |text: &str| {
                statements.iter().any(|stated| {
                    text.contains(&stated.text) || text.contains(&*stated.column.heading)
                })
            };
            let other_cells = record.cells().filter(|text| !is_labelled(text)).collect();
            let banner = place_of_line(&Record::new(record.line, other_cells), notes.language);

            if !outside.add_banner(&banner, notes) && statements.is_empty() {
                let note = text!(
                    notes.language,
                    "lists-note-line-above-headings",
                    line = record.line,
                    text = record.first_non_empty_cell()
                );
                notes.add(&format!("line {}", record.line), note);
            }
            shared.extend(statements);
        }

        if first_records
            .front()
            .is_some_and(|record| columns.read_unit_line(record))
        {
            first_records.pop_front();
        }

        Ok(Self {
            columns,
            ahead: first_records,
            shared,
            outside,
        })
    }

    /// Reads a sample of the cars, settles the formats and conflicts of the columns with it, and builds the list.
    pub(super) fn into_list(
        mut self,
        mut records: CarRecords,
        lookup: ColumnLookup,
        mut notes: ListNotes,
        line_count: u64,
        origin: TableOrigin,
    ) -> Result<List, ListError> {
        while self.ahead.len() < SAMPLE_CARS
            && let Some(record) = records.next_record()?
        {
            self.ahead.push_back(record);
        }
        if self.ahead.is_empty() {
            return Err(ListError::NoCars {
                language: notes.language,
            });
        }

        let is_whole_file = self.ahead.len() < SAMPLE_CARS;
        let sample = self.ahead.make_contiguous();
        let plan = lookup.plan;
        // A feed has no line of headings, so its columns are checked here. Broken lines skip the check, so that each is
        // reported with its own error.
        if matches!(origin, TableOrigin::Json)
            && sample.iter().all(|record| record.error.is_none())
            && !plan.needs_vin
        {
            require_needed_columns(&self.columns, lookup, sample, &notes)?;
        }

        notes.format_setting = lookup.options.format_setting;
        if !plan.needs_vin {
            self.columns.read_plain_columns(lookup, sample, &mut notes);
        }
        self.columns.apply_settings(lookup, notes.language)?;
        if matches!(origin, TableOrigin::Text)
            && !matches!(records, CarRecords::Table(RecordReader::Parsed(_)))
        {
            self.columns.check_width_of_rows(plan, sample, &mut notes);
        }
        self.columns
            .detect_formats(plan, sample, origin, &mut notes);
        self.columns
            .resolve_conflicts(lookup, sample, origin, &mut notes)?;

        if (plan.wants_field)("title") {
            self.columns
                .examine_unread_columns(lookup, sample, &mut notes);
            propose_details(plan, &self.columns, sample, &mut notes);
            let mut optional_proposals = self
                .columns
                .propose_key_and_defaults(sample, notes.language);
            let defaults = &lookup.options.defaults;
            optional_proposals.retain(|proposal| proposal.name != "default" || defaults.is_empty());
            notes.proposals.extend(optional_proposals);
        }

        let shared = read_list_defaults(&self.shared, lookup, &mut notes)?;
        let defaults = read_list_defaults(&lookup.options.defaults, lookup, &mut notes)?;
        let mut list = List {
            plan,
            records,
            ahead: self.ahead,
            headings_by_field: Arc::new(self.columns.headings_by_field()),
            columns: self.columns,
            shared,
            defaults,
            notes,
            repeats: Repeats::default(),
            compared: VecDeque::new(),
            previous: None,
            other_headings_line: None,
            is_sheet: matches!(origin, TableOrigin::Sheet { .. }),
            rows: 0,
            lines: line_count,
            outside: self.outside,
            section: OutsideText::default(),
            first_footnote_line: None,
            comments: BTreeMap::new(),
            sheets: None,
        };
        if is_whole_file {
            list.read_footnotes();
        }
        Ok(list)
    }
}

/// Finds the line of headings, merges the lines of headings above and below into it, and returns its index.
fn merge_heading_lines(
    lookup: ColumnLookup,
    first_records: &mut Vec<Record>,
) -> Result<usize, ListError> {
    // Take the first line with the highest score, because a later line of cars may look like headings too. `max_by_key`
    // returns the last maximum, hence `rev`.
    let mut index = (0..first_records.len())
        .rev()
        .max_by_key(|index| {
            let score = Columns::from_headings(lookup, &first_records[*index]).heading_line_score();
            if *index > 0 && is_car_with_labels(&first_records[*index], score) {
                0
            } else {
                score
            }
        })
        .ok_or(ListError::Empty)?;

    while index > 0
        && let Some(joined) =
            columns::join_heading_lines(lookup, &first_records[index - 1], &first_records[index])
    {
        first_records.remove(index);
        index -= 1;
        first_records[index] = joined;
    }
    while let Some(below) = first_records.get(index + 1)
        && let Some(joined) = columns::join_heading_lines(lookup, &first_records[index], below)
    {
        first_records.remove(index + 1);
        first_records[index] = joined;
    }

    Ok(index)
}

/// True for a row with a price and few headings. Scrapers copy labels such as "Price, USD" into the cells of a car.
fn is_car_with_labels(record: &Record, known_headings: usize) -> bool {
    const MIN_PRICE_DIGITS: usize = 4;

    let is_price = |text: &str| {
        let text = normalise_case(text);
        let digits = text.chars().filter(char::is_ascii_digit).count();
        match find_currency(&text) {
            Some((_, word)) => {
                digits >= MIN_PRICE_DIGITS && is_bare_number(&text.replace(word, ""))
            }
            None => digits > MIN_PRICE_DIGITS && text.replace([' ', ','], "").len() == digits,
        }
    };
    2 * known_headings <= record.non_empty_cells().count() && record.cells().any(is_price)
}

/// The headings `#1`, `#2` and so on, for a file that has none.
fn numbered_headings(width: usize) -> Record {
    Record::new(0, (1..=width).map(|number| format!("#{number}")).collect())
}

/// True if the values name cars, and the first line with several cells is one of them.
fn is_list_without_headings(lookup: ColumnLookup, numbered: &Record, records: &[Record]) -> bool {
    if lookup.plan.needs_vin
        || numbered.len() > MAX_COLUMNS
        || best_heading_score(lookup, records) > 0
    {
        return false;
    }
    let has_values = |record: &Record| {
        (0..record.len()).any(|index| {
            proposals::guess_field_of_column(std::slice::from_ref(record), index).is_some()
        })
    };
    records
        .iter()
        .find(|record| record.non_empty_cells().nth(1).is_some())
        .is_none_or(has_values)
        && Columns::from_headings(lookup, numbered).values_name_cars(records)
}

/// The beginnings of the first headings, for a message.
fn abbreviate_headings(columns: &Columns) -> Vec<String> {
    const MAX_HEADINGS: usize = 20;
    const MAX_CHARS: usize = 40;

    columns
        .written
        .iter()
        .filter(|heading| !heading.is_empty())
        .take(MAX_HEADINGS)
        .map(|heading| heading.chars().take(MAX_CHARS).collect())
        .collect()
}

/// Refuses a list without the columns that the caller needs, and proposes columns that may be meant.
fn require_needed_columns(
    columns: &Columns,
    lookup: ColumnLookup,
    car_records: &[Record],
    notes: &ListNotes,
) -> Result<(), ListError> {
    let language = notes.language;
    if lookup.plan.needs_vin && columns.column_for_field("vin").is_none() {
        return Err(ListError::Headings {
            language,
            needed: "VIN",
            found: abbreviate_headings(columns),
            proposals: columns.propose_fields(car_records, language),
        });
    }

    if columns.heading_line_score() == 0 && !columns.values_name_cars(car_records) {
        return Err(ListError::NoHeadings {
            guessed_encoding: None,
            language,
            found: abbreviate_headings(columns),
            proposals: columns.propose_fields(car_records, language),
        });
    }
    Ok(())
}

/// Parses the values that are stated for all cars. An unreadable one is an error if the cars are to be stored, and otherwise
/// a note.
fn read_list_defaults(
    stated_defaults: &[StatedDefault],
    lookup: ColumnLookup,
    notes: &mut ListNotes,
) -> Result<Vec<ListDefault>, ListError> {
    let mut defaults = Vec::new();
    // A default from the file (line 1 or later) is always read. One from the caller (line 0) is read only if its field is
    // wanted.
    for stated_default in stated_defaults.iter().filter(|stated_default| {
        (lookup.plan.wants_field)(&stated_default.column.field) || stated_default.line > 0
    }) {
        let StatedDefault { line, column, text } = stated_default;
        let heading = &column.heading;
        let default = ListDefault::read(lookup.plan, stated_default, notes);

        match &default.fault {
            Some(fault) if lookup.plan.needs_vin => {
                return Err(ListError::Shared {
                    line: *line,
                    column: heading.to_string(),
                    value: text.clone(),
                    reason: fault.reason.clone(),
                });
            }
            Some(fault) => {
                let note = text!(
                    notes.language,
                    "lists-line-fault",
                    line = *line,
                    fault = fault.to_string()
                );
                notes.add(&format!("all {heading}"), note);
            }
            None => notes.add(
                &format!("all {heading}"),
                describe_default(stated_default, notes.language),
            ),
        }
        defaults.push(default);
    }
    Ok(defaults)
}
