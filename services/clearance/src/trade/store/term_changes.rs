//! Who changed a price, and what was changed while an application waited.

use time::OffsetDateTime;
use tongguan_storage::{Instant, Result, Tx, execute, on, sqlx};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;
use super::follow_ups::FollowUp;
use crate::domain::trade::entered::is_about_buyer;
use crate::domain::trade::warning::ChangedTerm;

/// One edit of a contract or a price.
pub(crate) struct TermsEdit {
    pub(crate) follow_up: FollowUp,
    pub(crate) at: OffsetDateTime,
}

/// A recorded change of one term.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct TermChange {
    pub(crate) name: String,
    pub(crate) old_value: String,
    pub(crate) new_value: String,
    pub(crate) actor: String,
    pub(crate) changed_at: Instant,
    /// True if the case was READY then, and has not been applied for since.
    pub(crate) is_during_application: bool,
}

impl TermChange {
    pub(crate) fn to_changed_term(&self) -> ChangedTerm {
        ChangedTerm {
            name: self.name.clone(),
            old: self.old_value.clone(),
            new: self.new_value.clone(),
        }
    }
}

impl TermsEdit {
    /// Records a change. It keeps no value about the buyer, so an erasure need not look here.
    pub(super) async fn record(
        &self,
        tx: &mut Tx,
        case_id: Uuid,
        change: &ChangedTerm,
    ) -> Result<()> {
        const INSERT: &str = "
            insert into term_changes (tenant_id, case_id, id, name, old_value, new_value, actor, changed_at, case_version)
            select tenant_id, id, $3, $4, $5, $6, $7, $8, version
            from cases
            where tenant_id = $1 and id = $2";

        let (old, new) = if is_about_buyer(&change.name) {
            ("", "")
        } else {
            (change.old.as_str(), change.new.as_str())
        };
        execute!(&mut *tx, |c| sqlx::query(INSERT)
            .bind(self.follow_up.tenant_id.as_str())
            .bind(case_id)
            .bind(self.follow_up.id)
            .bind(&change.name)
            .bind(old)
            .bind(new)
            .bind(&self.follow_up.actor)
            .bind(Instant(self.at))
            .execute(&mut **c))?;
        Ok(())
    }
}

impl TradeStore {
    /// The latest changes of a case, oldest first.
    pub(crate) async fn list_term_changes(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
    ) -> Result<Vec<TermChange>> {
        const READ: &str = "
            select t.name, t.old_value, t.new_value, t.actor, t.changed_at,
                   not exists (select 1 from case_events e
                               where e.tenant_id = t.tenant_id and e.case_id = t.case_id
                                 and (e.kind = 'BATCH_SUBMITTED' and e.version > t.case_version
                                      or e.version = t.case_version and e.state <> 'READY')) as is_during_application
            from term_changes t
            where t.tenant_id = $1 and t.case_id = $2
            order by t.id desc, t.name
            limit 100";

        let mut changes: Vec<TermChange> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(case_id)
            .fetch_all(pool)
            .await)?;
        changes.reverse();
        Ok(changes)
    }
}
