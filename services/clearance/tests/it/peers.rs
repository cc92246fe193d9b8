//! Mock peers: each returns the answers from the test's script, in the messages of the real services.

use std::convert::Infallible;
use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::{Context, Poll};

use tongguan_api::common::v1 as common;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::registry::v1 as registry;
use tongguan_clearance::Peers;
use tongguan_rpc::{Body, Channel};
use tongguan_testkit::faults::{self, Faults};
use tonic::server::Grpc;
use tonic::{Code, Request, Response, Status};
use tonic_prost::ProstCodec;
use tower::{Service, ServiceExt as _};

use crate::test_env::{EXPORTER_CODE, EXPORTER_NAME, date};

/// Answers of the peers.
pub(crate) struct ScriptedAnswers {
    pub(crate) vehicle: Option<registry::Vehicle>,
    pub(crate) inspection: Option<inspection::Inspection>,
    /// The rest of the inspection service's answer about a car.
    pub(crate) other_reports: inspection::BatchFindInspectionsResult,
    pub(crate) history: maintenance::History,
    /// The answers that other lookups have stored, each with a content id of its source.
    pub(crate) stored_histories: Vec<maintenance::History>,
    pub(crate) verdicts: Vec<destinations::MarketVerdict>,
    /// The market's verdict for applications from this date on.
    pub(crate) begins: Option<(&'static str, destinations::MarketVerdict)>,
    /// The market's verdict by a rule pack that takes effect later; if set, this verdict counts for the car.
    pub(crate) later: Option<destinations::MarketVerdict>,
    /// The market prohibits cars that were first registered on this day.
    pub(crate) banned_registration: Option<&'static str>,
    /// The number of confirmed publications of rule packs.
    pub(crate) publications: u64,
    /// True if destinations knows of a loss of its own.
    pub(crate) has_lost_data: bool,
    /// Bars that clearance entered or lifted, in order.
    pub(crate) bars: Vec<registry::BarState>,
    /// Facts of the last evaluation.
    pub(crate) asked: Option<pbjson_types::Struct>,
    /// Events of the registry: one VIN per event.
    pub(crate) vehicle_events: Vec<String>,
    /// Events of the inspection service: one VIN per event, empty for an inspection body.
    pub(crate) inspection_events: Vec<String>,
    /// Streams that were opened, each with the token after which it began, and requests for all markets.
    pub(crate) watched: Vec<(&'static str, String)>,
}

/// The mock peers, with their script and their faults.
#[derive(Clone)]
pub(crate) struct MockPeers {
    script: Arc<Mutex<ScriptedAnswers>>,
    peers: Peers,
    pub(crate) registry: Faults,
    pub(crate) inspection: Faults,
    pub(crate) maintenance: Faults,
    pub(crate) destinations: Faults,
}

impl MockPeers {
    pub(crate) fn new(vin: &str) -> (Self, Peers) {
        let script = ScriptedAnswers {
            vehicle: Some(clean_vehicle(vin)),
            inspection: Some(passed_inspection(vin)),
            other_reports: inspection::BatchFindInspectionsResult::default(),
            history: consistent_history(vin),
            stored_histories: Vec::new(),
            verdicts: vec![permitting_verdict("CN-EXPORT"), permitting_verdict("KZ")],
            banned_registration: None,
            begins: None,
            later: None,
            publications: 0,
            has_lost_data: false,
            bars: Vec::new(),
            asked: None,
            vehicle_events: Vec::new(),
            inspection_events: Vec::new(),
            watched: Vec::new(),
        };
        let fake = FakePeer(Arc::new(Mutex::new(script)));
        let plain = || Channel::from_service(fake.clone());
        let (to_registry, registry) = faults::channel(plain());
        let (to_inspection, inspection) = faults::channel(plain());
        let (to_maintenance, maintenance) = faults::channel(plain());
        let (to_destinations, destinations) = faults::channel(plain());
        // Faults affect only the requests for a case; event streams continue.
        let with_faults = |faulty: Channel| {
            Channel::from_service(FaultRouter {
                faulty,
                plain: plain(),
            })
        };
        let peers = Peers {
            registry: with_faults(to_registry),
            inspection: with_faults(to_inspection),
            maintenance: with_faults(to_maintenance),
            destinations: with_faults(to_destinations),
        };
        let mock_peers = Self {
            script: fake.0.clone(),
            peers: peers.clone(),
            registry,
            inspection,
            maintenance,
            destinations,
        };
        (mock_peers, peers)
    }

    pub(crate) fn peers(&self) -> Peers {
        self.peers.clone()
    }

    pub(crate) fn lock_script(&self) -> MutexGuard<'_, ScriptedAnswers> {
        self.script.lock().unwrap()
    }
}

/// Sends watch and list requests past the injected faults.
#[derive(Clone)]
struct FaultRouter {
    faulty: Channel,
    plain: Channel,
}

impl Service<http::Request<Body>> for FaultRouter {
    type Response = http::Response<Body>;
    type Error = Status;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Status>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let path = request.uri().path();
        let channel = if path.contains("/Watch") || path.contains("/List") {
            self.plain.clone()
        } else {
            self.faulty.clone()
        };
        Box::pin(async move { channel.oneshot(request).await })
    }
}

