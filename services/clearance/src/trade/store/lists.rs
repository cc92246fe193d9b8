//! Lists of cars by stage, of inspection orders and of licence batches.
//!
//! `cases` and `car_terms` are never joined. After a large import, PostgreSQL has no statistics yet, and may compare every row of
//! one with every row of the other. It reads a subquery in `(… in (select …)) is true` only once.

use std::collections::BTreeMap;

use sqlx::types::Json;
use time::Date;
use tongguan_access::Reach;
use tongguan_storage::{
    self as storage, Packed, Result, build_query, decode_record, on, push_list,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::TradeStore;
use super::cars::TermsRow;
use super::search::{SearchWord, push_reach, push_search_word};
use crate::cases::store::list::{ALL_REAL_TENANTS, IS_AGENT_OR_EXPORTER};
use crate::cases::store::owning_tenant::{RecordOwner, tenant_filter};
use crate::cases::store::sales::HAS_SUCCESSOR;
use crate::domain::cases::State;
use crate::domain::licences::{Batch, BatchState};
use crate::domain::trade::Stage;

/// The condition that the case `c` is open, or that its exporter has no later case for its car or its sale.
const IS_OPEN_OR_LATEST: &str = "
    and (c.state not in ('WITHDRAWN', 'INVALIDATED', 'EXPIRED')
         or not exists (select 1 from cases later
                        where later.tenant_id = c.tenant_id and later.vin = c.vin and later.id > c.id
                          and later.exporter = c.exporter)
            and not exists (select 1 from cases later
                            where later.tenant_id = c.tenant_id and later.sale_id = c.sale_id
                              and later.sale_id <> later.id and later.id > c.id))";

/// The filters of a list of cars, apart from the stage. An empty filter matches everything.
#[derive(Debug, Clone, Default)]
pub(crate) struct CarFilter {
    pub(crate) exporter: String,
    /// Only the cases that this agent may see.
    pub(crate) agent: Option<String>,
    pub(crate) contract: Option<Uuid>,
    /// Each of these must match the car or its sale.
    pub(crate) words: Vec<SearchWord>,
    pub(crate) vins: Vec<Vin>,
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) with_certificate: bool,
    pub(crate) state: Option<State>,
}

impl CarFilter {
    /// True if the caller names cases, a state or certificates, and so expects closed cases too.
    fn includes_closed(&self) -> bool {
        !self.case_ids.is_empty() || self.state.is_some() || self.with_certificate
    }
}

/// The tenants of a list. Drafts are listed only for the reader's own tenant.
#[derive(Clone, Copy)]
pub(crate) struct ListScope<'a> {
    pub(crate) own_tenant: &'a Tenant,
    pub(crate) reach: Reach<'a>,
    /// True if expired cars without a later case have a stage of their own.
    pub(crate) with_expired: bool,
    /// True if a closed case is left out when its car has a later one.
    pub(crate) only_latest: bool,
}

impl<'a> ListScope<'a> {
    pub(crate) fn within(tenant: &'a Tenant) -> Self {
        Self {
            own_tenant: tenant,
            reach: Reach::Tenant(tenant),
            with_expired: false,
            only_latest: false,
        }
    }
}

/// A case with its stage.
#[derive(Debug, Clone)]
pub(crate) struct CaseWithStage {
    pub(crate) id: Uuid,
    pub(crate) stage: Stage,
    pub(crate) owner: RecordOwner,
}

#[derive(sqlx::FromRow)]
struct CarRow {
    id: Uuid,
    stage: String,
    #[sqlx(flatten)]
    owner: RecordOwner,
}

/// Opens a condition on the terms of a case. The condition follows, beginning with `and`.
macro_rules! push_has_terms {
    ($query:ident, $reach:expr) => {
        $query.push("c.id in (select case_id from car_terms where ");
        push_reach!($query, $reach);
    };
}

