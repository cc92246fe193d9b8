//! Closing a database.

use tongguan_storage::{Config, Database, Error, close, connect, execute, transaction};
use tongguan_vocabulary::Ids;

use crate::fixtures::create_words_table;

async fn insert_in_transaction(db: &Database, word: &str) -> Result<u64, Error> {
    let insert = "insert into words (word) values ($1)";
    transaction!(db, Error, |tx| {
        execute!(&mut *tx, |connection| sqlx::query(insert)
            .bind(word)
            .execute(&mut **connection))
    })
}

#[tokio::test]
async fn closing_a_sqlite_file_also_closes_the_connection_of_its_transactions() {
    let name = format!("tongguan-closing-{}.db", Ids::random().next());
    let path = std::env::temp_dir().join(name);
    let db = connect(&Config::file(&path)).await.unwrap();
    create_words_table(&db).await;
    insert_in_transaction(&db, "before").await.unwrap();

    close(&db).await;

    let refused = insert_in_transaction(&db, "after").await;
    assert!(matches!(refused, Err(Error::Unavailable(_))), "{refused:?}");
    std::fs::remove_file(path).unwrap();
}
