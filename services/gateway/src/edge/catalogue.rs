//! The API contract, read once from the descriptors: methods, their REST rules, comments and error reasons.

mod usage;

use std::collections::HashMap;
use std::sync::LazyLock;

use prost_reflect::{
    DynamicMessage, FieldDescriptor, FileDescriptor, Kind, MessageDescriptor, MethodDescriptor,
    Value,
};

use super::descriptors::custom_option_text;
use super::privacy::identifies_vehicle_or_person;

/// The fact schema, one fact per line: name, type, meaning, words. A test of the whole suite compares it with the rules.
pub(crate) const FACTS: &str = include_str!("catalogue/facts.txt");

/// The API contract.
#[derive(Default)]
pub(crate) struct ApiCatalogue {
    /// All methods of the suite, by service and in the order of the proto files.
    pub(crate) methods: Vec<ApiMethod>,
    /// Every error reason with its cause and cure.
    pub(crate) reasons: Vec<DocumentedErrorReason>,
    /// Index of each method by its gRPC path.
    by_path: HashMap<String, usize>,
}

/// One RPC.
pub(crate) struct ApiMethod {
    /// Full name of the service, such as `tongguan.registry.v1.VehicleRegistry`.
    pub(crate) service: String,
    /// The comment above the service.
    pub(crate) service_comment: String,
    /// Short name of the service, such as `VehicleRegistry`.
    pub(crate) service_name: String,
    /// Name of the method, such as `GetVehicle`.
    pub(crate) name: String,
    /// The comment above the method.
    pub(crate) comment: String,
    /// The required scope, or "public".
    pub(crate) scope: String,
    /// REST bindings; empty for a method that only gRPC serves.
    pub(crate) bindings: Vec<HttpBinding>,
    /// True if the response is a stream.
    pub(crate) server_streaming: bool,
    /// True if the request is a stream.
    pub(crate) client_streaming: bool,
    /// True if the method changes nothing.
    pub(crate) read_only: bool,
    /// True if the request or the response identifies a vehicle or a person.
    pub(crate) identifies_subject: bool,
    /// True if the request has a `request_id`, which an `Idempotency-Key` fills.
    pub(crate) idempotent: bool,
    pub(crate) usage: usage::MethodUsage,
    pub(crate) input: MessageDescriptor,
    pub(crate) output: MessageDescriptor,
}

/// One `google.api.http` binding.
pub(crate) struct HttpBinding {
    /// HTTP method: `GET`, `POST`, `PATCH`, `PUT` or `DELETE`.
    pub(crate) verb: String,
    /// Path template, such as `/v1/vehicles/{vin}:deregister`.
    pub(crate) template: String,
    /// True if the body holds the request message.
    pub(crate) has_body: bool,
    segments: Vec<PathSegment>,
    action: Option<String>,
}

enum PathSegment {
    Literal(String),
    /// Any text, which fills this field.
    Variable(String),
}

/// One reason of the public error catalogue.
pub(crate) struct DocumentedErrorReason {
    /// Name, such as `VIN_TAKEN`.
    pub(crate) name: String,
    /// Its comment: cause, then cure.
    pub(crate) comment: String,
}

/// Returns the API contract. It is empty if the descriptors cannot be read, which a test excludes.
pub(crate) fn catalogue() -> &'static ApiCatalogue {
    static CATALOGUE: LazyLock<ApiCatalogue> =
        LazyLock::new(|| build_catalogue_from_descriptors().unwrap_or_default());
    &CATALOGUE
}

fn build_catalogue_from_descriptors() -> Option<ApiCatalogue> {
    let pool = tongguan_api::descriptors();
    let methods: Vec<ApiMethod> = pool
        .services()
        .filter(|service| service.package_name().starts_with("tongguan."))
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .map(|method| describe_method(&method))
        .collect();
    let by_path = methods
        .iter()
        .enumerate()
        .map(|(index, method)| (format!("/{}/{}", method.service, method.name), index))
        .collect();

    let reasons = pool
        .get_enum_by_name("tongguan.common.v1.ErrorReason")?
        .values()
        .filter(|value| value.number() != 0)
        .map(|value| DocumentedErrorReason {
            name: value.name().trim_start_matches("ERROR_REASON_").to_owned(),
            comment: proto_comment(&value.parent_enum().parent_file(), value.path()),
        })
        .collect();

    Some(ApiCatalogue {
        methods,
        reasons,
        by_path,
    })
}

