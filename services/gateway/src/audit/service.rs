//! The audit log: entries are committed in batches in the background, and the hash chain can be verified.

use std::time::Duration;

use tokio::sync::mpsc::{self, error::TrySendError};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tongguan_meters::{DISCLOSED_FIELDS, DISCLOSURES, label};
use tongguan_rpc::LogThrottle;
use tongguan_vocabulary::{Clock, Tenant};

use crate::Error;
use crate::audit::domain::{AuditRecord, CrossBorderThresholds, HashChainEntry, TenantAuditRecord};
use crate::audit::peers::{OfficerAccessClients, OfficerAccessSource};
use crate::audit::store::{AuditStore, DisclosureCount};
use crate::hash_chain::GENESIS_HASH;

/// Capacity of the queue of uncommitted entries; when the queue is full, calls wait.
const QUEUE_CAPACITY: usize = 8_192;
/// Maximum number of entries per commit.
const MAX_BATCH_SIZE: usize = 512;
/// How long a call waits for a place in the queue before it is refused. Data must not be shown without a record.
const ENQUEUE_TIMEOUT: Duration = Duration::from_secs(1);
/// Minimum time between two commits. Under load each commit holds many entries, and a single entry is committed at once.
const FLUSH_INTERVAL: Duration = Duration::from_millis(10);
/// Pause after a commit that failed.
const RETRY_DELAY: Duration = Duration::from_millis(250);
/// How long failed commits are retried during shutdown: the default grace period of the process.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(30);
/// Entries read per query while the chain is verified.
const VERIFY_PAGE_SIZE: u32 = 1_000;

/// Accepts entries for the audit log. Cheap to clone.
#[derive(Clone)]
pub(crate) struct AuditRecorder {
    sender: mpsc::Sender<TenantAuditRecord>,
    store: AuditStore,
}

impl AuditRecorder {
    /// Returns a recorder and the worker that commits its entries. The worker must run until the process stops.
    pub(crate) fn new(
        store: AuditStore,
        stopping: CancellationToken,
    ) -> (Self, impl Future<Output = ()> + Send + 'static) {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        let worker = commit_queued_entries(store.clone(), receiver, stopping);
        (Self { sender, store }, worker)
    }

    /// Queues an entry for the next commit. The worker also commits queued entries during shutdown.
    pub(crate) async fn record(&self, entry: TenantAuditRecord) -> Result<(), Error> {
        match self.sender.try_send(entry) {
            Ok(()) => Ok(()),
            Err(TrySendError::Full(entry)) => self
                .sender
                .send_timeout(entry, ENQUEUE_TIMEOUT)
                .await
                .map_err(|_| Error::NotRecorded),
            // During shutdown the worker can end before the last calls. These calls write their entries themselves.
            Err(TrySendError::Closed(entry)) => self.store.append_audit_records(&[entry]).await,
        }
    }

    /// Reserves a place in the queue for the entry of a stream, which is complete only at the end of the stream.
    pub(crate) fn reserve_queue_slot(&self) -> Result<QueueSlot, Error> {
        // Streams can last for an hour, so they leave half of the queue to other calls.
        if self.sender.capacity() <= QUEUE_CAPACITY / 2 {
            return Err(Error::NotRecorded);
        }

        self.sender
            .clone()
            .try_reserve_owned()
            .map_err(|_| Error::NotRecorded)
    }

    /// Frees memory during a long stream to a caller abroad: adds the vehicles sent so far to the yearly disclosure counts, and
    /// removes them from the stream's pending audit record.
    pub(crate) async fn flush_disclosed_vehicles(
        &self,
        (tenant, record): &mut TenantAuditRecord,
    ) -> Result<(), Error> {
        // The field counts stay in the pending record and are added when the stream ends, so they are zero here.
        let mut to_count = AuditRecord {
            vin_fields: 0,
            personal_fields: 0,
            ..record.clone()
        };
        // One vehicle stays, because for a record without vehicles the subjects of the request would be counted instead.
        let kept_vehicle = to_count.cars.pop_last();
        self.store
            .add_disclosure_counts_without_entry(tenant, &to_count)
            .await?;

        record.cars = kept_vehicle.into_iter().collect();
        Ok(())
    }

    /// Queues an entry without waiting, for a response whose client disconnected.
    pub(crate) fn record_without_waiting(&self, entry: TenantAuditRecord) {
        if self.sender.try_send(entry).is_err() {
            tracing::error!(
                "a response whose client disconnected is missing from the audit log: the queue is full or closed"
            );
        }
    }
}

/// A reserved place in the queue. The worker waits for its entry even during shutdown.
pub(crate) type QueueSlot = mpsc::OwnedPermit<TenantAuditRecord>;

