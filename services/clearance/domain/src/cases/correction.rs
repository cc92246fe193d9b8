//! Corrections: values that changed after a car was first submitted.
//!
//! A change is in the exporter's favour if today's rules would judge the case more strictly with the old value. The rules
//! therefore judge the case a second time, as [restored](SubmissionChanges::restore_old_values). Such a change needs a new document and a second party.
//! Stating a value that was unknown, or making it more exact, is no change.

mod tracked;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_vocabulary::stored_text::ChangedFact;
use uuid::Uuid;

use super::case::Case;
use super::decision::{Decision, DecisionResult};
use super::document::{Document, DocumentKind};
use super::evidence::{FactMap, GatheredEvidence};
use super::facts;
use super::reason::{BilingualSentence, Reason, ReasonSeverity};
use super::reconcile::{Reconciliation, reconcile_sources};
use super::verdict::EvidenceOrigin;

/// Submissions that one case remembers. The first ones stay; the last slot holds the latest.
const MAX_SUBMISSIONS: usize = 16;

const FIRST_REGISTERED: &str = Fact::FirstRegistered.name();

/// The exporter's facts and documents on which an earlier decision of a case rested. Later submissions are compared with it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastSubmission {
    /// The facts that rest on the exporter's word.
    pub facts: FactMap,
    /// The documents that counted.
    pub documents: Vec<Uuid>,
}

impl PastSubmission {
    /// Extracts from a decision the facts that rest on the exporter's word and the ids of its documents. `None` if no rule pack
    /// judged the case, because the rules service rejected its facts.
    pub fn from_decision(decision: &Decision) -> Option<Self> {
        if decision.packs.is_empty() {
            return None;
        }

        let mut facts = decision.facts.clone();
        facts.retain(|name, _| tracked::subject_of_tracked_fact(name).is_some());
        let documents = decision
            .evidence
            .iter()
            .filter(|pin| pin.kind == EvidenceOrigin::Document)
            .filter_map(|pin| pin.id.parse().ok())
            .collect();
        Some(Self { facts, documents })
    }
}

/// Whether a correction counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum CorrectionStatus {
    /// The exporter gains nothing by it.
    Harmless,
    /// It is in the exporter's favour, and waits for a new document and a second party.
    Open,
    /// A second party has confirmed it on a new document.
    Confirmed,
}

/// One changed value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Correction {
    /// Name of the fact, `vin`, or `document.CODE.FIELD`.
    pub fact: String,
    /// The value as it was submitted earlier.
    pub before: String,
    /// The value now; empty if it was removed.
    pub after: String,
    /// Whether it counts.
    pub status: CorrectionStatus,
    /// The officer or inspection report that confirmed it; empty until then.
    pub confirmed_by: String,
    /// True if that officer made the change or prepared the case, which is allowed only where no authority works.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_confirmed_by_author: bool,
    /// Who changed the value in the registry, if that is known.
    pub author: Option<String>,
    /// SHA-256 of the files that were submitted with the old value. Any other document is new.
    pub known_files: BTreeSet<String>,
}

impl Correction {
    fn is_same_change(&self, other: &Self) -> bool {
        self.fact == other.fact && self.before == other.before && self.after == other.after
    }

    /// The same change from among `confirmed`, or else this one.
    #[must_use]
    pub fn or_confirmed(self, confirmed: &[Self]) -> Self {
        confirmed
            .iter()
            .find(|earlier| earlier.is_same_change(&self))
            .cloned()
            .unwrap_or(self)
    }

    /// True if somebody other than its author has confirmed the change.
    pub fn is_confirmed_by_second_party(&self) -> bool {
        self.status == CorrectionStatus::Confirmed && !self.is_confirmed_by_author
    }

