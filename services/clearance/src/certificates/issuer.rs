//! The issuer signs certificates, keeps the transparency log, and publishes the trust bundle and the status lists.

pub(crate) mod bundle;
mod list;
mod list_names;

use std::sync::{Arc, PoisonError, RwLock};

use futures::FutureExt as _;
use time::{Duration, OffsetDateTime};
use tokio::sync::{Mutex, MutexGuard};
use tongguan_certificate::log::entry::join_bundle;
use tongguan_certificate::log::tile::Tile;
use tongguan_certificate::{
    Checkpoint, Digest, Live, NoteKey, NoteKeyKind, PublicKey, SignedCheckpoint, Signer as _,
    Timestamp, Tree, Trust, TrustBundle, Verifier,
};
use tongguan_rpc::Tasks;

use crate::certificates::error::IssuerError;
use crate::certificates::keys::{IssuerKey, IssuerKeys};
use crate::certificates::knowledge::Knowledge;
use crate::certificates::store::IssuedCertificate;
use crate::certificates::store::issue::LogSigningContext;
use crate::certificates::store::log::{self, LogStore};
use crate::certificates::witnesses::Witnesses;
use crate::config::Config;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;
pub(crate) use bundle::trusted_roots;
use bundle::{
    is_renewal_due, keys_for_next_bundle, load_or_renew_trust_bundle, load_trust_bundle,
    publish_trust_bundle,
};
pub(crate) use list::SignedStatusList;
use list::StatusListCache;
use list_names::StatusListNames;

/// Shortest time between two attempts to renew the trust bundle or an unchanged status list.
const RETRY_INTERVAL: Duration = Duration::MINUTE;

/// Signs certificates, and maintains the transparency log, the trust bundle and the status lists.
pub(crate) struct Issuer {
    pub(crate) name: String,
    pub(crate) simulated: bool,
    pub(crate) keys: IssuerKeys,
    pub(crate) knowledge: Knowledge,
    log_key: NoteKey,
    tree: Mutex<Tree>,
    verifier: RwLock<Arc<Verifier>>,
    /// When the last attempt to renew the trust bundle began, unless it succeeded. Locked until the attempt ends.
    renewal_tried: Mutex<Option<OffsetDateTime>>,
    witnesses: Witnesses,
    /// The last checkpoint that was signed and stored.
    last_stored: RwLock<Option<SignedCheckpoint>>,
    /// The newest checkpoint that enough witnesses cosigned.
    cosigned: RwLock<Option<SignedCheckpoint>>,
    lists: StatusListCache,
    list_names: StatusListNames,
    store: LogStore,
    list_size: u32,
    list_ttl: u64,
    list_renewal: Duration,
    bundle_validity: Duration,
}

/// The name of the transparency log. Fails if the issuer's name cannot be part of one.
pub fn log_name(config: &Config) -> Result<String, Error> {
    let name = format!("{}/log", config.issuer);
    if !NoteKey::is_valid_name(&name) {
        return Err(IssuerError::Name(config.issuer.clone()).into());
    }
    Ok(name)
}

impl Issuer {
    /// Opens keys, log and trust bundle. Fails if the stored log does not match its last checkpoint or what a witness saw.
    pub(crate) async fn open(
        config: &Config,
        store: LogStore,
        now: OffsetDateTime,
    ) -> Result<Self, Error> {
        Self::open_with_keys(IssuerKeys::open(config)?, config, store, now).await
    }

