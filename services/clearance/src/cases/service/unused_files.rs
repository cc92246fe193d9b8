//! Lists the uploads that were never attached, so that the operator can erase them.

use std::collections::BTreeSet;

use time::Duration;
use tongguan_access::Caller;

use super::document_files::DocumentFiles;
use crate::cases::store::document_files::DocumentFile;
use crate::cases::store::list::CaseFilter;
use crate::error::Error;

/// A younger file may be about to be attached.
const MIN_AGE: Duration = Duration::weeks(1);
const MAX_FILES: usize = 1_000;
const CASES_PER_QUERY: u32 = 500;

impl DocumentFiles {
    #[tracing::instrument(skip_all)]
    pub(crate) async fn list_unused_files(
        &self,
        caller: &Caller,
        exporter: &str,
    ) -> Result<Vec<DocumentFile>, Error> {
        if !caller.can_see_party(exporter) {
            return Ok(Vec::new());
        }
        let mut files = self
            .store
            .list_unattached_files(&caller.tenant, exporter, self.clock.now() - MIN_AGE)
            .await?;

        let hashes: Vec<&str> = files.iter().map(|file| file.sha256.as_str()).collect();
        let sales = &self.cases.judge.sales;
        let scans = sales.select_scans(&caller.tenant, &hashes).await?;
        files.retain(|file| !scans.contains(&file.sha256));

        // The documents of a case are packed, so SQL cannot search them.
        let filter = CaseFilter {
            exporter: exporter.to_owned(),
            ..CaseFilter::default()
        };
        let mut before = None;
        while !files.is_empty() {
            let cases = self
                .cases
                .store
                .list_cases(Some(&caller.tenant), &filter, None, before, CASES_PER_QUERY)
                .await?;
            let Some(last) = cases.last() else {
                break;
            };
            before = Some(last.id);

            let named: BTreeSet<&String> = cases
                .iter()
                .flat_map(|case| case.documents.iter().chain(case.mandates.waiting()))
                .map(|document| &document.sha256)
                .collect();
            files.retain(|file| !named.contains(&file.sha256));
        }

        files.truncate(MAX_FILES);
        Ok(files)
    }
}
