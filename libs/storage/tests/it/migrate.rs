//! An older program on the schema of a newer one.

use sqlx::migrate::{Migration, MigrationType, Migrator};
use sqlx::{AssertSqlSafe, SqlSafeStr as _};
use tongguan_storage::{Config, Database, Migrations, connect, execute, migrate};
use tongguan_testkit::databases::postgres_url;
use tongguan_testkit::on_every_database;

on_every_database! { crate::migrate::version(1);
    previous_version_starts_on_a_newer_schema,
}

/// Returns the migrations of a made-up service up to a version; each version adds a table.
fn version(version: i64) -> Migrations {
    let migrator = || {
        let added = |number| {
            let create = AssertSqlSafe(format!("create table added_{number} (word text not null)"));
            let create = create.into_sql_str();
            Migration::new(number, "".into(), MigrationType::Simple, create, false)
        };
        Migrator::with_migrations((1..=version).map(added).collect())
    };
    Migrations {
        sqlite: migrator(),
        postgres: migrator(),
    }
}

async fn previous_version_starts_on_a_newer_schema(db: Database) {
    assert!(migrate(&db, &version(3)).await.unwrap().is_empty());
    // The tables of this library are from the newer version too.
    const NEWER: &str = "insert into _house_migrations (version, description, success, checksum, execution_time) \
                         select 9999, description, success, checksum, execution_time from _house_migrations limit 1";
    execute!(&db, |pool| sqlx::query(NEWER).execute(pool)).unwrap();
    assert_eq!(migrate(&db, &version(1)).await.unwrap(), [9999, 2, 3]);
    // Data of the newer version are still there when it runs again.
    const KEEP: &str = "insert into added_3 (word) values ('kept')";
    execute!(&db, |pool| sqlx::query(KEEP).execute(pool)).unwrap();
    assert_eq!(migrate(&db, &version(3)).await.unwrap(), [9999]);
}

#[tokio::test]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn replicas_that_migrate_at_once_apply_each_migration_once() {
    let config = Config {
        url: postgres_url().await,
        ..Config::default()
    };
    let db = connect(&config).await.unwrap();

    // The first round creates the schema, and the second upgrades it.
    for migrations in [version(2), version(5)] {
        let replica = || migrate(&db, &migrations);
        tokio::try_join!(replica(), replica(), replica()).unwrap();
    }

    assert_eq!(migrate(&db, &version(1)).await.unwrap(), [2, 3, 4, 5]);
}
