//! The sandbox: magic VINs force the documented result, and have no effect outside sandboxes.

use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::gateway::v1::sandbox_client::SandboxClient;
use tongguan_api::gateway::v1::source_state::State;
use tonic::Code;
use tonic_types::StatusExt as _;

use time::{Duration, OffsetDateTime};
use tongguan_rpc::Tasks;

use crate::events::with_token;
use crate::fakes::{FakePeers, TestEnv, VIN, test_env, test_env_on, text_body};
use crate::jobs::start_request;
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    sandbox_reset_restores_the_clock_and_revokes_api_keys,
}

fn request_as<M>(env: &TestEnv, tenant: &str, message: M) -> tonic::Request<M> {
    let grant = tongguan_access::Grant::new(tenant.parse().unwrap(), "dev")
        .scope("gateway.read")
        .scope("sandbox.read")
        .scope("sandbox.write");
    with_token(
        &format!("Bearer {}", env.access.mint_token(&grant)),
        message,
    )
}

/// Returns the state of each source for a VIN: registry, inspection, maintenance, rules.
async fn source_states(env: &TestEnv, tenant: &str, vin: &str) -> Vec<State> {
    let request = pb::CheckReadinessRequest {
        listing: Some(pb::Listing {
            vin: vin.into(),
            consent: Some(tongguan_api::maintenance::v1::Consent::default()),
            ..Default::default()
        }),
        markets: vec!["KE".into()],
        ..Default::default()
    };
    let ready = ExportReadinessClient::new(env.gateway.clone())
        .check_readiness(request_as(env, tenant, request))
        .await
        .unwrap()
        .into_inner();
    ready.sources.iter().map(pb::SourceState::state).collect()
}

#[tokio::test]
async fn special_test_vins_simulate_data_source_states_only_in_sandboxes() {
    let fakes = FakePeers {
        destinations: healthy_fakes().destinations,
        ..FakePeers::default()
    };
    let env = test_env(fakes).await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let list = client
        .list_magic_vins(request_as(&env, "sandbox-a", pb::ListMagicVinsRequest {}))
        .await
        .unwrap()
        .into_inner();

    let sources = |magic: &pb::MagicVin| {
        // Clearance forces the states of cases; the journeys in `tests/` check them.
        !["OUTCOME_", "ERROR_", "SLOW", "CASE_"]
            .iter()
            .any(|kind| magic.forces.starts_with(kind))
    };

    for magic in list.vins.into_iter().filter(sources) {
        let plain = source_states(&env, "acme", &magic.vin).await;
        let forced = source_states(&env, "sandbox-a", &magic.vin).await;
        let is_forced = |n: usize, state| forced[n] == state && plain[n] != state;
        let holds = match magic.forces.as_str() {
            "REGISTRY_DOWN" => is_forced(0, State::Unreachable),
            "INSPECTION_DOWN" => is_forced(1, State::Unreachable),
            "MAINTENANCE_UPSTREAM_DOWN" => is_forced(2, State::Unreachable),
            "RULES_DOWN" => is_forced(3, State::Unreachable),
            "EVERYTHING_DOWN" => (0..4).all(|n| forced[n] == State::Unreachable),
            "NO_RECORD" => is_forced(0, State::NoRecord) && forced[2] == State::NoRecord,
            _ => false,
        };
        assert!(holds, "{}: {plain:?} {forced:?}", magic.forces);
    }
}

