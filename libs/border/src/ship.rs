//! The decision about a whole ship.

use std::collections::BTreeSet;

use tongguan_api::clearance::v1::{self as pb, Side};

use crate::decide::decide_at_border;
use crate::decision::{Decision, StatedReason};
use crate::facts::{BorderFacts, read_warning};
use crate::reason::{Reason, Severity};
use crate::wire::decode_decision;

/// The facts of each line, in order. `has_vins` is false if the request named no VINs.
pub fn list_facts_of_lines(
    manifest: &pb::ManifestVerification,
    side: Side,
    has_vins: bool,
) -> Vec<BorderFacts> {
    let doubtful: BTreeSet<&String> = manifest
        .vins_not_on_manifest
        .iter()
        .chain(&manifest.vins_twice)
        .collect();

    let lines = manifest.lines.iter();
    lines
        .map(|line| {
            BorderFacts::from_manifest_line(line, side, has_vins && !doubtful.contains(&line.vin))
        })
        .collect()
}

/// The decisions about a ship and about each of its cars.
#[derive(Debug, Clone, PartialEq)]
pub struct ShipDecision {
    /// The ship's decision, with each reason of any line and those of the manifest itself.
    pub whole: Decision,
    /// In the order of the lines.
    pub lines: Vec<Decision>,
}

impl ShipDecision {
    /// Decides from the facts of the manifest's lines.
    pub fn decide(manifest: &pb::ManifestVerification, facts: &[BorderFacts]) -> Self {
        let lines: Vec<Decision> = facts
            .iter()
            .map(|facts| decide_at_border(facts).0)
            .collect();

        let mismatches = [
            (
                &manifest.vins_without_certificate,
                Reason::VinWithoutCertificate,
            ),
            (&manifest.vins_not_on_manifest, Reason::VinNotOnManifest),
            (&manifest.vins_twice, Reason::VinTwice),
        ];
        let of_ship = mismatches
            .into_iter()
            .filter_map(|(vins, reason)| (!vins.is_empty()).then_some(reason))
            .chain(manifest.warnings.iter().map(read_warning))
            .chain(lines.is_empty().then_some(Reason::NotChecked))
            .map(StatedReason::Known);
        let of_lines = lines.iter().flat_map(Decision::reasons).cloned();

        Self {
            whole: of_ship.chain(of_lines).collect(),
            lines,
        }
    }

    /// The decisions of a response. For an issuer that sends none, they follow from its other fields.
    pub fn read(manifest: &pb::ManifestVerification, side: Side, has_vins: bool) -> Self {
        let Some(whole) = &manifest.decision else {
            let mut derived =
                Self::decide(manifest, &list_facts_of_lines(manifest, side, has_vins));
            if derived.is_all_valid() && !manifest.all_valid {
                derived.add_to_whole(Reason::NotChecked, |_| true);
            }
            return derived;
        };

        let lines = manifest.lines.iter();
        Self {
            whole: decode_decision(whole),
            lines: lines
                .map(|line| decode_decision(&line.decision.clone().unwrap_or_default()))
                .collect(),
        }
    }

    /// The value of `all_valid`: the ship is released. It ignores another destination, because ships call at several ports.
    pub fn is_all_valid(&self) -> bool {
        let mut reasons = self.whole.reasons().iter();
        reasons.all(|reason| {
            reason.severity() == Severity::Note || reason.known() == Some(Reason::OtherDestination)
        })
    }

    /// Adds the files in which no code could be read. They may be the certificates that are missing.
    pub fn add_unread_files(&mut self, files: usize, missing_certificates: usize) {
        if files > 0 {
            self.add_to_whole(Reason::FileUnread, |reason| {
                missing_certificates > files
                    || reason.known() != Some(Reason::VinWithoutCertificate)
            });
        }
    }

    fn add_to_whole(&mut self, added: Reason, keeps: impl Fn(&StatedReason) -> bool) {
        let kept = self
            .whole
            .reasons()
            .iter()
            .filter(|reason| keeps(reason))
            .cloned();
        self.whole = kept.chain([StatedReason::Known(added)]).collect();
    }
}
