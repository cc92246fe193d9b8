//! The reasons why a whole file is rejected, each with a solution.

use std::io;

use tongguan_language::{Language, text};

use crate::limits::{MAX_BYTES, MAX_COLUMNS, MAX_ROWS, MAX_UNPACKED};
use crate::proposed_setting::ProposedSetting;
use crate::quotes::in_quotes;

/// A file that cannot be read as a list of cars.
#[derive(Debug, thiserror::Error)]
pub enum ListError {
    /// The file cannot be opened or read.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// The file has no bytes, or no cell.
    #[error("the file is empty")]
    Empty,
    /// The file has no row below its headings, as the template has before it is filled in.
    #[error("{}", describe_missing_cars(*language))]
    NoCars {
        /// The file's language.
        language: Language,
    },
    /// Too many bytes.
    #[error("the file has {megabytes} MB, at most {} MB are read: split it", MAX_BYTES >> 20)]
    Large {
        /// Its size.
        megabytes: u64,
    },
    /// Too many rows.
    #[error("the file has more than {MAX_ROWS} rows: split it")]
    Long,
    /// JSON with too many values in all.
    #[error(
        "the file has more than 2 million objects or 6 million values: split it, or write one car a line"
    )]
    ManyValues,
    /// The memory for reading an upload was refused.
    #[error("there is too little memory to read the file")]
    NoMemory,
    /// Data inside a program.
    #[error("{}", text!(Language::English, "lists-refused-script"))]
    Script,
    /// Too many columns.
    #[error("the file has more than {MAX_COLUMNS} columns: keep those that the cars need")]
    Wide,
    /// A workbook that grows too large when it is unpacked.
    #[error("the workbook has more than {} MB when it is unpacked: save the sheet with the cars alone, or as CSV", MAX_UNPACKED >> 20)]
    Unpacked,
    /// Two encodings in one file.
    #[error(
        "line {line} has a character that is not UTF-8, unlike the rest of the file: save the file as UTF-8 (in a spreadsheet: \"CSV UTF-8\")"
    )]
    Mixed {
        /// The first such line.
        line: u64,
    },
    /// A text whose encoding is probably not the one that was guessed.
    #[error("{}", text!(Language::English, "lists-refused-guess", name = *guess))]
    UncertainEncoding {
        /// The name of that encoding.
        guess: &'static str,
    },
    /// A file of another format.
    #[error("this is {kind}: open it in a spreadsheet and save it as .xlsx")]
    Foreign {
        /// Description of the file's real format.
        kind: &'static str,
    },
    /// A workbook that is damaged or has a password.
    #[error(
        "the workbook cannot be read ({cause}): open it in a spreadsheet and save it again as .xlsx without a password"
    )]
    Workbook {
        /// Error message of the workbook library.
        cause: String,
    },
    /// JSON that is not a list of objects.
    #[error("{}", text!(Language::English, "lists-refused-json", cause = cause))]
    Json {
        /// Error message of the JSON parser.
        cause: String,
    },
    /// XML that is damaged, or that declares entities.
    #[error("{}", describe_unreadable_xml(*language, *line, cause))]
    Xml {
        /// The caller's language.
        language: Language,
        /// The line of the fault.
        line: u64,
        /// The fault.
        cause: String,
    },
    /// No line that names the columns.
    #[error("{}", describe_missing_column(*language, needed, found) + &describe_proposals(*language, proposals))]
    Headings {
        /// Settings that would name the missing column.
        proposals: Vec<ProposedSetting>,
        /// The file's language.
        language: Language,
        /// The heading that is missing.
        needed: &'static str,
        /// Text of the line that looks most like a row of headings.
        found: Vec<String>,
    },
    /// No line with a known heading.
    #[error("{}", describe_missing_headings(*language, found) + &advise_on_encoding(*language, *guessed_encoding) + &describe_proposals(*language, proposals))]
    NoHeadings {
        /// The file's language.
        language: Language,
        /// The name of the code page, if the reader had to guess it.
        guessed_encoding: Option<&'static str>,
        /// The cells of the first line.
        found: Vec<String>,
        /// Settings that would name the columns.
        proposals: Vec<ProposedSetting>,
    },
    /// Settings of the caller that do not fit the file.
    #[error("{}", problems.join("; "))]
    Options {
        /// Each setting with its problem.
        problems: Vec<String>,
    },
    /// A value for all cars that cannot be read.
    #[error("line {line}: {column}: {value:?} {reason}")]
    Shared {
        /// Its line.
        line: u64,
        /// Its heading.
        column: String,
        /// As it was written.
        value: String,
        /// The fault and the allowed values.
        reason: String,
    },
    /// Two columns for one field.
    #[error("{}", describe_conflicting_columns(*language, first, second) + &describe_proposals(*language, &self.proposals()))]
    TwoColumns {
        /// The file's language.
        language: Language,
        /// Heading of the first.
        first: String,
        /// Heading of the second.
        second: String,
    },
}

