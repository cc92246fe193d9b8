//! A car leaves once, by the rules of the application date, under a certificate that shows its current state.

use futures::StreamExt as _;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::common::v1::ErrorReason;
use tongguan_clearance::Config;
use tongguan_storage::{Database, execute};
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::bad_input::invalid_fields;
use crate::decisions::{error_reason, start_with_referred_case};
use crate::filing::OTHER;
use crate::later_changes::prohibiting_verdict;
use crate::peers::{permitting_verdict, with_pack_version};
use crate::test_env::{
    EXPORTER, EXPORTER_CODE, OFFICER, OTHER_EXPORTER, TestEnv, VIN, date, licence_request,
    open_request, test_document,
};
use crate::trust::TempFolder;

on_every_database! { tongguan_clearance::migrations();
    batch_submission_day_becomes_the_application_date,
    car_gets_only_one_certificate_across_exporters,
    only_one_of_two_concurrently_licensed_cases_is_certified,
    exported_car_cannot_get_a_second_case,
    car_exported_meanwhile_blocks_case_and_batch_submission,
    simulated_export_does_not_block_a_real_certificate,
    certificate_shows_current_vehicle_data,
    certificate_after_an_officer_decision_shows_current_vehicle_data,
    sandbox_certificates_are_always_marked_simulated,
    exporters_in_one_tenant_see_only_their_own_records,
}

/// Without an authority nobody decides between two tenants, so the first certificate refuses every other case.
async fn start_without_authority(db: Database) -> TestEnv {
    let config = Config {
        no_authority: true,
        ..TestEnv::config()
    };
    TestEnv::try_with_config(db, config).await.unwrap()
}

async fn batch_submission_day_becomes_the_application_date(db: Database) {
    let env = TestEnv::with_database(db).await;
    {
        // The market bars the car from 5 March on, but not on 2 March, when the case is decided.
        let mut script = env.mock_peers.lock_script();
        script.begins = Some((
            "2026-03-05",
            with_pack_version(prohibiting_verdict(), "2026.3.1", "ef"),
        ));
        script.verdicts[1] = with_pack_version(permitting_verdict("KZ"), "2026.3.1", "ef");
    }
    let case_id = env.ready_case().await;
    let batch_id = env.create_batch(vec![case_id.clone()]).await;
    let submit = || {
        let submit = pb::SubmitLicenceBatchRequest {
            batch_id: batch_id.clone(),
            ..Default::default()
        };
        let mut client = env.client.clone();
        let request = env.request_as(EXPORTER, submit);
        async move { client.submit_licence_batch(request).await }
    };
    env.clock.advance(time::Duration::days(3));
    let late = submit().await.unwrap_err();
    assert_eq!(error_reason(&late), "BATCH_RULE");
    assert!(late.message().contains("not READY on 2026-03-05"), "{late}");

    env.mock_peers.lock_script().begins = None;
    submit().await.unwrap();
    {
        // Now the market bars applications from before 4 March.
        let mut script = env.mock_peers.lock_script();
        script.begins = Some((
            "2026-03-04",
            with_pack_version(permitting_verdict("KZ"), "2026.3.1", "ef"),
        ));
        script.verdicts[1] = with_pack_version(prohibiting_verdict(), "2026.3.1", "ef");
    }
    // If the licence is older than the batch, the licence's date counts as the application date.
    let license = |day| {
        let licence = pb::RecordLicenceRequest {
            issued: Some(date(2026, 3, day)),
            ..licence_request(&batch_id)
        };
        let mut client = env.client.clone();
        let request = env.request_as(OFFICER, licence);
        async move { client.record_licence(request).await }
    };
    let early = license(1).await.unwrap_err();
    for part in ["submitted here on 2026-03-05", "not READY on 2026-03-01"] {
        assert!(early.message().contains(part), "{early}");
    }
    license(4).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let decided = case.decision.unwrap();
    assert_eq!(decided.outcome(), pb::decision::Outcome::Ready);
    // The decision and the displayed application date are those of that day.
    let applied = Some(date(2026, 3, 4));
    assert_eq!(case.trip.unwrap().application_date, applied);

    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;
}

