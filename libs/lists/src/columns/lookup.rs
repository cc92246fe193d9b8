//! Finds the field that one heading names.

use std::sync::Arc;

use tongguan_rules::Fact;

use super::Column;
use crate::columns::heading::{self, HeadingMatch};
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::values::fact_fields::{ALL_FIELDS, fact_kind, list_field_for_fact};
use crate::values::fields::{FIELDS, HISTORY, HeadingConfidence, MOTOR_POWER, can_block_export};
use crate::values::kind::FieldKind;
use crate::values::mentions::{self, RestrictionQuestion};
use crate::values::money::{
    FREIGHT, PRICE, PURCHASE_CURRENCY, PURCHASE_PRICE, names_purchase_price,
};
use crate::values::spelling::normalize;
use crate::values::units::AMOUNT;
use crate::values::value::ColumnFormat;
use crate::values::written::clean_cell;

/// Headings of a legal state, as [`normalize`] writes them.
const LEGAL_STATES: [&str; 6] = [
    "法律状态",
    "权属状态",
    "titlestatus",
    "legalstatus",
    "юридическийстатус",
    "юридическаячистота",
];

/// Parts of headings of free text that may mention a restriction.
const REMARK_WORDS: [&str; 11] = [
    "备注",
    "描述",
    "车况",
    "状态",
    "remark",
    "comment",
    "description",
    "status",
    "примечан",
    "описание",
    "состояние",
];

/// Why a heading gives no column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnrecognisedHeading {
    /// The heading names no field that the caller wants.
    Unknown,
    /// The heading names this field, but with an addition that may change its meaning.
    Doubtful(&'static str),
}

/// Finds the field of a heading, for one caller and one file.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ColumnLookup<'a> {
    pub(crate) plan: ReadPlan,
    pub(crate) options: &'a Options,
}

impl<'a> ColumnLookup<'a> {
    pub(crate) fn new(plan: ReadPlan, options: &'a Options) -> Self {
        Self { plan, options }
    }

    /// Finds the field of the column with this heading. The caller's mappings come first, then the caller's own columns, then
    /// the names of facts, then the known headings.
    pub(crate) fn find_column(
        self,
        index: usize,
        heading_text: &str,
    ) -> Result<Column, UnrecognisedHeading> {
        let heading_text = clean_cell(heading_text);
        let is_wanted = self.plan.wants_field;
        let mut mappings = self.options.mappings.iter().rev();
        if let Some(mapping) =
            mappings.find(|mapping| mapping.normalized_heading == normalize(&heading_text))
        {
            let target = mapping
                .target
                .clone()
                .filter(|target| is_wanted(&target.field));
            let mut column = target.ok_or(UnrecognisedHeading::Unknown)?;
            column.format.unit =
                heading::find_unit_in_heading(column.kind, &heading_text).or(column.format.unit);
            return Ok(Column {
                index,
                heading: heading_text.into(),
                ..column
            });
        }

        if let Some((field, kind)) = (self.plan.custom_column)(&heading_text) {
            let mut column = Column::new(index, &heading_text, &field, kind);
            column.find_unit_in_own_heading();
            return Ok(column);
        }

        let mut column = match column_for_fact_name(index, &heading_text) {
            Some(column) => column,
            None if names_purchase_price(&heading_text) => {
                column_for_purchase_price(index, &heading_text)
            }
            None => {
                column_for_worded_heading(index, &heading_text).map_err(|error| match error {
                    UnrecognisedHeading::Doubtful(field) if is_wanted(field) => error,
                    _ => UnrecognisedHeading::Unknown,
                })?
            }
        };

        // Papers give a motor's power (电机功率) as the vehicle's. In a listing it must not pass for that of a hybrid's engine.
        if !self.plan.needs_vin && &*column.field == "power_kw" && heading_text.contains("电机") {
            column.field = MOTOR_POWER.into();
        }

        // A list of cars to be registered has no use for a dealer's prices.
        let is_unwanted_money =
            self.plan.needs_vin && column.is_optional && matches!(&*column.field, PRICE | FREIGHT);
        // A cost sheet starts from the column that the caller has set as the price.
        let is_unwanted_purchase = matches!(&*column.field, PURCHASE_PRICE | PURCHASE_CURRENCY)
            && (self.plan.needs_vin || self.options.sets_column_as(PRICE));
        if !is_wanted(&column.field) || is_unwanted_money || is_unwanted_purchase {
            return Err(UnrecognisedHeading::Unknown);
        }
        Ok(column)
    }