    /// Loads the transparency log and checks it against its last checkpoint, loads or renews the trust bundle, and shows the log
    /// to the witnesses.
    async fn open_with_keys(
        keys: IssuerKeys,
        config: &Config,
        store: LogStore,
        now: OffsetDateTime,
    ) -> Result<Self, Error> {
        let configured_size = config.status_list_capacity();
        let stored_size = store.init_status_list_size(configured_size).await?;
        if stored_size != configured_size {
            return Err(IssuerError::ListSize {
                stored: stored_size,
                requested: configured_size,
            }
            .into());
        }

        let witnesses = Witnesses::new(config)?;
        let name = log_name(config)?;
        let log_key = NoteKey::new(&name, NoteKeyKind::Log, keys.log.public_key().clone())?;

        // Read before the entries, because another process may continue the log meanwhile.
        let last = store.last_checkpoint().await?;
        let mut tree = Tree::new();
        load_new_log_leaves(&mut tree, &store).await?;

        let stored = load_trust_bundle(config, &keys, &store).await?;
        // An earlier key of the log may have signed the last checkpoint.
        let logs = stored.iter().flat_map(|bundle| &bundle.trust().logs);
        if let Some(signed) = last.and_then(|note| open_checkpoint(&note, logs.chain([&log_key])))
            && tree.find_checkpoint_mismatch(signed.checkpoint()).is_some()
        {
            return Err(IssuerError::LogDamaged.into());
        }

        if stored
            .as_ref()
            .is_some_and(|bundle| bundle.key(keys.issuer.key_id()).is_none())
        {
            tracing::warn!(
                "certificates are now signed with a key that no trust bundle has announced: give it to every replica, and tell offline verifiers to fetch the new bundle"
            );
        }

        let list_names = StatusListNames::open(config, &store, stored.is_none()).await?;
        let bundle =
            load_or_renew_trust_bundle(stored, config, &keys, &log_key, &witnesses, &store, now)
                .await?;
        let issuer = Self {
            name: config.issuer.clone(),
            simulated: config.simulated,
            keys,
            knowledge: Knowledge::new(store.database().clone(), config.max_knowledge_age()),
            log_key,
            tree: Mutex::new(tree),
            verifier: RwLock::new(Arc::new(Verifier::new(bundle))),
            renewal_tried: Mutex::default(),
            witnesses,
            last_stored: RwLock::default(),
            cosigned: RwLock::default(),
            lists: StatusListCache::default(),
            list_names,
            store,
            list_size: config.status_list_capacity(),
            list_ttl: config.status_list_ttl.max(1),
            list_renewal: config.status_list_renewal_interval(),
            bundle_validity: Duration::days(config.trust_bundle_days),
        };

        issuer.send_to_witnesses().await?;
        Ok(issuer)
    }

    /// Asks the witnesses to cosign the current checkpoint of the transparency log, unless all have. If one has seen a different
    /// log, all signing is blocked.
    pub(crate) async fn send_to_witnesses(&self) -> Result<(), Error> {
        self.ensure_signing_not_blocked()?;
        let checkpoint = {
            let tree = self.lock_current_tree().await?;
            let is_cosigned = read_cloned(&self.cosigned).is_some_and(|cosigned| {
                cosigned.checkpoint().size == tree.size()
                    && self.witnesses.have_all_cosigned(&cosigned)
            });
            if self.witnesses.is_empty() || is_cosigned {
                return Ok(());
            }
            self.unsigned_checkpoint_of(&tree)
        };

        let signed = self.sign_checkpoint(checkpoint).await?;
        let signed = match self
            .witnesses
            .collect_cosignatures(&self.tree, signed)
            .await
        {
            Err(error)
                if let Some(&IssuerError::WitnessDisagrees { seen, stored, .. }) =
                    error.downcast_ref()
                    && seen > stored
                    && self.lock_current_tree().await?.size() >= seen =>
            {
                // Another process was faster and sent a longer log. The next round sends the common log.
                return Ok(());
            }
            Err(error) if let Some(IssuerError::WitnessDisagrees { .. }) = error.downcast_ref() => {
                let reason = self.keys.block.get_or_init(|| error.to_string());
                tracing::error!(
                    why = reason,
                    "signing has stopped until an operator intervenes"
                );
                return Err(error);
            }
            result => result?,
        };

        if signed.cosigners(&self.witnesses.keys()).len() as u64 >= self.witnesses.quorum {
            write_locked(&self.cosigned, Some(signed));
        }
        Ok(())
    }

    /// Fails once a witness has seen another transparency log than the stored one. The database may then be an old copy that
    /// lacks the use of a certificate, so this process must not sign, reserve or use any.
    pub(crate) fn ensure_signing_not_blocked(&self) -> Result<(), Error> {
        match self.keys.block.get() {
            None => Ok(()),
            Some(reason) => Err(IssuerError::Barred {
                why: reason.clone(),
            }
            .into()),
        }
    }

    /// Returns the name of the status list that contains an index, and the position on that list.
    pub(crate) fn locate_status_index(&self, index: u32) -> (String, u32) {
        (
            self.list_names.name_of_list(index / self.list_size),
            index % self.list_size,
        )
    }

