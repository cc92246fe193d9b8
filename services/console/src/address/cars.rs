//! Names many cars in an address.
//!
//! As fields `case`, 200 ids exceed the 8 KiB that a request's head may have. Ids rise with time, so the field `cases` has only the
//! distance from each id to the next, which takes about 3 KiB. The page keeps an address, to which a sign-in can return.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use std::collections::BTreeSet;
use uuid::Uuid;

use crate::url_encoding::encode_query;

const PACKED_FIELD: &str = "cases";
const MAX_PLAIN_IDS: usize = 20;

/// The query that selects these cases.
pub(crate) fn cars_query(ids: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let ids: Vec<_> = ids.into_iter().collect();
    let fields: Vec<(&str, &str)> = ids.iter().map(|id| ("case", id.as_ref())).collect();
    let numbers: Option<BTreeSet<u128>> = fields
        .iter()
        .map(|(_, id)| Some(Uuid::try_parse(id).ok()?.as_u128()))
        .collect();
    let Some(numbers) = numbers.filter(|numbers| numbers.len() > MAX_PLAIN_IDS) else {
        return encode_query(&fields);
    };

    let mut previous = 0;
    let mut distances = Vec::with_capacity(numbers.len());
    for number in numbers {
        let distance = number - previous;
        let zero_bytes = (distance.leading_zeros() / u8::BITS) as usize;
        distances.push(URL_SAFE_NO_PAD.encode(&distance.to_be_bytes()[zero_bytes..]));
        previous = number;
    }
    format!("{PACKED_FIELD}={}", distances.join("."))
}

/// Replaces the packed field of a query by one field `case` for each car. A damaged one names no stored car.
pub(crate) fn unpack_cars(mut fields: Vec<(String, String)>) -> Vec<(String, String)> {
    if let Some(index) = fields.iter().position(|(name, _)| name == PACKED_FIELD) {
        let (_, packed) = fields.remove(index);
        let ids = unpack_ids(&packed).unwrap_or_else(|| vec![Uuid::nil()]);
        fields.extend(ids.iter().map(|id| ("case".to_owned(), id.to_string())));
    }
    fields
}

fn unpack_ids(packed: &str) -> Option<Vec<Uuid>> {
    let mut number = 0_u128;
    packed
        .split('.')
        .map(|distance| {
            let bytes = URL_SAFE_NO_PAD.decode(distance).ok()?;
            number = number.checked_add(
                bytes
                    .into_iter()
                    .fold(0, |sum, byte| sum << u8::BITS | u128::from(byte)),
            )?;
            Some(Uuid::from_u128(number))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_hundred_cars_of_different_days_fit_into_four_kilobytes() {
        const DAY: u128 = 86_400_000 << 80;
        let ids: Vec<String> = (20_000..20_200)
            .map(|day| Uuid::from_u128(day * DAY + day.pow(5)).to_string())
            .collect();

        let query = cars_query(&ids);
        let fields = unpack_cars(
            form_urlencoded::parse(query.as_bytes())
                .into_owned()
                .collect(),
        );

        assert!(query.len() < 4_096, "{}", query.len());
        assert!(fields.iter().map(|(_, id)| id).eq(&ids));
    }
}
