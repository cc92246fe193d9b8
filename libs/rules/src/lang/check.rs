//! Type-checks an expression against the fact schema and compiles it; reports all errors, not only the first.
//!
//! This file compiles the logical operators and holds what the submodules share.

mod comparisons;
mod functions;
mod membership;
mod values;

use std::collections::BTreeSet;

use cel::common::ast::{CallExpr, Expr, IdedExpr, LiteralValue, operators as op};
use tongguan_facts::{Fact, Kind};

use super::code::{CompiledExpressions, DocumentId, NumberNode, NumberRef, Op, Relation};
use super::eval::FactSet;
use super::parse::{self, ExpressionError, MAX_NESTING};
use super::scope::PackDeclarations;
use super::types::{CheckedValue, ValueType};
use crate::UsualRequirement;
use crate::events::is_trip_event;
use crate::nearest::did_you_mean_hint;
use crate::nearest::suggest_fact_name;
use crate::slot::hash_text_to_id;

/// The inputs of a compiled expression.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ExpressionInputs {
    pub(crate) facts: FactSet,
    /// The trip events that the expression uses as reference dates.
    pub(crate) events: FactSet,
    pub(crate) documents: BTreeSet<String>,
    /// Required documents. Any one document satisfies its group.
    pub(crate) groups: Vec<Vec<String>>,
    /// Whether a count of years or months is compared with a fraction.
    pub(crate) compares_fraction: bool,
}

/// A compiled predicate: its position in the code, and its inputs.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CompiledPredicate {
    pub(crate) position: u32,
    pub(crate) reads: ExpressionInputs,
    /// Whether it is the constant `true` or `false`.
    pub(crate) constant: Option<bool>,
    pub(crate) usual_form: Option<UsualRequirement>,
}

/// The two sides of an operator, converted to one type.
struct Operands {
    left: NumberRef,
    right: NumberRef,
    value_type: ValueType,
}

/// Parses one predicate, checks its types, and appends its compiled form to `code`. Returns all errors with their offsets in
/// `source`.
pub(crate) fn check_and_compile_predicate(
    source: &str,
    scope: &PackDeclarations<'_>,
    code: &mut CompiledExpressions,
) -> Result<CompiledPredicate, Vec<ExpressionError>> {
    let tree = parse::parse_expression(source)?;
    let mut compiler = ExpressionCompiler {
        scope,
        code,
        inputs: ExpressionInputs::default(),
        faults: Vec::new(),
        depth: 0,
    };
    let ops = compiler.compile_predicate(&tree);

    if let Some(ops) = ops
        && compiler.faults.is_empty()
    {
        let constant = match ops[..] {
            [Op::Const(value)] => Some(value),
            _ => None,
        };
        let reads = compiler.inputs;
        let position = code.ops.len() as u32;
        code.ops.extend(ops);
        return Ok(CompiledPredicate {
            position,
            reads,
            constant,
            usual_form: UsualRequirement::recognise(&tree),
        });
    }

    let offset_of_node = parse::map_node_ids_to_offsets(source);
    let faults = compiler
        .faults
        .into_iter()
        .map(|(node, message)| ExpressionError {
            offset: offset_of_node(node),
            message,
        });
    Err(faults.collect())
}

/// Walks the syntax tree of one expression. A method returns `None` after it has recorded an error.
struct ExpressionCompiler<'a> {
    scope: &'a PackDeclarations<'a>,
    code: &'a mut CompiledExpressions,
    inputs: ExpressionInputs,
    faults: Vec<(u64, String)>,
    depth: usize,
}

