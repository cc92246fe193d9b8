//! The vehicle manufacturers of the MIIT Announcement (《道路机动车辆生产企业及产品公告》), from the operator's file.

use std::collections::BTreeSet;
use std::sync::Arc;

use tongguan_text::Charset;

use crate::domain::cases::text::normalise_text;
use crate::error::Error;

/// Normalised names from the Announcement; `None` if the operator configured no file.
#[derive(Debug, Clone, Default)]
pub(crate) struct Manufacturers(Option<Arc<BTreeSet<String>>>);

impl Manufacturers {
    /// Reads a file with one name per line. Lines that begin with `#` are comments. An empty path means that there is no list.
    pub(crate) fn read(path: &str) -> Result<Self, Error> {
        if path.is_empty() {
            return Ok(Self::default());
        }

        let unreadable = |why: String| Error::Manufacturers {
            path: path.to_owned(),
            why,
        };
        let bytes = std::fs::read(path).map_err(|error| unreadable(error.to_string()))?;
        let names: BTreeSet<String> = tongguan_text::decode(&bytes, Charset::FromChina)
            .text
            .lines()
            .filter(|line| !line.starts_with('#'))
            .map(normalise_text)
            .filter(|name| !name.is_empty())
            .collect();

        if names.is_empty() {
            // An empty list would refuse every confirmation.
            return Err(unreadable("it names no manufacturer".to_owned()));
        }
        Ok(Self(Some(Arc::new(names))))
    }

    /// True if the manufacturer is listed; `None` if there is no list or the name is empty.
    pub(crate) fn is_listed(&self, name: &str) -> Option<bool> {
        let names = self.0.as_ref().filter(|_| !name.is_empty())?;
        Some(names.contains(&normalise_text(name)))
    }
}
