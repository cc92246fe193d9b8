//! Tests with a slow signing token, with a key that signs for years, and with keys that were replaced.

use std::sync::Mutex;
use std::sync::mpsc::{Receiver, Sender};
use std::time::Duration;

use futures::FutureExt as _;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender};
use tongguan_certificate::{
    Algorithm, Error as Failed, FileKey, HexBytes, KeyId, NoteKey, NoteKeyKind, PublicKey,
    Signature, Signer, Witness,
};
use tongguan_storage::{Database, execute};
use tongguan_testkit::noon;
use tongguan_vocabulary::Ids;
use uuid::Uuid;

use super::{Issuer, write_locked};
use crate::certificates::error::IssuerError;
use crate::certificates::fsck::fsck;
use crate::certificates::keys::{IssuerKey, IssuerKeys, retire_log_key};
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;

/// Reports when it begins to sign, and waits for permission.
struct SlowSigner {
    key: FileKey,
    began: UnboundedSender<()>,
    may: Mutex<Receiver<()>>,
}

impl SlowSigner {
    /// Returns a new key, what it reports, and what permits one signature per message. Without that sender it fails at once.
    fn new() -> (Self, UnboundedReceiver<()>, Sender<()>) {
        let (began, started) = tokio::sync::mpsc::unbounded_channel();
        let (permit, may) = std::sync::mpsc::channel();
        let slow = Self {
            key: FileKey::generate(Algorithm::Es256).unwrap(),
            began,
            may: Mutex::new(may),
        };
        (slow, started, permit)
    }
}

impl Signer for SlowSigner {
    fn key_id(&self) -> &KeyId {
        self.key.key_id()
    }

    fn public_key(&self) -> &PublicKey {
        self.key.public_key()
    }

    fn sign(&self, message: &[u8]) -> tongguan_certificate::Result<Signature> {
        self.began.send(()).unwrap();
        // The timeout ends the test if it fails.
        let may = self.may.lock().unwrap();
        let permission = may.recv_timeout(Duration::from_secs(9));
        permission.map_err(|_| Failed::SignerUnavailable("never told to".to_owned()))?;
        self.key.sign(message)
    }
}

/// A new issuer whose key for status lists is [`SlowSigner`], with the other values of [`SlowSigner::new`].
async fn issuer_with_slow_key() -> (Issuer, UnboundedReceiver<()>, Sender<()>) {
    let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
    let config = Config {
        keys: String::new(),
        ..Config::default()
    };
    let (slow, started, permit) = SlowSigner::new();
    let mut keys = IssuerKeys::open(&config).unwrap();
    keys.issuer = IssuerKey::with_signing_thread(slow, "slow", &keys.block).unwrap();
    let issuer = Issuer::open_with_keys(keys, &config, LogStore::new(db), noon()).await;
    (issuer.unwrap(), started, permit)
}

#[tokio::test]
async fn log_is_served_while_a_slow_token_signs_the_status_list() {
    let (issuer, mut started, permit) = issuer_with_slow_key().await;
    let others = async {
        started.recv().await.unwrap();
        assert_eq!(
            issuer.latest_checkpoint().await.unwrap().checkpoint().size,
            0
        );
        assert_eq!(issuer.read_tile("tile/0/000.p/1").await.unwrap(), None);
        let verifier = issuer.current_verifier(noon()).await.unwrap();
        assert_eq!(verifier.bundle().trust().version, 1);
        permit.send(()).unwrap();
    };

    let (list, ()) = tokio::join!(issuer.status_list("", noon()), others);
    let list = list.unwrap().unwrap();

    // Nothing changed: the same list is served, and the token signs nothing.
    let again = issuer.status_list("", noon()).await.unwrap().unwrap();
    assert_eq!(again.token, list.token);

    // The list is signed again before verifiers consider it stale.
    permit.send(()).unwrap();
    let later = noon() + time::Duration::minutes(5);
    let later = issuer.status_list("", later).await.unwrap().unwrap();
    assert_ne!(later.token, list.token);
}

