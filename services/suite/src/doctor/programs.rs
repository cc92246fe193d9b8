//! Checks the programs that run on photographs and scans.

use std::process::{Command, Stdio};

use tongguan_scans::{Obstacle, RunError, Tools};

use super::Finding;
use crate::Settings;

/// Checks the reader of VIN plates and the converter of HEIC. The service works without them, so neither is a fault.
pub(super) fn check_photo_programs(settings: &Settings) -> [Finding; 2] {
    let config = &settings.inspection.service;
    [
        check_program_starts(
            "reader of VIN plates",
            &config.vin_reader,
            "inspectors must type each VIN",
            "tesseract-ocr",
        ),
        check_program_starts(
            "converter of HEIC photographs",
            &config.heic_converter,
            "photographs from iPhones are stored, but most browsers cannot show them",
            "libheif-examples",
        ),
    ]
}

fn check_program_starts(
    checked_part: &str,
    program: &str,
    consequence_if_missing: &str,
    debian_package: &str,
) -> Finding {
    let outcome = Command::new(program)
        .arg("--version")
        .stdin(Stdio::null())
        .output();

    match outcome {
        Ok(_) => Finding::passed(checked_part, format!("{program} starts")),
        Err(error) => Finding::notice(
            checked_part,
            format!(
                "{program:?} does not start ({error}), so {consequence_if_missing}: {}",
                advise_to_install(debian_package)
            ),
        ),
    }
}

/// Starts the programs for scans as clearance does. The service works without them, so none is a fault.
pub(super) async fn check_scan_programs(settings: &Settings) -> Vec<Finding> {
    const VIEWER: &str = "viewer of PDF scans";
    const READER: &str = "reader of scans";

    let config = &settings.clearance.service;
    let tools = match Tools::find(config.scan_programs, config.keys.as_ref()).await {
        Ok(tools) => tools,
        Err(obstacle) => {
            let message = format!(
                "PDF and HEIC scans are not shown, and only OFDs are read: {}",
                explain_obstacle(obstacle)
            );
            return vec![Finding::notice("programs for scans", message)];
        }
    };

    let viewer = match tools.try_poppler().await {
        Some(Ok(())) => Finding::passed(VIEWER, "Poppler starts"),
        Some(Err(error)) => Finding::notice(VIEWER, explain_failed_start(&error)),
        None => Finding::notice(
            VIEWER,
            format!(
                "Poppler is missing, so PDFs can only be downloaded: {}",
                advise_to_install("poppler-utils, poppler-data and fonts-wqy-microhei")
            ),
        ),
    };
    let reader = match tools.try_chinese().await {
        Some(Ok(true)) => Finding::passed(READER, "Tesseract starts, and reads Chinese"),
        Some(Ok(false)) => Finding::notice(
            READER,
            format!(
                "Tesseract reads no Chinese, so it misses many dates: {}",
                advise_to_install("tesseract-ocr-chi-sim")
            ),
        ),
        Some(Err(error)) => Finding::notice(READER, explain_failed_start(&error)),
        None => Finding::notice(
            READER,
            format!(
                "Tesseract is missing, so pictures are not read: {}",
                advise_to_install("tesseract-ocr and tesseract-ocr-chi-sim")
            ),
        ),
    };
    vec![viewer, reader]
}

fn explain_obstacle(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::TurnedOff => "clearance.service.scan_programs is \"off\"",
        Obstacle::CannotConfine => {
            "this system cannot keep the programs from the keys and the network. That needs Linux 5.13 or later, with Landlock \
             and seccomp allowed. To run them anyway, set clearance.service.scan_programs = \"unconfined\""
        }
        Obstacle::KeysReadable => {
            "clearance.service.keys lies among the system's libraries, which the programs must read; move it"
        }
    }
}

fn explain_failed_start(error: &RunError) -> String {
    format!(
        "{error}: a confined program cannot be a script, and finds its libraries only below /usr"
    )
}

fn advise_to_install(packages: &str) -> String {
    format!("install Debian's {packages}, or use the image that is built with `--target photos`")
}
