//! Compiles one formula from its CEL text, and checks its types.

use std::ops::{Add, Div, Mul, Sub};

use cel::common::ast::{CallExpr, Expr, IdedExpr, LiteralValue, operators};
use cel::parser::PrattParser;

use super::{FormulaType, TariffCompiler};
use crate::car::{FlagInput, FormulaInput};
use crate::causes::UncertaintyCauses;
use crate::file::{FormulaText, Number};
use crate::formula::{BinaryFunction, Comparison, Condition, Formula};
use crate::quantity::UncertainNumber;

const MAX_FORMULA_BYTES: usize = 1_000;
/// The most operators and brackets in one formula. It bounds the stack of the parser and of an estimate.
const MAX_OPERATORS: usize = 48;

/// A compiled formula of either type.
pub(super) enum Expression {
    Number(Formula),
    Condition(Condition),
}

impl Expression {
    fn into_number(self) -> Result<Formula, FormulaError> {
        match self {
            Self::Number(formula) => Ok(formula),
            Self::Condition(_) => Err("a condition stands where a number is needed".into()),
        }
    }

    fn into_condition(self) -> Result<Condition, FormulaError> {
        match self {
            Self::Condition(condition) => Ok(condition),
            Self::Number(_) => Err("a number stands where a condition is needed".into()),
        }
    }
}

/// Two formulas of one type, of which either may apply.
enum Branches {
    Numbers(Box<[Formula; 2]>),
    Conditions(Box<[Condition; 2]>),
}

/// The reason why a formula does not compile.
enum FormulaError {
    Here(String),
    /// The formula uses a name whose own mistake was reported.
    Elsewhere,
}

impl From<String> for FormulaError {
    fn from(message: String) -> Self {
        Self::Here(message)
    }
}

impl From<&str> for FormulaError {
    fn from(message: &str) -> Self {
        Self::Here(message.to_owned())
    }
}

