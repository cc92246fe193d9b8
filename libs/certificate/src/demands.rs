//! How a car met the four demands of the Ministry of Commerce: an inspection, a look into its
//! repair records, the rules of its destination, and that it is no "0-km" car.
//!
//! The issuer stores these values with a certificate, so their fields keep their names. They are
//! not signed.

mod description;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use tongguan_language::Language;
use tongguan_vocabulary::evidence::ReportForm;
use tongguan_vocabulary::{Country, PartialDate};

pub use description::Line;

/// Up to this mileage a car was only moved for transport and storage, so supervisors watch it.
pub const ZERO_KM: u32 = 500;

/// One of the four demands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// An inspection by a certified body.
    Inspection,
    /// A look into the maintenance records.
    RepairRecords,
    /// Conformity with the destination's rules.
    Destination,
    /// The car is no new one in disguise.
    NoZeroKm,
}

/// How well a demand is met.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// A party other than the exporter stands behind the facts.
    Attested,
    /// It is met if the exporter's word is true.
    ExportersWord,
    /// Nobody has established whether it is met.
    NotChecked,
    /// It is not met.
    NotMet,
}

/// How one car met the four demands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demands {
    /// Its inspection.
    pub inspection: Inspection,
    /// The look into its repair records.
    pub repair_records: RepairRecords,
    /// The rules of its destination.
    pub destination: Destination,
    /// Its age and mileage.
    pub usage: Usage,
    /// The names of China's requirements that are still to be met. Like those of the destination,
    /// they are not stored.
    #[serde(skip)]
    pub conditions_of_china: Vec<Words>,
    /// The demands whose evidence has changed since the certificate was issued.
    #[serde(skip)]
    pub changed: Vec<Kind>,
}

impl Demands {
    /// Replaces each line that is no longer true by that of `today`, and marks it as changed.
    pub fn follow(&mut self, today: &Self) {
        if self.inspection.is_outdated_by(&today.inspection) {
            self.inspection.clone_from(&today.inspection);
            self.changed.push(Kind::Inspection);
        }
        if today.repair_records.shows_damage && !self.repair_records.shows_damage {
            self.repair_records.clone_from(&today.repair_records);
            self.changed.push(Kind::RepairRecords);
        }
        if self.usage.is_outdated_by(&today.usage) {
            self.usage.clone_from(&today.usage);
            self.changed.push(Kind::NoZeroKm);
        }
    }

    /// True if one of the four is not met.
    pub fn has_unmet(&self) -> bool {
        [
            self.inspection.level(),
            self.destination.level(),
            self.usage.level(),
        ]
        .contains(&Level::NotMet)
    }
}

/// The inspection on which a decision rests.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Inspection {
    /// The car has none.
    Missing,
    /// Version 0.7.0 or earlier amended the certificate, and did not store its report.
    NotKnown,
    /// The report.
    Report(Report),
}

/// An inspection report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// `None` for a standard that is not one for exports.
    pub standard: Option<String>,
    /// The day of the test.
    pub day: Option<PartialDate>,
    /// `None` if it is referred to a person, or under review.
    pub has_passed: Option<bool>,
    /// Who entered it.
    pub sender: Sender,
    /// `None` for a report on paper, and if an earlier release made the decision.
    pub form: Option<ReportForm>,
}

/// Who entered a report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sender {
    /// A body that is not the exporter.
    Body {
        /// Its registered name.
        name: String,
        /// True if an authority is known to have admitted it.
        is_admitted_by_authority: bool,
    },
    /// The exporter typed it from paper.
    Exporter,
    /// No independent body is known to stand behind it.
    Unknown,
}

/// The look into the repair records.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RepairRecords {
    /// What came of it.
    pub outcome: LookupOutcome,
    /// The providers or provinces that answered; empty if they are not known.
    pub source: String,
    /// The day of their answer.
    pub day: Option<PartialDate>,
    /// The number of visits to workshops.
    pub visits: Option<u32>,
    /// True if they show flood, fire, structural damage or a total loss.
    pub shows_damage: bool,
    /// True if a simulator invented them.
    pub is_simulated: bool,
}

/// What came of the look into the repair records.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LookupOutcome {
    /// The source sent its records.
    Found,
    /// The source sent some of its records.
    FoundPartial,
    /// The source has no record of the car.
    NoRecord,
    /// The exporter's printout stands in for a lookup.
    Printout,
    /// No source covers the car.
    NoSource,
    /// No source gave access.
    NoAccess,
    /// No source gave a usable answer.
    #[default]
    NoAnswer,
}

