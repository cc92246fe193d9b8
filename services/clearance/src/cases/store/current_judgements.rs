//! SQL of current judgements. They have a table of their own, because an older replica would drop them from a case.

use std::collections::BTreeMap;

use sqlx::types::Json;
use time::Date;
use tongguan_storage::{self as storage, Result, build_query, chunks, execute, on, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use crate::cases::domain::current_judgement::CurrentJudgement;

impl CaseStore {
    /// The judgements of those cases that have one.
    pub(crate) async fn find_current_judgements(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, CurrentJudgement>> {
        const READ: &str = "select case_id, body from current_judgements where tenant_id = ";

        let mut judgements = BTreeMap::new();
        for chunk in chunks(ids) {
            let rows: Vec<(Uuid, Json<CurrentJudgement>)> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            judgements.extend(
                rows.into_iter()
                    .map(|(id, Json(judgement))| (id, judgement)),
            );
        }
        Ok(judgements)
    }

    pub(crate) async fn find_current_judgement(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<Option<CurrentJudgement>> {
        Ok(self
            .find_current_judgements(tenant, &[id])
            .await?
            .remove(&id))
    }

    /// Stores the judgement of a case. `None` deletes it, because the decision is current again.
    pub(crate) async fn save_current_judgement(
        &self,
        tenant: &Tenant,
        id: Uuid,
        judgement: Option<&CurrentJudgement>,
    ) -> Result<()> {
        const DELETE: &str = "delete from current_judgements where tenant_id = $1 and case_id = $2";
        const SAVE: &str = "
            insert into current_judgements (tenant_id, case_id, due_day, body)
            values ($1, $2, $3, $4)
            on conflict (tenant_id, case_id) do update set due_day = excluded.due_day, body = excluded.body";

        storage::transaction!(self.db, storage::Error, |tx| {
            match judgement {
                Some(judgement) => execute!(&mut *tx, |connection| sqlx::query(SAVE)
                    .bind(tenant.as_str())
                    .bind(id)
                    .bind(judgement.ship_by.map(|day| day.to_string()))
                    .bind(Json(judgement))
                    .execute(&mut **connection))?,
                None => execute!(&mut *tx, |connection| sqlx::query(DELETE)
                    .bind(tenant.as_str())
                    .bind(id)
                    .execute(&mut **connection))?,
            };
            Ok(())
        })
    }

    /// Asks the worker to judge the cars again whose last day to ship lies before `today`, once for each.
    pub(crate) async fn mark_cases_past_last_day(&self, today: Date) -> Result<()> {
        const FIND: &str = "select due_day from current_judgements where due_day < $1 limit 1";
        const MARK: &str = "
            update case_work
            set asked = asked + 1
            where (tenant_id, case_id) in (select tenant_id, case_id from current_judgements where due_day < $1)";
        const FORGET: &str = "update current_judgements set due_day = null where due_day < $1";

        let today = today.to_string();
        let due: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(FIND)
            .bind(&today)
            .fetch_optional(pool)
            .await)?;
        if due.is_none() {
            return Ok(());
        }

        storage::transaction!(self.db, storage::Error, |tx| {
            for statement in [MARK, FORGET] {
                execute!(&mut *tx, |connection| sqlx::query(statement)
                    .bind(&today)
                    .execute(&mut **connection))?;
            }
            Ok(())
        })
    }
}
