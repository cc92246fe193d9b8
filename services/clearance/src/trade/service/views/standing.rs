//! Gives the cars of a view their own records and their standing.

use tongguan_access::Caller;
use tongguan_rpc::PeerError;

use super::{CarRecords, ViewOptions};
use crate::cases::service::judge::current_evidence::{AvailableEvidence, CurrentEvidence};
use crate::cases::service::rights::may_see_company;
use crate::certificates::service::standing::CertifiedCar;
use crate::domain::cases::admitted_bars::list_admitted_bars;
use crate::domain::cases::calendar::GuardedTime;
use crate::domain::cases::own_records::OwnRecords;
use crate::domain::cases::{Case, State};
use crate::domain::certificates::standing::{StandingInput, find_standing};
use crate::error::Error;
use crate::peers::default_on_outage;
use crate::trade::service::Trade;

impl CarRecords {
    fn copy_evidence(&self, outage: Option<&PeerError>) -> AvailableEvidence {
        AvailableEvidence {
            gathered: self.gathered.clone(),
            unreachable: self.unreachable.clone(),
            outage: outage.cloned(),
        }
    }

    /// Notes that the car could not be judged. The other services were asked before.
    fn note_outage(&mut self, outage: PeerError) {
        if self.unreachable.is_empty() {
            default_on_outage::<()>(Err(outage), "destinations", &mut self.unreachable);
        }
    }
}

impl Trade {
    /// `outage` is the failure of a service whose part of the evidence is missing.
    pub(super) async fn add_standings(
        &self,
        caller: &Caller,
        cars: &mut [CarRecords],
        outage: Option<PeerError>,
        options: ViewOptions,
    ) -> Result<(), Error> {
        let judge = &self.cases.judge;
        let cases: Vec<&Case> = cars.iter().map(|car| &car.current).collect();
        let all_records = judge.read_own_records(&caller.tenant, &cases).await?;
        let time = self.case_store.guard_time(self.clock.now()).await?;

        let mut ready = Vec::new();
        let mut changed = Vec::new();
        for (car, records) in cars.iter_mut().zip(all_records) {
            if car.current.can_be_submitted() {
                copy_visible_records(caller, records, &mut car.current);
                continue;
            }

            car.standing = find_standing(StandingInput::without_judgement(&car.current, time));
            car.judgement = records.stored_judgement.clone();
            car.judgement
                .take_if(|judgement| judgement.round != car.current.round);

            // Nobody stores that a day has passed, so lists too judge the cars that await their application.
            if car.current.awaits_application()
                || options.is_fresh && car.current.state == State::Ready
            {
                if !records.matches(&car.current, car.current.application_date()) {
                    changed.push(car.current.vin);
                }
                let evidence = CurrentEvidence::new(records, car.copy_evidence(outage.as_ref()));
                ready.push((car, evidence));
            } else if options.is_fresh && car.current.is_certified() {
                self.judge_certified_car(caller, car, outage.as_ref())
                    .await?;
            }
        }

        if options.is_fresh {
            judge.request_reevaluation(&caller.tenant, changed).await;
        }
        self.judge_ready_cars(caller, ready, time).await
    }

    async fn judge_ready_cars(
        &self,
        caller: &Caller,
        ready: Vec<(&mut CarRecords, CurrentEvidence)>,
        time: GuardedTime,
    ) -> Result<(), Error> {
        let (cars, evidence): (Vec<_>, Vec<_>) = ready.into_iter().unzip();
        let cases: Vec<&Case> = cars.iter().map(|car| &car.current).collect();
        let judge = &self.cases.judge;
        let results = judge
            .judge_afresh(&caller.tenant, &cases, evidence, time.today())
            .await?;

        for (car, result) in cars.into_iter().zip(results) {
            let judgement = match result {
                Ok(judged) => judged.judgement,
                Err(outage) => {
                    car.note_outage(outage);
                    continue;
                }
            };

            car.obstacles = judgement.list_open_reasons(&car.current);
            car.standing = find_standing(StandingInput {
                judgement: Some(&judgement),
                ..StandingInput::without_judgement(&car.current, time)
            });
        }
        Ok(())
    }

    async fn judge_certified_car(
        &self,
        caller: &Caller,
        car: &mut CarRecords,
        outage: Option<&PeerError>,
    ) -> Result<(), Error> {
        let Some(issued) = car.certificate.take() else {
            return Ok(());
        };
        let stored =
            CertifiedCar::new(car.current.clone(), issued, Some(car.copy_evidence(outage)));
        let fresh = self
            .certificates
            .apply_and_store_standing(caller, stored)
            .await?;

        car.current = fresh.case;
        car.certificate = Some(fresh.issued);
        car.judgement = fresh.current;
        if let Some(outage) = fresh.outage {
            car.note_outage(outage);
        }
        Ok(())
    }
}

/// Gives a case the records that a submission would read. The tasks show them, so an agent without a confirmed mandate gets none
/// of the company's.
fn copy_visible_records(caller: &Caller, mut records: OwnRecords, case: &mut Case) {
    if !may_see_company(caller, case) {
        records.compliance = None;
        records.admitted_bars = list_admitted_bars([&case.declared]);
    }
    records.copy_into(case);
}
