//! Publishes the trust bundle, with a new edition when the signing keys change.
//! Replaced keys stay in it, so that their signatures stay valid, but they sign nothing new.

use time::{Duration, OffsetDateTime};
use tongguan_certificate::{
    Algorithm, NoteKey, PublicKey, Signer as _, Trust, TrustBundle, TrustedKey,
};
use tongguan_storage::clock_guard::EARLIEST_TIME;

use crate::certificates::error::IssuerError;
use crate::certificates::keys::{IssuerKey, IssuerKeys};
use crate::certificates::store::log::LogStore;
use crate::certificates::witnesses::Witnesses;
use crate::config::Config;
use crate::error::Error;

/// How long before its expiry a trust bundle is renewed. One that is valid for less than twice this time is renewed halfway.
const RENEWAL_MARGIN: Duration = Duration::days(7);
/// How long a key is trusted before its announcement, and after its replacement. Verifiers check whether a key was valid when the
/// certificate was issued, by the clock of the process that signed it. A process whose clock is ahead may announce the key first,
/// and the certificates of the others must still be valid. One day is more than maintained clocks ever differ, and a new key has
/// signed nothing before. After a replacement, other processes may sign with the old key until they restart.
const MAX_CLOCK_SKEW: Duration = Duration::DAY;
/// Increase of the edition number when the log has a new key. A restored copy has a new log key, and verifiers may hold editions
/// that the copy lacks.
const NEW_LOG_KEY_VERSION_STEP: u64 = 1_000;
/// Validity of a signing key, counted from the last edition that lists it as current.
const KEY_VALIDITY: Duration = Duration::days(5 * 365);

/// The keys whose editions are trusted: the current root first, then the former ones.
pub(crate) fn trusted_roots(config: &Config, keys: &IssuerKeys) -> Result<Vec<PublicKey>, Error> {
    let mut roots = vec![keys.root.public_key().clone()];
    roots.extend(former_roots(config)?);
    Ok(roots)
}

/// The public keys of the roots that the present one has replaced.
pub(crate) fn former_roots(config: &Config) -> Result<Vec<PublicKey>, Error> {
    let formers = config.former_roots.iter();
    let keys = formers.map(|former| PublicKey::new(Algorithm::Es256, &former.0));
    Ok(keys.collect::<Result<_, _>>()?)
}

/// Returns the newest stored bundle. Returns `None` if there is none, or if it belongs to keys that ended with their process.
pub(super) async fn load_trust_bundle(
    config: &Config,
    keys: &IssuerKeys,
    store: &LogStore,
) -> Result<Option<TrustBundle>, Error> {
    let roots = trusted_roots(config, keys)?;
    Ok(match store.latest_trust_bundle().await? {
        // Only stored keys must match the bundle. Keys in memory end with their process, and so do their signatures.
        Some(bytes) if config.has_persistent_keys() => {
            let opened = TrustBundle::open(&bytes, &roots);
            Some(opened.map_err(|_| IssuerError::RootChanged)?)
        }
        Some(bytes) => TrustBundle::open(&bytes, &roots).ok(),
        None => None,
    })
}

/// Returns the stored trust bundle if it still matches the keys and settings and is not due for renewal. Otherwise publishes a
/// new version, which keeps the earlier keys.
pub(super) async fn load_or_renew_trust_bundle(
    stored: Option<TrustBundle>,
    config: &Config,
    keys: &IssuerKeys,
    log_key: &NoteKey,
    witnesses: &Witnesses,
    store: &LogStore,
    now: OffsetDateTime,
) -> Result<TrustBundle, Error> {
    let validity = Duration::days(config.trust_bundle_days);
    let witness_keys = witnesses.keys();

    if let Some(bundle) = &stored {
        let trust = bundle.trust();
        let root = keys.root.public_key().clone();
        let is_signed_by_current_root = TrustBundle::open(bundle.as_bytes(), &[root]).is_ok();
        let lists_all_signing_keys = signing_keys(keys).all(|key| {
            bundle
                .key(key.key_id())
                .is_some_and(|listed| listed.status_lists && listed.not_after >= trust.expires_at)
        });
        let is_current = is_signed_by_current_root
            && trust.issuer == config.issuer
            && lists_all_signing_keys
            && !trust
                .keys
                .iter()
                .any(|listed| is_key_superseded(listed, keys))
            && trust.logs.contains(log_key)
            && trust.witnesses == witness_keys
            && trust.quorum == witnesses.quorum;
        if is_current && !is_renewal_due(trust, now) {
            return Ok(bundle.clone());
        }
    }

    let previous = stored.as_ref().map(TrustBundle::trust);
    let mut logs = previous.map_or_default(|trust| trust.logs.clone());
    let mut version_step = 1;
    if !logs.contains(log_key) {
        logs.push(log_key.clone());
        version_step = NEW_LOG_KEY_VERSION_STEP;
    }

    let trust = Trust {
        version: previous.map_or(1, |trust| trust.version + version_step),
        issued_at: now.into(),
        expires_at: (now + validity).into(),
        issuer: config.issuer.clone(),
        keys: keys_for_next_bundle(
            previous.map_or(&[], |trust| &trust.keys),
            keys,
            now,
            validity,
        ),
        logs,
        witnesses: witness_keys,
        quorum: witnesses.quorum,
    };
    publish_trust_bundle(&trust, keys, store).await
}

