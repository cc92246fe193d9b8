//! Encrypts stored raw answers again after a key rotation.

use tongguan_storage::seal::Sealer;
use tongguan_storage::{self as storage, execute, on, transaction};
use uuid::Uuid;

use super::Store;

#[derive(sqlx::FromRow)]
struct RawAnswerRow {
    tenant_id: String,
    id: Uuid,
    raw: Vec<u8>,
}

impl Store {
    /// Encrypts each raw answer under the current key. Returns the number of changed answers, and of answers that cannot be
    /// decrypted; those stay unchanged.
    pub(crate) async fn reencrypt_raw_answers(
        &self,
        sealer: &Sealer,
    ) -> Result<(u64, u64), storage::Error> {
        const NEXT_PAGE: &str = "
            select tenant_id, id, raw
            from answers
            where raw is not null and (tenant_id, id) > ($1, $2)
            order by tenant_id, id
            limit 200";

        let mut last_tenant = String::new();
        let mut last_id = Uuid::nil();
        let mut changed = 0;
        let mut failed = 0;
        loop {
            let rows: Vec<RawAnswerRow> = on!(&self.db, |pool| sqlx::query_as(NEXT_PAGE)
                .bind(&last_tenant)
                .bind(last_id)
                .fetch_all(pool)
                .await)?;
            let Some(last) = rows.last() else {
                return Ok((changed, failed));
            };
            last_tenant.clone_from(&last.tenant_id);
            last_id = last.id;

            let mut resealed = Vec::new();
            for row in rows {
                match sealer.reseal(&format!("{}/{}", row.tenant_id, row.id), &row.raw) {
                    Ok(Some(raw)) => resealed.push(RawAnswerRow { raw, ..row }),
                    Ok(None) => {}
                    Err(_) => failed += 1,
                }
            }
            changed += self.replace_raw_answers(&resealed).await?;
        }
    }

    /// Returns the number of changed rows. Raw bytes that were erased meanwhile stay erased.
    async fn replace_raw_answers(&self, rows: &[RawAnswerRow]) -> Result<u64, storage::Error> {
        const SQL: &str =
            "update answers set raw = $3 where tenant_id = $1 and id = $2 and raw is not null";

        transaction!(self.db, storage::Error, |tx| {
            let mut changed = 0;
            for row in rows {
                changed += execute!(&mut *tx, |connection| sqlx::query(SQL)
                    .bind(&row.tenant_id)
                    .bind(row.id)
                    .bind(&row.raw)
                    .execute(&mut **connection))?;
            }
            Ok(changed)
        })
    }
}

/// False if there are raw answers, and these keys do not open the one that was stored last.
pub async fn can_decrypt_raw_answers(
    database: &storage::Database,
    sealer: &Sealer,
) -> Result<bool, storage::Error> {
    const NEWEST: &str = "
        select tenant_id, id, raw
        from answers
        where raw is not null
        order by fetched_at desc
        limit 1";

    let row: Option<RawAnswerRow> = on!(database, |pool| sqlx::query_as(NEWEST)
        .fetch_optional(pool)
        .await)?;
    Ok(row.is_none_or(|row| {
        sealer
            .open(&format!("{}/{}", row.tenant_id, row.id), &row.raw)
            .is_ok()
    }))
}
