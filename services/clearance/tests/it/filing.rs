//! Cases are opened with their documents and submitted, with what the exporter has entered since.

use std::collections::HashMap;

use pbjson_types::Value;
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::Digest;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic_types::StatusExt as _;

use crate::test_env::{
    CODE, EXPORTER, EXPORTER_CODE, EXPORTER_NAME, TestEnv, VIN, date, open_request,
    required_documents,
};

on_every_database! { tongguan_clearance::migrations();
    submission_of_a_case_without_contract_reads_todays_company_trip_and_facts,
    the_callers_reference_comes_back_with_the_case_and_each_event,
}

pub(crate) const OTHER: &str = "LSVWY4180KN246095";

/// The required documents of a car, each with a file of its own.
pub(crate) fn documents_of(vin: &str) -> Vec<pb::Document> {
    let mut documents = required_documents();
    for document in &mut documents {
        if let Some(statements) = &mut document.statements {
            statements.vins = vec![vin.into()];
        }
        document.sha256 = Digest::of(format!("{vin}{}", document.sha256).as_bytes()).to_string();
    }
    documents
}

impl TestEnv {
    /// Opens a case, attaches the documents and submits it. Returns its id.
    pub(crate) async fn file_case(&self, vin: &str, documents: Vec<pb::Document>) -> String {
        let request = self.request_as(EXPORTER, open_request(vin));
        let opened = self.client.clone().open_case(request).await.unwrap();
        let case_id = opened.into_inner().case_id;

        for document in documents {
            self.attach_document(&case_id, document).await.unwrap();
        }
        self.submit_case(&case_id).await;
        case_id
    }
}

/// Files two cars, and waits until both cases are READY.
pub(crate) async fn wait_for_two_ready_cases(env: &TestEnv) -> [String; 2] {
    let case_ids = [
        env.file_case(VIN, documents_of(VIN)).await,
        env.file_case(OTHER, documents_of(OTHER)).await,
    ];
    for case_id in &case_ids {
        env.wait_for_state(case_id, pb::CaseState::Ready).await;
    }
    case_ids
}

async fn submission_of_a_case_without_contract_reads_todays_company_trip_and_facts(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.prepared_case().await;
    let company = pb::Company {
        code: EXPORTER_CODE.into(),
        name: EXPORTER_NAME.into(),
        kind: pb::exporter::Kind::Trading.into(),
        filing_valid_until: Some(date(2027, 1, 31)),
        appraisers: Some(3),
        ..Default::default()
    };
    let request = pb::SaveCompanyRequest {
        company: Some(company),
        ..Default::default()
    };
    env.trade
        .clone()
        .save_company(env.request_as(EXPORTER, request))
        .await
        .unwrap();
    let theft = HashMap::from([("vehicle.stolen".to_owned(), Value::from(true))]);
    let update = pb::CarUpdate {
        case_id: case_id.clone(),
        facts: Some(theft.into()),
        trip: Some(pb::Trip {
            arrival: Some(date(2026, 4, 20)),
            ..Default::default()
        }),
        ..Default::default()
    };
    env.update_car(update).await.unwrap();

    env.submit_case(&case_id).await;

    let case = env.get_case(&case_id).await;
    let (trip, facts) = (case.trip.unwrap(), case.declared_facts.unwrap().fields);
    assert_eq!(
        case.exporter.unwrap().filing_valid_until,
        Some(date(2027, 1, 31))
    );
    assert_eq!(
        (trip.arrival, trip.commodity_code.as_str()),
        (Some(date(2026, 4, 20)), CODE)
    );
    assert_eq!(facts["vehicle.stolen"], Value::from(true));
    assert_eq!(facts["exporter.appraisers"], Value::from(3.0));
}

async fn the_callers_reference_comes_back_with_the_case_and_each_event(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let open = pb::OpenCaseRequest {
        reference: "车源 12".into(),
        ..open_request(VIN)
    };

    let opened = client.open_case(env.request_as(EXPORTER, open)).await;

    let case_id = opened.unwrap().into_inner().case_id;
    assert_eq!(env.get_case(&case_id).await.reference, "车源 12");
    let mut events = env.watch_events(&case_id).await;
    let event = events.message().await.unwrap().unwrap();
    assert_eq!(
        (event.kind.as_str(), event.reference.as_str()),
        ("OPENED", "车源 12")
    );

    let long = pb::OpenCaseRequest {
        reference: "x".repeat(129),
        ..open_request("LSVAU2A37N2100013")
    };
    let refused = client.open_case(env.request_as(EXPORTER, long)).await;
    let details = refused.unwrap_err().get_details_bad_request().unwrap();
    assert_eq!(details.field_violations[0].field, "reference");
}
