//! Companies and their contracts.

use std::collections::{BTreeMap, BTreeSet};

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Result, build_query, chunks, execute, locking, on,
    push_list,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;
use super::clauses::{ClauseOwner, move_clauses, read_clauses, write_clauses};
use super::kept_terms::write_kept_terms;
use super::number_series::move_series;
use super::term_changes::TermsEdit;
use crate::cases::store::follow;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::trade::clauses::Clauses;
use crate::domain::trade::kept_terms::KeptTerms;
use crate::domain::trade::warning::ChangedTerm;
use crate::domain::trade::{Company, Contract};
use crate::error::Error;
use crate::trade::error::TradeError;

/// The rows to write for a contract's cars with its next version.
#[derive(Default)]
pub(crate) struct ContractEffects {
    /// The terms that licensed cars keep.
    pub(crate) kept: BTreeMap<Uuid, KeptTerms>,
    /// The cases that must get the new terms, each with the changes that the officer of its application must see.
    pub(crate) submitted: BTreeMap<Uuid, Vec<ChangedTerm>>,
    /// The licensed cars that have not left, whose last day to ship depends on the trip.
    pub(crate) awaiting_exit: Vec<AffectedCases>,
}

impl TradeStore {
    /// Returns false if `etag` is given and the stored company has another, unless it equals the new one already.
    pub(crate) async fn save_company(
        &self,
        tenant: &Tenant,
        company: &Company,
        clauses: Option<&Clauses>,
        etag: &str,
    ) -> Result<bool> {
        const INSERT_OR_LOCK: &str = "
            insert into companies (tenant_id, code, body) values ($1, $2, $3)
            on conflict (tenant_id, code) do update set body = companies.body
            returning body";
        const UPDATE: &str = "update companies set body = $3 where tenant_id = $1 and code = $2";

        storage::transaction!(self.db, storage::Error, |tx| {
            let Json(stored): Json<Company> =
                on!(&mut *tx, |connection| sqlx::query_scalar(INSERT_OR_LOCK)
                    .bind(tenant.as_str())
                    .bind(&company.code)
                    .bind(Json(company))
                    .fetch_one(&mut **connection)
                    .await)?;
            let owner = ClauseOwner::Company(&company.code);
            let stored_clauses = read_clauses(tx, tenant, owner).await?;
            if !etag.is_empty() && etag != stored.etag(stored_clauses.as_ref()) {
                let keeps_clauses =
                    clauses.is_none_or(|clauses| clauses.unless_empty() == stored_clauses.as_ref());
                return Ok(stored == *company && keeps_clauses);
            }

            write_clauses(tx, tenant, owner, clauses).await?;
            execute!(&mut *tx, |connection| sqlx::query(UPDATE)
                .bind(tenant.as_str())
                .bind(&company.code)
                .bind(Json(company))
                .execute(&mut **connection))?;

            if company.to_declared_facts() != stored.to_declared_facts() {
                let affected = [AffectedCases::Exporter(company.code.clone())];
                follow::mark_for_reevaluation(tx, tenant, &affected).await?;
            }
            Ok(true)
        })
    }

