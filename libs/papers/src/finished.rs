//! A paper with all its texts in place. It needs neither template nor record, so a stored one is written as it was issued.

use serde::{Deserialize, Serialize};

use crate::document::{DocumentPart, FilledDocument, PageNotices};
use crate::draft::Format;
use crate::error::Error;
use crate::library::TemplateLibrary;
use crate::text::{Languages, SecondLanguage, Text};
use crate::{pdf, workbook};

/// The version of the stored JSON. A change that an earlier release could misread needs the next one.
pub const COPY_FORMAT: i32 = 1;

/// The content of a print, in all its languages.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct FinishedPaper {
    /// The number at the foot of each page; empty if the paper needs none.
    pub print_number: String,
    /// True if the paper is offered as a workbook too.
    pub has_workbook: bool,
    pub(crate) document: FilledDocument,
    pub(crate) has_russian: bool,
    pub(crate) is_translation_first: bool,
    pub(crate) is_for_authority: bool,
    pub(crate) paper_number: Option<String>,
    pub(crate) revision: Option<Text>,
    pub(crate) status: Option<Text>,
    pub(crate) simulated: Option<Text>,
}

impl FinishedPaper {
    /// Reads a stored copy that has this [format](COPY_FORMAT).
    pub fn from_stored(format: i32, json: &str) -> Result<Self, Error> {
        if format != COPY_FORMAT {
            return Err(Error::Write(format!(
                "its copy has format {format}, which needs a later release"
            )));
        }
        serde_json::from_str(json).map_err(Error::while_writing)
    }

    /// Puts warnings below the title.
    pub fn add_warnings(&mut self, warnings: &[Text]) {
        self.document
            .parts
            .splice(0..0, warnings.iter().cloned().map(DocumentPart::Warning));
    }

    /// Writes the file. A paper without Russian has English.
    pub fn write(
        &self,
        library: &TemplateLibrary,
        language: SecondLanguage,
        format: Format,
    ) -> Result<Vec<u8>, Error> {
        let languages = Languages {
            second: if self.has_russian {
                language
            } else {
                SecondLanguage::English
            },
            is_translation_first: self.is_translation_first,
        };

        // The cells of a workbook for a Chinese authority are pasted into its portal.
        let is_copied_from = format == Format::Workbook && self.is_for_authority;
        let mut document = self.document.clone();
        if is_copied_from {
            document.drop_second_language_from_fields(languages);
        }
        if is_copied_from || languages.is_translation_first {
            document.drop_second_language_from_rows(languages);
        }

        let mut numbers = Vec::from_iter(self.paper_number.clone());
        numbers.extend(
            self.revision
                .as_ref()
                .map(|text| languages.in_order(text).0.to_owned()),
        );
        if !self.print_number.is_empty() {
            let label = library.phrase("print-number").side_by_side(languages, " ");
            numbers.push(format!("{label} {}", self.print_number));
        }
        let notices = PageNotices {
            status: self.status.clone(),
            simulated: self.simulated.clone(),
            numbers,
        };

        match format {
            Format::Pdf => pdf::write_pdf(library, &document, &notices, languages),
            Format::Workbook => workbook::write_workbook(library, &document, &notices, languages),
        }
    }
}
