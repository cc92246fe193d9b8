//! The one owner of a sale's changes. Each use case checks its request, and then calls [`Sales::change`] once for a car.

pub(crate) mod amendment;
mod company_code;
mod erasure;
pub(crate) mod follow_ups;

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_language::text;
use tongguan_vocabulary::{FieldFault, Vin};
use tracing::instrument;
use uuid::Uuid;

use super::store::{ChangedSale, SaleChange, SaleStore, SaleWrite};
use crate::buyer_links::service::BuyerLinks;
use crate::cases::error::CaseError;
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::domain::cases::calendar::GuardedTime;
use crate::domain::cases::{Event, State};
use crate::domain::certificates::standing::{Standing, StandingInput, find_standing};
use crate::domain::trade::replacement::Replacement;
use crate::domain::trade::warning::SaleWarning;
use crate::domain::trade::{Contract, Price};
use crate::error::Error;
use crate::papers::service::Papers;
use crate::sales::error::SaleError;
use crate::supervision::service::officers::Officers;
use crate::trade::error::TradeError;
use crate::trade::service::cars::ensure_price_fits_currency;
use crate::trade::service::{Car, CarResult, Trade};
use crate::trade::store::follow_ups::{FollowUp, FollowUpKind};

/// A car to be moved, with its price under the new contract.
pub(crate) struct CarMove {
    pub(crate) case_id: Uuid,
    pub(crate) price: Option<Price>,
}

/// The change that a call requests for one car.
#[derive(Clone, Copy)]
enum SaleRequest<'a> {
    Cancel,
    Withdraw,
    MoveTo(&'a Contract, Option<Price>),
    Renew,
}

/// The use cases that change a sale.
pub(crate) struct Sales {
    pub(crate) store: SaleStore,
    pub(crate) trade: Arc<Trade>,
    pub(crate) papers: Arc<Papers>,
    pub(crate) buyer_links: Arc<BuyerLinks>,
    pub(crate) officers: Arc<Officers>,
}

impl Sales {
    #[instrument(skip_all)]
    pub(crate) async fn cancel_sales(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let requests = ids
            .into_iter()
            .map(|id| (id, SaleRequest::Cancel))
            .collect();
        self.change_each(caller, requests, true).await
    }

    /// Moves cars to a contract, or only withdraws their cases.
    #[instrument(skip_all)]
    pub(crate) async fn move_cars(
        &self,
        caller: &Caller,
        moves: Vec<CarMove>,
        contract_id: Option<Uuid>,
        may_revoke: bool,
    ) -> Result<Vec<CarResult>, Error> {
        let mut contract = None;
        if let Some(id) = contract_id {
            let stored = self.trade.read_contract(caller, id).await?;
            ensure_exporter_of_record(caller, &stored.exporter)?;
            contract = Some(stored);
        }

        let requests = moves
            .into_iter()
            .map(|car| match &contract {
                Some(contract) => (car.case_id, SaleRequest::MoveTo(contract, car.price)),
                None => (car.case_id, SaleRequest::Withdraw),
            })
            .collect();
        self.change_each(caller, requests, may_revoke).await
    }

    /// Opens a new draft for each car that needs a new licence, with the terms and documents of its old case.
    #[instrument(skip_all)]
    pub(crate) async fn renew_cars(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
        may_revoke: bool,
    ) -> Result<Vec<CarResult>, Error> {
        let requests = ids.into_iter().map(|id| (id, SaleRequest::Renew)).collect();
        self.change_each(caller, requests, may_revoke).await
    }

