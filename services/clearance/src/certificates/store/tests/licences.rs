//! Tests that a car which left its licence has no part in the licence's declaration, although its line stays in the batch.

use time::macros::date;
use tongguan_storage::{Database, transaction};
use tongguan_testkit::{noon, on_every_database};
use uuid::Uuid;

use super::issuing::{TestIssuer, VINS, numbered_id};
use crate::cases::store::tests::{change_context, no_idempotency_key, sample_case, tenant};
use crate::cases::store::{AuditEvent, CaseStore};
use crate::certificates::store::{CertificateStore, IssuedCertificate, insert_certificates};
use crate::domain::cases::{Case, Event, State};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::licences::{Batch, BatchState, LicenceScheduleLine, RecordedLicence};
use crate::error::Error;
use crate::licences::store::LicenceStore;
use crate::samples::sample_certification;

on_every_database! { crate::migrations();
    declaration_changes_skip_a_car_removed_from_the_licence,
}

const BATCH: Uuid = Uuid::from_u128(900);
const LICENCE: &str = "26-AB-100001";
/// Has a mistyped last character.
const WRONG: &str = "D-l";

/// A licence with two cars.
fn licensed_batch() -> Batch {
    let line = |number: u32| LicenceScheduleLine {
        shipment: crate::domain::licences::Shipment::default(),
        case: Uuid::from_u128(number.into()),
        vin: VINS[number as usize].parse().unwrap(),
        brand: String::new(),
        model: String::new(),
        first_registered: date!(2021 - 03 - 15),
        transfer_pending_export: date!(2026 - 02 - 20),
        manufacturer: String::new(),
        confirmation: None,
        letter: String::new(),
    };
    let licence = RecordedLicence {
        number: LICENCE.into(),
        issuer: String::new(),
        issued: date!(2026 - 03 - 02),
        valid_until: date!(2026 - 09 - 02),
        quantity: 2,
        simulated: true,
    };
    Batch {
        id: BATCH,
        state: BatchState::Licensed,
        exporter: String::new(),
        commodity_code: String::new(),
        destination: "KZ".parse().unwrap(),
        declared_quantity: 2,
        lines: vec![line(1), line(2)],
        licence: Some(licence),
        declaration: WRONG.into(),
        cancelled_because: String::new(),
        exporter_name: String::new(),
        submitted_at: None,
        returned: None,
        vouched_numbers: std::collections::BTreeMap::new(),
        version: 0,
        created_at: noon(),
        updated_at: noon(),
    }
}

/// Stores a case of the batch, or of none, whose certificate was used.
async fn store_case_with_used_certificate(store: &CaseStore, number: u32, batch: Option<Uuid>) {
    let case = Case {
        state: State::Reserved,
        certification: Some(sample_certification(numbered_id(number), noon())),
        batch,
        ..sample_case(number.into(), VINS[number as usize])
    }
    .assume_certificate_used();
    store
        .open_case(&no_idempotency_key(), &change_context(), &case)
        .await
        .unwrap();
    let mut signed = TestIssuer::new().sign_certificate(number, &case);
    signed.issued.state = CertificateState::Used {
        movement: WRONG.into(),
        at: noon(),
    };
    let tenant = tenant();
    let stored: Result<(), Error> = transaction!(store.db, Error, |tx| {
        Ok(insert_certificates(tx, noon(), &[(&tenant, &signed)]).await?)
    });
    stored.unwrap();
}

async fn declaration_changes_skip_a_car_removed_from_the_licence(db: Database) {
    let store = CaseStore::new(db);
    let licence_store = LicenceStore::new(&store);
    let certificate_store = CertificateStore::new(&store);
    let once = no_idempotency_key();
    let entry = change_context();
    let tenant = tenant();
    store_case_with_used_certificate(&store, 1, Some(BATCH)).await;
    store_case_with_used_certificate(&store, 2, None).await;
    let unchanged = |_: &mut Batch, _: &mut [Case]| Ok(None);
    let created = licence_store
        .create_batch(&once, &entry, &licensed_batch(), &[], &unchanged)
        .await;
    created.unwrap();

    let corrected = certificate_store.correct_declaration(
        &once,
        &entry,
        numbered_id(1),
        "D-1",
        "mistyped",
        false,
    );
    assert_eq!(
        corrected.await.unwrap().state.declaration_number(),
        Some("D-1")
    );
    let left = certificate_store
        .find_certificate(&tenant, numbered_id(2))
        .await
        .unwrap();
    assert_eq!(left.unwrap().state.declaration_number(), Some(WRONG));
    let licensed = licence_store
        .find_cases_by_licence(Some(&tenant), LICENCE)
        .await
        .unwrap();
    assert_eq!(licensed, [Uuid::from_u128(1)]);

    let undo = |held: &mut IssuedCertificate, case: &mut Case| {
        held.state = held.state.undo_use()?;
        case.apply_event(Event::UndoUse)?;
        Ok(AuditEvent::new("USE_UNDONE"))
    };
    let undone = certificate_store
        .undo_certificate_use(&once, &entry, numbered_id(1), &undo)
        .await;
    undone.unwrap();
    let free = licence_store
        .find_batch(&tenant, BATCH)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(free.declaration, "");
}
