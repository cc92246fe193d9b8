//! Privacy in logs and tables: VINs are masked, plates are absent, raw answers are encrypted and erased in time.

use std::io::Write;
use std::sync::{Arc, Mutex};

use time::Duration;
use tongguan_api::common::v1::operation::State;
use tongguan_api::maintenance::v1 as pb;
use tongguan_maintenance::simulator::FaultMode;
use tongguan_storage::packed::{unpack, unpack_with_base};
use tongguan_storage::seal::Sealer;
use tongguan_storage::{Database, on};
use uuid::Uuid;

use crate::test_env::{
    OTHER_VIN, TestEnv, VIN, default_source, lookup_request, ordinary_history, simulator_with,
};

tongguan_testkit::on_every_database! { tongguan_maintenance::migrations();
    raw_responses_are_encrypted_and_erased_after_retention,
}

/// Everything that is logged on this thread.
#[derive(Clone, Default)]
struct CapturedLog(Arc<Mutex<Vec<u8>>>);

impl Write for CapturedLog {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

#[tokio::test]
async fn logs_never_contain_a_vin_or_plate() {
    let log = CapturedLog::default();
    let writer = log.clone();
    let subscriber = tracing_subscriber::fmt()
        .with_env_filter("debug,tongguan_maintenance=trace,tongguan_rpc=trace")
        .with_ansi(false)
        .with_writer(move || writer.clone())
        .finish();
    tongguan_testkit::log::keep_events_enabled();
    let guard = tracing::subscriber::set_default(subscriber);
    // With a single subscriber, a log line that another test reaches first would stay disabled here.
    let _second = tracing::Dispatch::new(tracing_subscriber::registry());

    let database = tongguan_testkit::databases::sqlite(&tongguan_maintenance::migrations()).await;
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        |source| {
            source.breaker_failures = 1_000;
            source.timeout_ms = 1_000;
        },
    )
    .await;

    for source in ["zhejiang", "shanghai"] {
        for fault_mode in [
            FaultMode::Well,
            FaultMode::Down,
            FaultMode::Hang,
            FaultMode::Html,
            FaultMode::HalfBody,
            FaultMode::NotAuthorised,
            FaultMode::RandomVin,
        ] {
            env.set_mood(source, fault_mode).await;
            let mut uncached = lookup_request(VIN, source);
            uncached.max_age = Some(pbjson_types::Duration::default());
            env.look_up(uncached).await.unwrap();
        }
    }

    let operation = env
        .start_lookup("r1", lookup_request(OTHER_VIN, "hunan"))
        .await;
    env.wait_for_state(&operation.result, State::Succeeded)
        .await;
    let purge = pb::PurgeHistoryRequest {
        vin: VIN.to_owned(),
        reason: "over".to_owned(),
        ..pb::PurgeHistoryRequest::default()
    };
    let request = env.authorise(purge, "maintenance.purge");
    env.client.clone().purge_history(request).await.unwrap();
    env.tasks.stop().await;
    drop(guard);

    let text = String::from_utf8(log.0.lock().unwrap().clone()).unwrap();
    assert!(text.contains("a maintenance source was asked"), "{text}");
    let masked = VIN.parse::<tongguan_vocabulary::Vin>().unwrap().masked();
    assert!(text.contains(&masked), "the VIN is told masked");
    for secret in [VIN, OTHER_VIN, "浙A12345", "浙A", "A12345"] {
        let line = text.lines().find(|line| line.contains(secret));
        assert_eq!(line, None, "{secret}");
    }
}

async fn raw_answers(env: &TestEnv) -> Vec<Option<Vec<u8>>> {
    let rows: Vec<(Option<Vec<u8>>,)> = on!(&env.database, |pool| {
        sqlx::query_as("select raw from answers order by fetched_at")
            .fetch_all(pool)
            .await
    })
    .unwrap();
    rows.into_iter().map(|(raw,)| raw).collect()
}

/// Returns the decrypted raw bytes of the only answer.
async fn decrypt_raw_answer(env: &TestEnv) -> String {
    const READ: &str = "select tenant_id, id, raw, packed from answers";
    let (tenant, id, raw, answer): (String, Uuid, Vec<u8>, Vec<u8>) =
        on!(&env.database, |pool| sqlx::query_as(READ)
            .fetch_one(pool)
            .await)
        .unwrap();
    let sealer = Sealer::new(&[0x5a; 32]).unwrap();
    let packed = sealer.open(&format!("{tenant}/{id}"), &raw).unwrap();
    String::from_utf8(unpack_with_base(&unpack(&answer).unwrap(), &packed).unwrap()).unwrap()
}

async fn raw_responses_are_encrypted_and_erased_after_retention(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();

    let stored = raw_answers(&env).await;
    let sealed = stored[0].as_ref().unwrap();
    assert!(
        decrypt_raw_answer(&env).await.contains("settledate"),
        "the whole answer is kept"
    );
    for plain in [VIN.as_bytes(), "模拟汽车维修厂".as_bytes(), b"settledate"] {
        assert!(
            !sealed.windows(plain.len()).any(|window| window == plain),
            "it cannot be read without the key"
        );
    }

    // Raw bytes are kept for ninety days, and the worker checks every hour.
    env.world.clock.advance(Duration::days(89));
    env.wait_for_erasure().await;
    assert!(raw_answers(&env).await[0].is_some());

    env.world.clock.advance(Duration::days(2));
    let erased = async {
        while raw_answers(&env).await[0].is_some() {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(std::time::Duration::from_mins(1), erased)
        .await
        .unwrap();
    env.tasks.stop().await;
}
