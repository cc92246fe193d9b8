//! Reads the sources and the headline of a certificate, and signs the sources as a statement.
//!
//! The sources of the facts come from the certificate's basis. Use and exit come later, so they are read from the case.

use tongguan_access::Caller;
use tongguan_border::Reason;
use tongguan_certificate::{Certificate, Record, Sources, Statement};
use tongguan_language::headline::{Headline, HeadlineKind};
use tongguan_vocabulary::Tenant;

use super::Certificates;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::sources::{self, Basis};
use crate::error::Error;

/// What the issuer knows about a certificate beyond its signed record.
#[derive(Debug, Clone)]
pub(crate) struct Background {
    pub(crate) headline: Headline,
    pub(crate) sources: Sources,
    pub(crate) exporter_name: String,
    pub(super) odometer_km: Option<u64>,
    /// True if it is a test certificate only because its issuer was simulated.
    is_test_of_issuer: bool,
}

impl Background {
    /// The reasons for which a caller who accepts no test certificate stops this one.
    pub(super) fn list_test_refusals(&self) -> Vec<Reason> {
        let is_test = self.headline.kind == HeadlineKind::Test;
        [
            (is_test, Reason::TestRefused),
            (self.is_test_of_issuer, Reason::IssuerSimulated),
        ]
        .into_iter()
        .filter_map(|(holds, reason)| holds.then_some(reason))
        .collect()
    }
}

/// True if the caller lets the test certificates of the tenant `owner` count like real ones.
pub(super) fn accepts_test(is_requested: bool, caller: Option<&Caller>, owner: &Tenant) -> bool {
    is_requested || owner.is_sandbox() && caller.is_some_and(|caller| caller.home_tenant() == owner)
}

impl Certificates {
    /// Says who stands behind the facts of a certificate, and who recorded its licence, use and exit. The caller's right to read
    /// the certificate must have been checked already.
    pub(crate) async fn certificate_background(
        &self,
        caller: &Caller,
        issued: &IssuedCertificate,
    ) -> Result<Option<Background>, Error> {
        let certificate = Certificate::from_cose(&issued.cose)?;
        let tenant = &caller.tenant;
        let case = self.case_store.find_case(tenant, issued.case).await?;
        Ok(case
            .and_then(|case| self.derive_background(tenant, &case, issued, certificate.record())))
    }

    /// The background of a certificate of this case; `None` if the case has no decision.
    pub(crate) fn derive_background(
        &self,
        tenant: &Tenant,
        case: &Case,
        issued: &IssuedCertificate,
        record: &Record,
    ) -> Option<Background> {
        let in_authority = self.config.authorities.contains(tenant) && !tenant.is_sandbox();
        let stored_basis = issued.basis.as_deref().cloned();
        let basis = stored_basis.or_else(|| Basis::derive(case, record))?;
        let odometer_km = basis.odometer_km;
        let sources = sources::certificate_sources(case, record, basis, in_authority)?;

        let headline =
            sources::certificate_headline(tenant, case, record, &sources, !self.issuer.simulated);

        Some(Background {
            exporter_name: case.exporter.name.clone(),
            is_test_of_issuer: headline.kind == HeadlineKind::Test && !case.is_test(tenant),
            headline,
            sources,
            odometer_km,
        })
    }

    /// Signs the sources with the issuer's current key.
    pub(crate) async fn sign_sources(
        &self,
        issued: &IssuedCertificate,
        sources: Sources,
    ) -> Result<Vec<u8>, Error> {
        let statement = Statement {
            certificate: Certificate::from_cose(&issued.cose)?.digest(),
            // The key is valid by the real time, never by that of a sandbox.
            issued_at: self.clock.without_offset().now().into(),
            sources,
        };
        self.issuer
            .keys
            .issuer
            .run_signing(move |key| statement.sign(key))
            .await
    }
}
