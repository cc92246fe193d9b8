//! Six roles in six processes with mutual TLS clear a car; outsiders are refused, and telemetry reveals neither car nor owner.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use time::macros::format_description;
use time::{Date, Duration, Month};
use tongguan::client::with_bearer;
use tongguan::demo_env::{self, compare_with_expectation};
use tongguan::dossier::{self, Dossier};
use tongguan::load::fleet::Fleet;
use tongguan::{Role, Suite};
use tongguan_access::{Grant, Role as Caller};
use tongguan_api::inspection::v1::ListInspectionsRequest;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::{Body, Channel, PeerTls, remote};
use tongguan_testkit::authority::Authority;
use tongguan_testkit::databases::postgres_url;
use tongguan_vocabulary::Clock;
use tonic::codegen::Service as _;
use tower::ServiceExt as _;

use crate::cars::{leave_this_year, wait_for_new_year_if_near};
use crate::collector::Span;
use crate::process::wait_until;
use crate::split_suite::{SplitSuite, connect_with_tls};
use crate::test_network::TestNetwork;

/// An owner whose data must not appear in telemetry; this telephone number is never assigned.
const OWNER: [&str; 3] = ["欧阳金丝雀", "110101199003070011", "+8617000000000"];

/// Loads a sample and moves all its dates by the days that have passed since the sample's own date.
async fn sample_dated_today(name: &str) -> Dossier {
    wait_for_new_year_if_near().await;

    let samples = dossier::samples();
    let (_, text) = samples
        .iter()
        .find(|(file, _)| file.starts_with(name))
        .unwrap();

    let mut sample: Value = serde_json::from_str(text).unwrap();
    let then = dossier::parse(name, text).unwrap().noon().unwrap();
    shift_dates(&mut sample, Clock::system().now() - then);
    let mut dossier = dossier::parse(name, &sample.to_string()).unwrap();
    leave_this_year(&mut dossier.trip);
    dossier
}

fn shift_dates(value: &mut Value, offset: Duration) {
    // Workshops write dates as one word, such as `20260302`.
    let compact_format = format_description!("[year][month][day]");

    let part = |key| value.get(key).and_then(Value::as_u64);
    if let (Some(year), Some(month), Some(day)) = (part("year"), part("month"), part("day")) {
        let month = Month::try_from(month as u8).unwrap();
        let date = Date::from_calendar_date(year as i32, month, day as u8).unwrap() + offset;
        *value = json!({ "year": date.year(), "month": date.month() as u8, "day": date.day() });
    } else if let Some(date) = value
        .as_str()
        .and_then(|text| Date::parse(text, compact_format).ok())
    {
        *value = (date + offset).format(compact_format).unwrap().into();
    } else if let Some(fields) = value.as_object_mut() {
        for value in fields.values_mut() {
            shift_dates(value, offset);
        }
    } else if let Some(items) = value.as_array_mut() {
        for value in items {
            shift_dates(value, offset);
        }
    }
}

/// Takes a car through the gateway to its expected result; returns the certificate's id if there is one.
async fn clear_car(split_suite: &SplitSuite, dossier: &Dossier) -> Option<String> {
    let suite = Suite::behind_gateway(&split_suite.gateway, split_suite.access.clone());
    let tenant = "demo".parse().unwrap();
    let outcome = demo_env::run_dossier(&suite, &tenant, &Clock::system(), dossier)
        .await
        .unwrap();
    let differences = compare_with_expectation(dossier, &outcome);
    assert!(
        differences.is_empty(),
        "{differences:?}: {:?}",
        outcome.refusals
    );
    outcome.certificate.map(|issued| issued.certificate_id)
}

/// Checks that only the gateway accepts clients without a certificate from this installation's authority.
async fn assert_only_the_gateway_accepts_outsiders(split_suite: &SplitSuite) {
    let host = split_suite.processes[&Role::Clearance]
        .address
        .ip()
        .to_string();
    let insiders = split_suite.authority.identity(&[&host], 2100);
    let foreign = Authority::default().identity(&[&host], 2100);
    let foreign = PeerTls {
        authorities: tongguan_rpc::Authorities::These(split_suite.authority.pem()),
        ..foreign
    };

    for (role, process) in &split_suite.processes {
        let accepted_callers = if *role == Role::Gateway { 3 } else { 1 };
        for (index, tls) in [
            &insiders,
            &split_suite.authority.anonymous_client(),
            &foreign,
        ]
        .into_iter()
        .enumerate()
        {
            let path = role.probe_method_path();
            let request = http::Request::post(path).header("content-type", "application/grpc");
            let mut channel = connect_with_tls(process, tls);
            std::future::poll_fn(|context| channel.poll_ready(context))
                .await
                .unwrap();
            let response = channel.call(request.body(Body::empty()).unwrap()).await;
            assert_eq!(
                response.is_ok(),
                index < accepted_callers,
                "{role}, caller {index}"
            );
        }
    }
}

