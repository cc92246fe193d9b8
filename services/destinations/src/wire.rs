//! Decodes requests of destination rules; reports all invalid fields at once.

mod answer;
mod charges;
mod facts;
mod packs;
mod rows;

pub(crate) use answer::{encode_replay, encode_verdict};
pub(crate) use charges::{decode_estimate_request, decode_rate_file};
pub(crate) use packs::{
    decode_state_filter, encode_impact_report, encode_market, encode_market_without_details,
    encode_pack, encode_publication, encode_publication_page, encode_rule_page,
    encode_rule_versions, encode_validation_result,
};
pub(crate) use rows::{encode_matrix_row, encode_outcomes_only_row, encode_short_answer_row};

use std::sync::Arc;

use tongguan_answer::{Language, Pricing};
use tongguan_api::common::v1::CarAnswer;
use tongguan_api::destinations::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_rules::{DetailLevel, Facts};
use tongguan_vocabulary::FieldFault;

use crate::domain::{AdviceLevel, Proposal, SimulatedVehicle};
use crate::service::{EvaluationRequest, ShortAnswerOptions};

const MAX_WMI_CHARS: usize = 3;
const MAX_KEY_CHARS: usize = 128;
const MAX_REQUEST_ID_CHARS: usize = 64;
const MAX_IMPACT_REPORT_CHARS: usize = 64;
const MAX_REASON_CHARS: usize = 1_000;

/// Maximum number of markets in one question.
const MAX_MARKETS: usize = 128;
/// Maximum number of vehicles in one batch.
const MAX_ITEMS: usize = 1_000;
/// Maximum length of a pack's text in bytes.
const MAX_YAML_BYTES: usize = 256 * 1_024;

/// One vehicle of a batch: its key, and its facts or why they were refused.
pub(crate) type DecodedVehicle = (String, Result<Facts, Invalid>);

/// Detail about the rules that the caller requests.
pub(crate) fn detail_level(request: &pb::EvaluateRequest) -> DetailLevel {
    if request.all_rules {
        DetailLevel::Every
    } else if request.brief {
        DetailLevel::Bare
    } else if request.skip_words {
        DetailLevel::Codes
    } else {
        DetailLevel::Open
    }
}

/// Validates an `Evaluate` request, and converts its flags to the levels of advice and detail. Reports all invalid fields at
/// once.
pub(crate) fn decode_evaluate_request(
    request: pb::EvaluateRequest,
    pricing: Option<Arc<Pricing>>,
) -> Result<EvaluationRequest, Invalid> {
    let mut violations = Violations::default();
    let detail = detail_level(&request);
    let facts = facts::decode_facts(&mut violations, "facts", request.facts);
    check_markets(&mut violations, &request.markets);
    check_max_len(
        &mut violations,
        "pack_digests",
        &request.pack_digests,
        MAX_MARKETS,
    );
    let short = request
        .short
        .map(|short| decode_short_answer_options(&mut violations, short, pricing));
    let case = violations.optional_parse("case_id", &request.case_id);

    let evaluation = facts.map(|facts| EvaluationRequest {
        facts,
        case,
        markets: request.markets,
        pinned_digests: request.pack_digests,
        advice: match (request.skip_advice, request.skip_ways) {
            (true, _) => AdviceLevel::Nothing,
            (false, true) => AdviceLevel::ShipBy,
            (false, false) => AdviceLevel::All,
        },
        record: !request.unrecorded,
        detail: match detail {
            // A recorded decision must include the rules that still need attention, which `Bare` leaves out.
            DetailLevel::Bare if !request.unrecorded => DetailLevel::Open,
            detail => detail,
        },
        sort_by_ease: request.sort_by_ease,
        toward_each: request.toward_each,
        unless_packs: request.unless_packs,
        short,
    });
    violations.finish_with(evaluation)
}

