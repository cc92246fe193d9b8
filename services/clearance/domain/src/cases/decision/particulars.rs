//! The particulars of a decision's report and repair records that none of its facts holds.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::evidence::{IssuingBody, ReportForm};

use crate::cases::evidence::GatheredEvidence;

/// No rule reads these values. They are shown in the statement of the four demands.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EvidenceParticulars {
    /// True if an authority admitted the inspection body, whether or not the body signed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_body_admitted: bool,
    /// `None` for a report on paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub report_form: Option<ReportForm>,
    /// `None` unless a source of repair records answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lookup: Option<LookupParticulars>,
    /// The content ids of the maintenance service's answers that the decision covers.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub answers: BTreeSet<String>,
}

/// An answered lookup of repair records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LookupParticulars {
    /// The names of the providers, or else the ids of the sources.
    pub source: String,
    /// The day of the answer.
    pub answered_on: Option<Date>,
    /// The number of records that count.
    pub records: u32,
    /// True if a simulator answered.
    pub simulated: bool,
}

impl EvidenceParticulars {
    /// Takes the particulars from the evidence of a decision.
    pub fn from_evidence(gathered: &GatheredEvidence) -> Self {
        let report = gathered.inspection.as_ref();
        let body = report.and_then(|report| report.body.as_ref());
        let records = gathered.maintenance.as_ref();
        let answered = records.filter(|records| !records.sources.is_empty());

        Self {
            is_body_admitted: body.is_some_and(IssuingBody::is_admitted_by_authority),
            report_form: report.and_then(|report| report.form),
            lookup: answered.map(|records| LookupParticulars {
                source: if records.provider.is_empty() {
                    records.sources.clone()
                } else {
                    records.provider.clone()
                },
                answered_on: records.answered_on,
                records: records.records,
                simulated: records.simulated,
            }),
            answers: records.map_or_default(|records| records.answers.clone()),
        }
    }

    /// True if the decision covers each of these stored answers.
    pub fn covers_answers(&self, stored: &[String]) -> bool {
        stored.iter().all(|id| self.answers.contains(id))
    }
}