/// Registers and reads an owner, and causes refusals with these data. Returns the VINs, plates and words to search for.
async fn register_canary_owner(split_suite: &SplitSuite, dossier: &Dossier) -> Vec<String> {
    let owned_car = Fleet::from_samples().unwrap().generate_car(0, 77).vehicle;
    let [name, number, phone] = OWNER;
    let owner = json!({ "name": name, "documentType": "居民身份证", "documentNumber": number, "phone": phone });
    let send = async |method: &str, path: &str, body: Value| {
        let body = if body.is_null() {
            String::new()
        } else {
            body.to_string()
        };
        split_suite
            .send_http(split_suite.gateway.clone(), method, path, body)
            .await
    };
    let vehicles = "/v1/vehicles";
    let register = |key: &str| json!({ "requestId": key, "vehicle": owned_car, "owner": owner });

    let (status, response) = send("POST", vehicles, register("canary")).await;
    assert_eq!(status, 200, "{response}");
    let (status, response) = send("POST", vehicles, register("again")).await;
    assert_eq!(status, 409, "{response}");
    let path = format!("{vehicles}/{}:readOwner", owned_car.vin);
    let (status, response) = send("POST", &path, json!({ "purpose": "a canary" })).await;
    assert!(
        status == 200 && response.contains(name),
        "{status} {response}"
    );
    for path in [
        owned_car.vin.clone(),
        format!("{}?asOf={phone}", owned_car.vin),
        format!("{phone}/{number}"),
    ] {
        send("GET", &format!("{vehicles}/{path}"), Value::Null).await;
    }

    let car = &dossier.vehicle;
    let words = [
        &owned_car.vin,
        &owned_car.plate,
        &car.vin,
        &car.plate,
        &car.engine_number,
    ]
    .map(String::clone);
    words.into_iter().chain(OWNER.map(str::to_owned)).collect()
}

/// Reads and changes the log filter of a running process; an invalid filter changes nothing.
async fn assert_log_filter_can_be_changed(split_suite: &SplitSuite) {
    let admin = remote(&format!(
        "http://{}",
        split_suite.processes[&Role::Registry].admin
    ))
    .unwrap();
    let filter = async |method, text: &str| {
        split_suite
            .send_http(admin.clone(), method, "/log-filter", text.to_owned())
            .await
    };
    assert_eq!(filter("GET", "").await, (200, "debug\n".to_owned()));
    assert_eq!(filter("PUT", "tongguan=loud").await.0, 400);
    assert_eq!(filter("PUT", "info,tongguan_rpc=trace").await.0, 200);
    assert_eq!(filter("GET", "").await.1, "info,tongguan_rpc=trace\n");
}

/// Causes metrics that clearing a car does not: events that are read, a call from abroad, an oversized call, a killed role, and a
/// broker that does not exist.
async fn trigger_remaining_metrics(split_suite: &mut SplitSuite, vin: &str) {
    wait_until(async || {
        let gateway = split_suite.gateway.clone();
        let (status, events) = split_suite
            .send_http(gateway, "GET", "/v1/events", String::new())
            .await;
        assert_eq!(status, 200, "{events}");
        events.contains("vehicle.") && events.contains("case.")
    })
    .await;

    let path = format!("/v1/readiness/{vin}?markets=KZ");
    let (status, answer) = split_suite
        .send_http(split_suite.gateway.clone(), "GET", &path, String::new())
        .await;
    assert_eq!(status, 200, "{answer}");

    let buyer = Grant::new("demo".parse().unwrap(), "buyer").role(Caller::Integrator);
    let token = split_suite.access.mint_token(&buyer.region("KE"));
    let request = registry::GetVehicleRequest {
        vin: vin.to_owned(),
        ..Default::default()
    };
    let mut client = VehicleRegistryClient::new(split_suite.gateway.clone());
    client
        .get_vehicle(with_bearer(&token, request))
        .await
        .unwrap();

    let gateway = split_suite.gateway.clone();
    let (status, _) = split_suite
        .send_http(gateway, "POST", "/v1/vehicles", " ".repeat(3 << 20))
        .await;
    assert_eq!(status, 413);

    split_suite
        .processes
        .remove(&Role::Registry)
        .unwrap()
        .kill();

    // Inspection asks the registry which vehicles an exporter may see, so this call fails in a server.
    let exporter = Grant::new("demo".parse().unwrap(), "clerk")
        .role(Caller::Exporter)
        .organisation("91310000MA1FL0AB1X");
    let token = split_suite.access.mint_token(&exporter);
    let failed_call = InspectionIntakeClient::new(split_suite.gateway.clone())
        .list_inspections(with_bearer(&token, ListInspectionsRequest::default()))
        .await;
    assert_eq!(failed_call.unwrap_err().code(), tonic::Code::Unavailable);

    for consumer in ["vehicles", "broker"] {
        wait_until(async || {
            split_suite
                .collector
                .highest_gauge_value("tongguan.outbox.wait", consumer)
                > Some(0)
        })
        .await;
    }
    let wait = split_suite
        .collector
        .highest_gauge_value("tongguan.outbox.wait", "cases");
    assert_eq!(wait, Some(0), "clearance lives");
}

