//! Packs papers into one ZIP file, with notes on those that cannot be written or should be checked.

use std::io::{Cursor, Write as _};

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::draft::Draft;
use crate::error::Error;
use crate::library::TemplateLibrary;
use crate::text::{Languages, Text};

const MISSING_FILE_NAME: &str = "missing.txt";
const WARNINGS_FILE_NAME: &str = "warnings.txt";

/// A file in the archive.
#[derive(Debug, Clone)]
pub struct ArchivedFile {
    /// Name of the file.
    pub name: String,
    /// Its bytes.
    pub content: Vec<u8>,
}

/// Writes the archive of the `files` that were written from `drafts`. The file `missing.txt` says what each draft lacks that
/// is not ready, and `warnings.txt` what to check in the others.
pub fn write_archive(
    library: &TemplateLibrary,
    files: &[ArchivedFile],
    drafts: &[Draft],
) -> Result<Vec<u8>, Error> {
    let (ready, unready): (Vec<&Draft>, Vec<&Draft>) =
        drafts.iter().partition(|draft| draft.is_ready());
    let notes = [
        write_note(
            MISSING_FILE_NAME,
            &library.phrase("not-in-archive"),
            &unready,
        ),
        write_note(
            WARNINGS_FILE_NAME,
            &library.phrase("check-before-sending"),
            &ready,
        ),
    ];

    // PDFs and workbooks are compressed already.
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for file in files.iter().chain(notes.iter().flatten()) {
        archive
            .start_file(file.name.as_str(), options)
            .map_err(Error::while_writing)?;
        archive
            .write_all(&file.content)
            .map_err(Error::while_writing)?;
    }
    Ok(archive.finish().map_err(Error::while_writing)?.into_inner())
}

/// A text file with the remarks on each paper; `None` if there are none.
fn write_note(name: &str, heading: &Text, drafts: &[&Draft]) -> Option<ArchivedFile> {
    let sections: Vec<String> = drafts
        .iter()
        .filter_map(|draft| describe_draft(draft))
        .collect();

    (!sections.is_empty()).then(|| ArchivedFile {
        name: name.to_owned(),
        content: format!("{}\n\n{}\n", bilingual(heading), sections.join("\n\n")).into_bytes(),
    })
}

/// The obstacles, missing values and warnings of a paper, below its title; `None` if it has none.
fn describe_draft(draft: &Draft) -> Option<String> {
    let missing = draft.missing.iter().map(|value| {
        let label = bilingual(&value.definition.label);
        format!("{label}: {}", value.vins.join(", "))
    });
    let remarks: Vec<String> = draft
        .obstacles
        .iter()
        .map(bilingual)
        .chain(missing)
        .chain(draft.warnings.iter().map(bilingual))
        .collect();

    (!remarks.is_empty()).then(|| {
        let title = bilingual(draft.title());
        format!("{title}\n- {}", remarks.join("\n- "))
    })
}

fn bilingual(text: &Text) -> String {
    text.side_by_side(Languages::CHINESE_AND_ENGLISH, " / ")
}
