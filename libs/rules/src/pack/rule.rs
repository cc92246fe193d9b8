//! One rule as data: its requirement, its period, its source and its consequences.

use std::fmt;

use serde::Serialize;
use tongguan_facts::Fact;

use super::review_schedule::ReviewSchedule;
use crate::UsualRequirement;
use crate::bilingual::Bilingual;
use crate::lang::eval::FactSet;
use crate::slot::Slot;

macro_rules! words {
    ($(#[$doc:meta])* $name:ident { $($(#[$line:meta])* $variant:ident = $word:literal,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum $name { $($(#[$line])* $variant,)* }

        impl $name {
            /// Every value with the word it is written as.
            pub const WORDS: &[(&str, Self)] = &[$(($word, Self::$variant),)*];

            /// The word it is written as.
            pub fn word(self) -> &'static str {
                match self { $(Self::$variant => $word,)* }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.word())
            }
        }

        impl Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.word())
            }
        }
    };
}

words! {
    /// The legal status of a rule.
    Status {
        /// Applied.
        InForce = "in_force",
        /// Decided but not yet applied.
        Announced = "announced",
        /// A bill or a plan.
        Draft = "draft",
        /// Stayed by a court.
        Stayed = "stayed",
        /// Suspended by the authority.
        Suspended = "suspended",
        /// Replaced by another rule.
        Superseded = "superseded",
        /// Taken back before or after it applied.
        Withdrawn = "withdrawn",
    }
}

words! {
    /// The consequence of a violation.
    Otherwise {
        /// The vehicle may not be imported (or exported).
        Prohibit = "prohibit",
        /// Something is still to be produced, done or inspected.
        Require = "require",
        /// Money is due.
        Levy = "levy",
        /// Importable, but not registrable for the road.
        NotRegistrable = "not_registrable",
        /// A person must decide.
        Refer = "refer",
        /// A notice without any effect.
        Warn = "warn",
    }
}

words! {
    /// How reliable the source is.
    Confidence {
        /// Official page, text of the instrument, or several agreeing reports.
        High = "high",
        /// One credible source.
        Medium = "medium",
        /// One commercial page, conflicting or superseded.
        Low = "low",
    }
}

words! {
    /// Why a rule may not prohibit by itself.
    DoubtReason {
        /// Its status is not in force.
        Status = "status",
        /// Its source is weak.
        LowConfidence = "low_confidence",
        /// Sources contradict each other.
        Conflict = "conflict",
        /// It rests on background knowledge, without a source.
        Background = "background",
    }
}

/// When a rule applies, by the date of the event that decides.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EffectivePeriod {
    /// First day, where it has one.
    pub from: Option<String>,
    /// Last day, where it has one.
    pub to: Option<String>,
    /// The event whose date decides.
    pub decided_by: &'static str,
    /// What follows the last day: `none`, `unknown`, or the id of a rule.
    pub successor: Option<String>,
}

/// Who can cure a violation, and how.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Cure {
    /// Who; see [`crate::words::WHO`].
    pub who: String,
    /// By when, as a fact name.
    pub by: Option<&'static str>,
    /// Documents each of which cures the violation.
    pub documents: Vec<String>,
    /// Changes of facts each of which cures the violation.
    pub change: Vec<Change>,
    /// How, in words.
    pub text: Option<Bilingual>,
}

/// A change of one fact that somebody can bring about.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Change {
    /// The fact to change.
    pub fact: &'static str,
    /// The value to give it.
    pub to: serde_json::Value,
    /// The fact and its new value, ready to apply.
    #[serde(skip)]
    pub(crate) set: (Fact, Slot),
}

/// Where a rule comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Source {
    /// The instrument it is based on.
    pub instrument: Option<String>,
    /// Title of the text in which the rule was read.
    pub title: Option<String>,
    /// Its URL.
    pub url: Option<String>,
    /// The day it was read.
    pub read: Option<String>,
    /// The day by which the source must be reviewed, if the pack names one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub review: Option<String>,
    /// What the page at `url` is. Packs of earlier versions do not say.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<SourceKind>,
    /// The instrument's official address, if that page was not read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub official_url: Option<String>,
    /// Further pages that were read and agree.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub confirmed_by: Vec<String>,
    /// Set if the source reports something that is not enacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<SourceStage>,
    /// How reliable the source is.
    pub confidence: Confidence,
    /// Contradictions with other sources, in words.
    pub conflicts: Vec<String>,
    /// Assumptions made in interpreting the source.
    pub assumed: Vec<String>,
}

