//! Reads the cells of one row. [`complete`](crate::cars::complete) then adds what follows from them.

mod amounts;
mod prices;
mod unread;

use std::sync::Arc;

use tongguan_language::text;
use tongguan_rules::Fact;
use tongguan_vocabulary::{PartialDate, is_placeholder_vin};

pub(crate) use self::amounts::StatedAmount;
pub(crate) use self::unread::MAX_FACT_CHARS;
use self::unread::UnreadCell;
use crate::cars::history::StatedRestrictions;
use crate::cars::powertrain::PowertrainWord;
use crate::cars::row::{CarRow, CellFault, abbreviate_cell};
use crate::cars::statements::Place;
use crate::columns::plan::ReadPlan;
use crate::columns::{Column, lenient};
use crate::notes::ListNotes;
use crate::proposed_setting::ProposedSetting;
use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::cell_error::CellError;
use crate::values::date::parse_range_within_year;
use crate::values::descriptions::names_driven_axle;
use crate::values::fields::{
    HISTORY, HeadingConfidence, UNIT_COLUMN, can_block_export, find_field,
};
use crate::values::kind::FieldKind;
use crate::values::mentions::{RestrictionQuestion, mentions_bar};
use crate::values::money::{
    CURRENCY, CUSTOMS_VALUE, FREIGHT, LIST_PRICE, PRICE, PURCHASE_CURRENCY, PURCHASE_PRICE,
};
use crate::values::number::is_bare_number;
use crate::values::phrases::normalise_case;
use crate::values::units::{EXACT_POWER, POWER};
use crate::values::value::{
    self, CellConversion, ParsedValue, Value, find_code_for_text, values_agree,
};
use crate::values::wording::field_label;
use crate::values::words::{FUEL, POWERTRAIN};
use crate::values::written::{has_wrong_check_digit, is_blank_value};

/// A value that a cell states for another field than that of its column.
#[derive(Debug, Clone)]
pub(crate) struct ValueForOtherField {
    pub(crate) cell: Cell,
    /// The cell that it follows from; `None` if the cell is just a word of the other field.
    pub(crate) origin: Option<Place>,
}

/// One row of a list while its cells are being read, with everything that is needed to complete it.
pub(crate) struct RowDraft<'a> {
    pub(crate) plan: ReadPlan,
    pub(crate) notes: &'a mut ListNotes,
    pub(crate) row: CarRow,
    pub(crate) related: Vec<ValueForOtherField>,
    pub(crate) titles: Vec<Place>,
    /// Titles, models and remarks, which may name the steering side.
    pub(crate) free_texts: Vec<Place>,
    /// The cell that gave each field its value, as it was written.
    pub(crate) cell_texts: Vec<(Arc<str>, String)>,
    pub(crate) history: StatedRestrictions,
    /// Fields for which two columns state different values.
    pub(crate) contradicted: Vec<Arc<str>>,
    /// A displacement without a unit that is too large for litres and too small for cubic centimetres.
    pub(crate) doubtful_displacement: Option<Place>,
    /// Prices, freight and assessed values, whose currencies are settled with the whole row.
    pub(crate) amounts: Vec<StatedAmount>,
    /// What the cells say about the powertrain in its own words.
    pub(crate) powertrains: Vec<PowertrainWord>,
    unread: Vec<UnreadCell>,
    /// The power that a description of the engine gives, in kW.
    pub(crate) power_of_engine: Option<(f64, Place)>,
    /// Values that may be about something else, because no heading names their field.
    pub(crate) guesses: Vec<Cell>,
    /// Dates that remarks give for the first registration.
    pub(crate) registrations_in_remarks: Vec<(PartialDate, Place)>,
}

impl<'a> RowDraft<'a> {
    pub(crate) fn new(plan: ReadPlan, mut row: CarRow, notes: &'a mut ListNotes) -> Self {
        row.language = notes.language;
        Self {
            plan,
            notes,
            row,
            related: Vec::new(),
            titles: Vec::new(),
            free_texts: Vec::new(),
            cell_texts: Vec::new(),
            history: StatedRestrictions::default(),
            contradicted: Vec::new(),
            doubtful_displacement: None,
            amounts: Vec::new(),
            powertrains: Vec::new(),
            unread: Vec::new(),
            power_of_engine: None,
            guesses: Vec::new(),
            registrations_in_remarks: Vec::new(),
        }
    }

