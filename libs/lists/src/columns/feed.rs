//! Reads the cars of a feed, in JSON or XML, as the records of a table.
//!
//! A nested value gets its path as its heading, such as `engine.volume`.

mod dialect;
mod group;
mod merged;
mod schema_org;
mod search;

use std::collections::{BTreeSet, HashMap};
use std::io::{BufRead, BufReader, Read};

use csv::StringRecord;
use serde_json::{Deserializer, Map, Value};
use tongguan_language::text;

use self::dialect::{Dialect, Element};
use self::group::Group;
pub use self::merged::warn_of_several_cars;
use self::search::{CarSearch, FoundCars, SAMPLE_OBJECTS};
use crate::columns::heading::heading_has_stem;
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::columns::{Column, ColumnLookup, Columns, UnrecognisedHeading};
use crate::error::ListError;
use crate::formats::flatten::{flatten_object, parse_embedded_json, paths_outside_lists};
use crate::formats::input::{DecodedText, ListSource, TextStatistics};
use crate::formats::json::{Values, check_size_of_values, is_script, to_strict_json};
use crate::formats::records::Record;
use crate::formats::xml;
use crate::limits::MAX_ROWS;
use crate::notes::ListNotes;
use crate::values::class_words::BODY;
use crate::values::fields::{HeadingConfidence, MOTOR_POWER};
use crate::values::spelling::normalize;

/// Maximum number of different paths in a feed.
const MAX_PATHS: usize = 2_000;
/// The parser that accepts comments takes this many times the memory of the values.
const LENIENT_PARSER_FACTOR: usize = 3;
/// Only a text up to this size is searched for members with the same name.
const MAX_BYTES_FOR_REPEATED_NAMES: usize = 1 << 20;
/// A line of small values takes this many times its length when it is parsed.
const MEMORY_PER_BYTE_OF_LINE: usize = 50;
const ELECTRIC_MOTOR_STEMS: &str = "电机|电动机|electric|электро";
const MOTOR_STEMS: &str = "电机|电动机|electric|электро|motor";
/// Names of objects whose members describe the car, unlike those of `seller` or `photo`.
const CAR_PARTS: [&str; 23] = [
    "car",
    "vehicle",
    "auto",
    "listing",
    "item",
    "node",
    "result",
    "data",
    "info",
    "details",
    "specs",
    "spec",
    "specifications",
    "attributes",
    "params",
    "parameters",
    "characteristics",
    "facts",
    "basic",
    "build",
    "基本信息",
    "参数",
    "характеристики",
];

/// An object, or the reason why the line contains none.
type ObjectOrError = Result<Map<String, Value>, String>;

/// Where the objects of a feed come from: JSON lines that are read one by one, or a parsed document.
enum ObjectSource {
    Lines {
        text: Box<BufReader<DecodedText>>,
        line: u64,
    },
    List {
        cars: std::vec::IntoIter<(Value, Group)>,
        position: u64,
    },
}

/// The objects of a file, each with its line or its position in a list.
pub(crate) struct Feed {
    source: ObjectSource,
    paths: FeedPaths,
    dialect: Option<Dialect>,
    /// The meaning of each column in the dialect.
    elements: Vec<Option<&'static Element>>,
    /// The paths of the lists beside that of the cars which look like cars too.
    other_lists: Vec<String>,
    pages_without_cars: usize,
    /// The names of the texts around the cars that are not read.
    unread_names: BTreeSet<String>,
    /// Number of products of schema.org that are no vehicles.
    other_products: usize,
    /// Number of cars that the document seems to state, if that is more than were found.
    stated_cars: Option<usize>,
}

/// The paths in the objects of a feed, in the order in which they first appear.
#[derive(Default)]
struct FeedPaths {
    paths: Vec<String>,
    /// The column of each path.
    column_indexes: HashMap<String, usize>,
    objects: u64,
}

