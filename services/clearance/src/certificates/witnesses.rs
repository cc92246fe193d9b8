//! Client of the log's witnesses, which receive every new checkpoint and detect a log that lost or changed entries.
//!
//! The protocol is C2SP tlog-witness. An unreachable witness is no evidence against the log. A witness that saw more or other
//! entries is: the log was restored from an old copy or forked, and nothing is signed on it.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::future::{join_all, try_join_all};
use tokio::sync::Mutex;
use tongguan_certificate::log::Hash;
use tongguan_certificate::log::witness::AddCheckpoint;
use tongguan_certificate::{NoteKey, NoteKeyKind, SignedCheckpoint, Tree};
use tongguan_rpc::build_http_client;

use crate::certificates::error::IssuerError;
use crate::config::Config;
use crate::error::Error;

/// Timeout of a request to a witness. Every change must be visible to everybody within five seconds.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);
/// Largest accepted response, bytes: one cosignature line. A witness is an outside party.
const MAX_RESPONSE_BYTES: usize = 4_096;

/// The configured witnesses.
pub(crate) struct Witnesses {
    all: Vec<Witness>,
    http: reqwest::Client,
    pub(crate) quorum: u64,
}

struct Witness {
    key: NoteKey,
    address: String,
    /// Number of entries in the last checkpoint that the witness saw, as far as known.
    seen: AtomicU64,
}

impl Witness {
    /// Returns the checkpoint with `line` added; `None` unless the line is this witness's valid cosignature.
    fn add_verified_cosignature(
        &self,
        signed: &SignedCheckpoint,
        line: &str,
    ) -> Option<SignedCheckpoint> {
        let mut cosigned = signed.clone();
        cosigned.add_cosignature(line).ok()?;

        let is_cosigner = !cosigned
            .cosigners(std::slice::from_ref(&self.key))
            .is_empty();
        is_cosigner.then_some(cosigned)
    }
}

/// A witness's response to an `add-checkpoint` request.
pub(crate) enum WitnessResponse {
    Cosigned(String),
    /// The witness saw another number of entries.
    Saw(u64),
    /// The witness saw other entries.
    Inconsistent,
    Unreachable(String),
}

