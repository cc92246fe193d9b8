//! Carries the changed trip of a contract to its submitted cars, which keep their batches while the worker judges them again.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use uuid::Uuid;

use super::{MAX_CARS, Trade};
use crate::cases::domain::Case;
use crate::error::Error;
use crate::trade::domain::STATES_THAT_FOLLOW_TRIP;
use crate::trade::store::lists::{CarFilter, ListScope};

impl Trade {
    /// Each case is compared with the stored contract, so saving the contract again completes an interrupted update.
    #[tracing::instrument(skip_all)]
    pub(super) async fn update_trips(&self, caller: &Caller, contract: Uuid) -> Result<(), Error> {
        let due_until = self.deregistration_notice_horizon();

        // A case moves through the states in this order, so none is missed while the worker decides it.
        for state in STATES_THAT_FOLLOW_TRIP {
            let filter = CarFilter {
                contract: Some(contract),
                state: Some(state),
                ..CarFilter::default()
            };

            let mut before = None;
            loop {
                let page = self
                    .store
                    .list_cars(
                        ListScope::within(&caller.tenant),
                        &filter,
                        None,
                        due_until,
                        before,
                        MAX_CARS as u32,
                    )
                    .await?;
                let ids: Vec<Uuid> = page.iter().map(|case| case.id).collect();
                let Some(last) = ids.last() else { break };

                before = Some(*last);
                self.update_trips_of_cars(caller, &ids).await?;
            }
        }

        self.wake_worker.notify_one();
        Ok(())
    }

    async fn update_trips_of_cars(&self, caller: &Caller, ids: &[Uuid]) -> Result<(), Error> {
        let cars = self.read_cars(&caller.tenant, ids).await?;
        let context = self.callers.change_context(caller);

        let update = |case: &mut Case| {
            cars.get(&case.id)
                .is_some_and(|car| car.trade.update_trip(case))
        };
        self.store.change_trips(&context, ids, &update).await?;

        let batches: BTreeSet<Uuid> = cars.values().filter_map(|car| car.case.batch).collect();
        for batch in batches {
            self.licences.update_shipments(caller, batch).await?;
        }
        Ok(())
    }
}