impl LookupOutcome {
    /// True if a source has answered.
    pub fn is_looked_up(self) -> bool {
        matches!(self, Self::Found | Self::FoundPartial | Self::NoRecord)
    }

    /// Its code in the API.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Found => "FOUND",
            Self::FoundPartial => "FOUND_PARTIAL",
            Self::NoRecord => "NO_RECORD",
            Self::Printout => "PRINTOUT",
            Self::NoSource => "NO_SOURCE",
            Self::NoAccess => "NO_ACCESS",
            Self::NoAnswer => "NO_ANSWER",
        }
    }
}

/// The rules of the destination.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Destination {
    /// The market.
    pub market: Country,
    /// The version of its rule pack; empty if none judged the car.
    pub rules_version: String,
    /// `None` if the rules gave no answer.
    pub is_permitted: Option<bool>,
    /// Those of the car's main facts that only the exporter stands behind.
    pub unattested_facts: Vec<String>,
    /// The names of the requirements that are still to be met. They follow today's rules, and so
    /// are not stored.
    #[serde(skip)]
    pub conditions: Vec<Words>,
}

/// The age and the mileage of a car.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// Days from the first registration to the licence application.
    pub days: Option<u32>,
    /// The mileage on the odometer.
    pub odometer_km: Option<u32>,
    /// The least that the car has run according to other readings, if that is more.
    pub proven_km: Option<u32>,
    /// Whether the maker's after-sales confirmation is attached; `None` if none is due.
    pub has_makers_letter: Option<bool>,
    /// The lowest mileage with which the car was submitted, if that is at most [`ZERO_KM`].
    pub supervised_km: Option<u32>,
    /// Those of the first registration and the mileage that only the exporter stands behind.
    pub unattested_facts: Vec<String>,
}

/// One text in three languages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Words {
    /// In English.
    pub en: String,
    /// In Chinese.
    pub zh: String,
    /// In Russian.
    pub ru: String,
}

impl Words {
    /// English stands in for a missing translation.
    pub fn in_language(&self, language: Language) -> &str {
        match language {
            Language::Chinese if !self.zh.is_empty() => &self.zh,
            Language::Russian if !self.ru.is_empty() => &self.ru,
            _ => &self.en,
        }
    }
}

impl Inspection {
    fn level(&self) -> Level {
        match self {
            Self::Missing => Level::NotMet,
            Self::NotKnown => Level::NotChecked,
            Self::Report(report) => match (report.has_passed, &report.sender) {
                (Some(false), _) => Level::NotMet,
                (None, _) => Level::NotChecked,
                (Some(true), Sender::Body { .. }) => Level::Attested,
                (Some(true), Sender::Exporter | Sender::Unknown) => Level::ExportersWord,
            },
        }
    }

    /// A report of an earlier release has no form, so only the result and its sender count.
    fn is_outdated_by(&self, today: &Self) -> bool {
        match (self, today) {
            (Self::Report(certified), Self::Report(today)) => {
                (certified.day, certified.has_passed, certified.sender.name())
                    != (today.day, today.has_passed, today.sender.name())
            }
            _ => self != today,
        }
    }

    fn is_bare_statement(&self) -> bool {
        matches!(self, Self::Report(Report { form: Some(form), .. })
            if !form.has_measured_values && !form.has_photographs)
    }
}

impl Sender {
    fn name(&self) -> Option<&str> {
        match self {
            Self::Body { name, .. } => Some(name),
            Self::Exporter | Self::Unknown => None,
        }
    }
}

impl RepairRecords {
    fn level(&self) -> Level {
        match self.outcome {
            outcome if outcome.is_looked_up() => Level::Attested,
            LookupOutcome::Printout => Level::ExportersWord,
            _ => Level::NotChecked,
        }
    }
}

impl Destination {
    fn level(&self) -> Level {
        match self.is_permitted {
            Some(false) => Level::NotMet,
            None => Level::NotChecked,
            Some(true) if self.unattested_facts.is_empty() => Level::Attested,
            Some(true) => Level::ExportersWord,
        }
    }
}

impl Usage {
    fn is_outdated_by(&self, today: &Self) -> bool {
        (self.days, self.odometer_km, self.proven_km)
            != (today.days, today.odometer_km, today.proven_km)
    }

    fn level(&self) -> Level {
        if self.has_makers_letter == Some(false) {
            Level::NotMet
        } else if self.days.is_none() || self.odometer_km.is_none() {
            Level::NotChecked
        } else if self.unattested_facts.is_empty() {
            Level::Attested
        } else {
            Level::ExportersWord
        }
    }
}
