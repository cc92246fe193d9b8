//! Publishes status lists, signed after each change and again every few minutes.
//! So a verifier that goes offline has a recent list.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, PoisonError, RwLock};

use time::{Duration, OffsetDateTime};
use tokio::sync::Mutex;
use tongguan_certificate::{Status, StatusList, StatusRef, Timestamp};

use super::{Issuer, RETRY_INTERVAL};
use crate::certificates::keys::IssuerKey;
use crate::error::Error;

/// A signed status list.
pub(crate) struct SignedStatusList {
    /// The list, with the name that certificates use.
    pub(crate) list: StatusList,
    pub(crate) token: Vec<u8>,
    /// How long verifiers may use it, seconds.
    pub(crate) ttl: u64,
    /// How often the list is signed again.
    pub(crate) renewal: Duration,
    /// When it was signed.
    pub(crate) signed_at: OffsetDateTime,
}

/// The signed status lists, and the attempts to sign them.
#[derive(Default)]
pub(super) struct StatusListCache {
    /// The last signed version of each list, by number.
    signed: RwLock<BTreeMap<u32, Arc<SignedStatusList>>>,
    /// When the last attempt to sign a list began, unless it succeeded. Locked until the attempt ends.
    last_attempt: Mutex<Option<OffsetDateTime>>,
    /// Number of failed attempts.
    failures: AtomicU64,
}

impl StatusListCache {
    /// Returns the last signed version of a list if it has this content and verifiers may still use it.
    fn find_cached_list_with_same_content(
        &self,
        number: u32,
        list: &StatusList,
        now: OffsetDateTime,
    ) -> Option<Arc<SignedStatusList>> {
        let signed = self.signed.read().unwrap_or_else(PoisonError::into_inner);
        let last = signed.get(&number).cloned();
        drop(signed);
        last.filter(|last| {
            // The fresh list is given the cached one's time of issue, so that only their contents are compared.
            last.signed_at <= now
                && (last.list.fresh_until() > Timestamp::from(now) || last.was_never_fresh())
                && last.list == list.clone().reissued(last.list.issued_at())
        })
    }
}

impl SignedStatusList {
    fn was_never_fresh(&self) -> bool {
        self.list.fresh_until() <= Timestamp::from(self.signed_at)
    }

    fn needs_renewal(&self, now: OffsetDateTime) -> bool {
        now - self.signed_at >= self.renewal
    }
}

impl Issuer {
    /// Returns a status list as the store has it now. An empty name means the newest; `None` means that no such list exists.
    ///
    /// Every change is visible at once: a signed list is reused only while its content is current and its renewal is not due.
    pub(crate) async fn status_list(
        &self,
        name: &str,
        now: OffsetDateTime,
    ) -> Result<Option<Arc<SignedStatusList>>, Error> {
        self.ensure_signing_not_blocked()?;

        let last = self.store.last_status_index().await?.unwrap_or(0);
        let number = if name.is_empty() {
            last / self.list_size
        } else {
            match self
                .list_names
                .number_of_list(name)
                .filter(|number| *number <= last / self.list_size)
            {
                Some(number) => number,
                None => return Ok(None),
            }
        };

        let mut list = self.build_status_list(number, now).await?;
        self.knowledge.ensure_not_held().await?;

        if self.knowledge.is_too_old() {
            // A theft may be missing, so no list becomes younger. A changed one is stale at once, and proves only its revocations.
            if let Some(last) = self
                .lists
                .find_cached_list_with_same_content(number, &list, now)
            {
                return Ok(Some(last));
            }
            list = self
                .build_status_list_with_ttl(number, now - Duration::SECOND, 1)
                .await?;
        }
        self.sign_status_list(number, list, now).await.map(Some)
    }

