//! The environment as a configuration layer: `TONGGUAN_<SECTION>__<KEY>`, with types taken from the defaults.

use std::collections::HashMap;

use config::{ConfigError, Map, Source, Value, ValueKind};
use serde_json::Value as Json;
use tongguan_telemetry::StandardSetting;

const PREFIX: &str = "TONGGUAN_";

/// Configuration variables as values of dotted keys. The `config` crate's own environment source would guess types (`007` becomes
/// 7). It would also read every variable with the prefix, including those of the test command.
#[derive(Debug, Clone)]
pub(super) struct Environment(Map<String, Value>);

impl Environment {
    /// Converts the variables `TONGGUAN_<SECTION>__<KEY>` to dotted keys. A value is read as a list if the key's default is
    /// one.
    pub(super) fn new(
        variables: &HashMap<String, String>,
        defaults: &Json,
    ) -> Result<Self, ConfigError> {
        let mut values = Map::new();
        for (name, text) in variables {
            let Some(path) = name.strip_prefix(PREFIX).filter(|path| path.contains("__")) else {
                continue;
            };
            let path: Vec<String> = path.split("__").map(str::to_ascii_lowercase).collect();

            let kind = match path.iter().try_fold(defaults, |value, key| value.get(key)) {
                Some(Json::Array(_)) => ValueKind::Array(parse_list(name, text)?),
                // `config` converts all other values when it reads them, or refuses them with this variable's name.
                _ => ValueKind::String(text.clone()),
            };
            values.insert(path.join("."), Value::new(Some(name), kind));
        }
        Ok(Self(values))
    }

    /// The settings that OpenTelemetry's standard variables give.
    pub(super) fn of_telemetry(settings: Vec<StandardSetting>) -> Self {
        let values = settings.into_iter().map(|setting| {
            let value = Value::new(Some(&setting.variable.to_owned()), setting.value);
            (format!("telemetry.{}", setting.key), value)
        });
        Self(values.collect())
    }
}

/// Parses a list: items separated by commas, or JSON for lists of tables.
fn parse_list(name: &String, text: &str) -> Result<Vec<Value>, ConfigError> {
    if text.trim_start().starts_with('[') {
        return serde_json::from_str(text)
            .map_err(|error| ConfigError::Message(format!("{name} is not a JSON list: {error}")));
    }

    let items = text
        .split(',')
        .map(str::trim)
        .filter(|item| !item.is_empty())
        .map(|item| Value::new(Some(name), ValueKind::String(item.to_owned())));
    Ok(items.collect())
}

impl Source for Environment {
    fn clone_into_box(&self) -> Box<dyn Source + Send + Sync> {
        Box::new(self.clone())
    }

    fn collect(&self) -> Result<Map<String, Value>, ConfigError> {
        Ok(self.0.clone())
    }
}
