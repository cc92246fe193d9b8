//! The sources of a certificate: those of its basis, and who recorded licence, use and exit.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use tongguan_certificate::Record;
use tongguan_certificate::sources::{Recorder, Sources};
use tongguan_facts::Fact;

use crate::cases::case::Case;
use crate::cases::evidence::FactMap;

/// A step of the export that an authority records or the exporter reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExportStep {
    /// The export licence was granted.
    Licence,
    /// An officer ended a suspension.
    Reinstatement,
    /// Customs cleared the car.
    CustomsUse,
    /// The car left China.
    Exit,
}

impl Case {
    /// If the audit event is an [`ExportStep`], records whether an authority's officer caused it. The certificate's sources show
    /// this.
    pub fn record_whether_authority_caused_step(&mut self, event: &str, is_authority: bool) {
        let step = match event {
            "LICENSED" => ExportStep::Licence,
            "CERTIFICATE_REINSTATED" => ExportStep::Reinstatement,
            "CONSUMED" => ExportStep::CustomsUse,
            "EXITED" => ExportStep::Exit,
            _ => return,
        };

        if is_authority {
            self.by_authority.insert(step);
        } else {
            self.by_authority.remove(&step);
        }
    }
}

/// Says who stands behind a certificate: the sources of its basis, and who recorded licence, use and exit. `None` if
/// the case has no decision. `is_authority_tenant` is true if the case belongs to an authority.
pub fn certificate_sources(
    case: &Case,
    record: &Record,
    of_basis: Sources,
    is_authority_tenant: bool,
) -> Option<Sources> {
    let decision = case.decision.as_ref()?;

    let recorder = |step| {
        if is_authority_tenant || case.by_authority.contains(&step) {
            Recorder::Authority
        } else if decision.fact_sources.is_none() && !case.offices.is_empty() {
            // An authority acted on this older case, but it is not known in which step.
            Recorder::Unknown
        } else {
            Recorder::Exporter
        }
    };

    // The case's use and exit belong to its current certificate, not to one that was replaced.
    let is_current = case.certificate() == Some(record.id);
    Some(Sources {
        licence: record
            .licence_number
            .is_some()
            .then(|| recorder(ExportStep::Licence)),
        reinstatement: case
            .officer_answers
            .accepted_change()
            .is_some()
            .then(|| recorder(ExportStep::Reinstatement)),
        customs_use: (is_current && case.way_out.is_certificate_used())
            .then(|| recorder(ExportStep::CustomsUse)),
        exit: (is_current && case.way_out.exit().is_some()).then(|| recorder(ExportStep::Exit)),
        exit_reported_afterwards: is_current && case.way_out.is_exit_reported_afterwards(),
        ..of_basis
    })
}

/// The facts for which the certificate states another value than the decision had, for example after an amendment.
pub(super) fn facts_changed_since_decision(facts: &FactMap, record: &Record) -> Vec<&'static str> {
    let car = &record.vehicle;
    // The certificate writes one colour as "white 白" and several as letters without a space. The fact is then "white" or "multi".
    let colour = car
        .colour
        .split_once(' ')
        .map_or("multi", |(english, _)| english);

    [
        (
            Fact::FirstRegistered.name(),
            Value::from(car.first_registration.to_string()),
        ),
        (Fact::ModelYear.name(), Value::from(car.model_year)),
        (Fact::Model.name(), Value::from(car.model.as_str())),
        (Fact::Colour.name(), Value::from(colour)),
    ]
    .into_iter()
    .filter(|(name, signed)| facts.get(*name).is_some_and(|decided| decided != signed))
    .map(|(name, _)| name)
    .collect()
}
