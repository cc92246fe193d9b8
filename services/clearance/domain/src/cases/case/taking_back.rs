//! Takes back a step that was entered by mistake. That corrects the record, so the state chart has no such step.

use time::{Date, OffsetDateTime};

use super::Case;
use crate::cases::sources::ExportStep;
use crate::cases::state_chart::State;

impl Case {
    /// Makes a licensed or certified case wait for its licence again.
    pub fn take_back_licence(&mut self) {
        self.state = State::Ready;
        self.licence = None;
        self.certification = None;
        self.retry_wait = None;
        self.inspection_to_confirm.clear();
    }

    /// Makes a case whose certificate was used wait for its exit again.
    pub fn take_back_exit(&mut self) {
        self.state = State::Certified;
        self.by_authority.remove(&ExportStep::CustomsUse);
        self.by_authority.remove(&ExportStep::Exit);
        self.way_out.undo_use();
    }

    /// Makes the deregistration due again. Its deadline counts from `left_on`.
    pub fn take_back_deregistration(
        &mut self,
        left_on: Date,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) {
        self.state = if self.way_out.exit().is_some() {
            State::Exited
        } else {
            State::Reserved
        };
        self.way_out
            .await_deregistration(left_on, reminder_days, now);
    }
}
