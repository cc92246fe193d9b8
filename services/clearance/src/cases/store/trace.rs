//! Lets a case be followed in traces: each change is a span with the case's id, and the worker's spans link to the submission.

use tongguan_rpc::{link_span, recorded_traceparent};
use tongguan_storage::{Column, PushRows as _, Result, Tx, build_query, chunks_for_bulk_insert};
use tracing::{Span, info_span};

use super::case_keys::key_columns;
use super::case_write::CaseWrite;
use crate::domain::cases::State;

/// Adds a span for each written case, and stores those of submissions. Does nothing unless the current trace is recorded.
pub(super) async fn trace_changes(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<()> {
    const WITH: &str = "with v (tenant_id, case_id, traceparent) as (";
    const UPDATE: &str = ")
        update case_work
        set traceparent = v.traceparent
        from v
        where case_work.tenant_id = v.tenant_id and case_work.case_id = v.case_id";

    if recorded_traceparent(&Span::current()).is_none() {
        return Ok(());
    }

    let mut submissions = Vec::new();
    for write in writes {
        let case = &write.tracked.case;
        let span = info_span!("change case", tongguan.case_id = %case.id, tongguan.case_state = case.state.as_str());

        if let Some((claim, _)) = write.claim {
            link_span(&span, &claim.traceparent);
        } else if case.state == State::Submitted
            && let Some(traceparent) = recorded_traceparent(&span)
        {
            submissions.push((write.key(), traceparent));
        }
    }

    for chunk in chunks_for_bulk_insert(tx, &submissions) {
        let mut columns = key_columns(chunk.iter().map(|(key, _)| *key));
        columns.push(Column::text(
            chunk.iter().map(|(_, traceparent)| traceparent.as_str()),
        ));
        build_query!(&mut *tx, WITH, |query| {
            query.push_rows(columns).push(UPDATE);
        })?;
    }
    Ok(())
}
