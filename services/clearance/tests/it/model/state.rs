//! State of the model: one case, its certificates, the database's fences, two workers.

mod certificate;
mod worker;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use time::{Date, Duration, OffsetDateTime};
use tongguan_clearance_domain::cases::case::{
    Case, DeclaredFacts, Exporter, ExporterKind, Licence, Trip,
};
use tongguan_clearance_domain::cases::decision::Decision;
use tongguan_clearance_domain::cases::decision::EvidenceParticulars;
use tongguan_clearance_domain::cases::reconcile::Reconciliation;
use tongguan_clearance_domain::cases::state_chart::next_state;
use tongguan_clearance_domain::cases::verdict::MarketOutcome;
use tongguan_clearance_domain::cases::{DecisionOutcome, Event, State};
use tongguan_clearance_domain::certificates::certificate::CertificateState;
use uuid::Uuid;

const START: OffsetDateTime = time::macros::datetime!(2026-03-02 04:00 UTC);
const DAY: Date = time::macros::date!(2026 - 03 - 10);
/// One of two workers; the clock of `Two` is an hour ahead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum WorkerId {
    One,
    Two,
}

/// An event of the model.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum ModelAction {
    Submit,
    /// The same request, sent again.
    SubmitAgain,
    Tick,
    EvidenceTurnsBad,
    EvidenceTurnsGood,
    License,
    Reserve(u8),
    Consume,
    Release,
    Invalidate,
    /// Replaces the live certificate.
    Amend,
    Exit,
    Deregister,
    ChangeSibling,
    Claim(WorkerId),
    /// The worker's next step.
    Work(WorkerId),
    PeerDown(WorkerId),
    Crash(WorkerId),
}

/// A worker's memory; lost in a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct WorkerMemory {
    epoch: u8,
    /// True if the case changed after the worker read it, so that its version is different.
    changed: bool,
    /// The submission whose evidence the worker read, and true if this evidence lets the vehicle leave.
    read: Option<(u32, bool)>,
    step: IssueStep,
}

/// Conditions that writes check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct WriteGuards {
    /// True if a worker's writes check their epoch.
    pub(super) fence: bool,
    /// True if they also check that the case has not changed.
    pub(super) version: bool,
    /// The part that is missing in every commit.
    pub(super) lost: Option<CommitPart>,
}

/// A part of a commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CommitPart {
    /// New state of a certificate that was issued before.
    Certificate,
    /// The answers on which a decision rests.
    Evidence,
    /// The result of a submission.
    Outcome,
    /// The position in the log, assigned under the log's lock.
    Place,
    /// The log entry.
    Entry,
    /// The audit line.
    Line,
    /// The event.
    Event,
    /// The request id with its answer.
    Key,
    /// Time of the worker's next check.
    Timer,
    /// Time of the next retry of a parked case.
    Retry,
}

/// Another case whose certificate is issued in the same batch.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct SiblingCase {
    /// True if its exporter or another worker changed the case after it was read.
    pub(super) changed: bool,
    /// Number of certificates of this case.
    pub(super) issued: u8,
}

/// Id of the other case's certificate.
pub(super) const SIBLING_CERTIFICATE: u8 = 100;

/// Progress of a worker with a certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum IssueStep {
    Start,
    Checked,
    Signed(u8),
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct ModelState {
    guards: WriteGuards,
    /// Shared by all states of the model with the same case.
    pub(super) case: Arc<Case>,
    /// The submission whose evidence is stored.
    pub(super) evidence_round: u32,
    /// Number of submissions that were decided.
    pub(super) decided_submissions: u32,
    /// Time of the worker's next check, as stored by the case's last commit.
    pub(super) due: Option<OffsetDateTime>,
    /// Hours since `START`.
    now: u8,
    /// True if the evidence lets the vehicle leave.
    is_evidence_good: bool,
    epoch: u8,
    lease_until: Option<u8>,
    is_reevaluation_requested: bool,
    workers: [Option<WorkerMemory>; 2],
    pub(super) sibling: SiblingCase,
    /// Number of certificate ids allocated so far.
    allocated_ids: u8,
    pub(super) log: Vec<u8>,
    /// True if an entry of the log was ever replaced.
    pub(super) is_log_forked: bool,
    pub(super) issued: BTreeMap<u8, CertificateState>,
    pub(super) revoked: BTreeSet<u8>,
    pub(super) uses: u8,
    pub(super) audit_lines: u8,
    pub(super) events: u8,
    pub(super) has_stale_write: bool,
    /// Number of accepted submissions, each with its own request id.
    pub(super) accepted_submissions: u32,
}

