//! Reads which cases form a sale, and gives each case its sale.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_storage::{
    self as storage, Database, Result, Tx, build_query, chunks, execute, on, push_list, sqlx,
};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::CaseStore;
use super::case::lock_case_rows;
use crate::domain::cases::sale::{CaseOutline, SoldCars};
use crate::domain::cases::{Case, State};

/// The sale of each of some cases.
pub(crate) type SaleIds = BTreeMap<Uuid, Uuid>;

/// The condition that the closed case `c` needs nothing more: its car has a later case, or its sale went on or ended in one.
pub(crate) const HAS_SUCCESSOR: &str = "
    (exists (select 1 from cases later
             where later.tenant_id = c.tenant_id and later.vin = c.vin and later.id > c.id
               and later.state <> 'WITHDRAWN')
     or exists (select 1 from cases later
                where later.tenant_id = c.tenant_id and later.sale_id = c.sale_id and later.sale_id <> later.id
                  and later.id > c.id
                  and (later.state <> 'WITHDRAWN' or (later.body ->> 'is_sale_cancelled') is not null)))";

#[derive(sqlx::FromRow)]
struct OutlineRow {
    id: Uuid,
    sale_id: Option<Uuid>,
    #[sqlx(try_from = "String")]
    vin: Vin,
    exporter: String,
    destination: String,
    state: String,
    is_sale_cancelled: bool,
    has_left: bool,
    contract_id: Option<Uuid>,
}

/// All cases of some cars, oldest first.
#[derive(Default)]
struct CasesOfCars {
    by_vin: BTreeMap<Vin, Vec<CaseOutline>>,
    /// The sales that were chosen for cases of an earlier version.
    unstored_sales: SaleIds,
}

impl CasesOfCars {
    fn into_sold_cars(self, selected: &[Uuid]) -> SoldCars {
        SoldCars::new(self.by_vin.into_values().flatten().collect(), selected)
    }
}

enum OutlineReader<'a> {
    Pool(&'a Database),
    InTransaction(&'a mut Tx),
}

macro_rules! push_cases_of_vins {
    ($query:ident, $tenant:expr, $vins:expr) => {{
        $query.push_bind($tenant.as_str());
        for source in [
            " and c.id in (select id from cases",
            " union select case_id from corrected_vins",
        ] {
            $query.push(source).push(" where tenant_id = ");
            $query.push_bind($tenant.as_str()).push(" and vin in (");
            push_list(&mut $query, $vins.iter().map(Vin::as_str));
        }
        $query.push(")");
    }};
}

impl OutlineReader<'_> {
    /// Reads the cars that have or had one of these VINs.
    async fn read_cars(mut self, tenant: &Tenant, vins: BTreeSet<Vin>) -> Result<CasesOfCars> {
        let mut rows = self.read_rows(tenant, Vec::from_iter(vins.clone())).await?;
        let corrected: Vec<Vin> = rows
            .iter()
            .map(|row| row.vin)
            .filter(|vin| !vins.contains(vin))
            .collect();
        rows.extend(self.read_rows(tenant, corrected).await?);
        rows.sort_by_key(|row| row.id);
        rows.dedup_by_key(|row| row.id);

        let mut cars = CasesOfCars::default();
        for row in rows {
            let state = State::from_name(&row.state)
                .ok_or_else(|| storage::Error::corrupt("cases.state", "no state has this name"))?;
            let mut case = CaseOutline {
                id: row.id,
                sale: row.sale_id.unwrap_or(row.id),
                vin: row.vin,
                exporter: row.exporter,
                destination: row.destination,
                contract: row.contract_id,
                is_sale_cancelled: row.is_sale_cancelled,
                has_left: row.has_left,
                state,
            };

            let earlier = cars.by_vin.entry(case.vin).or_default();
            if row.sale_id.is_none() {
                case.sale = case.choose_sale(earlier);
                cars.unstored_sales.insert(case.id, case.sale);
            }
            earlier.push(case);
        }
        Ok(cars)
    }

    async fn read_rows(&mut self, tenant: &Tenant, vins: Vec<Vin>) -> Result<Vec<OutlineRow>> {
        const READ: &str = "
            select c.id, c.sale_id, c.exporter, c.destination, c.state,
                   (c.body ->> 'is_sale_cancelled') is not null as is_sale_cancelled,
                   c.deregister_by is not null as has_left,
                   coalesce((select v.vin from corrected_vins v where v.tenant_id = c.tenant_id and v.case_id = c.id), c.vin) as vin,
                   (select t.contract_id from car_terms t where t.tenant_id = c.tenant_id and t.case_id = c.id) as contract_id
            from cases c
            where c.tenant_id = ";

        let mut rows: Vec<OutlineRow> = Vec::new();
        for chunk in chunks(&vins) {
            rows.append(&mut match self {
                Self::Pool(db) => build_query!(
                    *db,
                    READ,
                    |query| { push_cases_of_vins!(query, tenant, chunk) },
                    |pool| query.build_query_as().fetch_all(pool).await
                )?,
                Self::InTransaction(tx) => build_query!(
                    &mut **tx,
                    READ,
                    |query| { push_cases_of_vins!(query, tenant, chunk) },
                    |connection| query.build_query_as().fetch_all(&mut **connection).await
                )?,
            });
        }
        Ok(rows)
    }
}

