//! The grounds on which a decision no longer holds, and the sentence of each.
//!
//! Officers' answers are stored under these sentences. A changed sentence would open their
//! question again, so a test in `objection.rs` freezes those that officers can answer.

use std::fmt;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{FindingKind, prohibition_name_by_number};

/// The beginning of the sentence of [`Ground::MissedLastDay`].
const MISSED_LAST_DAY: &str = "the destination admits this car only if it was shipped by ";

/// One reason why a decision no longer holds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "ground", rename_all = "snake_case")]
#[expect(
    missing_docs,
    reason = "the sentence of each ground explains its fields"
)]
pub enum Ground {
    /// The registry no longer knows the vehicle.
    VehicleUnregistered,
    /// The registry shows a further situation in which the law prohibits an export.
    ProhibitedSituation { number: u32, fact: String },
    /// The registry shows the vehicle as deregistered.
    Deregistered,
    /// The registry shows a mortgage, a seizure or the like.
    Encumbered { encumbrance: String },
    /// A newer report fails the car.
    InspectionFailed { report_number: String },
    /// The report of the decision was withdrawn.
    InspectionWithdrawn { id: String },
    /// The body must confirm values of the report.
    InspectionToConfirm { report_number: String },
    /// Another report counts now.
    InspectionReplaced { old_id: String, new_id: String },
    /// A reviewer holds the report.
    InspectionUnderReview { id: String },
    /// A later lookup of the repair records found damage.
    DamageOnRecord { kind: FindingKind },

    /// A rule of a pack, or a check of this service, objects.
    Rule { id: String, text: String },
    /// A pack prohibits the export without naming a rule.
    UnnamedBan,
    /// A pack asks for more without naming a rule.
    UnnamedQuestion,
    /// The last day to ship has moved, and has passed.
    MissedLastDay { last_day: Date },
    /// Nobody has confirmed a value that was changed in the exporter's favour.
    FavourableChange { fact: String },
    /// The car is not the one on its licence schedule.
    UnlikeApplication { values: String },

    /// A stop order, or a ban or an alarm of the registry. `Case::late_blockers` lists them all.
    Blocker { text: String },
    /// Officers lifted a ban without the right to.
    BanOverridden,
    /// Customs found the car to differ from a certificate that was taken back with its licence.
    DifferenceSeen,
    /// Another case has got a certificate for the vehicle.
    OtherCertificate,
    /// The vehicle was deregistered before its exit.
    DeregisteredBeforeExit { deregistered: Date, exit: Date },
    /// Only a use under an impossible declaration number says that the car has left.
    ExitInDoubt { declaration: String },

    /// The exporter added a document to a returned application.
    DocumentAdded { code: String },
    /// The exporter removed a document.
    DocumentRemoved { code: String },
    /// The exporter changed the commodity code or a fact of the car.
    CarUpdated,
    /// A stop that the decision names was lifted.
    StopLifted,
    /// A later release stored a ground that this one does not know, or the ground is withheld from
    /// the car's other cases.
    #[serde(other)]
    Unknown,
}

impl Ground {
    /// The question that remains when the mark of a theft is removed.
    pub fn removed_theft() -> Self {
        let fact = Fact::Stolen.name().to_owned();
        Self::FavourableChange { fact }
    }

    /// True if the registry shows that the vehicle was obtained by a crime.
    pub fn is_theft(&self) -> bool {
        matches!(self, Self::ProhibitedSituation { number, .. }
            if prohibition_name_by_number(*number) == Some("obtained_by_crime"))
    }

    /// True if the vehicle or its inspection is not that of the decision.
    pub fn is_change_of_evidence(&self) -> bool {
        matches!(
            self,
            Self::VehicleUnregistered
                | Self::ProhibitedSituation { .. }
                | Self::Deregistered
                | Self::Encumbered { .. }
                | Self::InspectionFailed { .. }
                | Self::InspectionWithdrawn { .. }
                | Self::InspectionToConfirm { .. }
                | Self::InspectionReplaced { .. }
                | Self::InspectionUnderReview { .. }
        )
    }
}

/// Reads the day from a sentence that names a missed last day and nothing else. Version 0.6.0
/// stores only the sentence, and drops the grounds from a case that it changes.
pub(super) fn parse_missed_last_day(sentence: &str) -> Option<Date> {
    tongguan_vocabulary::parse_day(sentence.strip_prefix(MISSED_LAST_DAY)?)
}

impl fmt::Display for Ground {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::VehicleUnregistered => write!(out, "the vehicle is no longer in the registry"),
            Self::ProhibitedSituation { number, fact } => write!(
                out,
                "the registry now shows prohibited situation {number}: {fact}"
            ),
            Self::Deregistered => write!(out, "the vehicle was deregistered"),
            Self::Encumbered { encumbrance } => {
                write!(out, "the registry now shows a burden: {encumbrance}")
            }
            Self::InspectionFailed { report_number } => {
                write!(out, "the newest inspection failed, report {report_number}")
            }
            Self::InspectionWithdrawn { id } => write!(out, "the inspection {id} was withdrawn"),
            Self::InspectionToConfirm { report_number } => write!(
                out,
                "the body is asked to confirm values that inspection report {report_number} may not state"
            ),
            Self::InspectionReplaced { old_id, new_id } => {
                write!(out, "the inspection {old_id} was replaced by {new_id}")
            }
            Self::InspectionUnderReview { id } => {
                write!(out, "inspection {id} is under review since the decision")
            }
            Self::DamageOnRecord { kind } => {
                write!(out, "the repair records now show {}", kind.as_str())
            }
            Self::Rule { id, text } => write!(out, "{id} decides otherwise now: {text}"),
            Self::UnnamedBan => write!(out, "the rules prohibit this export now"),
            Self::UnnamedQuestion => write!(out, "the rules ask for more than they did"),
            Self::MissedLastDay { last_day } => write!(out, "{MISSED_LAST_DAY}{last_day}"),
            Self::FavourableChange { fact } => {
                write!(out, "{fact} was changed in the exporter's favour")
            }
            Self::UnlikeApplication { values } => write!(
                out,
                "the car differs from its licence application in {values}"
            ),
            Self::Blocker { text } => write!(out, "{text}"),
            Self::BanOverridden => write!(
                out,
                "officers of the exporter's tenant overrode a legal ban, which only an authority's officers can lift"
            ),
            Self::DifferenceSeen => write!(
                out,
                "customs found that the car differs from its last certificate"
            ),
            Self::OtherCertificate => write!(
                out,
                "the vehicle has another certificate, or left under one"
            ),
            Self::DeregisteredBeforeExit { deregistered, exit } => write!(
                out,
                "the vehicle was deregistered on {deregistered}, before it left on {exit}"
            ),
            Self::ExitInDoubt { declaration } => write!(
                out,
                "no exit is recorded, and the certificate was used under {declaration}, but a declaration number has 18 digits: ask customs to record the exit or to correct the number"
            ),
            Self::DocumentAdded { code } => write!(out, "the document {code} was added"),
            Self::DocumentRemoved { code } => write!(out, "the document {code} was removed"),
            Self::CarUpdated => write!(out, "the commodity code or a fact of the car was changed"),
            Self::StopLifted => write!(out, "a stop of the car was lifted"),
            Self::Unknown => write!(out, "the evidence changed after the decision"),
        }
    }
}
