//! Writes one paper or an archive of all, and records what was printed.

use tongguan_access::Caller;
use tongguan_language::Language;
use tongguan_papers::{
    ArchivedFile, Draft, Format, IssueMark, Kind, MissingValue, SecondLanguage, Text, write_archive,
};
use tongguan_rpc::{Violation, run_blocking, violation};
use tongguan_vocabulary::FieldFault;
use tracing::instrument;

use super::cars::CarsForPapers;
use super::copies::{PaperToWrite, ensure_format_is_offered};
use super::{PaperSelection, Papers, SelectedCases};
use crate::domain::papers::history::IssueHistory;
use crate::domain::papers::issue::{IssueIntent, IssuePlan};
use crate::error::Error;
use crate::papers::error::PaperError;

// A refusal travels in a header, whose size is limited. `ListPapers` names all cars and obstacles.
const MAX_NAMED_VINS: usize = 3;
const MAX_NAMED_OBSTACLES: usize = 10;

pub(crate) struct PrintRequest {
    pub(crate) selection: PaperSelection,
    pub(crate) target: PrintTarget,
    /// `None` lets the destination decide.
    pub(crate) language: Option<SecondLanguage>,
    pub(crate) mode: PrintMode,
}

/// Says whether a request records the print, and whether it returns the content.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PrintMode {
    /// Records the print, if the caller prepares the cases.
    Record,
    /// Records nothing, and shows today's values also of an issued paper.
    Preview,
    /// Records nothing, and returns the file without its content.
    ValidateOnly,
}

/// One paper, or an archive of all.
pub(crate) enum PrintTarget {
    Paper {
        kind: Kind,
        format: Format,
        manufacturer: String,
    },
    /// Every paper that is ready, in every format.
    Archive,
}

/// Whether a request records drafts, and which form of an outdated paper it gets.
#[derive(Clone, Copy)]
struct PrintRun {
    records_drafts: bool,
    /// True if an outdated paper comes as it was issued, instead of as a draft.
    prefers_issued: bool,
}

#[derive(Default)]
pub(crate) struct PaperFile {
    pub(crate) name: String,
    pub(crate) media_type: String,
    pub(crate) content: Vec<u8>,
    /// Empty for an archive.
    pub(crate) print_number: String,
    /// `None` for a draft and for an archive.
    pub(crate) issue: Option<IssueMark>,
    /// Why it is not issued for the chosen cars, or lacks today's values.
    pub(crate) warnings: Vec<Text>,
}

impl Papers {
    /// Renders one paper, or a ZIP archive of all papers, of the selected cases.
    #[instrument(skip_all)]
    pub(crate) async fn print_paper(
        &self,
        caller: &Caller,
        request: PrintRequest,
    ) -> Result<PaperFile, Error> {
        let chosen = self
            .load_for_reading(caller, "PrintPaper", &request.selection)
            .await?;
        let tenant = &chosen.caller.tenant;
        let ids = chosen.ids();
        let language = request
            .language
            .unwrap_or_else(|| language_of_destination(&chosen));
        let prepares = chosen.caller.require_scope("clearance.write").is_ok()
            && self.ensure_may_prepare_all(&chosen).is_ok();
        let run = PrintRun {
            records_drafts: prepares && request.mode == PrintMode::Record,
            prefers_issued: request.mode != PrintMode::Preview,
        };

        let only_kind = match request.target {
            PrintTarget::Paper { kind, .. } => Some(kind),
            PrintTarget::Archive => None,
        };
        let mut cars = CarsForPapers::new();
        self.load_cars(&chosen.caller, only_kind, &ids, &mut cars)
            .await?;
        let consignment = self
            .build_consignment(tenant, only_kind, &cars, &ids, chosen.batch.as_ref())
            .await?;
        let library = self.library.get()?;

        let mut file = match request.target {
            PrintTarget::Paper {
                kind,
                format,
                manufacturer,
            } => {
                let draft =
                    run_blocking(move || library.draft_paper(&consignment, kind, &manufacturer))
                        .await;
                ensure_format_is_offered(
                    kind,
                    format,
                    draft.formats().contains(&Format::Workbook),
                )?;

                let paper = if kind.is_issuable() {
                    let history = self.read_history_of(&chosen).await?;
                    self.choose_issue_or_draft(&chosen, &draft, &history, run)
                        .await?
                } else {
                    self.finish_draft(&chosen, &draft, run).await?
                };
                self.write_file(paper, format, language).await?
            }
            PrintTarget::Archive => {
                let drafts = run_blocking(move || library.draft_all_papers(&consignment)).await;
                self.render_archive(&chosen, drafts, run, language).await?
            }
        };

        if request.mode == PrintMode::ValidateOnly {
            file.content.clear();
        }
        Ok(file)
    }

