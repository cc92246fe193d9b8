//! Reads all that the decision at a border needs about certified cars.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_border::demands::list_notes;
use tongguan_border::headline::read_headline;
use tongguan_border::{
    BorderFacts, CarMatch, IssuerReach, Occasion, Progress, Reason, Side, Verdict, is_mistyped_vin,
};
use tongguan_certificate::{Certificate, Comparison};
use tongguan_vocabulary::Tenant;
use tongguan_vocabulary::evidence::FindingKind;

use super::Certificates;
use super::reservations::find_own_reservation;
use super::sources::{Background, accepts_test};
use super::standing::CertifiedCar;
use crate::cases::error::CaseError;
use crate::cases::service::judge::car_history::HistoryUse;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::blocker::{BlockerKind, find_registry_blockers};
use crate::domain::cases::evidence::{CarFinding, VehicleEvidence};
use crate::domain::cases::findings::disclose_findings;
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;

/// True if these remarks say that the stored state is too old or too incomplete for a good verdict.
pub(super) fn is_unconfirmed(remarks: &[Reason]) -> bool {
    remarks.contains(&Reason::NotChecked)
}

impl CertifiedCar {
    /// The reasons that no released field of a response shows.
    pub(crate) fn list_remarks(&self) -> Vec<Reason> {
        let comparison = &self.issued.car;
        let is_accepted = !comparison.has_no_difference()
            && self.list_caveats().difference.is_none()
            && self.issued.border.open_difference(comparison).is_none();

        [
            (self.outage.is_some(), Reason::RecordsUnread),
            (is_accepted, Reason::DifferenceAccepted),
        ]
        .into_iter()
        .filter_map(|(holds, reason)| holds.then_some(reason))
        .chain(self.distrust)
        .collect()
    }

    /// True if the registry holds a ban that outlasts the export. A theft has its own alert.
    pub(super) fn has_lasting_ban(&self) -> bool {
        let evidence = self.evidence.as_ref();
        let Some(vehicle) = evidence.and_then(|evidence| evidence.gathered.vehicle.as_ref()) else {
            return false;
        };

        let is_seized_or_scrapped = vehicle
            .alerts()
            .iter()
            .any(|alert| matches!(alert.kind, FindingKind::Seized | FindingKind::Scrapped));
        let has_false_data = find_registry_blockers(Some(vehicle))
            .iter()
            .any(|blocker| blocker.kind == BlockerKind::FalseData && blocker.refuses_export());
        is_seized_or_scrapped || has_false_data
    }

    /// `None` if the registry did not answer.
    pub(super) fn is_reported_stolen(&self) -> Option<bool> {
        let evidence = self.evidence.as_ref()?;
        let mut alerts = evidence
            .gathered
            .vehicle
            .iter()
            .flat_map(VehicleEvidence::alerts);
        (!evidence.unreachable.contains(&"registry"))
            .then(|| alerts.any(|alert| alert.kind == FindingKind::Stolen))
    }
}

impl Certificates {
    /// Reads the cases of one tenant's certificates, and their evidence as far as the services
    /// answer. Returns one car per certificate, in order.
    pub(super) async fn read_cars_with_evidence(
        &self,
        tenant: &Tenant,
        certificates: &[IssuedCertificate],
    ) -> Result<Vec<CertifiedCar>, Error> {
        let ids: Vec<_> = certificates.iter().map(|issued| issued.case).collect();
        let cases = self.case_store.find_cases(tenant, &ids).await?;
        let mut cases: Vec<Option<Case>> = cases.into_iter().map(Some).collect();

        let mut cars: Vec<CertifiedCar> = Vec::with_capacity(certificates.len());
        for issued in certificates {
            // A manifest can name a case twice.
            let id = issued.case;
            let case = cases
                .iter_mut()
                .find_map(|case| case.take_if(|case| case.id == id))
                .or_else(|| {
                    cars.iter()
                        .find(|car| car.case.id == id)
                        .map(|car| car.case.clone())
                })
                .ok_or(CaseError::NotFound { id })?;
            cars.push(CertifiedCar::new(case, issued.clone(), None));
        }

        self.add_evidence(tenant, &mut cars).await;
        Ok(cars)
    }

