//! The two steps around an edit of a contract or a price. Before it, licensed cars keep their terms. After it, submitted cars get
//! the new ones, and stay in their batches while the worker judges them again.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_access::Caller;
use uuid::Uuid;

use super::{Car, Trade};
use crate::cases::error::CaseError;
use crate::domain::cases::{Case, State};
use crate::domain::trade::kept_terms::KeptTerms;
use crate::domain::trade::scan::add_after_sales_terms;
use crate::domain::trade::{Contract, STATES_THAT_FOLLOW_TERMS};
use crate::error::Error;
use crate::trade::store::follow_ups::{FollowUp, FollowUpKind};
use crate::trade::store::term_changes::TermsEdit;

impl Trade {
    pub(crate) fn new_follow_up(&self, caller: &Caller, kind: FollowUpKind) -> FollowUp {
        FollowUp {
            tenant_id: caller.tenant.clone(),
            id: self.ids.next(),
            kind,
            actor: caller.subject.clone(),
        }
    }

    pub(super) fn begin_edit(&self, caller: &Caller) -> TermsEdit {
        TermsEdit {
            follow_up: self.new_follow_up(caller, FollowUpKind::ApplyTerms),
            at: self.clock.now(),
        }
    }

    /// Gives each submitted case its stored terms, and returns all the cars.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn apply_edited_terms(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Car>, Error> {
        let mut cars = self.read_cars(&caller.tenant, ids).await?;
        loop {
            let submitted: Vec<&Case> = cars
                .values()
                .map(|car| &car.case)
                .filter(|case| STATES_THAT_FOLLOW_TERMS.contains(&case.state))
                .collect();
            if submitted.is_empty() {
                return Ok(cars);
            }

            let context = self.callers.change_context(caller);
            let submitted_ids: Vec<Uuid> = submitted.iter().map(|case| case.id).collect();
            let update = |case: &mut Case| cars.get(&case.id)?.trade.update_case(case);
            self.store
                .update_submitted_cases(&context, &submitted_ids, &update)
                .await?;
            self.wake_worker.notify_one();

            let batches: BTreeSet<Uuid> = submitted.iter().filter_map(|case| case.batch).collect();
            for batch in batches {
                self.licences.update_shipments(caller, batch).await?;
            }

            // This may have overwritten what a simultaneous, later edit gave the cases.
            let applied = std::mem::replace(&mut cars, self.read_cars(&caller.tenant, ids).await?);
            let terms_of = |car: &Car| car.trade.terms_of_today();
            if applied
                .values()
                .map(terms_of)
                .eq(cars.values().map(terms_of))
            {
                return Ok(cars);
            }
        }
    }

    /// Gives the attached scans of a contract the after-sales terms that it has got. A second run changes nothing.
    pub(crate) async fn update_contract_scans(
        &self,
        caller: &Caller,
        cars: &BTreeMap<Uuid, Car>,
    ) -> Result<(), Error> {
        for Car { case, trade } in cars.values() {
            let contract = trade.contract.as_ref();
            let Some(scan) = contract.and_then(|contract| add_after_sales_terms(case, contract))
            else {
                continue;
            };

            match self.replace_document(caller, case, scan).await {
                Ok(()) => {}
                // The car was submitted meanwhile, and its task will ask for a correction.
                Err(error) if let Some(CaseError::Illegal(_)) = error.downcast_ref() => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }
}

/// Copies the terms of licensed cars, to be stored with an edit. A READY car may get its licence during the edit, so it has a copy
/// too, until [`Trade::apply_edited_terms`] removes it.
pub(crate) fn copy_terms_to_keep<'a>(
    cars: impl IntoIterator<Item = &'a Car>,
) -> BTreeMap<Uuid, KeptTerms> {
    cars.into_iter()
        .filter(|car| car.case.licence.is_some() || car.case.state == State::Ready)
        .map(|car| (car.case.id, car.trade.terms_to_keep(&car.case)))
        .collect()
}

/// Copies the terms of the withdrawn cases whose contract gets another buyer. The copy names no
/// buyer, because no licence needs that name, and the edit may be meant to erase it.
pub(super) fn detach_withdrawn_cases<'a>(
    cars: impl IntoIterator<Item = &'a Car>,
    next_version: &Contract,
) -> BTreeMap<Uuid, KeptTerms> {
    cars.into_iter()
        .filter(|car| car.case.state == State::Withdrawn && car.trade.kept.is_none())
        .filter(|car| car.trade.terms_of_today().buyer_id() != next_version.buyer.id())
        .map(|car| {
            let mut kept = car.trade.terms_to_keep(&car.case);
            kept.erase_buyer();
            (car.case.id, kept)
        })
        .collect()
}
