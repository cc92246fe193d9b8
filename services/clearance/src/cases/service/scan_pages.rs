//! Shows a page of a document's file.

use tongguan_access::Caller;
use tongguan_scans::{Page, Tools};
use uuid::Uuid;

use super::document_files::DocumentFiles;
use crate::error::Error;

pub(crate) struct PageRequest {
    pub(crate) case_id: Uuid,
    pub(crate) document_id: Uuid,
    pub(crate) purpose: String,
    pub(crate) number: u32,
    pub(crate) quarter_turns: u32,
}

pub(crate) enum PageView {
    Opened(Page),
    ProgramMissing,
    Unreadable,
}

impl DocumentFiles {
    /// The programs that may run now. They are searched each time, so that installing one needs no restart.
    pub(super) async fn find_tools(&self) -> Tools {
        Tools::find(self.config.scan_programs, self.config.keys.as_ref())
            .await
            .unwrap_or_default()
    }

    /// Opens the file as for a download, with the same rights and the same record.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn show_page(
        &self,
        caller: &Caller,
        request: PageRequest,
    ) -> Result<PageView, Error> {
        let _permit = self.archive.page_views.acquire().await;
        let file = self
            .open_file(
                caller,
                request.case_id,
                request.document_id,
                request.purpose,
            )
            .await?;
        let Ok(media) = file.media_type.parse() else {
            return Ok(PageView::ProgramMissing);
        };

        let tools = self.find_tools().await;
        Ok(
            match tools
                .show_page(&file.bytes, media, request.number, request.quarter_turns)
                .await
            {
                Ok(page) => PageView::Opened(page),
                Err(tongguan_scans::Error::NoProgram) => PageView::ProgramMissing,
                Err(error) => {
                    tracing::info!(%error, document = %request.document_id, "a scan cannot be shown");
                    PageView::Unreadable
                }
            },
        )
    }
}
