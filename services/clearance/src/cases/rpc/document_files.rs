//! Receives and sends the files of documents as streams.

use futures::{StreamExt as _, stream};
use tongguan_access::Caller;
use tongguan_api::clearance::v1 as pb;
use tonic::{Response, Streaming};

use crate::cases::service::callers::RecordId;
use crate::cases::service::document_files::DocumentFiles;
use crate::cases::wire::document_files as wire;
use crate::error::Error;
use crate::wire::{ResponseStream, RpcResult};

pub(crate) async fn upload_file(
    service: &DocumentFiles,
    caller: &Caller,
    mut messages: Streaming<pb::UploadDocumentFileRequest>,
) -> RpcResult<pb::DocumentFile> {
    let first = messages.message().await?.unwrap_or_default();
    let header = wire::decode_upload_header(&first).map_err(Error::from)?;

    let mut upload = service.begin_upload(caller, header).await?;
    upload.append(&first.chunk)?;
    while let Some(message) = messages.message().await? {
        upload.append(&message.chunk)?;
    }

    let file = service.finish_upload(upload).await?;
    Ok(Response::new(file.into()))
}

pub(crate) async fn read_file(
    service: &DocumentFiles,
    caller: &Caller,
    request: &pb::ReadDocumentFileRequest,
) -> RpcResult<ResponseStream<pb::ReadDocumentFileResponse>> {
    let read = wire::decode_read_request(request).map_err(Error::from)?;
    let caller = service
        .callers
        .switch_to_owning_tenant(caller, RecordId::Case(read.case_id))
        .await?;

    let file = service
        .open_file(&caller, read.case_id, read.document_id, read.purpose)
        .await?;

    Ok(Response::new(
        stream::iter(wire::encode_chunks(file)).map(Ok).boxed(),
    ))
}
