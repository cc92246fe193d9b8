//! Takes the cars of one contract through the methods for trade, as an exporter's clerk does in the console.

use pbjson_types::Struct;
use serde::Deserialize as _;
use serde_json::Map;
use time::Date;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_papers_client::ExportPapersClient;
use tongguan_api::clearance::v1::export_trade_client::ExportTradeClient;
use tongguan_certificate::Digest;
use tongguan_rpc::{Channel, wire};
use tonic::{Response, Status};

use super::declaration::build_declaration;
use super::files::file_upload_messages;
use super::scans::Paper;
use super::{Actors, Journey, JourneyError, Refusal, UNCERTIFIED, UNDECIDED, step_failure_error};
use crate::client::{long_request, with_bearer};
use crate::dossier::Dossier;

/// The documents that each car has, and those that the cars of a contract share.
const CAR_DOCUMENTS: [&str; 2] = ["registration-certificate", "inspection-report"];
const CONTRACT_DOCUMENTS: [&str; 3] = [
    "sales-contract",
    "exporter-declaration",
    "inspection-body-declaration",
];

/// How far a sale gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Progress {
    /// The cars wait for their inspection.
    TakenOn,
    /// The documents are missing.
    Inspected,
    /// The cars can be submitted.
    Prepared,
    /// The cars are decided.
    Submitted,
    /// The cars have their certificates and an invoice.
    Licensed,
    Exited,
    Deregistered,
}

pub(crate) struct Sale {
    pub(crate) day: Date,
    pub(crate) company: clearance::Company,
    pub(crate) contract: clearance::Contract,
    pub(crate) cars: Vec<SoldCar>,
    pub(crate) progress: Progress,
}

pub(crate) struct SoldCar {
    /// The sale draws its own scans. It reads the dossier's documents only to learn which ones the destination requires.
    pub(crate) dossier: Dossier,
    pub(crate) name: String,
    pub(crate) price: String,
    pub(crate) stock_number: String,
}

impl Actors {
    /// Takes a sale as far as its progress says, but no further than its certificates. Returns the ids of its cases.
    pub(crate) async fn sell(&self, sale: &Sale) -> Result<Vec<String>, JourneyError> {
        let first = sale.cars.first().ok_or(JourneyError::Refused(Vec::new()))?;
        let mut journey = self.start_journey(&first.dossier);

        journey.admit_inspection_body().await?;
        for car in &sale.cars {
            journey.dossier = &car.dossier;
            journey.register_vehicle().await?;
        }
        let case_ids = self.take_on(sale).await?;

        if sale.progress >= Progress::Inspected {
            for car in &sale.cars {
                journey.dossier = &car.dossier;
                journey.submit_inspection().await?;
            }
        }
        if sale.progress >= Progress::Prepared {
            self.attach_documents(sale, &case_ids).await?;
        }
        if sale.progress >= Progress::Submitted {
            journey.submit_cars(&case_ids).await?;
            for case_id in &case_ids {
                journey
                    .poll_until_case_leaves_states(case_id, &UNDECIDED)
                    .await?;
            }
        }
        if sale.progress >= Progress::Licensed {
            journey.license_and_invoice(&case_ids).await?;
        }

        if journey.refusals.is_empty() {
            Ok(case_ids)
        } else {
            Err(JourneyError::Refused(journey.refusals))
        }
    }

    /// Customs uses the certificates of a sale today, and records the exits.
    pub(crate) async fn ship(&self, sale: &Sale, case_ids: &[String]) -> Result<(), JourneyError> {
        let today = self.clock.today_in_china();
        let declaration = Some(self.declare(sale).await?);
        let mut client = self.start_journey(&sale.cars[0].dossier).clearance_client();

        let request = clearance::ReserveExportDeclarationRequest {
            declaration: declaration.clone(),
            ..Default::default()
        };
        let response = client.reserve_export_declaration(with_bearer(&self.customs_token, request));
        require("ReserveExportDeclaration", response.await)?;

        let request = clearance::ClearExportDeclarationRequest {
            declaration: declaration.clone(),
            ..Default::default()
        };
        let response = client.clear_export_declaration(with_bearer(&self.customs_token, request));
        require("ClearExportDeclaration", response.await)?;

        let request = clearance::RecordDeclarationExitRequest {
            declaration,
            date: Some(wire::date(today.into())),
            port: sale.contract.port_of_loading.clone(),
            ..Default::default()
        };
        let response = client.record_declaration_exit(with_bearer(&self.customs_token, request));
        require("RecordDeclarationExit", response.await)?;

        if sale.progress == Progress::Deregistered {
            let request = clearance::BatchReportDeregistrationsRequest {
                case_ids: case_ids.to_vec(),
                date: Some(wire::date(today.into())),
                document: format!("注销证明 {}", sale.contract.number),
                ..Default::default()
            };
            let response = self
                .trade_client()
                .batch_report_deregistrations(self.as_exporter(request))
                .await;
            require_all_cars("BatchReportDeregistrations", response)?;
        }
        Ok(())
    }

    /// Saves the company and the contract, and opens a case for each car.
    /// The export declaration of a licensed sale. Its number ends like the first VIN.
    pub(crate) async fn declare(
        &self,
        sale: &Sale,
    ) -> Result<clearance::ExportDeclaration, JourneyError> {
        const SERIAL_DIGITS: usize = 6;

        let vins: Vec<&str> = sale
            .cars
            .iter()
            .map(|car| car.dossier.vehicle.vin.as_str())
            .collect();
        let serial = &vins[0][vins[0].len() - SERIAL_DIGITS..];
        let number = format!("9402{}0000{serial}", self.clock.today_in_china().year());

        let mut client = self.start_journey(&sale.cars[0].dossier).clearance_client();
        let built = build_declaration(&mut client, &self.customs_token, &number, &vins).await;
        require("GetDeclarationData", built.map(Response::new))
    }

