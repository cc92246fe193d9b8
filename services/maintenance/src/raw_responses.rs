//! Parses raw responses of sources as the service does, but without network access, for example in fuzz tests.

use serde_json::Value;
use time::Date;

use crate::domain::outcome::Outcome;
use crate::domain::record::RepairRecord;
use crate::upstream::profile::{NAMES, WireProfile, profile_by_name};
use crate::upstream::provinces::ProtocolDialect;
use crate::upstream::response::{RecordPage, SourceRefusal};
use crate::upstream::{
    SourceQueryResult, describe_outcome, into_query_result, read, refusal_to_exchange_error,
};

/// Names of the wire profiles.
pub const PROFILES: [&str; 2] = NAMES;

/// Result of reading an answer.
#[derive(Debug, Clone, PartialEq)]
pub struct ParsedAnswer {
    /// Outcome of the answer.
    pub outcome: Outcome,
    /// Records that could be read.
    pub records: Vec<RepairRecord>,
    /// Number of rows that could not be read.
    pub unreadable: u32,
}

/// Parses a source's raw list response with the named wire profile. If the list has only ids, `details` holds the response
/// for each. Returns `None` for an unknown profile.
///
/// `today` is the date in China; a later date in a record is noted as a flaw.
pub fn parse_answer(
    profile: &str,
    list: &[u8],
    details: &[&[u8]],
    today: Date,
) -> Option<ParsedAnswer> {
    let profile = profile_by_name(profile, &ProtocolDialect::default())?;
    let parsed = read::parse_json(list)
        .and_then(|body| profile.read_list(&body))
        .and_then(|page| add_detail_rows(&*profile, page, details));

    let mut fetched = into_query_result(parsed.map_err(refusal_to_exchange_error));
    let records = parse_repair_records("read", &mut fetched, today);
    Some(ParsedAnswer {
        outcome: fetched.outcome,
        records,
        unreadable: fetched.unreadable,
    })
}

/// True if the answer grants a token according to `profile`; `None` for an unknown profile.
pub fn grants_token(profile: &str, raw: &[u8]) -> Option<bool> {
    let profile = profile_by_name(profile, &ProtocolDialect::default())?;
    let body: Result<Value, SourceRefusal> = read::parse_json(raw);
    Some(body.and_then(|body| profile.read_token(&body)).is_ok())
}

/// Replaces the ids in a page by the rows parsed from `details`, one response for each id. A missing or invalid one counts
/// as unreadable.
fn add_detail_rows(
    profile: &dyn WireProfile,
    mut page: RecordPage,
    details: &[&[u8]],
) -> Result<RecordPage, SourceRefusal> {
    let mut details = details.iter();
    for _ in std::mem::take(&mut page.details) {
        let parsed = details
            .next()
            .ok_or(SourceRefusal::InvalidResponse)
            .and_then(|raw| read::parse_json(raw))
            .and_then(|body| profile.read_detail(&body));
        match parsed {
            Ok(row) => page.rows.push(row),
            Err(SourceRefusal::InvalidResponse) => page.unreadable += 1,
            Err(refusal) => return Err(refusal),
        }
    }
    Ok(page)
}

/// Reads the records of an answer. Rows without any known field count as unreadable, and make the answer partial.
pub(crate) fn parse_repair_records(
    source: &str,
    fetched: &mut SourceQueryResult,
    today: Date,
) -> Vec<RepairRecord> {
    let sent = fetched.rows.len();
    let mut records = Vec::with_capacity(sent);
    fetched.rows.retain(|row| {
        let record = RepairRecord::from_row(source, row, today);
        let is_readable = record.is_some();
        records.extend(record);
        is_readable
    });

    fetched.unreadable += (sent - records.len()) as u32;
    if fetched.unreadable > 0 && fetched.outcome == Outcome::Found {
        fetched.outcome = Outcome::FoundPartial;
        describe_outcome(fetched.outcome).clone_into(&mut fetched.detail);
    }
    records
}

#[cfg(test)]
mod tests;
