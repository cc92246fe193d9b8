//! The short answer: in the caller's language, alone on request, and never based on an outage.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::StreamExt as _;
use http::Request;
use serde_json::{Value, json};
use tongguan_answer::{Answer, CarAnswer, MarketAnswer, Need};
use tongguan_api::common::v1::operation::State;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::registry::v1 as registry;
use tongguan_rpc::Tasks;
use tongguan_storage::Database;
use tonic::Status;

use crate::fakes::{FakePeers, FakeService, TestEnv, VIN, test_env, test_env_on, text_body};
use crate::jobs::{sample_listing, start_job_in_rows, start_request};
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    retrying_a_job_checks_again_the_cars_that_an_outage_left_incomplete,
    repeated_retry_request_does_not_restart_the_job,
    short_job_result_fits_600_bytes_and_has_sentences_only_if_a_language_is_requested,
}

/// Fake rules that name the requested language in each market's reason.
fn fake_rules(is_down: Arc<AtomicBool>) -> FakeService {
    let render = |request: destinations::RenderAnswersRequest| {
        let answers = request.answers.into_iter().map(|mut answer| {
            for market in &mut answer.markets {
                market.because = format!("{} in {}", market.rule, request.language);
            }
            answer
        });
        Ok(destinations::RenderAnswersResponse {
            answers: answers.collect(),
        })
    };

    let evaluate = move |request: destinations::EvaluateRequest| {
        if is_down.load(Ordering::Relaxed) {
            return Err(Status::unavailable("the rules are away"));
        }
        let short_options = request.short.unwrap_or_default();
        let verdict = |market: &String| destinations::MarketVerdict {
            market: market.clone(),
            outcome: destinations::Outcome::Permitted.into(),
            ..Default::default()
        };
        let markets = request.markets.iter().skip(1).enumerate();
        let markets = markets.map(|(index, market)| MarketAnswer {
            market: market.clone(),
            answer: [Answer::YesIf, Answer::NeedFact][index % 2].into(),
            until: "2027-05-31".to_owned(),
            until_event: "trip.arrival".to_owned(),
            because: short_options.language.clone(),
            rule: format!("{market}-AGE-01"),
            needs: vec![Need {
                code: "vehicle.emission_standard.euro".to_owned(),
                ..Default::default()
            }],
            pack: "ab".repeat(32),
            ..Default::default()
        });
        let answer = CarAnswer {
            markets: markets.collect(),
            assumed: vec!["vehicle.steering = LHD".to_owned()],
            language: short_options.language.clone(),
            ..Default::default()
        };
        let verdicts = request
            .markets
            .iter()
            .filter(|_| !short_options.only)
            .map(verdict);
        Ok(destinations::EvaluateResponse {
            verdicts: verdicts.collect(),
            packs_tag: "in force".to_owned(),
            answer: Some(answer),
        })
    };

    FakeService::default()
        .on("Evaluate", evaluate)
        .on("RenderAnswers", render)
}

pub(crate) fn short_answer_fakes(is_down: &Arc<AtomicBool>) -> FakePeers {
    FakePeers {
        destinations: fake_rules(is_down.clone()),
        ..healthy_fakes()
    }
}

async fn check_readiness(env: &TestEnv, accept: &str, body: Value) -> Value {
    let request = Request::post("/v1/readiness:check")
        .header("authorization", env.token(&["gateway.read"]))
        .header("accept-language", accept);
    let answer = env
        .send(request.body(text_body(&body.to_string())).unwrap())
        .await;
    assert_eq!(answer.status(), 200);
    serde_json::from_slice(answer.body()).unwrap()
}

#[tokio::test]
async fn language_field_takes_precedence_over_accept_language() {
    let env = test_env(short_answer_fakes(&Arc::default())).await;
    let query = json!({ "listing": { "vin": VIN }, "markets": ["KZ"] });
    let because = |answer: &Value| answer["answer"]["markets"][0]["because"].clone();

    for (header, field, language) in [
        ("zh-CN,en;q=0.8", "", "zh"),
        ("zh-CN", "ru", "ru"),
        ("fr", "", "en"),
    ] {
        let mut query = query.clone();
        query["language"] = field.into();
        let answer = check_readiness(&env, header, query).await;
        assert_eq!(because(&answer), language, "{header} {field}");
        assert_eq!(
            answer["markets"][0]["outcome"], "OUTCOME_PERMITTED",
            "the old fields stay"
        );
    }

    let (status, error) = env
        .json(
            "POST",
            "/v1/readiness:check",
            r#"{"listing":{"vin":"LSVAU2A37N2100005"},"language":"xx"}"#,
        )
        .await;
    assert_eq!(status, 400);
    assert!(error.to_string().contains("en, zh and ru"), "{error}");
}

