//! The files that an exporter lets a buyer download.

use tongguan_papers::Kind;

/// The files that a link can offer, in the order in which a buyer gets them.
pub const DOWNLOADABLE: [Kind; 4] = [
    Kind::InspectionReport,
    Kind::ProformaInvoice,
    Kind::Invoice,
    Kind::PackingList,
];

/// The files that one link offers.
#[derive(Debug, Clone, Default)]
pub struct Downloads(Vec<Kind>);

impl Downloads {
    /// The downloadable files among those with these names.
    pub fn from_names(names: &[&str]) -> Self {
        Self(
            DOWNLOADABLE
                .into_iter()
                .filter(|kind| names.contains(&kind.as_str()))
                .collect(),
        )
    }

    /// The offered files.
    pub fn kinds(&self) -> &[Kind] {
        &self.0
    }

    /// The names under which they are stored.
    pub fn names(&self) -> Vec<&'static str> {
        self.0.iter().map(|kind| kind.as_str()).collect()
    }
}

impl From<String> for Downloads {
    fn from(stored: String) -> Self {
        Self::from_names(&stored.split(' ').collect::<Vec<_>>())
    }
}
