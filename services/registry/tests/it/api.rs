//! Answers of the registry to valid requests.

use tokio_stream::StreamExt;
use tongguan_api::common::v1::Problem;
use tongguan_api::registry::v1 as pb;
use tongguan_rpc::wire;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;

use crate::test_env::{TestEnv, date, sample_car, transfer_request};

const VIN: &str = "LSVWY4180KN246094";
const OTHER: &str = "LBEHDAEB58Y038860";

on_every_database! { tongguan_registry::migrations();
    a_registered_vehicle_is_read_back_without_stray_spaces,
    repeated_registration_with_one_request_id_is_replayed,
    transfer_pending_export_clears_the_plate_and_cannot_be_repeated,
    as_of_query_returns_the_version_valid_at_that_time,
    a_stolen_flag_and_a_mortgage_show_as_prohibited_situations,
    a_list_is_paged_by_vin_and_stable_while_vehicles_arrive,
    amendment_with_a_stale_etag_is_refused,
    each_row_of_a_batch_gets_its_own_result,
    interrupted_import_resumes_at_the_next_row,
    watch_resumes_without_gaps_or_duplicates,
    another_tenants_vehicle_looks_like_a_missing_one,
}

async fn a_registered_vehicle_is_read_back_without_stray_spaces(db: Database) {
    let env = TestEnv::start(db).await;
    let typed = pb::VehicleDetails {
        emission_stage: " china.6b\r\n".into(),
        ..sample_car(VIN)
    };
    let request = pb::RegisterVehicleRequest {
        vehicle: Some(typed),
        ..Default::default()
    };

    env.register_with(request).await;
    let read = env.get_vehicle(VIN).await;

    let expected = pb::VehicleDetails {
        emission_stage: "china.6b".into(),
        ..sample_car(VIN)
    };
    assert_eq!(read.details, Some(expected));
    assert_eq!(read.version, 1);
    assert_eq!(
        read.scrapping.unwrap().verdict(),
        pb::scrapping::Verdict::NoYearLimit
    );
}

async fn repeated_registration_with_one_request_id_is_replayed(db: Database) {
    let env = TestEnv::start(db).await;
    let request = pb::RegisterVehicleRequest {
        request_id: "r-1".into(),
        vehicle: Some(sample_car(VIN)),
        ..Default::default()
    };

    let first = env
        .client
        .clone()
        .register_vehicle(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();
    env.clock.advance(time::Duration::hours(1));
    let again = env
        .client
        .clone()
        .register_vehicle(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();

    assert_eq!(first, again);

    let other = pb::RegisterVehicleRequest {
        vehicle: Some(sample_car(OTHER)),
        ..request
    };
    let refused = env
        .client
        .clone()
        .register_vehicle(env.request(other))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), tonic::Code::InvalidArgument);
}

async fn transfer_pending_export_clears_the_plate_and_cannot_be_repeated(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;

    let pending = env
        .client
        .clone()
        .record_transfer_pending_export(env.request(transfer_request(VIN)))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(pending.state(), pb::vehicle::State::TransferPendingExport);
    assert_eq!(pending.details.unwrap().plate, "");

    let again = pb::RecordTransferPendingExportRequest {
        request_id: "transfer-2".into(),
        ..transfer_request(VIN)
    };
    let refused = env
        .client
        .clone()
        .record_transfer_pending_export(env.request(again))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), tonic::Code::FailedPrecondition);
}

async fn as_of_query_returns_the_version_valid_at_that_time(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let before = env.clock.now();
    env.clock.advance(time::Duration::days(3));
    env.client
        .clone()
        .record_transfer_pending_export(env.request(transfer_request(VIN)))
        .await
        .unwrap();

    let then = pb::GetVehicleRequest {
        vin: VIN.into(),
        as_of: Some(wire::timestamp(before)),
        tenant: String::new(),
    };
    let earlier = env
        .client
        .clone()
        .get_vehicle(env.request(then))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(earlier.state(), pb::vehicle::State::Registered);

    let long_before = before - time::Duration::days(400);
    let never = pb::GetVehicleRequest {
        vin: VIN.into(),
        as_of: Some(wire::timestamp(long_before)),
        tenant: String::new(),
    };
    assert_eq!(
        env.client
            .clone()
            .get_vehicle(env.request(never))
            .await
            .unwrap_err()
            .code(),
        tonic::Code::NotFound
    );
}

async fn a_stolen_flag_and_a_mortgage_show_as_prohibited_situations(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let stolen = pb::RecordStatusRequest {
        vin: VIN.into(),
        letters: vec!["C".into(), "G".into()],
        ..Default::default()
    };
    env.client
        .clone()
        .record_status(env.request(stolen))
        .await
        .unwrap();

    let mortgage = pb::RecordEncumbranceRequest {
        request_id: "m-1".into(),
        vin: VIN.into(),
        encumbrance: Some(pb::Encumbrance {
            kind: pb::encumbrance::Kind::Mortgage.into(),
            legal_basis: "DY-2024-001".into(),
            since: Some(date(2024, 1, 0)),
            ..Default::default()
        }),
    };

    let encumbered = env
        .client
        .clone()
        .record_encumbrance(env.request(mortgage.clone()))
        .await
        .unwrap()
        .into_inner();
    let numbers: Vec<u32> = encumbered
        .prohibitions
        .iter()
        .map(|prohibition| prohibition.number)
        .collect();
    assert_eq!(numbers, [2, 4, 9]);

    let replayed = env
        .client
        .clone()
        .record_encumbrance(env.request(mortgage))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(replayed.encumbrances, encumbered.encumbrances);

    let lift = pb::LiftEncumbranceRequest {
        vin: VIN.into(),
        encumbrance: encumbered.encumbrances[0].id.clone(),
        date: Some(date(2026, 3, 1)),
        ..Default::default()
    };
    let free = env
        .client
        .clone()
        .lift_encumbrance(env.request(lift))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(free.prohibitions.len(), 2);
    assert_eq!(free.encumbrances.len(), 1);
}