#[tokio::test]
async fn special_test_vins_force_outcomes_and_errors_only_in_sandboxes() {
    use tongguan_api::destinations::v1::Outcome;
    let fakes = FakePeers {
        destinations: healthy_fakes().destinations,
        ..FakePeers::default()
    };
    let env = test_env(fakes).await;

    let check = async |tenant: &str, vin: &str| {
        let request = pb::CheckReadinessRequest {
            listing: Some(pb::Listing {
                vin: vin.into(),
                ..Default::default()
            }),
            markets: vec!["KE".into()],
            ..Default::default()
        };
        ExportReadinessClient::new(env.gateway.clone())
            .check_readiness(request_as(&env, tenant, request))
            .await
            .map(|answer| answer.into_inner().markets[0].outcome())
    };

    for (vin, outcome) in [
        ("000SANDB9R0000007", Outcome::Permitted),
        ("000SANDB0R0000008", Outcome::Conditional),
        ("000SANDB2R0000009", Outcome::Prohibited),
        ("000SANDB9R0000010", Outcome::Undetermined),
    ] {
        assert_eq!(check("sandbox-a", vin).await.unwrap(), outcome, "{vin}");
        let plain = check("acme", vin).await.unwrap();
        assert_eq!(plain, check("acme", VIN).await.unwrap());
    }

    let request = pb::CheckReadinessRequest {
        listing: Some(pb::Listing {
            // A VIN may be in lower case, as people type it.
            vin: "000sandb7r0000023".into(),
            ..Default::default()
        }),
        markets: vec!["KE".into()],
        ..Default::default()
    };
    let until = ExportReadinessClient::new(env.gateway.clone())
        .check_readiness(request_as(&env, "sandbox-a", request))
        .await;
    let until = until.unwrap().into_inner();
    let market = &until.markets[0];
    let last = tongguan_rpc::wire::partial_date(market.ship_by.as_ref().unwrap()).unwrap();
    assert_eq!(
        (market.outcome(), last.to_string(), &*market.ship_by_event),
        (Outcome::Permitted, "2026-04-01".to_owned(), "trip.arrival")
    );
    assert_eq!(until.answer.unwrap().markets[0].until, "2026-04-01");

    let mut client = SandboxClient::new(env.gateway.clone());
    let list = client.list_magic_vins(request_as(&env, "sandbox-a", pb::ListMagicVinsRequest {}));
    let mut forced = 0;
    for magic in list.await.unwrap().into_inner().vins {
        let Some(reason) = magic.forces.strip_prefix("ERROR_") else {
            continue;
        };
        let status = check("sandbox-a", &magic.vin).await.unwrap_err();
        assert_eq!(self::error_reason(&status), reason);
        let later = matches!(status.code(), Code::Unavailable | Code::ResourceExhausted);
        assert_eq!(status.get_details_retry_info().is_some(), later, "{reason}");
        assert!(check("acme", &magic.vin).await.is_ok());
        forced += 1;
    }
    assert!(forced >= 7, "what no caller can bring about by itself");
}

fn set_clock_request(instant: OffsetDateTime) -> pb::SetClockRequest {
    pb::SetClockRequest {
        time: Some(tongguan_rpc::wire::timestamp(instant)),
        ..Default::default()
    }
}

#[tokio::test]
async fn sandbox_clock_moves_only_forwards_and_only_for_its_tenant() {
    let env = test_env(FakePeers {
        destinations: healthy_fakes().destinations,
        ..FakePeers::default()
    })
    .await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let later = env.clock.now() + Duration::days(181);
    let shown = client
        .set_clock(request_as(&env, "sandbox-a", set_clock_request(later)))
        .await;
    let shown = shown.unwrap().into_inner().time.unwrap();
    assert_eq!(tongguan_rpc::wire::instant(&shown), Some(later));

    let assumed = async |tenant: &str| {
        let request = pb::CheckReadinessRequest {
            listing: Some(pb::Listing {
                vin: VIN.into(),
                ..Default::default()
            }),
            ..Default::default()
        };
        let mut client = ExportReadinessClient::new(env.gateway.clone());
        let answer = client
            .check_readiness(request_as(&env, tenant, request))
            .await;
        answer.unwrap().into_inner().assumptions.join("; ")
    };
    assert!(assumed("sandbox-a").await.contains("2026-08-30"));
    assert!(assumed("sandbox-b").await.contains("2026-03-02"));
    assert!(assumed("acme").await.contains("2026-03-02"));

    let earlier = env.clock.now() + Duration::days(180);
    let refused = client
        .set_clock(request_as(&env, "sandbox-a", set_clock_request(earlier)))
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "CLOCK_WENT_BACK");
    let too_far = env.clock.now() + Duration::days(366 * 11);
    let refused = client
        .set_clock(request_as(&env, "sandbox-a", set_clock_request(too_far)))
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "INVALID_FIELDS");

    client
        .reset(request_as(&env, "sandbox-a", pb::ResetRequest::default()))
        .await
        .unwrap();
    assert!(assumed("sandbox-a").await.contains("2026-03-02"));
}

