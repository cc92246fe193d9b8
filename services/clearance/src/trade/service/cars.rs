//! Takes cars on under a contract, changes their terms, and submits them.

use tongguan_access::Caller;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use super::edits::copy_terms_to_keep;
use super::scans::reopen_for_change;
use super::{Car, CarResult, Trade};
use crate::cases::error::CaseError;
use crate::cases::service::ensure_room_for_facts;
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::cases::store::AuditEvent;
use crate::domain::cases::case::has_room_for_facts;
use crate::domain::cases::evidence::VehicleEvidence;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::{Case, DeclaredFacts, Event, State, Trip};
use crate::domain::trade::unreadable_facts::warn_of_unreadable_facts;
use crate::domain::trade::warning::SaleWarning;
use crate::domain::trade::{
    CarTerms, Company, Contract, InspectionRequest, ListedPrice, Price, TradeData, search_text_of,
};
use crate::error::Error;
use crate::trade::error::TradeError;
use crate::trade::store::cars::{NewCarRows, OpenCarOutcome};

/// A car to be taken on.
pub(crate) struct NewCar {
    pub(crate) vin: Vin,
    pub(crate) terms: CarTerms,
    pub(crate) reference: String,
}

/// Changes of one car. Empty values change nothing.
pub(crate) struct CarUpdate {
    pub(crate) case_id: Uuid,
    pub(crate) name: String,
    pub(crate) price: Option<Price>,
    /// The version that the stored price must have; empty for any.
    pub(crate) price_etag: String,
    pub(crate) listed_price: Option<ListedPrice>,
    pub(crate) commodity_code: String,
    pub(crate) facts: DeclaredFacts,
    /// Its commodity code is empty.
    pub(crate) trip: Option<Trip>,
}

impl CarUpdate {
    /// True if the update has a value that the rules read only at a submission.
    fn has_judged_values(&self) -> bool {
        !self.commodity_code.is_empty() || !self.facts.is_empty() || self.trip.is_some()
    }

    /// True if the update gives a decided car another commodity code, fact or trip.
    fn changes_judged_values(&self, car: &Car) -> bool {
        let changes_code =
            !self.commodity_code.is_empty() && self.commodity_code != car.case.trip.commodity_code;
        let changes_fact = |(name, value): (&String, &serde_json::Value)| {
            let stated = car
                .trade
                .terms
                .facts
                .get(name)
                .or(car.case.declared.get(name));
            stated.map_or(!value.is_null(), |stated| stated != value)
        };
        let stored_trip = Trip {
            commodity_code: String::new(),
            ..car.case.trip.clone()
        };
        let changes_trip = self.trip.as_ref().is_some_and(|trip| *trip != stored_trip);

        changes_code || changes_trip || self.facts.iter().any(changes_fact)
    }
}

impl Trade {
    /// Opens a draft case for each car. Returns one result per car, in order.
    pub(crate) async fn add_cars(
        &self,
        caller: &Caller,
        contract_id: Uuid,
        cars: Vec<Result<NewCar, Invalid>>,
    ) -> Result<Vec<CarResult>, Error> {
        let tenant = &caller.tenant;
        let contract = self.read_contract(caller, contract_id).await?;
        ensure_exporter_of_record(caller, &contract.exporter)?;
        let company = self.read_own_company(caller).await?;

        let vins: Vec<Vin> = cars.iter().flatten().map(|car| car.vin).collect();
        let vehicles = self.read_vehicles(tenant, &vins).await?;
        let inspections = self.read_inspections(tenant, &vins).await?;
        self.cases
            .withdraw_cases_of_other_exporters(caller, &company.code, &vins)
            .await?;

        let mut results = Vec::with_capacity(cars.len());
        let mut drafts = Vec::with_capacity(cars.len());
        for car in cars {
            let vin = car.as_ref().ok().map(|car| car.vin);
            let draft = car.map_err(Error::from).and_then(|car| {
                let vehicle = vehicles.get(&car.vin);
                let is_inspected = inspections.contains_key(&car.vin);
                self.build_draft_case(&company, &contract, car, vehicle, is_inspected)
            });

            let opened = draft.as_ref().ok();
            results.push(CarResult {
                case_id: opened.map(|draft| draft.case.id),
                vin,
                warnings: opened.map_or_else(Vec::new, |draft| {
                    warn_of_unreadable_facts(&draft.terms.facts)
                }),
                outcome: draft.map(|draft| drafts.push(draft)),
            });
        }

        let context = self.callers.change_context(caller);

        let mut openings = self.store.open_cars(&context, &drafts).await?.into_iter();
        self.tenant_added.notify_one();

        // `openings` has one entry for each valid draft, in order. A draft that the store did not open gets the reason as its
        // result.
        for result in &mut results {
            let (Some(vin), Ok(())) = (result.vin, &result.outcome) else {
                continue;
            };
            if openings.next() != Some(OpenCarOutcome::Opened) {
                *result = self.result_for_unopened_car(caller, &contract, vin).await?;
            }
        }

        self.sync_new_inspection_orders(tenant, &vins).await;
        Ok(results)
    }

