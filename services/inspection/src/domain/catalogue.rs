//! The catalogue of items and limits: data files in `catalogue/`, parsed and checked once at start.

mod versions;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::PartialDate;

use super::condition::{ConditionResult, VehicleCondition, VehicleFacts};
use super::standard::normalise_standard_name;
use super::unit;
use super::vehicle::Category;
use super::verdict::ItemVerdict;

pub(crate) use versions::CatalogueVersions;

/// All files in `catalogue/`, one for each version.
const BUNDLED: &[&str] = include!(concat!(env!("OUT_DIR"), "/catalogues.rs"));

named_enum! {
    /// Confidence of a figure: A and B may fail a vehicle, C refers it to a person.
    Confidence {
        A "A",
        B "B",
        C "C",
    }
}

/// How an inspector answers an item of the catalogue: with a number, or with a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ItemKind {
    /// A number that is compared with limits.
    Measured,
    /// A finding.
    Checked,
    /// A number that is only stored.
    Recorded,
}

/// Whether a report must answer an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ItemRequirement {
    /// A report without an answer is refused.
    Mandatory,
    /// A missing answer counts as [`InspectionItem::verdict_if_unanswered`] says.
    Expected,
    /// The answer may be left out.
    Optional,
}

named_enum! {
    /// Where an item is measured.
    #[derive(Default)]
    Place {
        /// Once per vehicle.
        #[default]
        Vehicle "vehicle",
        /// On each axle.
        Axle "axle",
        /// On each wheel.
        Wheel "wheel",
        /// On each side, for the main head lamps.
        Lamp "lamp",
    }
}

/// Other bounds for a limit, from a source that reads the rule differently.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AlternativeInterpretation {
    /// Lowest value that passes under this interpretation.
    pub(crate) min: Option<f64>,
    /// Highest value that passes under this interpretation.
    pub(crate) max: Option<f64>,
    pub(crate) source: String,
}

/// The bounds that a measured value must meet, with the condition under which they apply.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Limit {
    #[serde(default)]
    pub(crate) when: VehicleCondition,
    /// Lowest value that passes.
    pub(crate) min: Option<f64>,
    /// Highest value that passes.
    pub(crate) max: Option<f64>,
    pub(crate) confidence: Confidence,
    /// Verdict outside the limit, if it differs from the default for the confidence.
    pub(crate) breach: Option<ItemVerdict>,
    pub(crate) source: String,
    /// Another interpretation, if the limit is disputed.
    pub(crate) dispute: Option<AlternativeInterpretation>,
}

impl Limit {
    /// Verdict for a value outside the limit. By default confidence A and B fail the vehicle, and C refers it to a person. The
    /// data may set a milder verdict.
    pub(crate) fn verdict_if_exceeded(&self) -> ItemVerdict {
        self.breach.unwrap_or(match self.confidence {
            Confidence::A | Confidence::B => ItemVerdict::Fail,
            Confidence::C => ItemVerdict::Refer,
        })
    }
}

/// A text in three languages.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LocalisedText {
    pub(crate) en: String,
    pub(crate) zh: String,
    pub(crate) ru: String,
}

/// An item of the catalogue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct InspectionItem {
    /// Stable id.
    pub(crate) id: String,
    pub(crate) kind: ItemKind,
    pub(crate) presence: ItemRequirement,
    /// True if a vehicle can lack what the item checks, so that "not applicable" answers it.
    #[serde(default)]
    pub(crate) may_be_absent: bool,
    /// Items that can replace this one: a measured item by its value, a checked one by a conforming finding.
    #[serde(default)]
    #[serde(rename = "instead")]
    pub(crate) substitutes: Vec<String>,
    /// Vehicles that the item applies to.
    #[serde(default, rename = "for")]
    pub(crate) applies: VehicleCondition,
    #[serde(default)]
    pub(crate) place: Place,
    /// Unit of the limits.
    #[serde(default)]
    pub(crate) unit: String,
    /// Lowest and highest value that an instrument can show.
    pub(crate) plausible: Option<(f64, f64)>,
    pub(crate) text: LocalisedText,
    /// Verdict for a nonconforming finding.
    pub(crate) nonconforming: Option<ItemVerdict>,
    pub(crate) source: String,
    pub(crate) confidence: Confidence,
    /// Version that gave the item its present form.
    pub(crate) since: String,
    #[serde(default)]
    pub(crate) limits: Vec<Limit>,
    /// Worked examples, run by the tests.
    #[serde(default)]
    pub(crate) examples: Vec<serde_json::Value>,
}

impl InspectionItem {
    /// True if the item applies to this vehicle; an unknown fact counts as yes.
    pub(crate) fn applies_to(&self, facts: &VehicleFacts) -> bool {
        self.applies.evaluate(facts) != ConditionResult::No
    }