    /// Like [`Self::find_column`], but only for a heading that cannot be the value of a cell.
    pub(super) fn find_unambiguous_column(self, heading_text: &str) -> Option<Column> {
        self.find_column(0, heading_text)
            .ok()
            .filter(Column::is_evidence_of_heading_line)
    }
}

/// The column for the dotted name of a fact.
fn column_for_fact_name(index: usize, heading: &str) -> Option<Column> {
    let name = heading.strip_prefix("facts.").unwrap_or(heading);
    let kind = fact_kind(name)?;

    // These two facts have values that the list field lacks, such as "silver" and "electric", so they are read as facts.
    let has_own_words = matches!(Fact::from_name(name), Some(Fact::Colour | Fact::Fuel));
    let mut column = match list_field_for_fact(name).filter(|_| !has_own_words) {
        Some(field) => Column::new(index, heading, field.name, field.kind),
        None => Column::new(index, heading, name, kind),
    };
    column.find_unit_in_own_heading();
    Some(column)
}

fn column_for_purchase_price(index: usize, heading: &str) -> Column {
    let mut column = Column::new(index, heading, PURCHASE_PRICE, FieldKind::Number(AMOUNT));
    column.is_optional = true;
    column.format.unit = heading::find_unit_in_heading(column.kind, heading);
    column.doubt_bare_numbers();
    column
}

/// Finds the column for a heading in words. A heading that names no field may still ask about restrictions or hold remarks.
fn column_for_worded_heading(
    index: usize,
    heading_text: &str,
) -> Result<Column, UnrecognisedHeading> {
    let doubted_field = match heading::parse_heading(heading_text) {
        HeadingMatch::Field(named) => {
            let field = &ALL_FIELDS[named.index];
            let is_guess = named.confidence == HeadingConfidence::Guess;
            let mut column = Column {
                format: ColumnFormat {
                    unit: named.unit,
                    order: named.order,
                    ..ColumnFormat::default()
                },
                confidence: if can_block_export(field.name) {
                    HeadingConfidence::Firm
                } else {
                    named.confidence
                },
                // The fields after those of `FIELDS` only add detail.
                is_optional: named.index >= FIELDS.len() || is_guess,
                ..Column::new(index, heading_text, field.name, field.kind)
            };
            column.find_unit_in_own_heading();
            column.doubt_bare_numbers();
            return Ok(column);
        }
        HeadingMatch::Doubtful(field) => Some(field),
        HeadingMatch::Unknown => None,
    };

    let name = normalize(heading_text);
    let is_legal_state =
        LEGAL_STATES.contains(&name.as_str()) || doubted_field.is_some_and(can_block_export);
    let question = mentions::parse_restriction_heading(heading_text)
        .or(is_legal_state.then(RestrictionQuestion::default));
    let field = match question {
        Some(_) => HISTORY,
        None if REMARK_WORDS.iter().any(|word| name.contains(word)) => "remarks",
        None => {
            return Err(
                doubted_field.map_or(UnrecognisedHeading::Unknown, UnrecognisedHeading::Doubtful)
            );
        }
    };
    Ok(Column {
        is_optional: true,
        question: question.map(Arc::new),
        ..Column::new(index, heading_text, field, FieldKind::Text)
    })
}

/// The fact that a heading states, or else the name of its field; `None` for an unknown heading.
pub fn field_of_heading(heading: &str) -> Option<&'static str> {
    let options = Options::default();
    let column = ColumnLookup::new(ReadPlan::LISTINGS, &options)
        .find_column(0, heading)
        .ok()?;
    let field = ALL_FIELDS
        .iter()
        .find(|field| field.name == &*column.field)?;

    Some(match field.name {
        "odometer" => Fact::OdometerKm.name(),
        "destination" => Fact::Destination.name(),
        name if field.fact.is_empty() => name,
        _ => field.fact,
    })
}
