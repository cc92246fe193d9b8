//! A case buys its maintenance records from a provider.

use serde_json::{Value, json};
use tongguan::dossier::{self, Dossier};
use tongguan::{Settings, demo_env};
use tongguan_access::Role as Actor;
use tongguan_api::clearance::v1::{Case, CaseState, GetCaseRequest, WatchCasesRequest};
use tongguan_api::provider::v1::fetch_records_response::Result as OrderResult;
use tongguan_api::provider::v1::{Damage, NoRecords, Record, Refusal, Report, refusal};
use tongguan_maintenance::{OrderPurpose, SourceConfig};
use tongguan_testkit::provider::{MockAdapter, Reply, TOKEN};

use crate::browser::Session;
use crate::databases::Engine;
use crate::dossiers::TempFolder;
use crate::platform::list_findings;
use crate::test_server::TestServer;

on_both_databases! { crate::databases::on_platform;
    certificate_names_its_provider_and_is_suspended_when_a_later_lookup_finds_a_flood,
}

const VIN: &str = "LSVTGD014N0000001";

/// The first sample. Its odometer shows about 52,000 km.
fn sample_car() -> Dossier {
    let (name, text) = dossier::samples()[0];
    dossier::parse(name, text).unwrap()
}

async fn start_server(folder: &TempFolder, adapter: &MockAdapter) -> TestServer {
    let provider = SourceConfig {
        profile: "provider".to_owned(),
        base_url: adapter.url.clone(),
        token: TOKEN.to_owned(),
        name: "Acme <Reports>".to_owned(),
        daily_orders: Some(10),
        purposes: Some(vec![OrderPurpose::ExportClearance, OrderPurpose::Sale]),
        timeout_ms: 20_000,
        ..SourceConfig::default()
    };
    let mut settings = Settings::in_folder(&folder.0);
    Engine::of_platform().configure(&mut settings).await;
    settings.clearance.service.maintenance_wait_ms = 20_000;
    settings
        .maintenance
        .service
        .sources
        .insert("acme".to_owned(), provider);
    "acme".clone_into(&mut settings.maintenance.service.default_provider);

    let world = demo_env::clock_and_ids(&[sample_car()]);
    TestServer::start_with_records(world, settings, None)
        .await
        .unwrap()
}

fn report_with_mileages(kilometres: &[u32]) -> Report {
    let records = (2023..).zip(kilometres).map(|(year, value)| Record {
        repair_date: format!("{year}-06-15"),
        mileage: value.to_string(),
        ..Record::default()
    });
    Report {
        vin: VIN.to_owned(),
        records: records.collect(),
        complete: true,
        ..Report::default()
    }
}

fn list_rules(case: &Case) -> Vec<&str> {
    let reasons = &case.decision.as_ref().unwrap().reasons;
    reasons
        .iter()
        .map(|reason| reason.rule_id.as_str())
        .collect()
}

/// Lets the parked case's timer end, and returns the case once it is decided.
async fn wait_for_decision(server: &TestServer, case_id: &str) -> Case {
    let watch = server.request_as(Actor::Auditor, WatchCasesRequest::default());
    let mut events = server
        .clearance()
        .watch_cases(watch)
        .await
        .unwrap()
        .into_inner();
    server.clock.advance(time::Duration::minutes(10));

    loop {
        let request = GetCaseRequest {
            case_id: case_id.to_owned(),
            ..GetCaseRequest::default()
        };
        let request = server.request_as(Actor::Auditor, request);
        let case = server
            .clearance()
            .get_case(request)
            .await
            .unwrap()
            .into_inner();
        if case.decision.is_some() {
            return case;
        }
        let next = tokio::time::timeout(std::time::Duration::from_mins(1), events.message());
        next.await.unwrap().unwrap();
    }
}

async fn post(server: &TestServer, actor: Actor, path: &str, body: Value) -> Value {
    let response = reqwest::Client::new()
        .post(format!("{}{path}", server.address))
        .bearer_auth(server.token(actor))
        .header("grpc-timeout", "30S")
        .json(&body)
        .send();
    response.await.unwrap().json().await.unwrap()
}

fn owners_consent() -> Value {
    json!({"id": "c1", "basis": "BASIS_OWNER", "given": {"year": 2026, "month": 3, "day": 1}})
}