async fn car_gets_only_one_certificate_across_exporters(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.tenant = "rival";
    let rival = env.ready_case().await;
    let batch = env.submit_new_batch(&rival).await;
    env.tenant = "acme";
    let (_, certificate_id) = env.certified_case().await;
    env.tenant = "rival";
    let licence = pb::RecordLicenceRequest {
        licence_number: "26-AB-100002".into(),
        ..licence_request(&batch)
    };
    let mut client = env.client.clone();
    client
        .record_licence(env.request_as(OFFICER, licence))
        .await
        .unwrap();
    let case = env
        .wait_for_state(&rival, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("another certificate"));

    let refused = env
        .decide_as_officer(&rival, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");

    // After the first certificate is revoked, the car is free again.
    let invalidate = pb::InvalidateCertificateRequest {
        certificate_id,
        reason: "issued with a mistyped model".into(),
        clerical_error: true,
        ..Default::default()
    };
    let revoked = client.invalidate_certificate(env.request_in_tenant("acme", OFFICER, invalidate));
    revoked.await.unwrap();
    env.submit_case(&rival).await;
    env.wait_for_state(&rival, pb::CaseState::Ready).await;
}

async fn only_one_of_two_concurrently_licensed_cases_is_certified(db: Database) {
    let mut env = TestEnv::with_database(db.clone()).await;
    let mut licences = Vec::new();
    for (tenant, number) in [("acme", "26-AB-1"), ("rival", "26-AB-2")] {
        env.tenant = tenant;
        let case_id = env.ready_case().await;
        let batch_id = env.submit_new_batch(&case_id).await;
        let licence = pb::RecordLicenceRequest {
            licence_number: number.into(),
            ..licence_request(&batch_id)
        };
        licences.push((tenant, case_id, env.request_as(OFFICER, licence)));
    }
    let mut cases = Vec::new();
    let recorded = licences.into_iter().map(|(tenant, case_id, licence)| {
        cases.push((tenant, case_id));
        let mut client = env.client.clone();
        async move { client.record_licence(licence).await.unwrap() }
    });
    futures::future::join_all(recorded).await;
    let mut ends = Vec::new();
    for (tenant, case_id) in cases {
        env.tenant = tenant;
        let mut events = env.watch_events(&case_id).await;
        while let Some(event) = events.next().await {
            let kind = event.unwrap().kind;
            if ["CERTIFIED", "EVIDENCE_CHANGED"].contains(&kind.as_str()) {
                ends.push(kind);
                break;
            }
        }
    }
    ends.sort();
    assert_eq!(ends, ["CERTIFIED", "EVIDENCE_CHANGED"]);

    env.stop().await;
    let breaches =
        tongguan_clearance::invariants::find_invariant_breaches(db, env.clock.now()).await;
    assert_eq!(breaches.unwrap(), []);
}

async fn exported_car_cannot_get_a_second_case(db: Database) {
    let mut env = start_without_authority(db).await;
    env.exited_case().await;
    let mut client = env.client.clone();
    for tenant in ["acme", "rival"] {
        env.tenant = tenant;
        for validate_only in [true, false] {
            let open = pb::OpenCaseRequest {
                validate_only,
                ..open_request(VIN)
            };
            let refused = client.open_case(env.request_as(EXPORTER, open)).await;
            assert_eq!(error_reason(&refused.unwrap_err()), "VEHICLE_EXPORTED");
        }
    }
}

async fn car_exported_meanwhile_blocks_case_and_batch_submission(db: Database) {
    let mut env = start_without_authority(db.clone()).await;
    env.tenant = "slow";
    let case_id = env.prepared_case().await;
    env.tenant = "rival";
    let ready = env.ready_case().await;
    let batch_id = env.create_batch(vec![ready]).await;
    env.tenant = "acme";
    env.certified_case().await;
    // Simulate the data of an older version, which does not record exported cars.
    execute!(&db, |pool| sqlx::query("delete from exports").execute(pool)).unwrap();
    let mut client = env.client.clone();
    env.tenant = "slow";
    let problem = env.try_submit_as(EXPORTER, &case_id).await.unwrap();
    assert_eq!(problem.unwrap().reason(), ErrorReason::VehicleExported);

    let submit = pb::SubmitLicenceBatchRequest {
        batch_id,
        ..Default::default()
    };
    let refused = client.submit_licence_batch(env.request_in_tenant("rival", EXPORTER, submit));
    let refused = refused.await.unwrap_err();
    assert_eq!(error_reason(&refused), "BATCH_RULE");
    assert!(refused.message().contains("left China"), "{refused}");
}

async fn simulated_export_does_not_block_a_real_certificate(db: Database) {
    let folder = TempFolder::new();
    let check = tongguan_clearance::invariants::find_invariant_breaches;
    for (tenant, simulated) in [("pilot", true), ("acme", false)] {
        let config = Config {
            simulated,
            no_authority: true,
            ..folder.config()
        };
        let mut env = TestEnv::try_with_config(db.clone(), config).await.unwrap();
        env.mock_peers.lock_script().history.simulated = false;
        env.tenant = tenant;
        let case_id = env.ready_case().await;
        let licence = pb::RecordLicenceRequest {
            simulated,
            ..licence_request(&env.submit_new_batch(&case_id).await)
        };
        let mut client = env.client.clone();
        let recorded = client.record_licence(env.request_as(OFFICER, licence));
        recorded.await.unwrap();
        env.wait_for_state(&case_id, pb::CaseState::Certified).await;
        // In pilot and in real operation alike, a second case for the car is refused.
        let second = client.open_case(env.request_in_tenant("rival", EXPORTER, open_request(VIN)));
        assert_eq!(error_reason(&second.await.unwrap_err()), "VEHICLE_EXPORTED");
        env.stop().await;
        let breaches = check(db.clone(), env.clock.now()).await;
        assert_eq!(breaches.unwrap(), []);
    }
}

async fn certificate_shows_current_vehicle_data(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let painted = |colour: &str| {
        let mut script = env.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.colour = colour.into();
    };
    painted("J");
    env.record_licence(&batch_id).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let certificate = env.get_certificate(&case.certificate_id).await;
    assert!(certificate.record_json.contains("black"));

    painted("C");
    let amend = pb::AmendCertificateRequest {
        certificate_id: case.certificate_id,
        reason: "painted anew before shipping".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let over = pb::AmendCertificateRequest {
        valid_until: Some(date(2026, 3, 1)),
        ..amend.clone()
    };
    let refused = client
        .amend_certificate(env.request_as(OFFICER, over))
        .await;
    assert_eq!(invalid_fields(&refused.unwrap_err()), ["valid_until"]);

    let amended = client
        .amend_certificate(env.request_as(OFFICER, amend))
        .await;
    let record = amended.unwrap().into_inner().record_json;
    assert!(!record.contains("black"), "{record}");
}

async fn certificate_after_an_officer_decision_shows_current_vehicle_data(db: Database) {
    let (env, case_id) = start_with_referred_case(db).await;
    let ready = pb::decision::Outcome::Ready;
    env.decide_as_officer(&case_id, ready).await.unwrap();
    let batch_id = env.submit_new_batch(&case_id).await;
    {
        let mut script = env.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.colour = "J".into();
    }
    env.record_licence(&batch_id).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    // The decision is still the officer's.
    assert_eq!(case.decision.unwrap().decided_by, OFFICER.0);

    let certificate = env.get_certificate(&case.certificate_id).await;
    assert!(certificate.record_json.contains("black"));
}

async fn sandbox_certificates_are_always_marked_simulated(db: Database) {
    let config = Config {
        simulated: false,
        no_authority: true,
        ..TestEnv::config()
    };
    let mut env = TestEnv::try_with_config(db, config).await.unwrap();
    env.mock_peers.lock_script().history.simulated = false;
    for (tenant, simulated) in [("acme", false), ("sandbox-toy", true)] {
        env.tenant = tenant;
        let case_id = env.ready_case().await;
        let batch = env.submit_new_batch(&case_id).await;
        let licence = pb::RecordLicenceRequest {
            simulated: false,
            ..licence_request(&batch)
        };
        let mut client = env.client.clone();
        client
            .record_licence(env.request_as(OFFICER, licence))
            .await
            .unwrap();
        let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
        let certificate = env.get_certificate(&case.certificate_id).await;
        assert_eq!(certificate.simulated, simulated, "{tenant}");
    }
}

async fn exporters_in_one_tenant_see_only_their_own_records(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let batch_id = env.get_case(&case_id).await.batch_id;
    let mut client = env.client.clone();
    let get = pb::GetCaseRequest {
        case_id: case_id.clone(),
        ..Default::default()
    };
    let problem = env.try_submit_as(OTHER_EXPORTER, &case_id).await.unwrap();
    assert_eq!(Code::from(problem.unwrap().code), Code::NotFound);
    let withdraw = pb::WithdrawCaseRequest {
        case_id: case_id.clone(),
        reason: "not ours".into(),
        ..Default::default()
    };
    let attach = pb::AttachDocumentRequest {
        case_id,
        document: Some(test_document(pb::document::Kind::Invoice)),
        ..Default::default()
    };
    let refused = [
        client
            .get_case(env.request_as(OTHER_EXPORTER, get))
            .await
            .err(),
        (client
            .withdraw_case(env.request_as(OTHER_EXPORTER, withdraw))
            .await)
            .err(),
        (client
            .attach_document(env.request_as(OTHER_EXPORTER, attach))
            .await)
            .err(),
    ];
    assert_eq!(
        refused.map(|refused| refused.unwrap().code()),
        [Code::NotFound; 3]
    );

    let get = pb::GetCertificateRequest {
        certificate_id,
        ..Default::default()
    };
    let read = client
        .get_certificate(env.request_as(OTHER_EXPORTER, get))
        .await;
    assert_eq!(read.unwrap_err().code(), Code::NotFound);

    // The other exporter gets no events of these cases: the first event belongs to its own case.
    let watch = pb::WatchCasesRequest::default();
    let events = client
        .watch_cases(env.request_as(OTHER_EXPORTER, watch))
        .await;
    let mut own = open_request(OTHER);
    own.exporter.as_mut().unwrap().code = OTHER_EXPORTER.2.unwrap().into();
    let own = client.open_case(env.request_as(OTHER_EXPORTER, own)).await;
    let first = events.unwrap().into_inner().next().await.unwrap().unwrap();
    assert_eq!(first.case_id, own.unwrap().into_inner().case_id);

    let list = pb::ListCasesRequest::default();
    let listed = client.list_cases(env.request_as(OTHER_EXPORTER, list.clone()));
    assert_eq!(listed.await.unwrap().into_inner().cases.len(), 1);

    let listed = client.list_cases(env.request_as(EXPORTER, list)).await;
    assert_eq!(listed.unwrap().into_inner().cases.len(), 1);

    let ask = env.request_as(OTHER_EXPORTER, pb::GetStatisticsRequest::default());
    let figures = client.get_statistics(ask).await.unwrap().into_inner();
    assert_eq!(figures.rows.iter().map(|row| row.cases).sum::<u64>(), 1);
    assert_eq!(figures.median_time_to_clear, None);

    let cancel = pb::CancelLicenceBatchRequest {
        batch_id,
        reason: "a rival's".into(),
        ..Default::default()
    };
    let cancelled = client.cancel_licence_batch(env.request_as(OTHER_EXPORTER, cancel));
    assert_eq!(cancelled.await.unwrap_err().code(), Code::NotFound);

    let exit = pb::ListOpenMovementsRequest {
        exporter_code: EXPORTER_CODE.into(),
        ..Default::default()
    };
    let refused = client.list_open_movements(env.request_as(OTHER_EXPORTER, exit));
    assert_eq!(refused.await.unwrap_err().code(), Code::PermissionDenied);
}
