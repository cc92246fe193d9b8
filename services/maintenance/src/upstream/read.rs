//! Parses responses: UTF-8 or GBK, JSON, success codes, Chinese refusal texts, and rows.

use super::response::{RecordPage, SourceRefusal};
use std::borrow::Cow;
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::{Map, Value};
use tongguan_text::Charset;

use crate::domain::fields::{FIELDS, matches_any_alias};
use crate::domain::outcome::Outcome;
use crate::domain::record::{NameValuePairs, RawRepairRow};

const TABLE: &str = include_str!("../../data/phrases.json");

static PHRASES: LazyLock<Vec<RefusalPhrases>> =
    LazyLock::new(|| serde_json::from_str::<PhraseTable>(TABLE).map_or_default(|table| table.rows));

#[derive(Deserialize)]
struct PhraseTable {
    rows: Vec<RefusalPhrases>,
}

#[derive(Deserialize)]
struct RefusalPhrases {
    means: String,
    phrases: Vec<String>,
}

/// Parses the JSON of an answer. An HTML page, half a body or anything else is not an answer, whatever the HTTP status says.
pub(crate) fn parse_json(bytes: &[u8]) -> Result<Value, SourceRefusal> {
    let text = tongguan_text::decode(bytes, Charset::FromChina).text;
    match serde_json::from_str(&text) {
        Ok(value @ (Value::Object(_) | Value::Array(_))) => Ok(value),
        _ => Err(SourceRefusal::InvalidResponse),
    }
}

/// Checks that the `code` in a response equals `success_code`. Otherwise classifies the refusal by the response's message.
pub(crate) fn require_success_code(body: &Value, success_code: &str) -> Result<(), SourceRefusal> {
    let code = body
        .get("code")
        .and_then(json_scalar_to_text)
        .ok_or(SourceRefusal::InvalidResponse)?;
    if code == success_code {
        return Ok(());
    }

    let message_fields = ["status", "msg", "message", "info"];
    let message = message_fields
        .iter()
        .find_map(|name| body.get(name).and_then(Value::as_str))
        .unwrap_or_default();
    Err(classify_refusal(message))
}

/// Maps a source's free-text refusal to its meaning, by the phrases in `data/phrases.json`. An unknown text is an invalid
/// response.
pub(crate) fn classify_refusal(text: &str) -> SourceRefusal {
    let text = text.to_lowercase();
    let row = PHRASES.iter().find(|row| {
        row.phrases
            .iter()
            .any(|phrase| text.contains(&phrase.to_lowercase()))
    });

    match row.map(|row| row.means.as_str()) {
        Some("TOKEN_EXPIRED") => SourceRefusal::TokenExpired,
        Some(name) => {
            Outcome::from_name(name).map_or(SourceRefusal::InvalidResponse, SourceRefusal::Reported)
        }
        None => SourceRefusal::InvalidResponse,
    }
}

/// Converts a text, number or boolean to text.
pub(crate) fn json_scalar_to_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Bool(truth) => Some(truth.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// Finds a field by any of its names, at the top level or inside `data` or `result`. Releases moved and renamed fields.
pub(crate) fn find_field_by_any_name<'a>(body: &'a Value, names: &[&str]) -> Option<&'a Value> {
    let inner_objects = ["data", "result"]
        .into_iter()
        .filter_map(|name| body.get(name).filter(|value| value.is_object()));

    for object in std::iter::once(body).chain(inner_objects) {
        for name in names {
            if let Some(value) = object.get(name)
                && !value.is_object()
            {
                return Some(value);
            }
        }
    }
    None
}

/// Names of the record list in different releases.
pub(crate) const ITEMS_FIELDS: [&str; 6] = ["items", "records", "rows", "list", "data", "content"];
/// Names of the total number of records in different releases.
pub(crate) const TOTAL_FIELDS: [&str; 5] = [
    "total",
    "totalCount",
    "totalElements",
    "count",
    "recordCount",
];

/// Reads a page. `list` must be an array or a text with a JSON array; items that are no objects count as unreadable.
pub(crate) fn parse_record_page(
    list: Option<&Value>,
    total: Option<&Value>,
) -> Result<RecordPage, SourceRefusal> {
    let list = parse_if_json_string(list.ok_or(SourceRefusal::InvalidResponse)?);
    let items: &[Value] = match &*list {
        Value::Array(items) => items,
        Value::Null => &[],
        _ => return Err(SourceRefusal::InvalidResponse),
    };

    let rows: Vec<RawRepairRow> = items.iter().filter_map(parse_repair_row).collect();
    Ok(RecordPage {
        unreadable: (items.len() - rows.len()) as u32,
        total: total
            .and_then(json_scalar_to_text)
            .and_then(|text| text.parse().ok()),
        rows,
        ..RecordPage::default()
    })
}

/// Reads one repair visit from JSON. Its fields may be at the top level or in an inner object; its jobs and parts may be
/// arrays, JSON in a string, or one level deeper.
pub(crate) fn parse_repair_row(value: &Value) -> Option<RawRepairRow> {
    let outer = value.as_object()?;
    // `basic` is the object with the visit's own fields, such as date and mileage: an inner one if there is one, else the
    // outer.
    let basic = outer
        .iter()
        .find(|(name, _)| matches_any_alias(&FIELDS.basic, name))
        .map(|(_, value)| parse_if_json_string(value));
    let basic = match basic.as_deref() {
        Some(Value::Object(inner)) => inner,
        Some(_) => return None,
        None => outer,
    };

    // Reads the list of jobs or parts, which may stand in either object under any of `names`.
    let list = |names: &[String]| {
        outer
            .iter()
            .chain(basic.iter())
            .find(|(name, value)| matches_any_alias(names, name) && !value.is_null())
            .map_or_default(|(_, value)| parse_list_of_objects(&parse_if_json_string(value), names))
    };
    Some(RawRepairRow {
        basic: scalar_fields_as_text(basic),
        jobs: list(&FIELDS.jobs),
        parts: list(&FIELDS.parts),
    })
}

