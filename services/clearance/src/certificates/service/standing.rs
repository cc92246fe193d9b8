//! Computes the standing of certified cars afresh, for the guards at the border and for pages. The worker learns of a change only
//! seconds later.

use std::sync::Arc;

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_border::Reason;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, day_in_china};
use uuid::Uuid;

use super::Certificates;
use crate::cases::error::CaseError;
use crate::cases::service::judge::current_evidence::{AvailableEvidence, CurrentEvidence};
use crate::cases::service::judge::judging::JudgedCase;
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::calendar::GuardedTime;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::decision::ChangeAfterDecision;
use crate::domain::cases::evidence::{CarFinding, RuleReason};
use crate::domain::cases::judgement::Approval;
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::standing::{self, Standing, StandingInput, find_standing};
use crate::error::Error;

/// Copies of a certificate and its case, as they stand now.
#[derive(Clone)]
pub(crate) struct CertifiedCar {
    pub(crate) case: Case,
    pub(crate) issued: IssuedCertificate,
    /// The evidence by which the car was judged. `None` if the caller had none, and the car needs no judgement.
    pub(crate) evidence: Option<AvailableEvidence>,
    /// The last day and the conditions of the car, if they are not those of its decision.
    pub(crate) current: Option<CurrentJudgement>,
    /// The failure of a service without which the car could not be judged.
    pub(crate) outage: Option<PeerError>,
    /// Empty until [`Certificates::add_findings`] has read them.
    pub(crate) findings: Vec<CarFinding>,
    /// Why its stored state may be outdated. `None` until [`Certificates::add_trust_in_state`] has looked.
    pub(crate) distrust: Option<Reason>,
    licence_used_for: String,
    /// Empty until the car is judged for customs.
    pub(super) conditions: Vec<RuleReason>,
    pub(super) judged: Option<Arc<JudgedCase>>,
    standing: Standing,
}

impl CertifiedCar {
    /// Takes the stored records, and the evidence if the caller has read it. The case must be complete.
    pub(crate) fn new(
        case: Case,
        issued: IssuedCertificate,
        evidence: Option<AvailableEvidence>,
    ) -> Self {
        Self {
            case,
            issued,
            evidence,
            current: None,
            outage: None,
            findings: Vec::new(),
            distrust: None,
            licence_used_for: String::new(),
            conditions: Vec::new(),
            judged: None,
            standing: Standing::Holds,
        }
    }

    pub(crate) fn list_caveats(&self) -> Caveats {
        let licence_used_for = self.licence_used_for.clone();
        let mut caveats =
            self.issued
                .list_caveats(&self.case, self.current.as_ref(), licence_used_for);

        // A car that has left is no longer judged, but its exit lifts no ban.
        let is_used = self.issued.state.used_at().is_some();
        caveats.is_banned_after_use |= is_used && self.has_lasting_ban();
        caveats
    }

    /// The same judgement and evidence, with records that were read later.
    pub(super) fn with_records(
        &self,
        case: Case,
        issued: IssuedCertificate,
        now: OffsetDateTime,
    ) -> Result<Self, Error> {
        let mut car = Self {
            case,
            issued,
            ..self.clone()
        };
        car.issued.adopt_settlement(&self.issued);
        if car.is_in_force(now) {
            car.apply_standing(now)?;
        }
        Ok(car)
    }

    /// The proof that nothing stands against the car. `None` if its certificate is not usable.
    /// Fails if an outage kept the car from being judged.
    pub(super) fn find_approval(&self) -> Result<Option<Approval>, Error> {
        match (self.issued.state.is_usable(), &self.outage, &self.judged) {
            (true, Some(outage), _) => Err(outage.clone().into()),
            (true, None, Some(judged)) => Ok(judged.judgement.approve(&self.case).ok()),
            _ => Ok(None),
        }
    }

    /// True until the certificate has ended, or the exit is recorded.
    fn is_in_force(&self, now: OffsetDateTime) -> bool {
        self.case.is_certified()
            && self.case.certificate() == Some(self.issued.id)
            && (self.case.way_out.is_certificate_used() || now < self.issued.expires_at)
    }