impl ListError {
    /// The error in a reader's language. English has the particulars of the parsers.
    pub fn describe(&self, language: Language) -> String {
        match self {
            _ if language == Language::English => self.to_string(),
            Self::Json { cause } => text!(language, "lists-refused-json", cause = cause),
            Self::Script => text!(language, "lists-refused-script").to_owned(),
            Self::ManyValues | Self::Unpacked => {
                text!(language, "lists-refused-content").to_owned()
            }
            Self::Empty => text!(language, "lists-refused-empty").to_owned(),
            Self::Foreign { .. } => text!(language, "lists-refused-foreign").to_owned(),
            Self::Workbook { .. } => text!(language, "lists-refused-workbook").to_owned(),
            Self::UncertainEncoding { guess } => {
                text!(language, "lists-refused-guess", name = *guess)
            }
            Self::Mixed { line } => text!(language, "lists-refused-encoding", line = *line),
            Self::Large { .. } | Self::Long | Self::Wide => text!(
                language,
                "lists-refused-size",
                megabytes = MAX_BYTES >> 20,
                rows = MAX_ROWS,
                columns = MAX_COLUMNS
            ),
            _ => self.to_string(),
        }
    }

    /// Settings with which the file may be read.
    pub fn proposals(&self) -> Vec<ProposedSetting> {
        match self {
            Self::Headings { proposals, .. } | Self::NoHeadings { proposals, .. } => {
                proposals.clone()
            }
            Self::TwoColumns {
                language, second, ..
            } => vec![ProposedSetting::ignore_column(second, *language)],
            _ => Vec::new(),
        }
    }
}

/// The proposed settings as sentences that follow an error message.
fn describe_proposals(language: Language, proposals: &[ProposedSetting]) -> String {
    let separator = text!(language, "lists-sentence-separator");
    proposals
        .iter()
        .map(|proposal| separator.to_owned() + &proposal.to_sentence(language))
        .collect()
}

fn describe_missing_cars(language: Language) -> &'static str {
    text!(language, "lists-refused-no-cars")
}

fn describe_unreadable_xml(language: Language, line: u64, cause: &str) -> String {
    text!(language, "lists-refused-xml", line = line, cause = cause)
}

fn describe_missing_headings(language: Language, first_row: &[String]) -> String {
    let cells = first_row.join(", ");
    text!(language, "lists-refused-no-headings", cells = cells)
}

fn advise_on_encoding(language: Language, guessed_encoding: Option<&str>) -> String {
    guessed_encoding
        .map_or_default(|name| format!("; {}", text!(language, "lists-refused-guess", name = name)))
}

fn describe_missing_column(
    language: Language,
    needed_heading: &str,
    headings: &[String],
) -> String {
    let headings = headings.join(", ");
    text!(
        language,
        "lists-refused-missing-column",
        needed = needed_heading,
        headings = headings
    )
}

/// The error message for two columns that state different values for one field.
fn describe_conflicting_columns(
    language: Language,
    first_heading: &str,
    second_heading: &str,
) -> String {
    text!(
        language,
        "lists-refused-two-columns",
        first = in_quotes(first_heading, language),
        second = in_quotes(second_heading, language)
    )
}
