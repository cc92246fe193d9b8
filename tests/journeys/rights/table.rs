//! Calls each method of a service as each party, on records that exist, and compares who gets through with a table.

use std::collections::BTreeSet;

use reqwest::Method;
use serde_json::Value;
use tongguan_access::{Requirement, method_requirement};

use super::parties::{
    AGENT, AGENT_WITHOUT_COMPANY, BODY, EXPORTER_WITHOUT_COMPANY, HOLDER_CODE, NAMESAKE_BODY,
    OTHER_AGENT, OUTSIDE_CUSTOMS, OUTSIDE_OFFICER, OUTSIDER, OWN_CUSTOMS, RIVAL,
};
use crate::platform::{AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, Platform};

/// `AGENT` has the holder's mandate.
const EVERYBODY: [Person; 15] = [
    EXPORTER_WITHOUT_COMPANY,
    AGENT_WITHOUT_COMPANY,
    EXPORTER,
    AGENT,
    OTHER_AGENT,
    RIVAL,
    BODY,
    NAMESAKE_BODY,
    OWN_OFFICER,
    OWN_CUSTOMS,
    AUTHORITY,
    CUSTOMS,
    OUTSIDER,
    OUTSIDE_OFFICER,
    OUTSIDE_CUSTOMS,
];

/// The officers who reach the records of the holder's tenant.
pub(super) const OFFICERS: [Person; 4] = [OWN_OFFICER, OWN_CUSTOMS, AUTHORITY, CUSTOMS];
pub(super) const OWN_OFFICERS: [Person; 2] = [OWN_OFFICER, OWN_CUSTOMS];

/// The reasons of a refusal for lack of a right, in an error or in the result for one row.
const DENIALS: [&str; 8] = [
    "NOT_FOUND",
    "SCOPE_MISSING",
    "MANDATE_MISSING",
    "NOT_EXPORTER_OF_RECORD",
    "NOT_AN_AUTHORITY",
    "AUTHORITY_REQUIRED",
    "NOT_THE_BODY",
    "VEHICLE_NOT_REGISTERED",
];

/// True if a response refuses its caller the right. A refusal for the record's state shows that the caller got through.
pub(super) fn is_denial(response: &str) -> bool {
    DENIALS.iter().any(|reason| response.contains(reason))
}

/// One call of a method, and who may make it.
pub(super) struct Row {
    rpc: &'static str,
    method: Method,
    path: String,
    body: String,
    /// For a list: the text by which the record shows in it.
    marker: String,
    allowed: Vec<Person>,
}

impl Row {
    pub(super) fn get(rpc: &'static str, path: impl Into<String>, allowed: &[Person]) -> Self {
        Self {
            rpc,
            method: Method::GET,
            path: path.into(),
            body: String::new(),
            marker: String::new(),
            allowed: allowed.to_vec(),
        }
    }

    pub(super) fn post(
        rpc: &'static str,
        path: impl Into<String>,
        body: &Value,
        allowed: &[Person],
    ) -> Self {
        Self {
            method: Method::POST,
            body: body.to_string(),
            ..Self::get(rpc, path, allowed)
        }
    }

    pub(super) fn sent_as_patch(self) -> Self {
        Self {
            method: Method::PATCH,
            ..self
        }
    }

    /// Everybody may ask, but only those who are allowed find this text in the response.
    pub(super) fn showing(self, marker: &str) -> Self {
        Self {
            marker: marker.to_owned(),
            ..self
        }
    }

    fn is_reached_in(&self, response: &str) -> bool {
        !is_denial(response) && response.contains(&self.marker)
    }
}

impl Platform {
    /// Plays the rows in order, and fails with every difference from the table.
    pub(super) async fn check_table(&self, rows: &[Row]) {
        let mut differences = Vec::new();
        for row in rows {
            // Those without the right call first, while the record is still as the row expects it.
            let (allowed, denied): (Vec<Person>, Vec<Person>) = EVERYBODY
                .into_iter()
                .partition(|person| row.allowed.contains(person));

            for person in denied.into_iter().chain(allowed) {
                if let Some(difference) = self.check_call(row, person).await {
                    differences.push(format!("{} as {person:?}: {difference}", row.rpc));
                }
            }
        }

        assert!(differences.is_empty(), "{}", differences.join("\n"));
    }

    async fn check_call(&self, row: &Row, person: Person) -> Option<String> {
        let body = row.body.clone().into_bytes();
        let response = self.send(person, row.method.clone(), &row.path, body).await;
        let is_invalid = response.status().is_server_error();
        let response = response.text().await.unwrap();

        let is_allowed = row.allowed.contains(&person);
        let may_know_holder = [EXPORTER, AGENT, NAMESAKE_BODY].contains(&person)
            || OFFICERS.contains(&person)
            || person.tenant != EXPORTER.tenant;
        let leaks = |secret: &str| {
            response.contains(secret) && !row.path.contains(secret) && !row.body.contains(secret)
        };

        let problem = if is_invalid || response.contains("INVALID_FIELDS") {
            "the call is not valid"
        } else if row.is_reached_in(&response) != is_allowed {
            if is_allowed { "refused" } else { "got through" }
        } else if !is_allowed && !may_know_holder && (leaks(HOLDER_CODE) || leaks(&self.case_id)) {
            "the refusal names the holder or its case"
        } else {
            return None;
        };
        let start: String = response.chars().take(240).collect();
        Some(format!("{problem}: {start}"))
    }
}

/// Fails unless each method of these services that needs a user's token is a row, or is listed in `elsewhere`.
pub(super) fn assert_table_is_complete(services: &[&str], rows: &[Row], elsewhere: &[&str]) {
    let mut methods = BTreeSet::new();
    for name in services {
        let service = tongguan_api::descriptors()
            .get_service_by_name(name)
            .unwrap();
        for method in service.methods() {
            let requirement = method_requirement(&format!("/{name}/{}", method.name()));
            let is_for_users = matches!(
                requirement,
                Some(Requirement::Scope(scope)) if scope.split('.').next_back() != Some("peer")
            );
            if is_for_users {
                methods.insert(method.name().to_owned());
            }
        }
    }

    let covered = rows
        .iter()
        .map(|row| row.rpc)
        .chain(elsewhere.iter().copied());
    let covered: BTreeSet<String> = covered.map(str::to_owned).collect();
    let differences: Vec<_> = methods.symmetric_difference(&covered).collect();
    assert!(
        differences.is_empty(),
        "decide who may call {differences:?}"
    );
}
