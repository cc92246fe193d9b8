//! Finds the cars and the clauses of a sales contract. Unlike other papers, it is about all cars of
//! its contract, and only the exporter revises it, because the buyer must sign again.

use std::collections::BTreeSet;
use std::collections::btree_map::Entry;

use tongguan_access::Caller;
use tongguan_papers::{MAX_CARS_ON_CONTRACT, Values};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Papers;
use super::cars::CarForPapers;
use super::drafts::DraftCache;
use crate::domain::cases::Case;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssueHistory;
use crate::domain::papers::values::collect_contract_values;
use crate::domain::trade::tasks::Task;
use crate::error::Error;
use crate::trade::service::MAX_CARS;
use crate::trade::service::views::CarView;
use crate::trade::store::clauses::ClauseOwner;

impl Papers {
    /// The current cases of the cars that a contract sells to today's buyer. Stops soon after it has
    /// found more than a sales contract can have.
    pub(super) async fn list_sold_cars(
        &self,
        tenant: &Tenant,
        contract: Uuid,
    ) -> Result<Vec<Uuid>, Error> {
        let all_ids = self
            .trade
            .store
            .list_cases_of_contract(tenant, contract)
            .await?;

        let mut sold = Vec::new();
        for chunk in all_ids.chunks(MAX_CARS) {
            let cars = self.trade.read_cars(tenant, chunk).await?;
            let cases: Vec<&Case> = cars.values().map(|car| &car.case).collect();
            let sales = self
                .case_store
                .read_sales(tenant, &cases, BTreeSet::new())
                .await?;

            let is_sold = |id: Uuid| sales.current_case(id) == id && !sales.has_ended(id);
            sold.extend(
                cars.iter()
                    .filter(|(id, car)| is_sold(**id) && !car.trade.keeps_former_buyer())
                    .map(|(id, _)| *id),
            );
            if sold.len() > MAX_CARS_ON_CONTRACT {
                break;
            }
        }
        Ok(sold)
    }

    /// The cars that the next revision of a sales contract or a packing list would have. `None` if
    /// the paper keeps its cars, and if a contract has no cars left.
    pub(super) async fn find_cars_of_next_revision(
        &self,
        tenant: &Tenant,
        history: &IssueHistory,
        print: &PrintedPaper,
        cache: &mut DraftCache,
    ) -> Result<Option<Vec<Uuid>>, Error> {
        let Some(contract) = print.contract else {
            let paper = history
                .find_paper(print.paper_id())
                .filter(|paper| paper.is_live());
            return Ok(paper.and_then(|paper| history.find_cars_of_changed_invoice(paper)));
        };
        let ids = match cache.sold_cars.entry(contract) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(entry) => entry.insert(self.list_sold_cars(tenant, contract).await?),
        };
        Ok((!ids.is_empty()).then(|| ids.clone()))
    }

    /// The prints of these cases, and all sales contracts of their contract.
    pub(super) async fn read_contract_history(
        &self,
        tenant: &Tenant,
        contract: Uuid,
        cases: &[Case],
    ) -> Result<IssueHistory, Error> {
        let printed = self
            .store
            .list_cases_on_sales_contracts(tenant, contract)
            .await?;
        let mut all_cases = self
            .case_store
            .find_cases_without_documents(tenant, &printed)
            .await?;
        all_cases.extend(
            cases
                .iter()
                .filter(|case| !printed.contains(&case.id))
                .cloned(),
        );
        self.read_issue_history(tenant, &all_cases).await
    }

    /// The terms and the clauses that the sales contract of this car prints.
    pub(super) async fn read_contract_values(
        &self,
        tenant: &Tenant,
        car: &CarForPapers,
    ) -> Result<Values, Error> {
        let Some(contract) = &car.contract else {
            return Ok(Values::default());
        };
        let store = &self.trade.store;

        let mut clauses = store
            .find_clauses(tenant, ClauseOwner::Contract(contract.id))
            .await?;
        if clauses.is_none() {
            clauses = store
                .find_clauses(tenant, ClauseOwner::Company(&contract.exporter))
                .await?;
        }
        let terms = (!car.keeps_former_buyer).then_some(contract);
        let seller = store.find_company(tenant, &contract.exporter).await?;
        Ok(collect_contract_values(
            seller.as_ref(),
            terms,
            &clauses.unwrap_or_default(),
        ))
    }

    /// The task to revise this car's issued contract, if it no longer says what is on record, or to
    /// have its revision signed. An agent gets none, because it can do neither.
    pub(super) async fn find_contract_task(
        &self,
        caller: &Caller,
        car: &CarView,
        cache: &mut DraftCache,
    ) -> Result<Option<Task>, Error> {
        let case = &car.case;
        let contract = car.trade.terms.contract;
        let Some(contract) = contract.filter(|_| caller.can_see_party(&case.exporter.code)) else {
            return Ok(None);
        };
        let history = self
            .read_contract_history(&caller.tenant, contract, &[])
            .await?;
        let Some(paper) = history.find_sales_contract(contract) else {
            return Ok(None);
        };

        let replaced = self
            .find_replaced_scans(caller, &[case], &paper.latest)
            .await?;
        let is_due = !replaced.is_empty() || {
            let review = self.review_paper(caller, &history, paper, cache).await?;
            !review.changes.is_empty() && review.remaining_cars.contains(&case.id)
        };
        Ok(is_due.then(Task::revise_sales_contract))
    }
}
