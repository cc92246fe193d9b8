//! The event log: fed without gaps or repeats, chained, masked, and watched as it grows.

use std::sync::{Arc, Mutex};

use aws_lc_rs::digest::{SHA256, digest};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::events_client::EventsClient;
use tongguan_api::registry::v1 as registry;
use tongguan_rpc::{Channel, Tasks};
use tongguan_storage::Database;
use tongguan_vocabulary::Tenant;
use tonic::Code;
use tonic_types::StatusExt as _;

use crate::fakes::{FakePeers, FakeService, TestEnv, VIN, test_env_on};

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    event_log_stores_each_clearance_and_registry_event_once_in_one_hash_chain,
    copying_of_events_resumes_after_a_restart_and_skips_duplicates,
    reader_without_registry_scope_sees_no_vin,
    watch_streams_new_events_of_the_requested_kinds,
    tenants_have_separate_event_logs,
    invalid_list_events_request_reports_every_invalid_field,
    cursor_beyond_the_newest_event_is_out_of_range,
    cursor_with_the_hash_of_another_event_is_out_of_range,
    cursor_of_a_lost_event_is_out_of_range_also_after_the_log_has_grown,
}

/// The fixed time of every gateway under test: noon, in seconds since 1970.
pub(crate) const NOON: i64 = 1_772_424_000;

/// Events that the fake streams have sent so far; a token is the number of events before it.
#[derive(Clone, Default)]
pub(crate) struct FakeStreams(Arc<Mutex<(Vec<clearance::CaseEvent>, Vec<registry::VehicleEvent>)>>);

impl FakeStreams {
    pub(crate) fn push_case_event(&self, kind: &str) {
        self.push_case_event_at(kind, NOON);
    }

    /// Like [`Self::push_case_event`], recorded at this number of seconds since 1970.
    pub(crate) fn push_case_event_at(&self, kind: &str, seconds: i64) {
        let cases = &mut self.0.lock().unwrap().0;
        let number = cases.len() as u64 + 1;
        cases.push(clearance::CaseEvent {
            case_id: "018e-case".into(),
            version: number,
            kind: kind.into(),
            actor: "zhang.san".into(),
            reason: "a person's words".into(),
            record_time: Some(pbjson_types::Timestamp {
                seconds,
                nanos: 120_000,
            }),
            resume_token: number.to_string(),
            reference: format!("ad {number}"),
            ..Default::default()
        });
    }

    /// Opens a case of an exporter, with the exporter's code as its id.
    pub(crate) fn open_case_of(&self, exporter: &str) {
        self.push_case_event("OPENED");
        let cases = &mut self.0.lock().unwrap().0;
        let case = cases.last_mut().unwrap();
        case.case_id = exporter.into();
        case.exporter = exporter.into();
    }

    pub(crate) fn push_vehicle_event(&self, kind: &str) {
        let vehicles = &mut self.0.lock().unwrap().1;
        let number = vehicles.len() as u64 + 1;
        vehicles.push(registry::VehicleEvent {
            vin: VIN.into(),
            version: number,
            kind: kind.into(),
            actor: "li.si".into(),
            change_json: r#"{"owner":"wang.wu"}"#.into(),
            record_time: Some(pbjson_types::Timestamp {
                seconds: NOON,
                nanos: 0,
            }),
            resume_token: number.to_string(),
            ..Default::default()
        });
    }

    /// Returns a tenant's events: for acme all events, for any other tenant one case of its own.
    fn for_tenant(&self, tenant: &Tenant) -> Self {
        if tenant.as_str() == "acme" {
            return self.clone();
        }
        let own = Self::default();
        own.push_case_event("OPENED");
        own
    }

