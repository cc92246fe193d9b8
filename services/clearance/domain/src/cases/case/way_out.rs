//! The way of a car out of China: from the reservation of its certificate to its deregistration.

use time::{Date, OffsetDateTime};
use tongguan_vocabulary::day_in_china;

use super::Case;
use crate::cases::evidence::GatheredEvidence;
use crate::cases::exit::{VehicleExit, deregistration_deadline, next_reminder_time};
use crate::cases::state_chart::{Event, IllegalTransition, State};

/// How far a car has come on its way out. Only the methods of [`Case`] move it on.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WayOut(pub(super) Progress);

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) enum Progress {
    #[default]
    Waiting,
    Reserved {
        until: OffsetDateTime,
    },
    /// Customs has used the certificate.
    Cleared(AfterUse),
}

/// What follows the use of a certificate. The exit and the deregistration come in either order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AfterUse {
    pub(super) exit: Option<RecordedExit>,
    /// Last day for the deregistration.
    pub(super) deadline: Option<Date>,
    pub(super) deregistration: Deregistration,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RecordedExit {
    pub(super) exit: VehicleExit,
    pub(super) is_reported_afterwards: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Deregistration {
    Due { remind_at: Option<OffsetDateTime> },
    Done { day: Date, document: String },
}

impl AfterUse {
    /// Sets the deadline to two months after `day`, and schedules the next reminder.
    fn start_deadline(&mut self, day: Date, reminder_days: &[u16], now: OffsetDateTime) {
        let deadline = deregistration_deadline(day);
        self.deadline = Some(deadline);
        if let Deregistration::Due { remind_at } = &mut self.deregistration {
            // If the deadline has already passed, remind the exporter at once.
            *remind_at = next_reminder_time(deadline, reminder_days, now).or(Some(now));
        }
    }
}

impl WayOut {
    /// When the reservation of the certificate ends; `None` once the certificate is used.
    pub fn reserved_until(&self) -> Option<OffsetDateTime> {
        match self.0 {
            Progress::Reserved { until } => Some(until),
            _ => None,
        }
    }

    /// True if customs has used the certificate.
    pub fn is_certificate_used(&self) -> bool {
        self.after_use().is_some()
    }

    /// The recorded exit.
    pub fn exit(&self) -> Option<&VehicleExit> {
        Some(&self.after_use()?.exit.as_ref()?.exit)
    }

    /// True if the exit was entered only after the certificate had expired.
    pub fn is_exit_reported_afterwards(&self) -> bool {
        self.after_use()
            .and_then(|after_use| after_use.exit.as_ref())
            .is_some_and(|recorded| recorded.is_reported_afterwards)
    }

    /// Last day for the deregistration.
    pub fn deregister_by(&self) -> Option<Date> {
        self.after_use()?.deadline
    }

    /// Day of the deregistration.
    pub fn deregistered(&self) -> Option<Date> {
        match self.after_use()?.deregistration {
            Deregistration::Done { day, .. } => Some(day),
            Deregistration::Due { .. } => None,
        }
    }

    /// Number of the deregistration document; empty if it is not known.
    pub fn deregistration_document(&self) -> &str {
        match self.after_use().map(|after_use| &after_use.deregistration) {
            Some(Deregistration::Done { document, .. }) => document,
            _ => "",
        }
    }

    /// When the exporter is next reminded of the deregistration.
    pub fn remind_at(&self) -> Option<OffsetDateTime> {
        match self.after_use()?.deregistration {
            Deregistration::Due { remind_at } => remind_at,
            Deregistration::Done { .. } => None,
        }
    }

    pub(super) fn end_reservation(&mut self) {
        if matches!(self.0, Progress::Reserved { .. }) {
            self.0 = Progress::Waiting;
        }
    }

    /// Records the use of the certificate, unless it is used already.
    pub(super) fn use_certificate(&mut self) {
        if !self.is_certificate_used() {
            self.0 = Progress::Cleared(AfterUse {
                exit: None,
                deadline: None,
                deregistration: Deregistration::Due { remind_at: None },
            });
        }
    }

    /// Takes back the use of the certificate, and all that followed it.
    pub(super) fn undo_use(&mut self) {
        self.0 = Progress::Waiting;
    }

    /// Records the exit. The deadline for the deregistration counts from its day.
    pub(super) fn record_exit(
        &mut self,
        recorded: RecordedExit,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) {
        self.use_certificate();
        if let Some(after_use) = self.after_use_mut() {
            after_use.start_deadline(recorded.exit.date, reminder_days, now);
            after_use.exit = Some(recorded);
        }
    }

    /// Makes the deregistration due, with a deadline that counts from `day`.
    pub(super) fn await_deregistration(
        &mut self,
        day: Date,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) {
        if let Some(after_use) = self.after_use_mut() {
            after_use.deregistration = Deregistration::Due { remind_at: None };
            after_use.start_deadline(day, reminder_days, now);
        }
    }

    fn after_use(&self) -> Option<&AfterUse> {
        match &self.0 {
            Progress::Cleared(after_use) => Some(after_use),
            _ => None,
        }
    }

    fn after_use_mut(&mut self) -> Option<&mut AfterUse> {
        match &mut self.0 {
            Progress::Cleared(after_use) => Some(after_use),
            _ => None,
        }
    }
}

/// In all these methods, `reminder_days` are counted back from the deadline for the deregistration.
impl Case {
    /// Records that customs has reserved the certificate.
    pub fn reserve_certificate(&mut self, until: OffsetDateTime) -> Result<(), IllegalTransition> {
        // An expired reservation is released first, because the state chart has only one way to
        // RESERVED.
        if self.state == State::Reserved {
            self.apply_event(Event::Release)?;
        }
        self.apply_event(Event::Reserve)?;
        self.way_out.0 = Progress::Reserved { until };
        Ok(())
    }

    /// Records that customs used the certificate. The deregistration deadline starts now, even if
    /// the exit is never recorded.
    pub fn record_certificate_use(
        &mut self,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Consume)?;
        self.way_out
            .await_deregistration(day_in_china(now), reminder_days, now);
        Ok(())
    }

    /// The case as it would be had customs used its certificate, to judge a car that is said to
    /// have left.
    #[must_use]
    pub fn assume_certificate_used(mut self) -> Self {
        self.way_out.use_certificate();
        self
    }

    /// Records the exit, and restarts the deregistration deadline from its day.
    pub fn record_exit(
        &mut self,
        exit: VehicleExit,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Exit)?;
        let recorded = RecordedExit {
            exit,
            is_reported_afterwards: false,
        };
        self.way_out.record_exit(recorded, reminder_days, now);
        Ok(())
    }

    /// Replaces the recorded exit. Another day restarts the deregistration deadline.
    pub fn correct_exit(&mut self, exit: VehicleExit, reminder_days: &[u16], now: OffsetDateTime) {
        if let Some(after_use) = self.way_out.after_use_mut()
            && let Some(recorded) = &mut after_use.exit
        {
            let day = exit.date;
            if std::mem::replace(&mut recorded.exit, exit).date != day {
                after_use.start_deadline(day, reminder_days, now);
            }
        }
    }

    /// Gives a recorded exit another declaration number.
    pub fn correct_declaration_of_exit(&mut self, number: &str) {
        if let Some(after_use) = self.way_out.after_use_mut()
            && let Some(recorded) = &mut after_use.exit
        {
            number.clone_into(&mut recorded.exit.declaration);
        }
    }

    /// Schedules the next reminder of a deregistration that is due; `None` after the last one.
    pub fn schedule_reminder(&mut self, next: Option<OffsetDateTime>) {
        if let Some(after_use) = self.way_out.after_use_mut()
            && let Deregistration::Due { remind_at } = &mut after_use.deregistration
        {
            *remind_at = next;
        }
    }

    /// The day on which the registry says that the vehicle was deregistered, if the certificate was
    /// used. That belongs to the export, so such a car is not judged again.
    pub fn find_deregistration_after_use(&self, gathered: &GatheredEvidence) -> Option<Date> {
        let day = gathered.vehicle.as_ref()?.deregistered?;
        self.way_out.is_certificate_used().then(|| day.last())
    }

    /// Records the deregistration on this day.
    pub fn deregister(&mut self, day: Date) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Deregister)?;
        if let Some(after_use) = self.way_out.after_use_mut() {
            let document = String::new();
            after_use.deregistration = Deregistration::Done { day, document };
        }
        Ok(())
    }

    /// Records the number of the document that shows the deregistration.
    pub fn record_deregistration_document(&mut self, number: &str) {
        if let Some(after_use) = self.way_out.after_use_mut()
            && let Deregistration::Done { document, .. } = &mut after_use.deregistration
        {
            number.clone_into(document);
        }
    }
}
