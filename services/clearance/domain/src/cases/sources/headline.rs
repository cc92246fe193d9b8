//! Derives what a certificate calls itself: who stands behind it, what was waived, and what changed after the submission.

use std::collections::BTreeSet;

use tongguan_certificate::Record;
use tongguan_certificate::sources::{DecidedBy, Recorder, Sources};
use tongguan_language::headline::{Headline, HeadlineKind, Waiver};
use tongguan_vocabulary::{Tenant, is_sample_vin};

use super::certificate::facts_changed_since_decision;
use crate::cases::case::Case;
use crate::cases::checks;
use crate::cases::decision::{
    Decision, NO_INSPECTION, NO_VEHICLE, Reason, ReasonSeverity, UNDER_REVIEW,
};
use crate::cases::paper_report::ASKS_AUTHORITY_REASON;

/// What officers can set aside, the gravest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum WaiverKind {
    Inspection,
    InspectionReview,
    Registration,
    Ban,
    Damage,
    Documents,
    Stop,
    Contradiction,
    OpenQuestions,
    LaterChange,
    SecondPerson,
}

impl WaiverKind {
    /// What officers set aside if they permit a case despite this reason; `None` if it stood in nobody's way.
    fn of_reason(reason: &Reason) -> Option<Self> {
        let id = reason.rule_id();
        let check = id.strip_prefix(checks::RULE_ID_PREFIX);
        Some(match (reason.severity, id) {
            // An officer who accepts a report on paper sets nothing aside.
            (ReasonSeverity::Informational, _) | (_, ASKS_AUTHORITY_REASON) => return None,
            (_, NO_INSPECTION) => Self::Inspection,
            (_, UNDER_REVIEW) => Self::InspectionReview,
            _ if checks::is_inspected_damage(id) => Self::Damage,
            // An old report contradicts nothing, and neither does a car that was repaired and tested again.
            _ if matches!(
                check,
                Some(checks::FINDING_ON_PAPER | checks::REPORT_TOO_OLD)
            ) =>
            {
                Self::OpenQuestions
            }
            _ if matches!(check, Some(checks::FILE_NOT_STORED | checks::FILE_NOT_SEEN)) => {
                Self::Documents
            }
            (_, NO_VEHICLE) => Self::Registration,
            _ if id.starts_with("HOLD-") => Self::Stop,
            (ReasonSeverity::Refuses, _) => Self::Ban,
            _ if id.starts_with(checks::RULE_ID_PREFIX) || id.ends_with("-DIFFERS") => {
                Self::Contradiction
            }
            _ if id.starts_with("DOC-") || !reason.rule.missing_documents.is_empty() => {
                Self::Documents
            }
            _ => Self::OpenQuestions,
        })
    }

    fn to_waiver(self, by_authority: bool) -> Waiver {
        let code = match self {
            Self::Inspection => "INSPECTION",
            Self::InspectionReview => "INSPECTION_REVIEW",
            Self::Registration => "REGISTRATION",
            Self::Ban => "BAN",
            Self::Damage => "DAMAGE",
            Self::Documents => "DOCUMENTS",
            Self::Stop => "STOP",
            Self::Contradiction => "CONTRADICTION",
            Self::OpenQuestions => "OPEN_QUESTIONS",
            Self::LaterChange => "LATER_CHANGE",
            Self::SecondPerson => "SECOND_PERSON",
        };
        Waiver {
            kind: code.to_owned(),
            by_authority,
        }
    }
}

impl Case {
    /// True if the car, its evidence or its licence is not real.
    pub fn is_test(&self, tenant: &Tenant) -> bool {
        tenant.is_sandbox()
            || is_sample_vin(self.vin.as_str())
            || self
                .decision
                .as_ref()
                .is_some_and(|decision| decision.simulated)
            || self
                .licence
                .as_ref()
                .is_some_and(|licence| licence.simulated)
    }
}

