//! Group read: finds the latest answers for concurrent lookups with one statement.

use sqlx::types::{Json, JsonRawValue};
use tongguan_storage::{
    self as storage, Column, Database, Lookup, Parts, PushRows as _, build_query,
};
use tongguan_vocabulary::{Tenant, Vin};

use super::purges::vehicle_hash;
use crate::domain::history::Answer;

/// Finds the latest answer by tenant, vehicle and source.
pub(crate) struct LatestAnswers;

/// The latest answer, if there is one. Each caller decodes its own, so that a damaged row fails no other lookup.
#[derive(sqlx::FromRow)]
pub(crate) struct Row {
    place: i64,
    /// Number of the vehicle's latest purge.
    pub(super) purge: i64,
    answer: Option<Json<Box<JsonRawValue>>>,
    packed: Option<Vec<u8>>,
}

impl Row {
    pub(super) fn answer(&self) -> storage::Result<Option<Answer>> {
        if let Some(packed) = &self.packed {
            return Parts::of(packed)?.read(0);
        }
        let answer = self
            .answer
            .as_ref()
            .map(|text| serde_json::from_str(text.get()));
        let corrupt = |_| storage::Error::corrupt("answers.answer", "it is not an answer");
        answer.transpose().map_err(corrupt)
    }
}

impl Lookup for LatestAnswers {
    type Key = (Tenant, Vin, String);
    type Row = Row;

    async fn read(
        &self,
        database: &Database,
        keys: &[Self::Key],
    ) -> storage::Result<Vec<(usize, Row)>> {
        // One statement, so that no purge comes between the answer and the number.
        const SELECT: &str = "select k.column5 as place, a.answer, a.packed, \
                              (select coalesce(max(event), 0) from purges where vehicle = k.column4) as purge from (";
        const JOIN: &str = ") as k left join answers a on a.tenant_id = k.column1 and a.id = (select id from answers \
                            where tenant_id = k.column1 and vin = k.column2 and source = k.column3 order by fetched_at desc limit 1)";
        let (mut found, mut first) = (Vec::with_capacity(keys.len()), 0);
        for chunk in storage::chunks(keys) {
            let rows: Vec<Row> = build_query!(
                database,
                SELECT,
                |query| {
                    query.push_rows(vec![
                        Column::text(chunk.iter().map(|(tenant, ..)| tenant.as_str())),
                        Column::text(chunk.iter().map(|(_, vin, _)| vin.as_str())),
                        Column::text(chunk.iter().map(|(.., source)| source.as_str())),
                        Column::int(
                            chunk
                                .iter()
                                .map(|(tenant, vin, _)| vehicle_hash(tenant, vin)),
                        ),
                        Column::int((first..).take(chunk.len())),
                    ]);
                    query.push(JOIN);
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            first += chunk.len() as i64;
            found.extend(rows.into_iter().map(|row| (row.place as usize, row)));
        }
        Ok(found)
    }
}