impl CaseStore {
    /// The sales that the exporters of `cases` have for their cars, and for the further `vins`.
    pub(crate) async fn read_sales(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        mut vins: BTreeSet<Vin>,
    ) -> Result<SoldCars> {
        vins.extend(cases.iter().map(|case| case.vin));
        let selected: Vec<Uuid> = cases.iter().map(|case| case.id).collect();

        let cars = OutlineReader::Pool(&self.db)
            .read_cars(tenant, vins)
            .await?;
        Ok(cars.into_sold_cars(&selected))
    }

    /// The sales that the exporter of one case has for its car.
    pub(crate) async fn read_sales_of_car(&self, tenant: &Tenant, case: &Case) -> Result<SoldCars> {
        self.read_sales(tenant, &[case], BTreeSet::new()).await
    }

    /// Stores the sales of some cases that an earlier version wrote. Returns false if there are none left.
    pub(crate) async fn backfill_sales(&self) -> Result<bool> {
        #[derive(sqlx::FromRow)]
        struct CarRow {
            #[sqlx(try_from = "String")]
            tenant_id: Tenant,
            #[sqlx(try_from = "String")]
            vin: Vin,
        }
        const READ: &str = "select tenant_id, vin from cases where sale_id is null limit 200";

        let rows: Vec<CarRow> = on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)?;
        let mut by_tenant: BTreeMap<Tenant, BTreeSet<Vin>> = BTreeMap::new();
        for row in rows {
            by_tenant.entry(row.tenant_id).or_default().insert(row.vin);
        }

        for (tenant, vins) in &by_tenant {
            self.store_sales(tenant, vins).await?;
        }
        Ok(!by_tenant.is_empty())
    }

    async fn store_sales(&self, tenant: &Tenant, vins: &BTreeSet<Vin>) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            read_and_store_sales(tx, tenant, vins.clone())
                .await
                .map(drop)
        })
    }
}

/// Locks the cases of these sales, and reads the sales again. Whoever changes a sale or its issued papers takes these locks,
/// after those of a licence batch or a number series.
pub(crate) async fn lock_sales(tx: &mut Tx, tenant: &Tenant, known: &SoldCars) -> Result<SoldCars> {
    let ids: Vec<Uuid> = known.cases().map(|case| case.id).collect();
    lock_case_rows(tx, tenant, &ids).await?;

    let vins = known.cases().map(|case| case.vin).collect();
    let cars = read_and_store_sales(tx, tenant, vins).await?;
    Ok(cars.into_sold_cars(known.selected()))
}

/// Chooses the sales of cases that are opened by their VINs.
pub(crate) async fn choose_sales(
    tx: &mut Tx,
    tenant: &Tenant,
    new_cases: Vec<CaseOutline>,
) -> Result<SaleIds> {
    let vins = new_cases.iter().map(|case| case.vin).collect();
    let cars = read_and_store_sales(tx, tenant, vins).await?;

    Ok(new_cases
        .iter()
        .map(|case| {
            let earlier = cars.by_vin.get(&case.vin).map_or(&[][..], Vec::as_slice);
            (case.id, case.choose_sale(earlier))
        })
        .collect())
}

/// Points the sale's cases to the new VIN in `corrected_vins`.
pub(crate) async fn record_corrected_vin(
    tx: &mut Tx,
    tenant: &Tenant,
    old: &Case,
    cases_of_sale: &[Uuid],
    vin: Vin,
) -> Result<()> {
    const INSERT: &str = "
        insert into corrected_vins (tenant_id, exporter, vin, case_id)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, case_id) do update set vin = excluded.vin";
    const FORWARD: &str =
        "update corrected_vins set vin = $3 where tenant_id = $1 and exporter = $2 and vin = $4";

    for case_id in cases_of_sale {
        execute!(&mut *tx, |c| sqlx::query(INSERT)
            .bind(tenant.as_str())
            .bind(&old.exporter.code)
            .bind(vin.as_str())
            .bind(*case_id)
            .execute(&mut **c))?;
    }
    execute!(&mut *tx, |c| sqlx::query(FORWARD)
        .bind(tenant.as_str())
        .bind(&old.exporter.code)
        .bind(vin.as_str())
        .bind(old.vin.as_str())
        .execute(&mut **c))?;
    Ok(())
}

async fn read_and_store_sales(
    tx: &mut Tx,
    tenant: &Tenant,
    vins: BTreeSet<Vin>,
) -> Result<CasesOfCars> {
    const UPDATE: &str =
        "update cases set sale_id = $3 where tenant_id = $1 and id = $2 and sale_id is null";

    let cars = OutlineReader::InTransaction(tx)
        .read_cars(tenant, vins)
        .await?;
    for (case, sale) in &cars.unstored_sales {
        execute!(&mut *tx, |c| sqlx::query(UPDATE)
            .bind(tenant.as_str())
            .bind(*case)
            .bind(*sale)
            .execute(&mut **c))?;
    }
    Ok(cars)
}