/// The kind of page on which a rule rests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SourceKind {
    /// The text of the instrument, also as a copy.
    LegalText,
    /// A page of the authority.
    OfficialPage,
    /// Somebody's account, such as a news report.
    Secondary,
    /// No page was read.
    None,
}

/// The state of a measure that is not enacted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SourceStage {
    /// A draft or a bill.
    Draft,
    /// An announced intention.
    Plan,
}

/// One rule of a pack.
#[derive(Debug, Clone, Serialize)]
pub struct Rule {
    /// Its id, unique in the pack.
    pub id: String,
    /// The pack it comes from: the market itself or one of its layers.
    pub from: String,
    /// age, ban, condition, document, emissions, equipment, fee, inspection, mileage, other or steering.
    pub category: String,
    /// Its legal status.
    pub status: Status,
    /// When it applies.
    pub effective: EffectivePeriod,
    /// Its reference event, such as `trip.bill_of_lading`; empty if no date changes the rule's value.
    pub measured_at: &'static str,
    /// Its scope, as written.
    pub applies: Option<String>,
    /// Transition or grandfathering clause that spares a vehicle if proved, as written.
    pub unless: Option<String>,
    /// Exemption that must be proved, as written.
    pub exempt: Option<String>,
    /// The requirement, as written; `None` if the rule only requires documents or is not expressible.
    pub require: Option<String>,
    /// The form of `require`; `None` unless it is a common one.
    #[serde(skip)]
    pub usual_requirement: Option<UsualRequirement>,
    /// Other interpretations of `require`, as written.
    pub alternatives: Vec<String>,
    /// The consequence of a violation.
    pub otherwise: Otherwise,
    /// The measure that a levy replaces: `ban` or `certificate`.
    pub instead_of: Option<String>,
    /// Codes of documents that are required if the rule applies.
    pub needs: Vec<String>,
    /// The rule in our own words.
    pub text: Bilingual,
    /// The same text in Russian, if there is one.
    pub russian: Option<String>,
    /// Who can cure a violation, and how.
    pub cure: Option<Cure>,
    /// The source of the rule.
    pub source: Source,
    /// Reasons why it may not prohibit by itself; empty if it may.
    pub doubts: Vec<DoubtReason>,
    /// Why the language cannot express it; `None` if it can.
    pub not_expressible: Option<String>,
    /// Layer rules it replaces.
    pub overrides: Vec<String>,
    /// The ids of the charges that a levy is about. The market's tariff has their rates.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub charges: Vec<String>,
    /// Whether `require` is the constant `true` or `false`.
    #[serde(skip)]
    pub(crate) is_constant: bool,
    /// Whether it compares a count of years or months with a fraction.
    #[serde(skip)]
    pub(crate) compares_fraction: bool,
    /// Documents that its expressions name.
    #[serde(skip)]
    pub(crate) named_documents: Vec<String>,
    /// Documents that can satisfy `require`. Any one document satisfies its group.
    #[serde(skip)]
    pub(crate) document_groups: Vec<Vec<String>>,
    /// Events whose dates can change its value.
    #[serde(skip)]
    pub(crate) events: FactSet,
    /// False if it measures time up to several events and `measured_at` names none of them.
    #[serde(skip)]
    pub(crate) has_single_event: bool,
    #[serde(skip)]
    pub(crate) reads: FactSet,
    #[serde(skip)]
    pub(crate) exemption_facts: FactSet,
    #[serde(skip)]
    pub(crate) review_schedule: ReviewSchedule,
}

impl Rule {
    /// The codes of all documents that it may require or check.
    pub(crate) fn documents(&self) -> impl Iterator<Item = &String> {
        let cures = self.cure.iter().flat_map(|cure| &cure.documents);
        self.needs.iter().chain(&self.named_documents).chain(cures)
    }

    /// The facts it reads, including those of its exemptions, in schema order.
    pub fn facts_read(&self) -> impl Iterator<Item = Fact> {
        self.reads.iter()
    }

    /// The same facts as a set.
    pub fn fact_set(&self) -> FactSet {
        self.reads
    }

    /// Whether it may read a fact.
    pub fn reads_fact(&self, fact: Fact) -> bool {
        self.reads.contains(fact)
    }

    /// Documents that can each replace a required fact: the alternatives that `require` names, and the
    /// documents that cure a violation.
    pub fn substitute_documents(&self) -> impl Iterator<Item = &str> {
        let cures = self.cure.iter().flat_map(|cure| &cure.documents);
        self.document_groups
            .iter()
            .flatten()
            .chain(cures)
            .map(String::as_str)
    }

    /// The names of the facts it reads, in schema order.
    pub fn facts(&self) -> impl Iterator<Item = &'static str> {
        self.reads.iter().map(Fact::name)
    }
}
