//! The sources of a certificate: who stands behind each fact that decided, and who recorded each later step.
//!
//! The certificate itself does not contain them, because released verifiers refuse unknown keys. They are signed as a second
//! message, the [`Statement`].

mod description;
mod statement;

use serde::{Deserialize, Serialize};

pub use description::Line;
pub(crate) use description::name_main_facts;
pub use statement::Statement;

/// Stands among the declared facts, in place of the facts of the repair records, if nobody looked the records up.
pub const RECORDS_NOT_LOOKED_UP: &str = "maintenance.not_looked_up";

/// Stands among the declared facts if the exporter entered the inspection from a report on paper.
pub const REPORT_ON_PAPER: &str = "inspection.entered_by_exporter";

/// How much stands behind a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// The exporter or its agent stated it.
    Declared,
    /// Declared, and the issuer stored the file that shows it.
    Documented,
    /// Stated or compared by a party other than the exporter.
    Attested,
}

/// The sources of a decision or of a certificate. Facts are given by name, without their values.
///
/// The JSON of the API's message `Sources` can be read as this type too.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Sources {
    /// Facts of [`Level::Declared`], in ascending order.
    pub declared: Vec<String>,
    /// Facts of [`Level::Documented`], in ascending order.
    pub documented: Vec<String>,
    /// Facts of [`Level::Attested`], by party.
    pub attested: Vec<Attestation>,
    /// Who took the decision.
    #[serde(alias = "decidedBy")]
    pub decided_by: DecidedBy,
    /// Who recorded the export licence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub licence: Option<Recorder>,
    /// Who recorded that customs cleared the car; `None` before that.
    #[serde(alias = "customsUse", skip_serializing_if = "Option::is_none")]
    pub customs_use: Option<Recorder>,
    /// Who recorded the exit; `None` before that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exit: Option<Recorder>,
    /// Whose officer ended a suspension although the evidence had changed; `None` if nobody did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reinstatement: Option<Recorder>,
    /// True if use and exit were entered only after the certificate had expired. Only the issuer's live answer has this.
    #[serde(
        alias = "exitReportedAfterwards",
        skip_serializing_if = "std::ops::Not::not"
    )]
    pub exit_reported_afterwards: bool,
}

impl Sources {
    /// The sources without the two markers, for a page whose statement of the demands says the same.
    #[must_use]
    pub fn without_markers(mut self) -> Self {
        self.declared
            .retain(|fact| ![RECORDS_NOT_LOOKED_UP, REPORT_ON_PAPER].contains(&fact.as_str()));
        self
    }

    /// The level of a fact; `None` if the decision did not have the fact.
    pub fn level_of(&self, fact: &str) -> Option<Level> {
        let contains = |facts: &[String]| facts.iter().any(|name| name == fact);

        if self.attested.iter().any(|party| contains(&party.facts)) {
            Some(Level::Attested)
        } else if contains(&self.documented) {
            Some(Level::Documented)
        } else {
            contains(&self.declared).then_some(Level::Declared)
        }
    }
}

/// The facts that one party attests.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attestation {
    /// Kind of the party.
    pub party: Party,
    /// Name of the organisation or the register, at most 200 bytes; empty if it is not recorded.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// Who admitted the party to the issuer's system.
    #[serde(alias = "admittedBy")]
    pub admitted_by: AdmittedBy,
    /// Names of the facts, in ascending order.
    pub facts: Vec<String>,
}

/// A kind of party that attests facts. The values are the numbers in a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Party {
    /// The body that inspected the car.
    #[serde(alias = "PARTY_INSPECTION_BODY")]
    InspectionBody = 1,
    /// An officer of an authority.
    #[serde(alias = "PARTY_AUTHORITY")]
    Authority = 2,
    /// An outside register, such as that of repair records.
    #[serde(alias = "PARTY_REGISTER")]
    Register = 3,
}

/// Who admitted a party. The values are the numbers in a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmittedBy {
    /// The exporter invited the party itself, or no authority is known to have admitted it.
    #[serde(alias = "ADMITTED_BY_EXPORTER")]
    Exporter = 1,
    /// An authority registered the party.
    #[serde(alias = "ADMITTED_BY_AUTHORITY")]
    Authority = 2,
    /// The issuer's operator configured the party.
    #[serde(alias = "ADMITTED_BY_OPERATOR")]
    Operator = 3,
}

/// Who recorded a step of the export. The values are the numbers in a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Recorder {
    /// The exporter or one of its own officers reported the step.
    #[serde(alias = "RECORDER_EXPORTER")]
    Exporter = 1,
    /// An officer of an authority recorded the step.
    #[serde(alias = "RECORDER_AUTHORITY")]
    Authority = 2,
    /// The author was not stored. This counts as the exporter's report.
    #[serde(alias = "RECORDER_UNKNOWN")]
    Unknown = 3,
}

/// Who took a decision. The values are the numbers in a statement.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecidedBy {
    /// The rules alone.
    #[serde(alias = "DECIDED_BY_RULES")]
    Rules = 1,
    /// Officers of an authority.
    #[serde(alias = "DECIDED_BY_AUTHORITY")]
    Authority = 2,
    /// The exporter's own officers settled an open question.
    #[serde(alias = "DECIDED_BY_EXPORTER_OFFICERS")]
    ExporterOfficers = 3,
    /// The exporter's own officers decided in place of an authority, because the installation has none.
    #[serde(alias = "DECIDED_BY_EXPORTER_WITHOUT_AUTHORITY")]
    ExporterWithoutAuthority = 4,
    /// Officers whose office was not stored. They count as the exporter's own.
    #[default]
    #[serde(alias = "DECIDED_BY_UNKNOWN_OFFICERS")]
    UnknownOfficers = 5,
}
