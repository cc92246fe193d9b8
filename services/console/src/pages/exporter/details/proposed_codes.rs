//! The commodity codes that are proposed for cars without one.

use std::collections::HashMap;

use tongguan_api::clearance::v1::{Car, CommodityCodeQuery, ProposeCommodityCodesRequest};

use crate::api::{ApiError, default_if_refused};
use crate::driven_wheels::read_driven_wheels;
use crate::pages::PageContext;
use crate::pages::exporter::selection::CarExt as _;

/// The proposals by VIN.
pub(super) type ProposedCodes = HashMap<String, ProposedCode>;

pub(super) struct ProposedCode {
    /// Empty if too little is known for a proposal.
    pub(super) code: String,
    pub(super) description: String,
    pub(super) depends_on_drive: bool,
}

/// The most likely commodity code by VIN, for the cars that lack a code.
pub(super) async fn propose_commodity_codes(
    context: &PageContext,
    cars: &[Car],
    entered_wheels: impl Fn(&Car) -> Option<u32>,
) -> Result<ProposedCodes, ApiError> {
    let cars: Vec<&Car> = cars
        .iter()
        .filter(|car| car.is_in_preparation() && car.commodity_code.is_empty())
        .collect();
    if cars.is_empty() {
        return Ok(HashMap::new());
    }

    let vehicles = cars.iter().map(|car| CommodityCodeQuery {
        vin: car.vin.clone(),
        driven_wheels: entered_wheels(car).unwrap_or_else(|| read_driven_wheels(&car.name())),
    });
    let request = ProposeCommodityCodesRequest {
        vehicles: vehicles.collect(),
        day: None,
    };
    let response = default_if_refused(context.gateway.call(&request).await)?;

    let locale = context.request.locale();
    let proposals = response
        .proposals
        .into_iter()
        .filter(|proposal| !proposal.candidates.is_empty() || !proposal.missing_facts.is_empty())
        .map(|proposal| {
            let depends_on_drive = proposal
                .missing_facts
                .iter()
                .any(|fact| fact == "driven_wheels");
            let candidate = proposal
                .candidates
                .into_iter()
                .next()
                .filter(|_| !depends_on_drive)
                .unwrap_or_default();
            let goods = candidate.description.unwrap_or_default();
            let proposed = ProposedCode {
                depends_on_drive,
                code: candidate.commodity_code,
                description: locale
                    .select_translation(&goods.en, &goods.zh, &goods.ru)
                    .to_owned(),
            };
            (proposal.vin, proposed)
        });
    Ok(proposals.collect())
}
