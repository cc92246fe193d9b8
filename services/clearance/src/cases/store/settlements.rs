//! The settlements of cars' entries, and the reopenings that took settlements back.

use std::collections::BTreeSet;

use tongguan_storage::{Result, Tx, build_query, chunks, execute, push_list};
use tongguan_vocabulary::evidence::FindingKind;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::CaseStore;
use super::file_owners::realm_of;
use crate::domain::cases::car_history::{Reopening, Settlement};

#[derive(sqlx::FromRow)]
struct SettlementRow {
    #[sqlx(try_from = "String")]
    vin: Vin,
    realm: String,
    entry: String,
    finding: String,
}

#[derive(sqlx::FromRow)]
struct ReopeningRow {
    #[sqlx(try_from = "String")]
    vin: Vin,
    realm: String,
    entry: String,
    id: Uuid,
    waived_blocker: Option<String>,
}

/// An authority's row holds for all tenants, and a company's for its own.
fn choose_realm(tenant: &Tenant, by_authority: bool) -> &str {
    if by_authority {
        realm_of(tenant)
    } else {
        tenant.as_str()
    }
}

fn holds_for(tenant: &Tenant, realm: &str) -> bool {
    realm == realm_of(tenant) || realm == tenant.as_str()
}

impl CaseStore {
    async fn read_settlement_rows(&self, vins: &[Vin]) -> Result<Vec<SettlementRow>> {
        const READ: &str = "select vin, realm, entry, finding from settlements where vin in (";

        let mut rows = Vec::new();
        for chunk in chunks(vins) {
            let found: Vec<SettlementRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            rows.extend(found);
        }
        Ok(rows)
    }

    /// The ids of these cars' settled entries, for entries whose id names their case.
    pub(crate) async fn list_settled_entries(&self, vins: &[Vin]) -> Result<BTreeSet<String>> {
        let rows = self.read_settlement_rows(vins).await?;
        Ok(rows.into_iter().map(|row| row.entry).collect())
    }

    pub(crate) async fn list_settlements(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<Settlement>> {
        let rows = self.read_settlement_rows(vins).await?;
        Ok(rows
            .into_iter()
            .filter(|row| holds_for(tenant, &row.realm))
            .map(|row| Settlement {
                vin: row.vin,
                entry: row.entry,
                finding: (!row.finding.is_empty()).then(|| FindingKind::from_code(&row.finding)),
                by_authority: row.realm.is_empty(),
            })
            .collect())
    }

    pub(crate) async fn list_reopenings(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<Reopening>> {
        const READ: &str = "
            select vin, realm, entry, id, waived_blocker
            from reopened_settlements
            where vin in (";

        let mut rows = Vec::new();
        for chunk in chunks(vins) {
            let found: Vec<ReopeningRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            rows.extend(found);
        }

        Ok(rows
            .into_iter()
            .filter(|row| holds_for(tenant, &row.realm))
            .map(|row| Reopening {
                id: row.id,
                vin: row.vin,
                entry: row.entry,
                waived_blocker: row.waived_blocker,
                by_authority: row.realm.is_empty(),
            })
            .collect())
    }
}

/// Stores a settlement, which ends an earlier reopening of its entry.
pub(crate) async fn insert_settlement(
    tx: &mut Tx,
    tenant: &Tenant,
    settlement: &Settlement,
) -> Result<()> {
    const INSERT: &str = "
        insert into settlements (vin, realm, entry, finding)
        values ($1, $2, $3, $4)
        on conflict (vin, realm, entry) do nothing";
    const END_REOPENING: &str =
        "delete from reopened_settlements where vin = $1 and realm = $2 and entry = $3";

    let realm = choose_realm(tenant, settlement.by_authority);
    execute!(&mut *tx, |connection| sqlx::query(INSERT)
        .bind(settlement.vin.as_str())
        .bind(realm)
        .bind(&settlement.entry)
        .bind(settlement.finding.map_or("", FindingKind::as_str))
        .execute(&mut **connection))?;
    execute!(&mut *tx, |connection| sqlx::query(END_REOPENING)
        .bind(settlement.vin.as_str())
        .bind(realm)
        .bind(&settlement.entry)
        .execute(&mut **connection))?;
    Ok(())
}

/// Replaces settlements by their reopening. An older replica then no longer finds them either.
pub(crate) async fn reopen_settlements(
    tx: &mut Tx,
    tenant: &Tenant,
    reopening: &Reopening,
    settlements: &[Settlement],
) -> Result<()> {
    const DELETE: &str = "delete from settlements where vin = $1 and realm = $2 and entry = $3";
    const INSERT: &str = "
        insert into reopened_settlements (vin, realm, entry, id, waived_blocker)
        values ($1, $2, $3, $4, $5)
        on conflict (vin, realm, entry) do update set id = excluded.id";

    for settlement in settlements {
        execute!(&mut *tx, |connection| sqlx::query(DELETE)
            .bind(settlement.vin.as_str())
            .bind(choose_realm(tenant, settlement.by_authority))
            .bind(&settlement.entry)
            .execute(&mut **connection))?;
    }

    let settled_under = settlements.iter().map(|settlement| settlement.vin);
    for vin in settled_under.chain([reopening.vin]) {
        execute!(&mut *tx, |connection| sqlx::query(INSERT)
            .bind(vin.as_str())
            .bind(choose_realm(tenant, reopening.by_authority))
            .bind(&reopening.entry)
            .bind(reopening.id)
            .bind(reopening.waived_blocker.as_deref())
            .execute(&mut **connection))?;
    }
    Ok(())
}