    /// Renders every ready paper in every format, and zips them with a list of the papers that are not ready.
    async fn render_archive(
        &self,
        chosen: &SelectedCases,
        mut drafts: Vec<Draft>,
        run: PrintRun,
        language: SecondLanguage,
    ) -> Result<PaperFile, Error> {
        let mut papers = Vec::new();
        for draft in &mut drafts {
            if draft.kind.is_issuable() {
                papers.extend(self.choose_issues_for_archive(chosen, draft, run).await?);
            } else if draft.is_ready() {
                papers.push(self.finish_draft(chosen, draft, run).await?);
            }
        }

        let mut archived = Vec::new();
        for paper in papers {
            let workbook = paper.content.has_workbook.then_some(Format::Workbook);
            for format in [Format::Pdf].into_iter().chain(workbook) {
                let PaperFile { name, content, .. } =
                    self.write_file(paper.clone(), format, language).await?;
                archived.push(ArchivedFile { name, content });
            }
        }

        Ok(PaperFile {
            name: chosen.batch.as_ref().map_or_else(
                || "papers.zip".to_owned(),
                |batch| format!("papers-{}.zip", batch.id),
            ),
            media_type: "application/zip".to_owned(),
            content: write_archive(&*self.library.get()?, &archived, &drafts)?,
            ..PaperFile::default()
        })
    }

    /// The papers of one issued kind for an archive. Cars that are on invoices with other cars bring those invoices, whole,
    /// because a download for the broker must not change what the buyer has. Notes in the draft what the archive must say.
    async fn choose_issues_for_archive(
        &self,
        chosen: &SelectedCases,
        draft: &mut Draft,
        run: PrintRun,
    ) -> Result<Vec<PaperToWrite>, Error> {
        let tenant = &chosen.caller.tenant;
        let ids = chosen.case_ids_of_vins(&draft.vins);
        let history = self.read_history_of(chosen).await?;
        let issued = history.papers_with_any(draft.kind, &ids);

        let has_own_paper = match self
            .plan_issue(chosen, draft, &history, &IssueIntent::IssueOrRevise)
            .await?
        {
            Ok(IssuePlan::Unchanged(_)) => true,
            Ok(IssuePlan::New { replaces: None, .. }) if draft.kind != Kind::PackingList => false,
            plan => plan.is_ok() && !run.prefers_issued,
        };
        if draft.is_ready() && (has_own_paper || issued.is_empty()) {
            let paper = self
                .choose_issue_or_draft(chosen, draft, &history, run)
                .await?;
            draft.warnings.extend(paper.warnings.iter().cloned());
            return Ok(vec![paper]);
        }

        let mut papers = Vec::new();
        let mut lacking = ids.clone();
        for paper in &issued {
            if self.may_read_copy(chosen, paper).await? {
                papers.push(self.read_copy(tenant, paper.kind, &paper.latest).await?);
                lacking.retain(|id| !history.is_on(paper, *id));
            }
        }

        let library = self.library.get()?;
        if lacking.is_empty() && !papers.is_empty() {
            draft.missing.clear();
            draft.obstacles.clear();
            draft
                .warnings
                .push(library.phrase_with_arguments("as-issued", &[]));
        } else if !issued.is_empty() {
            draft.obstacles.push(library.phrase_with_arguments(
                "not-issued-for",
                &[("vins", chosen.name_cars(&lacking).into())],
            ));
        }
        Ok(papers)
    }

