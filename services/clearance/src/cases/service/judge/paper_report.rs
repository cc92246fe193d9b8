//! Adds a case's report on paper to evidence that is read outside a submission.

use std::borrow::Cow;

use tongguan_vocabulary::Tenant;

use super::Judge;
use crate::cases::store::document_files::DocumentFileStore;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::GatheredEvidence;
use crate::error::Error;

impl Judge {
    /// Makes the report on paper the car's inspection, if it counts. Returns the case with which the evidence must be read: one
    /// that is still being prepared knows which of its files are stored now.
    pub(crate) async fn add_paper_report<'a>(
        &self,
        tenant: &Tenant,
        case: &'a Case,
        gathered: &mut GatheredEvidence,
    ) -> Result<Cow<'a, Case>, Error> {
        let mut case = Cow::Borrowed(case);

        // Only a new submission, which an authority's officer sees, can put paper in the place of a body's own report.
        let rests_on_submitted_report =
            !case.can_be_submitted() && case.inspection_id_of_decision().is_some();
        if case.paper_report().is_none() || rests_on_submitted_report {
            return Ok(case);
        }

        if case.can_be_submitted() {
            DocumentFileStore::new(&self.store)
                .note_provenance(tenant, &mut [case.to_mut()])
                .await?;
        }
        case.add_paper_report(gathered);
        Ok(case)
    }
}
