//! The terms of cars, and the cases that are opened with them.

use std::collections::{BTreeMap, BTreeSet};

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, Result, Tx, build_query, chunks, execute, locking, on, push_list,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::TradeStore;
use super::entered::save_entered_values;
use super::kept_terms::{delete_kept_terms, write_kept_terms};
use super::term_changes::TermsEdit;
use crate::cases::store::case::{AuditEntry, TrackedCase, lock_cases};
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::exports::ExportGate;
use crate::cases::store::sales::{SaleIds, choose_sales};
use crate::cases::store::write::{insert_cases, write_cases};
use crate::cases::store::{AuditEvent, ChangeContext, follow};
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::cases::sale::CaseOutline;
use crate::domain::cases::{Case, State};
use crate::domain::trade::entered::{EnteredValues, PRICE};
use crate::domain::trade::kept_terms::KeptTerms;
use crate::domain::trade::warning::ChangedTerm;
use crate::domain::trade::{CarTerms, STATES_THAT_FOLLOW_TERMS, TermsUpdate};
use crate::error::Error;

/// A draft case with the terms of its car.
pub(crate) struct NewCarRows {
    pub(crate) case: Case,
    pub(crate) terms: CarTerms,
    pub(crate) entered: EnteredValues,
    pub(crate) awaits_inspection: bool,
}

/// The result of opening the case of one car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpenCarOutcome {
    Opened,
    /// The vehicle left China, or another case holds a certificate for it.
    Exported,
    /// The VIN has an open case.
    AlreadyOpen,
}

/// The terms of a car with their case.
#[derive(sqlx::FromRow)]
pub(crate) struct TermsRow {
    pub(crate) case_id: Uuid,
    #[sqlx(try_from = "String")]
    pub(crate) vin: Vin,
    #[sqlx(json)]
    pub(crate) body: CarTerms,
}

