//! The description of a slip: when it is made and corrected, and which differences are meant.

use std::collections::BTreeSet;

use futures::future::LocalBoxFuture;

use super::surfaces::OFFICERS;
use super::twin::{Installation, Start, Twin};
use super::way::Stage;

/// Makes a slip, calls [`Twin::go_on`], and corrects the slip as corrections.md says.
type Play = for<'a> fn(&'a mut Twin<'_>) -> LocalBoxFuture<'a, ()>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Timing {
    pub(super) made: Stage,
    pub(super) corrected: Stage,
}

/// A difference that is meant.
struct Meant {
    /// Each is a part of the paths of answers, such as `headline`.
    paths: &'static [&'static str],
    /// The stages of the correction; empty for all.
    stages: &'static [Stage],
    reason: &'static str,
}

pub(super) struct Slip {
    pub(super) name: &'static str,
    /// The first cell of its row in corrections.md.
    pub(super) entry: &'static str,
    pub(super) play: Play,
    pub(super) start: Start,
    pub(super) installations: Vec<Installation>,
    pub(super) timings: Vec<Timing>,
    pub(super) is_in_short_form: bool,
    meant: Vec<Meant>,
}

/// A slip of the row `entry`, which the function `play` makes and corrects.
macro_rules! slip {
    ($entry:literal, $play:ident) => {
        Slip::new(stringify!($play), $entry, |twin| Box::pin($play(twin)))
    };
}
pub(super) use slip;

impl Slip {
    pub(super) fn new(name: &'static str, entry: &'static str, play: Play) -> Self {
        Self {
            name,
            entry,
            play,
            start: Start::Flawless,
            installations: vec![Installation::WithAuthority],
            timings: Vec::new(),
            is_in_short_form: false,
            meant: Vec::new(),
        }
    }

    /// The slip is made at one stage, and corrected at each of these.
    pub(super) fn made_at(mut self, made: Stage, corrected_at: &[Stage]) -> Self {
        let timings = corrected_at
            .iter()
            .map(|&corrected| Timing { made, corrected });
        self.timings.extend(timings);
        self
    }

    /// The slip is corrected at the stage at which it is made.
    pub(super) fn at(self, stages: &[Stage]) -> Self {
        stages
            .iter()
            .fold(self, |slip, &stage| slip.made_at(stage, &[stage]))
    }

    /// For a slip that stops the car: before the licence, after it, after the use, and with the
    /// exit between slip and correction.
    pub(super) fn at_each_stage(self) -> Self {
        self.made_at(Stage::Draft, &[Stage::Ready])
            .at(&[Stage::Licensed])
            .made_at(Stage::Used, &[Stage::Used, Stage::Exited])
    }

    pub(super) fn starting(self, start: Start) -> Self {
        Self { start, ..self }
    }

    pub(super) fn on(self, installations: &[Installation]) -> Self {
        Self {
            installations: installations.to_vec(),
            ..self
        }
    }

    pub(super) fn in_short_form(self) -> Self {
        Self {
            is_in_short_form: true,
            ..self
        }
    }

    /// These answers may differ.
    pub(super) fn leaves(self, paths: &'static [&'static str], reason: &'static str) -> Self {
        self.leaves_at(&[], paths, reason)
    }

    /// These answers may differ after a correction at one of these stages.
    pub(super) fn leaves_at(
        mut self,
        stages: &'static [Stage],
        paths: &'static [&'static str],
        reason: &'static str,
    ) -> Self {
        self.meant.push(Meant {
            paths,
            stages,
            reason,
        });
        self
    }

    /// The cars are compared after the correction, and once a certificate exists. Only the latest
    /// correction goes on to the next sale, which keeps the long run short.
    pub(super) fn list_compared_stages(&self, timing: Timing) -> BTreeSet<Stage> {
        let mut stages = BTreeSet::from([timing.corrected]);
        if self.timings.last() == Some(&timing) {
            stages.extend([timing.corrected.max(Stage::Exited), Stage::SoldAgain]);
        } else if timing.corrected < Stage::Licensed {
            stages.insert(Stage::Licensed);
        }
        stages
    }

    pub(super) fn find_reason(&self, path: &str, timing: Timing) -> Option<&'static str> {
        self.meant
            .iter()
            .filter(|meant| meant.stages.is_empty() || meant.stages.contains(&timing.corrected))
            .find(|meant| meant.paths.iter().any(|part| path.contains(part)))
            .map(|meant| meant.reason)
    }

    pub(super) fn list_reasons(&self) -> impl Iterator<Item = &'static str> {
        self.meant.iter().map(|meant| meant.reason)
    }

    /// The car was submitted with the wrong value, and the headline names what changed afterwards.
    pub(super) fn leaves_changed_fact(self) -> Self {
        let reason = "a submitted value stays evidence";
        self.leaves_at(&[Stage::Ready], &["headline.changedFacts"], reason)
    }

    /// The car got another report after its certificate.
    pub(super) fn leaves_accepted_report(self) -> Self {
        let paths = &[
            OFFICERS,
            "headline.waivers",
            "decision.reasons[WAIVERS]",
            "sources.reinstatement",
        ];
        let reason = "the certificate names the earlier report, so an officer accepts the new one";
        self.leaves_at(&[Stage::Licensed], paths, reason)
    }

    /// The car was submitted with a ban, and the correction is in the exporter's favour.
    pub(super) fn leaves_confirmation(self) -> Self {
        let paths = &[
            OFFICERS,
            "case.objections[CORRECTION-UNCONFIRMED]",
            "headline.waivers",
            "decision.reasons[WAIVERS]",
            "sources.decidedBy",
        ];
        let reason = "a second party confirms a correction that ends a refusal";
        self.leaves_changed_fact()
            .leaves_at(&[Stage::Ready], paths, reason)
    }
}
