//! Customs clears licences of 20 cars: by turns car by car, and as a whole declaration.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use tongguan_access::Role as Actor;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Channel, wire};
use tonic::Status;

use super::fleet::Fleet;
use super::meter::LatencyRecorder;
use super::target::LoadTarget;
use super::{
    Baseline, LoadError, ProgressCallback, ScenarioResult, certificates, mint_personal_token,
    preparation_error, service_channel,
};
use crate::client::with_bearer;
use crate::journey::declaration::build_declaration;

/// The cars of one licence.
pub const CARS: u32 = 20;

/// Takes `pairs` licences through the single calls, and as many through those for a declaration.
pub async fn run_declaration_scenario(
    target: &LoadTarget,
    fleet: &Fleet,
    pairs: u32,
    progress: ProgressCallback<'_>,
) -> Result<ScenarioResult, LoadError> {
    let mut licences: BTreeMap<String, Vec<pb::Certificate>> = BTreeMap::new();
    for certificate in
        certificates::issue_certificates(target, fleet, 2 * pairs * CARS, progress).await?
    {
        let car = certificate.car.clone().unwrap_or_default();
        licences
            .entry(car.licence_number)
            .or_default()
            .push(certificate);
    }

    let meter = LatencyRecorder::default();
    let service = service_channel(target, "tongguan.clearance.v1.ExportClearance")?;
    let mut customs = Customs {
        client: ExportClearanceClient::new(meter.wrap_channel(service)),
        token: mint_personal_token(target, "customs", Actor::CustomsOfficer, "officer")?,
        today: wire::date(target.clock.today_in_china().into()),
    };

    let (usage_before, started_at) = (target.current_usage(), Instant::now());
    let (mut single, mut whole) = (Duration::ZERO, Duration::ZERO);
    for (index, cars) in licences.values().enumerate() {
        let number = format!("94022026{index:010}");
        if index % 2 == 0 {
            single += customs
                .clear_car_by_car(&number, cars)
                .await
                .map_err(preparation_error)?;
        } else {
            whole += customs
                .clear_declaration(&number, cars)
                .await
                .map_err(preparation_error)?;
        }
    }

    let wall_seconds = started_at.elapsed().as_secs_f64();
    let latencies = meter.latencies();
    let calls = latencies.iter().map(|method| method.calls as u64).sum();
    let incomplete = licences
        .iter()
        .filter(|(_, cars)| cars.len() != CARS as usize);
    Ok(ScenarioResult {
        latencies,
        answers: BTreeMap::from([("Ok".to_owned(), calls)]),
        goodput: f64::from(2 * pairs * CARS) / wall_seconds,
        wall_seconds,
        processes: target.usage_since(&usage_before),
        baseline: Baseline::new(
            "wall time of 20 calls of ConsumeCertificate",
            single / pairs,
            whole / pairs,
        ),
        bytes_each: None,
        faults: incomplete
            .map(|(number, cars)| format!("licence {number} has {} cars", cars.len()))
            .collect(),
    })
}

struct Customs {
    client: ExportClearanceClient<Channel>,
    token: String,
    today: tongguan_api::google::r#type::Date,
}

impl Customs {
    /// Returns the time of the uses alone.
    async fn clear_car_by_car(
        &mut self,
        number: &str,
        cars: &[pb::Certificate],
    ) -> Result<Duration, Status> {
        let mut clearing = Duration::ZERO;
        for car in cars {
            let request = pb::ReserveCertificateRequest {
                certificate_id: car.certificate_id.clone(),
                movement: number.to_owned(),
                accept_test: true,
                ..Default::default()
            };
            let reservation = self
                .client
                .reserve_certificate(with_bearer(&self.token, request))
                .await?;

            let request = pb::ConsumeCertificateRequest {
                certificate_id: car.certificate_id.clone(),
                reservation_id: reservation.into_inner().reservation_id,
                accept_test: true,
                ..Default::default()
            };
            let started_at = Instant::now();
            self.client
                .consume_certificate(with_bearer(&self.token, request))
                .await?;
            clearing += started_at.elapsed();

            let request = pb::RecordExitRequest {
                case_id: car.case_id.clone(),
                date: Some(self.today),
                declaration_number: number.to_owned(),
                ..Default::default()
            };
            self.client
                .record_exit(with_bearer(&self.token, request))
                .await?;
        }
        Ok(clearing)
    }

    /// Returns the time of the clearance alone.
    async fn clear_declaration(
        &mut self,
        number: &str,
        cars: &[pb::Certificate],
    ) -> Result<Duration, Status> {
        let vins: Vec<&str> = cars
            .iter()
            .filter_map(|car| Some(car.car.as_ref()?.vin.as_str()))
            .collect();
        let declaration =
            Some(build_declaration(&mut self.client, &self.token, number, &vins).await?);

        let request = pb::ReserveExportDeclarationRequest {
            declaration: declaration.clone(),
            ..Default::default()
        };
        self.client
            .reserve_export_declaration(with_bearer(&self.token, request))
            .await?;

        let request = pb::ClearExportDeclarationRequest {
            declaration: declaration.clone(),
            ..Default::default()
        };
        let started_at = Instant::now();
        self.client
            .clear_export_declaration(with_bearer(&self.token, request))
            .await?;
        let clearing = started_at.elapsed();

        let request = pb::RecordDeclarationExitRequest {
            declaration,
            date: Some(self.today),
            ..Default::default()
        };
        self.client
            .record_declaration_exit(with_bearer(&self.token, request))
            .await?;
        Ok(clearing)
    }
}
