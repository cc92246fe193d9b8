//! The options of select lists and radio buttons.

use tongguan_api::inspection::v1::FormField;
use tongguan_rules::Fact;

use super::Locale;

/// The value that an option sends, and its label.
pub(crate) type Choice = (&'static str, &'static str);

/// Codes in the order shown. The id of a code's message is the prefix and the code.
struct ChoiceCodes {
    prefix: &'static str,
    codes: &'static [&'static str],
}

const POWERTRAINS: ChoiceCodes = ChoiceCodes {
    prefix: "console-powertrain",
    codes: &["ICE", "MHEV", "HEV", "PHEV", "EREV", "BEV", "FCEV"],
};

const CATEGORIES: ChoiceCodes = ChoiceCodes {
    prefix: "console-category",
    codes: &["M1", "M2", "M3", "N1", "N2", "N3"],
};

const FUELS: ChoiceCodes = ChoiceCodes {
    prefix: "console-fuel",
    codes: &["petrol", "diesel", "lpg", "cng", "electric"],
};

const EURO: ChoiceCodes = ChoiceCodes {
    prefix: "console-emission",
    codes: &["euro.3", "euro.4", "euro.5", "euro.6"],
};

const STEERING: ChoiceCodes = ChoiceCodes {
    prefix: "console-steering",
    codes: &["LHD", "RHD"],
};

/// Only the values that rules use most, as for title brands and previous uses.
const DAMAGE: ChoiceCodes = ChoiceCodes {
    prefix: "console-damage",
    codes: &[
        "none",
        "minor_collision",
        "collision",
        "major_accident",
        "rollover",
        "structural",
        "cut_chassis",
        "flood",
        "fire",
        "total_loss",
    ],
};

const TITLE_BRANDS: ChoiceCodes = ChoiceCodes {
    prefix: "console-title-brand",
    codes: &["none", "salvage", "scrap", "written_off", "flood", "fire"],
};

const PREVIOUS_USES: ChoiceCodes = ChoiceCodes {
    prefix: "console-previous-use",
    codes: &[
        "private",
        "taxi",
        "ride_hailing",
        "rental",
        "school_transport",
        "police",
    ],
};

const IMPORTERS: ChoiceCodes = ChoiceCodes {
    prefix: "console-importer",
    codes: &["company", "sole_trader", "individual"],
};

const CURRENCIES: ChoiceCodes = ChoiceCodes {
    prefix: "console-currency",
    codes: &["CNY", "USD", "EUR"],
};

const PURPOSES: ChoiceCodes = ChoiceCodes {
    prefix: "console-purpose",
    codes: &["commercial", "own_business", "personal", "re_export"],
};

const YES_OR_NO: ChoiceCodes = ChoiceCodes {
    prefix: "console-boolean",
    codes: &["yes", "no"],
};

const ISSUERS: ChoiceCodes = ChoiceCodes {
    prefix: "console",
    codes: &[
        "ISSUER_KIND_EXPORTER",
        "ISSUER_KIND_MANUFACTURER",
        "ISSUER_KIND_SALES_SUBSIDIARY",
        "ISSUER_KIND_DEALER",
        "ISSUER_KIND_MODIFIER",
        "ISSUER_KIND_INSPECTION_BODY",
        "ISSUER_KIND_AUTHORITY",
        "ISSUER_KIND_OTHER",
    ],
};

const VERDICTS: ChoiceCodes = ChoiceCodes {
    prefix: "console-certificate-verdict",
    codes: &[
        "VALID",
        "REVOKED",
        "EXPIRED",
        "USED",
        "RESERVED",
        "SUPERSEDED",
        "UNKNOWN_ISSUER",
        "NOT_LOGGED",
        "MALFORMED",
        "STALE_STATUS",
        "COULD_NOT_CHECK",
        "OTHER_CAR",
        "EXPORTED",
        "NOT_EXPORTED",
    ],
};

/// Colour letters of GA/T 24.
const COLOURS: ChoiceCodes = ChoiceCodes {
    prefix: "console-colour-code",
    codes: &["A", "B", "C", "D", "E", "F", "G", "H", "I", "J"],
};

const FINDINGS: ChoiceCodes = ChoiceCodes {
    prefix: "console-finding",
    codes: &["CONFORMING", "NONCONFORMING", "NOT_APPLICABLE"],
};

const INSPECTED_FUELS: ChoiceCodes = ChoiceCodes {
    prefix: "console-inspected-fuel",
    codes: &[
        "PETROL", "DIESEL", "CNG", "LNG", "LPG", "METHANOL", "HYDROGEN",
    ],
};

