//! Decodes requests about charges and exchange rates.

use std::sync::Arc;

use tongguan_answer::{Language, Pricing};
use tongguan_api::destinations::v1 as pb;
use tongguan_charges::RateTable;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use super::facts::decode_facts;
use super::{MAX_MARKETS, check_markets, check_max_len};
use crate::service::EstimateRequest;

const MAX_REQUEST_ID_CHARS: usize = 64;

/// Validates a request to estimate charges. The language defaults to English.
pub(crate) fn decode_estimate_request(
    request: pb::EstimateChargesRequest,
    pricing: Option<Arc<Pricing>>,
) -> Result<EstimateRequest, Invalid> {
    let mut violations = Violations::default();
    let facts = decode_facts(&mut violations, "facts", request.facts);
    check_markets(&mut violations, &request.markets);
    let language = violations.optional_parse("language", &request.language);
    check_max_len(
        &mut violations,
        "tariff_digests",
        &request.tariff_digests,
        MAX_MARKETS,
    );

    violations.finish_with(facts.map(|facts| EstimateRequest {
        facts,
        markets: request.markets,
        language: language.unwrap_or(Language::English),
        sort_by_total: request.sort_by_total,
        tariff_digests: request.tariff_digests,
        pricing,
    }))
}

/// Parses the central bank's XML file of a request. A file that cannot be read is an invalid field.
pub(crate) fn decode_rate_file(
    request: &pb::LoadExchangeRatesRequest,
) -> Result<RateTable, Invalid> {
    let mut violations = Violations::default();
    violations.optional_text("request_id", &request.request_id, MAX_REQUEST_ID_CHARS);

    let table = RateTable::from_bank_file(&request.file)
        .map_err(|error| violations.add("file", FieldFault::file_content(error.to_string())))
        .ok();
    violations.finish_with(table)
}