    /// Returns peers whose streams send each tenant its events after the token, at most `batch` at once, and then end.
    pub(crate) fn peers_with_events(&self, batch: usize) -> FakePeers {
        let cases = self.clone();
        let vehicles = self.clone();
        let position = |token: &str| token.parse::<usize>().unwrap_or(0);

        FakePeers {
            clearance: FakeService::default().streams_on(
                "WatchCases",
                move |tenant, request: clearance::WatchCasesRequest| {
                    let streams = cases.for_tenant(tenant);
                    let streams = streams.0.lock().unwrap();
                    let rest = streams.0.iter().skip(position(&request.resume_token));
                    rest.take(batch).cloned().collect()
                },
            ),
            registry: FakeService::default().streams_on(
                "WatchVehicles",
                move |tenant, request: registry::WatchVehiclesRequest| {
                    let streams = vehicles.for_tenant(tenant);
                    let streams = streams.0.lock().unwrap();
                    let rest = streams.1.iter().skip(position(&request.resume_token));
                    rest.take(batch).cloned().collect()
                },
            ),
            ..FakePeers::default()
        }
    }

    /// Returns peers whose stream of cases ignores its tokens and sends all events again.
    pub(crate) fn fakes_that_ignore_tokens(&self) -> FakePeers {
        let streams = self.clone();
        let all_cases =
            move |_: &Tenant, _: clearance::WatchCasesRequest| streams.0.lock().unwrap().0.clone();
        FakePeers {
            clearance: FakeService::default().streams_on("WatchCases", all_cases),
            ..self.peers_with_events(9)
        }
    }
}

pub(crate) fn events_client(env: &TestEnv) -> EventsClient<Channel> {
    EventsClient::new(env.gateway.clone())
}

pub(crate) fn with_token<M>(token: &str, message: M) -> tonic::Request<M> {
    let mut request = tonic::Request::new(message);
    request
        .metadata_mut()
        .insert("authorization", token.parse().unwrap());
    request
}

fn request_with_scopes<M>(env: &TestEnv, scopes: &[&str], message: M) -> tonic::Request<M> {
    with_token(&env.token(scopes), message)
}

pub(crate) async fn list_events(env: &TestEnv, token: &str, after: u64) -> pb::ListEventsResponse {
    let request = pb::ListEventsRequest {
        after,
        ..Default::default()
    };
    events_client(env)
        .list_events(with_token(token, request))
        .await
        .unwrap()
        .into_inner()
}

/// Waits until acme's log has `count` events.
pub(crate) async fn wait_for_events(env: &TestEnv, count: usize) -> Vec<pb::Event> {
    wait_for_events_as(env, &env.token(&["gateway.read", "registry.read"]), count).await
}

async fn wait_for_events_as(env: &TestEnv, token: &str, count: usize) -> Vec<pb::Event> {
    loop {
        let page = list_events(env, token, 0).await;
        if page.events.len() >= count {
            return page.events;
        }
        tokio::task::yield_now().await;
    }
}

/// Computes the hash of an event that arrived by gRPC.
pub(crate) fn recompute_hash(event: &pb::Event) -> String {
    let mut json = serde_json::to_value(event).unwrap();
    // The gateway writes times this way in JSON.
    json["recordTime"] = json["recordTime"]
        .as_str()
        .unwrap()
        .replace("+00:00", "Z")
        .into();
    hash_event_json(&json)
}

/// Computes the hash as the API describes it, from the fields that a reader gets.
pub(crate) fn hash_event_json(json: &serde_json::Value) -> String {
    let text = |name: &str| json[name].as_str().unwrap();
    let mut fields: Vec<String> = json["data"]
        .as_object()
        .unwrap()
        .iter()
        .map(|(name, value)| match value.as_f64() {
            Some(number) => format!("{name:?}:{number}"),
            None => format!("{name:?}:{value}"),
        })
        .collect();
    fields.sort();

    let hashed = format!(
        "{}\n{}\n{}\n{}\n{}\n{}\n{{{}}}\n",
        text("previousSha256"),
        text("sequence"),
        text("id"),
        text("kind"),
        text("subject"),
        text("recordTime"),
        fields.join(",")
    );
    hex::encode(digest(&SHA256, hashed.as_bytes()))
}