    /// The reason that this changed value adds to a decision: blocking while it is unconfirmed, and informational once it is
    /// confirmed. `None` if the exporter gains nothing by the change.
    pub fn to_reason(&self) -> Option<Reason> {
        let Self {
            fact,
            before,
            after,
            confirmed_by,
            ..
        } = self;
        let (rule, severity, remedy) = match self.status {
            CorrectionStatus::Harmless => return None,
            CorrectionStatus::Open => (
                "CORRECTION-UNCONFIRMED",
                ReasonSeverity::NeedsInformation,
                BilingualSentence::new(
                    "Attach a new document that shows it. Then an inspection body attests it, or an officer who did not make the change decides.",
                    "请补充新的证明单证，再由检测机构核验，或由未参与修改的审核人员决定。",
                ),
            ),
            CorrectionStatus::Confirmed => (
                "CORRECTION-CONFIRMED",
                ReasonSeverity::Informational,
                BilingualSentence {
                    en: format!("Confirmed by {confirmed_by}."),
                    zh: format!("已由{confirmed_by}确认。"),
                },
            ),
        };

        let sentence = BilingualSentence {
            en: format!("{fact} was changed after a submission. {}", remedy.en),
            zh: format!("{fact}在提交后被修改。{}", remedy.zh),
        };
        let mut reason = sentence.into_reason(rule.to_owned(), severity);
        reason.rule.facts = ChangedFact {
            name: fact,
            before,
            after,
        }
        .to_facts();
        Some(reason)
    }
}

impl Case {
    /// True if a rule prohibited the export as it was last submitted, or if a changed value is still unconfirmed.
    pub fn was_stopped(&self) -> bool {
        let is_open = |correction: &Correction| correction.status == CorrectionStatus::Open;
        let is_prohibited = self
            .decision
            .as_ref()
            .is_some_and(super::Decision::is_prohibited);

        self.is_barred() || is_prohibited || self.corrections.iter().any(is_open)
    }

    /// Saves the facts and documents behind the current decision before a resubmission replaces it, so that later changes of
    /// values can be detected.
    pub fn remember_submission(&mut self) {
        let Some(submission) = self
            .decision
            .as_ref()
            .and_then(PastSubmission::from_decision)
        else {
            return;
        };

        if !self.past_submissions.contains(&submission) {
            // A full list keeps its oldest entries, and only its last one is replaced.
            self.past_submissions.truncate(MAX_SUBMISSIONS - 1);
            self.past_submissions.push(submission);
        }
    }

    /// Every submission of this case that the rules have read, oldest first.
    pub fn all_decided_submissions(&self) -> Vec<PastSubmission> {
        let mut submissions = self.past_submissions.clone();
        let latest = self
            .decision
            .as_ref()
            .and_then(PastSubmission::from_decision);
        submissions.extend(latest.filter(|latest| !self.past_submissions.contains(latest)));
        submissions
    }

    /// The corrections that wait for a new document and a second party.
    pub fn unconfirmed_corrections(&self) -> impl Iterator<Item = &Correction> {
        self.corrections
            .iter()
            .filter(|correction| correction.status == CorrectionStatus::Open)
    }

    /// Returns true if the first registration was changed after the car's first submission, in anybody's favour.
    pub fn was_first_registration_corrected(&self) -> bool {
        self.corrections
            .iter()
            .any(|correction| correction.fact == FIRST_REGISTERED)
    }

    /// True if the file of the registration certificate was submitted with another value of this fact. It cannot show both.
    pub fn was_title_submitted_with_other_value(&self, fact: &str) -> bool {
        self.latest_document(DocumentKind::RegistrationCertificate)
            .is_some_and(|title| {
                self.corrections.iter().any(|correction| {
                    correction.fact == fact && correction.known_files.contains(&title.sha256)
                })
            })
    }

    /// SHA-256 of every document, replaced ones included.
    pub fn file_hashes(&self) -> BTreeSet<String> {
        self.documents
            .iter()
            .map(|document| document.sha256.clone())
            .collect()
    }

    /// Returns true if a current document of the case has a file whose SHA-256 is not among `known_files`. A blank file and our
    /// own print do not count.
    pub fn has_file_other_than(&self, known_files: &BTreeSet<String>) -> bool {
        let shows_nothing = |index| {
            self.decision_records
                .provenance()
                .is_some_and(|provenance| provenance.shows_nothing(index))
        };

        self.documents.iter().enumerate().any(|(index, document)| {
            document.is_current()
                && !known_files.contains(&document.sha256)
                && !shows_nothing(index)
        })
    }
}