    /// Builds the draft case and the terms of one car. Fails if the vehicle is not registered for this company.
    fn build_draft_case(
        &self,
        company: &Company,
        contract: &Contract,
        car: NewCar,
        vehicle: Option<&VehicleEvidence>,
        is_inspected: bool,
    ) -> Result<NewCarRows, Error> {
        ensure_price_fits_currency(car.terms.price, contract)?;
        let vin = car.vin;
        let vehicle = vehicle
            .filter(|vehicle| !vehicle.is_held_by_other_than(&company.code))
            .ok_or(TradeError::VehicleNotRegistered { vin })?;

        let now = self.clock.now();
        // A contract can name an inspection body, which is then asked to inspect each new car.
        let has_body = !contract.inspection_body.is_empty();
        let inspection = has_body.then(|| InspectionRequest {
            body: contract.inspection_body.clone(),
            due: None,
            requested_at: now,
            earlier_inspection: String::new(),
        });
        let trade = TradeData {
            company: Some(company.clone()),
            contract: Some(contract.clone()),
            terms: CarTerms {
                contract: Some(contract.id),
                search_text: search_text_of(vehicle),
                inspection,
                ..car.terms
            },
            ..TradeData::default()
        };

        let mut case = Case::open(
            self.ids.next(),
            vin,
            contract.destination,
            company.to_exporter(),
            Trip::default(),
            DeclaredFacts::new(),
            now,
        );
        case.reference = car.reference;
        trade.fill_case(&mut case);

        Ok(NewCarRows {
            case,
            terms: trade.terms,
            entered: trade.entered,
            awaits_inspection: has_body && !is_inspected,
        })
    }

    /// Explains why a car got no new case. A car that is already under the contract counts as a success, so that a request can be
    /// repeated.
    async fn result_for_unopened_car(
        &self,
        caller: &Caller,
        contract: &Contract,
        vin: Vin,
    ) -> Result<CarResult, Error> {
        let refused = |error| CarResult {
            case_id: None,
            vin: Some(vin),
            outcome: Err(error),
            warnings: Vec::new(),
        };
        let Some(id) = self.case_store.find_open_case(&caller.tenant, vin).await? else {
            return Ok(refused(CaseError::VehicleExported { vin }.into()));
        };

        let terms = self.store.find_car_terms(&caller.tenant, &[id]).await?;
        if terms.get(&id).and_then(|terms| terms.contract) != Some(contract.id) {
            return Ok(refused(CaseError::AlreadyOpen { vin }.into()));
        }
        Ok(CarResult {
            case_id: Some(id),
            vin: Some(vin),
            outcome: Ok(()),
            warnings: Vec::new(),
        })
    }

    /// Changes price, commodity code, facts or trip of several cars, and returns one result per car. One failure does not stop the
    /// others.
    pub(crate) async fn update_cars(
        &self,
        caller: &Caller,
        updates: Vec<CarUpdate>,
    ) -> Result<Vec<CarResult>, Error> {
        let ids: Vec<Uuid> = updates.iter().map(|update| update.case_id).collect();
        let cars = self.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(updates.len());
        for update in &updates {
            let outcome = match cars.get_as_exporter(update.case_id) {
                Ok(car) => self.update_car(caller, car, update).await,
                Err(error) => Err(error),
            };
            results.push(CarResult {
                warnings: outcome.as_ref().cloned().unwrap_or_default(),
                ..cars.build_result(update.case_id, outcome.map(drop))
            });
        }
        Ok(results)
    }

    /// Stores the new values of one car. Commodity code, facts and trip can change only until the licence,
    /// and a price needs a contract. Returns the warnings about unreadable facts, and about a price that changes after the licence.
    async fn update_car(
        &self,
        caller: &Caller,
        car: &Car,
        update: &CarUpdate,
    ) -> Result<Vec<SaleWarning>, Error> {
        let is_ready = car.case.state == State::Ready;
        if !is_ready && update.has_judged_values() {
            ensure_can_be_submitted(&car.case)?;
        }
        if update.price.is_some() && car.trade.contract.is_none() {
            return Err(Error::invalid_field(
                "price",
                FieldFault::required_with("contract_id", "must be given together with contract_id"),
            ));
        }

        if let Some(contract) = &car.trade.contract {
            ensure_price_fits_currency(update.price, contract)?;
            if update.trip.is_some() {
                let description = "comes from the car's contract: change it with UpdateContract";
                return Err(Error::invalid_field(
                    "trip",
                    FieldFault::contradictory(description),
                ));
            }
        }
        ensure_room_for_facts("facts", &car.trade.terms.facts, &update.facts)?;

        let ensure_price_is_as_read = |terms: &CarTerms| {
            let changes_price = update.price.is_some() && update.price != terms.price;
            if changes_price
                && !update.price_etag.is_empty()
                && update.price_etag != terms.price_etag()
            {
                return Err(Error::ChangedMeanwhile {
                    record: format!("the price of {}", car.case.vin),
                });
            }
            Ok(())
        };
        if is_ready && update.changes_judged_values(car) {
            ensure_price_is_as_read(&car.trade.terms)?;
            self.reopen_updated_car(caller, &car.case).await?;
        }

        let change = |terms: &mut CarTerms| {
            ensure_price_is_as_read(terms)?;

            terms.price = update.price.or(terms.price);
            terms.listed_price = update.listed_price.clone().or(terms.listed_price.take());
            terms.trip = update.trip.clone().or(terms.trip.take());
            if !update.name.is_empty() {
                terms.name.clone_from(&update.name);
            }
            // Checked again under the lock, because one request can name a car many times.
            if has_room_for_facts(&terms.facts, &update.facts) {
                terms.facts.extend(update.facts.clone());
            }
            if !update.commodity_code.is_empty() {
                terms.commodity_code.clone_from(&update.commodity_code);
            }
            Ok(())
        };
        let edit = self.begin_edit(caller);
        self.store
            .edit_car_terms(&edit, &car.case, &copy_terms_to_keep([car]), &change)
            .await?;

        let mut warnings = warn_of_unreadable_facts(&update.facts);
        if update.price.is_none() || car.case.state == State::Draft {
            return Ok(warnings);
        }

        let ids = [car.case.id];
        let edited = self.apply_edited_terms(caller, &ids).await?;
        self.store.finish_follow_up(&edit.follow_up, &ids).await?;
        warnings.extend(
            edited
                .values()
                .flat_map(|car| car.trade.warn_of_changes_after_licence(car.case.vin)),
        );
        Ok(warnings)
    }