#[tokio::test]
async fn previous_status_list_is_served_during_renewal() {
    let (issuer, mut started, permit) = issuer_with_slow_key().await;
    permit.send(()).unwrap();
    let first = issuer.status_list("", noon()).await.unwrap().unwrap();
    started.recv().await.unwrap();

    let due = noon() + time::Duration::minutes(5);
    let others = async {
        started.recv().await.unwrap();
        let served = issuer.status_list("", due).await.unwrap().unwrap();
        assert_eq!(served.token, first.token);
        permit.send(()).unwrap();
    };

    let (renewed, ()) = tokio::join!(issuer.status_list("", due), others);
    let renewed = renewed.unwrap().unwrap();
    assert_ne!(renewed.token, first.token);

    // From now on the token fails. One caller a minute tries it, until the list is no longer valid.
    drop(permit);
    let end = due + time::Duration::days(7);
    for (at, tried, served) in [
        (due + time::Duration::minutes(5), true, true),
        (due + time::Duration::seconds(359), false, true),
        (due + time::Duration::minutes(6), true, true),
        (end, true, false),
    ] {
        let list = issuer.status_list("", at).await.ok().flatten();
        let same = list.is_some_and(|list| list.token == renewed.token);
        assert_eq!((started.try_recv().is_ok(), same), (tried, served), "{at}");
    }
}

#[tokio::test]
async fn waiting_callers_share_one_failed_signing_attempt() {
    let (issuer, mut started, permit) = issuer_with_slow_key().await;
    let list = issuer.build_status_list(0, noon()).await.unwrap();
    let mut calls = [(); 3].map(|()| Box::pin(issuer.sign_status_list(0, list.clone(), noon())));
    for call in &mut calls {
        assert!(call.as_mut().now_or_never().is_none());
    }

    drop(permit);
    for call in calls {
        assert!(call.await.is_err());
    }
    assert!(started.try_recv().is_ok());
    assert!(started.try_recv().is_err());
}

/// A new issuer with its keys in memory, whose trust bundles are valid for this number of days.
async fn new_issuer(trust_bundle_days: i64) -> Issuer {
    let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
    let config = Config {
        keys: String::new(),
        trust_bundle_days,
        ..Config::default()
    };
    Issuer::open(&config, LogStore::new(db), noon())
        .await
        .unwrap()
}

#[tokio::test]
async fn checkpoint_keeps_cosignatures_without_a_quorum() {
    let issuer = new_issuer(90).await;
    let mut signed = issuer.latest_checkpoint().await.unwrap();
    let signer = FileKey::generate(Algorithm::Ed25519).unwrap();
    let public = signer.public_key().clone();
    let key = NoteKey::new("witness.example", NoteKeyKind::Witness, public).unwrap();
    let witness = Witness::resume(signed.checkpoint().clone());
    let line = witness.cosign(&key, &signer, noon().into()).unwrap();
    signed.add_cosignature(&line).unwrap();

    write_locked(&issuer.cosigned, Some(signed.clone()));
    assert_eq!(issuer.latest_checkpoint().await.unwrap(), signed);
}

#[tokio::test]
async fn short_lived_trust_bundle_is_renewed_at_half_its_validity() {
    let issuer = new_issuer(6).await;
    for (days, edition) in [(0, 1), (2, 1), (3, 2), (5, 2), (6, 3)] {
        let verifier = issuer
            .current_verifier(noon() + time::Duration::days(days))
            .await;
        let version = verifier.unwrap().bundle().trust().version;
        assert_eq!(version, edition, "after {days} days");
    }
}

#[tokio::test]
async fn a_trust_bundle_that_can_not_be_renewed_is_served_until_it_expires() {
    let issuer = new_issuer(90).await;
    issuer.keys.block.set("another log".to_owned()).unwrap();
    let end = noon() + time::Duration::days(90);
    let held = issuer
        .current_verifier(end - time::Duration::SECOND)
        .await
        .unwrap();
    assert_eq!(held.bundle().trust().version, 1);
    assert!(issuer.current_verifier(end).await.is_err());
}

#[tokio::test]
async fn a_failed_renewal_of_the_trust_bundle_is_tried_again_after_a_minute() {
    let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
    let config = Config {
        keys: String::new(),
        ..Config::default()
    };
    let (root, mut started, permit) = SlowSigner::new();
    let mut keys = IssuerKeys::open(&config).unwrap();
    keys.root = IssuerKey::with_signing_thread(root, "root", &keys.block).unwrap();
    // The key signs only the first edition.
    permit.send(()).unwrap();
    drop(permit);
    let issuer = Issuer::open_with_keys(keys, &config, LogStore::new(db), noon())
        .await
        .unwrap();
    started.recv().await.unwrap();

    let end = noon() + time::Duration::days(90);
    let due = end - time::Duration::DAY;
    for (from, seconds, tried, served) in [
        (due, 0, true, true),
        (due, 59, false, true),
        (due, 60, true, true),
        (end, 0, true, false),
        (end, 59, false, false),
        (end, 60, true, false),
    ] {
        let at = from + time::Duration::seconds(seconds);
        let bundle = issuer.current_verifier(at).await;
        let found = (started.try_recv().is_ok(), bundle.is_ok());
        assert_eq!(found, (tried, served), "{at}");
    }
}

