//! The steps of a journey, in order; each calls a service in the same way as any client.

use std::time::Duration;

use pbjson_types::Struct;
use serde::Deserialize;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::CaseState;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::common::v1::CarFinding;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_certificate::verify::VerifyOptions;
use tongguan_certificate::{Algorithm, PublicKey, StatusList, Timestamp, TrustBundle, verify};
use tongguan_rpc::Channel;
use tonic::Code;

use super::{
    IssuedCertificate, Journey, JourneyError, Refusal, UNCERTIFIED, UNDECIDED, step_failure_error,
};
use crate::answer::plan_application;
use crate::authority::simulated_licence_request;
use crate::client::{is_refusal, long_request, with_bearer};

/// Timeout for a change of a case.
const STATE_TIMEOUT: Duration = Duration::from_secs(20);
/// Interval at which a case is read while waiting for its change.
const POLL_INTERVAL: Duration = Duration::from_millis(15);

type ClearanceClient = ExportClearanceClient<Channel>;

impl Journey<'_> {
    /// Registers, inspects, files and licenses the car, as far as it gets. Returns its case and its certificate, if there are
    /// any.
    pub(super) async fn run_steps(
        &mut self,
    ) -> Result<(Option<clearance::Case>, Option<IssuedCertificate>), JourneyError> {
        if !self.register_vehicle().await? {
            return Ok((None, None));
        }
        self.submit_inspection().await?;
        let Some(case_id) = self.file_case().await? else {
            return Ok((None, None));
        };

        let mut case = self
            .poll_until_case_leaves_states(&case_id, &UNDECIDED)
            .await?;
        let licensed = match case.state() {
            CaseState::Ready if self.departs_after_todays_licence(&case) => false,
            CaseState::Ready => self.license_cases(&[&case.case_id]).await?,
            // A retried journey continues here.
            state => state == CaseState::Licensed,
        };
        if licensed {
            case = self
                .poll_until_case_leaves_states(&case_id, &UNCERTIFIED)
                .await?;
        }

        let certificate = match case.certificate_id.as_str() {
            "" => None,
            id => self.fetch_certificate(id).await?,
        };
        Ok((Some(case), certificate))
    }

    /// True if a licence of today would end before the car departs.
    fn departs_after_todays_licence(&self, case: &clearance::Case) -> bool {
        plan_application(case, self.actors.clock.today_in_china())
            .is_some_and(|period| period.not_before.or(period.leave_by).is_some())
    }

    /// Registers the car with its readings, encumbrances and transfer; false if the car is refused.
    pub(super) async fn register_vehicle(&mut self) -> Result<bool, JourneyError> {
        let dossier = self.dossier;
        let vin = || dossier.vehicle.vin.clone();
        let mut client = VehicleRegistryClient::new(self.actors.registry.clone());
        let token = self.actors.exporter_token.clone();

        let request = registry::RegisterVehicleRequest {
            request_id: format!("{}-register", dossier.name),
            vehicle: Some(dossier.vehicle.clone()),
            ..Default::default()
        };
        let response = client.register_vehicle(with_bearer(&token, request)).await;
        if self
            .response_or_record_refusal("RegisterVehicle", response)?
            .is_none()
        {
            return Ok(false);
        }

        for (number, reading) in dossier.odometer_readings.iter().enumerate() {
            let request = registry::RecordOdometerRequest {
                request_id: format!("{}-odometer-{number}", dossier.name),
                vin: vin(),
                reading: Some(reading.clone()),
                ..Default::default()
            };
            let response = client.record_odometer(with_bearer(&token, request)).await;
            self.response_or_record_refusal("RecordOdometer", response)?;
        }

        for (number, encumbrance) in dossier.encumbrances.iter().enumerate() {
            let request = registry::RecordEncumbranceRequest {
                request_id: format!("{}-burden-{number}", dossier.name),
                vin: vin(),
                encumbrance: Some(encumbrance.clone()),
            };
            let response = client
                .record_encumbrance(with_bearer(&token, request))
                .await;
            self.response_or_record_refusal("RecordEncumbrance", response)?;
        }

        if !dossier.status_letters.is_empty() {
            let request = registry::RecordStatusRequest {
                request_id: format!("{}-status", dossier.name),
                vin: vin(),
                letters: dossier.status_letters.clone(),
                ..Default::default()
            };
            let response = client.record_status(with_bearer(&token, request)).await;
            self.response_or_record_refusal("RecordStatus", response)?;
        }

        if let Some(transfer) = &dossier.transfer {
            let request = registry::RecordTransferPendingExportRequest {
                request_id: format!("{}-transfer", dossier.name),
                vin: vin(),
                transfer: Some(transfer.clone()),
                document: dossier.vehicle.certificate_number.clone(),
                ..Default::default()
            };
            // The officer records the transfer. The document may name another exporter, and an exporter may only record its own.
            let request = with_bearer(&self.actors.officer_token, request);
            let response = client.record_transfer_pending_export(request).await;
            self.response_or_record_refusal("RecordTransferPendingExport", response)?;
        }
        Ok(true)
    }

    /// Submits the report, after the registration of the inspection body if it is new.
    pub(super) async fn submit_inspection(&mut self) -> Result<(), JourneyError> {
        let Some(report) = self.dossier.inspection.clone() else {
            return Ok(());
        };
        let Some(id) = self.admit_inspection_body().await? else {
            return Ok(());
        };

        let request = inspection::SubmitInspectionRequest {
            request_id: format!("{}-inspection", self.dossier.name),
            report: Some(inspection::InspectionReport { body: id, ..report }),
            ..Default::default()
        };
        let response = InspectionIntakeClient::new(self.actors.inspection.clone())
            .submit_inspection(with_bearer(&self.actors.body_token, request))
            .await;
        self.response_or_record_refusal("SubmitInspection", response)
            .map(drop)
    }

    /// The ID of the dossier's inspection body, which is registered at its first use.
    pub(super) async fn admit_inspection_body(&mut self) -> Result<Option<String>, JourneyError> {
        let Some(body) = &self.dossier.inspection_body else {
            return Ok(None);
        };
        if let Some(id) = self.actors.body_id.get() {
            return Ok(Some(id.clone()));
        }

        let mut client = InspectionIntakeClient::new(self.actors.inspection.clone());
        let id = self
            .register_inspection_body(&mut client, body.clone())
            .await?;
        if let Some(id) = &id {
            // Another car of the same body may have set the ID first; both IDs are the same.
            let _already_set = self.actors.body_id.set(id.clone());
        }
        Ok(id)
    }

    /// Registers an inspection body, or looks it up if it exists. Returns its ID; `None` if the registration was refused.
    async fn register_inspection_body(
        &mut self,
        client: &mut InspectionIntakeClient<Channel>,
        body: inspection::InspectionBody,
    ) -> Result<Option<String>, JourneyError> {
        let organisation = body.organisation.clone();
        let request = inspection::RegisterBodyRequest {
            request_id: format!("{}-body", self.dossier.name),
            body: Some(body),
            tenant: String::new(),
        };
        let response = client
            .register_body(with_bearer(&self.actors.officer_token, request))
            .await;
        if !matches!(&response, Err(status) if status.code() == Code::AlreadyExists) {
            return Ok(self
                .response_or_record_refusal("RegisterBody", response)?
                .map(|body| body.id));
        }

        // Another journey registered the body first.
        let request = inspection::ListBodiesRequest {
            organisation,
            ..Default::default()
        };
        let response = client
            .list_bodies(with_bearer(&self.actors.officer_token, request))
            .await;
        let page = self
            .response_or_record_refusal("ListBodies", response)?
            .unwrap_or_default();
        Ok(page.bodies.into_iter().next().map(|body| body.id))
    }

    /// Opens the case, attaches the documents and submits. Returns the case's ID if a case was opened.
    pub(super) async fn file_case(&mut self) -> Result<Option<String>, JourneyError> {
        let case_id = self.prepare_case().await?;
        self.submit_cars(case_id.as_slice()).await?;
        Ok(case_id)
    }

    /// Opens the case and attaches the documents. Returns the case's ID if a case was opened.
    pub(super) async fn prepare_case(&mut self) -> Result<Option<String>, JourneyError> {
        let dossier = self.dossier;
        let mut client = self.clearance_client();
        let token = self.actors.exporter_token.clone();

        let request = clearance::OpenCaseRequest {
            request_id: format!("{}-open", dossier.name),
            vin: dossier.vehicle.vin.clone(),
            destination: dossier.destination.clone(),
            exporter: Some(dossier.exporter.clone()),
            trip: dossier.trip.clone(),
            declared_facts: Struct::deserialize(&dossier.facts).ok(),
            ..Default::default()
        };
        let response = client.open_case(with_bearer(&token, request)).await;
        let Some(case) = self.response_or_record_refusal("OpenCase", response)? else {
            return Ok(None);
        };

        for (number, document) in dossier.documents.iter().enumerate() {
            let request = clearance::AttachDocumentRequest {
                request_id: format!("{}-document-{number}", dossier.name),
                case_id: case.case_id.clone(),
                document: Some(document.clone()),
                replaces: String::new(),
            };
            let response = client.attach_document(with_bearer(&token, request)).await;
            self.response_or_record_refusal("AttachDocument", response)?;
        }
        self.upload_document_files(&case.case_id).await?;
        Ok(Some(case.case_id))
    }

    /// Submits the cars of these cases, and notes each that is refused.
    pub(super) async fn submit_cars(&mut self, case_ids: &[String]) -> Result<(), JourneyError> {
        const STEP: &str = "BatchSubmitCars";
        let Some(first_case_id) = case_ids.first() else {
            return Ok(());
        };

        let request = clearance::BatchSubmitCarsRequest {
            request_id: format!("{first_case_id}-submit"),
            case_ids: case_ids.to_vec(),
        };
        let request = long_request(&self.actors.exporter_token, request);
        let response = self.actors.trade_client().batch_submit_cars(request).await;
        let submitted = self.response_or_record_refusal(STEP, response)?;

        self.record_refused_cars(STEP, submitted.unwrap_or_default().results)
    }

    /// Notes each car that a call about many has refused. Fails if one of them met an outage.
    fn record_refused_cars(
        &mut self,
        step: &'static str,
        results: Vec<clearance::CarResult>,
    ) -> Result<(), JourneyError> {
        for problem in results.into_iter().filter_map(|result| result.problem) {
            let code = Code::from(problem.code);
            if !is_refusal(code) {
                let message = problem.message;
                return Err(JourneyError::CarFailed {
                    step,
                    code,
                    message,
                });
            }
            self.refusals.push(Refusal::from_problem(step, problem));
        }
        Ok(())
    }

    /// Waits until the case has left the `transient_states` states.
    pub(super) async fn poll_until_case_leaves_states(
        &mut self,
        case_id: &str,
        transient_states: &[CaseState],
    ) -> Result<clearance::Case, JourneyError> {
        let mut client = self.clearance_client();
        let started = tokio::time::Instant::now();

        loop {
            let request = clearance::GetCaseRequest {
                case_id: case_id.to_owned(),
                ..Default::default()
            };
            let case = client
                .get_case(with_bearer(&self.actors.exporter_token, request))
                .await
                .map_err(|status| step_failure_error("GetCase", status))?
                .into_inner();
            if !transient_states.contains(&case.state()) {
                return Ok(case);
            }

            if started.elapsed() > STATE_TIMEOUT {
                return Err(JourneyError::StateTimeout {
                    state: super::state_name(case.state()).to_owned(),
                    waited: STATE_TIMEOUT,
                });
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Forms a licence batch of cases that can share one, and submits it. `None` if a step is refused.
    pub(super) async fn apply_for_licence(
        &mut self,
        case_ids: &[&String],
    ) -> Result<Option<clearance::LicenceBatch>, JourneyError> {
        const STEP: &str = "FormLicenceBatches";
        let Some(first_case_id) = case_ids.first() else {
            return Ok(None);
        };
        let serial = first_case_id.rsplit('-').next().unwrap_or_default();
        let mut client = self.clearance_client();

        let request = clearance::FormLicenceBatchesRequest {
            request_id: format!("{serial}-batch"),
            case_ids: case_ids.iter().copied().cloned().collect(),
        };
        let request = long_request(&self.actors.exporter_token, request);
        let response = self
            .actors
            .trade_client()
            .form_licence_batches(request)
            .await;
        let Some(formed) = self.response_or_record_refusal(STEP, response)? else {
            return Ok(None);
        };
        self.record_refused_cars(STEP, formed.results)?;
        let Some(batch) = formed.batches.into_iter().next() else {
            return Ok(None);
        };

        let request = clearance::SubmitLicenceBatchRequest {
            request_id: format!("{serial}-batch-submit"),
            batch_id: batch.batch_id,
        };
        let response = client
            .submit_licence_batch(with_bearer(&self.actors.exporter_token, request))
            .await;
        self.response_or_record_refusal("SubmitLicenceBatch", response)
    }

    /// Applies for a licence for the cases, and records the licence of the simulated authority. False if a step is refused.
    pub(super) async fn license_cases(
        &mut self,
        case_ids: &[&String],
    ) -> Result<bool, JourneyError> {
        let Some(batch) = self.apply_for_licence(case_ids).await? else {
            return Ok(false);
        };

        let response = self
            .clearance_client()
            .record_licence(with_bearer(
                &self.actors.officer_token,
                simulated_licence_request(&batch),
            ))
            .await;
        Ok(self
            .response_or_record_refusal("RecordLicence", response)?
            .is_some())
    }

    /// Fetches the certificate, and verifies it offline with only trust bundle and status list.
    async fn fetch_certificate(
        &mut self,
        id: &str,
    ) -> Result<Option<IssuedCertificate>, JourneyError> {
        let mut client = self.clearance_client();
        let request = clearance::GetCertificateRequest {
            certificate_id: id.to_owned(),
            with_html: true,
            with_credential: true,
            with_pdf: true,
            with_sources_statement: true,
        };
        let response = client
            .get_certificate(with_bearer(&self.actors.exporter_token, request))
            .await;
        let Some(certificate) = self.response_or_record_refusal("GetCertificate", response)? else {
            return Ok(None);
        };

        let response = client
            .get_trust_bundle(clearance::GetTrustBundleRequest {})
            .await;
        let trust = self
            .response_or_record_refusal("GetTrustBundle", response)?
            .unwrap_or_default();
        let response = client
            .get_status_list(clearance::GetStatusListRequest::default())
            .await;
        let list = self
            .response_or_record_refusal("GetStatusList", response)?
            .unwrap_or_default();

        let root = PublicKey::new(Algorithm::Es256, &trust.root_key)?;
        let bundle = TrustBundle::open(&trust.bundle, &[root])?;
        let status = StatusList::open(&list.token, &bundle)?;

        let now = Timestamp::from(self.actors.clock.now());
        let options = VerifyOptions {
            status: Some(&status),
            ..VerifyOptions::default()
        };
        let offline = verify(certificate.qr_text.as_bytes(), &bundle, &options, now);

        Ok(Some(IssuedCertificate {
            certificate_id: certificate.certificate_id.clone(),
            qr_text: certificate.qr_text.clone(),
            bytes: certificate.cose.len(),
            log_index: certificate.log_index,
            offline,
            files: Vec::new(),
            status_list: list.token.to_vec(),
            trust,
            certificate,
        }))
    }

    /// The findings about the car of a case, such as flood damage.
    pub(super) async fn read_findings(
        &self,
        case_id: &str,
    ) -> Result<Vec<CarFinding>, JourneyError> {
        let request = clearance::GetCaseRequest {
            case_id: case_id.to_owned(),
            with_findings: true,
        };
        let response = self
            .clearance_client()
            .get_case(self.actors.as_exporter(request))
            .await
            .map_err(|status| step_failure_error("GetCase", status))?;
        Ok(response.into_inner().car_findings)
    }

    pub(super) fn clearance_client(&self) -> ClearanceClient {
        const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

        ExportClearanceClient::new(self.actors.clearance.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES)
    }
}
