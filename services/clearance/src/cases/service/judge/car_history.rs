//! The one reader of a car's history. It follows the car to its other cases, and to the VINs that it had before.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_rpc::PeerError;
use tongguan_vocabulary::evidence::FindingKind;
use tongguan_vocabulary::{Tenant, Vin};

use super::Judge;
use crate::domain::cases::car_history::{CarHistory, VinRecords};
use crate::domain::cases::earlier_vin::{EarlierVin, ask_authority_about_earlier_vin};
use crate::domain::cases::evidence::{GatheredEvidence, MaintenanceEvidence};
use crate::domain::cases::{Case, sandbox};
use crate::error::Error;
use crate::peers::{CarToLookUp, default_on_outage};

/// Most earlier VINs that are read for one car. With more, an authority decides.
const MAX_EARLIER_VINS: usize = 8;

/// The purpose of reading a history. Parts that the purpose does not need are not queried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum HistoryUse {
    /// Needs no stops, reopenings, differences or steps.
    Disclosure,
    /// Needs no steps.
    Submission,
    Timeline,
}

/// The stored records of many cars, which are read together.
pub(crate) struct CarRecordSet {
    tenant: Tenant,
    usage: HistoryUse,
    by_vin: BTreeMap<Vin, VinRecords>,
}

impl CarRecordSet {
    pub(super) fn list_vins_in_other_tenants(&self) -> Vec<Vin> {
        self.by_vin
            .iter()
            .filter(|(_, records)| records.cases.iter().any(|(owner, _)| *owner != self.tenant))
            .map(|(vin, _)| *vin)
            .collect()
    }
}

impl Judge {
    /// Reads the records of these cases' VINs. The magic VINs of a sandbox have none.
    pub(crate) async fn read_car_records(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        usage: HistoryUse,
    ) -> Result<CarRecordSet, Error> {
        let vins: BTreeSet<Vin> = cases
            .iter()
            .map(|case| case.vin)
            .filter(|vin| sandbox::forced_state(tenant, *vin).is_none())
            .collect();
        let by_vin = self
            .read_vin_records(tenant, &Vec::from_iter(vins), cases, usage)
            .await?;
        Ok(CarRecordSet {
            tenant: tenant.clone(),
            usage,
            by_vin,
        })
    }

    async fn read_vin_records(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
        known: &[&Case],
        usage: HistoryUse,
    ) -> Result<BTreeMap<Vin, VinRecords>, Error> {
        let mut by_vin = self.store.read_vin_records(tenant, vins, known).await?;
        if usage != HistoryUse::Disclosure {
            for stop in self.read_stop_orders(vins).await? {
                by_vin.entry(stop.vin).or_default().stops.push(stop);
            }
            for reopening in self.store.list_reopenings(tenant, vins).await? {
                let records = by_vin.entry(reopening.vin).or_default();
                records.reopenings.push(reopening);
            }
        }
        Ok(by_vin)
    }

    /// Completes the history of one car for a reader. A case that was not decided yet gets its
    /// earlier evidence too, because the exporter chooses when to submit.
    pub(crate) async fn read_history(
        &self,
        set: &CarRecordSet,
        case: &mut Case,
        gathered: &GatheredEvidence,
        unreachable: &mut Vec<&'static str>,
    ) -> Result<CarHistory, Error> {
        let mut history = self
            .complete_history(set, case, gathered, unreachable)
            .await?;
        let damage = self
            .read_later_recorded_damage(case, gathered, &history)
            .await;
        history.later_recorded_damage = default_on_outage(damage, "maintenance", unreachable);

        if set.usage != HistoryUse::Submission && case.decision.is_none() && unreachable.is_empty()
        {
            case.earlier_evidence = history.collect_evidence(case, gathered);
        }
        Ok(history)
    }

    /// The damage in the stored lookups of repair records that the decision does not cover.
    async fn read_later_recorded_damage(
        &self,
        case: &Case,
        gathered: &GatheredEvidence,
        history: &CarHistory,
    ) -> Result<Vec<FindingKind>, PeerError> {
        if history.is_withheld {
            return Ok(Vec::new());
        }

        let decision = case.decision.as_ref();
        let mut records = MaintenanceEvidence {
            answers: decision.map_or_default(|decision| decision.particulars.answers.clone()),
            simulated: decision.is_some_and(|decision| decision.simulated),
            ..MaintenanceEvidence::default()
        };
        let car = CarToLookUp {
            case,
            gathered,
            history,
        };
        let stored = &gathered.stored_answers;
        Box::pin(
            self.peers
                .add_stored_answers(&history.tenant, car, stored, &mut records),
        )
        .await?;
        Ok(records.list_damage().collect())
    }

    /// Completes the history of one car for a judgement. Fails if a service is down.
    pub(super) async fn read_history_or_fail(
        &self,
        set: &CarRecordSet,
        case: &Case,
        gathered: &GatheredEvidence,
    ) -> Result<CarHistory, Error> {
        let mut unreachable = Vec::new();
        let history = self
            .complete_history(set, case, gathered, &mut unreachable)
            .await?;
        match unreachable.pop() {
            Some(peer) => Err(PeerError::Unavailable { peer }.into()),
            None => Ok(history),
        }
    }