/// Decodes the options of the short answer: its language, and what the VIN says about the car.
fn decode_short_answer_options(
    violations: &mut Violations,
    short: pb::ShortQuestion,
    pricing: Option<Arc<Pricing>>,
) -> ShortAnswerOptions {
    let language = violations.optional_parse("short.language", &short.language);
    ShortAnswerOptions {
        language,
        vin_model_year: decode_model_year(violations, "short.vin_model_year", short.vin_model_year),
        wmi: violations.optional_text("short.wmi", &short.wmi, MAX_WMI_CHARS),
        only: short.only,
        pricing,
    }
}

/// Decodes a model year, and reports one that is out of range. Zero means that it is not stated.
fn decode_model_year(violations: &mut Violations, field: &str, year: u32) -> Option<i32> {
    const FIRST_YEAR: u32 = 1980;
    const LAST_YEAR: u32 = 2199;

    // Zero means that the model year is not stated.
    violations.check(
        year == 0 || (FIRST_YEAR..=LAST_YEAR).contains(&year),
        field,
        || {
            FieldFault::out_of_range(
                FIRST_YEAR,
                LAST_YEAR,
                format!("{year} is no model year from {FIRST_YEAR} to {LAST_YEAR}"),
            )
        },
    );
    i32::try_from(year).ok().filter(|year| *year != 0)
}

/// Decodes short answers that need texts.
pub(crate) fn decode_render_request(
    request: pb::RenderAnswersRequest,
) -> Result<(Vec<CarAnswer>, Language), Invalid> {
    let mut violations = Violations::default();
    let language = violations.parse("language", &request.language);
    let count = request.answers.len();
    violations.check(count <= MAX_ITEMS, "answers", || {
        FieldFault::too_many(
            MAX_ITEMS,
            format!("has {count} answers, at most {MAX_ITEMS} are taken"),
        )
    });
    violations.finish_with(language.map(|language| (request.answers, language)))
}

/// Checks the size and the markets of a matrix batch, but not its vehicles. A batch that names no markets gets those of the
/// previous one, which `last_markets` keeps.
pub(crate) fn check_batch_and_inherit_markets(
    mut request: pb::EvaluateMatrixRequest,
    last_markets: &mut Vec<String>,
) -> Result<pb::EvaluateMatrixRequest, Invalid> {
    let mut violations = Violations::default();
    if request.markets.is_empty() {
        request.markets.clone_from(last_markets);
    } else {
        last_markets.clone_from(&request.markets);
    }

    check_markets(&mut violations, last_markets);
    violations.check(request.items.len() <= MAX_ITEMS, "items", || {
        FieldFault::too_many(
            MAX_ITEMS,
            format!(
                "has {} items, at most {MAX_ITEMS} are taken",
                request.items.len()
            ),
        )
    });
    violations.finish()?;
    Ok(request)
}

/// Decodes one vehicle and the data of its VIN, for a short answer in codes.
pub(crate) fn decode_vehicle_for_short_answer(
    item: pb::MatrixItem,
    pricing: Option<Arc<Pricing>>,
) -> (DecodedVehicle, ShortAnswerOptions) {
    let mut violations = Violations::default();
    let options = ShortAnswerOptions {
        language: None,
        vin_model_year: decode_model_year(&mut violations, "vin_model_year", item.vin_model_year),
        wmi: violations.optional_text("wmi", &item.wmi, MAX_WMI_CHARS),
        only: true,
        pricing,
    };
    (decode_key_and_facts(violations, item), options)
}

/// Decodes one vehicle. An error refuses only its row, not the batch.
pub(crate) fn decode_vehicle(item: pb::MatrixItem) -> DecodedVehicle {
    decode_key_and_facts(Violations::default(), item)
}

/// Decodes the key and the facts of one vehicle, and adds their errors to those found so far.
fn decode_key_and_facts(mut violations: Violations, item: pb::MatrixItem) -> DecodedVehicle {
    violations.optional_text("key", &item.key, MAX_KEY_CHARS);
    let facts = facts::decode_facts(&mut violations, "facts", item.facts);
    (item.key, violations.finish_with(facts))
}

/// Reports a list of markets that is empty or too long.
fn check_markets(violations: &mut Violations, markets: &[String]) {
    violations.check(!markets.is_empty(), "markets", FieldFault::missing);
    check_max_len(violations, "markets", markets, MAX_MARKETS);
}

