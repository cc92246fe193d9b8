//! The API reference for people (HTML) and tools (Markdown): methods with examples, types and errors.

mod markdown;
mod search;
pub(super) mod site;
mod types;

use std::fmt::Write as _;
use std::sync::LazyLock;

use prost_reflect::{Kind, MessageDescriptor};
use tongguan_language::violations::describe_kind;
use tongguan_vocabulary::ViolationKind;

use super::examples::{example_path_value, example_query, example_request, example_response};
use super::guide::guide_sections;
use super::manual::markdown_to_html;
use crate::edge::catalogue::{ApiMethod, catalogue, proto_comment};
use crate::edge::text::escape_html;

const STYLE: &str = include_str!("manual/style.css");
const FIRST_CALL: &str = include_str!("manual/first-call.md");
const INTRODUCTION: &str = include_str!("manual/introduction.md");
const ERRORS_INTRODUCTION: &str = include_str!("manual/errors.md");
const VIOLATIONS_INTRODUCTION: &str = include_str!("manual/violations.md");
const LLMS_INTRODUCTION: &str = include_str!("manual/llms.md");

/// The part of the side bar in which a chapter stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SidebarSection {
    Guide,
    Services,
    Reference,
}

/// One chapter of the reference. Each is a page of the site.
struct Chapter {
    part: SidebarSection,
    /// The last segment of its address; empty for the first page.
    slug: String,
    title: String,
    /// Its content, with links of the form `href='#anchor'`.
    html: String,
}

impl Chapter {
    fn url_path(&self) -> String {
        if self.slug.is_empty() {
            "/docs".to_owned()
        } else {
            format!("/docs/{}", self.slug)
        }
    }
}

/// Returns the chapters in the order of the side bar.
fn chapters() -> &'static [Chapter] {
    static CHAPTERS: LazyLock<Vec<Chapter>> = LazyLock::new(render_chapters);
    &CHAPTERS
}

/// Returns the whole reference as one HTML page.
pub(crate) fn reference_html() -> &'static str {
    static PAGE: LazyLock<String> = LazyLock::new(render_reference);
    &PAGE
}

/// Returns the reference as Markdown.
pub(crate) fn reference_markdown() -> &'static str {
    static TEXT: LazyLock<String> = LazyLock::new(|| markdown::html_to_markdown(reference_html()));
    &TEXT
}

/// Returns an overview for tools (llmstxt.org): a summary, links to the documents, and each method in one line.
pub(crate) fn llms_txt() -> &'static str {
    static INDEX: LazyLock<String> = LazyLock::new(render_llms_txt);
    &INDEX
}

fn render_reference() -> String {
    let mut page = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>\
         <title>Tongguan: methods and errors</title><style>{STYLE}</style><h1>Methods and errors</h1>"
    );
    for chapter in chapters() {
        page.push_str(&chapter.html);
    }
    page + "</html>"
}

fn render_chapters() -> Vec<Chapter> {
    let mut chapters = vec![Chapter {
        part: SidebarSection::Guide,
        slug: String::new(),
        title: "A first call".to_owned(),
        html: markdown_to_html(FIRST_CALL, |_| None) + &markdown_to_html(INTRODUCTION, |_| None),
    }];

    chapters.extend(guide_sections().map(|section| Chapter {
        part: SidebarSection::Guide,
        slug: section.anchor.to_owned(),
        title: section.title.to_owned(),
        html: section.html,
    }));

    for methods in catalogue().public_methods_by_service() {
        let name = &methods[0].service_name;
        let comment = escape_html(&methods[0].service_comment);
        let mut html = format!("<h2 id='{name}'>{name}</h2><p>{comment}</p><nav>");
        for method in &methods {
            // Writing to a String does not fail.
            let _ = write!(html, "<a href='#{name}.{0}'>{0}</a>", method.name);
        }
        html.push_str("</nav>");
        for method in methods {
            write_method_section(&mut html, method);
        }

        chapters.push(Chapter {
            part: SidebarSection::Services,
            slug: name.clone(),
            title: name.clone(),
            html,
        });
    }

    chapters.extend(types::render_type_chapters());
    chapters.push(Chapter {
        part: SidebarSection::Reference,
        slug: "errors".to_owned(),
        title: "Errors".to_owned(),
        html: render_error_reasons(),
    });
    chapters
}

fn render_error_reasons() -> String {
    let mut page = "<h2 id=errors>Errors</h2>".to_owned();
    page.push_str(&markdown_to_html(ERRORS_INTRODUCTION, |_| None));

    page.push_str("<table>");
    for reason in &catalogue().reasons {
        let comment = escape_html(&reason.comment);
        let _ = write!(
            page,
            "<tr id='{0}'><td><code>{0}</code><td>{comment}",
            reason.name
        );
    }
    page + "</table>" + &render_violation_kinds()
}

