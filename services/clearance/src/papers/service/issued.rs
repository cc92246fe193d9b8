//! Use cases of issued papers: issue, revise, void, list and download.

use tongguan_access::Caller;
use tongguan_papers::{Format, Kind, SecondLanguage};
use tongguan_rpc::PageToken;
use tracing::instrument;

use super::print::{PaperFile, language_of_destination, refuse_paper};
use super::{PaperSelection, Papers, SelectedCases};
use crate::cases::error::CaseError;
use crate::cases::service::Page;
use crate::cases::service::callers::RecordId;
use crate::domain::cases::Case;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::{IssueHistory, IssuedPaper, StoredPrint};
use crate::domain::papers::issue::IssueIntent;
use crate::error::Error;
use crate::papers::error::PaperError;
use crate::papers::store::register::RegisterQuery;
use crate::trade::error::TradeError;
use crate::trade::service::PageRequest;

const NO_PAPER: TradeError = TradeError::RecordNotFound {
    kind: "issued paper",
};

pub(crate) enum IssueRequest {
    New {
        kind: Kind,
        selection: PaperSelection,
    },
    Revision {
        paper_id: String,
        /// `None` for the cars of the paper that are still sold.
        selection: Option<PaperSelection>,
    },
}

pub(crate) struct DownloadRequest {
    pub(crate) print_number: String,
    pub(crate) format: Format,
    pub(crate) language: Option<SecondLanguage>,
}

/// A print that the caller may see.
pub(super) struct OpenedPrint {
    pub(super) stored: StoredPrint,
    /// The current cases of its cars.
    pub(super) chosen: SelectedCases,
    pub(super) history: IssueHistory,
}

impl OpenedPrint {
    fn paper(&self) -> Result<&IssuedPaper, Error> {
        self.history
            .find_paper(self.stored.print.paper_id())
            .ok_or_else(|| NO_PAPER.into())
    }
}

impl Papers {
    #[instrument(skip_all)]
    pub(crate) async fn issue_paper(
        &self,
        caller: &Caller,
        request: IssueRequest,
    ) -> Result<IssuedPaper, Error> {
        let (kind, selection, intent) = match request {
            IssueRequest::New { kind, selection } => (kind, selection, IssueIntent::Issue),
            IssueRequest::Revision {
                paper_id,
                selection,
            } => {
                let opened = self.open_print(caller, &paper_id).await?;
                let paper = opened.paper()?;
                let selection = (paper.latest.contract.map(PaperSelection::Contract))
                    .or(selection)
                    .unwrap_or_else(|| {
                        let history = &opened.history;
                        let cars = history.find_cars_of_changed_invoice(paper);
                        PaperSelection::Cases(cars.unwrap_or_else(|| history.remaining_cars(paper)))
                    });
                (
                    paper.kind,
                    selection,
                    IssueIntent::Revise(paper.id().to_owned()),
                )
            }
        };
        let chosen = self.load_selected_cases(caller, &selection).await?;
        self.ensure_may_prepare_all(&chosen)?;

        let draft = self.draft_for_selection(&chosen, kind).await?;
        let history = self.read_history_of(&chosen).await?;
        match self.issue_draft(&chosen, &draft, &history, intent).await? {
            Ok(print) => self.read_issued_paper(caller, &print).await,
            Err(obstacle) => Err(refuse_paper(&self.describe_obstacle(&chosen, &obstacle)?)),
        }
    }

    #[instrument(skip_all)]
    pub(crate) async fn void_paper(
        &self,
        caller: &Caller,
        paper_id: &str,
        reason: &str,
    ) -> Result<IssuedPaper, Error> {
        let opened = self.open_print(caller, paper_id).await?;
        let paper = opened.paper()?;
        let chosen = self
            .load_selected_cases(caller, &PaperSelection::Cases(paper.cars.clone()))
            .await?;
        self.ensure_may_prepare_all(&chosen)?;

        self.store
            .void_paper(
                &caller.tenant,
                &opened.history.cars,
                paper,
                Some(reason),
                self.clock.now(),
            )
            .await?;
        self.judge_signed_cars_again(caller, &opened.history).await;
        self.read_issued_paper(caller, &paper.latest).await
    }

