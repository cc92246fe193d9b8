//! The records of a change to a case: an audit line, events and the rules that refused it.

use serde::Serialize;
use tongguan_storage::{
    Column, PushRows as _, Result, Tx, build_query, chunks, chunks_for_bulk_insert,
    fault_injection, outbox,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case::AuditEntry;
use super::case_write::CaseWrite;
use super::officer_accesses::OfficerAccess;
use super::subscribers::Subscribers;
use super::{ChangeContext, STREAM};
use crate::domain::cases::decision::ReasonSeverity;
use crate::domain::cases::{Case, State};

/// The payload of an event: the fields that its audit line lacks.
#[derive(Serialize)]
struct EventPayload<'a> {
    version: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<Uuid>,
    #[serde(skip_serializing_if = "str::is_empty")]
    reference: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate_state: Option<&'static str>,
}

/// One change of a case, which gives the case a new version.
struct CaseVersion<'a> {
    version: u64,
    tenant: &'a Tenant,
    case: &'a Case,
    line: &'a AuditEntry,
}

impl CaseVersion<'_> {
    fn certificate(&self) -> Option<Uuid> {
        self.line.event.certificate.or(self.case.certificate())
    }

    fn certificate_state(&self) -> Option<&'static str> {
        self.line.event.saved.as_ref().map(|saved| saved.state)
    }

    /// Derives the id of this change's event for one recipient: the case's id plus the version, with the recipient's index added
    /// to the upper 64 bits. The case's own tenant is recipient 0, so its events lead back to the case by subtraction.
    fn event_id(&self, recipient_index: usize) -> Uuid {
        Uuid::from_u128(
            self.case
                .id
                .as_u128()
                .wrapping_add(self.version.into())
                .wrapping_add((recipient_index as u128) << 64),
        )
    }

    /// An event with only its id and the version, which lead to the audit line.
    fn minimal_event(
        &self,
        recipient_index: usize,
        tenant: &Tenant,
        context: &ChangeContext,
    ) -> outbox::Event {
        outbox::Event {
            id: self.event_id(recipient_index),
            tenant: tenant.clone(),
            stream: STREAM,
            aggregate: String::new(),
            kind: String::new(),
            payload: self.version.into(),
            at: context.at,
        }
    }

    /// An event that names its case. The fields that it lacks are read from the audit line.
    fn full_event(
        &self,
        recipient_index: usize,
        tenant: &Tenant,
        aggregate: String,
        context: &ChangeContext,
    ) -> outbox::Event {
        let payload = EventPayload {
            version: self.version,
            certificate: self.certificate(),
            reference: &self.case.reference,
            certificate_state: self.certificate_state(),
        };
        outbox::Event {
            aggregate,
            kind: self.line.event.kind.to_owned(),
            payload: serde_json::json!(payload),
            ..self.minimal_event(recipient_index, tenant, context)
        }
    }

    /// The event for the case's own tenant. It holds only the version and the certificate with its state; the rest is read
    /// from the audit line.
    fn event_for_owner(&self, context: &ChangeContext) -> outbox::Event {
        let mut event = self.minimal_event(0, self.tenant, context);
        let certificate = self.certificate();
        if certificate.is_some() {
            let payload = EventPayload {
                version: self.version,
                certificate,
                reference: "",
                certificate_state: self.certificate_state(),
            };
            event.payload = serde_json::json!(payload);
        }
        event
    }

    /// The event for an office, which names the case as `tenant/id`. Only an authority reads its VIN and its
    /// declaration.
    fn event_for_office(
        &self,
        recipient_index: usize,
        office: &Tenant,
        context: &ChangeContext,
    ) -> outbox::Event {
        let aggregate = format!("{}/{}", self.tenant, self.case.id);
        let mut event = self.full_event(recipient_index, office, aggregate, context);

        let of_certificate = self
            .line
            .event
            .saved
            .as_ref()
            .and_then(|saved| saved.declaration.as_deref());
        let of_exit = self
            .case
            .way_out
            .exit()
            .map(|exit| exit.declaration.as_str());
        event.payload["vin"] = self.case.vin.as_str().into();
        if let Some(declaration) = of_certificate.or(of_exit) {
            event.payload["declaration"] = declaration.into();
        }
        event
    }

    /// Tells the tenant that an officer of `office` changed its case.
    fn officer_access_event(&self, office: &Tenant, context: &ChangeContext) -> outbox::Event {
        let visit = OfficerAccess {
            office: office.to_string(),
            actor: context.actor.clone(),
            write: true,
            reason: self.line.event.reason.clone(),
            exporter: self.case.exporter.code.clone(),
        };
        // The tenant's own event has the same id, but in another stream.
        visit.to_event(
            self.event_id(0),
            self.tenant,
            self.case.id.to_string(),
            self.line.event.kind,
            context,
        )
    }
}

