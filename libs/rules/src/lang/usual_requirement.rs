//! Recognises the usual requirements in a parsed expression, so that a rule can be described in a language that its pack lacks.

use cel::common::ast::{Expr, IdedExpr, LiteralValue, operators as op};
use tongguan_facts::{EMISSION_STANDARD, Fact};

use super::check::dotted_name;

/// A common form of the first condition of a requirement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UsualRequirement {
    /// The steering wheel is on the left.
    LeftHandDrive,
    /// The steering wheel is on the right.
    RightHandDrive,
    /// The car runs on its battery alone.
    Electric,
    /// The car was never registered.
    New,
    /// The car is free of some kinds of damage.
    NoDamage,
    /// The title is free of some brands.
    NoTitleBrand,
    /// The car was built to one of some specifications.
    Specifications,
    /// The car goes far enough on a litre.
    FuelEconomy,
    /// The battery is healthy enough.
    BatteryHealth,
    /// The car has at least this Euro class.
    EuroClass(String),
    /// The car was made in this year or later.
    MadeSince(i64),
    /// The car is young enough.
    AgeLimit {
        /// The date of manufacture or of the first registration.
        start: Fact,
        /// The limit.
        years: i64,
        /// True if a car of exactly this age passes.
        is_inclusive: bool,
        /// True if only the calendar years count.
        in_calendar_years: bool,
    },
}

impl UsualRequirement {
    /// A limit of age counts only if it is the whole requirement, because further conditions mostly name other limits.
    pub(crate) fn recognise(tree: &IdedExpr) -> Option<Self> {
        recognise_age(tree).or_else(|| recognise_first_condition(tree))
    }
}

fn recognise_first_condition(tree: &IdedExpr) -> Option<UsualRequirement> {
    let (operator, [first, others @ ..]) = as_call(tree)? else {
        return None;
    };
    if matches!(operator, op::LOGICAL_AND | op::LOGICAL_OR) {
        return recognise_first_condition(first);
    }

    let name = dotted_name(first)?;
    if (operator, name.as_str()) == (op::GREATER_EQUALS, EMISSION_STANDARD) {
        let ("stage", [stage]) = as_call(others.first()?)? else {
            return None;
        };
        let class = as_text(stage)?.strip_prefix("euro.")?;
        return Some(UsualRequirement::EuroClass(class.to_owned()));
    }

    let word = others.first().and_then(as_text);
    Some(match (operator, Fact::from_name(&name)?, word) {
        (op::EQUALS, Fact::Steering, Some("LHD")) => UsualRequirement::LeftHandDrive,
        (op::EQUALS, Fact::Steering, Some("RHD")) => UsualRequirement::RightHandDrive,
        (op::EQUALS, Fact::Powertrain, Some("BEV")) => UsualRequirement::Electric,
        (op::LOGICAL_NOT, Fact::EverRegistered, _) => UsualRequirement::New,
        ("none_of", Fact::Damage, _) => UsualRequirement::NoDamage,
        ("none_of", Fact::TitleBrand, _) => UsualRequirement::NoTitleBrand,
        ("any_of", Fact::Specifications, _) => UsualRequirement::Specifications,
        (op::GREATER_EQUALS, Fact::FuelKmPerLitre, _) => UsualRequirement::FuelEconomy,
        (op::GREATER_EQUALS, Fact::BatterySoh, _) => UsualRequirement::BatteryHealth,
        _ => return None,
    })
}

/// Recognises `years(vehicle.manufactured, trip.arrival) <= 8` and `year(vehicle.manufactured) >= 2013`.
fn recognise_age(tree: &IdedExpr) -> Option<UsualRequirement> {
    let (comparison, [age, limit]) = as_call(tree)? else {
        return None;
    };
    let Expr::Literal(LiteralValue::Int(limit)) = &limit.expr else {
        return None;
    };
    let (function, dates) = as_call(age)?;
    let start = Fact::from_name(&dotted_name(dates.first()?)?)?;

    match (function, start, comparison) {
        ("year", Fact::Manufactured, op::GREATER_EQUALS) => {
            Some(UsualRequirement::MadeSince(*limit.inner()))
        }
        (
            "years" | "calendar_years",
            Fact::Manufactured | Fact::FirstRegistered,
            op::LESS | op::LESS_EQUALS,
        ) => Some(UsualRequirement::AgeLimit {
            start,
            years: *limit.inner(),
            is_inclusive: comparison == op::LESS_EQUALS,
            in_calendar_years: function == "calendar_years",
        }),
        _ => None,
    }
}

fn as_call(node: &IdedExpr) -> Option<(&str, &[IdedExpr])> {
    match &node.expr {
        Expr::Call(call) => Some((&call.func_name, &call.args)),
        _ => None,
    }
}

fn as_text(node: &IdedExpr) -> Option<&str> {
    match &node.expr {
        Expr::Literal(LiteralValue::String(text)) => Some(text.inner()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lang::parse::parse_expression;

    #[test]
    fn requirement_is_recognised_however_it_is_spelled() {
        let age = UsualRequirement::AgeLimit {
            start: Fact::FirstRegistered,
            years: 8,
            is_inclusive: false,
            in_calendar_years: true,
        };
        for (source, expected) in [
            (
                "(vehicle.steering=='LHD') && vehicle.runs",
                Some(UsualRequirement::LeftHandDrive),
            ),
            (
                "vehicle.emission_standard>=stage('euro.5') || x",
                Some(UsualRequirement::EuroClass("5".to_owned())),
            ),
            (
                "year( vehicle.manufactured ) >= 2013",
                Some(UsualRequirement::MadeSince(2013)),
            ),
            (
                "calendar_years(vehicle.first_registered,trip.arrival)<8",
                Some(age),
            ),
            (
                "years(vehicle.manufactured, trip.arrival) <= 3 || true",
                None,
            ),
            (
                "years(earliest(vehicle.manufactured, x), trip.arrival) < 5",
                None,
            ),
            ("trip.quota_open", None),
        ] {
            let tree = parse_expression(source).unwrap();

            assert_eq!(UsualRequirement::recognise(&tree), expected, "{source}");
        }
    }
}