#[tokio::test]
async fn repeated_set_clock_and_reset_requests_change_nothing() {
    let env = test_env(FakePeers::default()).await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let mut keyed_request = set_clock_request(env.clock.now() + Duration::days(30));
    keyed_request.request_id = "move-1".into();
    let first = client
        .set_clock(request_as(&env, "sandbox-a", keyed_request.clone()))
        .await;
    let first = first.unwrap().into_inner();

    env.clock.advance(Duration::seconds(5));
    let further = set_clock_request(env.clock.now() + Duration::days(60));
    client
        .set_clock(request_as(&env, "sandbox-a", further))
        .await
        .unwrap();

    let repeated = client
        .set_clock(request_as(&env, "sandbox-a", keyed_request))
        .await;
    assert_eq!(repeated.unwrap().into_inner(), first);
    let sandbox = "sandbox-a".parse().unwrap();
    assert_eq!(env.access.shift(&sandbox).duration(), Duration::days(60));

    let reset = pb::ResetRequest {
        request_id: "reset-1".into(),
    };
    for days in [0, 30] {
        client
            .reset(request_as(&env, "sandbox-a", reset.clone()))
            .await
            .unwrap();
        let shown = env.access.shift(&sandbox).duration();
        assert_eq!(shown, Duration::days(days), "a repeat resets nothing");
        let later = set_clock_request(env.clock.now() + Duration::days(30));
        client
            .set_clock(request_as(&env, "sandbox-a", later))
            .await
            .unwrap();
    }
}

/// A production tenant cannot use the sandbox's clock, keys or lists.
#[tokio::test]
async fn sandbox_methods_are_refused_to_production_tenants() {
    let env = test_env(FakePeers::default()).await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let far = set_clock_request(env.clock.now() + Duration::days(400));

    let answers = [
        client.set_clock(request_as(&env, "acme", far)).await.err(),
        client
            .reset(request_as(&env, "acme", pb::ResetRequest::default()))
            .await
            .err(),
        client
            .list_magic_vins(request_as(&env, "acme", pb::ListMagicVinsRequest {}))
            .await
            .err(),
        client
            .create_api_key(request_as(&env, "acme", pb::CreateApiKeyRequest::default()))
            .await
            .err(),
        client
            .list_api_keys(request_as(&env, "acme", pb::ListApiKeysRequest {}))
            .await
            .err(),
        client
            .revoke_api_key(request_as(&env, "acme", pb::RevokeApiKeyRequest::default()))
            .await
            .err(),
    ];

    for status in answers {
        let status = status.unwrap();
        assert_eq!(status.code(), Code::PermissionDenied);
        assert_eq!(error_reason(&status), "NOT_A_SANDBOX");
    }
    assert!(env.access.shifts().is_empty());
}

/// If a tenant moves its clock in one process, another process on the same database follows.
#[tokio::test]
async fn sandbox_clock_set_on_one_replica_is_seen_by_another() {
    let database = tongguan_testkit::databases::sqlite(&tongguan_gateway::migrations()).await;
    let tasks = Tasks::new();
    let first = test_env_on(FakePeers::default(), database.clone(), &tasks).await;
    let later = first.clock.now() + Duration::days(61);
    SandboxClient::new(first.gateway.clone())
        .set_clock(request_as(&first, "sandbox-a", set_clock_request(later)))
        .await
        .unwrap();

    let second = test_env_on(FakePeers::default(), database, &tasks).await;
    let sandbox = "sandbox-a".parse().unwrap();
    assert_eq!(second.access.shift(&sandbox).duration(), Duration::days(61));
}

fn as_exporter<M>(env: &TestEnv, message: M) -> tonic::Request<M> {
    let grant = tongguan_access::Grant::new("sandbox-a".parse().unwrap(), "dev")
        .role(tongguan_access::Role::Exporter);
    with_token(
        &format!("Bearer {}", env.access.mint_token(&grant)),
        message,
    )
}

/// A job runs in the background, where no call brings the clock of the sandbox.
#[tokio::test]
async fn readiness_job_uses_the_clock_of_its_sandbox() {
    let database = tongguan_testkit::databases::sqlite(&tongguan_gateway::migrations()).await;
    let env = test_env_on(healthy_fakes(), database.clone(), &Tasks::new()).await;
    let later = set_clock_request(env.clock.now() + Duration::days(181));
    SandboxClient::new(env.gateway.clone())
        .set_clock(request_as(&env, "sandbox-a", later))
        .await
        .unwrap();

    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let car = pb::Listing {
        vin: VIN.into(),
        ..Default::default()
    };
    let request = start_request(vec![car], false);
    let started = client.start_readiness_job(as_exporter(&env, request));
    let request = pb::ReadReadinessResultsRequest {
        job: started.await.unwrap().into_inner().result,
        ..Default::default()
    };
    let row = loop {
        let rows = client.read_readiness_results(as_exporter(&env, request.clone()));
        let mut rows = rows.await.unwrap().into_inner();
        if let Some(row) = rows.message().await.unwrap() {
            break row;
        }
        tokio::task::yield_now().await;
    };
    let assumed = row.readiness.unwrap().assumptions.join("; ");
    assert!(assumed.contains("2026-08-30"), "{assumed}");
}

