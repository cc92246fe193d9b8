//! Finds the packs in force, and older packs by their digest.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

use time::{Duration, OffsetDateTime};
use tongguan_answer::Tariffs;
use tongguan_meters::PACKS_REFUSED;
use tongguan_rules::{Pack, Problem, Version};
use tongguan_vocabulary::day_in_china;
use uuid::Uuid;

use super::Service;
use super::rate_updates::record_age_of_rates;
use crate::domain::{Catalogue, PackSchedule, Publication, PublicationState};
use crate::error::Error;
use crate::store::StoredPack;

/// The packs in force, and all publications. All tenants share them, so they follow the real time, never a sandbox's clock.
#[derive(Clone)]
pub(super) struct PackSnapshot {
    pub(super) catalogue: Arc<Catalogue>,
    pub(super) publications: Arc<Vec<Publication>>,
    pub(super) read_at: OffsetDateTime,
    /// Orders the snapshots by the start of their reads.
    pub(super) read_number: u64,
    /// Cache of future catalogues, by the ids of the publications that they add. Used for sandboxes whose clock is ahead, and for
    /// cars that arrive later.
    pub(super) future_catalogues: Arc<Mutex<FutureCatalogues>>,
}

/// Maximum number of old compiled packs in memory.
const MAX_OLD_PACKS: usize = 64;

/// Catalogues by the ids of the publications that they add.
type FutureCatalogues = BTreeMap<Vec<Uuid>, Arc<Catalogue>>;

impl Service {
    /// The packs in force now; for a sandbox whose clock is ahead, the packs in force at its own time.
    pub(crate) async fn catalogue(&self) -> Result<Arc<Catalogue>, Error> {
        let snapshot = self.current_snapshot().await?;
        self.catalogue_at(&snapshot, self.now()).await
    }

    /// The packs in force now, and the scheduled packs, which apply to cars that arrive later.
    pub(crate) async fn pack_schedule(&self) -> Result<PackSchedule, Error> {
        let snapshot = self.current_snapshot().await?;
        let now = self.now();
        let in_force = self.catalogue_at(&snapshot, now).await?;

        let effective_times: BTreeSet<OffsetDateTime> = snapshot
            .publications
            .iter()
            .filter(|publication| publication.state(now) == PublicationState::Scheduled)
            .map(|publication| publication.effective_at)
            .collect();
        let mut scheduled = Vec::with_capacity(effective_times.len());
        for at in effective_times {
            scheduled.push((day_in_china(at), self.catalogue_at(&snapshot, at).await?));
        }

        Ok(PackSchedule::new(in_force, scheduled))
    }

    /// Reads the publications and the exchange rates now if they have changed, without waiting for `refresh_seconds`.
    pub(crate) async fn reload_publications(&self) -> Result<(), Error> {
        let cached = self.cached_snapshot();
        let confirmations = cached
            .publications
            .iter()
            .filter(|publication| !publication.confirmed_by.is_empty())
            .count();
        if self.store.count_signatures().await? == cached.publications.len() + confirmations
            && self.store.latest_exchange_rates().await? == *cached.catalogue.exchange_rates()
        {
            return Ok(());
        }

        self.refresh_snapshot(self.world.clock.without_offset().now())
            .await
            .map(drop)
    }

    /// Returns the packs in force. Reloads them after `refresh_seconds`, or when a scheduled pack takes effect.
    async fn current_snapshot(&self) -> Result<PackSnapshot, Error> {
        let now = self.world.clock.without_offset().now();
        let snapshot = self.cached_snapshot();

        let age = (now - snapshot.read_at).abs();
        if age >= Duration::seconds(i64::from(self.config.refresh_seconds))
            || publications_taking_effect(&snapshot, snapshot.read_at, now)
                .next()
                .is_some()
        {
            return self.refresh_snapshot(now).await;
        }
        Ok(snapshot)
    }

