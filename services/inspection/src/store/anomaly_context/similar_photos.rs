//! Finds photographs of other vehicles that may look like those of new reports.

use std::collections::HashMap;

use sqlx::{Encode, QueryBuilder, Type};
use tongguan_storage::{self as storage, Tx, build_query, chunks};
use tongguan_vocabulary::{Tenant, Vin};

use super::{MatchingReportRow, SUBQUERIES_PER_STATEMENT};
use crate::domain::anomaly::SimilarPhotoPair;
use crate::domain::picture::HashedPhoto;
use crate::store::evidence::parse_perceptual_hash;
use crate::store::{AskingTenant, push_comparable_tenants_condition};

/// Most candidates with a common band that are compared for one perceptual hash. A hash with more candidates identifies no
/// picture.
const MAX_CANDIDATES: i64 = 5_000;

/// A photograph, and the vehicle of its report.
type VehiclePhoto<'a> = (&'a HashedPhoto, Vin);

/// A stored photograph and the report that uses it.
#[derive(sqlx::FromRow)]
struct PhotoRow {
    sha256: String,
    #[sqlx(rename = "look")]
    perceptual_hash: Vec<u8>,
    #[sqlx(flatten)]
    report: MatchingReportRow,
}

/// Finds photographs of other vehicles, also in other tenants, whose perceptual hash equals that of one of `photos` in at
/// least one indexed band. The result is keyed by the SHA-256 and VIN of the new photograph.
pub(super) async fn find_similar_photos(
    tx: &mut Tx,
    tenant: &Tenant,
    photos: &[VehiclePhoto<'_>],
) -> storage::Result<HashMap<(String, Vin), Vec<SimilarPhotoPair>>> {
    let mut candidates: HashMap<_, Vec<_>> = HashMap::new();

    for chunk in photos.chunks(SUBQUERIES_PER_STATEMENT).flat_map(chunks) {
        let rows: Vec<PhotoRow> = build_query!(
            &mut *tx,
            "",
            |query| {
                push_similarity_subqueries(&mut query, tenant, chunk);
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;

        for row in rows {
            let (mine, vin) = chunk[row.report.subquery as usize];
            candidates
                .entry((mine.sha256.clone(), vin))
                .or_default()
                .push(SimilarPhotoPair {
                    mine: mine.clone(),
                    theirs: HashedPhoto {
                        perceptual_hash: parse_perceptual_hash(&row.perceptual_hash)?,
                        sha256: row.sha256,
                    },
                    other: row.report.decode(tenant)?,
                });
        }
    }

    Ok(candidates)
}

/// Adds one subquery for each perceptual hash, with its own limit, so that a very common hash does not hide the others.
fn push_similarity_subqueries<'t, D>(
    query: &mut QueryBuilder<D>,
    tenant: &'t Tenant,
    photos: &'t [VehiclePhoto],
) where
    D: sqlx::Database,
    &'t str: Encode<'t, D> + Type<D>,
    i32: Encode<'t, D> + Type<D>,
    i64: Encode<'t, D> + Type<D>,
{
    for (index, (photo, vin)) in photos.iter().enumerate() {
        query.push(if index == 0 { "" } else { " union all " });
        query.push(format!(
            "select * from (select distinct {index} as subquery, e.sha256, e.look, u.inspection_id as id, u.vin, u.tenant_id \
             from evidence_bands b \
             join evidence e on e.tenant_id = b.tenant_id and e.sha256 = b.sha256 \
             join evidence_uses u on u.tenant_id = b.tenant_id and u.sha256 = b.sha256 where ("
        ));

        let mut bands = query.separated(" or ");
        for (band, value) in photo.perceptual_hash.search_index_bands() {
            bands.push("(b.band = ");
            bands.push_bind_unseparated(band);
            bands.push_unseparated(" and b.value = ");
            bands.push_bind_unseparated(value);
            bands.push_unseparated(")");
        }

        query.push(") and ");
        push_comparable_tenants_condition(query, "b", AskingTenant::Bound(tenant));
        query
            .push(" and b.sha256 <> ")
            .push_bind(photo.sha256.as_str());
        query.push(" and u.vin <> ").push_bind(vin.as_str());
        query.push(" limit ").push_bind(MAX_CANDIDATES);
        query.push(format!(") as look_{index}"));
    }
}

#[cfg(test)]
mod tests {
    use tongguan_testkit::databases;

    use super::*;
    use crate::domain::picture::PerceptualHash;

    #[tokio::test]
    async fn similar_photo_search_on_sqlite_uses_the_hash_index() {
        let db = databases::sqlite(&crate::migrations()).await;
        let tenant: Tenant = "acme".parse().unwrap();
        let photograph = HashedPhoto {
            sha256: "ab".repeat(32),
            perceptual_hash: PerceptualHash::from_bytes(&[0; 13]).unwrap(),
        };
        let vin: Vin = "LSVWY4180KN246094".parse().unwrap();
        let photos = [(&photograph, vin)];

        let plan: Vec<(i64, i64, i64, String)> = build_query!(
            &db,
            "explain query plan ",
            |query| {
                push_similarity_subqueries(&mut query, &tenant, &photos);
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )
        .unwrap();

        let steps = |table: &str| {
            plan.iter()
                .map(|(.., step)| step.as_str())
                .filter(|step| step.starts_with(&format!("SEARCH {table} ")))
                .collect::<Vec<_>>()
        };

        let bands = steps("b");
        assert_eq!(bands.len(), 16, "{plan:?}");
        let by_band = "band=? AND value=?";
        assert!(bands.iter().all(|step| step.contains(by_band)), "{plan:?}");
        for table in ["e", "u"] {
            let [step] = steps(table)[..] else {
                panic!("{plan:?}");
            };
            assert!(step.contains("sha256=?"), "{plan:?}");
        }
    }
}