/// Adds newly found changes of values to a list. A change that is listed already takes the new status only if it was harmless so
/// far, or if the new status is open (waiting for confirmation).
pub fn merge_corrections(corrections: &mut Vec<Correction>, new_corrections: Vec<Correction>) {
    for correction in new_corrections {
        let same = corrections
            .iter_mut()
            .find(|existing| existing.is_same_change(&correction));
        let Some(existing) = same else {
            corrections.push(correction);
            continue;
        };

        existing.known_files.extend(correction.known_files);
        if existing.status == CorrectionStatus::Harmless
            || correction.status == CorrectionStatus::Open
        {
            existing.status = correction.status;
            existing.confirmed_by = correction.confirmed_by;
            existing.is_confirmed_by_author = correction.is_confirmed_by_author;
        }
    }
}

/// The values that changed since a decision.
#[derive(Debug, Clone, Default)]
pub struct ChangedValues {
    /// One entry for each value.
    pub corrections: Vec<Correction>,
    /// True if a rule would ban the car with the old values, and does not with the new ones.
    pub avoid_ban: bool,
}

/// The exporter's gain from changed values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gain {
    /// Nothing.
    Nothing,
    /// A question is gone, or the car may ship later.
    Leniency,
    /// A ban is gone.
    AvoidedBan,
}

/// A case as it is submitted now.
#[derive(Debug, Clone, Copy)]
pub struct CurrentSubmission<'a> {
    /// The case.
    pub case: &'a Case,
    /// Its evidence.
    pub gathered: &'a GatheredEvidence,
    /// Its facts.
    pub facts: &'a FactMap,
}

/// An earlier submission of the same car.
#[derive(Debug, Clone, Copy)]
pub struct EarlierSubmission<'a> {
    /// Its case: the current one, or another.
    pub case: &'a Case,
    /// What the rules read.
    pub submission: &'a PastSubmission,
    /// True if that case is in the same tenant. From another tenant, only facts of the car are compared.
    pub is_same_tenant: bool,
}

/// The differences between an earlier submission and the current one.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct SubmissionChanges {
    corrections: Vec<Correction>,
    /// The old values of the facts whose change nobody has confirmed.
    old_facts: FactMap,
    /// The old content of such documents, by the id of the current one.
    old_documents: BTreeMap<Uuid, Document>,
}

/// A case as it would be without the unconfirmed changes.
#[derive(Debug, Clone)]
pub struct CaseWithOldValues {
    /// The case with the old documents.
    pub case: Case,
    /// The comparison of those documents.
    pub reconciliation: Reconciliation,
    /// The facts with the old values.
    pub facts: FactMap,
}

impl SubmissionChanges {
    /// Finds the facts and document values that differ between an earlier submission of a car and the current one. A change is
    /// confirmed if it is among `confirmed`, or if there is a new document and an inspection report attests it.
    pub fn between(
        earlier: EarlierSubmission<'_>,
        current: CurrentSubmission<'_>,
        confirmed: &[Correction],
    ) -> Self {
        let old_documents: Vec<&Document> = earlier
            .case
            .documents
            .iter()
            .filter(|document| earlier.submission.documents.contains(&document.id))
            .collect();
        let known_files: BTreeSet<String> = old_documents
            .iter()
            .map(|document| document.sha256.clone())
            .collect();
        let has_new_document = current.case.has_file_other_than(&known_files);

        // A change starts as harmless, unless the very same change was confirmed before.
        let build_correction = |fact: String, before: &Value, after: Option<&Value>| {
            let correction = Correction {
                author: tracked::find_last_editor_in_registry(&fact, current.gathered),
                fact,
                before: display_value(before),
                after: after.map_or_default(display_value),
                status: CorrectionStatus::Harmless,
                confirmed_by: String::new(),
                is_confirmed_by_author: false,
                known_files: known_files.clone(),
            };
            correction.or_confirmed(confirmed)
        };

        let mut changes = Self::default();
        let mut changed_facts =
            tracked::find_dates_of_replaced_title(earlier, &old_documents, current);
        changed_facts.extend(tracked::find_old_values_of_changed_facts(earlier, current));
        for (name, old_value) in &changed_facts {
            let mut correction = build_correction(name.clone(), old_value, current.facts.get(name));
            if correction.status != CorrectionStatus::Confirmed
                && has_new_document
                && let Some(report) = tracked::find_attesting_report(name, &changed_facts, current)
            {
                correction.status = CorrectionStatus::Confirmed;
                correction.confirmed_by = format!("inspection report {report}");
            }

            if correction.status != CorrectionStatus::Confirmed {
                changes.old_facts.insert(name.clone(), old_value.clone());
            }
            changes.corrections.push(correction);
        }

        // Documents are compared only within one tenant.
        if !earlier.is_same_tenant {
            return changes;
        }

        // A document with the same file can differ only in the values that were typed from it.
        for document in current.case.current_documents() {
            let same_file = old_documents.iter().find(|old_document| {
                old_document.sha256 == document.sha256 && old_document.code == document.code
            });
            let Some(&old_document) =
                same_file.filter(|old_document| old_document.id != document.id)
            else {
                continue;
            };

            let fields = tracked::stated_document_fields(document);
            for (field, before) in tracked::stated_document_fields(old_document) {
                let after = fields.get(&field);
                if tracked::is_same_or_more_exact(&before, after) {
                    continue;
                }

                let name = format!("document.{}.{field}", document.code);
                let correction = build_correction(name, &before, after);
                if correction.status != CorrectionStatus::Confirmed {
                    changes
                        .old_documents
                        .insert(document.id, old_document.clone());
                }
                changes.corrections.push(correction);
            }
        }
        changes
    }

