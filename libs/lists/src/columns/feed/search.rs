//! Finds the cars in a document: its own objects, a list inside it, or the lists inside its pages.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use serde_json::{Map, Value};

use super::dialect::Dialect;
use super::group::Group;
use super::{MAX_PATHS, describes_car, find_feed_column};
use crate::columns::{Column, ColumnLookup};
use crate::formats::flatten::{MAX_PATH_LENGTH, paths_outside_lists};
use crate::values::class_words::BODY;
use crate::values::money::CURRENCY;
use crate::values::spelling::normalize;

/// Maximum depth at which cars are searched.
const MAX_DEPTH: usize = 8;
/// Maximum number of lists, and of single objects, that are looked at.
const MAX_PLACES: usize = 500;
/// Number of objects by which a list is judged.
pub(super) const SAMPLE_OBJECTS: usize = 10;
/// Usual names of the list of cars.
const LIST_NAMES: [&str; 14] = [
    "cars", "vehicles", "listings", "items", "data", "results", "list", "carlist", "rows",
    "records", "offers", "hits", "edges", "车辆",
];
/// Usual names of an element that XML repeats for each car.
const RECORD_NAMES: [&str; 7] = ["item", "entry", "car", "vehicle", "listing", "offer", "ad"];
/// Fields that the heading of a feed may have too.
const HEADING_FIELDS: [&str; 6] = ["title", "key", "category", BODY, CURRENCY, "destination"];

type Object = Map<String, Value>;

/// The objects at one place of a document, which may be its cars.
#[derive(Debug, Clone, Default)]
pub(super) struct Place {
    /// The names that lead there. Arrays on the way have none.
    path: Vec<String>,
    /// The most fields of a car that one of the objects states.
    fields: usize,
    has_vin: bool,
    has_own_field: bool,
    has_usual_name: bool,
    objects: usize,
}

impl Place {
    /// True for the document's own objects.
    pub(super) fn is_top(&self) -> bool {
        self.path.is_empty()
    }

    /// Of two places, the one with more fields is better. A usual name only breaks a tie.
    fn rank(&self) -> (usize, bool, usize) {
        (self.fields, self.has_usual_name, self.objects)
    }
}

/// The cars of a document.
#[derive(Default)]
pub(super) struct FoundCars {
    /// Each car, with what its page or its group states for all of its cars.
    pub(super) cars: Vec<(Value, Group)>,
    /// The names of the texts around the cars that are not read.
    pub(super) unread_names: BTreeSet<String>,
    /// The paths of other lists that look like cars.
    pub(super) other_lists: Vec<String>,
    /// Number of pages that lack the list, as the saved error of an API does.
    pub(super) pages_without_cars: usize,
}

/// The search in one document.
pub(super) struct CarSearch<'a> {
    lookup: ColumnLookup<'a>,
    /// The name of the root element; `None` in JSON.
    xml_root: Option<&'a str>,
    /// Every list that was looked at.
    lists: Vec<Place>,
    /// Number of single objects that were looked at.
    single_objects: usize,
}

impl<'a> CarSearch<'a> {
    pub(super) fn new(lookup: ColumnLookup<'a>, xml_root: Option<&'a str>) -> Self {
        Self {
            lookup,
            xml_root,
            lists: Vec::new(),
            single_objects: 0,
        }
    }

    /// Takes the cars out of a document. A document without a list of cars is itself the only car.
    pub(super) fn extract_cars(mut self, document: Value) -> FoundCars {
        let place = self.find_place(&document);

        let mut found = FoundCars {
            other_lists: self.paths_of_other_car_lists(&place),
            ..FoundCars::default()
        };
        collect_cars(document, &place.path, &Group::default(), &mut found);
        found
    }

    /// The place of the cars in a document.
    pub(super) fn find_place(&mut self, document: &Value) -> Place {
        let place = self.search(&[document], Vec::new());
        if self.xml_root.is_none() {
            return place;
        }

        // In XML, the only car of a feed is no list.
        let mut best = place;
        if let Some(object) = document.as_object() {
            self.find_single_car(object, &mut Vec::new(), &mut best);
        }
        best
    }

