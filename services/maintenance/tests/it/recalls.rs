//! Open recalls beside the history: from their own source, with their age, and never invented.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU16, Ordering};

use axum::Router;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use time::Duration;
use tongguan_api::maintenance::v1::{Outcome, RepairRecord};
use tongguan_maintenance::{Recall, RecallConfig, simulator};
use tongguan_storage::Database;

use crate::test_env::{OTHER_VIN, TestEnv, VIN, ask, day, known, ordinary, plain};

tongguan_testkit::on_every_database! { tongguan_maintenance::migrations();
    simulated_recalls_stand_beside_the_history_and_say_so,
    an_outage_shows_what_was_told_before_with_its_age,
    without_details_only_recalls_and_the_contents_of_records_are_missing,
}

async fn simulated_recalls_stand_beside_the_history_and_say_so(database: Database) {
    let recall = |number: &str, announced: &str| Recall {
        number: number.to_owned(),
        component: "airbag".to_owned(),
        announced: announced.to_owned(),
        ..Recall::default()
    };
    let recalls = vec![recall("R-1", "2025-03-02"), recall("R-2", "2026-02-20")];
    let simulated = simulator::Config {
        recalls: BTreeMap::from([(VIN.to_owned(), recalls)]),
        ..known(&[ordinary(VIN), ordinary(OTHER_VIN)])
    };
    let env = TestEnv::new(database, simulated, plain).await;
    let history = env.look_up(ask(VIN, "zhejiang")).await.unwrap();
    let told = history.recalls.unwrap();
    assert!(told.simulated);
    assert_eq!(told.outcome(), Outcome::Found);
    let open = told.open.iter();
    let open = open.map(|one| (one.number.as_str(), one.announced, one.open_days));
    assert_eq!(
        open.collect::<Vec<_>>(),
        [
            ("R-2", day(2026, 2, 20), Some(10)),
            ("R-1", day(2025, 3, 2), Some(365)),
        ]
    );
    let other = env.look_up(ask(OTHER_VIN, "zhejiang")).await.unwrap();
    let told = other.recalls.unwrap();
    assert_eq!((told.outcome(), told.open.len()), (Outcome::NoRecord, 0));
}

async fn without_details_only_recalls_and_the_contents_of_records_are_missing(database: Database) {
    let env = TestEnv::new(database, known(&[ordinary(VIN)]), plain).await;
    let mut request = ask(VIN, "zhejiang");
    request.skip_details = true;
    let short = env.look_up(request).await.unwrap();
    let mut whole = env.look_up(ask(VIN, "zhejiang")).await.unwrap();
    assert!(whole.recalls.take().is_some());
    assert!(!whole.records[0].shop.is_empty());
    for record in &mut whole.records {
        *record = RepairRecord {
            standing: record.standing,
            ..RepairRecord::default()
        };
    }
    whole.cached = false;
    assert_eq!(short, whole);
}

/// Starts a source of recalls that answers with the given status; returns its URL.
async fn source(status: Arc<AtomicU16>) -> String {
    async fn answer(
        State(status): State<Arc<AtomicU16>>,
        Path(vin): Path<String>,
    ) -> (StatusCode, String) {
        let status = StatusCode::from_u16(status.load(Ordering::Relaxed)).unwrap();
        let body = format!(r#"{{"recalls":[{{"number":"{vin}-1","hazard":"a\nb"}}]}}"#);
        (status, body)
    }
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let app = Router::new().fallback_service(
        Router::new()
            .route("/recalls/{vin}", axum::routing::get(answer))
            .with_state(status),
    );
    // The server ends with the test's runtime.
    tongguan_rpc::Tasks::new().spawn("recalls", async move {
        axum::serve(listener, app).await.unwrap();
    });
    format!("http://{address}/recalls")
}

async fn an_outage_shows_what_was_told_before_with_its_age(database: Database) {
    let status = Arc::new(AtomicU16::new(503));
    let mut env = TestEnv::new(database, known(&[ordinary(VIN)]), plain).await;
    env.config.recalls = RecallConfig {
        base_url: source(status.clone()).await,
        ..RecallConfig::default()
    };
    let env = env.restarted().await;
    let told = async || {
        let history = env.look_up(ask(VIN, "zhejiang")).await.unwrap();
        assert_eq!(history.outcome(), Outcome::Found);
        history.recalls.unwrap()
    };
    let unknown = told().await;
    assert_eq!(
        (unknown.outcome(), unknown.age, unknown.simulated),
        (Outcome::UpstreamDown, None, false)
    );
    assert!(unknown.detail.contains("not known"));
    status.store(200, Ordering::Relaxed);
    // After a failure, the source is not queried for half a minute.
    assert_eq!(told().await.outcome(), Outcome::UpstreamDown);
    env.world.clock.advance(Duration::seconds(31));
    let fresh = told().await;
    assert_eq!(fresh.open[0].number, format!("{VIN}-1"));
    assert_eq!(fresh.open[0].hazard, "a b");
    assert_eq!(fresh.age.unwrap().seconds, 0);
    status.store(500, Ordering::Relaxed);
    env.world.clock.advance(Duration::hours(30));
    let old = told().await;
    assert_eq!((old.outcome(), old.open.len()), (Outcome::Found, 1));
    assert_eq!(old.age.unwrap().seconds, 30 * 3_600);
    assert!(old.detail.contains("previous answer"));
    status.store(404, Ordering::Relaxed);
    env.world.clock.advance(Duration::seconds(31));
    assert_eq!(told().await.outcome(), Outcome::Unsupported);
}
