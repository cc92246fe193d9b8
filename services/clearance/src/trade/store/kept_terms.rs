//! The terms of sale that licensed cars keep.

use std::collections::BTreeMap;

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, Result, Tx, build_query, chunks, execute, locking, on, push_list,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::TradeStore;
use crate::domain::cases::text::normalise_text;
use crate::domain::trade::kept_terms::KeptTerms;

impl TradeStore {
    pub(crate) async fn save_kept_terms(
        &self,
        tenant: &Tenant,
        by_case: &BTreeMap<Uuid, KeptTerms>,
    ) -> Result<()> {
        if by_case.is_empty() {
            return Ok(());
        }
        storage::transaction!(self.db, storage::Error, |tx| {
            write_kept_terms(tx, tenant, by_case).await
        })
    }

    /// The kept terms by case. Cases whose terms were never edited are left out.
    pub(crate) async fn find_kept_terms(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, KeptTerms>> {
        const READ: &str = "select case_id, body from kept_terms where tenant_id = ";

        let mut by_case = BTreeMap::new();
        for chunk in chunks(case_ids) {
            let rows: Vec<(Uuid, Json<KeptTerms>)> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            by_case.extend(rows.into_iter().map(|(id, Json(kept))| (id, kept)));
        }
        Ok(by_case)
    }
}

/// Reads the kept terms of a case that the transaction has locked.
pub(crate) async fn read_kept_terms(
    tx: &mut Tx,
    tenant: &Tenant,
    case_id: Uuid,
) -> Result<Option<KeptTerms>> {
    let read = locking!(
        tx,
        "select body from kept_terms where tenant_id = $1 and case_id = $2"
    );
    let stored: Option<Json<KeptTerms>> = on!(&mut *tx, |c| sqlx::query_scalar(read)
        .bind(tenant.as_str())
        .bind(case_id)
        .fetch_optional(&mut **c)
        .await)?;
    Ok(stored.map(|kept| kept.0))
}

pub(super) async fn delete_kept_terms(tx: &mut Tx, tenant: &Tenant, case_id: Uuid) -> Result<()> {
    const DELETE: &str = "delete from kept_terms where tenant_id = $1 and case_id = $2";

    execute!(&mut *tx, |c| sqlx::query(DELETE)
        .bind(tenant.as_str())
        .bind(case_id)
        .execute(&mut **c))?;
    Ok(())
}

pub(crate) async fn write_kept_terms(
    tx: &mut Tx,
    tenant: &Tenant,
    by_case: &BTreeMap<Uuid, KeptTerms>,
) -> Result<()> {
    const SAVE: &str = "
        insert into kept_terms (tenant_id, case_id, search_text, body)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, case_id) do update set search_text = excluded.search_text, body = excluded.body
        where (kept_terms.body ->> 'round') <> (excluded.body ->> 'round')
           or coalesce(cast(kept_terms.body ->> 'revision' as bigint), 0) <= cast(excluded.body ->> 'revision' as bigint)";

    for (case_id, kept) in by_case {
        execute!(&mut *tx, |c| sqlx::query(SAVE)
            .bind(tenant.as_str())
            .bind(*case_id)
            .bind(normalise_text(kept.buyer_name()))
            .bind(Json(kept))
            .execute(&mut **c))?;
    }
    Ok(())
}
