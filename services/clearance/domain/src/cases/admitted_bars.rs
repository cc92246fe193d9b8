//! The facts by which an exporter admits that it, or its car, may get no licence. No other source displaces them: a record can be
//! out of date, and nobody gains by such an admission.

use serde_json::Value;
use tongguan_facts::Fact;

use super::DeclaredFacts;

/// The values of `exporter.credit_state` that stand against a licence, the gravest last.
const BARRING_CREDIT_STATES: [&str; 4] = [
    "rectification_ordered",
    "rectification_not_done",
    "applications_stopped",
    "serious_dishonesty",
];

/// How gravely a value counts against the export; `None` if it does not. Only values of one fact can be compared.
pub fn weigh_bar(fact: &str, value: &Value) -> Option<usize> {
    match Fact::from_name(fact)? {
        Fact::CreditState => BARRING_CREDIT_STATES
            .iter()
            .position(|state| value == state),
        Fact::UnrectifiedViolations | Fact::Stolen => (*value == true).then_some(0),
        _ => None,
    }
}

/// The gravest bar that any of these sources states for each fact.
pub fn list_admitted_bars<'a>(
    sources: impl IntoIterator<Item = &'a DeclaredFacts>,
) -> DeclaredFacts {
    let mut bars = DeclaredFacts::new();
    for (fact, value) in sources.into_iter().flatten() {
        let listed = bars.get(fact).and_then(|listed| weigh_bar(fact, listed));
        if weigh_bar(fact, value) > listed {
            bars.insert(fact.clone(), value.clone());
        }
    }
    bars
}
