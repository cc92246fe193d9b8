//! The two steps around an edit of a contract or a price. Before it, licensed cars keep their terms. After it, submitted cars get
//! the new ones, and stay in their batches while the worker judges them again.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_papers::Text;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{Car, Trade};
use crate::cases::domain::{Case, State};
use crate::error::Error;
use crate::trade::domain::STATES_THAT_FOLLOW_TERMS;

impl Trade {
    /// Copies the terms of licensed cars. A READY car may get its licence during the edit, so it has a copy too, until
    /// [`Trade::apply_edited_terms`] removes it. A copy is harmless if the edit then fails.
    pub(crate) async fn keep_terms(&self, tenant: &Tenant, cars: &[&Car]) -> Result<(), Error> {
        let by_case = cars
            .iter()
            .filter(|car| car.case.licence.is_some() || car.case.state == State::Ready)
            .map(|car| (car.case.id, car.trade.terms_to_keep(&car.case)))
            .collect();
        Ok(self.store.save_kept_terms(tenant, &by_case).await?)
    }

    /// Compares each submitted case with its stored terms, so repeating an edit completes an interrupted one. Returns the warnings
    /// about the licensed cars.
    #[tracing::instrument(skip_all)]
    pub(super) async fn apply_edited_terms(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<Vec<Text>, Error> {
        let mut cars = self.read_cars(&caller.tenant, ids).await?;
        let warnings = cars
            .values()
            .flat_map(|car| car.trade.warn_of_changes_after_licence(car.case.vin))
            .collect();

        cars.retain(|_, car| STATES_THAT_FOLLOW_TERMS.contains(&car.case.state));
        if cars.is_empty() {
            return Ok(warnings);
        }

        let context = self.callers.change_context(caller);
        let submitted: Vec<Uuid> = cars.keys().copied().collect();
        let update = |case: &mut Case| cars.get(&case.id)?.trade.update_case(case);
        self.store
            .update_submitted_cases(&context, &submitted, &update)
            .await?;
        self.wake_worker.notify_one();

        let batches: BTreeSet<Uuid> = cars.values().filter_map(|car| car.case.batch).collect();
        for batch in batches {
            self.licences.update_shipments(caller, batch).await?;
        }
        Ok(warnings)
    }
}
