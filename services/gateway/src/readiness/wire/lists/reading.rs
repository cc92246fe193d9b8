//! Reads an uploaded car list into the listings of a job.

use std::collections::BTreeSet;
use std::sync::Arc;

use prost::Message as _;
use tongguan_api::gateway::v1 as pb;
use tongguan_cars::evidence::encode_doubt;
use tongguan_language::{Language, text};
use tongguan_lists::{
    CarRow, CellFault, List, ListError, Listing, Options, ProposedSetting, ReadPlan, Value, api,
};
use tongguan_results::{MAX_USER_COLUMNS, truncate_to_cell};
use tongguan_rpc::{Invalid, Violations, wire::object};
use tongguan_vocabulary::{FieldFault, PartialDate};

use super::parts::ListingParts;
use crate::Error;
use crate::list_memory::ListFile;
use crate::readiness::domain::{
    Facts, ListColumn, ParsedListDetails, ProposedReadOption, is_personal_data_heading,
};
use crate::readiness::wire::jobs::encode_listing_canonically;

/// Maximum number of notes and of proposals that a job keeps about its list, and of each kind of note about a row.
const MAX_NOTES: usize = 500;
/// Maximum number of characters of a note.
const MAX_NOTE_LENGTH: usize = 600;
/// Maximum number of characters of a heading or a car's name.
const MAX_NAME_LENGTH: usize = 200;
/// Bytes of a row's cells after which the remaining cells are cut to the length of a name. With the limits above, a row and a
/// list's details each stay below 4 MiB.
const MAX_ROW_BYTES: usize = 256 * 1024;
/// Maximum number of characters of a refusal, which gRPC sends in a header.
pub(crate) const MAX_REFUSAL_LENGTH: usize = 600;
/// Maximum number of proposals in a refusal.
const MAX_REFUSAL_PROPOSALS: usize = 8;
/// Number of rows at the start of a list that a job also keeps as cars to register.
const MAX_REGISTRABLE_ROWS: usize = 10_000;

/// Parses the caller's statements about the columns of a list.
pub(crate) fn parse_options(
    options: &[pb::ListOption],
    language: Option<Language>,
) -> Result<Options, Invalid> {
    let pairs = options.iter().map(|option| (&option.name, &option.value));

    Options::parse(pairs, language).map_err(|faults| {
        let descriptions = faults
            .iter()
            .take(MAX_REFUSAL_PROPOSALS)
            .map(|fault| truncate_text(fault, MAX_REFUSAL_LENGTH));
        Invalid::of_file("options", descriptions)
    })
}

/// Opens an uploaded spreadsheet or CSV file as a list of cars to check.
pub(crate) fn open_list(file: &ListFile, options: &Options) -> Result<List, Error> {
    open_list_with_plan(file, ReadPlan::LISTINGS, options)
}

pub(crate) fn open_list_with_plan(
    file: &ListFile,
    plan: ReadPlan,
    options: &Options,
) -> Result<List, Error> {
    List::open_upload(Arc::new(file.clone()), plan, options).map_err(|error| match error {
        ListError::NoMemory => file.memory.refusal(),
        error => refuse_list(&error, options.language.unwrap_or_default()),
    })
}

fn unreadable_list_error(error: ListError) -> Error {
    refuse_list(&error, Language::English)
}

pub(crate) fn refuse_list(error: &ListError, language: Language) -> Error {
    let proposals = error.proposals().into_iter().take(MAX_REFUSAL_PROPOSALS);

    Error::ListRefused {
        message: truncate_text(&error.describe(language), MAX_REFUSAL_LENGTH),
        proposals: proposals
            .map(|proposal| {
                (
                    proposal.name,
                    truncate_text(&proposal.value, MAX_NAME_LENGTH),
                )
            })
            .collect(),
    }
}

/// A list that was read to its end.
pub(crate) struct ParsedList {
    pub(crate) language: Language,
    pub(crate) details: ParsedListDetails,
    /// The encoded listings, in the order of the file.
    pub(crate) listings: ListingParts,
    /// The destinations that rows name.
    pub(crate) destinations: BTreeSet<String>,
}

