//! Tests that a vehicle leaves only once, and that queries over all tenants use an index.

use tongguan_storage::{Database, On, on, sqlx};
use tongguan_testkit::{databases, noon, on_every_database};
use tongguan_vocabulary::{Tenant, day_in_china};
use uuid::Uuid;

use super::{VIN, change_context, no_idempotency_key};
use crate::cases::store::exports::{CertifiedCase, PendingExport, SELECT_CERTIFIED};
use crate::cases::store::list::{CaseFilter, WAITS_FOR_OFFICER};
use crate::cases::store::{CaseStore, ChangeContext, case, owning_tenant};
use crate::domain::cases::State;
use crate::error::Error;

on_every_database! { crate::migrations();
    officer_list_shows_only_cases_waiting_for_an_officer,
    exports_table_records_the_last_certified_case_of_a_vehicle,
}

async fn officer_list_shows_only_cases_waiting_for_an_officer(db: Database) {
    let store = CaseStore::new(db);
    for (id, (tenant, state, applied)) in (1..).zip([
        ("acme", State::Ready, true),
        ("beta", State::NeedsInformation, false),
        ("sandbox-a", State::NeedsInformation, false),
        ("beta", State::Refused, true),
        ("gamma", State::Ready, false),
    ]) {
        let entry = ChangeContext {
            tenant: tenant.parse().unwrap(),
            ..change_context()
        };
        let vin = format!("LSVWY4180KN24609{id}");
        let mut new = crate::cases::store::tests::sample_case(id, &vin);
        new.state = state;
        new.applied_on = applied.then(|| day_in_china(noon()));
        store
            .open_case(&no_idempotency_key(), &entry, &new)
            .await
            .unwrap();
    }

    let mut listed = Vec::new();
    let mut before = None;
    while let [case] = &store
        .list_cases(None, &CaseFilter::default(), None, before, 1)
        .await
        .unwrap()[..]
    {
        before = Some(case.id);
        listed.push(case.id.as_u128());
    }
    assert_eq!(listed, [2, 1]);
}

async fn exports_table_records_the_last_certified_case_of_a_vehicle(db: Database) {
    let store = CaseStore::new(db.clone());
    for (id, tenant) in [(1, "acme"), (2, "beta")] {
        let case = crate::cases::store::tests::sample_case(id, VIN);
        let tenant = tenant.parse().unwrap();
        let leaving = PendingExport {
            tenant: &tenant,
            case: &case,
            is_isolated: false,
        };
        let free: Result<_, Error> = tongguan_storage::transaction!(db, Error, |tx| {
            Ok(store.reserve_exports(tx, &[leaving]).await?)
        });
        assert_eq!(free.unwrap(), [case.id].into());
    }

    const NOTED: &str = "select tenant_id, case_id from exports";
    let noted: Vec<(String, Uuid)> =
        on!(&db, |pool| sqlx::query_as(NOTED).fetch_all(pool).await).unwrap();
    // SQLite has no replicas of earlier versions, so the table stays empty.
    let last = ("beta".to_owned(), Uuid::from_u128(2));
    let expected = matches!(db, On::Postgres(_)).then_some(last);
    assert_eq!(noted, Vec::from_iter(expected));
}

#[test]
fn certified_case_blocks_another_export_of_its_vehicle() {
    // One of `sandbox::MAGIC_VINS`.
    const MAGIC: &str = "000SANDBXR0000016";
    for (owner, state, vin, tenant, barred) in [
        ("acme", State::Certified, VIN, "beta", true),
        ("acme", State::Deregistered, VIN, "beta", true),
        ("acme", State::Certified, VIN, "acme", false),
        ("acme", State::Exited, VIN, "acme", true),
        ("acme", State::Exited, MAGIC, "acme", true),
        ("sandbox-a", State::Exited, VIN, "acme", false),
        ("acme", State::Exited, VIN, "sandbox-a", false),
        ("sandbox-b", State::Exited, VIN, "sandbox-a", false),
        ("sandbox-a", State::Deregistered, VIN, "sandbox-a", true),
        ("sandbox-a", State::Deregistered, MAGIC, "sandbox-a", false),
    ] {
        let left = CertifiedCase {
            tenant_id: owner.parse().unwrap(),
            id: Uuid::nil(),
            vin: vin.parse().unwrap(),
            state: state.as_str().to_owned(),
            certificate: None,
        };
        let found = left.blocks_export_by(&tenant.parse::<Tenant>().unwrap());
        assert_eq!(found, barred, "{state} of {owner} for {tenant}");
    }
}

#[tokio::test]
async fn cross_tenant_queries_use_an_index() {
    let On::Sqlite(pool) = databases::sqlite(&crate::migrations()).await else {
        unreachable!("a database of SQLite")
    };
    let newest = format!(
        "{}{WAITS_FOR_OFFICER} order by c.id desc limit 5",
        case::SELECT_CASES
    );
    for (sql, by) in [
        (
            owning_tenant::SELECT_CASE_OWNER.to_owned(),
            "SEARCH c USING",
        ),
        (
            owning_tenant::SELECT_BATCH_OWNER.to_owned(),
            "USING INDEX licence_batches_by_id",
        ),
        (
            format!(
                "{SELECT_CERTIFIED}select r.column1 from (values ($1)) as r where true limit -1)"
            ),
            "USING INDEX cases_leaving (vin=?)",
        ),
        (newest, "USING INDEX cases_waiting"),
    ] {
        let mut plan = sqlx::QueryBuilder::new("explain query plan ");
        plan.push(sql);
        let plan: Vec<(i64, i64, i64, String)> =
            plan.build_query_as().fetch_all(&pool).await.unwrap();
        assert!(plan.iter().any(|step| step.3.contains(by)), "{plan:#?}");
    }
}
