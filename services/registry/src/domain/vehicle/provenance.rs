//! Records who changed a vehicle, and protects what only an authority may change.

use tongguan_vocabulary::GUESSED_FIELDS;

use serde_json::Value;
use time::Date;

use super::Vehicle;
use crate::domain::change::{ChangeRefusal, VehicleChange};
use crate::domain::identifier::IdentifierKind;
use crate::domain::police_status;
use crate::domain::provenance::FieldCorrection;
use crate::domain::rights::{ChangeAuthor, Permissions};

/// Names of the fields that have an author but are not part of the certificate details.
const STATUS: &str = "status_letters";
const TRANSFER: &str = "transfer";
const DEREGISTERED: &str = "deregistered";

impl VehicleChange {
    /// Names of the fields that the change writes.
    fn written_fields(&self) -> Vec<&str> {
        match self {
            Self::Amend { fields, .. } => {
                let mut names: Vec<&str> = fields.iter().map(String::as_str).collect();
                // That list says where values came from, and is no value of the vehicle.
                names.retain(|name| *name != GUESSED_FIELDS);
                names.sort_unstable();
                names.dedup();
                names
            }
            Self::Status(_) => vec![STATUS],
            Self::TransferPendingExport(_) | Self::UndoTransfer(_) => vec![TRANSFER],
            Self::Deregister { .. } | Self::UndoDeregistration { .. } => vec![DEREGISTERED],
            Self::Identify {
                mark: identifier, ..
            } => match identifier.kind {
                IdentifierKind::Plate => vec!["plate"],
                IdentifierKind::Engine => vec!["engine_number"],
                IdentifierKind::Battery => vec!["battery_id"],
                IdentifierKind::StampedVin => Vec::new(),
            },
            _ => Vec::new(),
        }
    }
}

impl Vehicle {
    /// Records who registers this new vehicle. If that is an authority, only an authority can later remove the restrictions
    /// that the vehicle starts with.
    pub(crate) fn set_registrant(&mut self, permissions: &Permissions) {
        self.provenance.registered_by = permissions.author;
        match &permissions.party {
            Some(party) if party.lacks_company() => {
                self.provenance.registrant_without_company = Some(permissions.subject.clone());
            }
            party => self.provenance.party.clone_from(party),
        }
        for reading in &mut self.readings {
            reading.set_author(permissions.author);
        }

        if permissions.author.is_independent() {
            let encumbrances = self.encumbrances.iter().map(|encumbrance| encumbrance.id);
            self.provenance.authority_encumbrances = encumbrances.collect();
            self.mark_status_as_authority_owned();
        }
    }

    pub(crate) fn is_deregistered_by_authority(&self) -> bool {
        self.deregistered.is_some() && self.provenance.is_confirmed_by_authority(DEREGISTERED)
    }

    /// Records who made the change that led from `before` to this version, and the earlier values. An independent author
    /// (an authority or outside register) protects what it writes; anybody else is refused if the change undoes such an
    /// entry.
    pub(super) fn record_provenance(
        &mut self,
        before: &Self,
        change: &VehicleChange,
        editor: ChangeAuthor,
    ) -> Result<(), ChangeRefusal> {
        let author = editor.permissions.author;
        if author.is_independent() {
            self.mark_restriction_as_authority_owned(change);
        } else {
            self.check_authority_restrictions_remain(change)?;
        }

        if let VehicleChange::Odometer { reading, .. } | VehicleChange::Dispute { reading } = change
        {
            // A new reading stands last among those of its day.
            let mut readings = self.readings.iter_mut();
            if let Some(added) = readings.rfind(|stored| stored.date == reading.date) {
                added.set_author(author);
            }
        }
        for field in change.written_fields() {
            self.record_field_provenance(before, field, editor)?;
        }
        Ok(())
    }

    /// Records who wrote one field and, if its value changed, the earlier value. Refuses an exporter's change of a value
    /// that an authority or outside register wrote.
    fn record_field_provenance(
        &mut self,
        before: &Self,
        field: &str,
        editor: ChangeAuthor,
    ) -> Result<(), ChangeRefusal> {
        let author = editor.permissions.author;
        let old_value = before.field_value_as_text(field);
        let new_value = self.field_value_as_text(field);

        if old_value == new_value {
            // An authority that repeats a value confirms it. The exporter's repetition adds nothing.
            if author.is_independent() {
                self.provenance.set_author(field, author);
            }
            return Ok(());
        }

        // An authority's value is protected, with two exceptions: anybody may add a police status (removing one is checked
        // elsewhere), and anybody may fill a field that the authority emptied.
        let is_protected = self.provenance.is_confirmed_by_authority(field)
            && field != STATUS
            && !old_value.is_empty();
        if is_protected && !author.is_independent() {
            return Err(ChangeRefusal::RecordedByAuthority {
                what: format!("the value of {field}"),
            });
        }
        self.provenance.set_author(field, author);

        // The first status, transfer or deregistration is a new event, not the correction of an earlier value.
        let is_first_record =
            old_value.is_empty() && [STATUS, TRANSFER, DEREGISTERED].contains(&field);
        if !is_first_record {
            self.provenance.add_correction(FieldCorrection {
                field: field.to_owned(),
                before: old_value,
                after: new_value,
                author,
                actor: editor.actor.to_owned(),
                document: editor.document.to_owned(),
                at: self.updated_at,
                version: self.version,
            });
        }
        Ok(())
    }

    /// Marks the police status or the encumbrance of this change as one that only an authority removes.
    fn mark_restriction_as_authority_owned(&mut self, change: &VehicleChange) {
        match change {
            VehicleChange::Status(_) => self.mark_status_as_authority_owned(),
            VehicleChange::Encumber(encumbrance) => {
                self.provenance.authority_encumbrances.push(encumbrance.id);
            }
            _ => {}
        }
    }

    /// Marks all restricting police status letters as ones that only an authority removes.
    fn mark_status_as_authority_owned(&mut self) {
        self.provenance.authority_letters = self
            .status_letters
            .iter()
            .copied()
            .filter(|letter| *letter != police_status::NORMAL)
            .collect();
    }

    /// Refuses a change that removed a police status or lifts an encumbrance which an authority recorded.
    fn check_authority_restrictions_remain(
        &self,
        change: &VehicleChange,
    ) -> Result<(), ChangeRefusal> {
        let provenance = &self.provenance;

        let removed_letter = provenance
            .authority_letters
            .iter()
            .find(|letter| !self.status_letters.contains(letter));
        if let Some(letter) = removed_letter {
            return Err(ChangeRefusal::RecordedByAuthority {
                what: format!("police status {letter}"),
            });
        }

        match change {
            VehicleChange::Lift { id, .. } if provenance.authority_encumbrances.contains(id) => {
                Err(ChangeRefusal::RecordedByAuthority {
                    what: format!("encumbrance {id}"),
                })
            }
            _ => Ok(()),
        }
    }

    /// The value of a field as text; empty if there is none.
    fn field_value_as_text(&self, field: &str) -> String {
        let date_as_text = |date: Option<Date>| date.map_or_default(|date| date.to_string());

        match field {
            STATUS => self.status_letters.iter().collect(),
            TRANSFER => date_as_text(self.transfer.as_ref().map(|transfer| transfer.date)),
            DEREGISTERED => date_as_text(self.deregistered),
            detail => match &serde_json::json!(self.details)[detail] {
                Value::Null => String::new(),
                Value::String(text) => text.clone(),
                other => other.to_string(),
            },
        }
    }
}