#[derive(Clone)]
struct FakePeer(Arc<Mutex<ScriptedAnswers>>);

impl Service<http::Request<Body>> for FakePeer {
    type Response = http::Response<Body>;
    type Error = Status;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Status>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let script = self.0.clone();
        let method = request
            .uri()
            .path()
            .rsplit('/')
            .next()
            .unwrap_or_default()
            .to_owned();
        Box::pin(async move {
            let answer = match method.as_str() {
                "BatchGetVehicles" => {
                    respond_unary(
                        request,
                        move |message: registry::BatchGetVehiclesRequest| {
                            let known = script.lock().unwrap().vehicle.clone();
                            let result_for = |vin| registry::BatchGetVehiclesResult {
                                vin,
                                problem: known.is_none().then(|| common::Problem {
                                    code: Code::NotFound.into(),
                                    ..Default::default()
                                }),
                                vehicle: known.clone(),
                                bars: Vec::new(),
                            };
                            Ok(registry::BatchGetVehiclesResponse {
                                results: message.vins.into_iter().map(result_for).collect(),
                            })
                        },
                    )
                    .await
                }
                "BatchFindInspections" => {
                    respond_unary(
                        request,
                        move |message: inspection::BatchFindInspectionsRequest| {
                            let known = script.lock().unwrap().inspection.clone();
                            let others = script.lock().unwrap().other_reports.clone();
                            let result_for = |vin| inspection::BatchFindInspectionsResult {
                                vin,
                                inspection: known.clone(),
                                ..others.clone()
                            };
                            Ok(inspection::BatchFindInspectionsResponse {
                                results: message.vins.into_iter().map(result_for).collect(),
                            })
                        },
                    )
                    .await
                }
                "RecordBars" => {
                    respond_unary(request, move |request: registry::RecordBarsRequest| {
                        script.lock().unwrap().bars.extend(request.bars);
                        Ok(registry::RecordBarsResponse::default())
                    })
                    .await
                }
                "RecordMandate" => {
                    respond_unary(request, move |_: registry::RecordMandateRequest| {
                        Ok(registry::RecordMandateResponse {})
                    })
                    .await
                }
                "LookupHistory" => {
                    respond_unary(request, move |_: maintenance::LookupHistoryRequest| {
                        Ok(script.lock().unwrap().history.clone())
                    })
                    .await
                }
                "BatchFindAnswers" => {
                    respond_unary(
                        request,
                        move |message: maintenance::BatchFindAnswersRequest| {
                            let script = script.lock().unwrap();
                            let stored = script.stored_histories.iter();
                            let content_ids = stored
                                .map(|history| history.sources[0].content_id.clone())
                                .collect();
                            Ok(maintenance::BatchFindAnswersResponse {
                                results: vec![
                                    maintenance::StoredAnswers { content_ids };
                                    message.vins.len()
                                ],
                            })
                        },
                    )
                    .await
                }
                "ReadStoredHistories" => {
                    respond_unary(
                        request,
                        move |_: maintenance::ReadStoredHistoriesRequest| {
                            let histories = script.lock().unwrap().stored_histories.clone();
                            Ok(maintenance::ReadStoredHistoriesResponse { histories })
                        },
                    )
                    .await
                }
                "WatchAnswers" => {
                    respond_streaming(request, move |message: maintenance::WatchAnswersRequest| {
                        let script = script.lock().unwrap();
                        let stored = script.stored_histories.iter();
                        let vins: Vec<String> = stored.map(|history| history.vin.clone()).collect();
                        let event =
                            |(resume_token, vin)| maintenance::AnswerEvent { vin, resume_token };
                        events_after(&vins, &message.resume_token)
                            .into_iter()
                            .map(event)
                            .collect()
                    })
                    .await
                }
                "Evaluate" => {
                    respond_unary(request, move |message: destinations::EvaluateRequest| {
                        let mut script = script.lock().unwrap();
                        let facts = serde_json::to_value(&message.facts).unwrap();
                        if !message.unrecorded {
                            script.asked = message.facts;
                        }
                        let mut verdicts = script.verdicts.clone();
                        if let Some(rule) =
                            verdict_for_credit_state(&facts["exporter.credit_state"])
                        {
                            verdicts[0] = rule;
                        }
                        let applied = facts["trip.application_date"].as_str();
                        if let Some((day, verdict)) = &script.begins
                            && applied >= Some(*day)
                        {
                            verdicts[1] = verdict.clone();
                        }
                        if let Some(later) = &script.later {
                            verdicts[1] = later.clone();
                        }
                        if script
                            .banned_registration
                            .is_some_and(|day| facts["vehicle.first_registered"] == day)
                        {
                            verdicts[1] = verdict_with_unmet_rule(
                                "KZ",
                                destinations::Outcome::Prohibited,
                                "KZ-AGE-1",
                                destinations::RuleVerdict::Violated,
                                destinations::Effect::Prohibit,
                            );
                        }
                        let reasons = verdicts
                            .iter_mut()
                            .flat_map(|market_verdict| &mut market_verdict.reasons);
                        for reason in reasons.filter(|_| message.skip_words) {
                            reason.text = None;
                        }
                        Ok(destinations::EvaluateResponse {
                            verdicts,
                            ..Default::default()
                        })
                    })
                    .await
                }
                "ListMarkets" => {
                    respond_unary(request, move |message: destinations::ListMarketsRequest| {
                        let mut script = script.lock().unwrap();
                        if message.count_publications {
                            return Ok(destinations::ListMarketsResponse {
                                confirmed_publications: Some(script.publications),
                                has_lost_data: script.has_lost_data,
                                ..Default::default()
                            });
                        }
                        script.watched.push(("markets", message.page_token));
                        let verdicts = script.verdicts.iter().cloned();
                        let markets = verdicts.map(|verdict| destinations::Market {
                            scheduled: scheduled_publication(&script, &verdict.market),
                            market: verdict.market,
                            pack: verdict.pack,
                            ..Default::default()
                        });
                        Ok(destinations::ListMarketsResponse {
                            markets: markets.collect(),
                            ..Default::default()
                        })
                    })
                    .await
                }
                "ListPublications" => {
                    respond_unary(request, move |_: destinations::ListPublicationsRequest| {
                        let publications = scheduled_publication(&script.lock().unwrap(), "KZ");
                        Ok(destinations::ListPublicationsResponse {
                            publications: publications.into_iter().collect(),
                            ..Default::default()
                        })
                    })
                    .await
                }
                "WatchVehicles" => {
                    respond_streaming(request, move |message: registry::WatchVehiclesRequest| {
                        let mut script = script.lock().unwrap();
                        let events = events_after(&script.vehicle_events, &message.resume_token);
                        script.watched.push(("vehicles", message.resume_token));
                        let event = |(resume_token, vin)| registry::VehicleEvent {
                            vin,
                            resume_token,
                            kind: "STATUS_RECORDED".into(),
                            ..Default::default()
                        };
                        events.into_iter().map(event).collect()
                    })
                    .await
                }
                "WatchInspections" => {
                    respond_streaming(
                        request,
                        move |message: inspection::WatchInspectionsRequest| {
                            let mut script = script.lock().unwrap();
                            let events =
                                events_after(&script.inspection_events, &message.resume_token);
                            script.watched.push(("inspections", message.resume_token));
                            let event = |(resume_token, vin)| inspection::InspectionEvent {
                                vin,
                                resume_token,
                                kind: "INSPECTION_WITHDRAWN".into(),
                                ..Default::default()
                            };
                            events.into_iter().map(event).collect()
                        },
                    )
                    .await
                }
                other => panic!("clearance asked for {other}, which the mock peers do not serve"),
            };
            Ok(answer.unwrap_or_else(|never: Infallible| match never {}))
        })
    }
}

