//! Keeps the values of a title that differ from the stated ones, so that an answer can name the contradiction.

use tongguan_rules::{Fact, Facts};

use crate::cars::listing::cell_to_facts;
use crate::values::cell::Cell;
use crate::values::units::HORSEPOWER;

/// Each fact that a title may state, with the fact that keeps the title's value.
const COMPARED: [(Fact, Fact); 3] = [
    (Fact::EngineCc, Fact::TitleEngineCc),
    (Fact::PowerKw, Fact::TitlePowerKw),
    (Fact::Body, Fact::TitleBody),
];

/// The facts for those values of a title that differ from the `stated` ones.
pub(crate) fn find_differing_values(
    of_title: &[Cell],
    stated: &Facts,
) -> Vec<(String, serde_json::Value)> {
    let read_number = |fact| stated.show(fact).value?.parse::<f64>().ok();
    let differs = |fact: Fact, value: &serde_json::Value| match value.as_f64() {
        Some(number) => read_number(fact)
            .or_else(|| {
                read_number(Fact::PowerHp)
                    .filter(|_| fact == Fact::PowerKw)
                    .map(|hp| hp * HORSEPOWER)
            })
            .is_some_and(|own| differs_from_title(own, number)),
        None => stated.word(fact).is_some_and(|word| value != word),
    };

    of_title
        .iter()
        .flat_map(cell_to_facts)
        .filter_map(|(name, value)| {
            let (fact, of_title) = COMPARED.into_iter().find(|(fact, _)| fact.name() == name)?;
            let is_kept =
                differs(fact, &value) && Facts::new().read_fact(of_title.name(), &value).is_ok();
            is_kept.then(|| (of_title.name().to_owned(), value))
        })
        .collect()
}

/// True if a stated number differs from that of a title by more than the title's rounding.
pub(crate) fn differs_from_title(stated: f64, of_title: f64) -> bool {
    const TOLERANCE: f64 = 0.05;

    (stated - of_title).abs() > TOLERANCE * of_title
}