/// Pushes the table `cars` of the cases that match a filter, each with its stage. A deregistration with a deadline up to
/// `$due_until` is due.
macro_rules! push_cars {
    ($query:ident, $scope:expr, $filter:expr, $due_until:expr) => {
        $query.push(" from (select c.id, c.tenant_id, c.exporter,");
        $query.push(" case");
        if $scope.with_expired {
            $query.push(" when c.state = 'EXPIRED' and (c.body ->> 'is_sale_cancelled') is null and not ");
            $query.push(HAS_SUCCESSOR).push(" then 'EXPIRED'");
        }
        $query.push(" when c.state in ('DRAFT', 'NEEDS_INFORMATION', 'REFUSED') and ");
        push_has_terms!($query, $scope.reach);
        $query.push(
            " and awaits_inspection) then 'INSPECTION'
                            when c.state in ('DRAFT', 'SUBMITTED', 'GATHERING', 'PARKED', 'NEEDS_INFORMATION') then 'PREPARATION'
                            when c.state = 'REFUSED' then 'REFUSED'
                            when c.state = 'READY' then 'LICENCE_APPLICATION'
                            when c.state = 'DEREGISTERED' then 'DONE'
                            when c.state in ('WITHDRAWN', 'INVALIDATED', 'EXPIRED') then 'CLOSED'
                            when c.deregister_by is null then 'LICENSED'
                            when c.deregister_by <= ",
        );
        $query.push_bind($due_until.to_string());
        $query.push(
            "                    then 'DEREGISTRATION_DUE'
                            else 'EXITED'
                       end as stage
                from cases c
                where ",
        );
        if $scope.reach.is_nationwide() {
            $query.push(ALL_REAL_TENANTS).push(" and (c.state <> 'DRAFT' or c.tenant_id = ");
            $query.push_bind($scope.own_tenant.as_str()).push(")");
        } else {
            $query.push("c.tenant_id = ").push_bind($scope.own_tenant.as_str());
        }

        if $scope.only_latest {
            $query.push(IS_OPEN_OR_LATEST);
        }
        if !$filter.exporter.is_empty() {
            $query.push(" and c.exporter = ");
            $query.push_bind($filter.exporter.as_str());
        }
        if let Some(agent) = &$filter.agent {
            $query.push(" and ").push_bind(agent.as_str());
            $query.push(IS_AGENT_OR_EXPORTER);
        }
        if let Some(contract) = $filter.contract {
            $query.push(" and (");
            push_has_terms!($query, $scope.reach);
            $query.push(" and contract_id = ").push_bind(contract);
            $query.push(")) is true");
        }
        if let Some(state) = $filter.state {
            $query.push(" and c.state = ").push_bind(state.as_str());
        }
        if $filter.with_certificate {
            $query.push(" and c.clearing_seconds is not null");
        }
        if !$filter.vins.is_empty() {
            $query.push(" and c.vin in (");
            push_list(&mut $query, $filter.vins.iter().map(Vin::as_str));
        }
        if !$filter.case_ids.is_empty() {
            $query.push(" and c.id in (");
            push_list(&mut $query, $filter.case_ids.iter().copied());
        }
        for word in &$filter.words {
            push_search_word!($query, $scope.reach, $filter.agent, word);
        }
        $query.push(") as cars");
    };
}

fn parse_stage(name: &str) -> Result<Stage> {
    Stage::ALL
        .into_iter()
        .find(|stage| stage.as_str() == name)
        .ok_or_else(|| storage::Error::corrupt("cases.state", "no stage has this name"))
}

#[derive(sqlx::FromRow)]
struct BatchRow {
    #[sqlx(flatten)]
    owner: RecordOwner,
    body: Option<Json<Batch>>,
    packed: Option<Packed<Batch>>,
}

