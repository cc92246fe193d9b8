//! The gRPC method that prints a report.

use tongguan_api::inspection::v1 as pb;
use tongguan_api::inspection::v1::inspection_papers_server::InspectionPapers;
use tongguan_papers::Format;
use tonic::{Request, Response};

use super::{GrpcHandlers, RpcResult, authenticated_reader};
use crate::wire;

#[tonic::async_trait]
impl InspectionPapers for GrpcHandlers {
    async fn print_inspection_report(
        &self,
        request: Request<pb::PrintInspectionReportRequest>,
    ) -> RpcResult<pb::InspectionReportFile> {
        let reader = authenticated_reader(&request)?;
        let id = wire::decode_id(&request.into_inner().id)?;

        let file = self.service.printer.render_report_pdf(&reader, id).await?;
        Ok(Response::new(pb::InspectionReportFile {
            file_name: file.name,
            media_type: Format::Pdf.media_type().to_owned(),
            content: file.content.into(),
        }))
    }
}
