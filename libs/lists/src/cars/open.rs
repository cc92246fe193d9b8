//! Detects the format of a file, and finds the first of its cars.

mod headings;
mod workbooks;

use std::path::Path;
use std::sync::Arc;

use tongguan_language::text;
use tongguan_text::UTF_8;

use self::headings::{HeadingsAndFirstRows, best_heading_score, read_first_records};
use self::workbooks::open_workbook;
use crate::cars::list::{CarRecords, List};
use crate::cars::outside_text::OutsideText;
use crate::columns::feed::Feed;
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::columns::{ColumnLookup, TableOrigin, dealer_lines, dealer_text};
use crate::error::ListError;
use crate::formats::file_format::FileFormat;
use crate::formats::input::{ListSource, TextStatistics, Upload};
use crate::formats::record_reader::RecordReader;
use crate::formats::records::{DELIMITERS, Record};
use crate::limits::MAX_ROWS;
use crate::notes::ListNotes;

/// Number of cars that are read in advance to detect the order of day and month and the decimal mark.
const SAMPLE_CARS: usize = 1_000;
/// A record keeps the position of each cell, and a line may consist of separators.
const MEMORY_PER_BYTE_OF_RECORD: usize = 20;

impl List {
    /// Opens the list of a file.
    pub fn open(path: &Path, plan: ReadPlan) -> Result<Self, ListError> {
        Self::open_with(path, plan, &Options::default())
    }

    /// Opens the list of a file with the caller's settings.
    pub fn open_with(path: &Path, plan: ReadPlan, options: &Options) -> Result<Self, ListError> {
        open_list(
            &ListSource::Path(path.to_owned()),
            ColumnLookup::new(plan, options),
        )
    }

    /// Opens an uploaded list without copying it.
    pub fn open_upload(
        upload: Arc<dyn Upload>,
        plan: ReadPlan,
        options: &Options,
    ) -> Result<Self, ListError> {
        open_list(
            &ListSource::Upload(upload),
            ColumnLookup::new(plan, options),
        )
    }

    /// Opens a list that was sent as bytes.
    pub fn read(bytes: &[u8], plan: ReadPlan) -> Result<Self, ListError> {
        Self::read_with(bytes, plan, &Options::default())
    }

    /// Opens a list that was sent as bytes, with the caller's settings.
    pub fn read_with(bytes: &[u8], plan: ReadPlan, options: &Options) -> Result<Self, ListError> {
        open_list(
            &ListSource::Bytes(bytes.into()),
            ColumnLookup::new(plan, options),
        )
    }
}

/// Opens a file as a list of cars.
fn open_list(input: &ListSource, lookup: ColumnLookup) -> Result<List, ListError> {
    input.check_size()?;
    if lookup.options.reads_all_sheets && lookup.plan.needs_vin {
        let problem = text!(
            lookup.options.language.unwrap_or_default(),
            "lists-setting-one-sheet"
        );
        return Err(ListError::Options {
            problems: vec![problem.to_owned()],
        });
    }

    let list = open_any_format(input, lookup)?;
    if !list.may_repeat_vins() {
        return Ok(list);
    }

    // The last row may bar the car of the first, and a long list is answered while it is read.
    let repeats = list.survey_repeated_vins();
    Ok(List {
        repeats,
        ..open_any_format(&input.for_second_reading(), lookup)?
    })
}

fn open_any_format(input: &ListSource, lookup: ColumnLookup) -> Result<List, ListError> {
    match FileFormat::detect(&input.read_first_bytes()?)? {
        FileFormat::Text => open_text(input, lookup),
        format => open_workbook(input, format, lookup),
    }
}

/// Opens a text file as a feed in JSON or XML or, failing that, as CSV with the delimiter that fits best.
fn open_text(input: &ListSource, lookup: ColumnLookup) -> Result<List, ListError> {
    let statistics = input.survey_text(lookup.options.encoding)?;
    if let Some(feed) = Feed::open(input, statistics, lookup)? {
        return open_feed(feed, statistics, lookup);
    }
    input.reserve_memory(statistics.longest_line * MEMORY_PER_BYTE_OF_RECORD)?;
    if statistics.lines > MAX_ROWS {
        check_record_count(input, statistics)?;
    }

    let delimiter = detect_delimiter(input, statistics, lookup)?;
    let mut records = RecordReader::from_text(input, statistics.encoding, delimiter)?;
    let mut notes = ListNotes::default();
    let mut head = read_first_records(&mut records)?;
    if let Some(table) = read_dealer_text(input, statistics, lookup, &head)? {
        records = RecordReader::Parsed(table.into_iter());
        head = read_first_records(&mut records)?;
    }

    let start = HeadingsAndFirstRows::find_headings(lookup, head, &mut notes)
        .map_err(|error| name_guessed_encoding(error, statistics))?;
    note_encoding(&mut notes, statistics);

    start.into_list(
        CarRecords::Table(records),
        lookup,
        notes,
        statistics.lines,
        TableOrigin::Text,
    )
}