/// The party whose inspection orders are listed, by its credit code.
#[derive(Clone, Copy)]
pub(crate) enum OrderReader<'a> {
    Body(&'a str),
    Exporter(&'a str),
}

impl TradeStore {
    /// Lists matching cars before an id, newest first.
    pub(crate) async fn list_cars(
        &self,
        scope: ListScope<'_>,
        filter: &CarFilter,
        stage: Option<Stage>,
        due_until: Date,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<CaseWithStage>> {
        let rows: Vec<CarRow> = build_query!(
            &self.db,
            "select id, stage, tenant_id, exporter",
            |query| {
                push_cars!(query, scope, filter, due_until);
                match stage {
                    Some(stage) => query.push(" where stage = ").push_bind(stage.as_str()),
                    None if filter.includes_closed() => query.push(" where true"),
                    None => query.push(" where stage <> 'CLOSED'"),
                };
                if let Some(before) = before {
                    query.push(" and id < ").push_bind(before);
                }
                query.push(" order by id desc limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut cases = Vec::with_capacity(rows.len());
        for CarRow { id, stage, owner } in rows {
            let stage = parse_stage(&stage)?;
            cases.push(CaseWithStage { id, stage, owner });
        }
        Ok(cases)
    }

    /// The newest cases whose certificate is suspended.
    pub(crate) async fn list_suspended_cases(&self, reach: Reach<'_>) -> Result<Vec<Uuid>> {
        const READ: &str = concat!(
            "select case_id from certificates where state = 'SUSPENDED' and ",
            tenant_filter!(""),
            " order by case_id desc limit 1000"
        );
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(reach.only_tenant().map_or("", Tenant::as_str))
            .fetch_all(pool)
            .await)
    }

    /// The newest cases whose live certificate has an open difference.
    pub(crate) async fn list_differing_cases(&self, reach: Reach<'_>) -> Result<Vec<Uuid>> {
        // The first condition must match the index `certificates_differing`.
        const READ: &str = concat!(
            "select case_id from certificates
             where live and (body -> 'car' ->> 'differs' <> '[]' or body -> 'border' ->> 'refused_for' is not null)
               and (body -> 'car' ->> 'overridden' = '' or body -> 'border' ->> 'refused_for' is not null)
               and ",
            tenant_filter!(""),
            " order by case_id desc limit 1000"
        );
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(reach.only_tenant().map_or("", Tenant::as_str))
            .fetch_all(pool)
            .await)
    }

    /// Counts matching cars by stage. Stages without cars are left out.
    pub(crate) async fn count_cars(
        &self,
        scope: ListScope<'_>,
        filter: &CarFilter,
        due_until: Date,
    ) -> Result<BTreeMap<Stage, i64>> {
        let rows: Vec<(String, i64)> = build_query!(
            &self.db,
            "select stage, count(id)",
            |query| {
                push_cars!(query, scope, filter, due_until);
                query.push(" group by stage");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut counts = BTreeMap::new();
        for (stage, cars) in rows {
            counts.insert(parse_stage(&stage)?, cars);
        }
        Ok(counts)
    }

    /// Lists the cars after an id that await an inspection, oldest first. A party sees those that it exports or is to inspect.
    pub(crate) async fn list_inspection_orders(
        &self,
        tenant: &Tenant,
        reader: Option<OrderReader<'_>>,
        after: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<TermsRow>> {
        const READ: &str = "
            select case_id, vin, body
            from car_terms
            where awaits_inspection and tenant_id = ";
        const HAS_CASE: &str = "case_id in (select id from cases where tenant_id = ";

        build_query!(
            &self.db,
            READ,
            |query| {
                query.push_bind(tenant.as_str());
                query
                    .push(" and (")
                    .push(HAS_CASE)
                    .push_bind(tenant.as_str());
                query.push(" and state in ('DRAFT', 'NEEDS_INFORMATION', 'REFUSED'))) is true");
                match reader {
                    Some(OrderReader::Body(code)) => {
                        query.push(" and inspection_body = ").push_bind(code);
                    }
                    Some(OrderReader::Exporter(code)) => {
                        query
                            .push(" and ")
                            .push(HAS_CASE)
                            .push_bind(tenant.as_str());
                        query.push(" and exporter = ").push_bind(code).push(")");
                    }
                    None => {}
                }
                if let Some(after) = after {
                    query.push(" and case_id > ").push_bind(after);
                }
                query.push(" order by case_id limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )
    }

    /// Lists the batches before an id, newest first. An open batch is a draft, unless an officer returned it.
    pub(crate) async fn list_batches(
        &self,
        scope: ListScope<'_>,
        exporter: Option<&str>,
        state: Option<BatchState>,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<(RecordOwner, Batch)>> {
        const READ: &str = "
            select tenant_id, exporter, case when packed is null then body end as body, packed
            from licence_batches
            where ";

        let rows: Vec<BatchRow> = build_query!(
            &self.db,
            READ,
            |query| {
                if scope.reach.is_nationwide() {
                    query.push("tenant_id not like 'sandbox-%' and (state <> 'OPEN' or is_returned or tenant_id = ");
                    query.push_bind(scope.own_tenant.as_str()).push(")");
                } else {
                    query
                        .push("tenant_id = ")
                        .push_bind(scope.own_tenant.as_str());
                }
                if let Some(exporter) = exporter {
                    query.push(" and exporter = ").push_bind(exporter);
                }
                if let Some(state) = state {
                    query.push(" and state = ").push_bind(state.as_str());
                }
                if let Some(before) = before {
                    query.push(" and id < ").push_bind(before);
                }
                query.push(" order by id desc limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        Ok(rows
            .into_iter()
            .filter_map(|row| Some((row.owner, decode_record(row.body, row.packed)?)))
            .collect())
    }
}
