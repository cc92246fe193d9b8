//! Records or corrects the day of a car's transfer pending export.

use tongguan_api::clearance::v1::{Car, Company};
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1::{
    RecordTransferPendingExportRequest, TransferPendingExport, Vehicle,
};

use super::company::build_export_transfer_record;
use super::selection::CarExt as _;
use crate::api::{ApiError, default_if_refused};
use crate::pages::PageContext;
use crate::texts::text;

/// A licence names the day, so it is fixed from then on.
pub(super) fn can_correct_transfer(car: &Car) -> bool {
    !car.has_licence() && !car.is_closed()
}

pub(super) fn transfer_day_of(vehicle: &Vehicle) -> Option<Date> {
    vehicle.transfer.as_ref()?.date
}

/// Gives the vehicle a transfer on this day. If the registry refuses the day, the recorded transfer stays.
pub(super) async fn record_transfer_day(
    context: &PageContext,
    vehicle: &Vehicle,
    company: &Company,
    day: Date,
) -> Result<(), ApiError> {
    let request_for = |transfer| build_request(vehicle, Some(transfer));

    let Some(recorded) = &vehicle.transfer else {
        let request = request_for(build_export_transfer_record(company, day));
        return context.post_idempotent_change(&request).await.map(drop);
    };
    if recorded.date == Some(day) {
        return Ok(());
    }

    // These calls have no idempotency key, because a form that is sent again after a refusal must undo the transfer again.
    undo_transfer(context, vehicle).await?;

    let corrected = request_for(TransferPendingExport {
        date: Some(day),
        ..recorded.clone()
    });
    let response = context.post_change_without_key(&corrected).await;
    if response.is_err() {
        // If the correction was stored after all, the registry refuses this call.
        default_if_refused(
            context
                .post_change_without_key(&request_for(recorded.clone()))
                .await,
        )?;
    }
    response.map(drop)
}

pub(super) async fn undo_transfer(
    context: &PageContext,
    vehicle: &Vehicle,
) -> Result<(), ApiError> {
    if vehicle.transfer.is_none() {
        return Ok(());
    }

    let language = context.request.language;
    let undo = RecordTransferPendingExportRequest {
        undo_because: text!(language, "exporter-vehicle-change-reason").to_owned(),
        document: text!(language, "exporter-vehicle-certificate").to_owned(),
        ..build_request(vehicle, vehicle.transfer.clone())
    };
    context.post_change_without_key(&undo).await.map(drop)
}

fn build_request(
    vehicle: &Vehicle,
    transfer: Option<TransferPendingExport>,
) -> RecordTransferPendingExportRequest {
    RecordTransferPendingExportRequest {
        vin: vehicle
            .details
            .iter()
            .map(|details| details.vin.as_str())
            .collect(),
        transfer,
        ..Default::default()
    }
}
