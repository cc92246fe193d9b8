//! OFD (GB/T 33190-2016): a ZIP archive of XML files. Checks the package, and reads the text of its pages.

use std::collections::BTreeMap;
use std::io::{self, Cursor, Read as _};

use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use tongguan_text::{Charset, decode};
use zip::ZipArchive;

use super::{FileFault, FileRefusal};

const ROOT: &str = "OFD.xml";
const MAX_ENTRIES: usize = 5_000;
/// Most bytes of all entries together. They are counted, and not held in memory.
const MAX_UNPACKED_BYTES: u64 = 256 * 1024 * 1024;
/// Most bytes of XML that are read for the list of pages, or for one page with its templates.
const MAX_XML_BYTES: u64 = 4 * 1024 * 1024;
/// Texts whose baselines are closer stand in one line.
const LINE_TOLERANCE_MM: f32 = 1.5;

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

/// Checks that a ZIP archive is an OFD with a page, and that all its entries unpack within the limits.
pub(super) fn check_package(bytes: &[u8]) -> Result<(), FileRefusal> {
    let mut archive = ZipArchive::new(Cursor::new(bytes))
        .map_err(|error| format!("the ZIP archive is damaged: {error}"))?;
    if archive.index_for_name(ROOT).is_none() {
        return Err(FileFault::UnknownType
            .because("it is a ZIP archive or an office document, and not an OFD"));
    }
    if archive.len() > MAX_ENTRIES {
        return Err(
            FileFault::TooComplex.because(format!("the OFD has more than {MAX_ENTRIES} parts"))
        );
    }

    let mut remaining = MAX_UNPACKED_BYTES;
    for index in 0..archive.len() {
        let length = archive
            .by_index(index)
            .map_err(io::Error::from)
            .and_then(|entry| io::copy(&mut entry.take(remaining + 1), &mut io::sink()))
            .map_err(|error| format!("a part of the OFD is damaged: {error}"))?;
        remaining = remaining.checked_sub(length).ok_or_else(|| {
            FileFault::TooComplex.because(format!(
                "the OFD unpacks to more than {MAX_UNPACKED_BYTES} bytes"
            ))
        })?;
    }

    OfdDocument::open(bytes)
        .map(drop)
        .ok_or_else(|| "the OFD names no page".into())
}

/// The pages of an OFD.
pub struct OfdDocument<'a> {
    archive: Archive<'a>,
    pages: Vec<PageLocation>,
    /// For each document of the package, the paths of its templates by their ID. They hold the labels of a form.
    templates: Vec<BTreeMap<String, String>>,
}

struct PageLocation {
    document: usize,
    path: String,
}

/// A piece of text, with its distances from the page's left and upper edge in millimetres.
struct PlacedText {
    x: f32,
    y: f32,
    text: String,
}

impl<'a> OfdDocument<'a> {
    /// `None` if the file is damaged, or has no page.
    pub fn open(bytes: &'a [u8]) -> Option<Self> {
        let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
        let mut budget = MAX_XML_BYTES;

        let mut roots = Vec::new();
        visit_elements(
            &read_entry(&mut archive, ROOT, &mut budget)?,
            |element, text| {
                if element.local_name().as_ref() == "DocRoot" {
                    roots.extend(resolve_path(ROOT, text));
                }
            },
        )?;

        let mut pages = Vec::new();
        let mut templates = Vec::new();
        for (document, root) in roots.iter().enumerate() {
            let mut paths_by_id = BTreeMap::new();
            visit_elements(
                &read_entry(&mut archive, root, &mut budget)?,
                |element, _| {
                    let path = resolve_path(root, &attribute(element, "BaseLoc"));
                    match (element.local_name().as_ref(), path) {
                        ("Page", Some(path)) if pages.len() < MAX_ENTRIES => {
                            pages.push(PageLocation { document, path });
                        }
                        ("TemplatePage", Some(path)) => {
                            paths_by_id.insert(attribute(element, "ID"), path);
                        }
                        _ => {}
                    }
                },
            )?;
            templates.push(paths_by_id);
        }
        (!pages.is_empty()).then_some(Self {
            archive,
            pages,
            templates,
        })
    }

    /// The number of pages.
    pub fn page_count(&self) -> usize {
        self.pages.len()
    }

