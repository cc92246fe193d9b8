//! What the commands of an operator find out about a database.

use tongguan_storage::{Database, examine, probe, process_mark};
use tongguan_testkit::on_every_database;
use uuid::Uuid;

on_every_database! { crate::fixtures::migrations();
    size_on_disk_grows_with_the_rows_of_a_probe,
    database_without_the_mark_of_a_process_is_not_served,
}

async fn size_on_disk_grows_with_the_rows_of_a_probe(db: Database) {
    probe::prepare(&db).await.unwrap();
    let before = examine::size_on_disk(&db).await.unwrap();
    let rows: Vec<_> = (0..300)
        .map(|id| (Uuid::from_u128(id), vec![7; 1_000]))
        .collect();

    probe::write(&db, &rows).await.unwrap();

    assert!(examine::size_on_disk(&db).await.unwrap() > before + 250_000);
}

async fn database_without_the_mark_of_a_process_is_not_served(db: Database) {
    assert!(!process_mark::is_served(&db).await.unwrap());
}