    /// Applies the standing to the copies. Only the worker ends a suspension, because it knows whether evidence was lost.
    fn apply_standing(&mut self, now: OffsetDateTime) -> Result<(), Error> {
        self.standing = find_standing(StandingInput {
            case: &self.case,
            certificate: Some(&self.issued.state),
            judgement: self.judged.as_ref().map(|judged| &judged.judgement),
            stored_judgement: self.current.as_ref(),
            time: GuardedTime::unguarded(now),
        });
        if let Standing::Suspend(change) = &self.standing {
            standing::suspend(change, &mut self.issued.state, &mut self.case, now)?;
        }
        Ok(())
    }
}

impl Certificates {
    /// Judges the cars of one tenant whose certificates are in force, and shows each as it stands at `now`. Stores nothing.
    pub(crate) async fn apply_standings(
        &self,
        tenant: &Tenant,
        cars: &mut [CertifiedCar],
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        let cases: Vec<&Case> = cars.iter().map(|car| &car.case).collect();
        let mut used_licences = self.find_used_licences(tenant, &cases).await?;
        for car in cars.iter_mut() {
            car.issued.state = car.issued.state.clone().as_of(now, car.issued.expires_at);
            car.licence_used_for = used_licences.remove(&car.case.id).unwrap_or_default();
        }

        let (in_force, ended): (Vec<_>, Vec<_>) =
            cars.iter_mut().partition(|car| car.is_in_force(now));
        self.judge_certified_cars(tenant, in_force, now).await?;

        let ids: Vec<Uuid> = ended.iter().map(|car| car.case.id).collect();
        let stored = self
            .case_store
            .find_current_judgements(tenant, &ids)
            .await?;
        for car in ended {
            car.current = stored.get(&car.case.id).cloned();
        }
        Ok(())
    }

    async fn judge_certified_cars(
        &self,
        tenant: &Tenant,
        mut cars: Vec<&mut CertifiedCar>,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        let unread = cars.iter().filter(|car| car.evidence.is_none());
        let vins: Vec<_> = unread.map(|car| car.case.vin).collect();
        let mut read = self
            .judge
            .read_available_evidence(tenant, &vins)
            .await
            .into_iter();
        let cases: Vec<&Case> = cars.iter().map(|car| &car.case).collect();
        let records = self.judge.read_own_records(tenant, &cases).await?;

        let mut to_judge = Vec::with_capacity(cars.len());
        let mut current = Vec::with_capacity(cars.len());
        for (car, records) in cars.iter_mut().zip(records) {
            car.current.clone_from(&records.stored_judgement);
            car.evidence = car.evidence.take().or_else(|| read.next());

            if let Some(evidence) = &car.evidence
                && car
                    .case
                    .find_deregistration_after_use(&evidence.gathered)
                    .is_none()
            {
                current.push(CurrentEvidence::new(records, evidence.clone()));
                to_judge.push(car);
            }
        }

        let cases: Vec<&Case> = to_judge.iter().map(|car| &car.case).collect();
        let today = day_in_china(now);
        let results = self
            .judge
            .judge_afresh(tenant, &cases, current, today)
            .await?;
        for (car, result) in to_judge.into_iter().zip(results) {
            match result {
                Ok(judged) => {
                    car.current.clone_from(&judged.current);
                    car.judged = Some(Arc::new(judged));
                }
                Err(outage) => car.outage = Some(outage),
            }
            car.apply_standing(now)?;
        }
        Ok(())
    }

    /// Like [`Certificates::apply_standings`], for one car.
    pub(crate) async fn apply_standing(
        &self,
        tenant: &Tenant,
        mut car: CertifiedCar,
    ) -> Result<CertifiedCar, Error> {
        let cars = std::slice::from_mut(&mut car);
        self.apply_standings(tenant, cars, self.clock.now()).await?;
        Ok(car)
    }

    /// Like [`Certificates::apply_standing`], and stores a suspension or a new last day that it finds. The caller's next call,
    /// such as an officer's decision, then meets what this one has shown. `caller` must already act within the owning tenant.
    pub(crate) async fn apply_and_store_standing(
        self: &Arc<Self>,
        caller: &Caller,
        car: CertifiedCar,
    ) -> Result<CertifiedCar, Error> {
        Ok(self
            .apply_and_store_standings(caller, vec![car])
            .await?
            .swap_remove(0))
    }

