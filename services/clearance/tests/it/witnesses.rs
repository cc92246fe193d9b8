//! The log and its witness: the log must contain all that the witness saw, at the start and at runtime.

use std::sync::{Arc, Mutex};

use axum::Router;
use axum::http::StatusCode;
use axum::routing::post;
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::log::witness::{AddCheckpoint, Refusal, Witness as Seen};
use tongguan_certificate::{Algorithm, Checkpoint, FileKey, NoteKey, NoteKeyKind, Signer as _};
use tongguan_clearance::fsck::{RecordKind, fsck};
use tongguan_clearance::{Config, config};
use tongguan_rpc::Tasks;
use tongguan_storage::{Database, execute};
use tongguan_testkit::{noon, on_every_database};
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::test_env::{CUSTOMS, OFFICER, date};
use crate::trust::{
    TempFolder, amend_certificate, fetch_trust_bundle, start_service, startup_error,
};

on_every_database! { tongguan_clearance::migrations();
    log_restored_from_an_old_backup_is_refused_by_its_witness_at_startup,
    witness_disagreement_blocks_signing_reservation_and_verification,
    fsck_reports_a_fork_of_equal_size,
}

/// A simulated witness on its own port, which answers as tlog-witness specifies.
struct TestWitness {
    address: String,
    key: NoteKey,
    seen: Arc<Mutex<Option<Seen>>>,
}

impl TestWitness {
    async fn start(log: NoteKey, tasks: &Tasks) -> Self {
        let signer = Arc::new(FileKey::generate(Algorithm::Ed25519).unwrap());
        let public = signer.public_key().clone();
        let key = NoteKey::new("witness.example", NoteKeyKind::Witness, public).unwrap();
        let seen = Arc::new(Mutex::new(Some(Seen::new(log.name()))));
        let answer = {
            let seen = seen.clone();
            let key = key.clone();
            move |text: String| {
                let offered: AddCheckpoint = text.parse().unwrap();
                let mut state = seen.lock().unwrap();
                let answer = match state.as_mut() {
                    None => (StatusCode::SERVICE_UNAVAILABLE, String::new()),
                    Some(witness) => match witness.add(&offered, &log) {
                        Ok(()) => (
                            StatusCode::OK,
                            witness
                                .cosign(&key, signer.as_ref(), noon().into())
                                .unwrap(),
                        ),
                        Err(Refusal::Conflict { seen }) => {
                            (StatusCode::CONFLICT, format!("{seen}\n"))
                        }
                        Err(other) => {
                            (StatusCode::from_u16(other.status()).unwrap(), String::new())
                        }
                    },
                };
                std::future::ready(answer)
            }
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        let served = axum::serve(
            listener,
            Router::new().route("/add-checkpoint", post(answer)),
        );
        let stopping = tasks.stopping();
        tasks.spawn("witness of the test", async move {
            let stop = async move { stopping.cancelled().await };
            served.with_graceful_shutdown(stop).await.unwrap();
        });
        Self { address, key, seen }
    }

    fn seen_log_size(&self) -> u64 {
        self.seen
            .lock()
            .unwrap()
            .as_ref()
            .map_or(0, |seen| seen.seen().size)
    }
}

/// Returns a witness for a database's log, and the configuration that names the witness.
async fn start_witness(db: &Database, folder: &TempFolder, tasks: &Tasks) -> (TestWitness, Config) {
    let env = start_service(db, folder.config()).await;
    let log = fetch_trust_bundle(&env).await.trust().logs[0].clone();
    env.stop().await;
    let watcher = TestWitness::start(log, tasks).await;
    let config = Config {
        witnesses: vec![config::WitnessConfig {
            vkey: watcher.key.to_string(),
            address: watcher.address.clone(),
        }],
        witness_quorum: 1,
        witness_interval_ms: 10,
        ..folder.config()
    };
    (watcher, config)
}

/// Returns the reason of a refusal from its `ErrorInfo`.
fn error_reason<T: std::fmt::Debug>(answer: Result<T, Status>) -> String {
    let info = answer.unwrap_err().get_details_error_info();
    info.map_or_default(|info| info.reason)
}

async fn witness_disagreement_blocks_signing_reservation_and_verification(db: Database) {
    let folder = TempFolder::new();
    let tasks = Tasks::new();
    let (watcher, config) = start_witness(&db, &folder, &tasks).await;
    let env = start_service(&db, config).await;
    let (_, id) = env.certified_case().await;
    let qr_text = env.get_certificate(&id).await.qr_text;
    assert_eq!(env.verify(&qr_text).await.verdict(), pb::Verdict::Valid);

    // The same log continued elsewhere, with entries that are not in this store.
    let root = tongguan_certificate::Digest::of(b"another log");
    let elsewhere = Checkpoint {
        origin: fetch_trust_bundle(&env).await.trust().logs[0]
            .name()
            .to_owned(),
        size: 50,
        root,
    };
    *watcher.seen.lock().unwrap() = Some(Seen::resume(elsewhere));
    let amend = pb::AmendCertificateRequest {
        certificate_id: id.clone(),
        reason: "the ship leaves earlier".into(),
        valid_until: Some(date(2026, 4, 20)),
        ..Default::default()
    };
    // This amendment may still be signed before the witness refuses the log's next checkpoint.
    let mut client = env.client.clone();
    let _first = client
        .amend_certificate(env.request_as(OFFICER, amend.clone()))
        .await;
    let barred = loop {
        match client.get_checkpoint(pb::GetCheckpointRequest {}).await {
            Ok(_) => tokio::task::yield_now().await,
            Err(status) => break status,
        }
    };
    assert_eq!(barred.code(), tonic::Code::FailedPrecondition);
    assert!(barred.message().contains("saw 50 entries"), "{barred}");
    assert_eq!(error_reason::<()>(Err(barred)), "LOG_BARRED");
    let list = pb::GetStatusListRequest::default();
    assert_eq!(
        error_reason(client.get_status_list(list).await),
        "LOG_BARRED"
    );

    let state = pb::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let state = client
        .reserve_certificate(env.request_as(CUSTOMS, state))
        .await;
    assert_eq!(error_reason(state), "LOG_BARRED");

    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        ..Default::default()
    };
    let checked = client
        .check_certificate(env.request_as(CUSTOMS, check))
        .await;
    assert_eq!(error_reason(checked), "LOG_BARRED");

