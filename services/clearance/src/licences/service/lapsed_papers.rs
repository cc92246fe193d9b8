//! Papers that lost their force while a licence application waited. The licence exists, so it can
//! be recorded, but only with a reason.

use time::Date;
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::Licences;
use crate::domain::cases::Case;
use crate::error::Error;

impl Licences {
    /// Describes each inspection report of these cases that has ended, and each signed paper that
    /// was voided or replaced since their decisions.
    pub(super) async fn list_lapsed_papers(
        &self,
        tenant: &Tenant,
        cases: &[Case],
        today: Date,
    ) -> Result<Vec<String>, Error> {
        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let cases = self
            .case_store
            .find_cases_without_decisions(tenant, &ids)
            .await?;
        let cases = Vec::from_iter(&cases);
        let scans = self.judge.sales.list_obsolete_scans(tenant, &cases).await?;

        let mut lapsed = Vec::new();
        for (case, scans) in cases.iter().zip(scans) {
            let id = case.id;
            if let Some(last_day) = case.report_last_day().filter(|day| *day < today) {
                lapsed.push(format!(
                    "the inspection report of case {id} ended on {last_day}"
                ));
            }
            for scan in scans
                .iter()
                .filter(|scan| !case.decision_records.obsolete_scans().contains(scan))
            {
                let state = if scan.is_void { "void" } else { "replaced" };
                lapsed.push(format!("the signed {} of case {id} is {state}", scan.code));
            }
        }
        Ok(lapsed)
    }
}

/// The text with which the history keeps a licence. Fails if papers have lapsed and no reason is
/// given.
pub(super) fn describe_recording(
    number: &str,
    lapsed_papers: &[String],
    override_reason: &str,
) -> Result<String, Error> {
    if lapsed_papers.is_empty() {
        return Ok(number.to_owned());
    }
    if override_reason.is_empty() {
        let description = format!(
            "is required, because {}; to mend that instead, take the car out of the batch",
            lapsed_papers.join(", and ")
        );
        return Err(Error::invalid_field(
            "override_reason",
            FieldFault::required(description),
        ));
    }
    Ok(format!(
        "{number}, despite an ended report or an obsolete paper in the batch: {override_reason}"
    ))
}
