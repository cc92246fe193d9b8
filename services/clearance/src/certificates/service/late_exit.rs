//! An exit that took place while the certificate was valid, and is reported after its expiry. A licence ends on 31 December, so
//! this is the usual way of a car that leaves in the last days of a year.

use time::{Date, Duration, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_border::{Reason, Severity};
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::day_in_china;
use uuid::Uuid;

use super::Certificates;
use super::exits::check_event_date;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::calendar::start_of_day_in_china;
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::judgement::StaleJudgement;
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::error::Error;

impl Certificates {
    /// Uses the lapsed certificate of a case for an exit on one of its signed days. `caller` must already act within the owning tenant.
    #[tracing::instrument(skip_all)]
    pub(super) async fn record_late_exit(
        &self,
        caller: &Caller,
        idempotency: IdempotentRequest,
        case: &Case,
        certificate_id: Uuid,
        exit: VehicleExit,
    ) -> Result<Case, Error> {
        self.issuer.ensure_signing_not_blocked()?;

        let certified_on = case
            .certified_at()
            .map(|at| (day_in_china(at), "it was certified"));
        check_event_date(exit.date, certified_on, self.clock.today_in_china())?;
        if let Some(last_day) = case.certificate_last_day().filter(|day| *day < exit.date) {
            return Err(CertificateRefusal::ExitAfterLastDay { last_day }.into());
        }

        let is_authority = caller.is_authority_officer(&self.config.authorities);
        if !is_authority {
            self.ensure_own_word_suffices(caller, case, &exit).await?;
        }

        let is_stop = |reason: &Reason| reason.severity() > Severity::Doubt;
        self.ensure_no_conflict(&caller.tenant, case, &exit.declaration, is_stop)
            .await?;

        let copy = self.get_certificate(caller, certificate_id).await?;
        let context = self.callers.change_context(caller);
        let is_real_issuer = !self.issuer.simulated;
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let cleared_at = issued.estimate_time_of_use(exit.date, context.at);
            issued.state = issued
                .state
                .consume_afterwards(&exit.declaration, cleared_at)?;
            if case.lapsed_certificate(context.at) != Some(issued.id) {
                return Err(StaleJudgement.into());
            }

            // An authority records a fact here, so an open difference stays open and refuses nothing.
            issued.adopt_settlement(&copy);
            issued.border.record_mover(is_authority)?;
            if !is_authority {
                issued.border.ensure_car_may_pass(&issued.car)?;
            }
            case.record_late_exit(
                exit.clone(),
                &self.config.deregistration_reminder_days,
                context.at,
            );
            Ok(())
        };

        let case = self
            .store
            .record_late_exit(
                &idempotency,
                &context,
                certificate_id,
                is_real_issuer,
                &change,
            )
            .await?;
        self.wake_worker.notify_one();
        Ok(case)
    }

    /// Fails if an authority works for the tenant, or if anything stands against the car. Otherwise an earlier day would be a way
    /// around a suspension.
    async fn ensure_own_word_suffices(
        &self,
        caller: &Caller,
        case: &Case,
        exit: &VehicleExit,
    ) -> Result<(), Error> {
        let tenant = &caller.tenant;
        if self.callers.authorities().has_authority_for(tenant) {
            let matter = "recording an exit after the certificate has expired".to_owned();
            return Err(PermissionObstacle::AuthorityRequired { matter }.into());
        }

        let objection = match case.suspended_because() {
            Some(suspension) if case.missed_last_day().is_none() => Some(suspension.to_owned()),
            _ => {
                self.judge
                    .find_objection_to_exported_car(tenant, case, exit.date)
                    .await?
            }
        };
        objection.map_or(Ok(()), |why| {
            Err(CertificateRefusal::ExpiredUnderObjection { why }.into())
        })
    }
}

impl IssuedCertificate {
    /// The time of a use of which only the day is known. At noon in China it is the same day in UTC.
    pub(super) fn estimate_time_of_use(&self, day: Date, now: OffsetDateTime) -> OffsetDateTime {
        let noon = start_of_day_in_china(day) + Duration::hours(12);
        noon.max(self.issued_at).min(now)
    }
}