#[tokio::test]
async fn vin_with_a_wrong_mandatory_check_digit_gets_a_remark() {
    let env = test_env(FakePeers {
        destinations: fake_rules(Arc::default()),
        ..FakePeers::default()
    })
    .await;

    // European makers need not set the digit.
    for (vin, is_mistyped) in [
        ("LSVAU2A38N2100005", true),
        (VIN, false),
        ("WVWZZZ1KZAW000001", false),
    ] {
        let query = json!({ "listing": { "vin": vin }, "markets": ["KZ"] });

        let answer = check_readiness(&env, "en", query).await;

        let remark = &answer["answer"]["remarks"][0];
        assert_eq!(
            remark["code"] == "vin-check-digit-wrong",
            is_mistyped,
            "{answer}"
        );
        assert_eq!(
            remark["what"].to_string().contains("check digit"),
            is_mistyped
        );
    }
}

#[tokio::test]
async fn short_response_has_only_answer_key_and_vin() {
    let env = test_env(short_answer_fakes(&Arc::default())).await;
    let query =
        json!({ "listing": { "key": "ad-1", "vin": VIN }, "markets": ["KZ"], "short": true });

    let answer = check_readiness(&env, "en", query).await;

    let mut names: Vec<&String> = answer.as_object().unwrap().keys().collect();
    names.sort();
    assert_eq!(names, ["answer", "key", "vin"]);
    assert!(answer.to_string().len() <= 2_000);
}

#[tokio::test]
async fn rules_outage_is_answered_as_unavailable() {
    let is_down = Arc::new(AtomicBool::new(true));
    let env = test_env(short_answer_fakes(&is_down)).await;
    let query = json!({ "listing": { "vin": VIN }, "markets": ["KZ"], "short": true });

    let answer = check_readiness(&env, "en", query).await;

    assert_eq!(
        answer["answer"]["markets"][0]["answer"],
        "ANSWER_UNAVAILABLE"
    );
    assert_eq!(answer["unreachable"], json!(["destinations"]));
}

#[tokio::test]
async fn service_that_refuses_the_gateway_token_counts_as_unreachable() {
    let refused = || Status::unauthenticated("the token has an unknown key");
    let fakes = FakePeers {
        registry: FakeService::default().on("GetVehicle", move |_: registry::GetVehicleRequest| {
            Err::<registry::Vehicle, _>(refused())
        }),
        destinations: FakeService::default().on(
            "Evaluate",
            move |_: destinations::EvaluateRequest| {
                Err::<destinations::EvaluateResponse, _>(refused())
            },
        ),
        ..healthy_fakes()
    };

    let env = test_env(fakes).await;
    let query = json!({ "listing": { "vin": VIN }, "markets": ["KZ"] });
    let answer = check_readiness(&env, "en", query).await;

    assert_eq!(answer["unreachable"], json!(["registry", "destinations"]));
    let market = &answer["answer"]["markets"][0];
    assert_eq!(market["answer"], "ANSWER_UNAVAILABLE");
}

#[tokio::test]
async fn large_response_is_compressed_but_a_live_stream_is_not() {
    let env = test_env(short_answer_fakes(&Arc::default())).await;
    let markets: Vec<String> = (b'A'..=b'Z')
        .map(|end| format!("K{}", char::from(end)))
        .collect();
    let listing = json!({ "vin": VIN });

    let send = |target: &str, accepts: &str, body: Value| {
        let request = Request::post(target)
            .header("authorization", env.token(&["gateway.read"]))
            .header("accept", "application/x-ndjson, application/json")
            .header("accept-encoding", accepts);
        env.send(request.body(text_body(&body.to_string())).unwrap())
    };

    let query = json!({ "listing": listing, "markets": markets });
    let plain = send("/v1/readiness:check", "identity", query.clone()).await;
    assert!(!plain.headers().contains_key("content-encoding"));

    let packed = send("/v1/readiness:check", "gzip", query.clone()).await;
    assert_eq!(packed.headers()["content-encoding"], "gzip");
    assert!(packed.body().len() * 4 < plain.body().len());
    let mut unpacked = String::new();
    let mut reader = flate2::read::GzDecoder::new(&packed.body()[..]);
    std::io::Read::read_to_string(&mut reader, &mut unpacked).unwrap();
    assert_eq!(unpacked.as_bytes(), &plain.body()[..]);

    let other = send("/v1/readiness:check", "br", query).await;
    assert_eq!(other.headers()["content-encoding"], "br");

    let query = json!({ "listings": [listing], "markets": markets });
    let stream = send("/v1/readiness:stream", "gzip", query).await;
    assert!(stream.body().len() > 1_024);
    assert!(
        !stream.headers().contains_key("content-encoding"),
        "a stream must not be held back"
    );
}

async fn start_job(env: &TestEnv, markets: &[&str]) -> String {
    let request = pb::StartReadinessJobRequest {
        markets: markets.iter().map(|market| (*market).to_owned()).collect(),
        listings: vec![pb::Listing {
            key: "stock-4711".into(),
            vin: VIN.into(),
            ..Default::default()
        }],
        ..Default::default()
    };
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let started = client.start_readiness_job(env.request(request)).await;
    started.unwrap().into_inner().result
}

