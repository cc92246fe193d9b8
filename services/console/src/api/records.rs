//! Reads the single records that several pages need.

use tongguan_api::clearance::v1::{
    Car, Case, Certificate, Company, GetCarRequest, GetCaseRequest, GetCertificateRequest,
    GetCompanyRequest, GetLicenceBatchRequest, LicenceBatch,
};
use tongguan_api::destinations::v1::{GetMarketRequest, Market};
use tongguan_api::gateway::v1::{GetReadinessJobRequest, ReadinessJob};
use tongguan_api::inspection::v1::{GetInspectionRequest, Inspection};
use tongguan_api::registry::v1::{DecodeVinRequest, DecodeVinResponse, GetVehicleRequest, Vehicle};

use super::{ApiError, GatewayClient, default_if_refused};

impl GatewayClient {
    pub(crate) async fn get_vehicle(&self, vin: &str) -> Result<Vehicle, ApiError> {
        let request = GetVehicleRequest {
            vin: vin.to_owned(),
            ..Default::default()
        };
        self.call(&request).await
    }

    pub(crate) async fn decode_vin(&self, text: &str) -> Result<DecodeVinResponse, ApiError> {
        let request = DecodeVinRequest {
            text: text.to_owned(),
            ..Default::default()
        };
        self.call(&request).await
    }

    pub(crate) async fn get_inspection(&self, id: &str) -> Result<Inspection, ApiError> {
        let request = GetInspectionRequest { id: id.to_owned() };
        self.call(&request).await
    }

    pub(crate) async fn get_market(&self, market: &str) -> Result<Market, ApiError> {
        let request = GetMarketRequest {
            market: market.to_owned(),
        };
        self.call(&request).await
    }

    pub(crate) async fn get_job(&self, job: &str) -> Result<ReadinessJob, ApiError> {
        let request = GetReadinessJobRequest {
            job: job.to_owned(),
        };
        self.call(&request).await
    }

    pub(crate) async fn get_car(&self, case_id: &str) -> Result<Car, ApiError> {
        let request = GetCarRequest {
            case_id: case_id.to_owned(),
        };
        self.call(&request).await
    }

    pub(crate) async fn get_case(&self, case_id: &str) -> Result<Case, ApiError> {
        let request = GetCaseRequest {
            case_id: case_id.to_owned(),
            with_findings: false,
        };
        self.call(&request).await
    }

    pub(crate) async fn get_case_with_findings(&self, case_id: &str) -> Result<Case, ApiError> {
        let request = GetCaseRequest {
            case_id: case_id.to_owned(),
            with_findings: true,
        };
        self.call(&request).await
    }

    pub(crate) async fn get_licence_batch(&self, batch_id: &str) -> Result<LicenceBatch, ApiError> {
        let request = GetLicenceBatchRequest {
            batch_id: batch_id.to_owned(),
        };
        self.call(&request).await
    }

    pub(crate) async fn get_certificate(
        &self,
        certificate_id: &str,
    ) -> Result<Certificate, ApiError> {
        let request = GetCertificateRequest {
            certificate_id: certificate_id.to_owned(),
            ..Default::default()
        };
        self.call(&request).await
    }

    pub(crate) async fn get_certificate_with_pdf(
        &self,
        certificate_id: &str,
    ) -> Result<Certificate, ApiError> {
        let request = GetCertificateRequest {
            certificate_id: certificate_id.to_owned(),
            with_pdf: true,
            ..Default::default()
        };
        self.call(&request).await
    }

    /// The user's company; `None` if none is stored.
    pub(crate) async fn find_company(&self) -> Result<Option<Company>, ApiError> {
        default_if_refused(self.call(&GetCompanyRequest::default()).await.map(Some))
    }
}