impl TariffCompiler<'_> {
    /// Compiles a formula of either type, or reports its mistake at `path`.
    pub(super) fn compile_expression(&mut self, path: &str, text: &str) -> Option<Expression> {
        let compiled = parse_formula(text).and_then(|tree| self.compile_node(&tree));
        self.report_formula_error(path, compiled)
    }

    /// Compiles a formula that must give a number.
    pub(super) fn compile_formula(&mut self, path: &str, text: &FormulaText) -> Option<Formula> {
        let expression = self.compile_expression(path, &text.0)?;
        self.report_formula_error(path, expression.into_number())
    }

    /// Compiles the condition of a case or a route. A missing condition always holds.
    pub(super) fn compile_condition(
        &mut self,
        path: &str,
        text: Option<&FormulaText>,
    ) -> Option<Condition> {
        let Some(text) = text else {
            return Some(Condition::Constant(true));
        };

        let expression = self.compile_expression(path, &text.0)?;
        self.report_formula_error(path, expression.into_condition())
    }

    /// Records the error of a result at `path`, unless it was reported elsewhere, and returns the value if there is one.
    fn report_formula_error<T>(
        &mut self,
        path: &str,
        result: Result<T, FormulaError>,
    ) -> Option<T> {
        if let Err(FormulaError::Here(message)) = &result {
            self.report_problem(path, message);
        }
        result.ok()
    }

    /// Compiles any node of a formula's syntax tree.
    fn compile_node(&mut self, node: &IdedExpr) -> Result<Expression, FormulaError> {
        let number = |value: f64| {
            let Number(number) = Number::try_from(value)?;
            Ok(Expression::Number(Formula::Number(number)))
        };

        match &node.expr {
            Expr::Literal(LiteralValue::Int(value)) => number(*value.inner() as f64),
            Expr::Literal(LiteralValue::Double(value)) => number(*value.inner()),
            Expr::Literal(LiteralValue::Boolean(value)) => {
                Ok(Expression::Condition(Condition::Constant(*value.inner())))
            }
            Expr::Ident(name) => self.compile_reference(name),
            Expr::Select(select) => match &select.operand.expr {
                Expr::Ident(table) => self
                    .compile_table_lookup(table, &select.field)
                    .map(Expression::Number),
                _ => Err("only a table has columns".into()),
            },
            Expr::Call(call) if call.target.is_none() => self.compile_call(call),
            _ => Err("a formula consists of numbers, names, operators and functions".into()),
        }
    }

    /// Compiles a bare name: `unknown`, a route, a named value or line, or an input.
    fn compile_reference(&mut self, name: &str) -> Result<Expression, FormulaError> {
        if name == "unknown" {
            return Ok(Expression::Number(Formula::Unknown));
        }
        if let Some(index) = self.file.routes.iter().position(|route| route.id == name) {
            return Ok(Expression::Condition(Condition::Route(index)));
        }

        if !self.file.values.contains_key(name)
            && self.file.lines.iter().all(|line| line.id != name)
        {
            self.reads_importer |= FlagInput::from_name(name) == Some(FlagInput::Private);
            self.reads_registration |=
                FormulaInput::from_name(name) == Some(FormulaInput::YearsRegistered);
            return FormulaInput::from_name(name)
                .inspect(|input| self.age_limits.record_use(*input))
                .map(|input| Expression::Number(Formula::Input(input)))
                .or_else(|| {
                    FlagInput::from_name(name)
                        .map(|flag| Expression::Condition(Condition::Flag(flag)))
                })
                .ok_or_else(|| {
                    format!("`{name}` is not an input, a value, a line or a route").into()
                });
        }
        let symbol = self.resolve_name(name).ok_or(FormulaError::Elsewhere)?;
        Ok(match symbol.result {
            FormulaType::Number => Expression::Number(Formula::Definition(symbol.index)),
            FormulaType::Condition => Expression::Condition(Condition::Named(symbol.index)),
        })
    }

    /// Compiles `table.column`.
    fn compile_table_lookup(
        &mut self,
        table_name: &str,
        column_name: &str,
    ) -> Result<Formula, FormulaError> {
        let table = self
            .file
            .tables
            .get(table_name)
            .ok_or_else(|| format!("there is no table `{table_name}`"))?;
        let column = table
            .columns
            .iter()
            .position(|column| column == column_name)
            .ok_or_else(|| {
                format!(
                    "`{table_name}` has no column `{column_name}`; it has {}",
                    table.columns.join(", ")
                )
            })?;

        let table = self
            .resolve_name(table_name)
            .ok_or(FormulaError::Elsewhere)?
            .index;
        Ok(Formula::Lookup { table, column })
    }

    /// Compiles an operator or a function call. CEL represents operators as calls.
    fn compile_call(&mut self, call: &CallExpr) -> Result<Expression, FormulaError> {
        let name = call.func_name.as_str();

        if let (Some(comparison), [left, right]) = (find_comparison(name), call.args.as_slice()) {
            let operands = self.compile_numbers(left, right)?;
            self.age_limits.record_comparison(&operands);
            return Ok(Expression::Condition(Condition::Comparison(
                comparison, operands,
            )));
        }

        Ok(match (name, call.args.as_slice()) {
            (operators::LOGICAL_NOT, [operand]) => {
                let operand = self.compile_node(operand)?.into_condition()?;
                Expression::Condition(Condition::Not(Box::new(operand)))
            }
            (operators::LOGICAL_AND, [left, right]) => {
                Expression::Condition(Condition::And(self.compile_conditions(left, right)?))
            }
            (operators::LOGICAL_OR, [left, right]) => {
                Expression::Condition(Condition::Or(self.compile_conditions(left, right)?))
            }
            ("stated", [input]) => {
                Expression::Condition(Condition::Stated(expect_numeric_input(input)?))
            }
            (operators::CONDITIONAL, [condition, then, otherwise]) => {
                let condition = Box::new(self.compile_node(condition)?.into_condition()?);
                match self.compile_branches(then, otherwise)? {
                    Branches::Numbers(branches) => {
                        Expression::Number(Formula::Conditional(condition, branches))
                    }
                    Branches::Conditions(branches) => {
                        Expression::Condition(Condition::Conditional(condition, branches))
                    }
                }
            }
            ("either", [first, second, note]) => {
                let readings = self.compile_branches(first, second)?;
                let note = self.resolve_note_argument(note)?;
                match readings {
                    Branches::Numbers(readings) => {
                        Expression::Number(Formula::Either(readings, note))
                    }
                    Branches::Conditions(readings) => {
                        Expression::Condition(Condition::Either(readings, note))
                    }
                }
            }
            (_, arguments) => Expression::Number(self.compile_numeric_call(name, arguments)?),
        })
    }

    /// Compiles an operator or a function that always gives a number.
    fn compile_numeric_call(
        &mut self,
        name: &str,
        arguments: &[IdedExpr],
    ) -> Result<Formula, FormulaError> {
        if let (Some(apply), [left, right]) = (find_binary_function(name), arguments) {
            return Ok(Formula::Binary(apply, self.compile_numbers(left, right)?));
        }

        Ok(match (name, arguments) {
            ("at_least", [floor, note]) => Formula::AtLeast(
                self.compile_numeric_argument(floor)?,
                self.resolve_note_argument(note)?,
            ),
            ("given", [input, substitute]) => Formula::Given(
                expect_numeric_input(input).inspect(|input| self.age_limits.record_use(*input))?,
                self.compile_numeric_argument(substitute)?,
            ),
            ("ceil", [number]) => Formula::Unary(
                UncertainNumber::round_up,
                self.compile_numeric_argument(number)?,
            ),
            ("floor", [number]) => Formula::Unary(
                UncertainNumber::round_down,
                self.compile_numeric_argument(number)?,
            ),
            ("date", [day]) => {
                Formula::Number(self.parse_and_record_day(expect_string_literal(day)?)?)
            }
            _ => {
                let functions = "min(a, b), max(a, b), ceil(a), floor(a), date(\"…\"), stated(input), given(input, a), either(a, b, \"note\"), at_least(a, \"note\")";
                return Err(format!(
                    "`{}` is not known with these arguments; there are {functions}",
                    name.trim_matches('_')
                )
                .into());
            }
        })
    }

    /// Compiles an argument that must be a number.
    fn compile_numeric_argument(&mut self, node: &IdedExpr) -> Result<Box<Formula>, FormulaError> {
        self.compile_node(node)?.into_number().map(Box::new)
    }

    /// Compiles two operands that must be numbers.
    fn compile_numbers(
        &mut self,
        left: &IdedExpr,
        right: &IdedExpr,
    ) -> Result<Box<[Formula; 2]>, FormulaError> {
        Ok(Box::new([
            self.compile_node(left)?.into_number()?,
            self.compile_node(right)?.into_number()?,
        ]))
    }

    /// Compiles two operands that must be conditions.
    fn compile_conditions(
        &mut self,
        left: &IdedExpr,
        right: &IdedExpr,
    ) -> Result<Box<[Condition; 2]>, FormulaError> {
        Ok(Box::new([
            self.compile_node(left)?.into_condition()?,
            self.compile_node(right)?.into_condition()?,
        ]))
    }

    /// Compiles two branches. The second must have the type of the first.
    fn compile_branches(
        &mut self,
        first: &IdedExpr,
        second: &IdedExpr,
    ) -> Result<Branches, FormulaError> {
        let first = self.compile_node(first)?;
        let second = self.compile_node(second)?;

        Ok(match first {
            Expression::Number(first) => {
                Branches::Numbers(Box::new([first, second.into_number()?]))
            }
            Expression::Condition(first) => {
                Branches::Conditions(Box::new([first, second.into_condition()?]))
            }
        })
    }

    /// Resolves an argument that names a note of the tariff.
    fn resolve_note_argument(&self, node: &IdedExpr) -> Result<UncertaintyCauses, FormulaError> {
        Ok(self.find_note(expect_string_literal(node)?)?)
    }
}

