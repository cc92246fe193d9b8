//! The files of a SQLite database: their place, their durability, their backup and what stays in them after an erasure.

use std::fs;
use std::path::PathBuf;

use tongguan_storage::backup::back_up;
use tongguan_storage::erased_pages::{is_truncation_pending, retry_truncation, truncate_log};
use tongguan_storage::{Config, Database, On, close, connect, execute, migrate, on};
use tongguan_vocabulary::Ids;

use crate::fixtures::{create_words_table, migrations, stored_words};

const WORD: &str = "Zhetysu Rare Motors";

/// A database with [`WORD`], and its file in a new folder whose name looks like an address.
async fn create_database() -> (Database, PathBuf) {
    let folder = std::env::temp_dir().join(format!("My%20Cars?-{}", Ids::random().next()));
    let file = folder.join("words.db");
    let db = connect(&Config::file(&file)).await.unwrap();
    create_words_table(&db).await;
    execute!(&db, |pool| sqlx::query(
        "insert into words (word) values ($1)"
    )
    .bind(WORD)
    .execute(pool))
    .unwrap();
    (db, file)
}

#[tokio::test]
async fn database_lies_at_its_path_and_is_fully_synced() {
    let (db, file) = create_database().await;

    let fullfsync: i64 = on!(&db, |pool| sqlx::query_scalar("pragma fullfsync")
        .fetch_one(pool)
        .await)
    .unwrap();

    assert_eq!(fullfsync, 1);
    assert!(file.exists());
    assert_eq!(Config::file(&file).sqlite_file().unwrap(), file);
    close(&db).await;
    fs::remove_dir_all(file.parent().unwrap()).unwrap();
}

#[cfg(unix)]
#[tokio::test]
async fn database_is_backed_up_where_sqlite_can_create_no_file() {
    let (db, file) = create_database().await;
    let stopped = file.with_file_name("stopped.db");
    fs::copy(&file, &stopped).unwrap();
    fs::copy(
        file.with_extension("db-wal"),
        stopped.with_extension("db-wal"),
    )
    .unwrap();
    // This has the effect of a read-only folder, also for root.
    std::os::unix::fs::symlink("nowhere/nothing", stopped.with_extension("db-shm")).unwrap();
    let copy = file.with_file_name("copy.db");

    back_up(&Config::file(&stopped), &copy).await.unwrap();

    assert_eq!(
        stored_words(&connect(&Config::file(&copy)).await.unwrap()).await,
        [WORD]
    );
    assert!(!copy.with_extension("db.source").exists());
    close(&db).await;
    fs::remove_dir_all(file.parent().unwrap()).unwrap();
}

#[tokio::test]
async fn erased_text_leaves_the_log_once_the_reader_is_gone() {
    let (db, file) = create_database().await;
    migrate(&db, &migrations()).await.unwrap();
    let On::Sqlite(pool) = &db else {
        unreachable!()
    };
    let mut reader = pool.acquire().await.unwrap();
    sqlx::raw_sql("begin; select word from words")
        .execute(&mut *reader)
        .await
        .unwrap();
    let is_in_log = || {
        String::from_utf8_lossy(&fs::read(file.with_extension("db-wal")).unwrap()).contains(WORD)
    };

    execute!(&db, |pool| sqlx::query("delete from words").execute(pool)).unwrap();
    truncate_log(&db).await;
    retry_truncation(&db).await.unwrap();
    assert!(is_in_log() && is_truncation_pending(&db).await.unwrap());

    sqlx::raw_sql("commit").execute(&mut *reader).await.unwrap();
    drop(reader);
    retry_truncation(&db).await.unwrap();
    assert!(!is_in_log() && !is_truncation_pending(&db).await.unwrap());
    close(&db).await;
    fs::remove_dir_all(file.parent().unwrap()).unwrap();
}
