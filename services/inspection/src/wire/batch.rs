//! Batches of reports or VINs, each decoded and answered by itself.

use std::collections::HashMap;

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Invalid, Violations, problem};
use tongguan_vocabulary::Vin;

use crate::domain::inspection::Inspection;
use crate::error::Error;
use crate::service::SubmitRequest;

/// Most reports or VINs in one call.
const MOST: usize = 500;

/// For each report of a batch: the bytes that a dry run shows, or why the report cannot be read.
pub(crate) struct Reports(Vec<Result<String, Invalid>>);

/// The VINs as requested, each with its parsed form.
pub(crate) struct Vins(Vec<(String, Result<Vin, Invalid>)>);

fn check_count(field: &str, count: usize) -> Result<(), Invalid> {
    let mut bad = Violations::default();
    bad.check(count > 0, field, || "is required".to_owned());
    bad.check(count <= MOST, field, || {
        format!("has {count} entries; at most {MOST} are allowed")
    });
    bad.finish()
}

/// Decodes a batch: the reports that can be read, and one entry for every report.
pub(crate) fn submit_all(
    request: pb::BatchSubmitInspectionsRequest,
) -> Result<(Vec<SubmitRequest>, Reports), Invalid> {
    check_count("inspections", request.inspections.len())?;
    let mut good = Vec::with_capacity(request.inspections.len());
    let read = request.inspections.into_iter().map(|one| {
        let (report, shown) = super::submit(one)?;
        good.push(report);
        Ok(shown)
    });
    let places = Reports(read.collect());
    Ok((good, places))
}

impl Reports {
    /// One result for each report, in order; `answers` are those of the reports that could be read.
    pub(crate) fn results(
        self,
        answers: Vec<Result<Inspection, Error>>,
    ) -> Vec<pb::BatchSubmitInspectionsResult> {
        let mut answers = answers.into_iter();
        let result = |read: Result<String, Invalid>| {
            let (inspection, refused) = match read {
                Err(invalid) => (None, Some(problem(&invalid))),
                Ok(shown) => match answers.next() {
                    Some(Ok(one)) => (Some(super::judged(one.brief(), shown)), None),
                    Some(Err(error)) => (None, Some(problem(&error))),
                    None => (None, None),
                },
            };
            pb::BatchSubmitInspectionsResult {
                inspection,
                problem: refused,
            }
        };
        self.0.into_iter().map(result).collect()
    }
}

/// Decodes the VINs of vehicles whose inspections are requested.
pub(crate) fn find_all(request: pb::BatchFindInspectionsRequest) -> Result<Vins, Invalid> {
    check_count("vins", request.vins.len())?;
    let parsed = request.vins.into_iter().map(|text| {
        let mut bad = Violations::default();
        let vin = bad.parse("vin", &text);
        (text, bad.finish_with(vin))
    });
    Ok(Vins(parsed.collect()))
}

impl Vins {
    /// The valid VINs.
    pub(crate) fn good(&self) -> Vec<Vin> {
        let read = self.0.iter();
        read.filter_map(|(_, vin)| vin.as_ref().ok().copied())
            .collect()
    }

    /// One result for each requested VIN, in order.
    pub(crate) fn results(
        self,
        found: &HashMap<Vin, Inspection>,
    ) -> Vec<pb::BatchFindInspectionsResult> {
        let result = |(text, vin): (String, Result<Vin, Invalid>)| {
            let one = vin.as_ref().ok().and_then(|vin| found.get(vin));
            pb::BatchFindInspectionsResult {
                vin: text,
                inspection: one.map(|one| one.clone().into()),
                problem: vin.err().map(|invalid| problem(&invalid)),
            }
        };
        self.0.into_iter().map(result).collect()
    }
}
