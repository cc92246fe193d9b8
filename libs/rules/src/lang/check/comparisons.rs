//! Compiles comparisons of numbers, dates, codes, makes and emission stages.

use cel::common::ast::IdedExpr;
use tongguan_facts::Fact;
use tongguan_vocabulary::latin_name_of_make;

use super::{ExpressionCompiler, Operands, negate_if, parse_relation};
use crate::emission::Stage;
use crate::facts::emission_stage_fact;
use crate::lang::code::{
    NumberNode, NumberRef, Op, PassingRange, Relation, TimeUnit, append_to_table,
};
use crate::lang::types::{CheckedValue, ValueType};
use crate::slot::hash_text_to_id;

impl ExpressionCompiler<'_> {
    /// Compiles `==`, `!=`, `<`, `<=`, `>` or `>=`. Emission stages and makes have tests of their own.
    pub(super) fn compile_comparison(
        &mut self,
        node: &IdedExpr,
        operator: &str,
        left: &IdedExpr,
        right: &IdedExpr,
    ) -> Option<Vec<Op>> {
        let relation = parse_relation(operator)?;
        let left_value = self.compile_value(left);
        let right_value = self.compile_value(right);

        match (left_value?, right_value?) {
            (
                stages @ (CheckedValue::AnyStage | CheckedValue::StageFact(_)),
                CheckedValue::Stage(stage),
            ) => self.compile_stage_comparison(node, relation, &stages, stage),
            (
                CheckedValue::Stage(stage),
                stages @ (CheckedValue::AnyStage | CheckedValue::StageFact(_)),
            ) => self.compile_stage_comparison(node, relation.with_sides_swapped(), &stages, stage),
            (CheckedValue::AnyStage | CheckedValue::StageFact(_), CheckedValue::Literal(_)) => {
                self.report_error(right, "a stage is written stage(\"euro.5\")")
            }
            (CheckedValue::Num(num, _), CheckedValue::Literal(make_name))
            | (CheckedValue::Literal(make_name), CheckedValue::Num(num, _))
                if self.is_make_fact(num) && matches!(relation, Relation::Eq | Relation::Ne) =>
            {
                let test = self.compile_make_comparison(&[make_name]);
                Some(negate_if(relation == Relation::Ne, test))
            }
            (left_value, right_value) => {
                let Operands {
                    left: left_num,
                    right: right_num,
                    value_type,
                } = self.unify_types(left, left_value, right, right_value)?;
                let has_order = matches!(
                    value_type,
                    ValueType::Int | ValueType::Number | ValueType::Date
                );
                if !has_order && !matches!(relation, Relation::Eq | Relation::Ne) {
                    return self.report_error(
                        node,
                        format!("a {} has no order; use == or `in`", value_type.name()),
                    );
                }

                self.inputs.compares_fraction |= self
                    .compares_age_with_fraction(left_num, right_num)
                    || self.compares_age_with_fraction(right_num, left_num);
                Some(self.choose_comparison_ops(relation, left_num, right_num))
            }
        }
    }

    /// Whether the expression is the fact `vehicle.make`.
    pub(super) fn is_make_fact(&self, num: NumberRef) -> bool {
        self.code.numbers[num as usize] == NumberNode::Fact(Fact::Make)
    }

    /// Builds the test that the vehicle's make is one of these names. Each name is accepted as written and in its standard
    /// Latin form, because new facts use that form while recorded facts may use any name.
    pub(super) fn compile_make_comparison(&mut self, make_names: &[String]) -> Op {
        let latin_names = make_names
            .iter()
            .filter_map(|name| latin_name_of_make(name));
        let ids = make_names
            .iter()
            .cloned()
            .chain(latin_names)
            .map(|name| hash_text_to_id(&name));
        let (start, end) = append_to_table(&mut self.code.lists, ids);
        Op::FactIn(Fact::Make, start, end)
    }

    /// Whether `count` is an age in years or months and `limit` is a constant with a fraction, such as 2.5. Constants are
    /// stored in thousandths here.
    fn compares_age_with_fraction(&self, count: NumberRef, limit: NumberRef) -> bool {
        let node = |reference: NumberRef| &self.code.numbers[reference as usize];
        matches!(
            node(count),
            NumberNode::Between(TimeUnit::Years | TimeUnit::Months, ..)
        ) && matches!(node(limit), NumberNode::Const(value, _) if value % 1_000 != 0)
    }

    /// Compiles a comparison to the fastest test that fits: a fact or an age against a constant becomes a range test.
    fn choose_comparison_ops(
        &self,
        relation: Relation,
        left: NumberRef,
        right: NumberRef,
    ) -> Vec<Op> {
        let node = |reference: NumberRef| &self.code.numbers[reference as usize];
        // The value of an exact constant. Huge values are left out, so that adding 1 for a strict comparison cannot
        // overflow.
        let constant = |number: &NumberNode| match number {
            NumberNode::Const(lo, hi) if lo == hi && lo.unsigned_abs() < 1 << 62 => Some(*lo),
            _ => None,
        };

        // A constant is moved to the right side.
        let (relation, left, right) = if constant(node(left)).is_some() {
            (relation.with_sides_swapped(), right, left)
        } else {
            (relation, left, right)
        };
        let Some(value) = constant(node(right)) else {
            return vec![Op::Compare(relation, left, right)];
        };

        let PassingRange { lo, hi, is_negated } = relation.passing_range(value, value);
        let test = match node(left) {
            NumberNode::Fact(fact) => Op::Within(*fact, lo, hi),
            NumberNode::Between(unit, from, to) => match (node(*from), node(*to)) {
                (NumberNode::Fact(from), NumberNode::Fact(to)) => {
                    Op::Age(*unit, *from, *to, lo, hi)
                }
                _ => return vec![Op::Compare(relation, left, right)],
            },
            _ => return vec![Op::Compare(relation, left, right)],
        };
        negate_if(is_negated, test)
    }

    /// Compiles a comparison of the vehicle's emission stage with a stage such as Euro 5. The test also reads the stages of
    /// other families that the pack declares equivalent.
    fn compile_stage_comparison(
        &mut self,
        node: &IdedExpr,
        relation: Relation,
        vehicle_stage: &CheckedValue,
        stage: Stage,
    ) -> Option<Vec<Op>> {
        let fact = match vehicle_stage {
            CheckedValue::StageFact(fact) if *fact == emission_stage_fact(stage.family) => *fact,
            CheckedValue::StageFact(fact) => {
                return self.report_error(node, format!("{} cannot be compared with {stage}: stages of two families have no common order", fact.name()));
            }
            _ => emission_stage_fact(stage.family),
        };

        self.inputs.facts.insert(fact);
        let equivalents = self.scope.stages_implying_family(stage.family);
        for equivalent in &equivalents {
            self.inputs.facts.insert(equivalent.fact);
        }
        let (start, end) = append_to_table(&mut self.code.equivalent_stages, equivalents);

        let PassingRange { lo, hi, is_negated } = relation.passing_range(stage.lo, stage.hi);
        let to_i32 = |level: i64| level.clamp(i64::from(i32::MIN), i64::from(i32::MAX)) as i32;
        Some(negate_if(
            is_negated,
            Op::Stage(fact, to_i32(lo), to_i32(hi), start, end),
        ))
    }
}