/// Calls the killed registry, and returns the id of the failed request.
async fn fail_a_request(split_suite: &SplitSuite, vin: &str) -> String {
    let grant = Grant::new("demo".parse().unwrap(), "buyer").role(Caller::Integrator);
    let request = registry::GetVehicleRequest {
        vin: vin.to_owned(),
        ..Default::default()
    };

    let status = VehicleRegistryClient::new(split_suite.gateway.clone())
        .get_vehicle(with_bearer(&split_suite.access.mint_token(&grant), request))
        .await
        .unwrap_err();

    assert_eq!(
        status.message(),
        "the registry service could not be reached"
    );
    let id = status.metadata().get("x-request-id").unwrap();
    id.to_str().unwrap().to_owned()
}

fn assert_request_id_finds_log_and_trace(request_id: &str, log: &str, spans: &[Span]) {
    let lines: Vec<Value> = log.lines().flat_map(serde_json::from_str).collect();
    let failure = lines.iter().find(|line| line["request_id"] == request_id);
    let trace_id = failure.unwrap()["trace_id"].as_str().unwrap();
    let trace: Vec<&Span> = spans
        .iter()
        .filter(|span| hex::encode(&span.trace) == trace_id)
        .collect();
    let has_label = |key: &str, value: &str| {
        let mut labels = trace.iter().filter_map(|span| span.labels.get(key));
        labels.any(|label| label == value)
    };

    assert!(has_label("tongguan.request_id", request_id));
    assert!(has_label("rpc.response.status_code", "UNAVAILABLE"));
    assert!(lines.iter().any(|line| line["trace_id"] == trace_id
        && line["service"] == "registry"
        && line["peer"].as_str().unwrap().contains(':')));
}

