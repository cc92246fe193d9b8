//! SQL of the inspection intake: bodies, inspections, evidence, anomalies.

mod anomalies;
mod anomaly_context;
mod anomaly_row;
mod bodies;
mod body_locks;
mod car_findings;
mod car_reports;
pub(crate) mod document;
mod drafts;
mod evidence;
mod failed_inspection_bans;
mod inspections;
mod intake;
mod officer_accesses;
mod referrals;
mod retests;
mod retractions;
mod reviews;
mod submission;
mod upload_parts;

pub(crate) use evidence::list_evidence_digests;
use std::fmt::Display;
use std::str::FromStr;

use sqlx::{Encode, QueryBuilder, Type};
use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, Committer, Database, ReadWorker, Reader, Tx, Writer, outbox,
};
use tongguan_vocabulary::{Ids, Tenant};
use uuid::Uuid;

use crate::error::Error;

use car_reports::ReportBatchReader;
use intake::ReportWriter;

pub(crate) use anomalies::AnomalyFilter;
pub(crate) use bodies::InspectionBodyChange;
pub(crate) use drafts::{DraftRow, NewDraft, draft_idempotency_key};
pub(crate) use evidence::{EvidenceUse, StoredEvidence};
pub(crate) use failed_inspection_bans::CarSelection;
pub(crate) use inspections::InspectionFilter;
pub(crate) use officer_accesses::{ACCESS_STREAM, list_accessed_inspections};
pub(crate) use retests::InspectionVersions;
pub(crate) use submission::{JudgedReport, Submission};

/// Outbox stream with the events of all inspections and bodies.
pub(crate) const STREAM: &str = "inspections";

/// Context of a change: tenant, caller, time, and a source of new ids.
#[derive(Clone)]
pub(crate) struct ChangeContext {
    pub(crate) tenant: Tenant,
    pub(crate) actor: String,
    /// True if the actor is an officer of an authority.
    pub(crate) by_authority: bool,
    pub(crate) at: OffsetDateTime,
    pub(crate) ids: Ids,
}

/// Access to the tables of the inspection intake.
#[derive(Clone)]
pub(crate) struct Store {
    pub(crate) db: Database,
    writer: Writer<ReportWriter>,
    reader: Reader<ReportBatchReader>,
}

impl Store {
    /// Creates the store, with the background tasks that write and read its reports.
    pub(crate) fn new(
        db: Database,
    ) -> (Self, Committer<ReportWriter>, ReadWorker<ReportBatchReader>) {
        let (writer, committer) = Writer::new(&db, ReportWriter);
        let (reader, read_worker) = Reader::new(&db, ReportBatchReader);
        let store = Self { db, writer, reader };
        (store, committer, read_worker)
    }

    pub(crate) async fn has_lost_data(&self) -> Result<bool, tongguan_storage::Error> {
        tongguan_storage::losses::has_any(&self.db).await
    }
}

/// Parses a text column; `column` is `table.column`.
fn parse_column<T: FromStr<Err: Display>>(column: &'static str, text: &str) -> storage::Result<T> {
    text.parse()
        .map_err(|error| storage::Error::corrupt(column, error))
}

/// Adds a condition, such as ` and vin = `, if its value is given.
fn push_optional_filter<'t, D, T>(query: &mut QueryBuilder<D>, condition: &str, value: Option<T>)
where
    D: sqlx::Database,
    T: Encode<'t, D> + Type<D>,
{
    if let Some(value) = value {
        query.push(condition).push_bind(value);
    }
}

/// The tenant whose reports are compared with others.
#[derive(Clone, Copy)]
enum AskingTenant<'t> {
    Bound(&'t Tenant),
    /// The name of a column, with its table.
    Column(&'static str),
}

/// Adds the SQL condition that selects the rows of `table` with which a tenant's reports are compared. A sandbox is compared
/// only with itself; every other tenant with all that are no sandboxes.
fn push_comparable_tenants_condition<'t, D>(
    query: &mut QueryBuilder<D>,
    table: &str,
    asking: AskingTenant<'t>,
) where
    D: sqlx::Database,
    &'t str: Encode<'t, D> + Type<D>,
{
    const NO_SANDBOX: &str = "not like 'sandbox-%'";

    let push_asking = |query: &mut QueryBuilder<D>| {
        match asking {
            AskingTenant::Bound(tenant) => query.push_bind(tenant.as_str()),
            AskingTenant::Column(column) => query.push(column),
        };
    };

    query.push(format!("({table}.tenant_id = "));
    push_asking(query);
    query.push(format!(" or {table}.tenant_id {NO_SANDBOX} and "));
    push_asking(query);
    query.push(format!(" {NO_SANDBOX})"));
}

/// Appends an event to the outbox, in the transaction of the change.
async fn append_event(
    tx: &mut Tx,
    context: &ChangeContext,
    aggregate: Uuid,
    kind: &str,
    payload: serde_json::Value,
) -> Result<(), Error> {
    outbox::append(tx, &new_event(context, aggregate, kind, payload)).await?;
    Ok(())
}

/// Creates an event for the outbox.
fn new_event(
    context: &ChangeContext,
    aggregate: Uuid,
    kind: &str,
    payload: serde_json::Value,
) -> outbox::Event {
    outbox::Event {
        id: context.ids.next(),
        tenant: context.tenant.clone(),
        stream: STREAM,
        aggregate: aggregate.to_string(),
        kind: kind.to_owned(),
        payload,
        at: context.at,
    }
}