/// Reads a whole list. This takes seconds for a large file, so it must not run on the runtime's own threads.
pub(crate) fn read_list(
    file: &ListFile,
    options: &Options,
    today: PartialDate,
) -> Result<ParsedList, Error> {
    let mut list = open_list(file, options)?;
    let language = options.language.unwrap_or_else(|| list.language());
    let headings = list.headings().to_vec();
    let personal: Vec<bool> = headings
        .iter()
        .map(|heading| is_personal_data_heading(heading))
        .collect();

    let mut listings = ListingParts::new(file.memory.clone());
    let mut destinations = BTreeSet::new();
    for row in list.by_ref() {
        let row = row.map_err(unreadable_list_error)?;
        let mut listing = listing_to_proto(Listing::from_row(&row, today));
        if let Some(source) = &mut listing.source {
            source.cells = cells_without_personal_data(&row.written, &personal);
            if !listing.vin.is_empty() && listings.count() < MAX_REGISTRABLE_ROWS {
                source.vehicle = to_listed_vehicle(&row, today);
            }
        }

        destinations.extend(listing.markets.iter().cloned());
        listings.push(encode_listing_canonically(listing))?;
    }

    if listings.count() == 0 {
        return Err(unreadable_list_error(ListError::Empty));
    }

    let mut notes = notes_on_dropped_columns(&headings, language);
    notes.extend(list.notes());

    Ok(ParsedList {
        language,
        details: describe_read_list(&list, notes),
        listings,
        destinations,
    })
}

/// The headings, columns and proposals of a list that was read to its end, with these notes.
pub(crate) fn describe_read_list(list: &List, notes: Vec<String>) -> ParsedListDetails {
    ParsedListDetails {
        has_both_prices: true,
        headings: (list.headings().iter().take(MAX_USER_COLUMNS))
            .map(|heading| truncate_text(heading, MAX_NAME_LENGTH))
            .collect(),
        notes: truncate_notes(notes),
        proposals: (list.proposals().iter().take(MAX_NOTES))
            .map(to_proposed_read_option)
            .collect(),
        columns: (list.column_meanings().take(MAX_USER_COLUMNS))
            .map(|column| ListColumn {
                index: column.index as u32,
                field: column.field,
                title: column.title,
            })
            .collect(),
    }
}

/// Converts a row to a car to register; `None` if a cell that a registration needs cannot be read.
fn to_listed_vehicle(row: &CarRow, today: PartialDate) -> Option<pb::ListedVehicle> {
    if row.faults.iter().any(CellFault::blocks_registration) {
        return None;
    }

    let vehicle = api::row_to_vehicle(row, today);
    let cell_text = |field: &str| match row.get(field) {
        Some(Value::Text(text)) => truncate_text(text, MAX_NAME_LENGTH),
        Some(Value::Number(number)) => number.to_string(),
        _ => String::new(),
    };

    let listed = pb::ListedVehicle {
        details: Some(serde_json::from_value(vehicle.details.into()).ok()?),
        odometer_reading: vehicle
            .reading
            .and_then(|reading| serde_json::from_value(reading).ok()),
        commodity_code: cell_text("commodity_code"),
        price_usd: cell_text("value_usd"),
        stated_fields: vehicle.stated.iter().map(ToString::to_string).collect(),
        status_letters: api::police_status_letters(row),
        contract_number: cell_text("contract_number"),
        doubts: row.doubts.iter().map(encode_doubt).collect(),
    };
    (listed.encoded_len() <= MAX_ROW_BYTES).then_some(listed)
}

/// Converts a row to the message of the API, without its cells.
pub(crate) fn listing_to_proto(listing: Listing) -> pb::Listing {
    let texts =
        |faults: &[CellFault]| truncate_notes(faults.iter().map(ToString::to_string).collect());
    let source = pb::ListRow {
        line: listing.line as u32,
        name: truncate_text(&listing.name, MAX_NAME_LENGTH),
        destination: listing.destination.clone().unwrap_or_default(),
        cells: Vec::new(),
        vehicle: None,
        notes: texts(&listing.notes),
        faults: texts(&listing.faults),
        derived: truncate_notes(listing.derived.iter().map(ToString::to_string).collect()),
    };
    let key = listing.key;

    if !source.faults.is_empty() {
        return pb::Listing {
            key,
            source: Some(source),
            ..pb::Listing::default()
        };
    }

    let facts: Facts = listing.facts.into_iter().collect();
    pb::Listing {
        key,
        vin: listing.vin,
        facts: Some(object(&facts)),
        markets: listing.destination.into_iter().collect(),
        source: Some(source),
        ..pb::Listing::default()
    }
}

