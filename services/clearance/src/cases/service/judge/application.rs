//! Judges READY cars for their licence application.

use std::collections::{BTreeMap, BTreeSet};

use time::Date;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Judge;
use super::current_evidence::CurrentEvidence;
use crate::cases::domain::decision::ChangeAfterDecision;
use crate::cases::domain::evidence::VehicleEvidence;
use crate::cases::domain::judgement::Judgement;
use crate::cases::domain::{Case, State};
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
    /// Judges the READY cars whose records are no longer those of their decisions. The cases need no decisions, and
    /// documents only for an application. Few cars are judged here; all are judged before their certificates.
    pub(crate) async fn judge_changed_cars(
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
        let mut restricted = BTreeSet::new();
        if application == Application::Granted {
            restricted = self.find_restricted_vehicles(tenant, &ready).await;
        }

        let mut changed_records: BTreeMap<Uuid, _> = ready
            .iter()
            .zip(records)
            .filter(|(case, records)| {
                !records.matches(case, application.day_of(case)) || restricted.contains(&case.vin)
            })
            .map(|(case, records)| (case.id, records))
            .collect();
        let ids: Vec<Uuid> = changed_records.keys().copied().collect();
        let mut changed = self.store.find_cases(tenant, &ids).await?;
        changed.sort_by_key(|case| case.id);

        let vins: Vec<Vin> = changed.iter().map(|case| case.vin).collect();
        let available = self.read_available_evidence(tenant, &vins).await;
        let mut current = Vec::with_capacity(changed.len());
        for (case, available) in changed.iter_mut().zip(available) {
            case.applied_on = application.day_of(case);
            let records = changed_records.remove(&case.id).unwrap_or_default();
            current.push(CurrentEvidence::new(records, available));
        }

        let today = self.clock.today_in_china();
        let judged = self
            .judge_afresh(tenant, &Vec::from_iter(&changed), current, today)
            .await?;
        let judgements = judged
            .into_iter()
            .map(|judged| judged.map(|judged| judged.judgement));
        Ok(changed.into_iter().zip(judgements).collect())
    }

    /// The cars with an entry in the registry that could forbid their export; none while the registry is down.
    async fn find_restricted_vehicles(&self, tenant: &Tenant, cases: &[&Case]) -> BTreeSet<Vin> {
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        if vins.is_empty() {
            return BTreeSet::new();
        }
        let vehicles = self
            .peers
            .get_vehicles(tenant, &vins)
            .await
            .unwrap_or_default();

        vins.into_iter()
            .zip(vehicles)
            .filter(|(_, vehicle)| vehicle.as_ref().is_some_and(has_restricting_registry_entry))
            .map(|(vin, _)| vin)
            .collect()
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

/// Returns true if the registry has any entry that could forbid the export.
fn has_restricting_registry_entry(vehicle: &VehicleEvidence) -> bool {
    !vehicle.prohibitions.is_empty()
        || !vehicle.encumbrances.is_empty()
        || !vehicle.export_bans.is_empty()
        || vehicle.deregistered.is_some()
}
