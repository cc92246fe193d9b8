//! Customs checks a certificate against the car in front of it, and learns what it can do next.

use tongguan_access::Caller;
use tongguan_certificate::{Comparison, Condition, SeenOnCar};
use uuid::Uuid;

use super::reservations::find_own_reservation;
use super::sources::Background;
use super::verified::match_results_by_field;
use super::{Certificates, compare_with_car};
use crate::cases::domain::Case;
use crate::cases::domain::car_history::timeline::COMPARED;
use crate::cases::store::AuditEvent;
use crate::certificates::domain::car::CarComparison;
use crate::certificates::domain::certificate::{CertificateRefusal, CertificateState};
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

/// The result of a check by customs.
pub(crate) struct CustomsCheckResult {
    pub(crate) issued: IssuedCertificate,
    pub(crate) comparisons: Vec<Comparison>,
    pub(crate) background: Option<Background>,
    pub(crate) conditions: Vec<Condition>,
    /// True if the caller's office holds the reservation.
    pub(crate) is_own_reservation: bool,
    /// The RPCs that the certificate allows this caller, without those that need an override reason.
    pub(crate) next: Vec<&'static str>,
}

impl Certificates {
    /// Compares a certificate with the car. A difference is stored, so that the certificate can then be reserved or used only
    /// with a reason.
    pub(crate) async fn check_certificate(
        &self,
        caller: &Caller,
        (id, seen): (Uuid, SeenOnCar),
    ) -> Result<CustomsCheckResult, Error> {
        self.issuer.ensure_signing_not_blocked()?;

        // An outage does not fail the check, because the car is judged again when its certificate is reserved or used.
        match self.approve_or_suspend(caller, id).await {
            Err(Error::Peer(error)) => {
                tracing::warn!(%error, "a car was checked without its current evidence");
            }
            result => drop(result?),
        }

        let issued = self.get_certificate(caller, id).await?;
        let background = self.certificate_background(caller, &issued).await?;
        let conditions = self.read_conditions(&caller.tenant, issued.case).await?;
        let comparisons = compare_with_car(&issued, &seen)?;
        let issued = self.record_comparison(caller, issued, &comparisons).await?;

        let own_reservation =
            find_own_reservation(&issued, &caller.tenant, caller, &self.config.authorities);
        Ok(CustomsCheckResult {
            is_own_reservation: own_reservation.is_some(),
            next: list_next_rpcs(&issued, caller),
            issued,
            comparisons,
            background,
            conditions,
        })
    }

    /// Stores the result of a comparison, and returns the certificate as it is then.
    async fn record_comparison(
        &self,
        caller: &Caller,
        issued: IssuedCertificate,
        comparisons: &[Comparison],
    ) -> Result<IssuedCertificate, Error> {
        let mut car = issued.car.clone();
        car.record_results(match_results_by_field(comparisons));

        // The comparison is not stored if the certificate has ended or nothing is new. Once an authority has found that the car
        // differs, only an authority can record another comparison.
        let has_ended = matches!(
            issued.state,
            CertificateState::Used { .. }
                | CertificateState::Revoked { .. }
                | CertificateState::Superseded { .. }
                | CertificateState::Expired
        );
        let is_authority = caller.is_authority_officer(&self.config.authorities);
        let mut border = issued.border.clone();
        if is_authority {
            border.record_authoritys_check(&car, match_results_by_field(comparisons));
        }
        let is_unchanged = car == issued.car && border == issued.border;
        let needs_authority = issued.border.is_disputed_by_authority && !is_authority;
        if has_ended || is_unchanged || needs_authority {
            return Ok(issued);
        }

        let id = issued.id;
        let context = self.callers.change_context(caller);
        // A check needs no idempotency key, because repeating it changes nothing.
        let idempotency = self
            .callers
            .idempotent_request(caller, "CheckCertificate", "", &());

        let change = |issued: &mut IssuedCertificate, _: &mut Case| {
            issued
                .car
                .record_results(match_results_by_field(comparisons));
            if is_authority {
                issued
                    .border
                    .record_authoritys_check(&issued.car, match_results_by_field(comparisons));
            }

            Ok(build_comparison_event(&issued.car))
        };

        let issued = self
            .store
            .change_certificate_notes(&idempotency, &context, id, &change)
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
            result,
            Err(Error::Certificate(CertificateRefusal::OtherCar { .. }))
        );
        if is_other_car && caller.is_authority_officer(&self.config.authorities) {
            self.note_seen_car(caller, id, seen).await?;
        }
        result
    }

    /// Stores for the car's later cases what an authority saw in a call that changes nothing else.
    pub(super) async fn note_seen_car(
        &self,
        caller: &Caller,
        id: Uuid,
        seen: &SeenOnCar,
    ) -> Result<(), Error> {
        let issued = self.get_certificate(caller, id).await?;
        let comparisons = compare_with_car(&issued, seen)?;
        let compare = |issued: &IssuedCertificate| {
            let mut car = CarComparison {
                differs: issued.border.refused_for.clone(),
                ..CarComparison::default()
            };
            car.record_results(match_results_by_field(&comparisons));
            car
        };
        if !issued.state.is_usable() || compare(&issued).differs == issued.border.refused_for {
            return Ok(());
        }

        let idempotency = self
            .callers
            .idempotent_request(caller, "CheckCertificate", "", &());
        let change = |issued: &mut IssuedCertificate, _: &mut Case| {
            let car = compare(issued);
            issued.border.refused_for.clone_from(&car.differs);
            Ok(build_comparison_event(&car))
        };
        self.store
            .change_certificate_notes(
                &idempotency,
                &self.callers.change_context(caller),
                id,
                &change,
            )
            .await
            .map(drop)
    }
}

fn list_next_rpcs(issued: &IssuedCertificate, caller: &Caller) -> Vec<&'static str> {
    let is_open_to_caller = issued
        .state
        .ensure_not_reserved_by_other_organisation(caller.organisation.as_deref())
        .is_ok();

    let is_possible = |rpc: &&str| match *rpc {
        "ReserveCertificate" => issued.car.has_no_difference(),
        "ConsumeCertificate" => is_open_to_caller && issued.car.is_accepted(),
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

fn build_comparison_event(car: &CarComparison) -> AuditEvent {
    let summary = if car.has_no_difference() {
        "the car agrees".to_owned()
    } else {
        format!("another car, which differs in {}", car.differing_fields())
    };
    AuditEvent::with_reason(COMPARED, &summary)
}