fn create_key_request(role: &str) -> pb::CreateApiKeyRequest {
    pb::CreateApiKeyRequest {
        label: "ci".into(),
        roles: vec![role.into()],
        ..Default::default()
    }
}

async fn sandbox_reset_restores_the_clock_and_revokes_api_keys(
    database: tongguan_storage::Database,
) {
    let env = test_env_on(FakePeers::default(), database, &Tasks::new()).await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let created = client
        .create_api_key(as_exporter(&env, create_key_request("exporter")))
        .await;
    let key = created.unwrap().into_inner().secret;

    let later = env.clock.now() + Duration::days(90);
    client
        .set_clock(request_as(&env, "sandbox-a", set_clock_request(later)))
        .await
        .unwrap();
    assert_eq!(status_with_key(&env, &key).await, 200);

    client
        .reset(request_as(&env, "sandbox-a", pb::ResetRequest::default()))
        .await
        .unwrap();
    assert!(env.access.shifts().is_empty());
    // The gateway caches a key for ten seconds.
    env.clock.advance(Duration::seconds(11));
    assert_eq!(status_with_key(&env, &key).await, 401);
}

async fn status_with_key(env: &TestEnv, key: &str) -> u16 {
    let request = http::Request::get("/v1/sandbox/magicVins")
        .header("authorization", format!("Bearer {key}"))
        .body(text_body(""))
        .unwrap();
    env.send(request).await.status().as_u16()
}

#[tokio::test]
async fn api_key_works_until_it_is_revoked() {
    let env = test_env(FakePeers::default()).await;
    let mut client = SandboxClient::new(env.gateway.clone());
    let exporter = |message| as_exporter(&env, message);
    let more = client
        .create_api_key(exporter(create_key_request("operator")))
        .await;
    assert_eq!(more.unwrap_err().code(), Code::PermissionDenied);

    let keyed_request = || pb::CreateApiKeyRequest {
        request_id: "k-1".into(),
        ..create_key_request("exporter")
    };
    let created = client.create_api_key(exporter(keyed_request())).await;
    let created = created.unwrap().into_inner();
    assert!(created.secret.starts_with("tgk_"));
    let repeated = client
        .create_api_key(exporter(keyed_request()))
        .await
        .unwrap();
    assert_eq!(repeated.into_inner(), created, "an answer that was lost");

    let changed = pb::CreateApiKeyRequest {
        label: "another".into(),
        ..keyed_request()
    };
    let changed = client.create_api_key(exporter(changed)).await;
    assert_eq!(
        error_reason(&changed.unwrap_err()),
        "IDEMPOTENCY_KEY_REUSED"
    );

    assert_eq!(status_with_key(&env, &created.secret).await, 200);
    let mut altered_secret = created.secret.clone();
    let last = altered_secret.pop().unwrap();
    altered_secret.push(if last == 'A' { 'B' } else { 'A' });
    assert_eq!(status_with_key(&env, &altered_secret).await, 401);
    assert_eq!(status_with_key(&env, "tgk_nonsense").await, 401);

    let listed = client
        .list_api_keys(request_as(&env, "sandbox-a", pb::ListApiKeysRequest {}))
        .await;
    let listed = listed.unwrap().into_inner().keys;
    assert_eq!(listed.len(), 1);
    assert_eq!(listed[0].secret, "", "shown once and never again");

    let elsewhere = pb::RevokeApiKeyRequest {
        key: created.key.clone(),
    };
    let other = client
        .revoke_api_key(request_as(&env, "sandbox-b", elsewhere.clone()))
        .await;
    assert_eq!(other.unwrap_err().code(), Code::NotFound);

    client
        .revoke_api_key(request_as(&env, "sandbox-a", elsewhere))
        .await
        .unwrap();
    // The gateway caches a key for ten seconds.
    env.clock.advance(Duration::seconds(11));
    assert_eq!(status_with_key(&env, &created.secret).await, 401);
}

fn error_reason(status: &tonic::Status) -> String {
    status.get_details_error_info().unwrap().reason
}
