//! Applies a caller's change to a vehicle. Only officers lift restrictions, and few changes follow a deregistration.

use time::OffsetDateTime;

use super::{Vehicle, VehicleState};
use crate::domain::change::{ChangeRefusal, VehicleChange};
use crate::domain::police_status;
use crate::domain::rights::{ChangeAuthor, Permissions};

impl Vehicle {
    /// Applies a change if the editor may make it, and records who made it. Returns the next version and the name of its
    /// event.
    pub(crate) fn apply_change_if_permitted(
        &self,
        editor: ChangeAuthor,
        change: &VehicleChange,
        at: OffsetDateTime,
    ) -> Result<(Self, &'static str), ChangeRefusal> {
        let permissions = editor.permissions;
        self.check_may_change(permissions, change)?;

        let (mut after, event_kind) = if self.is_allowed_after_deregistration(change, permissions) {
            self.apply_even_if_deregistered(change, at)?
        } else {
            self.apply(change, at)?
        };

        // An exporter cannot transfer a car to another exporter.
        after.check_not_transferred_to_other_exporter(permissions)?;
        if let Some(restriction) = self.find_lifted_restriction(&after)
            && !permissions.supervises
        {
            return Err(ChangeRefusal::OfficersOnly { of: restriction });
        }

        after.note_who_transferred(self, permissions);
        after.record_provenance(self, change, editor)?;
        Ok((after, event_kind))
    }

    /// Notes whether a new transfer is a claim, which opens no owner whom others entered.
    fn note_who_transferred(&mut self, before: &Self, permissions: &Permissions) {
        let earlier = before.parties().transferee();
        let transferee = self.parties().transferee().map(str::to_owned);
        if transferee.as_deref() == earlier {
            return;
        }

        let recipient = self.provenance.earlier_recipient.take();
        if transferee.is_some() {
            let is_given = before.may_pass_owner_on(permissions) || recipient == transferee;
            self.provenance.claimed_in_version = (!is_given).then_some(self.version);
        } else if before.provenance.claimed_in_version.is_none()
            && permissions.party.as_ref().map(|party| party.code.as_str()) == earlier
        {
            self.provenance.earlier_recipient = earlier.map(str::to_owned);
        }
    }

    /// True for the changes that even a deregistered vehicle accepts: an authority's restriction, and a theft, which may
    /// come to light after the export.
    fn is_allowed_after_deregistration(
        &self,
        change: &VehicleChange,
        permissions: &Permissions,
    ) -> bool {
        let concerns_theft = match change {
            VehicleChange::Status(new_letters) => {
                new_letters.contains(&police_status::STOLEN)
                    || self.status_letters.contains(&police_status::STOLEN)
            }
            _ => false,
        };
        let is_authority_restriction =
            change.changes_status_or_encumbrance() && permissions.author.is_independent();
        concerns_theft || is_authority_restriction
    }

    /// Describes the deregistration or police status that this version has and `after` lacks. Only an officer may remove
    /// those.
    fn find_lifted_restriction(&self, after: &Self) -> Option<String> {
        if self.state == VehicleState::Deregistered && after.state != VehicleState::Deregistered {
            return Some("the deregistration".to_owned());
        }

        self.status_letters
            .iter()
            .find(|letter| {
                **letter != police_status::NORMAL && !after.status_letters.contains(letter)
            })
            .map(|letter| format!("police status {letter}"))
    }
}
