//! Proposes commodity codes for registered vehicles.

use time::Date;
use tongguan_access::Caller;
use tongguan_papers::{Proposal, Vehicle};
use tongguan_vocabulary::Vin;
use tracing::instrument;

use super::Papers;
use crate::domain::cases::evidence::VehicleEvidence;
use crate::domain::trade::doubts::to_tariff_vehicle;
use crate::error::Error;

pub(crate) struct CommodityCodeQuery {
    pub(crate) vin: Vin,
    pub(crate) has_four_wheel_drive: Option<bool>,
}

pub(crate) struct CommodityCodeProposals {
    /// In the order of the queries.
    pub(crate) proposals: Vec<(Vin, Proposal)>,
    pub(crate) edition: String,
    pub(crate) edition_valid_until: Option<Date>,
}

impl Papers {
    /// Proposes customs commodity codes for registered vehicles, by the tariff that applies on `day` or today.
    #[instrument(skip_all)]
    pub(crate) async fn propose_commodity_codes(
        &self,
        caller: &Caller,
        queries: Vec<CommodityCodeQuery>,
        day: Option<Date>,
    ) -> Result<CommodityCodeProposals, Error> {
        let library = self.library.get()?;
        let day = day.unwrap_or_else(|| self.clock.today_in_china());
        let vins: Vec<Vin> = queries.iter().map(|query| query.vin).collect();
        let vehicles = self.peers.get_vehicles(&caller.tenant, &vins).await?;

        let is_visible = |vehicle: &VehicleEvidence| {
            caller
                .limit_on_vehicles()
                .is_none_or(|own| !vehicle.is_held_by_other_than(own))
        };
        let mut proposals = Vec::with_capacity(queries.len());
        for (query, vehicle) in queries.iter().zip(vehicles) {
            let proposal = match vehicle.filter(is_visible) {
                Some(vehicle) => library.propose_codes(
                    &to_tariff_vehicle(&vehicle, query.has_four_wheel_drive),
                    day,
                ),
                None => Proposal {
                    missing_facts: vec!["vehicle"],
                    ..library.propose_codes(&Vehicle::default(), day)
                },
            };
            proposals.push((query.vin, proposal));
        }

        let edition = library.find_edition(day);
        Ok(CommodityCodeProposals {
            proposals,
            edition: edition.map_or_default(|edition| edition.name.clone()),
            edition_valid_until: edition.map(|edition| edition.valid_until),
        })
    }
}
