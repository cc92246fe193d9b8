//! Asks for the short answers about many cars. Facts and answers stay encoded, because a job only passes them on.

use bytes::Bytes;
use futures::Stream;
use http::uri::PathAndQuery;
use tongguan_api::common::v1::CostSheet;
use tongguan_rpc::Channel;
use tonic::client::Grpc;
use tonic::{Request, Status};
use tonic_prost::ProstCodec;

use super::MAX_RESPONSE_BYTES;
use super::encoded::{EncodedCarAnswer, encode_facts};
use crate::readiness::domain::{Facts, ReadinessOutcome};

const EVALUATE_MATRIX: &str = "/tongguan.destinations.v1.DestinationRules/EvaluateMatrix";

/// The fields of `EvaluateMatrixRequest` that a job sets.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct ShortRequest {
    #[prost(message, repeated, tag = "2")]
    pub(super) items: Vec<CarToEvaluate>,
    #[prost(string, repeated, tag = "3")]
    pub(super) markets: Vec<String>,
    #[prost(bool, tag = "6")]
    pub(super) short: bool,
    #[prost(message, optional, tag = "7")]
    pub(super) costs: Option<CostSheet>,
}

/// A `MatrixItem` whose facts are encoded already.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct CarToEvaluate {
    #[prost(bytes = "bytes", optional, tag = "2")]
    facts: Option<Bytes>,
    #[prost(uint32, tag = "3")]
    vin_model_year: u32,
    #[prost(string, tag = "4")]
    wmi: String,
}

impl CarToEvaluate {
    /// Model year and maker are for the short answer.
    pub(crate) fn new(facts: &Facts, vin_model_year: u32, wmi: String) -> Self {
        Self {
            facts: Some(encode_facts(facts)),
            vin_model_year,
            wmi,
        }
    }
}

/// The answer of the rules for a car, without verdicts.
pub(crate) struct BatchRuleResult {
    pub(crate) answer: EncodedCarAnswer,
    /// China's outcome first, then one for each market.
    pub(crate) outcomes: Vec<ReadinessOutcome>,
    /// Digests of the rule packs that judged the car, in the same order.
    pub(crate) packs: Vec<String>,
}

/// The fields of `EvaluateMatrixResponse` that a job needs.
#[derive(Clone, PartialEq, prost::Message)]
struct ShortResponse {
    #[prost(message, repeated, tag = "2")]
    rows: Vec<ShortRow>,
}

/// The fields of `MatrixRow` that a job needs.
#[derive(Clone, PartialEq, prost::Message)]
struct ShortRow {
    #[prost(int32, repeated, tag = "3")]
    outcomes: Vec<i32>,
    #[prost(bytes = "bytes", optional, tag = "6")]
    answer: Option<Bytes>,
    #[prost(string, repeated, tag = "7")]
    pack_digests: Vec<String>,
}

/// Calls `EvaluateMatrix`, and returns the result for each car; `None` for a car without a short answer.
pub(super) async fn fetch_short_answers(
    channel: Channel,
    request: Request<impl Stream<Item = ShortRequest> + Send + 'static>,
) -> Result<Vec<Option<BatchRuleResult>>, Status> {
    let mut client = Grpc::new(channel).max_decoding_message_size(MAX_RESPONSE_BYTES);
    client.ready().await?;

    let path = PathAndQuery::from_static(EVALUATE_MATRIX);
    let codec = ProstCodec::<_, ShortResponse>::default();
    let mut responses = client.streaming(request, path, codec).await?.into_inner();

    let mut results = Vec::new();
    while let Some(response) = responses.message().await? {
        results.extend(response.rows.into_iter().map(ShortRow::into_result));
    }
    Ok(results)
}

impl ShortRow {
    fn into_result(self) -> Option<BatchRuleResult> {
        let outcomes = self.outcomes.into_iter().map(ReadinessOutcome::try_from);

        Some(BatchRuleResult {
            outcomes: outcomes.collect::<Result<_, _>>().ok()?,
            answer: EncodedCarAnswer(self.answer?),
            packs: self.pack_digests,
        })
    }
}

#[cfg(test)]
mod tests {
    use prost::Message as _;
    use tongguan_answer::CarAnswer;
    use tongguan_api::destinations::v1 as destinations;

    use super::*;

    #[test]
    fn short_rows_are_read_from_the_response_of_the_rules() {
        let answer = CarAnswer {
            assumed: vec!["vehicle.steering = LHD".to_owned()],
            ..CarAnswer::default()
        };
        let answered = destinations::MatrixRow {
            key: "car-1".to_owned(),
            outcomes: vec![destinations::Outcome::Prohibited.into()],
            pack_digests: vec!["ab".to_owned()],
            answer: Some(answer.clone()),
            ..Default::default()
        };
        let response = destinations::EvaluateMatrixResponse {
            batch: 7,
            rows: vec![answered, destinations::MatrixRow::default()],
        };

        let rows = ShortResponse::decode(&*response.encode_to_vec())
            .unwrap()
            .rows;
        let mut results = rows.into_iter().map(ShortRow::into_result);

        let result = results.next().unwrap().unwrap();
        assert_eq!(result.answer.0, answer.encode_to_vec());
        assert_eq!(result.outcomes, [ReadinessOutcome::Prohibited]);
        assert_eq!(result.packs, ["ab"]);
        assert!(results.next().unwrap().is_none());
    }

    #[test]
    fn rules_read_a_short_request_as_their_own_message() {
        let facts: Facts =
            serde_json::from_str(r#"{"vehicle.seats": 0, "vehicle.damage": {"has": ["fire"]}}"#)
                .unwrap();
        let request = ShortRequest {
            items: vec![CarToEvaluate::new(&facts, 2021, "LSV".to_owned())],
            markets: vec!["KE".to_owned()],
            short: true,
            costs: Some(CostSheet::default()),
        };

        let received =
            destinations::EvaluateMatrixRequest::decode(&*request.encode_to_vec()).unwrap();

        let item = destinations::MatrixItem {
            key: String::new(),
            facts: Some(tongguan_rpc::wire::object(&facts)),
            vin_model_year: 2021,
            wmi: "LSV".to_owned(),
        };
        assert_eq!(
            received,
            destinations::EvaluateMatrixRequest {
                items: vec![item],
                markets: request.markets,
                short: true,
                costs: request.costs,
                ..Default::default()
            }
        );
    }
}
