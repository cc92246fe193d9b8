//! Several exporters in one tenant, and the authorities: access to a vehicle, and its release.

use tongguan_access::Role;
use tongguan_api::common::v1::{ErrorReason, Problem};
use tongguan_api::registry::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt;

use crate::test_env::{TestEnv, date, sample_car, transfer_request, vin};

const VIN: &str = "LSVWY4180KN246094";
/// The exporter in the requests of [`transfer`].
const OWN: &str = "91310000MA1FL0AB1X";
const OTHER: &str = "91440300MA5DA1XX2P";

on_every_database! { tongguan_registry::migrations();
    transferred_vehicle_is_closed_to_other_exporters,
    exporter_cannot_transfer_a_vehicle_to_another_exporter,
    only_an_officer_lifts_encumbrances_and_police_status,
}

fn denial_reason<T>(response: Result<Response<T>, Status>) -> String {
    let refused = response.err().unwrap();
    assert_eq!(refused.code(), Code::PermissionDenied, "{refused:?}");
    refused.get_details_error_info().unwrap().reason
}

fn status_request(letters: &[&str]) -> pb::RecordStatusRequest {
    pb::RecordStatusRequest {
        vin: VIN.into(),
        letters: letters.iter().map(|letter| (*letter).to_owned()).collect(),
        ..Default::default()
    }
}

async fn transferred_vehicle_is_closed_to_other_exporters(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let mut client = env.client.clone();
    let sold = pb::RecordTransferPendingExportRequest {
        owner: Some(pb::Owner {
            name: "试验用户甲".into(),
            ..Default::default()
        }),
        ..transfer_request(VIN)
    };
    let sold = env.request_as(Role::Exporter, OWN, sold);
    client.record_transfer_pending_export(sold).await.unwrap();

    let read = pb::ReadOwnerRequest {
        vin: VIN.into(),
        purpose: "licence application 7".into(),
    };

    let stolen = env.request_as(Role::Exporter, OTHER, status_request(&["C"]));
    let refused = denial_reason(client.record_status(stolen).await);
    assert_eq!(refused, "NOT_EXPORTER_OF_RECORD");
    let curious = env.request_as(Role::Exporter, OTHER, read.clone());
    let refused = denial_reason(client.read_owner(curious).await);
    assert_eq!(refused, "NOT_EXPORTER_OF_RECORD");

    let unnamed = env.request_as(Role::Exporter, "", read.clone());
    assert_eq!(
        client.read_owner(unnamed).await.unwrap_err().code(),
        Code::NotFound
    );
    let own = env.request_as(Role::Exporter, OWN, read.clone());
    client.read_owner(own).await.unwrap();
    let officer = env.request_as(Role::LicenceOfficer, "", read);
    client.read_owner(officer).await.unwrap();

    let by_agent = env.request_as(Role::MarketplaceAgent, OTHER, status_request(&["A"]));
    let refused = denial_reason(client.record_status(by_agent).await);
    assert_eq!(refused, "MANDATE_MISSING");
    let by_holder = env.request_as(Role::Exporter, OWN, status_request(&["A"]));
    client.record_status(by_holder).await.unwrap();
}

async fn exporter_cannot_transfer_a_vehicle_to_another_exporter(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let mut client = env.client.clone();
    let sent = env.request_as(Role::Exporter, OTHER, transfer_request(VIN));
    let refused = denial_reason(client.record_transfer_pending_export(sent).await);
    assert_eq!(refused, "NOT_EXPORTER_OF_RECORD");

    let batch = pb::BatchRegisterVehiclesRequest {
        vehicles: vec![sample_car(&vin(1)), sample_car(&vin(2))],
        known: vec![
            pb::KnownFacts {
                transfer: transfer_request(&vin(1)).transfer,
                ..Default::default()
            },
            pb::KnownFacts::default(),
        ],
        ..Default::default()
    };
    let batch = env.request_as(Role::Exporter, OTHER, batch);
    let results = client.batch_register_vehicles(batch).await.unwrap();
    let results = results.into_inner().results;
    let reasons = results.iter().map(|row| row.problem.as_ref());
    let reasons: Vec<_> = reasons
        .map(|problem| problem.map(Problem::reason))
        .collect();
    assert_eq!(reasons, [Some(ErrorReason::NotExporterOfRecord), None]);
}

async fn only_an_officer_lifts_encumbrances_and_police_status(db: Database) {
    let env = TestEnv::start(db).await;
    env.register(VIN).await;
    let mut client = env.client.clone();

    let mortgage = pb::RecordEncumbranceRequest {
        vin: VIN.into(),
        encumbrance: Some(pb::Encumbrance {
            kind: pb::encumbrance::Kind::Mortgage.into(),
            legal_basis: "DY-2024-001".into(),
            since: Some(date(2024, 1, 0)),
            ..Default::default()
        }),
        ..Default::default()
    };
    let mortgage = env.request_as(Role::Exporter, OWN, mortgage);
    let encumbered = client.record_encumbrance(mortgage).await.unwrap();

    let lift = pb::LiftEncumbranceRequest {
        vin: VIN.into(),
        encumbrance: encumbered.into_inner().encumbrances[0].id.clone(),
        date: Some(date(2026, 3, 1)),
        ..Default::default()
    };
    for reported in [&["A"][..], &["C"], &["C", "G"]] {
        let status = env.request_as(Role::Exporter, OWN, status_request(reported));
        client.record_status(status).await.unwrap();
    }

    let exporter = env.request_as(Role::Exporter, OWN, lift.clone());
    let refused = denial_reason(client.lift_encumbrance(exporter).await);
    assert_eq!(refused, "SCOPE_MISSING");
    for fewer in [&["A"][..], &["C"], &["G", "H"]] {
        let status = env.request_as(Role::Exporter, OWN, status_request(fewer));
        let refused = denial_reason(client.record_status(status).await);
        assert_eq!(refused, "SCOPE_MISSING", "{fewer:?}");
    }

    let officer = env.request_as(Role::CustomsOfficer, "", lift);
    client.lift_encumbrance(officer).await.unwrap();
    let officer = env.request_as(Role::LicenceOfficer, "", status_request(&["A"]));
    let free = client.record_status(officer).await.unwrap().into_inner();
    assert_eq!(free.prohibitions, []);
}
