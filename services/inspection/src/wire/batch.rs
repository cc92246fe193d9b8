//! Batches of reports or VINs, each decoded and answered by itself.

use std::collections::HashMap;

use tongguan_api::inspection::v1 as pb;
use tongguan_cars::evidence::{encode_car_readings, encode_findings};
use tongguan_rpc::{Invalid, Violations, problem};
use tongguan_vocabulary::{FieldFault, Vin};

use crate::domain::inspection::Inspection;
use crate::error::Error;
use crate::service::{InspectionHistories, SubmitRequest};

/// Most reports or VINs in one call.
const MAX_BATCH_SIZE: usize = 500;

/// For each report of a batch: the bytes that a dry run shows, or why the report cannot be read.
pub(crate) struct ReportBatch(Vec<Result<String, Invalid>>);

/// The VINs as requested, each with its parsed form.
pub(crate) struct VinBatch(Vec<(String, Result<Vin, Invalid>)>);

fn check_batch_size(field: &str, count: usize) -> Result<(), Invalid> {
    let mut violations = Violations::default();
    violations.check(count > 0, field, FieldFault::missing);
    violations.check(count <= MAX_BATCH_SIZE, field, || {
        FieldFault::too_many(
            MAX_BATCH_SIZE,
            format!("has {count} entries; at most {MAX_BATCH_SIZE} are allowed"),
        )
    });
    violations.finish()
}

/// Decodes a batch of reports. Returns those that could be decoded, and a [`ReportBatch`] that remembers the position of
/// each for the response.
pub(crate) fn decode_report_batch(
    request: pb::BatchSubmitInspectionsRequest,
) -> Result<(Vec<SubmitRequest>, ReportBatch), Invalid> {
    check_batch_size("inspections", request.inspections.len())?;

    let mut valid = Vec::with_capacity(request.inspections.len());
    let entries = request
        .inspections
        .into_iter()
        .map(|message| {
            let (report, canonical_report) = super::decode_submission(message)?;
            valid.push(report);
            Ok(canonical_report)
        })
        .collect();

    Ok((valid, ReportBatch(entries)))
}

impl ReportBatch {
    /// One result for each report, in order; `outcomes` are those of the reports that could be decoded.
    pub(crate) fn encode_results(
        self,
        outcomes: Vec<Result<Inspection, Error>>,
    ) -> Vec<pb::BatchSubmitInspectionsResult> {
        let mut outcomes = outcomes.into_iter();

        self.0
            .into_iter()
            .map(|entry| {
                let mut result = pb::BatchSubmitInspectionsResult::default();
                match entry {
                    Err(invalid) => result.problem = Some(problem(&invalid)),
                    Ok(canonical_report) => match outcomes.next() {
                        Some(Ok(inspection)) => {
                            result.inspection = Some(super::encode_with_canonical_report(
                                inspection.into_summary(),
                                canonical_report,
                            ));
                        }
                        Some(Err(error)) => result.problem = Some(problem(&error)),
                        None => {}
                    },
                }
                result
            })
            .collect()
    }
}

/// Decodes the VINs of vehicles whose inspections are requested.
pub(crate) fn decode_vin_batch(
    request: pb::BatchFindInspectionsRequest,
) -> Result<VinBatch, Invalid> {
    check_batch_size("vins", request.vins.len())?;
    let parsed = request.vins.into_iter().map(|text| {
        let mut violations = Violations::default();
        let vin = violations.parse("vin", &text);
        (text, violations.finish_with(vin))
    });
    Ok(VinBatch(parsed.collect()))
}

impl VinBatch {
    pub(crate) fn valid_vins(&self) -> Vec<Vin> {
        self.0
            .iter()
            .filter_map(|(_, vin)| vin.as_ref().ok().copied())
            .collect()
    }

    /// One result for each requested VIN, in order.
    pub(crate) fn encode_results(
        self,
        histories: InspectionHistories,
    ) -> Vec<pb::BatchFindInspectionsResult> {
        let InspectionHistories {
            newest: mut inspections,
            findings,
            other_reports,
        } = histories;

        // An inspection is copied only if the request names its VIN again further on.
        let last_indices: HashMap<Vin, usize> = self
            .0
            .iter()
            .enumerate()
            .filter_map(|(index, (_, vin))| Some((*vin.as_ref().ok()?, index)))
            .collect();

        let encode = |(index, (text, vin)): (usize, (String, Result<Vin, Invalid>))| {
            let inspection = match &vin {
                Ok(vin) if last_indices.get(vin) == Some(&index) => inspections.remove(vin),
                Ok(vin) => inspections.get(vin).cloned(),
                Err(_) => None,
            };
            let of_car = vin.as_ref().ok().and_then(|vin| findings.get(vin));
            let others = vin
                .as_ref()
                .ok()
                .and_then(|vin| other_reports.get(vin))
                .cloned()
                .unwrap_or_default();
            pb::BatchFindInspectionsResult {
                retracted_findings: encode_findings(others.retracted_findings),
                dismissed_findings: others
                    .dismissed_findings
                    .iter()
                    .map(|kind| kind.as_str().to_owned())
                    .collect(),
                other_readings: encode_car_readings(others.readings),
                car_findings: encode_findings(of_car.cloned().unwrap_or_default()),
                vin: text,
                inspection: inspection.map(Into::into),
                problem: vin.err().map(|invalid| problem(&invalid)),
            }
        };
        self.0.into_iter().enumerate().map(encode).collect()
    }
}
