//! Who enters licences: the exporter or an officer.

use tongguan_api::clearance::v1::Company;

use crate::api::ApiError;
use crate::pages::PageContext;
use crate::user::User;

/// The capacity in which the user enters a licence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LicenceRecorder {
    /// No authority works on this installation, so the exporter reports what it received.
    Exporter,
    Officer,
    SomebodyElse,
}

impl LicenceRecorder {
    /// Decides in which capacity a user enters licences: as an exporter who reports its own steps, as an officer, or not at
    /// all.
    pub(super) fn for_user(user: &User, company: Option<&Company>) -> Self {
        let is_officer = user.has_scope("clearance.licence");
        let reports_own_steps = company.map_or(!is_officer, |company| company.reports_own_steps);

        if reports_own_steps && user.has_scope("clearance.submit") {
            Self::Exporter
        } else if is_officer {
            Self::Officer
        } else {
            Self::SomebodyElse
        }
    }
}

pub(super) async fn fetch_licence_recorder_role(
    context: &PageContext,
) -> Result<LicenceRecorder, ApiError> {
    let company = context.gateway.find_company().await?;
    Ok(LicenceRecorder::for_user(&context.user, company.as_ref()))
}