    /// Returns the end of the log, which is needed to append entries.
    pub(crate) async fn log_head(&self) -> Result<LogSigningContext<'_>, Error> {
        self.ensure_signing_not_blocked()?;
        Ok(LogSigningContext {
            tree: self.lock_current_tree().await?.edge(),
            sign: Box::new(|tree| {
                self.sign_with_log_key(self.unsigned_checkpoint_of(tree))
                    .boxed()
            }),
        })
    }

    /// Adds committed entries to the tree in memory, so that they need not be read back. Skips entries that do not follow its
    /// end.
    pub(crate) async fn cache_log_leaves(&self, leaves: impl Iterator<Item = (u64, Digest)>) {
        let mut tree = self.tree.lock().await;
        for (index, leaf) in leaves {
            if tree.size() == index {
                tree.append(leaf);
            }
        }
    }

    /// The newest checkpoint, with the cosignatures it has so far. With a quorum, the newest that enough witnesses cosigned.
    pub(crate) async fn latest_checkpoint(&self) -> Result<SignedCheckpoint, Error> {
        self.ensure_signing_not_blocked()?;
        if self.witnesses.quorum > 0 {
            return read_cloned(&self.cosigned).ok_or_else(|| IssuerError::NotCosigned.into());
        }

        let unsigned = self.unsigned_checkpoint_of(&*self.lock_current_tree().await?);
        let cosigned =
            read_cloned(&self.cosigned).filter(|cosigned| *cosigned.checkpoint() == unsigned);
        match cosigned {
            Some(cosigned) => Ok(cosigned),
            None => self.sign_checkpoint(unsigned).await,
        }
    }

    fn unsigned_checkpoint_of(&self, tree: &Tree) -> Checkpoint {
        Checkpoint::from_tree(self.log_key.name(), tree)
    }

    /// Locks the tree and reads new entries from the store.
    async fn lock_current_tree(&self) -> Result<MutexGuard<'_, Tree>, Error> {
        let mut tree = self.tree.lock().await;
        load_new_log_leaves(&mut tree, &self.store).await?;
        Ok(tree)
    }

    /// Signs and stores a checkpoint. If the last stored checkpoint has the same content, returns that instead.
    async fn sign_checkpoint(&self, checkpoint: Checkpoint) -> Result<SignedCheckpoint, Error> {
        if let Some(last) =
            read_cloned(&self.last_stored).filter(|last| *last.checkpoint() == checkpoint)
        {
            return Ok(last);
        }

        let signed = self.sign_with_log_key(checkpoint).await?;
        self.store
            .store_checkpoint(signed.checkpoint().size, signed.note())
            .await?;
        write_locked(&self.last_stored, Some(signed.clone()));
        Ok(signed)
    }

    /// Signs a checkpoint without holding the lock on the tree, because a token can be slow.
    async fn sign_with_log_key(&self, checkpoint: Checkpoint) -> Result<SignedCheckpoint, Error> {
        let log = self.log_key.clone();
        let signing = move |key: &IssuerKey| checkpoint.sign(&log, key);
        self.keys.log.run_signing(signing).await
    }

    /// Returns a tile of hashes or of entries, or `None` if the log has no tile at this path.
    pub(crate) async fn read_tile(&self, path: &str) -> Result<Option<Vec<u8>>, Error> {
        // A tile of entries covers the same range as the tile of hashes at level 0, so its path is parsed as that one.
        let (is_entry_tile, path) = match path.strip_prefix("tile/entries/") {
            Some(rest) => (true, format!("tile/0/{rest}")),
            None => (false, path.to_owned()),
        };
        let Some(tile) = Tile::parse(&path) else {
            return Ok(None);
        };

        let Ok(hashes) = tile.bytes(&*self.lock_current_tree().await?) else {
            return Ok(None);
        };
        if !is_entry_tile {
            return Ok(Some(hashes));
        }

        let rows = self
            .store
            .list_log_entries(
                tile.index * tongguan_certificate::log::tile::WIDTH,
                u32::from(tile.width),
            )
            .await?;
        let entries: Vec<Vec<u8>> = rows.into_iter().map(|row| row.entry).collect();
        Ok(Some(join_bundle(&entries)?))
    }

    pub(crate) fn verifier(&self) -> Arc<Verifier> {
        read_cloned(&self.verifier)
    }

    /// Takes over a trust bundle that another replica has published, so that its certificates verify here too.
    pub(crate) async fn load_newer_trust_bundle(&self) -> Result<(), Error> {
        let current = self.verifier();
        let stored = self.store.latest_trust_bundle().await?;
        let newer = stored
            .filter(|bytes| bytes != current.bundle().as_bytes())
            .and_then(|bytes| TrustBundle::open(&bytes, &[self.root_key().clone()]).ok())
            .filter(|bundle| bundle.trust().version > current.bundle().trust().version);

        if let Some(bundle) = newer {
            write_locked(&self.verifier, Arc::new(Verifier::new(bundle)));
        }
        Ok(())
    }

    /// Returns a verifier with the current trust bundle, which it renews first if that is due. If the renewal fails, the old
    /// bundle is used until it expires.
    pub(crate) async fn current_verifier(
        &self,
        now: OffsetDateTime,
    ) -> Result<Arc<Verifier>, Error> {
        let current = self.verifier();
        let trust = current.bundle().trust();
        if !is_renewal_due(trust, now) {
            return Ok(current);
        }

        // An expired bundle is useless, so wait for the renewal. While it is still valid, nobody waits for another caller's
        // attempt.
        if trust.expires_at <= Timestamp::from(now) {
            return self
                .renew_trust_bundle(self.renewal_tried.lock().await, now)
                .await;
        }
        match self.renewal_tried.try_lock() {
            Ok(last_attempt) => Ok(self
                .renew_trust_bundle(last_attempt, now)
                .await
                .unwrap_or(current)),
            // Another call is renewing the bundle.
            Err(_) => Ok(current),
        }
    }

    /// Renews the trust bundle if that is still due. Fails at once if another attempt failed less than a minute ago.
    async fn renew_trust_bundle(
        &self,
        mut last_attempt: MutexGuard<'_, Option<OffsetDateTime>>,
        now: OffsetDateTime,
    ) -> Result<Arc<Verifier>, Error> {
        let current = self.verifier();
        let trust = current.bundle().trust();
        if !is_renewal_due(trust, now) {
            return Ok(current);
        }

        self.ensure_signing_not_blocked()?;
        if last_attempt.is_some_and(|at| (now - at).abs() < RETRY_INTERVAL) {
            let reason = "the trust bundle could not be renewed less than a minute ago".to_owned();
            return Err(tongguan_certificate::Error::SignerUnavailable(reason).into());
        }

        // Set before the attempt, because a caller that goes away cancels it.
        *last_attempt = Some(now);
        let renewed = Trust {
            version: trust.version + 1,
            issued_at: now.into(),
            expires_at: (now + self.bundle_validity).into(),
            keys: keys_for_next_bundle(&trust.keys, &self.keys, now, self.bundle_validity),
            ..trust.clone()
        };
        let bundle = publish_trust_bundle(&renewed, &self.keys, &self.store).await;
        let bundle = bundle.inspect_err(|error| {
            tracing::warn!(%error, "the trust bundle could not be renewed; the current one is used until it expires");
        })?;

        *last_attempt = None;
        let verifier = Arc::new(Verifier::new(bundle));
        write_locked(&self.verifier, verifier.clone());
        Ok(verifier)
    }

    /// The public key that verifies trust bundles.
    pub(crate) fn root_key(&self) -> &PublicKey {
        self.keys.root.public_key()
    }
}