fn assert_client_span_leads_to_the_server(spans: &[Span]) {
    let method = "tongguan.registry.v1.VehicleRegistry/RegisterVehicle";
    let find = |role: &str| {
        let name = format!("{role} {method}");
        spans.iter().filter(move |span| span.name == name)
    };

    let server = find("registry").next().unwrap();
    let client = find("gateway").find(|span| span.id == server.parent);
    assert!(client.unwrap().labels.contains_key("server.address"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn six_processes_clear_a_car_and_telemetry_has_no_personal_data() {
    let dossiers = [
        sample_dated_today("01-").await,
        sample_dated_today("36-").await,
    ];
    let mut split_suite =
        SplitSuite::start(&TestNetwork::Loopback, &dossiers, "1.0", async || None).await;
    let [dossier, refused] = &dossiers;

    assert!(clear_car(&split_suite, dossier).await.is_some());
    assert!(clear_car(&split_suite, refused).await.is_none());
    assert_only_the_gateway_accepts_outsiders(&split_suite).await;
    let canaries = register_canary_owner(&split_suite, dossier).await;
    assert_log_filter_can_be_changed(&split_suite).await;
    trigger_remaining_metrics(&mut split_suite, &dossier.vehicle.vin).await;
    let request_id = fail_a_request(&split_suite, &dossier.vehicle.vin).await;
    let (collector, log) = split_suite.stop().await;

    for line in [
        "a maintenance source was asked",
        "the log filter was changed",
    ] {
        assert!(log.contains(line), "{line}: {log}");
    }
    let spans = collector.spans();
    assert_request_id_finds_log_and_trace(&request_id, &log, &spans);
    assert_client_span_leads_to_the_server(&spans);
    let logged = collector.traces_of_logs();
    let joined = spans.iter().filter(|span| logged.contains(&span.trace));
    assert!(joined.count() > 0, "log records carry their trace");
    assert!(spans.iter().any(|span| span.name.starts_with("inspection ")
        && span.labels.contains_key("tongguan.failed_call")));

    for role in Role::ALL {
        let prefix = format!("{role} {}/", role.services()[0]);
        assert!(
            spans.iter().any(|span| span.name.starts_with(&prefix)),
            "no span of {role}"
        );
    }

    for telemetry in [log, collector.text()] {
        for canary in &canaries {
            let offset = telemetry.find(canary.as_str());
            let context = offset.map(|offset| {
                telemetry[..offset]
                    .chars()
                    .rev()
                    .take(300)
                    .collect::<String>()
            });
            let context = context.map(|text| text.chars().rev().collect::<String>());
            assert_eq!(context, None, "{canary} is told");
        }
    }
    // The collector must receive exactly the metrics and labels that the checks of dashboards and alerts use.
    let listed: BTreeMap<String, BTreeSet<String>> = tongguan_meters::ALL
        .iter()
        // Only a process with all services makes backups.
        .filter(|meter| meter.name != "tongguan.backup.age")
        .map(|meter| {
            let labels = meter.labels.iter().map(|label| (*label).to_owned());
            (meter.name.to_owned(), labels.collect())
        })
        .collect();
    assert_eq!(collector.metrics(), listed);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn certificate_issuance_is_traced_even_with_a_sample_rate_of_zero() {
    let dossier = sample_dated_today("01-").await;
    let dossiers = std::slice::from_ref(&dossier);
    let split_suite = SplitSuite::start(&TestNetwork::Loopback, dossiers, "0.0", async || {
        Some(postgres_url().await)
    })
    .await;

    let certificate = clear_car(&split_suite, &dossier).await.unwrap();
    let (collector, _) = split_suite.stop().await;

    let spans = collector.spans();
    let about = |label: &str, id: &String| {
        let span = spans.iter().find(|span| span.labels.get(label) == Some(id));
        span.map(|span| span.trace.clone())
    };
    let trace = about("tongguan.certificate_id", &certificate).expect("the certificate's trace");
    let trace_spans = spans.iter().filter(|span| span.trace == trace);
    let names: Vec<&str> = trace_spans.map(|span| span.name.as_str()).collect();
    let has_registry_span = names.iter().any(|name| name.starts_with("registry "));
    assert!(has_registry_span, "the last look before it: {names:?}");

    let submitted = spans
        .iter()
        .any(|span| span.name.ends_with("BatchSubmitCars"));
    assert!(
        !submitted,
        "calls are recorded by their share, which is none"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs network namespaces: tests/run all asks whether the machine makes them"]
async fn six_processes_in_six_network_namespaces_clear_a_car() {
    let network = TestNetwork::create_namespaces();
    let dossiers = [sample_dated_today("01-").await];
    let split_suite = SplitSuite::start(&network, &dossiers, "0.0", async || None).await;

    assert!(clear_car(&split_suite, &dossiers[0]).await.is_some());
    assert_only_the_gateway_accepts_outsiders(&split_suite).await;
    split_suite.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn decision_and_certificate_link_to_the_traced_submission() {
    let dossiers = [sample_dated_today("01-").await];
    let database = async || Some(postgres_url().await);
    let mut split_suite =
        SplitSuite::start(&TestNetwork::Loopback, &dossiers, "0.0", database).await;
    let traced = split_suite
        .gateway
        .clone()
        .map_request(|mut request: http::Request<Body>| {
            let traceparent = format!("00-{}-{}-01", "07".repeat(16), "09".repeat(8));
            request
                .headers_mut()
                .insert("traceparent", traceparent.parse().unwrap());
            request
        });
    split_suite.gateway = Channel::from_service(traced);

    let certificate = clear_car(&split_suite, &dossiers[0]).await.unwrap();
    let (collector, _) = split_suite.stop().await;

    let spans = collector.spans();
    let find = |name: &str, value: &str| {
        spans
            .iter()
            .rfind(|span| span.name == name && span.labels.values().any(|label| label == value))
            .unwrap_or_else(|| panic!("no span {name} with {value}"))
    };
    let submission = find("clearance change case", "SUBMITTED");
    let decision = find("clearance decide case", "READY");
    assert_eq!(submission.trace, [7; 16]);
    for span in [decision, find("clearance issue certificate", &certificate)] {
        assert_eq!(
            span.links,
            std::slice::from_ref(&submission.id),
            "{}",
            span.name
        );
        assert_eq!(
            span.labels["tongguan.case_id"],
            submission.labels["tongguan.case_id"]
        );
    }
    assert!(
        spans
            .iter()
            .any(|span| span.trace == decision.trace && span.name.starts_with("destinations "))
    );
}
