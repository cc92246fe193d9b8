//! Drafts: reports that inspectors fill in without a network and send later.

use std::sync::Arc;

use tongguan_access::{Caller, Role};
use tongguan_rpc::{Failure as _, PageToken, Violation, violation};
use tongguan_storage as storage;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::bodies::Bodies;
use super::callers::Callers;
use super::inspections::Inspections;
use super::intake::Intake;
use super::paging::{Page, decode_page_token};
use super::{SubmitRequest, check_caller_may_act_for_body};
use crate::domain::inspection::Inspection;
use crate::error::Error;
pub(crate) use crate::store::DraftRow;
use crate::store::{NewDraft, Store};

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 200;

/// The use cases of drafts.
pub(crate) struct Drafts {
    pub(super) store: Store,
    pub(super) callers: Arc<Callers>,
    pub(super) bodies: Arc<Bodies>,
    pub(super) inspections: Arc<Inspections>,
    pub(super) intake: Arc<Intake>,
}

impl Drafts {
    /// Stores a draft and returns it as stored. The caller must be allowed to act for its inspection body.
    pub(crate) async fn save_draft(
        &self,
        caller: &Caller,
        draft: NewDraft,
    ) -> Result<DraftRow, Error> {
        check_caller_may_act_for_body(
            caller,
            &self
                .bodies
                .get_own_inspection_body(caller, draft.body)
                .await?,
        )?;
        // A draft with this id may exist, and must not be taken over from another body.
        if let Some(stored) = self.store.find_draft(&caller.tenant, draft.id).await? {
            check_caller_may_act_for_body(
                caller,
                &self
                    .bodies
                    .get_own_inspection_body(caller, stored.body_id)
                    .await?,
            )?;
        }

        let id = draft.id;
        let context = self.callers.new_change_context(caller);

        self.store.save_draft(&context, &draft).await?;

        self.read_draft(caller, id).await
    }

    /// Reads a draft. The draft of another inspection body looks like a missing one.
    pub(crate) async fn read_draft(&self, caller: &Caller, id: Uuid) -> Result<DraftRow, Error> {
        let draft = self
            .store
            .find_draft(&caller.tenant, id)
            .await?
            .ok_or(Error::DraftNotFound(id))?;
        let body = self
            .bodies
            .get_own_inspection_body(caller, draft.body_id)
            .await?;
        check_caller_may_act_for_body(caller, &body).map_err(|_| Error::DraftNotFound(id))?;
        Ok(draft)
    }

    /// Lists drafts that were not submitted. An inspection body sees only its own.
    pub(crate) async fn list_drafts(
        &self,
        caller: &Caller,
        mut body_id: Option<Uuid>,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<DraftRow>, Error> {
        // An inspection body's list is limited to its own id. It is empty if the body is not registered or asks for
        // another's.
        if caller.has_role(Role::InspectionBody)
            && let Some(organisation) = &caller.organisation
        {
            let own_body_id = self
                .store
                .list_inspection_bodies(Some(&caller.tenant), organisation, Uuid::nil(), 1)
                .await?
                .pop()
                .map(|own| own.id);
            if own_body_id.is_none()
                || body_id.is_some_and(|requested| Some(requested) != own_body_id)
            {
                return Ok((Vec::new(), String::new()));
            }
            body_id = own_body_id;
        }

        let body_filter = body_id.unwrap_or_default().to_string();
        let tokens =
            PageToken::for_query(&[caller.tenant.as_str(), "ListInspectionDrafts", &body_filter]);
        let before = decode_page_token(&tokens, page_token)?.unwrap_or(Uuid::max());
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let drafts = self
            .store
            .list_drafts(&caller.tenant, body_id, before, size + 1)
            .await?;
        Ok(tokens.cut_page(drafts, size, |draft| draft.id.to_string()))
    }

    /// Submits the report of a draft; the draft keeps the id of the new inspection.
    pub(crate) async fn submit_draft(
        &self,
        caller: &Caller,
        id: Uuid,
        report: SubmitRequest,
    ) -> Result<Inspection, Error> {
        let inspection = match self.intake.submit_report(caller, report).await {
            // The draft was already submitted with other content. That inspection stays valid, and is returned.
            Err(Error::Storage(storage::Error::KeyReused)) => {
                self.get_inspection_created_from_draft(caller, id).await?
            }
            submitted => submitted?,
        };

        let inspection_id = inspection.id;
        let context = self.callers.new_change_context(caller);

        self.store
            .mark_draft_submitted(&context, id, inspection_id)
            .await?;

        Ok(inspection)
    }

    /// Returns the inspection that was created from a draft, even if the draft has been deleted since.
    pub(crate) async fn get_inspection_created_from_draft(
        &self,
        caller: &Caller,
        draft_id: Uuid,
    ) -> Result<Inspection, Error> {
        let not_found = || Error::DraftNotFound(draft_id);
        let id = self
            .store
            .find_inspection_created_from_draft(&caller.tenant, draft_id)
            .await?;
        let inspection = self
            .inspections
            .get_inspection(caller, id.ok_or_else(not_found)?)
            .await?;

        let body = self
            .bodies
            .get_own_inspection_body(caller, inspection.report.body)
            .await?;
        check_caller_may_act_for_body(caller, &body).map_err(|_| not_found())?;
        Ok(inspection)
    }

    /// Submits a report that is marked as a dry run, and returns the errors that would prevent storing it. Never reveals
    /// the verdict.
    pub(crate) async fn find_errors_by_dry_run(
        &self,
        caller: &Caller,
        report: SubmitRequest,
    ) -> Vec<Violation> {
        let Err(error) = self.intake.submit_report(caller, report).await else {
            return Vec::new();
        };
        // This error names the items that fail. The inspector learns them only after the report is submitted.
        if matches!(error, Error::VerdictMismatch { .. }) {
            return Vec::new();
        }

        let mut violations = error.violations();
        if violations.is_empty() {
            violations.push(violation(
                "report",
                FieldFault::unmet_condition(error.to_string()),
            ));
        }
        violations
    }
}