    /// The packs that will be in force at the time `at`: today's, plus the scheduled publications that take effect until
    /// then. Each such combination is compiled once and cached.
    async fn catalogue_at(
        &self,
        snapshot: &PackSnapshot,
        at: OffsetDateTime,
    ) -> Result<Arc<Catalogue>, Error> {
        let now = self.world.clock.without_offset().now();
        let upcoming: Vec<&Publication> = publications_taking_effect(snapshot, now, at).collect();
        if upcoming.is_empty() {
            return Ok(snapshot.catalogue.clone());
        }

        let ids: Vec<Uuid> = upcoming.iter().map(|publication| publication.id).collect();
        let cache = || {
            snapshot
                .future_catalogues
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        let cached = cache().get(&ids).cloned();
        if let Some(catalogue) = cached {
            return Ok(catalogue);
        }

        let (catalogue, _refused) = snapshot.catalogue.with_published_packs(upcoming);
        let catalogue = Arc::new(catalogue);
        self.store_new_packs(&catalogue, &snapshot.catalogue)
            .await?;
        cache().insert(ids, catalogue.clone());
        Ok(catalogue)
    }

    /// Reads all publications and the exchange rates, and compiles the packs that took effect since the last refresh.
    pub(super) async fn refresh_snapshot(
        &self,
        now: OffsetDateTime,
    ) -> Result<PackSnapshot, Error> {
        let read_number = self.started_reads.fetch_add(1, Ordering::SeqCst) + 1;
        let publications = self.store.list_publications().await?;
        let rates = self.store.latest_exchange_rates().await?;
        let previous = self.cached_snapshot();

        let is_in_force =
            |publication: &&Publication| publication.state(now) == PublicationState::InForce;
        let was_in_force = |publication: &Publication| {
            previous
                .publications
                .iter()
                .find(|earlier| earlier.id == publication.id)
                .is_some_and(|earlier| earlier.state(previous.read_at) == PublicationState::InForce)
        };
        let newly_in_force = publications
            .iter()
            .filter(is_in_force)
            .filter(|publication| !was_in_force(publication));

        let (catalogue, refused) = previous.catalogue.with_published_packs(newly_in_force);
        for (publication, problems) in refused {
            let market = &publication.market;
            let version = &publication.version;
            for problem in problems {
                tracing::error!(market, version, %problem, "a published pack does not load and is ignored; an older version stays in force");
            }
        }
        self.store_new_packs(&catalogue, &previous.catalogue)
            .await?;

        // Count the failures for the metric: a publication in force whose version is higher than the compiled pack's did
        // not load.
        let not_loaded = publications
            .iter()
            .filter(is_in_force)
            .filter(|publication| {
                let compiled_version = catalogue
                    .find(&publication.market)
                    .map(|pack| &pack.version);
                publication.version.parse::<Version>().ok().as_ref() > compiled_version
            });
        PACKS_REFUSED.set(not_loaded.count() as u64, &[]);
        record_age_of_rates(&rates, day_in_china(now));

        let has_changed = *previous.publications != publications
            || *previous.catalogue.exchange_rates() != rates
            || publications_taking_effect(&previous, previous.read_at, now)
                .next()
                .is_some();
        let snapshot = PackSnapshot {
            catalogue: Arc::new(catalogue.with_exchange_rates(rates)),
            publications: Arc::new(publications),
            read_at: now,
            read_number,
            // Keep the compiled future catalogues if nothing changed.
            future_catalogues: if has_changed {
                Arc::default()
            } else {
                previous.future_catalogues
            },
        };

        // A slow read must not bring back what a later one has replaced.
        let mut in_force = self
            .in_force
            .write()
            .unwrap_or_else(PoisonError::into_inner);
        if in_force.read_number < read_number {
            *in_force = snapshot;
        }
        Ok(in_force.clone())
    }

    /// Stores the texts of packs that are not in `previous`, so that their decisions can be replayed later.
    pub(super) async fn store_new_packs(
        &self,
        catalogue: &Catalogue,
        previous: &Catalogue,
    ) -> Result<(), Error> {
        let is_new = |pack: &&Arc<Pack>| {
            previous
                .find_pack_with_rules(&pack.market)
                .is_none_or(|old| old.digest != pack.digest)
        };
        let packs: Vec<StoredPack> = catalogue
            .iter_with_tariffs()
            .filter(is_new)
            .map(|pack| to_stored_pack(pack, catalogue))
            .collect();

        let now = self.world.clock.without_offset().now();
        Ok(self.store.save_packs(&packs, now).await?)
    }

    /// The snapshot as it was last read, however old.
    fn cached_snapshot(&self) -> PackSnapshot {
        self.in_force
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// All publications, as of the last refresh.
    pub(super) fn publications(&self) -> Arc<Vec<Publication>> {
        self.cached_snapshot().publications
    }

    /// Finds a scheduled pack that is already compiled.
    fn find_scheduled_pack(&self, digest: &str) -> Option<Arc<Pack>> {
        let snapshot = self.cached_snapshot();
        let catalogues = snapshot
            .future_catalogues
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        catalogues
            .values()
            .flat_map(|catalogue| catalogue.iter_with_tariffs())
            .find(|pack| pack.digest == digest)
            .cloned()
    }

    /// Finds a pack by its digest. Compiles it from its stored text if it is no longer in force.
    pub(crate) async fn find_pack_by_digest(&self, digest: &str) -> Result<Arc<Pack>, Error> {
        let catalogue = self.catalogue().await?;
        if let Some(pack) = catalogue
            .iter_with_tariffs()
            .find(|pack| pack.digest == digest)
        {
            return Ok(pack.clone());
        }

        let old_packs = || {
            self.old_packs
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        let cached = old_packs()
            .iter()
            .find(|pack| pack.digest == digest)
            .cloned();
        if let Some(pack) = cached.or_else(|| self.find_scheduled_pack(digest)) {
            return Ok(pack);
        }

        let pack = Arc::new(self.compile_stored_pack(digest).await?);
        let mut cache = old_packs();
        cache.push_front(pack.clone());
        cache.truncate(MAX_OLD_PACKS);
        Ok(pack)
    }

    /// Compiles a pack from its stored text, with the layers that it was first compiled with.
    async fn compile_stored_pack(&self, digest: &str) -> Result<Pack, Error> {
        let unknown_pack_error = || Error::PackUnknown(digest.to_owned());
        let unreadable_pack_error = |problems: Vec<Problem>| {
            let problems: Vec<String> = problems.iter().map(ToString::to_string).collect();
            Error::Unreadable {
                what: format!("pack {digest}"),
                why: problems.join("; "),
            }
        };

        let stored_pack = self
            .store
            .find_pack(digest)
            .await?
            .ok_or_else(unknown_pack_error)?;
        let mut layers: BTreeMap<String, Arc<Pack>> = BTreeMap::new();
        // The nearest layer is listed first, and depends on the layers after it.
        for layer in stored_pack.layers.iter().rev() {
            let layer = self
                .store
                .find_pack(layer)
                .await?
                .ok_or_else(unknown_pack_error)?;
            let pack = Pack::load_without_running_examples(&layer.yaml, &layers)
                .map_err(unreadable_pack_error)?;
            layers.insert(layer.market, Arc::new(pack));
        }

        let pack = Pack::load_without_running_examples(&stored_pack.yaml, &layers)
            .map_err(unreadable_pack_error)?;
        if pack.digest != digest {
            return Err(unknown_pack_error());
        }
        Ok(pack)
    }
}

/// Known publications that take effect between two times.
fn publications_taking_effect(
    snapshot: &PackSnapshot,
    from: OffsetDateTime,
    to: OffsetDateTime,
) -> impl Iterator<Item = &Publication> {
    snapshot.publications.iter().filter(move |publication| {
        publication.state(from) == PublicationState::Scheduled
            && publication.state(to) == PublicationState::InForce
    })
}

/// Converts a pack to its stored form.
pub(super) fn to_stored_pack(pack: &Pack, catalogue: &Catalogue) -> StoredPack {
    StoredPack {
        digest: pack.digest.clone(),
        market: pack.market.clone(),
        version: pack.version.to_string(),
        yaml: catalogue
            .source_texts()
            .get(&pack.market)
            .map_or_else(String::new, ToString::to_string),
        layers: pack
            .layers
            .iter()
            .map(|layer| layer.digest.clone())
            .collect(),
    }
}