/// If no heading is known, a wrong guess of the encoding may be the cause.
fn name_guessed_encoding(mut error: ListError, statistics: TextStatistics) -> ListError {
    if let ListError::NoHeadings {
        guessed_encoding, ..
    } = &mut error
    {
        *guessed_encoding = statistics.is_guessed.then(|| statistics.encoding.name());
    }
    error
}

fn note_encoding(notes: &mut ListNotes, statistics: TextStatistics) {
    if statistics.encoding != UTF_8 {
        let name = statistics.encoding.name();
        notes.add(
            "encoding",
            text!(notes.language, "lists-note-encoding", name = name),
        );
    }
}

/// All records of a text that is no table. Cars that are to be stored need a table.
fn read_dealer_text(
    input: &ListSource,
    statistics: TextStatistics,
    lookup: ColumnLookup,
    head: &[Record],
) -> Result<Option<Vec<Record>>, ListError> {
    /// Decoding can triple the bytes, and the records copy them twice.
    const MEMORY_PER_BYTE: usize = 9;

    let is_line_of_headings = |record: &Record| {
        (record.len() > 1 || !record.get(0).contains(|digit: char| digit.is_ascii_digit()))
            && best_heading_score(lookup, std::slice::from_ref(record)) > 0
    };

    if lookup.plan.needs_vin
        || dealer_text::is_table(head)
        || statistics.lines > dealer_text::MAX_LINES
        || lookup.options.names_column("#1")
        || head.iter().any(is_line_of_headings)
    {
        return Ok(None);
    }

    input.reserve_memory(
        input.size()? as usize * MEMORY_PER_BYTE
            + statistics.lines as usize * dealer_text::MAX_LABELS * MEMORY_PER_BYTE_OF_RECORD,
    )?;
    let text = input.decode_all(statistics.encoding)?;
    Ok(dealer_text::read_blocks(&text).or_else(|| dealer_lines::read_lines(&text)))
}

/// The delimiter that gives the most known headings, or else the most cells.
fn detect_delimiter(
    input: &ListSource,
    statistics: TextStatistics,
    lookup: ColumnLookup,
) -> Result<u8, ListError> {
    let mut best_delimiter = b',';
    let mut best_rating = (0, 0);

    for delimiter in DELIMITERS {
        let head = read_first_records(&mut RecordReader::from_text(
            input,
            statistics.encoding,
            delimiter,
        )?)?;
        let score = best_heading_score(lookup, &head);
        // The number of cells counts only while no heading is recognised.
        let width = head.first().filter(|_| score == 0).map_or(0, Record::len);
        if (score, width) > best_rating {
            best_delimiter = delimiter;
            best_rating = (score, width);
        }
    }

    Ok(best_delimiter)
}

/// Opens the objects of a feed as a table.
fn open_feed(
    mut feed: Feed,
    statistics: TextStatistics,
    lookup: ColumnLookup,
) -> Result<List, ListError> {
    let columns = feed.columns(lookup);
    let mut notes = ListNotes::new(lookup.options.language.unwrap_or(columns.detect_language()));
    feed.note_omitted_parts(&mut notes);
    note_encoding(&mut notes, statistics);

    let lines = feed.count();
    let ahead = feed.next_record()?.into_iter().collect();

    let start = HeadingsAndFirstRows {
        columns,
        ahead,
        shared: Vec::new(),
        outside: OutsideText::default(),
    };
    start.into_list(
        CarRecords::Feed(Box::new(feed)),
        lookup,
        notes,
        lines,
        TableOrigin::Json,
    )
}

/// Rejects a text with too many records. Counting lines is not enough, because a record may have several lines.
fn check_record_count(input: &ListSource, statistics: TextStatistics) -> Result<(), ListError> {
    let text = input.open_decoded(statistics.encoding)?;
    let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(text);
    let mut record = csv::ByteRecord::new();
    let mut rows = 0;

    while reader
        .read_byte_record(&mut record)
        .map_err(std::io::Error::from)?
    {
        rows += 1;
        if rows > MAX_ROWS {
            return Err(ListError::Long);
        }
    }
    Ok(())
}

/// Reads a text file in any encoding that lists may have.
pub fn read_text(path: &Path) -> Result<String, ListError> {
    ListSource::Path(path.to_owned()).read_text()
}
