//! The rows that belong to a case: its documents, its decision, and the outputs of its steps.
//!
//! A decision repeats much of the outputs that it follows from. So a decision and the outputs of the same
//! commit are one record, in one row of `case_steps`. The row has the number of the first step, and lists the kinds of all steps.
//! The decision is the first part of the record, and each output follows unchanged. `case_decisions` then only names that row.

use std::borrow::Cow;

use tongguan_storage::packed::pack;
use tongguan_storage::{
    self as storage, Column, Dictionary, PACKED_PLACEHOLDER, Parts, PushRows as _, RecordColumns,
    Result, Tx, build_query, chunks_for_bulk_insert, on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use super::case_keys::key_columns;
use super::case_write::CaseWrite;
use super::decision_body::serialise_decision;
use crate::domain::cases::journal::{JournalEntry, StepKind};

/// Stands between the kinds of a row with several steps.
const SEPARATOR: &str = " ";
/// The text of a decision that is stored with its steps.
const WITH_STEPS: &str = "\"in case_steps\"";

/// A row of `case_steps`.
struct StepRow<'a> {
    case: (&'a Tenant, Uuid),
    /// The note of the row's first step.
    note: &'a JournalEntry,
    kinds: Cow<'a, str>,
    packed: Vec<u8>,
}

/// A row of `case_decisions`.
struct DecisionRow<'a> {
    case: (&'a Tenant, Uuid),
    text: &'static str,
    packed: Option<Vec<u8>>,
    step: Option<i64>,
}

impl CaseStore {
    /// The stored output of a step in this round.
    pub(crate) async fn find_step_output(
        &self,
        tenant: &Tenant,
        id: Uuid,
        round: u32,
        kind: StepKind,
    ) -> Result<Option<String>> {
        const READ: &str = "
            select kind, output, packed
            from case_steps
            where tenant_id = $1
              and case_id = $2
              and round = $3
              and kind like '%' || $4 || '%'
              and outcome <> 'UNREACHABLE'
            order by number desc
            limit 1";

        #[derive(sqlx::FromRow)]
        struct OutputRow {
            /// The kinds of all steps in the row.
            kind: String,
            output: String,
            packed: Option<Vec<u8>>,
        }

        let row: Option<OutputRow> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(id)
            .bind(i64::from(round))
            .bind(kind.as_str())
            .fetch_optional(pool)
            .await)?;
        let Some(row) = row else {
            return Ok(None);
        };
        let Some(packed) = row.packed else {
            return Ok(Some(row.output));
        };

        // A row with several steps has the decision as part 0, and then one output for each kind that it lists.
        let part = if row.kind.contains(SEPARATOR) {
            1 + row
                .kind
                .split(SEPARATOR)
                .take_while(|earlier| *earlier != kind.as_str())
                .count()
        } else {
            0
        };
        Parts::unpack(&packed)?
            .text(part)?
            .map(str::to_owned)
            .ok_or_else(|| storage::Error::corrupt("case_steps.packed", "an output is missing"))
            .map(Some)
    }
}

