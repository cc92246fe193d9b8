//! Frees a VIN for the exporter that holds the car. Anybody can open a case for any VIN, and a VIN has one open case.

use tongguan_access::Caller;
use tongguan_vocabulary::Vin;

use super::Cases;
use super::rights::ensure_exporter_of_record;
use crate::cases::error::CaseError;
use crate::cases::store::AuditEvent;
use crate::domain::cases::{Case, Event};
use crate::error::Error;

const REASON: &str = "another exporter holds the car, and has opened a case for it";

impl Cases {
    /// Withdraws the open cases that other exporters have for cars which the calling exporter holds. A case that
    /// can no longer be withdrawn stays.
    pub(crate) async fn withdraw_cases_of_other_exporters(
        &self,
        caller: &Caller,
        exporter: &str,
        vins: &[Vin],
    ) -> Result<(), Error> {
        if ensure_exporter_of_record(caller, exporter).is_err() {
            return Ok(());
        }

        let tenant = &caller.tenant;
        let open_cases = self
            .store
            .find_open_cases_of_other_exporters(tenant, exporter, vins)
            .await?;
        for (id, vin) in open_cases {
            let vehicle = self.peers.get_vehicle(tenant, vin).await?;
            if vehicle.is_none_or(|vehicle| vehicle.holder() != Some(exporter)) {
                continue;
            }

            let withdraw = |case: &mut Case| {
                let may_withdraw = case
                    .allowed_next_steps()
                    .any(|step| step.event == Event::Withdraw);
                if !may_withdraw {
                    return Err(CaseError::AlreadyOpen { vin }.into());
                }
                case.apply_event(Event::Withdraw)?;
                Ok(AuditEvent::with_reason("WITHDRAWN", REASON))
            };
            let context = self.callers.system_context(tenant);
            match self
                .store
                .change_case_unasked(&context, id, &withdraw)
                .await
            {
                Ok(_) => {}
                Err(error) if let Some(CaseError::AlreadyOpen { .. }) = error.downcast_ref() => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }
}
