//! Checks the issuer's keys, the editions of its trust bundle, and the checkpoints.

use tongguan_certificate::{Checkpoint, Signer as _, Tree, TrustBundle};

use super::{IntegrityReport, RecordKind};
use crate::certificates::error::IssuerError;
use crate::certificates::issuer::{open_checkpoint, trusted_roots};
use crate::certificates::keys::IssuerKeys;
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;

/// Checks that the issuer's keys exist, and that the stored versions of the trust bundle form a chain signed by a trusted root
/// key. Returns the last valid version.
pub(super) async fn check_keys_and_bundles(
    config: &Config,
    store: &LogStore,
    findings: &mut IntegrityReport,
) -> Result<Option<TrustBundle>, Error> {
    let editions = store.list_trust_bundles().await?;
    findings.trust_bundles = editions.len();
    if editions.is_empty() {
        // The issuer never started on this database, so any keys are acceptable.
        return Ok(None);
    }

    let keys = match IssuerKeys::open_existing(config) {
        Ok(keys) => keys,
        Err(ref error) if let Some(IssuerError::KeysMissing { files }) = error.downcast_ref() => {
            for file in files {
                let problem = "is missing, although the trust bundle lists it";
                findings.add_fault(RecordKind::Key, file, problem);
            }
            return Ok(None);
        }
        Err(ref error) if let Some(IssuerError::Key { file, source }) = error.downcast_ref() => {
            findings.add_fault(RecordKind::Key, file, format!("cannot be used: {source}"));
            return Ok(None);
        }
        Err(other) => return Err(other),
    };

    let roots = trusted_roots(config, &keys)?;
    let mut last: Option<TrustBundle> = None;
    for (version, bytes) in editions {
        let edition = match &last {
            None => TrustBundle::open(&bytes, &roots),
            Some(before) => before.replace(&bytes, &roots),
        };
        match edition {
            Ok(bundle) if bundle.trust().version == version => last = Some(bundle),
            Ok(bundle) => {
                let problem = format!("says that it is edition {}", bundle.trust().version);
                findings.add_fault(RecordKind::TrustBundle, version, problem);
            }
            Err(error) => findings.add_fault(RecordKind::TrustBundle, version, error),
        }
    }

    if let Some(bundle) = &last {
        check_keys_are_in_trust_bundle(&keys, bundle, findings);
    }
    Ok(last)
}

/// Checks that the trust bundle lists the signing keys. A missing key was never announced, or belongs to another installation.
fn check_keys_are_in_trust_bundle(
    keys: &IssuerKeys,
    bundle: &TrustBundle,
    findings: &mut IntegrityReport,
) {
    let trust = bundle.trust();
    let problem = format!("is not in edition {} of the trust bundle", trust.version);
    if bundle.key(keys.issuer.key_id()).is_none() {
        findings.add_fault(RecordKind::Key, "issuer", &problem);
    }
    let log = keys.log.public_key();
    if !trust.logs.iter().any(|listed| listed.public_key() == log) {
        findings.add_fault(RecordKind::Key, "log", &problem);
    }
}

/// Checks that a log of the bundle signed every checkpoint, and that the entries match it.
pub(super) fn check_checkpoints(
    checkpoints: Vec<(u64, String)>,
    bundle: Option<&TrustBundle>,
    tree: &Tree,
    findings: &mut IntegrityReport,
) {
    findings.checkpoints = checkpoints.len();
    let Some(bundle) = bundle else {
        if findings.trust_bundles == 0 && findings.checkpoints > 0 {
            let problem = "is missing, although there are signed checkpoints";
            findings.add_fault(RecordKind::TrustBundle, "", problem);
        }
        // Without a valid bundle, there is no key for the check. That fault is already reported.
        return;
    };

    for (size, note) in checkpoints {
        let Some(signed) = open_checkpoint(&note, &bundle.trust().logs) else {
            let problem = "is not signed by a log of the trust bundle";
            findings.add_fault(RecordKind::Checkpoint, size, problem);
            continue;
        };

        let checkpoint: &Checkpoint = signed.checkpoint();
        if checkpoint.size != size {
            let problem = format!("signs {} entries", checkpoint.size);
            findings.add_fault(RecordKind::Checkpoint, size, problem);
        }
        if let Some(finding) = tree.find_checkpoint_mismatch(checkpoint) {
            findings.add_fault(RecordKind::Checkpoint, size, finding);
        }
    }
}