async fn event_log_stores_each_clearance_and_registry_event_once_in_one_hash_chain(
    database: Database,
) {
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED"] {
        streams.push_case_event(kind);
        streams.push_vehicle_event(kind);
    }
    let env = test_env_on(streams.peers_with_events(2), database, &Tasks::new()).await;

    let events = wait_for_events(&env, 6).await;

    assert_eq!(events.len(), 6);
    let mut previous = "0".repeat(64);
    for (number, event) in events.iter().enumerate() {
        assert_eq!(event.sequence, number as u64 + 1);
        assert_eq!(event.previous_sha256, previous);
        assert_eq!(recompute_hash(event), event.sha256, "{event:?}");
        previous.clone_from(&event.sha256);
    }

    let kinds = |prefix: &str| -> Vec<&str> {
        let kinds = events.iter().map(|event| event.kind.as_str());
        kinds.filter(|kind| kind.starts_with(prefix)).collect()
    };
    assert_eq!(
        kinds("case."),
        ["case.opened", "case.submitted", "case.decided"]
    );
    assert_eq!(kinds("vehicle.").len(), 3);
    let opened = events.iter().find(|event| event.kind == "case.opened");
    let data = serde_json::to_value(opened.unwrap().data.as_ref().unwrap()).unwrap();
    assert_eq!(data["reference"], "ad 1");

    let text = serde_json::to_string(&events).unwrap();
    for personal in ["zhang.san", "li.si", "wang.wu", "a person's words"] {
        assert!(!text.contains(personal), "{personal} is in {text}");
    }

    let rest = list_events(&env, &env.token(&["gateway.read"]), 4).await;
    assert_eq!(
        (rest.events.len(), rest.next_after, rest.more),
        (2, 6, false)
    );
}

async fn copying_of_events_resumes_after_a_restart_and_skips_duplicates(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    let tasks = Tasks::new();
    let before = test_env_on(streams.peers_with_events(9), database.clone(), &tasks).await;
    let first = wait_for_events(&before, 1).await;
    tasks.stop().await;

    streams.push_case_event("SUBMITTED");
    let after = test_env_on(streams.fakes_that_ignore_tokens(), database, &Tasks::new()).await;
    let events = wait_for_events(&after, 2).await;

    assert_eq!(events.len(), 2);
    assert_eq!(events[0], first[0], "the first event stayed as it was");
    assert_eq!(events[1].previous_sha256, events[0].sha256);
}

async fn reader_without_registry_scope_sees_no_vin(database: Database) {
    let streams = FakeStreams::default();
    streams.push_vehicle_event("REGISTERED");
    let env = test_env_on(streams.peers_with_events(9), database, &Tasks::new()).await;

    let full = wait_for_events(&env, 1).await;
    assert_eq!(full[0].subject, format!("vehicles/{VIN}"));

    let masked = list_events(&env, &env.token(&["gateway.read"]), 0).await;
    assert!(!format!("{masked:?}").contains(VIN));
    assert_eq!(masked.events[0].sha256, full[0].sha256);
}

async fn watch_streams_new_events_of_the_requested_kinds(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    streams.push_vehicle_event("REGISTERED");
    let env = test_env_on(streams.peers_with_events(9), database, &Tasks::new()).await;

    let request = pb::WatchEventsRequest {
        after: 0,
        kind_prefix: "case.".into(),
        ..Default::default()
    };
    let mut events = events_client(&env)
        .watch_events(request_with_scopes(&env, &["gateway.read"], request))
        .await
        .unwrap()
        .into_inner();

    assert_eq!(events.message().await.unwrap().unwrap().kind, "case.opened");

    streams.push_vehicle_event("TRANSFERRED");
    streams.push_case_event("SUBMITTED");
    assert_eq!(
        events.message().await.unwrap().unwrap().kind,
        "case.submitted"
    );
}

async fn invalid_list_events_request_reports_every_invalid_field(database: Database) {
    let env = test_env_on(FakePeers::default(), database, &Tasks::new()).await;
    let invalid = pb::ListEventsRequest {
        page_size: -1,
        kind_prefix: "x".repeat(101),
        ..Default::default()
    };

    let status = events_client(&env)
        .list_events(request_with_scopes(&env, &["gateway.read"], invalid))
        .await
        .unwrap_err();

    assert_eq!(status.code(), Code::InvalidArgument);
    let violations = status.get_details_bad_request().unwrap().field_violations;
    assert_eq!(violations.len(), 2);
}

