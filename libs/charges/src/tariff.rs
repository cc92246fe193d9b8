//! A market's tariff, checked and compiled.

use std::collections::{BTreeMap, BTreeSet};

use rust_decimal::Decimal;
use serde_json::Value;
use time::Date;

use crate::age_limits::AgeLimits;
use crate::car::{Car, FormulaInput, Powertrain};
use crate::causes::UncertaintyCauses;
use crate::dated_values::DatedValue;
use crate::file::{Confidence, CurrencyChoice, Source, TariffFile, Text, Unit};
use crate::formula::{Condition, Formula};
use crate::money::Currency;
use crate::table::Table;
use crate::vehicle_class::{Body, VehicleClass};

/// A mistake in a tariff.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {message}")]
pub struct TariffProblem {
    /// The place below `tariff`, such as `lines.2.percent`.
    pub path: String,
    /// What is wrong there.
    pub message: String,
}

/// The charges of one market, or a layer that several markets share.
#[derive(Debug, Clone)]
pub struct Tariff {
    /// The tariff as it was written, without its layers.
    pub(crate) file: TariffFile,
    pub(crate) categories: Vec<String>,
    /// The names of charges, routes and limits, with those of the layers.
    pub(crate) names: BTreeMap<String, Text>,
    pub(crate) definitions: Vec<NamedDefinition>,
    /// The named values that give yes or no.
    pub(crate) conditions: Vec<Condition>,
    /// The indexes of the definitions that are lines, in the order in which they are shown.
    pub(crate) lines: Vec<usize>,
    pub(crate) tables: Vec<Table>,
    pub(crate) routes: Vec<CustomsRoute>,
    pub(crate) notes: Vec<Text>,
    pub(crate) thresholds: Vec<Threshold>,
    pub(crate) dated_values: Vec<DatedValue>,
    /// The days that formulas and tables name.
    pub(crate) named_days: BTreeSet<Date>,
    pub(crate) age_limits: AgeLimits,
    pub(crate) reads_importer: bool,
    pub(crate) reads_registration: bool,
}

impl Tariff {
    /// Checks and compiles the `tariff` section of a pack. `layers` are the tariffs that it extends, nearest first.
    pub fn compile(section: &Value, layers: &[&Self]) -> Result<Self, Vec<TariffProblem>> {
        let file: TariffFile = serde_path_to_error::deserialize(section).map_err(|error| {
            vec![TariffProblem {
                path: error.path().to_string().replace('[', ".").replace(']', ""),
                message: error.into_inner().to_string(),
            }]
        })?;

        let mut merged = file.clone();
        for layer in layers {
            merged.inherit(&layer.file);
        }

        crate::compile::compile_tariff(file, &merged)
    }

    /// The destination's currency. A layer has none, and gives no estimates.
    pub fn currency(&self) -> Option<Currency> {
        self.file.currency
    }

    /// The last day for which the rates are known. Later declarations are estimated at the last known rates.
    pub fn last_day(&self) -> Option<Date> {
        self.file.to.map(|day| day.0)
    }

    /// The day by which the sources must be read again.
    pub fn review_day(&self) -> Option<Date> {
        self.file.review.map(|day| day.0)
    }

    /// The day by which the sources had to be read again, if it has passed.
    pub fn overdue_since(&self, today: Date) -> Option<Date> {
        self.review_day().filter(|day| *day < today)
    }

    /// The class whose lines a vehicle pays; `None` if the tariff does not cover it.
    pub(crate) fn charged_class(&self, car: &Car) -> Option<VehicleClass> {
        // No source says how any market taxes a fuel cell.
        if car.powertrain == Some(Powertrain::FuelCell) {
            return None;
        }
        if self.categories.contains(&car.category) {
            return Some(VehicleClass::Car);
        }

        let class = car.class()?;
        let has_usual_heading = match car.body {
            Some(Body::Other) => false,
            Some(Body::SpecialPurpose) => class != VehicleClass::Bus,
            _ => true,
        };
        (has_usual_heading && self.file.commercial_vehicles.contains(&class)).then_some(class)
    }

    /// The name of the line with this id, if the tariff has such a line.
    pub fn line_name(&self, id: &str) -> Option<&Text> {
        self.line_definitions()
            .find(|(_, line)| line.id == id)
            .map(|(_, line)| &line.name)
    }

    /// The name of a charge that this tariff or one of its layers knows.
    pub fn find_name(&self, id: &str) -> Option<&Text> {
        self.names.get(id)
    }

    /// True if a private person may pay other amounts than a company.
    pub fn tells_importers_apart(&self) -> bool {
        self.reads_importer
    }

    /// The lines with their indexes among the definitions.
    pub(crate) fn line_definitions(&self) -> impl Iterator<Item = (usize, &LineDefinition)> {
        self.lines
            .iter()
            .filter_map(|index| match &self.definitions[*index] {
                NamedDefinition::Line(line) => Some((*index, line)),
                NamedDefinition::Value { .. } => None,
            })
    }
}

/// A customs procedure with charges of its own, such as a passenger declaration.
#[derive(Debug, Clone)]
pub struct CustomsRoute {
    /// Its id in the tariff.
    pub id: String,
    /// Its name.
    pub name: Text,
    /// Who may use it.
    pub(crate) when: Condition,
}

/// A figure that formulas refer to by name.
#[derive(Debug, Clone)]
pub(crate) enum NamedDefinition {
    Value {
        formula: Formula,
        /// `None` for a plain number.
        currency: Option<CurrencyChoice>,
    },
    Line(LineDefinition),
}

/// One charge of a tariff, such as the import duty, with its cases in the order in which they are tried.
#[derive(Debug, Clone)]
pub(crate) struct LineDefinition {
    pub(crate) id: String,
    pub(crate) name: Text,
    pub(crate) is_outside_total: bool,
    pub(crate) is_due_at_registration: bool,
    pub(crate) cases: Vec<ChargeCase>,
}

/// One way to compute a line: base × rate + `plus`, held between `at_least` and `at_most`.
#[derive(Debug, Clone)]
pub(crate) struct ChargeCase {
    pub(crate) classes: Vec<VehicleClass>,
    pub(crate) when: Condition,
    pub(crate) currency: CurrencyChoice,
    pub(crate) unit: Unit,
    pub(crate) base: Formula,
    pub(crate) rate: Option<Formula>,
    pub(crate) plus: Option<Formula>,
    pub(crate) at_least: Option<Formula>,
    pub(crate) at_most: Option<Formula>,
    pub(crate) sources: Vec<Source>,
    pub(crate) confidence: Confidence,
    /// The note that accompanies this case, if it has one.
    pub(crate) note: UncertaintyCauses,
}

/// A limit of an input at which the charges jump. A car `within` this distance of it is told about the other side.
#[derive(Debug, Clone)]
pub(crate) struct Threshold {
    pub(crate) name: Text,
    pub(crate) input: FormulaInput,
    pub(crate) limit: Decimal,
    pub(crate) within: Decimal,
}