/// Writes an audit line and the events for each change of the cases, many per statement.
pub(super) async fn record_changes(
    tx: &mut Tx,
    context: &ChangeContext,
    writes: &[CaseWrite<'_>],
) -> Result<()> {
    let mut changes = Vec::with_capacity(writes.len());
    for write in writes {
        for (version, line) in (write.tracked.stored.version + 1..).zip(write.lines) {
            changes.push(CaseVersion {
                version,
                tenant: write.tenant,
                case: &write.tracked.case,
                line,
            });
        }
    }

    // Fault injection loses some audit lines on purpose, to prove that the check of the invariants notices.
    let drops_lines = fault_injection::is_enabled("lost-line")
        && changes.iter().any(|change| change.version % 4 == 0);
    if !drops_lines {
        insert_audit_lines(tx, context, &changes).await?;
    }

    let subscribers = Subscribers::load(tx, writes).await?;
    let mut events = Vec::with_capacity(changes.len());
    for change in &changes {
        events.push(change.event_for_owner(context));
        if let Some(office) = &context.office {
            events.push(change.officer_access_event(office, context));
        }

        // Offices that acted on the case are numbered first, then those that only subscribed.
        let case = change.case;
        for (office_number, office) in (1..).zip(&case.offices) {
            events.push(change.event_for_office(office_number, office, context));
        }
        let subscribed =
            subscribers.offices_to_notify(change.tenant, case, change.certificate().is_some());
        for (office_number, (office, is_abroad)) in (case.offices.len() + 1..).zip(subscribed) {
            let mut event = change.event_for_office(office_number, office, context);
            if is_abroad {
                event.payload["abroad"] = true.into();
            }
            events.push(event);
        }
    }

    outbox::append_all(tx, &events).await
}

async fn insert_audit_lines(
    tx: &mut Tx,
    context: &ChangeContext,
    changes: &[CaseVersion<'_>],
) -> Result<()> {
    const INSERT: &str = "
        insert into case_events (tenant_id, case_id, version, kind, state, actor, reason, recorded_at) ";

    for chunk in chunks_for_bulk_insert(tx, changes) {
        let lines = || chunk.iter().map(|change| change.line);
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(vec![
                Column::text(chunk.iter().map(|change| change.tenant.as_str())),
                Column::Uuid(chunk.iter().map(|change| change.case.id).collect()),
                Column::int(chunk.iter().map(|change| change.version as i64)),
                Column::text(lines().map(|line| line.event.kind)),
                Column::text(lines().map(|line| line.state.as_str())),
                Column::text(lines().map(|_| context.actor.as_str())),
                Column::text(lines().map(|line| line.event.reason.as_str())),
                Column::at(lines().map(|_| context.at)),
            ]);
        })?;
    }
    Ok(())
}

/// Updates the table of cases whose certificates rest on an inspection that must be confirmed.
pub(super) async fn sync_cases_awaiting_confirmation(
    tx: &mut Tx,
    cases: &[(&Tenant, &Case)],
) -> Result<()> {
    const CLEAR: &str = "delete from cases_to_confirm where (tenant_id, case_id) in (";
    const ADD: &str = "insert into cases_to_confirm (tenant_id, case_id) ";

    let (unconfirmed, confirmed): (Vec<_>, Vec<_>) = cases
        .iter()
        .copied()
        .partition(|(_, case)| !case.inspection_to_confirm.is_empty());
    delete_rows(tx, CLEAR, &confirmed).await?;

    for chunk in chunks(&unconfirmed) {
        build_query!(&mut *tx, ADD, |query| {
            query.push_values(chunk, |mut row, (tenant, case)| {
                row.push_bind(tenant.as_str()).push_bind(case.id);
            });
            query.push(" on conflict (tenant_id, case_id) do nothing");
        })?;
    }
    Ok(())
}

/// Replaces the stored ids of the rules that refuse each case. The statistics count them.
pub(super) async fn sync_refusal_rule_ids(tx: &mut Tx, cases: &[(&Tenant, &Case)]) -> Result<()> {
    const CLEAR: &str = "delete from case_refusals where (tenant_id, case_id) in (";
    const ADD: &str = "insert into case_refusals (tenant_id, case_id, rule_id) ";

    delete_rows(tx, CLEAR, cases).await?;

    let mut rules: Vec<(&Tenant, Uuid, &str)> = Vec::new();
    for &(tenant, case) in cases {
        if case.state == State::Refused
            && let Some(decision) = &case.decision
        {
            for reason in &decision.reasons {
                if reason.severity == ReasonSeverity::Refuses {
                    rules.push((tenant, case.id, &reason.rule.rule));
                }
            }
        }
    }

    for chunk in chunks(&rules) {
        build_query!(&mut *tx, ADD, |query| {
            query.push_values(chunk, |mut row, (tenant, id, rule)| {
                row.push_bind(tenant.as_str())
                    .push_bind(*id)
                    .push_bind(*rule);
            });
            query.push(" on conflict (tenant_id, case_id, rule_id) do nothing");
        })?;
    }
    Ok(())
}

/// Deletes the rows of these cases.
async fn delete_rows(tx: &mut Tx, sql: &'static str, cases: &[(&Tenant, &Case)]) -> Result<()> {
    for chunk in chunks(cases) {
        build_query!(&mut *tx, sql, |query| {
            query.push_values(chunk, |mut row, (tenant, case)| {
                row.push_bind(tenant.as_str()).push_bind(case.id);
            });
            query.push(")");
        })?;
    }
    Ok(())
}
