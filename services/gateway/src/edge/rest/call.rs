//! Calls of any gRPC method, with messages that are known only by their descriptors.

use http::uri::PathAndQuery;
use prost::Message as _;
use prost_reflect::{DynamicMessage, MessageDescriptor};
use tongguan_rpc::Routes;
use tonic::client::Grpc;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::{Request, Response, Status, Streaming};

use super::super::catalogue::ApiMethod;
use crate::Error;

/// A file of papers can be a scan, and so be larger than the 4 MiB that other responses may have.
pub(in crate::edge) const MAX_PAPER_FILE_BYTES: usize = 32 << 20;

pub(super) enum MethodResponse {
    Unary(Box<Response<DynamicMessage>>),
    Stream(Box<Response<Streaming<DynamicMessage>>>),
}

/// Calls a unary or server-streaming gRPC method with a message that is known only by its descriptor.
pub(super) async fn call_grpc_method(
    routes: &Routes,
    method: &ApiMethod,
    request: Request<DynamicMessage>,
) -> Result<MethodResponse, Status> {
    let channel = routes.get(&method.service).ok_or(Error::NotServed)?;
    let path = format!("/{}/{}", method.service, method.name);
    let path = PathAndQuery::try_from(path)
        .map_err(|error| Status::internal(format!("invalid method path: {error}")))?;

    let codec = DynamicCodec(method.output.clone());
    let mut client = Grpc::new(channel.clone());
    if method.output.name() == "PaperFile" {
        client = client.max_decoding_message_size(MAX_PAPER_FILE_BYTES);
    }
    client.ready().await?;

    if method.server_streaming {
        let response = client.server_streaming(request, path, codec).await?;
        return Ok(MethodResponse::Stream(Box::new(response)));
    }
    let response = client.unary(request, path, codec).await?;
    Ok(MethodResponse::Unary(Box::new(response)))
}

/// Encodes any message, and decodes messages of this type.
#[derive(Clone)]
struct DynamicCodec(MessageDescriptor);

impl Codec for DynamicCodec {
    type Encode = DynamicMessage;
    type Decode = DynamicMessage;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        self.clone()
    }

    fn decoder(&mut self) -> Self {
        self.clone()
    }
}

impl Encoder for DynamicCodec {
    type Item = DynamicMessage;
    type Error = Status;

    fn encode(&mut self, message: DynamicMessage, into: &mut EncodeBuf<'_>) -> Result<(), Status> {
        message
            .encode(into)
            .map_err(|error| Status::internal(error.to_string()))
    }
}

impl Decoder for DynamicCodec {
    type Item = DynamicMessage;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<DynamicMessage>, Status> {
        DynamicMessage::decode(self.0.clone(), from)
            .map(Some)
            .map_err(|error| Status::internal(error.to_string()))
    }
}
