//! The zstd dictionaries of packed records.
//!
//! A dictionary never changes, because stored records need it; a better one gets the next number. Each was trained with zstd's
//! `fastcover` trainer on the records of the sample dossiers. Names, numbers, dates and ids had been replaced before. So a
//! dictionary holds field names, codes, the product's own sentences, and a few common Chinese terms such as 有限公司.

use std::sync::OnceLock;

use zstd::zstd_safe::{CDict, DDict};

/// The kind of record that a dictionary was trained on. Any dictionary can pack any bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub enum Dictionary {
    /// Records of all kinds. The only dictionary of the earlier storage format `packed`.
    General = 1,
    /// Cases, their journals, and licence batches.
    Case = 2,
    /// The documents of a case.
    Papers = 3,
    /// Decisions, with their facts and evidence.
    Decision = 4,
    /// Inspections.
    Inspection = 5,
    /// Answers of maintenance sources.
    Repairs = 6,
    /// Vehicles of the registry.
    Vehicle = 7,
}

/// Each dictionary with its content and its compression level, in the order of the numbers. Higher levels take two to four times
/// as long, and save less than a tenth.
const ALL: [(Dictionary, &[u8], i32); 7] = [
    (Dictionary::General, include_bytes!("1.dictionary"), 1),
    (Dictionary::Case, include_bytes!("2.dictionary"), 3),
    (Dictionary::Papers, include_bytes!("3.dictionary"), 4),
    (Dictionary::Decision, include_bytes!("4.dictionary"), 3),
    (Dictionary::Inspection, include_bytes!("5.dictionary"), 3),
    (Dictionary::Repairs, include_bytes!("6.dictionary"), 4),
    (Dictionary::Vehicle, include_bytes!("7.dictionary"), 3),
];

static ENCODERS: [OnceLock<CDict<'static>>; ALL.len()] = [const { OnceLock::new() }; ALL.len()];
static DECODERS: [OnceLock<DDict<'static>>; ALL.len()] = [const { OnceLock::new() }; ALL.len()];

impl Dictionary {
    /// The dictionary with this number.
    pub fn from_number(number: u8) -> Option<Self> {
        let (dictionary, ..) = ALL.get(usize::from(number).checked_sub(1)?)?;
        Some(*dictionary)
    }

    /// The dictionary as zstd needs it for compression, prepared on first use.
    pub(super) fn encoder(self) -> &'static CDict<'static> {
        let (_, content, level) = ALL[self as usize - 1];
        ENCODERS[self as usize - 1].get_or_init(|| CDict::create(content, level))
    }

    /// The dictionary as zstd needs it for decompression, prepared on first use.
    pub(super) fn decoder(self) -> &'static DDict<'static> {
        let (_, content, _) = ALL[self as usize - 1];
        DECODERS[self as usize - 1].get_or_init(|| DDict::create(content))
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::digest::{SHA256, digest};

    use super::*;

    #[test]
    fn compression_dictionaries_never_change() {
        let found = ALL.map(|(dictionary, content, _)| {
            assert_eq!(Dictionary::from_number(dictionary as u8), Some(dictionary));
            hex::encode(&digest(&SHA256, content).as_ref()[..6])
        });
        assert_eq!(
            found,
            [
                "cbc1b9ace7fe",
                "882cf3e63b4f",
                "fe4c5077911e",
                "254590d68bbc",
                "18444cd046ef",
                "9efbd2317773",
                "c887be5ec263"
            ]
        );
    }
}
