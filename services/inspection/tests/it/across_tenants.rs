//! What reaches beyond one tenant: bars, suspensions by authorities, and copied evidence. Also what an inspector attests.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};

use crate::evidence::{chunk_message, header_message};
use crate::pictures::{encode_jpeg, sample_picture};
use crate::test_env::{
    OTHER_VIN, TestEnv, VIN, assert_refused, date, passing_report, registered_vehicle,
    sample_station, set_measurement,
};

on_every_database! { tongguan_inspection::migrations();
    failed_inspection_bans_the_vehicle_and_a_pass_lifts_the_ban,
    authority_suspends_an_inspection_body_in_every_tenant,
    copied_evidence_raises_an_alarm_across_tenants_but_a_resale_does_not,
    reencoded_photograph_is_detected_in_another_tenant,
    inspector_attests_the_registration_certificate,
    only_an_authority_approves_an_inspection_body_in_another_tenant,
}

pub(crate) async fn register_station(env: &TestEnv, tenant: &str) -> pb::InspectionBody {
    let message = pb::RegisterBodyRequest {
        body: Some(sample_station()),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .register_body(env.request_in(tenant, message))
        .await;
    response.unwrap().into_inner()
}

pub(crate) async fn submit_in(
    env: &TestEnv,
    tenant: &str,
    report: pb::InspectionReport,
) -> Result<pb::Inspection, Status> {
    let message = pb::SubmitInspectionRequest {
        report: Some(report),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .submit_inspection(env.request_in(tenant, message))
        .await?;
    Ok(response.into_inner())
}

async fn failed_inspection_bans_the_vehicle_and_a_pass_lifts_the_ban(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let liftings = || -> Vec<bool> {
        env.fake_registry
            .recorded_bans()
            .iter()
            .map(|bar| bar.lifted)
            .collect()
    };
    let mut weak = passing_report(&body, "R-1", VIN);
    set_measurement(&mut weak, "brake.axle_ratio", "axle1", 50.0);

    env.submit(weak).await.unwrap();
    env.submit(passing_report(&body, "R-2", OTHER_VIN))
        .await
        .unwrap();
    assert_eq!(liftings(), [false]);
    assert_eq!(env.fake_registry.recorded_bans()[0].vin, VIN);

    env.submit(passing_report(&body, "R-3", VIN)).await.unwrap();
    assert_eq!(liftings(), [false, true]);
}

async fn authority_suspends_an_inspection_body_in_every_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    let mut client = env.client.clone();
    let body = env.register_station().await;
    let stored = env.submit(passing_report(&body, "R-1", VIN)).await.unwrap();
    let order = |id: &str| pb::SuspendBodyRequest {
        id: id.into(),
        suspension: Some(pb::Suspension {
            from: Some(date(2026, 2, 1)),
            reason: "forged protocols".into(),
            ..Default::default()
        }),
        ..Default::default()
    };

    let elsewhere = register_station(&env, "second").await;
    client
        .suspend_body(env.request_of_officer("commerce", order(&elsewhere.id)))
        .await
        .unwrap();

    assert!(env.get_inspection(&stored.id).await.under_review);
    let later = register_station(&env, "third").await;
    let refused = submit_in(&env, "third", passing_report(&later, "R-2", VIN)).await;
    assert_refused(refused, Code::FailedPrecondition, "BODY_NOT_ACCREDITED");
    assert_eq!(register_station(&env, "sandbox-a").await.suspensions, []);

    let replaced = client
        .suspend_body(env.request_of_officer("acme", order(&body.id)))
        .await;
    assert_refused(replaced, Code::PermissionDenied, "RECORDED_BY_AUTHORITY");
    let dismissal = pb::ResolveAnomalyRequest {
        id: env.list_anomalies().await[0].id.clone(),
        verdict: pb::anomaly::State::Dismissed.into(),
        reason: "the test was witnessed".into(),
        ..Default::default()
    };
    let own = client
        .resolve_anomaly(env.request_of_officer("acme", dismissal.clone()))
        .await;
    assert_refused(own, Code::PermissionDenied, "RECORDED_BY_AUTHORITY");
    client
        .resolve_anomaly(env.request_of_officer("commerce", dismissal))
        .await
        .unwrap();
    assert!(!env.get_inspection(&stored.id).await.under_review);
}

async fn copied_evidence_raises_an_alarm_across_tenants_but_a_resale_does_not(db: Database) {
    let env = TestEnv::start(db).await;
    let submit_copy = async |tenant: &str, vin: &str| {
        let mut copy = passing_report(&register_station(&env, tenant).await, "R-1", VIN);
        copy.vehicle.as_mut().unwrap().vin = vin.into();
        copy.evidence.push(pb::Evidence {
            sha256: "b".repeat(64),
            shot: "odometer".into(),
            stored: false,
        });
        submit_in(&env, tenant, copy).await.unwrap()
    };

    submit_copy("first", VIN).await;
    assert!(!submit_copy("buyer", VIN).await.under_review);
    assert!(!submit_copy("sandbox-a", OTHER_VIN).await.under_review);
    assert!(submit_copy("acme", OTHER_VIN).await.under_review);

    let anomalies = env.list_anomalies().await;
    let kinds: Vec<_> = anomalies.iter().map(pb::Anomaly::kind).collect();
    assert_eq!(
        kinds,
        [
            pb::anomaly::Kind::EvidenceReused,
            pb::anomaly::Kind::ClonedValues
        ]
    );
    for anomaly in anomalies {
        assert!(anomaly.related.is_empty() && !anomaly.explanation.contains("LSV"));
    }
}

async fn reencoded_photograph_is_detected_in_another_tenant(db: Database) {
    let env = TestEnv::start(db).await;

    for (tenant, vin, quality) in [("first", VIN, 90), ("acme", OTHER_VIN, 80)] {
        let messages = [
            header_message("image/jpeg", 0, ""),
            chunk_message(&encode_jpeg(&sample_picture(1), quality)),
        ];
        let upload = env.request_in(tenant, tokio_stream::iter(messages));
        let stored = env.client.clone().upload_evidence(upload).await.unwrap();

        let mut sent = passing_report(&register_station(&env, tenant).await, "R-1", vin);
        sent.evidence.push(pb::Evidence {
            sha256: stored.into_inner().sha256,
            shot: "front_left".into(),
            stored: false,
        });
        submit_in(&env, tenant, sent).await.unwrap();
    }

    let anomalies = env.list_anomalies().await;
    assert_eq!(anomalies.len(), 1, "{anomalies:?}");
    assert_eq!(anomalies[0].kind(), pb::anomaly::Kind::PhotoDuplicate);
    assert!(anomalies[0].holds && anomalies[0].related.is_empty());
    assert_eq!(anomalies[0].evidence.len(), 1, "only its own photograph");
}

async fn inspector_attests_the_registration_certificate(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut vehicle = registered_vehicle(VIN, 0);
    vehicle.details.as_mut().unwrap().use_nature = "A".into();
    env.fake_registry.add_vehicle(vehicle);
    let attested = pb::RegistrationAttestation {
        first_registered: Some(date(2019, 8, 15)),
        manufactured: Some(date(2019, 5, 0)),
        use_nature: "D".into(),
        steering: common::Steering::Left.into(),
    };

    let attesting = pb::InspectionReport {
        registration: Some(attested.clone()),
        ..passing_report(&body, "R-1", VIN)
    };
    env.submit(attesting).await.unwrap();

    let find = env.request(pb::BatchFindInspectionsRequest {
        vins: vec![VIN.into()],
    });
    let mut response = env
        .client
        .clone()
        .batch_find_inspections(find)
        .await
        .unwrap()
        .into_inner();
    let summary = response.results.remove(0).inspection.unwrap();
    let issuer = summary.issuing_body.unwrap();
    assert_eq!(summary.report.unwrap().registration, Some(attested));
    assert!(
        summary
            .notices
            .iter()
            .any(|notice| notice.code == "REGISTRATION_DIFFERS")
    );
    assert_eq!(issuer.organisation, body.organisation);
    assert_eq!(issuer.admitted_by(), pb::AdmittedBy::OwnTenant);
}

async fn only_an_authority_approves_an_inspection_body_in_another_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    let mut client = env.client.clone();
    let admission = pb::RegisterBodyRequest {
        body: Some(sample_station()),
        tenant: "acme".into(),
        ..Default::default()
    };

    let rival = client
        .register_body(env.request_of_officer("rival", admission.clone()))
        .await;
    let admitted = client
        .register_body(env.request_of_officer("commerce", admission))
        .await
        .unwrap()
        .into_inner();

    assert_refused(rival, Code::PermissionDenied, "NOT_AN_AUTHORITY");
    assert_eq!(admitted.admitted_by(), pb::AdmittedBy::Authority);
    let update = pb::UpdateBodyRequest {
        body: Some(admitted),
        update_mask: Some(tongguan_api::FieldMask {
            paths: vec!["keys".into()],
        }),
        ..Default::default()
    };
    let own = client
        .update_body(env.request_of_officer("acme", update))
        .await;
    assert_refused(own, Code::PermissionDenied, "RECORDED_BY_AUTHORITY");
}
