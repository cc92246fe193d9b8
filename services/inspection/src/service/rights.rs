//! Decides on whose inspections a caller acts. A body reads and writes its own, and an exporter or agent reads those of the
//! vehicles that it may read.

use std::collections::BTreeSet;
use std::sync::Arc;

use tongguan_access::{Caller, Role};
use tongguan_rpc::PageToken;
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::paging::Page;
use crate::domain::anomaly::Anomaly;
use crate::domain::inspection::Inspection;
use crate::domain::inspection_body::InspectionBody;
use crate::error::Error;
use crate::peers::{AuthorizationHeader, RegistryClient, VehicleAccessMode};
use crate::store::{EvidenceUse, InspectionBodyChange, Store};

/// Rows that are read at once while a page lacks visible ones.
const SCAN_ROWS: u32 = 200;
/// Reads for one page. A page that is not full by then is returned with a token for the rest.
const MAX_SCANS: usize = 25;

/// A caller together with its token. Only the registry knows who may see a vehicle, so it is asked with that token.
#[derive(Clone)]
pub(crate) struct CallerWithToken {
    pub(crate) caller: Arc<Caller>,
    pub(crate) authorization: AuthorizationHeader,
}

impl CallerWithToken {
    /// The credit code of the organisation whose records alone the caller may read; `None` if it may read all of its
    /// tenant. An inspector's token without an organisation may report for every body, and so reads all.
    pub(super) fn restricted_to_organisation(&self) -> Option<&str> {
        self.caller
            .party()
            .filter(|_| self.caller.organisation.is_some() || self.caller.lacks_company())
    }
}

/// An inspection body may act only for the organisation in its token. Other roles, and tokens without an organisation, are
/// limited only by their scopes.
pub(super) fn check_caller_may_act_for_body(
    caller: &Caller,
    body: &InspectionBody,
) -> Result<(), Error> {
    let organisation = caller.organisation.as_ref();
    let is_other_organisation =
        organisation.is_some_and(|organisation| *organisation != body.organisation);
    if caller.has_role(Role::InspectionBody) && is_other_organisation {
        return Err(Error::NotTheBody);
    }
    Ok(())
}

/// A company's officer suspends only a body that its company invited, because a suspension holds the cars of all its clients. It
/// also amends a body that no company invited. It never changes who may order from a body.
pub(super) fn check_officer_of_company_may_change_body(
    company: &str,
    body: &InspectionBody,
    change: &InspectionBodyChange,
) -> Result<(), Error> {
    let is_own = body.invited_by == company;
    let is_allowed = match change {
        InspectionBodyChange::Suspend(_) | InspectionBodyChange::TakeBackSuspension(_) => is_own,
        InspectionBodyChange::Amend { invited_by, .. } => {
            (is_own || body.invited_by.is_empty())
                && invited_by
                    .as_ref()
                    .is_none_or(|code| *code == body.invited_by)
        }
    };
    if is_allowed {
        Ok(())
    } else {
        Err(Error::OfficerOfOneCompany)
    }
}

/// A record that concerns one inspection, with the keys that decide who may see it.
pub(super) trait InspectionRecord {
    fn id(&self) -> Uuid;
    fn inspection_body_id(&self) -> Uuid;
    fn vin(&self) -> Vin;
}

impl InspectionRecord for Inspection {
    fn id(&self) -> Uuid {
        self.id
    }

    fn inspection_body_id(&self) -> Uuid {
        self.report.body
    }

    fn vin(&self) -> Vin {
        self.report.vehicle.vin
    }
}

impl InspectionRecord for Anomaly {
    fn id(&self) -> Uuid {
        self.id
    }

    fn inspection_body_id(&self) -> Uuid {
        self.body
    }

    fn vin(&self) -> Vin {
        self.vin
    }
}

impl InspectionRecord for EvidenceUse {
    fn id(&self) -> Uuid {
        self.inspection_id
    }

    fn inspection_body_id(&self) -> Uuid {
        self.body_id
    }

    fn vin(&self) -> Vin {
        self.vin
    }
}

/// Decides which records a caller may see.
pub(crate) struct Rights {
    pub(super) store: Store,
    pub(super) registry: RegistryClient,
}