    /// Like [`Certificates::apply_and_store_standing`], for cars of one tenant.
    pub(super) async fn apply_and_store_standings(
        self: &Arc<Self>,
        caller: &Caller,
        mut cars: Vec<CertifiedCar>,
    ) -> Result<Vec<CertifiedCar>, Error> {
        let were_suspended: Vec<bool> = cars
            .iter()
            .map(|car| car.case.is_suspended() && !car.issued.state.is_usable())
            .collect();
        self.apply_standings(&caller.tenant, &mut cars, self.clock.now())
            .await?;

        let (service, caller) = (Arc::clone(self), caller.clone());
        let storing = async move {
            for (car, was_suspended) in cars.iter().zip(were_suspended) {
                // The car is shown rightly also if the database takes no write.
                if let Err(error) = service.store_standing(&caller, car, was_suspended).await {
                    tracing::warn!(%error, "the standing of a car could not be stored");
                }
            }
            cars
        };
        Ok(self.callers.tasks.run_to_completion(storing).await)
    }

    /// Judges the car of a usable certificate, and suspends the certificate if anything stands against the car. `None` if the
    /// certificate is not usable afterwards. `caller` must already act within the owning tenant.
    pub(super) async fn approve_or_suspend(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Option<Approval>, Error> {
        match self.judge_usable_certificate(caller, id).await? {
            Some(car) => car.find_approval(),
            None => Ok(None),
        }
    }

    /// Judges the car of a certificate, and stores its standing. `None` if the certificate was not usable.
    pub(super) async fn judge_usable_certificate(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Option<CertifiedCar>, Error> {
        let tenant = &caller.tenant;
        let issued = self.store.find_certificate(tenant, id).await?;
        self.issuer.knowledge.ensure_not_held().await?;

        let issued = issued.map(|issued| self.with_expiry_applied(issued));
        let Some(issued) = issued.filter(|issued| issued.state.is_usable()) else {
            return Ok(None);
        };
        let Some(case) = self.case_store.find_case(tenant, issued.case).await? else {
            return Ok(None);
        };

        let mut car = CertifiedCar::new(case, issued, None);
        self.judge_certified_cars(tenant, vec![&mut car], self.clock.now())
            .await?;
        self.store_standing(caller, &car, false).await?;
        Ok(Some(car))
    }

    /// Stores a first suspension. Then the worker judges the car once more, because the evidence may have changed again.
    async fn store_standing(
        &self,
        caller: &Caller,
        car: &CertifiedCar,
        was_suspended: bool,
    ) -> Result<(), Error> {
        let tenant = &caller.tenant;
        if let Some(judged) = &car.judged {
            self.judge
                .save_current_judgement(tenant, car.case.id, judged)
                .await?;
        }

        match &car.standing {
            Standing::Suspend(change) if !was_suspended => {
                self.store_suspension(caller, car.issued.id, change).await?;
            }
            Standing::Suspend(_) | Standing::Reinstate(_) => {}
            _ => return Ok(()),
        }
        self.judge
            .request_reevaluation(tenant, vec![car.case.vin])
            .await;
        Ok(())
    }

    async fn store_suspension(
        &self,
        caller: &Caller,
        id: Uuid,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let context = self.callers.system_context(&caller.tenant);
        let idempotency = self.callers.idempotent_request(caller, "Suspend", "", &id);
        let suspend = |issued: &mut IssuedCertificate, case: &mut Case| {
            if case.has_recorded(change) && !issued.state.is_usable() {
                return Err(CaseError::WriteConflict { id: case.id }.into());
            }
            suspend_certificate(issued, case, change, context.at)
        };

        match self
            .store
            .change_certificate_notes(&idempotency, &context, id, &suspend)
            .await
        {
            Ok(_) => Ok(()),
            // The worker or another call has changed the certificate meanwhile. The next step of the caller checks its new state.
            Err(error) if let Some(CertificateError::Refused(_)) = error.downcast_ref() => Ok(()),
            Err(error) if error.downcast_ref().is_some_and(CaseError::is_overtaken) => Ok(()),
            Err(error) => Err(error),
        }
    }
}

/// Applies a suspension to the stored certificate and case, and returns its event.
pub(crate) fn suspend_certificate(
    issued: &mut IssuedCertificate,
    case: &mut Case,
    change: &ChangeAfterDecision,
    at: OffsetDateTime,
) -> Result<AuditEvent, Error> {
    standing::suspend(change, &mut issued.state, case, at)?;
    let kind = if case.way_out.is_certificate_used() {
        "EVIDENCE_CHANGED_AFTER_USE"
    } else {
        "CERTIFICATE_SUSPENDED"
    };
    Ok(AuditEvent::with_reason(kind, &change.reason).with_certificate(issued.id))
}
