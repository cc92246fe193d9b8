//! Evaluates one batch of a matrix, every vehicle for every market, in its own task so that a stream can use all cores.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_api::destinations::v1 as pb;
use tonic::Status;

use super::costs::read_pricing;
use crate::error::Error;
use crate::service::Service;
use crate::wire;

/// Answers a batch, or returns the error that ends the stream.
pub(super) async fn evaluate_batch(
    service: Service,
    caller: Arc<Caller>,
    batch: Result<pb::EvaluateMatrixRequest, Status>,
) -> Result<pb::EvaluateMatrixResponse, Status> {
    let batch = batch?;
    let batch_number = batch.batch;
    let tasks = service.tasks.clone();

    let rows = tasks
        .run_to_completion(async move {
            if batch.short {
                evaluate_short_answers(&service, batch).await
            } else if batch.brief {
                evaluate_brief_rows(&service, batch).await
            } else {
                evaluate_full_verdicts(&service, &caller, batch).await
            }
        })
        .await?;

    Ok(pb::EvaluateMatrixResponse {
        batch: batch_number,
        rows,
    })
}

/// Number of vehicles evaluated together, so that their facts stay in the CPU cache while each pack runs over them.
const BLOCK_SIZE: usize = 16;

/// Answers a batch with only the outcome and the deciding rules of each vehicle and market. An invalid vehicle gets a row
/// with its error.
async fn evaluate_brief_rows(
    service: &Service,
    batch: pb::EvaluateMatrixRequest,
) -> Result<Vec<pb::MatrixRow>, Error> {
    let schedule = service.pack_schedule().await?;
    let packs = Service::select_packs(schedule.packs_in_force(), &batch.markets)?;

    let mut rows = Vec::with_capacity(batch.items.len());
    let mut items = batch.items.into_iter().map(wire::decode_vehicle).peekable();
    while items.peek().is_some() {
        // `block` lists every vehicle with `Ok(())` or its error. Only the valid ones are evaluated, and their answers
        // come back in the same order.
        let mut block = Vec::with_capacity(BLOCK_SIZE);
        let mut valid_facts = Vec::with_capacity(BLOCK_SIZE);
        for (key, facts) in items.by_ref().take(BLOCK_SIZE) {
            let validity = facts.map(|facts| valid_facts.push(facts));
            block.push((key, validity));
        }

        let mut answers = Service::evaluate_outcomes(&schedule, &packs, &valid_facts).into_iter();
        rows.extend(block.into_iter().map(|(key, validity)| match validity {
            Ok(()) => wire::encode_outcomes_only_row(key, answers.next().unwrap_or_default()),
            Err(invalid) => wire::encode_matrix_row(key, Err(invalid.into())),
        }));

        // Let other requests run between blocks.
        tokio::task::yield_now().await;
    }

    Ok(rows)
}

/// Short answers in codes, for lists of many cars.
async fn evaluate_short_answers(
    service: &Service,
    batch: pb::EvaluateMatrixRequest,
) -> Result<Vec<pb::MatrixRow>, Error> {
    let schedule = service.pack_schedule().await?;
    let packs = Service::select_packs(schedule.packs_in_force(), &batch.markets)?;
    let pricing = read_pricing("costs", batch.costs, "").await?;

    let mut rows = Vec::with_capacity(batch.items.len());
    for ((key, facts), options) in batch
        .items
        .into_iter()
        .map(|item| wire::decode_vehicle_for_short_answer(item, pricing.clone()))
    {
        rows.push(match facts {
            Ok(facts) => wire::encode_short_answer_row(
                key,
                service.short_answer_with_outcomes(&schedule, &packs, &facts, &options),
            ),
            Err(invalid) => wire::encode_matrix_row(key, Err(invalid.into())),
        });

        // Let other requests run between blocks.
        if rows.len().is_multiple_of(BLOCK_SIZE) {
            tokio::task::yield_now().await;
        }
    }

    Ok(rows)
}

/// Answers a batch with the full verdicts, and records them in one commit if the batch asks for it.
async fn evaluate_full_verdicts(
    service: &Service,
    caller: &Caller,
    batch: pb::EvaluateMatrixRequest,
) -> Result<Vec<pb::MatrixRow>, Error> {
    let schedule = service.pack_schedule().await?;
    let packs = Service::select_packs(schedule.packs_in_force(), &batch.markets)?;

    let mut answers = Vec::new();
    let mut items = Vec::with_capacity(batch.items.len());
    for (key, facts) in batch.items.into_iter().map(wire::decode_vehicle) {
        let validity = facts.map(|facts| {
            answers.extend(Service::evaluate_without_advice(&schedule, &packs, facts));
        });
        items.push((key, validity));
        tokio::task::yield_now().await;
    }

    let mut recorded = service
        .record_decisions(caller, answers, batch.record, None)
        .await?
        .into_iter();

    // Each valid vehicle has one answer per pack, in order.
    let rows = items.into_iter().map(|(key, validity)| match validity {
        Ok(()) => wire::encode_matrix_row(key, Ok(recorded.by_ref().take(packs.len()).collect())),
        Err(invalid) => wire::encode_matrix_row(key, Err(Error::Invalid(invalid))),
    });
    Ok(rows.collect())
}
