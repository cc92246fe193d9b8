//! Converts XML to the values of JSON, so that one reader serves both.
//!
//! Attributes and child elements become members, and a repeated element becomes an array. The parser loads nothing from outside
//! the file, and a file that declares entities is refused.

use std::collections::HashMap;

use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesRef, BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use serde_json::map::Entry;
use serde_json::{Map, Value};
use tongguan_language::{Language, text};

use crate::error::ListError;
use crate::formats::flatten::{OWN_TEXT, PAIR_NAMES, UNIT_NAMES, append_unit, is_among};
use crate::formats::json;
use crate::formats::markup::{is_text_tag, markup_to_text};
use crate::limits::MAX_ROWS;

/// Maximum number of elements inside each other.
const MAX_DEPTH: usize = 60;
/// Names of elements that do not say what they hold.
const GENERIC_NAMES: [&str; 11] = [
    "param",
    "parameter",
    "field",
    "column",
    "attribute",
    "attr",
    "property",
    "spec",
    "item",
    "value",
    "entry",
];

/// A parsed file.
pub(crate) struct XmlDocument {
    /// The name of the root element.
    pub(crate) root: String,
    pub(crate) content: Value,
}

/// An element whose end has not been read yet.
#[derive(Default)]
struct OpenElement {
    name: String,
    members: Map<String, Value>,
    text: String,
    /// Position of its content in the file.
    content_start: usize,
    has_text_tags: bool,
    has_other_children: bool,
}

/// About how many bytes [`parse_xml`] takes. An element has children if its end follows another tag.
pub(crate) fn estimate_memory(xml: &str) -> usize {
    let (mut containers, mut members) = (0, 0);
    let mut follows_tag = false;

    for piece in xml.split('<') {
        let (tag, text) = piece.split_once('>').unwrap_or_default();
        if tag.starts_with('/') {
            containers += usize::from(follows_tag);
        } else {
            let attributes = tag.matches('=').count();
            members += 1 + attributes;
            containers += attributes.min(1);
        }
        follows_tag = (tag.starts_with('/') || tag.ends_with('/')) && text.trim().is_empty();
    }
    json::estimate_memory(
        containers,
        members.saturating_sub(containers),
        xml.len() / 2,
    )
}

/// Parses a file. Several documents one after the other, as saved pages are, become an array.
pub(crate) fn parse_xml(xml: &str, language: Language) -> Result<XmlDocument, ListError> {
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    // Feeds often have a bare & in a link.
    reader.config_mut().allow_dangling_amp = true;

    let refuse = |offset: u64, cause: String| {
        let before = xml.bytes().take(offset as usize);
        ListError::Xml {
            language,
            line: before.filter(|byte| *byte == b'\n').count() as u64 + 1,
            cause,
        }
    };

    let mut current = OpenElement::default();
    let mut parents = Vec::new();
    loop {
        let event_start = reader.buffer_position() as usize;
        let event = reader
            .read_event()
            .map_err(|error| refuse(reader.error_position(), error.to_string()))?;

        match event {
            Event::Start(_) if parents.len() == MAX_DEPTH => {
                let cause = text!(language, "lists-xml-too-deep", depth = MAX_DEPTH);
                return Err(refuse(reader.buffer_position(), cause));
            }
            Event::Start(start) => {
                let child = OpenElement::new(&start, reader.buffer_position() as usize);
                parents.push(std::mem::replace(&mut current, child));
            }
            Event::End(_) => {
                let mut child = std::mem::replace(&mut current, parents.pop().unwrap_or_default());
                child.join_formatted_text(
                    xml.get(child.content_start..event_start)
                        .unwrap_or_default(),
                );
                current.add_child(child)?;
            }
            Event::Text(text) => current.text.push_str(&text.xml10_content()),
            Event::CData(text) => current.text.push_str(&text.xml10_content()),
            Event::GeneralRef(reference) => current.text.push_str(&resolve_reference(&reference)),
            Event::DocType(definition) if definition.contains("<!ENTITY") => {
                let cause = text!(language, "lists-xml-entities").to_owned();
                return Err(refuse(reader.buffer_position(), cause));
            }
            Event::Eof if parents.is_empty() => break,
            Event::Eof => {
                let name: String = current.name.chars().take(40).collect();
                let cause = text!(language, "lists-xml-cut-off", name = name);
                return Err(refuse(reader.buffer_position(), cause));
            }
            _ => {}
        }
    }

    let mut members = current.members;
    let root = members.keys().next().cloned().ok_or(ListError::Empty)?;
    let mut content = if members.len() == 1 {
        members.remove(&root).unwrap_or_default()
    } else {
        members.into()
    };

    let mut shape = Shape::default();
    shape.learn(&content);
    shape.apply(&mut content);
    Ok(XmlDocument { root, content })
}