/// Collects what the gateway needs to know about an RPC from its protobuf descriptor and options.
pub(crate) fn describe_method(method: &MethodDescriptor) -> ApiMethod {
    let pool = method.parent_pool();
    let options = method.options();
    let service = method.parent_service();
    let http = pool.get_extension_by_name("google.api.http");
    let bindings = match http.map(|http| options.get_extension(&http).into_owned()) {
        Some(Value::Message(rule)) => parse_http_bindings(&rule),
        _ => Vec::new(),
    };

    ApiMethod {
        service: service.full_name().to_owned(),
        service_comment: proto_comment(&service.parent_file(), service.path()),
        service_name: service.name().to_owned(),
        name: method.name().to_owned(),
        comment: proto_comment(&service.parent_file(), method.path()),
        scope: custom_option_text(pool, &options, "scope"),
        bindings,
        server_streaming: method.is_server_streaming(),
        client_streaming: method.is_client_streaming(),
        identifies_subject: identifies_vehicle_or_person(&method.input())
            || identifies_vehicle_or_person(&method.output()),
        read_only: !tongguan_rpc::has_side_effects(method),
        idempotent: method.input().get_field_by_name("request_id").is_some(),
        usage: usage::MethodUsage::of(method),
        input: method.input(),
        output: method.output(),
    }
}

/// Returns the REST bindings of a `google.api.http` option: the primary one, then the additional ones.
fn parse_http_bindings(http_rule: &DynamicMessage) -> Vec<HttpBinding> {
    let has_body = http_rule
        .get_field_by_name("body")
        .is_some_and(|field| field.as_str().is_some_and(|name| !name.is_empty()));
    let verbs = ["get", "put", "post", "delete", "patch"];
    let primary = verbs.into_iter().find_map(|verb| {
        let field = http_rule.get_field_by_name(verb)?;
        let template = field.as_str().filter(|template| !template.is_empty())?;
        Some(HttpBinding::new(verb, template, has_body))
    });

    let additional = match http_rule
        .get_field_by_name("additional_bindings")
        .as_deref()
    {
        Some(Value::List(bindings)) => bindings
            .iter()
            .filter_map(Value::as_message)
            .flat_map(parse_http_bindings)
            .collect(),
        _ => Vec::new(),
    };

    primary.into_iter().chain(additional).collect()
}

/// Returns the comment above the element at this path of the proto file, as one line.
pub(crate) fn proto_comment(file: &FileDescriptor, path: &[i32]) -> String {
    let info = file.file_descriptor_proto().source_code_info.as_ref();
    let location =
        info.and_then(|info| info.location.iter().find(|location| location.path == path));
    let text = location
        .and_then(|location| location.leading_comments.clone())
        .unwrap_or_default();
    text.lines()
        .map(str::trim)
        .collect::<Vec<_>>()
        .join(" ")
        .trim()
        .to_owned()
}

impl ApiMethod {
    /// Returns the binding for a REST call.
    pub(crate) fn find_rest_binding(&self, verb: &str, path: &str) -> Option<&HttpBinding> {
        self.bindings
            .iter()
            .find(|binding| binding.verb == verb && binding.matches_path(path))
    }

    /// Returns the first sentence of the comment.
    pub(crate) fn first_comment_sentence(&self) -> &str {
        self.comment
            .split_inclusive(". ")
            .next()
            .unwrap_or_default()
            .trim()
    }

    /// Returns the maximum size in bytes of one request message: the most for bulk methods, less for requests with lists or
    /// bytes, and the least for all others.
    pub(crate) fn max_request_bytes(&self) -> u64 {
        const BULK_PREFIXES: [&str; 9] = [
            "Batch",
            "Start",
            "AddTo",
            "Import",
            "Simulate",
            "Stream",
            "Evaluate",
            "VerifyManifest",
            "ReplayDecision",
        ];

        const MAX_BULK_BYTES: u64 = 8 * 1024 * 1024;
        const MAX_BYTES_WITH_LISTS: u64 = 256 * 1024;
        /// JSON may write a Cyrillic letter of two bytes as six.
        const MAX_ENCODED_SHEET_BYTES: u64 = 3 * tongguan_lists::MAX_COST_SHEET_BYTES as u64;
        const MAX_PLAIN_BYTES: u64 = 64 * 1024;

        // A rule pack, the rules of one market, is a large document.
        let sends_pack = self.name.ends_with("Pack");
        if self.client_streaming
            || sends_pack
            || BULK_PREFIXES.iter().any(|word| self.name.starts_with(word))
        {
            // Bulk methods. Each service has its own, smaller limits.
            return MAX_BULK_BYTES;
        }

        let can_be_long = |field: &FieldDescriptor| field.is_list() || field.kind() == Kind::Bytes;
        if self.input.get_field_by_name("costs").is_some() {
            MAX_BYTES_WITH_LISTS + MAX_ENCODED_SHEET_BYTES
        } else if self.input.fields().any(|field| can_be_long(&field)) {
            MAX_BYTES_WITH_LISTS
        } else {
            MAX_PLAIN_BYTES
        }
    }
}

