//! The copies of the mandates that clearance keeps.

use sqlx::types::Json;
use tongguan_storage::{self as storage, build_query, chunks, execute, push_list, transaction};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Store;
use crate::domain::MandateTerms;

/// The mandates of one case, in one revision.
pub(crate) struct CaseMandate {
    pub(crate) vin: Vin,
    pub(crate) case_id: Uuid,
    pub(crate) revision: u32,
    pub(crate) terms: MandateTerms,
}

#[derive(sqlx::FromRow)]
struct MandateRow {
    #[sqlx(try_from = "String")]
    vin: Vin,
    terms: Json<MandateTerms>,
}

impl Store {
    /// Stores the mandates of a case, unless a later revision arrived first.
    pub(crate) async fn save_mandate(
        &self,
        tenant: &Tenant,
        mandate: &CaseMandate,
    ) -> Result<(), storage::Error> {
        const SAVE: &str = "\
            insert into mandates (tenant_id, vin, case_id, revision, terms) \
            values ($1, $2, $3, $4, $5) \
            on conflict (tenant_id, vin, case_id) do update set revision = excluded.revision, terms = excluded.terms \
            where mandates.revision <= excluded.revision";

        transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(SAVE)
                .bind(tenant.as_str())
                .bind(mandate.vin.as_str())
                .bind(mandate.case_id)
                .bind(i64::from(mandate.revision))
                .bind(Json(&mandate.terms))
                .execute(&mut **connection))?;
            Ok(())
        })
    }

    /// The mandates of all cases of these vehicles; for each vehicle, the oldest case first.
    pub(crate) async fn find_mandates(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<(Vin, MandateTerms)>, storage::Error> {
        let mut mandates = Vec::new();
        for chunk in chunks(vins) {
            let rows: Vec<MandateRow> = build_query!(
                &self.db,
                "select vin, terms from mandates where tenant_id = ",
                |query| {
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by case_id");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            mandates.extend(rows.into_iter().map(|row| (row.vin, row.terms.0)));
        }
        Ok(mandates)
    }
}
