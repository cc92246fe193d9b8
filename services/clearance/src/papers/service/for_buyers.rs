//! Gives the buyer of a car its name, its shipment and its papers as they were issued.

use tongguan_access::Caller;
use tongguan_papers::{Format, Kind, SecondLanguage};
use tongguan_vocabulary::Tenant;

use super::Papers;
use super::print::PaperFile;
use crate::cases::error::FileError;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::papers::history::IssuedPaper;
use crate::domain::papers::values::collect_paper_values;
use crate::domain::trade::TradeData;
use crate::domain::trade::buyer::BuyerId;
use crate::error::Error;

/// A car as its papers describe it. A text that is not known is empty.
pub(crate) struct CarDescription {
    pub(crate) latin_name: String,
    pub(crate) vessel: String,
    pub(crate) container: String,
    pub(crate) waybill: String,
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

    /// The sealed scan of a paper's latest revision, or else its PDF. The access log names `reader` as the one who opened a scan.
    pub(crate) async fn open_issue(
        &self,
        tenant: &Tenant,
        case: &Case,
        paper: &IssuedPaper,
        reader: &str,
        language: SecondLanguage,
    ) -> Result<PaperFile, Error> {
        if let Some(scanned) = paper.find_scanned_print(paper.mark.revision)
            && let Some(sha256) = scanned.scan_sha256.clone()
        {
            let name = format!("{}-{}", paper.kind, scanned.print.number);
            match self
                .open_scan_for_buyer(tenant, case, sha256, reader, &name)
                .await
            {
                Err(error) if let Some(FileError::NotFound { .. }) = error.downcast_ref() => {}
                opened => {
                    return Ok(PaperFile {
                        print_number: scanned.print.number.clone(),
                        issue: Some(paper.mark.clone()),
                        ..opened?
                    });
                }
            }
        }

        let copy = self.read_copy(tenant, paper.kind, &paper.latest).await?;
        self.write_file(copy, Format::Pdf, language).await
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
            ..PaperFile::default()
        })
    }

    /// The newest live paper of each of these kinds that was issued to this buyer for the sale of this case. One that still has the
    /// car of an ended sale is withheld until it is revised.
    pub(crate) async fn find_papers_of_buyer(
        &self,
        tenant: &Tenant,
        case: &Case,
        buyer: Option<BuyerId>,
        kinds: &[Kind],
    ) -> Result<Vec<IssuedPaper>, Error> {
        let Some(buyer) = buyer.filter(|_| !kinds.is_empty()) else {
            return Ok(Vec::new());
        };
        let history = self
            .read_issue_history(tenant, std::slice::from_ref(case))
            .await?;

        let is_for_buyer = |paper: &&IssuedPaper| {
            // An earlier version recorded no buyer for a template that prints none.
            let buyers = paper.latest.buyers();
            !paper.marks.is_erased
                && !paper.cars.iter().any(|id| history.cars.is_over(*id))
                && (buyers.is_empty() || buyers.contains(&buyer))
        };
        Ok(kinds
            .iter()
            .filter_map(|kind| {
                history
                    .papers_with_any(*kind, &[case.id])
                    .into_iter()
                    .find(is_for_buyer)
            })
            .cloned()
            .collect())
    }
}
