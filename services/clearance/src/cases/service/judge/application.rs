//! Judges READY cars for their licence application.

use std::collections::{BTreeMap, BTreeSet};

use time::Date;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Judge;
use super::current_evidence::CurrentEvidence;
use crate::domain::cases::decision::ChangeAfterDecision;
use crate::domain::cases::judgement::Judgement;
use crate::domain::cases::{Case, State};
use crate::error::Error;

/// The application for which cars are judged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Application {
    /// The exporter applies on this day.
    On(Date),
    /// The licence is being recorded, for the day that each case has.
    Granted,
}

impl Application {
    fn day_of(self, case: &Case) -> Option<Date> {
        match self {
            Self::On(day) => Some(day),
            Self::Granted => case.application_date(),
        }
    }
}

impl Judge {
    /// Judges READY cars: for a granted licence all, and for an application those whose own records
    /// are no longer those of their decisions. The cases need no decisions, and documents only for
    /// an application.
    ///
    /// A car with unchanged records is left out during an outage. What the other services hold
    /// against it still stops its certificate.
    pub(crate) async fn judge_ready_cars(
        &self,
        tenant: &Tenant,
        cases: &[Case],
        application: Application,
    ) -> Result<Vec<(Case, Result<Judgement, PeerError>)>, Error> {
        let ready: Vec<&Case> = cases
            .iter()
            .filter(|case| case.state == State::Ready)
            .collect();
        let records = self.read_own_records(tenant, &ready).await?;

        let mut unchanged = BTreeSet::new();
        let mut own_records = BTreeMap::new();
        for (case, records) in ready.iter().zip(records) {
            if records.matches(case, application.day_of(case)) {
                if application != Application::Granted {
                    continue;
                }
                unchanged.insert(case.id);
            }
            own_records.insert(case.id, records);
        }
        let ids: Vec<Uuid> = own_records.keys().copied().collect();
        let mut cases = self.store.find_cases(tenant, &ids).await?;
        cases.sort_by_key(|case| case.id);

        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        let available = self.read_available_evidence(tenant, &vins).await;
        let mut current = Vec::with_capacity(cases.len());
        for (case, available) in cases.iter_mut().zip(available) {
            case.applied_on = application.day_of(case);
            let records = own_records.remove(&case.id).unwrap_or_default();
            current.push(CurrentEvidence::new(records, available));
        }

        let today = self.clock.today_in_china();
        let judged = self
            .judge_afresh(tenant, &Vec::from_iter(&cases), current, today)
            .await?;
        let judgements = judged
            .into_iter()
            .map(|judged| judged.map(|judged| judged.judgement));
        Ok(cases
            .into_iter()
            .zip(judgements)
            .filter(|(case, judgement)| judgement.is_ok() || !unchanged.contains(&case.id))
            .collect())
    }

    /// What keeps a complete READY case from being applied for now; `None` for a case in another state.
    ///
    /// The worker never reopens a case because a day has passed, since a licence that was issued in time may still be entered.
    /// So a submission reopens it.
    pub(crate) async fn find_obstacle_to_application(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<Option<ChangeAfterDecision>, Error> {
        if !case.awaits_application() {
            return Ok(None);
        }
        let judgement = self
            .judge_for_action(tenant, case, self.clock.today_in_china())
            .await?;
        Ok(judgement.approve(case).err())
    }
}
