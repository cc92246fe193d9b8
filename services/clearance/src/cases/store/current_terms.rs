//! Reads what an exporter's company and contracts say today about its submitted cases.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use sqlx::types::Json;
use time::Date;
use tongguan_facts::Fact;
use tongguan_storage::{Result, build_query, chunks, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use crate::cases::domain::admitted_bars::list_admitted_bars;
use crate::cases::domain::current_judgement::{CurrentContract, PlannedTrip};
use crate::cases::domain::{Case, DeclaredFacts};

/// The part of a stored company that can admit a bar.
#[derive(Deserialize)]
struct CompanyStanding {
    code: String,
    credit_state: String,
    unrectified_violations: Option<bool>,
}

/// The part of a stored contract that a licensed car follows.
#[derive(Deserialize)]
struct StoredContract {
    departure: Option<Date>,
    arrival: Option<Date>,
    #[serde(default)]
    buyer: StoredBuyer,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct StoredBuyer {
    kind: String,
    purpose: String,
}

impl From<StoredContract> for CurrentContract {
    fn from(contract: StoredContract) -> Self {
        let buyer_facts = [
            (Fact::ImporterKind, contract.buyer.kind),
            (Fact::Purpose, contract.buyer.purpose),
        ];
        Self {
            trip: contract
                .departure
                .zip(contract.arrival)
                .map(|(departure, arrival)| PlannedTrip { departure, arrival }),
            buyer_facts: buyer_facts
                .into_iter()
                .filter(|(_, value)| !value.is_empty())
                .map(|(fact, value)| (fact.name().to_owned(), value.into()))
                .collect(),
        }
    }
}

#[derive(sqlx::FromRow)]
struct ContractRow {
    case_id: Uuid,
    body: Option<Json<StoredContract>>,
}

impl CaseStore {
    /// The bars that each case or its company admits today, in order.
    pub(crate) async fn find_admitted_bars(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<DeclaredFacts>> {
        const READ: &str = "select body from companies where tenant_id = ";

        let codes: BTreeSet<&str> = cases
            .iter()
            .map(|case| case.exporter.code.as_str())
            .collect();
        let codes: Vec<&str> = codes.into_iter().collect();

        let mut by_company = BTreeMap::new();
        for chunk in chunks(&codes) {
            let rows: Vec<Json<CompanyStanding>> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and code in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_scalar().fetch_all(pool).await
            )?;
            for Json(company) in rows {
                let facts = DeclaredFacts::from([
                    (
                        Fact::CreditState.name().to_owned(),
                        company.credit_state.into(),
                    ),
                    (
                        Fact::UnrectifiedViolations.name().to_owned(),
                        company.unrectified_violations.into(),
                    ),
                ]);
                by_company.insert(company.code, facts);
            }
        }

        let bars_of = |case: &&Case| {
            let company = by_company.get(&case.exporter.code);
            list_admitted_bars(company.into_iter().chain([&case.declared]))
        };
        Ok(cases.iter().map(bars_of).collect())
    }

    /// Reads today's trip and buyer from the contracts of these cases. A case without a contract is left out.
    pub(crate) async fn find_current_contracts(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, CurrentContract>> {
        const READ: &str = "
            select t.case_id, (select c.body from contracts c where c.tenant_id = t.tenant_id and c.id = t.contract_id) as body
            from car_terms t
            where t.tenant_id = ";

        let mut contracts = BTreeMap::new();
        for chunk in chunks(ids) {
            let rows: Vec<ContractRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and t.case_id in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            contracts.extend(
                rows.into_iter()
                    .filter_map(|row| Some((row.case_id, row.body?.0.into()))),
            );
        }
        Ok(contracts)
    }
}