impl Witnesses {
    pub(crate) fn new(config: &Config) -> Result<Self, Error> {
        let all = config.witnesses.iter().map(|witness| {
            let key: NoteKey = witness.vkey.parse()?;
            if key.kind() != NoteKeyKind::Witness {
                let message = format!("{} is not the key of a witness", key.name());
                return Err(tongguan_certificate::Error::Key(message));
            }
            Ok(Witness {
                key,
                address: witness.address.trim_end_matches('/').to_owned(),
                seen: AtomicU64::new(0),
            })
        });

        let http = build_http_client(|builder| builder.timeout(REQUEST_TIMEOUT));
        Ok(Self {
            all: all.collect::<Result<_, _>>()?,
            http: http.map_err(|error| {
                tongguan_certificate::Error::Key(format!(
                    "the HTTP client could not be created: {error}"
                ))
            })?,
            quorum: config.witness_quorum,
        })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// True if all witnesses cosigned this checkpoint.
    pub(crate) fn have_all_cosigned(&self, signed: &SignedCheckpoint) -> bool {
        self.all.iter().all(|witness| {
            let key = std::slice::from_ref(&witness.key);
            !signed.cosigners(key).is_empty()
        })
    }

    /// The witnesses' keys, for the trust bundle.
    pub(crate) fn keys(&self) -> Vec<NoteKey> {
        self.all.iter().map(|witness| witness.key.clone()).collect()
    }

    /// Sends a checkpoint to all witnesses in parallel. Returns it with the cosignatures of the witnesses that answered.
    ///
    /// Fails if a witness saw a log that this one does not continue.
    pub(crate) async fn collect_cosignatures(
        &self,
        tree: &Mutex<Tree>,
        mut signed: SignedCheckpoint,
    ) -> Result<SignedCheckpoint, Error> {
        let requests = self.all.iter().map(|witness| {
            let line = self.request_cosignature(witness, tree, &signed);
            async move { Ok::<_, Error>((witness, line.await?)) }
        });

        for (witness, line) in try_join_all(requests).await? {
            let Some(line) = line else { continue };

            if let Some(cosigned) = witness.add_verified_cosignature(&signed, &line) {
                signed = cosigned;
            } else {
                tracing::warn!(
                    witness = witness.key.name(),
                    "a witness signed with another key"
                );
            }
        }
        Ok(signed)
    }

    /// Returns the name of each witness with its response to this checkpoint. The request claims that each witness last saw this
    /// checkpoint, so that none learns anything new.
    pub(crate) async fn probe_witnesses(
        &self,
        signed: &SignedCheckpoint,
    ) -> Vec<(&str, WitnessResponse)> {
        let requests = self.all.iter().map(|witness| async move {
            let proof = Vec::new();
            let note = signed.note().to_owned();
            let old = signed.checkpoint().size;
            let offer = AddCheckpoint { old, proof, note };
            let response = match self.post_checkpoint(witness, offer.to_string()).await {
                WitnessResponse::Cosigned(line)
                    if witness.add_verified_cosignature(signed, &line).is_none() =>
                {
                    WitnessResponse::Unreachable("it signs with another key".to_owned())
                }
                response => response,
            };
            (witness.key.name(), response)
        });
        join_all(requests).await
    }

    /// Sends a checkpoint to one witness. Returns its cosignature, or `None` if there is none.
    async fn request_cosignature(
        &self,
        witness: &Witness,
        tree: &Mutex<Tree>,
        signed: &SignedCheckpoint,
    ) -> Result<Option<String>, Error> {
        let size = signed.checkpoint().size;
        let disagreement = |seen: u64| {
            Error::from(IssuerError::WitnessDisagrees {
                witness: witness.key.name().to_owned(),
                seen,
                stored: size,
            })
        };

        // The first try uses the size that the witness presumably saw, the second the size that it reports.
        for _ in 0..2 {
            let old = witness.seen.load(Ordering::Relaxed).min(size);
            let proof: Vec<Hash> = match old {
                0 => Vec::new(),
                old => tree.lock().await.consistency_proof(old, size)?,
            };
            let note = signed.note().to_owned();
            let offer = AddCheckpoint { old, proof, note };

            match self.post_checkpoint(witness, offer.to_string()).await {
                WitnessResponse::Cosigned(line) => {
                    witness.seen.store(size, Ordering::Relaxed);
                    return Ok(Some(line));
                }
                WitnessResponse::Saw(seen) if seen > size || seen == old => {
                    return Err(disagreement(seen));
                }
                WitnessResponse::Saw(seen) => witness.seen.store(seen, Ordering::Relaxed),
                WitnessResponse::Inconsistent => return Err(disagreement(old)),
                WitnessResponse::Unreachable(problem) => {
                    tracing::warn!(
                        witness = witness.key.name(),
                        problem,
                        "a request to a witness failed"
                    );
                    return Ok(None);
                }
            }
        }
        // Another process of this log was faster twice. The next round follows soon.
        Ok(None)
    }

    async fn post_checkpoint(&self, witness: &Witness, offer: String) -> WitnessResponse {
        let url = format!("{}/add-checkpoint", witness.address);
        let sent = self.http.post(url).body(offer).send().await;
        let mut response = match sent {
            Ok(response) => response,
            Err(error) => return WitnessResponse::Unreachable(error.to_string()),
        };

        let status = response.status().as_u16();
        let mut body = Vec::new();
        while body.len() <= MAX_RESPONSE_BYTES {
            match response.chunk().await {
                Ok(Some(chunk)) => body.extend_from_slice(&chunk),
                Ok(None) => break,
                Err(error) => return WitnessResponse::Unreachable(error.to_string()),
            }
        }
        if body.len() > MAX_RESPONSE_BYTES {
            return WitnessResponse::Unreachable("its answer is too long".to_owned());
        }

        let body = String::from_utf8_lossy(&body).into_owned();
        match (status, body.trim_end().parse()) {
            (200, _) => WitnessResponse::Cosigned(body),
            (409, Ok(seen)) => WitnessResponse::Saw(seen),
            (422, _) => WitnessResponse::Inconsistent,
            _ => WitnessResponse::Unreachable(format!("it answered with status {status}")),
        }
    }
}