/// Hashes only those parts of a case that the model distinguishes.
impl Hash for ModelState {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let case = &self.case;
        (
            case.state,
            case.round,
            case.certificate(),
            case.way_out.is_certificate_used(),
        )
            .hash(state);
        (
            case.way_out.reserved_until(),
            case.licence.is_some(),
            case.is_suspended(),
        )
            .hash(state);
        let decided = case.decision.as_ref().map(|decision| decision.outcome);
        (
            case.retry_wait.as_ref().map(|parked| parked.retry_at),
            decided,
        )
            .hash(state);
        (
            self.evidence_round,
            self.now,
            self.is_evidence_good,
            self.epoch,
            self.lease_until,
        )
            .hash(state);
        (
            self.is_reevaluation_requested,
            &self.workers,
            self.sibling,
            self.allocated_ids,
        )
            .hash(state);
        (&self.log, &self.issued, &self.revoked, self.uses).hash(state);
        (
            self.has_stale_write,
            self.accepted_submissions,
            self.decided_submissions,
        )
            .hash(state);
        (
            self.is_log_forked,
            self.has_audit_line_per_change(),
            self.due == case.next_processing_time(),
        )
            .hash(state);
    }
}

impl ModelState {
    pub(super) fn new(guards: WriteGuards) -> Self {
        let exporter = Exporter {
            code: "91310000MA1FL0AB1X".into(),
            name: "某某".into(),
            kind: ExporterKind::Trading,
            filing_valid_until: None,
        };
        let vin = "LSVWY4180KN246094".parse().unwrap();
        let to = "KZ".parse().unwrap();
        let case = Case::open(
            Uuid::nil(),
            vin,
            to,
            exporter,
            Trip::default(),
            DeclaredFacts::new(),
            START,
        );
        Self {
            guards,
            case: Arc::new(case),
            evidence_round: 0,
            decided_submissions: 0,
            due: None,
            now: 0,
            is_evidence_good: true,
            epoch: 0,
            lease_until: None,
            is_reevaluation_requested: false,
            workers: [None, None],
            sibling: SiblingCase::default(),
            allocated_ids: 0,
            log: Vec::new(),
            is_log_forked: false,
            issued: BTreeMap::new(),
            revoked: BTreeSet::new(),
            uses: 0,
            audit_lines: 0,
            events: 0,
            has_stale_write: false,
            accepted_submissions: 0,
        }
    }

    pub(super) fn has_claim(&self, worker_id: WorkerId) -> bool {
        self.workers[worker_id as usize].is_some()
    }

    pub(super) fn within_bounds(&self) -> bool {
        self.now <= 3 && self.epoch <= 4 && self.case.round <= 2 && self.allocated_ids <= 2
    }

    fn current_time(&self) -> OffsetDateTime {
        START + Duration::hours(self.now.into())
    }

    /// Applies the action; returns false if the action is refused or changes nothing.
    pub(super) fn apply_action(&mut self, action: ModelAction) -> bool {
        let log = self.log.clone();
        let has_changed = self.dispatch_action(action);
        self.is_log_forked |= !self.log.starts_with(&log);
        has_changed
    }

    fn dispatch_action(&mut self, action: ModelAction) -> bool {
        match action {
            ModelAction::Submit => self.submit(),
            ModelAction::SubmitAgain => self.repeat_submission(),
            ModelAction::Tick => {
                self.now += 1;
                true
            }
            ModelAction::EvidenceTurnsBad => self.change_evidence(false),
            ModelAction::EvidenceTurnsGood => self.change_evidence(true),
            ModelAction::License => self.license(),
            ModelAction::Reserve(movement) => self.reserve(movement),
            ModelAction::Consume => self.consume(),
            ModelAction::Release => self.release(),
            ModelAction::Invalidate => self.invalidate(),
            ModelAction::Amend => self.amend(),
            ModelAction::Exit => self.record_exit(),
            ModelAction::Deregister => self.try_event(Event::Deregister) && self.commit_change(),
            ModelAction::ChangeSibling => self.change_sibling_case(),
            ModelAction::Claim(worker_id) => self.claim_case(worker_id),
            ModelAction::Work(worker_id) => self.run_worker_step(worker_id),
            ModelAction::PeerDown(worker_id) => self.park_for_outage(worker_id),
            ModelAction::Crash(worker_id) => self.workers[worker_id as usize].take().is_some(),
        }
    }

