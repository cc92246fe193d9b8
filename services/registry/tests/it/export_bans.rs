//! The register of bars, the reach of authorities, and who wrote a value.

use tongguan_access::{Grant, Role};
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::bar::{Kind, Origin};
use tongguan_registry::Config;
use tongguan_storage::{Database, execute};
use tongguan_testkit::on_every_database;
use tonic::{Request, Status};
use tonic_types::StatusExt;

use crate::test_env::{TestEnv, date, notice_codes, sample_car, vin};

on_every_database! { tongguan_registry::migrations();
    theft_in_one_tenant_shows_in_another_without_naming_it,
    police_status_from_an_authority_reaches_every_tenant_and_only_an_authority_lifts_it,
    authority_seizes_a_vin_that_nobody_has_registered,
    authority_mortgage_raises_an_alarm_in_a_later_tenant_until_it_is_lifted,
    authority_status_raises_an_alarm_in_a_later_tenant_until_it_is_lifted,
    bans_recorded_by_services_are_idempotent_and_lifted_only_by_their_tenant,
    theft_after_export_is_recorded_on_the_deregistered_vehicle,
    backfill_creates_bans_for_vehicles_of_an_earlier_release,
    correction_keeps_the_earlier_value_and_its_author,
    external_register_bans_a_vehicle_in_every_tenant,
    title_number_of_a_stolen_car_raises_an_alarm_on_another_vin_until_the_ban_is_lifted,
}

fn officer_request<M>(env: &TestEnv, tenant: &str, message: M) -> Request<M> {
    let grant = Grant::new(tenant.parse().unwrap(), "officer").role(Role::LicenceOfficer);
    env.authorise(&grant, message)
}

pub(crate) async fn register_in(env: &TestEnv, tenant: &str, details: pb::VehicleDetails) {
    let message = pb::RegisterVehicleRequest {
        vehicle: Some(details),
        ..Default::default()
    };
    let request = env.request_in(tenant, message);
    env.client.clone().register_vehicle(request).await.unwrap();
}