fn scheduled_publication(
    script: &ScriptedAnswers,
    market: &str,
) -> Option<destinations::Publication> {
    let later = script.later.as_ref().filter(|one| one.market == market)?;
    Some(destinations::Publication {
        pack: later.pack.clone(),
        ..Default::default()
    })
}

async fn respond_unary<Q, A>(
    request: http::Request<Body>,
    answer: impl Fn(Q) -> Result<A, Status> + Send + Sync + 'static,
) -> Result<http::Response<Body>, Infallible>
where
    Q: prost::Message + Default + Send + 'static,
    A: prost::Message + Default + Send + 'static,
{
    let answer = Arc::new(answer);
    let service = tower::service_fn(move |request: Request<Q>| {
        let answer = answer.clone();
        async move { answer(request.into_inner()).map(Response::new) }
    });
    Ok(Grpc::new(ProstCodec::<A, Q>::default())
        .unary(service, request)
        .await)
}

/// Returns the events after a token, each with the token that resumes after it.
fn events_after(events: &[String], token: &str) -> Vec<(String, String)> {
    let seen: usize = token.parse().unwrap_or(0);
    let unseen = events.iter().enumerate().skip(seen);
    unseen
        .map(|(place, vin)| ((place + 1).to_string(), vin.clone()))
        .collect()
}

