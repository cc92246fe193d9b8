//! Configuration in three layers: defaults in code, a TOML file, the environment; later layers win.
//!
//! Every key belongs to a section, so the variable for `registry.database.url` is `TONGGUAN_REGISTRY__DATABASE__URL`. Variables
//! without `__` are not configuration. Lists in variables are separated by commas, or written as JSON: `[{"name": …}]`. An
//! unknown key is an error in every layer, so that a typing mistake does not silently leave the default in force. No other code
//! of the product reads the environment. OpenTelemetry's standard variables count where no file or variable of ours sets the key.

mod defaults;
mod environment;
mod printed;

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use config::{Config, File, FileFormat, Value};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tongguan_telemetry::StandardVariables;

/// The file that is read by default, if it exists.
pub const FILE: &str = "tongguan.toml";

/// A configuration that cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("configuration: {0}")]
pub struct ConfigError(String);

impl From<config::ConfigError> for ConfigError {
    fn from(error: config::ConfigError) -> Self {
        Self(printed::describe_error(&error))
    }
}

/// The sources of a configuration.
#[derive(Debug, Clone, Default)]
pub struct Layers {
    file: Option<File<config::FileSourceFile, FileFormat>>,
    text: Option<String>,
    environment: HashMap<String, String>,
}

impl Layers {
    /// Uses only the defaults.
    pub fn defaults() -> Self {
        Self::default()
    }

    /// The layers of this process: `file`, or [`FILE`] in the working directory if it exists, and the environment.
    pub fn of_process(file: Option<&Path>) -> Self {
        let (path, required) = match file {
            Some(file) => (file.to_path_buf(), true),
            None => (PathBuf::from(FILE), false),
        };
        Self {
            file: Some(File::from(path).format(FileFormat::Toml).required(required)),
            text: None,
            environment: std::env::vars_os()
                .filter_map(|(key, value)| {
                    Some((key.into_string().ok()?, value.into_string().ok()?))
                })
                .collect(),
        }
    }

    /// Adds the text of a TOML file.
    #[must_use]
    pub fn with_text(mut self, toml: &str) -> Self {
        self.text = Some(toml.to_owned());
        self
    }

    /// Adds a variable, as if it came from the environment.
    #[must_use]
    pub fn with_variable(mut self, key: &str, value: &str) -> Self {
        self.environment.insert(key.to_owned(), value.to_owned());
        self
    }

    /// Reads all layers into `T`; errors name the key and its layer.
    pub fn load<T>(&self) -> Result<Loaded<T>, ConfigError>
    where
        T: Default + Serialize + DeserializeOwned,
    {
        self.load_over(to_json(&T::default())?)
    }

    /// Like [`Self::load`], and reads the section `name` as `S` too. `T` need not know its keys.
    pub(crate) fn load_with_section<T, S>(&self, name: &str) -> Result<(Loaded<T>, S), ConfigError>
    where
        T: Default + Serialize + DeserializeOwned,
        S: Default + Serialize + DeserializeOwned,
    {
        let mut default_json = to_json(&T::default())?;
        default_json[name] = to_json(&S::default())?;
        let loaded = self.load_over::<T>(default_json)?;

        // The section keeps its name, so that an error has the whole path of its key.
        let mut sections = loaded.origins.clone().into_table()?;
        sections.retain(|key, _| key == name);
        let mut parsed: HashMap<String, S> = Value::from(sections).try_deserialize()?;
        let section = parsed.remove(name).unwrap_or_default();
        Ok((loaded, section))
    }