fn read_cloned<T: Clone>(lock: &RwLock<T>) -> T {
    lock.read().unwrap_or_else(PoisonError::into_inner).clone()
}

fn write_locked<T>(lock: &RwLock<T>, value: T) {
    *lock.write().unwrap_or_else(PoisonError::into_inner) = value;
}

/// Opens a stored checkpoint with the key that signed it. Returns `None` if that key is not in `log_keys`.
pub(crate) fn open_checkpoint<'a>(
    note: &str,
    log_keys: impl IntoIterator<Item = &'a NoteKey>,
) -> Option<SignedCheckpoint> {
    log_keys
        .into_iter()
        .find_map(|log| SignedCheckpoint::open(note, log).ok())
}

/// Returns the status that verifiers get for a certificate. They read its expiry from the certificate itself.
pub(crate) fn current_certificate_status(issued: &IssuedCertificate) -> Live {
    match &issued.state {
        CertificateState::Live | CertificateState::Expired => Live::Unused,
        CertificateState::Reserved { reservation } => Live::Reserved {
            until: Timestamp::from(reservation.until),
        },
        CertificateState::Suspended { .. } => Live::Suspended,
        CertificateState::Used { at, .. } => Live::Exported {
            at: (*at).into(),
            presented: issued.arrival.as_ref().map(|arrival| arrival.at.into()),
        },
        CertificateState::Revoked { .. } => Live::Revoked,
        CertificateState::Superseded { by } => Live::Superseded { by: *by },
    }
}

/// Appends new entries from the store to the tree. Another process may have written them.
async fn load_new_log_leaves(tree: &mut Tree, store: &LogStore) -> Result<(), Error> {
    const PAGE: u32 = 4_096;
    loop {
        let leaves = store.list_leaf_hashes(tree.size(), PAGE).await?;
        let is_full_page = leaves.len() == PAGE as usize;
        for leaf in leaves {
            tree.append(log::parse_leaf_hash(leaf)?);
        }
        if !is_full_page {
            return Ok(());
        }
    }
}

/// Sends the growing log to its witnesses until the process stops.
pub(crate) fn run_witness_updates(
    issuer: Arc<Issuer>,
    config: &Config,
    tasks: &Tasks,
) -> impl Future<Output = ()> + Send + use<> {
    let pause = std::time::Duration::from_millis(config.witness_interval_ms.max(10));
    let stopping = tasks.stopping();
    async move {
        while !issuer.witnesses.is_empty() {
            tokio::select! {
                () = stopping.cancelled() => return,
                () = tokio::time::sleep(pause) => {}
            }
            if let Err(error) = issuer.send_to_witnesses().await {
                tracing::warn!(%error, "the log could not be sent to its witnesses");
            }
        }
    }
}

#[cfg(test)]
mod tests;
