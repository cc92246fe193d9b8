//! Encodes equal listings to equal bytes, although the generated message has its facts in an unordered hash map.

use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::mem::take;

use pbjson_types::value::Kind;
use pbjson_types::{Struct, Value};
use prost::Message as _;
use prost::encoding::{WireType, encode_key, encode_varint, string};
use tongguan_api::gateway::v1 as pb;

/// Encodes a listing with its facts sorted by name, so that equal listings give equal bytes.
pub(crate) fn encode_listing_canonically(mut listing: pb::Listing) -> Vec<u8> {
    const FACTS_FIELD: u32 = 3;

    let facts: Vec<Vec<u8>> = listing
        .facts
        .take()
        .iter()
        .map(encode_struct_with_sorted_keys)
        .collect();
    let fields_after_facts = pb::Listing {
        consent: listing.consent.take(),
        plate: take(&mut listing.plate),
        markets: take(&mut listing.markets),
        source: listing.source.take(),
        ..Default::default()
    };
    encode_with_preencoded_field(&listing, FACTS_FIELD, &facts, &fields_after_facts)
}

/// Encodes a message whose field `field_number` holds these encoded messages; `earlier_fields` and `later_fields` hold its other fields.
pub(super) fn encode_with_preencoded_field(
    earlier_fields: &impl prost::Message,
    field_number: u32,
    encoded_values: &[Vec<u8>],
    later_fields: &impl prost::Message,
) -> Vec<u8> {
    let mut bytes = earlier_fields.encode_to_vec();
    for part in encoded_values {
        append_message_field(field_number, part, &mut bytes);
    }
    bytes.extend(later_fields.encode_to_vec());
    bytes
}

/// Encodes an object with its fields sorted by name.
fn encode_struct_with_sorted_keys(object: &Struct) -> Vec<u8> {
    let fields: BTreeMap<&String, &Value> = object.fields.iter().collect();
    encode_sorted_fields(fields.into_iter())
}

/// Encodes fields that are sorted by name as a `google.protobuf.Struct`.
pub(crate) fn encode_sorted_fields<'a>(
    fields: impl ExactSizeIterator<Item = (&'a String, impl Borrow<Value>)>,
) -> Vec<u8> {
    const USUAL_ENTRY_BYTES: usize = 48;
    // Field numbers of `google.protobuf.Struct` and of its map entries.
    const ENTRIES_FIELD: u32 = 1;
    const KEY_FIELD: u32 = 1;
    const VALUE_FIELD: u32 = 2;

    let mut bytes = Vec::with_capacity(fields.len() * USUAL_ENTRY_BYTES);
    let mut entry = Vec::with_capacity(USUAL_ENTRY_BYTES);
    for (name, value) in fields {
        let value: &Value = value.borrow();
        entry.clear();
        // Map entries leave out an empty name and an empty value.
        if !name.is_empty() {
            string::encode(KEY_FIELD, name, &mut entry);
        }
        if value.kind.is_some() {
            append_message_field(
                VALUE_FIELD,
                &encode_value_with_sorted_keys(value),
                &mut entry,
            );
        }
        append_message_field(ENTRIES_FIELD, &entry, &mut bytes);
    }
    bytes
}

fn encode_value_with_sorted_keys(value: &Value) -> Vec<u8> {
    // Field numbers of `google.protobuf.Value` and `ListValue`.
    const STRUCT_VALUE_FIELD: u32 = 5;
    const LIST_VALUE_FIELD: u32 = 6;
    const LIST_ITEM_FIELD: u32 = 1;

    let mut bytes = Vec::new();
    match &value.kind {
        Some(Kind::StructValue(inner)) => {
            append_message_field(
                STRUCT_VALUE_FIELD,
                &encode_struct_with_sorted_keys(inner),
                &mut bytes,
            );
        }
        Some(Kind::ListValue(list)) => {
            let mut items = Vec::new();
            for item in &list.values {
                append_message_field(
                    LIST_ITEM_FIELD,
                    &encode_value_with_sorted_keys(item),
                    &mut items,
                );
            }
            append_message_field(LIST_VALUE_FIELD, &items, &mut bytes);
        }
        // Only objects have an order.
        _ => return value.encode_to_vec(),
    }
    bytes
}

/// Adds a field that holds an encoded message.
fn append_message_field(tag: u32, message: &[u8], bytes: &mut Vec<u8>) {
    encode_key(tag, WireType::LengthDelimited, bytes);
    encode_varint(message.len() as u64, bytes);
    bytes.extend_from_slice(message);
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_api::maintenance::v1::Consent;

    use super::*;

    fn sample_listing(facts: serde_json::Value) -> pb::Listing {
        pb::Listing {
            key: "ad-1".to_owned(),
            vin: "LSVAU2A37N2100005".to_owned(),
            facts: serde_json::from_value(facts).unwrap(),
            consent: Some(Consent::default()),
            plate: "沪A12345".to_owned(),
            markets: vec!["GE".to_owned()],
            source: Some(pb::ListRow::default()),
        }
    }

    #[test]
    fn equal_listings_encode_to_equal_bytes_and_round_trip() {
        let facts = json!({
            "vehicle": { "seats": 5, "power_kw": 81.5, "damage": ["flood", null], "stolen": false },
            "trip.arrival": "2026-06-01", "vehicle.make": "大众", "vehicle.fuel": "petrol",
        });
        let first = encode_listing_canonically(sample_listing(facts.clone()));

        // Each hash map has its own order.
        for _ in 0..20 {
            assert_eq!(
                encode_listing_canonically(sample_listing(facts.clone())),
                first
            );
        }
        assert_eq!(pb::Listing::decode(&*first).unwrap(), sample_listing(facts));
    }

    #[test]
    fn canonically_encoded_request_equals_the_standard_protobuf_encoding() {
        let whole = pb::StartReadinessJobRequest {
            markets: vec!["KE".to_owned(), "KZ".to_owned()],
            listings: vec![sample_listing(json!({ "vehicle.seats": 5 })); 2],
            more: true,
            ..Default::default()
        };
        let listings: Vec<_> = whole
            .listings
            .iter()
            .cloned()
            .map(encode_listing_canonically)
            .collect();
        let before = pb::StartReadinessJobRequest {
            markets: whole.markets.clone(),
            ..Default::default()
        };
        let after = pb::StartReadinessJobRequest {
            more: true,
            ..Default::default()
        };

        assert_eq!(
            encode_with_preencoded_field(&before, 3, &listings, &after),
            whole.encode_to_vec()
        );
    }
}