async fn a_list_is_paged_by_vin_and_stable_while_vehicles_arrive(db: Database) {
    let env = TestEnv::start(db).await;
    for serial in [1, 3, 5] {
        env.register(&format!("LSVWY4180KN24609{serial}")).await;
    }
    let list = |page_token: String| pb::ListVehiclesRequest {
        page_size: 2,
        page_token,
        ..Default::default()
    };

    let first = env
        .client
        .clone()
        .list_vehicles(env.request(list(String::new())))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(first.vehicles.len(), 2);

    env.register("LSVWY4180KN246092").await;
    let second = env
        .client
        .clone()
        .list_vehicles(env.request(list(first.next_page_token)))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(second.vehicles.len(), 1);
    assert_eq!(second.next_page_token, "");

    let by_plate = pb::ListVehiclesRequest {
        plate: "沪A00000".into(),
        ..Default::default()
    };
    assert!(
        env.client
            .clone()
            .list_vehicles(env.request(by_plate))
            .await
            .unwrap()
            .into_inner()
            .vehicles
            .is_empty()
    );
}

async fn amendment_with_a_stale_etag_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let registered = env.register(VIN).await;
    let black = pb::VehicleDetails {
        colour: "J".into(),
        ..sample_car(VIN)
    };

    let stale = env.update(black.clone(), &["colour"], "v9").await;
    assert_eq!(stale.unwrap_err().code(), tonic::Code::Aborted);

    let amended = env.update(black, &["colour"], &registered.etag).await;
    let amended = amended.unwrap();
    assert_eq!(amended.details.unwrap().colour, "J");

    let events = pb::ListVehicleEventsRequest {
        vin: VIN.into(),
        ..Default::default()
    };
    let events = env
        .client
        .clone()
        .list_vehicle_events(env.request(events))
        .await
        .unwrap()
        .into_inner()
        .events;
    assert_eq!(
        events
            .iter()
            .map(|event| event.kind.as_str())
            .collect::<Vec<_>>(),
        ["REGISTERED", "AMENDED"]
    );
    assert_eq!(
        (events[1].actor.as_str(), events[1].reason.as_str()),
        ("tester", "corrected")
    );
}

async fn each_row_of_a_batch_gets_its_own_result(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let mut invalid = sample_car("LSVWY4180KN246O94");
    invalid.brand = String::new();
    let batch = pb::BatchRegisterVehiclesRequest {
        vehicles: vec![sample_car(VIN), invalid, sample_car(OTHER)],
        ..Default::default()
    };

    let results = env
        .client
        .clone()
        .batch_register_vehicles(env.request(batch))
        .await
        .unwrap()
        .into_inner()
        .results;

    let reasons: Vec<_> = results
        .iter()
        .map(|row| row.problem.as_ref().map(Problem::reason))
        .collect();
    use tongguan_api::common::v1::ErrorReason::{InvalidFields, VinTaken};
    assert_eq!(reasons, [Some(VinTaken), Some(InvalidFields), None]);
    assert_eq!(
        results[1].problem.as_ref().unwrap().field_violations.len(),
        2
    );
}

async fn interrupted_import_resumes_at_the_next_row(db: Database) {
    let env = TestEnv::start(db).await;
    let message = |first_row, vins: &[&str]| pb::ImportVehiclesRequest {
        import_id: "2026-q1".into(),
        first_row,
        vehicles: vins.iter().map(|vin| sample_car(vin)).collect(),
        known: Vec::new(),
    };

    let broken = tokio_stream::iter([message(0, &[VIN])]);
    let mut responses = env
        .client
        .clone()
        .import_vehicles(env.request(broken))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(responses.next().await.unwrap().unwrap().next_row, 1);

    let resumed = tokio_stream::iter([message(0, &[VIN, OTHER])]);
    let mut responses = env
        .client
        .clone()
        .import_vehicles(env.request(resumed))
        .await
        .unwrap()
        .into_inner();
    let response = responses.next().await.unwrap().unwrap();
    assert_eq!((response.next_row, response.stored), (2, 1));
    assert!(response.results[0].already_stored);
}

async fn watch_resumes_without_gaps_or_duplicates(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let watch = |resume_token: String| pb::WatchVehiclesRequest {
        resume_token,
        ..Default::default()
    };

    let mut events = env
        .client
        .clone()
        .watch_vehicles(env.request(watch(String::new())))
        .await
        .unwrap()
        .into_inner();
    let first = events.next().await.unwrap().unwrap();
    assert_eq!((first.vin.as_str(), first.version), (VIN, 1));

    env.register(OTHER).await;
    let mut resumed = env
        .client
        .clone()
        .watch_vehicles(env.request(watch(first.resume_token)))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(resumed.next().await.unwrap().unwrap().vin, OTHER);
}

async fn another_tenants_vehicle_looks_like_a_missing_one(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let get = |vin: &str| pb::GetVehicleRequest {
        vin: vin.into(),
        as_of: None,
        tenant: String::new(),
    };

    let foreign = env
        .client
        .clone()
        .get_vehicle(env.request_in("rival", get(VIN)))
        .await
        .unwrap_err();
    let missing = env
        .client
        .clone()
        .get_vehicle(env.request_in("rival", get(OTHER)))
        .await
        .unwrap_err();

    assert_eq!(foreign.code(), tonic::Code::NotFound);
    assert_eq!(
        foreign.message().replace(VIN, ""),
        missing.message().replace(OTHER, "")
    );
}
