//! Describes this process to those who read its telemetry.

use opentelemetry::KeyValue;
use opentelemetry_sdk::Resource;
use percent_encoding::percent_decode_str;

use crate::{Config, Error};

const NAMESPACE: &str = "tongguan";

/// The process in its traces and logs. `service.name` is the role, unless the operator chose a name.
pub(crate) fn describe_process(config: &Config, role: &str) -> Result<Resource, Error> {
    let instance = if config.instance.is_empty() {
        // In containers, the processes of all replicas have the same id.
        let host = std::fs::read_to_string("/proc/sys/kernel/hostname")
            .ok()
            .or_else(|| std::env::var_os("COMPUTERNAME")?.into_string().ok())
            .unwrap_or_default();
        format!("{}:{}", host.trim(), std::process::id())
    } else {
        config.instance.clone()
    };
    let name = if config.service_name.is_empty() {
        role
    } else {
        &config.service_name
    };

    // A later attribute replaces an earlier one of the same key.
    Ok(Resource::builder_empty()
        .with_attributes([
            KeyValue::new("service.namespace", NAMESPACE),
            KeyValue::new("service.version", env!("CARGO_PKG_VERSION")),
        ])
        .with_attributes(parse_attributes(&config.resource_attributes)?)
        .with_service_name(name.to_owned())
        .with_attributes([
            KeyValue::new("service.instance.id", instance),
            KeyValue::new("tongguan.role", role.to_owned()),
        ])
        .build())
}

/// The same process in its metrics. Dashboards and alerts tell the roles apart by name and namespace, so these are fixed.
pub(crate) fn for_metrics(process: &Resource, role: &str) -> Resource {
    Resource::builder_empty()
        .with_attributes(
            process
                .iter()
                // Prometheus refuses a whole page for one label that begins with a digit.
                .filter(|(key, _)| {
                    key.as_str()
                        .starts_with(|first: char| first.is_ascii_alphabetic())
                })
                .map(|(key, value)| KeyValue::new(key.clone(), value.clone())),
        )
        .with_service_name(role.to_owned())
        .with_attribute(KeyValue::new("service.namespace", NAMESPACE))
        .build()
}

/// Parses attributes as `OTEL_RESOURCE_ATTRIBUTES` has them.
pub(crate) fn parse_attributes(text: &str) -> Result<Vec<KeyValue>, Error> {
    let decode = |text: &str| {
        percent_decode_str(text.trim())
            .decode_utf8_lossy()
            .into_owned()
    };

    text.split(',')
        .filter(|pair| !pair.trim().is_empty())
        .map(|pair| match pair.split_once('=') {
            Some((key, value)) if !key.trim().is_empty() => {
                Ok(KeyValue::new(decode(key), decode(value)))
            }
            _ => Err(Error::ResourceAttributes),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use opentelemetry::Key;

    use super::*;

    #[test]
    fn telemetry_tells_replicas_with_the_same_process_id_apart_by_host_name() {
        let instance_id = |instance: &str| {
            let config = Config {
                instance: instance.to_owned(),
                ..Config::default()
            };
            let key = Key::from_static_str("service.instance.id");
            let instance = describe_process(&config, "registry").unwrap().get(&key);
            instance.unwrap().to_string()
        };
        let process = std::process::id().to_string();
        let instance = instance_id("");
        let (host, last) = instance.rsplit_once(':').unwrap();
        assert_eq!(last, process);
        assert_eq!(host.is_empty(), !cfg!(target_os = "linux"));
        assert_eq!(instance_id("registry-0"), "registry-0");
    }
}
