//! The gRPC methods of buyers' links.

use tongguan_access::caller;
use tongguan_api::clearance::v1 as pb;
use tonic::{Request, Response};

use super::service::BuyerLinks;
use super::wire;
use crate::cases::service::callers::RecordId;
use crate::papers::wire::encode_file;
use crate::wire::RpcResult;
use crate::wire::decode_id;

pub(crate) async fn list_buyer_links(
    service: &BuyerLinks,
    request: Request<pb::ListBuyerLinksRequest>,
) -> RpcResult<pb::ListBuyerLinksResponse> {
    let caller = caller(&request)?;
    let id = decode_id("case_id", &request.get_ref().case_id)?;
    let caller = service
        .cases
        .callers
        .switch_for_reading(&caller, "ListBuyerLinks", RecordId::Case(id))
        .await?;

    let stored = service.list_buyer_links(&caller, id).await?;
    let now = service.clock.now();
    let links = stored
        .into_iter()
        .map(|link| wire::encode_link(link, now))
        .collect();
    Ok(Response::new(pb::ListBuyerLinksResponse { links }))
}

pub(crate) async fn withdraw_buyer_link(
    service: &BuyerLinks,
    request: Request<pb::WithdrawBuyerLinkRequest>,
) -> RpcResult<pb::BuyerLink> {
    let caller = caller(&request)?;
    let id = decode_id("link_id", &request.get_ref().link_id)?;

    let link = service.withdraw_buyer_link(&caller, id).await?;
    let now = service.clock.now();
    Ok(Response::new(wire::encode_link(link, now)))
}

pub(crate) async fn hand_over_buyer_links(
    service: &BuyerLinks,
    request: Request<pb::HandOverBuyerLinksRequest>,
) -> RpcResult<pb::HandOverBuyerLinksResponse> {
    let caller = caller(&request)?;
    let handover = wire::decode_handover(request.into_inner())?;

    service.hand_over_buyer_links(&caller, &handover).await?;
    Ok(Response::new(pb::HandOverBuyerLinksResponse {}))
}

pub(crate) async fn read_buyer_view(
    service: &BuyerLinks,
    request: Request<pb::ReadBuyerViewRequest>,
) -> RpcResult<pb::BuyerView> {
    let request = request.into_inner();
    let language = wire::decode_view_language(&request.language)?;

    let view = Box::pin(service.read_buyer_view(&request.secret, language)).await?;
    Ok(Response::new(view.into()))
}

pub(crate) async fn preview_buyer_view(
    service: &BuyerLinks,
    request: Request<pb::PreviewBuyerViewRequest>,
) -> RpcResult<pb::BuyerView> {
    let caller = caller(&request)?;
    let id = decode_id("case_id", &request.get_ref().case_id)?;
    let language = wire::decode_view_language(&request.get_ref().language)?;

    let language = language.unwrap_or_else(|| wire::DEFAULT_LANGUAGE.to_owned());
    let view = Box::pin(service.preview_buyer_view(&caller, id, language)).await?;
    Ok(Response::new(view.into()))
}

pub(crate) async fn download_buyer_file(
    service: &BuyerLinks,
    request: Request<pb::DownloadBuyerFileRequest>,
) -> RpcResult<pb::PaperFile> {
    let request = request.into_inner();
    let language = wire::decode_view_language(&request.language)?;

    let file = service
        .download_file(&request.secret, &request.kind, language)
        .await?;
    Ok(Response::new(encode_file(file)))
}