/// Replaces a row's destination by a note if it is one of those without rules.
pub(crate) fn replace_unknown_destinations_with_notes(
    listings: &mut [Vec<u8>],
    unknown_markets: &[String],
    language: Language,
) {
    if unknown_markets.is_empty() {
        return;
    }

    for encoded in listings {
        if let Ok(mut listing) = pb::Listing::decode(encoded.as_slice()) {
            replace_unknown_destination_with_note(&mut listing, unknown_markets, language);
            *encoded = encode_listing_canonically(listing);
        }
    }
}

fn replace_unknown_destination_with_note(
    listing: &mut pb::Listing,
    unknown_markets: &[String],
    language: Language,
) {
    let Some(market) = listing
        .markets
        .pop_if(|market| unknown_markets.contains(market))
    else {
        return;
    };

    let note = text!(
        language,
        "gateway-list-destination-without-rules",
        market = market
    );
    listing.source.get_or_insert_default().notes.push(note);
}

/// Refuses a listing whose row could not be read.
pub(crate) fn report_unreadable_cells(
    violations: &mut Violations,
    field: &str,
    source: &pb::ListRow,
) {
    for fault in source.faults.iter().take(MAX_NOTES) {
        violations.add(
            field,
            FieldFault::file_content(truncate_text(fault, MAX_NOTE_LENGTH)),
        );
    }
}

pub(crate) fn to_proposed_read_option(proposal: &ProposedSetting) -> ProposedReadOption {
    ProposedReadOption {
        name: proposal.name.to_owned(),
        value: truncate_text(&proposal.value, 2 * MAX_NAME_LENGTH),
        reason: truncate_text(&proposal.reason, MAX_NAME_LENGTH),
    }
}

/// Returns the cells of a row as a job keeps them for its result workbook: columns with personal data are emptied, and long
/// texts are cut.
fn cells_without_personal_data(cell_texts: &[String], is_personal_column: &[bool]) -> Vec<String> {
    let mut cells = Vec::new();
    let mut bytes = 0;
    for (index, text) in cell_texts.iter().enumerate().take(MAX_USER_COLUMNS) {
        let cell = if is_personal_column.get(index) == Some(&true) {
            String::new()
        } else if bytes > MAX_ROW_BYTES {
            truncate_text(text, MAX_NAME_LENGTH)
        } else {
            truncate_to_cell(text).replace('\0', "\u{FFFD}")
        };
        bytes += cell.len();
        cells.push(cell);
    }
    cells
}

/// Notes on the columns whose cells a job does not keep.
fn notes_on_dropped_columns(headings: &[String], language: Language) -> Vec<String> {
    let mut notes: Vec<String> = headings
        .iter()
        .filter(|heading| is_personal_data_heading(heading))
        .map(|heading| text!(language, "gateway-list-personal-column", heading = heading))
        .collect();

    if headings.len() > MAX_USER_COLUMNS {
        notes.push(text!(
            language,
            "gateway-list-too-many-columns",
            count = MAX_USER_COLUMNS
        ));
    }
    notes
}

/// Keeps the first notes, and adds the number of the others.
fn truncate_notes(notes: Vec<String>) -> Vec<String> {
    let mut bounded: Vec<String> = notes
        .iter()
        .take(MAX_NOTES)
        .map(|note| truncate_text(note, MAX_NOTE_LENGTH))
        .collect();

    if notes.len() > MAX_NOTES {
        bounded.push(format!("… (+{})", notes.len() - MAX_NOTES));
    }
    bounded
}

/// Cuts a text to a number of characters, and replaces NUL, which PostgreSQL does not store.
pub(crate) fn truncate_text(text: &str, max_length: usize) -> String {
    let text = match text.char_indices().nth(max_length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    };
    text.replace('\0', "\u{FFFD}")
}
