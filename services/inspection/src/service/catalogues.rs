//! Finds the catalogue of a standard, in its latest or an earlier version.

use std::sync::Arc;

use crate::domain::catalogue::{Catalogue, CatalogueVersions, InspectionStandard};
use crate::error::Error;

/// The catalogues of the inspection standards.
pub(crate) struct Standards {
    pub(super) catalogues: Arc<CatalogueVersions>,
}

impl Standards {
    /// Finds a catalogue version and one of its standards by name. An empty `version` means the latest.
    pub(crate) fn find_catalogue(
        &self,
        standard: &str,
        version: &str,
    ) -> Result<(&Catalogue, &InspectionStandard), Error> {
        self.catalogues
            .find_version(version)
            .and_then(|catalogue| Some((catalogue, catalogue.standard(standard)?)))
            .ok_or_else(|| self.catalogue_not_found_error(standard, version))
    }

    /// Builds the error for an unknown standard or version; it lists those that exist.
    pub(super) fn catalogue_not_found_error(&self, standard: &str, version: &str) -> Error {
        let available: Vec<String> = self
            .catalogues
            .all_versions()
            .map(|catalogue| {
                let standards: Vec<_> = catalogue
                    .standards
                    .iter()
                    .map(|standard| standard.id.as_str())
                    .collect();
                format!(
                    "{} in version {}",
                    standards.join(" and "),
                    catalogue.version
                )
            })
            .collect();

        Error::CatalogueNotFound {
            standard: standard.to_owned(),
            version: version.to_owned(),
            known: available.join("; "),
        }
    }

    /// Names of all versions of the catalogue, replaced versions first.
    pub(crate) fn catalogue_versions(&self) -> Vec<String> {
        self.catalogues
            .all_versions()
            .map(|catalogue| catalogue.version.clone())
            .collect()
    }
}
