//! Reads the descriptors of the API: the messages within a message, and our options.

use std::collections::BTreeMap;

use prost_reflect::{
    DescriptorPool, DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, Value,
};

/// True for the types that protobuf itself defines, such as timestamps.
pub(crate) fn is_well_known_protobuf_type(message: &MessageDescriptor) -> bool {
    message.full_name().starts_with("google.protobuf.")
}

/// Adds a message and all messages within it, by full name.
pub(crate) fn collect_nested_message_types(
    message: &MessageDescriptor,
    messages: &mut BTreeMap<String, MessageDescriptor>,
) {
    if is_well_known_protobuf_type(message) || messages.contains_key(message.full_name()) {
        return;
    }

    messages.insert(message.full_name().to_owned(), message.clone());
    for field in message.fields() {
        if let Kind::Message(inner) = field.kind() {
            collect_nested_message_types(&inner, messages);
        }
    }
}

/// Returns one of our options as text; empty if it is not set.
pub(crate) fn custom_option_text(
    pool: &DescriptorPool,
    options: &DynamicMessage,
    name: &str,
) -> String {
    let extension = pool.get_extension_by_name(&format!("tongguan.common.v1.{name}"));
    let value = extension.map(|extension| options.get_extension(&extension).into_owned());
    match value {
        Some(Value::String(text)) => text,
        _ => String::new(),
    }
}

/// True if `google.api.field_behavior` marks a field as required in requests.
pub(crate) fn is_required(field: &FieldDescriptor) -> bool {
    const REQUIRED: Value = Value::EnumNumber(2);

    let pool = field.parent_pool();
    pool.get_extension_by_name("google.api.field_behavior")
        .is_some_and(|option| {
            let options = field.options();
            let behaviours = options.get_extension(&option);
            behaviours
                .as_list()
                .is_some_and(|behaviours| behaviours.contains(&REQUIRED))
        })
}
