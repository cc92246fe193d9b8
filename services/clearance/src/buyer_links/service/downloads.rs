//! The files that a buyer downloads by a link: the inspection report, and papers as the exporter issued them.

use tongguan_papers::{Format, IssueMark, Kind, SecondLanguage};
use tongguan_vocabulary::Tenant;

use super::BuyerLinks;
use crate::buyer_links::store::BuyerLink;
use crate::cases::service::findings::evidence_for_exporter;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::GatheredEvidence;
use crate::error::Error;
use crate::papers::service::print::PaperFile;
use crate::trade::error::TradeError;
use crate::trade::service::Car;

const NOT_FOUND: TradeError = TradeError::RecordNotFound { kind: "file" };

/// A file that a link offers.
pub(crate) struct BuyerFile {
    pub(crate) kind: Kind,
    pub(crate) is_available: bool,
    /// The number and revision of an available paper.
    pub(crate) issue: Option<IssueMark>,
}

impl BuyerLinks {
    /// Lists the files of a link.
    pub(super) async fn list_files(
        &self,
        link: &BuyerLink,
        case: &Case,
        gathered: &GatheredEvidence,
    ) -> Result<Vec<BuyerFile>, Error> {
        let kinds = link.downloads.kinds();
        let issues = self
            .papers
            .find_papers_of_buyer(&link.tenant_id, case, link.buyer_id(), kinds)
            .await?;

        let files = kinds.iter().map(|kind| {
            let issue = issues.iter().find(|issue| issue.kind == *kind);
            let has_report = *kind == Kind::InspectionReport && gathered.inspection.is_some();
            BuyerFile {
                kind: *kind,
                is_available: has_report || issue.is_some(),
                issue: issue.map(|issue| issue.mark.clone()),
            }
        });
        Ok(files.collect())
    }

    /// Returns a file that the link offers, in the given language or else in the link's.
    pub(crate) async fn download_file(
        &self,
        secret: &str,
        kind: &str,
        language: Option<String>,
    ) -> Result<PaperFile, Error> {
        let (link, Car { case, .. }) = self.open_link(secret).await?;
        if kind == "certificate" {
            return self.print_certificate(&link.tenant_id, &case).await;
        }

        let offered = link
            .downloads
            .kinds()
            .iter()
            .find(|offered| offered.as_str() == kind);
        let kind = *offered.ok_or(NOT_FOUND)?;
        let tenant = &link.tenant_id;
        let reader = format!("buyer-link:{}", link.id);
        if kind == Kind::InspectionReport {
            return self.open_report(tenant, &case, &reader).await;
        }

        let language = match language.as_deref().unwrap_or(&link.language) {
            "ru" => SecondLanguage::Russian,
            _ => SecondLanguage::English,
        };
        let mut issues = self
            .papers
            .find_papers_of_buyer(tenant, &case, link.buyer_id(), &[kind])
            .await?;
        let issue = issues.pop().ok_or(NOT_FOUND)?;
        self.papers
            .open_issue(tenant, &case, &issue, &reader, language)
            .await
    }

    /// The certificate whose code the buyer's page shows.
    async fn print_certificate(&self, tenant: &Tenant, case: &Case) -> Result<PaperFile, Error> {
        let certificates = self
            .trade
            .read_latest_certificates(std::slice::from_ref(case))
            .await?;
        let issued = certificates.get(&case.id).ok_or(NOT_FOUND)?;
        let latin_name = self
            .trade
            .find_latin_name(tenant, case.exporter.code.clone())
            .await?;
        let pdf = self
            .certificates
            .print_for_case(tenant, issued, case, latin_name)
            .await?;
        Ok(PaperFile {
            name: format!("certificate-{}.pdf", case.vin.as_str()),
            media_type: Format::Pdf.media_type().to_owned(),
            content: pdf,
            ..PaperFile::default()
        })
    }

    /// The report of the inspection that the buyer's page shows.
    async fn open_report(
        &self,
        tenant: &Tenant,
        case: &Case,
        reader: &str,
    ) -> Result<PaperFile, Error> {
        let vehicle = self.peers.get_vehicle(tenant, case.vin).await?;
        let history = self.peers.find_inspection(tenant, case.vin).await?;
        let mut gathered = GatheredEvidence::from_records(vehicle, history);
        self.judge
            .add_paper_report(tenant, case, &mut gathered)
            .await?;
        let inspection = evidence_for_exporter(gathered, &case.exporter.code)
            .inspection
            .ok_or(NOT_FOUND)?;

        if inspection.is_on_paper() {
            let name = format!("inspection-report-{}", case.vin.as_str());
            return self
                .papers
                .open_scan_for_buyer(tenant, case, inspection.sha256, reader, &name)
                .await;
        }

        let report = self
            .peers
            .print_inspection_report(tenant, inspection.id)
            .await?;
        Ok(PaperFile {
            name: report.file_name,
            media_type: Format::Pdf.media_type().to_owned(),
            content: report.content,
            ..PaperFile::default()
        })
    }
}
