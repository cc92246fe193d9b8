//! Compiles calls of the functions that give a value: dates, ages, stages and extremes.

use cel::common::ast::{CallExpr, IdedExpr};
use tongguan_facts::Fact;
use tongguan_vocabulary::PartialDate;

use super::{ExpressionCompiler, Operands, dotted_name};
use crate::day::from_date;
use crate::emission::Stage;
use crate::events::VOYAGE;
use crate::lang::code::{DatePart, DateShiftUnit, NumberNode, NumberRef, TimeUnit};
use crate::lang::eval::FactSet;
use crate::lang::types::{CheckedValue, ValueType};

impl ExpressionCompiler<'_> {
    /// Compiles a call to one of [`super::VALUE_FUNCTIONS`].
    pub(super) fn compile_function_call(
        &mut self,
        node: &IdedExpr,
        call: &CallExpr,
    ) -> Option<CheckedValue> {
        let args = call.args.as_slice();
        let arity = match call.func_name.as_str() {
            "date" | "start_of_year" | "end_of_year" | "start_of_month" | "end_of_month"
            | "year" | "month" | "stage" | "issued" | "expires" => 1,
            "fiscal_years" => 3,
            _ => 2,
        };

        if args.len() != arity || call.target.is_some() {
            return self.report_error(
                node,
                format!(
                    "{}() takes {arity} argument{}",
                    call.func_name,
                    if arity == 1 { "" } else { "s" }
                ),
            );
        }

        match call.func_name.as_str() {
            "date" => self.compile_date_literal(&args[0]),
            "stage" => self.compile_stage_literal(&args[0]),
            "issued" => {
                let id = self.resolve_document_id(&args[0])?;
                Some(self.emit_value(NumberNode::Issued(id), ValueType::Date))
            }
            "expires" => {
                let id = self.resolve_document_id(&args[0])?;
                Some(self.emit_value(NumberNode::Expires(id), ValueType::Date))
            }
            "years" => self.compile_time_between(TimeUnit::Years, args, ValueType::Number),
            "months" => self.compile_time_between(TimeUnit::Months, args, ValueType::Number),
            "days" => self.compile_time_between(TimeUnit::Days, args, ValueType::Int),
            "calendar_years" => {
                self.compile_time_between(TimeUnit::CalendarYears, args, ValueType::Int)
            }
            "fiscal_years" => {
                let start = self.expect_int_literal(&args[2], 1, 12);
                let start = u8::try_from(start?).unwrap_or(1);
                self.compile_time_between(TimeUnit::FiscalYears(start), args, ValueType::Int)
            }
            "model_year_age" => {
                let year = self.compile_value_of_type(&args[0], ValueType::Int);
                let day = self.compile_value_of_type(&args[1], ValueType::Date);
                let now = self.push_number_node(NumberNode::Part(DatePart::Year, day?));
                Some(self.emit_value(NumberNode::Sub(now, year?), ValueType::Int))
            }
            "year" => self.compile_date_part(DatePart::Year, &args[0], ValueType::Int),
            "month" => {
                let day = self.compile_value_of_type(&args[0], ValueType::Date)?;
                Some(self.emit_value(NumberNode::Month(day), ValueType::Int))
            }
            "start_of_year" => {
                self.compile_date_part(DatePart::StartOfYear, &args[0], ValueType::Date)
            }
            "end_of_year" => self.compile_date_part(DatePart::EndOfYear, &args[0], ValueType::Date),
            "start_of_month" => {
                self.compile_date_part(DatePart::StartOfMonth, &args[0], ValueType::Date)
            }
            "end_of_month" => {
                self.compile_date_part(DatePart::EndOfMonth, &args[0], ValueType::Date)
            }
            "plus_years" => self.compile_date_shift(DateShiftUnit::Months, 12, args),
            "plus_months" => self.compile_date_shift(DateShiftUnit::Months, 1, args),
            "plus_days" => self.compile_date_shift(DateShiftUnit::Days, 1, args),
            "earliest" => {
                self.compile_min_or_max(NumberNode::Min, args, |ty| ty == ValueType::Date)
            }
            "latest" => self.compile_latest(args),
            "min" => self.compile_min_or_max(NumberNode::Min, args, ValueType::is_numeric),
            "max" => self.compile_min_or_max(NumberNode::Max, args, ValueType::is_numeric),
            other => self.report_unknown_function(node, other),
        }
    }

    /// Compiles the argument of `date("2025-12-31")`.
    fn compile_date_literal(&mut self, arg: &IdedExpr) -> Option<CheckedValue> {
        let text = self.expect_string_literal(arg)?;
        match text.parse::<PartialDate>().map(PartialDate::exact) {
            Ok(Some(day)) => Some(self.emit_constant(from_date(day), ValueType::Date)),
            Ok(None) => self.report_error(
                arg,
                "a date in a rule is written to the day, such as date(\"2025-12-31\")",
            ),
            Err(error) => self.report_error(arg, error.to_string()),
        }
    }

    /// Compiles the argument of `stage("euro.5")`.
    fn compile_stage_literal(&mut self, arg: &IdedExpr) -> Option<CheckedValue> {
        let text = self.expect_string_literal(arg)?;
        match Stage::parse(&text) {
            Ok(stage) => Some(CheckedValue::Stage(stage)),
            Err(error) => self.report_error(arg, error.to_string()),
        }
    }

    /// Compiles the time between two dates, such as `years(from, to)`, and records the trip event up to which it is measured.
    fn compile_time_between(
        &mut self,
        unit: TimeUnit,
        args: &[IdedExpr],
        value_type: ValueType,
    ) -> Option<CheckedValue> {
        // Compiling a date records the trip events that it reads. They are collected separately for the start and the end.
        let outer_events = std::mem::take(&mut self.inputs.events);
        let from = self.compile_value_of_type(&args[0], ValueType::Date);
        let start_events = std::mem::take(&mut self.inputs.events);
        let to = self.compile_value_of_type(&args[1], ValueType::Date);

        // The reference date of a period is its end. The events of its start count only if the end has none.
        if self.inputs.events.is_empty() {
            self.inputs.events = start_events;
        }
        self.inputs.events.extend(outer_events);
        Some(self.emit_value(NumberNode::Between(unit, from?, to?), value_type))
    }

    /// Compiles `latest(a, b)`, the later of two dates. If both are steps of the voyage, such as loading and arrival, only
    /// the later step is recorded as an event that the rule depends on.
    fn compile_latest(&mut self, args: &[IdedExpr]) -> Option<CheckedValue> {
        // The events recorded so far are set aside, so that only those of the two arguments are replaced.
        let outer_events = std::mem::take(&mut self.inputs.events);
        let latest = self.compile_min_or_max(NumberNode::Max, args, |ty| ty == ValueType::Date);

        let voyage_index = |arg: &IdedExpr| {
            let fact = Fact::from_name(&dotted_name(arg)?)?;
            VOYAGE.iter().position(|step| *step == fact)
        };
        if let Some((left, right)) = voyage_index(&args[0]).zip(voyage_index(&args[1])) {
            self.inputs.events = FactSet::from_iter([VOYAGE[left.max(right)]]);
        }

        self.inputs.events.extend(outer_events);
        latest
    }

    /// Compiles a function of one date, such as `year(day)` or `end_of_month(day)`.
    fn compile_date_part(
        &mut self,
        part: DatePart,
        arg: &IdedExpr,
        value_type: ValueType,
    ) -> Option<CheckedValue> {
        let day = self.compile_value_of_type(arg, ValueType::Date)?;
        Some(self.emit_value(NumberNode::Part(part, day), value_type))
    }

    /// Compiles `plus_days(day, amount)` and the like. The amount is multiplied, because a year is stored as 12 months.
    fn compile_date_shift(
        &mut self,
        unit: DateShiftUnit,
        multiplier: i64,
        args: &[IdedExpr],
    ) -> Option<CheckedValue> {
        let day = self.compile_value_of_type(&args[0], ValueType::Date);
        let amount = self.expect_int_literal(&args[1], -5_000, 5_000);
        Some(self.emit_value(
            NumberNode::Shift(unit, day?, amount? * multiplier),
            ValueType::Date,
        ))
    }

    /// Compiles `min`, `max`, `earliest` or `latest` of two values, whose type `accepts_type` must allow.
    fn compile_min_or_max(
        &mut self,
        make_node: fn(NumberRef, NumberRef) -> NumberNode,
        args: &[IdedExpr],
        accepts_type: fn(ValueType) -> bool,
    ) -> Option<CheckedValue> {
        let Operands {
            left,
            right,
            value_type,
        } = self.compile_operands(&args[0], &args[1])?;
        if !accepts_type(value_type) {
            return self.report_error(
                &args[0],
                format!("a {} does not fit here", value_type.name()),
            );
        }
        Some(self.emit_value(make_node(left, right), value_type))
    }
}