impl Feed {
    /// Opens a text that is JSON or XML, and collects its paths; `None` for other texts.
    pub(crate) fn open(
        input: &ListSource,
        statistics: TextStatistics,
        lookup: ColumnLookup,
    ) -> Result<Option<Self>, ListError> {
        let open = || input.open_decoded(statistics.encoding).map(BufReader::new);
        let read_all = || input.decode_all(statistics.encoding);

        let first = open()?
            .bytes()
            .find(|byte| !byte.as_ref().is_ok_and(u8::is_ascii_whitespace));
        let feed = match first.transpose()? {
            Some(b'<') => return Self::from_xml(input, &read_all()?, lookup),
            Some(b'{' | b'[') => {
                let text = read_all()?;
                let document = parse_json_document(input, &text, lookup)?;
                // The text of a long list must not stay in memory beside its values.
                let text = Some(text).filter(|text| text.len() <= MAX_BYTES_FOR_REPEATED_NAMES);
                if let Some(document) = document {
                    Self::from_json(document, lookup)?.with_stated_cars(&text.unwrap_or_default())
                } else {
                    input.reserve_memory(statistics.longest_line * MEMORY_PER_BYTE_OF_LINE)?;
                    Self::from_json_lines(open, lookup)?
                }
            }
            // JSON may begin with a comment or a Markdown fence.
            Some(b'/' | b'`') => {
                let text = read_all()?;
                input.reserve_memory(
                    check_size_of_values(&text, Values::All)? * LENIENT_PARSER_FACTOR,
                )?;
                match serde_json::from_str(&to_strict_json(text)) {
                    Ok(document) => Self::from_json(document, lookup)?.with_stated_cars(""),
                    Err(_) => return Ok(None),
                }
            }
            _ => return Ok(None),
        };
        Ok(Some(feed))
    }

    /// Reads XML; `None` for a text that only begins like it, as a table with the heading `<VIN>` does.
    fn from_xml(
        input: &ListSource,
        text: &str,
        lookup: ColumnLookup,
    ) -> Result<Option<Self>, ListError> {
        if !["<?xml", "</", "/>"].iter().any(|mark| text.contains(mark)) {
            return Ok(None);
        }

        input.reserve_memory(xml::estimate_memory(text))?;
        let document = xml::parse_xml(text, lookup.options.language.unwrap_or_default())?;
        let mut found = CarSearch::new(lookup, Some(&document.root)).extract_cars(document.content);
        found.cars.retain(|(car, _)| xml::has_text(car));
        Ok(Some(
            Self::from_cars(found, &document.root, lookup)?.with_stated_cars(""),
        ))
    }

    fn from_json(document: Value, lookup: ColumnLookup) -> Result<Self, ListError> {
        let cars = schema_org::extract_vehicles(&document)?;
        if cars.is_empty() {
            let found = CarSearch::new(lookup, None).extract_cars(document);
            return Self::from_cars(found, "", lookup);
        }

        let found = FoundCars {
            cars: cars
                .into_iter()
                .map(|car| (car, Group::default()))
                .collect(),
            ..FoundCars::default()
        };
        Ok(Self {
            other_products: schema_org::count_other_products(&document),
            ..Self::from_cars(found, "", lookup)?.in_dialect(Some(Dialect::SchemaOrg))
        })
    }

    fn from_cars(found: FoundCars, root: &str, lookup: ColumnLookup) -> Result<Self, ListError> {
        if found.cars.len() as u64 > MAX_ROWS {
            return Err(ListError::Long);
        }

        let mut paths = FeedPaths::default();
        for (car, group) in &found.cars {
            let mut of_group = Map::new();
            group.complete(&mut of_group);
            paths.add_object(car.as_object(), lookup)?;
            paths.add_paths(&of_group, lookup)?;
        }

        let source = ObjectSource::List {
            cars: found.cars.into_iter(),
            position: 0,
        };
        Ok(Self {
            other_lists: found.other_lists,
            pages_without_cars: found.pages_without_cars,
            unread_names: found.unread_names,
            ..Self::new(source, paths, root)
        })
    }

    /// Reads one car a line. The lines are read twice, so that they need not be kept.
    fn from_json_lines(
        open: impl Fn() -> std::io::Result<BufReader<DecodedText>>,
        lookup: ColumnLookup,
    ) -> Result<Self, ListError> {
        let open_lines = || {
            open().map(|text| ObjectSource::Lines {
                text: Box::new(text),
                line: 0,
            })
        };

        let mut paths = FeedPaths::default();
        let mut lines = open_lines()?;
        while let Some((_, object)) = lines.next_object()? {
            paths.add_object(object.as_ref().ok(), lookup)?;
        }
        Ok(Self::new(open_lines()?, paths, ""))
    }

