//! Opens the parts of a zipped workbook, and reads those that are XML.

use std::collections::HashMap;
use std::io::{BufRead, BufReader, Read};

use quick_xml::XmlVersion;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::damaged_workbook_error;
use crate::error::ListError;
use crate::formats::input::{ListSource, SeekableBytes};

/// The archive of .xlsx, .xlsb or .ods.
pub(super) struct Package {
    archive: ZipArchive<BufReader<Box<dyn SeekableBytes>>>,
    /// The position of each entry by its path, as [`normalize_path`] writes it.
    entries: HashMap<String, usize>,
}

/// A link from one part of a package to another.
pub(super) struct Relationship {
    pub(super) kind: String,
    /// The path of the other part, from the root of the package.
    pub(super) path: String,
}

/// The library streams the sheets of .xlsx, and loads texts, styles and the sheets of other formats as a whole.
fn memory_per_byte_of_part(path: &str) -> usize {
    let file_name = path.rsplit('/').next().unwrap_or(path);
    match file_name.rsplit_once('.') {
        Some(("sharedstrings" | "styles", _)) => 2,
        Some(("content", "xml")) => 1,
        Some((_, "bin")) if path.contains("worksheets/") => 5,
        _ => 0,
    }
}

impl Package {
    /// Opens an archive, and rejects it if it unpacks to more than `max_bytes`.
    pub(super) fn open(input: &ListSource, max_bytes: u64) -> Result<Self, ListError> {
        let archive = ZipArchive::new(input.open()?).map_err(damaged_workbook_error)?;
        let entries = archive
            .file_names_raw()
            .map(|name| normalize_path(&String::from_utf8_lossy(name)))
            .zip(0..)
            .collect();

        let mut package = Self { archive, entries };
        input.reserve_memory(package.check_unpacked_size(max_bytes)?)?;
        Ok(package)
    }

    /// Checks the declared sizes first, and then unpacks every entry, because those sizes may be false. Returns about
    /// how much memory the library takes for them.
    fn check_unpacked_size(&mut self, max_bytes: u64) -> Result<usize, ListError> {
        let mut declared_bytes = 0_u64;
        for index in 0..self.archive.len() {
            let entry = self
                .archive
                .by_index_raw(index)
                .map_err(damaged_workbook_error)?;
            declared_bytes = declared_bytes.saturating_add(entry.size());
        }
        if declared_bytes > max_bytes {
            return Err(ListError::Unpacked);
        }

        let mut unpacked_bytes = 0;
        let mut memory = 0;
        for index in 0..self.archive.len() {
            let entry = self
                .archive
                .by_index(index)
                .map_err(damaged_workbook_error)?;
            let memory_per_byte = memory_per_byte_of_part(&normalize_path(
                &String::from_utf8_lossy(entry.name_raw()),
            ));
            let bytes = std::io::copy(
                &mut entry.take(max_bytes + 1 - unpacked_bytes),
                &mut std::io::sink(),
            )?;
            unpacked_bytes += bytes;
            memory += bytes as usize * memory_per_byte;
            if unpacked_bytes > max_bytes {
                return Err(ListError::Unpacked);
            }
        }
        Ok(memory)
    }

    pub(super) fn has_part(&self, path: &str) -> bool {
        self.entries.contains_key(&normalize_path(path))
    }

    /// True if a part lies in this folder, which is given in lower case and with its slash.
    pub(super) fn has_folder(&self, folder: &str) -> bool {
        self.entries.keys().any(|path| path.starts_with(folder))
    }

    pub(super) fn open_part(&mut self, path: &str) -> Option<impl BufRead + use<'_>> {
        let index = *self.entries.get(&normalize_path(path))?;
        self.archive.by_index(index).ok().map(BufReader::new)
    }

    /// Passes each event of an XML part to `visitor`. An empty element is a start and an end.
    pub(super) fn visit_xml(&mut self, path: &str, mut visitor: impl FnMut(&Event)) -> Option<()> {
        let mut reader = quick_xml::Reader::from_reader(self.open_part(path)?);
        reader.config_mut().expand_empty_elements = true;

        let mut buffer = Vec::new();
        loop {
            match reader.read_event_into(&mut buffer).ok()? {
                Event::Eof => return Some(()),
                event => visitor(&event),
            }
            buffer.clear();
        }
    }

    /// The path of the part with the comments of a sheet; `None` if it has none.
    pub(super) fn find_comments(&mut self, sheet_path: &str) -> Option<String> {
        let mut relationships = self.read_relationships(sheet_path)?.into_values();
        let path = relationships
            .find(|link| link.kind.ends_with("/comments"))?
            .path;

        // The link usually leads out of the sheet's folder.
        let mut parts = Vec::new();
        for part in path.split('/') {
            match part {
                ".." => drop(parts.pop()),
                part => parts.push(part),
            }
        }
        Some(parts.join("/"))
    }

    /// The links of a part by their ids. The empty path stands for the package itself.
    pub(super) fn read_relationships(
        &mut self,
        path: &str,
    ) -> Option<HashMap<String, Relationship>> {
        let (folder, name) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));

        let mut relationships = HashMap::new();
        self.visit_xml(&format!("{folder}_rels/{name}.rels"), |event| {
            if let Event::Start(element) = event
                && let Some(id) = find_attribute(element, "Id")
                && let Some(target) = find_attribute(element, "Target")
            {
                let target = normalize_path(&target);
                let relationship = Relationship {
                    kind: find_attribute(element, "Type").unwrap_or_default(),
                    path: target
                        .strip_prefix('/')
                        .map_or_else(|| format!("{folder}{target}"), str::to_owned),
                };
                relationships.insert(id, relationship);
            }
        })?;
        Some(relationships)
    }
}

/// A path in lower case and with slashes. The names of parts have no letter case, and some writers use backslashes.
fn normalize_path(path: &str) -> String {
    path.replace('\\', "/").to_ascii_lowercase()
}

/// The value of the first attribute with this name, in any namespace.
pub(super) fn find_attribute(element: &BytesStart, name: &str) -> Option<String> {
    let attribute = element
        .attributes()
        .with_checks(false)
        .flatten()
        .find(|attribute| attribute.key.local_name().as_ref() == name)?;
    Some(
        attribute
            .normalized_value(XmlVersion::Implicit1_0)
            .ok()?
            .into_owned(),
    )
}