    /// Stores a company and its contracts under its new credit code.
    pub(crate) async fn replace_company(
        &self,
        tenant: &Tenant,
        old_code: &str,
        company: &Company,
    ) -> Result<()> {
        const MOVE_COMPANY: &str =
            "update companies set code = $3, body = $4 where tenant_id = $1 and code = $2";
        const MOVE_CONTRACT: &str = "
            update contracts
            set exporter = $3, version = $4, body = $5
            where tenant_id = $1 and id = $2";

        storage::transaction!(self.db, storage::Error, |tx| {
            let read = locking!(
                tx,
                "select body from contracts where tenant_id = $1 and exporter = $2"
            );
            let contracts: Vec<Json<Contract>> = on!(&mut *tx, |c| sqlx::query_scalar(read)
                .bind(tenant.as_str())
                .bind(old_code)
                .fetch_all(&mut **c)
                .await)?;

            for Json(mut contract) in contracts {
                contract.exporter.clone_from(&company.code);
                contract.version += 1;
                execute!(&mut *tx, |c| sqlx::query(MOVE_CONTRACT)
                    .bind(tenant.as_str())
                    .bind(contract.id)
                    .bind(&contract.exporter)
                    .bind(contract.version as i64)
                    .bind(Json(&contract))
                    .execute(&mut **c))?;
            }

            move_series(tx, tenant, old_code, &company.code).await?;
            move_clauses(tx, tenant, old_code, &company.code).await?;
            execute!(&mut *tx, |c| sqlx::query(MOVE_COMPANY)
                .bind(tenant.as_str())
                .bind(old_code)
                .bind(&company.code)
                .bind(Json(company))
                .execute(&mut **c))?;
            Ok(())
        })
    }

    pub(crate) async fn find_company(
        &self,
        tenant: &Tenant,
        code: &str,
    ) -> Result<Option<Company>> {
        Ok(self
            .find_companies(tenant, [code].into())
            .await?
            .remove(code))
    }

    /// The stored companies with these credit codes, by their codes.
    pub(crate) async fn find_companies(
        &self,
        tenant: &Tenant,
        codes: BTreeSet<&str>,
    ) -> Result<BTreeMap<String, Company>> {
        const READ: &str = "select body from companies where tenant_id = ";

        let mut companies = BTreeMap::new();
        for chunk in chunks(&Vec::from_iter(codes)) {
            let rows: Vec<Json<Company>> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and code in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            for Json(company) in rows {
                companies.insert(company.code.clone(), company);
            }
        }
        Ok(companies)
    }

