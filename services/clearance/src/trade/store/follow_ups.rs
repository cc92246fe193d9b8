//! The work that follows a change of a sale. It is queued in the commit of that change, so it survives a crash.

use tongguan_storage::{
    self as storage, Result, Tx, build_query, chunks, execute, on, push_list, sqlx,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;

/// The kind of work that is queued.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FollowUpKind {
    /// The cars must leave their issued papers.
    SettlePapers,
    /// The cases must get their edited terms.
    ApplyTerms,
}

impl FollowUpKind {
    fn as_str(self) -> &'static str {
        match self {
            Self::SettlePapers => "papers",
            Self::ApplyTerms => "terms",
        }
    }
}

impl TryFrom<String> for FollowUpKind {
    type Error = &'static str;

    fn try_from(name: String) -> std::result::Result<Self, Self::Error> {
        [Self::SettlePapers, Self::ApplyTerms]
            .into_iter()
            .find(|kind| kind.as_str() == name)
            .ok_or("no follow-up has this name")
    }
}

/// The work that one call has queued.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct FollowUp {
    #[sqlx(try_from = "String")]
    pub(crate) tenant_id: Tenant,
    pub(crate) id: Uuid,
    #[sqlx(try_from = "String")]
    pub(crate) kind: FollowUpKind,
    pub(crate) actor: String,
}

impl FollowUp {
    pub(crate) async fn queue(&self, tx: &mut Tx, case_id: Uuid) -> Result<()> {
        const INSERT: &str = "
            insert into sale_follow_ups (tenant_id, id, case_id, kind, actor)
            values ($1, $2, $3, $4, $5)
            on conflict (id, case_id) do nothing";

        execute!(&mut *tx, |c| sqlx::query(INSERT)
            .bind(self.tenant_id.as_str())
            .bind(self.id)
            .bind(case_id)
            .bind(self.kind.as_str())
            .bind(&self.actor)
            .execute(&mut **c))?;
        Ok(())
    }
}

impl TradeStore {
    /// One page of the open follow-ups of all tenants, after an id.
    pub(crate) async fn list_follow_ups(&self, after: Uuid) -> Result<Vec<FollowUp>> {
        const READ: &str = "
            select distinct id, tenant_id, kind, actor
            from sale_follow_ups
            where id > $1
            order by id
            limit 200";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(after)
            .fetch_all(pool)
            .await)
    }

    pub(crate) async fn list_cases_to_follow_up(&self, follow_up: &FollowUp) -> Result<Vec<Uuid>> {
        const READ: &str = "select case_id from sale_follow_ups where tenant_id = $1 and id = $2";
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(follow_up.tenant_id.as_str())
            .bind(follow_up.id)
            .fetch_all(pool)
            .await)
    }

    pub(crate) async fn finish_follow_up(
        &self,
        follow_up: &FollowUp,
        case_ids: &[Uuid],
    ) -> Result<()> {
        const DELETE: &str = "delete from sale_follow_ups where tenant_id = ";

        storage::transaction!(self.db, storage::Error, |tx| {
            for chunk in chunks(case_ids) {
                build_query!(&mut *tx, DELETE, |query| {
                    query.push_bind(follow_up.tenant_id.as_str());
                    query
                        .push(" and id = ")
                        .push_bind(follow_up.id)
                        .push(" and case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                })?;
            }
            Ok(())
        })
    }
}