impl TradeStore {
    /// The terms of all cars under these contracts, closed ones too.
    pub(crate) async fn list_terms_of_contracts(
        &self,
        tenant: &Tenant,
        contracts: &[Uuid],
    ) -> Result<Vec<TermsRow>> {
        let mut rows: Vec<TermsRow> = Vec::new();
        for chunk in chunks(contracts) {
            rows.extend(build_query!(
                &self.db,
                "select case_id, vin, body from car_terms where tenant_id = ",
                |query| {
                    query
                        .push_bind(tenant.as_str())
                        .push(" and contract_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as::<TermsRow>().fetch_all(pool).await
            )?);
        }
        Ok(rows)
    }

    /// Opens draft cases with their terms in one transaction. Returns one result per car, in order.
    pub(crate) async fn open_cars(
        &self,
        context: &ChangeContext,
        cars: &[NewCarRows],
    ) -> Result<Vec<OpenCarOutcome>, Error> {
        storage::transaction!(self.db, Error, |tx| {
            let outlines = cars
                .iter()
                .map(|car| CaseOutline::of_new_case(&car.case, car.terms.contract))
                .collect();
            let sales = choose_sales(tx, &context.tenant, outlines).await?;
            self.insert_cars(tx, context, cars, &sales).await
        })
    }

    pub(crate) async fn insert_cars(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        cars: &[NewCarRows],
        sales: &SaleIds,
    ) -> Result<Vec<OpenCarOutcome>, Error> {
        let tenant = &context.tenant;
        let vehicles: Vec<(&Tenant, Vin)> = cars.iter().map(|car| (tenant, car.case.vin)).collect();
        let lines: Vec<AuditEntry> = cars
            .iter()
            .map(|car| AuditEntry::new(&car.case, AuditEvent::new("OPENED")))
            .collect();

        let is_exported = self
            .case_store
            .check_already_exported(tx, &vehicles, ExportGate::Decision)
            .await?;

        let mut tracked_cases: Vec<TrackedCase> = cars
            .iter()
            .map(|car| TrackedCase::new(car.case.clone()))
            .collect();
        let mut writes = Vec::with_capacity(cars.len());
        for ((tracked, line), has_left) in tracked_cases.iter_mut().zip(&lines).zip(&is_exported) {
            if !has_left {
                writes.push(CaseWrite::new(tenant, tracked, std::slice::from_ref(line)));
            }
        }
        insert_cases(tx, context, &mut writes, sales).await?;
        follow::subscribe_tenant_to_peers(tx, tenant).await?;

        // `writes` now holds only the cases that were inserted.
        let opened: BTreeSet<Uuid> = writes.iter().map(|write| write.tracked.case.id).collect();
        let mut results = Vec::with_capacity(cars.len());
        for (car, has_left) in cars.iter().zip(is_exported) {
            if has_left {
                results.push(OpenCarOutcome::Exported);
            } else if opened.contains(&car.case.id) {
                save_terms(tx, tenant, &car.case, &car.terms, car.awaits_inspection).await?;
                save_entered_values(tx, tenant, car.case.id, &car.entered).await?;
                results.push(OpenCarOutcome::Opened);
            } else {
                results.push(OpenCarOutcome::AlreadyOpen);
            }
        }
        Ok(results)
    }

    /// Gives those of the cases that are submitted and have no licence their current terms, and asks the worker to judge them again.
    pub(crate) async fn update_submitted_cases(
        &self,
        context: &ChangeContext,
        ids: &[Uuid],
        change: &(dyn Fn(&mut Case) -> Option<TermsUpdate> + Send + Sync),
    ) -> Result<(), Error> {
        let tenant = &context.tenant;

        storage::transaction!(self.db, Error, |tx| {
            let mut changed = Vec::new();
            let mut lines = Vec::new();
            for mut tracked in lock_cases(tx, tenant, ids, &[]).await? {
                if !STATES_THAT_FOLLOW_TERMS.contains(&tracked.case.state) {
                    continue;
                }
                delete_kept_terms(tx, tenant, tracked.case.id).await?;

                let event = match change(&mut tracked.case) {
                    Some(TermsUpdate::Trip) => AuditEvent::new("TRIP_CHANGED"),
                    Some(TermsUpdate::Sale) => AuditEvent::new("TERMS_CHANGED"),
                    None => continue,
                };
                lines.push(AuditEntry::new(&tracked.case, event));
                changed.push(tracked);
            }

            let vehicles: Vec<AffectedCases> = changed
                .iter()
                .map(|tracked| AffectedCases::Vin(tracked.case.vin.to_string()))
                .collect();
            let mut writes: Vec<CaseWrite<'_>> = changed
                .iter_mut()
                .zip(&lines)
                .map(|(tracked, line)| CaseWrite::new(tenant, tracked, std::slice::from_ref(line)))
                .collect();

            write_cases(tx, context, &mut writes).await?;
            follow::mark_for_reevaluation(tx, tenant, &vehicles).await?;
            Ok(())
        })
    }

    /// Changes the terms of a car under a row lock. A new request for an inspection makes the car await it.
    pub(crate) async fn change_car_terms(
        &self,
        tenant: &Tenant,
        case: &Case,
        change: &(dyn Fn(&mut CarTerms) + Send + Sync),
    ) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            let (mut terms, was_awaiting) = lock_terms(tx, tenant, case).await?;

            let earlier_request = terms.inspection.clone();
            change(&mut terms);
            let awaits_inspection =
                terms.inspection.is_some() && (was_awaiting || terms.inspection != earlier_request);
            save_terms(tx, tenant, case, &terms, awaits_inspection).await
        })
    }

    /// Edits the terms of a car under a row lock. A new price is recorded, and queued for a case that was submitted.
    pub(crate) async fn edit_car_terms(
        &self,
        edit: &TermsEdit,
        case: &Case,
        kept: &BTreeMap<Uuid, KeptTerms>,
        change: &(dyn Fn(&mut CarTerms) -> Result<(), Error> + Send + Sync),
    ) -> Result<(), Error> {
        let tenant = &edit.follow_up.tenant_id;
        storage::transaction!(self.db, Error, |tx| {
            let (mut terms, awaits_inspection) = lock_terms(tx, tenant, case).await?;
            let old_price = terms.price;
            change(&mut terms)?;
            save_terms(tx, tenant, case, &terms, awaits_inspection).await?;

            if terms.price != old_price {
                let [old, new] = [old_price, terms.price]
                    .map(|price| price.map_or_default(|price| price.to_string()));
                edit.record(
                    tx,
                    case.id,
                    &ChangedTerm {
                        name: PRICE.to_owned(),
                        old,
                        new,
                    },
                )
                .await?;
                write_kept_terms(tx, tenant, kept).await?;
                if case.state != State::Draft {
                    edit.follow_up.queue(tx, case.id).await?;
                }
            }
            Ok(())
        })
    }

    /// The terms of cars by the ids of their cases. Cases without terms are left out.
    pub(crate) async fn find_car_terms(
        &self,
        tenant: &Tenant,
        cases: &[Uuid],
    ) -> Result<BTreeMap<Uuid, CarTerms>> {
        const READ: &str = "select case_id, vin, body from car_terms where tenant_id = ";

        let mut terms = BTreeMap::new();
        for chunk in chunks(cases) {
            let rows: Vec<TermsRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                terms.insert(row.case_id, row.body);
            }
        }
        Ok(terms)
    }

    /// The cases of a contract, closed ones included.
    pub(crate) async fn list_cases_of_contract(
        &self,
        tenant: &Tenant,
        contract: Uuid,
    ) -> Result<Vec<Uuid>> {
        const READ: &str = "select case_id from car_terms where tenant_id = $1 and contract_id = $2 order by case_id";
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(contract)
            .fetch_all(pool)
            .await)
    }

    /// Those of these VINs for which an inspection body was asked.
    pub(crate) async fn find_vins_with_inspection_order(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<Vin>> {
        const READ: &str = "
            select case_id, vin, body
            from car_terms
            where inspection_body <> '' and tenant_id = ";

        let mut ordered = BTreeSet::new();
        for chunk in chunks(vins) {
            let rows: Vec<TermsRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                ordered.insert(row.vin);
            }
        }
        Ok(ordered.into_iter().collect())
    }

    /// Sets for each car whether it still awaits the ordered inspection. Each VIN comes with the id of its current inspection;
    /// empty if it has none.
    pub(crate) async fn update_awaits_inspection(
        &self,
        tenant: &Tenant,
        inspections: &[(Vin, String)],
    ) -> Result<()> {
        // The same rule as in `InspectionRequest::is_open`.
        const UPDATE: &str = "
            update car_terms
            set awaits_inspection = ($3 = '' or earlier_inspection = $3)
            where tenant_id = $1 and vin = $2 and inspection_body <> ''";

        storage::transaction!(self.db, storage::Error, |tx| {
            for (vin, inspection) in inspections {
                execute!(&mut *tx, |c| sqlx::query(UPDATE)
                    .bind(tenant.as_str())
                    .bind(vin.as_str())
                    .bind(inspection.as_str())
                    .execute(&mut **c))?;
            }
            Ok(())
        })
    }
}