    /// `root` is the name of the root element of XML, and empty for JSON.
    fn new(source: ObjectSource, paths: FeedPaths, root: &str) -> Self {
        let dialect = Dialect::detect(root, &paths.paths);
        let feed = Self {
            source,
            paths,
            dialect: None,
            elements: Vec::new(),
            other_lists: Vec::new(),
            pages_without_cars: 0,
            unread_names: BTreeSet::new(),
            other_products: 0,
            stated_cars: None,
        };
        feed.in_dialect(dialect)
    }

    fn in_dialect(self, dialect: Option<Dialect>) -> Self {
        let paths = self.paths.paths.iter();
        Self {
            dialect,
            elements: paths.map(|path| dialect?.find_element(path)).collect(),
            ..self
        }
    }

    /// Looks whether the few cars that were found hold further ones.
    fn with_stated_cars(mut self, text: &str) -> Self {
        if let ObjectSource::List { cars, .. } = &self.source
            && cars.len() <= merged::MAX_CARS
        {
            let objects = cars.as_slice().iter().map(|(car, _)| car);
            self.stated_cars =
                merged::count_stated_cars(text, objects).filter(|stated| *stated > cars.len());
        }
        self
    }

    /// One column for each path.
    pub(crate) fn columns(&self, lookup: ColumnLookup) -> Columns {
        let find_column = |index, path: &str| find_feed_column(lookup, self.dialect, index, path);
        let is_power = |column: &Column| &*column.field == "power_kw";
        // In German and Spanish, "motor" is the engine. It is the electric motor only beside another power.
        let has_engine_power = || {
            let mut paths = self.paths.paths.iter();
            paths.any(|path| {
                !heading_has_stem(path, MOTOR_STEMS)
                    && find_column(0, path).is_ok_and(|column| is_power(&column))
            })
        };

        let headings = Record::new(0, self.paths.paths.iter().collect());
        Columns::from_headings_with(&headings, |index, path| {
            let mut column = find_column(index, path)?;
            let is_of_motor = is_power(&column)
                && !lookup.plan.needs_vin
                && !lookup.options.names_column(path)
                && (heading_has_stem(path, ELECTRIC_MOTOR_STEMS)
                    || heading_has_stem(path, MOTOR_STEMS) && has_engine_power());
            if is_of_motor {
                column.field = MOTOR_POWER.into();
            }
            Ok(column)
        })
    }

    /// The number of objects.
    pub(crate) fn count(&self) -> u64 {
        self.paths.objects
    }

    /// Tells the user about the parts of the file that may have held further cars.
    pub(crate) fn note_omitted_parts(&self, notes: &mut ListNotes) {
        if let Some(stated) = self.stated_cars {
            notes.ask("merged cars", |language| {
                merged::describe_merged_cars(stated, self.count() as usize, language)
            });
        }
        for name in &self.other_lists {
            let note = text!(notes.language, "lists-note-list-left-out", name = name);
            notes.add(&format!("list {name}"), note);
        }
        if !self.unread_names.is_empty() {
            let names = self
                .unread_names
                .iter()
                .cloned()
                .collect::<Vec<_>>()
                .join(", ");
            notes.add(
                "around cars",
                text!(
                    notes.language,
                    "lists-note-values-around-cars",
                    names = names
                ),
            );
        }
        if self.other_products > 0 {
            notes.add(
                "products",
                text!(
                    notes.language,
                    "lists-note-other-products",
                    count = self.other_products
                ),
            );
        }
        if self.pages_without_cars > 0 {
            let count = self.pages_without_cars;
            let note = text!(
                notes.language,
                "lists-note-pages-without-cars",
                count = count
            );
            notes.add("pages", note);
        }
    }

    /// The next object as a table record, with one cell for each path of the feed.
    pub(crate) fn next_record(&mut self) -> Result<Option<Record>, ListError> {
        let Some((line, object)) = self.source.next_object()? else {
            return Ok(None);
        };

        let mut cells = vec![String::new(); self.paths.paths.len()];
        for (path, text) in object.as_ref().map_or_default(flatten_object) {
            let Some(index) = self.paths.column_indexes.get(&path) else {
                continue;
            };

            let cell = &mut cells[*index];
            if cell.is_empty() {
                *cell = text;
            } else if *cell != text {
                cell.extend(["; ", &text]);
            }
        }
        dialect::spell_out_cells(&self.elements, &mut cells);

        let mut record = Record::new(line, StringRecord::from(cells));
        record.error = object.err();
        Ok(Some(record))
    }
}

