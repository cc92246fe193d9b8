//! Reads many VINs in one request, with one result each.

use tongguan_api::registry::v1 as pb;
use tongguan_rpc::{Invalid, Violations, problem};
use tongguan_vocabulary::{FieldFault, Vin};

use super::parse_vin;
use crate::error::Error;
use crate::service::VinLookupResult;

/// Requested texts, each with the VIN or the errors.
pub(crate) struct RequestedVins(Vec<(String, Result<Vin, Invalid>)>);

pub(crate) fn decode_batch_get_request(
    request: pb::BatchGetVehiclesRequest,
) -> Result<RequestedVins, Invalid> {
    let mut violations = Violations::default();
    let count = request.vins.len();
    violations.check(count > 0, "vins", FieldFault::missing);
    violations.check(count <= 1_000, "vins", || {
        FieldFault::too_many(
            1_000,
            format!("holds {count} VINs, at most 1,000 are taken"),
        )
    });
    violations.finish()?;

    let parsed = request.vins.into_iter().map(|text| {
        let parsed = parse_vin(&text);
        (text, parsed)
    });
    Ok(RequestedVins(parsed.collect()))
}

impl RequestedVins {
    /// The valid VINs.
    pub(crate) fn valid_vins(&self) -> Vec<Vin> {
        self.0
            .iter()
            .filter_map(|(_, vin)| vin.as_ref().ok().copied())
            .collect()
    }

    /// Returns one result per text, in order. `lookups` has the results for the valid VINs.
    pub(crate) fn encode_results(
        self,
        lookups: Vec<VinLookupResult>,
    ) -> Vec<pb::BatchGetVehiclesResult> {
        let mut lookups = lookups.into_iter();
        let result = |(text, parsed): (String, Result<Vin, Invalid>)| {
            let mut result = pb::BatchGetVehiclesResult {
                vin: text,
                ..Default::default()
            };
            match parsed.map(|vin| (vin, lookups.next())) {
                Err(invalid) => result.problem = Some(problem(&invalid)),
                Ok((_, Some(VinLookupResult::Found(view)))) => {
                    result.vehicle = Some((*view).into());
                }
                Ok((vin, Some(VinLookupResult::Absent(bars)))) => {
                    result.problem = Some(problem(&Error::VehicleNotFound(vin)));
                    result.bars = bars.into_iter().map(Into::into).collect();
                }
                Ok((_, None)) => {}
            }
            result
        };
        self.0.into_iter().map(result).collect()
    }
}
