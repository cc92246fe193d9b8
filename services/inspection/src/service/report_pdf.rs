//! Writes the printable report of an inspection.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Semaphore;
use tongguan_files::FileStore;
use tongguan_papers::{
    ConfiguredLibrary, Draft, Format, Jpeg, Kind, Photograph, PrintOptions, SecondLanguage,
};
use tongguan_vocabulary::Tenant;
use tracing::instrument;
use uuid::Uuid;

use super::CallerWithToken;
use super::car_findings::Findings;
use super::catalogues::Standards;
use super::evidence::convert_if_heic;
use super::supervision::Supervision;
use super::upload::process_picture;
use crate::config::Config;
use crate::domain::catalogue::Catalogue;
use crate::domain::evidence::MediaType;
use crate::domain::inspection::Inspection;
use crate::domain::picture::make_print_copy;
use crate::domain::printed_report::{build_printable_record, photo_caption};
use crate::error::Error;
use crate::peers::RegistryClient;
use crate::store::Store;

/// Further photographs are named by their hash, so that the file stays below the 4 MiB that clients accept.
const MAX_PRINTED_PHOTOGRAPHS: usize = 16;
/// Time limit for the conversion of one HEIC photograph.
const CONVERSION_TIMEOUT: Duration = Duration::from_secs(3);
/// The shot that is the body's own report, not a picture of the car.
const REPORT_SHOT: &str = "report";

/// A report as a PDF.
pub(crate) struct ReportPdf {
    pub(crate) name: String,
    pub(crate) content: Vec<u8>,
}

/// Prints reports.
pub(crate) struct ReportPrinter {
    pub(super) store: Store,
    pub(super) objects: FileStore,
    pub(super) picture_permits: Arc<Semaphore>,
    pub(super) registry: RegistryClient,
    pub(super) papers: ConfiguredLibrary,
    pub(super) config: Arc<Config>,
    pub(super) standards: Arc<Standards>,
    pub(super) supervision: Arc<Supervision>,
    pub(super) findings: Arc<Findings>,
}

impl ReportPrinter {
    /// Renders an inspection that the reader may see as a PDF, with its photographs.
    #[instrument(skip_all)]
    pub(crate) async fn render_report_pdf(
        &self,
        reader: &CallerWithToken,
        id: Uuid,
    ) -> Result<ReportPdf, Error> {
        let inspection = self.supervision.get_visible_inspection(reader, id).await?;
        let report = &inspection.report;
        let vin = report.vehicle.vin;

        let tenant = &self
            .supervision
            .find_tenant_of_inspection(&reader.caller, id)
            .await?;
        let findings = self
            .findings
            .read_findings_for_inspection(&reader.caller, &inspection)
            .await?;

        let (catalogue, _) = self
            .standards
            .find_catalogue(&report.standard, &inspection.assessment.catalogue)?;
        let vehicles = self
            .registry
            .find_vehicles(tenant, BTreeSet::from([vin]))
            .await?;
        let mut record =
            build_printable_record(&inspection, catalogue, vehicles.get(&vin), findings);
        record.photographs = self
            .read_photographs_for_pdf(tenant, &inspection, catalogue)
            .await?;
        record.is_simulated = tenant.is_sandbox();

        // The report keeps the name that the body had when it submitted. Only old reports lack it.
        let (body_name, body_code) = if let Some(body) = &inspection.issuing_body {
            (body.name.clone(), body.organisation.clone())
        } else {
            let body = self
                .store
                .find_inspection_bodies(tenant, &[report.body])
                .await?
                .pop();
            let body = body.ok_or(Error::BodyNotFound(report.body))?;
            (body.name, body.organisation)
        };
        record.values.set("body.name", body_name);
        record.values.set("body.code", body_code);

        let library = self.papers.get()?;
        let imprint = PrintOptions {
            number: String::new(),
            date: report.date.first(),
            language: SecondLanguage::English,
            issue: None,
        };
        let content =
            process_picture(self.picture_permits.clone(), move || {
                Ok(Draft::new(&library, Kind::InspectionReport, record)
                    .write(&imprint, Format::Pdf)?)
            })
            .await?;

        Ok(ReportPdf {
            name: format!("inspection-report-{}.pdf", vin.as_str()),
            content,
        })
    }

    /// Reads the photographs of an inspection with their captions. Beyond [`MAX_PRINTED_PHOTOGRAPHS`], they are listed
    /// without a picture.
    async fn read_photographs_for_pdf(
        &self,
        tenant: &Tenant,
        inspection: &Inspection,
        catalogue: &Catalogue,
    ) -> Result<Vec<Photograph>, Error> {
        let mut photographs: Vec<Photograph> = Vec::new();
        for evidence in &inspection.report.evidence {
            if evidence.shot == REPORT_SHOT {
                continue;
            }

            let printed_count = photographs
                .iter()
                .filter(|photograph| photograph.picture.is_some())
                .count();
            let picture = if printed_count < MAX_PRINTED_PHOTOGRAPHS {
                self.read_downscaled_photo(tenant, &evidence.sha256).await?
            } else {
                None
            };

            photographs.push(Photograph {
                caption: photo_caption(catalogue, &evidence.shot),
                sha256: evidence.sha256.clone(),
                picture,
            });
        }
        Ok(photographs)
    }

    /// A small copy of a photograph; `None` if it is not stored, or is no picture that can be decoded here.
    async fn read_downscaled_photo(
        &self,
        tenant: &Tenant,
        sha256: &str,
    ) -> Result<Option<Jpeg>, Error> {
        let stored = self.store.find_evidence(tenant, sha256).await?;
        let Some(media) = stored
            .map(|(media, _)| media)
            .filter(|media| *media != MediaType::Pdf)
        else {
            return Ok(None);
        };

        let bytes = self.objects.get(tenant, sha256).await?;
        let converter = self.config.heic_converter.clone();
        process_picture(self.picture_permits.clone(), move || {
            let picture = convert_if_heic(&converter, media, &bytes, CONVERSION_TIMEOUT);
            Ok(picture.and_then(|picture| make_print_copy(&picture, media).ok()))
        })
        .await
    }
}