    /// Returns a signed version of this list. Only one caller signs at a time, because a token can hang. Meanwhile, the others get
    /// the last version at once if it has the same content and is still valid.
    pub(super) async fn sign_status_list(
        &self,
        number: u32,
        list: StatusList,
        now: OffsetDateTime,
    ) -> Result<Arc<SignedStatusList>, Error> {
        let lists = &self.lists;
        let last = lists.find_cached_list_with_same_content(number, &list, now);
        if let Some(last) = last.as_ref().filter(|last| !last.needs_renewal(now)) {
            return Ok(last.clone());
        }

        // Read before waiting for the lock, to notice below whether an attempt failed meanwhile.
        let failures = lists.failures.load(Ordering::Relaxed);
        // Without a usable earlier version, wait for the lock. With one, sign only if that is possible at once.
        let mut last_attempt = match &last {
            None => lists.last_attempt.lock().await,
            Some(last) => match lists.last_attempt.try_lock() {
                Ok(last_attempt)
                    if last_attempt.is_none_or(|at| (now - at).abs() >= RETRY_INTERVAL) =>
                {
                    last_attempt
                }
                // Another caller is signing, or failed less than a minute ago.
                _ => return Ok(last.clone()),
            },
        };

        // Another caller may have signed the list since.
        let signed = lists.find_cached_list_with_same_content(number, &list, now);
        if let Some(signed) = signed.filter(|signed| !signed.needs_renewal(now)) {
            return Ok(signed);
        }

        // An attempt failed while this caller waited. If all waiting callers tried again, each would wait for a token that hangs.
        if lists.failures.load(Ordering::Relaxed) != failures {
            let reason = "another signature of a status list has just failed".to_owned();
            return Err(tongguan_certificate::Error::SignerUnavailable(reason).into());
        }

        // Set before the attempt, because a caller that goes away cancels it.
        *last_attempt = Some(now);
        let unsigned = list.clone();
        let signing = move |key: &IssuerKey| unsigned.sign(key);
        let token = match self.keys.issuer.run_signing(signing).await {
            Ok(token) => token,
            Err(error) => {
                lists.failures.fetch_add(1, Ordering::Relaxed);
                tracing::warn!(%error, "a status list could not be signed");
                return last.ok_or(error);
            }
        };

        *last_attempt = None;
        let lifetime =
            OffsetDateTime::from(list.fresh_until()) - OffsetDateTime::from(list.issued_at());
        let published = Arc::new(SignedStatusList {
            token,
            list,
            ttl: lifetime.whole_seconds().unsigned_abs(),
            renewal: self.list_renewal,
            signed_at: now,
        });

        let mut signed = lists.signed.write().unwrap_or_else(PoisonError::into_inner);
        signed.insert(number, published.clone());
        Ok(published)
    }

    /// True if a restore lost the certificate at this place, so that the status list calls it revoked.
    pub(crate) async fn was_lost_in_restore(
        &self,
        status: &StatusRef,
    ) -> tongguan_storage::Result<bool> {
        let index = self
            .list_names
            .number_of_list(&status.list)
            .and_then(|number| {
                number
                    .checked_mul(self.list_size)?
                    .checked_add(status.index)
            });
        let Some(index) = index else {
            return Ok(false);
        };

        let lost = self.store.list_lost_status_ranges().await?;
        Ok(lost.iter().any(|range| range.contains(&index)))
    }

    /// Builds the status list with this number from the store: every certificate is valid unless it is used, suspended, revoked
    /// or lost.
    pub(super) async fn build_status_list(
        &self,
        number: u32,
        now: OffsetDateTime,
    ) -> Result<StatusList, Error> {
        self.build_status_list_with_ttl(number, now, self.list_ttl)
            .await
    }

    async fn build_status_list_with_ttl(
        &self,
        number: u32,
        now: OffsetDateTime,
        ttl: u64,
    ) -> Result<StatusList, Error> {
        let name = self.list_names.name_of_list(number);
        let mut list = StatusList::new(&name, self.list_size, now.into(), ttl)?;

        let first = i64::from(number) * i64::from(self.list_size);
        let after = first + i64::from(self.list_size);
        for (index, state) in self.store.list_non_valid_statuses(first..after).await? {
            let status = match state.as_str() {
                "USED" => Status::Used,
                "SUSPENDED" => Status::Suspended,
                _ => Status::Revoked,
            };
            list.set((index - first) as u32, status)?;
        }

        // A restored copy does not know the certificates at these indexes, so they count as revoked.
        for index in self
            .store
            .list_lost_status_ranges()
            .await?
            .into_iter()
            .flatten()
        {
            if index / self.list_size == number {
                list.set(index % self.list_size, Status::Revoked)?;
            }
        }
        Ok(list)
    }
}
