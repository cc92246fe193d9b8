//! Reads a file page by page: the picture with Tesseract, and the embedded text where there is one.

use std::time::{Duration, Instant};

use bytes::Bytes;
use image::DynamicImage;
use tokio::task::spawn_blocking;
use tongguan_files::media::MediaType;

use crate::candidates::Candidates;
use crate::pages::turn_right;
use crate::reading::PageReading;
use crate::straighten::{PAGE_SIDE, straighten_page};
use crate::{Error, Job, Program, Reading, Tools};

const MAX_PAGES: u32 = 20;
/// No further page is begun after this time.
const MAX_FILE_TIME: Duration = Duration::from_mins(3);
const TESSERACT_TIMEOUT: Duration = Duration::from_mins(1);
/// A page with fewer letters and digits has no text, but perhaps its number or the name of a scanner.
const MIN_TEXT_CHARS: usize = 24;

// Tesseract's modes of segmentation.
/// Finds the values that a printer has put above or below the lines of a form.
const SCATTERED_TEXT: &str = "11";
/// Keeps a row of a table in one line, and so each value behind its label.
const WHOLE_LINES: &str = "6";
const ORIENTATION_ONLY: &str = "0";

impl Tools {
    /// Reads the first pages of a file. A page on which a program fails is left out; it is an error if that leaves none.
    pub async fn read_file(&self, file: &Bytes, media: MediaType) -> Result<Reading, Error> {
        let started = Instant::now();
        let page_count = self.count_pages(file, media).await?;

        let mut pages = Vec::new();
        let mut last_error = None;
        for number in
            (1..=page_count.min(MAX_PAGES)).take_while(|_| started.elapsed() < MAX_FILE_TIME)
        {
            match self.read_page(file, media, number).await {
                Ok(page) => pages.extend(page),
                Err(error) => last_error = Some(error),
            }
        }

        match last_error {
            Some(error) if pages.is_empty() => Err(error),
            _ => Ok(Reading {
                page_count,
                used_recognition: self.can_recognise(media),
                pages,
            }),
        }
    }

    /// `None` if the page gives no text.
    async fn read_page(
        &self,
        file: &Bytes,
        media: MediaType,
        number: u32,
    ) -> Result<Option<PageReading>, Error> {
        let embedded = self.extract_text(file, media, number).await?;
        let mut recognised = String::new();
        if let Some(tesseract) = &self.tesseract
            && self.can_recognise(media)
        {
            let picture = self.render_page(file, media, number, PAGE_SIDE).await?;
            recognised = recognise_page(tesseract, picture).await?;
        }

        let page = PageReading {
            number,
            visible: Candidates::find_in(&recognised),
            embedded: Candidates::find_in(&embedded),
        };
        let has_text = [recognised, embedded]
            .iter()
            .any(|text| text.matches(char::is_alphanumeric).count() >= MIN_TEXT_CHARS);
        Ok((has_text || !page.visible.is_empty() || !page.embedded.is_empty()).then_some(page))
    }
}

/// The text of a page, which may lie on its side or upside down.
async fn recognise_page(tesseract: &Program, picture: DynamicImage) -> Result<String, Error> {
    let mut page = prepare_page(picture.clone(), 0).await?;
    let mut latin = run_tesseract(tesseract, &page, "eng", SCATTERED_TEXT).await?;

    if Candidates::find_in(&latin).is_empty()
        && let Some(quarter_turns @ 1..) = detect_quarter_turns(tesseract, &page).await
    {
        page = prepare_page(picture, quarter_turns).await?;
        latin = run_tesseract(tesseract, &page, "eng", SCATTERED_TEXT).await?;
    }

    // The English model reads VINs better. The Chinese one, which is optional, reads 年月日 and the labels.
    match run_tesseract(tesseract, &page, "chi_sim", WHOLE_LINES).await {
        Ok(chinese) => Ok(format!("{latin}\n{chinese}")),
        Err(Error::Program(crate::RunError::Failed { status, .. })) if status.code().is_some() => {
            Ok(latin)
        }
        Err(error) => Err(error),
    }
}

/// Encodes the straightened page as a portable graymap, which needs no compression.
async fn prepare_page(picture: DynamicImage, quarter_turns: u32) -> Result<Vec<u8>, Error> {
    spawn_blocking(move || {
        let page = straighten_page(&turn_right(picture, quarter_turns).into_rgb8());
        let header = format!("P5\n{} {}\n255\n", page.width(), page.height());
        Ok([header.as_bytes(), page.as_raw()].concat())
    })
    .await?
}

/// `None` if the page has too little text to tell.
async fn detect_quarter_turns(tesseract: &Program, page: &[u8]) -> Option<u32> {
    let report = run_tesseract(tesseract, page, "osd", ORIENTATION_ONLY)
        .await
        .ok()?;
    let degrees: u32 = report
        .lines()
        .find_map(|line| line.strip_prefix("Rotate: ")?.parse().ok())?;
    Some(degrees / 90)
}

async fn run_tesseract(
    tesseract: &Program,
    page: &[u8],
    language: &str,
    mode: &str,
) -> Result<String, Error> {
    let output = tesseract
        .run(Job {
            arguments: &[
                "stdin",
                "stdout",
                "-l",
                language,
                "--psm",
                mode,
                "--dpi",
                "200",
                "-c",
                "tessedit_do_invert=0",
            ],
            input: page,
            folder: None,
            timeout: TESSERACT_TIMEOUT,
        })
        .await?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}
