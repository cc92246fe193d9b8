//! Plans the issue of a draft, and issues it for `IssuePaper`.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_papers::{Draft, Kind, Text};
use tongguan_vocabulary::{FieldFault, Vin};

use super::drafts::DraftCache;
use super::print::ensure_ready;
use super::{PaperSelection, Papers, SelectedCases};
use crate::cases::error::CaseError;
use crate::cases::store::restored_copy::is_issuing_suspended;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::{IssueHistory, IssuedPaper};
use crate::domain::papers::issue::{IssueIntent, IssueObstacle, IssuePlan, KnownNumber, Overlap};
use crate::domain::trade::number_series::NumberSeries;
use crate::error::Error;
use crate::papers::store::issuing::NewIssue;
use crate::trade::store::restored_numbers::SeriesKind;

impl Papers {
    /// Says what issuing a draft would do, or what stands against it. Changes nothing.
    pub(super) async fn plan_issue<'a>(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
        history: &'a IssueHistory,
        intent: &IssueIntent,
    ) -> Result<Result<IssuePlan<'a>, IssueObstacle>, Error> {
        let print = self.build_print(chosen, draft);
        let plan = history.plan_issue(draft, &print, intent);

        if let Ok(
            IssuePlan::Revise(paper)
            | IssuePlan::New {
                replaces: Some(paper),
                ..
            },
        ) = &plan
            && !self.may_see_print(&chosen.caller, &paper.latest).await?
        {
            return Ok(Err(IssueObstacle::OnOtherPapers(vec![
                history.find_overlap(paper, &print.case_ids),
            ])));
        }
        if let Ok(IssuePlan::New {
            number: Some(KnownNumber::Own(number)),
            ..
        }) = &plan
            && self
                .store
                .is_number_issued(
                    &chosen.caller.tenant,
                    chosen.exporter_code(),
                    draft.kind,
                    number,
                )
                .await?
        {
            return Ok(Err(IssueObstacle::NumberInUse(number.clone())));
        }
        if matches!(plan, Ok(IssuePlan::New { number: None, .. }))
            && self.is_series_unconfirmed(chosen, draft.kind).await?
        {
            return Ok(Err(IssueObstacle::SeriesUnconfirmed));
        }
        Ok(plan)
    }

    /// A copy that is held back has a refusal of its own. Nobody can confirm a series there, because the original may still use it.
    async fn is_series_unconfirmed(
        &self,
        chosen: &SelectedCases,
        kind: Kind,
    ) -> Result<bool, Error> {
        let series = SeriesKind::for_paper(kind);
        let is_held = self
            .trade
            .store
            .is_series_held(&chosen.caller.tenant, chosen.exporter_code(), series)
            .await?;
        Ok(is_held && !is_issuing_suspended(&self.trade.case_store.db).await?)
    }

    /// Issues a draft for a caller who prepares its cases. Its cars first leave the invoices of their earlier sales.
    pub(super) async fn issue_draft(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
        history: &IssueHistory,
        intent: IssueIntent,
    ) -> Result<Result<PrintedPaper, IssueObstacle>, Error> {
        let mut to_print = draft.clone();
        match self.plan_issue(chosen, draft, history, &intent).await? {
            Ok(IssuePlan::Unchanged(_)) => {}
            // Only a clerk who asks for the revision gives a finished sale another bank account.
            Ok(IssuePlan::Revise(paper))
                if !matches!(intent, IssueIntent::Revise(_))
                    && history.have_all_cars_left(&paper.latest) =>
            {
                ensure_ready(draft)?;
                to_print = draft.with_company_of(&paper.latest.values);
            }
            // Another call may just have issued the number for these cars. Only the store can tell, under its lock.
            Ok(_) | Err(IssueObstacle::NumberInUse(_)) => ensure_ready(draft)?,
            Err(IssueObstacle::OnInvoicesOfEndedSales(overlaps)) => {
                ensure_ready(draft)?;
                for paper in overlaps
                    .iter()
                    .filter_map(|overlap| history.find_paper(&overlap.paper_id))
                {
                    self.remove_ended_sales(&chosen.caller, history, paper)
                        .await?;
                }
            }
            Err(obstacle) => return Ok(Err(obstacle)),
        }
        let issue = self
            .prepare_issue(chosen, to_print, history, intent)
            .await?;
        let outcome = self.store.issue_print(&issue).await?;
        // A repeated call for an unchanged paper must not take cars out of their batch.
        if let Ok(print) = &outcome
            && history
                .prints
                .iter()
                .all(|earlier| earlier.print.number != print.number)
        {
            self.remove_replaced_scans(chosen, print).await?;
            self.judge_signed_cars_again(&chosen.caller, history).await;
        }
        Ok(outcome)
    }

    /// Revises a paper without the cars whose sale has ended, or voids it if none remains. Its other values stay as they were issued.
    /// A paper that the caller may not change, or whose revision lacks a value, stays due for revision. So does every paper of a
    /// restored copy that is held back.
    ///
    /// Returns false if another call has changed the paper or its sales since `history` was read.
    pub(super) async fn remove_ended_sales(
        &self,
        caller: &Caller,
        history: &IssueHistory,
        paper: &IssuedPaper,
    ) -> Result<bool, Error> {
        if !history.has_ended_sale(paper) || !self.may_see_print(caller, &paper.latest).await? {
            return Ok(true);
        }
        let remaining = history.remaining_cars(paper);
        if remaining.is_empty() {
            // No car remains that could rest on it.
            return Ok(self
                .store
                .void_paper(&caller.tenant, &history.cars, paper, None, self.clock.now())
                .await?);
        }

        let chosen = self
            .load_selected_cases(caller, &PaperSelection::Cases(remaining))
            .await?;

        // A car whose VIN was corrected keeps its printed row, under the right VIN.
        let mut values = paper.latest.values.clone();
        for case in &chosen.cases {
            let is_printed =
                |vin: &&Vin| paper.latest.vins().any(|printed| printed == vin.as_str());
            let Some(printed_vin) = case.former_vins.iter().chain([&case.vin]).rfind(is_printed)
            else {
                continue;
            };
            for (value, printed) in values.iter_mut().zip(&paper.latest.values) {
                if printed.vin == printed_vin.as_str() {
                    value.vin = case.vin.to_string();
                }
            }
        }
        values.retain(|value| value.name != "car.vin");

        let draft = self
            .draft_for_selection(&chosen, paper.kind)
            .await?
            .with_only_cars_removed(&values);
        if !draft.is_ready() || self.ensure_may_prepare_all(&chosen).is_err() {
            return Ok(true);
        }

        let mut issue = self
            .prepare_issue(
                &chosen,
                draft,
                history,
                IssueIntent::Revise(paper.id().to_owned()),
            )
            .await?;
        issue.based_on = Some(paper.latest.number.clone());
        issue.new.print.buyer_ids = paper.latest.buyers();

        let outcome = match self.store.issue_print(&issue).await {
            Err(error)
                if let Some(CaseError::RestoredCopy | CaseError::HeldAfterLoss) =
                    error.downcast_ref() =>
            {
                return Ok(true);
            }
            outcome => outcome?,
        };
        self.judge_signed_cars_again(caller, history).await;
        Ok(!matches!(
            outcome,
            Err(IssueObstacle::CasesEnded(_) | IssueObstacle::NotRevisable)
        ))
    }

    pub(super) async fn draft_for_selection(
        &self,
        chosen: &SelectedCases,
        kind: Kind,
    ) -> Result<Draft, Error> {
        self.draft_for_cases(
            &chosen.caller,
            kind,
            &chosen.ids(),
            chosen.batch.as_ref(),
            &mut DraftCache::default(),
        )
        .await
        .map(Arc::unwrap_or_clone)
    }

    async fn prepare_issue(
        &self,
        chosen: &SelectedCases,
        draft: Draft,
        history: &IssueHistory,
        intent: IssueIntent,
    ) -> Result<NewIssue, Error> {
        Ok(NewIssue {
            new: self
                .to_new_print(chosen, self.build_print(chosen, &draft))
                .await?,
            exporter: chosen.exporter_code().to_owned(),
            series: self.find_series(chosen, draft.kind).await?,
            cars: history.cars.clone(),
            based_on: None,
            draft,
            intent,
        })
    }

    pub(super) fn describe_obstacle(
        &self,
        chosen: &SelectedCases,
        obstacle: &IssueObstacle,
    ) -> Result<Vec<Text>, Error> {
        let library = self.library.get()?;
        let describe = |phrase, number: &str, case_ids: &[_]| {
            library.phrase_with_arguments(
                phrase,
                &[
                    ("number", number.into()),
                    ("vins", chosen.name_cars(case_ids).into()),
                ],
            )
        };
        let describe_each = |phrase, overlaps: &[Overlap]| {
            overlaps
                .iter()
                .map(|overlap| describe(phrase, &overlap.number, &overlap.case_ids))
                .collect()
        };

        Ok(match obstacle {
            IssueObstacle::OnOtherPapers(overlaps) => describe_each("on-other-invoice", overlaps),
            IssueObstacle::OnInvoicesOfEndedSales(overlaps) => {
                describe_each("on-invoice-of-cancelled-sale", overlaps)
            }
            IssueObstacle::CasesEnded(ids) => vec![describe("sale-ended", "", ids)],
            IssueObstacle::NumberInUse(number) => vec![describe("number-in-use", number, &[])],
            IssueObstacle::SeriesUnconfirmed => vec![describe("series-unconfirmed", "", &[])],
            IssueObstacle::Erased(number) => vec![describe("paper-erased", number, &[])],
            IssueObstacle::NotRevisable => {
                return Err(Error::invalid_field(
                    "paper_id",
                    FieldFault::unmet_condition(
                        "names a paper that is void, or has none of these cars",
                    ),
                ));
            }
        })
    }

    /// The company's series for this kind of paper, or else the usual one.
    async fn find_series(&self, chosen: &SelectedCases, kind: Kind) -> Result<NumberSeries, Error> {
        let company = self
            .trade
            .store
            .find_company(&chosen.caller.tenant, chosen.exporter_code())
            .await?;
        let series = SeriesKind::for_paper(kind);
        let own = company.as_ref().and_then(|company| series.find_in(company));
        Ok(own.cloned().unwrap_or_else(|| match series {
            SeriesKind::Invoice => NumberSeries::usual_for_invoices(),
            SeriesKind::Proforma => NumberSeries::usual_for_proformas(),
        }))
    }
}
