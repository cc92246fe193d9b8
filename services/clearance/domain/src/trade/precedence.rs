//! Whose fact counts if the company, the contract and the car state different values.

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_language::numbers::group_digits;
use tongguan_language::{Language, text};
use tongguan_vocabulary::{has_type_code, latin_name_of_make};

use super::TradeData;
use super::warning::SaleWarning;
use crate::cases::admitted_bars::list_admitted_bars;
use crate::cases::evidence::FactMap;
use crate::cases::{Case, DeclaredFacts};

/// A list rounds the mileage, and the car is driven to its inspection.
const MAX_KM_SINCE_LISTING: f64 = 2_000.0;

impl TradeData {
    /// The entered facts that count. A null stands for a fact that nobody states any more.
    ///
    /// The company's and the contract's own fields come first, then the car's facts, then the contract's further facts. An empty
    /// field displaces nothing, and nothing displaces an admitted bar.
    pub(super) fn resolve_facts(&self) -> DeclaredFacts {
        let own_fields = self.list_own_fields();
        let further_facts = self.contract.iter().map(|contract| &contract.facts);
        let sources: Vec<&DeclaredFacts> = further_facts.chain([&self.terms.facts]).collect();

        let mut facts = own_fields.clone();
        for source in &sources {
            facts.extend(DeclaredFacts::clone(source));
        }
        facts.extend(
            own_fields
                .clone()
                .into_iter()
                .filter(|(_, value)| !value.is_null()),
        );
        facts.extend(list_admitted_bars(sources.into_iter().chain([&own_fields])));
        facts
    }

    /// The facts that the company and the contract have fields for.
    fn list_own_fields(&self) -> DeclaredFacts {
        let mut fields = self
            .company
            .as_ref()
            .map_or_default(super::Company::to_declared_facts);

        match &self.contract {
            Some(contract) => fields.extend(contract.buyer_and_price_term_facts()),
            // An empty field of the company must not remove a fact with which the case was opened.
            None => fields.retain(|_, value| !value.is_null()),
        }
        fields
    }

    /// Names each entered value in whose place the rules read another one of `judged`.
    pub fn warn_of_displaced_facts(&self, case: &Case, judged: &FactMap) -> Vec<SaleWarning> {
        let mut entered = vec![self.terms.facts.clone()];
        // Company and contract may have changed since a decision, without any effect on it.
        if case.can_be_submitted() {
            entered.extend(self.contract.iter().map(|contract| contract.facts.clone()));
            entered.push(self.list_own_fields());
        }

        let mut warnings = Vec::new();
        for (fact, value) in entered.iter().flatten() {
            let Some(counting) = judged
                .get(fact)
                .filter(|counting| differs(fact, value, counting))
            else {
                continue;
            };
            let warning = SaleWarning::new("FACT_DISPLACED", |language| {
                let name = name_fact(fact, language);
                let [entered, counting] =
                    [value, counting].map(|value| describe_value(fact, value, language));
                if case.decision_records.admitted_bars().contains_key(fact) {
                    text!(
                        language,
                        "licence-fact-admitted",
                        fact = name,
                        entered = entered,
                        counting = counting
                    )
                } else {
                    text!(
                        language,
                        "licence-fact-displaced",
                        fact = name,
                        entered = entered,
                        counting = counting
                    )
                }
            });
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
        warnings
    }
}

/// Sets are joined instead of displaced. A day agrees with its month, a make with its other name,
/// a trade name with a registered model, and a mileage with a slightly higher one.
fn differs(fact: &str, entered: &Value, counting: &Value) -> bool {
    match (entered, counting) {
        (Value::String(entered), Value::String(counting)) if fact == Fact::Make.name() => {
            entered != counting && latin_name_of_make(entered).as_ref() != Some(counting)
        }
        (Value::String(entered), Value::String(counting))
            if fact == Fact::Model.name() && has_type_code(counting) && !has_type_code(entered) =>
        {
            false
        }
        (Value::Number(entered), Value::Number(counting)) if fact == Fact::OdometerKm.name() => {
            let driven_km = counting
                .as_f64()
                .zip(entered.as_f64())
                .map(|(later, listed)| later - listed);
            !driven_km.is_some_and(|km| (0.0..=MAX_KM_SINCE_LISTING).contains(&km))
        }
        (Value::Null | Value::Array(_) | Value::Object(_), _) => false,
        (Value::Number(entered), Value::Number(counting)) => entered.as_f64() != counting.as_f64(),
        _ => {
            let (entered, counting) = (to_text(entered), to_text(counting));
            entered != counting && !counting.starts_with(&format!("{entered}-"))
        }
    }
}

pub(super) fn name_fact(name: &str, language: Language) -> &str {
    match (Fact::from_name(name), language) {
        (Some(fact), Language::Chinese) => fact.def().zh,
        (Some(fact), _) => fact.def().en,
        (None, _) => name,
    }
}

fn describe_value(fact: &str, value: &Value, language: Language) -> String {
    match value.as_u64() {
        Some(kilometres) if fact == Fact::OdometerKm.name() => {
            group_digits(&kilometres.to_string(), language)
        }
        _ => to_text(value),
    }
}

pub(super) fn to_text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}
