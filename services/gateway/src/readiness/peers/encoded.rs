//! Facts, verdicts and short answers as protobuf. The gateway passes them on, and decodes only the fields that it needs.

use bytes::Bytes;
use prost::Message;
use tongguan_answer::CarAnswer;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::google::r#type::Date;
use tongguan_cars::evidence;
use tongguan_rpc::wire::value_from_json;

use super::Verdict;
use crate::readiness::domain::{Facts, ReadinessOutcome, ShippingDeadline};
use crate::readiness::wire::jobs::encode_sorted_fields;

/// Encodes facts as a `google.protobuf.Struct`. Equal facts give equal bytes.
pub(crate) fn encode_facts(facts: &Facts) -> Bytes {
    encode_sorted_fields(
        facts
            .iter()
            .map(|(name, value)| (name, value_from_json(value))),
    )
    .into()
}

/// A [`CarAnswer`] as protobuf.
#[derive(Debug, Clone)]
pub(crate) struct EncodedCarAnswer(pub(crate) Bytes);

impl EncodedCarAnswer {
    /// Bytes that are no answer count as an answer without markets.
    pub(crate) fn change(&mut self, change: impl FnOnce(CarAnswer) -> CarAnswer) {
        *self = change(CarAnswer::decode(&*self.0).unwrap_or_default()).into();
    }
}

impl From<CarAnswer> for EncodedCarAnswer {
    fn from(answer: CarAnswer) -> Self {
        Self(answer.encode_to_vec().into())
    }
}

/// The fields of `MarketVerdict` from which the outcome for a market is combined.
#[derive(Message)]
struct VerdictOutcomes {
    #[prost(int32, tag = "2")]
    outcome: i32,
    #[prost(message, optional, tag = "6")]
    ship_by: Option<Date>,
    #[prost(string, tag = "7")]
    ship_by_event: String,
    #[prost(int32, tag = "8")]
    outcome_after: i32,
    #[prost(int32, tag = "17")]
    china_outcome: i32,
}

/// A verdict without a known outcome is undetermined.
pub(super) fn read_verdict(encoded: Bytes) -> Verdict {
    let VerdictOutcomes {
        outcome,
        ship_by,
        ship_by_event,
        outcome_after,
        china_outcome,
    } = VerdictOutcomes::decode(&*encoded).unwrap_or_default();
    let deadline = evidence::ship_by(&destinations::MarketVerdict {
        outcome,
        ship_by,
        outcome_after,
        ..Default::default()
    });

    Verdict {
        outcome: outcome.try_into().unwrap_or(ReadinessOutcome::Undetermined),
        china_outcome: china_outcome.try_into().ok(),
        ship_by: deadline.map(|day| ShippingDeadline {
            day,
            event: ship_by_event,
        }),
        details: encoded,
    }
}

/// Turns China's verdict into a prohibition, whatever its rules say.
pub(crate) fn prohibit_export(china: &mut Verdict) {
    let of_rules = destinations::MarketVerdict::decode(&*china.details).unwrap_or_default();
    let prohibition = destinations::MarketVerdict {
        market: of_rules.market,
        pack: of_rules.pack,
        outcome: destinations::Outcome::Prohibited.into(),
        ..Default::default()
    };

    *china = read_verdict(prohibition.encode_to_vec().into());
}

/// The fields of `EvaluateRequest` that the gateway sets.
#[derive(Message)]
pub(super) struct RulesRequest {
    #[prost(bytes = "bytes", required, tag = "1")]
    pub(super) facts: Bytes,
    #[prost(string, repeated, tag = "2")]
    pub(super) markets: Vec<String>,
    #[prost(string, repeated, tag = "3")]
    pub(super) pack_digests: Vec<String>,
    #[prost(bool, tag = "4")]
    pub(super) all_rules: bool,
    #[prost(bool, tag = "6")]
    pub(super) unrecorded: bool,
    #[prost(bool, tag = "8")]
    pub(super) skip_ways: bool,
    #[prost(bool, tag = "9")]
    pub(super) toward_each: bool,
    #[prost(string, tag = "10")]
    pub(super) unless_packs: String,
    #[prost(bool, tag = "11")]
    pub(super) brief: bool,
    #[prost(message, optional, tag = "12")]
    pub(super) short: Option<destinations::ShortQuestion>,
}

/// An `EvaluateResponse`.
#[derive(Message)]
pub(super) struct RulesResponse {
    #[prost(bytes = "bytes", repeated, tag = "1")]
    pub(super) verdicts: Vec<Bytes>,
    #[prost(string, tag = "2")]
    pub(super) packs_tag: String,
    #[prost(bytes = "bytes", optional, tag = "3")]
    pub(super) answer: Option<Bytes>,
}

impl RulesResponse {
    pub(super) fn has_readable_verdicts(&self) -> bool {
        self.verdicts
            .iter()
            .all(|verdict| VerdictOutcomes::decode(&**verdict).is_ok())
    }
}