fn render_violation_kinds() -> String {
    let mut page = "<h3 id=violations>Wrong fields</h3>".to_owned();
    page.push_str(&markdown_to_html(VIOLATIONS_INTRODUCTION, |_| None));

    page.push_str("<table><tr><th>Reason<th>Arguments<th>Meaning");
    for kind in ViolationKind::ALL {
        let (code, arguments) = (kind.code(), kind.argument_names().join(", "));
        let meaning = escape_html(&describe_kind(*kind));
        let _ = write!(
            page,
            "<tr id='violation-{code}'><td><code>{code}</code><td>{arguments}<td>{meaning}"
        );
    }
    page + "</table>"
}

fn render_llms_txt() -> String {
    let mut text = format!("{LLMS_INTRODUCTION}\n");

    for method in catalogue().public_methods() {
        let call = method.bindings.first().map_or_else(
            || "gRPC only".to_owned(),
            |binding| format!("`{} {}`", binding.verb, binding.template),
        );
        let _ = writeln!(
            text,
            "- {}.{}: {call}, scope `{}`. {}",
            method.service_name,
            method.name,
            method.scope,
            method.first_comment_sentence()
        );
    }

    text
}

/// Appends the reference section of one method as HTML: its routes, scope, description, a `curl` example and an example
/// response.
fn write_method_section(page: &mut String, method: &ApiMethod) {
    let id = format!("{}.{}", method.service_name, method.name);
    let _ = write!(page, "<h3 id='{id}'>{}</h3><div class=meta>", method.name);
    for binding in &method.bindings {
        let template = escape_html(&binding.template);
        let _ = write!(page, "<code>{} {template}</code> ", binding.verb);
    }

    let stream = if method.server_streaming {
        ", a stream"
    } else {
        ""
    };
    let _ = write!(
        page,
        "gRPC <code>{}/{}</code> · scope <code>{}</code>{stream}</div><p>{}</p>",
        method.service,
        method.name,
        method.scope,
        escape_html(&method.comment)
    );
    let _ = write!(
        page,
        "<p class=meta>{}</p>",
        escape_html(&method.usage.description)
    );

    match method.bindings.first() {
        Some(binding) => {
            let _ = write!(
                page,
                "<pre>{}</pre>",
                escape_html(&example_curl_command(method))
            );
            if !binding.has_body {
                let mut rows = String::new();
                write_query_parameter_rows(&mut rows, &method.input, "", &binding.template);
                if !rows.is_empty() {
                    let _ = write!(page, "<p class=meta>In the query:</p><table>{rows}</table>");
                }
            }
        }
        None if method.client_streaming => page.push_str(
            "<p class=meta>A stream from the client: gRPC only, unless a REST path is named above.</p>",
        ),
        None => page.push_str("<p class=meta>gRPC only, unless a REST path is named above.</p>"),
    }

    let _ = write!(
        page,
        "<p class=meta>Takes {}, answers {}, such as:</p><pre>{}</pre>",
        types::render_type_link(method.input.full_name()),
        types::render_type_link(method.output.full_name()),
        escape_html(&example_response(&method.output))
    );
}

/// Writes a table row for each query parameter: every request field that is not in the path.
fn write_query_parameter_rows(
    rows: &mut String,
    message: &MessageDescriptor,
    field_prefix: &str,
    path_template: &str,
) {
    for field in message.fields() {
        if path_template.contains(&format!("{{{field_prefix}{}}}", field.name())) {
            continue;
        }

        let name = format!("{field_prefix}{}", field.json_name());
        let names = match field.kind() {
            // A date is three parameters. The row below supplies the first and the last `code` tag.
            Kind::Message(date) if date.full_name() == "google.type.Date" => {
                format!("{name}.year</code> <code>{name}.month</code> <code>{name}.day")
            }
            Kind::Message(inner) if !inner.full_name().starts_with("google.") => {
                write_query_parameter_rows(rows, &inner, &format!("{name}."), path_template);
                continue;
            }
            _ => name,
        };

        let description = proto_comment(&message.parent_file(), field.path());
        // Writing to a String does not fail.
        let _ = write!(
            rows,
            "<tr><td><code>{names}</code><td>{}",
            escape_html(&description)
        );
    }
}

/// Returns a command to copy; the user sets `$TONGGUAN` and `$TOKEN`.
fn example_curl_command(method: &ApiMethod) -> String {
    let Some(binding) = method.bindings.first() else {
        return String::new();
    };

    let mut path = String::new();
    let mut rest = binding.template.as_str();
    while let Some((before, after)) = rest.split_once('{') {
        let (name, after) = after.split_once('}').unwrap_or((after, ""));
        path.push_str(before);
        path.push_str(example_path_value(name));
        rest = after;
    }
    path.push_str(rest);

    let verb = if binding.verb == "GET" {
        String::new()
    } else {
        format!(" -X {}", binding.verb)
    };
    let token = if method.scope == "public" {
        ""
    } else {
        " -H \"authorization: Bearer $TOKEN\""
    };
    let body = if binding.has_body {
        format!(" -d '{}'", example_request(&method.input))
    } else {
        path.push_str(&example_query(&method.input));
        String::new()
    };

    // `-N` turns off buffering, so that messages of a stream appear at once.
    let no_buffer = if method.server_streaming { "N" } else { "" };
    format!("curl -s{no_buffer}{verb}{token} \"$TONGGUAN{path}\"{body}")
}
