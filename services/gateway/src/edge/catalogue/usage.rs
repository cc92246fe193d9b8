//! What the options of a method say about its use: time limit, repetition, and who should call it.

use prost_reflect::MethodDescriptor;

use crate::edge::descriptors::custom_option_text;

pub(crate) struct MethodUsage {
    /// True if an `Idempotency-Key` counts only together with the request.
    pub(crate) key_includes_request: bool,
    /// Caller and task, such as "Exporters: submit cars"; empty for most methods.
    pub(crate) recommended_for: String,
    /// The sentences for the reference.
    pub(crate) description: String,
}

impl MethodUsage {
    pub(super) fn of(method: &MethodDescriptor) -> Self {
        let recommended_for = read_option(method, "recommended_for");

        let mut sentences = vec![format!(
            "Time limit: {} s.",
            tongguan_rpc::method_timeout(method).as_secs()
        )];
        if tongguan_rpc::has_side_effects(method) {
            sentences.push(describe_repetition(method));
        }
        if !recommended_for.is_empty() {
            sentences.push(format!("Recommended. {recommended_for}."));
        }
        if let Some(preferred) = find_preferred_method(method) {
            sentences.push(format!(
                "{} with {} instead.",
                read_option(&preferred, "recommended_for"),
                preferred.name()
            ));
        }

        Self {
            key_includes_request: method
                .parent_pool()
                .get_extension_by_name("tongguan.common.v1.key_includes_request")
                .is_some_and(|option| method.options().has_extension(&option)),
            recommended_for,
            description: sentences.join(" "),
        }
    }
}

fn read_option(method: &MethodDescriptor, name: &str) -> String {
    custom_option_text(method.parent_pool(), &method.options(), name)
}

fn takes_request_id(method: &MethodDescriptor) -> bool {
    method.input().get_field_by_name("request_id").is_some()
}

fn describe_repetition(method: &MethodDescriptor) -> String {
    match read_option(method, "when_repeated").as_str() {
        "" if takes_request_id(method) => {
            "A second call with the same request id has no further effect.".to_owned()
        }
        "" => "It needs no request id: sending it twice in a row does no harm.".to_owned(),
        effect => format!("If sent again: {effect}"),
    }
}

fn find_preferred_method(method: &MethodDescriptor) -> Option<MethodDescriptor> {
    let name = Some(read_option(method, "prefer")).filter(|name| !name.is_empty())?;
    method
        .parent_pool()
        .services()
        .find_map(|service| service.methods().find(|other| other.name() == name))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn list_methods() -> Vec<MethodDescriptor> {
        tongguan_api::descriptors()
            .services()
            .filter(|service| service.package_name().starts_with("tongguan."))
            .flat_map(|service| service.methods().collect::<Vec<_>>())
            .collect()
    }

    #[test]
    fn every_write_takes_a_request_id_or_is_harmless_or_says_why_not() {
        for method in list_methods() {
            let is_harmless = method.options().has_field_by_name("idempotency_level");
            let has_reason = !read_option(&method, "when_repeated").is_empty();

            assert_ne!(
                takes_request_id(&method) || is_harmless,
                has_reason,
                "{}",
                method.name()
            );
        }
    }

    #[test]
    fn each_task_has_one_recommended_method_to_which_the_others_lead() {
        let mut tasks = BTreeSet::new();
        for method in list_methods() {
            let task = read_option(&method, "recommended_for");

            assert!(task.is_empty() || tasks.insert(task), "{}", method.name());
            if !read_option(&method, "prefer").is_empty() {
                assert_ne!(
                    read_option(&find_preferred_method(&method).unwrap(), "recommended_for"),
                    ""
                );
            }
        }
        assert!(tasks.contains("Exporters: issue an invoice"));
    }

    #[test]
    fn no_time_limit_exceeds_the_longest_and_uploads_have_that() {
        for method in list_methods() {
            let limit = tongguan_rpc::method_timeout(&method);

            assert!(limit <= tongguan_rpc::MAX_TIMEOUT, "{}", method.name());
            assert!(
                !method.is_client_streaming() || limit == tongguan_rpc::MAX_TIMEOUT,
                "{}",
                method.name()
            );
        }
    }
}
