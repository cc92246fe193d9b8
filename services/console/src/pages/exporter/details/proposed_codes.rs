//! The commodity codes that are proposed for cars without one.

use std::collections::HashMap;

use tongguan_api::clearance::v1::{Car, CommodityCodeQuery, ProposeCommodityCodesRequest};

use crate::api::{ApiError, default_if_refused};
use crate::pages::PageContext;

/// The proposals by VIN.
pub(super) type ProposedCodes = HashMap<String, ProposedCode>;

pub(super) struct ProposedCode {
    pub(super) code: String,
    pub(super) description: String,
}

/// The most likely commodity code by VIN, for the cars that have one.
pub(super) async fn propose_commodity_codes(
    context: &PageContext,
    cars: &[&Car],
) -> Result<ProposedCodes, ApiError> {
    if cars.is_empty() {
        return Ok(HashMap::new());
    }

    let vehicles = cars.iter().map(|car| CommodityCodeQuery {
        vin: car.vin.clone(),
        ..Default::default()
    });
    let request = ProposeCommodityCodesRequest {
        vehicles: vehicles.collect(),
        day: None,
    };
    let response = default_if_refused(context.gateway.call(&request).await)?;

    let locale = context.request.locale();
    let proposals = response.proposals.into_iter().filter_map(|proposal| {
        let candidate = proposal.candidates.into_iter().next()?;
        let goods = candidate.description.unwrap_or_default();
        let proposed = ProposedCode {
            code: candidate.commodity_code,
            description: locale
                .select_translation(&goods.en, &goods.zh, &goods.ru)
                .to_owned(),
        };
        Some((proposal.vin, proposed))
    });
    Ok(proposals.collect())
}
