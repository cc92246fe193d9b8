//! Stored answers are found by their keys alone.

use time::OffsetDateTime;
use tongguan_storage::{Database, Error, IdempotentRequest, execute, transaction};
use tongguan_testkit::on_every_database;
use tongguan_vocabulary::Tenant;

on_every_database! { crate::fixtures::migrations();
    response_is_found_by_its_key_and_a_corrupt_one_is_an_error,
}

async fn response_is_found_by_its_key_and_a_corrupt_one_is_an_error(db: Database) {
    let (acme, rival): (Tenant, Tenant) = ("acme".parse().unwrap(), "rival".parse().unwrap());
    // Only long answers are packed.
    let answers = ["short".to_owned(), "long".repeat(100)];
    for (key, answer) in ["1", "2"].into_iter().zip(&answers) {
        let once = IdempotentRequest::new(&acme, "Say", key, b"", OffsetDateTime::UNIX_EPOCH);
        let claimed: Result<Option<String>, Error> =
            transaction!(db, Error, |tx| { once.claim(tx, answer).await });
        assert_eq!(claimed.unwrap(), None);
    }
    let said = async |tenant: &Tenant, method: &str, key: &str| {
        IdempotentRequest::find_response::<String>(&db, tenant, method, key).await
    };
    assert_eq!(
        said(&acme, "Say", "1").await.unwrap().as_ref(),
        Some(&answers[0])
    );
    assert_eq!(
        said(&acme, "Say", "2").await.unwrap().as_ref(),
        Some(&answers[1])
    );
    for (tenant, method, key) in [
        (&rival, "Say", "1"),
        (&acme, "Sing", "1"),
        (&acme, "Say", "3"),
    ] {
        assert_eq!(said(tenant, method, key).await.unwrap(), None);
    }

    const DAMAGE: &str = "update idempotency set response = '{' where key = '1'";
    assert_eq!(
        execute!(&db, |pool| sqlx::query(DAMAGE).execute(pool)).unwrap(),
        1
    );
    let damaged = said(&acme, "Say", "1").await;
    assert!(matches!(damaged, Err(Error::Corrupt { .. })), "{damaged:?}");
}
