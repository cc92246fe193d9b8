//! The decision about a whole export declaration, and the cars that each of its steps changes.

use crate::decision::{Decision, StatedReason};
use crate::reason::{Reason, Severity};

#[cfg(test)]
mod tests;

/// How far a car has come under the declaration's number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// The caller's office has not reserved it under this number.
    Open,
    /// The caller's office holds its reservation.
    Reserved,
    /// Customs has cleared it.
    Cleared,
    /// Its exit is recorded.
    Exited,
}

/// A call that takes a declaration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "`method` names each")]
pub enum Step {
    Check,
    Reserve,
    Clear,
    Cancel,
    RecordExit,
}

impl Step {
    const ALL: [Self; 5] = [
        Self::Check,
        Self::Reserve,
        Self::Clear,
        Self::Cancel,
        Self::RecordExit,
    ];

    /// The name of its method.
    pub const fn method(self) -> &'static str {
        match self {
            Self::Check => "CheckExportDeclaration",
            Self::Reserve => "ReserveExportDeclaration",
            Self::Clear => "ClearExportDeclaration",
            Self::Cancel => "CancelExportReservation",
            Self::RecordExit => "RecordDeclarationExit",
        }
    }

    /// `None` for any other method.
    pub fn from_method(method: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|step| step.method() == method)
    }

    /// True if the step compares the declaration with its licence.
    pub const fn compares(self) -> bool {
        matches!(self, Self::Check | Self::Reserve | Self::Clear)
    }
}

/// One car of the declaration or of its licence.
#[derive(Debug, Clone, PartialEq)]
pub struct LineDecision {
    /// The decision about this car alone.
    pub decision: Decision,
    /// `None` if it has no certificate in force under this licence.
    pub stage: Option<Stage>,
}

impl LineDecision {
    fn is_stopped(&self) -> bool {
        self.decision.severity() == Severity::Stop
    }
}

/// One cause for which a step is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Fault {
    /// The index of the line; `None` for a fault of the declaration itself.
    pub line: Option<usize>,
    /// The cause.
    pub reason: Reason,
}

/// The decisions about a declaration and about each of its cars.
#[derive(Debug, Clone, PartialEq)]
pub struct DeclarationDecision {
    /// The reasons that concern no single car.
    pub reasons: Vec<Reason>,
    /// The cars.
    pub lines: Vec<LineDecision>,
}

impl DeclarationDecision {
    /// The decision with the declaration's own reasons, and each reason of any car.
    pub fn whole(&self) -> Decision {
        let own = self.reasons.iter().copied().map(StatedReason::Known);
        let of_lines = self.lines.iter().flat_map(|line| line.decision.reasons());
        own.chain(of_lines.cloned()).collect()
    }

    /// The stage of the car that has come least far.
    pub fn stage(&self) -> Option<Stage> {
        self.lines.iter().filter_map(|line| line.stage).min()
    }

    /// The call that takes the declaration on, clears a matter up, or ends what customs has begun.
    pub fn next_step(&self) -> Option<Step> {
        const ENDED_BY_A_CHECK: [Reason; 4] = [
            Reason::NotChecked,
            Reason::DataLost,
            Reason::OpenDifference,
            Reason::VinMistyped,
        ];
        const ENDS_OF_A_CAR: [Reason; 4] = [
            Reason::Revoked,
            Reason::Expired,
            Reason::ReportedStolen,
            Reason::BannedAfterUse,
        ];

        let whole = self.whole();
        let objections = list_objections(&whole);
        if objections.is_empty() {
            return match self.stage()? {
                Stage::Open => Some(Step::Reserve),
                Stage::Reserved => Some(Step::Clear),
                Stage::Cleared => Some(Step::RecordExit),
                Stage::Exited => None,
            };
        }
        if objections
            .iter()
            .all(|reason| ENDED_BY_A_CHECK.contains(reason))
        {
            return Some(Step::Check);
        }

        // A mere slip in the request must not make a program cancel a good reservation.
        let has_ended_car = objections
            .iter()
            .any(|reason| ENDS_OF_A_CAR.contains(reason));
        let changes_cars = |step: &Step| {
            self.list_lines_to_change(*step)
                .is_ok_and(|lines| !lines.is_empty())
        };
        [Step::Cancel, Step::RecordExit]
            .into_iter()
            .find(changes_cars)
            .filter(|_| has_ended_car)
    }