impl FeedPaths {
    /// Counts one object, and adds each of its paths that is new.
    fn add_object(
        &mut self,
        object: Option<&Map<String, Value>>,
        lookup: ColumnLookup,
    ) -> Result<(), ListError> {
        self.objects += 1;
        if self.objects > MAX_ROWS {
            return Err(ListError::Long);
        }

        object.map_or(Ok(()), |object| self.add_paths(object, lookup))
    }

    fn add_paths(
        &mut self,
        object: &Map<String, Value>,
        lookup: ColumnLookup,
    ) -> Result<(), ListError> {
        for (path, text) in flatten_object(object) {
            // Objects with dates or ids as keys yield ever new paths. Once half of the limit is used, only recognised
            // paths are added.
            let is_surplus =
                || self.paths.len() >= MAX_PATHS / 2 && find_path_column(lookup, 0, &path).is_err();
            let is_only_wrapper = || {
                parse_embedded_json(&text).is_some()
                    && !lookup.options.names_column(&path)
                    && find_path_column(lookup, 0, &path).is_err()
            };
            if self.column_indexes.contains_key(&path) || is_surplus() || is_only_wrapper() {
                continue;
            }
            if self.paths.len() == MAX_PATHS {
                return Err(ListError::Json {
                    cause: format!("its objects have more than {MAX_PATHS} different names"),
                });
            }
            self.column_indexes.insert(path.clone(), self.paths.len());
            self.paths.push(path);
        }
        Ok(())
    }
}

impl ObjectSource {
    /// The next object with its line number or its position in the array, from 1. Empty lines and comments are skipped.
    fn next_object(&mut self) -> Result<Option<(u64, ObjectOrError)>, ListError> {
        let (text, line_number) = match self {
            Self::Lines { text, line } => (text, line),
            Self::List { cars, position } => {
                *position += 1;
                return Ok(cars.next().map(|(value, group)| {
                    let object = match value {
                        Value::Object(mut car) => {
                            group.complete(&mut car);
                            Ok(car)
                        }
                        other => Err(format!("{other} is no JSON object")),
                    };
                    (*position, object)
                }));
            }
        };

        let mut line = String::new();
        loop {
            line.clear();
            *line_number += 1;
            if text.read_line(&mut line)? == 0 {
                return Ok(None);
            }

            let object = line.trim().trim_end_matches(',');
            let is_comment = object.starts_with("//") || object.starts_with("```");
            if !object.is_empty() && !is_comment {
                let object = serde_json::from_str(object).map_err(|error| error.to_string());
                return Ok(Some((*line_number, object)));
            }
        }
    }
}

/// Parses a text that begins like JSON. Several values one after the other, as saved pages are, become an array. `None` if the
/// text has one car a line, so that a broken line costs only its car.
fn parse_json_document(
    input: &ListSource,
    text: &str,
    lookup: ColumnLookup,
) -> Result<Option<Value>, ListError> {
    let values = || Deserializer::from_str(text).into_iter::<Value>();
    let refuse = |error: serde_json::Error| ListError::Json {
        cause: error.to_string(),
    };
    let begins_with_array = text.trim_start().starts_with('[');

    // Each attempt below frees the values of the one before.
    let mut reserved_bytes = 0;
    let mut reserve_in_total = |bytes: usize| {
        let more = bytes.saturating_sub(reserved_bytes);
        reserved_bytes += more;
        input.reserve_memory(more)
    };

    let first_bytes = check_size_of_values(text, Values::First(1))?;
    reserve_in_total(first_bytes)?;
    match serde_json::from_str(text) {
        Ok(document) => return Ok(Some(document)),
        Err(error) if error.to_string().starts_with("trailing characters") => {}
        Err(_) => {
            reserve_in_total(first_bytes * LENIENT_PARSER_FACTOR)?;
            return match serde_json::from_str(&to_strict_json(text.to_owned())) {
                Ok(document) => Ok(Some(document)),
                Err(error) if begins_with_array || !has_one_object_a_line(text) => {
                    Err(refuse(error))
                }
                Err(_) => Ok(None),
            };
        }
    }

    reserve_in_total(check_size_of_values(text, Values::First(SAMPLE_OBJECTS))?)?;
    let sample: Value = values()
        .take(SAMPLE_OBJECTS)
        .map_while(Result::ok)
        .collect();
    let first_line = text.trim_start().lines().next().unwrap_or_default();
    let has_one_car_a_line = !begins_with_array
        && first_line.trim_end().trim_end_matches(',').ends_with('}')
        && CarSearch::new(lookup, None).find_place(&sample).is_top()
        && !schema_org::has_vehicles(&sample);
    if has_one_car_a_line {
        return Ok(None);
    }

    drop(sample);
    reserve_in_total(check_size_of_values(text, Values::All)?)?;
    values().collect::<Result<_, _>>().map(Some).map_err(refuse)
}