/// Waits for entries and moves at most `limit` of them into `entries`. Returns 0 if the channel is closed and empty. Once the
/// process stops, the channel accepts no more entries, but the queued ones are still returned.
pub(crate) async fn receive_batch<T>(
    receiver: &mut mpsc::Receiver<T>,
    entries: &mut Vec<T>,
    limit: usize,
    stopping: &CancellationToken,
) -> usize {
    tokio::select! {
            biased;
    count = receiver.recv_many(entries, limit) => return count,
            () = stopping.cancelled() => receiver.close(),
        }
    receiver.recv_many(entries, limit).await
}

/// Writes queued audit entries to the database in batches, until the queue is closed and empty. A failed batch is retried;
/// during shutdown only for [`SHUTDOWN_GRACE`].
async fn commit_queued_entries(
    store: AuditStore,
    mut receiver: mpsc::Receiver<TenantAuditRecord>,
    stopping: CancellationToken,
) {
    let mut records = Vec::with_capacity(MAX_BATCH_SIZE);
    let mut next_commit = Instant::now();
    let mut shutdown_deadline = None;
    let errors = LogThrottle::default();

    loop {
        // Lets entries accumulate until the next commit is due; shutdown ends the wait early.
        let _stopping = tokio::time::timeout_at(next_commit, stopping.cancelled()).await;
        // Records are left over only after a failed commit, and are then retried first.
        if records.is_empty() {
            let count = receive_batch(&mut receiver, &mut records, MAX_BATCH_SIZE, &stopping).await;
            if count == 0 {
                return;
            }
        }

        next_commit = Instant::now() + FLUSH_INTERVAL;
        match store.append_audit_records(&records).await {
            Ok(()) => {
                record_disclosure_metrics(&records);
                records.clear();
            }
            Err(error) => {
                if errors.should_log() {
                    tracing::error!(%error, waiting = records.len(), "cannot write the audit log; retrying until the process ends");
                }

                let now = Instant::now();
                if stopping.is_cancelled()
                    && now > *shutdown_deadline.get_or_insert(now + SHUTDOWN_GRACE)
                {
                    return;
                }
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    }
}

/// Counts the committed entries that showed data abroad.
fn record_disclosure_metrics(records: &[TenantAuditRecord]) {
    for (_, record) in records {
        if record.is_cross_border_disclosure() {
            DISCLOSURES.add(1, &[label("region", record.region.clone())]);
            DISCLOSED_FIELDS.add(record.vin_fields, &[label("class", "vin")]);
            DISCLOSED_FIELDS.add(record.personal_fields, &[label("class", "personal")]);
        }
    }
}

/// Result of verifying a hash chain.
pub(crate) struct ChainVerification {
    /// Number of valid entries from the beginning.
    pub(crate) entries: u64,
    /// Sequence number of the first invalid entry; 0 if the chain is intact.
    pub(crate) broken_at: u64,
    /// The stored hash of the last entry.
    pub(crate) head: String,
}

/// Disclosures abroad in a year, with the legal thresholds and warnings.
pub(crate) struct CrossBorderReport {
    pub(crate) year: i32,
    pub(crate) shown: Vec<DisclosureCount>,
    pub(crate) subjects: u64,
    pub(crate) thresholds: CrossBorderThresholds,
    pub(crate) warnings: Vec<String>,
}

/// The use cases of auditors. Cheap to clone.
#[derive(Clone)]
pub(crate) struct AuditService {
    pub(crate) store: AuditStore,
    pub(crate) peers: OfficerAccessClients,
    pub(crate) clock: Clock,
    pub(crate) thresholds: CrossBorderThresholds,
}

impl AuditService {
    /// Copies into the tenant's audit log the calls that government officers made about its cases and inspections. The other
    /// services record those calls. If a service does not answer, the next read of the log copies them.
    async fn import_officer_accesses(&self, tenant: &Tenant) -> Result<(), Error> {
        for source in OfficerAccessSource::ALL {
            let feed = source.cursor_name();
            loop {
                // The token of this feed is the number of the last access that the tenant's log has.
                let cursor = self.store.read_import_cursor(tenant, feed).await?;
                let last_imported = cursor.token.parse().unwrap_or(0);
                let last_micros = cursor.event_id.parse().unwrap_or(0);
                let (accesses, last_listed) = match self
                    .peers
                    .list_new_accesses(tenant, source, last_imported, last_micros)
                    .await
                {
                    Ok(page) => page,
                    Err(error) if error.is_not_installed() => break,
                    Err(error) => {
                        tracing::warn!(%error, "cannot copy calls by authorities into the tenant's audit log; the next reader of the log retries");
                        break;
                    }
                };
                if last_listed == last_imported && accesses.is_empty() {
                    break;
                }

                let newest_micros = accesses.last().map_or(last_micros, |access| access.micros);

                self.store
                    .import_officer_accesses(
                        tenant,
                        feed,
                        last_imported..last_listed,
                        newest_micros,
                        &accesses,
                    )
                    .await?;
            }
        }

        Ok(())
    }

    /// Returns at most `limit` audit entries after a sequence number, each with its parsed record. An empty `subject` matches
    /// every entry.
    pub(crate) async fn list_entries(
        &self,
        tenant: &Tenant,
        after_sequence: u64,
        subject: &str,
        limit: u32,
    ) -> Result<Vec<(HashChainEntry, AuditRecord)>, Error> {
        self.import_officer_accesses(tenant).await?;

        let entries = self
            .store
            .list_audit_entries(tenant, after_sequence, subject, limit)
            .await?;

        Ok(entries
            .into_iter()
            .map(|entry| {
                let record = serde_json::from_str(&entry.body).unwrap_or_default();
                (entry, record)
            })
            .collect())
    }

    /// Checks that nobody has altered a tenant's audit log: recomputes its hash chain, and compares the end with the stored
    /// last hash. In the result, `broken_at` is the number of the first invalid entry, or 0 if the log is intact.
    pub(crate) async fn verify_chain(&self, tenant: &Tenant) -> Result<ChainVerification, Error> {
        self.import_officer_accesses(tenant).await?;
        let (last_sequence, head) = self.store.read_last_audit_sequence_and_hash(tenant).await?;

        let mut valid_entries = 0;
        let mut previous_hash = GENESIS_HASH.to_owned();

        'chain: while valid_entries < last_sequence {
            let page = self
                .store
                .list_audit_entries(tenant, valid_entries, "", VERIFY_PAGE_SIZE)
                .await?;
            if page.is_empty() {
                break;
            }
            for entry in page {
                // Entries that were appended after the check began are ignored.
                if valid_entries == last_sequence
                    || !entry.is_valid_link_at(tenant, valid_entries + 1, &previous_hash)
                {
                    break 'chain;
                }
                valid_entries += 1;
                previous_hash = entry.sha256;
            }
        }

        let is_intact = valid_entries == last_sequence && previous_hash == head;
        Ok(ChainVerification {
            entries: valid_entries,
            broken_at: if is_intact { 0 } else { valid_entries + 1 },
            head,
        })
    }

    /// Returns the disclosures abroad in a year, for one legal basis or, if it is empty, for all. Year 0 is the current year in
    /// China.
    pub(crate) async fn report_cross_border_disclosures(
        &self,
        tenant: &Tenant,
        year: i32,
        legal_basis: &str,
    ) -> Result<CrossBorderReport, Error> {
        let year = if year == 0 {
            self.clock.today_in_china().year()
        } else {
            year
        };

        let (shown, subjects) = self
            .store
            .read_yearly_disclosure_counts(tenant, year, legal_basis)
            .await?;
        let without_purpose: i64 = shown.iter().map(|count| count.without_purpose).sum();

        Ok(CrossBorderReport {
            year,
            warnings: self
                .thresholds
                .list_warnings(subjects, without_purpose as u64),
            shown,
            subjects,
            thresholds: self.thresholds,
        })
    }
}

#[cfg(test)]
mod tests {
    use futures::future::join;
    use tongguan_storage::{Database, WriteLock as _};

    use super::*;

    #[tokio::test]
    async fn database_outage_during_shutdown_loses_no_entry() {
        let database = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
        let Database::Sqlite(pool) = &database else {
            return;
        };
        let store = AuditStore::new(database.clone());
        let stopping = CancellationToken::new();
        let (recorder, worker) = AuditRecorder::new(store.clone(), stopping.clone());
        let tenant: Tenant = "acme".parse().unwrap();
        let entry = (tenant.clone(), AuditRecord::default());
        recorder.record(entry).await.unwrap();
        stopping.cancel();

        let only_connection = pool.acquire().await.unwrap();
        // The paused clock jumps to the end of the worker's wait for the connection.
        tokio::time::pause();
        let outage = async {
            // `join` polls the worker first, so this turn comes after its first attempt.
            drop(database.lock_for_writing().await);
            tokio::time::resume();
            drop(only_connection);
        };
        join(worker, outage).await;

        assert_eq!(
            store
                .list_audit_entries(&tenant, 0, "", 9)
                .await
                .unwrap()
                .len(),
            1
        );
    }
}
