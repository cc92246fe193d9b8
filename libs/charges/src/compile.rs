//! Compiles a tariff file, and collects all its mistakes.

mod dated_values;
mod expression;

use std::collections::{BTreeMap, BTreeSet};

use rust_decimal::Decimal;
use serde_json::Value;
use time::Date;

use self::expression::Expression;
use crate::age_limits::AgeLimits;
use crate::car::{FlagInput, FormulaInput, date_as_yyyymmdd};
use crate::causes::{MAX_NOTES, UncertaintyCauses};
use crate::file::{
    Confidence, CurrencyChoice, Day, FormulaText, LineFile, Number, SourceKind, TableFile,
    TariffFile, Text, Unit, ValueFile,
};
use crate::formula::Condition;
use crate::table::{Table, TableBand, append_row};
use crate::tariff::{
    ChargeCase, CustomsRoute, LineDefinition, NamedDefinition, Tariff, TariffProblem, Threshold,
};

/// The most values, tables and lines of a tariff with its layers.
const MAX_DEFINITIONS: usize = 200;
/// The most names in a row that may refer to each other. It bounds the stack of an estimate.
const MAX_REFERENCE_CHAIN: usize = 12;
const MAX_ROUTES: usize = 8;
/// Inputs whose names a published tariff may already use for something of its own. Its own meaning wins.
const UNRESERVED_INPUTS: [&str; 14] = [
    "truck",
    "bus",
    "trailer",
    "tractor_unit",
    "special_purpose",
    "gross_mass_kg",
    "converted_steering",
    "licensed_carrier",
    "repeated_import",
    "motor_power_kw",
    "seats",
    "euro_class",
    "lpg",
    "years_registered",
];

/// Compiles a tariff. `merged` is `file` together with the layers that it extends.
pub(crate) fn compile_tariff(
    file: TariffFile,
    merged: &TariffFile,
) -> Result<Tariff, Vec<TariffProblem>> {
    let mut compiler = TariffCompiler {
        file: merged,
        definitions: Vec::new(),
        conditions: Vec::new(),
        tables: Vec::new(),
        symbols: BTreeMap::new(),
        open_names: Vec::new(),
        chain_length: 0,
        named_days: BTreeSet::new(),
        age_limits: AgeLimits::default(),
        reads_importer: false,
        reads_registration: false,
        problems: Vec::new(),
    };

    compiler.check_limits_and_unique_names();
    if !compiler.problems.is_empty() {
        return Err(compiler.problems);
    }

    // Lines are shown in the order in which they are compiled: those of the layers first, and each after those that it uses.
    let (own_lines, inherited_lines) = merged.lines.split_at(file.lines.len());
    let mut lines = Vec::new();
    for line in inherited_lines.iter().chain(own_lines) {
        if let Some(symbol) = compiler.resolve_name(&line.id)
            && !lines.contains(&symbol.index)
        {
            lines.push(symbol.index);
        }
    }
    lines.sort_unstable();

    for name in merged.values.keys().chain(merged.tables.keys()) {
        compiler.resolve_name(name);
    }
    let routes = compiler.compile_routes();
    let thresholds = compiler.compile_thresholds();
    let dated_values = compiler.compile_dated_values();

    if !compiler.problems.is_empty() {
        return Err(compiler.problems);
    }
    Ok(Tariff {
        file,
        categories: merged.categories.clone(),
        names: merged.names.clone(),
        definitions: compiler.definitions,
        conditions: compiler.conditions,
        lines,
        tables: compiler.tables,
        routes,
        notes: merged.notes.values().cloned().collect(),
        thresholds,
        dated_values,
        named_days: compiler.named_days,
        age_limits: compiler.age_limits,
        reads_importer: compiler.reads_importer,
        reads_registration: compiler.reads_registration,
    })
}

/// The type of a formula's result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FormulaType {
    Number,
    Condition,
}

/// A compiled value, line or table.
#[derive(Debug, Clone, Copy)]
struct CompiledSymbol {
    /// Its index among the tariff's definitions, conditions or tables.
    index: usize,
    result: FormulaType,
    /// The length of the longest chain of references that begins with it.
    chain_length: usize,
}

/// Compiles the values, tables and lines of one tariff on demand, and collects all their mistakes.
struct TariffCompiler<'a> {
    file: &'a TariffFile,
    definitions: Vec<NamedDefinition>,
    conditions: Vec<Condition>,
    tables: Vec<Table>,
    /// The names that were compiled so far; `None` for those with a mistake.
    symbols: BTreeMap<String, Option<CompiledSymbol>>,
    /// The names that are being compiled, outermost first.
    open_names: Vec<String>,
    /// The longest chain of references in the name that is being compiled.
    chain_length: usize,
    named_days: BTreeSet<Date>,
    age_limits: AgeLimits,
    reads_importer: bool,
    reads_registration: bool,
    problems: Vec<TariffProblem>,
}