/// Streams the available answers, then ends the stream.
async fn respond_streaming<Q, A>(
    request: http::Request<Body>,
    answer: impl Fn(Q) -> Vec<A> + Send + Sync + 'static,
) -> Result<http::Response<Body>, Infallible>
where
    Q: prost::Message + Default + Send + 'static,
    A: prost::Message + Default + Send + 'static,
{
    let answer = Arc::new(answer);
    let service = tower::service_fn(move |request: Request<Q>| {
        let answers = answer(request.into_inner());
        let answers = tokio_stream::iter(answers.into_iter().map(Ok::<A, Status>));
        async move { Ok::<_, Status>(Response::new(answers)) }
    });
    Ok(Grpc::new(ProstCodec::<A, Q>::default())
        .server_streaming(service, request)
        .await)
}

/// A sound car of five years, annotated 转让待出口 for the exporter.
pub(crate) fn clean_vehicle(vin: &str) -> registry::Vehicle {
    registry::Vehicle {
        details: Some(registry::VehicleDetails {
            vin: vin.into(),
            brand: "大众".into(),
            model: "SVW71811".into(),
            manufacturer: "上汽大众汽车有限公司".into(),
            category: common::VehicleCategory::M1.into(),
            vehicle_type: "K33".into(),
            use_nature: "A".into(),
            colour: "A".into(),
            powertrain: common::Powertrain::Ice.into(),
            fuel: common::Fuel::Petrol.into(),
            steering: common::Steering::Left.into(),
            engine_number: "CLS123456".into(),
            engine_cc: Some(1_798),
            seats: Some(5),
            emission_stage: "china.6b".into(),
            manufactured: Some(date(2021, 1, 0)),
            first_registered: Some(date(2021, 3, 15)),
            ..Default::default()
        }),
        state: registry::vehicle::State::TransferPendingExport.into(),
        transfer: Some(registry::TransferPendingExport {
            exporter: EXPORTER_CODE.into(),
            exporter_name: EXPORTER_NAME.into(),
            date: Some(date(2026, 2, 20)),
            filing_valid_until: Some(date(2026, 12, 31)),
            ..Default::default()
        }),
        status_letters: vec!["A".into()],
        status_time: Some(pbjson_types::Timestamp::default()),
        scrapping: Some(registry::Scrapping {
            verdict: registry::scrapping::Verdict::NoYearLimit.into(),
            ..Default::default()
        }),
        version: 3,
        ..Default::default()
    }
}

