//! The records of a change to a case: an audit line, events and the rules that refused it.

use serde::Serialize;
use tongguan_storage::{
    Column, Form, PushRows as _, Result, Tx, build_query, bulk_chunks, chunks, fault_injection,
    outbox,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case::Line;
use super::subscriptions::Subscribers;
use super::visits::Visit;
use super::write::CaseWrite;
use super::{Entry, STREAM};
use crate::domain::decision::Weight;
use crate::domain::{Case, State};

/// The payload of an event: the fields that its audit line lacks.
#[derive(Serialize)]
struct EventPayload<'a> {
    version: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<Uuid>,
    #[serde(skip_serializing_if = "str::is_empty")]
    reference: &'a str,
}

/// Writes an audit line and the events for each change of the cases, many per statement.
pub(super) async fn lines(
    tx: &mut Tx,
    form: Form,
    entry: &Entry,
    all: &[CaseWrite<'_>],
) -> Result<()> {
    const LINE: &str = "insert into case_events (tenant_id, case_id, version, kind, state, actor, reason, recorded_at) ";
    let numbered = all.iter().flat_map(|one| {
        let (case, numbers) = (&one.loaded.case, one.loaded.stored.version + 1..);
        let lines = numbers.zip(one.lines);
        lines.map(move |(version, line)| (version, case, one.tenant, line))
    });
    let lines: Vec<(u64, &Case, &Tenant, &Line)> = numbered.collect();
    let loses =
        fault_injection::is("lost-line") && lines.iter().any(|(version, ..)| version % 4 == 0);
    for some in bulk_chunks(tx, if loses { &[] } else { &lines[..] }) {
        let happened = || some.iter().map(|(.., line)| &line.happened);
        build_query!(&mut *tx, LINE, |query| {
            query.push_rows(vec![
                Column::text(some.iter().map(|(_, _, tenant, _)| tenant.as_str())),
                Column::Uuid(some.iter().map(|(_, case, ..)| case.id).collect()),
                Column::int(some.iter().map(|(version, ..)| *version as i64)),
                Column::text(happened().map(|happened| happened.kind)),
                Column::text(some.iter().map(|(.., line)| line.state.as_str())),
                Column::text(some.iter().map(|_| entry.actor.as_str())),
                Column::text(happened().map(|happened| happened.reason.as_str())),
                Column::at(some.iter().map(|_| entry.at)),
            ]);
        })?;
    }
    let subscribers = Subscribers::of(tx, all).await?;
    let mut events = Vec::with_capacity(lines.len());
    for (version, case, tenant, line) in lines {
        // Each reader gets one event per version. The event's id is derived from the case, the version and the reader.
        let certificate = line.happened.certificate.or(case.certificate);
        let bare = |reader: usize, tenant: &Tenant| outbox::Event {
            id: Uuid::from_u128(
                (case.id.as_u128())
                    .wrapping_add(version.into())
                    .wrapping_add((reader as u128) << 64),
            ),
            tenant: tenant.clone(),
            stream: STREAM,
            aggregate: String::new(),
            kind: String::new(),
            payload: version.into(),
            at: entry.at,
        };
        let event = |reader: usize, tenant: &Tenant, aggregate: String| outbox::Event {
            aggregate,
            kind: line.happened.kind.to_owned(),
            // All other fields are read from the audit line.
            payload: serde_json::json!(EventPayload {
                version,
                certificate,
                reference: &case.reference,
            }),
            ..bare(reader, tenant)
        };
        // In the compact format, most events hold only their id and the version, which lead to the audit line.
        events.push(match (form, certificate) {
            (Form::Compact, None) => bare(0, tenant),
            (Form::Compact, Some(_)) => outbox::Event {
                payload: serde_json::json!(EventPayload {
                    version,
                    certificate,
                    reference: ""
                }),
                ..bare(0, tenant)
            },
            _ => event(0, tenant, case.id.to_string()),
        });
        if let Some(office) = &entry.office {
            let visit = Visit {
                office: office.to_string(),
                actor: entry.actor.clone(),
                write: true,
                reason: line.happened.reason.clone(),
                exporter: case.exporter.code.clone(),
            };
            // The tenant's own event has the same id, but in another stream.
            let id = Uuid::from_u128(case.id.as_u128().wrapping_add(version.into()));
            let case = case.id.to_string();
            events.push(visit.event(id, tenant, case, line.happened.kind, entry));
        }
        for (number, office) in case.offices.iter().enumerate() {
            events.push(event(number + 1, office, format!("{tenant}/{}", case.id)));
        }
        let offices = subscribers
            .offices(tenant, case, certificate.is_some())
            .into_iter();
        for (number, (office, abroad)) in (case.offices.len() + 1..).zip(offices) {
            let mut subscriber_event = event(number, office, format!("{tenant}/{}", case.id));
            if abroad {
                subscriber_event.payload["abroad"] = true.into();
            }
            events.push(subscriber_event);
        }
    }
    outbox::append_all(tx, &events).await
}

/// Updates the table of cases whose certificates rest on an inspection that must be confirmed.
pub(super) async fn to_confirm(tx: &mut Tx, cases: &[(&Tenant, &Case)]) -> Result<()> {
    const CLEAR: &str = "delete from cases_to_confirm where (tenant_id, case_id) in (";
    const ADD: &str = "insert into cases_to_confirm (tenant_id, case_id) ";
    let (asked, confirmed): (Vec<_>, Vec<_>) = cases
        .iter()
        .copied()
        .partition(|(_, case)| !case.inspection_to_confirm.is_empty());
    delete(tx, CLEAR, &confirmed).await?;
    for chunk in chunks(&asked) {
        build_query!(&mut *tx, ADD, |query| {
            query.push_values(chunk, |mut row, (tenant, case)| {
                row.push_bind(tenant.as_str()).push_bind(case.id);
            });
            query.push(" on conflict (tenant_id, case_id) do nothing");
        })?;
    }
    Ok(())
}

/// Replaces the stored rules that refuse each case.
pub(super) async fn refusals(tx: &mut Tx, cases: &[(&Tenant, &Case)]) -> Result<()> {
    const CLEAR: &str = "delete from case_refusals where (tenant_id, case_id) in (";
    const ADD: &str = "insert into case_refusals (tenant_id, case_id, rule_id) ";
    delete(tx, CLEAR, cases).await?;
    let rules: Vec<(&Tenant, Uuid, &str)> = cases
        .iter()
        .filter(|(_, case)| case.state == State::Refused)
        .filter_map(|(tenant, case)| Some((*tenant, case.id, case.decision.as_ref()?)))
        .flat_map(|(tenant, id, decision)| {
            let reasons = decision.reasons.iter();
            let refusing = reasons.filter(|reason| reason.weight == Weight::Refuses);
            refusing.map(move |reason| (tenant, id, reason.rule.rule.as_str()))
        })
        .collect();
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
async fn delete(tx: &mut Tx, sql: &'static str, cases: &[(&Tenant, &Case)]) -> Result<()> {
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