    /// A peer reports a change of the evidence. Returns false if the evidence already is as given.
    fn change_evidence(&mut self, is_evidence_good: bool) -> bool {
        if self.is_evidence_good == is_evidence_good {
            return false;
        }
        self.is_evidence_good = is_evidence_good;
        self.is_reevaluation_requested = true;
        true
    }

    /// The other case's exporter changes it.
    fn change_sibling_case(&mut self) -> bool {
        let first = !self.sibling.changed && self.sibling.issued == 0;
        self.sibling.changed |= first;
        first
    }

    fn is_part_written(&self, part: CommitPart) -> bool {
        self.guards.lost != Some(part)
    }

    /// Returns true if each change has an audit line and an event.
    pub(super) fn has_audit_line_per_change(&self) -> bool {
        [self.audit_lines, self.events].map(u64::from) == [self.case.version; 2]
    }

    /// Returns true if a submission waits for its decision.
    pub(super) fn awaits_decision(&self) -> bool {
        matches!(
            self.case.state,
            State::Submitted | State::Parked | State::Gathering
        )
    }

    /// Stores a change with its audit line, event and timer. Workers that read the case earlier now hold an old version.
    fn commit_change(&mut self) -> bool {
        for memory in self.workers.iter_mut().flatten() {
            memory.changed = true;
        }
        self.case_mut().version += 1;
        self.case_mut().updated_at = self.current_time();
        self.audit_lines += u8::from(self.is_part_written(CommitPart::Line));
        self.events += u8::from(self.is_part_written(CommitPart::Event));
        let parked = self.case.state == State::Parked;
        let timed = self.is_part_written(if parked {
            CommitPart::Retry
        } else {
            CommitPart::Timer
        });
        self.due = self.case.next_processing_time().filter(|_| timed);
        true
    }

    fn case_mut(&mut self) -> &mut Case {
        Arc::make_mut(&mut self.case)
    }

    fn try_event(&mut self, event: Event) -> bool {
        next_state(self.case.state, self.case.history(), event).is_ok()
            && self.case_mut().apply_event(event).is_ok()
    }

    fn submit(&mut self) -> bool {
        if !self.try_event(Event::Submit) {
            return false;
        }
        self.accepted_submissions += 1;
        self.commit_change()
    }

    /// Repeats a submission; the stored answer is returned before any other check.
    fn repeat_submission(&mut self) -> bool {
        if self.accepted_submissions == 0 {
            return self.submit();
        }
        !self.is_part_written(CommitPart::Key)
            && self.try_event(Event::Submit)
            && self.commit_change()
    }

    fn license(&mut self) -> bool {
        if !self.try_event(Event::LicenceRecorded) {
            return false;
        }
        self.case_mut().licence = Some(Licence {
            number: "1".into(),
            valid_until: DAY,
            simulated: true,
            office: None,
        });
        self.commit_change()
    }
}

pub(super) fn sample_decision(outcome: DecisionOutcome) -> Decision {
    Decision {
        apply_by: None,
        checks: 0,
        id: Uuid::nil(),
        outcome,
        reasons: Vec::new(),
        missing_facts: Vec::new(),
        missing_documents: Vec::new(),
        ship_by: None,
        packs: Vec::new(),
        evaluations: Vec::new(),
        engine: String::new(),
        evidence: Vec::new(),
        facts: tongguan_clearance_domain::cases::evidence::FactMap::new(),
        fact_sources: None,
        particulars: EvidenceParticulars::default(),
        inputs_sha256: String::new(),
        decided_by: "engine".into(),
        decider: None,
        officer_reason: String::new(),
        decided_at: START,
        by_override: false,
        market_verdict: MarketOutcome::default(),
        china_verdict: MarketOutcome::default(),
        reconciliation: Reconciliation::default(),
        simulated: true,
    }
}