/// A passed inspection of that car.
pub(crate) fn passed_inspection(vin: &str) -> inspection::Inspection {
    inspection::Inspection {
        id: "018f0000-0000-7000-8000-0000000000aa".into(),
        report: Some(inspection::InspectionReport {
            report_number: "R-2026-1".into(),
            standard: "WM/T 8-2022".into(),
            date: Some(date(2026, 2, 25)),
            client: EXPORTER_CODE.into(),
            vehicle: Some(inspection::InspectedVehicle {
                vin: vin.into(),
                engine_number: "CLS123456".into(),
                colour: "A".into(),
                odometer: Some(common::Odometer {
                    value: Some(61_000),
                    unit: common::odometer::Unit::Km.into(),
                }),
                ..Default::default()
            }),
            ..Default::default()
        }),
        state: inspection::inspection::State::Current.into(),
        verdict: inspection::Verdict::Passed.into(),
        accreditations: vec!["CMA-1".into()],
        report_sha256: "ab".repeat(32),
        ..Default::default()
    }
}

/// A short history with consistent readings.
pub(crate) fn consistent_history(vin: &str) -> maintenance::History {
    maintenance::History {
        vin: vin.into(),
        outcome: maintenance::Outcome::Found.into(),
        freshness: maintenance::Freshness::Fresh.into(),
        odometer: Some(maintenance::OdometerAnalysis {
            verdict: maintenance::odometer_analysis::Verdict::Consistent.into(),
            minimum_true_km: Some(60_500),
            ..Default::default()
        }),
        simulated: true,
        ..Default::default()
    }
}

/// Returns the verdict of China's rules on an exporter's credit, if the credit limits the export.
fn verdict_for_credit_state(state: &serde_json::Value) -> Option<destinations::MarketVerdict> {
    use destinations::{Effect, Outcome};
    let (rule, outcome, effect) = match state.as_str()? {
        "applications_stopped" => ("CN-FIL-4", Outcome::Prohibited, Effect::Prohibit),
        "rectification_ordered" => ("CN-CRE-1", Outcome::Conditional, Effect::Require),
        _ => return None,
    };
    let violated = destinations::RuleVerdict::Violated;
    Some(verdict_with_unmet_rule(
        "CN-EXPORT",
        outcome,
        rule,
        violated,
        effect,
    ))
}

/// Verdict of a market that permits the car.
pub(crate) fn permitting_verdict(market: &str) -> destinations::MarketVerdict {
    destinations::MarketVerdict {
        market: market.into(),
        outcome: destinations::Outcome::Permitted.into(),
        pack: Some(destinations::PackRef {
            market: market.into(),
            version: "2026.11.1".into(),
            digest: "cd".repeat(32),
        }),
        engine_version: "tongguan-rules/1".into(),
        decision: format!("{market} as recorded"),
        ..Default::default()
    }
}

/// Returns the same verdict by another rule pack.
pub(crate) fn with_pack_version(
    mut verdict: destinations::MarketVerdict,
    version: &str,
    digest: &str,
) -> destinations::MarketVerdict {
    let pack = verdict.pack.as_mut().unwrap();
    (pack.version, pack.digest) = (version.into(), digest.repeat(32));
    verdict
}

/// Returns a market's verdict with one rule that is not met.
pub(crate) fn verdict_with_unmet_rule(
    market: &str,
    outcome: destinations::Outcome,
    rule: &str,
    verdict: destinations::RuleVerdict,
    effect: destinations::Effect,
) -> destinations::MarketVerdict {
    destinations::MarketVerdict {
        outcome: outcome.into(),
        reasons: vec![destinations::Reason {
            rule: rule.into(),
            market: market.into(),
            verdict: verdict.into(),
            effect: effect.into(),
            decisive: true,
            text: Some(destinations::Text {
                ru: String::new(),
                en: "a rule of the test".into(),
                zh: "测试规则".into(),
            }),
            ..Default::default()
        }],
        ..permitting_verdict(market)
    }
}
