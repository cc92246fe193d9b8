//! The values that were entered for papers alone.

use std::collections::BTreeMap;

use tongguan_storage::{self as storage, Result, Tx, build_query, chunks, execute, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;
use crate::domain::trade::entered::EnteredValues;

#[derive(sqlx::FromRow)]
struct ValueRow {
    case_id: Uuid,
    name: String,
    value: String,
}

impl TradeStore {
    /// Stores the changed values of each case. An empty value removes the stored one.
    pub(crate) async fn save_paper_values(
        &self,
        tenant: &Tenant,
        changes: &BTreeMap<Uuid, EnteredValues>,
    ) -> Result<()> {
        // Every call writes its rows in the same order, so two calls cannot wait for each other.
        storage::transaction!(self.db, storage::Error, |tx| {
            for (case_id, values) in changes {
                save_entered_values(tx, tenant, *case_id, values).await?;
            }
            Ok(())
        })
    }

    /// The entered values by case. Cases without any are left out.
    pub(crate) async fn find_paper_values(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, EnteredValues>> {
        const READ: &str = "select case_id, name, value from paper_values where tenant_id = ";

        let mut values: BTreeMap<Uuid, EnteredValues> = BTreeMap::new();
        for chunk in chunks(case_ids) {
            let rows: Vec<ValueRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                values
                    .entry(row.case_id)
                    .or_default()
                    .0
                    .insert(row.name, row.value);
            }
        }
        Ok(values)
    }
}

pub(crate) async fn save_entered_values(
    tx: &mut Tx,
    tenant: &Tenant,
    case_id: Uuid,
    values: &EnteredValues,
) -> Result<()> {
    const SAVE: &str = "
        insert into paper_values (tenant_id, case_id, name, value)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, case_id, name) do update set value = excluded.value";

    for (name, value) in &values.0 {
        execute!(&mut *tx, |c| sqlx::query(SAVE)
            .bind(tenant.as_str())
            .bind(case_id)
            .bind(name)
            .bind(value)
            .execute(&mut **c))?;
    }
    Ok(())
}

/// Deletes an entered value of a case, unless the clerk has entered another one since.
pub(crate) async fn forget_entered_value(
    tx: &mut Tx,
    tenant: &Tenant,
    case_id: Uuid,
    name: &str,
    value: &str,
) -> Result<()> {
    const DELETE: &str = "
        delete from paper_values
        where tenant_id = $1 and case_id = $2 and name = $3 and value = $4";

    execute!(&mut *tx, |c| sqlx::query(DELETE)
        .bind(tenant.as_str())
        .bind(case_id)
        .bind(name)
        .bind(value)
        .execute(&mut **c))?;
    Ok(())
}
