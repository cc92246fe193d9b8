//! Gives out the revisions of issued papers as they were.

use tongguan_access::Caller;
use tongguan_papers::{FinishedPaper, Format, IssueMark, Kind, PrintOptions, SecondLanguage, Text};
use tongguan_rpc::run_blocking;
use tongguan_vocabulary::{FieldFault, Tenant};

use super::drafts::DraftCache;
use super::print::{PaperFile, ensure_ready};
use super::{Papers, SelectedCases};
use crate::cases::service::rights::may_see_company;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssuedPaper;
use crate::error::Error;

/// A draft or a revision that only needs its format and its language.
#[derive(Clone)]
pub(super) struct PaperToWrite {
    pub(super) kind: Kind,
    pub(super) content: FinishedPaper,
    pub(super) issue: Option<IssueMark>,
    pub(super) warnings: Vec<Text>,
}

impl Papers {
    /// Reads the copy of an issued print that was not erased. A print of version 0.3.0 gets its copy now, from its recorded values.
    pub(super) async fn read_copy(
        &self,
        tenant: &Tenant,
        kind: Kind,
        print: &PrintedPaper,
    ) -> Result<PaperToWrite, Error> {
        let content = match self.store.find_copy(tenant, print).await? {
            Some(copy) => copy,
            None => self.restore_copy(tenant, kind, print).await?,
        };
        Ok(PaperToWrite {
            kind,
            content,
            issue: print.issue_mark(),
            warnings: Vec::new(),
        })
    }

    async fn restore_copy(
        &self,
        tenant: &Tenant,
        kind: Kind,
        print: &PrintedPaper,
    ) -> Result<FinishedPaper, Error> {
        let reader = Caller::new(tenant.clone(), "papers");
        let todays = self
            .draft_for_cases(
                &reader,
                kind,
                &print.case_ids,
                None,
                &mut DraftCache::default(),
            )
            .await?;
        let draft = todays.with_printed_values(&print.values);
        ensure_ready(&draft)?;

        let copy = draft.finish(&PrintOptions {
            issue: print.issue_mark(),
            ..print.to_imprint(SecondLanguage::English)
        })?;
        self.store.save_copy(tenant, print, &copy).await?;
        Ok(copy)
    }

    /// True if a paper has its copies, and the caller may see its cars and the company on it.
    pub(super) async fn may_read_copy(
        &self,
        chosen: &SelectedCases,
        paper: &IssuedPaper,
    ) -> Result<bool, Error> {
        Ok(!paper.marks.is_erased
            && chosen
                .cases
                .iter()
                .all(|case| may_see_company(&chosen.caller, case))
            && self.may_see_print(&chosen.caller, &paper.latest).await?)
    }

    pub(super) async fn write_file(
        &self,
        paper: PaperToWrite,
        format: Format,
        language: SecondLanguage,
    ) -> Result<PaperFile, Error> {
        let PaperToWrite {
            kind,
            content,
            issue,
            warnings,
        } = paper;
        ensure_format_is_offered(kind, format, content.has_workbook)?;

        let library = self.library.get()?;
        run_blocking(move || {
            Ok(PaperFile {
                name: format!("{kind}-{}.{}", content.print_number, format.extension()),
                media_type: format.media_type().to_owned(),
                content: content.write(&library, language, format)?,
                print_number: content.print_number,
                issue,
                warnings,
            })
        })
        .await
    }
}

pub(super) fn ensure_format_is_offered(
    kind: Kind,
    format: Format,
    has_workbook: bool,
) -> Result<(), Error> {
    if format == Format::Workbook && !has_workbook {
        return Err(Error::invalid_field(
            "format",
            FieldFault::not_a_choice("pdf", format!("must be pdf, because {kind} is not a table")),
        ));
    }
    Ok(())
}
