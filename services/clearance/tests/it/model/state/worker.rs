//! Steps of a worker in the model: claim, re-evaluate, gather, decide, certify; the worker can pause or die between any two steps.

use time::Duration;
use tongguan_clearance_domain::cases::case::RetryWait;
use tongguan_clearance_domain::cases::decision::ChangeAfterDecision;
use tongguan_clearance_domain::cases::ground::Ground;
use tongguan_clearance_domain::cases::{DecisionOutcome, Event, State};
use tongguan_clearance_domain::certificates::certificate::CertificateState;
use uuid::Uuid;

use super::{
    CommitPart, IssueStep, ModelState, SIBLING_CERTIFICATE, START, WorkerId, WorkerMemory,
    sample_decision,
};

/// Duration of a lease, in hours of the model.
const LEASE: u8 = 1;

impl ModelState {
    /// One statement takes the lease and raises the epoch; the second worker's clock is an hour ahead.
    pub(super) fn claim_case(&mut self, worker_id: WorkerId) -> bool {
        let clock = self.now + worker_id as u8;
        let due = self
            .due
            .is_some_and(|at| at <= START + Duration::hours(clock.into()));
        let is_requested =
            self.is_reevaluation_requested && self.case.state.is_cleared_for_export();
        if !(due || is_requested) || self.lease_until.is_some_and(|until| until >= clock) {
            return false;
        }
        self.epoch += 1;
        self.lease_until = Some(clock + LEASE);
        self.workers[worker_id as usize] = Some(WorkerMemory {
            epoch: self.epoch,
            changed: false,
            read: None,
            step: IssueStep::Start,
        });
        true
    }

    /// Returns true if a write of this worker is accepted: its epoch is the latest, and the case is as the worker read it.
    fn is_write_accepted(&mut self, memory: &WorkerMemory) -> bool {
        if self.guards.version && memory.changed {
            return false;
        }
        if memory.epoch == self.epoch {
            return true;
        }
        self.has_stale_write |= !self.guards.fence;
        !self.guards.fence
    }

    fn finish_work(&mut self, worker_id: WorkerId, memory: &WorkerMemory) -> bool {
        self.workers[worker_id as usize] = None;
        if memory.epoch == self.epoch {
            self.lease_until = None;
        }
        true
    }

    /// Writes the start of a round, in the same commit as its end.
    fn begin_round(&mut self) {
        let event = match self.case.state {
            State::Submitted => Event::GatherStarted,
            State::Parked => Event::Resume,
            _ => return,
        };
        if self.try_event(event) {
            self.commit_change();
        }
    }

    pub(super) fn park_for_outage(&mut self, worker_id: WorkerId) -> bool {
        let Some(memory) = self.workers[worker_id as usize].clone() else {
            return false;
        };
        if memory.read.is_some() || !self.awaits_decision() || !self.is_write_accepted(&memory) {
            return false;
        }
        self.begin_round();
        if !self.try_event(Event::Park) {
            return false;
        }
        self.case_mut().retry_wait = Some(RetryWait {
            details: std::collections::BTreeMap::new(),
            peer: "registry".into(),
            message: String::new(),
            attempts: 1,
            retry_at: self.current_time() + Duration::HOUR,
        });
        self.commit_change();
        self.finish_work(worker_id, &memory)
    }

    pub(super) fn run_worker_step(&mut self, worker_id: WorkerId) -> bool {
        let Some(memory) = self.workers[worker_id as usize].clone() else {
            return false;
        };
        if let Some((round, is_evidence_good)) = memory.read {
            return self.decide(worker_id, &memory, round, is_evidence_good);
        }
        match self.case.state {
            State::Submitted | State::Parked | State::Gathering => {
                let read = Some((self.case.round, self.is_evidence_good));
                self.workers[worker_id as usize] = Some(WorkerMemory { read, ..memory });
                true
            }
            State::Licensed => self.certify(worker_id, &memory),
            State::Ready | State::Certified | State::Reserved if self.is_reevaluation_requested => {
                self.reevaluate(worker_id, &memory)
            }
            State::Reserved | State::Certified => self.expire_reservation(worker_id, &memory),
            _ => self.finish_work(worker_id, &memory),
        }
    }

