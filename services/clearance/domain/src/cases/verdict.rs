//! The codes in which the rules and the inspection service answer, and those of the evidence behind a decision.
//!
//! A newer service may send a code that this version does not know. Such a code is stored and shown unchanged, because the
//! digests of a decision cover it.

use serde::{Deserialize, Serialize};

use super::evidence::InspectionEvidence;

/// Defines an enum that is stored as text, with the variant `Other` for every text that it does not list.
macro_rules! open_enum {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident $code:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
        #[serde(from = "String")]
        pub enum $name {
            $($(#[$doc])* $variant,)*
            /// An unknown code. The default, an empty one, means that there is none.
            Other(String),
        }

        impl $name {
            /// The code in the API and in stored data.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $code,)*
                    Self::Other(code) => code,
                }
            }
        }

        impl Default for $name {
            fn default() -> Self {
                Self::Other(String::new())
            }
        }

        impl From<&str> for $name {
            fn from(code: &str) -> Self {
                match code {
                    $($code => Self::$variant,)*
                    other => Self::Other(other.to_owned()),
                }
            }
        }

        impl From<String> for $name {
            fn from(code: String) -> Self {
                code.as_str().into()
            }
        }

        impl From<$name> for String {
            fn from(value: $name) -> Self {
                value.as_str().to_owned()
            }
        }

        impl Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.as_str())
            }
        }
    };
}

open_enum! {
    /// What a rule pack concludes about a car.
    MarketOutcome {
        /// No rule stands against the car.
        Permitted "PERMITTED",
        /// The car may go once requirements are met.
        Conditional "CONDITIONAL",
        /// A rule forbids the car.
        Prohibited "PROHIBITED",
        /// Facts are missing, or a person must decide.
        Undetermined "UNDETERMINED",
    }
}

open_enum! {
    /// Whether a car meets one rule.
    RuleVerdict {
        /// The car meets the rule.
        Satisfied "SATISFIED",
        /// The car does not meet the rule.
        Violated "VIOLATED",
        /// A fact that the rule needs is missing.
        Unknown "UNKNOWN",
        /// The known facts do not settle the rule.
        Undetermined "UNDETERMINED",
        /// The rule does not concern this car.
        NotApplicable "NOT_APPLICABLE",
    }
}

open_enum! {
    /// What follows if a car does not meet a rule.
    RuleEffect {
        /// The car is forbidden.
        Prohibit "PROHIBIT",
        /// A document or an action is required.
        Require "REQUIRE",
        /// A duty or a fee is due.
        Levy "LEVY",
        /// The car cannot be registered at the destination.
        NotRegistrable "NOT_REGISTRABLE",
        /// A person decides.
        Refer "REFER",
        /// The decision only mentions it.
        Warn "WARN",
    }
}

open_enum! {
    /// What an inspection concludes about a car.
    InspectionVerdict {
        /// The car meets the standard.
        Passed "PASSED",
        /// The car meets the standard, with remarks.
        PassedWithWarnings "PASSED_WITH_WARNINGS",
        /// A person must decide.
        Referred "REFERRED",
        /// The car does not meet the standard.
        Failed "FAILED",
    }
}

impl InspectionVerdict {
    /// The verdict of this inspection.
    pub fn of(inspection: &InspectionEvidence) -> Self {
        inspection.verdict.as_str().into()
    }
}

open_enum! {
    /// Where a piece of evidence comes from.
    EvidenceOrigin {
        /// The vehicle's record in the registry.
        Registry "REGISTRY",
        /// An inspection report.
        Inspection "INSPECTION",
        /// The maintenance records.
        Maintenance "MAINTENANCE",
        /// A document of the case.
        Document "DOCUMENT",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_market_outcome_code_survives_a_json_round_trip() {
        for (json, outcome) in [
            (r#""PROHIBITED""#, MarketOutcome::Prohibited),
            (r#""NEW_CODE""#, MarketOutcome::Other("NEW_CODE".to_owned())),
            (r#""""#, MarketOutcome::default()),
        ] {
            assert_eq!(serde_json::to_string(&outcome).unwrap(), json);
            assert_eq!(
                serde_json::from_str::<MarketOutcome>(json).unwrap(),
                outcome
            );
        }
    }
}
