//! Generates `docs/reference/methods.md` from the protos, and from the guide that `/docs` shows.

use prost_reflect::{Kind, MessageDescriptor};

use super::guide::{GUIDE, list_recommended_methods};
use crate::edge::descriptors::{custom_option_text, is_required};
use crate::events::domain::event_kinds_with_descriptions;

const INTRODUCTION: &str = "# Methods, repeated writes and events

This page is generated from the files in [proto](../../proto/tongguan), whose comments describe each method and field, and from the
guide that a running suite shows at `/docs`. [The API](api.md) has the limits that all methods share, and
[Generate stubs](../guides/stubs.md) makes a client in your language.
";

/// The sections of the guide that the page repeats.
const ANCHORS: [&str; 5] = [
    "recommended",
    "repeating",
    "conventions",
    "events",
    "webhooks",
];

fn render_page() -> String {
    let mut page = INTRODUCTION.to_owned();
    for anchor in ANCHORS {
        let (title, text) = GUIDE
            .split("\n## ")
            .find_map(|section| section.split_once(&format!(" {{#{anchor}}}")))
            .unwrap();

        let text = remove_links(text.trim())
            .replace(
                "<!-- insert: recommended -->",
                &render_recommended_methods(),
            )
            .replace("<!-- insert: event-kinds -->", &render_event_kinds());
        page.extend(["\n## ", title, "\n\n", &text, "\n"]);

        if anchor == "repeating" {
            page.extend(["\n", &render_writes_without_key(), "\n"]);
        }
    }
    page
}

/// Keeps only the labels of links, because they lead to pages of a running server.
fn remove_links(mut markdown: &str) -> String {
    let mut text = String::new();
    while let Some((before, after)) = markdown.split_once("](") {
        let (before_label, label) = before.rsplit_once('[').unwrap();
        text.extend([before_label, label]);
        markdown = after.split_once(')').unwrap().1;
    }
    text + markdown
}

fn render_recommended_methods() -> String {
    let rows = list_recommended_methods().into_iter().map(|method| {
        let task = &method.usage.recommended_for;
        let mut fields = describe_required_fields(&method.input);
        if fields.is_empty() {
            fields.push_str("none, but see the comments of the request");
        }
        format!(
            "\n| {task} | `{}.{}` | {fields} |",
            method.service_name, method.name
        )
    });
    format!(
        "| task | method | required fields |\n|---|---|---|{}",
        rows.collect::<String>()
    )
}

/// Lists the required fields of a message, each with its own in brackets.
fn describe_required_fields(message: &MessageDescriptor) -> String {
    let fields: Vec<String> = message
        .fields()
        .filter(is_required)
        .map(|field| match field.kind() {
            Kind::Message(inner) if inner.fields().any(|inner| is_required(&inner)) => {
                format!("`{}` ({})", field.name(), describe_required_fields(&inner))
            }
            _ => format!("`{}`", field.name()),
        })
        .collect();
    fields.join(", ")
}

fn render_writes_without_key() -> String {
    let pool = tongguan_api::descriptors();
    let methods = pool
        .services()
        .flat_map(|service| service.methods().collect::<Vec<_>>());
    let rows = methods.filter_map(|method| {
        let effect = custom_option_text(method.parent_pool(), &method.options(), "when_repeated");
        (!effect.is_empty()).then(|| format!("\n| `{}` | {effect} |", method.name()))
    });
    format!(
        "Of the writes without a `request_id`, these say what a second call does. The others do no harm if you \
         send them twice in a row.\n\n| method | if sent again |\n|---|---|{}",
        rows.collect::<String>()
    )
}

fn render_event_kinds() -> String {
    let rows = event_kinds_with_descriptions()
        .map(|(kind, meaning)| format!("\n| `{kind}` | {meaning} |"));
    format!("| kind | meaning |\n|---|---|{}", rows.collect::<String>())
}

#[test]
fn generated_page_of_methods_is_current() {
    expect_test::expect_file!["../../../../docs/reference/methods.md"].assert_eq(&render_page());
}
