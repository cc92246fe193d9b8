//! The witness: an independent party that watches one log, cosigns consistent checkpoints, and refuses forks and rollbacks.
//!
//! The witness implements C2SP tlog-witness: the log posts its checkpoint to `/add-checkpoint` with a proof from the previous
//! one. The witness stores the last accepted checkpoint durably before it sends the cosignature. Without this file, it would
//! cosign a rollback. Another operator should run it, on another machine than the log.

use std::fs::{self, File};
use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use axum::Router;
use axum::extract::{self, DefaultBodyLimit, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use tongguan_certificate::log::witness::{AddCheckpoint, Refusal, Witness as WitnessState};
use tongguan_certificate::{
    Algorithm, Digest, FileKey, NoteKey, NoteKeyKind, SignedCheckpoint, Signer as _,
};
use tongguan_storage::durable;
use tongguan_storage::secret::read_or_create;
use tongguan_vocabulary::Clock;

use crate::settings::Settings;

/// File with the last accepted checkpoint.
const STATE_FILE: &str = "checkpoint";
/// Lock file of the running witness. Two witnesses with one state would each forget checkpoints that the other saw.
const LOCK_FILE: &str = "lock";
/// Maximum size of a request in bytes: 63 hashes and a note of 16 KiB.
const MAX_REQUEST_BYTES: usize = 32 * 1024;

/// Why a witness can not start.
#[derive(Debug, thiserror::Error)]
pub enum WitnessError {
    /// No log is configured.
    #[error(
        "[witness] log is empty: set it to the key of the log to watch, as `tongguan log key` prints it"
    )]
    NoLog,
    /// A key is invalid or of another kind.
    #[error("[witness]")]
    Key(#[from] tongguan_certificate::Error),
    /// The state can not be read or written.
    #[error("{}: {source}", file.display())]
    State {
        /// The file.
        file: PathBuf,
        /// The cause.
        source: io::Error,
    },
    /// Another witness uses this folder.
    #[error("another witness uses the folder {}", .0.display())]
    InUse(PathBuf),
    /// The stored checkpoint does not belong to the configured log.
    #[error("the checkpoint in {} is not from the log {log}: {problem}", file.display())]
    ForeignState {
        /// The file.
        file: PathBuf,
        /// The configured log.
        log: String,
        /// Why the checkpoint does not belong to it.
        problem: tongguan_certificate::Error,
    },
}

/// A witness of one log.
#[derive(Clone)]
pub struct Witness(Arc<SharedWitnessState>);

struct SharedWitnessState {
    log: NoteKey,
    key: NoteKey,
    signer: FileKey,
    folder: PathBuf,
    state: Mutex<WitnessState>,
    clock: Clock,
    _lock: File,
}

impl Witness {
    /// Opens the configured witness with its last checkpoint. The first start creates its key.
    pub fn open(settings: &Settings, clock: Clock) -> Result<Self, WitnessError> {
        let config = &settings.witness;
        if config.log.is_empty() {
            return Err(WitnessError::NoLog);
        }
        let log: NoteKey = config.log.parse()?;
        if log.kind() != NoteKeyKind::Log {
            let problem = format!("{} is not the key of a log", log.name());
            return Err(tongguan_certificate::Error::Key(problem).into());
        }

        let folder = settings.witness_folder();
        let file_error = |file: PathBuf| move |source| WitnessError::State { file, source };
        fs::create_dir_all(&folder).map_err(file_error(folder.clone()))?;
        let lock =
            File::create(folder.join(LOCK_FILE)).map_err(file_error(folder.join(LOCK_FILE)))?;
        if lock.try_lock().is_err() {
            return Err(WitnessError::InUse(folder));
        }

        let path = folder.join("witness-ed25519.pk8");
        let generate_key = || FileKey::generate(Algorithm::Ed25519)?.to_pkcs8();
        let der = read_or_create(&path, generate_key).map_err(file_error(path.clone()))?;
        let signer = FileKey::from_pkcs8(Algorithm::Ed25519, &der)?;
        let key = NoteKey::new(
            &config.name,
            NoteKeyKind::Witness,
            signer.public_key().clone(),
        )?;

        let state = load_witness_state(folder.join(STATE_FILE), &log)?;

        Ok(Self(Arc::new(SharedWitnessState {
            log,
            key,
            signer,
            folder,
            state: Mutex::new(state),
            clock,
            _lock: lock,
        })))
    }

