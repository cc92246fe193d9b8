//! No connection reads a standby. The pool heals after its address has led to one, and after its idle
//! connections were closed.

use tongguan_storage::{Config, Error, connect, execute, on, ping, sqlx};

use crate::cluster::PostgresCluster;
use crate::fixed_address::FixedAddress;
use crate::process::{fresh_folder, wait_until};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn pool_leaves_a_standby_and_replaces_closed_connections() {
    const WRITE: &str = "create table if not exists words (word text)";
    const CLOSE: &str = "select pg_terminate_backend(pid, 5000) from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()";
    let folder = fresh_folder();
    let primary = PostgresCluster::start(&folder, "primary");
    let standby = primary.start_asynchronous_standby(&folder, "standby");
    let address = FixedAddress::open().await;
    let url = primary
        .create_schema("pool", &address.address.to_string())
        .await;
    let database = connect(&Config {
        url,
        ..Config::default()
    })
    .await
    .unwrap();
    let read = async || {
        on!(&database, |pool| sqlx::query_scalar::<_, i32>("select 1")
            .fetch_one(pool)
            .await)
    };

    address.forward_to(standby.host().parse().ok());
    let (read_of_standby, readiness) = tokio::join!(read(), ping(&database));
    assert!(matches!(read_of_standby, Err(Error::Unavailable(_))));
    assert!(format!("{readiness:?}").contains("the host is a standby"));
    address.forward_to(primary.host().parse().ok());
    wait_until(async || execute!(&database, |pool| sqlx::query(WRITE).execute(pool)).is_ok()).await;

    // A proxy closes only connections that were idle for a while.
    primary.execute("select pg_sleep(0.2)").await;
    primary.execute(CLOSE).await;
    assert_eq!(read().await.unwrap(), 1);

    // This function answers as a standby does, behind a proxy that sends it only the reads.
    let url = primary.create_schema("split", &primary.host()).await;
    primary
        .execute(
            "create function split.current_setting(text) returns text language sql return 'on'",
        )
        .await;
    let behind_proxy = Config {
        url: format!("{url},pg_catalog"),
        ..Config::default()
    };
    let readiness = ping(&connect(&behind_proxy).await.unwrap()).await;
    assert!(
        format!("{readiness:?}").contains("sends reads to a standby"),
        "{readiness:?}"
    );

    drop((primary, standby));
    std::fs::remove_dir_all(folder).unwrap();
}