    fn load_over<T: DeserializeOwned>(
        &self,
        default_json: serde_json::Value,
    ) -> Result<Loaded<T>, ConfigError> {
        let environment = environment::Environment::new(&self.environment, &default_json)?;

        let mut builder = Config::builder();
        if let Some(file) = &self.file {
            builder = builder.add_source(file.clone());
        }
        if let Some(text) = &self.text {
            builder = builder.add_source(File::from_str(text, FileFormat::Toml));
        }
        let stated = builder.add_source(environment).build()?;

        let standard = if default_json.get("telemetry").is_some() {
            StandardVariables::read(
                |name| self.environment.get(name).map(String::as_str),
                |key| stated.get::<Value>(&format!("telemetry.{key}")).is_ok(),
            )
        } else {
            StandardVariables::default()
        };

        let merged = Config::builder()
            .add_source(defaults::Defaults(default_json))
            .add_source(environment::Environment::of_telemetry(standard.settings))
            .add_source(stated)
            .build()?;
        let origins = merged.cache.clone();
        let mut warnings = standard.warnings;
        warnings.extend(printed::warn_of_escaped_paths("", &origins));
        Ok(Loaded {
            settings: merged.try_deserialize()?,
            warnings,
            origins,
        })
    }
}

fn to_json(settings: &impl Serialize) -> Result<serde_json::Value, config::ConfigError> {
    serde_json::to_value(settings).map_err(|error| config::ConfigError::Foreign(Box::new(error)))
}

/// A configuration with the origin of each value.
#[derive(Debug)]
pub struct Loaded<T> {
    /// The effective settings.
    pub settings: T,
    /// Why variables of the environment are ignored, and which values look mistyped.
    pub warnings: Vec<String>,
    origins: Value,
}

impl<T: Serialize> Loaded<T> {
    /// The effective configuration as TOML, with one `key = value  # origin` per line and secrets redacted.
    pub fn printed(&self) -> Result<String, ConfigError> {
        let effective = Config::try_from(&self.settings)?;
        Ok(printed::format_config_with_origins(
            &effective.cache,
            &self.origins,
        ))
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
    #[serde(default, deny_unknown_fields)]
    struct Settings {
        registry: Registry,
    }

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(default, deny_unknown_fields)]
    struct Registry {
        url: String,
        retries: u32,
        share: f64,
        strict: bool,
        markets: Vec<String>,
        bodies: Vec<String>,
        signing_key: String,
        peer: Option<String>,
        issuers: Vec<Issuer>,
    }

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Issuer {
        name: String,
        tenants: Vec<String>,
    }

    impl Default for Registry {
        fn default() -> Self {
            Self {
                url: "sqlite://data/registry.db".to_owned(),
                retries: 3,
                share: 0.5,
                strict: false,
                markets: vec!["KE".to_owned()],
                bodies: Vec::new(),
                signing_key: String::new(),
                peer: None,
                issuers: Vec::new(),
            }
        }
    }

    fn load(layers: Layers) -> Loaded<Settings> {
        layers.load().unwrap()
    }

    fn refusal(layers: Layers) -> String {
        layers.load::<Settings>().unwrap_err().to_string()
    }

