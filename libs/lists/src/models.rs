//! A seller's catalogue of models, which gives a listing the power and the displacement of cars with the same title.

mod name;
mod variant;
mod wording;

use std::collections::HashMap;

use tongguan_language::Language;
use tongguan_rules::{Fact, Facts, Slot};

use self::name::ModelName;
use self::variant::{Displacement, Variant};

/// A title with more different engines than this names no model.
const MAX_VARIANTS: usize = 64;

/// What the rows of a list say about each model.
#[derive(Debug, Default)]
pub struct ModelCatalogue {
    by_title: HashMap<String, Vec<Variant>>,
    /// The same without the words that differ from site to site.
    by_core: HashMap<String, Vec<Variant>>,
    rows: usize,
}

/// The facts of a car with the gaps that the catalogue filled.
#[derive(Debug, Clone)]
pub struct AssumedModel {
    /// The stated facts and the assumed ones.
    pub facts: Facts,
    /// The assumed facts as one clause.
    pub assumption: String,
}

impl ModelCatalogue {
    /// Learns from one car. A car without a title, or with neither power nor displacement, teaches nothing.
    pub fn add(&mut self, title: &str, facts: &Facts) {
        let Some(name) = ModelName::parse(title, facts) else {
            return;
        };
        let variant = Variant::read(&name, facts);
        if variant.power.or(variant.motor_power).is_none() && variant.displacement.is_none() {
            return;
        }

        for variants in [
            self.by_title.entry(name.title).or_default(),
            self.by_core.entry(name.core).or_default(),
        ] {
            if variants.len() <= MAX_VARIANTS && !variants.contains(&variant) {
                variants.push(variant.clone());
            }
        }
        self.rows += 1;
    }

    /// The number of cars that taught something.
    pub fn rows(&self) -> usize {
        self.rows
    }

    /// Adds what the catalogue knows and the listing does not state; `None` if that is nothing. Rows that contradict the
    /// listing do not count, and rows that disagree with each other give a range.
    pub fn fill_gaps(
        &self,
        title: &str,
        stated: &Facts,
        language: Language,
    ) -> Option<AssumedModel> {
        if self.rows == 0 {
            return None;
        }

        let name = ModelName::parse(title, stated)?;
        let listed = Variant::read(&name, stated);

        [self.by_title.get(&name.title), self.by_core.get(&name.core)]
            .into_iter()
            .flatten()
            .filter(|variants| variants.len() <= MAX_VARIANTS)
            .find_map(|variants| {
                let matching: Vec<&Variant> = variants
                    .iter()
                    .filter(|variant| variant.can_describe(&listed))
                    .collect();
                assume_model(stated, &listed, &matching, language)
            })
    }
}

fn assume_model(
    stated: &Facts,
    listed: &Variant,
    variants: &[&Variant],
    language: Language,
) -> Option<AssumedModel> {
    let mut gaps = Gaps {
        facts: stated.clone(),
        filled: Vec::new(),
    };

    let is_agreed = |span: &Slot| span.is_exact();
    gaps.fill(
        Fact::Fuel,
        find_span(variants, |variant| variant.fuel).filter(is_agreed),
    );
    gaps.fill(
        Fact::Powertrain,
        find_span(variants, |variant| variant.powertrain).filter(is_agreed),
    );
    if listed.power.is_none() && !stated.is_known(Fact::PowerWithoutUnit) {
        gaps.fill(Fact::PowerKw, find_span(variants, |variant| variant.power));
    }
    gaps.fill_displacement(listed.displacement, variants);
    // The motors of a battery car have the power that was just filled in.
    if gaps.facts.word(Fact::Powertrain) != Some("BEV") {
        gaps.fill(
            Fact::MotorPowerKw,
            find_span(variants, |variant| variant.motor_power),
        );
    }
    gaps.fill(
        Fact::Power30MinKw,
        find_span(variants, |variant| variant.power_30min),
    );
    gaps.fill(
        Fact::BatteryKwh,
        find_span(variants, |variant| variant.battery),
    );

    (!gaps.filled.is_empty()).then(|| AssumedModel {
        assumption: wording::describe_assumed(&gaps.facts, &gaps.filled, language),
        facts: gaps.facts,
    })
}

/// The facts of a car while they are completed.
struct Gaps {
    facts: Facts,
    filled: Vec<Fact>,
}

impl Gaps {
    /// Sets a fact that is not known. A fact that an unread column of the listing may state stays open.
    fn fill(&mut self, fact: Fact, value: Option<Slot>) {
        let unread = self.facts.text(Fact::UnreadFacts).unwrap_or_default();
        let is_open = !self.facts.is_known(fact) && !unread.contains(&format!("{}=", fact.name()));

        if let Some(Slot { lo, hi }) = value.filter(|_| is_open)
            && self.facts.set_between(fact, lo, hi).is_ok()
        {
            self.filled.push(fact);
        }
    }

    /// An exact displacement also replaces the size class of a title, such as 2.0T.
    fn fill_displacement(&mut self, listed: Option<Displacement>, variants: &[&Variant]) {
        let exact = find_span(variants, |variant| {
            variant
                .displacement
                .filter(|size| !size.is_rounded)
                .map(Displacement::to_slot)
        });

        match (listed, exact) {
            (Some(listed), Some(_)) if listed.is_rounded => {
                self.facts.forget(Fact::EngineCc);
                self.facts.forget(Fact::EngineCcRounded);
                self.fill(Fact::EngineCc, exact);
            }
            (Some(_), _) => {}
            (None, Some(_)) => self.fill(Fact::EngineCc, exact),
            (None, None) => {
                // A size class has a meaning only as a single number.
                let class = find_span(variants, |variant| {
                    variant.displacement.map(Displacement::to_slot)
                });
                self.fill(Fact::EngineCc, class.filter(|class| class.is_exact()));
                if self.filled.contains(&Fact::EngineCc) {
                    let _is_a_flag = self.facts.set_flag(Fact::EngineCcRounded, true);
                }
            }
        }
    }
}

/// The smallest range that holds a value of all variants. `None` if one lacks the value and is a different car from all that
/// have it.
fn find_span(variants: &[&Variant], read: impl Fn(&Variant) -> Option<Slot>) -> Option<Slot> {
    let (stating, silent): (Vec<&Variant>, Vec<&Variant>) =
        variants.iter().partition(|variant| read(variant).is_some());
    let is_described = |variant: &&Variant| stating.iter().any(|other| other.can_describe(variant));
    if !silent.iter().all(is_described) {
        return None;
    }

    stating
        .into_iter()
        .filter_map(read)
        .reduce(|span, value| Slot {
            lo: span.lo.min(value.lo),
            hi: span.hi.max(value.hi),
        })
}
