//! Stores the use of an expired certificate, together with the exit of its car.

use tongguan_storage::{IdempotentRequest, Result};
use uuid::Uuid;

use super::{CertificateStore, IssuedCertificate, lock_case_and_certificate, save_certificate};
use crate::cases::error::CaseError;
use crate::cases::store::case::AuditEntry;
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::exports::PendingExport;
use crate::cases::store::restored_copy::ensure_released;
use crate::cases::store::write::write_cases;
use crate::cases::store::{AuditEvent, ChangeContext, answer_once, follow};
use crate::domain::cases::Case;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;
use crate::licences::store::record_customs_clearance;

type LateExit<'a> =
    &'a (dyn Fn(&mut IssuedCertificate, &mut Case) -> Result<(), Error> + Send + Sync);

impl CertificateStore {
    /// Stores what `change` makes of a lapsed certificate and its case. An expiry frees the car, so this fails if another
    /// case has taken it since.
    pub(crate) async fn record_late_exit(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        is_real_issuer: bool,
        change: LateExit<'_>,
    ) -> Result<Case, Error> {
        let tenant = &context.tenant;

        answer_once!("exit", self.db, idempotency, |tx| {
            let (mut tracked, mut issued) = lock_case_and_certificate(tx, tenant, id).await?;
            issued.state = issued.state.as_of(context.at, issued.expires_at);
            let has_freed_car = issued.state == CertificateState::Expired;
            change(&mut issued, &mut tracked.case)?;
            ensure_released(tx).await?;

            let vin = tracked.case.vin;
            let export = PendingExport {
                tenant,
                case: &tracked.case,
                is_isolated: issued.simulated && is_real_issuer,
            };
            if has_freed_car
                && self
                    .case_store
                    .reserve_exports(tx, &[export])
                    .await?
                    .is_empty()
            {
                return Err(CaseError::VehicleExported { vin }.into());
            }

            let declaration = issued.state.declaration_number().unwrap_or_default();
            if let Some(batch) = tracked.case.batch {
                record_customs_clearance(tx, context, batch, declaration, true).await?;
            }
            let saved = save_certificate(tx, context, &issued).await?;

            let lines = [
                AuditEvent::with_reason("CONSUMED", "reported afterwards").with_certificate(id),
                AuditEvent::with_reason("EXITED", declaration),
            ]
            .map(|event| AuditEntry::new(&tracked.case, event.with_saved(saved.clone())));
            let mut writes = [CaseWrite::new(tenant, &mut tracked, &lines)];
            match write_cases(tx, context, &mut writes).await {
                // The case is open again, and a VIN has one open case.
                Err(Error::Storage(error)) if error.is_unique_violation() => {
                    return Err(CaseError::AlreadyOpen { vin }.into());
                }
                written => written?,
            }

            // The registry may have the deregistration already.
            let vehicle = AffectedCases::Vin(vin.to_string());
            follow::mark_for_reevaluation(tx, tenant, &[vehicle]).await?;
            tracked.case
        })
    }
}
