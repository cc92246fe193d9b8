//! Domain logic of the inspection intake without I/O: bodies, catalogue, reports, verdicts and anomalies.

use tongguan_vocabulary::FieldFault;

/// Defines an enum whose values have the same name in JSON, in tables and in answers.
macro_rules! named_enum {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident $text:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        #[derive(serde::Serialize, serde::Deserialize)]
        pub(crate) enum $name { $($(#[$doc])* #[serde(rename = $text)] $variant,)* }

        impl $name {
            /// The name of the value.
            pub(crate) fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $text,)* }
            }
        }

        impl std::str::FromStr for $name {
            type Err = serde::de::value::Error;

            fn from_str(name: &str) -> Result<Self, Self::Err> {
                serde::Deserialize::deserialize(serde::de::value::StrDeserializer::new(name))
            }
        }
    };
}

pub(crate) mod anomaly;
pub(crate) mod assess;
pub(crate) mod attestation;
pub(crate) mod brake_ratios;
pub(crate) mod car_findings;
pub(crate) mod catalogue;
pub(crate) mod condition;
pub(crate) mod entered_number;
pub(crate) mod form;
pub(crate) mod inspection;
pub(crate) mod inspection_body;
pub(crate) mod item_verdict;
pub(crate) mod limit_text;
pub(crate) mod lossless_float;
pub(crate) mod notice;
pub(crate) mod omission;
pub(crate) mod other_reports;
pub(crate) mod picture;
pub(crate) mod printed_report;
pub(crate) mod registry_comparison;
pub(crate) mod report;
pub(crate) mod review;
pub(crate) mod signature;
pub(crate) mod signing_key;
pub(crate) mod standard;
pub(crate) mod unit;
pub(crate) mod vehicle;
pub(crate) mod verdict;
pub(crate) mod vin_plate;

pub(crate) use tongguan_files::media as evidence;

/// An invalid field of a report, with the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FieldError {
    /// Path of the field in the report, such as `measurements[3].unit`.
    pub(crate) field: String,
    pub(crate) fault: FieldFault,
}

impl FieldError {
    pub(crate) fn new(field: impl Into<String>, fault: FieldFault) -> Self {
        Self {
            field: field.into(),
            fault,
        }
    }
}