    /// Returns true if nothing changed that a second party has not confirmed.
    pub fn are_all_confirmed(&self) -> bool {
        self.old_facts.is_empty() && self.old_documents.is_empty()
    }

    /// Rebuilds the current case and its facts with the unconfirmed changes undone, so that the rules can show whether the
    /// exporter gains by them.
    pub fn restore_old_values(&self, current: CurrentSubmission<'_>) -> CaseWithOldValues {
        let mut case = current.case.clone();
        for document in &mut case.documents {
            if let Some(old) = self.old_documents.get(&document.id) {
                *document = Document {
                    id: document.id,
                    replaced_by: None,
                    ..old.clone()
                };
            }
        }

        let mut gathered = current.gathered.clone();
        case.add_paper_report(&mut gathered);
        let reconciliation = reconcile_sources(
            &case,
            gathered.vehicle.as_ref(),
            gathered.inspection.as_ref(),
        );
        let mut facts = facts::build_facts(&case, &gathered, &reconciliation);
        facts.extend(self.old_facts.clone());
        CaseWithOldValues {
            case,
            reconciliation,
            facts,
        }
    }

    /// Returns the changes as corrections. If the exporter gains by them (`are_favourable`), the unconfirmed ones become open, so
    /// that they need confirmation; otherwise they stay harmless.
    pub fn into_corrections(mut self, are_favourable: bool) -> Vec<Correction> {
        for correction in &mut self.corrections {
            if are_favourable && correction.status == CorrectionStatus::Harmless {
                correction.status = CorrectionStatus::Open;
            }
        }
        self.corrections
    }
}

/// Compares the decisions on the old and on the new values.
pub fn find_gain(with_old_values: &DecisionResult, with_new_values: &DecisionResult) -> Gain {
    // `ReasonSeverity` sorts the most severe reason first.
    let is_less_severe_now = |old: &Reason| {
        let new_severity = with_new_values
            .reasons
            .iter()
            .filter(|new| new.rule_id() == old.rule_id())
            .map(|new| new.severity)
            .min()
            .unwrap_or(ReasonSeverity::Informational);
        old.severity < new_severity
    };
    let may_ship_later = match (with_old_values.ship_by, with_new_values.ship_by) {
        (Some(old_deadline), Some(new_deadline)) => new_deadline > old_deadline,
        (Some(_), None) => true,
        (None, _) => false,
    };

    let gravest_eased = with_old_values
        .reasons
        .iter()
        .filter(|reason| is_less_severe_now(reason))
        .map(|reason| reason.severity)
        .min();
    match gravest_eased {
        Some(ReasonSeverity::Refuses) => Gain::AvoidedBan,
        None if !may_ship_later => Gain::Nothing,
        _ => Gain::Leniency,
    }
}

fn display_value(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}
