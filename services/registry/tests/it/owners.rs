//! Owners are stored only in the vault, read only with a purpose, and erased for good.

use std::fmt::Write;

use sqlx::AssertSqlSafe;
use tongguan_api::registry::v1 as pb;
use tongguan_registry::Config;
use tongguan_storage::{self as storage, Database, On, Vault, outbox};
use tongguan_testkit::{noon, on_every_database};
use tonic::{Code, Request};
use tonic_types::StatusExt;

use crate::test_env::{TestEnv, sample_car, transfer_request};

const VIN: &str = "LSVWY4180KN246094";
const OTHER: &str = "LBEHDAEB58Y038860";
const NAME: &str = "试验用户甲";
const NUMBER: &str = "110105194912310021";

on_every_database! { tongguan_registry::migrations();
    an_owner_is_read_with_a_purpose_and_the_read_is_listed,
    owner_data_never_appears_in_plain_text,
    an_erased_person_is_gone_from_every_vehicle,
    audit_log_is_append_only,
    reading_an_owner_needs_the_scope_and_the_same_tenant,
    request_id_reused_with_another_owner_is_refused,
    owner_without_name_or_document_type_is_refused,
    citizen_id_with_lower_case_x_is_the_same_person,
    person_stored_by_an_older_release_with_lower_case_x_is_found,
}

fn sample_owner() -> pb::Owner {
    pb::Owner {
        name: NAME.into(),
        document_type: "居民身份证".into(),
        document_number: NUMBER.into(),
        phone: "13800000000".into(),
        address: "试验路 1 号".into(),
    }
}

fn registration(vin: &str, owner: pb::Owner) -> pb::RegisterVehicleRequest {
    pb::RegisterVehicleRequest {
        request_id: format!("owned-{vin}"),
        vehicle: Some(sample_car(vin)),
        owner: Some(owner),
        ..Default::default()
    }
}

async fn register(env: &TestEnv, vin: &str) -> pb::Vehicle {
    env.register_with(registration(vin, sample_owner())).await
}

fn vault_request<M>(env: &TestEnv, message: M) -> Request<M> {
    let scopes = ["registry.personal", "registry.erase", "registry.audit"];
    env.request_with_scopes("acme", &scopes, message)
}

async fn read_owner(env: &TestEnv, vin: &str) -> Result<pb::ReadOwnerResponse, tonic::Status> {
    let request = pb::ReadOwnerRequest {
        vin: vin.into(),
        purpose: "licence application 7".into(),
    };
    let response = env
        .client
        .clone()
        .read_owner(vault_request(env, request))
        .await;
    response.map(tonic::Response::into_inner)
}

async fn list_accesses(env: &TestEnv, person: &str) -> Vec<pb::OwnerRead> {
    let request = pb::ListOwnerReadsRequest {
        person: person.into(),
        ..Default::default()
    };
    let request = vault_request(env, request);
    let response = env.client.clone().list_owner_reads(request).await;
    response.unwrap().into_inner().reads
}

async fn an_owner_is_read_with_a_purpose_and_the_read_is_listed(db: Database) {
    let env = TestEnv::start(db).await;
    register(&env, VIN).await;

    let owner_read = read_owner(&env, VIN).await.unwrap();
    assert_eq!(owner_read.owner, Some(sample_owner()));
    let listed = list_accesses(&env, &owner_read.person).await;
    assert_eq!(listed.len(), 1);
    assert_eq!(listed[0].id, owner_read.read);
    assert_eq!(
        [
            &listed[0].actor,
            &listed[0].action,
            &listed[0].purpose,
            &listed[0].vin
        ],
        ["tester", "READ", "licence application 7", VIN]
    );

    let missing = read_owner(&env, OTHER).await.unwrap_err();
    assert_eq!(missing.code(), Code::NotFound);

    let purposeless = pb::ReadOwnerRequest {
        vin: VIN.into(),
        purpose: " x ".into(),
    };
    let refused = env
        .client
        .clone()
        .read_owner(vault_request(&env, purposeless))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::InvalidArgument);
    assert_eq!(
        list_accesses(&env, "").await.len(),
        1,
        "a refusal is no look"
    );
}

