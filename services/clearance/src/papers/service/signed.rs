//! Compares signed papers with today's sale, for the clerk and for the licence officer.
//!
//! The result is never stored, so no change of a price, a buyer or a finding can forget it. It is no
//! part of the judgement, because drafting is slow, and a declaration's draft asks the judge.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_access::Caller;
use tongguan_papers::{Kind, Text};
use tongguan_vocabulary::Tenant;
use tracing::instrument;
use uuid::Uuid;

use super::Papers;
use super::drafts::DraftCache;
use crate::domain::cases::Case;
use crate::domain::licences::Batch;
use crate::domain::papers::changes::concerns_car;
use crate::domain::papers::flaws::{Flaw, FlawedPaper, describe_flaws, warn_of_unchecked_papers};
use crate::domain::papers::scans::SIGNED_KINDS;
use crate::domain::papers::signed::{SignedPaper, are_terms_withdrawn, list_signed_papers};
use crate::domain::trade::warning::SaleWarning;
use crate::error::Error;
use crate::trade::service::application::Application;
use crate::trade::service::views::CarView;

/// A batch with the warnings about the signed papers of its cars.
pub(crate) struct ReviewedBatch {
    pub(crate) batch: Batch,
    pub(crate) warnings: Vec<SaleWarning>,
}

impl Papers {
    pub(super) async fn warn_of_signed_papers_of_car(
        &self,
        caller: &Caller,
        car: &CarView,
        cache: &mut DraftCache,
    ) -> Vec<SaleWarning> {
        let cache = car.unreachable.is_empty().then_some(cache);
        let flawed = self.review_signed_papers(caller, &[&car.case], cache).await;
        describe_review(flawed.as_deref(), |_| true)
    }

    /// Gives the application and each of its cars the warnings about signed papers.
    pub(crate) async fn add_warnings_to_application(
        &self,
        caller: &Caller,
        application: &mut Application,
    ) {
        let cases: Vec<&Case> = application.cars.iter().map(|car| &car.case).collect();
        let mut cache = DraftCache::default();
        let cache = application.unreachable.is_empty().then_some(&mut cache);
        let flawed = self.review_signed_papers(caller, &cases, cache).await;

        for car in &mut application.cars {
            let id = car.case.id;
            car.warnings
                .extend(describe_review(flawed.as_deref(), |paper| {
                    paper.case_id == id
                }));
        }
    }

    /// Never fails, because the step that has changed the batch is stored already.
    pub(crate) async fn review_batch(&self, caller: &Caller, batch: Batch) -> ReviewedBatch {
        let review = async {
            let ids = self.list_cases_to_review(&caller.tenant, &batch).await?;
            let cases = self
                .case_store
                .find_cases_without_decisions(&caller.tenant, &ids)
                .await?;
            let mut cases: Vec<&Case> = cases
                .iter()
                .filter(|case| case.batch == Some(batch.id))
                .collect();
            cases.sort_by_key(|case| case.id);
            self.review_signed_papers(caller, &cases, Some(&mut DraftCache::default()))
                .await
        };
        let warnings = describe_review(Box::pin(review).await.as_deref(), |_| true);
        ReviewedBatch { batch, warnings }
    }

    /// Spares a tenant without prints the reading of all cases. Only its contracts can have a flaw.
    async fn list_cases_to_review(
        &self,
        tenant: &Tenant,
        batch: &Batch,
    ) -> Result<Vec<Uuid>, Error> {
        let mut ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        if !self.store.has_prints(tenant).await? {
            let contracts = self
                .trade
                .store
                .find_contracts_of_cases(tenant, &ids)
                .await?;
            ids.retain(|id| {
                contracts
                    .get(id)
                    .is_some_and(|contract| !contract.after_sales_terms)
            });
        }
        Ok(ids)
    }

