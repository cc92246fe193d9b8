//! What any lookup of the repair records has found is part of a car's standing.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::peers::consistent_history;
use crate::replay::assert_decision_replays;
use crate::test_env::{OFFICER, TestEnv, VIN};

on_every_database! { tongguan_clearance::migrations();
    later_flood_suspends_the_certificate_until_an_officer_decides,
    harmless_lookup_before_the_certificate_enters_the_decision_and_the_statement,
    outage_of_maintenance_keeps_a_certificate_from_being_reserved,
}

impl TestEnv {
    /// Somebody's lookup has stored an answer with this many visits, and perhaps a flood.
    fn store_lookup(&self, visits: usize, has_flood: bool) {
        let record = maintenance::RepairRecord {
            standing: maintenance::repair_record::Standing::Counted.into(),
            ..Default::default()
        };
        let flood = maintenance::Finding {
            code: maintenance::finding::Code::FloodRepair.into(),
            ..Default::default()
        };

        let history = maintenance::History {
            records: vec![record; visits],
            findings: Vec::from_iter(has_flood.then_some(flood)),
            sources: vec![maintenance::SourceAnswer {
                source: "shanghai".into(),
                content_id: format!("{visits}-{has_flood}"),
                ..Default::default()
            }],
            ..consistent_history(VIN)
        };
        self.mock_peers.lock_script().stored_histories.push(history);
    }
}

async fn later_flood_suspends_the_certificate_until_an_officer_decides(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let qr_text = env.get_certificate(&certificate_id).await.qr_text;
    let verify = async || {
        let verification = env.verify(&qr_text).await;
        let findings = verification.car_findings.iter();
        let kinds: Vec<String> = findings.map(|finding| finding.kind.clone()).collect();
        (verification.verdict(), kinds)
    };
    let flood = vec!["FLOOD".to_owned()];

    env.store_lookup(6, true);
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;

    // Neither erasing the records nor a lookup without the flood ends the suspension.
    let flooded = std::mem::take(&mut env.mock_peers.lock_script().stored_histories);
    assert_eq!(verify().await, (pb::Verdict::Revoked, flood.clone()));
    env.mock_peers.lock_script().stored_histories = flooded;
    env.store_lookup(2, false);
    assert_eq!(verify().await, (pb::Verdict::Revoked, flood.clone()));

    let permit = pb::DecideCaseRequest {
        case_id: case_id.clone(),
        request_id: "permit".into(),
        outcome: pb::decision::Outcome::Ready.into(),
        reason: "the buyer knows of the flood".into(),
    };
    let mut client = env.client.clone();
    let by_exporters_officer = client.decide_case(env.request_as(OFFICER, permit.clone()));
    let refusal = by_exporters_officer.await.unwrap_err();
    assert_eq!(refusal.code(), Code::FailedPrecondition);
    client
        .decide_case(env.request_in_tenant("commerce", OFFICER, permit))
        .await
        .unwrap();
    assert_eq!(verify().await, (pb::Verdict::Valid, flood.clone()));

    env.mock_peers
        .maintenance
        .fail_next(1_000, Code::Unavailable);
    assert!(verify().await.1.contains(&flood[0]));
}

async fn harmless_lookup_before_the_certificate_enters_the_decision_and_the_statement(
    db: Database,
) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.ready_case().await;

    env.store_lookup(7, false);
    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;

    assert_decision_replays(&db, &case_id).await;
    env.record_licence(&env.submit_new_batch(&case_id).await)
        .await
        .unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let certificate = env.get_certificate(&case.certificate_id).await;
    let records = &certificate.demands[1].text;
    assert!(
        records.contains("shanghai") && records.contains("7 visits"),
        "{records}"
    );
}

async fn outage_of_maintenance_keeps_a_certificate_from_being_reserved(db: Database) {
    const DECLARATION: &str = "310120260000000001";

    let env = TestEnv::with_database(db).await;
    let (_, certificate_id) = env.certified_case().await;

    env.mock_peers
        .maintenance
        .fail_next(1_000, Code::Unavailable);
    let refused = env.reserve_certificate(&certificate_id, DECLARATION).await;
    env.mock_peers.maintenance.clear();

    assert_eq!(refused.unwrap_err().code(), Code::Unavailable);
    env.reserve_certificate(&certificate_id, DECLARATION)
        .await
        .unwrap();
}
