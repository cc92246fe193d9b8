//! Group commit: stores concurrent answers in one transaction.

use std::sync::Arc;

use tongguan_storage::{
    self as storage, Answers, GroupCommit, Instant, RecordColumns, Tx, build_query, chunks, outbox,
    push_list,
};
use tongguan_vocabulary::{Tenant, Vin};

use super::ANSWER_STREAM;
use super::purges::lock_purges_table;
use crate::domain::history::SourceResponse;

/// An answer to store.
pub(crate) struct NewAnswer {
    pub(super) tenant: Tenant,
    pub(super) vin: Vin,
    pub(super) answer: Arc<SourceResponse>,
    /// The answer as its columns hold it.
    pub(super) record: RecordColumns,
    /// Encrypted raw bytes of the answer.
    pub(super) raw: Vec<u8>,
    /// Hash of the vehicle, as in the table `purges`.
    pub(super) vehicle: i64,
    /// Number of the vehicle's latest purge before the request to the source began.
    pub(super) purge: i64,
    /// True if the followers of answers are told of it.
    pub(super) is_announced: bool,
}

impl NewAnswer {
    /// The event names only the answer, so that no VIN outlives a purge in the outbox.
    fn to_event(&self) -> outbox::Event {
        outbox::Event {
            id: self.answer.id,
            tenant: self.tenant.clone(),
            stream: ANSWER_STREAM,
            aggregate: self.answer.id.to_string(),
            kind: "RECORDS_FOUND".to_owned(),
            payload: serde_json::json!({}),
            at: self.answer.fetched_at,
        }
    }
}

/// Inserts the answers of one group commit.
pub(crate) struct AnswerBatchWriter;

impl GroupCommit for AnswerBatchWriter {
    type Command = NewAnswer;
    /// False if the answer is not stored, because its vehicle was purged meanwhile.
    type Answer = bool;
    type Error = storage::Error;

    async fn run(&self, tx: &mut Tx, answers: &[NewAnswer]) -> Answers<bool, storage::Error> {
        const INSERT: &str = "insert into answers (tenant_id, id, vin, source, consent, outcome, answer, packed, raw, fetched_at, content_id) ";

        let purged = check_purged_since_request(tx, answers).await?;
        let to_store: Vec<&NewAnswer> = answers
            .iter()
            .zip(&purged)
            .filter(|(_, purged)| !**purged)
            .map(|(new, _)| new)
            .collect();

        for chunk in chunks(&to_store) {
            build_query!(&mut *tx, INSERT, |query| {
                query.push_values(chunk, |mut row, new| {
                    row.push_bind(new.tenant.as_str())
                        .push_bind(new.answer.id)
                        .push_bind(new.vin.as_str())
                        .push_bind(new.answer.source.as_str())
                        .push_bind(new.answer.consent.as_str())
                        .push_bind(new.answer.outcome.as_str())
                        .push_bind(&new.record.text)
                        .push_bind(new.record.packed.as_slice())
                        .push_bind(new.raw.as_slice())
                        .push_bind(Instant(new.answer.fetched_at))
                        .push_bind(new.answer.content_id());
                });
                query.push(" on conflict (tenant_id, id) do nothing");
            })?;
        }

        let events: Vec<outbox::Event> = to_store
            .iter()
            .filter(|new| new.is_announced)
            .map(|new| new.to_event())
            .collect();
        outbox::append_all(tx, &events).await?;

        Ok(purged.into_iter().map(|purged| Ok(!purged)).collect())
    }
}

#[derive(sqlx::FromRow)]
struct PurgeRow {
    /// Hash of the vehicle.
    vehicle: i64,
    /// Empty for all consents.
    consent: String,
    /// Sequence number of the purge's event.
    event: i64,
}

impl PurgeRow {
    /// True if this purge covers the answer, and happened after the request for it began.
    fn invalidates_answer(&self, new_answer: &NewAnswer) -> bool {
        let consent_matches = self.consent.is_empty() || self.consent == new_answer.answer.consent;
        self.vehicle == new_answer.vehicle && consent_matches && self.event > new_answer.purge
    }
}

/// For each answer, true if its vehicle was purged since the request to its source began. Purges wait until `tx` ends.
async fn check_purged_since_request(
    tx: &mut Tx,
    answers: &[NewAnswer],
) -> Result<Vec<bool>, storage::Error> {
    const LOCK: &str = "select event from purges where vehicle = 0 for share";
    const READ: &str = "select vehicle, consent, event from purges where vehicle in (";

    // The row with vehicle 0 exists only to be locked: shared here, and exclusively by a purge.
    lock_purges_table(tx, LOCK).await?;
    let mut purged = Vec::with_capacity(answers.len());
    for chunk in chunks(answers) {
        let purges: Vec<PurgeRow> = build_query!(
            &mut *tx,
            READ,
            |query| {
                push_list(&mut query, chunk.iter().map(|new| new.vehicle));
            },
            |connection| query.build_query_as().fetch_all(&mut **connection).await
        )?;
        purged.extend(
            chunk
                .iter()
                .map(|new| purges.iter().any(|purge| purge.invalidates_answer(new))),
        );
    }
    Ok(purged)
}
