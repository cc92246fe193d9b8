//! Reads the VIN from a photograph of its plate with Tesseract, and compares it with known data.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use image::GrayImage;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tongguan_files::FileStore;
use tongguan_files::pictures::decode_upright;
use tongguan_scans::{Job, Program, RunError};
use tongguan_vocabulary::Vin;

use super::CallerWithToken;
use super::evidence::{EvidenceFiles, convert_if_heic};
use super::form::Forms;
use super::upload::{invalid_evidence_error, process_picture};
use crate::config::Config;
use crate::domain::evidence::MediaType;
use crate::domain::vin_plate::lines::RENDERINGS;
use crate::domain::vin_plate::{VinProposal, lines, propose_vin};
use crate::error::Error;

/// The VIN read from a photographed plate, compared with the expected VIN or with the registry.
pub(crate) struct PlateReading {
    pub(crate) proposal: VinProposal,
    /// The VIN that the vehicle should have.
    pub(crate) expected: Option<Vin>,
    /// True if the registry has a vehicle with the proposed VIN; `None` if the registry was not asked.
    pub(crate) registered: Option<bool>,
}

/// Reads VIN plates.
pub(crate) struct PlateReader {
    pub(super) objects: FileStore,
    pub(super) picture_permits: Arc<Semaphore>,
    pub(super) config: Arc<Config>,
    pub(super) forms: Arc<Forms>,
    pub(super) evidence: Arc<EvidenceFiles>,
}

impl PlateReader {
    /// Reads the VIN from an uploaded photograph of a plate. Without an `expected` VIN, also checks whether the result is
    /// registered.
    pub(crate) async fn read_vin_from_plate_photo(
        &self,
        reader: &CallerWithToken,
        sha256: String,
        expected: Option<Vin>,
    ) -> Result<PlateReading, Error> {
        let proposal = self.propose_vin_from_photo(reader, sha256).await?;
        let registered = match (proposal.vin, expected) {
            (Some(vin), None) => Some(
                self.forms
                    .find_registered_vehicle(&reader.caller, vin)
                    .await?
                    .is_some(),
            ),
            _ => None,
        };
        Ok(PlateReading {
            proposal,
            expected,
            registered,
        })
    }

    /// Runs OCR on an uploaded photograph, within the configured time and the caller's deadline, and proposes a VIN.
    async fn propose_vin_from_photo(
        &self,
        reader: &CallerWithToken,
        sha256: String,
    ) -> Result<VinProposal, Error> {
        let limit = Duration::from_millis(self.config.vin_reader_ms);
        // The response must arrive before the caller's deadline.
        let remaining = tongguan_rpc::remaining().map_or(limit, |remaining| remaining.mul_f32(0.9));
        let deadline = Instant::now() + limit.min(remaining);

        let media = self
            .evidence
            .get_evidence_media_type(reader, &reader.caller.tenant, &sha256)
            .await?;
        if media == MediaType::Pdf {
            return Err(invalid_evidence_error("a PDF is no photograph of a plate"));
        }
        let bytes = self.objects.get(&reader.caller.tenant, &sha256).await?;

        let ocr_program = self.config.vin_reader.clone();
        let converter = self.config.heic_converter.clone();
        process_picture(self.picture_permits.clone(), move || {
            let remaining = deadline.saturating_duration_since(Instant::now());
            let picture =
                convert_if_heic(&converter, media, &bytes, remaining).ok_or_else(|| {
                    if Instant::now() >= deadline {
                        return Error::ReaderSlow;
                    }
                    invalid_evidence_error(
                        "the HEIC photograph could not be converted: send a JPEG",
                    )
                })?;

            let photograph =
                decode_upright(&picture, media, u32::MAX).map_err(Error::EvidenceRefused)?;
            let lines = lines::extract_text_lines(&photograph);
            if lines.is_empty() {
                // Reports a missing program with the first photograph, not only with the first readable one.
                check_program_starts(&ocr_program)?;
                return Ok(VinProposal::default());
            }
            Ok(propose_vin(&run_ocr_on_lines(
                &ocr_program,
                &lines,
                deadline,
            )?))
        })
        .await
    }
}

fn picture_error(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Error {
    Error::Picture(error.into())
}

/// Runs the reader of plates. Blocks the thread.
fn run_reader(program: &str, job: Job<'_>) -> Result<(), Error> {
    let outcome =
        Handle::current().block_on(async { Program::configured(program).await.run(job).await });
    outcome.map(drop).map_err(|error| match error {
        RunError::TimedOut => Error::ReaderSlow,
        RunError::Failed { status, message } => {
            picture_error(format!("{program}: {status}: {message}"))
        }
        RunError::Io(error) => match error.kind() {
            // A folder on PATH that may not be read makes a missing program look forbidden.
            io::ErrorKind::NotFound | io::ErrorKind::PermissionDenied => {
                Error::NoVinReader(program.to_owned())
            }
            _ => picture_error(error),
        },
    })
}

/// Fails if the program does not start. Ends it at once, because a program that hangs would delay other photographs.
fn check_program_starts(program: &str) -> Result<(), Error> {
    let job = Job {
        arguments: &["--version"],
        timeout: Duration::ZERO,
        ..Job::default()
    };
    match run_reader(program, job) {
        Err(missing @ Error::NoVinReader(_)) => Err(missing),
        _ => Ok(()),
    }
}

/// Runs Tesseract on the images of text lines. Returns, for each line, the text read from each of its renderings.
fn run_ocr_on_lines(
    program: &str,
    lines: &[[GrayImage; RENDERINGS]],
    deadline: Instant,
) -> Result<Vec<Vec<String>>, Error> {
    let folder = tempfile::tempdir().map_err(picture_error)?;
    let folder = folder.path();
    let mut files = Vec::new();
    for (number, picture) in lines.iter().flatten().enumerate() {
        let file = folder.join(format!("{number}.png"));
        picture.save(&file).map_err(picture_error)?;
        files.push(file.display().to_string());
    }

    // One process reads all files of the list, because a start takes longer than a line.
    let input = folder.join("list.txt");
    let output = folder.join("read");
    std::fs::write(&input, files.join("\n") + "\n").map_err(picture_error)?;

    run_reader(
        program,
        Job {
            arguments: &[
                &input.to_string_lossy(),
                &output.to_string_lossy(),
                // Page segmentation mode 7 treats each image as a single line of text.
                "--psm",
                "7",
                "--dpi",
                "150",
                "-l",
                "eng",
                "-c",
                "page_separator=\u{c}",
                "-c",
                "tessedit_char_whitelist=ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789",
            ],
            input: &[],
            folder: Some(folder),
            timeout: deadline.saturating_duration_since(Instant::now()),
        },
    )?;

    let text = std::fs::read_to_string(output.with_extension("txt")).map_err(picture_error)?;
    // Pages are in the order of the list, so the renderings of a line are together.
    let pages: Vec<String> = text.split('\u{c}').map(str::to_owned).collect();
    Ok(pages.chunks(RENDERINGS).map(<[String]>::to_vec).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_to_write_a_line_image_is_a_picture_error() {
        // PNG files cannot be empty.
        let line = std::array::from_fn(|_| GrayImage::new(0, 0));
        let result = run_ocr_on_lines("tesseract", &[line], Instant::now());
        assert!(matches!(result, Err(Error::Picture(_))));
    }
}
