//! Compiles `in`, and the functions that test sets, documents and prefixes.

use cel::common::ast::{CallExpr, Expr, IdedExpr, LiteralValue};
use tongguan_facts::{Fact, Kind};

use super::{ExpressionCompiler, negate_if};
use crate::lang::code::{NumberNode, Op, Quantifier, append_to_table};
use crate::lang::types::{CheckedValue, ValueType};

impl ExpressionCompiler<'_> {
    /// Compiles `item in collection`.
    pub(super) fn compile_membership(
        &mut self,
        item: &IdedExpr,
        collection: &IdedExpr,
    ) -> Option<Vec<Op>> {
        if let Expr::List(list) = &collection.expr {
            return self.compile_list_membership(item, &list.elements);
        }

        let items = std::slice::from_ref(item);
        let test = match self.compile_value(collection)? {
            CheckedValue::Set(fact) => Op::Members(
                Quantifier::All,
                fact,
                self.compile_member_bit_mask(fact, items)?,
            ),
            CheckedValue::Documents => self.compile_document_test(Quantifier::All, items)?,
            other => {
                let message = format!(
                    "`in` needs a list or a set on its right, not a {}",
                    other.name()
                );
                return self.report_error(collection, message);
            }
        };
        Some(vec![test])
    }

    /// Compiles `item in [a, b, …]`. A code with at most 64 words is tested with a bit mask, anything else with a sorted
    /// list.
    fn compile_list_membership(
        &mut self,
        item: &IdedExpr,
        elements: &[IdedExpr],
    ) -> Option<Vec<Op>> {
        let CheckedValue::Num(num, value_type) = self.compile_value(item)? else {
            return self.report_error(item, "only numbers, dates, codes, countries and texts can be looked up in a list; use any_of for sets");
        };
        let mut values = self.compile_each(elements, |compiler, element| {
            compiler.compile_list_element(element, value_type)
        })?;
        values.sort_unstable();

        if self.is_make_fact(num) {
            let names = self.compile_each(elements, Self::expect_string_literal)?;
            return Some(vec![self.compile_make_comparison(&names)]);
        }
        if let (ValueType::Code(words), NumberNode::Fact(fact)) =
            (value_type, &self.code.numbers[num as usize])
            && words.len() <= 64
        {
            return Some(vec![Op::OneOf(
                *fact,
                values.iter().fold(0, |bits, index| bits | 1 << index),
            )]);
        }

        let (start, end) = append_to_table(&mut self.code.lists, values);
        Some(vec![match self.code.numbers[num as usize] {
            NumberNode::Fact(fact) => Op::FactIn(fact, start, end),
            _ => Op::InList(num, start, end),
        }])
    }

    /// Encodes one constant of a list as an integer of the type that is looked up.
    fn compile_list_element(&mut self, node: &IdedExpr, value_type: ValueType) -> Option<i64> {
        if let Expr::Literal(LiteralValue::String(text)) = &node.expr {
            return self.encode_string_literal(node, value_type, text.inner());
        }
        match self.compile_value(node)? {
            CheckedValue::Num(num, element_type) => {
                match (&self.code.numbers[num as usize], value_type) {
                    (NumberNode::Const(lo, hi), _) if lo == hi && element_type == value_type => {
                        Some(*lo)
                    }
                    (NumberNode::Const(lo, hi), ValueType::Number)
                        if lo == hi && element_type == ValueType::Int =>
                    {
                        // Decimal numbers are stored in thousandths.
                        Some(lo * 1_000)
                    }
                    _ => self.report_error(
                        node,
                        format!(
                            "a list holds constants of one type, here {}",
                            value_type.name()
                        ),
                    ),
                }
            }
            other => self.report_error(
                node,
                format!("a list of {} holds no {}", value_type.name(), other.name()),
            ),
        }
    }

    /// Compiles the test that any, or all, of the listed documents are available. Also records them as groups of which one
    /// document each is required: one group for "any", a group per document for "all".
    fn compile_document_test(&mut self, quantifier: Quantifier, list: &[IdedExpr]) -> Option<Op> {
        let ids = self.compile_each(list, Self::resolve_document_id)?;
        let codes = self.compile_each(list, Self::expect_string_literal)?;

        match quantifier {
            Quantifier::Any => self.inputs.groups.push(codes),
            Quantifier::All => {
                self.inputs
                    .groups
                    .extend(codes.into_iter().map(|code| vec![code]));
            }
        }
        let (start, end) = append_to_table(&mut self.code.lists, ids);
        Some(Op::Documents(quantifier, start, end))
    }

    /// `any_of`, `all_of`, `none_of` over a set or the documents, `is_empty` over a set, and `starts_with` over a text.
    pub(super) fn compile_predicate_function(
        &mut self,
        node: &IdedExpr,
        call: &CallExpr,
    ) -> Option<Vec<Op>> {
        let (set, list) = match (call.func_name.as_str(), call.args.as_slice()) {
            ("is_empty", [set]) => {
                return match self.compile_value(set)? {
                    CheckedValue::Set(fact) => Some(vec![Op::Empty(fact)]),
                    other => self.report_error(
                        set,
                        format!("is_empty() takes a set, not a {}", other.name()),
                    ),
                };
            }
            ("any_of" | "all_of" | "none_of" | "starts_with", [set, list]) => match &list.expr {
                Expr::List(list) => (set, list.elements.as_slice()),
                _ => {
                    return self
                        .report_error(list, "a list such as [\"flood\", \"fire\"] is needed here");
                }
            },
            (name, _) => {
                return self.report_error(node, format!("{name}() takes a fact and a list"));
            }
        };

        if call.func_name == "starts_with" {
            return self.compile_starts_with(set, list);
        }
        let quantifier = if call.func_name == "all_of" {
            Quantifier::All
        } else {
            Quantifier::Any
        };

        let test = match self.compile_value(set)? {
            CheckedValue::Set(fact) => {
                Op::Members(quantifier, fact, self.compile_member_bit_mask(fact, list)?)
            }
            CheckedValue::Documents => self.compile_document_test(quantifier, list)?,
            other => {
                return self
                    .report_error(set, format!("a set is needed here, not a {}", other.name()));
            }
        };
        Some(negate_if(call.func_name == "none_of", test))
    }

    /// Compiles `starts_with(fact, ["A", "B"])`, which tests whether a text fact begins with one of the prefixes.
    fn compile_starts_with(&mut self, text: &IdedExpr, list: &[IdedExpr]) -> Option<Vec<Op>> {
        let fact = match self.compile_value(text)? {
            CheckedValue::Num(num, ValueType::Text) => match self.code.numbers[num as usize] {
                NumberNode::Fact(fact) => Some(fact),
                _ => None,
            },
            _ => None,
        };

        let Some(fact) = fact else {
            return self.report_error(text, "starts_with() takes a fact of type text");
        };

        let prefixes = self
            .compile_each(list, Self::expect_string_literal)?
            .into_iter()
            .map(String::into_boxed_str);
        let (start, end) = append_to_table(&mut self.code.texts, prefixes);
        Some(vec![Op::StartsWith(fact, start, end)])
    }

    /// Compiles a list of string literals to a bit mask over the words of a set fact.
    fn compile_member_bit_mask(&mut self, fact: Fact, items: &[IdedExpr]) -> Option<i64> {
        let Kind::Set(words) = fact.kind() else {
            return None;
        };
        let indices = self.compile_each(items, |compiler, item| {
            let text = compiler.expect_string_literal(item)?;
            compiler.encode_string_literal(item, ValueType::Code(words), &text)
        })?;
        Some(indices.iter().fold(0, |bits, index| bits | 1 << index))
    }
}
