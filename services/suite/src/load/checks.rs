//! Single checks at saturation: each caller asks about the next car as soon as it has an answer.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use futures::StreamExt;
use http::uri::PathAndQuery;
use prost::Message;
use prost::bytes::Bytes;
use tongguan_access::Role as Actor;
use tongguan_api::common::v1::Answer;
use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::Channel;
use tonic::client::Grpc;
use tonic::{Code, Status};
use tonic_prost::ProstCodec;

use super::auction::{CarFacts, register_listings};
use super::fleet::Fleet;
use super::jobs::prepare_charges;
use super::stock::Stock;
use super::target::{LoadTarget, ProcessUsage};
use super::{LoadError, mint_token, preparation_error, service_channel, usage};
use crate::client::with_bearer;

/// The checks of a run.
#[derive(Debug, Clone)]
pub struct CheckWork {
    /// Listings get short answers. `None` stands for registered cars, which get full verdicts.
    pub stock: Option<Stock>,
    /// Most different cars; the checks go through them in turn.
    pub cars: u32,
    /// Number of checks.
    pub checks: u32,
    /// Number of checks that run at the same time.
    pub callers: u32,
    /// Codes of the markets, each once, and without China.
    pub markets: Vec<String>,
}

/// The counts and timings of one run.
#[derive(Debug, Default)]
pub struct ChecksReport {
    /// Number of checks with a complete answer.
    pub answered: u32,
    /// Number of checks that the server declined, or left incomplete, because it was busy.
    pub shed: u32,
    /// Number of checks by what was wrong with them.
    pub faults: BTreeMap<String, u32>,
    /// Number of answers by market and answer, such as `KZ YES_IF`.
    pub answers: BTreeMap<String, u32>,
    /// Time from the first call to the last answer.
    pub wall: Duration,
    /// CPU time and memory of the server.
    pub processes: Vec<ProcessUsage>,
    /// CPU time of this process.
    pub caller_cpu: Duration,
}

// The caller shares the cores with the server. So it encodes each listing once, and decodes only the fields that it checks.
#[derive(Message)]
struct CheckRequest {
    #[prost(bytes = "bytes", tag = "1")]
    listing: Bytes,
    #[prost(string, repeated, tag = "2")]
    markets: Vec<String>,
    #[prost(bool, tag = "6")]
    short: bool,
}

#[derive(Message)]
struct CheckResponse {
    #[prost(message, repeated, tag = "4")]
    markets: Vec<MarketWithVerdict>,
    #[prost(string, repeated, tag = "6")]
    unreachable: Vec<String>,
    #[prost(message, required, tag = "10")]
    answer: AnswerCodes,
}

#[derive(Message)]
struct MarketWithVerdict {
    #[prost(bytes = "bytes", tag = "4")]
    verdict: Bytes,
}

#[derive(Message)]
struct AnswerCodes {
    #[prost(message, repeated, tag = "1")]
    markets: Vec<AnswerCode>,
}

#[derive(Message)]
struct AnswerCode {
    #[prost(string, tag = "1")]
    market: String,
    #[prost(enumeration = "Answer", tag = "3")]
    answer: i32,
}