    /// Reads a cell beside which other columns name these units or currencies.
    pub(crate) fn read_cell_with_units(&mut self, column: &Column, text: &str, units: &[Place]) {
        match units.first() {
            _ if self.is_money(column) => self.read_money(column, text, units),
            Some(unit) if is_bare_number(text) && column.format.unit.is_none() => {
                self.read_cell(column, &format!("{text} {}", unit.text));
            }
            _ => self.read_cell(column, text),
        }
    }

    /// True for a column of amounts that are read with their currency. Lists that need a VIN have no dealer's prices.
    fn is_money(&self, column: &Column) -> bool {
        match &*column.field {
            PRICE | PURCHASE_PRICE | FREIGHT => !self.plan.needs_vin,
            field => matches!(field, CUSTOMS_VALUE | LIST_PRICE),
        }
    }

    /// Reads a cell that [`clean_cell`](crate::values::written::clean_cell) has processed.
    pub(crate) fn read_cell(&mut self, column: &Column, text: &str) {
        match &*column.field {
            _ if text.is_empty() => {}
            HISTORY => self.read_restriction_cell(column, text),
            "remarks" => self.read_remark(column, text),
            "details" => self.read_details(column, text),
            "title" if is_blank_value(text) => {}
            "title" => {
                self.read_remark(column, text);
                self.titles.push(cell_with_heading(column, text));
            }
            UNIT_COLUMN => {}
            CURRENCY | PURCHASE_CURRENCY => self.read_currency(column, text),
            _ if self.is_money(column) => self.read_money(column, text, &[]),
            _ => match value::parse_cell(self.effective_field_kind(column), text, column.format) {
                Ok(None) => {}
                Ok(Some(parsed)) => self.accept_value(column, text, parsed),
                Err(error @ CellError::AmbiguousPower { .. }) => {
                    self.keep_power_without_unit(column, text, &error);
                }
                Err(error) => self.recover_unreadable_cell(column, text, &error),
            },
        }
    }

    /// The type by which a column's cells are parsed. This is the column's own type, except that listings (which need no
    /// VIN) keep more decimals of the power than the registry does, because tax limits are that exact.
    fn effective_field_kind(&self, column: &Column) -> FieldKind {
        match column.kind {
            FieldKind::Number(quantity) if quantity == POWER && !self.plan.needs_vin => {
                FieldKind::Number(EXACT_POWER)
            }
            kind => kind,
        }
    }

    /// Adds a value that a cell states for another field.
    pub(crate) fn add_value_for_other_field(&mut self, cell: Cell, column: &Column, text: &str) {
        let origin = Some(cell_with_heading(column, text));
        self.related.push(ValueForOtherField { cell, origin });
    }

    /// Stores a value that was read, after the checks and side effects of its field, and notes a conversion of its unit.
    fn accept_value(&mut self, column: &Column, text: &str, parsed: ParsedValue) {
        /// Bare numbers that are too large for the litres of a car, and too small for cubic centimetres.
        const DOUBTFUL_DISPLACEMENTS: std::ops::Range<u8> = 9..50;
        match (&*column.field, &parsed.value) {
            ("vin", Value::Text(vin)) => self.check_vin(column, vin),
            ("model", _) if !self.plan.needs_vin && mentions_bar(text) => {
                self.read_remark(column, text);
            }
            ("model", _) => self.free_texts.push(cell_with_heading(column, text)),
            // 汽油 under 动力类型 names the fuel too.
            ("powertrain", _) if (self.plan.wants_field)("title") => {
                let origin = Some(cell_with_heading(column, text));
                let fuel = read_fuel_or_powertrain_in_wrong_column("powertrain", text);
                self.related
                    .extend(fuel.map(|cell| ValueForOtherField { cell, origin }));
            }
            ("engine_cc", _)
                if column.format.unit.is_none()
                    && text
                        .parse::<u8>()
                        .is_ok_and(|number| DOUBTFUL_DISPLACEMENTS.contains(&number)) =>
            {
                self.doubtful_displacement = Some(cell_with_heading(column, text));
            }
            _ => {}
        }

        if let Some(conversion) = &parsed.conversion {
            self.note_conversion(column, conversion, text);
        }
        self.merge_value(column, text, parsed.value);
    }

