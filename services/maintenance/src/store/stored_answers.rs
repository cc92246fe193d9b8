//! Reads all that sources have ever answered about vehicles, and the events of new answers.

use std::collections::BTreeMap;

use sqlx::types::{Json, JsonRawValue};
use tongguan_storage::packed::decode_packed_or_json;
use tongguan_storage::{Result, build_query, chunks, losses, outbox, push_list};
use tongguan_vocabulary::{StreamPosition, Tenant, Vin};
use uuid::Uuid;

use super::{ANSWER_STREAM, Store};
use crate::domain::history::SourceResponse;

/// Events read at once.
const PAGE_SIZE: u32 = 256;

/// The answers about one vehicle: for each content id, the id of the newest answer that has it.
pub(crate) type AnswerIds = BTreeMap<String, Uuid>;

#[derive(sqlx::FromRow)]
struct ContentRow {
    id: Uuid,
    vin: String,
    content_id: Option<String>,
}

#[derive(sqlx::FromRow)]
struct AnswerRow {
    answer: Json<Box<JsonRawValue>>,
    packed: Option<Vec<u8>>,
}

impl Store {
    /// The answers about each of these vehicles, in order.
    pub(crate) async fn find_answer_ids(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<AnswerIds>> {
        const READ: &str = "select id, vin, content_id from answers where tenant_id = ";

        let mut by_vin: BTreeMap<String, AnswerIds> = BTreeMap::new();
        for chunk in chunks(vins) {
            let rows: Vec<ContentRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by vin, source, fetched_at");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let content_id = row.content_id.unwrap_or_else(|| row.id.to_string());
                by_vin
                    .entry(row.vin)
                    .or_default()
                    .insert(content_id, row.id);
            }
        }

        let ids_of = |vin: &Vin| by_vin.get(vin.as_str()).cloned().unwrap_or_default();
        Ok(vins.iter().map(ids_of).collect())
    }

    /// The answers with these ids, the oldest first.
    pub(crate) async fn read_answers(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<Vec<SourceResponse>> {
        const READ: &str = "select answer, packed from answers where tenant_id = ";

        let mut answers: Vec<SourceResponse> = Vec::with_capacity(ids.len());
        for chunk in chunks(ids) {
            let rows: Vec<AnswerRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let text = Some(row.answer.get());
                answers.extend(decode_packed_or_json(
                    "answers.answer",
                    row.packed.as_deref(),
                    text,
                )?);
            }
        }

        answers.sort_by_key(|answer| (answer.fetched_at, answer.id));
        Ok(answers)
    }

    /// The next events of new answers, each with its VIN. That is empty if the answer was erased.
    pub(crate) async fn read_answer_events(
        &self,
        tenant: &Tenant,
        after: StreamPosition,
    ) -> Result<Vec<(StreamPosition, String)>> {
        const READ: &str = "select id, vin from answers where tenant_id = ";

        let events =
            outbox::read_following(&self.db, tenant, ANSWER_STREAM, after, PAGE_SIZE).await?;

        let mut vins: BTreeMap<Uuid, String> = BTreeMap::new();
        for chunk in chunks(&events) {
            let rows: Vec<(Uuid, String)> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and id in (");
                    push_list(&mut query, chunk.iter().map(|event| event.id));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            vins.extend(rows);
        }

        Ok(events
            .iter()
            .map(|event| (event.position(), vins.remove(&event.id).unwrap_or_default()))
            .collect())
    }

    /// True if a loss of this service's data is not acknowledged.
    pub(crate) async fn has_lost_data(&self) -> Result<bool> {
        losses::has_any(&self.db).await
    }
}