/// The headline of a certificate of this case, whose `sources` say who recorded each step.
pub fn certificate_headline(
    tenant: &Tenant,
    case: &Case,
    record: &Record,
    sources: &Sources,
    is_real_issuer: bool,
) -> Headline {
    let kind = kind_by_recorders(sources);
    // By default the issuer is simulated, and that alone makes no test of an exporter's statement. But such an issuer cannot speak
    // for an authority, and what it signed does not count once the issuer is real.
    let is_statement_of_own_installation =
        kind == HeadlineKind::ExportersStatement && !is_real_issuer;
    let is_test = record.simulated && (case.is_test(tenant) || !is_statement_of_own_installation);

    let mut waivers = Vec::new();
    let mut changed_facts: BTreeSet<&str> = case
        .corrections
        .iter()
        .map(|correction| correction.fact.as_str())
        .collect();
    if let Some(decision) = &case.decision {
        if sources.decided_by != DecidedBy::Rules {
            let by_authority = sources.decided_by == DecidedBy::Authority;
            waivers.extend(
                list_waived(decision)
                    .into_iter()
                    .map(|kind| kind.to_waiver(by_authority)),
            );
        }
        changed_facts.extend(facts_changed_since_decision(&decision.facts, record));
    }
    if case
        .corrections
        .iter()
        .any(|correction| correction.is_confirmed_by_author)
        || case.officer_answers.is_self_settled()
    {
        waivers.push(WaiverKind::SecondPerson.to_waiver(false));
    }
    if let Some(recorder) = sources.reinstatement {
        let by_authority = recorder == Recorder::Authority;
        let mut questions = case.officer_answers.settled_questions().iter();
        let accepted_damage = questions.any(|question| {
            question
                .split(' ')
                .next()
                .is_some_and(checks::is_inspected_damage)
        }) || case.list_accepted_recorded_damage().next().is_some();
        let damage = WaiverKind::Damage.to_waiver(by_authority);
        if accepted_damage && !waivers.contains(&damage) {
            waivers.push(damage);
        }
        waivers.push(WaiverKind::LaterChange.to_waiver(by_authority));
    }

    Headline {
        kind: if is_test { HeadlineKind::Test } else { kind },
        waivers,
        changed_facts: changed_facts.into_iter().map(str::to_owned).collect(),
    }
}

fn kind_by_recorders(sources: &Sources) -> HeadlineKind {
    let later_steps = [sources.customs_use, sources.exit].into_iter().flatten();
    let licence = sources.licence.unwrap_or(Recorder::Exporter);
    let steps: Vec<Recorder> = later_steps.chain([licence]).collect();

    // An unknown author means that an authority acted on the case, in some step.
    let has_authority = steps.iter().any(|recorder| *recorder != Recorder::Exporter)
        || sources.decided_by == DecidedBy::Authority
        || sources.reinstatement == Some(Recorder::Authority);

    if steps
        .iter()
        .all(|recorder| *recorder == Recorder::Authority)
    {
        HeadlineKind::RecordedByAuthority
    } else if has_authority {
        HeadlineKind::PartlyRecorded
    } else {
        HeadlineKind::ExportersStatement
    }
}

/// What stood against a case that officers permitted. Their decision keeps the reasons of the rules.
fn list_waived(decision: &Decision) -> BTreeSet<WaiverKind> {
    let mut kinds: BTreeSet<WaiverKind> = decision
        .reasons
        .iter()
        .filter_map(WaiverKind::of_reason)
        .collect();
    if decision
        .missing_documents
        .iter()
        .any(|document| document.blocks)
    {
        kinds.insert(WaiverKind::Documents);
    }
    if !decision.missing_facts.is_empty() && kinds.is_empty() {
        kinds.insert(WaiverKind::OpenQuestions);
    }
    kinds
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn authority_stands_behind_a_certificate_only_if_it_recorded_every_step() {
        use HeadlineKind::{ExportersStatement, PartlyRecorded, RecordedByAuthority};
        use Recorder::{Authority, Exporter, Unknown};

        for (licence, customs_use, kind) in [
            (Some(Authority), None, RecordedByAuthority),
            (Some(Authority), Some(Authority), RecordedByAuthority),
            (Some(Authority), Some(Exporter), PartlyRecorded),
            (Some(Exporter), Some(Authority), PartlyRecorded),
            (Some(Unknown), None, PartlyRecorded),
            (Some(Exporter), Some(Exporter), ExportersStatement),
            (None, None, ExportersStatement),
        ] {
            let sources = Sources {
                licence,
                customs_use,
                ..Sources::default()
            };

            assert_eq!(
                kind_by_recorders(&sources),
                kind,
                "{licence:?} {customs_use:?}"
            );
        }
    }
}