async fn check_listing(server: &TestServer) -> Value {
    let request = json!({"listing": {"vin": VIN, "consent": owners_consent()}, "markets": ["KZ"]});
    post(server, Actor::Exporter, "/v1/readiness:check", request).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn case_waits_for_its_report_and_a_flood_in_it_holds_the_car() {
    let folder = TempFolder::fresh();
    let adapter = MockAdapter::start(Reply::pending(60)).await;
    let server = start_server(&folder, &adapter).await;

    let case = server.run(&sample_car()).await.case.unwrap();
    assert_eq!(case.state(), CaseState::Parked);
    assert_eq!(
        case.parked_because.unwrap().metadata["outcome"],
        "order_pending"
    );

    let token = server.token_of(Actor::Exporter, &sample_car().exporter.code);
    let session = Session::sign_in(&server.address, &token).await;
    let page = session
        .get(&format!("/console/cars/{}", case.case_id))
        .await;
    let page = page.text().await.unwrap();
    assert!(page.contains("is ordered and not ready yet"), "{page}");
    assert!(page.contains("report of Acme") && !page.contains("<Reports>"));

    let readiness = check_listing(&server).await;
    let sources = readiness["sources"].as_array().unwrap();
    let is_awaited = |source: &Value| {
        source["state"] == "STATE_UNREACHABLE" && source.to_string().contains("not ready yet")
    };
    assert!(sources.iter().any(is_awaited), "{sources:?}");

    adapter.set_reply(Reply::found(Report {
        damage: vec![Damage::Flood.into()],
        ..report_with_mileages(&[9_000, 19_000])
    }));
    let case = wait_for_decision(&server, &case.case_id).await;

    assert_ne!(case.state(), CaseState::Ready);
    assert!(
        list_rules(&case).contains(&"MAINTENANCE-FLOOD-REPAIR"),
        "{:?}",
        list_rules(&case)
    );
    assert_eq!(adapter.orders().len(), 1);
    server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn case_goes_on_soon_after_a_quota_was_raised() {
    let folder = TempFolder::fresh();
    let adapter = MockAdapter::start(Reply::Result(OrderResult::Refused(Refusal {
        reason: refusal::Reason::Quota.into(),
        retry_after_seconds: 40_000,
    })))
    .await;
    let server = start_server(&folder, &adapter).await;
    let case = server.run(&sample_car()).await.case.unwrap();
    assert_eq!(case.parked_because.unwrap().metadata["outcome"], "quota");

    adapter.set_reply(Reply::found(report_with_mileages(&[9_000, 19_000])));
    let case = wait_for_decision(&server, &case.case_id).await;

    assert_eq!(case.state(), CaseState::Ready);
    server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mileages_of_a_report_reach_the_check_of_the_odometer() {
    let folder = TempFolder::fresh();
    let report = report_with_mileages(&[50_000, 95_000, 140_000]);
    let adapter = MockAdapter::start(Reply::found(report)).await;
    let server = start_server(&folder, &adapter).await;

    let case = server.run(&sample_car()).await.case.unwrap();

    assert_eq!(case.state(), CaseState::NeedsInformation);
    assert!(list_rules(&case).contains(&"CN-MNT-2"));
    server.stop().await;
    folder.remove();
}

async fn certificate_names_its_provider_and_is_suspended_when_a_later_lookup_finds_a_flood() {
    let folder = TempFolder::fresh();
    let adapter = MockAdapter::start(Reply::Result(OrderResult::None(NoRecords {}))).await;
    let server = start_server(&folder, &adapter).await;
    let certificate = server.certify(&sample_car()).await;
    let verify = async || {
        let request = json!({"qrText": certificate.qr_text});
        post(
            &server,
            Actor::CustomsOfficer,
            "/v1/certificates:verify",
            request,
        )
        .await
    };

    let verified = verify().await.to_string();
    assert!(
        verified.contains("Acme <Reports> (commercial provider)"),
        "{verified}"
    );
    assert!(!verified.contains("national"), "{verified}");

    // Two days later the first report is old enough to be bought again, but no judgement buys it.
    server.clock.advance(time::Duration::days(2));
    adapter.set_reply(Reply::found(Report {
        damage: vec![Damage::Flood.into()],
        ..report_with_mileages(&[9_000, 19_000])
    }));
    assert_eq!(verify().await["verdict"], "VERDICT_VALID");
    assert_eq!(adapter.orders().len(), 1);

    let watch = server.request_as(Actor::Auditor, WatchCasesRequest::default());
    let mut events = server
        .clearance()
        .watch_cases(watch)
        .await
        .unwrap()
        .into_inner();
    let lookup = json!({"vin": VIN, "consent": owners_consent(), "purpose": "PURPOSE_SALE", "wait": "20s", "maxAge": "0s"});
    post(
        &server,
        Actor::Exporter,
        "/v1/maintenance/histories:lookup",
        lookup,
    )
    .await;
    let suspension =
        async { while events.message().await.unwrap().unwrap().kind != "CERTIFICATE_SUSPENDED" {} };
    tokio::time::timeout(std::time::Duration::from_mins(1), suspension)
        .await
        .unwrap();

    let verified = verify().await;
    assert_eq!(verified["decision"]["signal"], "SIGNAL_STOP");
    assert_eq!(list_findings(&verified), ["FLOOD REPAIR_RECORDS"]);
    let token = server.token_of(Actor::Exporter, &sample_car().exporter.code);
    let car = reqwest::Client::new()
        .get(format!(
            "{}/v1/cars/{}",
            server.address, certificate.certificate.case_id
        ))
        .bearer_auth(token)
        .send();
    let car: Value = car.await.unwrap().json().await.unwrap();
    assert_eq!(list_findings(&car), ["FLOOD REPAIR_RECORDS"]);
    assert_eq!(adapter.orders().len(), 2);
    server.stop().await;
    folder.remove();
}