    /// Gives a car the VIN of another registered vehicle. Returns the id of its new case.
    #[instrument(skip_all)]
    pub(crate) async fn correct_vin(
        &self,
        caller: &Caller,
        id: Uuid,
        vin: Vin,
        may_revoke: bool,
    ) -> Result<Uuid, Error> {
        let cars = self.trade.read_requested_cars(caller, &[id]).await?;
        let car = cars.get_as_exporter(id)?;
        let change = SaleChange {
            replacement: Some(Replacement::Vin(vin)),
            ends_sale: false,
            may_revoke,
        };
        if let Some(done) = self.find_earlier_result(caller, car, change).await? {
            return Ok(done);
        }

        if !(may_revoke && car.case.state == State::Certified) {
            car.case.ensure_allows(Event::Withdraw)?;
        }
        if car.trade.keeps_former_buyer() {
            return Err(Error::invalid_field(
                "case_id",
                FieldFault::unmet_condition(
                    "names a car whose contract has another buyer now: first move it to its buyer's contract",
                ),
            ));
        }
        if self
            .trade
            .case_store
            .find_open_case(&caller.tenant, vin)
            .await?
            .is_some()
        {
            return Err(CaseError::AlreadyOpen { vin }.into());
        }
        let vehicles = self.trade.read_vehicles(&caller.tenant, &[vin]).await?;
        if vehicles
            .get(&vin)
            .is_none_or(|vehicle| vehicle.is_held_by_other_than(&car.case.exporter.code))
        {
            return Err(TradeError::VehicleNotRegistered { vin }.into());
        }

        let follow_up = self.trade.new_follow_up(caller, FollowUpKind::SettlePapers);
        match self.change(caller, car, change, &follow_up).await? {
            ChangedSale::Reopened(new_id) => Ok(new_id),
            ChangedSale::Closed | ChangedSale::ContinuesElsewhere => Ok(id),
        }
    }

