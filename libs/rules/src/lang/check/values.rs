//! Compiles facts, literals and arithmetic, and converts two values to one type.

use cel::common::ast::{CallExpr, Expr, IdedExpr, LiteralValue, operators as op};
use tongguan_facts::{EMISSION_STANDARD, Fact, Kind};

use super::{ExpressionCompiler, Operands, PREDICATE_FUNCTIONS, VALUE_FUNCTIONS, dotted_name};
use crate::facts::{find_word_index, is_country_code};
use crate::lang::code::{NumberNode, NumberRef};
use crate::lang::types::{CheckedValue, ValueType};
use crate::slot::hash_text_to_id;

impl ExpressionCompiler<'_> {
    /// Compiles an expression that must be a value of some type.
    pub(super) fn compile_value(&mut self, node: &IdedExpr) -> Option<CheckedValue> {
        self.with_deeper_nesting(node, |compiler| match &node.expr {
            Expr::Literal(literal) => compiler.compile_literal(node, literal),
            Expr::Ident(name) if name == "documents" => Some(CheckedValue::Documents),
            Expr::Select(_) if dotted_name(node).as_deref() == Some(EMISSION_STANDARD) => {
                Some(CheckedValue::AnyStage)
            }
            Expr::Ident(_) | Expr::Select(_) => compiler.compile_fact(node),
            Expr::Call(call) => compiler.compile_value_call(node, call),
            Expr::List(_) => compiler.report_error(
                node,
                "a list stands only to the right of `in` or in any_of, all_of, none_of",
            ),
            _ => compiler.report_error(node, "not part of the rule language"),
        })
    }

    /// Compiles the name of a fact that is used as a value.
    fn compile_fact(&mut self, node: &IdedExpr) -> Option<CheckedValue> {
        // For a market that is a single country, `trip.destination` is a constant and reads no fact.
        if let Some(market) = self.scope.destination
            && dotted_name(node).as_deref() == Some(Fact::Destination.name())
        {
            return Some(self.emit_constant(market, ValueType::Country));
        }

        let fact = self.resolve_fact(node)?;
        match (fact.kind(), ValueType::from_kind(fact.kind())) {
            (_, Some(value_type)) => Some(self.emit_value(NumberNode::Fact(fact), value_type)),
            (Kind::Set(_), _) => Some(CheckedValue::Set(fact)),
            (Kind::Stage(_), _) => Some(CheckedValue::StageFact(fact)),
            (kind, _) => self.report_error(
                node,
                format!(
                    "{} is of type {}, not a value to compare",
                    fact.name(),
                    kind.name()
                ),
            ),
        }
    }

    /// Compiles a number or a string. A decimal number is stored in thousandths.
    fn compile_literal(&mut self, node: &IdedExpr, literal: &LiteralValue) -> Option<CheckedValue> {
        const MAX_THOUSANDTHS: f64 = 1e15;
        const ROUNDING_TOLERANCE: f64 = 1e-6;

        match literal {
            LiteralValue::Int(int) => Some(self.emit_constant(*int.inner(), ValueType::Int)),
            LiteralValue::UInt(int) => match i64::try_from(*int.inner()) {
                Ok(int) => Some(self.emit_constant(int, ValueType::Int)),
                Err(_) => self.report_error(node, "too large a number"),
            },
            LiteralValue::Double(double) => {
                let thousandths = *double.inner() * 1_000.0;
                let is_whole = (thousandths - thousandths.round()).abs() < ROUNDING_TOLERANCE;
                if thousandths.abs() < MAX_THOUSANDTHS && is_whole {
                    Some(self.emit_constant(thousandths.round() as i64, ValueType::Number))
                } else {
                    self.report_error(node, "a number has at most three decimals")
                }
            }
            LiteralValue::String(text) => Some(CheckedValue::Literal(text.inner().to_owned())),
            LiteralValue::Boolean(_) => {
                self.report_error(node, "a truth value cannot be compared with this")
            }
            LiteralValue::Null => self.report_error(
                node,
                "null is not a value: an unknown fact makes the rule unknown",
            ),
            LiteralValue::Bytes(_) => {
                self.report_error(node, "bytes are not part of the rule language")
            }
        }
    }

    /// Stores a constant, and returns it as a value of this type.
    pub(super) fn emit_constant(&mut self, value: i64, value_type: ValueType) -> CheckedValue {
        self.emit_value(NumberNode::Const(value, value), value_type)
    }

    /// Compiles an arithmetic operator, a conditional or a function call that must give a value.
    fn compile_value_call(&mut self, node: &IdedExpr, call: &CallExpr) -> Option<CheckedValue> {
        match (call.func_name.as_str(), call.args.as_slice()) {
            (op::ADD, [left, right]) => self.compile_sum(left, right, NumberNode::Add),
            (op::SUBSTRACT, [left, right]) => self.compile_sum(left, right, NumberNode::Sub),
            (op::MULTIPLY, [left, right]) => self.compile_product(node, left, right),
            (op::NEGATE, [inner]) => match self.compile_value(inner)? {
                CheckedValue::Num(num, value_type) if value_type.is_numeric() => {
                    Some(self.emit_value(NumberNode::Scale(num, -1), value_type))
                }
                other => self.report_error(node, format!("a {} has no negative", other.name())),
            },
            (op::CONDITIONAL, [condition, then, otherwise]) => {
                let condition_ops = self.compile_predicate(condition);
                let Operands {
                    left: then,
                    right: otherwise,
                    value_type,
                } = self.compile_operands(then, otherwise)?;

                let position = self.code.ops.len() as u32;
                self.code.ops.extend(condition_ops?);
                Some(self.emit_value(NumberNode::Choose(position, then, otherwise), value_type))
            }
            (op::DIVIDE | op::MODULO, _) => self.report_error(
                node,
                "division is not part of the rule language: it has no answer at zero",
            ),
            (name, _) if VALUE_FUNCTIONS.contains(&name) => self.compile_function_call(node, call),
            (name, _)
                if name.starts_with(|character: char| character.is_ascii_alphabetic())
                    && !PREDICATE_FUNCTIONS.contains(&name) =>
            {
                self.report_unknown_function(node, name)
            }
            _ => self.report_error(node, "a value is needed here, not a truth value"),
        }
    }

    /// Compiles two values and converts them to one type. The errors of both are recorded.
    pub(super) fn compile_operands(
        &mut self,
        left: &IdedExpr,
        right: &IdedExpr,
    ) -> Option<Operands> {
        let left_value = self.compile_value(left);
        let right_value = self.compile_value(right);
        self.unify_types(left, left_value?, right, right_value?)
    }

    /// Compiles `left * right`. One factor must be whole, so that a product in thousandths keeps its scale.
    fn compile_product(
        &mut self,
        node: &IdedExpr,
        left: &IdedExpr,
        right: &IdedExpr,
    ) -> Option<CheckedValue> {
        let left = self.compile_value(left);
        let right = self.compile_value(right);

        match (left?, right?) {
            (CheckedValue::Num(number, value_type), CheckedValue::Num(factor, ValueType::Int))
            | (CheckedValue::Num(factor, ValueType::Int), CheckedValue::Num(number, value_type))
                if value_type.is_numeric() =>
            {
                Some(self.emit_value(NumberNode::Mul(number, factor), value_type))
            }
            _ => self.report_error(node, "only a number and a whole number can be multiplied"),
        }
    }

    /// Compiles `left + right` or `left - right`, as `make_node` chooses.
    fn compile_sum(
        &mut self,
        left: &IdedExpr,
        right: &IdedExpr,
        make_node: fn(NumberRef, NumberRef) -> NumberNode,
    ) -> Option<CheckedValue> {
        let Operands {
            left: left_num,
            right: right_num,
            value_type,
        } = self.compile_operands(left, right)?;
        if !value_type.is_numeric() {
            return self.report_error(
                left,
                format!(
                    "a {} has no + or -; use plus_days, plus_months, plus_years, days",
                    value_type.name()
                ),
            );
        }

        Some(self.emit_value(make_node(left_num, right_num), value_type))
    }

    /// Compiles an expression that must have exactly this type.
    pub(super) fn compile_value_of_type(
        &mut self,
        node: &IdedExpr,
        expected: ValueType,
    ) -> Option<NumberRef> {
        match self.compile_value(node)? {
            CheckedValue::Num(num, value_type) if value_type == expected => Some(num),
            CheckedValue::Literal(_) if expected == ValueType::Date => {
                self.report_error(node, "a date is written date(\"2025-12-31\")")
            }
            other => self.report_error(
                node,
                format!(
                    "a {} is needed here, not a {}",
                    expected.name(),
                    other.name()
                ),
            ),
        }
    }

    /// Converts two values to one type: numbers to a common scale, strings to the integers that they stand for.
    pub(super) fn unify_types(
        &mut self,
        left_node: &IdedExpr,
        left_value: CheckedValue,
        right_node: &IdedExpr,
        right_value: CheckedValue,
    ) -> Option<Operands> {
        let (left, right, value_type) = match (left_value, right_value) {
            (
                CheckedValue::Num(left, ValueType::Int),
                CheckedValue::Num(right, ValueType::Number),
            ) => (self.scale_to_thousandths(left), right, ValueType::Number),
            (
                CheckedValue::Num(left, ValueType::Number),
                CheckedValue::Num(right, ValueType::Int),
            ) => (left, self.scale_to_thousandths(right), ValueType::Number),
            (CheckedValue::Num(left, left_type), CheckedValue::Num(right, right_type))
                if left_type == right_type =>
            {
                (left, right, left_type)
            }
            (CheckedValue::Num(left, value_type), CheckedValue::Literal(text)) => {
                let encoded = self.encode_string_literal(right_node, value_type, &text)?;
                let right = self.push_number_node(NumberNode::Const(encoded, encoded));
                (left, right, value_type)
            }
            (CheckedValue::Literal(text), CheckedValue::Num(right, value_type)) => {
                let encoded = self.encode_string_literal(left_node, value_type, &text)?;
                let left = self.push_number_node(NumberNode::Const(encoded, encoded));
                (left, right, value_type)
            }
            (left, right) => {
                let message = format!(
                    "a {} and a {} cannot be compared",
                    left.name(),
                    right.name()
                );
                return self.report_error(right_node, message);
            }
        };

        Some(Operands {
            left,
            right,
            value_type,
        })
    }

    /// Converts a whole-number expression to thousandths, the scale of decimal numbers.
    fn scale_to_thousandths(&mut self, num: NumberRef) -> NumberRef {
        let scaled = match &self.code.numbers[num as usize] {
            NumberNode::Const(lo, hi) => {
                NumberNode::Const(lo.saturating_mul(1_000), hi.saturating_mul(1_000))
            }
            _ => NumberNode::Scale(num, 1_000),
        };
        self.push_number_node(scaled)
    }

    /// Encodes a string literal as the integer that a fact of type `value_type` holds for that text.
    pub(super) fn encode_string_literal(
        &mut self,
        node: &IdedExpr,
        value_type: ValueType,
        text: &str,
    ) -> Option<i64> {
        match value_type {
            ValueType::Code(words) => match find_word_index(words, text) {
                Ok(index) => Some(index),
                Err(error) => self.report_error(node, error.to_string()),
            },
            ValueType::Country if is_country_code(text) => Some(hash_text_to_id(text)),
            ValueType::Country => self.report_error(
                node,
                format!("{text:?} is not an ISO 3166-1 alpha-2 code in capitals"),
            ),
            ValueType::Text => Some(hash_text_to_id(text)),
            ValueType::Date => self.report_error(node, format!("a date is written date({text:?})")),
            ValueType::Int | ValueType::Number => {
                self.report_error(node, "a string and a number cannot be compared")
            }
        }
    }
}
