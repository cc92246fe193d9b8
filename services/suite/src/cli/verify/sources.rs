//! Who stands behind the facts of a certificate, from the issuer or from a signed statement.

use std::path::Path;

use tongguan_api::clearance::v1 as clearance;
use tongguan_certificate::verify::extract_cose;
use tongguan_certificate::{Certificate, Sources, Statement, TrustBundle};
use tongguan_language::Language;

use crate::cli::CommandError;
use crate::texts::text;

/// Reads the sources in the issuer's response. `None` if they have a value that this version does not know.
pub(super) fn sources_from_response(sources: &clearance::Sources) -> Option<Sources> {
    serde_json::from_value(serde_json::to_value(sources).ok()?).ok()
}

/// Opens the statement in a file. Fails unless the issuer signed it for the presented certificate.
pub(super) fn open_sources_statement(
    file: &Path,
    presented_certificate: &[u8],
    bundle: &TrustBundle,
) -> Result<Statement, CommandError> {
    let signed = std::fs::read(file).map_err(CommandError::file_error_mapper(file))?;
    let cose = extract_cose(presented_certificate)
        .map_err(|reason| CommandError::Input(reason.code().to_owned()))?;
    let certificate = Certificate::from_cose(&cose).map_err(CommandError::invalid_input)?;

    Statement::open(&signed, &certificate, bundle).map_err(CommandError::file_error_mapper(file))
}

/// The sources as lines of text, or the note that they were not seen.
pub(super) fn describe_sources(sources: Option<&Sources>, language: Language) -> Vec<String> {
    let Some(sources) = sources else {
        return vec![text!(language, "cli-verify-sources-unseen").to_owned()];
    };

    sources
        .lines(language.code())
        .into_iter()
        .map(|line| format!("{}: {}", line.label, line.text))
        .collect()
}