    /// The witness's key, which the log's configuration and trust bundle name.
    pub fn verifier_key(&self) -> String {
        self.0.key.to_string()
    }

    /// The watched log.
    pub fn log_name(&self) -> &str {
        self.0.log.name()
    }

    /// Number of entries in the last checkpoint.
    pub fn entries_seen(&self) -> u64 {
        self.0.lock().seen().size
    }

    /// Checks that an offered checkpoint continues the last one, stores it on disk, and returns the witness's cosignature.
    pub fn cosign_checkpoint(&self, request_body: &str) -> Result<String, CosignError> {
        let inner = &self.0;
        let offered: AddCheckpoint = request_body.parse().map_err(|_| Refusal::Malformed)?;

        let mut state = inner.lock();
        let mut next_state = state.clone();
        next_state.add(&offered, &inner.log)?;
        if next_state != *state {
            durable::replace(&inner.folder.join(STATE_FILE), offered.note.as_bytes())?;
            *state = next_state;
        }

        state
            .cosign(&inner.key, &inner.signer, inner.clock.now().into())
            .map_err(|error| CosignError::Disk(io::Error::other(error)))
    }

    /// HTTP routes of the witness.
    pub fn routes(self) -> Router {
        Router::new()
            .route("/", get(handle_status_page))
            .route("/checkpoint", get(handle_last_checkpoint))
            .route("/{origin_hash}/checkpoint", get(handle_checkpoint_of_log))
            .route("/add-checkpoint", post(handle_add_checkpoint))
            .layer(DefaultBodyLimit::max(MAX_REQUEST_BYTES))
            .with_state(self)
    }
}

impl SharedWitnessState {
    fn lock(&self) -> std::sync::MutexGuard<'_, WitnessState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Why there is no cosignature.
#[derive(Debug, thiserror::Error)]
pub enum CosignError {
    /// The protocol does not allow the cosignature.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The state could not be written, so nothing was stored or signed.
    #[error("the checkpoint cannot be stored or cosigned")]
    Disk(#[from] io::Error),
}

/// Resumes from the stored checkpoint; without one, the witness has seen nothing of the log.
fn load_witness_state(file: PathBuf, log_key: &NoteKey) -> Result<WitnessState, WitnessError> {
    let note = match fs::read_to_string(&file) {
        Ok(note) => note,
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            return Ok(WitnessState::new(log_key.name()));
        }
        Err(source) => return Err(WitnessError::State { file, source }),
    };

