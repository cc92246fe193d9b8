//! The gRPC methods of papers: each decodes its request, runs a use case and encodes the result.

use std::sync::Arc;

use futures::{StreamExt as _, stream};
use tongguan_access::caller;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_papers_server::ExportPapers;
use tonic::{Request, Response};

use crate::cases::wire::document_files::encode_chunks;
use crate::papers::service::Papers;
use crate::papers::wire::{self, issued};
use crate::trade::wire::decode_page;
use crate::wire::{ResponseStream, RpcResult};

/// The gRPC server of `ExportPapers`.
pub(crate) struct PapersHandlers {
    pub(crate) service: Arc<Papers>,
}

#[tonic::async_trait]
impl ExportPapers for PapersHandlers {
    type ReadPaperScanStream = ResponseStream<pb::ReadDocumentFileResponse>;

    async fn list_papers(
        &self,
        request: Request<pb::ListPapersRequest>,
    ) -> RpcResult<pb::ListPapersResponse> {
        let caller = caller(&request)?;
        let selection = wire::decode_list_papers_request(request.get_ref())?;

        let papers = self.service.list_papers(&caller, &selection).await?;
        Ok(Response::new(wire::encode_papers(&papers)))
    }

    async fn print_paper(
        &self,
        request: Request<pb::PrintPaperRequest>,
    ) -> RpcResult<pb::PaperFile> {
        let caller = caller(&request)?;
        let print_request = wire::decode_print_request(request.get_ref())?;

        let file = self.service.print_paper(&caller, print_request).await?;
        Ok(Response::new(wire::encode_file(file)))
    }

    async fn issue_paper(
        &self,
        request: Request<pb::IssuePaperRequest>,
    ) -> RpcResult<pb::IssuedPaper> {
        let caller = caller(&request)?;
        let issue = issued::decode_issue_request(request.get_ref())?;

        let paper = self.service.issue_paper(&caller, issue).await?;
        Ok(Response::new(issued::encode_paper(&paper)))
    }

    async fn void_paper(
        &self,
        request: Request<pb::VoidPaperRequest>,
    ) -> RpcResult<pb::IssuedPaper> {
        let caller = caller(&request)?;
        let (paper_id, reason) = issued::decode_void_request(request.get_ref())?;

        let paper = self.service.void_paper(&caller, &paper_id, &reason).await?;
        Ok(Response::new(issued::encode_paper(&paper)))
    }

    async fn list_issued_papers(
        &self,
        request: Request<pb::ListIssuedPapersRequest>,
    ) -> RpcResult<pb::ListIssuedPapersResponse> {
        let caller = caller(&request)?;
        let message = request.into_inner();
        let kind = issued::decode_kind_filter(&message.kind)?;

        let page = self
            .service
            .list_issued_papers(
                &caller,
                kind,
                decode_page(message.page_token, message.page_size),
            )
            .await?;

        let papers = if message.with_changes {
            let views = self.service.review_papers(&caller, &page.items).await?;
            views.iter().map(issued::encode_view).collect()
        } else {
            page.items.iter().map(issued::encode_paper).collect()
        };
        Ok(Response::new(pb::ListIssuedPapersResponse {
            papers,
            next_page_token: page.next,
        }))
    }

    async fn download_issued_paper(
        &self,
        request: Request<pb::DownloadIssuedPaperRequest>,
    ) -> RpcResult<pb::PaperFile> {
        let caller = caller(&request)?;
        let download = issued::decode_download_request(request.get_ref())?;

        let file = self
            .service
            .download_issued_paper(&caller, download)
            .await?;
        Ok(Response::new(wire::encode_file(file)))
    }

    async fn set_paper_values(
        &self,
        request: Request<pb::SetPaperValuesRequest>,
    ) -> RpcResult<pb::ListPapersResponse> {
        let caller = caller(&request)?;
        let (selection, values) = wire::decode_set_values_request(request.get_ref())?;

        let papers = self
            .service
            .set_paper_values(&caller, &selection, values)
            .await?;
        Ok(Response::new(wire::encode_papers(&papers)))
    }

    async fn attach_paper_scan(
        &self,
        request: Request<pb::AttachPaperScanRequest>,
    ) -> RpcResult<pb::AttachPaperScanResponse> {
        let caller = caller(&request)?;
        let scan = wire::decode_attach_scan_request(request.get_ref())?;

        let attached = self.service.attach_paper_scan(&caller, scan).await?;
        Ok(Response::new(wire::encode_attached_scan(&attached)))
    }

    async fn read_paper_scan(
        &self,
        request: Request<pb::ReadPaperScanRequest>,
    ) -> RpcResult<Self::ReadPaperScanStream> {
        let caller = caller(&request)?;
        let (number, purpose) = wire::decode_read_scan_request(request.get_ref())?;

        let file = self
            .service
            .open_paper_scan(&caller, &number, purpose)
            .await?;
        Ok(Response::new(
            stream::iter(encode_chunks(file)).map(Ok).boxed(),
        ))
    }

    async fn propose_commodity_codes(
        &self,
        request: Request<pb::ProposeCommodityCodesRequest>,
    ) -> RpcResult<pb::ProposeCommodityCodesResponse> {
        let caller = caller(&request)?;
        let (queries, day) = wire::decode_code_queries(request.into_inner())?;

        let proposals = self
            .service
            .propose_commodity_codes(&caller, queries, day)
            .await?;
        Ok(Response::new(wire::encode_proposals(proposals)))
    }
}
