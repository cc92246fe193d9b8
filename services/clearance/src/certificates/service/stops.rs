//! The stops of a whole declaration that also refuse the reservation or the use of one certificate.

use tongguan_access::Caller;
use tongguan_border::{Reason, Severity};
use tongguan_certificate::Certificate;
use tongguan_language::Language;
use tongguan_rpc::Violation;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use super::sources::accepts_test;
use crate::cases::error::CaseError;
use crate::certificates::error::CertificateError;
use crate::domain::cases::Case;
use crate::error::Error;

impl Certificates {
    /// Lists what stops an unused certificate under this declaration number, or else under that of
    /// its reservation.
    pub(super) async fn list_stops_of_move(
        &self,
        caller: &Caller,
        id: Uuid,
        number: Option<&str>,
        is_test_requested: bool,
    ) -> Result<Vec<Reason>, Error> {
        let tenant = &caller.tenant;
        let issued = self.store.find_certificate(tenant, id).await?;
        let Some(issued) = issued.filter(|issued| issued.state.used_at().is_none()) else {
            return Ok(Vec::new());
        };
        let case = self.case_store.find_case(tenant, issued.case).await?;
        let case = case.ok_or(CaseError::NotFound { id: issued.case })?;

        let mut stops = Vec::new();
        if !accepts_test(is_test_requested, Some(caller), tenant) {
            let signed = Certificate::from_cose(&issued.cose)?;
            let background =
                self.derive_background(tenant, &case, &issued, signed.record(), None)?;
            stops = background.map_or_default(|background| background.list_test_refusals());
        }
        if let Some(number) = number.or(issued.state.declaration_number()) {
            stops.extend(self.list_conflicts(tenant, &case, number).await?);
        }

        stops.retain(|reason| reason.severity() > Severity::Doubt);
        Ok(stops)
    }

    /// Fails if a conflict that `counts` stands against clearing the car under this number.
    pub(super) async fn ensure_no_conflict(
        &self,
        tenant: &Tenant,
        case: &Case,
        number: &str,
        counts: fn(&Reason) -> bool,
    ) -> Result<(), Error> {
        let mut conflicts = self.list_conflicts(tenant, case, number).await?;
        conflicts.retain(counts);
        refuse_move_at("declaration_number", &conflicts)
    }
}

/// Fails as a whole declaration does, if there is a stop.
pub(super) fn refuse_move(stops: &[Reason]) -> Result<(), Error> {
    refuse_move_at("movement", stops)
}

fn refuse_move_at(number_field: &str, stops: &[Reason]) -> Result<(), Error> {
    if stops.is_empty() {
        return Ok(());
    }

    let describe = |reason: &Reason| {
        let field = match reason {
            Reason::TestRefused | Reason::IssuerSimulated => "accept_test",
            _ => number_field,
        };
        Violation {
            field: field.to_owned(),
            reason: reason.code().to_owned(),
            description: reason.text(Language::English).to_owned(),
            ..Violation::default()
        }
    };
    Err(CertificateError::DeclarationRefused {
        faults: stops.iter().map(describe).collect(),
    }
    .into())
}