    let again = pb::AmendCertificateRequest {
        request_id: "again".into(),
        ..amend
    };
    let again = client
        .amend_certificate(env.request_as(OFFICER, again))
        .await;
    assert!(again.is_err(), "{again:?}");
    // The log may also have lost the use of this certificate, so its state is unknown, not VALID.
    assert_eq!(
        env.verify(&qr_text).await.verdict(),
        pb::Verdict::CouldNotCheck
    );

    env.stop().await;
    tasks.stop().await;
}

async fn log_restored_from_an_old_backup_is_refused_by_its_witness_at_startup(db: Database) {
    let folder = TempFolder::new();
    let tasks = Tasks::new();
    let (watcher, config) = start_witness(&db, &folder, &tasks).await;
    let env = start_service(&db, config.clone()).await;
    let trust = fetch_trust_bundle(&env).await.trust().clone();
    assert_eq!(
        (trust.witnesses, trust.quorum),
        (vec![watcher.key.clone()], 1)
    );

    let (_, id) = env.certified_case().await;
    amend_certificate(&env, &id, 30).await;
    // The checkpoint is published as soon as the witness has cosigned it.
    let note = loop {
        let response = env.client.clone();
        let response = { response }
            .get_checkpoint(pb::GetCheckpointRequest {})
            .await;
        let checkpoint = response.unwrap().into_inner();
        if checkpoint.size == 2 && checkpoint.note.contains("witness.example") {
            break checkpoint.note;
        }
        tokio::task::yield_now().await;
    };
    assert!(note.ends_with('\n'));
    assert_eq!(watcher.seen_log_size(), 2);

    env.stop().await;

    // An unavailable witness does not prevent the start, but a check names it.
    let state = watcher.seen.lock().unwrap().take();
    start_service(&db, config.clone()).await.stop().await;
    let findings = fsck(&config, db.clone()).await.unwrap();
    let silent = "witness.example: it answered with status 503";
    assert_eq!(findings.silent_witnesses, [silent]);

    *watcher.seen.lock().unwrap() = state;
    start_service(&db, config.clone()).await.stop().await;

    // The last entry and its checkpoint are gone, as after a restore from last night's copy.
    for forget in [
        "delete from log_entries where log_index = 1",
        "delete from log_checkpoints where size > 1",
    ] {
        execute!(&db, |pool| sqlx::query(forget).execute(pool)).unwrap();
    }
    let findings = fsck(&config, db.clone()).await.unwrap();
    let named = findings
        .faults
        .iter()
        .any(|fault| fault.part == RecordKind::Witness);
    assert!(named, "{:#?}", findings.faults);

    let refused = startup_error(&db, config.clone()).await;
    assert_eq!(
        refused,
        "witness witness.example saw 2 entries in this log, but the stored log has 1 and does not continue them"
    );

    // A log that was lost completely does not start either.
    for forget in ["delete from log_entries", "delete from log_checkpoints"] {
        execute!(&db, |pool| sqlx::query(forget).execute(pool)).unwrap();
    }
    let refused = self::startup_error(&db, config.clone()).await;
    assert!(refused.contains("has 0 and does not continue"), "{refused}");

    // Without its witness, nobody could notice the loss.
    let alone = Config {
        witnesses: Vec::new(),
        witness_quorum: 0,
        ..config
    };
    start_service(&db, alone).await.stop().await;
    tasks.stop().await;
}

async fn fsck_reports_a_fork_of_equal_size(db: Database) {
    let folder = TempFolder::new();
    let tasks = Tasks::new();
    let (watcher, config) = start_witness(&db, &folder, &tasks).await;
    let env = start_service(&db, config.clone()).await;
    env.certified_case().await;
    while watcher.seen_log_size() < 1 {
        tokio::task::yield_now().await;
    }
    env.stop().await;
    let agreed = fsck(&config, db.clone()).await.unwrap();
    assert_eq!(agreed.faults, []);
    assert_eq!(agreed.agreeing_witnesses, ["witness.example"]);

    let fork = Checkpoint {
        origin: format!("{}/log", config.issuer),
        size: 1,
        root: tongguan_certificate::Digest::of(b"another log"),
    };
    *watcher.seen.lock().unwrap() = Some(Seen::resume(fork));
    let findings = fsck(&config, db).await.unwrap();

    let parts: Vec<RecordKind> = findings.faults.iter().map(|fault| fault.part).collect();
    assert_eq!(parts, [RecordKind::Witness]);
    tasks.stop().await;
}
