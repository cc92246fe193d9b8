//! Asks inspection bodies to inspect cars, and tracks which cars still wait for them.

use time::Date;
use tongguan_access::{Caller, Role};
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{FieldFault, Tenant, Vin};
use uuid::Uuid;

use super::cars::ensure_can_be_submitted;
use super::{Car, CarResult, PageRequest, Trade};
use crate::cases::service::Page;
use crate::domain::cases::Exporter;
use crate::domain::cases::evidence::VehicleEvidence;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::trade::{CarTerms, InspectionRequest};
use crate::error::Error;
use crate::trade::error::TradeError;
use crate::trade::store::lists::OrderReader;

/// The exporter's request that a body inspect several cars.
pub(crate) struct InspectionBooking {
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) body: String,
    pub(crate) due: Option<Date>,
}

/// A car that waits for an inspection body.
pub(crate) struct InspectionOrder {
    pub(crate) vin: Vin,
    pub(crate) vehicle: VehicleEvidence,
    pub(crate) exporter: Exporter,
    pub(crate) request: InspectionRequest,
}

impl Trade {
    /// Fails unless the caller can order from this body. Whoever accepts an invitation types the body's credit code, so a body that
    /// one company invited gets no orders of another. `field` names the body in the request.
    pub(super) async fn ensure_may_order_from(
        &self,
        caller: &Caller,
        body: &str,
        field: &str,
    ) -> Result<(), Error> {
        let inviter = self
            .peers
            .find_inviter_of_inspection_body(&caller.tenant, body)
            .await?
            .ok_or(TradeError::RecordNotFound {
                kind: "inspection body",
            })?;

        if inviter.is_empty() || caller.organisation.as_ref() == Some(&inviter) {
            return Ok(());
        }
        let problem = "was invited by another company: choose another body, or ask an officer to check this one and clear its invited_by";
        Err(Error::invalid_field(
            field,
            FieldFault::body_of_other_company(problem),
        ))
    }

    /// Asks one inspection body to inspect several cars, and returns one result per car. For a car that has an inspection
    /// already, only a newer one fulfils the request.
    pub(crate) async fn request_inspections(
        &self,
        caller: &Caller,
        booking: InspectionBooking,
    ) -> Result<Vec<CarResult>, Error> {
        let InspectionBooking {
            case_ids: ids,
            body,
            due,
        } = booking;

        self.ensure_may_order_from(caller, &body, "inspection_body")
            .await?;
        let cars = self.read_requested_cars(caller, &ids).await?;
        let vins = cars.vins();
        let inspections = self.read_inspections(&caller.tenant, &vins).await?;

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) => {
                    let earlier = inspections.get(&car.case.vin);
                    let request = InspectionRequest {
                        body: body.clone(),
                        due,
                        requested_at: self.clock.now(),
                        earlier_inspection: earlier
                            .map_or_default(|inspection| inspection.id.clone()),
                    };
                    self.request_inspection(caller, car, request).await
                }
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }

        self.sync_new_inspection_orders(&caller.tenant, &vins).await;
        Ok(results)
    }

    async fn request_inspection(
        &self,
        caller: &Caller,
        car: &Car,
        request: InspectionRequest,
    ) -> Result<(), Error> {
        ensure_can_be_submitted(&car.case)?;

        let change = |terms: &mut CarTerms| terms.inspection = Some(request.clone());
        self.store
            .change_car_terms(&caller.tenant, &car.case, &change)
            .await?;
        Ok(())
    }

    /// Closes those of the new inspection orders whose report arrived while they were being stored. A failure is only logged, and
    /// leaves the orders open.
    pub(super) async fn sync_new_inspection_orders(&self, tenant: &Tenant, vins: &[Vin]) {
        if let Err(error) = self.sync_inspection_orders(tenant, vins).await {
            tracing::warn!(%error, "new inspection orders could not be compared with the reports");
        }
    }

    /// Updates the orders of the cars that events of the inspection service name.
    pub(crate) async fn sync_affected_inspection_orders(
        &self,
        tenant: &Tenant,
        affected: &[AffectedCases],
    ) -> Result<(), Error> {
        let mut vins: Vec<Vin> = Vec::new();
        for cases in affected {
            if let AffectedCases::Vin(vin) = cases {
                vins.extend(vin.parse::<Vin>().ok());
            }
        }
        self.sync_inspection_orders(tenant, &vins).await
    }

    /// Reads the current inspections of these cars, and closes the orders that an inspection has fulfilled.
    async fn sync_inspection_orders(&self, tenant: &Tenant, vins: &[Vin]) -> Result<(), Error> {
        let ordered = self
            .store
            .find_vins_with_inspection_order(tenant, vins)
            .await?;
        if ordered.is_empty() {
            return Ok(());
        }

        let mut inspections = self.read_inspections(tenant, &ordered).await?;
        let mut current = Vec::with_capacity(ordered.len());
        for vin in ordered {
            let id = inspections.remove(&vin).map(|inspection| inspection.id);
            current.push((vin, id.unwrap_or_default()));
        }
        self.store
            .update_awaits_inspection(tenant, &current)
            .await?;
        Ok(())
    }

    /// Lists one page of the cars that wait for an inspection, each with its vehicle data, its exporter and the request.
    pub(crate) async fn list_inspection_orders(
        &self,
        caller: &Caller,
        page: PageRequest,
    ) -> Result<Page<InspectionOrder>, Error> {
        let tenant = &caller.tenant;
        let tokens = PageToken::for_query(&[tenant.as_str(), "ListInspectionOrders"]);
        let after = page.decode_start_after(&tokens)?;
        let size = page.clamped_size();

        let reader = caller.party().map(|code| {
            if caller.has_role(Role::InspectionBody) && !caller.has_role(Role::Exporter) {
                OrderReader::Body(code)
            } else {
                OrderReader::Exporter(code)
            }
        });
        let rows = self
            .store
            .list_inspection_orders(tenant, reader, after, size + 1)
            .await?;
        let (rows, next) = tokens.cut_page(rows, size, |last| last.case_id.to_string());

        let ids: Vec<Uuid> = rows.iter().map(|row| row.case_id).collect();
        let vins: Vec<Vin> = rows.iter().map(|row| row.vin).collect();
        let cases = self
            .case_store
            .find_cases_without_documents(tenant, &ids)
            .await?;
        let mut vehicles = self.read_vehicles(tenant, &vins).await?;

        // An event closes the stored order a moment after the report, but its sender asks for the next car at once. While the
        // inspection service is away, the stored orders stand.
        let inspections = self
            .read_inspections(tenant, &vins)
            .await
            .unwrap_or_default();

        let items = rows
            .into_iter()
            .filter_map(|row| {
                let case = cases.iter().find(|case| case.id == row.case_id)?;
                let current = inspections.get(&row.vin).map(|found| found.id.as_str());
                let request = row
                    .body
                    .inspection
                    .filter(|request| request.is_open(current))?;
                Some(InspectionOrder {
                    vin: row.vin,
                    vehicle: vehicles.remove(&row.vin).unwrap_or_default(),
                    exporter: case.exporter.clone(),
                    request,
                })
            })
            .collect();
        Ok(Page { items, next })
    }
}
