//! Customs checks a certificate against the car in front of it, and learns what it can do next.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_border::{BorderFacts, Reason, is_mistyped_vin};
use tongguan_certificate::{Comparison, SeenOnCar};
use uuid::Uuid;

use super::requests::CheckRequest;
use super::sources::Background;
use super::{Certificates, compare_with_car};
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::car_history::timeline::COMPARED;
use crate::domain::certificates::car::Witness;
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::error::Error;

/// The result of a check by customs.
pub(crate) struct CustomsCheckResult {
    pub(crate) issued: IssuedCertificate,
    pub(crate) comparisons: Vec<Comparison>,
    pub(crate) background: Option<Background>,
    pub(crate) caveats: Caveats,
    pub(crate) facts: BorderFacts,
    /// The RPCs that the certificate allows this caller, without those that need an override reason.
    pub(crate) next: Vec<&'static str>,
}

impl Certificates {
    /// Compares a certificate with the car. A difference is stored, so that the certificate can then be reserved or used only
    /// with a reason.
    pub(crate) async fn check_certificate(
        self: &Arc<Self>,
        caller: &Caller,
        request: CheckRequest,
    ) -> Result<CustomsCheckResult, Error> {
        let CheckRequest {
            certificate_id: id,
            seen,
            accepts_test,
        } = request;
        self.issuer.ensure_signing_not_blocked()?;

        let tenant = &caller.tenant;
        let issued = self.get_certificate(caller, id).await?;
        let cars = self.read_cars_with_evidence(tenant, &[issued]).await?;
        let mut car = self.judge_for_customs(caller, cars).await?.swap_remove(0);

        let comparisons = compare_with_car(&car.issued, &seen)?;
        let compared = self
            .record_comparison(
                caller,
                car.issued.clone(),
                &comparisons,
                self.witness_of(caller),
            )
            .await?;
        (car.issued.car, car.issued.border) = (compared.car, compared.border);

        let (facts, background) =
            self.gather_border_facts(caller, &car, &comparisons, accepts_test)?;
        let caveats = car.list_caveats();
        let issued = car.issued;

        let mut next = list_next_rpcs(&issued, caller);
        let is_refused = facts.remarks.iter().any(|reason| {
            matches!(
                reason,
                Reason::NotChecked | Reason::DataLost | Reason::TestRefused
            )
        });
        if is_refused {
            next.retain(|rpc| !matches!(*rpc, "ReserveCertificate" | "ConsumeCertificate"));
        }

        Ok(CustomsCheckResult {
            issued,
            comparisons,
            background,
            caveats,
            facts,
            next,
        })
    }

    /// Who the caller is when it checks, reserves or uses a certificate.
    pub(super) fn witness_of(&self, caller: &Caller) -> Witness {
        if caller.is_authority_officer(&self.config.authorities) {
            Witness::Authority
        } else {
            Witness::Tenant
        }
    }

    /// Stores the result of a comparison, and returns the certificate as it is then. Nothing is stored if nothing is new, or if
    /// the car has left or the certificate has ended.
    async fn record_comparison(
        &self,
        caller: &Caller,
        issued: IssuedCertificate,
        comparisons: &[Comparison],
        witness: Witness,
    ) -> Result<IssuedCertificate, Error> {
        let mut comparisons = comparisons.to_vec();
        comparisons.retain(|comparison| !is_mistyped_vin(comparison));

        let (mut car, mut border) = (issued.car.clone(), issued.border.clone());
        border.record_comparison(&mut car, &comparisons, witness, 0);
        if car == issued.car && border == issued.border {
            return Ok(issued);
        }
        let is_open = match issued.state {
            CertificateState::Used { .. }
                if witness != Witness::Tenant && issued.recorded_arrival().is_none() =>
            {
                let cases = self
                    .case_store
                    .find_cases_without_documents(&caller.tenant, &[issued.case])
                    .await?;
                cases.iter().any(|case| case.way_out.exit().is_none())
            }
            CertificateState::Suspended { .. } => true,
            ref state => state.is_usable(),
        };
        if !is_open {
            return Ok(issued);
        }

        let context = self.callers.change_context(caller);
        // A check needs no idempotency key, because repeating it changes nothing.
        let idempotency = self
            .callers
            .idempotent_request(caller, "CheckCertificate", "", &());
        let change = |stored: &mut IssuedCertificate, case: &mut Case| {
            stored.adopt_settlement(&issued);
            stored.border.record_comparison(
                &mut stored.car,
                &comparisons,
                witness,
                case.version + 1,
            );
            Ok(build_comparison_event(stored))
        };

        let issued = self
            .store
            .change_certificate_notes(&idempotency, &context, issued.id, &change)
            .await?;
        Ok(self.with_expiry_applied(issued))
    }

    /// Passes on the result of a reservation or a use. If it was refused because an authority saw another car, that is stored first.
    pub(super) async fn note_refused_car(
        &self,
        caller: &Caller,
        id: Uuid,
        seen: &SeenOnCar,
        result: Result<IssuedCertificate, Error>,
    ) -> Result<IssuedCertificate, Error> {
        let is_other_car = matches!(
            result.as_ref().err().and_then(Error::downcast_ref),
            Some(CertificateError::Refused(
                CertificateRefusal::OtherCar { .. }
            ))
        );
        if is_other_car && self.witness_of(caller) == Witness::Authority {
            self.note_seen_car(caller, id, seen, Witness::Authority)
                .await?;
        }
        result
    }

    /// Stores what an authority saw in a call that changes nothing else, and returns the certificate as it is then.
    pub(super) async fn note_seen_car(
        &self,
        caller: &Caller,
        id: Uuid,
        seen: &SeenOnCar,
        witness: Witness,
    ) -> Result<IssuedCertificate, Error> {
        let issued = self.get_certificate(caller, id).await?;
        let comparisons = compare_with_car(&issued, seen)?;
        self.record_comparison(caller, issued, &comparisons, witness)
            .await
    }
}

/// The RPCs that pass without an override reason.
fn list_next_rpcs(issued: &IssuedCertificate, caller: &Caller) -> Vec<&'static str> {
    let is_open_to_caller = issued
        .state
        .ensure_not_reserved_by_other_organisation(caller.organisation.as_deref())
        .is_ok();
    let may_pass = issued.border.ensure_car_may_pass(&issued.car).is_ok();

    let is_possible = |rpc: &&str| match *rpc {
        "ReserveCertificate" => may_pass && issued.car.has_no_difference(),
        "ConsumeCertificate" => may_pass && is_open_to_caller,
        "ReleaseReservation" => is_open_to_caller,
        _ => true,
    };
    issued
        .state
        .allowed_rpcs()
        .iter()
        .copied()
        .filter(is_possible)
        .collect()
}

/// The exporter reads this event too, so it names no value.
fn build_comparison_event(issued: &IssuedCertificate) -> AuditEvent {
    let fields = issued.list_differing_fields();
    let summary = if fields.is_empty() {
        "the car agrees".to_owned()
    } else {
        format!("another car, which differs in {}", fields.join(", "))
    };
    AuditEvent::with_reason(COMPARED, &summary)
}
