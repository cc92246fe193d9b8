//! The defaults as the lowest configuration layer.

use config::{ConfigError, Map, Source, Value};
use serde_json::Value as Json;

/// The default settings as JSON. `Config::try_from` gives the same layer, but it builds the whole tree again for each key, and
/// every command would wait for that.
#[derive(Debug, Clone)]
pub(super) struct Defaults(pub(super) Json);

impl Source for Defaults {
    fn clone_into_box(&self) -> Box<dyn Source + Send + Sync> {
        Box::new(self.clone())
    }

    fn collect(&self) -> Result<Map<String, Value>, ConfigError> {
        convert_value(&self.0).map_or_else(|| Ok(Map::new()), Value::into_table)
    }
}

/// `None` for an empty list or table, which states nothing.
fn convert_value(json: &Json) -> Option<Value> {
    match json {
        Json::Null => Some(Value::default()),
        Json::Bool(flag) => Some(Value::from(*flag)),
        Json::String(text) => Some(Value::from(text.as_str())),
        Json::Number(number) => number
            .as_u64()
            .map(Value::from)
            .or_else(|| number.as_i64().map(Value::from))
            .or_else(|| number.as_f64().map(Value::from)),
        Json::Array(items) => {
            let list: Vec<Value> = items.iter().filter_map(convert_value).collect();
            (!list.is_empty()).then(|| list.into())
        }
        Json::Object(fields) => {
            let table: Map<String, Value> = fields
                .iter()
                .filter_map(|(key, field)| Some((key.clone(), convert_value(field)?)))
                .collect();
            (!table.is_empty()).then(|| table.into())
        }
    }
}

#[cfg(test)]
mod tests {
    use config::Config;
    use serde_json::json;

    use super::*;

    #[test]
    fn layer_equals_the_one_that_the_library_builds() {
        let defaults = json!({
            "server": { "listen": "127.0.0.1:7070", "tls": null, "strict": true },
            "limits": { "bytes": u64::MAX, "offset": -8, "share": 1.0 },
            "issuers": [{ "name": "own", "tenants": [] }],
            "empty": { "list": [], "table": {} },
        });
        let expected = Config::try_from(&defaults).unwrap().collect().unwrap();

        assert_eq!(Defaults(defaults).collect().unwrap(), expected);
    }
}