    match SignedCheckpoint::open(&note, log_key) {
        Ok(signed) => Ok(WitnessState::resume(signed.checkpoint().clone())),
        Err(problem) => Err(WitnessError::ForeignState {
            file,
            log: log_key.name().to_owned(),
            problem,
        }),
    }
}

/// Answers `POST /add-checkpoint` with the cosignature, or with the status that the protocol prescribes for the refusal.
async fn handle_add_checkpoint(State(witness): State<Witness>, request: String) -> Response {
    match witness.cosign_checkpoint(&request) {
        Ok(line) => line.into_response(),
        Err(CosignError::Refused(refusal)) => {
            tracing::warn!(log = witness.log_name(), %refusal, "not cosigned");
            let status = StatusCode::from_u16(refusal.status()).unwrap_or_default();
            match refusal {
                Refusal::Conflict { seen } => {
                    let kind = [(header::CONTENT_TYPE, "text/x.tlog.size")];
                    (status, kind, format!("{seen}\n")).into_response()
                }
                other => (status, format!("{other}\n")).into_response(),
            }
        }
        Err(CosignError::Disk(error)) => {
            tracing::error!(%error, "the checkpoint cannot be stored or cosigned");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}

async fn handle_last_checkpoint(State(witness): State<Witness>) -> Result<String, StatusCode> {
    fs::read_to_string(witness.0.folder.join(STATE_FILE)).map_err(|_| StatusCode::NOT_FOUND)
}

/// Serves monitors the last checkpoint with the witness's cosignature. They name the log by the SHA-256 of its origin.
async fn handle_checkpoint_of_log(
    State(witness): State<Witness>,
    extract::Path(origin_hash): extract::Path<String>,
) -> Result<String, StatusCode> {
    if origin_hash != Digest::of(witness.log_name().as_bytes()).to_string() {
        return Err(StatusCode::NOT_FOUND);
    }

    // The lock keeps the file and the state at the same checkpoint.
    let inner = &witness.0;
    let state = inner.lock();
    let note =
        fs::read_to_string(inner.folder.join(STATE_FILE)).map_err(|_| StatusCode::NOT_FOUND)?;
    let cosignature = state
        .cosign(&inner.key, &inner.signer, inner.clock.now().into())
        .map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
    Ok(format!("{note}{}\n", cosignature.trim_end()))
}

async fn handle_status_page(State(witness): State<Witness>) -> String {
    format!(
        "witness {}\nwatches {}\nsaw {} entries\n",
        witness.verifier_key(),
        witness.log_name(),
        witness.entries_seen()
    )
}

#[cfg(test)]
mod tests {
    use tongguan_certificate::{Checkpoint, Tree};
    use tongguan_vocabulary::Clock;

    use super::*;

    struct TestLog(NoteKey, FileKey);

    impl TestLog {
        fn new() -> Self {
            let key = FileKey::generate(Algorithm::Ed25519).unwrap();
            let public = key.public_key().clone();
            Self(
                NoteKey::new("log.example", NoteKeyKind::Log, public).unwrap(),
                key,
            )
        }

        fn add_checkpoint_request(&self, old: u64, size: u64, seed: u64) -> String {
            let leaves = (0..size).map(|n| Digest::of(&(n + seed).to_be_bytes()));
            let tree = Tree::from_leaf_hashes(leaves);
            let signed = Checkpoint::from_tree("log.example", &tree)
                .sign(&self.0, &self.1)
                .unwrap();
            let proof = match old {
                0 => Vec::new(),
                old => tree.consistency_proof(old, size).unwrap(),
            };
            let note = signed.note().to_owned();
            AddCheckpoint { old, proof, note }.to_string()
        }

        fn open_witness(&self, folder: &std::path::Path) -> Result<Witness, WitnessError> {
            let mut settings = Settings::in_folder(folder);
            settings.witness.log = self.0.to_string();
            Witness::open(&settings, Clock::system())
        }
    }

    fn temp_folder(name: &str) -> PathBuf {
        let folder =
            std::env::temp_dir().join(format!("tongguan-witness-{name}-{}", std::process::id()));
        let _ = fs::remove_dir_all(&folder);
        folder
    }

    #[test]
    fn restarted_witness_refuses_rollbacks_and_forks() {
        let log = TestLog::new();
        let folder = temp_folder("outlives");
        let witness = log.open_witness(&folder).unwrap();
        let vkey = witness.verifier_key();
        let line = witness
            .cosign_checkpoint(&log.add_checkpoint_request(0, 9, 0))
            .unwrap();
        assert!(line.starts_with('\u{2014}'));
        assert!(matches!(
            log.open_witness(&folder),
            Err(WitnessError::InUse(_))
        ));

        drop(witness);
        let restarted = log.open_witness(&folder).unwrap();
        assert_eq!(
            (restarted.entries_seen(), restarted.verifier_key()),
            (9, vkey)
        );

        let fork = restarted.cosign_checkpoint(&log.add_checkpoint_request(9, 9, 1));
        assert!(matches!(
            fork,
            Err(CosignError::Refused(Refusal::Inconsistent))
        ));

        // An old copy of the log, and a log that does not know what the witness saw.
        for (old, size, seed) in [(0, 5, 0), (0, 9, 0)] {
            let refused = restarted.cosign_checkpoint(&log.add_checkpoint_request(old, size, seed));
            let refused = refused.map_err(|error| error.to_string());
            assert_eq!(
                refused,
                Err("this witness last saw another checkpoint, with 9 entries".to_owned()),
                "{old} {size}"
            );
        }

        assert!(
            restarted
                .cosign_checkpoint(&log.add_checkpoint_request(9, 300, 0))
                .is_ok()
        );
        assert!(matches!(
            restarted.cosign_checkpoint(&log.add_checkpoint_request(300, 301, 7)),
            Err(CosignError::Refused(Refusal::Inconsistent))
        ));
        assert_eq!(restarted.entries_seen(), 300);
        drop(restarted);

        // Another log's witness does not take over this state.
        assert!(matches!(
            TestLog::new().open_witness(&folder),
            Err(WitnessError::ForeignState { .. })
        ));
        fs::remove_dir_all(&folder).unwrap();
    }

    #[test]
    fn a_witness_without_a_log_does_not_start() {
        let settings = Settings::in_folder(&temp_folder("none"));
        assert!(matches!(
            Witness::open(&settings, Clock::system()),
            Err(WitnessError::NoLog)
        ));
    }
}
