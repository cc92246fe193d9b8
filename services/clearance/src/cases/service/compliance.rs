//! The compliance status of exporters: recorded by officers, read by them and by the exporter itself.

use tongguan_access::Caller;

use super::Cases;
use super::requests::RecordComplianceRequest;
use super::rights::ensure_exporter_of_record;
use crate::cases::error::CaseError;
use crate::domain::cases::compliance::RecordedComplianceStatus;
use crate::error::Error;

impl Cases {
    /// Records a compliance status. An officer of an authority records it for all tenants, any other officer for the own tenant.
    pub(crate) async fn record_compliance_status(
        &self,
        caller: &Caller,
        request: RecordComplianceRequest,
    ) -> Result<RecordedComplianceStatus, Error> {
        let RecordComplianceRequest {
            request_id,
            exporter,
            status: compliance,
            cleared,
            reason,
        } = request;
        self.callers.ensure_officer_acts_for(caller, &exporter)?;

        let hashed_fields = (&exporter, &compliance, &reason);
        let idempotency = self.callers.idempotent_request(
            caller,
            "RecordExporterStanding",
            &request_id,
            &hashed_fields,
        );

        let is_authority = caller.is_authority_officer(&self.config.authorities);
        let tenant = (!is_authority).then(|| caller.tenant.clone());
        let recorded = RecordedComplianceStatus {
            exporter,
            status: compliance,
            reason,
            by: caller.subject.clone(),
            at: self.clock.now(),
        };

        let id = self.ids.next();

        let recorded = self
            .store
            .record_compliance_status(&idempotency, id, tenant.as_ref(), &recorded, cleared)
            .await?;
        self.wake_worker.notify_one();
        Ok(recorded)
    }

    /// Returns the recorded compliance status of an exporter. Only officers and the exporter itself may read it.
    pub(crate) async fn get_compliance_status(
        &self,
        caller: &Caller,
        exporter: String,
    ) -> Result<RecordedComplianceStatus, Error> {
        if !caller.is_officer() {
            ensure_exporter_of_record(caller, &exporter)?;
        }
        let recorded = self
            .store
            .find_compliance_status(&caller.tenant, &exporter)
            .await?;
        recorded.ok_or_else(|| CaseError::StandingNotFound { exporter }.into())
    }
}
