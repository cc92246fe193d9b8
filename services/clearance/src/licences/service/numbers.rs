//! Decides who may record a licence number that is on record for somebody else.

use tongguan_access::Caller;
use uuid::Uuid;

use super::{Licences, ensure_state};
use crate::cases::error::CaseError;
use crate::domain::cases::Case;
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;

/// Who else has a licence number.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OtherHolder {
    SameExporterInOtherTenant,
    OtherExporter,
}

impl Licences {
    /// Returns the obstacle, if any, to giving a batch this licence number.
    ///
    /// Another exporter's number takes two officers: each call notes its officer in the batch, and the second one passes. Where an
    /// authority works, they must be its officers, and one of them is enough for the exporter's own number in another tenant.
    pub(super) async fn vouch_for_licence_number(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Option<PermissionObstacle>, Error> {
        let Some(holder) = self.find_other_holder_of_number(caller, id, number).await? else {
            return Ok(None);
        };
        let authorities = self.callers.authorities();
        let is_authority = authorities.is_authority(caller.home_tenant());

        let matter = match holder {
            OtherHolder::SameExporterInOtherTenant if is_authority => return Ok(None),
            OtherHolder::SameExporterInOtherTenant => {
                format!("another tenant has recorded the licence number {number}")
            }
            OtherHolder::OtherExporter => {
                format!("the licence number {number} is on record for another exporter")
            }
        };
        if !is_authority && authorities.has_authority_for(&caller.tenant) {
            return Ok(Some(PermissionObstacle::AuthorityRequired { matter }));
        }

        let is_officer = caller.scopes.allows("clearance.licence");
        let is_confirmed = is_officer
            && self
                .note_vouching_officer(caller, id, number)
                .await?
                .is_vouched_by_two(number);
        Ok((!is_confirmed).then_some(PermissionObstacle::SecondRecordingRequired { matter }))
    }

    async fn find_other_holder_of_number(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Option<OtherHolder>, Error> {
        let numbered = self
            .store
            .find_batches_with_licence_number(&caller.tenant, number)
            .await?;
        if numbered.is_empty() {
            return Ok(None);
        }
        let exporter = self.get_batch(caller, id).await?.exporter;

        let mut holder = OtherHolder::SameExporterInOtherTenant;
        for (tenant, batch) in numbered {
            if batch.exporter != exporter {
                holder = OtherHolder::OtherExporter;
            } else if tenant == caller.tenant {
                if batch.id == id {
                    // The request is repeated.
                    return Ok(None);
                }
                return Err(LicenceError::number_taken().into());
            }
        }
        Ok(Some(holder))
    }

    async fn note_vouching_officer(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Batch, Error> {
        if !caller.person {
            return Err(CaseError::PersonRequired.into());
        }

        let note_officer = |batch: &mut Batch, _: &mut [Case]| {
            // Only the exporter's own officers record a licence together with the submission.
            if caller.office.is_some() && batch.state != BatchState::Licensed {
                ensure_state(batch, BatchState::Submitted, "RecordLicence")?;
            }

            let officers = batch.vouched_numbers.entry(number.to_owned()).or_default();
            officers.insert(caller.subject.clone());
            Ok(None)
        };
        let idempotency = self
            .callers
            .idempotent_request(caller, "RecordLicence", "", &());
        let context = self.callers.change_context(caller);
        self.store
            .change_batch(&idempotency, &context, id, &[], &note_officer)
            .await
    }
}