/// True if lines of a text that is no JSON as a whole are objects of their own, and not parts of one that the first line opens.
fn has_one_object_a_line(text: &str) -> bool {
    let mut lines = text
        .lines()
        .map(|line| line.trim().trim_end_matches(','))
        .filter(|line| !line.is_empty());
    let opens_document = lines
        .next()
        .is_some_and(|first| first.ends_with(['{', '[']));

    !opens_document
        && lines
            .take(SAMPLE_OBJECTS)
            .any(|line| line.starts_with('{') && line.ends_with('}'))
}

/// True if a JSON text is a list of cars: an array, JSON lines, cars inside an object, or a car in the format of a feed. One
/// object of facts is not. A text that the reader refuses with a better reason than a parser would counts as a list.
pub fn is_json_list(text: &str) -> bool {
    if is_script(text) || check_size_of_values(text, Values::All).is_err() {
        return true;
    }

    let document = serde_json::from_str::<Value>(text)
        .or_else(|_| serde_json::from_str(&to_strict_json(text.to_owned())));
    let Ok(document) = document else {
        let values = Deserializer::from_str(text).into_iter::<Value>();
        let mut parts = values.map_while(|value| value.ok().filter(is_object_or_array));
        let mut objects = text.lines().filter(|line| line.starts_with('{'));
        return parts.nth(1).is_some() || has_one_object_a_line(text) && objects.nth(1).is_some();
    };

    let options = Options::default();
    let lookup = ColumnLookup::new(ReadPlan::LISTINGS, &options);
    let paths = document.as_object().map_or_default(paths_outside_lists);

    search::is_list(&document)
        || schema_org::has_vehicles(&document)
        || Dialect::detect("", &paths).is_some()
        || !CarSearch::new(lookup, None).find_place(&document).is_top()
}

fn is_object_or_array(value: &Value) -> bool {
    value.is_object() || value.is_array()
}

/// Finds the column for a path: by the caller's mapping, else by the feed's dialect, else by the names in the path.
fn find_feed_column(
    lookup: ColumnLookup,
    dialect: Option<Dialect>,
    index: usize,
    path: &str,
) -> Result<Column, UnrecognisedHeading> {
    let element = dialect.and_then(|dialect| dialect.find_element(path));
    let Some(element) = element.filter(|_| !lookup.options.names_column(path)) else {
        return find_path_column(lookup, index, path);
    };

    // The caller's mappings are about the headings of the file, not about those of the dialect's table.
    let no_options = Options::default();
    let heading = element.heading.ok_or(UnrecognisedHeading::Unknown)?;
    Ok(Column {
        heading: path.into(),
        ..ColumnLookup::new(lookup.plan, &no_options).find_column(index, heading)?
    })
}

/// Finds the column for a JSON path such as `specs.fuel`: by the whole path, or else by its end, if the parent describes the
/// car or the end has only one meaning.
fn find_path_column(
    lookup: ColumnLookup,
    index: usize,
    path: &str,
) -> Result<Column, UnrecognisedHeading> {
    let by_whole_path = lookup.find_column(index, path);
    let Some((parent, rest)) = path
        .split_once('.')
        .filter(|_| by_whole_path.is_err() && !lookup.options.names_column(path))
    else {
        return by_whole_path;
    };

    let by_path_end = find_path_column(lookup, index, rest)?;
    // These fields could also describe something else, as `seller.name` or `photo.id` do.
    let is_specific_to_cars = !matches!(
        &*by_path_end.field,
        "title" | "key" | "year" | "destination" | "brand" | BODY
    );
    let is_clear = by_path_end.confidence > HeadingConfidence::Guess
        && is_specific_to_cars
        && !path.contains("[]");

    if describes_car(parent) || is_clear {
        Ok(Column {
            heading: path.into(),
            ..by_path_end
        })
    } else {
        by_whole_path
    }
}

/// True for the name of an object whose members describe the car.
fn describes_car(name: &str) -> bool {
    // Elasticsearch puts each record into `_source`. A plain `source` is the site of a listing.
    CAR_PARTS.contains(&normalize(name).as_str()) || name == "_source"
}
