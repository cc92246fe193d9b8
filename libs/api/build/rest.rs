//! Implements the traits of `src/rest.rs` for the request of each method with a `google.api.http` option.

use std::error::Error;
use std::fmt::{self, Write as _};

use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor, MethodDescriptor};

const VERBS: [&str; 5] = ["get", "put", "post", "delete", "patch"];

pub(crate) fn generate(pool: &DescriptorPool) -> Result<String, Box<dyn Error>> {
    let http = pool
        .get_extension_by_name("google.api.http")
        .ok_or("no http option")?;

    let mut code = String::new();
    for service in crate::tongguan_services(pool) {
        for method in service.methods() {
            if let Some(rule) = method.options().get_extension(&http).as_message() {
                write_route(&mut code, &method, rule)?;
            }
        }
    }
    Ok(code)
}

fn write_route(code: &mut String, method: &MethodDescriptor, rule: &DynamicMessage) -> fmt::Result {
    let Some(verb) = VERBS.into_iter().find(|verb| rule.has_field_by_name(verb)) else {
        return Ok(());
    };
    let request = rust_type(&method.input());
    let has_body = rule.has_field_by_name("body");
    let timeout_seconds = method
        .parent_pool()
        .get_extension_by_name("tongguan.common.v1.timeout_seconds")
        .and_then(|option| method.options().get_extension(&option).as_u32())
        .unwrap_or(0);

    writeln!(
        code,
        "impl RestRequest for {request} {{
            type Response = {response};
            const VERB: Method = Method::{verb};
            const PATHS: &[&str] = &{paths:?};
            const HAS_BODY: bool = {has_body};
            const TIMEOUT: std::time::Duration = timeout_from_option({timeout_seconds});
        }}",
        response = rust_type(&method.output()),
        verb = verb.to_uppercase(),
        paths = list_paths(rule, verb),
    )?;

    if method.is_server_streaming() {
        return writeln!(code, "impl StreamingRequest for {request} {{}}");
    }
    writeln!(code, "impl UnaryRequest for {request} {{}}")?;
    if has_body && method.input().get_field_by_name("request_id").is_some() {
        writeln!(code, "impl IdempotentRequest for {request} {{}}")?;
    }
    if method.input().get_field_by_name("page_token").is_some() {
        write_paging(code, method)?;
    }
    Ok(())
}

/// The items of a page are the first repeated field of the response (AIP-158).
fn write_paging(code: &mut String, method: &MethodDescriptor) -> fmt::Result {
    let Some(items) = method
        .output()
        .fields()
        .find(prost_reflect::FieldDescriptor::is_list)
    else {
        return Ok(());
    };
    let Some(item) = items.kind().as_message().map(rust_type) else {
        return Ok(());
    };

    writeln!(
        code,
        "impl PagedRequest for {request} {{
            type Item = {item};
            fn set_page_token(&mut self, token: String) {{ self.page_token = token; }}
            fn split_page(page: Self::Response) -> (Vec<{item}>, String) {{ (page.{items}, page.next_page_token) }}
        }}",
        request = rust_type(&method.input()),
        items = items.name(),
    )
}

/// The paths of a rule and of its additional bindings for one verb.
fn list_paths(rule: &DynamicMessage, verb: &str) -> Vec<String> {
    let bindings = rule.get_field_by_name("additional_bindings");
    let additional_rules = bindings
        .iter()
        .filter_map(|bindings| bindings.as_list())
        .flatten()
        .filter_map(prost_reflect::Value::as_message);

    std::iter::once(rule)
        .chain(additional_rules)
        .filter(|rule| rule.has_field_by_name(verb))
        .filter_map(|rule| Some(rule.get_field_by_name(verb)?.as_str()?.to_owned()))
        .collect()
}

fn rust_type(message: &MessageDescriptor) -> String {
    format!("crate::{}", message.full_name().replace('.', "::"))
}
