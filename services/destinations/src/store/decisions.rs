//! Records decisions of concurrent calls in one commit.

use std::collections::{BTreeMap, HashMap};

use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, Answers, GroupCommit, Instant, RecordColumns, Tx, build_query, chunks,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::batch::DecisionBatch;
use super::{NewDecision, cases};

/// A decision with its encoded facts and the export case that it is about.
struct NewDecisionRow<'a> {
    decision: &'a NewDecision,
    facts: &'a RecordColumns,
    case: Option<Uuid>,
}

/// Inserts the decisions of one group commit.
pub(crate) struct DecisionGroupCommit;

impl GroupCommit for DecisionGroupCommit {
    type Command = DecisionBatch;
    /// Time of each decision, in order.
    type Answer = Vec<OffsetDateTime>;
    type Error = storage::Error;

    fn weight(batch: &DecisionBatch) -> usize {
        batch.decisions.len()
    }

    async fn run(
        &self,
        tx: &mut Tx,
        batches: &[DecisionBatch],
    ) -> Answers<Vec<OffsetDateTime>, storage::Error> {
        let mut by_tenant: BTreeMap<&Tenant, Vec<NewDecisionRow<'_>>> = BTreeMap::new();
        for batch in batches {
            let tenant_decisions = by_tenant.entry(&batch.tenant).or_default();
            for (decision, facts) in batch.decisions.iter().zip(&batch.facts) {
                tenant_decisions.push(NewDecisionRow {
                    decision,
                    facts,
                    case: batch.case,
                });
            }
        }

        // Decisions that were recorded before, with their first times.
        let mut first_times: HashMap<(&Tenant, String), OffsetDateTime> = HashMap::new();
        for (tenant, decisions) in by_tenant {
            for chunk in chunks(&decisions) {
                let inserted = insert_decisions(tx, tenant, chunk).await?;
                if inserted < chunk.len() as u64 {
                    let instants = read_decision_times(tx, tenant, chunk).await?;
                    first_times.extend(instants.into_iter().map(|(id, at)| ((tenant, id), at.0)));
                }
            }
        }

        cases::save_latest_decision_of_each_case(tx, batches).await?;

        let mut answers = Vec::with_capacity(batches.len());
        for DecisionBatch {
            tenant, decisions, ..
        } in batches
        {
            let decided_at = |decision: &NewDecision| {
                first_times
                    .get(&(tenant, decision.id.clone()))
                    .copied()
                    .unwrap_or(decision.decided_at)
            };
            answers.push(Ok(decisions.iter().map(decided_at).collect()));
        }
        Ok(answers)
    }
}

/// Inserts the decisions that are not stored yet, and returns how many those were.
async fn insert_decisions(
    tx: &mut Tx,
    tenant: &Tenant,
    decisions: &[NewDecisionRow<'_>],
) -> Result<u64, storage::Error> {
    const INSERT: &str = "insert into decisions (tenant_id, id, market, digest, engine, facts, packed, answer_digest, decided_at, case_id) ";

    build_query!(&mut *tx, INSERT, |query| {
        query.push_values(
            decisions,
            |mut row,
             NewDecisionRow {
                 decision,
                 facts,
                 case,
             }| {
                row.push_bind(tenant.as_str())
                    .push_bind(decision.id.as_str())
                    .push_bind(decision.record.market.as_str())
                    .push_bind(decision.record.digest.as_str())
                    .push_bind(decision.record.engine.as_str())
                    .push_bind(&facts.text)
                    .push_bind(facts.packed.as_slice())
                    .push_bind(decision.answer_digest.as_str())
                    .push_bind(Instant(decision.decided_at))
                    .push_bind(*case);
            },
        );
        query.push(" on conflict (tenant_id, id) do nothing");
    })
}

/// The id of each of these decisions with the time at which it was first recorded.
async fn read_decision_times(
    tx: &mut Tx,
    tenant: &Tenant,
    decisions: &[NewDecisionRow<'_>],
) -> Result<Vec<(String, Instant)>, storage::Error> {
    build_query!(
        &mut *tx,
        "select id, decided_at from decisions where tenant_id = ",
        |query| {
            query.push_bind(tenant.as_str()).push(" and id in (");
            let ids = decisions.iter().map(|row| row.decision.id.as_str());
            storage::push_list(&mut query, ids);
        },
        |connection| query.build_query_as().fetch_all(&mut **connection).await
    )
}