impl HttpBinding {
    fn new(verb: &str, template: &str, has_body: bool) -> Self {
        let (path, action) = split_off_custom_verb(template);
        let parse_segment = |text: &str| {
            let variable = text
                .strip_prefix('{')
                .and_then(|rest| rest.strip_suffix('}'));
            match variable {
                Some(field) => PathSegment::Variable(field.to_owned()),
                None => PathSegment::Literal(text.to_owned()),
            }
        };

        Self {
            verb: verb.to_ascii_uppercase(),
            template: template.to_owned(),
            has_body,
            segments: path.split('/').skip(1).map(parse_segment).collect(),
            action: action.map(str::to_owned),
        }
    }

    /// True if the template fits the path. The HTTP method is not compared.
    pub(crate) fn matches_path(&self, path: &str) -> bool {
        let (path, action) = split_off_custom_verb(path);
        let mut parts = path.split('/').skip(1);
        let segments_match = self
            .segments
            .iter()
            .all(|segment| match (segment, parts.next()) {
                (PathSegment::Literal(text), Some(part)) => text == part,
                (PathSegment::Variable(_), Some(part)) => !part.is_empty(),
                (_, None) => false,
            });
        segments_match && parts.next().is_none() && self.action.as_deref() == action
    }

    /// Returns the fields that a fitting path fills, with their values.
    pub(crate) fn path_variables<'a>(
        &'a self,
        path: &'a str,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        let (resource_path, _action) = split_off_custom_verb(path);
        let parts = resource_path.split('/').skip(1);
        self.segments
            .iter()
            .zip(parts)
            .filter_map(|(segment, part)| match segment {
                PathSegment::Variable(field) => Some((field.as_str(), part)),
                PathSegment::Literal(_) => None,
            })
    }
}

/// Splits `/v1/vehicles/{vin}:lift` at the colon of its last segment.
fn split_off_custom_verb(path: &str) -> (&str, Option<&str>) {
    match path.rsplit_once(':') {
        // A colon in an earlier segment, or inside a variable, starts no action.
        Some((resource, action)) if !action.contains(['/', '}']) => (resource, Some(action)),
        _ => (path, None),
    }
}

impl ApiCatalogue {
    /// The methods that users can call. Only the services of an installation have a scope `peer`.
    pub(crate) fn public_methods(&self) -> impl Iterator<Item = &ApiMethod> {
        self.methods
            .iter()
            .filter(|method| method.scope.rsplit('.').next() != Some("peer"))
    }

    /// The public methods of each service: the recommended ones by user and task, and then the others.
    pub(crate) fn public_methods_by_service(&self) -> Vec<Vec<&ApiMethod>> {
        let methods: Vec<&ApiMethod> = self.public_methods().collect();
        let mut services: Vec<Vec<&ApiMethod>> = methods
            .chunk_by(|method, next| method.service == next.service)
            .map(<[_]>::to_vec)
            .collect();

        for methods in &mut services {
            methods.sort_by_key(|method| {
                let task = &method.usage.recommended_for;
                (task.is_empty(), task)
            });
        }
        services
    }

    /// Returns the method for a gRPC path, such as `/tongguan.registry.v1.VehicleRegistry/GetVehicle`.
    pub(crate) fn find_grpc_method(&self, path: &str) -> Option<&ApiMethod> {
        self.methods.get(*self.by_path.get(path)?)
    }

    /// Returns the method for a REST call.
    pub(crate) fn find_rest_method(&self, verb: &str, path: &str) -> Option<&ApiMethod> {
        self.methods
            .iter()
            .find(|method| method.find_rest_binding(verb, path).is_some())
    }

    /// Returns the HTTP methods that a path accepts.
    pub(crate) fn allowed_http_methods(&self, path: &str) -> Vec<&str> {
        self.methods
            .iter()
            .flat_map(|method| &method.bindings)
            .filter(|binding| binding.matches_path(path))
            .map(|binding| binding.verb.as_str())
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rest_method_is_found_by_http_method_path_and_custom_verb() {
        for (verb, path, name) in [
            ("GET", "/v1/vehicles/LSV", Some("GetVehicle")),
            (
                "POST",
                "/v1/vehicles/LSV:deregister",
                Some("DeregisterVehicle"),
            ),
            ("GET", "/v1/readiness/LSV", Some("CheckReadiness")),
            ("GET", "/v1/vehicles/", None),
            ("PUT", "/v1/vehicles", None),
            ("GET", "", None),
        ] {
            let resolved = catalogue().find_rest_method(verb, path);
            assert_eq!(resolved.map(|method| method.name.as_str()), name, "{path}");
        }
        assert_eq!(
            catalogue().allowed_http_methods("/v1/vehicles"),
            ["POST", "GET"]
        );
    }

    #[test]
    fn every_method_and_error_reason_is_documented() {
        assert!(catalogue().methods.len() > 80);
        for method in &catalogue().methods {
            let is_documented = !method.comment.is_empty() && !method.scope.is_empty();
            assert!(is_documented, "{}.{}", method.service, method.name);
        }
        for reason in &catalogue().reasons {
            let (name, comment) = (&reason.name, &reason.comment);
            assert!(comment.contains("Cure:"), "{name} has no cure");
        }
    }
}
