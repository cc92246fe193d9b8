//! The types of the API contract in the reference: messages with their fields, enums with their values.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use prost_reflect::{EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor};

use super::{Chapter, SidebarSection};
use crate::edge::catalogue::{catalogue, proto_comment};
use crate::edge::descriptors::{collect_nested_message_types, is_required};
use crate::edge::text::escape_html;

/// The description of a message or an enum.
struct TypeDocumentation {
    comment: String,
    /// The rows of its table, as HTML.
    rows: String,
}

/// The types by full name.
type TypesByName = BTreeMap<String, TypeDocumentation>;

/// Returns one chapter for the types of each package, sorted by full name.
pub(super) fn render_type_chapters() -> Vec<Chapter> {
    let mut messages = BTreeMap::new();
    for method in catalogue().public_methods() {
        collect_nested_message_types(&method.input, &mut messages);
        collect_nested_message_types(&method.output, &mut messages);
    }
    messages.retain(|name, _| !name.starts_with("google."));

    let mut entries = TypesByName::new();
    for message in messages.values() {
        document_message_and_its_enums(message, &mut entries);
    }

    let mut pages: BTreeMap<&str, String> = BTreeMap::new();
    for (name, TypeDocumentation { comment, rows }) in &entries {
        // A full name reads `tongguan.registry.v1.Vehicle`.
        let package = name.split('.').nth(1).unwrap_or_default();
        let page = pages.entry(package).or_default();

        // Writing to a String does not fail.
        let _ = write!(
            page,
            "<h3 id='{name}'>{name}</h3><p>{}</p>",
            escape_html(comment)
        );
        if !rows.is_empty() {
            let _ = write!(page, "<table>{rows}</table>");
        }
    }

    let to_chapter = |(package, types)| Chapter {
        part: SidebarSection::Reference,
        slug: format!("{package}-types"),
        title: format!("Types of {package}"),
        html: format!("<h2 id='{package}-types'>Types of {package}</h2>{types}"),
    };
    pages.into_iter().map(to_chapter).collect()
}

/// Returns a type's name as a link to its description.
pub(super) fn render_type_link(name: &str) -> String {
    if name.starts_with("google.") {
        format!("<code>{name}</code>")
    } else {
        format!("<a href='#{name}'><code>{name}</code></a>")
    }
}

/// Adds a message and the enums of its fields.
fn document_message_and_its_enums(message: &MessageDescriptor, entries: &mut TypesByName) {
    if !message.is_map_entry() {
        let entry = TypeDocumentation {
            comment: proto_comment(&message.parent_file(), message.path()),
            rows: message
                .fields()
                .map(|field| render_field_row(&field))
                .collect(),
        };
        entries.insert(message.full_name().to_owned(), entry);
    }

    for field in message.fields() {
        if let Kind::Enum(kind) = field.kind() {
            entries
                .entry(kind.full_name().to_owned())
                .or_insert_with(|| TypeDocumentation {
                    comment: proto_comment(&kind.parent_file(), kind.path()),
                    rows: render_enum_rows(&kind),
                });
        }
    }
}

fn render_field_row(field: &FieldDescriptor) -> String {
    let description = proto_comment(&field.parent_message().parent_file(), field.path());
    let kind = match field.kind() {
        Kind::Message(entry) if field.is_map() => {
            let value = entry.map_entry_value_field();
            format!("map of {}", describe_json_type(&value))
        }
        _ if field.is_list() => format!("list of {}", describe_json_type(field)),
        _ => describe_json_type(field),
    };

    let name = field.json_name();
    let required = if is_required(field) {
        "; required in a request"
    } else {
        ""
    };
    format!(
        "<tr><td><code>{name}</code><td>{kind}{required}<td>{}",
        escape_html(&description)
    )
}

/// Returns the JSON type of a field.
fn describe_json_type(field: &FieldDescriptor) -> String {
    match field.kind() {
        Kind::Message(message) => match message.full_name() {
            "google.protobuf.Timestamp" => "time, such as <code>\"2026-03-02T04:00:00Z\"</code>",
            "google.protobuf.Duration" => "span, such as <code>\"2s\"</code>",
            "google.protobuf.Struct" => "object",
            "google.protobuf.FieldMask" => "field names, separated by commas",
            "google.type.Date" => {
                "date, such as <code>{\"year\": 2026, \"month\": 3, \"day\": 2}</code>"
            }
            name => return render_type_link(name),
        }
        .to_owned(),
        Kind::Enum(values) => render_type_link(values.full_name()),
        Kind::Bool => "true or false".to_owned(),
        Kind::String => "text".to_owned(),
        Kind::Bytes => "bytes, in base64".to_owned(),
        Kind::Double | Kind::Float => "number".to_owned(),
        // proto3 JSON writes 64-bit integers as strings.
        Kind::Int64 | Kind::Uint64 | Kind::Sint64 | Kind::Fixed64 | Kind::Sfixed64 => {
            "whole number, as text".to_owned()
        }
        _ => "whole number".to_owned(),
    }
}

fn render_enum_rows(kind: &EnumDescriptor) -> String {
    let file = kind.parent_file();
    let rows = kind.values().map(|value| {
        let description = escape_html(&proto_comment(&file, value.path()));
        format!("<tr><td><code>{}</code><td>{description}", value.name())
    });
    rows.collect()
}
