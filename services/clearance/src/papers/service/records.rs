//! Records the prints of drafts, and reads what was printed for some cars.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_papers::{Draft, Kind};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::{Papers, SelectedCases};
use crate::domain::cases::Case;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssueHistory;
use crate::domain::trade::buyer::is_same_spelling;
use crate::domain::trade::kept_terms::BUYER_NAME;
use crate::error::Error;
use crate::papers::store::NewPrint;

impl Papers {
    pub(super) fn build_print(&self, chosen: &SelectedCases, draft: &Draft) -> PrintedPaper {
        let mut print = PrintedPaper::new(
            draft,
            chosen.case_ids_of_vins(&draft.vins),
            chosen.batch.as_ref().map(|batch| batch.id),
            self.clock.today_in_china(),
        );
        print.contract = chosen.contract;
        print
    }

    /// Prepares the record of a print, with the ids of the buyer whom it names.
    pub(super) async fn to_new_print(
        &self,
        chosen: &SelectedCases,
        mut print: PrintedPaper,
    ) -> Result<NewPrint, Error> {
        let tenant = chosen.caller.tenant.clone();
        let cars = self.trade.read_cars(&tenant, &print.case_ids).await?;

        // The contract may have got another buyer since the draft was made.
        let printed_name = print.shared_value(BUYER_NAME);
        print.buyer_ids = cars
            .values()
            .map(|car| car.trade.terms_of_sale())
            .filter(|sale| {
                printed_name.is_empty() || is_same_spelling(sale.buyer_name(), &printed_name)
            })
            .filter_map(|sale| sale.buyer_id())
            .collect();

        Ok(NewPrint {
            tenant,
            print,
            id: self.ids.next(),
            time: self.clock.now(),
        })
    }

    /// Records the print of a paper that is not issued, and returns it.
    pub(super) async fn record_print(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
    ) -> Result<PrintedPaper, Error> {
        let new = self
            .to_new_print(chosen, self.look_up_print(chosen, draft).await?)
            .await?;
        self.store.record_print(&new).await?;
        Ok(new.print)
    }

    /// The print of a draft, with the date that it has if it was printed before. Records nothing.
    pub(super) async fn look_up_print(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
    ) -> Result<PrintedPaper, Error> {
        let mut print = self.build_print(chosen, draft);
        if let Some(earlier) = self
            .store
            .find_print(&chosen.caller.tenant, &print.number)
            .await?
        {
            print.date = earlier.print.date;
        }
        Ok(print)
    }

    /// The prints that matter to a selection.
    pub(super) async fn read_history_of(
        &self,
        chosen: &SelectedCases,
    ) -> Result<IssueHistory, Error> {
        let tenant = &chosen.caller.tenant;
        match chosen.contract {
            Some(contract) => {
                self.read_contract_history(tenant, contract, &chosen.cases)
                    .await
            }
            None => self.read_issue_history(tenant, &chosen.cases).await,
        }
    }

    /// The prints of these cars, and of the cars that share an issued paper with them.
    pub(super) async fn read_issue_history(
        &self,
        tenant: &Tenant,
        cases: &[Case],
    ) -> Result<IssueHistory, Error> {
        let cases: Vec<&Case> = cases.iter().collect();
        let own = self
            .read_prints_of_cars(tenant, &cases, BTreeSet::new(), None)
            .await?;

        let own_vins: BTreeSet<Vin> = cases.iter().map(|case| case.vin).collect();
        let fellows: BTreeSet<Vin> = own
            .papers
            .iter()
            .flat_map(|paper| paper.latest.vins())
            .filter_map(|vin| vin.parse().ok())
            .filter(|vin| !own_vins.contains(vin))
            .collect();
        if fellows.is_empty() {
            return Ok(own);
        }
        self.read_prints_of_cars(tenant, &cases, fellows, None)
            .await
    }

    /// The prints of every case that the exporters of `cases` have for their cars, and for the further `vins`.
    pub(super) async fn read_prints_of_cars(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        vins: BTreeSet<Vin>,
        only_kind: Option<Kind>,
    ) -> Result<IssueHistory, Error> {
        let cars = self.case_store.read_sales(tenant, cases, vins).await?;
        let ids: Vec<Uuid> = cars.cases().map(|case| case.id).collect();
        let prints = self
            .store
            .list_prints_of_cases(tenant, &ids, only_kind)
            .await?;
        Ok(IssueHistory::new(prints, cars))
    }

    /// False for an agent that lacks one of the print's cars, of which it must learn nothing.
    pub(super) async fn may_see_print(
        &self,
        caller: &Caller,
        print: &PrintedPaper,
    ) -> Result<bool, Error> {
        self.may_see_cases(caller, &print.case_ids).await
    }

    pub(super) async fn may_see_cases(&self, caller: &Caller, ids: &[Uuid]) -> Result<bool, Error> {
        let visible = self
            .callers
            .retain_visible_to_agent(caller, ids.to_vec(), |id| *id)
            .await?;
        Ok(visible.len() == ids.len())
    }
}