    /// Adds a warning for a VIN that is a placeholder or has a wrong check digit.
    fn check_vin(&mut self, column: &Column, vin: &str) {
        let language = self.notes.language;
        let reason = if is_placeholder_vin(vin) {
            text!(language, "lists-cell-placeholder-vin")
        } else if has_wrong_check_digit(vin) {
            text!(language, "lists-cell-wrong-check-digit")
        } else {
            return;
        };

        self.row
            .warnings
            .push(self.column_fault(column, vin, reason.to_owned()));
    }

    /// Stores a value. If an earlier column has stated the field, restrictions are combined, a more exact date wins, and any
    /// other difference is reported as a contradiction.
    fn merge_value(&mut self, column: &Column, text: &str, value: Value) {
        let field = &*column.field;
        let merged = match (self.row.get(field), value) {
            (None, value) => value,
            // Two powertrains are combined with everything else that the row says about it.
            (Some(_), value) if field == "powertrain" => {
                return self.add_value_for_other_field(Cell::new(field, value), column, text);
            }
            // Neither column may hide a restriction of the other.
            (Some(Value::Text(earlier)), Value::Text(letters)) if field == "police_status" => {
                Value::Text(format!("{earlier}{letters}"))
            }
            (Some(Value::Truth(earlier)), Value::Truth(truth)) if can_block_export(field) => {
                Value::Truth(*earlier || truth)
            }
            (Some(Value::Members(earlier)), Value::Members(members)) => {
                let mut union = earlier.clone();
                for word in members.has {
                    union.include(word);
                }
                Value::Members(union)
            }
            (Some(Value::Date(earlier)), Value::Date(date))
                if earlier.first() <= date.first() && date.last() <= earlier.last() =>
            {
                Value::Date(date)
            }
            (Some(earlier), value) => {
                let is_name = matches!(column.kind, FieldKind::Text) && !self.plan.needs_vin;
                let is_secondary =
                    column.is_optional || column.confidence < HeadingConfidence::Firm;
                // The earlier value stays. A difference is no contradiction between free texts of a listing, or if this
                // column is optional or not firmly recognised.
                if !(is_name || is_secondary || values_agree(earlier, &value)) {
                    self.report_contradiction(column, text);
                }
                return;
            }
        };

        self.row.set(field, merged);
        self.cell_texts
            .push((column.field.clone(), text.to_owned()));
    }

    /// Records that this cell contradicts an earlier column, so that the field is dropped, and proposes to ignore this
    /// column.
    fn report_contradiction(&mut self, column: &Column, text: &str) {
        let language = self.notes.language;
        let first = self.row.heading(&column.field);
        let reason = text!(
            language,
            "lists-cell-contradiction",
            column = in_quotes(&first, language)
        );

        self.row
            .faults
            .push(self.column_fault(column, text, reason));
        self.contradicted.push(column.field.clone());
        self.notes
            .propose(ProposedSetting::ignore_column(&column.heading, language));
    }