impl Rights {
    /// True if the reader may open a stored photograph or document: it sees a report that shows the file. Inspectors also open
    /// files that no report shows yet, which belong to their drafts.
    pub(super) async fn may_read_evidence(
        &self,
        reader: &CallerWithToken,
        sha256: &str,
    ) -> Result<bool, Error> {
        if reader.restricted_to_organisation().is_none() {
            return Ok(true);
        }

        let caller = &reader.caller;
        let uses = self
            .store
            .find_uses_by_first_body(&caller.tenant, sha256)
            .await?;
        if uses.is_empty() {
            return Ok(caller.has_role(Role::InspectionBody));
        }

        let visible = self
            .retain_visible_records(reader, uses, VehicleAccessMode::ByName)
            .await?;
        Ok(!visible.is_empty())
    }

    /// The ids of those of these inspections that the reader finds in its lists.
    pub(super) async fn find_listed_inspections(
        &self,
        reader: &CallerWithToken,
        ids: &[Uuid],
    ) -> Result<BTreeSet<String>, Error> {
        let inspections = self
            .store
            .find_inspections(&reader.caller.tenant, ids)
            .await?;
        let visible = self
            .retain_visible_records(reader, inspections, VehicleAccessMode::InLists)
            .await?;
        Ok(visible
            .iter()
            .map(|inspection| inspection.id.to_string())
            .collect())
    }

    /// Removes the records that the reader may not see. An exporter or agent sees those of the vehicles that the registry
    /// shows it; an inspection body sees its own.
    pub(super) async fn retain_visible_records<T: InspectionRecord>(
        &self,
        reader: &CallerWithToken,
        mut records: Vec<T>,
        visibility: VehicleAccessMode,
    ) -> Result<Vec<T>, Error> {
        let Some(party) = reader.restricted_to_organisation() else {
            return Ok(records);
        };
        let caller = &reader.caller;

        if caller.has_role(Role::Exporter) || caller.has_role(Role::MarketplaceAgent) {
            let vins = records.iter().map(T::vin).collect();
            let readable = self
                .registry
                .find_readable_vins(&reader.authorization, vins, visibility)
                .await?;
            records.retain(|record| readable.contains(&record.vin()));
            return Ok(records);
        }

        let body_ids: BTreeSet<Uuid> = records.iter().map(T::inspection_body_id).collect();
        let own_bodies: BTreeSet<Uuid> = self
            .store
            .find_inspection_bodies(&caller.tenant, &Vec::from_iter(body_ids))
            .await?
            .into_iter()
            .filter(|body| body.organisation == party)
            .map(|body| body.id)
            .collect();
        records.retain(|record| own_bodies.contains(&record.inspection_body_id()));
        Ok(records)
    }

    /// Reads records until a page is full of those that the reader may see. `read_before(id, limit)` reads records older
    /// than `id`, the latest first. After [`MAX_SCANS`] reads, returns a shorter page with a token for the rest.
    pub(super) async fn read_page_of_visible_records<T, F>(
        &self,
        reader: &CallerWithToken,
        tokens: &PageToken,
        mut before: Option<Uuid>,
        size: u32,
        visibility: VehicleAccessMode,
        read_before: impl Fn(Option<Uuid>, u32) -> F,
    ) -> Result<Page<T>, Error>
    where
        T: InspectionRecord,
        F: Future<Output = tongguan_storage::Result<Vec<T>>>,
    {
        let mut visible = Vec::new();
        let mut limit = size + 1;

        for _ in 0..MAX_SCANS {
            let records = read_before(before, limit).await?;
            let is_last_scan = records.len() < limit as usize;
            before = records.last().map(T::id);

            visible.extend(
                self.retain_visible_records(reader, records, visibility)
                    .await?,
            );
            if is_last_scan || visible.len() > size as usize {
                return Ok(tokens.cut_page(visible, size, |record| record.id().to_string()));
            }
            limit = SCAN_ROWS;
        }

        let next = before.map(|id| tokens.encode(&id.to_string()));
        Ok((visible, next.unwrap_or_default()))
    }
}