    /// The tenant's company, if it has exactly one.
    pub(crate) async fn find_only_company(&self, tenant: &Tenant) -> Result<Option<Company>> {
        const READ: &str = "select body from companies where tenant_id = $1 limit 2";

        let mut companies: Vec<Json<Company>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .fetch_all(pool)
            .await)?;
        let last = companies.pop().map(|company| company.0);
        Ok(last.filter(|_| companies.is_empty()))
    }

    pub(crate) async fn insert_contract(
        &self,
        idempotency: &IdempotentRequest,
        tenant: &Tenant,
        contract: &Contract,
        clauses: Option<&Clauses>,
    ) -> Result<Contract, Error> {
        const INSERT: &str = "
            insert into contracts (tenant_id, id, exporter, number, version, body)
            values ($1, $2, $3, $4, $5, $6)";

        let inserted = storage::transaction!(self.db, storage::Error, |tx| {
            if let Some(stored) = idempotency.replay(tx).await? {
                return Ok(stored);
            }

            execute!(&mut *tx, |c| sqlx::query(INSERT)
                .bind(tenant.as_str())
                .bind(contract.id)
                .bind(&contract.exporter)
                .bind(&contract.number)
                .bind(contract.version as i64)
                .bind(Json(contract))
                .execute(&mut **c))?;
            write_clauses(tx, tenant, ClauseOwner::Contract(contract.id), clauses).await?;

            idempotency.store_response(tx, contract).await?;
            Ok(contract.clone())
        });
        inserted.map_err(|error| map_duplicate_number_error(error, contract))
    }

    /// Stores the next version of a contract. Returns false if another writer stored one first.
    pub(crate) async fn update_contract(
        &self,
        tenant: &Tenant,
        contract: &Contract,
        clauses: Option<&Clauses>,
        edit: &TermsEdit,
        effects: &ContractEffects,
    ) -> Result<bool, Error> {
        const UPDATE: &str = "
            update contracts
            set number = $3, version = $4, body = $5, search_text = ''
            where tenant_id = $1 and id = $2 and version + 1 = $4";

        let updated = storage::transaction!(self.db, storage::Error, |tx| {
            let rows = execute!(&mut *tx, |c| sqlx::query(UPDATE)
                .bind(tenant.as_str())
                .bind(contract.id)
                .bind(&contract.number)
                .bind(contract.version as i64)
                .bind(Json(contract))
                .execute(&mut **c))?;
            if rows != 1 {
                return Ok(false);
            }

            write_clauses(tx, tenant, ClauseOwner::Contract(contract.id), clauses).await?;
            write_kept_terms(tx, tenant, &effects.kept).await?;
            follow::mark_for_reevaluation(tx, tenant, &effects.awaiting_exit).await?;
            for (case_id, changes) in &effects.submitted {
                edit.follow_up.queue(tx, *case_id).await?;
                for change in changes {
                    edit.record(tx, *case_id, change).await?;
                }
            }
            Ok(true)
        });
        updated.map_err(|error| map_duplicate_number_error(error, contract))
    }

    /// Contracts by their ids. Missing ones are left out.
    pub(crate) async fn find_contracts(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Contract>> {
        const READ: &str = "select body from contracts where tenant_id = ";

        let mut contracts = BTreeMap::new();
        for chunk in chunks(ids) {
            let rows: Vec<Json<Contract>> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            for Json(contract) in rows {
                contracts.insert(contract.id, contract);
            }
        }
        Ok(contracts)
    }

    /// Today's contract of each of these cases that has one.
    pub(crate) async fn find_contracts_of_cases(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Contract>> {
        let terms = self.find_car_terms(tenant, case_ids).await?;
        let ids: BTreeSet<Uuid> = terms.values().filter_map(|terms| terms.contract).collect();
        let contracts = self.find_contracts(tenant, &Vec::from_iter(ids)).await?;

        Ok(terms
            .into_iter()
            .filter_map(|(case_id, terms)| {
                Some((case_id, contracts.get(&terms.contract?)?.clone()))
            })
            .collect())
    }

    /// Lists the contracts before an id, newest first.
    pub(crate) async fn list_contracts(
        &self,
        tenant: &Tenant,
        exporter: Option<&str>,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Contract>> {
        const READ: &str = "select body from contracts where tenant_id = ";

        let rows: Vec<Json<Contract>> = build_query!(
            &self.db,
            READ,
            |query| {
                query.push_bind(tenant.as_str());
                if let Some(exporter) = exporter {
                    query.push(" and exporter = ").push_bind(exporter);
                }
                if let Some(before) = before {
                    query.push(" and id < ").push_bind(before);
                }
                query.push(" order by id desc limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_scalar().fetch_all(pool).await
        )?;
        Ok(rows.into_iter().map(|row| row.0).collect())
    }

    /// Number of cars under each of these contracts, without closed ones. Contracts without cars are left out.
    pub(crate) async fn count_contract_cars(
        &self,
        tenant: &Tenant,
        contracts: &[Uuid],
    ) -> Result<BTreeMap<Uuid, i64>> {
        // No join, for the reason given in `lists.rs`.
        const COUNT: &str = "
            select contract_id, count(case_id)
            from car_terms
            where case_id not in (select id from cases where state in ('WITHDRAWN', 'INVALIDATED', 'EXPIRED') and tenant_id = ";

        let mut counts = BTreeMap::new();
        for chunk in chunks(contracts) {
            let rows: Vec<(Uuid, i64)> = build_query!(
                &self.db,
                COUNT,
                |query| {
                    query.push_bind(tenant.as_str());
                    query.push(") and tenant_id = ").push_bind(tenant.as_str());
                    query.push(" and contract_id in (");
                    push_list(&mut query, chunk.iter().copied());
                    query.push(" group by contract_id");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            counts.extend(rows);
        }
        Ok(counts)
    }
}

fn map_duplicate_number_error(error: storage::Error, contract: &Contract) -> Error {
    if error.is_unique_violation() {
        let number = contract.number.clone();
        Error::from(TradeError::ContractNumberTaken { number })
    } else {
        error.into()
    }
}
