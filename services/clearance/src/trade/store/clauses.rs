//! The clauses of companies and contracts.

use sqlx::types::Json;
use tongguan_storage::{Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;
use crate::domain::trade::clauses::Clauses;

const READ: &str = "select body from contract_clauses where tenant_id = $1 and owner = $2";

/// The record to which clauses belong.
#[derive(Clone, Copy)]
pub(crate) enum ClauseOwner<'a> {
    /// A company, by its credit code.
    Company(&'a str),
    Contract(Uuid),
}

impl ClauseOwner<'_> {
    fn to_key(self) -> String {
        match self {
            Self::Company(code) => code.to_owned(),
            Self::Contract(id) => id.to_string(),
        }
    }
}

impl TradeStore {
    pub(crate) async fn find_clauses(
        &self,
        tenant: &Tenant,
        owner: ClauseOwner<'_>,
    ) -> Result<Option<Clauses>> {
        let clauses: Option<Json<Clauses>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(owner.to_key())
            .fetch_optional(pool)
            .await)?;
        Ok(clauses.map(|clauses| clauses.0))
    }
}

pub(super) async fn read_clauses(
    tx: &mut Tx,
    tenant: &Tenant,
    owner: ClauseOwner<'_>,
) -> Result<Option<Clauses>> {
    let clauses: Option<Json<Clauses>> = on!(&mut *tx, |c| sqlx::query_scalar(READ)
        .bind(tenant.as_str())
        .bind(owner.to_key())
        .fetch_optional(&mut **c)
        .await)?;
    Ok(clauses.map(|clauses| clauses.0))
}

/// Replaces the stored clauses, or removes them for empty ones. `None` keeps them.
pub(super) async fn write_clauses(
    tx: &mut Tx,
    tenant: &Tenant,
    owner: ClauseOwner<'_>,
    stated: Option<&Clauses>,
) -> Result<()> {
    const SAVE: &str = "
        insert into contract_clauses (tenant_id, owner, body)
        values ($1, $2, $3)
        on conflict (tenant_id, owner) do update set body = excluded.body";
    const DELETE: &str = "delete from contract_clauses where tenant_id = $1 and owner = $2";

    let Some(stated) = stated else {
        return Ok(());
    };
    if let Some(clauses) = stated.unless_empty() {
        execute!(&mut *tx, |c| sqlx::query(SAVE)
            .bind(tenant.as_str())
            .bind(owner.to_key())
            .bind(Json(clauses))
            .execute(&mut **c))?;
    } else {
        execute!(&mut *tx, |c| sqlx::query(DELETE)
            .bind(tenant.as_str())
            .bind(owner.to_key())
            .execute(&mut **c))?;
    }
    Ok(())
}

/// Gives a contract its company's clauses, unless it has its own. Later edits of the company's then
/// leave it as it was agreed.
pub(crate) async fn copy_clauses_to_contract(
    tx: &mut Tx,
    tenant: &Tenant,
    exporter: &str,
    contract: Uuid,
) -> Result<()> {
    const COPY: &str = "
        insert into contract_clauses (tenant_id, owner, body)
        select tenant_id, $3, body
        from contract_clauses
        where tenant_id = $1 and owner = $2
        on conflict (tenant_id, owner) do nothing";

    execute!(&mut *tx, |c| sqlx::query(COPY)
        .bind(tenant.as_str())
        .bind(exporter)
        .bind(ClauseOwner::Contract(contract).to_key())
        .execute(&mut **c))?;
    Ok(())
}

/// Moves a company's clauses to its corrected credit code.
pub(super) async fn move_clauses(
    tx: &mut Tx,
    tenant: &Tenant,
    old_code: &str,
    new_code: &str,
) -> Result<()> {
    const MOVE: &str = "update contract_clauses set owner = $3 where tenant_id = $1 and owner = $2";

    execute!(&mut *tx, |c| sqlx::query(MOVE)
        .bind(tenant.as_str())
        .bind(old_code)
        .bind(new_code)
        .execute(&mut **c))?;
    Ok(())
}