    /// Handles a cell that is not a valid value of its column. Tries other readings in turn: a shortened VIN, a commercial
    /// use, a value in the wrong column, a longer description, a drive such as 4WD, a restriction. Reports the cell if none
    /// fits.
    fn recover_unreadable_cell(&mut self, column: &Column, text: &str, error: &CellError) {
        let heading = &column.heading;
        // Listings often show only a few characters of the VIN.
        if matches!(error, CellError::VinLength { length: ..=8 }) && !self.plan.needs_vin {
            let note = text!(
                self.notes.language,
                "lists-note-short-vin",
                heading = &**heading
            );
            self.notes.add("short vin", note);
            return;
        }

        if matches!(column.kind, FieldKind::Date)
            && !self.plan.needs_vin
            && let Some(date) = parse_range_within_year(text, column.format.order)
        {
            let note = text!(
                self.notes.language,
                "lists-note-range",
                heading = &**heading,
                text = text,
                date = date.to_string()
            );
            self.notes.add(&format!("{heading} range"), note);
            return self.merge_value(column, text, Value::Date(date));
        }

        // The registry needs the exact use nature, but an answer can do without it.
        if !self.plan.needs_vin && lenient::is_commercial_use(column, text) {
            self.accept_commercial_use(column, text);
            return;
        }

        let wants_field = self.plan.wants_field;
        if let Some(cell) = read_fuel_or_powertrain_in_wrong_column(&column.field, text)
            .filter(|cell| wants_field(&cell.field))
        {
            self.cell_texts
                .push((column.field.clone(), text.to_owned()));
            self.related.push(ValueForOtherField { cell, origin: None });
            return;
        }

        let is_reported = self.report_several_values(column, text);
        if let Some(mut cells) = lenient::recover_values_from_refused_cell(column, text, error) {
            let says_nothing = cells.is_empty();
            cells.retain(|cell| cell.field == column.field || wants_field(&cell.field));
            if says_nothing || !cells.is_empty() {
                self.store_described_values(column, text, cells);
                return;
            }
        }

        if is_reported {
            return;
        }

        if &*column.field == "powertrain" && names_driven_axle(&normalise_case(text)) {
            self.notes.note_column_names_driven_axle(heading, text);
            return;
        }

        if can_block_export(&column.field) && wants_field(HISTORY) {
            if self
                .history
                .read_answer_to_question(&RestrictionQuestion::default(), heading, text)
            {
                return;
            }
        } else if &*column.field == "use_nature" && wants_field(HISTORY) && !column.is_optional {
            // Commercial use limits the service life, and a car near that limit may not leave.
            self.history.record_unreadable_column(heading);
        }

        self.report_unreadable_cell(column, text, error.describe(self.notes.language));
    }

    /// Reports a cell about the engine that has two displacements or two powers; false for any other cell.
    fn report_several_values(&mut self, column: &Column, text: &str) -> bool {
        let fields = lenient::list_fields_with_several_values(column, &normalise_case(text));
        if !fields.is_empty() {
            let reason = CellError::SeveralNumbers.describe(self.notes.language);
            self.leave_fields_open(&fields, column, text, reason);
        }
        !fields.is_empty()
    }

    /// Warns of a cell with several values for these fields. The car is taken without them, and its answer says so.
    fn leave_fields_open(&mut self, fields: &[&str], column: &Column, text: &str, reason: String) {
        for field in fields {
            self.unread.push(UnreadCell {
                field: (*field).into(),
                cell: cell_with_heading(column, text),
                has_several_values: true,
            });
        }
        self.row
            .warnings
            .push(self.column_fault(column, text, reason));
    }

    /// Reports a cell that is left out; as a warning if its column only adds detail.
    pub(crate) fn report_unreadable_cell(&mut self, column: &Column, text: &str, reason: String) {
        if lenient::has_rival_numbers(column, text) {
            return self.leave_fields_open(&[&column.field], column, text, reason);
        }
        self.remember_unread_cell(&column.field, cell_with_heading(column, text));

        let fault = self.column_fault(column, text, reason);
        if column.is_optional && !can_block_export(&column.field) {
            self.row.warnings.push(fault);
        } else {
            self.row.faults.push(fault);
        }
    }

    /// Records that the car is in commercial use of an unknown kind, with a note for the user.
    fn accept_commercial_use(&mut self, column: &Column, text: &str) {
        self.related.push(ValueForOtherField {
            cell: Cell::commercial_use_of_unknown_kind(),
            origin: Some(cell_with_heading(column, text)),
        });

        let note = text!(
            self.notes.language,
            "lists-note-commercial-use",
            heading = &*column.heading,
            text = text
        );
        self.notes.add("commercial use", note);
    }

    /// Stores the values found in a descriptive cell: those of its own field at once, those of other fields as related
    /// values.
    fn store_described_values(&mut self, column: &Column, text: &str, cells: Vec<Cell>) {
        for cell in cells {
            if cell.field == column.field {
                self.merge_value(column, text, cell.value);
                continue;
            }

            if let ("engine_cc", "power_kw", Value::Number(power)) =
                (&*column.field, &*cell.field, &cell.value)
            {
                self.power_of_engine = Some((*power, cell_with_heading(column, text)));
            }
            self.add_value_for_other_field(cell, column, text);
        }
    }

