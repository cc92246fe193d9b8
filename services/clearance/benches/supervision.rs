//! Measures supervision queries over 100,000 exported cars, relative to one scan of their table.
//!
//! SQL copies the case of one car that was taken the whole way: 50 tenants, 500 exporters, a year of exits. SQLite in a file.
#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "a benchmark stops where something is wrong"
)]
#![expect(clippy::print_stdout, reason = "it prints its result")]

#[path = "../tests/it/departure.rs"]
mod departure;
#[expect(dead_code, reason = "shared with the tests, which use other parts")]
#[path = "../tests/it/peers.rs"]
mod peers;
#[expect(dead_code, reason = "shared with the tests, which use other parts")]
#[path = "../tests/it/test_env.rs"]
mod test_env;

use std::time::Instant;

use test_env::{OFFICER, TestEnv};
use tongguan_api::clearance::v1 as pb;
use tongguan_storage::{Config, Database, connect, execute, migrate, on};
use tongguan_vocabulary::Ids;

/// The same allocator as in the program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const CARS: i64 = 100_000;
/// Number of queries of each kind; the median time counts.
const TIMES: usize = 5;

const COPY: &str = "with recursive n(i) as (select 1 union all select i + 1 from n where i < $1) \
    insert into cases (tenant_id, id, vin, destination, exporter, state, open_case, version, body, created_at, updated_at, \
    month, category, powertrain, value_usd, days_registered, clearing_seconds, exited, deregister_by, deregistered, make, \
    maker, seller_code, packed) \
    select 'tenant' || (i % 50), randomblob(16), printf('LSVTGD01%09d', i), \
    case i % 5 when 0 then 'KZ' when 1 then 'RU' when 2 then 'AE' when 3 then 'UZ' else 'GE' end, \
    printf('91654004MA8T%06d', i % 500), state, 0, version, body, created_at, updated_at, month, category, powertrain, \
    value_usd, i * 37 % 3000, clearing_seconds, date(exited, '-' || (i % 365) || ' days'), \
    date(exited, '-' || (i % 365) || ' days', '60 days'), \
    case when i % 4 > 0 then date(exited, '-' || (i % 365) || ' days', '30 days') end, make || (i % 40), \
    maker || (i % 40), 'seller' || (i % 3000), packed \
    from n, (select * from cases limit 1)";
const OVERRIDES: &str = "insert into case_events (tenant_id, case_id, version, kind, state, actor, reason, recorded_at) \
    select tenant_id, id, 1000, 'OVERRIDDEN', 'REFUSED', 'officer', 'forged seal', created_at from cases \
    limit 10000";
const TENANTS: &str = "insert or ignore into followed (tenant_id, feed, position) \
    select distinct c.tenant_id, f.feed, f.position from cases c, followed f";

async fn copy_rows(db: &Database) {
    execute!(db, |pool| sqlx::query(COPY).bind(CARS).execute(pool)).unwrap();
    execute!(db, |pool| sqlx::query(OVERRIDES).execute(pool)).unwrap();
    execute!(db, |pool| sqlx::query(TENANTS).execute(pool)).unwrap();
    execute!(db, |pool| sqlx::query("analyze").execute(pool)).unwrap();
}

/// Returns the median time of a query, in milliseconds.
async fn median_query_millis(ask: impl AsyncFn()) -> f64 {
    let mut times = Vec::with_capacity(TIMES);
    for _ in 0..TIMES {
        let began = Instant::now();
        ask().await;
        times.push(began.elapsed().as_secs_f64() * 1_000.0);
    }
    times.sort_by(f64::total_cmp);
    times[TIMES / 2]
}

#[tokio::main(worker_threads = 2)]
async fn main() {
    let folder = std::env::temp_dir().join(format!("supervision-{}", Ids::random().next()));
    std::fs::create_dir_all(&folder).unwrap();
    let db = connect(&Config::file(&folder.join("clearance.db")))
        .await
        .unwrap();
    migrate(&db, &tongguan_clearance::migrations())
        .await
        .unwrap();
    let env = TestEnv::with_database(db.clone()).await;
    departure::export_new_car(&env).await;
    copy_rows(&db).await;
    let floor = median_query_millis(async || {
        const READ: &str = "select sum(value_usd) from cases where body <> ''";
        let sum: i64 = on!(&db, |pool| sqlx::query_scalar(READ).fetch_one(pool).await).unwrap();
        assert!(sum > 0);
    })
    .await;
    println!("one pass over {CARS} cases             {floor:6.0} ms");
    macro_rules! ask {
        ($words:literal, $method:ident, $request:expr, $found:expr) => {{
            let took = median_query_millis(async || {
                let request = env.request_in_tenant("commerce", OFFICER, $request);
                let answer = env.client.clone().$method(request).await.unwrap();
                let found: fn(_) -> usize = $found;
                assert!(found(answer.into_inner()) > 0);
            })
            .await;
            println!(
                "{:36} {took:6.0} ms, {:.2} times that",
                $words,
                took / floor
            );
        }};
    }
    let month = "2026-02";
    ask!(
        "exports of a month",
        list_export_figures,
        pb::ListExportFiguresRequest {
            month: month.into(),
            ..Default::default()
        },
        |answer: pb::ListExportFiguresResponse| answer.figures.len()
    );
    ask!(
        "cars under 180 days",
        list_young_cars,
        pb::ListYoungCarsRequest::default(),
        |answer: pb::ListYoungCarsResponse| answer.cars.len()
    );
    ask!(
        "overdue deregistrations",
        list_open_movements,
        pb::ListOpenMovementsRequest {
            overdue: true,
            ..Default::default()
        },
        |answer: pb::ListOpenMovementsResponse| answer.movements.len()
    );
    ask!(
        "overrides",
        list_overrides,
        pb::ListOverridesRequest::default(),
        |answer: pb::ListOverridesResponse| answer.overrides.len()
    );
    ask!(
        "exporters by their record",
        list_exporter_records,
        pb::ListExporterRecordsRequest::default(),
        |answer: pb::ListExporterRecordsResponse| answer.exporters.len()
    );
    ask!(
        "0-km shares",
        get_zero_km_shares,
        pb::GetZeroKmSharesRequest::default(),
        |answer: pb::ZeroKmShares| answer.exporters.len()
    );
    ask!(
        "0-km shares of one exporter",
        get_zero_km_shares,
        pb::GetZeroKmSharesRequest {
            exporter_code: "91654004MA8T000007".into(),
            ..Default::default()
        },
        |answer: pb::ZeroKmShares| answer.exporters.len()
    );
    env.stop().await;
    std::fs::remove_dir_all(&folder).unwrap();
}
