//! OpenTelemetry's standard variables, as defaults for the section `[telemetry]`.
//!
//! A platform often sets them for all its programs. So a value that cannot be used is reported and ignored, and never stops
//! the start.

use crate::config::NO_EXPORT;
use crate::resource::parse_attributes;
use crate::sampler::TraceSampler;

const ENDPOINT: &str = "OTEL_EXPORTER_OTLP_ENDPOINT";
const SERVICE_NAME: &str = "OTEL_SERVICE_NAME";
const ATTRIBUTES: &str = "OTEL_RESOURCE_ATTRIBUTES";
const SAMPLER: &str = "OTEL_TRACES_SAMPLER";
const SAMPLER_ARGUMENT: &str = "OTEL_TRACES_SAMPLER_ARG";

/// The variables of one signal, and its key in `[telemetry]`.
struct Signal {
    key: &'static str,
    exporter: &'static str,
    endpoint: &'static str,
    protocol: &'static str,
}

const SIGNALS: [Signal; 3] = [
    Signal {
        key: "traces_endpoint",
        exporter: "OTEL_TRACES_EXPORTER",
        endpoint: "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
        protocol: "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL",
    },
    Signal {
        key: "metrics_endpoint",
        exporter: "OTEL_METRICS_EXPORTER",
        endpoint: "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT",
        protocol: "OTEL_EXPORTER_OTLP_METRICS_PROTOCOL",
    },
    Signal {
        key: "logs_endpoint",
        exporter: "OTEL_LOGS_EXPORTER",
        endpoint: "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT",
        protocol: "OTEL_EXPORTER_OTLP_LOGS_PROTOCOL",
    },
];

/// A setting that a standard variable gives.
#[derive(Debug)]
pub struct StandardSetting {
    /// The key in `[telemetry]`.
    pub key: &'static str,
    /// The value, as text.
    pub value: String,
    /// The name of the variable.
    pub variable: &'static str,
}

/// The values of the standard variables of a process.
#[derive(Debug, Default)]
pub struct StandardVariables {
    /// The settings; a later one replaces an earlier one of the same key.
    pub settings: Vec<StandardSetting>,
    /// Why variables are ignored.
    pub warnings: Vec<String>,
}

impl StandardVariables {
    /// Reads the variables for all keys of `[telemetry]` that the operator has not set.
    pub fn read<'a>(
        variable: impl Fn(&str) -> Option<&'a str>,
        is_set: impl Fn(&str) -> bool,
    ) -> Self {
        let variable = |name: &str| {
            variable(name)
                .map(str::trim)
                .filter(|value| !value.is_empty())
        };
        let is_disabled =
            variable("OTEL_SDK_DISABLED").is_some_and(|value| value.eq_ignore_ascii_case("true"));

        let mut read = Self::default();
        let endpoint_in = |name| variable(name).filter(|_| !is_set("endpoint") && !is_disabled);
        let protocol = variable("OTEL_EXPORTER_OTLP_PROTOCOL");
        if let Some(endpoint) = endpoint_in(ENDPOINT) {
            read.add_endpoint("endpoint", endpoint, ENDPOINT, protocol);
        }
        for signal in SIGNALS {
            if variable(signal.exporter)
                .is_some_and(|exporter| exporter.eq_ignore_ascii_case(NO_EXPORT))
            {
                read.add(signal.key, NO_EXPORT, signal.exporter);
            } else if let Some(endpoint) = endpoint_in(signal.endpoint) {
                read.add_endpoint(
                    signal.key,
                    endpoint,
                    signal.endpoint,
                    variable(signal.protocol).or(protocol),
                );
            }
        }
        if let Some(attributes) = variable(ATTRIBUTES).filter(|_| !is_set("resource_attributes")) {
            read.add_attributes(attributes);
        }
        if let Some(name) = variable(SERVICE_NAME) {
            read.add("service_name", name, SERVICE_NAME);
        }
        if let Some(sampler) = variable(SAMPLER).filter(|_| !is_set("sample") && !is_set("sampler"))
        {
            read.add_sampler(sampler, variable(SAMPLER_ARGUMENT));
        }

        read.settings.retain(|setting| !is_set(setting.key));
        read
    }

    fn add_endpoint(
        &mut self,
        key: &'static str,
        endpoint: &str,
        variable: &'static str,
        protocol: Option<&str>,
    ) {
        if protocol.is_some_and(|protocol| !protocol.eq_ignore_ascii_case("grpc")) {
            self.ignore(variable, "OTEL_EXPORTER_OTLP_PROTOCOL is not grpc; set telemetry.endpoint to the collector's gRPC port, usually 4317");
        } else if endpoint
            .parse::<http::Uri>()
            .is_ok_and(|uri| uri.host().is_some())
        {
            self.add(key, endpoint, variable);
        } else {
            self.ignore(
                variable,
                "it is not an address such as http://collector:4317",
            );
        }
    }

    fn add_attributes(&mut self, text: &str) {
        let Ok(attributes) = parse_attributes(text) else {
            return self.ignore(ATTRIBUTES, "it is not written as key=value,key=value");
        };

        self.add("resource_attributes", text, ATTRIBUTES);
        for attribute in attributes {
            match attribute.key.as_str() {
                "service.name" => self.add("service_name", &attribute.value.as_str(), ATTRIBUTES),
                "service.instance.id" => {
                    self.add("instance", &attribute.value.as_str(), ATTRIBUTES);
                }
                _ => {}
            }
        }
    }

    fn add_sampler(&mut self, name: &str, argument: Option<&str>) {
        if TraceSampler::new(name, 1.0).is_err() {
            return self.ignore(
                SAMPLER,
                "it is not always_on, always_off or traceidratio, with or without parentbased_",
            );
        }

        self.add("sampler", name, SAMPLER);
        match argument {
            None => self.add("sample", "1", SAMPLER),
            Some(share)
                if share
                    .parse()
                    .is_ok_and(|share| TraceSampler::new(name, share).is_ok()) =>
            {
                self.add("sample", share, SAMPLER_ARGUMENT);
            }
            Some(_) => self.ignore(SAMPLER_ARGUMENT, "it is not a number between 0 and 1"),
        }
    }

    fn add(&mut self, key: &'static str, value: &str, variable: &'static str) {
        self.settings.push(StandardSetting {
            key,
            value: value.to_owned(),
            variable,
        });
    }

    fn ignore(&mut self, variable: &str, reason: &str) {
        self.warnings
            .push(format!("{variable} is ignored, because {reason}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Config;

    #[test]
    fn each_signal_has_its_own_collector_or_none() {
        let variable = |name: &str| match name {
            ENDPOINT => Some("http://all:4317"),
            "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT" => Some("http://traces:4317"),
            "OTEL_LOGS_EXPORTER" => Some("none"),
            _ => None,
        };

        let settings = StandardVariables::read(variable, |_| false).settings;
        let value_of = |key| {
            settings
                .iter()
                .find(|setting| setting.key == key)
                .map_or("", |setting| setting.value.as_str())
        };
        let config = Config {
            endpoint: value_of("endpoint").to_owned(),
            ..Config::default()
        };

        assert_eq!(
            SIGNALS.map(|signal| config.choose_collector(value_of(signal.key))),
            [Some("http://traces:4317"), Some("http://all:4317"), None]
        );
    }
}
