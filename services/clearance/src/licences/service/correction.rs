//! Corrects the mistyped number of a licence.

use tongguan_access::Caller;
use uuid::Uuid;

use super::{Licences, ensure_state};
use crate::cases::store::AuditEvent;
use crate::domain::cases::{Case, State};
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;

impl Licences {
    /// Stores the number in the batch, and in its cases that have no certificate yet. `caller` must already act within the owning
    /// tenant.
    pub(crate) async fn replace_licence_number(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<Batch, Error> {
        if let Some(obstacle) = self.vouch_for_licence_number(caller, id, number).await? {
            return Err(obstacle.into());
        }

        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "CorrectLicenceNumber", "", &());

        let change = |batch: &mut Batch, cases: &mut [Case]| {
            ensure_state(batch, BatchState::Licensed, "CorrectLicenceNumber")?;
            if let Some(licence) = &mut batch.licence {
                number.clone_into(&mut licence.number);
            }

            let uncertified = cases
                .iter_mut()
                .filter(|case| case.batch == Some(id) && case.state == State::Licensed);
            for licence in uncertified.filter_map(|case| case.licence.as_mut()) {
                number.clone_into(&mut licence.number);
            }
            Ok(Some(AuditEvent::with_reason("LICENCE_CORRECTED", number)))
        };
        self.store
            .change_batch(&idempotency, &context, id, &[], &change)
            .await
    }
}
