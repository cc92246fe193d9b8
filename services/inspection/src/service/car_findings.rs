//! Use cases of the findings about a car: read them, and let an authority dismiss wrong ones.

use std::collections::HashMap;
use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_vocabulary::Vin;
use tongguan_vocabulary::evidence::{CarFinding, OtherReports, summarise_findings};
use tracing::instrument;
use uuid::Uuid;

use super::CallerWithToken;
use super::callers::Callers;
use super::inspections::Inspections;
use super::supervision::Supervision;
use crate::domain::car_findings::{derive_car_findings, derive_retracted_findings};
use crate::domain::inspection::Inspection;
use crate::domain::other_reports::derive_other_reports;
use crate::error::Error;
use crate::store::Store;

/// A request to dismiss the findings of an inspection.
pub(crate) struct DismissRequest {
    pub(crate) request_id: String,
    pub(crate) id: Uuid,
    pub(crate) reason: String,
    /// True to take an earlier dismissal back.
    pub(crate) undo: bool,
}

/// The inspection that counts for each car, and the findings about each. A car without either is left out.
pub(crate) struct InspectionHistories {
    pub(crate) newest: HashMap<Vin, Inspection>,
    pub(crate) findings: HashMap<Vin, Vec<CarFinding>>,
    pub(crate) other_reports: HashMap<Vin, OtherReports>,
}

/// The use cases of the findings about a car.
pub(crate) struct Findings {
    pub(super) store: Store,
    pub(super) callers: Arc<Callers>,
    pub(super) supervision: Arc<Supervision>,
    pub(super) inspections: Arc<Inspections>,
}

impl Findings {
    /// The newest current inspection of each of these cars and the findings about it, as far as the reader may see them.
    #[instrument(skip_all)]
    pub(crate) async fn find_inspection_histories(
        &self,
        reader: &CallerWithToken,
        vins: &[Vin],
    ) -> Result<InspectionHistories, Error> {
        let caller = &reader.caller;
        let stored = self
            .store
            .find_reports_on_cars(&caller.tenant, vins)
            .await?;
        let newest = self
            .inspections
            .retain_visible_inspections(reader, stored.newest)
            .await?;

        let mut reports = stored.with_remarks;
        if reader.restricted_to_organisation().is_some() {
            reports.retain(|vin, _| newest.contains_key(vin));
        }

        let mut findings = HashMap::new();
        let mut other_reports = HashMap::new();
        for (vin, reports) in reports {
            let counting = newest.get(&vin).map(|inspection| inspection.id);
            let mut others = derive_other_reports(&caller.tenant, &reports, counting);
            if caller.is_inspection_body() {
                // A body reads only its own reports.
                others.readings.clear();
            } else if !caller.may_call_as_peer_service("inspection") {
                others.readings.retain(|entry| !entry.origin.is_stranger());
            }

            findings.insert(vin, derive_car_findings(&caller.tenant, &reports));
            other_reports.insert(vin, others);
        }
        Ok(InspectionHistories {
            newest,
            findings,
            other_reports,
        })
    }

    /// The findings about the car of an inspection that the reader may see, as the tenant of that inspection sees them.
    pub(crate) async fn read_findings_for_inspection(
        &self,
        caller: &Caller,
        inspection: &Inspection,
    ) -> Result<Vec<CarFinding>, Error> {
        let tenant = self
            .supervision
            .find_tenant_of_inspection(caller, inspection.id)
            .await?;
        let vin = inspection.report.vehicle.vin;

        let reports = self
            .store
            .find_reports_with_remarks(&tenant, &[vin])
            .await?
            .remove(&vin)
            .unwrap_or_default();

        let mut findings = derive_car_findings(&tenant, &reports);
        findings.extend(derive_retracted_findings(&tenant, &reports));
        Ok(summarise_findings(findings))
    }

    /// For each listed inspection, the findings about its car as the caller's tenant sees them.
    pub(crate) async fn list_findings_for_inspections(
        &self,
        caller: &Caller,
        inspections: &[Inspection],
    ) -> Result<Vec<Vec<CarFinding>>, Error> {
        if inspections.is_empty() {
            return Ok(Vec::new());
        }
        let mut vins: Vec<_> = inspections
            .iter()
            .map(|inspection| inspection.report.vehicle.vin)
            .collect();
        vins.sort_unstable();
        vins.dedup();
        let reports = self
            .store
            .find_reports_with_remarks(&caller.tenant, &vins)
            .await?;

        let findings_of = |inspection: &Inspection| {
            let of_car = reports
                .get(&inspection.report.vehicle.vin)
                .map_or(&[][..], Vec::as_slice);
            derive_car_findings(&caller.tenant, of_car)
        };
        Ok(inspections.iter().map(findings_of).collect())
    }

    /// Dismisses the findings of an inspection in any tenant, or takes that back. Only an officer
    /// of an authority may do so.
    #[instrument(skip_all)]
    pub(crate) async fn dismiss_findings(
        &self,
        caller: &Caller,
        request: DismissRequest,
    ) -> Result<Inspection, Error> {
        const METHOD: &str = "DismissFindings";

        let DismissRequest {
            request_id,
            id,
            reason,
            undo,
        } = request;
        let mut context = self.callers.new_change_context(caller);
        if !context.by_authority {
            return Err(Error::FindingsNeedAuthority);
        }
        let owner = self
            .supervision
            .find_tenant_of_inspection(caller, id)
            .await?;
        context.tenant = owner.clone();

        // A dismissal keeps the hash that earlier versions stored for it.
        let callers = &self.callers;
        let idempotency = if undo {
            callers.idempotent_request(caller, METHOD, &request_id, &(id, &reason, undo))
        } else {
            callers.idempotent_request(caller, METHOD, &request_id, &(id, &reason))
        };

        let inspection = self
            .store
            .dismiss_findings(&idempotency, &context, id, &reason, undo)
            .await?;

        self.supervision
            .log_officer_access_to_tenant(caller, METHOD, &owner, Some(id))
            .await?;
        Ok(inspection)
    }
}
