//! Checks the programs that run on photographs and scans.

use std::process::{Command, Stdio};

use tongguan_language::Language;
use tongguan_scans::{Obstacle, RunError, Tools};

use super::Finding;
use crate::Settings;
use crate::texts::text;

/// Checks the reader of VIN plates and the converter of HEIC. The service works without them, so neither is a fault.
pub(super) fn check_photo_programs(settings: &Settings, language: Language) -> [Finding; 2] {
    let config = &settings.inspection.service;
    [
        check_program_starts(
            text!(language, "cli-doctor-vin-reader"),
            &config.vin_reader,
            text!(language, "cli-doctor-type-vins"),
            "tesseract-ocr",
            language,
        ),
        check_program_starts(
            text!(language, "cli-doctor-heic-converter"),
            &config.heic_converter,
            text!(language, "cli-doctor-heic-unseen"),
            "libheif-examples",
            language,
        ),
    ]
}

fn check_program_starts(
    checked_part: &str,
    program: &str,
    consequence_if_missing: &str,
    debian_package: &str,
    language: Language,
) -> Finding {
    let outcome = Command::new(program)
        .arg("--version")
        .stdin(Stdio::null())
        .output();

    match outcome {
        Ok(_) => Finding::passed(
            checked_part,
            text!(language, "cli-doctor-program-starts", program = program),
        ),
        Err(error) => Finding::notice(
            checked_part,
            text!(
                language,
                "cli-doctor-program-fails",
                program = format!("{program:?}"),
                error = error.to_string(),
                consequence_if_missing = consequence_if_missing,
                advice = advise_to_install(debian_package, language)
            ),
        ),
    }
}

/// Starts the programs for scans as clearance does. The service works without them, so none is a fault.
pub(super) async fn check_scan_programs(settings: &Settings, language: Language) -> Vec<Finding> {
    let viewer_part = text!(language, "cli-doctor-scan-viewer");
    let reader_part = text!(language, "cli-doctor-scan-reader");

    let config = &settings.clearance.service;
    let tools = match Tools::find(config.scan_programs, config.keys.as_ref()).await {
        Ok(tools) => tools,
        Err(obstacle) => {
            let message = text!(
                language,
                "cli-doctor-scans-unseen",
                reason = explain_obstacle(obstacle, language)
            );
            return vec![Finding::notice(
                text!(language, "cli-doctor-scan-programs"),
                message,
            )];
        }
    };

    let viewer = match tools.try_poppler().await {
        Some(Ok(())) => Finding::passed(viewer_part, text!(language, "cli-doctor-poppler-starts")),
        Some(Err(error)) => Finding::notice(viewer_part, explain_failed_start(&error, language)),
        None => Finding::notice(
            viewer_part,
            text!(
                language,
                "cli-doctor-no-poppler",
                advice =
                    advise_to_install(text!(language, "cli-doctor-poppler-packages"), language)
            ),
        ),
    };
    let reader = match tools.try_chinese().await {
        Some(Ok(true)) => {
            Finding::passed(reader_part, text!(language, "cli-doctor-tesseract-starts"))
        }
        Some(Ok(false)) => Finding::notice(
            reader_part,
            text!(
                language,
                "cli-doctor-no-chinese",
                advice = advise_to_install("tesseract-ocr-chi-sim", language)
            ),
        ),
        Some(Err(error)) => Finding::notice(reader_part, explain_failed_start(&error, language)),
        None => Finding::notice(
            reader_part,
            text!(
                language,
                "cli-doctor-no-tesseract",
                advice =
                    advise_to_install(text!(language, "cli-doctor-tesseract-packages"), language)
            ),
        ),
    };
    vec![viewer, reader]
}

fn explain_obstacle(obstacle: Obstacle, language: Language) -> &'static str {
    match obstacle {
        Obstacle::TurnedOff => text!(language, "cli-doctor-programs-off"),
        Obstacle::CannotConfine => {
            text!(language, "cli-doctor-cannot-confine")
        }
        Obstacle::KeysReadable => {
            text!(language, "cli-doctor-keys-readable")
        }
    }
}

fn explain_failed_start(error: &RunError, language: Language) -> String {
    text!(
        language,
        "cli-doctor-confined-start",
        error = error.to_string()
    )
}

fn advise_to_install(packages: &str, language: Language) -> String {
    text!(language, "cli-doctor-install", packages = packages)
}