/// True if a trust bundle expires within [`RENEWAL_MARGIN`], and at least half of its validity has passed. Also true if it was
/// issued under a clock that was ahead, because offline verifiers refuse it until that time.
pub(super) fn is_renewal_due(trust: &Trust, now: OffsetDateTime) -> bool {
    let [from, until] = [trust.issued_at, trust.expires_at].map(OffsetDateTime::from);
    let is_from_future = now >= EARLIEST_TIME
        && (from - now).whole_seconds() > tongguan_certificate::verify::CLOCK_TOLERANCE;
    is_from_future || until - RENEWAL_MARGIN.min((until - from) / 2) <= now
}

/// The current and the next key for certificates and status lists.
fn signing_keys(keys: &IssuerKeys) -> impl Iterator<Item = &IssuerKey> {
    std::iter::once(&keys.issuer).chain(&keys.next)
}

/// True if a key may still sign status lists but is neither the current nor the next key.
fn is_key_superseded(listed: &TrustedKey, keys: &IssuerKeys) -> bool {
    listed.status_lists && !signing_keys(keys).any(|key| *key.key_id() == listed.id)
}

/// The signing keys for the next version of the trust bundle. Current keys get a longer validity. Replaced keys expire and may no
/// longer sign status lists, because a thief could otherwise show revoked certificates as valid.
pub(super) fn keys_for_next_bundle(
    previous_keys: &[TrustedKey],
    keys: &IssuerKeys,
    now: OffsetDateTime,
    validity: Duration,
) -> Vec<TrustedKey> {
    let mut trusted = previous_keys.to_vec();
    for listed in trusted
        .iter_mut()
        .filter(|listed| is_key_superseded(listed, keys))
    {
        listed.status_lists = false;
        listed.not_after = listed.not_after.min((now + MAX_CLOCK_SKEW).into());
    }

    let end = (now + KEY_VALIDITY.max(validity)).into();
    for key in signing_keys(keys) {
        match trusted.iter_mut().find(|listed| listed.id == *key.key_id()) {
            Some(listed) => {
                listed.status_lists = true;
                // An edition under a wrong clock must not narrow the time in which the key's signatures count.
                listed.not_before = listed
                    .not_before
                    .min((now - MAX_CLOCK_SKEW).max(EARLIEST_TIME).into());
                listed.not_after = listed.not_after.max(end);
            }
            None => trusted.push(TrustedKey {
                id: key.key_id().clone(),
                key: key.public_key().clone(),
                not_before: (now - MAX_CLOCK_SKEW).into(),
                not_after: end,
                certificates: true,
                status_lists: true,
            }),
        }
    }
    trusted
}

/// Signs and stores an edition. If another process stored the edition first, returns that one.
pub(super) async fn publish_trust_bundle(
    trust: &Trust,
    keys: &IssuerKeys,
    store: &LogStore,
) -> Result<TrustBundle, Error> {
    let edition = trust.clone();
    let signing = move |key: &IssuerKey| edition.sign(key);
    let bundle = keys.root.run_signing(signing).await?;
    store
        .store_trust_bundle(trust.version, bundle.as_bytes(), trust.expires_at.into())
        .await?;

    let stored = store.latest_trust_bundle().await?.unwrap_or_default();
    Ok(TrustBundle::open(&stored, &[keys.root.public_key().clone()]).unwrap_or(bundle))
}
