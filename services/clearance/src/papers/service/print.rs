//! Writes one paper or an archive of all, and records what was printed.

use tongguan_access::Caller;
use tongguan_papers::{
    ArchivedFile, Draft, Format, IssueMark, Kind, MissingValue, PrintOptions, SecondLanguage,
    write_archive,
};
use tongguan_rpc::Violation;
use tracing::instrument;

use super::{PaperSelection, Papers, SelectedCases};
use crate::cases::service::document_files::run_blocking;
use crate::error::Error;

/// Destinations whose commercial papers are in Russian unless the caller asks for English.
const RUSSIAN_READING_MARKETS: [&str; 7] = ["RU", "BY", "KZ", "KG", "UZ", "TJ", "TM"];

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
    /// Records nothing.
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

/// What all papers of one request share.
#[derive(Clone, Copy)]
struct PrintRun {
    language: SecondLanguage,
    /// False if the caller only looks at the papers.
    is_recorded: bool,
}

pub(crate) struct PaperFile {
    pub(crate) name: String,
    pub(crate) media_type: String,
    pub(crate) content: Vec<u8>,
    /// Empty for an archive.
    pub(crate) print_number: String,
    /// `None` for a draft and for an archive.
    pub(crate) issue: Option<IssueMark>,
}

impl Papers {
    /// Renders one paper, or a ZIP archive of all papers, of the selected cases.
    #[instrument(skip_all)]
    pub(crate) async fn print_paper(
        &self,
        caller: &Caller,
        request: PrintRequest,
    ) -> Result<PaperFile, Error> {
        let caller = &self
            .callers
            .switch_for_reading(caller, "PrintPaper", request.selection.first_record())
            .await?;
        let chosen = self.load_selected_cases(caller, &request.selection).await?;
        let tenant = &chosen.caller.tenant;
        let ids = chosen.ids();
        let run = PrintRun {
            language: request
                .language
                .unwrap_or_else(|| language_of_destination(&chosen)),
            is_recorded: request.mode == PrintMode::Record
                && chosen.caller.require_scope("clearance.write").is_ok()
                && self.ensure_may_prepare_all(&chosen).is_ok(),
        };

        let mut cars = self.load_cars_for_papers(&chosen.caller, &ids).await?;
        if matches!(
            request.target,
            PrintTarget::Archive
                | PrintTarget::Paper {
                    kind: Kind::ConformityDeclaration,
                    ..
                }
        ) {
            self.add_rule_checks(tenant, &mut cars).await?;
        }
        let consignment = self.build_consignment(tenant, &cars, &ids, chosen.batch.as_ref());
        let library = self.library.get()?;

        let mut file = match request.target {
            PrintTarget::Paper {
                kind,
                format,
                manufacturer,
            } => {
                let draft = run_blocking(move || {
                    Ok(library.draft_paper(&consignment, kind, &manufacturer))
                })
                .await?;
                if !draft.formats().contains(&format) {
                    return Err(Error::invalid_field(
                        "format",
                        format!("must be pdf, because {kind} is not a table"),
                    ));
                }
                ensure_ready(&draft)?;

                let mut files = self
                    .render_and_record_paper(&chosen, draft, vec![format], run)
                    .await?;
                files
                    .pop()
                    .ok_or(Error::Papers(tongguan_papers::Error::NotReady))?
            }
            PrintTarget::Archive => {
                let drafts =
                    run_blocking(move || Ok(library.draft_all_papers(&consignment))).await?;
                self.render_archive(&chosen, drafts, run).await?
            }
        };

        if request.mode == PrintMode::ValidateOnly {
            file.content.clear();
        }
        Ok(file)
    }

    /// Renders every ready paper in every format, and zips them with a list of the papers that are not ready. An invoice whose
    /// cars are on another one is left out, because a download for the broker must not change what the buyer has.
    async fn render_archive(
        &self,
        chosen: &SelectedCases,
        mut drafts: Vec<Draft>,
        run: PrintRun,
    ) -> Result<PaperFile, Error> {
        let library = self.library.get()?;
        let history = self
            .read_issue_history(&chosen.caller.tenant, &chosen.ids())
            .await?;
        for draft in &mut drafts {
            let print = self.build_print(chosen, draft);
            let conflicts =
                Self::describe_number_conflict(chosen, draft, &print, &history, &library);
            draft.obstacles.extend(conflicts);
        }

        let mut archived = Vec::new();
        for draft in drafts.iter().filter(|draft| draft.is_ready()) {
            let formats = draft.formats().to_vec();
            for file in self
                .render_and_record_paper(chosen, draft.clone(), formats, run)
                .await?
            {
                archived.push(ArchivedFile {
                    name: file.name,
                    content: file.content,
                });
            }
        }

        Ok(PaperFile {
            name: chosen.batch.as_ref().map_or_else(
                || "papers.zip".to_owned(),
                |batch| format!("papers-{}.zip", batch.id),
            ),
            media_type: "application/zip".to_owned(),
            content: write_archive(&library, &archived, &drafts)?,
            print_number: String::new(),
            issue: None,
        })
    }

    /// Records the print of a paper, unless the caller only looks at it, and renders it in these formats.
    async fn render_and_record_paper(
        &self,
        chosen: &SelectedCases,
        draft: Draft,
        formats: Vec<Format>,
        run: PrintRun,
    ) -> Result<Vec<PaperFile>, Error> {
        let print = if run.is_recorded {
            self.record_print(chosen, &draft).await?
        } else {
            self.look_up_print(chosen, &draft).await?
        };

        let imprint = print.to_imprint(run.language);
        run_blocking(move || {
            formats
                .into_iter()
                .map(|format| render_file(&draft, &imprint, format))
                .collect()
        })
        .await
    }
}

pub(super) fn render_file(
    draft: &Draft,
    imprint: &PrintOptions,
    format: Format,
) -> Result<PaperFile, Error> {
    Ok(PaperFile {
        name: format!("{}-{}.{}", draft.kind, imprint.number, format.extension()),
        media_type: format.media_type().to_owned(),
        content: draft.write(imprint, format)?,
        print_number: imprint.number.clone(),
        issue: imprint.issue.clone(),
    })
}

fn language_of_destination(chosen: &SelectedCases) -> SecondLanguage {
    match chosen.cases.first() {
        Some(case) if RUSSIAN_READING_MARKETS.contains(&case.destination.as_str()) => {
            SecondLanguage::Russian
        }
        _ => SecondLanguage::English,
    }
}

/// Fails if the paper does not apply to the cars, or lacks a value.
fn ensure_ready(draft: &Draft) -> Result<(), Error> {
    if !draft.obstacles.is_empty() {
        let problems = draft
            .obstacles
            .iter()
            .take(MAX_NAMED_OBSTACLES)
            .map(|obstacle| obstacle.en.clone())
            .collect();
        return Err(Error::PaperNotOffered { problems });
    }
    if !draft.missing.is_empty() {
        let missing = draft.missing.iter().map(describe_missing_value).collect();
        return Err(Error::PaperIncomplete { missing });
    }
    Ok(())
}

fn describe_missing_value(value: &MissingValue) -> Violation {
    let label = &value.definition.label;
    let cars = match value.vins.len() {
        ..=MAX_NAMED_VINS => value.vins.join(", "),
        count => format!("{count} cars"),
    };
    Violation {
        field: value.name.clone(),
        description: format!("{} ({}) is missing for {cars}", label.en, label.zh),
    }
}