    /// Returns the issued paper that has all the cars, or else a draft. Warns of what stands against issuing it.
    async fn choose_issue_or_draft(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
        history: &IssueHistory,
        run: PrintRun,
    ) -> Result<PaperToWrite, Error> {
        let (tenant, kind) = (&chosen.caller.tenant, draft.kind);
        let intent = IssueIntent::IssueOrRevise;

        let obstacle = match self.plan_issue(chosen, draft, history, &intent).await? {
            Ok(IssuePlan::Unchanged(paper)) => {
                return self.read_copy(tenant, kind, &paper.latest).await;
            }
            plan => plan.err(),
        };
        let mut warnings = match &obstacle {
            Some(obstacle) => self.describe_obstacle(chosen, obstacle)?,
            None => Vec::new(),
        };

        let issued = match chosen.contract {
            Some(contract) => history.find_sales_contract(contract),
            None => history.find_paper_with_all(kind, &chosen.case_ids_of_vins(&draft.vins)),
        };
        if (obstacle.is_some() || run.prefers_issued)
            && let Some(paper) = issued
            && self.may_read_copy(chosen, paper).await?
        {
            let copy = self.read_copy(tenant, kind, &paper.latest).await?;
            if obstacle.is_none() {
                warnings.push(self.library.get()?.phrase_with_arguments("as-issued", &[]));
            }
            return Ok(PaperToWrite { warnings, ..copy });
        }

        let mut paper = self.finish_draft(chosen, draft, run).await?;
        paper.content.add_warnings(&warnings);
        Ok(PaperToWrite { warnings, ..paper })
    }

    /// Gives a draft its print number and date. Its print is recorded, unless only issuing does that for its kind.
    async fn finish_draft(
        &self,
        chosen: &SelectedCases,
        draft: &Draft,
        run: PrintRun,
    ) -> Result<PaperToWrite, Error> {
        ensure_ready(draft)?;
        let print = if run.records_drafts && !draft.kind.is_issuable() {
            self.record_print(chosen, draft).await?
        } else {
            self.look_up_print(chosen, draft).await?
        };
        Ok(PaperToWrite {
            kind: draft.kind,
            content: draft.finish(&print.to_imprint(SecondLanguage::English))?,
            issue: None,
            warnings: Vec::new(),
        })
    }
}

pub(super) fn language_of_destination(chosen: &SelectedCases) -> SecondLanguage {
    match chosen.cases.first() {
        Some(case) if Language::for_papers_to(case.destination.as_str()) == Language::Russian => {
            SecondLanguage::Russian
        }
        _ => SecondLanguage::English,
    }
}

/// Fails if the paper does not apply to the cars, or lacks a value.
pub(super) fn ensure_ready(draft: &Draft) -> Result<(), Error> {
    if !draft.obstacles.is_empty() {
        return Err(refuse_paper(&draft.obstacles));
    }
    if !draft.missing.is_empty() {
        let missing = draft.missing.iter().map(describe_missing_value).collect();
        return Err(PaperError::Incomplete { missing }.into());
    }
    Ok(())
}

pub(super) fn refuse_paper(obstacles: &[Text]) -> Error {
    Error::from(PaperError::NotOffered {
        problems: obstacles
            .iter()
            .take(MAX_NAMED_OBSTACLES)
            .map(|obstacle| obstacle.en.clone())
            .collect(),
    })
}

fn describe_missing_value(value: &MissingValue) -> Violation {
    let label = &value.definition.label;
    let cars = match value.vins.len() {
        ..=MAX_NAMED_VINS => value.vins.join(", "),
        count => format!("{count} cars"),
    };
    violation(
        value.name.clone(),
        FieldFault::unmet_condition(format!("{} ({}) is missing for {cars}", label.en, label.zh)),
    )
}
