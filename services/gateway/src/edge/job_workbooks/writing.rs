//! Writes the rows of a job as a workbook, on blocking threads. A long one goes through temporary files.

use std::io::{Read, Seek, SeekFrom};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{TryStreamExt, stream};
use http_body::Frame;
use http_body_util::{BodyStream, StreamBody};
use tokio::sync::SemaphorePermit;
use tongguan_answer::PriceView;
use tongguan_answer::words::find_fact_label;
use tongguan_api::gateway::v1 as pb;
use tongguan_language::{Language, text};
use tongguan_results::{AnsweredCar, AnswersWorkbook, XlsxError, find_memory_limit};
use tongguan_rpc::{Body, run_blocking};
use tonic::{Status, Streaming};

const ROWS_PER_STEP: usize = 32;
const CHUNK_BYTES: u64 = 256 * 1024;

pub(super) struct WorkbookFile {
    /// `None` while the file is still being written.
    pub(super) length: Option<u64>,
    pub(super) body: Body,
}

/// The `permit` is held until the file is written, even if the caller leaves before that.
pub(super) async fn write_workbook(
    rows: Streaming<pb::ReadinessRow>,
    mut list: pb::CarList,
    language: Language,
    price_view: Option<PriceView>,
    permit: SemaphorePermit<'static>,
) -> Result<WorkbookFile, Status> {
    let mut workbook = run_writing_step(move || {
        Ok(AnswersWorkbook::new(
            language,
            price_view,
            find_memory_limit(),
        ))
    })
    .await?;

    let mut steps = rows.try_chunks(ROWS_PER_STEP);
    while let Some(mut rows) = steps.try_next().await.map_err(|failure| failure.1)? {
        for readiness in rows.iter_mut().filter_map(|row| row.readiness.as_mut()) {
            list.notes.append(&mut readiness.cost_warnings);
        }
        workbook = run_writing_step(move || {
            for row in rows {
                workbook.add(result_row_to_workbook_row(row, language))?;
            }
            Ok(workbook)
        })
        .await?;
    }

    run_writing_step(move || {
        let _permit = permit;
        let mut file = workbook.write_temporary_file(&list.headings, &list.notes)?;
        let length = file.seek(SeekFrom::End(0))?;
        file.rewind()?;
        Ok(WorkbookFile {
            length: Some(length),
            body: stream_file(file),
        })
    })
    .await
}

/// Waits for the file, or else returns a body that waits for it. An error then breaks that body off.
pub(super) async fn wait_or_defer(
    mut writing: BoxFuture<'static, Result<WorkbookFile, Status>>,
    timeout: Duration,
) -> Result<WorkbookFile, Status> {
    if let Ok(written) = tokio::time::timeout(timeout, &mut writing).await {
        return written;
    }

    let frames = stream::once(writing)
        .map_ok(|file| BodyStream::new(file.body))
        .try_flatten();
    Ok(WorkbookFile {
        length: None,
        body: Body::new(StreamBody::new(frames)),
    })
}

fn stream_file(file: impl Read + Send + 'static) -> Body {
    let frames = stream::try_unfold(file, |mut file| {
        run_writing_step(move || {
            let mut chunk = Vec::new();
            let length = file.by_ref().take(CHUNK_BYTES).read_to_end(&mut chunk)?;
            Ok((length > 0).then(|| (Frame::data(Bytes::from(chunk)), file)))
        })
    });
    Body::new(StreamBody::new(frames))
}

async fn run_writing_step<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, XlsxError> + Send + 'static,
) -> Result<T, Status> {
    run_blocking(work).await.map_err(|error| {
        tracing::error!(%error, "a workbook cannot be written; check the room in TMPDIR");
        Status::internal(format!(
            "the workbook cannot be written: {error}; fetch it in parts"
        ))
    })
}

/// Converts a result of a job to a row of the workbook. A refused car gets the faults of its cells, or else the text of the
/// error.
fn result_row_to_workbook_row(row: pb::ReadinessRow, language: Language) -> AnsweredCar {
    let readiness = row.readiness.unwrap_or_default();
    let mut source = row.source.unwrap_or_else(|| pb::ListRow {
        line: row.row as u32 + 1,
        ..pb::ListRow::default()
    });

    for contradiction in &readiness.contradictions {
        source.notes.push(text!(
            language,
            "gateway-job-contradiction",
            fact = find_fact_label(&contradiction.fact, language).unwrap_or(&contradiction.fact),
            listed = &contradiction.listed,
            known = &contradiction.known
        ));
    }

    let answer = match row.problem {
        None => Ok(readiness.answer.unwrap_or_default()),
        Some(_) if !source.faults.is_empty() => Err(source.faults.join("\n")),
        Some(problem) => {
            let details = problem
                .field_violations
                .iter()
                .map(|violation| format!("{}: {}", violation.field, violation.description));
            let lines: Vec<String> = [problem.message].into_iter().chain(details).collect();
            Err(lines.join("\n"))
        }
    };

    AnsweredCar {
        line: source.line.into(),
        key: if readiness.key.is_empty() {
            readiness.vin
        } else {
            readiness.key
        },
        name: source.name,
        cells: source.cells,
        notes: source.notes,
        derived: source.derived,
        answer,
    }
}

#[cfg(test)]
mod tests {
    use http_body_util::BodyExt as _;

    use super::*;

    #[tokio::test]
    async fn slow_workbook_follows_its_headers_whole() {
        let (finish, finished) = tokio::sync::oneshot::channel();
        let writing = Box::pin(async {
            Ok(WorkbookFile {
                length: None,
                body: finished.await.unwrap(),
            })
        });

        let file = wait_or_defer(writing, Duration::ZERO).await.unwrap();
        finish
            .send(stream_file(std::io::repeat(7).take(600_000)))
            .unwrap();

        assert_eq!(file.body.collect().await.unwrap().to_bytes().len(), 600_000);
    }
}