/// Parses the CEL text of a formula, after checking the limits that bound the parser's stack.
fn parse_formula(text: &str) -> Result<IdedExpr, FormulaError> {
    let operator_count = text
        .matches(|symbol| "([{!?+-*/%<>&|".contains(symbol))
        .count();
    let has_chained_fields = text
        .split(|symbol: char| "()+-*/,?:<>&|".contains(symbol))
        .any(|part| part.matches('.').count() > 1);
    if text.len() > MAX_FORMULA_BYTES || operator_count > MAX_OPERATORS || has_chained_fields {
        return Err(format!("a formula has at most {MAX_FORMULA_BYTES} bytes and {MAX_OPERATORS} operators, and a name one dot; name a part of it in `values`").into());
    }

    PrattParser::new().parse(text).map_err(|errors| {
        let messages: Vec<_> = errors
            .errors
            .iter()
            .map(|error| error.msg.as_str())
            .collect();
        messages.join("; ").into()
    })
}

/// Resolves an argument that must name a numeric input, such as `freight`.
fn expect_numeric_input(node: &IdedExpr) -> Result<FormulaInput, FormulaError> {
    let input = match &node.expr {
        Expr::Ident(name) => FormulaInput::from_name(name),
        _ => None,
    };
    input.ok_or_else(|| "an input that is a number is needed here, such as freight".into())
}

/// The text of an argument that must be a string literal.
fn expect_string_literal(node: &IdedExpr) -> Result<&str, FormulaError> {
    match &node.expr {
        Expr::Literal(LiteralValue::String(text)) => Ok(text.inner()),
        _ => Err("a text in quotes is needed here".into()),
    }
}

/// The function of two numbers with this CEL name.
fn find_binary_function(name: &str) -> Option<BinaryFunction> {
    Some(match name {
        operators::ADD => UncertainNumber::add,
        operators::SUBSTRACT => UncertainNumber::sub,
        operators::MULTIPLY => UncertainNumber::mul,
        operators::DIVIDE => UncertainNumber::div,
        "min" => UncertainNumber::min,
        "max" => UncertainNumber::max,
        _ => return None,
    })
}

/// The comparison with this CEL name.
fn find_comparison(name: &str) -> Option<Comparison> {
    Some(match name {
        operators::LESS => Comparison::Less,
        operators::LESS_EQUALS => Comparison::LessOrEqual,
        operators::GREATER => Comparison::Greater,
        operators::GREATER_EQUALS => Comparison::GreaterOrEqual,
        _ => return None,
    })
}