    /// Takes a READY car out of its batch, and makes it need a new submission.
    async fn reopen_updated_car(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        self.leave_batch(caller, case).await?;

        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "BatchUpdateCars", "", &());
        let reopen = |case: &mut Case| {
            reopen_for_change(case, Ground::CarUpdated)?;
            Ok(AuditEvent::with_reason(
                "EVIDENCE_CHANGED",
                &Ground::CarUpdated.to_string(),
            ))
        };
        self.case_store
            .change_case(&idempotency, &context, case.id, &reopen)
            .await?;
        Ok(())
    }

    /// Submits the cases of several cars for a decision, and returns one result per car. One failure does not stop the others.
    pub(crate) async fn submit_cars(
        &self,
        caller: &Caller,
        request_id: &str,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let cars = self.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) => self.submit_car(caller, request_id, car).await,
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }

    /// Submits a case, filling in the data of its company, contract and terms.
    async fn submit_car(&self, caller: &Caller, request_id: &str, car: &Car) -> Result<(), Error> {
        let context = self.callers.change_context(caller);
        // The results of the call are stored only at its end. After a crash, its repetition must
        // find each submission that was stored.
        let idempotency =
            self.callers
                .idempotent_part(caller, "SubmitCar", request_id, car.case.id);
        let today = self.clock.today_in_china();

        let id = car.case.id;
        let judge = &self.cases.judge;
        let obstacle = judge
            .find_obstacle_to_application(&caller.tenant, &car.case)
            .await?;
        // For a planned day that has passed, the case would be READY again with the same obstacle.
        let forget_passed_day = |trip: &mut Trip| {
            trip.application_date
                .take_if(|day| obstacle.is_some() && *day < today);
        };
        if obstacle.is_some() && car.trade.terms.trip.is_some() {
            let change = |terms: &mut CarTerms| {
                terms.trip.iter_mut().for_each(forget_passed_day);
                Ok(())
            };
            let edit = self.begin_edit(caller);
            self.store
                .edit_car_terms(&edit, &car.case, &copy_terms_to_keep([car]), &change)
                .await?;
        }

        let change = |case: &mut Case| {
            case.reopen_for_submission(obstacle.as_ref())?;
            case.submit(context.at, today)?;
            car.trade.fill_case(case);
            forget_passed_day(&mut case.trip);

            // The papers of a sale need the commodity code. Without a contract, only the licence batch does.
            if car.trade.contract.is_some() && case.trip.commodity_code.is_empty() {
                return Err(Error::invalid_field(
                    "commodity_code",
                    FieldFault::missing(),
                ));
            }
            Ok(AuditEvent::new("SUBMITTED"))
        };

        let is_opened_by_agent = self
            .case_store
            .change_case_with_result(&idempotency, &context, id, &change, |case| {
                case.mandates.is_opened_by_agent()
            })
            .await?;
        self.wake_worker.notify_one();

        // The submission has confirmed the agent's mandate.
        if is_opened_by_agent {
            self.cases.publish_mandates_now(&caller.tenant, id).await;
        }
        Ok(())
    }
}

/// Fails unless documents and facts of the case can still change.
pub(super) fn ensure_can_be_submitted(case: &Case) -> Result<(), Error> {
    case.ensure_allows(Event::Submit)?;
    Ok(())
}

pub(crate) fn ensure_price_fits_currency(
    price: Option<Price>,
    contract: &Contract,
) -> Result<(), Error> {
    price
        .map_or(Ok(()), |price| price.check_decimals(&contract.currency))
        .map_err(|error| Error::invalid_field("price", error.into()))
}