impl ExpressionCompiler<'_> {
    /// Records an error at `node`. A dotted name is reported at the position of its first part.
    fn report_error<T>(&mut self, node: &IdedExpr, message: impl Into<String>) -> Option<T> {
        let mut first = node;
        while let Expr::Select(select) = &first.expr {
            first = &select.operand;
        }
        self.faults.push((first.id, message.into()));
        None
    }

    /// Stores a node of an integer expression, and returns the reference to it.
    fn push_number_node(&mut self, number_node: NumberNode) -> NumberRef {
        self.code.numbers.push(number_node);
        self.code.numbers.len() as NumberRef - 1
    }

    /// Stores a node of an integer expression, and returns it as a value of this type.
    fn emit_value(&mut self, number_node: NumberNode, value_type: ValueType) -> CheckedValue {
        CheckedValue::Num(self.push_number_node(number_node), value_type)
    }

    /// Runs `inner` one nesting level deeper, or reports an error at the limit.
    fn with_deeper_nesting<T>(
        &mut self,
        node: &IdedExpr,
        inner: impl FnOnce(&mut Self) -> Option<T>,
    ) -> Option<T> {
        if self.depth >= 2 * MAX_NESTING {
            return self.report_error(
                node,
                format!("nested deeper than {} levels", 2 * MAX_NESTING),
            );
        }

        self.depth += 1;
        let result = inner(self);
        self.depth -= 1;
        result
    }

    /// Compiles an expression that must be a truth value.
    fn compile_predicate(&mut self, node: &IdedExpr) -> Option<Vec<Op>> {
        self.with_deeper_nesting(node, |compiler| match &node.expr {
            Expr::Literal(LiteralValue::Boolean(value)) => Some(vec![Op::Const(*value.inner())]),
            Expr::Ident(_) | Expr::Select(_) => compiler.compile_boolean_fact(node),
            Expr::Call(call) => compiler.compile_predicate_call(node, call),
            Expr::Comprehension(_) => compiler.report_error(node, "loops (all, exists, map, filter) are not part of the rule language; use any_of, all_of, none_of"),
            _ => compiler.report_error(node, "a truth value is needed here"),
        })
    }

    /// Compiles an operator or a function call that must give a truth value. CEL represents operators as calls.
    fn compile_predicate_call(&mut self, node: &IdedExpr, call: &CallExpr) -> Option<Vec<Op>> {
        match (call.func_name.as_str(), call.args.as_slice()) {
            (op::LOGICAL_AND, _) => self.compile_logical_chain(node, op::LOGICAL_AND, Op::And),
            (op::LOGICAL_OR, _) => self.compile_logical_chain(node, op::LOGICAL_OR, Op::Or),
            (op::LOGICAL_NOT, [inner]) => {
                let inner = self.compile_predicate(inner)?;
                Some([vec![Op::Not], inner].concat())
            }
            (op::CONDITIONAL, [condition, then, otherwise]) => {
                self.compile_conditional(condition, then, otherwise)
            }
            (name @ (op::EQUALS | op::NOT_EQUALS), [left, right])
                if is_predicate(left) || is_predicate(right) =>
            {
                let left = self.compile_predicate(left);
                let right = self.compile_predicate(right);
                Some([vec![Op::Same(name == op::EQUALS)], left?, right?].concat())
            }
            (name, [left, right]) if parse_relation(name).is_some() => {
                self.compile_comparison(node, name, left, right)
            }
            (op::IN, [item, list]) => self.compile_membership(item, list),
            (name, _) if PREDICATE_FUNCTIONS.contains(&name) => {
                self.compile_predicate_function(node, call)
            }
            (name, _) if VALUE_FUNCTIONS.contains(&name) => {
                self.report_error(node, format!("{name}() is not a truth value"))
            }
            (name, _) if name.starts_with(|character: char| character.is_ascii_alphabetic()) => {
                self.report_unknown_function(node, name)
            }
            _ => self.report_error(node, "a truth value is needed here"),
        }
    }

    /// Compiles `condition ? then : otherwise` between truth values.
    fn compile_conditional(
        &mut self,
        condition: &IdedExpr,
        then: &IdedExpr,
        otherwise: &IdedExpr,
    ) -> Option<Vec<Op>> {
        let parts = self.compile_each([condition, then, otherwise], Self::compile_predicate)?;

        // The ops are laid out as `Choose`, condition, then, otherwise. Both numbers count from `Choose`.
        let else_offset = 1 + parts[0].len() + parts[1].len();
        let length = else_offset + parts[2].len();
        let choose = vec![Op::Choose(else_offset as u32, length as u32)];
        Some([choose, parts.concat()].concat())
    }

    /// Records that no such function exists, and suggests the nearest name.
    fn report_unknown_function<T>(&mut self, node: &IdedExpr, name: &str) -> Option<T> {
        let hint = did_you_mean_hint(
            name,
            VALUE_FUNCTIONS.iter().chain(PREDICATE_FUNCTIONS).copied(),
        );
        self.report_error(node, format!("there is no function {name}(){hint}"))
    }

    /// Compiles `a && b && …` as one flat sequence, however the parser nested it.
    fn compile_logical_chain(
        &mut self,
        node: &IdedExpr,
        operator: &str,
        make_op: fn(u32) -> Op,
    ) -> Option<Vec<Op>> {
        let mut operands = Vec::new();
        let mut stack = vec![node];
        while let Some(next) = stack.pop() {
            match &next.expr {
                Expr::Call(call) if call.func_name == operator => {
                    stack.extend(call.args.iter().rev());
                }
                _ => operands.push(next),
            }
        }

        let body = self
            .compile_each(operands, Self::compile_predicate)?
            .concat();
        Some([vec![make_op(body.len() as u32 + 1)], body].concat())
    }

    /// Compiles every item, so that all errors are recorded; returns `None` if there is one.
    fn compile_each<T, R>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut compile_item: impl FnMut(&mut Self, T) -> Option<R>,
    ) -> Option<Vec<R>> {
        let compiled: Vec<Option<R>> = items
            .into_iter()
            .map(|item| compile_item(self, item))
            .collect();
        compiled.into_iter().collect()
    }

    /// Compiles a boolean fact that stands alone as a condition, such as `vehicle.stolen`.
    fn compile_boolean_fact(&mut self, node: &IdedExpr) -> Option<Vec<Op>> {
        let fact = self.resolve_fact(node)?;
        match fact.kind() {
            // A flag is stored as 1 for true and 0 for false.
            Kind::Flag => Some(vec![Op::Within(fact, 1, 1)]),
            kind => self.report_error(
                node,
                format!(
                    "{} is of type {}, not a truth value",
                    fact.name(),
                    kind.name()
                ),
            ),
        }
    }

    /// The id of a document code that the pack declares.
    fn resolve_document_id(&mut self, arg: &IdedExpr) -> Option<DocumentId> {
        let code = self.expect_string_literal(arg)?;
        if let Some(fault) = self.scope.error_if_document_undeclared(&code) {
            return self.report_error(arg, fault);
        }
        self.inputs.documents.insert(code.clone());
        Some(hash_text_to_id(&code))
    }

    /// The text of a string literal; records an error for any other expression.
    fn expect_string_literal(&mut self, arg: &IdedExpr) -> Option<String> {
        match &arg.expr {
            Expr::Literal(LiteralValue::String(text)) => Some(text.inner().to_owned()),
            _ => self.report_error(arg, "a string literal is needed here"),
        }
    }

    /// The value of an integer literal from `min` to `max`; records an error for any other expression.
    fn expect_int_literal(&mut self, arg: &IdedExpr, min: i64, max: i64) -> Option<i64> {
        let value = match &arg.expr {
            Expr::Literal(LiteralValue::Int(int)) => Some(*int.inner()),
            // CEL represents a leading minus as a call of `-_`.
            Expr::Call(call) if call.func_name == "-_" => {
                match call.args.first().map(|arg| &arg.expr) {
                    Some(Expr::Literal(LiteralValue::Int(int))) => int.inner().checked_neg(),
                    _ => None,
                }
            }
            _ => None,
        };

        match value {
            Some(value) if (min..=max).contains(&value) => Some(value),
            _ => self.report_error(
                arg,
                format!("a whole number from {min} to {max} is needed here"),
            ),
        }
    }

    /// The fact that a dotted name refers to; also recorded as read.
    fn resolve_fact(&mut self, node: &IdedExpr) -> Option<Fact> {
        let Some(name) = dotted_name(node) else {
            return self.report_error(node, "only facts have parts; has() is not part of the language, because unknown is not a value");
        };
        let Some(fact) = Fact::from_name(&name) else {
            return self.report_error(
                node,
                format!("unknown fact {name}{}", suggest_fact_name(&name)),
            );
        };

        self.inputs.facts.insert(fact);
        if is_trip_event(fact) {
            self.inputs.events.insert(fact);
        }
        Some(fact)
    }
}

