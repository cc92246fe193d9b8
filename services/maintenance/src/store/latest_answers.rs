//! Group read: finds the latest answers for concurrent lookups with one statement.

use sqlx::types::{Json, JsonRawValue};
use time::{Duration, OffsetDateTime};
use tongguan_storage::packed::decode_packed_or_json;
use tongguan_storage::{self as storage, Column, Database, Lookup, PushRows as _, build_query};
use tongguan_vocabulary::latest_credible_end;

use super::SourceAnswerKey;
use super::purges::vehicle_hash;
use crate::domain::history::SourceResponse;

/// Finds the latest answer by tenant, vehicle and source.
pub(crate) struct LatestAnswerBatchReader;

/// Which answer to find. One that was fetched after `now` bears the time of a wrong clock, and counts only if there is no other.
pub(crate) struct LatestAnswerRequest {
    pub(super) key: SourceAnswerKey,
    pub(super) now: OffsetDateTime,
}

/// The latest answer, if there is one. Each caller decodes its own, so that a damaged row fails no other lookup.
#[derive(sqlx::FromRow)]
pub(crate) struct LatestAnswerRow {
    /// Index of the key in the group read.
    key_index: i64,
    /// Number of the vehicle's latest purge.
    pub(super) purge: i64,
    answer: Option<Json<Box<JsonRawValue>>>,
    packed: Option<Vec<u8>>,
}

impl LatestAnswerRow {
    pub(super) fn decode_answer(&self) -> storage::Result<Option<SourceResponse>> {
        let text = self.answer.as_ref().map(|text| text.get());
        decode_packed_or_json("answers.answer", self.packed.as_deref(), text)
    }
}

impl Lookup for LatestAnswerBatchReader {
    type Key = LatestAnswerRequest;
    type Row = LatestAnswerRow;

    async fn read(
        &self,
        database: &Database,
        requests: &[LatestAnswerRequest],
    ) -> storage::Result<Vec<(usize, LatestAnswerRow)>> {
        // One statement, so that no purge comes between the answer and the number.
        const WITH_KEYS: &str =
            "with k (tenant_id, vin, source, vehicle, key_index, latest_time) as (";
        const SELECT: &str = ")
            select k.key_index, a.answer, a.packed,
                (select coalesce(max(p.event), 0) from purges p where p.vehicle = k.vehicle) as purge
            from k
            left join answers a on a.tenant_id = k.tenant_id and a.id = coalesce((
                select latest.id
                from answers latest
                where latest.tenant_id = k.tenant_id and latest.vin = k.vin and latest.source = k.source
                  and latest.fetched_at <= k.latest_time
                order by latest.fetched_at desc
                limit 1
            ), (
                select latest.id
                from answers latest
                where latest.tenant_id = k.tenant_id and latest.vin = k.vin and latest.source = k.source
                order by latest.fetched_at desc
                limit 1
            ))";

        let mut indexed_rows = Vec::with_capacity(requests.len());
        let mut first_index = 0;
        for chunk in storage::chunks(requests) {
            let keys = || chunk.iter().map(|request| &request.key);
            let rows: Vec<LatestAnswerRow> = build_query!(
                database,
                WITH_KEYS,
                |query| {
                    query.push_rows(vec![
                        Column::text(keys().map(|key| key.tenant.as_str())),
                        Column::text(keys().map(|key| key.vin.as_str())),
                        Column::text(keys().map(|key| key.source.as_str())),
                        Column::int(keys().map(|key| vehicle_hash(&key.tenant, &key.vin))),
                        Column::int((first_index..).take(chunk.len())),
                        Column::at(
                            chunk
                                .iter()
                                .map(|request| latest_credible_end(request.now, Duration::ZERO)),
                        ),
                    ]);
                    query.push(SELECT);
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;

            first_index += chunk.len() as i64;
            indexed_rows.extend(rows.into_iter().map(|row| (row.key_index as usize, row)));
        }
        Ok(indexed_rows)
    }
}
