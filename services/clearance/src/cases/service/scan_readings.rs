//! Reads stored files in the background, one at a time. No decision uses what it finds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tongguan_scans::{Reading, RunError};
use tongguan_storage as storage;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::document_files::DocumentFiles;
use crate::cases::archive::sealer_of_file;
use crate::cases::store::document_files::FileId;
use crate::error::Error;

/// How often an idle reader looks for files that another replica has left.
const POLL_INTERVAL: Duration = Duration::from_secs(30);
/// A file that could not be read is tried again if somebody asks about it after this time.
const RETRY_AFTER: time::Duration = time::Duration::DAY;
/// Keeps a reading from being taken for its file, which has the same key.
const SEAL_CONTEXT: &str = "reading";

#[derive(Clone)]
pub(crate) enum ScanState {
    Waiting,
    Read(Arc<Reading>),
    NotRead,
}

impl DocumentFiles {
    /// Runs until the process stops.
    pub(crate) async fn run_reader(self: Arc<Self>) {
        let read_all = async {
            loop {
                match self.read_next_file().await {
                    Ok(true) => continue,
                    Ok(false) => {}
                    Err(error) => {
                        tracing::warn!(%error, "a scan could not be read; it is tried again");
                    }
                }
                let _ =
                    tokio::time::timeout(POLL_INTERVAL, self.archive.wake_reader.notified()).await;
            }
        };
        self.tasks
            .stopping()
            .run_until_cancelled(Box::pin(read_all))
            .await;
    }

    /// Returns false if no file waits.
    async fn read_next_file(&self) -> Result<bool, Error> {
        let Some(id) = self
            .store
            .claim_unread_file(self.clock.without_offset().now())
            .await?
        else {
            return Ok(false);
        };
        self.read_claimed_file(&id).await?;
        Ok(true)
    }

    #[tracing::instrument(skip_all)]
    async fn read_claimed_file(&self, id: &FileId) -> Result<(), Error> {
        let vault = self.archive.open_vault(&self.store.db).await?;
        let Some((file, secret)) = self.store.open_file_for_reader(vault, id).await? else {
            return Ok(self.store.forget_reading(id).await?);
        };
        let Ok(media) = file.media_type.parse() else {
            return Ok(());
        };
        let sealer = sealer_of_file(&secret.key)?;
        let file = self.decrypt_stored_file(id.clone(), file, secret).await?;

        match self.find_tools().await.read_file(&file.bytes, media).await {
            Ok(reading) => {
                let json = serde_json::to_vec(&reading).map_err(|error| {
                    storage::Error::corrupt("scan_readings.sealed", error.to_string())
                })?;
                self.store
                    .finish_reading(id, Some(&sealer.seal(SEAL_CONTEXT, &json)?))
                    .await?;
            }
            Err(tongguan_scans::Error::Program(error @ (RunError::Io(_) | RunError::TimedOut))) => {
                tracing::warn!(%error, file = id.sha256, "a scan could not be read; it is tried again");
            }
            Err(error) => {
                tracing::debug!(%error, file = id.sha256, "a scan cannot be read");
                self.store.finish_reading(id, None).await?;
            }
        }
        Ok(())
    }

    /// A failure loses nothing: the next question about a file requests its reading again.
    pub(super) async fn request_readings(&self, ids: &[FileId]) {
        if ids.is_empty() {
            return;
        }
        if let Err(error) = self
            .store
            .request_readings(ids, self.clock.without_offset().now())
            .await
        {
            tracing::warn!(%error, "scans could not be queued for reading");
        }
        self.archive.wake_reader.notify_one();
    }

    /// The state of each of these files that the exporter has stored, by its hash. Those that can be read and are not, such as
    /// the files from before the programs were installed, go to the head of the queue.
    pub(crate) async fn find_scan_states(
        &self,
        tenant: &Tenant,
        exporter: &str,
        hashes: BTreeSet<&str>,
    ) -> Result<BTreeMap<String, ScanState>, Error> {
        let mut files = self.store.find_files_by_hash(tenant, hashes).await?;
        files.retain(|file| file.exporter == exporter && file.erased_at.is_none());
        if files.is_empty() {
            return Ok(BTreeMap::new());
        }

        let stored: Vec<&str> = files.iter().map(|file| file.sha256.as_str()).collect();
        let rows = self.store.find_readings(tenant, exporter, &stored).await?;
        let rows: BTreeMap<_, _> = rows.iter().map(|row| (&row.sha256, row)).collect();
        let vault_ids: Vec<Uuid> = files
            .iter()
            .map(|file| file.id(tenant).vault_id())
            .collect();
        let vault = self.archive.open_vault(&self.store.db).await?;
        let keys = vault
            .read_unrecorded(&self.store.db, tenant, &vault_ids)
            .await?;
        let tools = self.find_tools().await;

        let mut states = BTreeMap::new();
        let mut wanted = Vec::new();
        for (file, vault_id) in files.iter().zip(vault_ids) {
            let finished = rows.get(&file.sha256).filter(|row| row.attempts_left == 0);
            let reading =
                finished.and_then(|row| open_reading(keys.get(&vault_id)?, row.sealed.as_ref()?));
            let has_just_failed = finished.is_some_and(|row| {
                row.sealed.is_none()
                    && row.attempted_at.is_some_and(|at| {
                        (self.clock.without_offset().now() - at.0).abs() < RETRY_AFTER
                    })
            });
            let is_wanted = file.media_type.parse().is_ok_and(|media| match &reading {
                Some(reading) => !reading.used_recognition && tools.can_recognise(media),
                None => !has_just_failed && tools.can_read(media),
            });

            let state = if is_wanted {
                if finished.is_some() {
                    self.store.forget_reading(&file.id(tenant)).await?;
                }
                wanted.push(file.id(tenant));
                ScanState::Waiting
            } else {
                reading
                    .filter(|reading| reading.pages_read() > 0)
                    .map_or(ScanState::NotRead, |reading| {
                        ScanState::Read(reading.into())
                    })
            };
            states.insert(file.sha256.clone(), state);
        }
        self.request_readings(&wanted).await;
        Ok(states)
    }
}

/// `None` if the file has a new key, because it was erased and stored again.
fn open_reading(key: &[u8], sealed: &[u8]) -> Option<Reading> {
    let json = sealer_of_file(key).ok()?.open(SEAL_CONTEXT, sealed).ok()?;
    serde_json::from_slice(&json).ok()
}