#[tokio::test]
async fn signing_key_validity_is_extended_on_renewal() {
    let issuer = new_issuer(90).await;
    let later = noon() + time::Duration::days(6 * 365);
    let renewed = issuer.current_verifier(later).await.unwrap();
    let signing = renewed.bundle().key(issuer.keys.issuer.key_id()).unwrap();
    assert!(signing.is_valid_at(later.into()));
}

/// A database, and a configuration with a new folder for the keys.
#[tokio::test]
async fn first_bundle_under_a_clock_that_was_ahead_is_replaced_and_its_key_counts_from_today() {
    let (db, config) = database_and_key_config().await;
    let next_year = noon() + time::Duration::days(365);
    Issuer::open(&config, LogStore::new(db.clone()), next_year)
        .await
        .unwrap();

    let issuer = open_issuer(&db, &config).await.unwrap();
    let dead_battery = time::macros::datetime!(2001-01-01 00:00 UTC);
    let verifier = issuer.current_verifier(dead_battery).await.unwrap();

    let trust = verifier.bundle().trust();
    assert_eq!((trust.version, trust.issued_at), (2, noon().into()));
    assert!(trust.keys[0].is_valid_at(noon().into()));
    std::fs::remove_dir_all(config.keys).unwrap();
}

async fn database_and_key_config() -> (Database, Config) {
    let folder = std::env::temp_dir().join(format!("clearance-keys-{}", Ids::random().next()));
    let config = Config {
        keys: folder.display().to_string(),
        ..Config::default()
    };
    let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
    (db, config)
}

async fn open_issuer(db: &Database, config: &Config) -> Result<Issuer, Error> {
    Issuer::open(config, LogStore::new(db.clone()), noon()).await
}

#[tokio::test]
async fn tampered_log_is_refused_even_after_log_key_rotation() {
    const ADD: &str = "insert into log_entries (tenant_id, log_index, certificate_id, entry, leaf_hash) \
                       values ('issuer', 0, $2, $1, $1)";
    const CHANGE: &str = "update log_entries set leaf_hash = $1 where certificate_id = $2";
    let (db, config) = database_and_key_config().await;
    let issuer = open_issuer(&db, &config).await.unwrap();
    let write = async |sql: &'static str, hash: u8| {
        execute!(&db, |pool| sqlx::query(sql)
            .bind(vec![hash; 32])
            .bind(Uuid::nil())
            .execute(pool))
        .unwrap();
    };

    write(ADD, 1).await;
    let signed = issuer.latest_checkpoint().await.unwrap();
    assert_eq!(signed.checkpoint().size, 1);
    retire_log_key(&config).unwrap();
    open_issuer(&db, &config).await.unwrap();
    write(CHANGE, 2).await;

    // Another new key needs a new trust bundle, which is not published for a changed log.
    retire_log_key(&config).unwrap();

    let refused = open_issuer(&db, &config).await.err();
    assert!(
        matches!(
            refused.as_ref().and_then(Error::downcast_ref),
            Some(IssuerError::LogDamaged)
        ),
        "{refused:?}"
    );
    let editions = LogStore::new(db.clone())
        .list_trust_bundles()
        .await
        .unwrap();
    assert_eq!(editions.len(), 2);
    std::fs::remove_dir_all(&config.keys).unwrap();
}

#[tokio::test]
async fn fsck_accepts_bundles_signed_by_a_former_root() {
    let (db, config) = database_and_key_config().await;
    let root = open_issuer(&db, &config).await.unwrap().root_key().clone();
    std::fs::remove_file(format!("{}/root-es256.pk8", config.keys)).unwrap();
    let config = Config {
        former_roots: vec![HexBytes(root.as_bytes().try_into().unwrap())],
        ..config
    };

    open_issuer(&db, &config).await.unwrap();
    let found = fsck(&config, db).await.unwrap();
    assert_eq!((found.trust_bundles, found.faults), (2, vec![]));
    std::fs::remove_dir_all(&config.keys).unwrap();
}
