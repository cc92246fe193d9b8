//! Follows a car to the VINs that it had before, and reads what is on record under them.

use std::collections::BTreeSet;

use tongguan_vocabulary::{Tenant, Vin};

use super::Judge;
use crate::cases::domain::blocker::ExportBlocker;
use crate::cases::domain::earlier_vin::{EarlierVin, ask_authority_about_earlier_vin};
use crate::cases::domain::evidence::GatheredEvidence;
use crate::cases::domain::{Case, sandbox};
use crate::error::Error;

/// Most earlier VINs that are read for one car. With more, an authority decides.
const MAX_EARLIER_VINS: usize = 8;

/// The earlier VINs of a car, and the questions that they raise for an authority.
#[derive(Default)]
pub(super) struct EarlierVins {
    pub(super) records: Vec<EarlierVin>,
    pub(super) blockers: Vec<ExportBlocker>,
}

impl Judge {
    /// Reads the VINs that `CorrectCarVin` replaced in this case or in `other_cases` of its car, and those that the registry links
    /// to the vehicle. Nearly every car has none, and then nothing is read.
    pub(super) async fn read_earlier_vins(
        &self,
        tenant: &Tenant,
        case: &Case,
        other_cases: &[&Case],
        gathered: &GatheredEvidence,
    ) -> Result<EarlierVins, Error> {
        let linked: Vec<Vin> = list_linked_vins(gathered).collect();
        let mut pending = linked.clone();
        pending.extend(
            other_cases
                .iter()
                .chain([&case])
                .flat_map(|case| &case.former_vins),
        );

        let mut found = EarlierVins::default();
        let mut seen = BTreeSet::from([case.vin]);
        while let Some(vin) = pending.pop() {
            if !seen.insert(vin) || sandbox::forced_state(tenant, vin).is_some() {
                continue;
            }
            if found.records.len() == MAX_EARLIER_VINS {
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
            found.records.push(earlier);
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
