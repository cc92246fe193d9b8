//! The deadline for deregistering the car of a case, from the use of its certificate to the deregistration.

use time::{Date, OffsetDateTime};
use tongguan_vocabulary::day_in_china;

use super::Case;
use crate::cases::evidence::GatheredEvidence;
use crate::cases::exit::{deregistration_deadline, next_reminder_time};
use crate::cases::state_chart::{Event, IllegalTransition};

impl Case {
    /// The day on which the registry says that the vehicle was deregistered, if the certificate was used. That belongs to the
    /// export, so such a car is not judged again.
    pub fn find_deregistration_after_use(&self, gathered: &GatheredEvidence) -> Option<Date> {
        let day = gathered.vehicle.as_ref()?.deregistered?;
        self.is_certificate_used.then(|| day.last())
    }

    /// Records that customs used the certificate. The deregistration deadline starts now, even if the exit is never recorded.
    pub fn record_certificate_use(
        &mut self,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Consume)?;
        self.reserved_until = None;
        self.set_deregistration_deadline(day_in_china(now), reminder_days, now);
        Ok(())
    }

    /// Clears the deregistration deadline, because the car did not leave.
    pub(super) fn clear_deregistration_deadline(&mut self) {
        self.is_certificate_used = false;
        self.deregister_by = None;
        self.remind_at = None;
    }

    /// Sets the deadline for deregistering the car in China to two months after `day`, and schedules the next reminder.
    /// `reminder_days` are counted back from the deadline.
    pub fn set_deregistration_deadline(
        &mut self,
        day: Date,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) {
        let deadline = deregistration_deadline(day);
        self.deregister_by = Some(deadline);
        if self.deregistered.is_none() {
            // If the deadline has already passed, remind the exporter at once.
            self.remind_at = next_reminder_time(deadline, reminder_days, now).or(Some(now));
        }
    }

    /// Records the deregistration on this day.
    pub fn deregister(&mut self, day: Date) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Deregister)?;
        self.deregistered = Some(day);
        self.remind_at = None;
        Ok(())
    }
}