/// Reports a list that has more than `max` items.
fn check_max_len<T>(violations: &mut Violations, field: &str, list: &[T], max: usize) {
    violations.check(list.len() <= max, field, || {
        FieldFault::too_many(max, format!("at most {max} are taken"))
    });
}

/// Refuses the text of a pack that is empty or too long.
pub(crate) fn validate_pack_yaml_size(text: &str) -> Result<(), Invalid> {
    let mut violations = Violations::default();
    check_pack_yaml_size(&mut violations, text);
    violations.finish()
}

/// Reports the text of a pack that is empty or too long.
fn check_pack_yaml_size(violations: &mut Violations, text: &str) {
    violations.check(!text.trim().is_empty(), "yaml", FieldFault::missing);
    violations.check(text.len() <= MAX_YAML_BYTES, "yaml", || {
        FieldFault::too_many_bytes(
            MAX_YAML_BYTES,
            format!(
                "has {} bytes, at most {MAX_YAML_BYTES} are taken",
                text.len()
            ),
        )
    });
}

/// A decoded request to publish a pack.
pub(crate) struct PublishRequest {
    pub(crate) request_id: String,
    pub(crate) proposal: Proposal,
    pub(crate) validate_only: bool,
}

/// Validates a request to propose or confirm a pack. An emergency needs a reason.
pub(crate) fn decode_publish_request(
    request: pb::PublishPackRequest,
) -> Result<PublishRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id =
        violations.optional_text("request_id", &request.request_id, MAX_REQUEST_ID_CHARS);
    check_pack_yaml_size(&mut violations, &request.yaml);
    let impact_report = violations.text(
        "impact_report",
        &request.impact_report,
        MAX_IMPACT_REPORT_CHARS,
    );
    let reason = violations.optional_text("reason", &request.reason, MAX_REASON_CHARS);
    violations.check(!request.emergency || !reason.is_empty(), "reason", || {
        FieldFault::required("is required if `emergency` is set")
    });

    let effective_at = request.effective_time.as_ref().and_then(|time| {
        let instant = wire::instant(time);
        violations.check(instant.is_some(), "effective_time", || {
            FieldFault::invalid_timestamp("is not a valid timestamp")
        });
        instant
    });
    check_max_len(
        &mut violations,
        "takes_back",
        &request.takes_back,
        MAX_MARKETS,
    );
    violations.finish()?;

    let proposal = Proposal {
        yaml: request.yaml,
        impact_report,
        effective_at,
        emergency: request.emergency,
        reason,
        takes_back: request.takes_back,
    };
    Ok(PublishRequest {
        request_id,
        proposal,
        validate_only: request.validate_only,
    })
}

/// A decoded request to simulate a pack.
pub(crate) struct SimulationRequest {
    pub(crate) yaml: String,
    pub(crate) vehicles: Vec<SimulatedVehicle>,
    /// A row for each vehicle with invalid facts.
    pub(crate) refused_rows: Vec<pb::MatrixRow>,
}

/// Validates a request to simulate a pack. An invalid vehicle is refused alone, not the whole request.
pub(crate) fn decode_simulation(
    request: pb::SimulatePackRequest,
) -> Result<SimulationRequest, Invalid> {
    let mut violations = Violations::default();
    check_pack_yaml_size(&mut violations, &request.yaml);
    check_max_len(&mut violations, "vehicles", &request.vehicles, MAX_ITEMS);
    violations.finish()?;

    let mut vehicles = Vec::new();
    let mut refused_rows = Vec::new();
    for (key, facts) in request.vehicles.into_iter().map(decode_vehicle) {
        match facts {
            Ok(facts) => vehicles.push(SimulatedVehicle {
                key,
                facts,
                market: String::new(),
            }),
            Err(invalid) => refused_rows.push(encode_matrix_row(key, Err(invalid.into()))),
        }
    }

    Ok(SimulationRequest {
        yaml: request.yaml,
        vehicles,
        refused_rows,
    })
}