/// Returns every row of every table: as hexadecimal digits on SQLite, in the row format of PostgreSQL otherwise.
async fn dump_tables(db: &Database) -> String {
    const TABLES: [&str; 9] = [
        "vehicles",
        "vehicle_events",
        "imports",
        "owners",
        "idempotency",
        "outbox",
        "vault_persons",
        "vault_records",
        "vault_looks",
    ];

    let mut dump = String::new();
    for table in TABLES {
        let rows: Vec<String> = match db {
            On::Sqlite(pool) => {
                let names = format!(
                    "select group_concat('coalesce(hex(' || name || '), '''')', ' || ') from pragma_table_info('{table}')"
                );
                let names = sqlx::query_scalar(AssertSqlSafe(names));
                let columns: String = names.fetch_one(pool).await.unwrap();
                let rows = format!("select {columns} from {table}");
                let rows = sqlx::query_scalar(AssertSqlSafe(rows));
                rows.fetch_all(pool).await.unwrap()
            }
            On::Postgres(pool) => {
                let rows = format!("select cast({table} as text) from {table}");
                let rows = sqlx::query_scalar(AssertSqlSafe(rows));
                rows.fetch_all(pool).await.unwrap()
            }
        };
        dump.push_str(&rows.join("\n"));
    }
    dump
}

/// Returns true if the text occurs, as it is or in hexadecimal digits.
fn contains_text(dump: &str, text: &str) -> bool {
    let mut hex = String::new();
    for byte in text.bytes() {
        write!(hex, "{byte:02X}").unwrap();
    }
    [text, &hex, &hex.to_lowercase()]
        .iter()
        .any(|form| dump.contains(*form))
}

async fn owner_data_never_appears_in_plain_text(db: Database) {
    let env = TestEnv::start(db.clone()).await;
    let mut output = format!("{:?}", register(&env, VIN).await);

    let sold = pb::RecordTransferPendingExportRequest {
        owner: Some(sample_owner()),
        ..transfer_request(VIN)
    };
    let response = env
        .client
        .clone()
        .record_transfer_pending_export(env.request(sold))
        .await;
    write!(output, "{:?}", response.unwrap()).unwrap();
    read_owner(&env, VIN).await.unwrap();

    let tenant = "acme".parse().unwrap();
    let events = outbox::read_after(&db, &tenant, "vehicles", 0, 10)
        .await
        .unwrap();
    assert_eq!(events.len(), 2);
    write!(output, "{events:?}").unwrap();

    let stored = dump_tables(&db).await;
    assert!(contains_text(&stored, VIN) && contains_text(&stored, "licence application 7"));
    output += &stored;
    for personal in [NAME, NUMBER, "13800000000", "试验路"] {
        assert!(
            !contains_text(&output, personal),
            "{personal} stands in the clear"
        );
    }
}

async fn an_erased_person_is_gone_from_every_vehicle(db: Database) {
    let env = TestEnv::start(db).await;
    register(&env, VIN).await;
    register(&env, OTHER).await;
    let stored_person = read_owner(&env, VIN).await.unwrap();
    assert_eq!(
        read_owner(&env, OTHER).await.unwrap().person,
        stored_person.person
    );

    let erase = pb::ErasePersonRequest {
        request_id: "e-1".into(),
        person: stored_person.person.clone(),
        reason: "request of the person".into(),
    };

    let erased = env
        .client
        .clone()
        .erase_person(vault_request(&env, erase.clone()))
        .await
        .unwrap()
        .into_inner();

    env.clock.advance(time::Duration::hours(1));
    let again = env
        .client
        .clone()
        .erase_person(vault_request(&env, erase))
        .await;
    assert_eq!(again.unwrap().into_inner(), erased);

    for vin in [VIN, OTHER] {
        let after_erasure = read_owner(&env, vin).await.unwrap();
        assert_eq!(
            (after_erasure.owner, after_erasure.erase_time),
            (None, erased.erase_time)
        );
    }

    let actions: Vec<String> = list_accesses(&env, &stored_person.person)
        .await
        .into_iter()
        .map(|access| access.action)
        .collect();
    assert_eq!(
        actions,
        ["READ", "READ", "ERASED", "READ_ERASED", "READ_ERASED"]
    );

    let unknown = pb::ErasePersonRequest {
        person: "00000000-0000-4000-8000-000000000001".into(),
        reason: "request of the person".into(),
        ..Default::default()
    };
    let refused = env
        .client
        .clone()
        .erase_person(vault_request(&env, unknown))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::NotFound);
}