    /// Adds the evidence about one tenant's cars, as far as the services answer.
    pub(super) async fn add_evidence(&self, tenant: &Tenant, cars: &mut [CertifiedCar]) {
        let vins: Vec<_> = cars.iter().map(|car| car.case.vin).collect();
        let evidence = self.judge.read_available_evidence(tenant, &vins).await;
        for (car, evidence) in cars.iter_mut().zip(evidence) {
            car.evidence = Some(evidence);
        }
    }

    /// Judges cars that have their evidence for an officer of customs, and stores a suspension
    /// that this finds. An outage does not fail it, but keeps the cars from being reserved or used.
    pub(super) async fn judge_for_customs(
        self: &Arc<Self>,
        caller: &Caller,
        cars: Vec<CertifiedCar>,
    ) -> Result<Vec<CertifiedCar>, Error> {
        let mut cars = Box::pin(self.apply_and_store_standings(caller, cars)).await?;
        self.add_trust_in_state(&caller.tenant, &mut cars).await?;
        self.add_findings(&caller.tenant, &mut cars).await;

        // Together, so that the cars wait only once if the rules service is down.
        let readings = cars.iter_mut().map(|car| async move {
            car.conditions = self
                .read_conditions(&caller.tenant, &car.case, car.current.as_ref())
                .await;
        });
        futures::future::join_all(readings).await;
        Ok(cars)
    }

    /// The facts about a judged car that an officer of customs checks before its export, and the
    /// background of its certificate.
    pub(super) fn gather_border_facts(
        &self,
        caller: &Caller,
        car: &CertifiedCar,
        comparisons: &[Comparison],
        is_test_requested: bool,
    ) -> Result<(BorderFacts, Option<Background>), Error> {
        let issued = &car.issued;
        let signed = Certificate::from_cose(&issued.cose)?;
        let mut background = self.derive_background(
            &caller.tenant,
            &car.case,
            issued,
            signed.record(),
            car.current.as_ref(),
        )?;
        let accepts_test = accepts_test(is_test_requested, Some(caller), &caller.tenant);

        let mut remarks = car.list_remarks();
        if let Some(background) = &mut background {
            background.add_conditions(car.conditions.clone());
            remarks.extend(list_notes(&background.basis.demands));
            if !accepts_test {
                remarks.extend(background.list_test_refusals());
            }
        }
        let headline = background.as_ref().map_or_else(
            || read_headline(None, issued.simulated),
            |background| background.headline.clone(),
        );
        remarks.extend(list_reasons_of_caveats(&car.list_caveats()));
        remarks.extend((!headline.waivers.is_empty()).then_some(Reason::Waivers));
        remarks.extend((!car.conditions.is_empty()).then_some(Reason::Conditions));

        let is_own_reservation =
            find_own_reservation(issued, &caller.tenant, caller, &self.config.authorities)
                .is_some();
        let car_match = CarMatch::from_report(comparisons);
        let verdict = match issued.state {
            CertificateState::Suspended { .. } | CertificateState::Revoked { .. } => {
                Verdict::Revoked
            }
            _ if car_match == CarMatch::Other => Verdict::OtherCar,
            CertificateState::Reserved { .. } if !is_own_reservation => Verdict::Reserved,
            CertificateState::Live | CertificateState::Reserved { .. }
                if is_unconfirmed(&remarks) =>
            {
                Verdict::CouldNotCheck
            }
            CertificateState::Live | CertificateState::Reserved { .. } => Verdict::Valid,
            CertificateState::Used { .. } => Verdict::Used,
            CertificateState::Superseded { .. } => Verdict::Superseded,
            CertificateState::Expired => Verdict::Expired,
        };
        let progress = match issued.state {
            CertificateState::Used { .. } if car.case.way_out.exit().is_some() => {
                Progress::OnItsWay
            }
            CertificateState::Used { .. } => Progress::AwaitsExit,
            _ if is_own_reservation => Progress::OwnReservation,
            _ => Progress::NotCleared,
        };

        let mut facts = BorderFacts {
            occasion: Occasion::Check,
            side: Side::Export,
            verdict,
            headline: Some(headline.kind),
            accepts_test,
            car: car_match,
            issuer: IssuerReach::Answered,
            progress,
            remarks,
        };
        facts.remarks.extend(
            comparisons
                .iter()
                .any(is_mistyped_vin)
                .then_some(Reason::VinMistyped),
        );
        facts.add_outcome(signed.record().decision.outcome);
        for finding in &car.findings {
            facts.add_finding(finding.kind);
        }
        Ok((facts, background))
    }

