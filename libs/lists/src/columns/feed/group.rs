//! What a page or a group of a feed states for all of its cars.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::{Map, Value};

use crate::columns::ColumnLookup;
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::formats::flatten::json_to_cell_text;
use crate::values::class_words::BODY;
use crate::values::descriptions::find_steering_mention;
use crate::values::fields::{HeadingConfidence, can_block_export, is_vehicle_field};
use crate::values::mentions::{TextTopic, find_hint_at_restriction, find_mentions};
use crate::values::phrases::normalise_case;
use crate::values::spelling::normalize;
use crate::values::value::parse_yes_or_no;

/// Limits of what each car takes over, so that a small file cannot cause much work.
const MAX_VALUES: usize = 16;
const MAX_NAME_BYTES: usize = 40;
const MAX_TEXT_CHARS: usize = 300;

/// Maximum number of unread names that a note lists.
const MAX_UNREAD_NAMES: usize = 20;

type Object = Map<String, Value>;

/// The values of a page or a group. Its cars share them.
#[derive(Debug, Clone, Default)]
pub(super) struct Group(Arc<Vec<GroupValue>>);

#[derive(Debug, Clone)]
struct GroupValue {
    name: String,
    text: String,
    /// True if it may bar a car, so that the car's own value must not hide it.
    may_bar: bool,
}

impl Group {
    /// Adds the members of a page that describe its cars, and the units in objects such as its `meta`. The names of its other
    /// texts go into `unread_names`.
    pub(super) fn with_values_of(
        &self,
        page: &Object,
        unread_names: &mut BTreeSet<String>,
    ) -> Self {
        let nested = page
            .values()
            .filter_map(Value::as_object)
            .flatten()
            .filter(|(name, _)| is_unit_or_steering(name));
        let mut values = Vec::clone(&self.0);

        for (name, value) in nested.chain(page) {
            let text = json_to_cell_text(value).filter(|text| {
                !text.is_empty() && !value.is_object() && name.len() <= MAX_NAME_BYTES
            });
            let Some(text) = text else { continue };

            match GroupValue::read(name, &text).filter(|_| values.len() < MAX_VALUES) {
                Some(value) => {
                    values.retain(|outer| outer.name != value.name || value.may_bar);
                    values.push(value);
                }
                None if text.contains(char::is_alphabetic)
                    && unread_names.len() < MAX_UNREAD_NAMES =>
                {
                    unread_names.insert(name.clone());
                }
                None => {}
            }
        }
        Self(Arc::new(values))
    }

    /// Gives a car each value that it lacks. A value that may bar it is added to its own.
    pub(super) fn complete(&self, car: &mut Object) {
        for GroupValue {
            name,
            text,
            may_bar,
        } in self.0.iter()
        {
            let own = car
                .get(name)
                .filter(|own| !own.is_null())
                .map(json_to_cell_text);
            let text = match own {
                None => text.clone(),
                Some(Some(own)) if *may_bar && own != *text => format!("{own}; {text}"),
                Some(_) => continue,
            };
            car.insert(name.clone(), text.into());
        }
    }
}

impl GroupValue {
    /// `None` for a member that does not describe the cars, such as the number of the page.
    fn read(name: &str, text: &str) -> Option<Self> {
        let value = |name: String, may_bar| Self {
            name,
            text: shorten(text),
            may_bar,
        };
        let options = Options::default();
        let column = ColumnLookup::new(ReadPlan::LISTINGS, &options)
            .find_column(0, name)
            .ok();
        let is_negated = column
            .as_ref()
            .and_then(|column| column.question.as_ref())
            .is_some_and(|question| question.is_negated);
        let is_denial = parse_yes_or_no(text) == Some(is_negated);
        let field = column
            .filter(|column| column.confidence > HeadingConfidence::Guess)
            .map(|column| column.field);

        let describes_cars = |field: &str| {
            field != "vin" && is_vehicle_field(field)
                || matches!(field, "year" | BODY | "destination")
        };
        match field.as_deref() {
            _ if is_unit_or_steering(name) => Some(value(name.to_owned(), false)),
            Some(field) if can_block_export(field) => Some(value(name.to_owned(), !is_denial)),
            Some(field) if describes_cars(field) => Some(value(name.to_owned(), false)),
            _ if !may_change_answer(text) => None,
            Some("remarks") => Some(value(name.to_owned(), true)),
            // Under this name it is a column that is not read, and so is asked about.
            _ => Some(value(format!("group.{name}"), true)),
        }
    }
}

/// Of a text that is too long, keeps the parts that may change an answer.
fn shorten(text: &str) -> String {
    let is_short = |text: &str| text.chars().nth(MAX_TEXT_CHARS).is_none();
    if is_short(text) {
        return text.to_owned();
    }

    let sentences = text.split(['.', '。', ';', '!', '\n']);
    let parts = sentences.flat_map(|sentence| {
        if is_short(sentence) {
            vec![sentence]
        } else {
            sentence.split([',', '，']).collect()
        }
    });
    let kept: Vec<&str> = parts
        .filter(|part| may_change_answer(part))
        .map(str::trim)
        .collect();
    kept.join(". ").chars().take(MAX_TEXT_CHARS).collect()
}

fn is_unit_or_steering(name: &str) -> bool {
    const UNIT_ENDINGS: [&str; 7] = [
        "currency",
        "currencycode",
        "unit",
        "units",
        "币种",
        "单位",
        "валюта",
    ];

    let word = normalize(name);
    UNIT_ENDINGS.iter().any(|ending| word.ends_with(ending))
        || matches!(word.as_str(), "steering" | "方向盘" | "руль")
}

fn may_change_answer(text: &str) -> bool {
    !find_mentions(text, TextTopic::Anything).is_empty()
        || find_hint_at_restriction(text, TextTopic::Anything).is_some()
        || find_steering_mention(&normalise_case(text)).is_some()
}
