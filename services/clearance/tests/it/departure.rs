//! A car that left the country, for the tests and the benchmark of supervision.

use tongguan_api::clearance::v1 as pb;

use crate::test_env::{CUSTOMS, TestEnv, date};

/// Returns a case whose car has left.
pub(crate) async fn export_new_car(env: &TestEnv) -> String {
    let (case_id, certificate) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&certificate, "310120260000000001")
        .await
        .unwrap();
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: certificate,
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let mut client = env.client.clone();
    client
        .consume_certificate(env.request_as(CUSTOMS, consume))
        .await
        .unwrap();
    let exit = pb::RecordExitRequest {
        case_id: case_id.clone(),
        date: Some(date(2026, 3, 2)),
        declaration_number: "310120260000000001".into(),
        ..Default::default()
    };
    client
        .record_exit(env.request_as(CUSTOMS, exit))
        .await
        .unwrap();
    case_id
}
