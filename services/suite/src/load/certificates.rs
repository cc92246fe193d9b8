//! Issues certificates through all steps, for scenarios that start with certified cars.

use tokio::task::JoinSet;
use tongguan_access::Role as Actor;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;

use super::fleet::Fleet;
use super::target::LoadTarget;
use super::{LoadError, ProgressCallback, TENANT, mint_token, preparation_error, service_channel};
use crate::client::long_request;
use crate::journey::{Actors, CaseWatcher, bulk};

/// Issues `count` certificates, each with its QR text.
pub(super) async fn issue_certificates(
    target: &LoadTarget,
    fleet: &Fleet,
    count: u32,
    progress: ProgressCallback<'_>,
) -> Result<Vec<pb::Certificate>, LoadError> {
    let is_certified = |model: &usize| {
        let expected = fleet.sample(*model).expect.as_ref();
        expected.is_some_and(|expected| expected.state == "CERTIFIED")
    };
    let model = (0..fleet.model_count())
        .find(is_certified)
        .unwrap_or_default();
    let tenant = TENANT
        .parse()
        .map_err(crate::demo_env::DemoEnvError::from)?;
    let actors = Actors::for_dossier(&target.suite, &tenant, fleet.sample(model), &target.clock)
        .ok_or(LoadError::RoleMissing)?;

    let watcher = CaseWatcher::default();
    let mut background = JoinSet::new();
    background.spawn(watcher.clone().follow_case_events(actors.clone()));
    for first in (0..count).step_by(bulk::MAX_CARS) {
        let numbers = first..count.min(first + bulk::MAX_CARS as u32);
        let cars = fleet.generate_cars(model, numbers);
        let car_count = cars.len() as u64;
        actors.run_dossiers_in_bulk(&watcher, cars).await?;
        progress(car_count);
    }
    drop(background);

    fetch_certificates(target).await
}

/// The certificates of all certified cases of the scenarios' tenant.
async fn fetch_certificates(target: &LoadTarget) -> Result<Vec<pb::Certificate>, LoadError> {
    let service = service_channel(target, "tongguan.clearance.v1.ExportClearance")?;
    let mut client =
        ExportClearanceClient::new(service).max_decoding_message_size(64 * 1024 * 1024);
    let token = mint_token(target, Actor::Auditor)?;

    let mut certificates = Vec::new();
    let mut page_token = String::new();
    loop {
        let request = pb::ListCasesRequest {
            page_size: 100,
            page_token,
            state: pb::CaseState::Certified.into(),
            ..Default::default()
        };
        let page = client
            .list_cases(long_request(&token, request))
            .await
            .map_err(preparation_error)?
            .into_inner();

        for case in page.cases {
            let request = pb::GetCertificateRequest {
                certificate_id: case.certificate_id,
                ..Default::default()
            };
            let certificate = client.get_certificate(long_request(&token, request)).await;
            certificates.push(certificate.map_err(preparation_error)?.into_inner());
        }

        page_token = page.next_page_token;
        if page_token.is_empty() {
            return Ok(certificates);
        }
    }
}
