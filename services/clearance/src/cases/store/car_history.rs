//! Reads the records from which the history of a car is derived.

use std::collections::BTreeMap;

use serde::Deserialize;
use sqlx::types::Json;
use tongguan_storage::{Instant, Result, build_query, chunks, on, push_list};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::CaseStore;
use super::file_owners::realm_of;
use crate::domain::cases::Case;
use crate::domain::cases::border_record::{BorderRecord, CarComparison};
use crate::domain::cases::car_history::timeline::{NOTABLE_STEPS, OTHER_STEPS, RETURNED};
use crate::domain::cases::car_history::{CaseStep, CustomsDifference, CustomsReading, VinRecords};

/// Most cases that are read for one VIN. The oldest count, and a car with more goes to an authority.
const MAX_CASES: usize = 100;

#[derive(sqlx::FromRow)]
struct CaseKey {
    #[sqlx(try_from = "String")]
    tenant_id: Tenant,
    id: Uuid,
    #[sqlx(try_from = "String")]
    vin: Vin,
}

#[derive(sqlx::FromRow)]
struct CertificateRow {
    live: bool,
    body: Json<ComparedCertificate>,
}

/// The part of a stored certificate that follows its car; see `IssuedCertificate::inherit_differences`.
#[derive(Default, Deserialize)]
#[serde(default)]
struct ComparedCertificate {
    car: CarComparison,
    border: BorderRecord,
}

/// The open differences that an authority saw, and the values that officers read.
#[derive(Default)]
pub(crate) struct CustomsRecords {
    pub(crate) differences: Vec<CustomsDifference>,
    pub(crate) readings: Vec<CustomsReading>,
}

#[derive(sqlx::FromRow)]
struct StepRow {
    version: i64,
    kind: String,
    actor: String,
    reason: String,
    recorded_at: Instant,
}

impl CaseStore {
    /// The cases and settlements of these VINs. A case that the caller has among `known` is read only if another one needs it.
    pub(crate) async fn read_vin_records(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        known: &[&Case],
    ) -> Result<BTreeMap<Vin, VinRecords>> {
        const READ: &str =
            "select tenant_id, id, vin from cases where state <> 'DRAFT' and vin in (";

        let mut known_ids: BTreeMap<Vin, Vec<Uuid>> = BTreeMap::new();
        for case in known {
            known_ids.entry(case.vin).or_default().push(case.id);
        }

        let mut by_vin: BTreeMap<Vin, VinRecords> = BTreeMap::new();
        for settlement in self.list_settlements(tenant, vins).await? {
            let records = by_vin.entry(settlement.vin).or_default();
            records.settlements.push(settlement);
        }

        let mut by_tenant: BTreeMap<Tenant, Vec<Uuid>> = BTreeMap::new();
        let mut counts: BTreeMap<Vin, usize> = BTreeMap::new();
        for chunk in chunks(vins) {
            let keys: Vec<CaseKey> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by created_at");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            for key in keys {
                if realm_of(&key.tenant_id) != realm_of(tenant)
                    || known_ids.get(&key.vin).is_some_and(|ids| *ids == [key.id])
                {
                    continue;
                }
                let count = counts.entry(key.vin).or_default();
                *count += 1;
                if *count > MAX_CASES {
                    by_vin.entry(key.vin).or_default().has_more_cases = true;
                } else {
                    by_tenant.entry(key.tenant_id).or_default().push(key.id);
                }
            }
        }

        for (owner, ids) in by_tenant {
            for case in self.find_cases(&owner, &ids).await? {
                by_vin
                    .entry(case.vin)
                    .or_default()
                    .cases
                    .push((owner.clone(), case.into_history()));
            }
        }
        for records in by_vin.values_mut() {
            records
                .cases
                .sort_by_key(|(_, case)| (case.created_at, case.id));
        }
        Ok(by_vin)
    }

    /// Reads the differences and readings that customs recorded on the certificates of a case. A
    /// superseded certificate is skipped, because its successor has inherited them.
    pub(crate) async fn read_customs_records(&self, case: Uuid) -> Result<CustomsRecords> {
        const READ: &str = "
            select live, body
            from certificates
            where case_id = $1 and state not in ('PREPARED', 'DISCARDED', 'SUPERSEDED')";
        let rows: Vec<CertificateRow> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(case)
            .fetch_all(pool)
            .await)?;

        let mut records = CustomsRecords::default();
        for row in rows {
            let ComparedCertificate { car, border } = row.body.0;
            let difference = border.to_customs_difference(&car, case, row.live);
            records.differences.extend(difference);
            records
                .readings
                .extend(border.readings.into_iter().map(|reading| CustomsReading {
                    case,
                    event: reading.event,
                    values: reading.values,
                }));
        }
        Ok(records)
    }

    /// The events of a case that its car's timeline shows, oldest first.
    pub(crate) async fn list_case_steps(
        &self,
        tenant: &Tenant,
        case: Uuid,
    ) -> Result<Vec<CaseStep>> {
        const READ: &str =
            "select version, kind, actor, reason, recorded_at from case_events where tenant_id = ";
        let rows: Vec<StepRow> = build_query!(
            &self.db,
            READ,
            |query| {
                query
                    .push_bind(tenant.as_str())
                    .push(" and case_id = ")
                    .push_bind(case)
                    .push(" and kind in (");
                push_list(&mut query, NOTABLE_STEPS.into_iter().chain(OTHER_STEPS));
                query.push(" order by version");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut steps = Vec::with_capacity(rows.len());
        for row in rows {
            let version = row.version.unsigned_abs();
            steps.push(CaseStep {
                is_authoritys_return: row.kind == RETURNED
                    && self.is_authoritys_return(case, version).await?,
                case,
                version,
                kind: row.kind,
                actor: row.actor,
                reason: row.reason,
                at: row.recorded_at.0,
            });
        }
        Ok(steps)
    }

    /// Each change by an authority left an access, whose id is the case's id plus the number of the event.
    async fn is_authoritys_return(&self, case: Uuid, version: u64) -> Result<bool> {
        const FIND: &str = "
            select id
            from outbox
            where stream = 'authority_visits' and kind = 'BATCH_RETURNED' and id = $1 and aggregate = $2";
        let id = Uuid::from_u128(case.as_u128().wrapping_add(version.into()));
        let access: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(FIND)
            .bind(id)
            .bind(case.to_string())
            .fetch_optional(pool)
            .await)?;
        Ok(access.is_some())
    }
}