pub(crate) async fn read_in(env: &TestEnv, tenant: &str, vin: &str) -> pb::Vehicle {
    let message = pb::GetVehicleRequest {
        vin: vin.into(),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .get_vehicle(officer_request(env, tenant, message))
        .await;
    response.unwrap().into_inner()
}

async fn record_status(env: &TestEnv, tenant: &str, letter: &str) -> Result<pb::Vehicle, Status> {
    let message = pb::RecordStatusRequest {
        request_id: format!("status-{letter}"),
        vin: vin(1),
        letters: vec![letter.into()],
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .record_status(officer_request(env, tenant, message))
        .await?;
    Ok(response.into_inner())
}

fn ban_summaries(vehicle: &pb::Vehicle) -> Vec<(Kind, Origin)> {
    vehicle
        .bars
        .iter()
        .map(|bar| (bar.kind(), bar.origin()))
        .collect()
}

fn error_reason<T>(result: Result<T, Status>) -> String {
    result
        .err()
        .unwrap()
        .get_details_error_info()
        .unwrap()
        .reason
}

async fn theft_in_one_tenant_shows_in_another_without_naming_it(db: Database) {
    let env = TestEnv::start(db).await;
    for tenant in ["acme", "first", "sandbox-a"] {
        register_in(&env, tenant, sample_car(&vin(1))).await;
    }

    let own = record_status(&env, "first", "C").await.unwrap();

    let other = env.get_vehicle(&vin(1)).await;
    assert_eq!(ban_summaries(&own), [(Kind::Stolen, Origin::OwnTenant)]);
    assert_eq!(
        ban_summaries(&other),
        [(Kind::Stolen, Origin::AnotherTenant)]
    );
    assert_eq!([&other.bars[0].tenant, &other.bars[0].reference], ["", ""]);
    assert_eq!(other.prohibitions, [], "a rival's word bans nothing");
    assert_eq!(
        ban_summaries(&read_in(&env, "sandbox-a", &vin(1)).await),
        []
    );

    record_status(&env, "first", "A").await.unwrap();

    assert_eq!(ban_summaries(&env.get_vehicle(&vin(1)).await), []);
    assert_eq!(
        env.event_kinds(&vin(1)).await,
        ["REGISTERED", "BAR_ENTERED", "BAR_LIFTED"]
    );
}

async fn police_status_from_an_authority_reaches_every_tenant_and_only_an_authority_lifts_it(
    db: Database,
) {
    let env = TestEnv::start(db).await;
    for tenant in ["acme", "second"] {
        register_in(&env, tenant, sample_car(&vin(1))).await;
    }

    let before = read_in(&env, "commerce", &vin(1)).await;
    let marked = record_status(&env, "commerce", "C").await.unwrap();

    assert_eq!(before.tenants, ["acme", "second"]);
    assert_eq!(record_status(&env, "commerce", "C").await.unwrap(), marked);
    for tenant in ["acme", "second"] {
        let vehicle = read_in(&env, tenant, &vin(1)).await;
        assert_eq!(vehicle.status_letters, ["C"]);
        assert_eq!(ban_summaries(&vehicle), [(Kind::Stolen, Origin::Authority)]);
        assert_eq!(
            error_reason(record_status(&env, tenant, "A").await),
            "RECORDED_BY_AUTHORITY"
        );
    }

    let request = env.request(pb::ListVehicleVisitsRequest::default());
    let visits = env
        .client
        .clone()
        .list_vehicle_visits(request)
        .await
        .unwrap()
        .into_inner()
        .visits;
    let calls: Vec<_> = visits
        .iter()
        .map(|visit| (visit.method.as_str(), visit.write))
        .collect();
    assert_eq!(calls, [("GetVehicle", false), ("RecordStatus", true)]);

    record_status(&env, "commerce", "A").await.unwrap();
    assert_eq!(ban_summaries(&env.get_vehicle(&vin(1)).await), []);
}

async fn is_restricted_elsewhere(env: &TestEnv, tenant: &str) -> bool {
    let vehicle = read_in(env, tenant, &vin(1)).await;
    notice_codes(&vehicle).contains(&("RESTRICTED_ELSEWHERE", true))
}

async fn authority_mortgage_raises_an_alarm_in_a_later_tenant_until_it_is_lifted(db: Database) {
    let env = TestEnv::start(db).await;
    let mut client = env.client.clone();
    register_in(&env, "acme", sample_car(&vin(1))).await;
    let mortgage = pb::RecordEncumbranceRequest {
        vin: vin(1),
        encumbrance: Some(pb::Encumbrance {
            kind: pb::encumbrance::Kind::Mortgage.into(),
            legal_basis: "contract 7".into(),
            holder: "某某银行".into(),
            since: Some(date(2026, 1, 5)),
            ..Default::default()
        }),
        ..Default::default()
    };
    let mortgaged = client
        .record_encumbrance(officer_request(&env, "commerce", mortgage))
        .await;

    register_in(&env, "shell", sample_car(&vin(1))).await;

    assert!(is_restricted_elsewhere(&env, "shell").await);
    assert!(!is_restricted_elsewhere(&env, "acme").await);

    let lift = pb::LiftEncumbranceRequest {
        vin: vin(1),
        encumbrance: mortgaged.unwrap().into_inner().encumbrances[0].id.clone(),
        date: Some(date(2026, 3, 1)),
        ..Default::default()
    };
    client
        .lift_encumbrance(officer_request(&env, "commerce", lift))
        .await
        .unwrap();
    assert!(!is_restricted_elsewhere(&env, "shell").await);
}

async fn authority_status_raises_an_alarm_in_a_later_tenant_until_it_is_lifted(db: Database) {
    let env = TestEnv::start(db).await;
    register_in(&env, "acme", sample_car(&vin(1))).await;
    record_status(&env, "commerce", "O").await.unwrap();

    register_in(&env, "shell", sample_car(&vin(1))).await;

    assert!(is_restricted_elsewhere(&env, "shell").await);

    record_status(&env, "commerce", "A").await.unwrap();
    assert!(!is_restricted_elsewhere(&env, "shell").await);
}

async fn authority_seizes_a_vin_that_nobody_has_registered(db: Database) {
    let env = TestEnv::start(db).await;
    let mut client = env.client.clone();
    let seizure = pb::RecordEncumbranceRequest {
        vin: vin(1),
        encumbrance: Some(pb::Encumbrance {
            kind: pb::encumbrance::Kind::Seizure.into(),
            legal_basis: "order 7".into(),
            since: Some(date(2026, 1, 5)),
            ..Default::default()
        }),
        ..Default::default()
    };

    let seized = client
        .record_encumbrance(officer_request(&env, "customs", seizure))
        .await;
    let registered = env.register(&vin(1)).await;

    assert_eq!(
        ban_summaries(&registered),
        [(Kind::Seized, Origin::Authority)]
    );
    assert_eq!(registered.prohibitions[0].number, 3);

    let lift = pb::LiftEncumbranceRequest {
        vin: vin(1),
        encumbrance: seized.unwrap().into_inner().bars[0].reference.clone(),
        date: Some(date(2026, 3, 1)),
        ..Default::default()
    };
    client
        .lift_encumbrance(officer_request(&env, "customs", lift))
        .await
        .unwrap();
    assert_eq!(env.get_vehicle(&vin(1)).await.prohibitions, []);
    assert_eq!(env.event_kinds(&vin(1)).await, ["REGISTERED", "BAR_LIFTED"]);
}

async fn bans_recorded_by_services_are_idempotent_and_lifted_only_by_their_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(&vin(1)).await;
    let record = async |tenant: &str, lifted: bool| {
        let state = pb::BarState {
            vin: vin(1),
            kind: Kind::FailedInspection.into(),
            lifted,
            ..Default::default()
        };
        let message = pb::RecordBarsRequest { bars: vec![state] };
        let request = env.request_with_scopes(tenant, &["registry.peer"], message);
        env.client
            .clone()
            .record_bars(request)
            .await
            .unwrap()
            .into_inner()
            .changed
    };

    assert_eq!(record("first", false).await, 1);
    assert_eq!(record("first", false).await, 0);
    assert_eq!(record("acme", true).await, 0);

    let lift = pb::LiftBarRequest {
        vin: vin(1),
        kind: Kind::FailedInspection.into(),
        reason: "repaired and tested".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let own_officer = client
        .lift_bar(officer_request(&env, "acme", lift.clone()))
        .await;
    assert_eq!(error_reason(own_officer), "NOT_AN_AUTHORITY");
    assert_eq!(
        ban_summaries(&env.get_vehicle(&vin(1)).await),
        [(Kind::FailedInspection, Origin::AnotherTenant)]
    );

    client
        .lift_bar(officer_request(&env, "commerce", lift))
        .await
        .unwrap();
    assert_eq!(ban_summaries(&env.get_vehicle(&vin(1)).await), []);
}

async fn deregister_as_exported(env: &TestEnv) {
    let request = env.request(pb::DeregisterVehicleRequest {
        vin: vin(1),
        date: Some(date(2026, 3, 1)),
        reason: "EXPORTED".into(),
        ..Default::default()
    });
    env.client
        .clone()
        .deregister_vehicle(request)
        .await
        .unwrap();
}

async fn theft_after_export_is_recorded_on_the_deregistered_vehicle(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(&vin(1)).await;
    deregister_as_exported(&env).await;

    record_status(&env, "commerce", "C").await.unwrap();

    assert_eq!(
        ban_summaries(&env.get_vehicle(&vin(1)).await),
        [
            (Kind::Exported, Origin::OwnTenant),
            (Kind::Stolen, Origin::Authority)
        ]
    );
}

async fn backfill_creates_bans_for_vehicles_of_an_earlier_release(db: Database) {
    let earlier = TestEnv::start(db.clone()).await;
    earlier.register(&vin(1)).await;
    record_status(&earlier, "acme", "C").await.unwrap();
    deregister_as_exported(&earlier).await;
    register_in(&earlier, "second", sample_car(&vin(1))).await;
    for statement in [
        "delete from bars where kind <> (select min(kind) from bars)",
        "update vehicles set indexed_version = 0",
    ] {
        execute!(&db, |pool| sqlx::query(statement).execute(pool)).unwrap();
    }

    let env = TestEnv::start_with(db, Config::default()).await.unwrap();

    let backfilled = async {
        loop {
            let summaries = ban_summaries(&read_in(&env, "second", &vin(1)).await);
            if summaries.len() > 1 {
                return summaries;
            }
            tokio::task::yield_now().await;
        }
    };
    let mut summaries = tokio::time::timeout(std::time::Duration::from_mins(1), backfilled)
        .await
        .unwrap();
    summaries.sort_unstable();
    assert_eq!(
        summaries,
        [
            (Kind::Stolen, Origin::AnotherTenant),
            (Kind::Exported, Origin::AnotherTenant)
        ]
    );
}

async fn correction_keeps_the_earlier_value_and_its_author(db: Database) {
    let env = TestEnv::start(db).await;
    let registered = env.register(&vin(1)).await;
    let retyped = pb::VehicleDetails {
        first_registered: Some(date(2019, 7, 31)),
        ..sample_car(&vin(1))
    };

    let corrected = env
        .update(retyped.clone(), &["first_registered"], &registered.etag)
        .await
        .unwrap();

    let correction = &corrected.corrections[0];
    assert_eq!(corrected.registered_by(), pb::Author::Exporter);
    assert_eq!(
        [&correction.before, &correction.after],
        ["2019-08-15", "2019-07-31"]
    );
    assert_eq!(correction.author(), pb::Author::Exporter);

    let restore = pb::UpdateVehicleRequest {
        vehicle: Some(sample_car(&vin(1))),
        update_mask: Some(tongguan_api::FieldMask {
            paths: vec!["first_registered".into()],
        }),
        etag: corrected.etag,
        ..Default::default()
    };
    let restored = env
        .client
        .clone()
        .update_vehicle(officer_request(&env, "commerce", restore))
        .await;
    let restored = restored.unwrap().into_inner();
    assert_eq!(restored.authors[0].author(), pb::Author::Authority);
    let again = env
        .update(retyped, &["first_registered"], &restored.etag)
        .await;
    assert_eq!(error_reason(again), "RECORDED_BY_AUTHORITY");
}

async fn external_register_bans_a_vehicle_in_every_tenant(db: Database) {
    let config = Config {
        outside_registers: vec!["police".parse().unwrap()],
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await.unwrap();
    env.register(&vin(1)).await;

    record_status(&env, "police", "C").await.unwrap();

    let vehicle = env.get_vehicle(&vin(1)).await;
    assert_eq!(vehicle.status_letters, ["C"]);
    assert_eq!(ban_summaries(&vehicle), [(Kind::Stolen, Origin::Authority)]);
    assert_eq!(vehicle.authors[0].author(), pb::Author::OutsideRegister);
    assert_eq!(
        error_reason(record_status(&env, "acme", "A").await),
        "RECORDED_BY_AUTHORITY"
    );
}

async fn title_number_of_a_stolen_car_raises_an_alarm_on_another_vin_until_the_ban_is_lifted(
    db: Database,
) {
    let env = TestEnv::start(db).await;
    for (number, plate) in [(1, "沪A11111"), (2, "沪A22222")] {
        let details = pb::VehicleDetails {
            certificate_number: "310012345678".into(),
            plate: plate.into(),
            ..sample_car(&vin(number))
        };
        register_in(&env, "acme", details).await;
    }
    let alarm = ("IDENTIFIER_OF_BARRED_VEHICLE", true);

    record_status(&env, "commerce", "C").await.unwrap();
    let stolen = read_in(&env, "acme", &vin(1)).await;
    let twin = read_in(&env, "acme", &vin(2)).await;
    record_status(&env, "commerce", "A").await.unwrap();
    let twin_after_recovery = read_in(&env, "acme", &vin(2)).await;

    assert!(!notice_codes(&stolen).contains(&alarm));
    assert!(notice_codes(&twin).contains(&alarm));
    assert!(!notice_codes(&twin_after_recovery).contains(&alarm));
}