    /// If a service is down, it is added to the unreachable ones, and earlier VINs may be missing.
    async fn complete_history(
        &self,
        set: &CarRecordSet,
        case: &Case,
        gathered: &GatheredEvidence,
        unreachable: &mut Vec<&'static str>,
    ) -> Result<CarHistory, Error> {
        let is_submission = set.usage == HistoryUse::Submission;
        let mut records = set.by_vin.get(&case.vin).cloned().unwrap_or_default();
        records.cases.retain(|(_, other)| other.id != case.id);

        let is_withheld = match &gathered.vehicle {
            Some(vehicle) => vehicle.is_held_by_other_than(&case.exporter.code),
            None => {
                !is_submission
                    && (case.vehicle.is_none()
                        || case.decision.is_none()
                        || case.is_about_strangers_car())
            }
        };
        let mut history = CarHistory {
            tenant: set.tenant.clone(),
            records,
            earlier_vins: Vec::new(),
            questions: Vec::new(),
            later_recorded_damage: Vec::new(),
            is_withheld,
        };

        if !is_withheld {
            match Box::pin(self.add_earlier_vins(&mut history, case, gathered, set.usage)).await {
                Err(Error::Peer(error)) => {
                    let peer = error.peer();
                    default_on_outage::<()>(Err(error), peer, unreachable);
                }
                result => result?,
            }
        }
        self.add_differences_and_steps(&mut history, case, set.usage)
            .await?;
        Ok(history)
    }

    /// Adds the VINs that `CorrectCarVin` replaced in any case of the car, and those that the registry links to the vehicle.
    /// Nearly every car has none, and then nothing is read.
    async fn add_earlier_vins(
        &self,
        history: &mut CarHistory,
        case: &Case,
        gathered: &GatheredEvidence,
        usage: HistoryUse,
    ) -> Result<(), Error> {
        let tenant = &history.tenant.clone();
        let linked: Vec<Vin> = list_linked_vins(gathered).collect();
        let mut pending = linked.clone();
        pending.extend(
            history
                .holders_cases()
                .chain([case])
                .flat_map(|case| &case.former_vins),
        );

        let mut seen = BTreeSet::from([case.vin]);
        while let Some(vin) = pending.pop() {
            if !seen.insert(vin) || sandbox::forced_state(tenant, vin).is_some() {
                continue;
            }
            if history.earlier_vins.len() == MAX_EARLIER_VINS {
                history
                    .questions
                    .push(ask_authority_about_earlier_vin("many"));
                break;
            }

            let (vehicle, inspections) = futures::try_join!(
                self.peers.get_vehicle(tenant, vin),
                self.peers.find_inspection(tenant, vin)
            )?;
            let records = self
                .read_vin_records(tenant, &[vin], &[], usage)
                .await?
                .remove(&vin)
                .unwrap_or_default();
            let mut earlier = EarlierVin {
                vin,
                gathered: GatheredEvidence::from_records(vehicle, inspections),
                cases: records
                    .cases
                    .into_iter()
                    .filter(|(owner, _)| owner == tenant)
                    .map(|(_, case)| case)
                    .collect(),
                stops: records
                    .stops
                    .iter()
                    .filter(|stop| stop.to_blocker(tenant, vin).is_some())
                    .cloned()
                    .collect(),
            };
            for other in &mut earlier.cases {
                other.replace_vin(case.vin);
            }
            earlier.withhold_strangers_records(&case.exporter.code);

            // Another exporter's record with this car's numbers is no typing error, and only an officer may look into it.
            if linked.contains(&vin) && earlier.gathered.vehicle.is_none() {
                history
                    .questions
                    .push(ask_authority_about_earlier_vin(vin.as_str()));
            }
            pending.extend(list_linked_vins(&earlier.gathered));
            pending.extend(earlier.cases.iter().flat_map(|case| &case.former_vins));

            history.questions.extend(earlier.to_blockers(tenant));
            history.records.has_more_cases |= records.has_more_cases;
            history.records.stops.extend(records.stops);
            history.records.reopenings.extend(records.reopenings);
            // A VIN that was only typed into a draft may be another car's, whose settlements must not pass to this one.
            if earlier.cases.iter().any(|other| other.decision.is_some()) {
                history.records.settlements.extend(records.settlements);
            }
            history.earlier_vins.push(earlier);
        }
        Ok(())
    }

    async fn add_differences_and_steps(
        &self,
        history: &mut CarHistory,
        case: &Case,
        usage: HistoryUse,
    ) -> Result<(), Error> {
        let cases: Vec<_> = history.all_cases(case).collect();
        let mut differences = Vec::new();
        let mut readings = Vec::new();
        let mut steps = Vec::new();
        for known in cases {
            // A case that is submitted again may have had a certificate whose licence was taken back.
            let was_decided = known.case.decision.is_some() || known.case.round > 1;
            if usage != HistoryUse::Disclosure && was_decided {
                let records = self.store.read_customs_records(known.case.id).await?;
                differences.extend(records.differences);
                readings.extend(records.readings);
            }
            if usage == HistoryUse::Timeline {
                steps.extend(
                    self.store
                        .list_case_steps(known.tenant, known.case.id)
                        .await?,
                );
            }
        }

        history.records.differences = differences;
        history.records.customs_readings = readings;
        history.records.steps = steps;
        Ok(())
    }
}

fn list_linked_vins(gathered: &GatheredEvidence) -> impl Iterator<Item = Vin> {
    gathered
        .vehicle
        .iter()
        .flat_map(|vehicle| vehicle.earlier_vins.iter().copied())
}