    /// Returns one result per car, with the id of its new case if it gets one.
    async fn change_each(
        &self,
        caller: &Caller,
        requests: Vec<(Uuid, SaleRequest<'_>)>,
        may_revoke: bool,
    ) -> Result<Vec<CarResult>, Error> {
        let ids: Vec<Uuid> = requests.iter().map(|(id, _)| *id).collect();
        let cars = self.trade.read_requested_cars(caller, &ids).await?;
        let follow_up = self.trade.new_follow_up(caller, FollowUpKind::SettlePapers);
        let time = self
            .trade
            .case_store
            .guard_time(self.trade.clock.now())
            .await?;

        let mut results = Vec::with_capacity(ids.len());
        for (id, request) in requests {
            let changing = async {
                let car = cars.get_as_exporter(id)?;
                self.change(
                    caller,
                    car,
                    plan_change(car, request, may_revoke, time)?,
                    &follow_up,
                )
                .await
            };

            let mut result = cars.build_result(id, Ok(()));
            match changing.await {
                Ok(ChangedSale::Closed) => {}
                Ok(ChangedSale::Reopened(new_id)) => result.case_id = Some(new_id),
                Ok(ChangedSale::ContinuesElsewhere) => result
                    .warnings
                    .push(SaleWarning::new("SALE_CONTINUES", |language| {
                        text!(language, "licence-sale-continues")
                    })),
                Err(error) => result.outcome = Err(error),
            }
            results.push(result);
        }

        // All cars at once, so that an invoice gets one revision. The sales have changed whatever happens here.
        if !self.try_follow_up(&follow_up).await {
            for result in results.iter_mut().filter(|result| result.outcome.is_ok()) {
                result
                    .warnings
                    .push(SaleWarning::new("PAPERS_PENDING", |language| {
                        text!(language, "licence-papers-pending")
                    }));
            }
        }
        Ok(results)
    }

    /// Changes the sale of one car, whole or not at all. A repeated request gets the result of the first.
    async fn change(
        &self,
        caller: &Caller,
        car: &Car,
        change: SaleChange<'_>,
        follow_up: &FollowUp,
    ) -> Result<ChangedSale, Error> {
        if let Some(done) = self.find_earlier_result(caller, car, change).await? {
            return Ok(ChangedSale::Reopened(done));
        }

        let write = SaleWrite {
            change,
            car,
            follow_up,
            awaits_inspection: self.will_await_inspection(caller, car, change).await?,
            sales: self
                .trade
                .case_store
                .read_sales_of_car(&caller.tenant, &car.case)
                .await?,
            context: self.trade.callers.change_context(caller),
            action: self
                .officers
                .build_officer_action(caller, change.reason(&car.case)),
        };
        let changed = Box::pin(self.store.change_sale(&write)).await;
        self.trade.wake_worker.notify_one();

        if changed.is_err()
            && let Some(done) = self.find_earlier_result(caller, car, change).await?
        {
            return Ok(ChangedSale::Reopened(done));
        }
        changed
    }

    /// The open case that the change would give the car, if the car has it already. Fails if the
    /// car has got another price or another sale than the request expects.
    async fn find_earlier_result(
        &self,
        caller: &Caller,
        car: &Car,
        change: SaleChange<'_>,
    ) -> Result<Option<Uuid>, Error> {
        let Some(replacement) = change.replacement else {
            return Ok(None);
        };
        let (tenant, case) = (&caller.tenant, &car.case);
        let Some(id) = self
            .trade
            .case_store
            .find_open_case(tenant, replacement.vin_after(case))
            .await?
        else {
            return Ok(None);
        };
        let open = self.trade.read_car(tenant, id).await?;

        let is_own = open.case.exporter.code == case.exporter.code;
        let terms = &open.trade.terms;
        let changed_meanwhile = || Error::ChangedMeanwhile {
            record: format!("the sale of {}", case.vin),
        };
        let is_done = match replacement {
            Replacement::Sale { contract, price } => {
                let is_under_contract = terms.contract == Some(contract.id)
                    && !(id == case.id && change.may_revoke && case.licence.is_some());
                let has_price = price.is_none_or(|price| {
                    terms
                        .price
                        .is_some_and(|stored| stored.is_same_amount(price))
                });
                if is_under_contract && !has_price {
                    return Err(changed_meanwhile());
                }
                is_under_contract
            }
            Replacement::Renewal => {
                let has_successor = is_own && id != case.id;
                let has_same_buyer = terms.contract.is_some()
                    || open.trade.terms_of_today().buyer_id()
                        == car.trade.terms_of_today().buyer_id();
                let is_same_sale = terms.contract == car.trade.terms.contract
                    && has_same_buyer
                    && open.case.destination == case.destination;
                if has_successor && !is_same_sale {
                    return Err(changed_meanwhile());
                }
                has_successor
            }
            Replacement::Vin(_) => {
                id == case.id
                    || is_own
                        && case.state.is_closed()
                        && open.case.former_vins.last() == Some(&case.vin)
            }
            Replacement::Company(_) => false,
        };
        Ok(is_done.then_some(id))
    }

    /// True if the car's next case waits for the body that was asked to inspect it.
    async fn will_await_inspection(
        &self,
        caller: &Caller,
        car: &Car,
        change: SaleChange<'_>,
    ) -> Result<bool, Error> {
        let replacement = change
            .replacement
            .filter(|replacement| !matches!(replacement, Replacement::Renewal));
        let (Some(replacement), Some(request)) = (replacement, &car.trade.terms.inspection) else {
            return Ok(false);
        };

        let vin = replacement.vin_after(&car.case);
        let inspections = self.trade.read_inspections(&caller.tenant, &[vin]).await?;
        Ok(request.is_open(
            inspections
                .get(&vin)
                .map(|inspection| inspection.id.as_str()),
        ))
    }
}

/// Checks a request against its car, and says what follows from it.
fn plan_change<'a>(
    car: &'a Car,
    request: SaleRequest<'a>,
    may_revoke: bool,
    time: GuardedTime,
) -> Result<SaleChange<'a>, Error> {
    let state = car.case.state;
    let standing = find_standing(StandingInput::without_judgement(&car.case, time));
    let is_held_by_clock = car.case.is_certified() && matches!(standing, Standing::HeldByClock);
    if is_held_by_clock && !may_revoke {
        return Err(SaleError::ExpiryHeldByClock.into());
    }

    let (replacement, ends_sale) = match request {
        SaleRequest::Cancel => (None, true),
        // A withdrawn car continues its sale if it is added to its contract again. A revoked one has no sale left.
        SaleRequest::Withdraw => (None, may_revoke && car.case.is_certified()),
        SaleRequest::MoveTo(contract, price) => {
            ensure_price_fits_currency(price, contract)?;
            let is_same_sale =
                car.trade.terms.contract == Some(contract.id) && !car.trade.keeps_former_buyer();
            (Some(Replacement::Sale { contract, price }), !is_same_sale)
        }
        SaleRequest::Renew => {
            let gives_up_licence = is_held_by_clock
                || may_revoke && matches!(state, State::Certified | State::Invalidated);
            if state != State::Expired && !gives_up_licence {
                return Err(SaleError::NotExpired {
                    state: state.as_str(),
                }
                .into());
            }
            // If the contract has another buyer by now, this is another sale, which must not get the papers of the first.
            match &car.trade.contract {
                Some(contract) if car.trade.keeps_former_buyer() => (
                    Some(Replacement::Sale {
                        contract,
                        price: None,
                    }),
                    true,
                ),
                _ => (Some(Replacement::Renewal), false),
            }
        }
    };
    Ok(SaleChange {
        replacement,
        ends_sale,
        may_revoke,
    })
}
