//! Corrections before the licence that need a new case: another sale, or another VIN.

use tongguan_access::Caller;
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::cars::ensure_price_fits_currency;
use super::{Car, CarResult, Trade};
use crate::cases::domain::{Case, Event, State, state_chart};
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::cases::store::AuditEvent;
use crate::error::Error;
use crate::trade::domain::replacement::Replacement;
use crate::trade::domain::{Contract, Price};
use crate::trade::store::cars::NewCarRows;

/// A car to be moved, with its price under the new contract.
pub(crate) struct CarMove {
    pub(crate) case_id: Uuid,
    pub(crate) price: Option<Price>,
}

impl Trade {
    /// Moves cars to a contract, or only withdraws them. Returns one result per car, with the id of its new case.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn move_cars(
        &self,
        caller: &Caller,
        moves: Vec<CarMove>,
        contract_id: Option<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let mut contract = None;
        if let Some(id) = contract_id {
            let stored = self.read_contract(caller, id).await?;
            ensure_exporter_of_record(caller, &stored.exporter)?;
            contract = Some(stored);
        }

        let ids: Vec<Uuid> = moves.iter().map(|car| car.case_id).collect();
        let cars = self.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        for CarMove { case_id, price } in moves {
            let moved = match (cars.get_as_exporter(case_id), &contract) {
                (Ok(car), Some(contract)) => self.move_car(caller, car, contract, price).await,
                (Ok(car), None) => self
                    .take_off_sale(caller, &car.case)
                    .await
                    .map(|()| case_id),
                (Err(error), _) => Err(error),
            };
            results.push(CarResult {
                case_id: Some(moved.as_ref().copied().unwrap_or(case_id)),
                ..cars.build_result(case_id, moved.map(drop))
            });
        }
        Ok(results)
    }

    pub(super) async fn move_car(
        &self,
        caller: &Caller,
        car: &Car,
        contract: &Contract,
        price: Option<Price>,
    ) -> Result<Uuid, Error> {
        ensure_price_fits_currency(price, contract)?;
        let open = self.find_open_car(caller, car.case.vin).await?;
        if let Some(open) = open.filter(|open| open.trade.terms.contract == Some(contract.id)) {
            return Ok(open.case.id);
        }
        self.replace_case(caller, car, Replacement::Sale { contract, price })
            .await
    }

    pub(crate) async fn take_off_sale(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        self.leave_batch(caller, case).await?;

        let context = self.callers.change_context(caller);
        let id = case.id;

        self.store
            .replace_car(&context, id, "the sale was cancelled", None)
            .await
    }

    /// Records that the sale of a case whose certificate has expired or was revoked does not go on in a later case.
    pub(crate) async fn end_sale_of_closed_case(
        &self,
        caller: &Caller,
        case: &Case,
    ) -> Result<(), Error> {
        if case.is_sale_cancelled {
            return Ok(());
        }
        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "BatchCancelSales", "", &());

        let cancel = |case: &mut Case| {
            if case.is_certificate_used && case.state != State::Invalidated {
                return Err(Error::VehicleExported { vin: case.vin });
            }
            case.is_sale_cancelled = true;
            Ok(AuditEvent::new("SALE_CANCELLED"))
        };
        self.case_store
            .change_case(&idempotency, &context, case.id, &cancel)
            .await?;
        Ok(())
    }

    /// Gives a car the VIN of another registered vehicle. Returns the id of its new case.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn correct_vin(
        &self,
        caller: &Caller,
        id: Uuid,
        vin: Vin,
    ) -> Result<Uuid, Error> {
        let cars = self.read_requested_cars(caller, &[id]).await?;
        let car = cars.get_as_exporter(id)?;

        let open = self.find_open_car(caller, vin).await?;
        let is_successor = |open: &Case| {
            car.case.state == State::Withdrawn
                && open.exporter.code == car.case.exporter.code
                && open.former_vins.last() == Some(&car.case.vin)
        };
        if let Some(open) = &open
            && (open.case.id == id || is_successor(&open.case))
        {
            return Ok(open.case.id);
        }

        state_chart::next_state(car.case.state, car.case.history(), Event::Withdraw)?;
        if open.is_some() {
            return Err(Error::CaseOpen { vin });
        }

        let vehicles = self.read_vehicles(&caller.tenant, &[vin]).await?;
        if vehicles
            .get(&vin)
            .is_none_or(|vehicle| vehicle.is_held_by_other_than(&car.case.exporter.code))
        {
            return Err(Error::VehicleNotRegistered { vin });
        }
        self.replace_case(caller, car, Replacement::Vin(vin)).await
    }

    async fn find_open_car(&self, caller: &Caller, vin: Vin) -> Result<Option<Car>, Error> {
        let Some(id) = self.case_store.find_open_case(&caller.tenant, vin).await? else {
            return Ok(None);
        };
        Ok(self.read_cars(&caller.tenant, &[id]).await?.remove(&id))
    }

    /// Withdraws the case of a car, and opens its successor in the same transaction. Returns the id of the new case.
    pub(super) async fn replace_case(
        &self,
        caller: &Caller,
        car: &Car,
        replacement: Replacement<'_>,
    ) -> Result<Uuid, Error> {
        let (case, trade) = replacement.build_successor(
            &car.case,
            &car.trade,
            || self.ids.next(),
            self.clock.now(),
        );
        let inspection = self
            .read_inspections(&caller.tenant, &[case.vin])
            .await?
            .remove(&case.vin);
        let inspection_id = inspection.as_ref().map(|inspection| inspection.id.as_str());

        let new_id = case.id;
        let successor = NewCarRows {
            case,
            awaits_inspection: trade
                .terms
                .inspection
                .as_ref()
                .is_some_and(|request| request.is_open(inspection_id)),
            terms: trade.terms,
            entered: trade.entered,
        };
        self.leave_batch(caller, &car.case).await?;

        let context = self.callers.change_context(caller);
        let (old_id, reason) = (car.case.id, replacement.reason());

        self.store
            .replace_car(&context, old_id, &reason, Some(&successor))
            .await?;
        Ok(new_id)
    }

    /// Takes an open case out of its licence batch, if it has one. Fails if it has a licence.
    pub(super) async fn leave_batch(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        if case.state.is_terminal() {
            return Ok(());
        }

        state_chart::next_state(case.state, case.history(), Event::Withdraw)?;
        if let Some(batch) = case.batch {
            self.licences
                .remove_from_batch(caller, batch, vec![case.id])
                .await?;
        }
        Ok(())
    }
}