    /// Writes the round's start, its steps and its decision in one commit.
    fn decide(
        &mut self,
        worker_id: WorkerId,
        memory: &WorkerMemory,
        round: u32,
        is_evidence_good: bool,
    ) -> bool {
        let (event, outcome) = if is_evidence_good {
            (Event::DecidedReady, DecisionOutcome::Ready)
        } else {
            (
                Event::DecidedNeedsInformation,
                DecisionOutcome::NeedsInformation,
            )
        };
        if self.awaits_decision() && self.is_write_accepted(memory) {
            self.begin_round();
            if self.try_event(event) {
                self.case_mut().decision = Some(sample_decision(outcome));
                self.decided_submissions += u32::from(self.is_part_written(CommitPart::Outcome));
                if self.is_part_written(CommitPart::Evidence) {
                    self.evidence_round = round;
                }
                self.commit_change();
            }
        }
        self.finish_work(worker_id, memory)
    }

    /// Handles a peer's event: reopens the case, or suspends or reinstates its certificate.
    fn reevaluate(&mut self, worker_id: WorkerId, memory: &WorkerMemory) -> bool {
        if !self.is_write_accepted(memory) {
            return self.finish_work(worker_id, memory);
        }
        self.is_reevaluation_requested = false;
        match (
            self.case.state,
            self.live_certificate(),
            self.is_evidence_good,
        ) {
            (State::Ready | State::Licensed, _, false)
                if self.try_event(Event::EvidenceChanged) =>
            {
                self.commit_change();
            }
            (State::Certified | State::Reserved, Some((id, certificate_state)), false) => {
                if let Ok(suspended) = certificate_state.suspend("why", START)
                    && !matches!(certificate_state, CertificateState::Suspended { .. })
                    && self.try_event(Event::Suspend)
                {
                    let change = ChangeAfterDecision::question(Ground::Deregistered);
                    self.case_mut().record_change_after_decision(&change);
                    self.issued.insert(id, suspended);
                    self.commit_change();
                }
            }
            (State::Certified, Some((id, certificate_state)), true) => {
                if let Ok(free) = certificate_state.reinstate()
                    && self.try_event(Event::Reinstate)
                {
                    self.issued.insert(id, free);
                    self.commit_change();
                }
            }
            _ => {}
        }
        self.finish_work(worker_id, memory)
    }

    /// Checks, signs and issues, with one commit for the whole batch. The worker can pause or die before each step; a signature
    /// that is not stored is lost.
    fn certify(&mut self, worker_id: WorkerId, memory: &WorkerMemory) -> bool {
        let step = match memory.step {
            IssueStep::Start if !self.is_evidence_good => {
                return self.reevaluate(worker_id, memory);
            }
            IssueStep::Start => IssueStep::Checked,
            IssueStep::Checked => {
                self.allocated_ids += 1;
                IssueStep::Signed(self.allocated_ids)
            }
            IssueStep::Signed(id) => {
                self.issue_batch(memory, id);
                return self.finish_work(worker_id, memory);
            }
        };
        let memory = memory.clone();
        self.workers[worker_id as usize] = Some(WorkerMemory { step, ..memory });
        true
    }

    /// Writes log, certificates and cases in one commit, but only for cases that did not change after they were read.
    fn issue_batch(&mut self, memory: &WorkerMemory, id: u8) {
        let fenced = memory.epoch == self.epoch || !self.guards.fence;
        if fenced && !(self.sibling.changed && self.guards.version) {
            self.sibling.changed = true;
            self.sibling.issued += 1;
            self.append_log_entry(SIBLING_CERTIFICATE);
        }
        if self.is_write_accepted(memory)
            && self.try_certify(Event::Certified, Uuid::from_u128(id.into()))
        {
            self.issue(id);
            self.commit_change();
        }
    }

    /// Ends an expired reservation.
    fn expire_reservation(&mut self, worker_id: WorkerId, memory: &WorkerMemory) -> bool {
        if let Some((id, certificate_state)) = self.live_certificate()
            && self.case.state == State::Reserved
            && !self.case.way_out.is_certificate_used()
            && !matches!(certificate_state, CertificateState::Reserved { .. })
            && self.is_write_accepted(memory)
            && self.try_event(Event::Release)
        {
            self.issued.insert(id, certificate_state);
            self.commit_change();
        }
        self.finish_work(worker_id, memory)
    }
}
