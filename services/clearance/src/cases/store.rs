//! SQL of cases: their rows, events and journal, and the work queue.

mod audit;
pub(crate) mod car_history;
pub(crate) mod case;
mod case_body;
mod case_keys;
mod case_parts;
pub(crate) mod case_write;
pub(crate) mod claim;
mod clock;
mod compliance;
mod current_judgements;
mod decision_body;
pub(crate) mod document_files;
pub(crate) mod events;
pub(crate) mod exports;
pub(crate) mod file_owners;
mod filed_documents;
pub(crate) mod follow;
pub(crate) mod list;
pub(crate) mod mandates;
mod no_authority;
pub(crate) mod officer_accesses;
mod origins;
pub(crate) mod owning_tenant;
pub(crate) mod restored_copy;
pub(crate) mod sale_records;
pub(crate) mod sales;
pub(crate) mod scan_readings;
pub(crate) mod settlements;
pub(crate) mod stop_orders;
pub(crate) mod subscribers;
#[cfg(test)]
pub(crate) mod tests;
mod trace;
mod unused_files;
mod watched_cars;
pub(crate) mod work;
pub(crate) mod write;

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use time::OffsetDateTime;
use tongguan_storage::{Database, IdempotentRequest, Result, build_query, chunks, on, push_list};
use tongguan_vocabulary::{Tenant, Vin, day_in_china};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::domain::cases::Case;
use crate::domain::cases::sale::CaseOutline;
use crate::error::Error;
use case::{AuditEntry, TrackedCase, lock_case};
use case_write::CaseWrite;
use write::write_case;

/// Name of the outbox stream with the events of all cases.
pub(crate) const STREAM: &str = "cases";

/// The `tenant_id` of rows that belong to the issuer.
pub(crate) const ISSUER: &str = "issuer";

/// Who changes something, and when.
#[derive(Debug, Clone)]
pub(crate) struct ChangeContext {
    pub(crate) tenant: Tenant,
    pub(crate) actor: String,
    /// The authority of the actor, if that is another tenant.
    pub(crate) office: Option<Tenant>,
    pub(crate) at: OffsetDateTime,
}

/// An event for the audit and the outbox.
#[derive(Debug, Clone)]
pub(crate) struct AuditEvent {
    pub(crate) kind: &'static str,
    pub(crate) reason: String,
    /// The certificate concerned, if the case itself no longer names it.
    pub(crate) certificate: Option<Uuid>,
    /// `None` if the change left the certificate as it was.
    pub(crate) saved: Option<SavedCertificate>,
}

/// A certificate after a change, for the event of that change.
#[derive(Debug, Clone)]
#[must_use = "the event of the change tells customs about the certificate"]
pub(crate) struct SavedCertificate {
    pub(crate) state: &'static str,
    /// The export declaration for which it is reserved or used, or was until this change.
    pub(crate) declaration: Option<String>,
}

impl AuditEvent {
    pub(crate) fn new(kind: &'static str) -> Self {
        Self::with_reason(kind, "")
    }

    pub(crate) fn with_reason(kind: &'static str, reason: &str) -> Self {
        Self {
            kind,
            reason: reason.to_owned(),
            certificate: None,
            saved: None,
        }
    }

    pub(crate) fn with_saved(self, saved: SavedCertificate) -> Self {
        Self {
            saved: Some(saved),
            ..self
        }
    }

    /// Names the certificate in the event, so that its holder is notified.
    pub(crate) fn with_certificate(self, certificate: Uuid) -> Self {
        Self {
            certificate: Some(certificate),
            ..self
        }
    }
}

/// Runs a transaction for a request that may be repeated: returns the stored answer, or runs the body and stores its result.
macro_rules! answer_once {
    ($step:literal, $db:expr, $idempotency:expr, |$tx:ident| $body:block) => {
        $crate::failpoints::transaction!($step, $db, $crate::error::Error, |$tx| {
            if let Some(answer) = $idempotency.replay($tx).await? {
                return Ok(answer);
            }
            let answer = $body;
            $idempotency.store_response($tx, &answer).await?;
            Ok(answer)
        })
    };
}
pub(crate) use answer_once;

/// A change to a case. It must be pure, because it runs again after a conflict with another writer.
pub(crate) type CaseChange<'a> = &'a (dyn Fn(&mut Case) -> Result<AuditEvent, Error> + Send + Sync);

/// The SQL of cases. The stores of the other features are built from it, so that all share its database.
#[derive(Clone)]
pub(crate) struct CaseStore {
    pub(crate) db: Database,
    /// True if the issuer is real. Single certificates can still be simulated.
    is_real_issuer: bool,
    /// The authorities that decide between two tenants that claim one car; empty if none works here.
    authorities: Arc<[Tenant]>,
}

impl CaseStore {
    pub(crate) fn new(db: Database) -> Self {
        Self {
            db,
            is_real_issuer: false,
            authorities: Arc::default(),
        }
    }

    /// Tells the store whether the issuer's keys are real. If so, simulated certificates block no export.
    pub(crate) fn with_real_issuer(self, is_real_issuer: bool) -> Self {
        Self {
            is_real_issuer,
            ..self
        }
    }

    pub(crate) fn with_authorities(self, authorities: &[Tenant]) -> Self {
        Self {
            authorities: authorities.into(),
            ..self
        }
    }