    #[test]
    fn windows_path_in_double_quotes_gets_advice() {
        let load = |path: &str| {
            let toml = format!("[registry]\nurl = {path}");
            Layers::defaults().with_text(&toml).load::<Settings>()
        };

        let escaped = load(r#""C:\backup""#).unwrap().warnings;
        let invalid = load(r#""D:\备份""#).unwrap_err().to_string();

        assert!(escaped[0].contains("registry.url"), "{escaped:?}");
        assert!(invalid.contains("single ones"), "{invalid}");
        assert_eq!(load(r"'C:\backup'").unwrap().warnings, [""; 0]);
    }

    #[test]
    fn configuration_loads_from_defaults_alone() {
        assert_eq!(load(Layers::defaults()).settings, Settings::default());
    }

    #[test]
    fn environment_wins_over_the_file_and_the_file_over_the_default() {
        let layers = Layers::defaults()
            .with_text("[registry]\nretries = 5\nshare = 0.25\nmarkets = [\"AE\"]")
            .with_variable("TONGGUAN_REGISTRY__RETRIES", "7")
            .with_variable("TONGGUAN_REGISTRY__STRICT", "true")
            .with_variable("TONGGUAN_REGISTRY__PEER", "http://peer:7070")
            .with_variable("TONGGUAN_REGISTRY__SIGNING_KEY", "007")
            .with_variable("TONGGUAN_TEST_POSTGRES", "not configuration")
            .with_variable("PATH", "/usr/bin");

        let registry = load(layers).settings.registry;
        assert_eq!(
            (registry.retries, registry.share, registry.strict),
            (7, 0.25, true)
        );
        assert_eq!(registry.markets, ["AE"]);
        assert_eq!(registry.peer.as_deref(), Some("http://peer:7070"));
        assert_eq!(registry.signing_key, "007", "text stays text");
    }

    #[test]
    fn list_in_the_environment_is_separated_by_commas() {
        let layers = Layers::defaults()
            .with_variable("TONGGUAN_REGISTRY__MARKETS", "KE, AE,")
            .with_variable("TONGGUAN_REGISTRY__BODIES", "one");
        let registry = load(layers).settings.registry;
        assert_eq!(registry.markets, ["KE", "AE"]);
        assert_eq!(registry.bodies, ["one"], "its default is empty");
    }

    #[test]
    fn list_of_tables_in_the_environment_is_json() {
        let layers = |text| Layers::defaults().with_variable("TONGGUAN_REGISTRY__ISSUERS", text);
        let issuer = Issuer {
            name: "https://id.example.cn".to_owned(),
            tenants: vec!["acme".to_owned()],
        };
        let text = r#" [{"name": "https://id.example.cn", "tenants": ["acme"]}]"#;
        assert_eq!(load(layers(text)).settings.registry.issuers, [issuer]);
        let refused = refusal(layers("[{name: acme}]"));
        assert!(refused.contains("TONGGUAN_REGISTRY__ISSUERS"), "{refused}");
    }

    #[test]
    fn unknown_key_is_refused_by_name_in_every_layer() {
        let file = Layers::defaults().with_text("[registry]\nretires = 5");
        let section = Layers::defaults().with_text("[registrie]\nretries = 5");
        let variable = Layers::defaults().with_variable("TONGGUAN_REGISTRY__RETIRES", "5");
        for message in [refusal(file), refusal(variable)] {
            assert!(message.contains("retires"), "{message}");
            assert!(message.contains("retries"), "{message}");
        }
        assert!(refusal(section).contains("registrie"));
    }

    #[test]
    fn value_of_the_wrong_kind_names_its_key_and_its_origin() {
        let layers = Layers::defaults().with_variable("TONGGUAN_REGISTRY__RETRIES", "many");
        let message = refusal(layers);
        assert!(message.contains("retries"), "{message}");
        assert!(message.contains("TONGGUAN_REGISTRY__RETRIES"), "{message}");
    }

    #[test]
    fn secrets_are_never_printed() {
        let url = "postgres://registry:hunter2@db:5432/registry?sslmode=require";
        let layers = Layers::defaults()
            .with_variable("TONGGUAN_REGISTRY__URL", url)
            .with_variable("TONGGUAN_REGISTRY__SIGNING_KEY", "MHcCAQEE");
        let printed = load(layers).printed().unwrap();
        for secret in ["hunter2", "MHcCAQEE"] {
            assert!(!printed.contains(secret), "{printed}");
        }
        for shown in [
            "postgres://registry:[redacted]@db:5432/registry?sslmode=require",
            "# TONGGUAN_REGISTRY__URL",
            "registry.retries = 3",
        ] {
            assert!(printed.contains(shown), "{printed}");
        }
    }

    #[test]
    fn printed_configuration_can_be_loaded_again() {
        let url = "sqlite://da\"ta\\x\n.db";
        let loaded = load(Layers::defaults().with_variable("TONGGUAN_REGISTRY__URL", url));
        let again = load(Layers::defaults().with_text(&loaded.printed().unwrap()));
        assert_eq!(again.settings, loaded.settings);
    }

    #[test]
    fn explicitly_named_config_file_must_exist() {
        let layers = Layers::of_process(Some(Path::new("/nowhere/tongguan.toml")));
        assert!(layers.load::<Settings>().is_err());
    }
}
