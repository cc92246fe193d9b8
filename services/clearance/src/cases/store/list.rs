//! Lists of cases: a tenant sees its own cases, an authority those of every exporter.

use tongguan_storage::{Result, build_query, chunks, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use super::case::{self, CaseRow};
use super::owning_tenant::RecordOwner;
use crate::domain::cases::{Case, State};

/// The filters of a list; an empty filter matches everything.
#[derive(Debug, Clone, Default)]
pub(crate) struct CaseFilter {
    pub(crate) state: Option<State>,
    pub(crate) destination: String,
    pub(crate) exporter: String,
    pub(crate) vin: String,
    /// Only the cases that this agent may see.
    pub(crate) agent: Option<String>,
    /// Only cases whose certificate rests on an inspection that must be confirmed.
    pub(crate) to_confirm: bool,
    /// Only cases with an agent or a waiting mandate.
    pub(crate) with_mandate: bool,
    /// Official number of the licence.
    pub(crate) licence: String,
    /// Number of the export declaration.
    pub(crate) declaration: String,
}

impl CaseFilter {
    /// True if an authority gets every matching case, not only those that wait for an officer.
    pub(crate) fn goes_beyond_queue(&self) -> bool {
        let may_wait_for_officer = matches!(
            self.state,
            Some(State::NeedsInformation | State::Ready) | None
        );
        let numbers = [&self.vin, &self.licence, &self.declaration];
        !self.to_confirm
            && (!may_wait_for_officer || numbers.iter().any(|number| !number.is_empty()))
    }
}

impl CaseStore {
    /// Lists matching cases before an id, newest first. Without a tenant, lists cases of all tenants: those that wait for an
    /// officer, or all, see [`CaseFilter::goes_beyond_queue`]. `among` limits the list to these ids.
    pub(crate) async fn list_cases(
        &self,
        tenant: Option<&Tenant>,
        filter: &CaseFilter,
        among: Option<&[Uuid]>,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Case>> {
        if among.is_some_and(<[Uuid]>::is_empty) {
            return Ok(Vec::new());
        }

        let text_conditions = [
            (" and c.state = ", filter.state.map_or("", State::as_str)),
            (" and c.destination = ", filter.destination.as_str()),
            (" and c.exporter = ", filter.exporter.as_str()),
            (" and c.vin = ", filter.vin.as_str()),
        ];
        let rows: Vec<CaseRow> = build_query!(
            &self.db,
            case::SELECT_CASES,
            |query| {
                match tenant {
                    Some(tenant) => query.push("c.tenant_id = ").push_bind(tenant.as_str()),
                    None if filter.to_confirm => query.push("c.tenant_id not like 'sandbox-%'"),
                    None if filter.goes_beyond_queue() => query.push(ALL_REAL_TENANTS),
                    None => query.push(WAITS_FOR_OFFICER),
                };

                if filter.to_confirm {
                    query.push(TO_CONFIRM);
                }
                for (condition, value) in text_conditions {
                    if !value.is_empty() {
                        query.push(condition).push_bind(value);
                    }
                }
                if let Some(agent) = &filter.agent {
                    query
                        .push(" and ")
                        .push_bind(agent.as_str())
                        .push(IS_AGENT_OR_EXPORTER);
                }
                if filter.with_mandate {
                    query.push(WITH_MANDATE);
                }
                if let Some(among) = among {
                    query.push(" and c.id in (");
                    push_list(&mut query, among.iter().copied());
                }
                if let Some(before) = before {
                    query.push(" and c.id < ").push_bind(before);
                }

                query.push(" order by c.id desc limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        Ok(rows.into_iter().map(CaseRow::into_case).collect())
    }

    /// Returns the owners of these cases.
    pub(crate) async fn list_owners(&self, cases: &[Case]) -> Result<Vec<RecordOwner>> {
        // Like the query for one case, this one searches the primary key tenant by tenant.
        const READ: &str = "
            select distinct c.tenant_id, c.exporter
            from followed f
            cross join cases c
            where f.feed = 'vehicles' and c.tenant_id = f.tenant_id and c.id in (";

        let mut owners = Vec::new();
        for chunk in chunks(cases) {
            let rows: Vec<RecordOwner> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().map(|case| case.id));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            owners.extend(rows);
        }
        Ok(owners)
    }
}

/// Cases that wait for an officer. The text must match the index `cases_waiting`, or SQLite does not use it.
pub(super) const WAITS_FOR_OFFICER: &str = "(c.state = 'NEEDS_INFORMATION' or c.state = 'READY' and c.body ->> 'applied_on' is not null) \
     and c.tenant_id not like 'sandbox-%'";

/// Follows a credit code: the cases that this party handles or exports. The same rule as `Relation::to_parties`.
pub(crate) const IS_AGENT_OR_EXPORTER: &str = " in (c.body ->> 'agent', c.exporter)";

const WITH_MANDATE: &str =
    " and (c.body ->> 'agent' <> '' or c.body ->> 'waiting_mandates' is not null)";

/// Condition for cases whose certificates rest on an inspection that must be confirmed.
const TO_CONFIRM: &str =
    " and (c.tenant_id, c.id) in (select tenant_id, case_id from cases_to_confirm)";

/// Cases of all tenants except sandboxes. With this subquery, SQLite uses the state index and does not read all cases.
pub(crate) const ALL_REAL_TENANTS: &str = "c.tenant_id in (select f.tenant_id from followed f \
     where f.feed = 'vehicles' and f.tenant_id not like 'sandbox-%')";