    /// Notes for each judged car of one tenant whether its stored state may lack a theft or a ban.
    pub(super) async fn add_trust_in_state(
        &self,
        tenant: &Tenant,
        cars: &mut [CertifiedCar],
    ) -> Result<(), Error> {
        let knowledge = &self.issuer.knowledge;
        let losses = knowledge.find_losses().await?;

        for car in cars {
            // Only a car that could not be judged afresh depends on what the worker has stored.
            let is_outdated = car.outage.is_some()
                && self.config.max_knowledge_age().is_some()
                && (knowledge.is_too_old_for(tenant)
                    || self
                        .case_store
                        .awaits_reevaluation(tenant, car.case.id)
                        .await?);

            car.distrust = if losses.is_held || is_outdated {
                Some(Reason::NotChecked)
            } else {
                losses.has_loss.then_some(Reason::DataLost)
            };
        }
        Ok(())
    }

    /// Adds the findings of one tenant's cars. They come from the evidence by which each car was
    /// judged, so that no finding contradicts the verdict. If they cannot be read, they say so.
    pub(super) async fn add_findings(&self, tenant: &Tenant, cars: &mut [CertifiedCar]) {
        for car in cars.iter_mut() {
            car.findings = vec![CarFinding::not_checked()];
        }
        if let Err(error) = Box::pin(self.read_findings_into(tenant, cars)).await {
            tracing::warn!(%error, "the findings about certified cars could not be read");
        }
    }

    async fn read_findings_into(
        &self,
        tenant: &Tenant,
        cars: &mut [CertifiedCar],
    ) -> Result<(), Error> {
        let cases: Vec<&Case> = cars.iter().map(|car| &car.case).collect();
        let records = self
            .judge
            .read_car_records(tenant, &cases, HistoryUse::Disclosure)
            .await?;

        for car in cars {
            let Some(evidence) = &car.evidence else {
                continue;
            };
            let mut unreachable = evidence.unreachable.clone();
            let history = self
                .judge
                .read_history(
                    &records,
                    &mut car.case,
                    &evidence.gathered,
                    &mut unreachable,
                )
                .await?;
            car.findings = disclose_findings(
                &car.case,
                &evidence.gathered,
                &history,
                unreachable.is_empty(),
            );
        }
        Ok(())
    }
}

/// The reason of each caveat, the gravest first.
pub(crate) fn list_reasons_of_caveats(caveats: &Caveats) -> Vec<Reason> {
    let has_earlier_day = caveats.earlier_last_day.is_some();
    [
        (caveats.is_banned_after_use, Reason::BannedAfterUse),
        (
            caveats.is_reserved_for_other_declaration,
            Reason::ReservedForOtherDeclaration,
        ),
        (caveats.is_stopped(), Reason::OpenDifference),
        (
            caveats.difference.is_some() && !caveats.is_stopped(),
            Reason::OtherColourSeen,
        ),
        (
            has_earlier_day && caveats.misses_last_day,
            Reason::MissesLastDay,
        ),
        (
            has_earlier_day && !caveats.misses_last_day,
            Reason::LastDayMoved,
        ),
        (!caveats.licence_used_for.is_empty(), Reason::LicenceUsed),
    ]
    .into_iter()
    .filter_map(|(holds, reason)| holds.then_some(reason))
    .collect()
}
