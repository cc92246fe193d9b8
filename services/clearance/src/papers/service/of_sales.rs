//! Finds the invoice of a sale, and settles its papers when the sale ends.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_papers::Kind;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Papers;
use super::drafts::DraftCache;
use super::list::IssuedView;
use crate::cases::service::rights::needs_mandate;
use crate::domain::cases::Case;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssuedPaper;
use crate::domain::trade::buyer::BuyerId;
use crate::domain::trade::tasks::Task;
use crate::error::Error;
use crate::peers::default_on_outage;
use crate::trade::service::views::CarView;

/// The papers that lose a car by themselves. An invoice comes before its packing lists, which take
/// its number.
const ISSUED_KINDS: [Kind; 3] = [Kind::Invoice, Kind::PackingList, Kind::ProformaInvoice];
/// How often papers are read again because they were changed meanwhile.
const MAX_SETTLING_ATTEMPTS: usize = 3;

impl Papers {
    /// Adds its sale and its invoice numbers to each car of the caller's tenant.
    pub(crate) async fn add_sales(
        &self,
        caller: &Caller,
        cars: &mut [CarView],
    ) -> Result<(), Error> {
        let cases: Vec<&Case> = cars.iter().map(|car| &car.case).collect();
        let history = self
            .read_prints_of_cars(&caller.tenant, &cases, BTreeSet::new(), Some(Kind::Invoice))
            .await?;
        let known: BTreeSet<Uuid> = history.cars.cases().map(|case| case.id).collect();

        for car in cars.iter_mut().filter(|car| known.contains(&car.case.id)) {
            let id = car.case.id;
            car.sale.id = Some(history.cars.sale_of(id));
            car.sale.current_case = (!needs_mandate(caller, &car.case.exporter.code))
                .then(|| history.cars.current_case(id));
            car.sale.invoice_numbers = history
                .papers_with_any(Kind::Invoice, &[id])
                .iter()
                .map(|invoice| invoice.mark.number.clone())
                .collect();
        }
        Ok(())
    }

    /// Compares the papers of a car with its sale: adds the task to revise them, and the warnings
    /// about signed ones. A service that is down is noted in the car.
    pub(crate) async fn review_papers_of_car(&self, caller: &Caller, car: &mut CarView) {
        let mut cache = DraftCache::default();
        if car.caller_prepares {
            self.add_revision_task(caller, car, &mut cache).await;
        }
        car.sale.warnings = self
            .warn_of_signed_papers_of_car(caller, car, &mut cache)
            .await;
    }

    async fn add_revision_task(&self, caller: &Caller, car: &mut CarView, cache: &mut DraftCache) {
        match self.find_revision_task(caller, car, cache).await {
            Ok(task) => car.sale.revision_task = task,
            Err(Error::Peer(outage)) => {
                default_on_outage::<()>(Err(outage), "registry", &mut car.unreachable);
            }
            Err(error) => {
                tracing::warn!(%error, "an issued paper could not be compared with its sale");
            }
        }
    }

    async fn find_revision_task(
        &self,
        caller: &Caller,
        car: &CarView,
        cache: &mut DraftCache,
    ) -> Result<Option<Task>, Error> {
        let history = self
            .read_issue_history(&caller.tenant, std::slice::from_ref(&car.case))
            .await?;
        let papers = ISSUED_KINDS
            .map(|kind| history.papers_with_any(kind, &[car.case.id]))
            .concat();
        if papers.iter().any(|paper| history.has_ended_sale(paper)) {
            return Ok(Some(Task::revise_papers()));
        }
        if !car.unreachable.is_empty() {
            return Ok(None);
        }

        for paper in papers {
            let review = self.review_paper(caller, &history, paper, cache).await?;
            if !review.changes.is_empty() {
                return Ok(Some(Task::revise_papers()));
            }
        }

        self.find_contract_task(caller, car, cache).await
    }

    /// Reviews papers of the register, in order.
    pub(crate) async fn review_papers(
        &self,
        caller: &Caller,
        papers: &[IssuedPaper],
    ) -> Result<Vec<IssuedView>, Error> {
        let mut views = Vec::with_capacity(papers.len());
        for listed in papers {
            let cases = self
                .case_store
                .find_cases_without_documents(&caller.tenant, &listed.latest.case_ids)
                .await?;
            let history = self.read_issue_history(&caller.tenant, &cases).await?;
            let paper = history.find_paper(listed.id()).unwrap_or(listed);
            views.push(
                self.review_paper(caller, &history, paper, &mut DraftCache::default())
                    .await?,
            );
        }
        Ok(views)
    }

    /// Revises or voids the issued papers that have these cars, whose sales have ended.
    pub(crate) async fn take_off_papers(
        &self,
        caller: &Caller,
        cases: &[Case],
    ) -> Result<(), Error> {
        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();

        for _ in 0..MAX_SETTLING_ATTEMPTS {
            let history = self.read_issue_history(&caller.tenant, cases).await?;
            let mut is_settled = true;
            for kind in ISSUED_KINDS {
                for paper in history.papers_with_any(kind, &ids) {
                    is_settled &= self.remove_ended_sales(caller, &history, paper).await?;
                }
            }
            if is_settled {
                return Ok(());
            }
        }
        Err(Error::ChangedMeanwhile {
            record: "an issued paper".to_owned(),
        })
    }

    /// Erases one buyer, or any, from the papers that ever had these cases, and deletes their copies. Returns the erased buyers.
    pub(crate) async fn erase_buyer(
        &self,
        tenant: &Tenant,
        case_ids: &[Uuid],
        only: Option<BuyerId>,
    ) -> Result<Vec<BuyerId>, Error> {
        let stored = self
            .store
            .list_prints_of_cases(tenant, case_ids, None)
            .await?;

        // A sales contract can go on for another buyer, without any of these cars.
        let has_a_case =
            |print: &PrintedPaper| print.case_ids.iter().any(|id| case_ids.contains(id));
        let their_buyers: BTreeSet<BuyerId> = stored
            .iter()
            .filter(|stored| has_a_case(&stored.print))
            .flat_map(|stored| stored.print.buyers())
            .collect();
        let is_to_erase = |print: &PrintedPaper| match only {
            Some(buyer) => print.buyers().contains(&buyer),
            None => {
                print.contract.is_none()
                    || has_a_case(print)
                    || !print.buyers().is_disjoint(&their_buyers)
            }
        };
        let (mut prints, spared): (Vec<PrintedPaper>, Vec<_>) = stored
            .into_iter()
            .map(|stored| stored.print)
            .partition(is_to_erase);

        // A paper that was revised for the next buyer stays in use.
        let is_superseded = |print: &PrintedPaper| {
            spared.iter().any(|other| {
                other.paper_id() == print.paper_id() && other.revision() > print.revision()
            })
        };
        let whole_papers = prints
            .iter()
            .filter(|print| !is_superseded(print))
            .map(|print| print.paper_id().to_owned())
            .collect();

        let buyers = prints.iter().flat_map(PrintedPaper::buyers).collect();
        prints.iter_mut().for_each(PrintedPaper::erase_buyer);
        self.store
            .erase_copies(tenant, &prints, &whole_papers, self.clock.now())
            .await?;
        Ok(buyers)
    }
}
