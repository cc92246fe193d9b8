//! Reads the list of `--catalogue`.

use std::path::Path;

use time::Date;
use tongguan_language::Language;
use tongguan_lists::{Listing, ModelCatalogue, Options};

use super::list::{list_error_mapper, open_list, parse_listing_facts};
use crate::cli::{CommandError, join_texts};
use crate::texts::text;

/// Learns from every readable row. If none teaches anything, the error has the reader's notes, which say why.
pub(super) fn read_model_catalogue(
    path: &Path,
    today: Date,
    language: Language,
) -> Result<ModelCatalogue, CommandError> {
    let mut options = Options::default();
    options.language = Some(language);
    let mut list = open_list(path, &options)?;

    let mut models = ModelCatalogue::default();
    for row in &mut list {
        let listing = Listing::from_row(
            &row.map_err(list_error_mapper(path, language))?,
            today.into(),
        );
        if let Ok(facts) = parse_listing_facts(&listing) {
            models.add(&listing.name, &facts);
        }
    }

    if models.rows() == 0 {
        let mut reasons = vec![text!(language, "cli-check-catalogue-empty").to_owned()];
        reasons.extend(list.notes());
        return Err(CommandError::file_error_mapper(path)(join_texts(
            &reasons, "\n  ",
        )));
    }
    Ok(models)
}
