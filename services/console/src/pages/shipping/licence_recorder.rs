//! Who enters licences: the exporter or an officer.

use tongguan_api::clearance::v1::ListLicenceBatchesRequest;

use crate::api::{ApiError, default_if_refused};
use crate::pages::PageContext;

/// The capacity in which the user enters a licence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LicenceRecorder {
    /// No authority works on this installation, so the exporter reports what it received.
    Exporter,
    Officer,
    SomebodyElse,
}

/// True if no authority works on this installation, so that the exporter reports its licences and exits.
pub(in crate::pages) async fn reports_own_steps(context: &PageContext) -> Result<bool, ApiError> {
    if let Some(company) = context.gateway.find_company().await? {
        return Ok(company.reports_own_steps);
    }

    let query = ListLicenceBatchesRequest {
        page_size: 1,
        ..Default::default()
    };
    let batches = default_if_refused(context.gateway.call(&query).await)?;
    Ok(batches.reports_own_steps())
}

pub(super) async fn fetch_licence_recorder_role(
    context: &PageContext,
) -> Result<LicenceRecorder, ApiError> {
    let user = &context.user;
    Ok(
        if user.has_scope("clearance.submit") && reports_own_steps(context).await? {
            LicenceRecorder::Exporter
        } else if user.has_scope("clearance.licence") {
            LicenceRecorder::Officer
        } else {
            LicenceRecorder::SomebodyElse
        },
    )
}