    /// The lines that a step changes, or all faults for which it is refused. Cars that have taken the step are left out, so
    /// a repeat succeeds, and a declaration that was begun car by car can be finished.
    pub fn list_lines_to_change(&self, step: Step) -> Result<Vec<usize>, Vec<Fault>> {
        let own = self.list_own_faults(step).into_iter();
        let mut faults: Vec<Fault> = own.map(|reason| Fault { line: None, reason }).collect();
        for (index, line) in self.lines.iter().enumerate() {
            let reasons = self.list_faults_of_line(step, line).into_iter();
            faults.extend(reasons.map(|reason| Fault {
                line: Some(index),
                reason,
            }));
        }
        if !faults.is_empty() {
            return Err(faults);
        }

        Ok(self.list_lines(|line| match step {
            Step::Check => false,
            Step::Reserve => line.stage == Some(Stage::Open),
            Step::Clear | Step::Cancel => line.stage == Some(Stage::Reserved),
            Step::RecordExit => line.stage == Some(Stage::Cleared) && !line.is_stopped(),
        }))
    }

    /// The lines that a cancellation or an exit has left as they were. Ask this of the decision after the step.
    pub fn list_skipped_lines(&self, step: Step) -> Vec<usize> {
        self.list_lines(|line| match step {
            _ if line.decision.has(Reason::VinTwice) => false,
            Step::Cancel => {
                line.stage != Some(Stage::Open) || line.decision.has(Reason::OtherDeclaration)
            }
            Step::RecordExit => line.stage != Some(Stage::Exited),
            _ => false,
        })
    }

    fn list_lines(&self, matches: impl Fn(&LineDecision) -> bool) -> Vec<usize> {
        (0..self.lines.len())
            .filter(|index| matches(&self.lines[*index]))
            .collect()
    }

    fn has_cleared_car(&self) -> bool {
        self.lines
            .iter()
            .any(|line| line.stage >= Some(Stage::Cleared))
    }

    /// True if some cars are cleared, and nothing keeps the others from being cleared too.
    fn can_be_finished(&self) -> bool {
        self.has_cleared_car() && !self.lines.iter().any(LineDecision::is_stopped)
    }

    fn list_own_faults(&self, step: Step) -> Vec<Reason> {
        const RIVALS: [Reason; 3] = [
            Reason::OtherDeclaration,
            Reason::NumberUsed,
            Reason::NumberReserved,
        ];

        let objections = list_objections(&self.reasons.iter().copied().collect());
        let has_licence = !self.lines.is_empty();

        match step {
            Step::Check => Vec::new(),
            _ if step.compares() || !has_licence => objections,
            Step::Cancel if self.stage() >= Some(Stage::Cleared) => vec![Reason::AlreadyCleared],
            // With nothing to cancel, a rival means that one of the two numbers is mistyped.
            Step::Cancel
                if self
                    .lines
                    .iter()
                    .all(|line| line.stage != Some(Stage::Reserved)) =>
            {
                let reasons = self.reasons.iter().copied();
                reasons.filter(|reason| RIVALS.contains(reason)).collect()
            }
            Step::RecordExit if !self.has_cleared_car() => {
                [objections, vec![Reason::NotCleared]].concat()
            }
            _ => Vec::new(),
        }
    }

    fn list_faults_of_line(&self, step: Step, line: &LineDecision) -> Vec<Reason> {
        let mut faults = match step {
            Step::Reserve | Step::Clear => list_objections(&line.decision),
            Step::Cancel | Step::RecordExit if line.decision.has(Reason::NotDeclared) => {
                vec![Reason::NotDeclared]
            }
            _ => Vec::new(),
        };

        // The stage of a stopped car adds nothing to its own reasons.
        let stage = line.stage.filter(|_| !line.is_stopped());
        faults.extend(match (step, stage) {
            (Step::Clear, Some(Stage::Open)) => Some(Reason::NotReserved),
            (Step::Cancel, _) if line.decision.has(Reason::Reserved) => Some(Reason::Reserved),
            (Step::RecordExit, Some(Stage::Open | Stage::Reserved)) if self.can_be_finished() => {
                Some(Reason::NotCleared)
            }
            _ => None,
        });
        faults
    }
}

/// The reasons that keep a car from passing.
fn list_objections(decision: &Decision) -> Vec<Reason> {
    let known = decision.reasons().iter().filter_map(StatedReason::known);
    known
        .filter(|reason| reason.severity() > Severity::Doubt)
        .collect()
}
