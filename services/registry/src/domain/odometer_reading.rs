//! Odometer readings and their sources.

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::evidence::Author;
use tongguan_vocabulary::{Mileage, Odometer};

/// Source of an odometer reading.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReadingSource {
    /// The registration authority.
    Registration,
    Inspection,
    /// A repair shop.
    Maintenance,
    /// The seller or exporter.
    Declared,
    Telematics,
}

/// One odometer reading.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct OdometerReading {
    pub(crate) odometer: Odometer,
    pub(crate) date: Date,
    pub(crate) source: ReadingSource,
    /// Document that shows the reading.
    pub(crate) document: String,
    /// True if the reading was refused, because it is lower than an earlier one. It is then only evidence of a contradiction.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) disputed: bool,
    /// True if the reading is lower than an earlier one for a stated reason, such as a replaced odometer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) explained: bool,
    /// True if the exporter's side entered the reading under the name of another source.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_entered_by_exporter: bool,
}

impl OdometerReading {
    /// Notes who entered the reading, because anybody can name any source.
    pub(super) fn set_author(&mut self, author: Author) {
        self.is_entered_by_exporter =
            author == Author::Exporter && self.source != ReadingSource::Declared;
    }

    /// The kilometres by which a later reading lies below this one, beyond what a seller's rounding explains.
    pub(super) fn drop_km_to(&self, later: &Self) -> u32 {
        self.mileage().drop_km_to(later.mileage())
    }

    fn mileage(&self) -> Mileage {
        match self.source {
            ReadingSource::Declared => Mileage::declared(self.odometer),
            _ => Mileage::exact(self.odometer),
        }
    }

    /// Returns true if both readings are from the same document, for example because the first one was mistyped.
    pub(super) fn is_from_same_document(&self, other: &Self) -> bool {
        self.date == other.date && self.source == other.source && self.document == other.document
    }
}
