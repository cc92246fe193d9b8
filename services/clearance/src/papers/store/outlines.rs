//! Reads the cases of a car without their bodies.

use std::collections::BTreeSet;

use tongguan_storage::{self as storage, Result, build_query, chunks, push_list};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::PaperStore;
use crate::cases::domain::State;
use crate::papers::domain::sold_cars::CaseOutline;

#[derive(sqlx::FromRow)]
struct OutlineRow {
    id: Uuid,
    #[sqlx(try_from = "String")]
    vin: Vin,
    exporter: String,
    destination: String,
    state: String,
    is_sale_cancelled: bool,
    contract_id: Option<Uuid>,
}

impl PaperStore {
    /// All cases of the cars that have or had one of these VINs.
    pub(crate) async fn list_cases_of_cars(
        &self,
        tenant: &Tenant,
        mut vins: BTreeSet<Vin>,
    ) -> Result<Vec<CaseOutline>> {
        let cases = self
            .list_cases_of_vins(tenant, &Vec::from_iter(vins.clone()))
            .await?;
        if cases.iter().all(|case| vins.contains(&case.vin)) {
            return Ok(cases);
        }
        vins.extend(cases.iter().map(|case| case.vin));
        self.list_cases_of_vins(tenant, &Vec::from_iter(vins)).await
    }

    async fn list_cases_of_vins(&self, tenant: &Tenant, vins: &[Vin]) -> Result<Vec<CaseOutline>> {
        const READ: &str = "
            select c.id, c.exporter, c.destination, c.state, (c.body ->> 'is_sale_cancelled') is not null as is_sale_cancelled,
                   coalesce((select v.vin from corrected_vins v where v.tenant_id = c.tenant_id and v.case_id = c.id), c.vin) as vin,
                   (select t.contract_id from car_terms t where t.tenant_id = c.tenant_id and t.case_id = c.id) as contract_id
            from cases c
            where c.tenant_id = ";

        let mut cases = Vec::new();
        for chunk in chunks(vins) {
            let rows: Vec<OutlineRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str());
                    for source in [
                        " and c.id in (select id from cases",
                        " union select case_id from corrected_vins",
                    ] {
                        query.push(source).push(" where tenant_id = ");
                        query.push_bind(tenant.as_str()).push(" and vin in (");
                        push_list(&mut query, chunk.iter().map(Vin::as_str));
                    }
                    query.push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            for row in rows {
                let state = State::from_name(&row.state).ok_or_else(|| {
                    storage::Error::corrupt("cases.state", "no state has this name")
                })?;
                cases.push(CaseOutline {
                    id: row.id,
                    vin: row.vin,
                    exporter: row.exporter,
                    destination: row.destination,
                    contract: row.contract_id,
                    is_sale_cancelled: row.is_sale_cancelled,
                    state,
                });
            }
        }
        Ok(cases)
    }
}
