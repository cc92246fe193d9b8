//! Finds the cars and the clauses of a sales contract. Unlike other papers, it is about all cars of
//! its contract, and only the exporter revises it, because the buyer must sign again.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_papers::{MAX_CARS_ON_CONTRACT, Values};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::cars::{CarForPapers, CarsForPapers};
use super::{Papers, SelectedCases};
use crate::cases::domain::Case;
use crate::error::Error;
use crate::papers::domain::PrintedPaper;
use crate::papers::domain::history::IssueHistory;
use crate::papers::domain::values::collect_contract_values;
use crate::trade::service::MAX_CARS;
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

    /// The cars that the next revision of a sales contract would have. `None` for other papers, and
    /// if the contract has no cars left.
    pub(super) async fn find_cars_of_next_revision(
        &self,
        tenant: &Tenant,
        print: &PrintedPaper,
    ) -> Result<Option<Vec<Uuid>>, Error> {
        let Some(contract) = print.contract else {
            return Ok(None);
        };
        let ids = self.list_sold_cars(tenant, contract).await?;
        Ok((!ids.is_empty()).then_some(ids))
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

    /// Takes the scans of earlier revisions off the cars whose licence is not applied for, so that
    /// none goes on with a contract that `latest` replaces.
    pub(super) async fn remove_replaced_scans(
        &self,
        chosen: &SelectedCases,
        latest: &PrintedPaper,
    ) -> Result<(), Error> {
        for case in &chosen.cases {
            if let Some(scan) = latest.find_replaced_scan(case) {
                self.trade
                    .remove_document(&chosen.caller, case.id, scan.id)
                    .await?;
            }
        }
        Ok(())
    }

    /// True if this car's contract was issued, and no longer says what is on record, or the car has
    /// the scan of an earlier revision. An agent is not told,
    /// because it cannot revise the contract.
    pub(super) async fn is_sales_contract_due(
        &self,
        caller: &Caller,
        case: &Case,
        contract: Uuid,
        cars: &mut CarsForPapers,
    ) -> Result<bool, Error> {
        if !caller.can_see_party(&case.exporter.code) {
            return Ok(false);
        }
        let history = self
            .read_contract_history(&caller.tenant, contract, &[])
            .await?;
        let Some(paper) = history.find_sales_contract(contract) else {
            return Ok(false);
        };

        if paper.latest.find_replaced_scan(case).is_some() {
            return Ok(true);
        }

        let review = self.review_paper(caller, &history, paper, cars).await?;
        Ok(!review.changes.is_empty() && review.remaining_cars.contains(&case.id))
    }
}