    #[instrument(skip_all)]
    pub(crate) async fn list_issued_papers(
        &self,
        caller: &Caller,
        kind: Option<Kind>,
        page: PageRequest,
    ) -> Result<Page<IssuedPaper>, Error> {
        let tokens = PageToken::for_query(&[
            caller.tenant.as_str(),
            "ListIssuedPapers",
            kind.map_or("", Kind::as_str),
        ]);
        let after = tokens.decode(&page.token)?;
        let size = page.clamped_size();

        let query = RegisterQuery {
            exporter: caller.party(),
            kind,
            after: after.as_deref(),
            limit: size + 1,
        };
        let papers = self
            .store
            .list_issued_papers(&caller.tenant, &query)
            .await?;
        let (items, next) = tokens.cut_page(papers, size, |last| last.id().to_owned());
        Ok(Page { items, next })
    }

    #[instrument(skip_all)]
    pub(crate) async fn download_issued_paper(
        &self,
        caller: &Caller,
        request: DownloadRequest,
    ) -> Result<PaperFile, Error> {
        let opened = self.open_print(caller, &request.print_number).await?;
        let (chosen, print, paper) = (&opened.chosen, &opened.stored.print, opened.paper()?);
        if print.is_erased || !self.may_read_copy(chosen, paper).await? {
            return Err(TradeError::RecordNotFound { kind: "copy" }.into());
        }
        let reader = self
            .callers
            .switch_for_reading(caller, "DownloadIssuedPaper", first_case_of(print))
            .await?;

        let copy = self.read_copy(&reader.tenant, paper.kind, print).await?;
        let language = request
            .language
            .unwrap_or_else(|| language_of_destination(chosen));
        let mut file = self.write_file(copy, request.format, language).await?;

        if !paper.is_live() {
            file.name = file.name.replace('.', "-VOID.");
        }
        Ok(file)
    }

    /// Reads a print with its cars. Returns "not found" unless the caller may see all of them.
    pub(super) async fn open_print(
        &self,
        caller: &Caller,
        number: &str,
    ) -> Result<OpenedPrint, Error> {
        let not_found = || {
            Error::from(PaperError::PrintNotFound {
                number: number.to_owned(),
            })
        };
        let stored = self
            .store
            .find_print(&caller.tenant, number)
            .await?
            .ok_or_else(not_found)?;
        let print = &stored.print;

        let caller = &self
            .callers
            .switch_to_owning_tenant(caller, first_case_of(print))
            .await?;
        if !self.may_see_print(caller, print).await? {
            return Err(not_found());
        }
        let cases = self
            .case_store
            .find_cases(&caller.tenant, &print.case_ids)
            .await?;
        // A mandate is for cars, and gives no right to their contract.
        let is_party = |case: &Case| caller.can_see_party(&case.exporter.code);
        if print.contract.is_some() && !cases.iter().any(is_party) {
            return Err(not_found());
        }
        let history = self.read_issue_history(&caller.tenant, &cases).await?;

        let selection = PaperSelection::Cases(history.cases_of(print));
        match self.load_selected_cases(caller, &selection).await {
            Err(error) if let Some(CaseError::NotFound { .. }) = error.downcast_ref() => {
                Err(not_found())
            }
            chosen => Ok(OpenedPrint {
                chosen: chosen?,
                stored,
                history,
            }),
        }
    }

    async fn read_issued_paper(
        &self,
        caller: &Caller,
        print: &PrintedPaper,
    ) -> Result<IssuedPaper, Error> {
        let mut papers = self
            .store
            .find_issued_papers(&caller.tenant, &[print.paper_id().to_owned()])
            .await?;
        self.without_hidden_revisions(caller, papers.pop().ok_or(NO_PAPER)?)
            .await
    }

    /// Leaves out the revisions with cars that an agent may not see.
    pub(super) async fn without_hidden_revisions(
        &self,
        caller: &Caller,
        mut paper: IssuedPaper,
    ) -> Result<IssuedPaper, Error> {
        for stored in std::mem::take(&mut paper.prints) {
            if self.may_see_print(caller, &stored.print).await? {
                paper.prints.push(stored);
            }
        }
        Ok(paper)
    }
}

fn first_case_of(print: &PrintedPaper) -> RecordId {
    RecordId::Case(print.case_ids.first().copied().unwrap_or_default())
}
