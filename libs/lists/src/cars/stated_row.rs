//! Reads a car in the names of the rule schema as a row, so that its model and its other facts imply what they do in a list.

use std::sync::LazyLock;

use serde_json::{Map, Value as Json};
use tongguan_rules::Fact;

use crate::cars::draft::RowDraft;
use crate::cars::listing::RowFacts;
use crate::cars::row::CarRow;
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::columns::{Column, ColumnLookup};
use crate::formats::flatten::json_to_cell_text;
use crate::notes::ListNotes;
use crate::values::written::clean_cell;

/// A car with one of these facts has been a row before. What the reader left open then stays open.
const OF_READER: [Fact; 2] = [Fact::UnreadFacts, Fact::Guesses];

/// The facts from which others follow, or which contradict such others, each with its column.
static COLUMNS: LazyLock<Vec<(Fact, Column)>> = LazyLock::new(|| {
    let options = Options::default();
    let lookup = ColumnLookup::new(ReadPlan::LISTINGS, &options);

    [
        Fact::Make,
        Fact::Model,
        Fact::ModelYear,
        Fact::FirstRegistered,
        Fact::EverRegistered,
        Fact::Category,
        Fact::Body,
        Fact::Seats,
        Fact::GrossMassKg,
        Fact::Fuel,
        Fact::Powertrain,
        Fact::UnspecifiedHybrid,
        Fact::UnspecifiedNewEnergy,
        Fact::EngineCc,
        Fact::PowerKw,
        Fact::PowerHp,
        Fact::MotorPowerKw,
        Fact::RangeKm,
        Fact::Steering,
    ]
    .into_iter()
    .filter_map(|fact| {
        let heading = if fact == Fact::Fuel {
            "fuel"
        } else {
            fact.name()
        };
        Some((fact, lookup.find_column(0, heading).ok()?))
    })
    .collect()
});

/// The further facts and the guesses that a row with the stated facts would get. `stated` finds a value by its dotted name.
pub fn derive_facts<'a>(stated: impl Fn(&str) -> Option<&'a Json>) -> Map<String, Json> {
    let is_stated = |fact: Fact| stated(fact.name()).is_some();
    let is_imported = stated(Fact::Make.name())
        .and_then(Json::as_str)
        .is_some_and(|make| make.contains("进口"));
    let may_imply_more = is_stated(Fact::Model)
        || !is_stated(Fact::Fuel)
        || is_imported
        || is_stated(Fact::MotorPowerKw) && !is_stated(Fact::PowerKw);
    if !may_imply_more || OF_READER.into_iter().any(is_stated) {
        return Map::new();
    }

    let mut notes = ListNotes::default();
    let mut draft = RowDraft::new(ReadPlan::LISTINGS, CarRow::default(), &mut notes);
    for (fact, column) in &*COLUMNS {
        if let Some(text) = stated(fact.name()).and_then(json_to_cell_text) {
            draft.read_cell(column, &clean_cell(&text));
        }
    }
    let row = draft.finish_with_defaults(&[], &[]);

    let mut derived = RowFacts::from_row(&row).facts;
    derived.retain(|name, value| {
        stated(name).is_none()
            && match Fact::from_name(name) {
                // A list has notes for what a fuel or a body usually means. Here only the answer can name that assumption.
                Some(Fact::Powertrain) => {
                    value != "ICE"
                        && row
                            .title_values
                            .iter()
                            .any(|cell| &*cell.field == "powertrain")
                }
                Some(Fact::Category | Fact::UnreadFacts) => false,
                Some(Fact::EngineCcRounded) => !is_stated(Fact::EngineCc),
                Some(Fact::EmissionChina | Fact::EmissionEuro) => {
                    stated("vehicle.emission_standard").is_none()
                }
                _ => true,
            }
    });
    derived
}
