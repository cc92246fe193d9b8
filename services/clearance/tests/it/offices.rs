//! Exchange between authorities: reports from the destination, events for subscribers, data for declarations.

use tokio_stream::StreamExt as _;
use tongguan_api::clearance::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Request, Response, Status};

use crate::arrivals::{export_car, request_from_abroad};
use crate::decisions::error_reason;
use crate::test_env::{CUSTOMS, EXPORTER, OFFICER, TestEnv, VIN, licence_request, open_request};

on_every_database! { tongguan_clearance::migrations();
    import_outcome_is_sent_to_the_exporter_and_the_licence_authority,
    certificate_presented_with_another_car_is_reported_and_stays_valid,
    subscribed_office_receives_events_before_acting_on_a_case,
    foreign_office_receives_events_only_of_certified_cars_for_its_country,
    declaration_data_combines_exporter_customs_and_registry_values,
    only_an_authority_reads_the_records_of_another_tenant,
}

async fn report_import(
    env: &TestEnv,
    qr: &str,
    outcome: pb::ImportOutcome,
    why: &str,
) -> Result<pb::Export, Status> {
    let report = pb::ReportImportRequest {
        presented: Some(pb::report_import_request::Presented::QrText(qr.into())),
        outcome: outcome.into(),
        reason: why.into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let reported = client.report_import(request_from_abroad(env, "customs-abroad", report));
    reported.await.map(Response::into_inner)
}

/// Returns the events that a caller watches, up to the first of the kind `last`.
async fn watch_events_until(
    env: &TestEnv,
    request: Request<pb::WatchCasesRequest>,
    last: &str,
) -> Vec<pb::CaseEvent> {
    let events = env.client.clone().watch_cases(request).await;
    let mut events = events.unwrap().into_inner();
    let mut told = Vec::new();
    while told
        .last()
        .is_none_or(|event: &pb::CaseEvent| event.kind != last)
    {
        told.push(events.next().await.unwrap().unwrap());
    }
    told
}

async fn import_outcome_is_sent_to_the_exporter_and_the_licence_authority(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let mut client = env.client.clone();
    let record = env.request_in_tenant("commerce", OFFICER, licence_request(&batch_id));
    client.record_licence(record).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let qr = env.get_certificate(&case.certificate_id).await.qr_text;
    let early = report_import(&env, &qr, pb::ImportOutcome::Accepted, "").await;
    assert_eq!(error_reason(&early.unwrap_err()), "CERTIFICATE_NOT_USED");

    export_car(&env, &case.certificate_id).await;

    let reason = "the emission class is not accepted from 1 March on";
    let unexplained = report_import(&env, &qr, pb::ImportOutcome::Refused, "").await;
    assert_eq!(error_reason(&unexplained.unwrap_err()), "INVALID_FIELDS");

    let refused = report_import(&env, &qr, pb::ImportOutcome::Refused, reason).await;
    let refused = refused.unwrap();
    assert_eq!(refused.arrival_country, "KZ");
    assert!(refused.arrival_time.is_some());

    let accepted = report_import(&env, &qr, pb::ImportOutcome::Accepted, "").await;
    accepted.unwrap();
    let export = env.verify(&qr).await.export.unwrap();
    assert_eq!(export.import_outcome(), pb::ImportOutcome::Accepted);
    assert_eq!(export.import_reason, "");

    for (tenant, caller) in [("acme", EXPORTER), ("commerce", OFFICER)] {
        let watch = env.request_in_tenant(tenant, caller, pb::WatchCasesRequest::default());
        let events = watch_events_until(&env, watch, "IMPORT_ACCEPTED").await;
        let refusal = events.iter().find(|event| event.kind == "IMPORT_REFUSED");
        let refusal = refusal.unwrap();
        assert_eq!(
            (refusal.reason.as_str(), &refusal.certificate_id),
            (reason, &case.certificate_id)
        );
    }
}

async fn certificate_presented_with_another_car_is_reported_and_stays_valid(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    let reason = "the paper came with a white van";
    // The certificate's own car has not left yet.
    let events = report_import(&env, &qr, pb::ImportOutcome::OtherCar, reason).await;
    let events = events.unwrap();
    assert_eq!(events.import_outcome(), pb::ImportOutcome::OtherCar);
    assert_eq!((events.clear_time, events.arrival_time), (None, None));

    let event = env.wait_for_event(&case_id, "IMPORT_OTHER_CAR").await;
    assert_eq!(event.reason, reason);

    export_car(&env, &id).await;
    let good = report_import(&env, &qr, pb::ImportOutcome::Accepted, "").await;
    good.unwrap();
    let forged = report_import(&env, "TG1:NONSENSE", pb::ImportOutcome::OtherCar, reason).await;
    assert_eq!(error_reason(&forged.unwrap_err()), "INVALID_FIELDS");
}

async fn subscribed_office_receives_events_before_acting_on_a_case(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let subscribe = pb::CreateSubscriptionRequest {
        request_id: "s-1".into(),
        vin: VIN.into(),
        ..Default::default()
    };
    let refused = client.create_subscription(env.request_as(EXPORTER, subscribe.clone()));
    assert_eq!(error_reason(&refused.await.unwrap_err()), "SCOPE_MISSING");
    let refused = client.create_subscription(env.request_as(CUSTOMS, subscribe.clone()));
    assert_eq!(
        error_reason(&refused.await.unwrap_err()),
        "NOT_AN_AUTHORITY"
    );

    let ask = || env.request_in_tenant("customs", CUSTOMS, subscribe.clone());
    let first = client.create_subscription(ask()).await.unwrap();
    let again = client.create_subscription(ask()).await.unwrap();
    let first = first.into_inner();
    assert_eq!(again.into_inner(), first);
    assert_eq!((first.vin.as_str(), first.certified_only), (VIN, false));

    env.tenant = "sandbox-toy";
    env.open_case().await;
    env.tenant = "acme";
    let case_id = env.ready_case().await;
    let watch = || env.request_in_tenant("customs", CUSTOMS, pb::WatchCasesRequest::default());
    let events = watch_events_until(&env, watch(), "DECIDED_READY").await;
    assert_eq!(events[0].kind, "OPENED");
    assert!(events.iter().all(|event| event.case_id == case_id));

    // After its own first step, the authority still gets each event only once.
    let batch_id = env.submit_new_batch(&case_id).await;
    let record = env.request_in_tenant("customs", OFFICER, licence_request(&batch_id));
    client.record_licence(record).await.unwrap();
    let events = watch_events_until(&env, watch(), "CERTIFIED").await;
    let mut versions: Vec<u64> = events.iter().map(|event| event.version).collect();
    versions.dedup();
    assert_eq!(versions.len(), events.len());

    let list =
        || env.request_in_tenant("customs", CUSTOMS, pb::ListSubscriptionsRequest::default());
    let listed = client.list_subscriptions(list()).await.unwrap();
    let subscriptions = listed.into_inner().subscriptions;
    assert_eq!(subscriptions, std::slice::from_ref(&first));

    let end = || {
        let end = pb::DeleteSubscriptionRequest {
            subscription_id: first.subscription_id.clone(),
        };
        env.request_in_tenant("customs", CUSTOMS, end)
    };
    let ended = client.delete_subscription(end()).await.unwrap();
    assert_eq!(ended.into_inner(), first);

    client.delete_subscription(end()).await.unwrap();
    let listed = client.list_subscriptions(list()).await.unwrap();
    assert_eq!(listed.into_inner().subscriptions, []);
}

async fn foreign_office_receives_events_only_of_certified_cars_for_its_country(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let subscribe = |destination: &str| {
        let subscribe = pb::CreateSubscriptionRequest {
            destination: destination.into(),
            ..Default::default()
        };
        request_from_abroad(&env, "customs-abroad", subscribe)
    };
    let other = client.create_subscription(subscribe("RU")).await;
    assert_eq!(error_reason(&other.unwrap_err()), "INVALID_FIELDS");

    let own = client.create_subscription(subscribe("")).await.unwrap();
    let own = own.into_inner();
    assert_eq!((own.destination.as_str(), own.certified_only), ("KZ", true));

    let (case_id, id) = env.certified_case().await;
    export_car(&env, &id).await;
    let watch = request_from_abroad(&env, "customs-abroad", pb::WatchCasesRequest::default());
    let events = watch_events_until(&env, watch, "CONSUMED").await;
    let kinds: Vec<&str> = events.iter().map(|event| event.kind.as_str()).collect();
    assert_eq!(kinds, ["CERTIFIED", "RESERVED", "CONSUMED"]);

    for event in events {
        assert_eq!((&event.case_id, &event.certificate_id), (&case_id, &id));
        assert_eq!((event.actor.as_str(), event.reason.as_str()), ("", ""));
    }
}

async fn declaration_data_combines_exporter_customs_and_registry_values(db: Database) {
    let env = TestEnv::with_database(db).await;
    {
        let mut script = env.mock_peers.lock_script();
        let vehicle = script.vehicle.as_mut().unwrap();
        vehicle.details.as_mut().unwrap().curb_mass_kg = Some(1_305);
    }
    let (_, id) = env.certified_case().await;
    let reserve = pb::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        movement: "310120260000000001".into(),
        customs_office: "2201".into(),
        unique_consignment_reference: "6CN91310000MA1FL0AB1X-17".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let reserved = client.reserve_certificate(env.request_as(CUSTOMS, reserve));
    reserved.await.unwrap();
    let get = pb::GetDeclarationDataRequest { certificate_id: id };
    let data = client.get_declaration_data(env.request_in_tenant("customs", CUSTOMS, get));
    let data = data.await.unwrap().into_inner();
    let trip = open_request(VIN).trip.unwrap();
    assert_eq!(data.commodity_code, trip.commodity_code);
    assert_eq!(data.hs_code, trip.commodity_code[..6]);
    assert_eq!(
        (data.net_mass_kg, data.value_usd),
        (Some(1_305), Some(trip.value_usd))
    );
    let stated = (&*data.customs_office, &*data.unique_consignment_reference);
    assert_eq!(stated, ("2201", "6CN91310000MA1FL0AB1X-17"));
    assert_eq!(data.declaration_number, "310120260000000001");
    assert_eq!(data.licence_number, "26-AB-100001");
}

async fn only_an_authority_reads_the_records_of_another_tenant(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let batch_id = env.get_case(&case_id).await.batch_id;
    let mut client = env.client.clone();

    let get_case = pb::GetCaseRequest {
        case_id: case_id.clone(),
        with_findings: true,
    };
    let list_files = pb::ListDocumentFilesRequest {
        case_id: case_id.clone(),
    };
    let reconcile = pb::ReconcileDocumentsRequest { case_id };
    let get_batch = pb::GetLicenceBatchRequest { batch_id };
    let print_certificate = pb::GetCertificateRequest {
        certificate_id,
        with_html: true,
        ..Default::default()
    };

    for (tenant, expected) in [("commerce", None), ("rival", Some(Code::NotFound))] {
        let errors = [
            client
                .get_case(env.request_in_tenant(tenant, OFFICER, get_case.clone()))
                .await
                .err(),
            client
                .list_document_files(env.request_in_tenant(tenant, OFFICER, list_files.clone()))
                .await
                .err(),
            client
                .reconcile_documents(env.request_in_tenant(tenant, OFFICER, reconcile.clone()))
                .await
                .err(),
            client
                .get_licence_batch(env.request_in_tenant(tenant, OFFICER, get_batch.clone()))
                .await
                .err(),
            client
                .get_certificate(env.request_in_tenant(tenant, OFFICER, print_certificate.clone()))
                .await
                .err(),
        ];

        let codes = errors.map(|error| error.map(|status| status.code()));
        assert_eq!(codes, [expected; 5], "{tenant}");
    }
}