/// Waits until the job meets a condition.
async fn wait_for_job(
    env: &TestEnv,
    job: &str,
    condition: impl Fn(&pb::ReadinessJob) -> bool,
) -> pb::ReadinessJob {
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    loop {
        let request = pb::GetReadinessJobRequest {
            job: job.to_owned(),
        };
        let current = client.get_readiness_job(env.request(request)).await;
        let current = current.unwrap().into_inner();
        if condition(&current) {
            return current;
        }
        tokio::task::yield_now().await;
    }
}

fn is_done(job: &pb::ReadinessJob) -> bool {
    job.operation.as_ref().unwrap().done
}

/// Lets time pass until the job has no tries left, and returns the job.
async fn exhaust_retries(env: &TestEnv, job: &str) -> pb::ReadinessJob {
    loop {
        env.clock.advance(time::Duration::minutes(10));
        let job = wait_for_job(env, job, |_| true).await;
        if is_done(&job) {
            return job;
        }
        tokio::task::yield_now().await;
    }
}

async fn retry_job(env: &TestEnv, job: &str, request_id: &str) -> pb::ReadinessJob {
    let request = pb::RetryReadinessJobRequest {
        job: job.to_owned(),
        request_id: request_id.to_owned(),
    };
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let retried = client.retry_readiness_job(env.request(request)).await;
    retried.unwrap().into_inner()
}

async fn first_row(env: &TestEnv, job: &str, short: bool, language: &str) -> pb::ReadinessRow {
    let request = pb::ReadReadinessResultsRequest {
        job: job.to_owned(),
        short,
        language: language.to_owned(),
        ..Default::default()
    };
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let rows = client.read_readiness_results(env.request(request)).await;
    rows.unwrap().into_inner().next().await.unwrap().unwrap()
}

async fn retrying_a_job_checks_again_the_cars_that_an_outage_left_incomplete(database: Database) {
    let is_down = Arc::new(AtomicBool::new(true));
    let env = test_env_on(short_answer_fakes(&is_down), database, &Tasks::new()).await;
    let job = start_job(&env, &["KZ"]).await;
    let waiting = wait_for_job(&env, &job, |job| job.rows_incomplete == 1).await;
    assert!(!is_done(&waiting), "an outage ends no job");

    // Every retry fails, so the job ends and reports the number of cars without an answer.
    let ended = exhaust_retries(&env, &job).await;
    assert_eq!((ended.rows_incomplete, ended.rows_refused), (1, 0));
    assert_eq!(ended.operation.unwrap().state(), State::Succeeded);

    is_down.store(false, Ordering::Relaxed);
    assert!(!is_done(&retry_job(&env, &job, "").await));
    let whole = wait_for_job(&env, &job, is_done).await;
    assert_eq!((whole.rows_incomplete, whole.rows_done), (0, 1));
    let ready = first_row(&env, &job, false, "").await.readiness.unwrap();
    assert_eq!(ready.unreachable, Vec::<String>::new());
    assert_eq!(ready.markets[0].outcome(), destinations::Outcome::Permitted);
}

async fn repeated_retry_request_does_not_restart_the_job(database: Database) {
    let is_down = Arc::new(AtomicBool::new(true));
    let env = test_env_on(
        short_answer_fakes(&is_down),
        database.clone(),
        &Tasks::new(),
    )
    .await;
    let start = pb::StartReadinessJobRequest {
        markets: vec!["KZ".into()],
        ..start_request(vec![sample_listing("stock-4711", VIN)], false)
    };

    for form in ["rows", "blocks"] {
        let job = match form {
            "rows" => start_job_in_rows(&env, &database, start.clone()).await,
            _ => start_job(&env, &["KZ"]).await,
        };
        exhaust_retries(&env, &job).await;
        let first = retry_job(&env, &job, form).await;
        assert!(!is_done(&first), "{form}");
        let ended = exhaust_retries(&env, &job).await;
        assert_eq!(retry_job(&env, &job, form).await, first, "{form}");
        assert_eq!(wait_for_job(&env, &job, |_| true).await, ended, "{form}");
        let other = retry_job(&env, &job, &format!("{form} again")).await;
        assert!(!is_done(&other), "{form}");
    }
}

async fn short_job_result_fits_600_bytes_and_has_sentences_only_if_a_language_is_requested(
    database: Database,
) {
    let env = test_env_on(short_answer_fakes(&Arc::default()), database, &Tasks::new()).await;
    let job = start_job(&env, &["KZ", "RU", "AE", "GE", "KE"]).await;
    wait_for_job(&env, &job, is_done).await;

    let short = first_row(&env, &job, true, "").await;
    let json = serde_json::to_string(&short).unwrap();
    assert!(json.len() <= 600, "{} bytes: {json}", json.len());
    assert!(
        json.contains("stock-4711") && json.contains("2027-05-31"),
        "{json}"
    );
    assert!(json.contains("vehicle.emission_standard.euro"), "{json}");

    let rendered = first_row(&env, &job, true, "ru").await.readiness.unwrap();
    assert_eq!(
        rendered.answer.unwrap().markets[0].because,
        "KZ-AGE-01 in ru"
    );
}
