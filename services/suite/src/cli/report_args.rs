//! Output options of commands that judge cars: language, width, and level of detail.

use clap::Args;
use tongguan_runtime::cli::LanguageArgs;

use super::{CommandError, output};
use crate::report::{DetailOptions, ReportFormatter};

/// Options of commands that print the answers of cars.
#[derive(Debug, Clone, Default, Args)]
pub(super) struct ReportArgs {
    #[command(flatten)]
    pub(super) language_args: LanguageArgs,
    #[command(flatten)]
    pub(super) details: DetailOptions,
}

impl ReportArgs {
    pub(super) fn formatter(&self) -> Result<ReportFormatter<'static>, CommandError> {
        Ok(ReportFormatter {
            language: self.language_args.language(),
            columns: output::terminal_width(),
            catalogue: super::rules::builtin_catalogue()?,
        })
    }
}