    /// Chooses between the objects at `path` and the best list inside them.
    fn search(&mut self, values: &[&Value], path: Vec<String>) -> Place {
        let objects: Vec<&Object> = values.iter().copied().flat_map(objects_of).collect();
        let sample = &objects[..objects.len().min(SAMPLE_OBJECTS)];
        let fields = sample
            .iter()
            .map(|object| self.find_car_fields(object))
            .max_by_key(HashSet::len)
            .unwrap_or_default();
        let own = Place {
            fields: fields.len(),
            has_vin: fields.contains("vin"),
            has_own_field: has_own_field(&fields),
            has_usual_name: path
                .last()
                .is_some_and(|name| LIST_NAMES.contains(&normalize(name).as_str())),
            objects: objects.len(),
            path,
        };

        let mut inner_lists = InnerLists::new();
        for object in sample {
            find_inner_lists(object, &mut own.path.clone(), &mut inner_lists);
        }
        let mut best: Option<Place> = None;
        for (path, values) in inner_lists {
            if self.lists.len() >= MAX_PLACES {
                break;
            }
            let place = self.search(&values, path);
            self.lists.push(place.clone());
            if best.as_ref().is_none_or(|best| place.rank() > best.rank()) {
                best = Some(place);
            }
        }

        let is_list = values.iter().any(|value| is_list(value));
        best.filter(|inner| holds_the_cars(inner, &own, is_list))
            .unwrap_or(own)
    }

    /// Replaces `best` by an object outside all lists that states more fields. Of a wrapper and its content, the content wins.
    fn find_single_car(&mut self, object: &Object, path: &mut Vec<String>, best: &mut Place) {
        self.single_objects += 1;
        if self.single_objects > MAX_PLACES || path.len() > MAX_DEPTH {
            return;
        }

        let names = self.find_car_fields(object);
        let fields = names.len();
        let is_inside_best = path.starts_with(&best.path);
        // The heading of a feed, with its name and currency, is not a car beside the list.
        let is_better = if best.objects > 1 {
            fields > 2 * best.fields && fields > 2 && has_own_field(&names)
        } else {
            fields > best.fields || fields == best.fields && fields > 0 && is_inside_best
        };
        let place = Place {
            path: path.clone(),
            fields,
            objects: 1,
            ..Place::default()
        };
        if fields > 2 {
            self.remember_single_car(place.clone());
        }
        if is_better {
            *best = place;
        }

        for (name, member) in object {
            if let Some(inner) = member.as_object() {
                path.push(name.clone());
                self.find_single_car(inner, path, best);
                path.pop();
            }
        }
    }

    /// Counts a single car among the lists, in the place of its wrapper, so that a note names it if it is left out.
    fn remember_single_car(&mut self, car: Place) {
        let wraps_car =
            |outer: &Place| outer.fields <= car.fields && car.path.starts_with(&outer.path);
        if self.lists.last().is_some_and(wraps_car) {
            self.lists.pop();
        }
        self.lists.push(car);
    }

    /// The fields of a car that an object states outside its lists.
    fn find_car_fields(&self, object: &Object) -> HashSet<Arc<str>> {
        let paths = paths_outside_lists(object);
        let dialect = Dialect::detect(self.xml_root.unwrap_or_default(), &paths);

        paths
            .iter()
            .take(MAX_PATHS)
            .filter_map(|path| find_feed_column(self.lookup, dialect, 0, path).ok())
            .filter(Column::is_evidence_of_heading_line)
            .map(|column| column.field)
            .collect()
    }

    /// The lists beside that of the cars which state more than half as many fields.
    fn paths_of_other_car_lists(&self, cars: &Place) -> Vec<String> {
        const MAX_NAMED_LISTS: usize = 10;

        self.lists
            .iter()
            .filter(|list| !list.path.starts_with(&cars.path) && !cars.path.starts_with(&list.path))
            .filter(|list| list.fields > 1 && 2 * list.fields > cars.fields)
            .take(MAX_NAMED_LISTS)
            .map(|list| list.path.join("."))
            .collect()
    }
}

/// True for the path of a feed's records. The items of `photos` or `options` are parts of a car.
fn leads_to_records(path: &[String]) -> bool {
    let is_among = |names: &[&str], name: &String| names.contains(&normalize(name).as_str());
    path.split_last().is_some_and(|(last, parents)| {
        is_among(&RECORD_NAMES, last)
            && parents
                .iter()
                .all(|name| name == "channel" || is_among(&LIST_NAMES, name))
    })
}

