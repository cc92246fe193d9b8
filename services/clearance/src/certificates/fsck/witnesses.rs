//! Compares the log with what its witnesses saw, which alone reveals what a restored old copy lacks.

use tongguan_certificate::TrustBundle;

use super::{IntegrityReport, RecordKind};
use crate::certificates::issuer::open_checkpoint;
use crate::certificates::store::log::LogStore;
use crate::certificates::witnesses::{WitnessResponse, Witnesses};
use crate::config::Config;
use crate::error::Error;

/// Asks each witness of the transparency log what it last saw, and reports a fault if that is a longer or different log than the
/// stored one. An unreachable witness is only listed.
pub(super) async fn check_witnesses(
    config: &Config,
    store: &LogStore,
    bundle: Option<&TrustBundle>,
    findings: &mut IntegrityReport,
) -> Result<(), Error> {
    let Some(bundle) = bundle.filter(|_| !config.witnesses.is_empty()) else {
        return Ok(());
    };
    let note = store.last_checkpoint().await?.unwrap_or_default();
    let Some(signed) = open_checkpoint(&note, &bundle.trust().logs) else {
        return Ok(());
    };

    let stored = signed.checkpoint().size;
    for (witness, response) in Witnesses::new(config)?.probe_witnesses(&signed).await {
        // Only a witness that may contradict the stored log gets past this `match`, with the number of entries that it saw.
        let seen = match response {
            WitnessResponse::Saw(seen) if seen >= stored => seen,
            // The request named the stored size, so the witness saw another root for it.
            WitnessResponse::Inconsistent => stored,
            WitnessResponse::Unreachable(problem) => {
                findings
                    .silent_witnesses
                    .push(format!("{witness}: {problem}"));
                continue;
            }
            WitnessResponse::Saw(_) | WitnessResponse::Cosigned(_) => {
                findings.agreeing_witnesses.push(witness.to_owned());
                continue;
            }
        };

        // A running suite may have shown the witness more since the checkpoint was read.
        if seen > stored && !store.list_leaf_hashes(seen - 1, 1).await?.is_empty() {
            findings.agreeing_witnesses.push(witness.to_owned());
            continue;
        }
        let problem = format!(
            "saw {seen} entries in this log, but the stored log has {stored} and does not continue them, so clearance cannot start: \
             restore the newest copy of its database, or see docs/operation/lost-data.md if there is none"
        );
        findings.add_fault(RecordKind::Witness, witness, problem);
    }
    Ok(())
}