/// Writes the documents and decisions that changed, and the outputs of new steps.
pub(super) async fn write_documents_steps_and_decisions(
    tx: &mut Tx,
    writes: &mut [CaseWrite<'_>],
) -> Result<()> {
    let mut texts = Vec::with_capacity(writes.len());
    for write in &mut *writes {
        let changed = write.tracked.decision_changed();
        texts.push(
            changed
                .then(|| serialise_decision(&mut write.tracked.case))
                .transpose()?,
        );
    }

    let mut steps = Vec::new();
    let mut decisions = Vec::new();
    for (write, decision) in writes.iter().zip(texts) {
        decisions.extend(encode_steps_and_decision(write, decision, &mut steps)?);
    }

    write_documents(tx, writes).await?;
    write_steps(tx, &steps).await?;
    write_decisions(tx, &decisions).await
}

/// Encodes a case's new step outputs as rows and appends them to `steps`. If `decision` holds a new decision as JSON, also
/// returns its row.
fn encode_steps_and_decision<'a>(
    write: &'a CaseWrite<'_>,
    decision: Option<String>,
    steps: &mut Vec<StepRow<'a>>,
) -> Result<Option<DecisionRow<'a>>> {
    let case = &write.tracked.case;
    let key = write.key();
    let entries_with_outputs = write.outputs.iter().filter_map(|(number, output)| {
        let note = case.steps.iter().rfind(|note| note.number == *number)?;
        Some((note, output.as_str()))
    });
    let (notes, outputs): (Vec<&JournalEntry>, Vec<&str>) = entries_with_outputs.unzip();

    let mut add_step_row = |note, kinds, record: &str| -> Result<()> {
        steps.push(StepRow {
            case: key,
            note,
            kinds,
            packed: pack(Dictionary::Decision, record.as_bytes())?,
        });
        Ok(())
    };

    if notes.len() > 1
        && let Some(decision) = &decision
    {
        let first_step = notes[0];
        let kinds: Vec<&str> = notes.iter().map(|note| note.kind.as_str()).collect();
        let parts = [&[decision.as_str()], &outputs[..]].concat();
        add_step_row(first_step, kinds.join(SEPARATOR).into(), &parts.join("\n"))?;
        return Ok(Some(DecisionRow {
            case: key,
            text: WITH_STEPS,
            packed: None,
            step: Some(first_step.number.into()),
        }));
    }

    for (note, output) in notes.into_iter().zip(outputs) {
        add_step_row(note, note.kind.as_str().into(), output)?;
    }

    let Some(decision) = decision else {
        return Ok(None);
    };
    Ok(Some(DecisionRow {
        case: key,
        text: PACKED_PLACEHOLDER,
        packed: Some(pack(Dictionary::Decision, decision.as_bytes())?),
        step: None,
    }))
}

/// Stores the list of documents of each case whose documents changed.
async fn write_documents(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<()> {
    const INSERT: &str = "insert into case_papers (tenant_id, case_id, body, packed) ";
    const ON_CONFLICT: &str = " on conflict (tenant_id, case_id) do update set body = excluded.body, packed = excluded.packed";

    let changed = writes
        .iter()
        .filter(|write| write.tracked.documents_changed());
    for chunk in chunks_for_bulk_insert(tx, &changed.collect::<Vec<_>>()) {
        let mut columns = key_columns(chunk.iter().map(|write| write.key()));
        let documents = chunk.iter().map(|write| &write.tracked.case.documents);
        columns.extend(RecordColumns::encode_many(Dictionary::Papers, documents)?);
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(columns).push(ON_CONFLICT);
        })?;
    }
    Ok(())
}

/// Inserts the outputs of new gathering steps, many per statement.
async fn write_steps(tx: &mut Tx, rows: &[StepRow<'_>]) -> Result<()> {
    const INSERT: &str = "
        insert into case_steps (tenant_id, case_id, number, round, kind, outcome, input_sha256, output, packed,
               output_sha256, recorded_at) ";

    // The two digests stay empty, because the journal in the case contains them.
    for chunk in chunks_for_bulk_insert(tx, rows) {
        let notes = || chunk.iter().map(|row| row.note);
        let mut columns = key_columns(chunk.iter().map(|row| row.case));
        columns.extend([
            Column::int(notes().map(|note| note.number.into())),
            Column::int(notes().map(|note| note.round.into())),
            Column::text(chunk.iter().map(|row| row.kinds.as_ref())),
            Column::text(notes().map(|note| note.outcome.as_str())),
            Column::text(notes().map(|_| "")),
            Column::text(notes().map(|_| PACKED_PLACEHOLDER)),
            Column::Bytes(chunk.iter().map(|row| row.packed.as_slice()).collect()),
            Column::text(notes().map(|_| "")),
            Column::at(notes().map(|note| note.at)),
        ]);
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(columns);
        })?;
    }
    Ok(())
}

async fn write_decisions(tx: &mut Tx, rows: &[DecisionRow<'_>]) -> Result<()> {
    const INSERT: &str = "insert into case_decisions (tenant_id, case_id, body, packed, step) ";
    const ON_CONFLICT: &str = " on conflict (tenant_id, case_id) do update set body = excluded.body, packed = excluded.packed, step = excluded.step";
    for chunk in chunks_for_bulk_insert(tx, rows) {
        let mut columns = key_columns(chunk.iter().map(|row| row.case));
        columns.extend([
            Column::Json(chunk.iter().map(|row| row.text.into()).collect()),
            Column::MaybeBytes(chunk.iter().map(|row| row.packed.clone()).collect()),
            Column::Int(chunk.iter().map(|row| row.step).collect()),
        ]);
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(columns).push(ON_CONFLICT);
        })?;
    }
    Ok(())
}
