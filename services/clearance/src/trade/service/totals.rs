//! Adds up the cars of contracts.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{MAX_CARS, Trade};
use crate::domain::trade::{Price, Stage};
use crate::error::Error;
use crate::trade::store::lists::{CarFilter, ListScope};

/// The sums of a contract's cars that are not closed.
#[derive(Default)]
pub(crate) struct ContractTotals {
    pub(crate) prices: Vec<Price>,
    pub(crate) unpriced_cars: u32,
    pub(crate) stages: BTreeMap<Stage, u32>,
    pub(crate) batches: BTreeSet<Uuid>,
    case_ids: Vec<Uuid>,
}

impl Trade {
    /// The totals of each of these contracts that has cars, without batches.
    pub(crate) async fn total_contracts(
        &self,
        tenant: &Tenant,
        contracts: &[Uuid],
    ) -> Result<BTreeMap<Uuid, ContractTotals>, Error> {
        let cars = self
            .store
            .list_terms_of_contracts(tenant, contracts)
            .await?;

        let mut totals: BTreeMap<Uuid, ContractTotals> = BTreeMap::new();
        for chunk in cars.chunks(MAX_CARS) {
            let filter = CarFilter {
                case_ids: chunk.iter().map(|car| car.case_id).collect(),
                ..CarFilter::default()
            };
            let scope = ListScope {
                with_expired: true,
                ..ListScope::within(tenant)
            };
            let due_until = self.deregistration_notice_horizon();
            let staged = self
                .store
                .list_cars(scope, &filter, None, due_until, None, MAX_CARS as u32)
                .await?;
            let stages: BTreeMap<Uuid, Stage> =
                staged.iter().map(|case| (case.id, case.stage)).collect();

            for car in chunk {
                let stage = stages
                    .get(&car.case_id)
                    .filter(|stage| **stage != Stage::Closed);
                let (Some(stage), Some(contract)) = (stage, car.body.contract) else {
                    continue;
                };
                let total = totals.entry(contract).or_default();
                total.case_ids.push(car.case_id);
                total.prices.extend(car.body.price);
                total.unpriced_cars += u32::from(car.body.price.is_none());
                *total.stages.entry(*stage).or_default() += 1;
            }
        }
        Ok(totals)
    }

    /// The totals of one contract, with its licence batches.
    pub(crate) async fn total_contract(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<ContractTotals, Error> {
        let mut totals = self
            .total_contracts(tenant, &[id])
            .await?
            .remove(&id)
            .unwrap_or_default();
        for chunk in totals.case_ids.chunks(MAX_CARS) {
            let cases = self
                .case_store
                .find_cases_without_documents(tenant, chunk)
                .await?;
            totals
                .batches
                .extend(cases.iter().filter_map(|case| case.batch));
        }
        Ok(totals)
    }
}