/// Functions that give a value.
const VALUE_FUNCTIONS: &[&str] = &[
    "date",
    "years",
    "months",
    "days",
    "calendar_years",
    "fiscal_years",
    "model_year_age",
    "start_of_year",
    "end_of_year",
    "start_of_month",
    "end_of_month",
    "year",
    "month",
    "plus_years",
    "plus_months",
    "plus_days",
    "earliest",
    "latest",
    "min",
    "max",
    "stage",
    "issued",
    "expires",
];

/// Functions that give a truth value.
const PREDICATE_FUNCTIONS: &[&str] = &["any_of", "all_of", "none_of", "is_empty", "starts_with"];

/// The comparison an operator name stands for.
fn parse_relation(operator: &str) -> Option<Relation> {
    Some(match operator {
        op::EQUALS => Relation::Eq,
        op::NOT_EQUALS => Relation::Ne,
        op::LESS => Relation::Lt,
        op::LESS_EQUALS => Relation::Le,
        op::GREATER => Relation::Gt,
        op::GREATER_EQUALS => Relation::Ge,
        _ => return None,
    })
}

/// The test, negated if `is_negated` is true.
fn negate_if(is_negated: bool, test: Op) -> Vec<Op> {
    if is_negated {
        vec![Op::Not, test]
    } else {
        vec![test]
    }
}

/// The text of a field selection such as `vehicle.seats`; `None` for any other expression.
pub(super) fn dotted_name(node: &IdedExpr) -> Option<String> {
    let mut parts = Vec::new();
    let mut current = node;

    loop {
        match &current.expr {
            Expr::Ident(name) => {
                parts.push(name.as_str());
                parts.reverse();
                return Some(parts.join("."));
            }
            Expr::Select(select) if !select.test => {
                parts.push(select.field.as_str());
                current = &select.operand;
            }
            _ => return None,
        }
    }
}

/// Whether an expression is a truth value, judged by its syntax.
fn is_predicate(node: &IdedExpr) -> bool {
    match &node.expr {
        Expr::Literal(LiteralValue::Boolean(_)) => true,
        Expr::Ident(_) | Expr::Select(_) => dotted_name(node)
            .and_then(|name| Fact::from_name(&name))
            .is_some_and(|fact| fact.kind() == Kind::Flag),
        Expr::Call(call) => match call.func_name.as_str() {
            op::LOGICAL_AND | op::LOGICAL_OR | op::LOGICAL_NOT | op::IN => true,
            op::CONDITIONAL => call.args.get(1).is_some_and(is_predicate),
            name => parse_relation(name).is_some() || PREDICATE_FUNCTIONS.contains(&name),
        },
        _ => false,
    }
}