/// False for an element that holds only empty elements.
pub(crate) fn has_text(element: &Value) -> bool {
    match element {
        Value::Null => false,
        Value::Array(items) => items.iter().any(has_text),
        Value::Object(members) => members.values().any(has_text),
        _ => true,
    }
}

/// The character for `&amp;` or `&#1078;`. Another name, such as HTML's `&laquo;` in a description, stays as it is written.
pub(super) fn resolve_reference(reference: &BytesRef) -> String {
    let name: &str = reference;
    match (reference.resolve_char_ref(), resolve_xml_entity(name)) {
        (Ok(Some(character)), _) => character.to_string(),
        (_, Some(text)) => text.to_owned(),
        _ if name == "nbsp" => " ".to_owned(),
        _ => format!("&{name};"),
    }
}

impl OpenElement {
    /// Begins an element with its attributes, except those of XML itself.
    fn new(start: &BytesStart, content_start: usize) -> Self {
        let mut members = Map::new();
        for attribute in start.attributes().with_checks(false).flatten() {
            let name = attribute.key.into_inner();
            if name.starts_with("xml") || name.starts_with("xsi:") {
                continue;
            }

            let value = attribute
                .normalized_value(XmlVersion::Implicit1_0)
                .unwrap_or_else(|_| attribute.value.clone());
            let name = attribute.key.local_name().into_inner();
            members.insert(name.to_owned(), value.trim().into());
        }

        Self {
            name: start.local_name().into_inner().to_owned(),
            members,
            content_start,
            ..Self::default()
        }
    }

    /// Makes one text of a content such as `is <b>not</b> stolen`, whose words would otherwise be torn apart.
    fn join_formatted_text(&mut self, content: &str) {
        if self.has_text_tags && !self.has_other_children && !self.text.trim().is_empty() {
            self.members.retain(|name, _| !is_text_tag(name));
            self.text =
                markup_to_text(&content.replace("<![CDATA[", "").replace("]]>", "")).into_owned();
        }
    }

    fn add_child(&mut self, child: Self) -> Result<(), ListError> {
        let is_formatting = is_text_tag(&child.name);
        self.has_text_tags |= is_formatting;
        self.has_other_children |= !is_formatting;

        let (name, value) = child.into_member();

        match self.members.entry(name) {
            Entry::Vacant(entry) => {
                entry.insert(value);
            }
            Entry::Occupied(mut entry) => match entry.get_mut() {
                Value::Array(items) if items.len() as u64 == MAX_ROWS => {
                    return Err(ListError::Long);
                }
                Value::Array(items) => items.push(value),
                first => *first = Value::Array(vec![first.take(), value]),
            },
        }
        Ok(())
    }

    /// The name and the value of a finished element. `<param name="Пробег" unit="км">9</param>` is `"Пробег": "9 км"`.
    fn into_member(mut self) -> (String, Value) {
        let text = self.text.trim();
        if text.is_empty() {
            let has_members = !self.members.is_empty();
            return (self.name, has_members.then_some(self.members).into());
        }

        if is_among(&GENERIC_NAMES, &self.name)
            && let Some(Value::String(name)) = PAIR_NAMES
                .iter()
                .find_map(|key| self.members.shift_remove(*key))
        {
            self.name = name;
        }
        let text = append_unit(text.to_owned(), &self.members);
        self.members.retain(|name, _| !is_among(&UNIT_NAMES, name));

        if self.members.is_empty() {
            return (self.name, text.into());
        }
        self.members.insert(OWN_TEXT.to_owned(), text.into());
        (self.name, self.members.into())
    }
}

/// Which elements are repeated anywhere in a file. XML does not show that a dealer's only car is a list of one.
#[derive(Default)]
struct Shape {
    is_repeated: bool,
    children: HashMap<String, Shape>,
}

impl Shape {
    fn learn(&mut self, value: &Value) {
        match value {
            Value::Array(items) => {
                self.is_repeated = true;
                for item in items {
                    self.learn(item);
                }
            }
            Value::Object(members) => {
                for (name, member) in members {
                    if member.is_array() || member.is_object() {
                        self.children.entry(name.clone()).or_default().learn(member);
                    }
                }
            }
            _ => {}
        }
    }

    /// Makes an array of each single element that is repeated elsewhere.
    fn apply(&self, value: &mut Value) {
        if self.is_repeated && value.is_object() {
            *value = Value::Array(vec![value.take()]);
        }

        let items = match value {
            Value::Array(items) => items.as_mut_slice(),
            value => std::slice::from_mut(value),
        };
        for (name, member) in items.iter_mut().filter_map(Value::as_object_mut).flatten() {
            if let Some(shape) = self.children.get(name) {
                shape.apply(member);
            }
        }
    }
}
