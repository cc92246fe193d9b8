//! The storage format of packed jobs: protobuf messages without verdicts, which are computed again for readers.

use std::collections::{BTreeSet, HashMap};

use prost::Message as _;
use prost::encoding::message;
use serde_json::Value;
use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::wire::object;
use tongguan_storage::Error as Storage;

use crate::Error;
use crate::readiness::domain::{CheckedRow, Facts, SourceLookup};
use crate::readiness::peers::Listing;
use crate::readiness::service::{JobRowResult, VerdictInputs};
use crate::readiness::wire::readiness::{EncodedRow, encode_source_state};

/// The answer for one car. The numbers of its fields must never change.
#[derive(Clone, PartialEq, prost::Message)]
struct StoredAnswer {
    #[prost(message, optional, tag = "1")]
    row: Option<pb::ReadinessRow>,
    /// True if an unavailable service might have changed the answer.
    #[prost(bool, tag = "2")]
    incomplete: bool,
    /// Judged facts that differ from the listing; null for a listed fact that does not count.
    #[prost(map = "string, message", tag = "3")]
    changed: HashMap<String, pbjson_types::Value>,
    /// Digests of the rule packs that judged the car, China's first. Empty if no verdicts need to be computed.
    #[prost(string, repeated, tag = "4")]
    packs: Vec<String>,
}

/// A stored answer, with the input to compute its verdicts again.
pub(crate) struct DecodedAnswer {
    pub(crate) row: pb::ReadinessRow,
    pub(crate) verdict_inputs: Option<VerdictInputs>,
}

pub(crate) fn decode_listing(stored: &[u8]) -> (String, Result<Listing, Error>) {
    match pb::Listing::decode(stored) {
        Ok(listing) => super::parse_listing_with_reference(listing),
        Err(error) => (
            String::new(),
            Err(Storage::corrupt("readiness_blocks.listings", error).into()),
        ),
    }
}

/// Returns the row of the car list in a stored listing.
pub(crate) fn decode_spreadsheet_row_of_listing(listing: &[u8]) -> Option<pb::ListRow> {
    /// Decodes only this field of a listing.
    #[derive(Clone, PartialEq, prost::Message)]
    struct OnlySource {
        #[prost(message, optional, tag = "7")]
        source: Option<pb::ListRow>,
    }

    OnlySource::decode(listing).ok()?.source
}

/// Returns the markets that stored listings name for themselves. The worker reports a damaged or invalid listing.
pub(crate) fn decode_own_markets(listings: &[Vec<u8>]) -> BTreeSet<String> {
    /// Decodes only this field of a listing.
    #[derive(Clone, PartialEq, prost::Message)]
    struct OnlyMarkets {
        #[prost(string, repeated, tag = "6")]
        markets: Vec<String>,
    }

    listings
        .iter()
        .filter_map(|listing| OnlyMarkets::decode(listing.as_slice()).ok())
        .flat_map(|listing| listing.markets)
        .map(|market| market.to_ascii_uppercase())
        .collect()
}

/// Converts a car to the JSON in which other jobs store it.
pub(crate) fn listing_to_json(listing: &[u8]) -> Value {
    pb::Listing::decode(listing).map_or(Value::Null, |listing| {
        serde_json::to_value(listing).unwrap_or_default()
    })
}

/// Converts a car from the JSON in which other jobs store it.
pub(crate) fn listing_from_json(listing: &str) -> Result<Vec<u8>, Error> {
    let listing: pb::Listing = serde_json::from_str(listing)
        .map_err(|error| Storage::corrupt("readiness_rows.listing", error))?;
    Ok(listing.encode_to_vec())
}

pub(crate) fn encode_result_for_storage(
    row_number: u64,
    result: JobRowResult,
) -> CheckedRow<Vec<u8>> {
    const ROW_FIELD: u32 = 1;

    let super::RowFlags {
        refused,
        incomplete,
    } = super::flags_for_checked_car(&result.answer);
    let verdict_inputs = result.verdict_inputs.unwrap_or_default();
    let stored_answer = StoredAnswer {
        row: None,
        incomplete,
        changed: object(&verdict_inputs.changed).fields,
        packs: verdict_inputs.packs,
    };

    let mut answer = stored_answer.encode_to_vec();
    message::encode(
        ROW_FIELD,
        &EncodedRow::new(row_number, result.key, result.answer),
        &mut answer,
    );

    CheckedRow {
        answer,
        refused,
        incomplete,
    }
}

/// True if a stored answer is incomplete because a service was unavailable.
pub(crate) fn is_stored_answer_incomplete(stored: &[u8]) -> bool {
    /// Decodes only this field.
    #[derive(Clone, PartialEq, prost::Message)]
    struct OnlyIncomplete {
        #[prost(bool, tag = "2")]
        incomplete: bool,
    }

    OnlyIncomplete::decode(stored).is_ok_and(|answer| answer.incomplete)
}

pub(crate) fn decode_answer(stored: &[u8]) -> Result<DecodedAnswer, Error> {
    let stored_answer = StoredAnswer::decode(stored)
        .map_err(|error| Storage::corrupt("readiness_blocks.answers", error))?;

    let changed: Option<Facts> = stored_answer
        .changed
        .into_iter()
        .map(|(name, value)| Some((name, super::super::fact_to_json(value)?)))
        .collect();
    let verdict_inputs = VerdictInputs {
        changed: changed.unwrap_or_default(),
        packs: stored_answer.packs,
    };

    Ok(DecodedAnswer {
        row: stored_answer.row.unwrap_or_default(),
        verdict_inputs: Some(verdict_inputs).filter(|inputs| !inputs.packs.is_empty()),
    })
}

/// Adds the reason why an answer has no verdicts.
pub(crate) fn add_reason_for_missing_verdicts(row: &mut pb::ReadinessRow, reason: SourceLookup) {
    if let Some(readiness) = &mut row.readiness {
        readiness
            .sources
            .retain(|state| state.source != reason.source.name());
        readiness.sources.push(encode_source_state(reason));
    }
}