async fn save_terms(
    tx: &mut Tx,
    tenant: &Tenant,
    case: &Case,
    terms: &CarTerms,
    awaits_inspection: bool,
) -> Result<()> {
    const SAVE: &str = "
        insert into car_terms (tenant_id, case_id, vin, contract_id, search_text, inspection_body, earlier_inspection,
               awaits_inspection, body)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
        on conflict (tenant_id, case_id) do update
        set search_text = excluded.search_text,
            inspection_body = excluded.inspection_body,
            earlier_inspection = excluded.earlier_inspection,
            awaits_inspection = excluded.awaits_inspection,
            body = excluded.body";

    let request = terms.inspection.as_ref();
    let inspection_body = request.map_or("", |request| request.body.as_str());
    let earlier_inspection = request.map_or("", |request| request.earlier_inspection.as_str());
    execute!(&mut *tx, |c| sqlx::query(SAVE)
        .bind(tenant.as_str())
        .bind(case.id)
        .bind(case.vin.as_str())
        .bind(terms.contract)
        .bind(terms.search_text_with_name())
        .bind(inspection_body)
        .bind(earlier_inspection)
        .bind(awaits_inspection)
        .bind(Json(terms))
        .execute(&mut **c))?;
    Ok(())
}

/// Locks the terms of a car, and returns them with whether it awaits an inspection.
async fn lock_terms(tx: &mut Tx, tenant: &Tenant, case: &Case) -> Result<(CarTerms, bool)> {
    let read = locking!(
        tx,
        "select body, awaits_inspection from car_terms where tenant_id = $1 and case_id = $2"
    );
    let row: Option<(Json<CarTerms>, bool)> = on!(&mut *tx, |c| sqlx::query_as(read)
        .bind(tenant.as_str())
        .bind(case.id)
        .fetch_optional(&mut **c)
        .await)?;
    Ok(match row {
        Some((Json(terms), was_awaiting)) => (terms, was_awaiting),
        None => (CarTerms::default(), false),
    })
}