    async fn take_on(&self, sale: &Sale) -> Result<Vec<String>, JourneyError> {
        let mut client = self.trade_client();

        let request = clearance::SaveCompanyRequest {
            company: Some(sale.company.clone()),
            ..Default::default()
        };
        require(
            "SaveCompany",
            client.save_company(self.as_exporter(request)).await,
        )?;

        let request = clearance::CreateContractRequest {
            contract: Some(sale.contract.clone()),
            ..Default::default()
        };
        let response = client.create_contract(self.as_exporter(request)).await;
        let contract = require("CreateContract", response)?;

        let request = clearance::BatchAddCarsRequest {
            contract_id: contract.contract_id,
            cars: sale.cars.iter().map(describe_new_car).collect(),
            ..Default::default()
        };
        let response = client
            .batch_add_cars(long_request(&self.exporter_token, request))
            .await;
        require_all_cars("BatchAddCars", response)
    }

    async fn attach_documents(&self, sale: &Sale, case_ids: &[String]) -> Result<(), JourneyError> {
        let dossiers: Vec<Dossier> = sale.cars.iter().map(|car| car.dossier.clone()).collect();
        let buyer = sale.contract.buyer.clone().unwrap_or_default().name;

        let mut papers = Vec::new();
        for code in CONTRACT_DOCUMENTS {
            let paper = Paper::about_contract(code, &sale.contract.number, &buyer, &dossiers);
            papers.push((code, paper, case_ids));
        }
        for (car, case_id) in dossiers.iter().zip(case_ids.chunks(1)) {
            let of_destination = car.documents.iter().map(|document| document.code.as_str());
            for code in CAR_DOCUMENTS
                .into_iter()
                .chain(of_destination.filter(|code| !code.is_empty()))
            {
                papers.push((code, Paper::about_car(code, car), case_id));
            }
        }

        let mut client = self.start_journey(&dossiers[0]).clearance_client();
        let mut scans = Vec::new();
        for (code, paper, case_ids) in papers {
            let pdf = paper.to_pdf()?;
            let messages = futures::stream::iter(file_upload_messages(&case_ids[0], &pdf));
            let response = client
                .upload_document_file(self.as_exporter(messages))
                .await;
            require("UploadDocumentFile", response)?;

            scans.push(clearance::Scan {
                sha256: Digest::of(&pdf).to_string(),
                code: code.to_owned(),
                case_ids: case_ids.to_vec(),
                sealed: true,
                file_name: format!("{code}.pdf"),
                ..Default::default()
            });
        }

        let request = clearance::BatchAttachScansRequest {
            scans,
            ..Default::default()
        };
        let response = self
            .trade_client()
            .batch_attach_scans(long_request(&self.exporter_token, request))
            .await;
        require_all_cars("BatchAttachScans", response).map(drop)
    }

    pub(super) fn trade_client(&self) -> ExportTradeClient<Channel> {
        ExportTradeClient::new(self.trade.clone())
    }
}

impl Journey<'_> {
    async fn license_and_invoice(&mut self, case_ids: &[String]) -> Result<(), JourneyError> {
        if !self.license_cases(&Vec::from_iter(case_ids)).await? {
            return Ok(());
        }
        for case_id in case_ids {
            self.poll_until_case_leaves_states(case_id, &UNCERTIFIED)
                .await?;
        }

        let request = clearance::IssuePaperRequest {
            case_ids: case_ids.to_vec(),
            kind: "invoice".to_owned(),
            ..Default::default()
        };
        let response = ExportPapersClient::new(self.actors.papers.clone())
            .issue_paper(long_request(&self.actors.exporter_token, request))
            .await;
        self.response_or_record_refusal("IssuePaper", response)
            .map(drop)
    }
}

fn describe_new_car(car: &SoldCar) -> clearance::NewCar {
    let dossier = &car.dossier;
    let facts: Map<_, _> = dossier
        .facts
        .clone()
        .into_iter()
        .filter(|(name, _)| name.starts_with("vehicle."))
        .collect();

    clearance::NewCar {
        vin: dossier.vehicle.vin.clone(),
        price: car.price.clone(),
        commodity_code: dossier.trip.clone().unwrap_or_default().commodity_code,
        facts: Struct::deserialize(facts).ok(),
        reference: car.stock_number.clone(),
        name: car.name.clone(),
        ..Default::default()
    }
}

/// The response of a call without which a sale cannot go on.
fn require<T>(
    step: &'static str,
    response: Result<Response<T>, Status>,
) -> Result<T, JourneyError> {
    response
        .map(Response::into_inner)
        .map_err(|status| step_failure_error(step, status))
}

/// The ids of the cases of a call that must succeed for every car.
fn require_all_cars(
    step: &'static str,
    response: Result<Response<clearance::CarResults>, Status>,
) -> Result<Vec<String>, JourneyError> {
    require(step, response)?
        .results
        .into_iter()
        .map(|result| match result.problem {
            Some(problem) => Err(JourneyError::Refused(vec![Refusal::from_problem(
                step, problem,
            )])),
            None => Ok(result.case_id),
        })
        .collect()
}