/// Parses a string that holds a JSON object or array, as some systems send nested values. Returns any other value
/// unchanged.
fn parse_if_json_string(value: &Value) -> Cow<'_, Value> {
    match value {
        Value::String(text) if text.trim_start().starts_with(['{', '[']) => {
            serde_json::from_str::<Value>(text).map_or(Cow::Borrowed(value), Cow::Owned)
        }
        other => Cow::Borrowed(other),
    }
}

/// Reads the fields of each object in a JSON array. The array may be wrapped in an object, under one of `names`.
fn parse_list_of_objects(value: &Value, names: &[String]) -> Vec<NameValuePairs> {
    match value {
        Value::Array(items) => items
            .iter()
            .filter_map(Value::as_object)
            .map(scalar_fields_as_text)
            .collect(),
        Value::Object(inner) => inner
            .iter()
            .find(|(name, value)| matches_any_alias(names, name) && value.is_array())
            .map_or_default(|(_, value)| parse_list_of_objects(value, names)),
        _ => Vec::new(),
    }
}

fn scalar_fields_as_text(object: &Map<String, Value>) -> NameValuePairs {
    object
        .iter()
        .filter_map(|(name, value)| Some((name.clone(), json_scalar_to_text(value)?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use serde_json::json;

    #[test]
    fn every_phrase_maps_to_a_known_refusal() {
        let table: PhraseTable = serde_json::from_str(TABLE).unwrap();
        for row in table.rows {
            assert!(
                row.means == "TOKEN_EXPIRED" || Outcome::from_name(&row.means).is_some(),
                "{}",
                row.means
            );
        }
        assert_eq!(classify_refusal("天气很好"), SourceRefusal::InvalidResponse);
    }

    #[test]
    fn a_refusal_or_an_outage_that_mentions_missing_data_is_not_read_as_no_record() {
        for (text, outcome) in [
            ("未查询到维修记录", Outcome::NoRecord),
            // Here, 故障 is a fault of the car.
            ("未查询到故障维修记录", Outcome::NoRecord),
            ("系统故障，暂无数据", Outcome::UpstreamDown),
            ("车主授权待审核，请耐心等待", Outcome::AuthPending),
            ("暂无数据查询权限", Outcome::NotAuthorised),
            ("未查询到授权信息", Outcome::NotAuthorised),
            ("系统升级，暂无数据", Outcome::UpstreamDown),
            ("暂无数据，请稍后重试", Outcome::UpstreamDown),
        ] {
            assert_eq!(
                classify_refusal(text),
                SourceRefusal::Reported(outcome),
                "{text}"
            );
        }
    }

    #[test]
    fn html_and_truncated_json_are_invalid_and_gbk_is_decoded() {
        assert_eq!(
            parse_json("<html>系统维护</html>".as_bytes()),
            Err(SourceRefusal::InvalidResponse)
        );
        assert_eq!(
            parse_json(b"{\"code\":\"0\",\"items\":["),
            Err(SourceRefusal::InvalidResponse)
        );
        assert_eq!(parse_json(b"null"), Err(SourceRefusal::InvalidResponse));
        let gbk = b"{\"status\":\"\xb2\xe9\xd1\xaf\xb3\xc9\xb9\xa6\"}";
        assert_eq!(parse_json(gbk).unwrap()["status"], "查询成功");
    }

    #[test]
    fn record_list_is_found_under_the_field_names_of_older_systems() {
        let row = json!([{"vin": "X"}]);
        for body in [
            json!({"items": row, "total": 1}),
            json!({"rows": row, "totalCount": "1"}),
            json!({"data": row, "count": 1}),
            json!({"data": {"list": row, "total": 1}}),
            json!({"data": {"content": row, "totalElements": 1}}),
            json!({"result": {"records": row, "recordCount": 1}}),
        ] {
            let page = parse_record_page(
                find_field_by_any_name(&body, &ITEMS_FIELDS),
                find_field_by_any_name(&body, &TOTAL_FIELDS),
            )
            .unwrap();
            assert_eq!((page.rows.len(), page.total), (1, Some(1)), "{body}");
        }
        assert_eq!(
            find_field_by_any_name(&json!({"data": {"vin": "X"}}), &ITEMS_FIELDS),
            None
        );
    }

    #[test]
    fn rows_are_parsed_from_flat_nested_and_string_encoded_json() {
        let packed = json!({"basicInfo": "{\"vin\":\"X\"}", "repairprojectlist": "[{\"repairproject\":\"保养\"}]"});
        let nested = json!({"repairBasicinfo": {"vin": "X"}, "repairprojectlist": [{"repairproject": "保养"}]});
        let deeper = json!({"vin": "X", "repairItems": {"items": [{"repairproject": "保养"}], "subtotal": 1}});
        for value in [packed, nested, deeper] {
            let row = parse_repair_row(&value).unwrap();
            assert!(
                row.basic.contains(&("vin".to_owned(), "X".to_owned())),
                "{value}"
            );
            assert_eq!(row.jobs.len(), 1, "{value}");
        }
    }

    proptest! {
        #[test]
        fn parsers_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
            if let Ok(value) = parse_json(&bytes) {
                let _ = (parse_repair_row(&value), parse_record_page(Some(&value), None), require_success_code(&value, "1"));
            }
        }
    }
}