/// Prepares the cars, and measures the checks. The server must run in another process.
pub async fn run_checks(
    target: &LoadTarget,
    fleet: &Fleet,
    work: &CheckWork,
) -> Result<ChecksReport, LoadError> {
    let token = mint_token(target, Actor::MarketplaceAgent)?;
    let channel = service_channel(target, "tongguan.gateway.v1.ExportReadiness")?;
    let charges = prepare_charges(target).await?;
    let cars = work.cars.min(work.checks);
    let listings = if let Some(stock) = &work.stock {
        stock.listings(0..cars, charges)
    } else {
        let registry = service_channel(target, "tongguan.registry.v1.VehicleRegistry")?;
        register_listings(&registry, &token, fleet, cars, CarFacts::Varied)
            .await?
            .into_iter()
            .map(|vin| pb::Listing {
                vin,
                ..Default::default()
            })
            .collect()
    };
    let listings: Vec<Bytes> = listings
        .into_iter()
        .map(|listing| listing.encode_to_vec().into())
        .collect();
    let check = |number: u32| {
        let request = CheckRequest {
            listing: listings[number as usize % listings.len()].clone(),
            markets: work.markets.clone(),
            short: work.stock.is_some(),
        };
        send_check(channel.clone(), &token, request)
    };

    // The first call loads the texts, and shows an unknown market.
    check(0).await.map_err(preparation_error)?;

    let read_own_cpu = || usage::of_this_process().unwrap_or_default().cpu;
    let own_cpu_before = read_own_cpu();
    let usage_before = target.current_usage();
    let started_at = Instant::now();
    let mut report = ChecksReport::default();
    let mut responses = futures::stream::iter(0..work.checks)
        .map(check)
        .buffer_unordered(work.callers as usize);
    while let Some(response) = responses.next().await {
        report.count(response, work);
    }

    let report = ChecksReport {
        wall: started_at.elapsed(),
        processes: target.usage_since(&usage_before),
        caller_cpu: read_own_cpu().saturating_sub(own_cpu_before),
        ..report
    };

    // The calls to a server that has ended look like shed ones.
    check(0).await.map_err(preparation_error)?;
    Ok(report)
}

async fn send_check(
    channel: Channel,
    token: &str,
    request: CheckRequest,
) -> Result<CheckResponse, Status> {
    let path = PathAndQuery::from_static("/tongguan.gateway.v1.ExportReadiness/CheckReadiness");
    let mut client = Grpc::new(channel).max_decoding_message_size(usize::MAX);

    client.ready().await?;
    let response = client
        .unary(with_bearer(token, request), path, ProstCodec::default())
        .await?;
    Ok(response.into_inner())
}

impl ChecksReport {
    fn count(&mut self, response: Result<CheckResponse, Status>, work: &CheckWork) {
        let mut count_fault = |fault: String| *self.faults.entry(fault).or_default() += 1;

        match response.map_err(|status| status.code()) {
            Err(Code::ResourceExhausted | Code::Unavailable | Code::DeadlineExceeded) => {
                self.shed += 1;
            }
            Err(code) => count_fault(format!("ended in {code:?}")),
            Ok(response) if !response.unreachable.is_empty() => self.shed += 1,
            Ok(response) if !response.is_complete(work) => {
                count_fault("lack an answer or a verdict".to_owned());
            }
            Ok(response) => {
                self.answered += 1;
                for market in response.answer.markets {
                    let answer = market.answer().as_str_name().trim_start_matches("ANSWER_");
                    *self
                        .answers
                        .entry(format!("{} {answer}", market.market))
                        .or_default() += 1;
                }
            }
        }
    }
}

impl CheckResponse {
    fn is_complete(&self, work: &CheckWork) -> bool {
        let answered = self
            .answer
            .markets
            .iter()
            .filter(|market| !matches!(market.answer(), Answer::Unspecified | Answer::Unavailable))
            .map(|market| &market.market);
        let verdicts = self
            .markets
            .iter()
            .filter(|market| !market.verdict.is_empty())
            .count();

        answered.eq(&work.markets) && (work.stock.is_some() || verdicts == work.markets.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shed_call_is_told_from_a_wrong_answer() {
        let work = CheckWork {
            stock: None,
            cars: 1,
            checks: 4,
            callers: 1,
            markets: vec!["KZ".to_owned()],
        };
        let incomplete = pb::Readiness {
            unreachable: vec!["registry".to_owned()],
            ..Default::default()
        };
        let mut report = ChecksReport::default();

        report.count(Err(Status::new(Code::ResourceExhausted, "")), &work);
        report.count(
            Ok(CheckResponse::decode(&*incomplete.encode_to_vec()).unwrap()),
            &work,
        );
        report.count(Err(Status::new(Code::Internal, "")), &work);
        report.count(Ok(CheckResponse::default()), &work);

        assert_eq!(
            (report.answered, report.shed, report.faults.len()),
            (0, 2, 2)
        );
    }
}
