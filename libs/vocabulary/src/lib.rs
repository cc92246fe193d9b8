//! Shared domain types of all services: VIN, make, odometer, country, partial date, clock, ids and evidence about a vehicle.
//!
//! This crate has no I/O and no async code, so every type can be tested in isolation.

mod calendar;
mod clock;
mod clock_offset;
mod country;
mod currency;
mod doubt;
pub mod evidence;
mod invariant;
mod licence_period;
mod loopback;
mod make;
mod odometer;
mod official_numbers;
mod partial_date;
mod registration_words;
mod replay_flag;
mod scan_names;
mod storage_error_kind;
pub mod stored_text;
mod stream_position;
mod tenant;
mod type_code;
mod vin;
mod violation;
mod width;
mod working_days;

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

pub use calendar::{add_months, parse_day};
pub use clock::{
    CHINA_OFFSET, CLOCK_TOLERANCE, Clock, ClockAndIds, Ids, day_in_china, format_time_in_china,
    is_from_future, latest_credible_end,
};
pub use clock_offset::{ClockOffset, WithClockOffset};
pub use country::{CN_EXPORT, Country, CountryError};
pub use currency::{UNUSUAL_PRICE_FACTOR, USUAL_DECIMALS, decimals_of_currency};
pub use doubt::{Doubt, StatedIdentity};
pub use invariant::{Invariant, InvariantViolation};
pub use licence_period::{
    ApplicationPeriod, ExportLimits, latest_licence_end_date, licence_due_day,
};
pub use loopback::is_loopback_host;
pub use make::{is_chinese, latin_and_chinese_names_of_make, latin_name_of_make};
pub use odometer::{Mileage, Odometer, OdometerUnit};
pub use official_numbers::{
    is_credit_code, is_declaration_number, is_deregistration_number, is_import_declaration_number,
    is_licence_number, remove_digit_grouping,
};
pub use partial_date::{PartialDate, PartialDateError};
pub use registration_words::{
    use_nature_from_name, vehicle_type_from_name, vehicle_type_from_trade_word,
};
pub use replay_flag::ReplayFlag;
pub use scan_names::UsualDocument;
pub use storage_error_kind::StorageErrorKind;
pub use stream_position::{StreamCursor, StreamPosition};
pub use tenant::{Tenant, TenantError};
pub use type_code::{
    GUESSABLE_FIELDS, GUESSED_FIELDS, find_type_code, has_type_code, is_manufacturer_type_code,
};
pub use vin::{CheckDigit, Vin, VinError, is_placeholder_vin, is_sample_vin};
pub use violation::{FieldFault, ViolationKind};
pub use width::half_width;
pub use working_days::HOLIDAYS_KNOWN_UNTIL;

/// Lets serde store a type as its text.
macro_rules! stored_as_text {
    ($($kind:ident $error:ident),*) => {$(
        impl TryFrom<String> for $kind {
            type Error = $error;

            fn try_from(text: String) -> Result<Self, Self::Error> {
                text.parse()
            }
        }

        impl From<$kind> for String {
            fn from(value: $kind) -> Self {
                value.to_string()
            }
        }

        impl serde::Serialize for $kind {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> serde::Deserialize<'de> for $kind {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                deserializer.deserialize_str(FromStrVisitor(PhantomData))
            }
        }
    )*};
}

/// Parses a text where the deserializer holds it, without a copy.
struct FromStrVisitor<T>(PhantomData<T>);

impl<T: FromStr<Err: fmt::Display>> serde::de::Visitor<'_> for FromStrVisitor<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a string")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<T, E> {
        text.parse().map_err(E::custom)
    }
}

stored_as_text!(Country CountryError, PartialDate PartialDateError, Tenant TenantError, Vin VinError);
