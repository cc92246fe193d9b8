//! All versions of the catalogue: the day of the test selects the version, never today's date.

use std::sync::{Arc, LazyLock};

use time::Date;

use super::{BUNDLED, Catalogue};

/// Versions by the day on which they take effect; at least one.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CatalogueVersions {
    first: Catalogue,
    later: Vec<Catalogue>,
    /// Versions that were replaced.
    replaced: Vec<Catalogue>,
}

impl CatalogueVersions {
    /// The bundled versions, which a process parses once.
    pub(crate) fn bundled() -> Result<Arc<Self>, String> {
        static PARSED: LazyLock<Result<Arc<CatalogueVersions>, String>> =
            LazyLock::new(|| CatalogueVersions::parse(BUNDLED).map(Arc::new));
        PARSED.clone()
    }

    /// Parses one catalogue version from each text. Fails if none is in force, if two in force share their name or first day,
    /// or if an item of one has no example.
    pub(crate) fn parse(texts: &[&str]) -> Result<Self, String> {
        let mut catalogues = texts
            .iter()
            .map(|text| Catalogue::parse(text))
            .collect::<Result<Vec<_>, _>>()?;
        catalogues.sort_by_key(|catalogue| catalogue.effective_from.first());

        let replaced_names: Vec<String> = catalogues
            .iter()
            .filter_map(|catalogue| catalogue.replaces.clone())
            .collect();
        let (replaced, versions): (Vec<_>, Vec<_>) = catalogues
            .into_iter()
            .partition(|catalogue| replaced_names.contains(&catalogue.version));

        for (before, after) in versions.iter().zip(versions.iter().skip(1)) {
            if before.effective_from == after.effective_from || before.version == after.version {
                return Err(format!(
                    "versions {} and {} take effect on one day or have one name",
                    before.version, after.version
                ));
            }
        }
        let mut items = versions.iter().flat_map(|catalogue| &catalogue.items);
        if let Some(item) = items.find(|item| item.examples.is_empty()) {
            return Err(format!("{}: has no example", item.id));
        }

        let mut versions = versions.into_iter();
        Ok(Self {
            first: versions.next().ok_or("there is no catalogue")?,
            later: versions.collect(),
            replaced,
        })
    }

    /// The version for a test day. Days before the first version use the first version.
    pub(crate) fn in_force_on(&self, day: Date) -> &Catalogue {
        self.later
            .iter()
            .rev()
            .find(|catalogue| catalogue.effective_from.first() <= day)
            .unwrap_or(&self.first)
    }

    /// Finds a version by name; an empty name means the latest.
    pub(crate) fn find_version(&self, name: &str) -> Option<&Catalogue> {
        if name.is_empty() {
            return self.later.last().or(Some(&self.first));
        }
        self.all_versions()
            .find(|catalogue| catalogue.version == name)
    }

    /// All versions: first the replaced ones, then the others, each by the day on which they take effect.
    pub(crate) fn all_versions(&self) -> impl Iterator<Item = &Catalogue> {
        self.replaced
            .iter()
            .chain(std::iter::once(&self.first))
            .chain(&self.later)
    }
}
