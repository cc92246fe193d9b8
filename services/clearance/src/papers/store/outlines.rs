//! Reads the cases of a car without their bodies.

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
    contract_id: Option<Uuid>,
}

impl PaperStore {
    pub(crate) async fn list_cases_of_vins(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<CaseOutline>> {
        const READ: &str = "
            select c.id, c.vin, c.exporter, c.destination, c.state,
                   (select t.contract_id from car_terms t where t.tenant_id = c.tenant_id and t.case_id = c.id) as contract_id
            from cases c
            where c.tenant_id = ";

        let mut cases = Vec::new();
        for chunk in chunks(vins) {
            let rows: Vec<OutlineRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and c.vin in (");
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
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
                    state,
                });
            }
        }
        Ok(cases)
    }
}