fn has_own_field(fields: &HashSet<Arc<str>>) -> bool {
    fields
        .iter()
        .any(|field| !HEADING_FIELDS.contains(&&**field))
}

/// True if the cars are in the inner list, and the outer objects only wrap it.
fn holds_the_cars(inner: &Place, outer: &Place, is_outer_a_list: bool) -> bool {
    if outer.fields == 0 && inner.has_usual_name {
        return true;
    }

    // The channel of an RSS feed has a title, as each of its items has.
    if !outer.has_own_field
        && outer.objects < inner.objects
        && inner.fields > 0
        && leads_to_records(&inner.path)
        && (!is_outer_a_list || outer.fields <= inner.fields)
    {
        return true;
    }

    if is_outer_a_list {
        // A page states next to nothing of a car. A car with a list of similar cars or of its owners is no page.
        let states_far_more = inner.has_vin || inner.fields > (2 * outer.fields).max(1);
        // Some feeds put the one object with a car's `specs` into an array.
        let is_part_of_car = !inner.has_usual_name
            && inner.objects <= outer.objects.min(SAMPLE_OBJECTS)
            && inner.path.last().is_some_and(|name| describes_car(name));
        states_far_more && !outer.has_vin && !is_part_of_car
    } else {
        (inner.fields, inner.has_usual_name) > (outer.fields, false)
            || outer.fields == 0 && inner.objects > 1
    }
}

/// The lists inside some objects by their paths, in a fixed order.
type InnerLists<'a> = BTreeMap<Vec<String>, Vec<&'a Value>>;

/// Collects the lists of objects that an object holds, directly or inside its objects.
fn find_inner_lists<'a>(object: &'a Object, path: &mut Vec<String>, lists: &mut InnerLists<'a>) {
    if path.len() >= MAX_DEPTH {
        return;
    }

    // The `documents` of a dossier are no cars.
    let members = object
        .iter()
        .filter(|(name, _)| name.len() <= MAX_PATH_LENGTH && *name != "documents");
    for (name, member) in members {
        path.push(name.clone());
        match member {
            Value::Array(items) if !items.is_empty() && objects_of(member).is_empty() => {}
            _ if lists.len() == MAX_PLACES => {}
            _ if is_list(member) => lists.entry(path.clone()).or_default().push(member),
            Value::Object(inner) => find_inner_lists(inner, path, lists),
            _ => {}
        }
        path.pop();
    }
}

/// True for an array, and for an object whose members are numbered, such as pages or cars by their ids.
pub(super) fn is_list(value: &Value) -> bool {
    let is_numbered = |(name, member): (&String, &Value)| {
        name.contains(|digit: char| digit.is_ascii_digit())
            && (member.is_object() || member.is_array())
    };

    match value {
        Value::Array(_) => true,
        Value::Object(members) => members.len() > 1 && members.iter().all(is_numbered),
        _ => false,
    }
}

/// The objects of a list and of the lists in it, or else the object itself.
fn objects_of(value: &Value) -> Vec<&Object> {
    match value {
        Value::Array(items) => items.iter().flat_map(objects_of).collect(),
        Value::Object(members) if is_list(value) => members.values().flat_map(objects_of).collect(),
        Value::Object(object) => vec![object],
        _ => Vec::new(),
    }
}

/// Moves the values at `path` to `found`. Each car takes what its page or its group states for all.
fn collect_cars(value: Value, path: &[String], inherited: &Group, found: &mut FoundCars) {
    let is_numbered = is_list(&value);

    match (value, path) {
        (Value::Array(items), _) => {
            for item in items {
                collect_cars(item, path, inherited, found);
            }
        }
        (Value::Object(members), _) if is_numbered => {
            for (_, item) in members {
                collect_cars(item, path, inherited, found);
            }
        }
        (car, []) => found.cars.push((car, inherited.clone())),
        (Value::Object(mut page), [name, rest @ ..]) => match page.remove(name) {
            None | Some(Value::Null) => found.pages_without_cars += 1,
            Some(inner) => {
                let inherited = inherited.with_values_of(&page, &mut found.unread_names);
                collect_cars(inner, rest, &inherited, found);
            }
        },
        (_, [_, ..]) => found.pages_without_cars += 1,
    }
}
