//! Follows a car to its other cases and to the VINs that it had before, and reads what is on record there.

use std::collections::BTreeSet;

use tongguan_vocabulary::{Tenant, Vin};

use super::Judge;
use crate::cases::domain::blocker::ExportBlocker;
use crate::cases::domain::earlier_evidence::EarlierEvidence;
use crate::cases::domain::earlier_vin::{EarlierVin, ask_authority_about_earlier_vin};
use crate::cases::domain::evidence::{CarFinding, GatheredEvidence};
use crate::cases::domain::findings::disclose_findings;
use crate::cases::domain::{Case, sandbox};
use crate::cases::service::findings::AvailableEvidence;
use crate::error::Error;
use crate::peers::default_on_outage;

/// Most earlier VINs that are read for one car. With more, an authority decides.
const MAX_EARLIER_VINS: usize = 8;

/// The evidence that the other cases and the earlier VINs of a car add to one case.
#[derive(Default)]
pub(super) struct PastOfCar {
    pub(super) evidence: EarlierEvidence,
    pub(super) earlier_vins: Vec<EarlierVin>,
    /// The questions that the earlier VINs raise for an authority.
    pub(super) blockers: Vec<ExportBlocker>,
}

impl Judge {
    /// The findings to disclose about a car, with those of its earlier cases and VINs.
    pub(crate) async fn disclose_findings_with_past(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        available: &mut AvailableEvidence,
    ) -> Result<Vec<CarFinding>, Error> {
        let in_tenant = self.read_cases_before_undecided(tenant, &[case]).await?;
        self.add_past_for_reader(
            tenant,
            case,
            &in_tenant,
            &available.gathered,
            &mut available.unreachable,
        )
        .await?;
        Ok(disclose_findings(
            case,
            &available.gathered,
            available.unreachable.is_empty(),
        ))
    }

    /// Reads the tenant's other cases of those cars that were not decided yet.
    pub(crate) async fn read_cases_before_undecided(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<Case>, Error> {
        let undecided: Vec<&Case> = cases
            .iter()
            .copied()
            .filter(|case| case.decision.is_none())
            .collect();
        let vins: Vec<Vin> = undecided.iter().map(|case| case.vin).collect();

        let mut by_tenant = self
            .store
            .find_other_cases_of_vehicles(tenant, &vins, &undecided)
            .await?;
        Ok(by_tenant.remove(tenant).unwrap_or_default())
    }

    /// Gives a case that was not decided yet the past of its car, for a reader. The exporter chooses when to submit, so a page must
    /// not wait for that. If a service is down, it is added to the unreachable ones.
    pub(crate) async fn add_past_for_reader(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        in_tenant: &[Case],
        gathered: &GatheredEvidence,
        unreachable: &mut Vec<&'static str>,
    ) -> Result<(), Error> {
        if case.decision.is_some()
            || gathered.vehicle.is_none()
            || sandbox::forced_state(tenant, case.vin).is_some()
        {
            return Ok(());
        }

        match self
            .read_past_of_car(tenant, case, in_tenant, gathered)
            .await
        {
            Ok(past) => case.earlier_evidence = past.evidence,
            Err(Error::Peer(error)) => {
                let peer = error.peer();
                default_on_outage::<()>(Err(error), peer, unreachable);
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Reads the past of a case's car. `in_tenant` includes the tenant's other cases of its VIN.
    pub(super) async fn read_past_of_car(
        &self,
        tenant: &Tenant,
        case: &Case,
        in_tenant: &[Case],
        gathered: &GatheredEvidence,
    ) -> Result<PastOfCar, Error> {
        // The past of another exporter's car is not for this one to see.
        if gathered
            .vehicle
            .as_ref()
            .is_some_and(|vehicle| vehicle.is_held_by_other_than(&case.exporter.code))
        {
            return Ok(PastOfCar {
                evidence: case.earlier_evidence.clone(),
                ..PastOfCar::default()
            });
        }

        // Only a holder's submission stores earlier evidence, so a case with some was the holder's before a sale.
        let holders_cases: Vec<&Case> = in_tenant
            .iter()
            .filter(|other| other.vin == case.vin)
            .filter(|other| !other.is_about_strangers_car() || !other.earlier_evidence.is_empty())
            .collect();
        let mut past = self
            .read_earlier_vins(tenant, case, &holders_cases, gathered)
            .await?;
        past.evidence =
            EarlierEvidence::collect(case, gathered, &holders_cases, &past.earlier_vins);
        Ok(past)
    }

    /// Reads the VINs that `CorrectCarVin` replaced in this case or in `other_cases` of its car, and those that the registry links
    /// to the vehicle. Nearly every car has none, and then nothing is read.
    async fn read_earlier_vins(
        &self,
        tenant: &Tenant,
        case: &Case,
        other_cases: &[&Case],
        gathered: &GatheredEvidence,
    ) -> Result<PastOfCar, Error> {
        let linked: Vec<Vin> = list_linked_vins(gathered).collect();
        let mut pending = linked.clone();
        pending.extend(
            other_cases
                .iter()
                .chain([&case])
                .flat_map(|case| &case.former_vins),
        );

        let mut found = PastOfCar::default();
        let mut seen = BTreeSet::from([case.vin]);
        while let Some(vin) = pending.pop() {
            if !seen.insert(vin) || sandbox::forced_state(tenant, vin).is_some() {
                continue;
            }
            if found.earlier_vins.len() == MAX_EARLIER_VINS {
                found.blockers.push(ask_authority_about_earlier_vin("many"));
                break;
            }

            let mut earlier = self.read_earlier_vin(tenant, vin, case.vin).await?;
            earlier.withhold_strangers_records(&case.exporter.code);
            // Another exporter's record with this car's numbers is no typing error, and only an officer may look into it.
            if linked.contains(&vin) && earlier.gathered.vehicle.is_none() {
                found
                    .blockers
                    .push(ask_authority_about_earlier_vin(vin.as_str()));
            }

            pending.extend(list_linked_vins(&earlier.gathered));
            pending.extend(earlier.cases.iter().flat_map(|case| &case.former_vins));
            found.blockers.extend(earlier.to_blockers(tenant));
            found.earlier_vins.push(earlier);
        }
        Ok(found)
    }

    async fn read_earlier_vin(
        &self,
        tenant: &Tenant,
        vin: Vin,
        present_vin: Vin,
    ) -> Result<EarlierVin, Error> {
        let (vehicle, history) = futures::try_join!(
            self.peers.get_vehicle(tenant, vin),
            self.peers.find_inspection(tenant, vin)
        )?;
        let mut cases = self
            .store
            .find_other_cases_of_vehicles(tenant, &[vin], &[])
            .await?
            .remove(tenant)
            .unwrap_or_default();

        let mut stops = self.read_stop_orders(&[vin]).await?;
        stops.retain(|stop| stop.to_blocker(tenant, vin).is_some());
        for case in &mut cases {
            case.replace_vin(present_vin);
        }

        Ok(EarlierVin {
            vin,
            gathered: GatheredEvidence::from_records(vehicle, history),
            cases,
            stops,
        })
    }
}

fn list_linked_vins(gathered: &GatheredEvidence) -> impl Iterator<Item = Vin> {
    gathered
        .vehicle
        .iter()
        .flat_map(|vehicle| vehicle.earlier_vins.iter().copied())
}
