//! SQL of current judgements. They have a table of their own, because an older replica would drop them from a case.

use std::collections::BTreeMap;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Result, build_query, chunks, execute, on, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use crate::domain::cases::current_judgement::CurrentJudgement;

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
    ///
    /// A suspension ends by itself when a wrong clock is corrected, but a reopened case stays so. READY cases therefore follow the
    /// trusted time.
    pub(crate) async fn mark_cases_past_last_day(&self, now: OffsetDateTime) -> Result<()> {
        macro_rules! select_due {
            () => {
                "select j.tenant_id, j.case_id
                from current_judgements j
                where j.due_day < $1
                  and (j.due_day < $2 or (select c.state from cases c where c.tenant_id = j.tenant_id and c.id = j.case_id) <> 'READY')"
            };
        }
        const FIND: &str = concat!(select_due!(), " limit 1");
        const MARK: &str = concat!(
            "update case_work set asked = asked + 1 where (tenant_id, case_id) in (",
            select_due!(),
            ")"
        );
        const FORGET: &str = concat!(
            "update current_judgements set due_day = null where (tenant_id, case_id) in (",
            select_due!(),
            ")"
        );

        let trusted_time = self.guard_time(now).await?.trusted;
        let [today, trusted_day] =
            [now, trusted_time].map(|time| tongguan_vocabulary::day_in_china(time).to_string());
        let due_tenant: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(FIND)
            .bind(&today)
            .bind(&trusted_day)
            .fetch_optional(pool)
            .await)?;
        if due_tenant.is_none() {
            return Ok(());
        }

        storage::transaction!(self.db, storage::Error, |tx| {
            for statement in [MARK, FORGET] {
                execute!(&mut *tx, |connection| sqlx::query(statement)
                    .bind(&today)
                    .bind(&trusted_day)
                    .execute(&mut **connection))?;
            }
            Ok(())
        })
    }
}
