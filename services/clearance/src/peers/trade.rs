//! Calls to the peers for task lists and buyers' links: trial evaluations, charges, inspection bodies and reports.

use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::inspection::v1::inspection_papers_client::InspectionPapersClient;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::{Country, Tenant};

use super::{MAX_RESPONSE_BYTES, PeerClients, build_evaluate_request, map_peer_error};
use crate::domain::cases::Case;
use crate::domain::cases::evidence::{FactMap, RulesEvaluation};

pub(crate) struct PrintedReport {
    pub(crate) file_name: String,
    pub(crate) content: Vec<u8>,
}

/// An estimate of import charges. Clearance passes it on without reading it.
pub(crate) struct ChargeEstimate(pub(crate) destinations::ChargeEstimate);

impl PeerClients {
    /// The printable report of an inspection, as a PDF. The call has the time limit of its method.
    pub(crate) async fn print_inspection_report(
        &self,
        tenant: &Tenant,
        id: String,
    ) -> Result<PrintedReport, PeerError> {
        let request = inspection::PrintInspectionReportRequest { id };

        let mut client = InspectionPapersClient::new(self.peers.inspection.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let file = client
            .print_inspection_report(self.identity.request(tenant, request))
            .await
            .map_err(map_peer_error("inspection"))?
            .into_inner();
        Ok(PrintedReport {
            file_name: file.file_name,
            content: file.content.into(),
        })
    }

    /// Evaluates the facts of a case that is not submitted. Nothing is recorded.
    pub(crate) async fn evaluate_unsubmitted_case(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        case: &Case,
        with_texts: bool,
    ) -> Result<RulesEvaluation, PeerError> {
        let build_message = || destinations::EvaluateRequest {
            skip_words: !with_texts,
            unrecorded: true,
            ..build_evaluate_request(facts, case)
        };
        self.request_evaluation(tenant, build_message).await
    }

    pub(crate) async fn estimate_charges(
        &self,
        tenant: &Tenant,
        facts: &FactMap,
        market: Country,
        language: &str,
    ) -> Result<Option<ChargeEstimate>, PeerError> {
        let request = destinations::EstimateChargesRequest {
            facts: Some(wire::object(facts)),
            markets: vec![market.to_string()],
            language: language.to_owned(),
            ..Default::default()
        };

        let response = DestinationRulesClient::new(self.peers.destinations.clone())
            .estimate_charges(self.build_request(tenant, request, self.timeout))
            .await
            .map_err(map_peer_error("destinations"))?;
        Ok(response.into_inner().estimates.pop().map(ChargeEstimate))
    }

    /// The credit code of the company that invited an inspection body; empty if none did. `None` if the tenant has no such body.
    pub(crate) async fn find_inviter_of_inspection_body(
        &self,
        tenant: &Tenant,
        organisation: &str,
    ) -> Result<Option<String>, PeerError> {
        let request = inspection::ListBodiesRequest {
            organisation: organisation.to_owned(),
            ..Default::default()
        };

        let response = InspectionIntakeClient::new(self.peers.inspection.clone())
            .list_bodies(self.build_request(tenant, request, self.timeout))
            .await
            .map_err(map_peer_error("inspection"))?;
        Ok(response
            .into_inner()
            .bodies
            .pop()
            .map(|body| body.invited_by))
    }
}