impl TariffCompiler<'_> {
    /// Records a mistake at a path of the tariff file.
    fn report_problem(&mut self, path: &str, message: impl Into<String>) {
        self.problems.push(TariffProblem {
            path: path.to_owned(),
            message: message.into(),
        });
    }

    /// Checks the tariff as a whole: its size limits, the fields that a market's tariff needs, and that no name is used
    /// twice.
    fn check_limits_and_unique_names(&mut self) {
        let file = self.file;

        if file.values.len() + file.tables.len() + file.lines.len() > MAX_DEFINITIONS {
            self.report_problem(
                "lines",
                format!("a tariff has at most {MAX_DEFINITIONS} values, tables and lines"),
            );
        }
        if file.notes.len() > MAX_NOTES {
            self.report_problem("notes", format!("a tariff has at most {MAX_NOTES} notes"));
        }
        if file.routes.len() > MAX_ROUTES {
            self.report_problem(
                "routes",
                format!("a tariff has at most {MAX_ROUTES} routes"),
            );
        }

        // Only the tariff of a market has a currency; a shared layer may leave these fields out.
        let is_complete =
            file.from.and(file.to).and(file.review).is_some() && !file.categories.is_empty();
        if file.currency.is_some() && !is_complete {
            self.report_problem(
                "currency",
                "a market's tariff needs `from`, `to`, `review` and `categories`",
            );
        }

        let line_ids: BTreeSet<_> = file.lines.iter().map(|line| &line.id).collect();
        let route_ids = file.routes.iter().map(|route| &route.id);
        let mut names = BTreeSet::new();
        for name in file
            .values
            .keys()
            .chain(file.tables.keys())
            .chain(line_ids)
            .chain(route_ids)
        {
            let is_input =
                FormulaInput::from_name(name).is_some() || FlagInput::from_name(name).is_some();
            if !names.insert(name) || (is_input && !UNRESERVED_INPUTS.contains(&name.as_str())) {
                self.report_problem("values", format!("`{name}` names two things; rename one"));
            }
        }
    }

    /// Returns the compiled value, table or line of this name, and compiles it on first use. Reports a name that depends on
    /// itself.
    fn resolve_name(&mut self, name: &str) -> Option<CompiledSymbol> {
        if !self.symbols.contains_key(name) {
            if self.open_names.iter().any(|open| open == name) {
                let circle = self.open_names.join(" → ");
                self.report_problem(
                    "values",
                    format!("`{name}` depends on itself: {circle} → {name}"),
                );
                return None;
            }

            let symbol = self.compile_name(name);
            self.symbols.insert(name.to_owned(), symbol);
        }

        let symbol = self.symbols[name]?;
        self.chain_length = self.chain_length.max(symbol.chain_length);
        Some(symbol)
    }

    /// Compiles the table, value or line of this name, and refuses a chain of references that is too long.
    fn compile_name(&mut self, name: &str) -> Option<CompiledSymbol> {
        let too_long_message = format!(
            "more than {MAX_REFERENCE_CHAIN} names in a row refer to each other at `{name}`"
        );
        if self.open_names.len() >= MAX_REFERENCE_CHAIN {
            self.report_problem("values", too_long_message);
            return None;
        }

        self.open_names.push(name.to_owned());
        // `resolve_name` raises `self.chain_length` for each name that this one uses. So the count starts at zero here,
        // and the count of the caller is restored afterwards.
        let outer_length = std::mem::take(&mut self.chain_length);
        let compiled = if let Some(table) = self.file.tables.get(name) {
            self.compile_table(name, table)
                .map(|index| (index, FormulaType::Number))
        } else if let Some(value) = self.file.values.get(name) {
            self.compile_value(name, value)
        } else {
            self.compile_line(name)
                .map(|index| (index, FormulaType::Number))
        };
        let chain_length = std::mem::replace(&mut self.chain_length, outer_length) + 1;
        self.open_names.pop();

        if chain_length > MAX_REFERENCE_CHAIN {
            self.report_problem("values", too_long_message);
            return None;
        }
        compiled.map(|(index, result)| CompiledSymbol {
            index,
            result,
            chain_length,
        })
    }

    /// Stores a definition, and returns its index.
    fn add_definition(&mut self, definition: NamedDefinition) -> usize {
        self.definitions.push(definition);
        self.definitions.len() - 1
    }

    /// Compiles a named value, and returns its index with its type.
    fn compile_value(&mut self, name: &str, value: &ValueFile) -> Option<(usize, FormulaType)> {
        let (text, currency) = match value {
            ValueFile::Money { currency, amount } => (amount.0.clone(), Some(*currency)),
            ValueFile::Number(number) => (number.to_string(), None),
            ValueFile::Formula(text) => (text.clone(), None),
        };

        match self.compile_expression(&format!("values.{name}"), &text)? {
            Expression::Number(formula) => {
                let index = self.add_definition(NamedDefinition::Value { formula, currency });
                Some((index, FormulaType::Number))
            }
            Expression::Condition(condition) => {
                self.conditions.push(condition);
                Some((self.conditions.len() - 1, FormulaType::Condition))
            }
        }
    }

    /// Compiles a table with its rows and the formulas that select a row, and returns its index.
    fn compile_table(&mut self, name: &str, table: &TableFile) -> Option<usize> {
        let path = format!("tables.{name}");
        if !(1..=3).contains(&table.by.len()) {
            self.report_problem(&path, "`by` needs one to three formulas");
            return None;
        }

        let mut bands = Vec::new();
        for (index, row) in table.rows.iter().enumerate() {
            if let Err(message) = self.append_table_row(&mut bands, table, row) {
                self.report_problem(&format!("{path}.rows.{index}"), message);
            }
        }

        let keys = table
            .by
            .iter()
            .map(|key| self.compile_formula(&format!("{path}.by"), key))
            .collect::<Option<_>>()?;
        let compiled = Table {
            keys,
            currency: table.currency.unwrap_or(CurrencyChoice::Local),
            bands,
        };
        self.age_limits.record_table(&compiled);
        self.tables.push(compiled);
        Some(self.tables.len() - 1)
    }

    /// Parses one row of a table, its upper limits and then its cells, and appends it to the bands.
    fn append_table_row(
        &mut self,
        bands: &mut Vec<TableBand>,
        table: &TableFile,
        row: &[Value],
    ) -> Result<(), String> {
        let width = table.by.len() + table.columns.len();
        if row.len() != width {
            return Err(format!(
                "the row has {} entries, and needs {width}: its limits, then its columns",
                row.len()
            ));
        }

        let mut entries = Vec::new();
        for (index, entry) in row.iter().enumerate() {
            // A row begins with its limits, where "any" means no limit. In the cells after them, "unknown" means no
            // figure.
            let word_for_none = if index < table.by.len() {
                "any"
            } else {
                "unknown"
            };
            entries.push(match entry {
                Value::Number(number) => {
                    Some(Number::try_from(number.as_f64().unwrap_or_default())?.0)
                }
                Value::String(word) if word == word_for_none => None,
                Value::String(day) if index < table.by.len() => {
                    Some(self.parse_and_record_day(day)?)
                }
                other => return Err(format!("{other} is neither a number nor `{word_for_none}`")),
            });
        }

        let (limits, cells) = entries.split_at(table.by.len());
        append_row(bands, limits, cells)
            .map_err(|_| "the row's limits must lie above those of the row before it".to_owned())
    }

    /// Converts a date of a formula or a table to YYYYMMDD, and records it as a day on which charges may change.
    fn parse_and_record_day(&mut self, text: &str) -> Result<Decimal, String> {
        let Day(day) = Day::try_from(text.to_owned())?;
        self.named_days.insert(day);
        Ok(date_as_yyyymmdd(day))
    }

    /// Compiles all cases of the charge with this id, and returns the index of its definition.
    fn compile_line(&mut self, line_id: &str) -> Option<usize> {
        let entries: Vec<_> = self
            .file
            .lines
            .iter()
            .enumerate()
            .filter(|(_, line)| line.id == line_id)
            .collect();

        // Compiles every case, so that all mistakes are reported.
        let cases: Vec<_> = entries
            .iter()
            .map(|(index, line)| self.compile_charge_case(&format!("lines.{index}"), line))
            .collect();

        let line = LineDefinition {
            id: line_id.to_owned(),
            name: self.find_display_name("lines", line_id)?,
            is_outside_total: entries.iter().any(|(_, line)| line.outside_total),
            is_due_at_registration: entries.iter().any(|(_, line)| line.due_at_registration),
            cases: cases.into_iter().collect::<Option<_>>()?,
        };
        Some(self.add_definition(NamedDefinition::Line(line)))
    }

    /// Compiles one case of a charge: its condition, its base and rate, its limits and its sources.
    fn compile_charge_case(&mut self, path: &str, line: &LineFile) -> Option<ChargeCase> {
        let problems_before = self.problems.len();

        let (unit, base, rate) = match (&line.amount, &line.base, &line.percent, &line.rate) {
            (Some(amount), None, None, None) => (Unit::Fixed, amount, None),
            (None, Some(base), Some(percent), None) => (Unit::Percent, base, Some(percent)),
            (None, Some(base), None, Some(rate)) => {
                (line.per.unwrap_or(Unit::Coefficient), base, Some(rate))
            }
            _ => {
                self.report_problem(
                    path,
                    "a line needs `amount`, or `base` with one of `percent` and `rate`",
                );
                return None;
            }
        };

        let when = self.compile_condition(&format!("{path}.when"), line.when.as_ref());
        let mut compile_numeric_argument = |field: &str, text: Option<&FormulaText>| {
            self.compile_formula(&format!("{path}.{field}"), text?)
        };
        let base = compile_numeric_argument(
            if unit == Unit::Fixed {
                "amount"
            } else {
                "base"
            },
            Some(base),
        );
        let rate = compile_numeric_argument(
            if unit == Unit::Percent {
                "percent"
            } else {
                "rate"
            },
            rate,
        );
        let plus = compile_numeric_argument("plus", line.plus.as_ref());
        let at_least = compile_numeric_argument("at_least", line.at_least.as_ref());
        let at_most = compile_numeric_argument("at_most", line.at_most.as_ref());

        self.check_sources(path, line);
        let note = match line.note.as_deref().map(|id| self.find_note(id)) {
            Some(Err(message)) => {
                self.report_problem(&format!("{path}.note"), message);
                return None;
            }
            Some(Ok(note)) => note,
            None => UncertaintyCauses::NONE,
        };

        (self.problems.len() == problems_before).then_some(ChargeCase {
            classes: line.classes.clone(),
            when: when?,
            currency: line.currency.unwrap_or(CurrencyChoice::Local),
            unit,
            base: base?,
            rate,
            plus,
            at_least,
            at_most,
            sources: line
                .sources
                .iter()
                .filter_map(|id| self.file.sources.get(id).cloned())
                .collect(),
            confidence: line.confidence,
            note,
        })
    }

    /// Reports a charge whose sources are missing, unknown, or too weak for its stated confidence.
    fn check_sources(&mut self, path: &str, line: &LineFile) {
        let path = format!("{path}.sources");

        let mut is_official = false;
        for id in &line.sources {
            match self.file.sources.get(id) {
                Some(source) => is_official |= source.kind != SourceKind::Secondary,
                None => self.report_problem(&path, format!("there is no source `{id}`")),
            }
        }

        let source_count = BTreeSet::from_iter(&line.sources).len();
        if source_count == 0 {
            self.report_problem(&path, "a line needs a source");
        } else if line.confidence == Confidence::High && !is_official && source_count < 2 {
            self.report_problem(
                &path,
                "`high` needs the law, an official page or two independent sources",
            );
        }
    }

    /// The cause of uncertainty that stands for the note with this id.
    fn find_note(&self, note_id: &str) -> Result<UncertaintyCauses, String> {
        self.file
            .notes
            .keys()
            .position(|note| note == note_id)
            .map(UncertaintyCauses::from_note)
            .ok_or_else(|| format!("there is no note `{note_id}`"))
    }

    /// The translated name of a line, a route or a threshold; reports it if it is missing.
    fn find_display_name(&mut self, path: &str, id: &str) -> Option<Text> {
        let name = self.file.names.get(id).cloned();
        if name.is_none() {
            self.report_problem(path, format!("`{id}` needs an entry in `names`"));
        }
        name
    }

    /// Compiles the customs procedures, each with the condition under which it may be used.
    fn compile_routes(&mut self) -> Vec<CustomsRoute> {
        let mut routes = Vec::new();

        for (index, route) in self.file.routes.iter().enumerate() {
            let path = format!("routes.{index}");
            let name = self.find_display_name(&path, &route.id);
            let when = self.compile_condition(&path, route.when.as_ref());
            routes.extend(name.zip(when).map(|(name, when)| CustomsRoute {
                id: route.id.clone(),
                name,
                when,
            }));
        }

        routes
    }

    /// Compiles the limits, such as 160 hp, near which an estimate also shows the other side.
    fn compile_thresholds(&mut self) -> Vec<Threshold> {
        let mut thresholds = Vec::new();

        for (index, threshold) in self.file.thresholds.iter().enumerate() {
            let path = format!("thresholds.{index}");
            let input = FormulaInput::from_name(&threshold.of).filter(|input| {
                matches!(
                    input,
                    FormulaInput::Age
                        | FormulaInput::EngineCc
                        | FormulaInput::PowerKw
                        | FormulaInput::Power30MinKw
                )
            });
            let Some(input) = input else {
                self.report_problem(
                    &path,
                    "`of` is one of age, engine_cc, power_kw and power_30min_kw",
                );
                continue;
            };

            thresholds.extend(
                self.find_display_name(&path, &threshold.id)
                    .map(|name| Threshold {
                        name,
                        input,
                        limit: threshold.at.0,
                        within: threshold.within.0,
                    }),
            );
        }

        thresholds
    }
}
