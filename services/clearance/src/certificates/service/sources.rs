//! Reads the basis and the headline of a certificate, and signs the sources as a statement.
//!
//! The sources of the facts come from the certificate's basis. Use and exit come later, so they are read from the case.

use tongguan_access::Caller;
use tongguan_border::Reason;
use tongguan_certificate::{Certificate, Record, Sources, Statement};
use tongguan_language::headline::{Headline, HeadlineKind};
use tongguan_vocabulary::Tenant;

use super::Certificates;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::evidence::RuleReason;
use crate::domain::cases::sources::{self, Basis};
use crate::domain::cases::{Case, State};
use crate::error::Error;

/// What the issuer knows about a certificate beyond its signed record.
#[derive(Debug, Clone)]
pub(crate) struct Background {
    pub(crate) headline: Headline,
    /// Its sources also say who recorded the licence, the use and the exit.
    pub(crate) basis: Basis,
    /// The requirements that the car has still to meet. Empty until they are added.
    pub(crate) conditions: Vec<RuleReason>,
    pub(crate) exporter_name: String,
    /// True if it is a test certificate only because its issuer was simulated.
    is_test_of_issuer: bool,
}

impl Background {
    pub(super) fn add_conditions(&mut self, conditions: Vec<RuleReason>) {
        self.basis.name_conditions(&conditions);
        self.conditions = conditions;
    }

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
        let tenant = &caller.tenant;
        match self.case_store.find_case(tenant, issued.case).await? {
            Some(case) => self.read_stored_background(tenant, &case, issued).await,
            None => Ok(None),
        }
    }

    /// Like [`Certificates::read_background`], with the conditions that the worker last stored.
    pub(super) async fn read_stored_background(
        &self,
        tenant: &Tenant,
        case: &Case,
        issued: &IssuedCertificate,
    ) -> Result<Option<Background>, Error> {
        let current = self
            .case_store
            .find_current_judgement(tenant, case.id)
            .await?;
        self.read_background(tenant, case, issued, current.as_ref())
            .await
    }

    /// The background of a certificate with its conditions.
    pub(crate) async fn read_background(
        &self,
        tenant: &Tenant,
        case: &Case,
        issued: &IssuedCertificate,
        current: Option<&CurrentJudgement>,
    ) -> Result<Option<Background>, Error> {
        let signed = Certificate::from_cose(&issued.cose)?;
        let mut background =
            self.derive_background(tenant, case, issued, signed.record(), current)?;
        if let Some(background) = &mut background {
            background.add_conditions(self.read_conditions(tenant, case, current).await);
        }
        Ok(background)
    }

    /// The basis of a car with its conditions: that of its latest certificate, unless the case has
    /// gone back to the steps before one.
    pub(crate) async fn read_basis_of_car(
        &self,
        tenant: &Tenant,
        case: &Case,
        latest: Option<&IssuedCertificate>,
        current: Option<&CurrentJudgement>,
    ) -> Result<Option<Basis>, Error> {
        let awaits_certificate =
            case.can_be_submitted() || matches!(case.state, State::Ready | State::Licensed);
        let mut basis = match latest {
            _ if awaits_certificate => Basis::before_certificate(case),
            Some(issued) => issued.read_basis(
                case,
                Certificate::from_cose(&issued.cose)?.record(),
                current,
            )?,
            None => None,
        };

        if let Some(basis) = &mut basis {
            basis.name_conditions(&self.read_conditions(tenant, case, current).await);
        }
        Ok(basis)
    }

    /// The background of a certificate without its conditions; `None` if the case has no decision.
    pub(super) fn derive_background(
        &self,
        tenant: &Tenant,
        case: &Case,
        issued: &IssuedCertificate,
        record: &Record,
        current: Option<&CurrentJudgement>,
    ) -> Result<Option<Background>, Error> {
        let in_authority = self.config.authorities.contains(tenant) && !tenant.is_sandbox();
        let is_real_issuer = !self.issuer.simulated;

        let complete = |mut basis: Basis| {
            basis.sources =
                sources::certificate_sources(case, record, basis.sources, in_authority)?;
            let headline =
                sources::certificate_headline(tenant, case, record, &basis.sources, is_real_issuer);
            Some(Background {
                exporter_name: case.exporter.name.clone(),
                is_test_of_issuer: headline.kind == HeadlineKind::Test && !case.is_test(tenant),
                headline,
                basis,
                conditions: Vec::new(),
            })
        };
        Ok(issued.read_basis(case, record, current)?.and_then(complete))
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
