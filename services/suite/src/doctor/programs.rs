//! Checks the programs that run on photographs and scans.

use std::io;
use std::process::{Command, Stdio};

use tongguan_language::Language;
use tongguan_scans::{Obstacle, RunError, Tools};

use super::Finding;
use crate::Settings;
use crate::texts::text;

/// Older versions refuse the photographs of recent iPhones (strukturag/libheif, issue 1190).
const MIN_LIBHEIF_VERSION: (u32, u32) = (1, 18);

/// Checks the reader of VIN plates and the converter of HEIC. The service works without them, so neither is a fault.
pub(super) fn check_photo_programs(settings: &Settings, language: Language) -> [Finding; 2] {
    let config = &settings.inspection.service;
    [
        check_vin_reader(&config.vin_reader, language),
        check_heic_converter(&config.heic_converter, language),
    ]
}

fn check_vin_reader(program: &str, language: Language) -> Finding {
    let checked_part = text!(language, "cli-doctor-vin-reader");
    match run_program(program, "--version") {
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
                consequence_if_missing = text!(language, "cli-doctor-type-vins"),
                advice = advise_to_install("tesseract-ocr", language)
            ),
        ),
    }
}

fn check_heic_converter(program: &str, language: Language) -> Finding {
    let checked_part = text!(language, "cli-doctor-heic-converter");
    // libheif 1.15 has no `--version`, but the help of every version names it.
    let help = match run_program(program, "--help") {
        Ok(help) => help,
        Err(error) => {
            let message = text!(
                language,
                "cli-doctor-program-fails",
                program = format!("{program:?}"),
                error = error.to_string(),
                consequence_if_missing = text!(language, "cli-doctor-heic-unseen"),
                advice = advise_to_install("libheif-examples", language)
            );
            return Finding::notice(checked_part, message);
        }
    };

    match parse_libheif_version(&help) {
        Some((major, minor)) if (major, minor) < MIN_LIBHEIF_VERSION => Finding::notice(
            checked_part,
            text!(
                language,
                "cli-doctor-old-libheif",
                version = format!("{major}.{minor}")
            ),
        ),
        _ => Finding::passed(
            checked_part,
            text!(language, "cli-doctor-program-starts", program = program),
        ),
    }
}

/// Returns all that a program prints, whatever its exit status.
fn run_program(program: &str, argument: &str) -> io::Result<String> {
    let output = Command::new(program)
        .arg(argument)
        .stdin(Stdio::null())
        .output()?;
    Ok(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

/// The major and minor version in the help of `heif-convert`; `None` for another converter.
fn parse_libheif_version(help: &str) -> Option<(u32, u32)> {
    let (_, version) = help.split_once("libheif version: ")?;
    let mut numbers = version.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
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
