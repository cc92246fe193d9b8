//! Gives the buyer of a car its name, its shipment and its papers as they were issued.

use tongguan_access::Caller;
use tongguan_papers::{Draft, Format, IssueMark, Kind, PrintOptions, SecondLanguage};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Papers;
use super::cars::CarsForPapers;
use super::print::{PaperFile, render_file};
use crate::cases::domain::Case;
use crate::cases::domain::evidence::GatheredEvidence;
use crate::cases::service::document_files::run_blocking;
use crate::error::Error;
use crate::papers::domain::PrintedPaper;
use crate::papers::domain::values::collect_paper_values;
use crate::trade::domain::TradeData;

/// A car as its papers describe it. A text that is not known is empty.
pub(crate) struct CarDescription {
    pub(crate) latin_name: String,
    pub(crate) vessel: String,
    pub(crate) container: String,
    pub(crate) waybill: String,
}

/// An issued paper whose values are all still true, so that it can be written again as it was.
pub(crate) struct CurrentIssue {
    pub(crate) mark: IssueMark,
    print: PrintedPaper,
    draft: Draft,
}

impl CurrentIssue {
    pub(crate) fn kind(&self) -> Kind {
        self.draft.kind
    }

    async fn render_pdf(self, language: SecondLanguage) -> Result<PaperFile, Error> {
        let imprint = PrintOptions {
            issue: Some(self.mark),
            ..self.print.to_imprint(language)
        };
        run_blocking(move || render_file(&self.draft, &imprint, Format::Pdf)).await
    }
}

impl Papers {
    /// Describes a car from the records that the caller has read already.
    pub(crate) fn describe_car(
        &self,
        case: &Case,
        trade: &TradeData,
        gathered: &GatheredEvidence,
    ) -> Result<CarDescription, Error> {
        let values = collect_paper_values(case, trade, gathered).values;
        let value = |name| values.get(name).map(str::to_owned);

        let library = self.library.get()?;
        let latin_name = value("car.name_en").or_else(|| library.name_in_latin_letters(&values));
        Ok(CarDescription {
            latin_name: latin_name.unwrap_or_default(),
            vessel: value("shipment.vessel").unwrap_or_default(),
            container: value("shipment.container").unwrap_or_default(),
            waybill: value("shipment.waybill").unwrap_or_default(),
        })
    }

    /// The sealed scan of an issue, or else its PDF. The access log names `reader` as the one who opened a scan.
    pub(crate) async fn open_issue(
        &self,
        tenant: &Tenant,
        case: &Case,
        issue: CurrentIssue,
        reader: &str,
        language: SecondLanguage,
    ) -> Result<PaperFile, Error> {
        let prints = self.store.list_related_prints(tenant, &[case.id]).await?;
        let scan = prints
            .into_iter()
            .filter(|stored| stored.print.is_same_issue(&issue.print))
            .find_map(|stored| stored.scan_sha256);
        let Some(sha256) = scan else {
            return issue.render_pdf(language).await;
        };

        let name = format!("{}-{}", issue.kind(), issue.print.number);
        match self
            .open_scan_for_buyer(tenant, case, sha256, reader, &name)
            .await
        {
            Err(Error::FileNotFound { .. }) => issue.render_pdf(language).await,
            opened => Ok(PaperFile {
                print_number: issue.print.number,
                issue: Some(issue.mark),
                ..opened?
            }),
        }
    }

    /// Opens a stored file for the reader of a link. `name` is its name without the extension.
    pub(crate) async fn open_scan_for_buyer(
        &self,
        tenant: &Tenant,
        case: &Case,
        sha256: String,
        reader: &str,
        name: &str,
    ) -> Result<PaperFile, Error> {
        // The exporter chose this paper for the link, so the link opens it with the exporter's right.
        let caller = Caller {
            organisation: Some(case.exporter.code.clone()),
            ..Caller::new(tenant.clone(), reader)
        };
        let purpose = "the buyer downloaded it by a link".to_owned();
        let scan = self
            .files
            .open_file_of_case(&caller, case, sha256, purpose)
            .await?;

        let extension = scan.media_type.rsplit('/').next().unwrap_or_default();
        Ok(PaperFile {
            name: format!("{name}.{extension}"),
            content: scan.bytes.into(),
            media_type: scan.media_type,
            print_number: String::new(),
            issue: None,
        })
    }

    /// The latest issue of each of these kinds that names the case. One whose values have changed since is left out.
    pub(crate) async fn find_current_issues(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
        kinds: &[Kind],
    ) -> Result<Vec<CurrentIssue>, Error> {
        if kinds.is_empty() {
            return Ok(Vec::new());
        }
        let reader = Caller::new(tenant.clone(), "buyer-link");
        let history = self.read_issue_history(tenant, &[case_id]).await?;
        let mut cars = CarsForPapers::new();

        let mut issues = Vec::new();
        for kind in kinds {
            let Some(paper) = history
                .papers_of(*kind)
                .find(|paper| paper.has_car(&case_id))
            else {
                continue;
            };

            let draft = self
                .draft_again(&reader, *kind, &paper.latest, &mut cars)
                .await?;
            if draft.is_ready() && history.find_changes(&draft, &paper.latest).is_empty() {
                issues.push(CurrentIssue {
                    mark: paper.mark.clone(),
                    print: paper.latest.clone(),
                    draft,
                });
            }
        }
        Ok(issues)
    }
}
