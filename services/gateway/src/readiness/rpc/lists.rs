//! Receives the messages of CheckList.

use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::check_list_request::Part;
use tongguan_language::Language;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::FieldFault;
use tonic::{Status, Streaming};

use crate::readiness::wire::lists::ListUpload;

/// Receives the header and the whole file.
pub(super) async fn receive_list_upload(
    mut messages: Streaming<pb::CheckListRequest>,
    preferred_language: Option<Language>,
) -> Result<ListUpload, Status> {
    let first = messages.message().await?.and_then(|message| message.part);
    let Some(Part::Header(header)) = first else {
        return Err(invalid_field(
            "header",
            FieldFault::malformed("must be the first message"),
        ));
    };
    let size = header.size;
    let upload = ListUpload::from_header(header, preferred_language)?;

    let mut file = Vec::with_capacity(size as usize);
    while let Some(message) = messages.message().await? {
        let Some(Part::Chunk(chunk)) = message.part else {
            let description = "is required in every message after the first".to_owned();
            return Err(invalid_field("chunk", FieldFault::required(description)));
        };
        file.extend_from_slice(&chunk);
        if file.len() as u64 > size {
            break;
        }
    }

    // A stream that its client cancels just ends. Half a list must not pass for the whole.
    if file.len() as u64 != size {
        let description = format!("is {size}, but {} bytes arrived", file.len());
        return Err(invalid_field(
            "header.size",
            FieldFault::malformed(description),
        ));
    }
    Ok(upload.with_file(file))
}

fn invalid_field(field: &str, fault: FieldFault) -> Status {
    Invalid::of_field(field, fault).into()
}