    /// The text of a page, counted from 0, line by line. Pictures and seals are left out. `None` if it cannot be read.
    pub fn read_page(&mut self, index: usize) -> Option<String> {
        let page = self.pages.get(index)?;
        let mut budget = MAX_XML_BYTES;
        let mut texts = Vec::new();

        let content = read_entry(&mut self.archive, &page.path, &mut budget)?;
        for id in collect_texts(&content, &mut texts)? {
            if let Some(path) = self.templates[page.document].get(&id) {
                collect_texts(
                    &read_entry(&mut self.archive, path, &mut budget)?,
                    &mut texts,
                )?;
            }
        }
        Some(join_into_lines(texts))
    }
}

/// Reads an entry, and takes its packed or unpacked size from `budget`, whichever is larger.
fn read_entry(archive: &mut Archive, path: &str, budget: &mut u64) -> Option<String> {
    const MIN_COST: u64 = 1024;

    let entry = archive.by_name(path).ok()?;
    let packed_size = entry.compressed_size();
    let mut bytes = Vec::new();
    entry.take(*budget + 1).read_to_end(&mut bytes).ok()?;
    *budget = budget.checked_sub((bytes.len() as u64).max(packed_size).max(MIN_COST))?;

    Some(decode(&bytes, Charset::FromChina).text.into_owned())
}

/// The name of the entry that `location` means in the file `referrer`; `None` if it is empty or too long.
fn resolve_path(referrer: &str, location: &str) -> Option<String> {
    const MAX_PATH_BYTES: usize = 255;

    let location = location.trim();
    if location.is_empty() || location.len() > MAX_PATH_BYTES {
        return None;
    }

    let mut parts = Vec::new();
    if !location.starts_with('/') {
        parts.extend(referrer.split('/'));
        parts.pop();
    }
    for part in location.split(['/', '\\']) {
        match part {
            "" | "." => {}
            ".." => {
                parts.pop();
            }
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

/// Passes each element to `visit`, with the text before its first child. `None` if the XML is damaged.
fn visit_elements(xml: &str, mut visit: impl FnMut(&BytesStart, &str)) -> Option<()> {
    let mut reader = Reader::from_str(xml);
    let mut current = None;
    let mut text = String::new();
    loop {
        match reader.read_event().ok()? {
            Event::Text(piece) => text.push_str(&piece.xml10_content()),
            Event::CData(piece) => text.push_str(&piece.xml10_content()),
            Event::GeneralRef(name) => {
                text.push_str(&unescape(&format!("&{};", &*name)).unwrap_or_default());
            }
            event => {
                if let Some(element) = current.take() {
                    visit(&element, &text);
                }
                text.clear();
                match event {
                    Event::Start(element) | Event::Empty(element) => current = Some(element),
                    Event::Eof => return Some(()),
                    _ => {}
                }
            }
        }
    }
}

fn attribute(element: &BytesStart, name: &str) -> String {
    element
        .try_get_attribute(name)
        .ok()
        .flatten()
        .and_then(|attribute| {
            Some(
                attribute
                    .normalized_value(XmlVersion::Implicit1_0)
                    .ok()?
                    .into_owned(),
            )
        })
        .unwrap_or_default()
}

/// Adds the visible texts of a page or template to `texts`, and returns the IDs of the templates that it uses.
fn collect_texts(xml: &str, texts: &mut Vec<PlacedText>) -> Option<Vec<String>> {
    let mut template_ids = Vec::new();
    let mut origin: Option<(f32, f32)> = None;
    visit_elements(xml, |element, text| match element.local_name().as_ref() {
        "Template" => template_ids.push(attribute(element, "TemplateID")),
        "TextObject" => {
            let boundary = attribute(element, "Boundary");
            let mut numbers = boundary.split_whitespace().flat_map(str::parse);
            let corner = numbers.next().zip(numbers.next()).unwrap_or_default();
            origin = (attribute(element, "Visible") != "false").then_some(corner);
        }
        "TextCode" => {
            let offset = |name| attribute(element, name).parse().unwrap_or(0.0);
            texts.extend(origin.map(|(left, top)| PlacedText {
                x: left + offset("X"),
                y: top + offset("Y"),
                text: text.to_owned(),
            }));
        }
        _ => {}
    })?;
    Some(template_ids)
}

fn join_into_lines(mut texts: Vec<PlacedText>) -> String {
    texts.sort_by(|first, second| first.y.total_cmp(&second.y));
    let lines: Vec<String> = texts
        .chunk_by_mut(|upper, lower| lower.y - upper.y < LINE_TOLERANCE_MM)
        .map(|line| {
            line.sort_by(|first, second| first.x.total_cmp(&second.x));
            line.iter()
                .map(|placed| placed.text.as_str())
                .collect::<Vec<_>>()
                .join(" ")
        })
        .collect();
    lines.join("\n")
}