async fn tenants_have_separate_event_logs(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    streams.push_case_event("SUBMITTED");
    streams.push_vehicle_event("REGISTERED");
    let env = test_env_on(
        streams.peers_with_events(9),
        database.clone(),
        &Tasks::new(),
    )
    .await;

    let acmes = wait_for_events(&env, 3).await;
    let grant = tongguan_access::Grant::new("other".parse().unwrap(), "eve").scope("gateway.read");
    let token = format!("Bearer {}", env.access.mint_token(&grant));
    let others = wait_for_events_as(&env, &token, 1).await;

    assert_eq!(
        others.len(),
        1,
        "the other tenant's own case and nothing else"
    );
    let beginning = "0".repeat(64);
    assert_eq!(others[0].previous_sha256, beginning);
    assert_eq!(
        wait_for_events(&env, 3).await,
        acmes,
        "and acme's log is as it was"
    );
}

async fn cursor_with_the_hash_of_another_event_is_out_of_range(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    streams.push_case_event("SUBMITTED");
    let env = test_env_on(streams.peers_with_events(9), database, &Tasks::new()).await;
    wait_for_events(&env, 2).await;
    let page = list_events(&env, &env.token(&["gateway.read"]), 0).await;
    let [first, second] = [0, 1].map(|index| page.events[index].sha256.as_str());

    // The cursor of a filtered page passes events that its reader has never seen.
    let (_, filtered) = env.json("GET", "/v1/events?kindPrefix=vehicle.", "").await;
    assert_eq!(filtered["nextAfterSha256"], second);

    for (after, sha256, expected) in [
        (1, first, 200),
        (2, second, 200),
        (1, second, 400),
        (2, first, 400),
    ] {
        let (code, answer) = env
            .json(
                "GET",
                &format!("/v1/events?after={after}&afterSha256={sha256}"),
                "",
            )
            .await;
        assert_eq!(code, expected, "{answer}");
    }
}

async fn cursor_of_a_lost_event_is_out_of_range_also_after_the_log_has_grown(database: Database) {
    use tongguan_runtime::Service as _;

    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    let noon = time::OffsetDateTime::from_unix_timestamp(NOON).unwrap();
    let env = test_env_on(
        streams.peers_with_events(9),
        database.clone(),
        &Tasks::new(),
    )
    .await;
    wait_for_events(&env, 1).await;

    let service = tongguan_gateway::Config::default();
    service.skip_lost_numbers(&database, noon).await.unwrap();
    streams.push_case_event("SUBMITTED");
    streams.push_case_event("WITHDRAWN");
    wait_for_events(&env, 3).await;

    let (code, refusal) = env.json("GET", "/v1/events?after=2", "").await;
    assert_eq!(code, 400, "{refusal}");
    assert_eq!(refusal["details"][0]["metadata"]["newest_cursor"], "1");
    let token = env.token(&["gateway.read"]);
    let missed = list_events(&env, &token, 1).await.events;
    assert_eq!(missed.len(), 2);
    assert_eq!(
        list_events(&env, &token, missed[0].sequence).await.events,
        missed[1..]
    );
}

async fn cursor_beyond_the_newest_event_is_out_of_range(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    let env = test_env_on(streams.peers_with_events(9), database, &Tasks::new()).await;
    wait_for_events(&env, 1).await;
    let token = env.token(&["gateway.read"]);
    assert_eq!(list_events(&env, &token, 1).await.next_after, 1);

    let ahead = pb::WatchEventsRequest {
        after: 2,
        ..Default::default()
    };
    let watched = events_client(&env)
        .watch_events(with_token(&token, ahead))
        .await;
    let status = watched.unwrap_err();

    assert_eq!(status.code(), Code::OutOfRange, "{status:?}");
    let info = status.get_details_error_info().unwrap();
    assert_eq!(info.metadata["newest_cursor"], "1");

    let (code, answer) = env.json("GET", "/v1/events?after=2", "").await;
    assert_eq!(code, 400, "{answer}");
    assert_eq!(answer["details"][0]["metadata"]["newest_cursor"], "1");
}
