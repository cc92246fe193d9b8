//! The two columns of a large record: a text column, which is never null, and `packed`.
//!
//! New records are compressed into `packed`. Version 0.1.0 began with JSON in the text column, and
//! such rows stay readable.

use std::borrow::Cow;

use serde::Serialize;
use sqlx::types::{Json, JsonRawValue};

use crate::packed::{Dictionary, Packed, pack, to_json};
use crate::{Column, Error, Result};

/// Value of the text column if the record is packed. It is valid JSON, but no valid record.
pub const PACKED_PLACEHOLDER: &str = "\"packed\"";

/// The values of a record's two columns.
#[derive(Debug, Clone)]
pub struct RecordColumns {
    /// The placeholder.
    pub text: Json<Box<JsonRawValue>>,
    /// The compressed record.
    pub packed: Vec<u8>,
}

impl RecordColumns {
    /// Serialises and compresses a record.
    pub fn encode<T: Serialize>(dictionary: Dictionary, record: &T) -> Result<Self> {
        Self::encode_text(dictionary, &to_json(record)?)
    }

    /// Like [`RecordColumns::encode`], for a record that is serialised already.
    pub fn encode_text(dictionary: Dictionary, record: &str) -> Result<Self> {
        let text = JsonRawValue::from_string(PACKED_PLACEHOLDER.to_owned())
            .map_err(|error| Error::corrupt("a record to store", error))?;
        Ok(Self {
            text: Json(text),
            packed: pack(dictionary, record.as_bytes())?,
        })
    }

    /// Encodes many records into the two columns of one insert.
    pub fn encode_many<T: Serialize>(
        dictionary: Dictionary,
        records: impl Iterator<Item = T>,
    ) -> Result<[Column<'static>; 2]> {
        let packed: Vec<_> = records
            .map(|record| pack(dictionary, to_json(&record)?.as_bytes()).map(Some))
            .collect::<Result<_>>()?;
        let texts = vec![Cow::Borrowed(PACKED_PLACEHOLDER); packed.len()];
        Ok([Column::Json(texts), Column::MaybeBytes(packed)])
    }
}

/// Returns a record from the column that holds it. The query reads the text only where `packed` is null.
pub fn decode_record<T>(text: Option<Json<T>>, packed: Option<Packed<T>>) -> Option<T> {
    packed
        .map(|packed| packed.0)
        .or_else(|| text.map(|text| text.0))
}