    /// Finds the flaws of the signed papers on which these cars rest, until customs has cleared them.
    /// An agent is told nothing, because the papers name the company's other cars and its buyer.
    ///
    /// `cache` is `None` if a service is known to be down, so that nobody waits for it again.
    #[instrument(skip_all)]
    async fn review_signed_papers(
        &self,
        caller: &Caller,
        cases: &[&Case],
        cache: Option<&mut DraftCache>,
    ) -> Result<Vec<FlawedPaper>, Error> {
        let tenant = &caller.tenant;
        let cases: Vec<&Case> = cases
            .iter()
            .copied()
            .filter(|case| !case.state.is_terminal() && !case.way_out.is_certificate_used())
            // No new signature helps a banned car.
            .filter(|case| !case.is_barred())
            .filter(|case| caller.can_see_party(&case.exporter.code))
            .collect();
        if cases.is_empty() {
            return Ok(Vec::new());
        }

        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let contracts = self
            .trade
            .store
            .find_contracts_of_cases(tenant, &ids)
            .await?;
        let attached = self
            .store
            .read_attached_prints(tenant, &cases, &SIGNED_KINDS)
            .await?;
        let history = self
            .read_prints_of_cars(tenant, &cases, BTreeSet::new(), None)
            .await?;

        let mut flawed = Vec::new();
        for case in &cases {
            let contract = contracts.get(&case.id);
            if contract.is_some_and(|contract| are_terms_withdrawn(case, contract, &attached)) {
                flawed.push(FlawedPaper::new(
                    case,
                    Kind::SalesContract,
                    Flaw::TermsWithdrawn,
                ));
            }
        }

        let mut to_compare = Vec::new();
        for paper in list_signed_papers(&cases, &attached, &history) {
            match paper.find_flaw_of_state() {
                Some(flaw) => flawed.push(paper.with_flaw(flaw)),
                None if paper.signed.stored.print.is_erased => {}
                None => to_compare.push(paper),
            }
        }

        let outdated = match cache {
            Some(cache) => self
                .find_outdated_papers(caller, &to_compare, cache)
                .await
                .inspect_err(log_failed_review)
                .ok(),
            None => None,
        };
        let unchecked = to_compare
            .iter()
            .map(|paper| paper.with_flaw(Flaw::NotChecked));
        flawed.extend(outdated.unwrap_or_else(|| unchecked.collect()));
        Ok(flawed)
    }

    /// Compares each print with one draft, which has only the cars that rest on it here.
    async fn find_outdated_papers(
        &self,
        caller: &Caller,
        papers: &[SignedPaper<'_>],
        cache: &mut DraftCache,
    ) -> Result<Vec<FlawedPaper>, Error> {
        let mut outdated = Vec::new();
        for kind in SIGNED_KINDS {
            let mut by_print: BTreeMap<&str, Vec<&SignedPaper<'_>>> = BTreeMap::new();
            for paper in papers.iter().filter(|paper| paper.kind == kind) {
                let number = &paper.signed.stored.print.number;
                by_print.entry(number).or_default().push(paper);
            }

            // The cars of all prints are read together, because each may have a print of its own.
            let all_ids: BTreeSet<Uuid> = by_print
                .values()
                .flatten()
                .map(|paper| paper.case.id)
                .collect();
            self.load_cars(
                caller,
                Some(kind),
                &Vec::from_iter(all_ids),
                &mut cache.cars,
            )
            .await?;

            for same_print in by_print.into_values() {
                let ids: Vec<Uuid> = same_print.iter().map(|paper| paper.case.id).collect();
                let draft = match cache.find_contract_with(&ids) {
                    Some(draft) if kind == Kind::SalesContract => draft,
                    _ => {
                        self.draft_for_cases(caller, kind, &ids, None, cache)
                            .await?
                    }
                };
                let print = &same_print[0].signed.stored.print;
                let changes = print.find_changes_since_signature(&draft);

                for paper in same_print {
                    // Labels only: a licence officer need not read the next buyer's name.
                    let mut labels: Vec<Text> = Vec::new();
                    for change in &changes {
                        if concerns_car(change, paper.case) && !labels.contains(&change.label) {
                            labels.push(change.label.clone());
                        }
                    }
                    if !labels.is_empty() {
                        outdated.push(paper.with_flaw(Flaw::Outdated(labels)));
                    }
                }
            }
        }
        Ok(outdated)
    }
}

fn describe_review(
    review: Result<&[FlawedPaper], &Error>,
    is_selected: impl Fn(&&FlawedPaper) -> bool,
) -> Vec<SaleWarning> {
    match review {
        Ok(flawed) => describe_flaws(flawed.iter().filter(is_selected)),
        Err(error) => {
            log_failed_review(error);
            vec![warn_of_unchecked_papers()]
        }
    }
}

fn log_failed_review(error: &Error) {
    tracing::warn!(%error, "signed papers could not be compared with their sales");
}