    /// The verdict if a report leaves out this item. A check that nobody made is referred to a person. A missing value gets the
    /// worst verdict that it could hide, but at least a warning and at most a referral.
    pub(crate) fn verdict_if_unanswered(&self) -> ItemVerdict {
        let worst = match self.kind {
            ItemKind::Checked => Some(ItemVerdict::Refer),
            ItemKind::Measured => self.limits.iter().map(Limit::verdict_if_exceeded).max(),
            ItemKind::Recorded => None,
        };
        worst
            .unwrap_or(ItemVerdict::Warn)
            .clamp(ItemVerdict::Warn, ItemVerdict::Refer)
    }
}

/// A standard of the catalogue.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct InspectionStandard {
    /// Name with the year, such as `WM/T 8-2022`.
    pub(crate) id: String,
    pub(crate) title: LocalisedText,
    /// Vehicle categories that the standard covers.
    pub(crate) categories: Vec<Category>,
    /// Days after a test in which only items that did not pass are tested again; `None` if no source gives a number.
    pub(crate) retest_days: Option<u16>,
}

/// One version of the inspection catalogue: the standards, the items to test with their limits, and the required
/// photographs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Catalogue {
    pub(crate) version: String,
    /// The version that this one replaces for the same test days. That one still explains its verdicts, but judges no new
    /// report.
    pub(crate) replaces: Option<String>,
    /// True if the limits are those of the replaced version.
    #[serde(default)]
    pub(crate) keeps_limits: bool,
    /// First test day of this version.
    pub(crate) effective_from: PartialDate,
    pub(crate) open_questions: Vec<String>,
    pub(crate) standards: Vec<InspectionStandard>,
    /// Photographs that a report should have.
    pub(crate) shots: Vec<String>,
    pub(crate) shot_texts: BTreeMap<String, LocalisedText>,
    pub(crate) items: Vec<InspectionItem>,
}

impl Catalogue {
    /// Parses and checks a catalogue; the error names everything that is wrong with it.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let catalogue: Self = serde_saphyr::from_str(text).map_err(|error| error.to_string())?;

        let mut problems = Vec::new();
        for item in &catalogue.items {
            let item_problems = catalogue.find_item_problems(item);
            problems.extend(
                item_problems
                    .iter()
                    .map(|problem| format!("{}: {problem}", item.id)),
            );
        }
        for shot in &catalogue.shots {
            if !catalogue.shot_texts.contains_key(shot) {
                problems.push(format!("{shot}: `shot_texts` does not say what it shows"));
            }
        }

        if problems.is_empty() {
            Ok(catalogue)
        } else {
            Err(problems.join("; "))
        }
    }

    pub(crate) fn item(&self, id: &str) -> Option<&InspectionItem> {
        self.items.iter().find(|item| item.id == id)
    }

    /// True if a partial retest under this version may reuse results that were judged under `version`.
    pub(crate) fn accepts_results_of(&self, version: &str) -> bool {
        self.version == version || (self.keeps_limits && self.replaces.as_deref() == Some(version))
    }

    /// Finds a standard by name.
    pub(crate) fn standard(&self, id: &str) -> Option<&InspectionStandard> {
        let id = normalise_standard_name(id);
        self.standards.iter().find(|standard| standard.id == id)
    }

    /// Lists what is wrong with the definition of an item.
    fn find_item_problems(&self, item: &InspectionItem) -> Vec<&'static str> {
        let mut problems = Vec::new();

        let items_with_this_id = self.items.iter().filter(|other| other.id == item.id);
        if items_with_this_id.count() > 1 {
            problems.push("the id is used twice");
        }
        if item.substitutes.iter().any(|id| self.item(id).is_none()) {
            problems.push("an item named in `instead` does not exist");
        }

        if item.kind == ItemKind::Checked {
            match item.nonconforming {
                None => problems.push("a checked item says what nonconforming leads to"),
                Some(ItemVerdict::Fail) if item.confidence == Confidence::C => {
                    problems.push("confidence C never fails a vehicle");
                }
                Some(_) => {}
            }
        } else {
            if !unit::is_known_unit(&item.unit) {
                problems.push("its unit is not known");
            }
            if item.plausible.is_none_or(|(low, high)| low >= high) {
                problems.push("needs a plausible range");
            }
        }

        let needs_limits = item.kind == ItemKind::Measured;
        let has_limits = !item.limits.is_empty();
        if needs_limits != has_limits {
            problems.push("measured items have limits, others have none");
        }
        for limit in &item.limits {
            if limit.min.is_none() && limit.max.is_none() {
                problems.push("a limit without min and max");
            }
            if limit.confidence == Confidence::C && limit.verdict_if_exceeded() == ItemVerdict::Fail
            {
                problems.push("confidence C never fails a vehicle");
            }
        }

        problems
    }
}