const INSPECTED_CATEGORIES: ChoiceCodes = ChoiceCodes {
    prefix: "console-category",
    codes: &["M1", "M2", "M3", "N1", "N2", "N3", "O1", "O2", "O3", "O4"],
};

/// Mild hybrids count as combustion engines.
const INSPECTED_POWERTRAINS: ChoiceCodes = ChoiceCodes {
    prefix: "console-powertrain",
    codes: &["ICE", "HEV", "PHEV", "EREV", "BEV", "FCEV", "NONE"],
};

/// Facts of the schema that are true or false, and that a rule may need.
const BOOLEAN_FACTS: [Fact; 9] = [
    Fact::Roadworthy,
    Fact::Runs,
    Fact::VinIntact,
    Fact::OriginalCondition,
    Fact::ConvertedSteering,
    Fact::EverRegistered,
    Fact::CirculationRestricted,
    Fact::ContractAfterSales,
    Fact::FirstOwner,
];

impl Locale {
    /// Choices for a fact of the schema; empty if the user types the value.
    pub(crate) fn fact_choices(&self, fact: &str) -> Vec<Choice> {
        match Fact::from_name(fact) {
            Some(Fact::Category) => self.label_codes(CATEGORIES),
            Some(Fact::Powertrain) => self.label_codes(POWERTRAINS),
            Some(Fact::Fuel) => self.label_codes(FUELS),
            Some(Fact::EmissionEuro) => self.label_codes(EURO),
            Some(Fact::Steering) => self.label_codes(STEERING),
            Some(Fact::Damage) => self.label_codes(DAMAGE),
            Some(Fact::TitleBrand) => self.label_codes(TITLE_BRANDS),
            Some(Fact::PreviousUse) => self.label_codes(PREVIOUS_USES),
            Some(Fact::Currency) => self.label_codes(CURRENCIES),
            Some(Fact::ImporterKind) => self.label_codes(IMPORTERS),
            Some(Fact::Purpose) => self.label_codes(PURPOSES),
            Some(fact) if BOOLEAN_FACTS.contains(&fact) => self.label_codes(YES_OR_NO),
            _ => Vec::new(),
        }
    }

    pub(crate) fn yes_or_no_choices(&self) -> Vec<Choice> {
        self.label_codes(YES_OR_NO)
    }

    pub(crate) fn issuer_kind_choices(&self) -> Vec<Choice> {
        self.label_codes(ISSUERS)
    }

    pub(crate) fn certificate_verdicts(&self) -> Vec<Choice> {
        self.label_codes(VERDICTS)
    }

    pub(crate) fn inspected_category_choices(&self) -> Vec<Choice> {
        self.label_codes(INSPECTED_CATEGORIES)
    }

    pub(crate) fn inspected_powertrain_choices(&self) -> Vec<Choice> {
        self.label_codes(INSPECTED_POWERTRAINS)
    }

    pub(crate) fn inspected_fuel_choices(&self) -> Vec<Choice> {
        self.label_codes(INSPECTED_FUELS)
    }

    pub(crate) fn colour_choices(&self) -> Vec<Choice> {
        self.label_codes(COLOURS)
    }

    /// The answers to a check. "Does not apply" is among them only if a vehicle can lack the part.
    pub(crate) fn finding_choices(&self, field: &FormField) -> Vec<Choice> {
        let mut choices = self.label_codes(FINDINGS);
        choices.retain(|(code, _)| field.may_be_absent || *code != "NOT_APPLICABLE");
        choices
    }

    fn label_codes(&self, ChoiceCodes { prefix, codes }: ChoiceCodes) -> Vec<Choice> {
        codes
            .iter()
            .map(|code| (*code, self.label_or_code(prefix, code)))
            .collect()
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn every_choice_has_a_label() {
        for ChoiceCodes { prefix, codes } in [
            POWERTRAINS,
            CATEGORIES,
            FUELS,
            EURO,
            STEERING,
            DAMAGE,
            TITLE_BRANDS,
            PREVIOUS_USES,
            IMPORTERS,
            CURRENCIES,
            PURPOSES,
            YES_OR_NO,
            ISSUERS,
            VERDICTS,
            COLOURS,
            FINDINGS,
            INSPECTED_FUELS,
            INSPECTED_CATEGORIES,
            INSPECTED_POWERTRAINS,
        ] {
            for code in codes {
                assert!(
                    crate::texts::TEXTS.for_code(prefix, code).is_some(),
                    "{prefix}: {code}"
                );
            }
        }
    }
}
