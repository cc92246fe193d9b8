//! The SIMULATED licence authority, a client of the public API; its licences are not permits.
//! It takes the place of a connector to a province's commerce department.

use std::time::Duration;

use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Channel, wire};
use tongguan_vocabulary::day_in_china;
use tonic::{Code, Status};

use crate::client::with_bearer;

/// Pause before the event stream is opened again.
const RECONNECT_PAUSE: Duration = Duration::from_secs(2);

/// The request that records a simulated licence for a submitted batch. The licence is dated with the day of submission in
/// China.
pub fn simulated_licence_request(
    batch: &clearance::LicenceBatch,
) -> clearance::RecordLicenceRequest {
    let batch_serial = batch.batch_id.rsplit('-').next().unwrap_or_default();
    let submission_day = batch
        .update_time
        .as_ref()
        .and_then(wire::instant)
        .map(day_in_china);

    clearance::RecordLicenceRequest {
        submit_open_batch: false,
        submit_time: None,
        override_reason: String::new(),
        request_id: format!("{batch_serial}-licence"),
        batch_id: batch.batch_id.clone(),
        licence_number: format!("SIMULATED-{batch_serial}"),
        issuer: "SIMULATED licence authority".to_owned(),
        issued: submission_day.map(|submission_day| wire::date(submission_day.into())),
        valid_until: None,
        quantity: batch.declared_quantity,
        simulated: true,
    }
}

/// Acts as the licence authority: issues a licence for every submitted batch of a tenant, also for batches in past events, and
/// passes a line about each to `report_line`. Continues after outages, and returns only if the service refuses the token.
pub async fn serve(
    channel: Channel,
    create_token: impl Fn() -> String,
    report_line: impl Fn(&str),
) -> Status {
    let mut client = ExportClearanceClient::new(channel);
    let mut resume_token = String::new();

    loop {
        // Without an error, the stream ended after an hour or because the service stops.
        if let Err(status) =
            license_batches_from_events(&mut client, &create_token, &report_line, &mut resume_token)
                .await
        {
            match status.code() {
                Code::Unauthenticated | Code::PermissionDenied => return status,
                _ => report_line(&format!("{}; trying again", status.message())),
            }
        }
        tokio::time::sleep(RECONNECT_PAUSE).await;
    }
}

/// Watches the case events after `resume_token` and issues a licence for each submitted batch, until the stream ends. Advances
/// `resume_token` after each event.
async fn license_batches_from_events(
    client: &mut ExportClearanceClient<Channel>,
    create_token: &impl Fn() -> String,
    report_line: &impl Fn(&str),
    resume_token: &mut String,
) -> Result<(), Status> {
    let request = clearance::WatchCasesRequest {
        resume_token: resume_token.clone(),
        ..Default::default()
    };
    let mut events = client
        .watch_cases(with_bearer(&create_token(), request))
        .await?
        .into_inner();
    let mut last_batch_id = String::new();

    loop {
        let event = match events.message().await {
            Ok(Some(event)) => event,
            // The stream ended or its token expired.
            Ok(None) => return Ok(()),
            Err(status) if status.code() == Code::Unauthenticated => return Ok(()),
            Err(status) => return Err(status),
        };

        // Each car of a batch has its own event about the submission, with the batch's id in `reason`. One licence covers them
        // all.
        if event.kind == "BATCH_SUBMITTED" && event.reason != last_batch_id {
            license_batch(client, create_token, report_line, &event.reason).await?;
            last_batch_id = event.reason;
        }
        *resume_token = event.resume_token;
    }
}

/// Records a simulated licence for a batch that is still waiting for one, and reports the result.
async fn license_batch(
    client: &mut ExportClearanceClient<Channel>,
    create_token: &impl Fn() -> String,
    report_line: &impl Fn(&str),
    batch_id: &str,
) -> Result<(), Status> {
    let request = clearance::GetLicenceBatchRequest {
        batch_id: batch_id.to_owned(),
    };
    let batch = client
        .get_licence_batch(with_bearer(&create_token(), request))
        .await?
        .into_inner();
    if batch.state() != clearance::licence_batch::State::Submitted {
        return Ok(());
    }

    let line = match client
        .record_licence(with_bearer(
            &create_token(),
            simulated_licence_request(&batch),
        ))
        .await
    {
        Ok(response) => format!(
            "{}: {} cars to {}, batch {batch_id}",
            response.into_inner().licence_number,
            batch.declared_quantity,
            batch.destination
        ),
        // For example, a car of the batch was reported stolen in the meantime.
        Err(status) if status.code() == Code::FailedPrecondition => {
            format!("batch {batch_id} gets no licence: {}", status.message())
        }
        Err(status) => return Err(status),
    };
    report_line(&line);
    Ok(())
}