    /// Reads a cell under a heading about restrictions, such as "Stolen?", and records a fault if it is not understood.
    fn read_restriction_cell(&mut self, column: &Column, text: &str) {
        let question = column.question.as_deref().cloned().unwrap_or_default();
        if self
            .history
            .read_answer_to_question(&question, &column.heading, text)
        {
            return;
        }

        let language = self.notes.language;
        let reason = text!(language, "lists-cell-unclear-history");
        self.row
            .faults
            .push(self.column_fault(column, text, reason));
        if question.has_other_words {
            self.notes
                .propose(ProposedSetting::ignore_column(&column.heading, language));
        }
    }

    /// Tells the user, once for each column and kind of conversion, how a cell was converted.
    fn note_conversion(&mut self, column: &Column, conversion: &CellConversion, text: &str) {
        let heading = &column.heading;
        let key = match conversion {
            CellConversion::FromUnit(unit) => format!("{heading} {unit}"),
            CellConversion::Litres => format!("{heading} litres"),
            CellConversion::SerialDate(_) | CellConversion::Timestamp(_) => {
                format!("{heading} day")
            }
            CellConversion::InferredUnit(..) => format!("{heading} inferred unit"),
        };
        // A doubtful displacement may still be rejected, so its conversion is not announced.
        if self.notes.has(&key)
            || matches!(conversion, CellConversion::Litres) && self.doubtful_displacement.is_some()
        {
            return;
        }

        let note = conversion.describe(
            heading,
            text,
            column.kind,
            self.notes.language,
            &self.notes.setting("unit", &format!("{heading}=…")),
        );
        self.notes.add(&key, note);
    }

    /// Leaves a field open because two places contradict each other, and asks once about such a pair.
    pub(crate) fn report_conflict(&mut self, field: &str, first: &Place, second: &Place) {
        let describe = |language| {
            let quote = |text: &str| in_quotes(&abbreviate_cell(text), language);
            text!(
                language,
                "lists-conflict",
                field = field_label(field, language),
                first = quote(&first.text),
                first_place = quote(&first.column),
                second = quote(&second.text),
                second_place = quote(&second.column)
            )
        };

        if self.plan.needs_vin {
            let fault = self.row.fault(field, "", describe(self.notes.language));
            self.row.faults.push(CellFault {
                column: String::new(),
                ..fault
            });
        } else {
            let line = self.row.line;
            self.notes.ask(
                &format!("conflict {field} {} {}", first.column, second.column),
                |language| {
                    text!(
                        language,
                        "lists-question-conflict",
                        line = line,
                        conflict = describe(language)
                    )
                },
            );
        }
    }

    /// Builds the fault for a cell of this column.
    pub(super) fn column_fault(
        &self,
        column: &Column,
        text: &str,
        reason: impl Into<String>,
    ) -> CellFault {
        CellFault {
            field: column.field.to_string(),
            column: column.heading.to_string(),
            value: abbreviate_cell(text),
            reason: reason.into(),
            language: self.notes.language,
        }
    }

    /// True if a column states the field, under its own name or under that of its fact.
    pub(crate) fn has_value_for(&self, name: &str) -> bool {
        let fact = find_field(name).map_or("", |field| field.fact);
        // The registry's vehicle type implies the body.
        let is_body = name == Fact::Body.name() && self.row.get("vehicle_type").is_some();
        is_body || self.row.get(name).is_some() || self.row.get(fact).is_some()
    }
}

/// Reads a word that stands in the wrong one of the fuel and powertrain columns: "electric" is a powertrain, not a fuel.
/// Returns the value for the other column.
fn read_fuel_or_powertrain_in_wrong_column(field: &str, text: &str) -> Option<Cell> {
    let (field, words) = match field {
        "fuel" => ("powertrain", POWERTRAIN),
        "powertrain" => ("fuel", FUEL),
        _ => return None,
    };
    Some(Cell::code(field, &find_code_for_text(words, text)?))
}

fn cell_with_heading(column: &Column, text: &str) -> Place {
    Place::new(&column.heading, text)
}