async fn audit_log_is_append_only(db: Database) {
    let env = TestEnv::start(db.clone()).await;
    register(&env, VIN).await;
    read_owner(&env, VIN).await.unwrap();

    for sql in [
        "update vault_looks set actor = 'nobody'",
        "delete from vault_looks",
    ] {
        let refused = match &db {
            On::Sqlite(pool) => sqlx::query(sql).execute(pool).await.map(drop),
            On::Postgres(pool) => sqlx::query(sql).execute(pool).await.map(drop),
        };
        let message = refused.unwrap_err().to_string();
        assert!(message.contains("append-only"), "{message}");
    }
    assert_eq!(list_accesses(&env, "").await.len(), 1);
}

async fn reading_an_owner_needs_the_scope_and_the_same_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    register(&env, VIN).await;
    let request = || pb::ReadOwnerRequest {
        vin: VIN.into(),
        purpose: "curiosity".into(),
    };

    let without = env.client.clone().read_owner(env.request(request())).await;
    assert_eq!(without.unwrap_err().code(), Code::PermissionDenied);
    let rival = env.request_with_scopes("rival", &["registry.personal"], request());
    let foreign = env.client.clone().read_owner(rival).await;
    assert_eq!(foreign.unwrap_err().code(), Code::NotFound);
}

async fn request_id_reused_with_another_owner_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let first = register(&env, VIN).await;
    assert_eq!(register(&env, VIN).await, first);

    let other = pb::Owner {
        phone: "13900000000".into(),
        ..sample_owner()
    };
    let request = env.request(registration(VIN, other));
    let refused = env.client.clone().register_vehicle(request).await;
    let info = refused.unwrap_err().get_details_error_info().unwrap();
    assert_eq!(info.reason, "IDEMPOTENCY_KEY_REUSED");
}

async fn owner_without_name_or_document_type_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let nameless = pb::Owner {
        document_number: NUMBER.into(),
        ..Default::default()
    };

    let request = env.request(registration(VIN, nameless));
    let refused = env.client.clone().register_vehicle(request).await;
    let violations = refused
        .unwrap_err()
        .get_details_bad_request()
        .unwrap()
        .field_violations;
    let fields: Vec<&str> = violations.iter().map(|v| v.field.as_str()).collect();
    assert_eq!(fields, ["owner.document_type", "owner.name"]);
}

/// Registers a vehicle whose owner has this citizen id, and returns the id of the person.
async fn register_and_get_person(env: &TestEnv, vin: &str, number: &str) -> String {
    let owner = pb::Owner {
        document_number: number.into(),
        ..sample_owner()
    };
    env.register_with(registration(vin, owner.clone())).await;
    let stored_person = read_owner(env, vin).await.unwrap();
    assert_eq!(
        stored_person.owner,
        Some(owner),
        "the number stays as it was sent"
    );
    stored_person.person
}

async fn citizen_id_with_lower_case_x_is_the_same_person(db: Database) {
    let env = TestEnv::start(db).await;
    let small = register_and_get_person(&env, VIN, "11010519491231002x").await;
    let large = register_and_get_person(&env, OTHER, "11010519491231002X").await;
    assert_eq!(small, large);
}

async fn person_stored_by_an_older_release_with_lower_case_x_is_found(db: Database) {
    let config = Config {
        vault_key: "1".repeat(64),
        ..Config::default()
    };
    let env = TestEnv::start_with(db.clone(), config).await.unwrap();
    let vault = Vault::open(&db, &[[0x11; 32]]).unwrap();
    let tenant = "acme".parse().unwrap();
    let document_key = "居民身份证\n11010519491231002x";
    let older = vault.derive_person_id(&tenant, document_key).await.unwrap();

    let mut tx = storage::begin(&db).await.unwrap();
    let owner = br#"{"name":"","document_type":"","document_number":"","phone":"","address":""}"#;
    let stored = vault.put(&mut tx, &tenant, older, owner, noon()).await;
    stored.unwrap();
    storage::commit(tx).await.unwrap();

    let stored_person = register_and_get_person(&env, VIN, "11010519491231002X").await;
    assert_eq!(stored_person, older.to_string());
    assert_eq!(
        register_and_get_person(&env, OTHER, "11010519491231002x").await,
        stored_person
    );
}