    /// Stores a new case with its first event; refuses a second open case for the VIN (I1).
    pub(crate) async fn open_case(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        case: &Case,
    ) -> Result<Case, Error> {
        answer_once!("open", self.db, idempotency, |tx| {
            self.ensure_not_exported(tx, &context.tenant, case.vin)
                .await?;

            let mut tracked = TrackedCase::new(case.clone());
            let lines = [AuditEntry::new(case, AuditEvent::new("OPENED"))];
            let mut writes = vec![CaseWrite::new(&context.tenant, &mut tracked, &lines)];
            let outlines = vec![CaseOutline::of_new_case(case, None)];
            let sales = sales::choose_sales(tx, &context.tenant, outlines).await?;
            write::insert_cases(tx, context, &mut writes, &sales).await?;
            if writes.is_empty() {
                return Err(CaseError::AlreadyOpen { vin: case.vin }.into());
            }

            follow::subscribe_tenant_to_peers(tx, &context.tenant).await?;
            tracked.case
        })
    }

    /// Changes a case under a row lock, with one audit line and one event (I5).
    pub(crate) async fn change_case(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CaseChange<'_>,
    ) -> Result<Case, Error> {
        self.change_case_with_result(idempotency, context, id, change, |case| case)
            .await
    }

    /// Like [`CaseStore::change_case`], for a change that the service makes without a request.
    pub(crate) async fn change_case_unasked(
        &self,
        context: &ChangeContext,
        id: Uuid,
        change: CaseChange<'_>,
    ) -> Result<Case, Error> {
        let no_key = IdempotentRequest::new(&context.tenant, "system", "", &[], context.at);
        self.change_case(&no_key, context, id, change).await
    }

    /// Like [`CaseStore::change_case`], but returns and stores for repeated requests only what `to_result` takes from the case.
    pub(crate) async fn change_case_with_result<T>(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        change: CaseChange<'_>,
        to_result: impl Fn(Case) -> T + Send + Sync,
    ) -> Result<T, Error>
    where
        T: Serialize + DeserializeOwned + Send + Sync,
    {
        answer_once!("change", self.db, idempotency, |tx| {
            let mut tracked = lock_case(tx, &context.tenant, id).await?;

            let round = tracked.case.round;
            let event = change(&mut tracked.case)?;
            if tracked.case.round > round {
                // The vehicle may have left since the case was opened.
                self.ensure_not_exported(tx, &context.tenant, tracked.case.vin)
                    .await?;
                file_owners::register_file_owners(tx, &context.tenant, &[&tracked.case]).await?;
            }

            write_case(tx, context, &mut tracked, event, None).await?;
            to_result(tracked.case)
        })
    }

    /// Ids and VINs of the open cases of these vehicles that another exporter than this one has.
    pub(crate) async fn find_open_cases_of_other_exporters(
        &self,
        tenant: &Tenant,
        exporter: &str,
        vins: &[Vin],
    ) -> Result<Vec<(Uuid, Vin)>> {
        #[derive(sqlx::FromRow)]
        struct OpenCaseRow {
            id: Uuid,
            #[sqlx(try_from = "String")]
            vin: Vin,
        }

        let mut cases = Vec::new();
        for chunk in chunks(vins) {
            let rows: Vec<OpenCaseRow> = build_query!(
                &self.db,
                "select id, vin from cases where open_case and tenant_id = ",
                |query| {
                    query.push_bind(tenant.as_str());
                    query.push(" and exporter <> ").push_bind(exporter);
                    query.push(" and vin in (");
                    push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            cases.extend(rows.into_iter().map(|row| (row.id, row.vin)));
        }
        Ok(cases)
    }

    /// An exporter's newest case for a car, in any state.
    pub(crate) async fn find_newest_case_of(
        &self,
        tenant: &Tenant,
        exporter: &str,
        vin: Vin,
    ) -> Result<Option<Case>> {
        const READ: &str = "
            select id
            from cases
            where tenant_id = $1 and vin = $2 and exporter = $3
            order by id desc
            limit 1";

        let id: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .bind(exporter)
            .fetch_optional(pool)
            .await)?;
        match id {
            Some(id) => self.find_case(tenant, id).await,
            None => Ok(None),
        }
    }

    /// Selects the cases that [have a successor](sales::HAS_SUCCESSOR).
    pub(crate) async fn find_succeeded_cases(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<BTreeSet<Uuid>> {
        const READ: &str = "select c.id from cases c where c.tenant_id = ";

        let mut succeeded = BTreeSet::new();
        for chunk in chunks(ids) {
            let found: Vec<Uuid> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str());
                    query
                        .push(" and ")
                        .push(sales::HAS_SUCCESSOR)
                        .push(" and c.id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            succeeded.extend(found);
        }
        Ok(succeeded)
    }

    /// The response with which this request was answered before; `None` if the request is new.
    pub(crate) async fn find_stored_response<T: serde::de::DeserializeOwned>(
        &self,
        idempotency: &IdempotentRequest,
    ) -> Result<Option<T>, Error> {
        let mut responses = IdempotentRequest::find_responses(&self.db, &[idempotency]).await?;
        Ok(responses.pop().flatten().transpose()?)
    }

    pub(crate) async fn find_open_case(&self, tenant: &Tenant, vin: Vin) -> Result<Option<Uuid>> {
        const READ: &str = "select id from cases where tenant_id = $1 and vin = $2 and open_case";
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .fetch_optional(pool)
            .await)
    }
}

/// Month of opening in China, `YYYY-MM`.
fn month_in_china(at: OffsetDateTime) -> String {
    let day = day_in_china(at);
    format!("{:04}-{:02}", day.year(), u8::from(day.month()))
}
